//! Plays a random script in the lab, and notes what has changed at each mark. `RandomScript.java` does so for Kafka.
//!
//! | Name | Value |
//! |---|---|
//! | `orders-0` | The log's new values and markers; in a transaction, each has its producer epoch |
//! | `v7` | The offset or error that this record's callback got |
//! | `p2` | A transactional producer's state |
//! | `c1 read 0` | The values that polls returned from this partition |
//! | `c1 at` | The position in each partition: `-` if it isn't assigned, `?` if it has no position |
//! | `c1 error` | The exceptions that commits threw, or the errors of acknowledgements |
//! | `g1 committed` | The committed offset of each partition |
//! | `c1 got` | The offsets that a share consumer's polls returned, each with its delivery count |
//! | `g1 records` | A share group's start offset, and each later record's state and delivery count |

use crate::facts::{Facts, consumers, transaction_state};
use crate::features::{acknowledgement_error, deliveries, record_states};
use crate::members::commit_exception;
use kafka_lab::bytes::{ControlRecord, Record, RecordBatch};
use kafka_lab::event::{ConsumerEvent, EventKind, ProducerEvent};
use kafka_lab::ids::{GroupId, PartitionId, RecordId};
use kafka_lab::world::{Consumer, Process, Recording, World};
use kafka_lab_sim::command::Command;
use std::collections::BTreeMap;

/// Stops a command that loops forever.
const MAX_EVENTS_PER_COMMAND: usize = 200_000;

pub(super) struct Observer {
    world: World,
    values: BTreeMap<RecordId, String>,
    log_ends: BTreeMap<PartitionId, i64>,
    changes: Changes,
}

#[derive(Default)]
struct Changes {
    previous: Facts,
    since_mark: Facts,
}

impl Changes {
    fn append(&mut self, name: String, item: &str) {
        self.since_mark.entry(name).and_modify(|items| items.push(' ')).or_default().push_str(item);
    }

    fn set(&mut self, name: String, value: String) {
        if self.previous.insert(name.clone(), value.clone()).as_ref() != Some(&value) {
            self.since_mark.insert(name, value);
        }
    }
}

impl Observer {
    pub(super) fn new() -> Self {
        let world = World::without_causes(0);
        Observer { world, values: BTreeMap::new(), log_ends: BTreeMap::new(), changes: Changes::default() }
    }

    pub(super) fn execute(&mut self, command: &Command) {
        let mut recording = Recording::at_most(MAX_EVENTS_PER_COMMAND);
        self.world.execute(command, &mut recording);
        for event in &recording.events {
            match &event.kind {
                EventKind::Producer(_, ProducerEvent::RecordAccumulated { record, .. }) => {
                    self.values.insert(record.name, record.value.clone().unwrap_or_default());
                }
                EventKind::Producer(_, ProducerEvent::Acknowledged { records, base, .. }) => {
                    for (record, offset) in records.iter().zip(base.0..) {
                        self.changes.append(self.values[record].clone(), &format!("offset {offset}"));
                    }
                }
                EventKind::Producer(_, ProducerEvent::SendFailed { records, error, .. }) => {
                    for record in records {
                        self.changes.append(self.values[record].clone(), error.name());
                    }
                }
                EventKind::Consumer(consumer, ConsumerEvent::RecordsRead { records, .. }) => {
                    let partition = event.partition.expect("records are read from a partition").index;
                    for (_, record) in records {
                        self.changes.append(format!("{consumer} read {partition}"), &self.values[record]);
                    }
                }
                EventKind::Consumer(consumer, ConsumerEvent::CommitRefused { error }) => {
                    self.changes.append(format!("{consumer} error"), commit_exception(*error));
                }
                other => {
                    if let Some((consumer, records)) = deliveries(other) {
                        self.changes.append(format!("{consumer} got"), &records);
                    } else if let Some((consumer, error)) = acknowledgement_error(other) {
                        self.changes.append(format!("{consumer} error"), &error);
                    }
                }
            }
        }
    }

    /// What has changed since the last call.
    pub(super) fn observe(&mut self) -> Facts {
        let mut partitions = self.world.partitions_of_users();
        for partition in &partitions {
            self.observe_log(*partition);
        }
        for producer in self.world.producers.values() {
            if let Some(state) = transaction_state(producer) {
                self.changes.set(producer.id.to_string(), state);
            }
        }
        partitions.retain(|partition| partition.topic.to_string() == "orders");
        for consumer in consumers(&self.world) {
            let per_partition = |describe: fn(&World, &Consumer, PartitionId) -> String| {
                partitions.iter().map(|id| describe(&self.world, consumer, *id)).collect::<Vec<_>>().join(" ")
            };
            let group = match consumer.group() {
                GroupId::Named(group) => group.to_string(),
                GroupId::Alone(id) => id.to_string(),
            };
            self.changes.set(format!("{} at", consumer.id), per_partition(position));
            self.changes.set(format!("{group} committed"), per_partition(committed));
        }
        for member in self.world.features().into_iter().flat_map(|features| features.share_consumers.values()) {
            self.changes.set(format!("{} records", member.group), record_states(&self.world, &member.group));
        }
        std::mem::take(&mut self.changes.since_mark)
    }

    fn observe_log(&mut self, partition: PartitionId) {
        let Some((_, replica)) = self.world.leader_of(partition) else { return };
        let end = self.log_ends.entry(partition).or_default();
        for stored in replica.log.batches() {
            for record in &stored.batch.records {
                if record.offset.0 >= *end {
                    self.changes.append(partition.to_string(), &log_entry(&stored.batch, record));
                    *end = record.offset.0 + 1;
                }
            }
        }
    }
}

fn log_entry(batch: &RecordBatch, record: &Record) -> String {
    let entry = match batch.attributes.is_control().then(|| ControlRecord::decode(record)) {
        None => String::from_utf8_lossy(record.value.as_deref().unwrap_or_default()).into_owned(),
        Some(Ok(ControlRecord::Commit { .. })) => String::from("COMMIT"),
        Some(Ok(ControlRecord::Abort { .. })) => String::from("ABORT"),
        Some(other) => format!("{other:?}"),
    };
    if batch.attributes.is_transactional() { format!("{entry}/{}", batch.producer_epoch.0) } else { entry }
}

fn position(world: &World, consumer: &Consumer, partition: PartitionId) -> String {
    let is_running = consumer.process() == Process::Up;
    match world.partition(partition).place(consumer.id).filter(|place| is_running && place.assigned) {
        None => String::from("-"),
        Some(place) if place.unstable || place.awaits_reset() => String::from("?"),
        Some(place) => place.position.to_string(),
    }
}

fn committed(world: &World, consumer: &Consumer, partition: PartitionId) -> String {
    world.partition(partition).committed(consumer.id).map_or_else(|| String::from("-"), |offset| offset.to_string())
}
