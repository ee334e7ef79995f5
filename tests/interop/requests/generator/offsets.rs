//! Committed offsets, and the admin requests about groups.

use super::*;
use kafka_protocol::protocol::StrBytes;
use offset_commit_request::*;
use offset_fetch_request::*;

pub(super) const STEPS: &[Step] = &[
    |it| it.commit(),
    |it| it.commit(),
    |it| it.commit(),
    |it| it.commit_in_transaction(),
    |it| it.fetch_offsets(),
    |it| it.fetch_offsets(),
    |it| it.delete_offsets(),
    |it| it.delete_groups(),
    |it| it.describe_groups(),
    |it| it.list_groups(),
];

const GROUPS: [&str; 5] = ["classic", "modern", "mixed", "simple", "first"];

pub(super) fn first_commit() -> OffsetCommitRequest {
    let partitions = vec![OffsetCommitRequestPartition::default()];
    let topics = vec![message!(OffsetCommitRequestTopic { name: text("a"), partitions })];
    message!(OffsetCommitRequest { group_id: text("first"), topics })
}

impl Generator<'_> {
    pub(super) fn group(&self) -> &'static str {
        self.mostly(self.pick(&GROUPS), &["none", "none", ""])
    }

    fn groups(&self) -> Vec<GroupId> {
        let mut groups = self.some(|| text(self.group()));
        groups.dedup();
        groups
    }

    /// A commit that writes nothing still creates its group, which Kafka only lists after its next write.
    pub(super) fn is_listed(&mut self, group: &GroupId) -> Outcome<bool> {
        Ok(self.probe(&ListGroupsRequest::default())?.groups.iter().any(|it| it.group_id == *group))
    }

    /// An offset, its leader epoch and its metadata.
    pub(super) fn committed(&self, may_be_too_long: bool) -> (i64, i32, Option<StrBytes>) {
        let (longest, too_long) = ("m".repeat(4_096), "m".repeat(4_096 + usize::from(may_be_too_long)));
        let metadata = self.mostly(self.pick(&[None, Some(""), Some("note")]), &[Some(&longest), Some(&too_long)]);
        (
            self.mostly(self.below(9) as i64, &[-1, -5, i64::MAX]),
            self.mostly(self.pick(&[-1, 0]), &[7, -2]),
            metadata.map(text),
        )
    }

    /// A group, a member id, an instance id and a generation: a member's, or those of a client that hasn't joined.
    pub(super) fn committer(&self) -> (GroupId, StrBytes, Option<StrBytes>, i32) {
        let joined: Vec<_> = (0..self.members.len()).filter(|it| self.members[*it].has_joined()).collect();
        if !joined.is_empty() && self.chance(60) {
            return self.member_identity(self.pick(&joined));
        }
        (text(self.group()), text(self.mostly("", &["nobody"])), None, self.mostly(-1, &[0, 1]))
    }

    pub(super) fn commit(&mut self) -> Outcome<()> {
        let (group_id, member_id, group_instance_id, generation_id_or_member_epoch) = self.committer();
        let is_listed = self.is_listed(&group_id)?;
        let partition = |partition_index| {
            let (committed_offset, committed_leader_epoch, committed_metadata) = self.committed(is_listed);
            message!(OffsetCommitRequestPartition {
                partition_index,
                committed_offset,
                committed_leader_epoch,
                committed_metadata
            })
        };
        let topics = self.per_partition(partition, |name, partitions| {
            message!(OffsetCommitRequestTopic { name: text(name), partitions })
        });
        self.read(&message!(OffsetCommitRequest {
            group_id,
            member_id,
            group_instance_id,
            generation_id_or_member_epoch,
            topics
        }))
    }

    pub(super) fn fetch_offsets(&mut self) -> Outcome<()> {
        let ((group_id, member_id, _, member_epoch), wants_all) = (self.committer(), self.chance(30));
        let mut request = message!(OffsetFetchRequest { require_stable: self.chance(40) });
        if self.chance(40) {
            let topics = self.per_partition(
                |it| it,
                |name, partition_indexes| message!(OffsetFetchRequestTopic { name: text(name), partition_indexes }),
            );
            (request.group_id, request.topics) = (group_id, (!wants_all).then_some(topics));
            return self.call_in(1 + i16::from(wants_all)..=7, &request).map(drop);
        }
        let topics = self.per_partition(
            |it| it,
            |name, partition_indexes| message!(OffsetFetchRequestTopics { name: text(name), partition_indexes }),
        );
        let (member_id, topics) = (Some(member_id).filter(|it| !it.is_empty()), (!wants_all).then_some(topics));
        request.groups = vec![message!(OffsetFetchRequestGroup { group_id, member_id, member_epoch, topics })];
        self.read(&request)
    }

    pub(super) fn read_all_offsets(&mut self) -> Outcome<()> {
        let groups = GROUPS.map(|name| message!(OffsetFetchRequestGroup { group_id: text(name), topics: None }));
        self.read(&message!(OffsetFetchRequest { groups: groups.into() }))
    }

    fn delete_offsets(&mut self) -> Outcome<()> {
        use offset_delete_request::*;
        let topics = self.per_partition(
            |partition_index| message!(OffsetDeleteRequestPartition { partition_index }),
            |name, partitions| message!(OffsetDeleteRequestTopic { name: text(name), partitions }),
        );
        // Kafka would go by the subscriptions of the last generation, which the lab doesn't keep.
        let group = self.group();
        let group_id = text(if self.classic_state(group)?.as_str() == "PreparingRebalance" { "simple" } else { group });
        self.read(&message!(OffsetDeleteRequest { group_id, topics }))
    }

    fn delete_groups(&mut self) -> Outcome<()> {
        let groups_names = self.some(|| text(self.group()));
        self.read(&message!(DeleteGroupsRequest { groups_names }))
    }

    pub(super) fn describe_groups(&mut self) -> Outcome<()> {
        let (groups, include_authorized_operations) = (self.groups(), self.chance(30));
        if self.chance(50) {
            self.read(&message!(DescribeGroupsRequest { groups, include_authorized_operations }))
        } else {
            self.read(&message!(ConsumerGroupDescribeRequest { group_ids: groups, include_authorized_operations }))
        }
    }

    fn list_groups(&mut self) -> Outcome<()> {
        let filter = |words: &[&str]| if self.chance(40) { self.some(|| text(self.pick(words))) } else { Vec::new() };
        let states_filter = filter(&["Stable", "empty", " Empty ", "PreparingRebalance", "Dead", "none"]);
        let types_filter = filter(&["classic", "Consumer", "share", "none"]);
        self.read(&message!(ListGroupsRequest { states_filter, types_filter }))
    }
}
