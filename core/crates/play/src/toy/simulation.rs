//! One of a toy's worlds: its cluster, what it has been told to do, and what has been noted about it.

use std::collections::VecDeque;
use std::sync::Arc;

use super::tally::{Reads, Tally, remember};
use super::window::Window;
use super::{ChartKind, Toy, clock};
use crate::command::{Command, Script};
use crate::ids::{BrokerId, Endpoint, MessageId, PartitionId, ProducerIndex, Tick};
use crate::live::{LiveCluster, Playhead};
use crate::queries::metadata;
use crate::refusal::try_first_step;
use crate::world::{PartitionView, Process, World};

pub(super) const SAMPLE_MS: i64 = 250;

#[derive(Clone, Debug)]
pub(super) struct Sample {
    pub(super) at: Tick,
    pub(super) figures: Vec<i64>,
    pub(super) backlogs: Vec<i64>,
    /// Whom each running machine takes for the leader.
    pub(super) beliefs: Vec<(Endpoint, Option<BrokerId>)>,
}

#[derive(Clone, Debug)]
pub(super) struct Simulation {
    toy: Arc<Toy>,
    pub(super) cluster: LiveCluster,
    pub(super) window: Window,
    /// The messages on their way that are drawn.
    pub(super) traffic: Vec<MessageId>,
    /// The producer that places the orders, which is the script's first.
    pub(super) writer: ProducerIndex,
    pub(super) tally: Tally,
    pub(super) samples: VecDeque<Sample>,
    /// The log's length after the latest cleaning.
    pub(super) cleaned_to: i64,
    /// Lines that follow a `wait`, with their times. They are still templates.
    pub(super) agenda: VecDeque<(Tick, String)>,
    /// The writer is being restarted with other settings until then.
    pub(super) restarts_until: Tick,
}

impl Simulation {
    pub(super) fn start(toy: &Arc<Toy>, script: &str) -> Simulation {
        let script = Script::parse(script).script;
        let mut cluster = LiveCluster::start(&script, None);
        cluster.seek(Tick(script.duration_ms()));
        Simulation {
            writer: cluster.world().producers.keys().next().copied().unwrap_or(ProducerIndex(1)),
            toy: Arc::clone(toy),
            cluster,
            window: Window::default(),
            traffic: Vec::new(),
            tally: Tally::default(),
            samples: VecDeque::new(),
            cleaned_to: 0,
            agenda: VecDeque::new(),
            restarts_until: Tick::ZERO,
        }
    }

    pub(super) fn now(&self) -> Tick {
        self.cluster.now()
    }

    pub(super) fn world(&self) -> &World {
        self.cluster.world()
    }

    pub(super) fn partitions(&self) -> impl Iterator<Item = PartitionView<'_>> {
        self.world().partitions_of_users().into_iter().map(|id| self.world().partition(id))
    }

    /// The one that most toys have alone.
    pub(super) fn partition(&self) -> PartitionView<'_> {
        self.partitions().next().unwrap_or_else(|| self.world().partition(PartitionId::FIRST))
    }

    pub(super) fn is_restarting(&self) -> bool {
        self.now() < self.restarts_until
    }

    /// `send` would bring back a program that has ended. One that is inside `flush()` is blocked.
    pub(super) fn takes_orders(&self) -> bool {
        !crate::queries::is_down(self.world(), self.writer) && !self.tally.is_flushing && !self.is_restarting()
    }

    pub(super) fn advance(&mut self, ms: i64) {
        let (to, writer, cleanings) = (self.now().plus_ms(ms), self.writer, self.tally.cleanings);
        let (tally, window) = (&mut self.tally, &mut self.window);
        self.cluster.seek_with(to, &mut |head, to| play(head, to, writer, tally, window));
        self.catch_up();
        if self.tally.cleanings > cleanings {
            self.cleaned_to = self.length();
        }
    }

    fn catch_up(&mut self) {
        self.window.catch_up(&self.cluster);
        self.traffic = clock::traffic(&self.toy, self.cluster.world());
    }

    /// Puts a script's lines on the agenda, and returns when the last is due.
    pub(super) fn schedule(&mut self, script: &str) -> Tick {
        let mut at = self.now();
        for line in script.lines().map(str::trim).filter(|line| !line.is_empty()) {
            match line.strip_prefix("wait ").and_then(|ms| ms.parse().ok()) {
                Some(ms) => at = at.plus_ms(ms),
                None => self.agenda.insert(self.agenda.partition_point(|(due, _)| *due <= at), (at, line.to_owned())),
            }
        }
        at
    }

    pub(super) fn take_due(&mut self) -> Option<String> {
        self.agenda.front().filter(|(at, _)| *at <= self.cluster.now())?;
        self.agenda.pop_front().map(|(_, line)| line)
    }

    /// Does nothing with a line that the engine would refuse. `typed_key` replaces the key of a record.
    pub(super) fn execute(&mut self, line: &str, typed_key: Option<&str>) {
        let parsed = self.cluster.script().parse_insertion(self.world().names(), line);
        let mut commands: Vec<Command> = parsed.script.commands().cloned().collect();
        for command in &mut commands {
            if let (Some(typed), Command::Send { key, .. }) = (typed_key, command) {
                *key = Some(typed.to_owned());
                self.tally.typed = Some((typed.to_owned(), None));
            }
        }
        if !parsed.problems.is_empty() || try_first_step(self.world(), &commands).is_err() {
            return;
        }
        let mut head = self.cluster.edit();
        let now = head.run.now();
        head.run.insert(head.script, &commands);
        play(&mut head, now, self.writer, &mut self.tally, &mut self.window);
        self.catch_up();
        let started_after = self.tally.orders.back().map(|order| order.id);
        for id in self.cluster.world().consumers.keys() {
            self.tally.reads.entry(*id).or_insert(Reads { started_after, ..Reads::default() });
        }
    }

    pub(super) fn sample(&mut self) {
        let toy = &self.toy;
        let figures = toy.readout.figures.iter().map(|it| self.read(&it.reading).map_or(0, |it| it.number)).collect();
        let beliefs = if toy.readout.chart == Some(ChartKind::Beliefs) { self.beliefs() } else { Vec::new() };
        let backlogs = self.partitions().map(|view| self.backlog(view)).collect();
        let sample = Sample { at: self.now(), figures, backlogs, beliefs };
        remember(&mut self.samples, sample);
    }

    fn beliefs(&self) -> Vec<(Endpoint, Option<BrokerId>)> {
        let (view, writer) = (self.partition(), Endpoint::from(self.writer));
        let active = self.world().active_controller().map(|it| it.id.into());
        let controller = active.map(|id| (id, metadata(view).and_then(|it| it.partition.leader)));
        let running = view.brokers().filter(|it| !matches!(it.node.process, Process::Down { .. }));
        let brokers = running.map(|it| (it.id.into(), it.known.partition.leader));
        let is_up = !crate::queries::is_down(self.world(), writer);
        let client = is_up.then(|| (writer, self.world().leader_known_to(writer, view.id)));
        controller.into_iter().chain(brokers).chain(client).collect()
    }
}

fn play(head: &mut Playhead<'_>, to: Tick, writer: ProducerIndex, tally: &mut Tally, window: &mut Window) {
    head.play_observing(to, &mut |event| {
        tally.push(event, writer);
        window.push(event);
    });
}
