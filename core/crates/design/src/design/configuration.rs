//! A design as the files that a real Kafka takes. `./lab interop designs` gives them to one.
//!
//! Every knob is written out, even at its default, because a cluster or an older client may have another default.

use super::{Commit, Design, Group, Knob, Part, Partitioner, Rebalance, SinkKind, Workload};
use crate::settings::{Scope, Setting};

pub(crate) const SERVER: &str = "localhost:9092";
const ADDRESS_NOTE: &str = "Example only. List a few of your own brokers.";
const IN_CODE: &str = "In your code:";
pub(crate) const JAVA_PRODUCERS: &str = "for producers that use the Java client";

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConfigFile {
    pub name: String,
    pub text: String,
}

/// The command that creates the topic, then the files for the brokers, the producers and each group.
#[must_use]
pub fn configuration(design: &Design, workload: &Workload) -> Vec<ConfigFile> {
    let mut files = vec![create_topic(design, &[])];
    files.extend(cluster_files(design));
    files.push(java_producer(design, "producer", JAVA_PRODUCERS));
    files.extend(workload.librdkafka.then(|| librdkafka_producer(design)));
    for (place, group) in design.groups.iter().enumerate() {
        let sink = workload.reader(&group.name).sink;
        files.push(consumer(design, Part::Group(place), group, sink));
        files.extend((group.commit == Commit::InTransaction).then(|| transactional_producer(group, sink)));
    }
    files
}

pub(crate) fn cluster_files(design: &Design) -> Vec<ConfigFile> {
    let mut files = Vec::new();
    if design.cluster.rack_aware {
        files.extend(design.cluster.zones().into_iter().map(|zone| broker(design, Some(zone))));
    } else {
        files.push(broker(design, None));
    }
    files.extend((internal_min_isr(design) > 1).then(|| set_min_isr(design)));
    files.extend((!design.cluster.elr).then(disable_elr));
    files
}

impl ConfigFile {
    pub(crate) fn script(name: &str) -> ConfigFile {
        ConfigFile { name: format!("{name}.sh"), text: "#!/bin/sh\n".to_owned() }
    }

    /// It begins with its name, so that several can be told apart in one paste.
    fn properties(name: &str, purpose: &str) -> ConfigFile {
        ConfigFile { name: format!("{name}.properties"), text: format!("# {name}.properties: {purpose}.\n") }
    }

    pub(crate) fn client(name: &str, purpose: &str) -> ConfigFile {
        let mut file = ConfigFile::properties(name, purpose);
        file.explained("bootstrap.servers", SERVER, ADDRESS_NOTE);
        file
    }

    pub(crate) fn comment(&mut self, says: &str) {
        self.text += &format!("# {says}\n");
    }

    pub(crate) fn explained(&mut self, name: &str, value: &str, why: &str) {
        self.text += &format!("# {why}\n{name}={value}\n");
    }

    /// With a comment unless it is the default.
    pub(crate) fn set(&mut self, scope: Scope, name: &str, value: &str, why: &str) {
        match default(scope, name) {
            Some(default) if default == value => self.text += &format!("{name}={value}\n"),
            Some(default) => self.explained(name, value, &format!("{why} Default: {default}.")),
            None => self.explained(name, value, why),
        }
    }

    pub(crate) fn in_code(&mut self, says: &str) {
        self.comment(&format!("{IN_CODE} {says}."));
    }

    /// For a client whose code is generated.
    pub(crate) fn remove_instructions(&mut self) {
        self.text = self.text.split_inclusive('\n').filter(|line| !line.starts_with(&format!("# {IN_CODE}"))).collect();
    }

    /// For a folder beside [`client_properties`].
    pub(crate) fn with_shared_address(self) -> ConfigFile {
        let shared = "# The cluster's address is in ../client.properties.\n";
        let text = match self.text.strip_prefix("#!/bin/sh\n") {
            None => self.text.replace(&format!("# {ADDRESS_NOTE}\nbootstrap.servers={SERVER}\n"), shared),
            Some(script) => format!(
                "#!/bin/sh\n{shared}client=$(dirname \"$0\")/../client.properties\n\
                 servers=$(sed -n 's/^ *bootstrap.servers *= *//p' \"$client\" | tr -d '\\r')\n{}",
                script
                    .replace(&format!("# Replace {SERVER} with one of your brokers.\n"), "")
                    .replace(SERVER, "\"$servers\" --command-config \"$client\"")
            ),
        };
        ConfigFile { text, ..self }
    }
}

pub(crate) fn client_properties() -> ConfigFile {
    let mut file = ConfigFile::properties("client", "how every client and script reaches the cluster");
    file.explained("bootstrap.servers", SERVER, "A few of your brokers. Add any settings for TLS or SASL below.");
    file
}

/// Those of a topic's knobs that are settings of Kafka's, each with its default.
fn topic_knobs() -> impl Iterator<Item = (Knob, &'static str)> {
    Part::Topic.knobs().iter().filter_map(|knob| Some((*knob, default(Scope::Topic, knob.name())?)))
}

/// Each as `name=value`. `more` is as for [`create_topic`].
pub(crate) fn topic_configs(design: &Design, more: &[(&str, String, &str)]) -> Vec<String> {
    let own = topic_knobs().map(|(knob, _)| format!("{}={}", knob.name(), design.get(Part::Topic, knob)));
    own.chain(more.iter().map(|(name, value, _)| format!("{name}={value}"))).collect()
}

fn default(scope: Scope, name: &str) -> Option<&'static str> {
    Setting::named(&format!("{}/{name}", scope.word())).map(|setting| setting.default)
}

/// A shell allows no comments inside a command, so they all come before it. `more` are further settings, each with its
/// value and its purpose.
pub(crate) fn create_topic(design: &Design, more: &[(&str, String, &str)]) -> ConfigFile {
    let (mut file, topic) = (ConfigFile::script("create-topic"), &design.topic);
    file.comment(&format!("Replace {SERVER} with one of your brokers."));
    let mut words = vec![format!("kafka-topics.sh --bootstrap-server {SERVER} --create --topic {}", topic.name)];
    // Kafka refuses an assignment whose partitions have different numbers of replicas.
    let is_even = topic.assignment.iter().all(|ids| ids.len() == usize::from(topic.replication_factor));
    if is_even && !topic.assignment.is_empty() {
        file.comment("replica-assignment: Each partition's brokers, with the preferred leader first.");
        words.push(format!("--replica-assignment {}", design.replica_assignment()));
    } else {
        for (option, knob) in [("partitions", Knob::Partitions), ("replication-factor", Knob::ReplicationFactor)] {
            file.comment(&format!("{option}: {}", knob.says()));
            words.push(format!("--{option} {}", design.get(Part::Topic, knob)));
        }
    }
    for (knob, default) in topic_knobs() {
        let (name, value) = (knob.name(), design.get(Part::Topic, knob));
        if value != default {
            let (here, default) = (knob.label(&value), knob.label(default));
            file.comment(&format!("{name} ({here}): {} Default: {default}.", knob.says()));
        }
    }
    more.iter().for_each(|(name, _, why)| file.comment(&format!("{name}: {why}")));
    words.extend(topic_configs(design, more).iter().map(|config| format!("--config {config}")));
    file.text += &(words.join(" \\\n  ") + "\n");
    file
}

fn broker(design: &Design, zone: Option<&str>) -> ConfigFile {
    let brokers = &design.cluster.brokers;
    let here = brokers.iter().filter(|broker| zone.is_none_or(|zone| zone == broker.zone));
    let ids: Vec<String> = here.map(|broker| broker.id.to_string()).collect();
    let whom = format!("{} {}", if ids.len() == 1 { "broker" } else { "brokers" }, ids.join(", "));
    let name = zone.map_or_else(|| "broker".to_owned(), |zone| format!("broker-zone-{zone}"));
    let mut file = ConfigFile::properties(&name, &format!("add these lines to server.properties on {whom}"));
    if let Some(zone) = zone {
        file.explained("broker.rack", zone, "Kafka spreads a new partition's copies across racks.");
    }
    for name in ["offsets.topic.replication.factor", "transaction.state.log.replication.factor"] {
        let why = match internal_replicas(&design.cluster) {
            4 => "Two copies in each zone, so that either zone has enough on its own.",
            _ => "Kafka can't create this internal topic with more copies than there are brokers.",
        };
        file.set(Scope::Broker, name, &internal_replicas(&design.cluster).to_string(), why);
    }
    let in_sync = internal_min_isr(design).to_string();
    file.set(Scope::Broker, "transaction.state.log.min.isr", &in_sync, "Lets transactions run on a single broker.");
    if design.cluster.elr {
        file.comment("Eligible leader replicas have a feature flag. It is on for clusters created with 4.1 or later.");
    }
    file
}

/// The copies of each internal topic. Of three in two zones, one zone would have two, and leave too few if it failed.
pub(crate) fn internal_replicas(cluster: &super::Cluster) -> u8 {
    cluster.brokers.len().min(if cluster.zones().len() == 2 { 4 } else { 3 }) as u8
}

/// Two copies, as long as that leaves a broker to spare.
pub(crate) fn internal_min_isr(design: &Design) -> u8 {
    if design.cluster.brokers.len() < 3 { 1 } else { 2 }
}

/// Enabling eligible leader replicas stores a cluster-wide value, which overrides `server.properties` (Kafka:
/// `ConfigurationControlManager.maybeGenerateElrSafetyRecords`).
fn set_min_isr(design: &Design) -> ConfigFile {
    let mut file = ConfigFile::script("set-min-isr");
    file.comment("Keeps committed offsets on more than one broker: __consumer_offsets uses the cluster's minimum.");
    file.comment("So does every other topic that doesn't set its own, so check those first. Default: 1.");
    file.text += &format!("kafka-configs.sh --bootstrap-server {SERVER} --alter \\\n");
    file.text += "  --entity-type brokers --entity-default \\\n";
    file.text += &format!("  --add-config min.insync.replicas={}\n", internal_min_isr(design));
    file
}

fn disable_elr() -> ConfigFile {
    let mut file = ConfigFile::script("disable-elr");
    file.comment("Turns off eligible leader replicas for the whole cluster, not just for this topic.");
    file.text += &format!("kafka-features.sh --bootstrap-server {SERVER} downgrade \\\n");
    file.text += "  --feature eligible.leader.replicas.version=0\n";
    file
}

const PRODUCER: [Knob; 5] = [Knob::Acks, Knob::Idempotence, Knob::MaxInFlight, Knob::Linger, Knob::Compression];

pub(crate) fn java_producer(design: &Design, name: &str, purpose: &str) -> ConfigFile {
    let mut file = ConfigFile::client(name, purpose);
    formats(&mut file, "Serializer");
    producing(&mut file, design);
    file
}

/// Connect hands its producers bytes, so a serializer would kill the task (Kafka: `Worker.baseProducerConfigs`).
pub(crate) fn connector_producer(design: &Design, name: &str) -> ConfigFile {
    let mut file = ConfigFile::client(name, "for a connector in Kafka Connect");
    file.comment("Put producer.override. before each setting below. Choose formats with the connector's converters.");
    producing(&mut file, design);
    file
}

fn producing(file: &mut ConfigFile, design: &Design) {
    for knob in PRODUCER {
        file.set(Scope::Producer, knob.name(), &design.get(Part::Producer, knob), knob.says());
    }
    file.in_code(&sending(design));
}

/// Its defaults differ from Java's, so every line has a comment.
pub(crate) fn librdkafka_producer(design: &Design) -> ConfigFile {
    let mut file = ConfigFile::client("producer-librdkafka", "for producers that use librdkafka");
    for knob in PRODUCER {
        file.explained(knob.name(), &design.get(Part::Producer, knob), knob.says());
    }
    let why = match design.producer.partitioner {
        Partitioner::Crc32 => "Hashes keys with CRC-32, so Java may send the same key to another partition.",
        Partitioner::Murmur2 => "Hashes keys the way Java does.",
    };
    file.explained(Knob::Partitioner.name(), design.producer.partitioner.word(), why);
    file.in_code(&sending(design));
    file
}

pub(crate) fn sending(design: &Design) -> String {
    let key = design.producer.key.as_ref().map_or("without a key".to_owned(), |key| format!("keyed by {key}"));
    format!("send records to {}, {key}", design.topic.name)
}

pub(crate) fn formats(file: &mut ConfigFile, class: &str) {
    for half in ["key", "value"] {
        let name = format!("{half}.{}", class.to_ascii_lowercase());
        let why = format!("Example only. Use the class that fits your {half}s.");
        file.explained(&name, &format!("org.apache.kafka.common.serialization.String{class}"), &why);
    }
}

pub(crate) fn consumer(design: &Design, part: Part, group: &Group, sink: SinkKind) -> ConfigFile {
    let purpose = format!("for {}", crate::words::count(group.consumers, "Java consumer"));
    let mut file = ConfigFile::client(&format!("consumer-{}", group.name), &purpose);
    formats(&mut file, "Deserializer");
    file.explained("group.id", &group.name, "Consumers with the same id share the partitions.");
    if group.is_static {
        let why = "Example only. Each consumer needs its own id, and must keep it across restarts.";
        file.explained("group.instance.id", "consumer-1", why);
    }
    let protocol = if group.rebalance == Rebalance::Consumer { "consumer" } else { "classic" };
    file.set(Scope::Consumer, "group.protocol", protocol, "The broker assigns the partitions (Kafka 4.0 or later).");
    if group.rebalance == Rebalance::Cooperative {
        let class = "org.apache.kafka.clients.consumer.CooperativeStickyAssignor";
        file.explained("partition.assignment.strategy", class, "A rebalance stops only the partitions that move.");
    }
    for knob in [Knob::MaxPollRecords, Knob::MaxPollInterval] {
        file.set(Scope::Consumer, knob.name(), &design.get(part, knob), knob.says());
    }
    file.set(Scope::Consumer, "auto.offset.reset", "earliest", "A new group starts at the oldest record.");
    file.set(Scope::Consumer, "enable.auto.commit", "false", "Your code decides when to commit.");
    if group.commit == Commit::InTransaction {
        file.set(Scope::Consumer, "isolation.level", "read_committed", "Skips the records of aborted transactions.");
    }
    file.in_code(match group.commit {
        Commit::BeforeWork => "call commitSync() right after poll(), before you process the records",
        Commit::AfterWork => "process all the records from a poll(), then call commitSync()",
        Commit::InTransaction => "commit with the producer's sendOffsetsToTransaction(), never with commitSync()",
    });
    if group.rebalance == Rebalance::Cooperative {
        file.in_code(match group.commit {
            Commit::BeforeWork => "on RebalanceInProgressException, seek() back to the unprocessed records and poll()",
            Commit::AfterWork => "if commitSync() throws RebalanceInProgressException, catch it and poll() again",
            Commit::InTransaction => "on CommitFailedException, abort and seek() back to the committed offsets",
        });
    }
    upserting(&mut file, group, sink);
    file
}

pub(crate) fn upserting(file: &mut ConfigFile, group: &Group, sink: SinkKind) {
    if group.upserts && sink == SinkKind::Database {
        file.in_code("upsert each row by its record's id, so that a repeat changes nothing");
    }
}

pub(crate) fn transactional_producer(group: &Group, sink: SinkKind) -> ConfigFile {
    let purpose = format!("for the producer inside each consumer of {}", group.name);
    let mut file = ConfigFile::client(&format!("transactional-producer-{}", group.name), &purpose);
    formats(&mut file, "Serializer");
    let why = "Example only. Each instance needs its own id, and should keep it across restarts.";
    file.explained("transactional.id", &format!("{}-1", group.name), why);
    let timeout_ms = group.transaction_timeout_ms();
    let why = if timeout_ms < group.max_poll_interval_ms {
        "The most that brokers allow by default. Each poll's work must finish within this time."
    } else {
        "Matches max.poll.interval.ms, so that a slow poll's transaction isn't aborted."
    };
    file.set(Scope::Producer, "transaction.timeout.ms", &timeout_ms.to_string(), why);
    file.in_code("call initTransactions() once, then put each poll's results and offsets in one transaction");
    file.comment(&match sink {
        SinkKind::Topic => "Consumers of the results need isolation.level=read_committed.".to_owned(),
        other => format!("The transaction doesn't cover the {}.", other.word()),
    });
    file
}
