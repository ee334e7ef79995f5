//! The records that a group has fetched more than once.

use crate::ids::{Offset, PartitionId, TopicName};
use std::collections::BTreeMap;
use std::ops::Range;

/// For each partition of a group. Beyond it, the lowest offsets are forgotten.
const RANGES_MAX: usize = 10_000;
/// Beyond it, the group that fetched longest ago is forgotten.
const GROUPS_MAX: usize = 500;

/// Ranges that neither overlap nor touch: each one's end, by its start.
#[derive(Clone, Debug, Default)]
pub struct OffsetSet(BTreeMap<i64, i64>);

impl OffsetSet {
    pub fn ranges(&self) -> impl Iterator<Item = Range<i64>> + Clone {
        self.0.iter().map(|(start, end)| *start..*end)
    }

    /// Returns the parts that it already had.
    fn insert(&mut self, range: Range<i64>) -> Vec<Range<i64>> {
        let (mut merged, mut overlaps) = (range.clone(), Vec::new());
        while let Some((&start, &end)) = self.0.range(..=range.end).next_back().filter(|(_, end)| **end >= range.start)
        {
            overlaps.extend(Some(start.max(range.start)..end.min(range.end)).filter(|it| !it.is_empty()));
            merged = merged.start.min(start)..merged.end.max(end);
            self.0.remove(&start);
        }
        self.0.insert(merged.start, merged.end);
        if self.0.len() > RANGES_MAX {
            self.0.pop_first();
        }
        overlaps
    }

    fn truncate(&mut self, from: i64) {
        while self.0.last_key_value().is_some_and(|(start, _)| *start >= from) {
            self.0.pop_last();
        }
        self.0.values_mut().next_back().into_iter().for_each(|end| *end = from.min(*end));
    }
}

/// One group's repeats in one partition.
#[derive(Clone, Debug, Default)]
pub struct Refetched {
    /// A record that was fetched three times counts twice.
    pub count: u64,
    pub offsets: OffsetSet,
}

#[derive(Debug, Default)]
struct GroupFetches {
    partitions: BTreeMap<PartitionId, (OffsetSet, Refetched)>,
    /// One of its members shares a client id with another group's, so their fetches can't be told apart.
    is_unknown: bool,
    last_used: u64,
}

#[derive(Debug, Default)]
pub(super) struct Refetches {
    groups: BTreeMap<String, GroupFetches>,
    /// The offset after the last one that any group has fetched.
    ends: BTreeMap<PartitionId, i64>,
    uses: u64,
}

impl Refetches {
    /// `groups` are those that the client has been a member of.
    pub(super) fn add(&mut self, groups: &[String], partition: PartitionId, ranges: &[Range<i64>]) {
        for name in groups {
            self.uses += 1;
            let group = self.groups.entry(name.clone()).or_default();
            (group.last_used, group.is_unknown) = (self.uses, group.is_unknown || groups.len() > 1);
            let ((fetched, refetched), end) =
                (group.partitions.entry(partition).or_default(), self.ends.entry(partition).or_default());
            for range in ranges {
                *end = range.end.max(*end);
                for repeat in fetched.insert(range.clone()) {
                    refetched.count += repeat.end.abs_diff(repeat.start);
                    refetched.offsets.insert(repeat);
                }
            }
            if self.groups.len() > GROUPS_MAX {
                let oldest = self.groups.values().map(|it| it.last_used).min();
                self.groups.retain(|_, it| Some(it.last_used) != oldest);
            }
        }
    }

    /// After a loss, other records get offsets that have been fetched before.
    pub(super) fn appended(&mut self, partition: PartitionId, base: Offset) {
        if let Some(end) = self.ends.get_mut(&partition).filter(|end| **end > base.0) {
            *end = base.0;
            let fetches = self.groups.values_mut().filter_map(|it| it.partitions.get_mut(&partition));
            fetches.for_each(|(fetched, _)| fetched.truncate(base.0));
        }
    }

    pub(super) fn forget_topic(&mut self, topic: TopicName) {
        self.ends.retain(|id, _| id.topic != topic);
        self.groups.values_mut().for_each(|group| group.partitions.retain(|id, _| id.topic != topic));
    }

    /// `None` if it is unknown.
    pub(super) fn of(&self, group: &str) -> Option<Vec<(PartitionId, Refetched)>> {
        let Some(group) = self.groups.get(group) else { return Some(Vec::new()) };
        let repeats = group.partitions.iter().filter(|(_, (_, it))| it.count > 0);
        (!group.is_unknown).then(|| repeats.map(|(id, (_, it))| (*id, it.clone())).collect())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use kafka_lab_model::random::{Purpose, draw};

    #[test]
    fn repeats_agree_with_counting_each_offset() {
        for seed in 0..200 {
            let (mut refetches, mut counts) = (Refetches::default(), [0_u64; 60]);
            for step in 0..12 {
                let pick = |entity, bound| draw(seed, entity, Purpose::Jitter, step, bound) as usize;
                let (start, length) = (pick(0, 50), 1 + pick(1, 9));
                let range = start as i64..(start + length) as i64;
                refetches.add(&["g".into()], PartitionId::FIRST, &[range]);
                counts[start..start + length].iter_mut().for_each(|count| *count += 1);
            }
            let refetched =
                refetches.of("g").expect("known").pop().unwrap_or((PartitionId::FIRST, Refetched::default())).1;
            let repeated = (0..).zip(counts).filter(|(_, count)| *count > 1).map(|(offset, _)| offset);
            assert_eq!(Vec::from_iter(refetched.offsets.ranges().flatten()), Vec::from_iter(repeated), "seed {seed}");
            assert_eq!(refetched.count, counts.iter().map(|count| count.saturating_sub(1)).sum::<u64>());
        }
    }

    #[test]
    fn a_reused_offset_is_no_repeat_and_a_shared_client_id_is_unknown() {
        let (mut refetches, groups) = (Refetches::default(), ["a".to_owned(), "b".to_owned()]);
        refetches.add(&groups[..1], PartitionId::FIRST, &[0..2, 2..5]);
        refetches.appended(PartitionId::FIRST, Offset(3));
        refetches.add(&groups[..1], PartitionId::FIRST, &[2..4, 4..5]);
        assert_eq!(refetches.of("a").map(|it| it[0].1.count), Some(1));
        refetches.add(&groups, PartitionId::FIRST, &[5..6, 7..8]);
        assert!(refetches.of("a").is_none() && refetches.of("b").is_none());
    }
}
