//! What a coordinator writes of a group, as it changes, and the group as the next coordinator reads it (Kafka:
//! `GroupMetadataManager.replay`).
//!
//! What a regular expression stands for is not written, so a new coordinator looks it up again.

use super::member::Progress;
use super::{ConsumerGroup, ConsumerGroupSettings, ConsumerMember, TopicPartition};
use crate::groups::classic::MemberProtocol;
use crate::groups::{ClassicSide, MemberMetadata};
use crate::ids::{Names, Tick};
use crate::java::in_order_of_java;
use crate::pairs::InOrder;
use crate::records::{
    About, ClassicMember, ConsumerGroupRecord, CurrentAssignment, Metadata, Subscriber, TopicIds, TopicSizes,
};
use crate::rules::partition_for_group::java_hash;
use std::collections::BTreeSet;

impl ConsumerGroup {
    /// The records since this was last asked, in the order in which they are written.
    pub fn records(&mut self) -> Vec<ConsumerGroupRecord> {
        std::mem::take(&mut self.records)
    }

    pub(super) fn write_epoch(&mut self) {
        let metadata = Metadata::Topics(self.known.clone());
        self.records.push(ConsumerGroupRecord::Epoch { epoch: self.epoch, metadata });
    }

    pub(super) fn write_member(&mut self, id: &str, is: Subscriber) {
        self.records.push(ConsumerGroupRecord::Member { id: id.to_owned(), is });
    }

    pub(super) fn write_target(&mut self, id: &str, target: &BTreeSet<TopicPartition>) {
        let partitions = target.iter().cloned().collect();
        self.records.push(ConsumerGroupRecord::Target { id: id.to_owned(), partitions });
    }

    pub(super) fn write_target_epoch(&mut self) {
        let (epoch, assigned_ms) = (self.target_epoch, self.assigned_at.0);
        self.records.push(ConsumerGroupRecord::TargetEpoch { epoch, assigned_ms });
    }

    pub(super) fn write_current(&mut self, id: &str) {
        let current = self.members.get(id).map(ConsumerMember::current);
        self.records.extend(current.map(|is| ConsumerGroupRecord::Current { id: id.to_owned(), is }));
    }

    pub(super) fn write_member_gone(&mut self, id: &str) {
        let about = [About::Current, About::Target, About::Member].map(|about| about(id.to_owned()));
        self.records.extend(about.map(ConsumerGroupRecord::Gone));
    }

    /// What is written when the group is deleted, or goes on by the classic protocol.
    #[must_use]
    pub fn tombstones(&self) -> Vec<ConsumerGroupRecord> {
        let ids = in_order_of_java(self.members.keys().cloned().collect(), |id: &String| java_hash(id));
        let each = |about: fn(String) -> About| ids.iter().cloned().map(about);
        let current_and_target = each(About::Current).chain(each(About::Target)).chain([About::TargetEpoch]);
        let all = current_and_target.chain(each(About::Member)).chain([About::PartitionMetadata, About::Epoch]);
        all.map(ConsumerGroupRecord::Gone).collect()
    }

    /// A group that began by the classic protocol is written as a whole.
    pub(super) fn write_all(&mut self) {
        let ids = in_order_of_java(self.members.keys().cloned().collect(), |id: &String| java_hash(id));
        for id in &ids {
            let member = self.members.get(id).map(ConsumerMember::subscriber).unwrap_or_default();
            self.write_member(id, member);
        }
        self.write_epoch();
        ids.iter().for_each(|id| self.write_target(id, &self.target(id)));
        self.write_target_epoch();
        ids.iter().for_each(|id| self.write_current(id));
    }

    /// The group that these records have led to; none if it was deleted. Its members have a whole session to be heard
    /// in.
    #[must_use]
    pub fn of_records(
        records: Vec<ConsumerGroupRecord>,
        settings: ConsumerGroupSettings,
        now: Tick,
        topics: &TopicSizes,
        ids: &TopicIds,
    ) -> Option<ConsumerGroup> {
        let deleted = |record: &ConsumerGroupRecord| *record == ConsumerGroupRecord::Gone(About::Epoch);
        let begins = records.iter().rposition(deleted).map_or(0, |at| at + 1);
        let mut group = ConsumerGroup::new(settings, now);
        let mut hash = 0;
        for record in records.into_iter().skip(begins) {
            if let ConsumerGroupRecord::Epoch { metadata, .. } = &record {
                hash = metadata.hash(ids);
            }
            group.replay(record);
        }
        // Whether a topic has changed since can only be told by the hash.
        let read = group.topics(topics);
        if hash == Metadata::Topics(read.clone()).hash(ids) {
            group.known = read;
        }
        for member in group.members.values_mut() {
            let session_ms = member.classic.as_ref().map_or(settings.session_ms, |side| side.session_ms);
            member.session_until = Some(now.plus_ms(session_ms));
            let until = now.plus_ms(member.rebalance_ms);
            member.revoke_until = (member.progress == Progress::Unrevoked).then_some((until, member.epoch));
        }
        (group.epoch > 1 || !group.members.is_empty()).then_some(group)
    }

    fn replay(&mut self, record: ConsumerGroupRecord) {
        match record {
            ConsumerGroupRecord::Epoch { epoch, .. } => self.epoch = epoch,
            ConsumerGroupRecord::Member { id, is } => self.members.entry(id).or_default().subscribes(is),
            ConsumerGroupRecord::TargetEpoch { epoch, assigned_ms } => {
                (self.target_epoch, self.assigned_at) = (epoch, Tick(assigned_ms));
            }
            ConsumerGroupRecord::Target { id, partitions } => {
                self.target.insert(id, partitions.into_iter().in_order());
            }
            ConsumerGroupRecord::Current { id, is } => self.members.entry(id).or_default().is_at_last(is),
            ConsumerGroupRecord::Gone(About::Member(id)) => {
                self.members.remove(&id);
            }
            ConsumerGroupRecord::Gone(About::Target(id)) => {
                self.target.remove(&id);
            }
            // The member, or the group, goes with one of the next records.
            ConsumerGroupRecord::Gone(_) => {}
        }
    }
}

impl ConsumerMember {
    /// What it has said of itself.
    pub(super) fn subscriber(&self) -> Subscriber {
        Subscriber {
            instance: self.instance.clone(),
            client: self.client.clone(),
            topics: self.topics.iter().cloned().collect(),
            expression: self.expression.clone().unwrap_or_default(),
            rebalance_ms: i32::try_from(self.rebalance_ms).unwrap_or(i32::MAX),
            assignor: self.assignor.clone(),
            classic: self.classic.as_ref().map(|side| ClassicMember {
                session_ms: i32::try_from(side.session_ms).unwrap_or(i32::MAX),
                protocols: side.protocols.iter().map(|said| (said.name.clone(), to_bytes(said))).collect(),
            }),
        }
    }

    fn subscribes(&mut self, is: Subscriber) {
        (self.instance, self.client, self.assignor) = (is.instance, is.client, is.assignor);
        self.topics = is.topics.into_iter().in_order();
        self.expression = Some(is.expression).filter(|text| !text.is_empty());
        self.rebalance_ms = is.rebalance_ms.into();
        self.classic = is.classic.map(|side| ClassicSide {
            session_ms: side.session_ms.into(),
            protocols: side.protocols.into_iter().map(|(name, bytes)| of_bytes(name, &bytes)).collect(),
        });
    }

    fn current(&self) -> CurrentAssignment {
        CurrentAssignment {
            epoch: self.epoch,
            previous: self.previous,
            state: match self.progress {
                Progress::Stable => 0,
                Progress::Unrevoked => 1,
                Progress::Unreleased => 2,
            },
            assigned: self.assigned.clone(),
            revoking: self.revoking.clone(),
        }
    }

    fn is_at_last(&mut self, is: CurrentAssignment) {
        (self.epoch, self.previous, self.assigned, self.revoking) = (is.epoch, is.previous, is.assigned, is.revoking);
        self.progress = match is.state {
            1 => Progress::Unrevoked,
            2 => Progress::Unreleased,
            _ => Progress::Stable,
        };
    }
}

/// What a member of the classic protocol says under one of its protocols, as it is written.
fn to_bytes(said: &MemberProtocol) -> Vec<u8> {
    said.metadata.to_bytes(&Names::default())
}

fn of_bytes(name: String, bytes: &[u8]) -> MemberProtocol {
    MemberProtocol { name, metadata: MemberMetadata::from_bytes(bytes) }
}
