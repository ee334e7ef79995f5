//! Runs a cluster for external clients. The caller supplies the time.

mod borrowed;
mod served;

pub use served::ServeOptions;

use crate::client::admin::PartitionName;
use crate::client::{
    Batch, CloseReason, ConnectionError, ConnectionId, ExternalInput, Input, NodeId, Request, RequestHeader,
    ResponseEnvelope,
};
use crate::command::{Command, Parsed, Problem, Script};
use crate::event::{ConnectionEventKind, Event, EventKind, ProducerEvent, Refusal};
use crate::features::FaultEvent;
use crate::ids::{BrokerId, Offset, PartitionId, Tick, TopicName};
use crate::timeline::LiveRun;
use crate::world::World;
use std::collections::VecDeque;
use std::sync::Arc;

/// Something that has reached a client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Output {
    Response(ConnectionId, ResponseEnvelope),
    Closed(ConnectionId, CloseReason),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ExecuteError {
    /// Nothing was executed.
    Parse(Problem),
    /// The first refusal. The other lines were executed.
    Refused(Refusal),
    RunStopped,
}

/// Every call becomes a command of a [`LiveRun`], so playing [`Gateway::take_inputs`] repeats the run.
#[derive(Clone, Debug)]
pub struct Gateway {
    run: LiveRun,
    /// Decides how later lines are parsed.
    script: Script,
    /// The inputs that haven't been taken, and the rest of the script.
    inputs: Script,
    /// From [`Gateway::schedule`], soonest first.
    scheduled: VecDeque<(Tick, Command)>,
    mode: Mode,
    inbox: Inbox,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Mode {
    /// Keeps inputs.
    Recorded,
    /// Keeps inputs and events.
    Borrowed,
    /// Keeps events.
    Served,
}

#[derive(Clone, Debug, Default)]
struct Inbox {
    outputs: Vec<Output>,
    refusal: Option<Refusal>,
    /// A fault rule has fired since the last input, so a refusal is one of its commands'.
    is_in_rule: bool,
    rule_refusal: Option<Refusal>,
    events: Vec<Arc<Event>>,
}

impl Inbox {
    fn observe(&mut self, event: &Event) {
        match &event.kind {
            EventKind::Fault(FaultEvent::Fired { .. }) => self.is_in_rule = true,
            EventKind::Refused(refusal) if self.is_in_rule => _ = self.rule_refusal.get_or_insert(*refusal),
            EventKind::Refused(refusal) => _ = self.refusal.get_or_insert(*refusal),
            EventKind::Producer(_, ProducerEvent::External(event)) => match &event.kind {
                ConnectionEventKind::ResponseReceived(it) => {
                    self.outputs.push(Output::Response(event.connection, it.clone()))
                }
                ConnectionEventKind::Closed(reason) => self.outputs.push(Output::Closed(event.connection, *reason)),
                _ => {}
            },
            _ => {}
        }
    }
}

fn external(input: Input) -> Command {
    Command::External(ExternalInput(input))
}

fn is_name(command: &Command) -> bool {
    matches!(command, Command::Name { .. })
}

impl Gateway {
    /// Plays a script up to its first wait; the rest follows as time advances. For records with real timestamps,
    /// `now` is the Unix time.
    #[must_use]
    pub fn start(script: &Script, now: Tick) -> Self {
        Gateway::new(LiveRun::new(script.seed), Mode::Recorded, script, now)
    }

    fn new(run: LiveRun, mode: Mode, script: &Script, now: Tick) -> Self {
        // Names come first, so that a group has one handle even if an external client uses it before the script does.
        let commands = script.commands().filter(|it| !it.counts_steps()).cloned();
        let (names, rest): (Vec<_>, Vec<_>) = commands.partition(is_name);
        let inputs = Script::of(script.seed, [vec![external(Input::StartClock(now))], names, rest].concat());
        let mut gateway =
            Gateway { run, script: script.clone(), inputs, scheduled: VecDeque::new(), mode, inbox: Inbox::default() };
        gateway.advance_to(now);
        gateway
    }

    #[must_use]
    pub fn now(&self) -> Tick {
        self.run.now()
    }

    #[must_use]
    pub fn world(&self) -> &World {
        self.run.world()
    }

    /// No output can appear before this time. `None` if the run has stopped.
    #[must_use]
    pub fn next_activity(&self) -> Option<Tick> {
        let next_line = self.run.next_line_at(&self.inputs).filter(|_| !self.run.is_cut())?;
        let others = [self.world().next_due_at(), self.scheduled.front().map(|(at, _)| *at)];
        Some(others.into_iter().flatten().fold(next_line, Tick::min))
    }

    /// Each broker's number in the script, and its `node.id`.
    pub fn nodes(&self) -> impl Iterator<Item = (BrokerId, NodeId)> {
        self.world().brokers.keys().map(|id| (*id, self.world().node_id(*id)))
    }

    /// Reads the segment with this base offset from a broker's disk, whether or not the broker is running.
    #[must_use]
    pub fn read_segment(&self, broker: BrokerId, name: &PartitionName, base: Offset) -> Option<Vec<Batch>> {
        let id = PartitionId { topic: TopicName::handle(&name.topic)?, index: name.partition.try_into().ok()? };
        let log = &self.world().partition(id).broker(broker)?.replica.log;
        let mut bases = log.segments.iter().map(|segment| segment.base);
        bases.find(|other| *other == base)?;
        let end = bases.next().unwrap_or(log.log_end());
        let batches = log.batches_from(base).take_while(|batch| batch.base_offset() < end);
        Some(batches.map(|batch| log.client_batch(batch)).collect())
    }

    /// Parses script lines as [`Gateway::execute`] would.
    #[must_use]
    pub fn parse(&self, text: &str) -> Parsed {
        self.parsing_context().parse_insertion(self.world().names(), text)
    }

    /// The first refusal of one of the script's own lines since the last input, or else of a fault rule's command.
    pub fn take_refusal(&mut self) -> Option<Refusal> {
        self.inbox.refusal.take().or_else(|| self.inbox.rule_refusal.take())
    }

    pub fn advance_to(&mut self, time: Tick) {
        while let Some((at, command)) = self.scheduled.pop_front_if(|(at, _)| *at <= time) {
            self.play_to(at);
            self.run.insert(&mut self.inputs, &[command]);
        }
        self.play_to(time);
    }

    fn play_to(&mut self, time: Tick) {
        self.run.play_sharing_events(&mut self.inputs, time.max(self.run.now()), &mut |event| {
            self.inbox.observe(event);
            if self.mode != Mode::Recorded {
                self.inbox.events.push(Arc::clone(event));
            }
        });
        if self.mode == Mode::Served {
            self.run.take_finished(&mut self.inputs);
        }
    }

    /// # Errors
    /// If the broker isn't listening, or a limit is reached.
    pub fn connect(&mut self, client_id: &str, node: NodeId) -> Result<ConnectionId, ConnectionError> {
        let id = ConnectionId(self.world().network.external.next_connection);
        self.submit(Input::Connect { client_id: client_id.to_owned(), node }).map(|()| id)
    }

    /// # Errors
    /// If the connection is closed or full.
    pub fn send(
        &mut self,
        connection: ConnectionId,
        header: RequestHeader,
        request: Request,
    ) -> Result<(), ConnectionError> {
        self.submit(Input::Send(connection, header, Arc::new(request)))
    }

    /// # Errors
    /// If the connection is already closed.
    pub fn close(&mut self, connection: ConnectionId) -> Result<(), ConnectionError> {
        self.submit(Input::Close(connection))
    }

    /// Executes script lines now, including their waits. A link names an external client by its client id.
    ///
    /// # Errors
    /// If a line is invalid or refused.
    pub fn execute(&mut self, text: &str) -> Result<(), ExecuteError> {
        let mut result = Ok(());
        for command in self.commands(text)? {
            match command.wait_ms() {
                Some(ms) => self.advance_to(self.now().plus_ms(ms.into())),
                None => result = result.and(self.insert(command)),
            }
        }
        result
    }

    pub fn take_outputs(&mut self) -> Vec<Output> {
        std::mem::take(&mut self.inbox.outputs)
    }

    /// The commands since the last call. They hold every produced batch, so a long run has to take them regularly.
    pub fn take_inputs(&mut self) -> Vec<Command> {
        let lines = self.run.take_played(&mut self.inputs, &mut |event| self.inbox.observe(event));
        lines.into_iter().map(|line| line.command).collect()
    }

    fn commands(&self, text: &str) -> Result<Vec<Command>, ExecuteError> {
        let parsed = self.parse(text);
        match parsed.problems.into_iter().find(|problem| !problem.is_warning()) {
            Some(problem) => Err(ExecuteError::Parse(problem)),
            None => Ok(parsed.script.lines.into_iter().map(|line| line.command).collect()),
        }
    }

    fn submit(&mut self, input: Input) -> Result<(), ConnectionError> {
        self.insert(external(input)).map_err(|error| match error {
            ExecuteError::Refused(Refusal::Connection(error)) => error,
            _ => ConnectionError::RunStopped,
        })
    }

    fn insert(&mut self, command: Command) -> Result<(), ExecuteError> {
        if self.run.is_cut() {
            return Err(ExecuteError::RunStopped);
        }
        (self.inbox.refusal, self.inbox.is_in_rule) = (None, false);
        self.run.insert(&mut self.inputs, &[command]);
        self.advance_to(self.now());
        self.inbox.refusal.take().map_or(Ok(()), |refusal| Err(ExecuteError::Refused(refusal)))
    }
}
