//! Long runs of the pipeline on three brokers, by the clock, with whatever goes wrong: the search looks at few failures
//! and all that can come of them, and these at many.

use super::program::Program;
use super::state::PipelineState;
use super::{Promise, program};
use crate::command::{Command, Link, Script};
use crate::ids::{BrokerId, ConsumerIndex, Endpoint, MessageKind, ProducerIndex};
use crate::rules::fences::Fences;
use crate::sample::Draws;
use crate::transactions::ProducerStep;
use crate::world::{Process, Recording, World};

const ORDERS: i64 = 3;

/// One run in so many has three brokers, whose partitions get new leaders and coordinators when one fails. The others
/// have one broker, which is all that retries and zombies need, and are played four times as fast.
const REPLICATED_EVERY: u64 = 8;

/// Two instances share the orders. Transactions time out soon, so that what hangs is over before the run is.
fn set_up(brokers: u8) -> Script {
    let min_in_sync = brokers.min(2);
    Script::parse(&format!(
        "version 1\n\
         cluster brokers={brokers} controllers=1 min.insync.replicas={min_in_sync} offsets.topic.num.partitions=1 \
         transaction.state.log.num.partitions=1\n\
         network latency.ms=5 jitter.ms=10\n\
         topic results partitions=1\n\
         producer p9 linger.ms=0\n\
         send p9 key=0 value=order\nsend p9 key=1 value=order\nsend p9 key=2 value=order\n\
         consumer c1 group=g1 auto.offset.reset=earliest session.timeout.ms=6000 heartbeat.interval.ms=2000\n\
         consumer c2 group=g1 auto.offset.reset=earliest session.timeout.ms=6000 heartbeat.interval.ms=2000\n\
         producer p1 transactional.id=x1 linger.ms=0 transaction.timeout.ms=5000 request.timeout.ms=2000\n\
         producer p2 transactional.id=x2 linger.ms=0 transaction.timeout.ms=5000 request.timeout.ms=2000\n\
         wait 5000\n"
    ))
    .script
}

/// After so many commands it is looked at what readers see.
const LOOKS_EVERY: u32 = 20;

/// How many times everybody may act once nothing goes wrong any more. Each time 2 s pass.
const ROUNDS_TO_END: usize = 60;

/// What came of a run.
#[derive(Clone, Debug)]
pub struct Soaked {
    pub script: Script,
    /// Results that count.
    pub results: usize,
    /// Processes, links and messages that failed.
    pub faults: u32,
    /// All orders have a result, and nothing is open.
    pub is_over: bool,
    pub broken: Vec<Promise>,
}

/// A run under way.
struct Running {
    state: PipelineState,
    script: Script,
    recording: Recording,
}

/// Makes up the run of this seed, with brokers that look at these fences: so many things happen, then everything is
/// made right again.
#[must_use]
pub fn soak(seed: u64, commands: u32, fences: Fences) -> Soaked {
    let mut draws = Draws::new(seed);
    let brokers = if seed.is_multiple_of(REPLICATED_EVERY) { 3 } else { 1 };
    let programs = vec![Program::new(1, ORDERS), Program::new(2, ORDERS)];
    let state = PipelineState::new(seed, programs);
    let script = Script::of(seed, Vec::new());
    let mut running = Running { state, script, recording: Recording::at_most(usize::MAX) };
    set_up(brokers).commands().cloned().for_each(|command| running.perform(command));
    if fences != Fences::default() {
        running.perform(Command::Fencing(fences));
    }
    let (mut faults, mut broken) = (0, Vec::new());
    for number in 0..commands {
        match draws.below(16) {
            0..=4 => running.work(usize::from(draws.small(2)), draws.below(8) == 0),
            5 => {
                faults += 1;
                let command = fault(&mut draws, &running.state.world);
                running.perform(command);
            }
            _ => running.perform(Command::Step { count: 1 + draws.number(20) }),
        }
        // What can be seen once stays to be seen.
        if number.is_multiple_of(LOOKS_EVERY) {
            broken = running.broken_at_once();
        }
        if !broken.is_empty() {
            break;
        }
    }
    let mut rounds = 0;
    while broken.is_empty() && rounds < ROUNDS_TO_END && !running.is_over() {
        rounds += 1;
        repairs(&running.state.world).into_iter().for_each(|command| running.perform(command));
        (0..running.state.programs.len()).for_each(|number| running.work(number, false));
        running.perform(Command::Wait { ms: 2_000 });
        broken = running.broken_at_once();
    }
    if broken.is_empty() && running.state.is_quiet() {
        broken = running.state.broken();
    }
    let results = program::results_of(&running.state.world).len();
    Soaked { is_over: running.is_over(), script: running.script, results, faults, broken }
}

impl Running {
    fn perform(&mut self, command: Command) {
        self.state.carry_out(&command, &mut self.recording);
        self.script.push(command);
    }

    /// What would be wrong whatever comes after. A new leader may not know yet how far its log is committed, so what is
    /// missing now may only be late.
    fn broken_at_once(&self) -> Vec<Promise> {
        let is_final = |promise: &Promise| matches!(promise, Promise::NoDuplicate | Promise::NoDirtyRead);
        self.state.broken().into_iter().filter(is_final).collect()
    }

    /// An instance does the next thing. One that can't go on is started again.
    fn work(&mut self, number: usize, fails: bool) {
        let Some(program) = self.state.programs.get(number).copied() else { return };
        let producer = program.producer;
        let ended = self.state.world.producers.get(&producer).is_none_or(|at| at.ended);
        if ended || matches!(program.step(&self.state.world), Some(ProducerStep::FatalError(_))) {
            let settings = self.state.world.producers.get(&producer).map(|at| at.settings);
            if !ended {
                self.perform(Command::Crash { at: producer.into(), keep: None });
            }
            settings.into_iter().for_each(|settings| self.perform(Command::producer(producer, settings)));
            self.state.programs.iter_mut().skip(number).take(1).for_each(|at| *at = Program { next: None, ..program });
            return;
        }
        let Some((commands, next)) = program.works(&self.state.world, fails) else { return };
        self.state.programs.iter_mut().skip(number).take(1).for_each(|at| *at = next);
        commands.into_iter().for_each(|command| self.perform(command));
    }

    fn is_over(&self) -> bool {
        i64::try_from(program::results_of(&self.state.world).len()) == Ok(ORDERS) && self.state.is_quiet()
    }
}

/// Brokers fail one at a time: if there are three, the other two still write.
fn fault(draws: &mut Draws, world: &World) -> Command {
    let brokers = u8::try_from(world.brokers.len()).unwrap_or(u8::MAX);
    let broker = BrokerId(1 + draws.small(brokers));
    let number = 1 + draws.small(2);
    let (producer, consumer) = (ProducerIndex(number), ConsumerIndex(number));
    let link = Link { from: producer.into(), to: broker.into() };
    let down = world.brokers.values().find(|at| at.process != Process::Up).map(|at| at.id);
    match draws.below(10) {
        0 | 1 => match down {
            Some(down) => back(down.into(), world),
            None => Command::Crash { at: broker.into(), keep: None },
        },
        2 => Command::Freeze { at: consumer.into() },
        3 => Command::Thaw { at: consumer.into() },
        4 => Command::Crash { at: producer.into(), keep: None },
        5 | 6 => Command::Disconnect { link },
        7 => Command::Hold { link },
        8 => world
            .network
            .held
            .keys()
            .next()
            .map_or(Command::Hold { link: link.back() }, |link| Command::Release { link: *link }),
        _ => {
            let kinds = [MessageKind::ProduceResponse, MessageKind::EndTxnResponse, MessageKind::WriteTxnMarkers];
            let kind = kinds[usize::from(draws.small(3))];
            let from =
                if kind == MessageKind::WriteTxnMarkers { BrokerId(1 + draws.small(brokers)).into() } else { link.to };
            let to = if kind == MessageKind::WriteTxnMarkers { Endpoint::Broker(broker) } else { link.from };
            Command::DropNext { kind, link: Link { from, to } }
        }
    }
}

fn back(at: Endpoint, world: &World) -> Command {
    if world.process(at) == Process::Frozen { Command::Thaw { at } } else { Command::Start { at } }
}

/// Everything that is down, stands still or is held comes back.
fn repairs(world: &World) -> Vec<Command> {
    let brokers = world.brokers.keys().map(|id| Endpoint::Broker(*id));
    let consumers = world.consumers.keys().map(|id| Endpoint::Consumer(*id));
    let is_away = |at: &Endpoint| world.process(*at) != Process::Up;
    let processes = brokers.chain(consumers).filter(is_away).map(|at| back(at, world));
    let release = world.network.held.keys().map(|link| Command::Release { link: *link });
    processes.chain(release).collect()
}
