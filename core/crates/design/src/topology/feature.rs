//! The settings for share groups, tiered storage and fetching from followers, and what each rules out.

use super::conflict::Conflict;
use super::{Context, EdgeKind, NodeId, Setting, Topology};
use crate::application::WriteMode;
use crate::design::knob::number;
use crate::design::units::{HOUR_MS, time};
use crate::design::{Commit, Features, Knob};

/// A design's text leaves these out while they are at their defaults, so designs without them keep their text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Feature {
    GroupType,
    LockDuration,
    RemoteStorage,
    LocalRetention,
    FollowerReads,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Sharing {
    pub is_enabled: bool,
    pub lock_ms: u32,
}

impl Default for Sharing {
    fn default() -> Self {
        Sharing { is_enabled: false, lock_ms: 30_000 }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Tiering {
    pub is_enabled: bool,
    pub local_retention_ms: u64,
}

impl Default for Tiering {
    /// Kafka's default is the whole retention, which would save no disk space.
    fn default() -> Self {
        Tiering { is_enabled: false, local_retention_ms: 24 * HOUR_MS }
    }
}

impl Feature {
    /// Its name, what it does, and the values that the canvas offers. A switch's first value is off.
    pub(super) fn row(self) -> (&'static str, &'static str, &'static [&'static str]) {
        match self {
            Feature::GroupType => (
                "group-type",
                "A share group locks single records, so many consumers can work on one partition. It gives up order \
                 and transactions, and always reads from the leader.",
                &["consumer", "share"],
            ),
            Feature::LockDuration => (
                "share.record.lock.duration.ms",
                "How long a consumer has for a poll's records before they are delivered again. A longer lock also \
                 makes a stalled consumer's records wait longer.",
                &["15000", "30000", "60000"],
            ),
            Feature::RemoteStorage => (
                "remote.storage.enable",
                "Tiered storage keeps old segments in a cheap remote store instead of on every replica's disk. They \
                 are slower to read, the disks fill while the store is down, and the topic can't be compacted.",
                &["false", "true"],
            ),
            Feature::LocalRetention => (
                "local.retention.ms",
                "How long records stay on the brokers' disks. A consumer that is further behind is served from the \
                 remote store.",
                &["3600000", "21600000", "86400000", "259200000"],
            ),
            Feature::FollowerReads => (
                "follower-reads",
                "Sets replica.selector.class and every consumer's client.rack, so that consumer groups read from a \
                 replica in their own zone. That saves traffic between zones, but a follower serves new records later.",
                &["false", "true"],
            ),
        }
    }

    pub(super) fn label(self, value: &str) -> String {
        match self {
            Feature::GroupType => format!("{value} group"),
            _ => value.parse().map_or_else(|_| value.to_owned(), time),
        }
    }

    fn turned_off(self, node: NodeId) -> (NodeId, Setting, String) {
        (node, Setting::Feature(self), self.row().2[0].to_owned())
    }
}

impl Topology {
    pub(super) fn is_share_group(&self, node: NodeId) -> bool {
        self.worker(node).is_some_and(|it| it.sharing.is_enabled)
    }

    /// `None` unless this is a tiered topic.
    pub(super) fn local_retention_ms(&self, node: NodeId) -> Option<u64> {
        self.tiering.get(node.topic()?).filter(|it| it.is_enabled).map(|it| it.local_retention_ms)
    }

    pub(super) fn reads_from_followers(&self, worker: NodeId) -> bool {
        self.follower_reads && !self.is_share_group(worker)
    }

    pub(super) fn features(&self, topic: usize) -> Features {
        let shared = self.readers(topic).map(|it| &self.workers[it]);
        let shared = shared.filter(|it| it.sharing.is_enabled && self.holds(NodeId::Topic(topic)) != EdgeKind::Retries);
        Features {
            local_retention_ms: self.local_retention_ms(NodeId::Topic(topic)),
            follower_reads: self.follower_reads,
            share_groups: shared.map(|it| (it.group.name.clone(), it.sharing.lock_ms)).collect(),
        }
    }

    /// Whether any [`Feature`] differs from its default.
    #[must_use]
    pub fn uses_features(&self) -> bool {
        self.node_ids().chain([NodeId::Cluster]).any(|node| self.has_features(node))
    }

    pub(super) fn has_features(&self, node: NodeId) -> bool {
        match node {
            NodeId::Topic(index) => self.tiering[index] != Tiering::default(),
            NodeId::Worker(index) => self.workers[index].sharing != Sharing::default(),
            _ => node == NodeId::Cluster && self.follower_reads,
        }
    }

    pub(super) fn get_feature(&self, node: NodeId, feature: Feature) -> Option<String> {
        let is_on = match feature {
            Feature::LockDuration => return Some(self.worker(node)?.sharing.lock_ms.to_string()),
            Feature::LocalRetention => return Some(self.tiering.get(node.topic()?)?.local_retention_ms.to_string()),
            Feature::GroupType => self.is_share_group(node),
            Feature::RemoteStorage => self.local_retention_ms(node).is_some(),
            Feature::FollowerReads => self.follower_reads,
        };
        Some(feature.row().2[usize::from(is_on)].to_owned())
    }

    /// `choice` is the value's index among those offered.
    pub(super) fn set_feature(
        &mut self,
        node: NodeId,
        feature: Feature,
        value: &str,
        choice: Result<usize, String>,
    ) -> Result<(), String> {
        let index = node.topic().or(node.worker()).unwrap_or(0);
        match feature {
            Feature::GroupType => self.workers[index].sharing.is_enabled = choice? == 1,
            // What brokers allow by default.
            Feature::LockDuration => self.workers[index].sharing.lock_ms = number(value, 15_000..=60_000)?,
            Feature::RemoteStorage => self.tiering[index].is_enabled = choice? == 1,
            Feature::LocalRetention => self.tiering[index].local_retention_ms = number(value, 0..=i64::MAX)?,
            Feature::FollowerReads => self.follower_reads = choice? == 1,
        }
        Ok(())
    }

    pub(super) fn feature_conflict(&self, node: NodeId, context: &Context) -> Option<Conflict> {
        let conflict = |why, one, other| Some(Conflict { why, ways_out: [one, other] });
        let knob = |knob, value: &str| (node, Setting::Knob(knob), value.to_owned());
        match node {
            NodeId::Topic(index) => {
                let (topic, local_ms) = (&self.topics[index], self.local_retention_ms(node)?);
                if topic.cleanup.compacts() {
                    let why = "Kafka can't compact a topic that uses tiered storage";
                    return conflict(why, Feature::RemoteStorage.turned_off(node), knob(Knob::Cleanup, "delete"));
                }
                let total_ms = u64::try_from(topic.retention_ms).ok().filter(|ms| *ms < local_ms)?;
                let shorter = (node, Setting::Feature(Feature::LocalRetention), total_ms.to_string());
                conflict(
                    "local retention can't exceed total retention",
                    shorter,
                    knob(Knob::Retention, &local_ms.to_string()),
                )
            }
            NodeId::Worker(index) if self.is_share_group(node) => {
                let after = knob(Knob::Commit, "after");
                let (why, other) = match self.workers[index].group.commit {
                    _ if self.inputs(node).count() > 1 => {
                        ("the lab's share groups read one topic", Feature::GroupType.turned_off(node))
                    }
                    Commit::InTransaction => ("a share group's acknowledgements can't be part of a transaction", after),
                    Commit::BeforeWork => ("the canvas's share groups acknowledge after the work", after),
                    Commit::AfterWork if self.write_mode(index, context) == WriteMode::WithOffset => (
                        "a share consumer can't seek to a saved offset",
                        (self.output(node)?, Setting::Write, "insert".to_owned()),
                    ),
                    Commit::AfterWork => return None,
                };
                conflict(why, Feature::GroupType.turned_off(node), other)
            }
            NodeId::Cluster if self.follower_reads && !self.cluster.rack_aware => {
                let why = "Kafka needs broker.rack to find a replica in a consumer's zone";
                conflict(why, Feature::FollowerReads.turned_off(node), knob(Knob::RackAware, "true"))
            }
            _ => None,
        }
    }
}
