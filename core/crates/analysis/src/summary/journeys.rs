//! Follows each record through handlers, dead-letter topics and relays, to where it ends or what stops it.

use std::collections::BTreeSet;

use kafka_lab_sim::application::{DatabaseEvent, DatabaseName, Exception, HandlerEvent, RowWrite, WorkOrder};
use litemap::LiteMap;
use rpds::{ListSync, RedBlackTreeMapSync};

use super::account::Account;
use super::finding::{Culprit, Findings, Reason, Stamp};
use super::log::{Entry, Log, OFFSET_MAX, ids};
use super::producers::Producers;
use super::{Cause, Client, FindingKind, WorkCause, partition_of};
use crate::event::{Event, EventKind, ProducerEvent};
use crate::ids::{ConsumerIndex, GroupId, Offset, PartitionId, ProducerIndex, RecordId, TopicName};
use crate::world::World;

/// A record that has come back to a topic this often is going round in circles.
const LAPS_MAX: usize = 2;

/// The [`fingerprint`](super::log::fingerprint) of a consumer group or a share group.
pub(super) type ReaderId = u64;

/// What a handler or a relay takes, and may take again.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Input {
    Record(ReaderId, PartitionId, Offset, RecordId),
    OutboxRow(DatabaseName, u64),
}

/// The way that a record has come.
#[derive(Clone, Debug)]
struct Route {
    /// Where it was first in a log.
    source: (PartitionId, Offset),
    written: Stamp,
    key: Option<u64>,
    topics: ListSync<TopicName>,
    laps: usize,
    /// The first dead-letter topic on the way.
    detour: Option<(TopicName, Stamp)>,
}

#[derive(Clone, Debug)]
struct Output {
    input: Input,
    topic: TopicName,
    /// `None` for a relay's.
    route: Option<Route>,
}

/// An input that keeps failing.
#[derive(Clone, Copy, Debug)]
pub(super) struct Obstacle {
    pub reason: Reason,
    pub attempts: usize,
    /// The topic that didn't take its output.
    pub failed_write: Option<TopicName>,
}

/// Something that a consumer did with a record.
#[derive(Clone, Copy, Debug)]
struct Sighting {
    consumer: ConsumerIndex,
    record: RecordId,
    position: (PartitionId, Offset),
    reason: Reason,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Journeys {
    outputs: RedBlackTreeMapSync<RecordId, Output>,
    /// When each input's first output was sent, and its latest output.
    attempted: RedBlackTreeMapSync<Input, (Stamp, RecordId)>,
    /// How many of each producer's records repeat an earlier attempt.
    pub resent: LiteMap<ProducerIndex, usize>,
    obstacles: RedBlackTreeMapSync<Input, Obstacle>,
    /// Each producer's latest failure, and the one that last made each consumer exit.
    failures: LiteMap<ProducerIndex, Obstacle>,
    exits: LiteMap<ConsumerIndex, Obstacle>,
    producers: LiteMap<ConsumerIndex, ProducerIndex>,
    /// Whether each consumer has workers that ignore keys.
    unordered: LiteMap<ConsumerIndex, bool>,
    /// By output. They only count once that is stored.
    dead_letters: RedBlackTreeMapSync<RecordId, Sighting>,
    /// By source, with the number of laps.
    circling: RedBlackTreeMapSync<(PartitionId, Offset), (Sighting, usize)>,
    /// When the newest record that a database has for a topic's key was written.
    newest_rows: RedBlackTreeMapSync<(DatabaseName, TopicName, u64), (Stamp, Offset)>,
    late_rows: ListSync<(DatabaseName, Sighting)>,
}

impl Journeys {
    pub(super) fn push(&mut self, event: &Event, producers: &mut Producers) {
        match &event.kind {
            &EventKind::Producer(
                _,
                ProducerEvent::Database(name, DatabaseEvent::RowRelayed { number, record, .. }),
            ) => {
                let (input, topic) = (Input::OutboxRow(name, number), partition_of(event).topic);
                self.add_output(record, Output { input, topic, route: None }, event.into());
                producers.link(record, input);
            }
            EventKind::Producer(
                _,
                ProducerEvent::Acknowledged { records, .. } | ProducerEvent::SentWithoutAnswer { records, .. },
            ) => {
                for output in records.iter().filter_map(|id| self.outputs.get(id)) {
                    self.obstacles.remove_mut(&output.input);
                }
            }
            _ => {}
        }
    }

    /// The other records of a failed transaction aren't to blame.
    pub(super) fn send_failed(&mut self, records: &[RecordId], reason: Reason) {
        for id in records.iter().filter(|_| reason.cause != Cause::TransactionFailed) {
            let Some(&Output { input, topic, .. }) = self.outputs.get(id) else { continue };
            self.obstruct(input, reason, Some(topic));
            self.failures.insert(id.producer, self.obstacles[&input]);
        }
    }

    fn obstruct(&mut self, input: Input, reason: Reason, failed_write: Option<TopicName>) {
        // The same record may fail in several members.
        let earlier = self.obstacles.get(&input).filter(|it| match (it.reason.cause, reason.cause) {
            (Cause::WorkCrashed { failure, .. }, Cause::WorkCrashed { failure: next, .. })
            | (Cause::WorkRetried { failure, .. }, Cause::WorkRetried { failure: next, .. }) => failure == next,
            (earlier, next) => earlier.groups_with(next),
        });
        let (reason, attempts) = earlier.map_or((reason, 1), |it| (it.reason, it.attempts + 1));
        self.obstacles.insert_mut(input, Obstacle { reason, attempts, failed_write });
    }

    fn add_output(&mut self, record: RecordId, output: Output, at: Stamp) {
        if let Some((_, latest)) = self.attempted.get_mut(&output.input) {
            *latest = record;
            *self.resent.entry(record.producer).or_default() += 1;
        } else {
            self.attempted.insert_mut(output.input, (at, record));
        }
        self.outputs.insert_mut(record, output);
    }

    pub(super) fn handle(
        &mut self,
        event: &Event,
        (consumer, reader, detail): (ConsumerIndex, ReaderId, &HandlerEvent),
        log: &Log,
        producers: &mut Producers,
    ) {
        let (partition, at) = (partition_of(event), Stamp::from(event));
        let Some(offset) = self.offset_handled(consumer, detail) else { return };
        let Some((&(_, record), entry)) = log.entries.range(ids(offset..offset.plus(1))).next() else { return };
        let input = Input::Record(reader, partition, offset, record);
        let mut route = self.route(record, (partition, offset), entry);
        let sighting = |position, reason| Sighting { consumer, record, position, reason };
        let output = match *detail {
            HandlerEvent::Threw(Exception::WorkFailed(_, failure)) => {
                return self.obstruct(
                    input,
                    Cause::WorkCrashed { consumer, failure, is_committed: false }.at(at),
                    None,
                );
            }
            HandlerEvent::WillRetry { failure, .. } if self.obstacles.get(&input).is_none_or(Obstacle::is_retry) => {
                return self.obstruct(input, Cause::WorkRetried { consumer, failure }.at(at), None);
            }
            HandlerEvent::WillRetry { .. } => return,
            HandlerEvent::DeadLettered { output: (letter, topic), failure, .. } => {
                self.dead_letters
                    .insert_mut(letter, sighting((partition, offset), Cause::DeadLettered { topic, failure }.at(at)));
                route.detour.get_or_insert((topic, at));
                Some((letter, topic))
            }
            HandlerEvent::Deferred { output, .. } => {
                route.detour.get_or_insert((output.1, at));
                // Its attempts are limited, so it isn't going round in circles.
                route.laps = 0;
                Some(output)
            }
            HandlerEvent::Processed { output, row, .. } => {
                if let Some((database, RowWrite::Inserted)) = row
                    && entry.key == route.key
                    && !self.advance_newest(database, &route)
                {
                    let reason = match route.detour {
                        Some((topic, at)) => Cause::TookDetour { topic }.at(at),
                        None if self.unordered.get(&consumer) == Some(&true) => {
                            WorkCause::WorkerOvertook { consumer }.at(at)
                        }
                        None => Cause::HandledSeparately.at(at),
                    };
                    self.late_rows.push_front_mut((database, sighting(route.source, reason)));
                }
                output
            }
            _ => None,
        };
        if output.is_none() || self.obstacles.get(&input).is_some_and(|it| it.failed_write.is_none()) {
            self.obstacles.remove_mut(&input);
        }
        let Some((output, topic)) = output else {
            self.circling.remove_mut(&route.source);
            return;
        };
        if !route.topics.iter().any(|it| *it == topic) {
            route.topics.push_front_mut(topic);
            self.circling.remove_mut(&route.source);
        } else {
            if route.laps >= LAPS_MAX {
                let new = sighting(route.source, Cause::Circling { topic }.at(route.detour.map_or(at, |it| it.1)));
                let first = self.circling.get(&route.source).map_or(new, |(first, _)| *first);
                self.circling.insert_mut(route.source, (first, route.laps));
            }
            route.laps += 1;
        }
        self.add_output(output, Output { input, topic, route: Some(route) }, at);
        producers.link(output, input);
    }

    fn route(&self, record: RecordId, source: (PartitionId, Offset), entry: &Entry) -> Route {
        let output = self.outputs.get(&record);
        output.and_then(|it| it.route.clone()).unwrap_or_else(|| {
            // Every copy of an outbox row is as old as the first.
            let written = output.map_or(entry.written, |it| self.attempted[&it.input].0);
            let topics = ListSync::default().push_front(source.0.topic);
            Route { source, written, key: entry.key, topics, laps: 0, detour: None }
        })
    }

    /// Takes note of the events that aren't about one record.
    fn offset_handled(&mut self, consumer: ConsumerIndex, event: &HandlerEvent) -> Option<Offset> {
        match *event {
            HandlerEvent::Processed { offset, .. }
            | HandlerEvent::WillRetry { offset, .. }
            | HandlerEvent::Skipped { offset, .. }
            | HandlerEvent::Deferred { offset, .. }
            | HandlerEvent::DeadLettered { offset, .. }
            | HandlerEvent::Threw(Exception::WorkFailed(offset, _)) => return Some(offset),
            HandlerEvent::Configured(ref settings) => {
                self.producers.extend(settings.producer.map(|it| (consumer, it)));
                self.unordered.insert(consumer, settings.pool.is_some_and(|pool| pool.order == WorkOrder::None));
            }
            HandlerEvent::Threw(Exception::SendFailed) => {
                let failure = *self.failures.get(self.producers.get(&consumer)?)?;
                self.exits.insert(consumer, failure);
            }
            _ => {}
        }
        None
    }

    /// Returns whether no later record with its key has reached this database.
    fn advance_newest(&mut self, database: DatabaseName, route: &Route) -> bool {
        let Some(key) = route.key else { return true };
        let (key, written) = ((database, route.source.0.topic, key), (route.written, route.source.1));
        let is_newest = self.newest_rows.get(&key).is_none_or(|newest| *newest <= written);
        if is_newest {
            self.newest_rows.insert_mut(key, written);
        }
        is_newest
    }

    /// The first record from this offset on that a reader can't get past.
    pub(super) fn blocker(
        &self,
        reader: ReaderId,
        partition: PartitionId,
        from: Offset,
    ) -> Option<(Culprit, Obstacle)> {
        let range = ids(from..OFFSET_MAX);
        let [start, end] = [range.start, range.end].map(|(offset, id)| Input::Record(reader, partition, offset, id));
        self.first_obstacle(start..end)
    }

    pub(super) fn outbox_blocker(&self, database: DatabaseName) -> Option<(Culprit, Obstacle)> {
        self.first_obstacle(Input::OutboxRow(database, 0)..Input::OutboxRow(database, u64::MAX))
    }

    fn first_obstacle(&self, inputs: std::ops::Range<Input>) -> Option<(Culprit, Obstacle)> {
        let (input, obstacle) = self.obstacles.range(inputs).next()?;
        let culprit = match *input {
            Input::Record(_, partition, offset, _) => {
                Culprit::Blocker { partition, offset, failures: obstacle.attempts }
            }
            Input::OutboxRow(database, row) => Culprit::OutboxRow { database, row, failures: obstacle.attempts },
        };
        Some((culprit, *obstacle))
    }

    pub(super) fn report(&self, world: &World, producers: &Producers, account: &mut Account, findings: &mut Findings) {
        let client = |it: &Sighting| group_of(world, it.consumer).map(Client::Group);
        let mut letters = LiteMap::<TopicName, BTreeSet<RecordId>>::new();
        for (id, letter) in self.dead_letters.iter().filter(|(id, _)| producers.is_delivered(**id)) {
            findings.warn(client(letter), letter.reason, Some(letter.position.0));
            letters.entry(self.outputs[id].topic).or_default().insert(world.origin_of(letter.record));
        }
        account.dead_letters = letters.iter().map(|(topic, records)| (*topic, records.len())).collect();
        account.resent = self.resent.iter().map(|(id, records)| (*id, *records)).collect();
        for &(it @ Sighting { position: (partition, offset), .. }, laps) in self.circling.values() {
            let finding = findings.count(FindingKind::Stuck, client(&it), it.reason, partition);
            finding.culprit.get_or_insert(Culprit::Circling { partition, offset, laps });
        }
        for &(database, it @ Sighting { position: (partition, offset), .. }) in &self.late_rows.reverse() {
            let finding = findings.count(FindingKind::Reordered, client(&it), it.reason, partition);
            finding.culprit.get_or_insert_with(|| {
                let mut rows = world.databases().get(&database).into_iter().flat_map(|it| &it.rows);
                let key = rows.find(|row| row.origin == world.origin_of(it.record)).and_then(|row| row.key.clone());
                Culprit::LateRow { database, partition, offset, key: key.unwrap_or_default() }
            });
        }
        for ((input, _), &(failed, partition, reason)) in &producers.failed_inputs {
            let (_, latest) = self.attempted[input];
            if producers.is_discarded(failed)
                && producers.is_delivered(latest)
                && self.outputs[&latest].topic == partition.topic
            {
                findings.recover(Client::Producer(failed.producer), reason, partition);
            }
        }
        findings.replace_symptoms(|finding| match finding.cause {
            Cause::OutputFailed { consumer } => self.exits.get(&consumer).copied(),
            // Only if nothing else can have made an output go missing.
            Cause::OutputMissing { consumer } => {
                let producer = self.producers.get(&consumer)?;
                producers.counts.get(producer).filter(|it| it.lost + it.aborted + it.interrupted == 0)?;
                self.failures.get(producer).copied()
            }
            _ => None,
        });
    }
}

impl Obstacle {
    /// Whether it would stop any other member too.
    pub(super) fn is_about_record(&self) -> bool {
        use Cause::{BatchTooLarge, LargerThanBuffer, MissingKey, RequestTooLarge};
        self.failed_write.is_none()
            || matches!(
                self.reason.cause,
                BatchTooLarge { .. } | RequestTooLarge { .. } | LargerThanBuffer { .. } | MissingKey
            )
    }

    pub(super) fn is_retry(&self) -> bool {
        matches!(self.reason.cause, Cause::WorkRetried { .. })
    }
}

pub(super) fn group_of(world: &World, consumer: ConsumerIndex) -> Option<GroupId> {
    match world.share_consumer(consumer) {
        Some(share) => world.names().group(&share.group).map(GroupId::Named),
        None => Some(world.consumers.get(&consumer)?.group()),
    }
}
