//! What the consumers' programs have done with their records. It shares no code with the summary.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use kafka_lab_model::ids::{ConsumerIndex, Endpoint, GroupId, Offset, PartitionId, RecordId, Tick};
use kafka_lab_model::rules::producer_state::Content;
use kafka_lab_sim::application::{HandlerEvent, Outcome};
use kafka_lab_sim::event::{ConsumerEvent, Event, EventKind, ProcessEvent};
use kafka_lab_sim::timeline::Run;
use kafka_lab_sim::world::World;

pub(super) type Entry = (GroupId, PartitionId, Offset, RecordId);

#[derive(Default)]
pub(super) struct Work {
    /// How often a poll has returned each record.
    pub polled: BTreeMap<Entry, usize>,
    pub handled: BTreeSet<Entry>,
    /// Their effect was repeated, although nobody asked for that.
    pub repeated: BTreeSet<Entry>,
    /// What a handler last made of each.
    pub outcomes: BTreeMap<Entry, Outcome>,
    /// A seek went past these offsets.
    pub jumped: BTreeSet<(GroupId, PartitionId, Offset)>,
    /// A seek went back to them.
    wanted_again: BTreeSet<Entry>,
    /// The records that each total in a changelog is made of.
    totals: BTreeMap<RecordId, BTreeSet<Entry>>,
    standing: BTreeSet<RecordId>,
    /// A handler has an output for each of them that counts.
    forwarded: BTreeSet<Entry>,
    queues: BTreeMap<ConsumerIndex, VecDeque<Task>>,
    frozen_since: BTreeMap<ConsumerIndex, Tick>,
}

struct Task {
    entry: Entry,
    /// `None` for a handler, which says when it is done.
    done_at: Option<Tick>,
    is_wanted: bool,
}

/// The records in the logs that no transaction holds back, or has taken back.
fn standing(world: &World) -> BTreeSet<RecordId> {
    let mut standing = BTreeSet::new();
    for replica in world.partition_views().flat_map(|view| view.state.replicas.values()) {
        let mut open = BTreeMap::<_, Vec<RecordId>>::new();
        for stored in replica.log.batches() {
            let records = open.entry(stored.batch.producer_id).or_default();
            match stored.logged().map(|logged| logged.content) {
                Some(Content::Marker { aborts: true, .. }) => records.clear(),
                Some(Content::Marker { .. }) => standing.extend(records.drain(..)),
                _ if stored.batch.attributes.is_transactional() => records.extend(&stored.names),
                _ => standing.extend(&stored.names),
            }
        }
    }
    standing
}

impl Work {
    /// `world` is the one at that moment.
    pub(super) fn until(run: &Run, moment: usize, world: &World) -> Work {
        let mut work = Work { standing: standing(run.end()), ..Work::default() };
        for event in &run.events()[..moment] {
            work.advance(event.tick);
            work.push(event, world);
        }
        work.advance(world.tick);
        work
    }

    pub(super) fn is_in_progress(&self, entry: Entry) -> bool {
        self.queues.values().flatten().any(|task| task.entry == entry)
    }

    fn advance(&mut self, now: Tick) {
        for (_, queue) in self.queues.iter_mut().filter(|(id, _)| !self.frozen_since.contains_key(id)) {
            let done = queue.iter().take_while(|task| task.done_at.is_some_and(|at| at <= now)).count();
            for Task { entry, is_wanted, .. } in queue.drain(..done) {
                self.repeated.extend((!self.handled.insert(entry) && !is_wanted).then_some(entry));
            }
        }
    }

    fn push(&mut self, event: &Event, world: &World) {
        let partition = event.partition.unwrap_or(PartitionId::FIRST);
        match event.kind {
            EventKind::Consumer(consumer, ConsumerEvent::RecordsRead { ref records, busy_until, .. }) => {
                let (node, queue) = (&world.consumers[&consumer], self.queues.entry(consumer).or_default());
                let start = queue.back().and_then(|task| task.done_at).unwrap_or(event.tick);
                for (&(offset, id), place) in records.iter().zip(1..) {
                    let entry = (node.group(), partition, offset, id);
                    let done_at = start.plus_ms((busy_until.0 - start.0) * place / records.len() as i64);
                    let done_at = node.handler().is_none().then_some(done_at);
                    *self.polled.entry(entry).or_default() += 1;
                    queue.push_back(Task { entry, done_at, is_wanted: self.wanted_again.remove(&entry) });
                }
            }
            EventKind::Consumer(
                consumer,
                ConsumerEvent::PositionSought { to, .. } | ConsumerEvent::ProgramDeployed { to, .. },
            ) => {
                let group = world.consumers[&consumer].group();
                self.wanted_again
                    .extend(self.polled.keys().filter(|it| (it.0, it.1) == (group, partition) && it.2 >= to));
                if let EventKind::Consumer(_, ConsumerEvent::PositionSought { from, .. }) = event.kind {
                    self.jumped.extend((from.0..to.0).map(|at| (group, partition, Offset(at))));
                }
            }
            EventKind::Process(ProcessEvent::Froze { at: Endpoint::Consumer(id) }) => {
                _ = self.frozen_since.insert(id, event.tick)
            }
            EventKind::Process(ProcessEvent::Thawed { at: Endpoint::Consumer(id) }) => {
                let paused_ms = self.frozen_since.remove(&id).map_or(0, |since| event.tick.0 - since.0);
                let times = self.queues.entry(id).or_default().iter_mut().flat_map(|task| &mut task.done_at);
                times.for_each(|at| at.0 += paused_ms);
            }
            EventKind::Process(ProcessEvent::Crashed { at: Endpoint::Consumer(id), .. })
            | EventKind::Consumer(
                id,
                ConsumerEvent::ConsumerRestarted { .. }
                | ConsumerEvent::ConsumerAdded { .. }
                | ConsumerEvent::Created(_)
                | ConsumerEvent::Closed,
            ) => {
                self.queues.remove(&id);
                self.frozen_since.remove(&id);
            }
            EventKind::Consumer(id, ConsumerEvent::Handler(ref event)) => {
                _ = self.handle((id, partition), event, world)
            }
            _ => {}
        }
    }

    fn handle(
        &mut self,
        (id, partition): (ConsumerIndex, PartitionId),
        event: &HandlerEvent,
        world: &World,
    ) -> Option<()> {
        let (HandlerEvent::Processed { offset, .. }
        | HandlerEvent::DeadLettered { offset, .. }
        | HandlerEvent::Deferred { offset, .. }) = *event
        else {
            return None;
        };
        let queue = self.queues.get_mut(&id)?;
        let place = queue.iter().rposition(|task| (task.entry.1, task.entry.2) == (partition, offset))?;
        let Task { entry, is_wanted, .. } = queue.drain(..=place).next_back()?;
        self.handled.insert(entry);
        let HandlerEvent::Processed { outcome, output, .. } = *event else { return None };
        self.outcomes.insert(entry, outcome);
        let is_transactional = |id| world.producers[&id].settings.transactional_id.is_some();
        let is_undone = |output: RecordId| is_transactional(output.producer) && !self.standing.contains(&output);
        let is_repeated = match outcome {
            Outcome::Counted { previous, .. } => {
                let mut total = previous.and_then(|it| self.totals.get(&it)).cloned().unwrap_or_default();
                let had_it = !total.insert(entry);
                self.totals.insert(output?.0, total);
                had_it
            }
            Outcome::Forwarded if output.is_some_and(|output| is_undone(output.0)) => false,
            Outcome::Forwarded => !self.forwarded.insert(entry) && !is_wanted,
            _ => false,
        };
        self.repeated.extend(is_repeated.then_some(entry));
        Some(())
    }
}
