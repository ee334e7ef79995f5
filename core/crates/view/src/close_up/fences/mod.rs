//! Programs that read one topic and write another, and the three counters that their requests have to pass.
//!
//! A consumer and a producer with the same number are one program. The close-up's partition is their output.

mod checks;

pub use checks::{Check, Fence};

use self::checks::Checks;
use super::{Body, Scene};
use crate::cluster::Tone;
use crate::command::Link;
use crate::ids::{Endpoint, GroupId, Offset, PartitionId, ProducerIndex};
use crate::narration::sentence_case;
use crate::transactions::ProducerStep;
use crate::world::{Body as Request, Consumer, Producer};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fences {
    /// A producer that belongs to no program.
    pub source: Option<Body>,
    pub input: Ledger,
    /// The group's committed offset in the input.
    pub committed: i64,
    pub programs: Vec<Program>,
    pub gates: [Gate; 3],
    pub output: Ledger,
}

/// A partition's records, without markers.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Ledger {
    pub name: String,
    pub entries: Vec<Entry>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    pub offset: i64,
    pub key: String,
    pub value: String,
    pub writer: ProducerIndex,
    pub state: EntryState,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EntryState {
    Counts,
    /// It counts, and so does an earlier one with the same key and value.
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

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Program {
    pub id: ProducerIndex,
    pub name: String,
    pub is_zombie: bool,
    pub reader: Body,
    pub writer: Body,
    /// What is wrong on its wire, and the request that this concerns.
    pub trouble: Option<(&'static str, String)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Gate {
    pub fence: Fence,
    pub is_on: bool,
    pub counter: Option<i64>,
    /// The step's latest request whose number was too old.
    pub check: Option<Check>,
}

impl Scene<'_> {
    pub(super) fn fences(self) -> Fences {
        let (world, checks) = (self.world, Checks::of(self.events, self.step_start, self.view.id));
        let members = || world.consumers.values().filter(|it| it.membership.is_some());
        let program = |it: &Consumer| Some(self.program(it, world.producers.get(&ProducerIndex(it.id.0))?, &checks));
        let programs: Vec<_> = members().filter_map(program).collect();
        let input = members().next().map(|it| (PartitionId { topic: it.topic(), index: 0 }, it.group()));
        let committed = |(id, group): (PartitionId, GroupId)| world.partition(id).state.committed.get(&group).copied();
        let gate = |fence: Fence| Gate {
            fence,
            is_on: *fence.switch(&mut { world.topic.fences }),
            counter: checks.counter(fence, world),
            check: checks.latest[fence as usize].clone(),
        };
        Fences {
            source: world
                .producers
                .keys()
                .find(|id| programs.iter().all(|it| it.id != **id))
                .map(|id| self.body(*id).saying("producer", Tone::Quiet)),
            input: input.map(|(id, _)| self.ledger(id)).unwrap_or_default(),
            committed: input.and_then(committed).unwrap_or(Offset::ZERO).0,
            programs,
            gates: Fence::ALL.map(gate),
            output: self.ledger(self.view.id),
        }
    }

    fn ledger(self, partition: PartitionId) -> Ledger {
        let mut ledger = Ledger { name: self.world.names().resolve(partition.topic), entries: Vec::new() };
        let Some((_, replica)) = self.world.leader_of(partition) else { return ledger };
        let aborted = replica.aborted(replica.log.log_start, replica.log.log_end());
        let markers: Vec<_> =
            replica.log.batches().map(|it| &it.batch).filter(|it| it.attributes.is_control()).collect();
        for stored in replica.log.batches().filter(|it| !it.batch.attributes.is_control()) {
            let batch = &stored.batch;
            let has_ended =
                markers.iter().any(|it| it.producer_id == batch.producer_id && it.base_offset > batch.base_offset);
            for (record, id) in batch.records.iter().zip(&stored.names) {
                let (key, value) = (super::text(record.key.as_deref()), super::text(record.value.as_deref()));
                let is_same = |it: &Entry| it.state == EntryState::Counts && it.key == key && it.value == value;
                let state = match () {
                    () if !stored.is_for_reader(&aborted) => EntryState::Aborted,
                    () if batch.attributes.is_transactional() && !has_ended => EntryState::Open,
                    () if ledger.entries.iter().any(is_same) => EntryState::Twice,
                    () => EntryState::Counts,
                };
                ledger.entries.push(Entry { offset: record.offset.0, key, value, writer: id.producer, state });
            }
        }
        ledger
    }

    fn program(self, consumer: &Consumer, producer: &Producer, checks: &Checks) -> Program {
        let (world, own) = (self.world, producer.had);
        let is_zombie =
            !producer.ended && world.producers.values().any(|it| it.had.id == own.id && it.had.epoch > own.epoch);
        let name = producer.settings.transactional_id.map(|id| world.names().resolve(id)).unwrap_or_default();
        let (writes, tone) = match producer.transacting.as_deref().map(|it| it.step()) {
            None if !producer.settings.idempotence => ("no producer id".into(), Tone::Warning),
            None => (format!("producer id {}", own.id), Tone::Quiet),
            Some(ProducerStep::Uninitialized | ProducerStep::Initializing) => ("starting".into(), Tone::Quiet),
            Some(_) => (format!("{name}, epoch {}", own.epoch), if is_zombie { Tone::Danger } else { Tone::Notice }),
        };
        let reads = if world.places(consumer.id).next().is_some() { "reads" } else { "idle" };
        Program {
            id: producer.id,
            name: world.names().resolve(format!("{} {}", consumer.group(), consumer.id.0)),
            is_zombie,
            reader: self.body(consumer.id).saying(reads, Tone::Quiet),
            writer: self.body(producer.id).saying(writes, tone),
            trouble: self.trouble(producer.id.into(), checks),
        }
    }

    fn trouble(self, from: Endpoint, checks: &Checks) -> Option<(&'static str, String)> {
        let network = &self.world.network;
        let own = network.on_the_way.values().map(|it| &it.message).filter(|it| it.id.from == from);
        let mut held =
            own.filter(|it| network.held.contains_key(&Link { from, to: it.id.to })).flat_map(|it| it.parts());
        let delayed = held.find_map(|(_, request)| match request {
            Request::Produce { batch, .. } => {
                Some(format!("{}, epoch {}", checks::key_of(batch), batch.batch.producer_epoch))
            }
            Request::TxnOffsetCommit { said, .. } => {
                Some(format!("offset, generation {}", said.who.as_ref()?.generation))
            }
            _ => None,
        });
        let is_cut = self.leader().is_some_and(|leader| self.is_cut(from, leader.into()));
        let lost = checks.lost.clone().filter(|(sender, ..)| *sender == from).map(|(_, what, request)| (what, request));
        is_cut.then(|| ("cut off", String::new())).or(delayed.map(|request| ("delayed", request))).or(lost)
    }
}

impl Fences {
    pub(super) fn caption(&self) -> String {
        let (name, twice) = (&self.output.name, self.output.entries.iter().filter(|it| it.state == EntryState::Twice));
        let passed = self.gates.iter().filter(|it| it.check.as_ref().is_some_and(|check| check.has_passed));
        let causes = Vec::from_iter(passed.map(|it| it.fence.trouble())).join(" and ");
        match &Vec::from_iter(twice.map(|it| it.key.as_str()))[..] {
            [] => format!("Nothing counts twice in {name}."),
            keys if causes.is_empty() => format!("There are two {name} for {}.", keys.join(" and ")),
            keys => sentence_case(format!("{causes} got through, so there are two {name} for {}.", keys.join(" and "))),
        }
    }

    pub(super) fn describe(&self) -> Vec<String> {
        let ledger = |it: &Ledger| {
            let entries = it
                .entries
                .iter()
                .map(|it| format!("{} {} {}", it.key, it.value, it.state.word()).trim_end().to_owned());
            format!("Topic {}: {}.", it.name, Vec::from_iter(entries).join(", "))
        };
        let program = |it: &Program| {
            let notes = it.trouble.iter().map(|(what, request)| format!("{what}: {request}"));
            let notes = notes.chain(it.is_zombie.then(|| "zombie".to_owned()));
            format!("Program {}. {} {}", it.name, it.reader.describe([]), it.writer.describe(notes))
        };
        let gate = |it: &Gate| {
            let check = it
                .check
                .as_ref()
                .map(|check| format!(" {}: {}, {}.", check.subject, check.comparison(), check.outcome(it.fence)));
            let (counter, state) =
                (it.counter.map_or("none".into(), |it| it.to_string()), if it.is_on { "" } else { ", not checked" });
            sentence_case(format!("{}: {counter}{state}.{}", it.fence.name(), check.unwrap_or_default()))
        };
        let input = format!("{} Committed offset: {}.", ledger(&self.input), self.committed);
        [input]
            .into_iter()
            .chain(self.programs.iter().map(program))
            .chain(self.gates.iter().map(gate))
            .chain([ledger(&self.output)])
            .collect()
    }
}
