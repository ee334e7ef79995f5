//! A partition's records and markers, with what its transactions have made of them.

use crate::close_up::text;
use crate::cluster::RecordKind;
use crate::ids::{BrokerId, PartitionId, ProducerId, ProducerIndex};
use crate::queries::is_abort_marker;
use crate::world::World;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Ledger {
    pub partition: Option<PartitionId>,
    pub name: String,
    pub leader: Option<BrokerId>,
    pub entries: Vec<Entry>,
    /// Each marker's offset, and whether it aborts.
    pub markers: Vec<(i64, bool)>,
    pub last_stable_offset: i64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    pub offset: i64,
    pub key: String,
    pub value: String,
    pub writer: ProducerIndex,
    pub producer: ProducerId,
    pub state: EntryState,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EntryState {
    Counts,
    /// It counts, although its input already has an output.
    Twice,
    Open,
    Aborted,
}

impl EntryState {
    #[must_use]
    pub fn word(self) -> &'static str {
        match self {
            EntryState::Counts => "",
            EntryState::Twice => "twice",
            EntryState::Open => "open",
            EntryState::Aborted => "aborted",
        }
    }
}

impl Ledger {
    /// `input` is what its records were made from.
    pub(super) fn of(world: &World, partition: PartitionId, input: Option<&Ledger>) -> Ledger {
        let mut ledger =
            Ledger { partition: Some(partition), name: world.names().resolve(partition.topic), ..Ledger::default() };
        let view = world.partition(partition);
        ledger.leader = view.leader().map(|(leader, _)| leader.id);
        // The records are still on the disk of a broker that is down.
        let longest = || view.brokers().max_by_key(|it| it.log.log_end());
        let Some(replica) = view.leader().map(|it| it.0).or_else(longest).map(|it| it.replica) else { return ledger };
        let markers: Vec<_> = replica.log.batches().filter(|it| it.batch.attributes.is_control()).collect();
        ledger.markers = markers.iter().map(|it| (it.batch.base_offset.0, is_abort_marker(it))).collect();
        ledger.last_stable_offset = replica.last_stable_offset().0;
        for stored in replica.log.batches().filter(|it| !it.batch.attributes.is_control()) {
            let (batch, producer) = (&stored.batch, stored.batch.producer_id);
            let kind = RecordKind::of(&replica.log, stored);
            for (record, id) in batch.records.iter().zip(&stored.names) {
                let (key, value) = (text(record.key.as_deref()), text(record.value.as_deref()));
                let is_same = |it: &&Entry| it.state == EntryState::Counts && it.key == key && it.value == value;
                let count = |of: &Ledger| of.entries.iter().filter(is_same).count();
                let state = match kind {
                    RecordKind::Aborted => EntryState::Aborted,
                    RecordKind::InOpenTransaction => EntryState::Open,
                    _ if input.is_some_and(|input| count(&ledger) >= count(input).max(1)) => EntryState::Twice,
                    _ => EntryState::Counts,
                };
                ledger.entries.push(Entry {
                    offset: record.offset.0,
                    key,
                    value,
                    writer: id.producer,
                    producer,
                    state,
                });
            }
        }
        ledger
    }

    /// What a `read_committed` consumer can get.
    pub fn readable(&self) -> impl Iterator<Item = &Entry> {
        self.entries.iter().filter(|it| it.offset < self.last_stable_offset && it.state != EntryState::Aborted)
    }

    pub(super) fn describe(&self) -> String {
        let entries =
            self.entries.iter().map(|it| format!("{} {} {}", it.key, it.value, it.state.word()).trim_end().to_owned());
        format!("Topic {}: {}.", self.name, Vec::from_iter(entries).join(", "))
    }
}
