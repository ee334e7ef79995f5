//! Custom rules in producers and consumers.

use crate::assignors::Assignor;
use crate::groups::Assignment;
use crate::groups::classic::Joined;
use crate::ids::{ConsumerIndex, PartitionId, ProducerIndex, TopicName};
use crate::rules::fold::{Fold, Program};
use crate::rules::partition_for_key::murmur2;
use crate::seam::{MemberInput, Part, Question, Value};
use crate::world::{PartitionView, World};
use std::collections::BTreeMap;

impl PartitionView<'_> {
    pub(in crate::world) fn custom_fold(
        &self,
        id: ConsumerIndex,
        program: Program,
        balance: Option<i64>,
        value: Option<&str>,
    ) -> Option<Fold> {
        if !self.is_custom(Part::ApplyRecord) || program != Program::BalancesV2 {
            return None;
        }
        let amount = value.map(str::parse).transpose().ok()?;
        let answer = self.decide(id.into(), Question::ApplyRecord { balance, amount })?;
        Some(answer.as_int().map_or(Fold::Remove, Fold::Set))
    }
}

impl World {
    pub(in crate::world) fn custom_partition(
        &self,
        id: ProducerIndex,
        topic: TopicName,
        key: &[u8],
        partitions: u32,
    ) -> Option<u32> {
        if !self.replaces(Part::PartitionForKey) || partitions == 0 {
            return None;
        }
        let question = Question::PartitionForKey { hash: murmur2(key), partitions };
        self.partition(PartitionId { topic, index: 0 }).decide(id.into(), question)?.as_int()?.try_into().ok()
    }

    /// Replaces the sticky assignors at a group's leader, if all members read one topic and their claims agree.
    pub(in crate::world) fn custom_assignments(
        &self,
        id: ConsumerIndex,
        joined: &Joined,
    ) -> Option<BTreeMap<String, Assignment>> {
        if !self.replaces(Part::AssignPartitions) {
            return None;
        }
        let is_cooperative = match Assignor::of_client(&joined.protocol)? {
            Assignor::Sticky => false,
            Assignor::CooperativeSticky => true,
            _ => return None,
        };
        let topic = self.consumers.get(&id)?.topic();
        let partitions = *self.membership(id)?.member.heard().get(&topic)?;
        let (mut members, mut owners) = (Vec::new(), vec![None; partitions.into()]);
        for (member, (id, _, metadata)) in joined.members.iter().enumerate() {
            let subscription = metadata.subscription().filter(|subscription| subscription.topics == [topic])?;
            let mut owned = Vec::new();
            for partition in subscription.owned.iter().filter(|partition| partition.topic == topic) {
                if owners.get_mut(usize::from(partition.index))?.replace(member).is_some() {
                    return None;
                }
                owned.push(partition.index.into());
            }
            members.push(MemberInput { id: id.clone(), owned });
        }
        let question = Question::AssignPartitions { members, partitions: partitions.into() };
        let answer = self.partition(PartitionId { topic, index: 0 }).decide(id.into(), question)?;
        let assigned_to = |member: usize| {
            let list = answer.as_list().get(member).map_or(&[][..], Value::as_list);
            list.iter().filter_map(|index| u16::try_from(index.as_int()?).ok())
        };
        // In the cooperative protocol, nobody gets a partition until its owner has revoked it.
        let is_withheld = |index: u16| {
            let owner = owners.get(usize::from(index)).copied().flatten();
            is_cooperative && owner.is_some_and(|owner| assigned_to(owner).all(|kept| kept != index))
        };
        let mut assignments = BTreeMap::new();
        for (member, (id, ..)) in joined.members.iter().enumerate() {
            let indexes = assigned_to(member).filter(|index| !is_withheld(*index));
            assignments.insert(
                id.clone(),
                Assignment::Partitions(indexes.map(|index| PartitionId { topic, index }).collect()),
            );
        }
        Some(assignments)
    }
}
