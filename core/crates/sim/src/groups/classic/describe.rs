//! A classic group's members, for `DescribeGroups`.

use super::{ClassicGroup, GroupState};
use crate::client::admin::{MemberDescription, PartitionName};
use crate::groups::Assignment;
use crate::groups::payload::read_assignment;
use crate::ids::Names;

impl ClassicGroup {
    pub(in crate::groups) fn describe_members(&self, names: &Names) -> Vec<MemberDescription> {
        let members = self.members.iter().map(|(id, member)| {
            let chosen = member.protocols.iter().find(|it| Some(&it.name) == self.protocol.as_ref());
            let chosen = chosen.filter(|_| self.state == GroupState::Stable);
            // While the group rebalances, Kafka still sends a member's last assignment.
            let assignment = Some(&member.assignment).filter(|it| chosen.is_some() || **it != Assignment::default());
            let assignment_bytes = assignment.map(|it| it.to_bytes(names)).unwrap_or_default();
            let (partitions, _) = chosen.and_then(|_| read_assignment(&assignment_bytes)).unwrap_or_default();
            MemberDescription {
                member_id: names.resolve(id),
                group_instance_id: member.instance.as_ref().map(|id| names.resolve(id)),
                client_id: names.resolve(&member.client),
                is_classic: true,
                assignment: partitions
                    .iter()
                    .map(|it| PartitionName::new(names.resolve(it.topic), it.index.into()))
                    .collect(),
                metadata_bytes: chosen.map(|it| it.metadata.to_bytes(names)).unwrap_or_default(),
                assignment_bytes,
                ..MemberDescription::default()
            }
        });
        members.collect()
    }
}
