//! One of a toy's worlds: its cluster, what it has been told to do, and what has been noted about it.

use std::collections::VecDeque;
use std::sync::Arc;

use super::faults::{is_link_of, link_line, links_of};
use super::trouble::Faults;
use super::window::{Stretch, Window};
use super::{ChartKind, Toy, clock};
use crate::command::{Command, Script};
use crate::goal::{Quantity, Sight, is_flushing};
use crate::ids::{BrokerId, Endpoint, MessageId, PartitionId, ProducerIndex, Tick};
use crate::live::{LiveCluster, Playhead};
use crate::queries::{is_down, metadata};
use crate::refusal::try_first_step;
use crate::world::{PartitionView, Process, World};

pub(super) const SAMPLE_MS: i64 = 250;
/// How many samples and moves are remembered.
const HISTORY: usize = 120;
/// What a move has led to stops being news after this long.
const STRETCH_MS_MAX: i64 = 30_000;

#[derive(Clone, Debug)]
pub(super) struct Sample {
    pub(super) at: Tick,
    pub(super) figures: Vec<i64>,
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
    pub(super) faults: Faults,
    /// The world just before the learner's last move.
    pub(super) before_move: Sight,
    /// From that move on, unless that is long ago.
    pub(super) stretch: Stretch,
    /// Each figure's.
    quantities: Vec<Option<Quantity>>,
    pub(super) samples: VecDeque<Sample>,
    /// Lines that follow a `wait`, with their times.
    agenda: VecDeque<(Tick, String)>,
    /// The lines of each dial that the cluster has refused so far, by the dial's index.
    refused: Vec<(usize, String)>,
    /// The writer is being restarted with other settings until then.
    restarts_until: Tick,
}

impl Simulation {
    pub(super) fn start(toy: &Arc<Toy>, script: &str) -> Simulation {
        let script = Script::parse(script).script;
        let mut cluster = LiveCluster::start(&script, None);
        cluster.seek(Tick(script.duration_ms()));
        let (window, names) = (Window::default(), cluster.world().names());
        Simulation {
            writer: cluster.world().producers.keys().next().copied().unwrap_or(ProducerIndex(1)),
            toy: Arc::clone(toy),
            traffic: Vec::new(),
            faults: Faults::default(),
            before_move: sight(&cluster, &window),
            stretch: Stretch::begin(&cluster),
            quantities: toy.readout.figures.iter().map(|it| Quantity::parse_with_names(&it.quantity, names)).collect(),
            samples: VecDeque::new(),
            agenda: VecDeque::new(),
            refused: Vec::new(),
            restarts_until: Tick::ZERO,
            cluster,
            window,
        }
    }

    pub(super) fn sight(&self) -> Sight {
        sight(&self.cluster, &self.window)
    }

    pub(super) fn quantity(&self, name: &str) -> Option<Quantity> {
        Quantity::parse_with_names(name, self.world().names())
    }

    pub(super) fn read(&self, name: &str) -> Option<i64> {
        self.quantity(name)?.read(&self.sight())
    }

    /// Each figure's number, and its text.
    pub(super) fn figures(&self) -> Vec<(i64, String)> {
        let sight = self.sight();
        let figure = |(index, quantity): (usize, &Quantity)| {
            let last = self.samples.back().map_or(0, |sample| sample.figures[index]);
            let number = quantity.read(&sight).unwrap_or(last);
            (number, quantity.format_value(number))
        };
        self.quantities.iter().flatten().enumerate().map(figure).collect()
    }

    pub(super) fn begin_move(&mut self) {
        (self.before_move, self.stretch) = (self.sight(), Stretch::begin(&self.cluster));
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
        !is_down(self.world(), self.writer) && !self.is_flushing() && !self.is_restarting()
    }

    pub(super) fn is_flushing(&self) -> bool {
        is_flushing(self.world(), self.window.all(), self.writer)
    }

    pub(super) fn advance(&mut self, ms: i64) {
        if self.now().0 - self.stretch.began.0 > STRETCH_MS_MAX {
            self.stretch = Stretch::begin(&self.cluster);
        }
        let to = self.now().plus_ms(ms);
        let (stretch, window) = (&mut self.stretch, &mut self.window);
        self.cluster.seek_with(to, &mut |head, to| play(head, to, stretch, window));
        self.catch_up();
    }

    fn catch_up(&mut self) {
        self.window.catch_up(&self.cluster);
        self.traffic = clock::traffic(&self.toy, self.cluster.world());
    }

    /// Executes a script's lines, each after the waits before it. Returns when the last is due.
    pub(super) fn run(&mut self, script: &str) -> Tick {
        let mut at = self.now();
        for line in script.lines().map(str::trim).filter(|line| !line.is_empty()) {
            match line.strip_prefix("wait ").and_then(|ms| ms.parse().ok()) {
                Some(ms) => at = at.plus_ms(ms),
                None => self.agenda.insert(self.agenda.partition_point(|(due, _)| *due <= at), (at, line.to_owned())),
            }
        }
        self.run_agenda();
        // The script may have added a machine.
        self.cut_links();
        at
    }

    /// A dial stays where it was put, so whatever is refused is tried again until the dial moves on.
    pub(super) fn apply_dial(&mut self, dial: usize, script: &str) {
        self.refused.retain(|(other, _)| *other != dial);
        self.refused.extend(script.lines().map(|line| (dial, line.to_owned())));
        self.retry_dials();
    }

    pub(super) fn retry_dials(&mut self) {
        let mut lines = std::mem::take(&mut self.refused);
        lines.retain(|(_, line)| !self.execute(line, None));
        self.refused = lines;
    }

    /// It replaces a restart that is still under way.
    pub(super) fn restart_writer(&mut self, script: &str) {
        self.agenda.clear();
        self.restarts_until = self.run(script);
    }

    pub(super) fn run_agenda(&mut self) {
        let now = self.now();
        while let Some((_, line)) = self.agenda.pop_front_if(|(at, _)| *at <= now) {
            self.execute(&line, None);
        }
        self.note_faults();
    }

    fn note_faults(&mut self) {
        let mut faults = std::mem::take(&mut self.faults);
        faults.update(self.partition(), self.now(), self.is_restarting().then(|| self.writer.into()));
        self.faults = faults;
    }

    pub(super) fn cut_off(&mut self, id: Endpoint) {
        self.faults.cut_off.push(id);
        self.cut_links();
        self.note_faults();
    }

    fn cut_links(&mut self) {
        let links: Vec<_> = self.faults.cut_off.iter().flat_map(|id| links_of(self.world(), *id)).collect();
        for link in links {
            if !self.world().network.cut.contains_key(&link) {
                self.execute(&link_line("cut", link), None);
            }
        }
    }

    /// Its links to other machines that are cut off stay cut.
    pub(super) fn reconnect(&mut self, id: Endpoint) {
        self.faults.cut_off.retain(|other| *other != id);
        for link in links_of(self.world(), id) {
            if !self.faults.cut_off.iter().any(|other| is_link_of(self.world(), *other, link)) {
                self.execute(&link_line("heal", link), None);
            }
        }
        self.note_faults();
    }

    /// Returns false, and does nothing, if the engine would refuse the line. `typed_key` replaces the key of a record.
    pub(super) fn execute(&mut self, line: &str, typed_key: Option<&str>) -> bool {
        let parsed = self.cluster.script().parse_insertion(self.world().names(), line);
        let mut commands: Vec<Command> = parsed.script.commands().cloned().collect();
        for command in &mut commands {
            if let (Some(typed), Command::Send { key, .. }) = (typed_key, command) {
                *key = Some(typed.to_owned());
            }
        }
        if !parsed.problems.is_empty() || try_first_step(self.world(), &commands).is_err() {
            return false;
        }
        let mut head = self.cluster.edit();
        let now = head.run.now();
        head.run.insert(head.script, &commands);
        play(&mut head, now, &mut self.stretch, &mut self.window);
        self.catch_up();
        true
    }

    pub(super) fn sample(&mut self) {
        let figures = self.figures().into_iter().map(|(number, _)| number).collect();
        let beliefs = if self.toy.readout.chart == Some(ChartKind::Beliefs) { self.beliefs() } else { Vec::new() };
        let sample = Sample { at: self.now(), figures, beliefs };
        remember(&mut self.samples, sample);
    }

    fn beliefs(&self) -> Vec<(Endpoint, Option<BrokerId>)> {
        let (view, writer) = (self.partition(), Endpoint::from(self.writer));
        let active = self.world().active_controller().map(|it| it.id.into());
        let controller = active.map(|id| (id, metadata(view).and_then(|it| it.partition.leader)));
        let running = view.brokers().filter(|it| !matches!(it.node.process, Process::Down { .. }));
        let brokers = running.map(|it| (it.id.into(), it.known.partition.leader));
        let is_up = !is_down(self.world(), writer);
        let client = is_up.then(|| (writer, self.world().leader_known_to(writer, view.id)));
        controller.into_iter().chain(brokers).chain(client).collect()
    }
}

fn sight(cluster: &LiveCluster, window: &Window) -> Sight {
    Sight::live(cluster.world().clone(), cluster.now(), cluster.summarizer().clone(), Arc::clone(window.all()))
}

fn play(head: &mut Playhead<'_>, to: Tick, stretch: &mut Stretch, window: &mut Window) {
    head.play_observing(to, &mut |event| {
        stretch.events.push(Arc::clone(event));
        window.push(event);
    });
}

pub(super) fn remember<T>(history: &mut VecDeque<T>, item: T) {
    history.push_back(item);
    if history.len() > HISTORY {
        history.pop_front();
    }
}
