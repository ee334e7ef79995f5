//! The timers of all partitions, ordered by deadline behind each gate.

use super::timers::{Gate, Timer, timers_of};
use super::{Due, Soonest};
use crate::ids::{PartitionId, Tick};
use crate::world::World;
use crate::world::partition_map::PartitionMap;
use crate::world::served::Fetchers;
use litemap::LiteMap;
use std::collections::BTreeSet;

/// Stored entries are always `Some`. `None` is the lower bound of a tick, for range queries.
type Entry = (Tick, Option<(Due, PartitionId)>);

#[derive(Debug, Default)]
pub(super) struct DueQueue {
    fetchers: Fetchers,
    by_gate: LiteMap<Gate, BTreeSet<Entry>>,
    by_partition: LiteMap<PartitionId, Vec<Timer>>,
    /// Partitions whose timers are out of date, in ascending order.
    changed: Vec<PartitionId>,
}

impl DueQueue {
    fn new(partitions: &PartitionMap, fetchers: Fetchers) -> Self {
        let mut queue = DueQueue { fetchers, changed: partitions.keys().copied().collect(), ..DueQueue::default() };
        queue.update(partitions);
        queue
    }

    fn update(&mut self, partitions: &PartitionMap) {
        for id in self.changed.drain(..) {
            let new = partitions.get(&id).map(|state| timers_of(state, self.fetchers.of(id))).unwrap_or_default();
            let old = self.by_partition.entry(id).or_default();
            let (removed, added) = differing(old, &new);
            for timer in removed.iter().filter(|timer| !new.contains(timer)) {
                self.by_gate.entry(timer.gate).or_default().remove(&(timer.at, Some((timer.due, id))));
            }
            for timer in added.iter().filter(|timer| !removed.contains(timer)) {
                self.by_gate.entry(timer.gate).or_default().insert((timer.at, Some((timer.due, id))));
            }
            *old = new;
        }
    }

    pub(super) fn has_timers(&self, gate: Gate) -> bool {
        self.by_gate.get(&gate).is_some_and(|entries| !entries.is_empty())
    }

    /// Offers the first timer behind each gate.
    pub(super) fn offer(&self, world: &World, soonest: &mut Soonest) {
        for (gate, entries) in &self.by_gate {
            if entries.first().is_some_and(|(at, _)| soonest.could_be(*at))
                && let Some(opens) = gate.opens_at(world, self)
            {
                let opens = opens.max(world.tick);
                match gate {
                    Gate::Check(_) => offer_candidates(entries, opens, world, soonest),
                    _ => offer_first(entries, opens, soonest),
                }
            }
        }
    }
}

/// Both lists without their common prefix and suffix. A step usually changes one timer of a partition.
fn differing<'a>(old: &'a [Timer], new: &'a [Timer]) -> (&'a [Timer], &'a [Timer]) {
    let prefix = old.iter().zip(new).take_while(|(old, new)| old == new).count();
    let (old, new) = (&old[prefix..], &new[prefix..]);
    let suffix = old.iter().rev().zip(new.iter().rev()).take_while(|(old, new)| old == new).count();
    (&old[..old.len() - suffix], &new[..new.len() - suffix])
}

/// Timers that expire before the gate opens all fire at that tick, so the first of each such deadline competes.
fn offer_first(entries: &BTreeSet<Entry>, opens: Tick, soonest: &mut Soonest) {
    let mut next = entries.first();
    while let Some(&(at, Some((due, partition)))) = next {
        soonest.partition = partition;
        soonest.offer(at.max(opens), due);
        next = if at < opens { entries.range((at.plus_ms(1), None)..).next() } else { None };
    }
}

/// Examines the candidates of a check only while one of them could still come first.
fn offer_candidates(entries: &BTreeSet<Entry>, next_check: Tick, world: &World, soonest: &mut Soonest) {
    for (due, partition) in entries.iter().filter_map(|(_, entry)| *entry) {
        if soonest.next.is_some_and(|next| next <= (next_check, due, partition)) {
            return;
        }
        soonest.partition = partition;
        soonest.offer_if(world.partition(partition).check_due(due, next_check), due);
    }
}

/// A world's queue, built on first use. It is derived from the partitions, so snapshots and comparisons leave it out.
#[derive(Debug, Default)]
pub(in crate::world) struct QueueCache(Option<DueQueue>);

impl QueueCache {
    pub(in crate::world) fn invalidate(&mut self, partition: PartitionId) {
        if let Some(queue) = &mut self.0
            && let Err(index) = queue.changed.binary_search(&partition)
        {
            queue.changed.insert(index, partition);
        }
    }

    pub(in crate::world) fn update(&mut self, partitions: &PartitionMap, fetchers: Fetchers) {
        self.0.get_or_insert_with(|| DueQueue::new(partitions, fetchers)).update(partitions);
    }

    /// A snapshot or a replayed world has no current queue, so it gets a temporary one.
    pub(super) fn read(&self, world: &World, read: impl FnOnce(&DueQueue)) {
        match &self.0 {
            Some(queue) if queue.changed.is_empty() => read(queue),
            _ => read(&DueQueue::new(&world.partitions, world.fetchers())),
        }
    }
}

impl Clone for QueueCache {
    fn clone(&self) -> Self {
        QueueCache(None)
    }
}

impl PartialEq for QueueCache {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Eq for QueueCache {}
