//! The actions that are offered on each thing: those that have been explained, and that the engine would accept.

use super::{Action, Kind, Target, counted, everyday, faults, members, process, program, transactions};
use crate::command::{Command, Link, Polls, Schedule};
use crate::frame::{CellKind, Frame, TapeId, Term, Terms};
use crate::ids::{ConsumerIndex, Endpoint, Offset, PartitionId, ProducerIndex};
use crate::queries::{has_traffic, is_down};
use crate::words::sentence_case;
use crate::world::{Process, World};

/// How long an experiment waits when no timer is running out.
const IDLE_WAIT_MS: u32 = 20_000;

/// What follows an action.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mode {
    /// It leaves a story, and plays until things settle.
    Experiment,
    /// It is inserted into the run, and time only passes when the learner waits.
    Move,
}

/// A moment of a run.
#[derive(Clone, Copy, Debug)]
pub struct Offer<'a> {
    pub frame: &'a Frame,
    pub world: &'a World,
    pub terms: Terms,
    pub mode: Mode,
    /// A challenge's own actions. If there are any, they replace all others.
    pub listed: &'a [Action],
}

impl Offer<'_> {
    /// What can carry a button: every process, every wire that is cut or held on its own, and messages that wait to
    /// be delivered.
    #[must_use]
    pub fn targets(self) -> Vec<Target> {
        let broken =
            self.frame.wires.iter().filter(|wire| [&wire.there, &wire.back].iter().any(|way| way.cut || way.held));
        let has_lost_several = |node| self.is_isolated(node) && process::peers(node, self.world).len() > 1;
        let broken = broken.filter(|wire| !has_lost_several(wire.link.from) && !has_lost_several(wire.link.to));
        let nodes = process::all(self.world).map(Target::from);
        let messages = self.messages().filter(|_| self.is_manual());
        unique(nodes.chain(broken.map(|wire| Target::Link(wire.link))).chain(messages))
    }

    /// Everything that has an action, whether or not it is in the picture.
    #[must_use]
    pub fn all_targets(self) -> Vec<Target> {
        let wires = self.frame.wires.iter().map(|wire| Target::Link(wire.link));
        let all = self.targets().into_iter().chain(wires).chain(self.messages()).chain([Target::Group, Target::Topic]);
        let is_known = |target: &Target| {
            !matches!(target, Target::Machine(Endpoint::Controller(_))) || self.terms.contains(Term::Controller)
        };
        unique(all.filter(|target| is_known(target) && !self.on(*target).is_empty()))
    }

    fn messages(self) -> impl Iterator<Item = Target> {
        self.frame.messages.iter().map(|message| Target::Message(message.id))
    }

    /// Whether the learner does the brokers' background work, and delivers each message.
    fn is_manual(self) -> bool {
        self.mode == Mode::Move && self.world.schedule == Schedule::ByHand
    }

    #[must_use]
    pub fn on(self, target: Target) -> Vec<Action> {
        let mut offered: Vec<Action> = Vec::new();
        for action in self.candidates(target).into_iter().filter_map(|action| self.accept(action)) {
            if offered.iter().all(|other| other.commands != action.commands) {
                offered.push(action);
            }
        }
        offered
    }

    /// The action that is always shown on a thing: its repair if it is broken, or else its job, or else a crash.
    #[must_use]
    pub fn primary(self, target: Target) -> Option<Action> {
        if !self.listed.is_empty() {
            return self.on(target).into_iter().next();
        }
        let rank = |action: &Action| match (action.command()?, target) {
            (_, Target::Uplink(_) | Target::Group) | (Command::Fetch { .. } | Command::Deliver { .. }, _) => Some(1),
            (Command::Start { .. } | Command::Thaw { .. }, _) => Some(0),
            (Command::Heal { .. } | Command::Release { .. }, Target::Link(_)) => Some(0),
            (Command::Heal { .. }, _) if target.node().is_some_and(|node| self.is_isolated(node)) => Some(0),
            (Command::Producer { id, .. }, Target::Producer(own)) if *id == own => Some(0),
            (Command::Send { value: Some(_), .. } | Command::Transaction { .. } | Command::Poll { .. }, _) => Some(1),
            (Command::Crash { .. }, Target::Machine(_)) => (!self.is_manual()).then_some(2),
            // While a poll is open, "Crash" mustn't take its place under the pointer.
            (Command::Crash { .. }, Target::Consumer(id)) => {
                (self.world.consumers.get(&id)?.settings.polls == Polls::InALoop).then_some(2)
            }
            _ => None,
        };
        let mut candidates = self.candidates(target);
        candidates.retain(|action| rank(action).is_some());
        candidates.sort_by_key(rank);
        // The records take turns.
        let sends =
            candidates.iter().take_while(|action| matches!(action.command(), Some(Command::Send { .. }))).count();
        let written: i64 = self.frame.tapes.iter().map(|tape| tape.log_end.0).sum();
        candidates[..sends].rotate_left(written as usize % sends.max(1));
        let mut action = candidates.into_iter().find_map(|action| self.accept(action))?;
        // A wire has no box of its own for the button.
        if matches!(action.command(), Some(Command::Heal { both_ways: true, .. })) {
            action.label = format!("Restore {}", action.owner);
        }
        Some(action)
    }

    /// Writes a record's key again, or deletes it from a compacted topic.
    #[must_use]
    pub fn on_record(self, tape: &TapeId, offset: Offset) -> Vec<Action> {
        let mut cells = self.frame.tapes.iter().filter(|other| other.id == *tape).flat_map(|tape| &tape.cells);
        let is_marker = |kind| matches!(kind, CellKind::CommitMarker | CellKind::AbortMarker);
        let Some(cell) = cells.find(|cell| cell.offset == offset && !is_marker(cell.kind)) else { return Vec::new() };
        let Some((key, record)) = cell.key.as_deref().zip(cell.record) else { return Vec::new() };
        let amount = cell.value.as_deref().and_then(|value| value.parse::<i64>().ok()).unwrap_or(0);
        let values = match everyday::compacts(self.world) {
            true => vec![Some(amount.saturating_add(5).to_string()), None],
            false => vec![Some("+5".to_owned())],
        };
        let send =
            |value: &Option<String>| everyday::record(self.frame, self.world, record.producer, (key, value.as_deref()));
        values.iter().filter_map(|value| self.accept(send(value))).collect()
    }

    /// Moves a consumer's position to the start of a log, to its end, or by one record.
    #[must_use]
    pub fn on_position(self, consumer: ConsumerIndex, tape: &TapeId) -> Vec<Action> {
        let Some(place) = self.world.partition(self.partition_of(tape)).place(consumer) else { return Vec::new() };
        let offsets = [0, place.position.0 - 1, place.position.0 + 1, i64::MAX].map(Offset);
        let mut actions = Vec::from_iter(offsets.into_iter().filter_map(|offset| self.seek(consumer, tape, offset)));
        actions.dedup();
        actions
    }

    /// Moves a consumer's position to the nearest offset that it could read, unless it is there already.
    #[must_use]
    pub fn seek(self, consumer: ConsumerIndex, tape: &TapeId, offset: Offset) -> Option<Action> {
        let partition = self.world.partition(self.partition_of(tape));
        let (leader, _) = partition.leader()?;
        let offset = offset.min(leader.high_watermark).max(leader.log.log_start);
        partition.place(consumer).filter(|place| place.position != offset)?;
        let seek = Command::Seek { consumer, offset }.on(partition.id);
        self.accept(Action::by(consumer.into(), &format!("move to offset {offset}"), vec![seek]))
    }

    /// The actions that belong to nothing in the picture, such as letting time pass.
    #[must_use]
    pub fn general(self) -> Vec<Action> {
        let owned: Vec<_> =
            self.targets().into_iter().filter(|_| !self.listed.is_empty()).flat_map(|it| self.candidates(it)).collect();
        match self.mode {
            _ if !self.listed.is_empty() => self.listed.iter().filter(|it| !owned.contains(it)).cloned().collect(),
            Mode::Move => everyday::waits(self.world),
            Mode::Experiment => vec![Action::wait(idle_wait_ms(self.world))],
        }
    }

    /// A client whose only broker is cut off doesn't count, because that is the broker's fault.
    fn is_isolated(self, node: Endpoint) -> bool {
        let is_cut_off = |from| {
            process::peers(from, self.world)
                .into_iter()
                .all(|to| self.world.network.cut.contains_key(&Link { from, to }))
        };
        let has_broker = || !self.world.brokers.keys().all(|id| is_cut_off((*id).into()));
        is_cut_off(node) && (process::is_server(node) || has_broker())
    }

    fn partition_of(self, tape: &TapeId) -> PartitionId {
        if let TapeId::Partition(id) = tape { *id } else { self.world.default_partition().id }
    }

    fn candidates(self, target: Target) -> Vec<Action> {
        if !self.listed.is_empty() {
            let name = target.node().map(|_| self.world.names().resolve(target.name(self.frame)));
            return self.listed.iter().filter(|action| Some(&action.owner) == name.as_ref()).cloned().collect();
        }
        let mut actions = match target {
            Target::Producer(id) => self.of_producer(id),
            Target::Consumer(id) => self.of_consumer(id),
            _ => Vec::new(),
        };
        actions.extend(faults::acts(target, self.frame, self.world));
        if let Target::Producer(id) = target {
            actions = program::as_one_process(id, actions, self.world);
        }
        let network = |node| process::network(node, &process::peers(node, self.world), self.world);
        actions.extend(target.node().into_iter().flat_map(network));
        // Before replication, a link is only ever whole or cut.
        if !self.terms.contains(Term::Leader) {
            actions.retain(|action| action.kind != Kind::CutFromCluster);
            actions.truncate(if matches!(target, Target::Link(_)) { 1 } else { usize::MAX });
        }
        actions
    }

    fn of_producer(self, id: ProducerIndex) -> Vec<Action> {
        match self.world.producers.get(&id) {
            _ if let Some(sends) = counted::sends(id, self.world) => sends,
            Some(producer)
                if producer.ended
                    || producer.transacting.is_some()
                    || self.terms.contains(Term::ProducerId) && transactions::has_numbered_batches(self.world) =>
            {
                transactions::program(self.frame, id, self.world)
            }
            _ => everyday::write(self.frame, id, self.world),
        }
    }

    fn of_consumer(self, id: ConsumerIndex) -> Vec<Action> {
        let Some(consumer) = self.world.consumers.get(&id) else { return Vec::new() };
        if consumer.membership.is_some() {
            return members::member(id, self.world);
        } else if consumer.handler().is_some_and(|handler| handler.settings.operator.has_changelog()) {
            // It polls and commits by itself, and a seek would leave its store behind.
            return Vec::new();
        }
        let mut actions = everyday::read(id, self.world);
        actions.retain(|action| match action.command() {
            _ if consumer.process() != Process::Up => false,
            Some(Command::Poll { .. }) => consumer.settings.polls != Polls::InALoop,
            Some(Command::Deploy { .. }) => self.mode == Mode::Move || consumer.settings.program.is_some(),
            _ => true,
        });
        let rewind =
            |(partition, _)| self.seek(id, &TapeId::Partition(partition), Offset::ZERO).map(|action| action.commands);
        let commands = self.world.places(id).filter_map(rewind).flatten().collect();
        actions.push(Action { commands, ..Action::by(id.into(), "go back to the start", Vec::new()) });
        actions
    }

    /// Gives an action that can be offered its final wording.
    fn accept(self, action: Action) -> Option<Action> {
        let is_useful = match action.command() {
            _ if !self.listed.is_empty() => self.listed.contains(&action),
            // An experiment's background work happens by itself.
            Some(
                Command::Learn { .. }
                | Command::Heartbeat { .. }
                | Command::Register { .. }
                | Command::CheckIsr { .. }
                | Command::Fetch { .. }
                | Command::Deliver { .. },
            ) => self.mode == Mode::Move,
            Some(
                Command::Send { producer, .. }
                | Command::SendMany { producer, .. }
                | Command::Transaction { producer, .. },
            ) if !program::is_free((*producer).into(), self.world) => false,
            Some(Command::Commit { consumer }) if !program::is_free((*consumer).into(), self.world) => false,
            // The engine lets a producer end twice.
            Some(Command::Crash { at, .. }) if action.kind == Kind::Command && is_down(self.world, *at) => false,
            // Whatever has been ended can be started again.
            Some(Command::Producer { id, .. }) if self.world.producers.contains_key(id) => true,
            _ => action.is_explained(self.terms),
        };
        (is_useful && action.is_possible(self.world)).then(|| {
            let label = if action.kind == Kind::Setting { action.label } else { sentence_case(action.label) };
            Action { label, ..action }.with_names(self.world)
        })
    }
}

fn unique(targets: impl Iterator<Item = Target>) -> Vec<Target> {
    targets.fold(Vec::new(), |mut all, target| {
        all.extend((!all.contains(&target)).then_some(target));
        all
    })
}

/// How long an experiment's Wait lasts if no timer is running. Only the ageing of logs outlasts an experiment.
pub(crate) fn idle_wait_ms(world: &World) -> u32 {
    // With a fault, clients keep retrying, and a day of that would exhaust the run's events.
    let is_whole = world.network.cut.is_empty()
        && world.network.held.is_empty()
        && world.brokers.values().all(|it| it.process == Process::Up);
    if is_whole && everyday::ages(world) && !has_traffic(world) { everyday::DAY_MS } else { IDLE_WAIT_MS }
}
