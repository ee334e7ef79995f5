//! A new target for a new epoch.

use crate::pairs::InOrder;
use std::collections::{BTreeMap, BTreeSet};

use super::{Broker, ConsumerGroup, TopicPartition};
use crate::assignors::{Group, Member, Partition, Topic};
use crate::ids::Tick;
use crate::java::in_order_of_java;
use crate::records::TopicSizes;
use crate::rules::partition_for_group::java_hash;

/// `REGEX_BATCH_REFRESH_MIN_INTERVAL_MS`.
const REGEX_REFRESH_MIN_MS: i64 = 10_000;

impl ConsumerGroup {
    /// `is_needed`: a member reads other topics than before. Else it is if a topic has changed. `heir`: it has just got
    /// the place, and the target, of a member before it.
    pub(super) fn renew_target(&mut self, sender: &str, is_needed: bool, heir: Option<&str>, broker: &mut dyn Broker) {
        let topics = self.topics(broker.topics());
        let has_changed = is_needed || topics != self.known;
        self.known = topics;
        if has_changed {
            self.begin_epoch();
        }
        if self.target_epoch >= self.epoch || !self.may_assign() {
            return;
        }
        let group = self.to_assign();
        let assignor = self.assignor_for_target(sender, broker.assignors());
        let assignment = broker.assign(&assignor, &group);
        let named = |partition: Partition| (group.topics[partition.topic].name.clone(), partition.index);
        let before = std::mem::take(&mut self.target);
        for (member, partitions) in group.members.iter().zip(assignment.of) {
            let target: BTreeSet<TopicPartition> = partitions.into_iter().map(named).in_order();
            if before.get(&member.id) != Some(&target) || heir == Some(&member.id) {
                self.write_target(&member.id, &target);
            }
            self.target.insert(member.id.clone(), target);
        }
        (self.target_epoch, self.assigned_at) = (self.epoch, self.now);
        self.write_target_epoch();
    }

    /// Whether the last target is old enough (Kafka: `canComputeNextTargetAssignment`).
    fn may_assign(&self) -> bool {
        let falls_back = self.members.values().all(|member| member.classic.is_some());
        let is_old = self.assigned_at == Tick::ZERO
            || self.now >= self.assigned_at.plus_ms(self.settings.assignment_interval_ms);
        is_old && !falls_back
    }

    /// Looks up the members' regular expressions, unless that was done recently. The result goes into the next target
    /// (Kafka: `GroupMetadataManager.maybeUpdateRegularExpressions`).
    pub(super) fn maybe_resolve_expressions(&mut self, broker: &dyn Broker) {
        let is_recent = !self.resolved.is_empty() && self.now <= self.resolved_at.plus_ms(REGEX_REFRESH_MIN_MS);
        self.forget_unused_expressions();
        if is_recent {
            return;
        }
        let expressions = self.members.values().filter_map(|member| member.expression.as_ref());
        let resolve = |expression: &String| (expression.clone(), broker.matching(expression).unwrap_or_default());
        let resolved: BTreeMap<_, _> = expressions.filter(|expression| !expression.is_empty()).map(resolve).in_order();
        if resolved == self.resolved {
            return;
        }
        let none = BTreeSet::new();
        let has_changed = resolved.iter().any(|(text, topics)| self.resolved.get(text).unwrap_or(&none) != topics);
        (self.resolved, self.resolved_at) = (resolved, self.now);
        if has_changed {
            self.known = self.topics(broker.topics());
            self.begin_epoch();
        }
    }

    pub(super) fn forget_unused_expressions(&mut self) {
        self.resolved.retain(|text, _| self.members.values().any(|member| member.expression.as_ref() == Some(text)));
    }

    /// What a member reads.
    pub(super) fn read_by(&self, id: &str) -> BTreeSet<String> {
        let Some(member) = self.members.get(id) else { return BTreeSet::new() };
        let by_expression = member.expression.as_ref().and_then(|expression| self.resolved.get(expression));
        member.topics.iter().chain(by_expression.into_iter().flatten()).cloned().in_order()
    }

    /// The topics that there are and that somebody reads, with their partitions.
    pub(super) fn topics(&self, all: &TopicSizes) -> TopicSizes {
        let read: BTreeSet<String> = self.members.keys().flat_map(|id| self.read_by(id)).in_order();
        all.iter().filter(|(name, _)| read.contains(*name)).map(|(name, count)| (name.clone(), *count)).in_order()
    }

    /// Members in the order in which Kafka's assignors walk them.
    fn to_assign(&self) -> Group {
        let names: Vec<&String> = self.known.keys().collect();
        let number = |name: &String| names.iter().position(|other| *other == name);
        let partition = |(name, index): &TopicPartition| Some(Partition { topic: number(name)?, index: *index });
        let topic = |(name, count): (&String, &u32)| Topic {
            name: name.clone(),
            racks: vec![BTreeSet::new(); usize::try_from(*count).unwrap_or(usize::MAX)],
        };
        let ids: Vec<&String> = in_order_of_java(self.members.keys().collect(), |id| java_hash(id));
        let member = |id: &String| Member {
            id: id.clone(),
            instance: self.members[id].instance.clone(),
            rack: None,
            topics: self.read_by(id).iter().filter_map(number).collect(),
            owned: self.target(id).iter().filter_map(partition).collect(),
            generation: self.target_epoch,
        };
        Group { topics: self.known.iter().map(topic).collect(), members: ids.into_iter().map(member).collect() }
    }

    /// A tie of one vote each goes to the member whose heartbeat is being handled. Kafka counts its vote last, in a
    /// small `HashMap` where both names share a bucket and a new key comes first (`computePreferredServerAssignor`).
    fn assignor_for_target(&self, sender: &str, known: &[&'static str]) -> String {
        let winner = self.assignor(known);
        let votes = self.members.values().filter(|member| member.assignor.as_ref() == Some(&winner)).count();
        self.members.get(sender).and_then(|member| member.assignor.clone()).filter(|_| votes == 1).unwrap_or(winner)
    }

    /// The one that most members want; the broker's first one if none says.
    #[must_use]
    pub fn assignor(&self, known: &[&'static str]) -> String {
        let mut votes: BTreeMap<&String, usize> = BTreeMap::new();
        self.members.values().filter_map(|member| member.assignor.as_ref()).for_each(|name| {
            *votes.entry(name).or_default() += 1;
        });
        let most = votes.values().max().copied();
        let wanted = in_order_of_java(votes.keys().copied().collect(), |name: &&String| java_hash(name))
            .into_iter()
            .find(|name| votes.get(name).copied() == most);
        wanted.cloned().unwrap_or_else(|| known.first().map(|name| (*name).to_owned()).unwrap_or_default())
    }
}
