//! A moment of the pipeline, and what can happen in it.

use super::program::Program;
use super::{ORDERS, Pipeline, Promise, promise};
use crate::command::{Command, Link, Schedule, Script, TransactionStep};
use crate::ids::{BrokerId, Endpoint, MessageId, ProducerIndex, RecordId};
use crate::transactions::ProducerStep;
use crate::world::{Recording, World};
use std::collections::BTreeMap;

/// The broker that everybody talks to.
const BROKER: Endpoint = Endpoint::Broker(BrokerId(1));

/// What can happen next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    /// A request arrives.
    Deliver(MessageId),
    /// An instance of the program does the next thing.
    Works(usize),
    /// It does so, finds that it can't process the order, and aborts.
    Fails(usize),
    /// The connection of its producer breaks. It asks again, and what it had asked may still arrive.
    Disconnects(usize),
    /// The first instance stands still, and its group gives its partition to a second one. Then the first one goes on.
    /// `restarted`: the second one has its `transactional.id`, as a restart of the same instance has.
    IsReplaced { restarted: bool },
    /// The first instance exceeds `max.poll.interval.ms` on an order. Its consumer leaves the group, a second instance
    /// gets the partition, and then the first one continues.
    GetsStuck,
}

impl Action {
    #[must_use]
    pub fn is_fault(self) -> bool {
        matches!(self, Action::Fails(_) | Action::Disconnects(_) | Action::IsReplaced { .. } | Action::GetsStuck)
    }
}

/// A world with its programs.
#[derive(Clone, Debug)]
pub struct PipelineState {
    pub world: World,
    pub(super) programs: Vec<Program>,
    /// What programs have aborted.
    pub(super) aborted: Vec<RecordId>,
    /// Producers in a transaction, and how many records each had been given when it began.
    began: BTreeMap<ProducerIndex, u32>,
}

impl PipelineState {
    #[must_use]
    pub fn begin(pipeline: Pipeline) -> PipelineState {
        let script = pipeline.set_up();
        let mut state = PipelineState::new(script.seed, vec![Program::new(1, ORDERS)]);
        let commands: Vec<Command> = script.commands().cloned().collect();
        state.perform(&commands);
        state
    }

    pub(super) fn new(seed: u64, programs: Vec<Program>) -> PipelineState {
        PipelineState { world: World::without_causes(seed), programs, aborted: Vec::new(), began: BTreeMap::new() }
    }

    /// The end of a script whose consumer c1 and producer p1 are an instance of the program, as c2 and p2 are.
    #[must_use]
    pub fn played(script: &Script) -> PipelineState {
        let mut state = PipelineState::new(script.seed, vec![Program::new(1, ORDERS), Program::new(2, ORDERS)]);
        let mut recording = Recording::at_most(usize::MAX);
        script.commands().for_each(|command| state.carry_out(command, &mut recording));
        state
    }

    /// Requests of the programs' producers.
    pub(super) fn under_way(&self) -> impl Iterator<Item = MessageId> {
        let is_of_program =
            |end: Endpoint| self.programs.iter().any(|program| end == Endpoint::Producer(program.producer));
        let all = self.world.network.on_the_way.keys().copied();
        all.filter(move |id| is_of_program(id.from))
    }

    /// Everything that can happen, always in the same order.
    #[must_use]
    pub fn enabled(&self) -> Vec<Action> {
        let mut all: Vec<Action> = self.under_way().map(Action::Deliver).collect();
        for (number, program) in self.programs.iter().enumerate() {
            let works = program.works(&self.world, false).is_some();
            all.extend(works.then_some(Action::Works(number)));
            let may_fail = works && program.step(&self.world) == Some(ProducerStep::Ready);
            all.extend(may_fail.then_some(Action::Fails(number)));
            let asks = |id: MessageId| id.from == Endpoint::Producer(program.producer);
            all.extend(self.under_way().any(asks).then_some(Action::Disconnects(number)));
        }
        if self.programs.len() == 1 {
            all.extend([true, false].map(|restarted| Action::IsReplaced { restarted }));
            let is_between_orders = |program: &Program| program.step(&self.world) == Some(ProducerStep::Ready);
            all.extend(self.programs.iter().all(is_between_orders).then_some(Action::GetsStuck));
        }
        all
    }

    /// What comes of an action, and the commands that it stands for.
    #[must_use]
    pub fn after(&self, action: Action) -> (PipelineState, Vec<Command>) {
        let mut next = self.clone();
        let commands = match action {
            Action::Deliver(message) => vec![Command::Deliver { message }],
            Action::Works(number) | Action::Fails(number) => {
                let fails = matches!(action, Action::Fails(_));
                let works = self.programs.get(number).and_then(|program| program.works(&self.world, fails));
                let Some((commands, program)) = works else { return (next, Vec::new()) };
                next.programs.iter_mut().skip(number).take(1).for_each(|at| *at = program);
                commands
            }
            Action::Disconnects(number) => self.programs.get(number).map_or_else(Vec::new, |program| {
                let link = Link { from: program.producer.into(), to: BROKER };
                vec![Command::Disconnect { link }, Command::Wait { ms: 200 }]
            }),
            Action::IsReplaced { restarted } => {
                next.programs.push(Program::new(2, ORDERS));
                replace("freeze c1", "thaw c1", restarted)
            }
            Action::GetsStuck => {
                next.programs.push(Program::new(2, ORDERS));
                replace(&format!("work c1 ms=1h\nseek c1 offset={}\nschedule auto\nwait 1000", ORDERS - 1), "", false)
            }
        };
        let performed = next.perform(&commands);
        (next, performed)
    }

    /// Carries the commands out. What a broker tells itself or a producer arrives at once: an answer that is lost is a
    /// connection that breaks before its request arrives.
    fn perform(&mut self, commands: &[Command]) -> Vec<Command> {
        let mut recording = Recording::at_most(usize::MAX);
        let mut performed = Vec::new();
        for command in commands {
            self.carry_out(command, &mut recording);
            performed.push(command.clone());
            while let Some(message) = self.arrives_at_once() {
                let command = Command::Deliver { message };
                self.carry_out(&command, &mut recording);
                performed.push(command);
            }
        }
        performed
    }

    /// Notes what a program gives up with its transaction.
    pub(super) fn carry_out(&mut self, command: &Command, recording: &mut Recording) {
        if let Command::Transaction { producer, step } = command {
            let (producer, given) = (*producer, self.world.producers.get(producer).map_or(0, |at| at.given));
            match step {
                TransactionStep::Begin => drop(self.began.insert(producer, given)),
                TransactionStep::Commit => drop(self.began.remove(&producer)),
                TransactionStep::Abort => {
                    let began = self.began.remove(&producer).unwrap_or(given);
                    self.aborted.extend((began + 1..=given).map(|count| RecordId { producer, count }));
                }
            }
        }
        recording.forget();
        self.world.execute(command, recording);
    }

    fn arrives_at_once(&self) -> Option<MessageId> {
        let is_answer = |id: &&MessageId| id.from == id.to || matches!(id.to, Endpoint::Producer(_));
        let by_hand = self.world.schedule == Schedule::ByHand;
        self.world.network.on_the_way.keys().find(is_answer).copied().filter(|_| by_hand)
    }

    /// Two moments with the same one go on alike.
    #[must_use]
    pub fn fingerprint(&self) -> u64 {
        super::key::key(self)
    }

    pub(super) fn is_quiet(&self) -> bool {
        promise::is_quiet(self)
    }

    /// The promises that do not hold here.
    #[must_use]
    pub fn broken(&self) -> Vec<Promise> {
        promise::broken(self)
    }
}

/// The first instance stands still until its group has given its partition to the second one, then goes on.
fn replace(stall: &str, resume: &str, restarted: bool) -> Vec<Command> {
    let id = if restarted { 1 } else { 2 };
    let script = Script::parse(&format!(
        "version 1\nhold p1-1\nhold 1-p1\n{stall}\nschedule auto\n\
         consumer c2 group=g1 auto.offset.reset=earliest session.timeout.ms=6000 heartbeat.interval.ms=1000\n\
         wait 15000\nschedule hand\n{resume}\nrelease p1-1\nrelease 1-p1\n\
         producer p2 transactional.id=x{id} linger.ms=0\n"
    ));
    script.script.commands().cloned().collect()
}
