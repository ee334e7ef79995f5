//! The configuration for share groups, tiered storage and fetching from followers.

use crate::design::configuration::{SERVER, formats, internal_min_isr, upserting};
use crate::design::{ConfigFile, Group, Knob, SinkKind};
use crate::settings::Scope;
use crate::topology::{Feature, NodeId, Setting, System};
use crate::words::count;

impl System {
    /// Each with its value and its purpose.
    pub(super) fn tiering_settings(&self, topic: NodeId) -> Vec<(&'static str, String, &'static str)> {
        let settings = [Feature::RemoteStorage, Feature::LocalRetention].map(Setting::Feature).into_iter();
        let in_use = settings.filter(|_| self.topology.local_retention_ms(topic).is_some());
        in_use.map(|it| (it.name(), self.topology.get(topic, it), it.says())).collect()
    }

    /// Adds to a broker's properties.
    pub(super) fn enable_features(&self, file: &mut ConfigFile) {
        let copies = self.topology.cluster.brokers.len().min(3).to_string();
        let in_sync = internal_min_isr(&self.topology.project(NodeId::Cluster)).to_string();
        let internal_topic = |file: &mut ConfigFile, prefix: &str| {
            let why = "This internal topic has to fit the number of brokers.";
            file.set(Scope::Broker, &format!("{prefix}.replication.factor"), &copies, why);
            file.set(Scope::Broker, &format!("{prefix}.min.isr"), &in_sync, why);
        };
        if self.has_share_groups() {
            internal_topic(file, "share.coordinator.state.topic");
        }
        if self.load().remote_bytes().is_some() {
            file.set(Scope::Broker, "remote.log.storage.system.enable", "true", "Lets topics use tiered storage.");
            let why = "Example only. Kafka comes without a plugin for any store, so install one and name its class.";
            file.explained("remote.log.storage.manager.class.name", "com.example.RemoteStorageManager", why);
            let why = "Example only. The listener through which a broker records which segments are in the store.";
            file.explained("remote.log.metadata.manager.listener.name", "PLAINTEXT", why);
            internal_topic(file, "rlmm.config.remote.log.metadata.topic");
        }
        if self.topology.follower_reads {
            let class = "org.apache.kafka.common.replica.RackAwareReplicaSelector";
            file.explained("replica.selector.class", class, "Sends each consumer to an in-sync replica in its rack.");
        }
    }

    /// A share group's settings are kept by the cluster, not by its consumers.
    pub(super) fn share_group_script(&self, index: usize) -> Option<ConfigFile> {
        let (node, lock) = (NodeId::Worker(index), Setting::Feature(Feature::LockDuration));
        let (_, group) = self.reading(index).filter(|_| self.topology.is_share_group(node))?;
        let mut file = ConfigFile::script(&format!("configure-group-{}", group.name));
        file.comment(
            "Run this before the first consumer starts, or the group skips the records that are already there.",
        );
        file.comment(&format!("{}: {}", lock.name(), lock.says()));
        file.text += &format!(
            "kafka-configs.sh --bootstrap-server {SERVER} --alter \\\n  --entity-type groups --entity-name {} \\\n  \
             --add-config {}\n",
            group.name,
            self.share_group_configs(node).join(",")
        );
        Some(file)
    }

    /// Each as `name=value`.
    pub(super) fn share_group_configs(&self, node: NodeId) -> [String; 3] {
        let lock = Setting::Feature(Feature::LockDuration);
        let [lock_ms, isolation] = [lock, Setting::Isolation].map(|it| self.topology.get(node, it));
        let start = "share.auto.offset.reset=earliest".to_owned();
        [start, format!("share.isolation.level={isolation}"), format!("{}={lock_ms}", lock.name())]
    }
}

/// It refuses most of a consumer group's settings (Kafka: `ShareConsumerConfig`).
pub(super) fn share_consumer(group: &Group, sink: SinkKind) -> ConfigFile {
    let purpose = format!("for {} (Kafka 4.2 or later)", count(group.consumers, "Java share consumer"));
    let (mut file, poll) =
        (ConfigFile::client(&format!("share-consumer-{}", group.name), &purpose), Knob::MaxPollRecords);
    formats(&mut file, "Deserializer");
    file.explained("group.id", &group.name, "No consumer group may have the same id.");
    file.set(Scope::Consumer, poll.name(), &group.max_poll_records.to_string(), poll.says());
    file.set(Scope::Consumer, "share.acquire.mode", "record_limit", "Keeps to that limit, even within a batch.");
    file.set(Scope::Consumer, "share.acknowledgement.mode", "explicit", "Your code says what became of each record.");
    file.in_code("use KafkaShareConsumer, acknowledge() each record after its work, and then call commitSync()");
    upserting(&mut file, group, sink);
    file
}
