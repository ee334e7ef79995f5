//! The timers of all partitions, ordered by deadline behind each gate.

use super::timers::{Gate, Timer, timers_of};
use super::{Due, Soonest};
use crate::ids::{BrokerId, Endpoint, MessageId, PartitionId, Tick};
use crate::world::partition_map::PartitionMap;
use crate::world::served::Fetchers;
use crate::world::{PartitionView, World};
use litemap::LiteMap;

/// The partitions that have each timer. Those of one request share it. A partition is its index in the
/// [`PartitionMap`], and every list of them is in ascending order.
type Entries = LiteMap<(Tick, Due), Vec<usize>>;

#[derive(Debug, Default)]
pub(super) struct DueQueue {
    fetchers: Fetchers,
    by_gate: LiteMap<Gate, Entries>,
    by_partition: Vec<Vec<Timer>>,
    /// Partitions whose timers are out of date.
    changed: Vec<usize>,
    /// Saves an allocation for each update.
    spare: Vec<Timer>,
}

impl DueQueue {
    fn new(partitions: &PartitionMap, fetchers: Fetchers) -> Self {
        let (by_partition, changed) = (vec![Vec::new(); partitions.size()], (0..partitions.size()).collect());
        let mut queue = DueQueue { fetchers, by_partition, changed, ..DueQueue::default() };
        queue.update(partitions);
        queue
    }

    fn update(&mut self, partitions: &PartitionMap) {
        for index in self.changed.drain(..) {
            let (id, state) = partitions.at(index);
            let new = timers_of(state, self.fetchers.of(id), std::mem::take(&mut self.spare));
            let (removed, added) = differing(&self.by_partition[index], &new);
            for timer in removed.iter().filter(|timer| !new.contains(timer)) {
                let (entries, key) = (self.by_gate.entry(timer.gate).or_default(), (timer.at, timer.due));
                let Some(holders) = entries.get_mut(&key) else { continue };
                if let Ok(at) = holders.binary_search(&index) {
                    holders.remove(at);
                }
                if holders.is_empty() {
                    entries.remove(&key);
                }
            }
            for timer in added.iter().filter(|timer| !removed.contains(timer)) {
                insert_sorted(
                    self.by_gate.entry(timer.gate).or_default().entry((timer.at, timer.due)).or_default(),
                    index,
                );
            }
            self.spare = std::mem::replace(&mut self.by_partition[index], new);
        }
    }

    pub(super) fn has_timers(&self, gate: Gate) -> bool {
        self.by_gate.get(&gate).is_some_and(|entries| !entries.is_empty())
    }

    /// Offers the first timer behind each gate.
    pub(super) fn offer(&self, world: &World, soonest: &mut Soonest) {
        for (gate, entries) in &self.by_gate {
            if entries.first().is_some_and(|((at, _), _)| soonest.could_be(*at))
                && let Some(opens) = gate.opens_at(world, self)
            {
                let opens = opens.max(world.tick);
                match gate {
                    Gate::Check(_) => offer_candidates(entries, opens, world, soonest),
                    _ => offer_first(entries, opens, world, soonest),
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

/// Timers that expire before the gate opens all fire at that tick, so each of them competes.
fn offer_first(entries: &Entries, opens: Tick, world: &World, soonest: &mut Soonest) {
    for (&(at, due), holders) in entries {
        soonest.partition = world.partitions.at(holders[0]).0;
        soonest.offer(at.max(opens), due);
        if at >= opens {
            return;
        }
    }
}

fn insert_sorted(indices: &mut Vec<usize>, index: usize) {
    if let Err(at) = indices.binary_search(&index) {
        indices.insert(at, index);
    }
}

/// Examines the candidates of a check only while one of them could still come first.
fn offer_candidates(entries: &Entries, next_check: Tick, world: &World, soonest: &mut Soonest) {
    if !soonest.could_be(next_check) {
        return;
    }
    for (due, index) in entries.iter().flat_map(|((_, due), holders)| holders.iter().map(|index| (*due, *index))) {
        let partition = world.partitions.at(index).0;
        if soonest.next.is_some_and(|next| next <= (next_check, due, partition)) {
            return;
        }
        soonest.partition = partition;
        soonest.offer_if(world.partition(partition).check_due(due, next_check), due);
    }
}

/// A world's queue, built on first use. It is derived from the partitions, so snapshots and comparisons leave it out.
#[derive(Debug, Default)]
pub(in crate::world) struct QueueCache {
    queue: Option<DueQueue>,
    /// Whether tests compare each answer with `oracle`.
    pub(super) is_checked: bool,
}

impl QueueCache {
    pub(in crate::world) fn invalidate(&mut self, index: usize) {
        if let Some(queue) = &mut self.queue {
            insert_sorted(&mut queue.changed, index);
        }
    }

    /// Makes room for a new partition.
    pub(in crate::world) fn insert(&mut self, index: usize) {
        let Some(queue) = &mut self.queue else { return };
        queue.by_partition.insert(index, Vec::new());
        let holders = queue.by_gate.iter_mut().flat_map(|(_, entries)| entries.iter_mut()).map(|(_, holders)| holders);
        for indices in holders.chain([&mut queue.changed]) {
            indices.iter_mut().rev().take_while(|other| **other >= index).for_each(|other| *other += 1);
        }
    }

    pub(in crate::world) fn update(&mut self, partitions: &PartitionMap, fetchers: Fetchers) {
        self.queue.get_or_insert_with(|| DueQueue::new(partitions, fetchers)).update(partitions);
    }

    /// A snapshot or a replayed world has no current queue, so it gets a temporary one.
    pub(super) fn read(&self, world: &World, read: impl FnOnce(&DueQueue)) {
        match &self.queue {
            Some(queue) if queue.changed.is_empty() => read(queue),
            _ => read(&DueQueue::new(&world.partitions, world.fetchers())),
        }
    }
}

/// Each of these includes every partition that matches, in ascending order, and may include others.
impl World {
    pub(in crate::world) fn maybe_delaying(
        &self,
        broker: BrokerId,
        request: MessageId,
    ) -> impl Iterator<Item = PartitionView<'_>> {
        self.holders(&[Gate::BrokerUp(broker)], Due::WaitOver { broker, request }, None)
    }

    pub(in crate::world) fn maybe_awaiting(
        &self,
        sender: BrokerId,
        request: MessageId,
    ) -> impl Iterator<Item = PartitionView<'_>> {
        let mut gates = vec![Gate::BrokerUp(sender)];
        if let Endpoint::Broker(leader) = request.to {
            gates.extend((0..self.fetchers().count()).map(|fetcher| Gate::FetchInFlight {
                follower: sender,
                leader,
                fetcher,
            }));
        }
        self.holders(&gates, Due::TimeOut(request), None)
    }

    /// Those in which a broker's ISR check or checkpoint has something to do.
    pub(in crate::world) fn maybe_unsettled(&self, broker: BrokerId) -> impl Iterator<Item = PartitionView<'_>> {
        self.holders(&[Gate::Unsettled(broker)], Due::RegularWork(broker), None)
    }

    /// Those that a follower can fetch together with `partition`, and that one.
    pub(in crate::world) fn maybe_fetchable(
        &self,
        follower: BrokerId,
        leader: BrokerId,
        partition: PartitionId,
    ) -> impl Iterator<Item = PartitionView<'_>> {
        let gate = Gate::FetcherIdle { follower, leader, fetcher: self.fetchers().of(partition) };
        self.holders(&[gate], Due::FollowerFetch(follower), self.partitions.search(&partition).ok())
    }

    fn holders<'a>(
        &'a self,
        gates: &[Gate],
        due: Due,
        extra: Option<usize>,
    ) -> impl Iterator<Item = PartitionView<'a>> + use<'a> {
        let indices = match &self.due_queue.queue {
            Some(queue) => {
                let mut indices = queue.changed.clone();
                for entries in gates.iter().filter_map(|gate| queue.by_gate.get(gate)) {
                    for (_, holders) in entries.iter().filter(|((_, other), _)| *other == due) {
                        holders.iter().for_each(|index| insert_sorted(&mut indices, *index));
                    }
                }
                extra.into_iter().for_each(|index| insert_sorted(&mut indices, index));
                indices
            }
            None => (0..self.partitions.size()).collect(),
        };
        indices.into_iter().map(|index| self.partitions.at(index)).map(|(id, state)| PartitionView {
            world: self,
            id,
            state,
        })
    }
}

impl Clone for QueueCache {
    fn clone(&self) -> Self {
        QueueCache { queue: None, is_checked: self.is_checked }
    }
}

impl PartialEq for QueueCache {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Eq for QueueCache {}
