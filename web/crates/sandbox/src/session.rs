//! A live cluster with its undo history. Nothing here depends on the browser.

use kafka_lab_analysis::refusal::try_first_step;
use kafka_lab_model::ids::Tick;
use kafka_lab_model::seam::SharedRules;
use kafka_lab_picture::cluster::{ClusterFrame, Target};
use kafka_lab_play::actions::menu::{Menu, parse_lines, possible_menu};
use kafka_lab_play::live::LiveCluster;
use kafka_lab_shell::Status;
use kafka_lab_shell::player::{Action, Player};
use kafka_lab_sim::command::{Command, Script};
use kafka_lab_sim::event::Refusal;

use super::simulation::{OpenJournal, Simulation, Terminals};

pub(super) struct Session {
    pub simulation: Simulation,
    /// The latest time that the clock has shown.
    horizon: Tick,
    changes: Vec<Change>,
}

struct Change {
    at: Tick,
    /// As text, so that saving doesn't print every version again.
    before: String,
}

impl Session {
    /// Starts a script at time 0.
    pub(super) fn new(script: &Script, rules: Option<SharedRules>) -> Self {
        Session { simulation: Simulation::new(script, rules), horizon: Tick::ZERO, changes: Vec::new() }
    }

    /// Plays a starting point to its end.
    pub(super) fn start(text: &str, rules: Option<SharedRules>) -> Self {
        let script = Script::parse(text).script;
        let mut session = Session::new(&script, rules);
        session.seek(Tick(script.duration_ms()));
        session
    }

    pub(super) fn live(&self) -> &LiveCluster {
        &self.simulation.live
    }

    pub(super) fn player(&self) -> Option<&Player> {
        self.simulation.terminals.as_ref().map(|terminals| terminals.player())
    }

    pub(super) fn status(&self, tab: u8) -> Status {
        self.player().map_or(Status::Prompt, |player| player.screen(tab).status(self.live().now()))
    }

    pub(super) fn document(&self) -> String {
        self.simulation.document()
    }

    /// Given an `earlier` frame, it only updates the moving records.
    pub(super) fn frame(&self) -> ClusterFrame {
        let mut frame = self.live().frame();
        if let Some(terminals) = &self.simulation.terminals {
            terminals.add_consoles(&mut frame);
        }
        frame
    }

    /// The document before each change with that change's time, and then the current one with the horizon.
    pub(super) fn versions(&self) -> Vec<(usize, String)> {
        let earlier = self.changes.iter().map(|change| (change.at.0 as usize, change.before.clone()));
        earlier.chain([(self.horizon.0 as usize, self.document())]).collect()
    }

    /// The inverse of [`Session::versions`], at time 0.
    pub(super) fn restore(
        versions: &[(usize, String)],
        rules: Option<SharedRules>,
        shell: Option<OpenJournal>,
    ) -> Option<Self> {
        let ((horizon_ms, document), earlier) = versions.split_last()?;
        let simulation = Simulation::open(document, rules, shell)?;
        let changes = earlier.iter().cloned().map(|(ms, before)| Change { at: Tick(ms as i64), before });
        Some(Session { simulation, horizon: Tick(*horizon_ms as i64), changes: changes.collect() })
    }

    /// Whether one of Kafka's tools has connected by now. A script can't express that.
    pub(super) fn has_used_tools(&self) -> bool {
        self.live().script().commands().take(self.live().run().line()).any(|it| matches!(it, Command::External(_)))
    }

    pub(super) fn horizon(&self) -> Tick {
        self.horizon
    }

    pub(super) fn change_times(&self) -> impl Iterator<Item = Tick> {
        self.changes.iter().map(|change| change.at)
    }

    /// Whether the reader has changed the cluster, or used a terminal.
    pub(super) fn has_work(&self) -> bool {
        !self.changes.is_empty() || self.player().is_some_and(|player| player.journal().actions().next().is_some())
    }

    /// A copy that only has the first `count` changes. Its clock may be at any time.
    pub(super) fn fork_with_changes(&self, count: usize) -> Option<Simulation> {
        let mut copy = self.simulation.fork();
        if let Some(next) = self.changes.get(count) {
            copy.revert_to(&next.before, next.at)?;
        }
        Some(copy)
    }

    pub(super) fn jump_towards(&mut self, to: Tick) {
        self.simulation.live.jump_towards(to);
    }

    pub(super) fn seek(&mut self, to: Tick) {
        self.simulation.seek(to);
        self.extend_horizon(self.live().now());
    }

    pub(super) fn extend_horizon(&mut self, to: Tick) {
        self.horizon = self.horizon.max(to);
    }

    pub(super) fn menu(&self, target: Target) -> Menu {
        possible_menu(self.live().script(), self.live().world(), target)
    }

    pub(super) fn parse(&self, lines: &str) -> Option<Vec<Command>> {
        parse_lines(self.live().script(), self.live().world(), lines)
    }

    /// Keeps the changes so far from being undone.
    pub(super) fn forget_changes(&mut self) {
        self.changes.clear();
    }

    /// Applies all of the commands as one change, or none of them. The clock may end up earlier.
    pub(super) fn act(&mut self, commands: &[Command]) -> Result<(), Refusal> {
        try_first_step(self.live().world(), commands)?;
        self.begin_change();
        let Simulation { live, terminals } = &mut self.simulation;
        match terminals {
            Some(terminals) => {
                let lines = print_insertion(live, commands);
                terminals.insert(live, Action::Script(lines));
            }
            None => live.execute(commands),
        }
        Ok(())
    }

    /// Does something in a terminal. Undo and Compare pass over it unless it `is_change`. The clock may end up earlier.
    pub(super) fn perform(
        &mut self,
        action: Action,
        is_change: bool,
        attach: fn(&mut LiveCluster) -> Box<dyn Terminals>,
    ) {
        if is_change {
            self.begin_change();
        }
        let Simulation { live, terminals } = &mut self.simulation;
        terminals.get_or_insert_with(|| attach(live)).insert(live, action);
    }

    /// A change at time 0, where the clock ends up.
    pub(super) fn replace_script(&mut self, script: &Script) {
        self.changes.push(Change { at: Tick::ZERO, before: self.document() });
        self.simulation.live.revert_to(script.clone(), Tick::ZERO);
    }

    fn begin_change(&mut self) {
        self.changes.push(Change { at: self.live().now(), before: self.document() });
    }

    /// Removes the last change, and returns when it was made. The clock ends up at or before that time.
    pub(super) fn undo(&mut self) -> Option<Tick> {
        let change = self.changes.pop()?;
        self.simulation.revert_to(&change.before, change.at)?;
        Some(change.at)
    }

    /// The cluster without the last change and with it, and the time of that change.
    pub(super) fn around_last_change(&self) -> Option<([Simulation; 2], Tick)> {
        let change = self.changes.last()?;
        let without = self.fork_with_changes(self.changes.len() - 1)?;
        Some(([without, self.simulation.fork()], change.at))
    }
}

/// The commands as they would be typed now. The script so far supplies the version and the names.
fn print_insertion(live: &LiveCluster, commands: &[Command]) -> String {
    let played = live.script().commands().take(live.run().line());
    let context = played.filter(|it| it.wait_ms().is_none() && !matches!(it, Command::External(_)));
    let printed = Script::of(0, context.chain(commands).cloned()).printed_lines();
    let lines = printed.into_iter().rev().zip(commands.iter().rev()).rev();
    // A name gets its id when the line is played, because a change before it may take this one.
    let lines = lines.filter(|(_, command)| !matches!(command, Command::Name { .. }));
    lines.filter_map(|(line, _)| line).collect::<Vec<_>>().join("\n")
}
