//! A member's next step to its target: first it lets go, then it gets what is free.

use crate::pairs::InOrder;
use std::collections::{BTreeMap, BTreeSet};

use super::member::Progress;
use super::{ConsumerGroup, TopicPartition};

impl ConsumerGroup {
    /// `owned`: what the member says that it has, if it says so.
    pub(super) fn reconcile(&mut self, id: &str, reads_others: bool, owned: Option<&BTreeSet<TopicPartition>>) {
        let (reads, target) = (self.read_by(id), self.target(id));
        let Some(member) = self.members.get(id) else { return };
        if !reads_others && member.is_at(self.target_epoch) {
            return;
        }
        let still_has = |revoking: &BTreeMap<TopicPartition, i32>| {
            owned.is_none_or(|owned| owned.iter().any(|partition| revoking.contains_key(partition)))
        };
        let mut next = member.clone();
        let waits = match member.progress {
            Progress::Stable => member.epoch == self.target_epoch,
            Progress::Unrevoked => still_has(&member.revoking),
            Progress::Unreleased => false,
        };
        if waits {
            // Of a topic that it no longer reads it must let go at once.
            let dropped: BTreeMap<TopicPartition, i32> =
                next.assigned.extract_if(.., |(topic, _), _| !reads.contains(topic)).in_order();
            if !reads_others || dropped.is_empty() {
                return;
            }
            let revoking = next.revoking.iter().map(|(at, since)| (at.clone(), *since)).chain(dropped).in_order();
            if still_has(&revoking) {
                (next.progress, next.revoking) = (Progress::Unrevoked, revoking);
            }
            next.previous = next.epoch;
        } else {
            let is_target = |partition: &TopicPartition| reads.contains(&partition.0) && target.contains(partition);
            let revoking: BTreeMap<TopicPartition, i32> =
                next.assigned.extract_if(.., |partition, _| !is_target(partition)).in_order();
            next.previous = next.epoch;
            if !revoking.is_empty() && still_has(&revoking) {
                (next.progress, next.revoking) = (Progress::Unrevoked, revoking);
            } else {
                let has_another = |partition: &TopicPartition| {
                    self.members.iter().any(|(other, member)| other != id && member.has(partition))
                };
                let wanted = target.iter().filter(|at| reads.contains(&at.0) && !next.assigned.contains_key(*at));
                let (held, free): (Vec<_>, Vec<_>) = wanted.cloned().partition(has_another);
                next.assigned.extend(free.into_iter().map(|partition| (partition, self.target_epoch)));
                next.revoking.clear();
                (next.progress, next.epoch) = (Progress::of(!held.is_empty()), self.target_epoch);
            }
        }
        if next != *member {
            let until = self.now.plus_ms(next.rebalance_ms);
            next.revoke_until = (next.progress == Progress::Unrevoked).then_some((until, next.epoch));
            self.members.insert(id.to_owned(), next);
            self.write_current(id);
        }
    }
}
