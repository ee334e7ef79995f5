//! A consumer group's members, for `ConsumerGroupDescribe`.

use super::{ConsumerGroup, TopicPartition};
use crate::client::admin::{MemberDescription, PartitionName};
use crate::ids::Names;

impl ConsumerGroup {
    pub(in crate::groups) fn describe_members(&self, names: &Names) -> Vec<MemberDescription> {
        let name = |(topic, index): &TopicPartition| PartitionName::new(names.resolve(topic), index.cast_signed());
        let members = self.members.iter().map(|(id, member)| MemberDescription {
            member_id: names.resolve(id),
            group_instance_id: member.instance.as_ref().map(|id| names.resolve(id)),
            client_id: names.resolve(&member.client),
            is_classic: member.classic.is_some(),
            assignment: member.partitions().iter().map(name).collect(),
            epoch: Some(member.epoch),
            subscribed_topics: member.topics.iter().map(|topic| names.resolve(topic)).collect(),
            subscribed_pattern: member.expression.clone(),
            target_assignment: self.target(id).iter().map(name).collect(),
            ..MemberDescription::default()
        });
        members.collect()
    }
}
