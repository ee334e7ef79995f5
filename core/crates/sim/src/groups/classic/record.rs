//! What a coordinator writes of a group, and a group as the next coordinator reads it (Kafka:
//! `GroupMetadataManager.replay`).

use super::member::Member;
use super::{ClassicGroup, GroupSettings, GroupState, MemberProtocol};
use crate::groups::{Assignment, MemberMetadata};
use crate::ids::{Names, Tick};
use crate::java::in_order_of_java;
use crate::pairs::InOrder;
use crate::records::{GroupMember, GroupMetadata};
use crate::rules::partition_for_group::java_hash;

impl ClassicGroup {
    /// The records since this was last asked.
    pub fn records(&mut self) -> Vec<GroupMetadata> {
        std::mem::take(&mut self.records)
    }

    /// Somebody has joined who had no id. If the group began with that, it is written although nobody is in it yet.
    pub(super) fn write_if_new(&mut self) {
        if std::mem::take(&mut self.is_new) {
            self.records.push(GroupMetadata { since_ms: self.since.0, ..GroupMetadata::default() });
        }
    }

    /// Who is in it, and has what.
    pub(super) fn write(&mut self) {
        let member = |(id, member): (&String, &Member)| {
            let said = member.protocols.iter().find(|said| Some(&said.name) == self.protocol.as_ref());
            GroupMember {
                id: id.clone(),
                instance: member.instance.clone(),
                client: member.client.clone(),
                rebalance_ms: i32::try_from(member.rebalance_ms).unwrap_or(i32::MAX),
                session_ms: i32::try_from(member.session_ms).unwrap_or(i32::MAX),
                subscription: said.map(|said| said.metadata.clone()).unwrap_or_default().to_bytes(&Names::default()),
                assignment: member.assignment.to_bytes(&Names::default()),
            }
        };
        let members = in_order_of_java(self.members.iter().collect(), |(id, _)| java_hash(id));
        let record = GroupMetadata {
            protocol_type: self.protocol_type.clone(),
            generation: self.generation,
            protocol: self.protocol.clone(),
            leader: self.leader.clone(),
            since_ms: self.since.0,
            members: members.into_iter().map(member).collect(),
        };
        self.is_new = false;
        self.records.push(record);
    }

    /// Everybody who was in it has a whole session to be heard in.
    #[must_use]
    pub fn of_record(record: &GroupMetadata, settings: GroupSettings, now: Tick) -> Self {
        let member = |member: &GroupMember| {
            let said = MemberMetadata::from_bytes(&member.subscription);
            let name = record.protocol.clone().unwrap_or_default();
            let session_ms = i64::from(member.session_ms);
            let is = Member {
                instance: member.instance.clone(),
                client: member.client.clone(),
                session_ms,
                rebalance_ms: member.rebalance_ms.into(),
                protocols: vec![MemberProtocol { name, metadata: said }],
                assignment: Assignment::from_bytes(&member.assignment),
                joins: None,
                syncs: None,
                has_synced: true,
                is_new: false,
                expires: Some(now.plus_ms(session_ms)),
            };
            (member.id.clone(), is)
        };
        ClassicGroup {
            state: if record.members.is_empty() { GroupState::Empty } else { GroupState::Stable },
            generation: record.generation,
            protocol_type: record.protocol_type.clone(),
            protocol: record.protocol.clone(),
            leader: record.leader.clone(),
            since: Tick(record.since_ms),
            members: record.members.iter().map(member).in_order(),
            is_new: false,
            ..ClassicGroup::new(settings, now)
        }
    }
}
