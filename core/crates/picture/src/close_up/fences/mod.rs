//! Programs that read one topic and write another, and the three counters that their requests have to pass.
//!
//! A program is a group's member and its handler's producer. The close-up's partition is their output.

mod checks;
mod ledger;

pub use checks::{Cargo, Check, Fence, PendingOffset, Progress, Request, is_fence_event};
pub use ledger::{Entry, EntryState, Ledger};

use self::checks::Checks;
use super::{Body, Scene};
use crate::cluster::{Health, Tone};
use crate::command::Link;
use crate::ids::{GroupId, Offset, PartitionId, ProducerId, ProducerIndex};
use crate::narration::sentence_case;
use crate::transactions::{ProducerStep, TransactionState};
use crate::world::{Consumer, Producer, World};

/// A request that has been on its way for longer, and for longer than two hops, is shown as delayed.
const DELAY_MS: i64 = 200;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fences {
    /// A producer that belongs to no program.
    pub source: Option<Body>,
    pub input: Ledger,
    /// The group's committed offset in the input.
    pub committed: i64,
    pub pending: Option<PendingOffset>,
    pub programs: Vec<Program>,
    /// Only those that have come into play.
    pub gates: Vec<Gate>,
    /// Whose sequence number and epoch the gates show.
    pub writer: String,
    pub transactions: Vec<Transaction>,
    pub output: Ledger,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Program {
    pub id: ProducerIndex,
    pub is_zombie: bool,
    pub is_reading: bool,
    pub is_transactional: bool,
    /// From the output's leader.
    pub is_cut_off: bool,
    pub blocking_call: Option<&'static str>,
    pub reader: Body,
    pub writer: Body,
    pub requests: Vec<Request>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Gate {
    pub fence: Fence,
    pub is_on: bool,
    pub counter: Option<i64>,
    /// The epoch of each transactional id, in place of `counter`, once there are several.
    pub epochs: Vec<(String, Option<i64>)>,
    /// The step's latest request whose number was too old.
    pub check: Option<Check>,
}

impl Gate {
    /// Its number, or one for each name. `unknown` stands for a number that the broker hasn't seen.
    #[must_use]
    pub fn readings(&self, unknown: &str) -> Vec<String> {
        let text = |number: Option<i64>| number.map_or_else(|| unknown.to_owned(), |it| it.to_string());
        match self.epochs.is_empty() {
            true => vec![text(self.counter)],
            false => self.epochs.iter().map(|(name, epoch)| format!("{name} {}", text(*epoch))).collect(),
        }
    }
}

/// A transactional id, as its coordinator has it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Transaction {
    pub name: String,
    pub producer: ProducerId,
    /// `None` while no broker coordinates it.
    pub epoch: Option<i64>,
    pub state: &'static str,
}

impl Transaction {
    #[must_use]
    pub fn describe(&self) -> String {
        let epoch = self.epoch.map(|epoch| format!("epoch {epoch}, ")).unwrap_or_default();
        format!("{}: {epoch}{}", self.name, self.state)
    }
}

fn programs(world: &World) -> impl Iterator<Item = (&Consumer, &Producer)> {
    let members = world.consumers.values().filter(|it| it.membership.is_some());
    members.filter_map(|it| Some((it, world.producers.get(&it.handler()?.settings.producer?)?)))
}

fn transactions(world: &World) -> Vec<Transaction> {
    let all = world.brokers.values().flat_map(|broker| broker.transactions.iter()).map(|(id, it)| {
        let metadata = it.transaction.metadata();
        let state = match metadata.state {
            TransactionState::Empty => "idle",
            TransactionState::Ongoing => "open",
            TransactionState::PrepareCommit | TransactionState::CompleteCommit => "committed",
            TransactionState::PrepareAbort | TransactionState::CompleteAbort => "aborted",
        };
        let (producer, epoch) = (metadata.producer.id, Some(metadata.producer.epoch.0.into()));
        Transaction { name: world.names().resolve(id), producer, epoch, state }
    });
    let mut all = Vec::from_iter(all.filter(|it| it.epoch >= Some(0)));
    // A coordinator that is down has forgotten its transactions, but they haven't ended.
    for producer in world.producers.values().filter(|producer| producer.had.id != ProducerId::NONE) {
        let Some(name) = producer.settings.transactional_id.map(|id| world.names().resolve(id)) else { continue };
        if all.iter().all(|known| known.name != name) {
            all.push(Transaction { name, producer: producer.had.id, epoch: None, state: "unknown" });
        }
    }
    all.sort_by(|a, b| a.name.cmp(&b.name));
    all
}

impl Scene<'_> {
    pub(super) fn fences(self) -> Fences {
        let (world, checks) = (self.world, Checks::of(self.events, self.step_start, self.view.id));
        let read = programs(world).next().map(|(it, _)| (PartitionId { topic: it.topic(), index: 0 }, it.group()));
        let programs = Vec::from_iter(programs(world).map(|(reader, writer)| self.program(reader, writer, &checks)));
        let committed = |(id, group): (PartitionId, GroupId)| world.partition(id).state.committed.get(&group).copied();
        let (input, transactions) =
            (read.map(|(id, _)| Ledger::of(world, id, None)).unwrap_or_default(), transactions(world));
        let requests = || programs.iter().flat_map(|it| &it.requests);
        let is_undecided =
            |check: &Check| requests().any(|it| it.id == check.request && it.progress == Progress::Arrived);
        let gate = |fence: Fence| Gate {
            fence,
            is_on: *fence.switch(&mut { world.topic.fences }),
            counter: checks.counter(fence),
            epochs: match fence {
                Fence::Epoch if transactions.len() > 1 => {
                    transactions.iter().map(|it| (it.name.clone(), checks.epoch_of(it.producer))).collect()
                }
                _ => Vec::new(),
            },
            check: checks.latest[fence as usize].clone().filter(|check| !is_undecided(check)),
        };
        let is_in_play = |fence: &Fence| match fence {
            Fence::Sequence => true,
            Fence::Epoch => transactions.iter().any(|it| it.epoch > Some(0)) || checks.counter(Fence::Epoch) > Some(0),
            // The group's coordinator is only drawn beside the transaction's.
            Fence::Generation if transactions.is_empty() => false,
            Fence::Generation => {
                checks.has_seen_old_generation
                    || requests().any(|it| it.is_offset() && it.progress == Progress::Delayed)
            }
        };
        let writer = checks.writer.filter(|id| *id != ProducerId::NONE).map(|id| {
            transactions
                .iter()
                .find(|it| it.producer == id)
                .map_or_else(|| format!("producer id {id}"), |it| it.name.clone())
        });
        Fences {
            source: world.producers.keys().find(|id| programs.iter().all(|it| it.id != **id)).map(|id| self.body(*id)),
            committed: read.and_then(committed).unwrap_or(Offset::ZERO).0,
            pending: checks.pending,
            gates: Fence::ALL.into_iter().filter(is_in_play).map(gate).collect(),
            writer: writer.unwrap_or_default(),
            output: Ledger::of(world, self.view.id, Some(&input)),
            input,
            programs,
            transactions,
        }
    }

    fn program(self, consumer: &Consumer, producer: &Producer, checks: &Checks) -> Program {
        let (world, own, from) = (self.world, producer.had, producer.id.into());
        let is_zombie =
            !producer.ended && world.producers.values().any(|it| it.had.id == own.id && it.had.epoch > own.epoch);
        let name = producer.settings.transactional_id.map(|id| world.names().resolve(id)).unwrap_or_default();
        let (writes, tone) = match producer.transacting.as_deref().map(|it| it.step()) {
            None if !producer.settings.idempotence => ("no producer id".into(), Tone::Warning),
            None => (format!("producer id {}", own.id), Tone::Quiet),
            Some(ProducerStep::Uninitialized | ProducerStep::Initializing) => ("starting".into(), Tone::Quiet),
            Some(_) => (format!("{name}, epoch {}", own.epoch), if is_zombie { Tone::Danger } else { Tone::Notice }),
        };
        let (reader, has_partition) = (self.body(consumer.id), world.places(consumer.id).next().is_some());
        let requests = checks.requests_of(from).cloned().map(|it| {
            let is_late = self.now.0 - it.sent_at.0 > DELAY_MS.max(2 * i64::from(world.network.latency_ms))
                || world.network.held.contains_key(&Link { from, to: it.id.to });
            if it.progress == Progress::Sent && is_late { Request { progress: Progress::Delayed, ..it } } else { it }
        });
        let blocking_call = world.blocking_call(consumer.id);
        Program {
            id: producer.id,
            is_zombie,
            is_reading: has_partition && reader.health == Health::Up,
            is_transactional: !name.is_empty(),
            is_cut_off: self.leader().is_some_and(|leader| self.is_cut(from, leader.into())),
            blocking_call,
            reader: match blocking_call {
                Some(_) => reader.saying("blocked", Tone::Warning),
                None => reader.saying(if has_partition { "reads" } else { "idle" }, Tone::Quiet),
            },
            writer: self.body(producer.id).saying(writes, tone),
            requests: requests.collect(),
        }
    }
}

/// What is wrong on a request's wire.
fn trouble(request: &Request) -> Option<String> {
    let what = match (request.progress, request.reply) {
        (Progress::Delayed, _) => "delayed",
        (Progress::Lost, _) => "request lost",
        (_, Some((_, Progress::Lost))) => "reply lost",
        _ => return None,
    };
    Some(match &request.cargo {
        Cargo::Record { key, epoch, sequence, .. } => format!("{what}: {key}, epoch {epoch}, sequence {sequence}"),
        Cargo::Offset { offset, generation } => format!("{what}: offset {offset}, generation {generation}"),
    })
}

impl Fences {
    pub(super) fn caption(&self) -> String {
        let (name, twice) = (&self.output.name, self.output.entries.iter().filter(|it| it.state == EntryState::Twice));
        let passed = self.gates.iter().filter(|it| it.check.as_ref().is_some_and(|check| check.has_passed));
        let causes = Vec::from_iter(passed.map(|it| it.fence.trouble())).join(" and ");
        let keys = Vec::from_iter(twice.map(|it| it.key.as_str()));
        let has_third = keys.iter().enumerate().any(|(index, key)| keys[..index].contains(key));
        match &keys[..] {
            [] => format!("Nothing counts twice in {name}."),
            keys if has_third => format!("There are {} {name} too many.", keys.len()),
            keys if causes.is_empty() => format!("There are two {name} for {}.", keys.join(" and ")),
            keys => sentence_case(format!("{causes} got through, so there are two {name} for {}.", keys.join(" and "))),
        }
    }

    pub(super) fn describe(&self) -> Vec<String> {
        let program = |it: &Program| {
            let states = [(it.is_zombie, "zombie"), (it.is_cut_off, "cut off")].into_iter().filter(|(is, _)| *is);
            let notes = it.requests.iter().filter_map(trouble).chain(states.map(|(_, word)| word.to_owned()));
            format!(
                "{} {}",
                it.writer.describe(notes),
                it.reader.describe(it.blocking_call.map(|call| format!("in {call}")))
            )
        };
        let gate = |it: &Gate| {
            let check = it
                .check
                .as_ref()
                .map(|check| format!(" {}: {}, {}.", check.subject, check.comparison(), check.outcome(it.fence)));
            let (counter, state) = (it.readings("none").join(", "), if it.is_on { "" } else { ", not checked" });
            sentence_case(format!("{}: {counter}{state}.{}", it.fence.name(), check.unwrap_or_default()))
        };
        let mut lines = vec![format!("{} Committed offset: {}.", self.input.describe(), self.committed)];
        lines.extend(
            self.pending
                .map(|it| format!("{} offset: {}.", if it.is_aborted { "Aborted" } else { "Pending" }, it.offset)),
        );
        lines.extend(self.programs.iter().map(program).chain(self.gates.iter().map(gate)));
        lines.extend(self.transactions.iter().map(|it| format!("Transactional id {}.", it.describe())));
        lines.push(self.output.describe());
        if !self.transactions.is_empty() {
            let keys = Vec::from_iter(self.output.readable().map(|it| it.key.as_str())).join(", ");
            lines.push(format!("A read_committed reader can get: {keys}."));
        }
        lines
    }
}
