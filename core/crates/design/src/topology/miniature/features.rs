//! The statements that give a miniature its share groups, tiered topics and follower reads.

use super::Miniature;
use crate::command::{ClusterSettings, Command, ConsumerSettings};
use crate::features::{FeatureStatement, Settings};
use crate::ids::{ConsumerIndex, GroupIndex, Rack, TopicName};
use crate::scenario::{Scenario, Statement};
use crate::topology::{NodeId, Setting};

/// The engine only takes these features' settings from a script, which validates them.
fn parse(line: &str) -> Option<Statement> {
    let mut parsed = Scenario::parse(&format!("version 1\n{line}"));
    parsed.scenario.lines.pop().filter(|_| parsed.problems.is_empty()).map(|line| line.statement)
}

impl Miniature {
    /// The feature settings in this line.
    fn settings(&mut self, line: &str) -> Settings {
        use FeatureStatement::{ShareConsumer, ShareGroup};
        match parse(line) {
            Some(
                Statement::Configured { settings, .. }
                | Statement::Feature(ShareConsumer { settings, .. } | ShareGroup { settings, .. }),
            ) => settings,
            _ => {
                self.is_refused = true;
                Settings::default()
            }
        }
    }

    fn configured(&mut self, command: Command, line: Option<String>) -> Statement {
        match line {
            Some(line) => Statement::Configured { statement: Box::new(command.into()), settings: self.settings(&line) },
            None => command.into(),
        }
    }

    /// Replaces the brokers' own settings, if the design needs any for its features.
    pub(super) fn enable_features(&self, cluster: &mut ClusterSettings) {
        let is_tiered = self.topology.tiering.iter().any(|it| it.is_enabled);
        let selector =
            if self.topology.follower_reads { "replica.selector.class=RackAwareReplicaSelector" } else { "" };
        if (is_tiered || self.topology.follower_reads)
            && let Some(Statement::Command(Command::Cluster(parsed))) =
                parse(&format!("cluster brokers=1 remote.log.storage.system.enable={is_tiered} {selector}"))
        {
            cluster.broker = parsed.broker;
        }
    }

    /// A zone's name as a script can have it.
    pub(super) fn rack(&self, zone: &str) -> Option<Rack> {
        let number = self.topology.cluster.zones().iter().take_while(|other| **other != zone).count() + 1;
        Rack::read(zone).or_else(|| Rack::read(&format!("zone-{number}")))
    }

    pub(super) fn with_tiering(&mut self, topic: Command, node: NodeId) -> Statement {
        let local_ms = self.topology.local_retention_ms(node);
        self.configured(topic, local_ms.map(|ms| format!("config remote.storage.enable=true local.retention.ms={ms}")))
    }

    /// A group's consumers take the zones in turn.
    pub(super) fn with_rack(&mut self, consumer: Command, number: usize) -> Statement {
        let zones = self.topology.cluster.zones();
        let rack = self.rack(zones[number % zones.len()]).filter(|_| self.topology.follower_reads);
        self.configured(consumer, rack.map(|rack| format!("consumer c1 client.rack={rack}")))
    }

    pub(super) fn configure_share_group(&mut self, worker: usize, group: GroupIndex) {
        let settings = self.settings(&format!(
            "share-group g1 share.auto.offset.reset=earliest share.record.lock.duration.ms={} share.isolation.level={}",
            self.topology.workers[worker].sharing.lock_ms,
            self.topology.get(NodeId::Worker(worker), Setting::Isolation),
        ));
        self.execute(Statement::Feature(FeatureStatement::ShareGroup { group, settings }));
    }

    pub(super) fn share_consumer(
        &mut self,
        id: ConsumerIndex,
        group: GroupIndex,
        topic: TopicName,
        like: ConsumerSettings,
    ) -> Statement {
        let settings = self.settings(&format!(
            "share-consumer c1 group=g1 share.acquire.mode=record_limit share.acknowledgement.mode=explicit \
             max.poll.records={} work.ms={}",
            like.max_poll_records, like.work_ms
        ));
        Statement::Feature(FeatureStatement::ShareConsumer { id, group, topic: Some(topic), settings })
    }
}
