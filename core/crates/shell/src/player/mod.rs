//! Terminals on a cluster that can be rewound.
//!
//! A running tool is a future, which no checkpoint can copy. So the shell only moves forwards, and leaves its requests
//! in the cluster's script and its output on timed screens. Rewinding reads those. A change to the past starts a new
//! shell from the last time that nothing was running, and plays the [`Journal`] from there.

mod consoles;
mod journal;
mod row;
mod screen;
mod tab;
mod timeline;

pub use crate::shell::TABS_MAX;
pub use consoles::tab_of;
pub use journal::{Action, Journal};
pub use row::{Row, RowKind};
pub use screen::{ROW_BYTES_MAX, ROWS_MAX, Screen};

use crate::complete::describe_options;
use crate::policy::Policy;
use crate::shell::{Shell, Snapshot};
use crate::terminal::Status;
use crate::tools;
use consoles::Consoles;
use journal::Entry;
use kafka_lab_model::ids::Tick;
use kafka_lab_model::seam::SharedRules;
use kafka_lab_picture::cluster::ClusterFrame;
use kafka_lab_play::live::{LiveCluster, Playhead};
use kafka_lab_sim::command::{Command, Line, Script};
use std::rc::Rc;
use tab::Tab;

const CHECKPOINTS_MAX: usize = 32;

/// Plays a journal on one [`LiveCluster`], which every call must be given, and which nothing else may advance.
#[derive(Debug)]
pub struct Player {
    journal: Journal,
    /// The number of entries that have been played.
    played: usize,
    /// The shell's time. The cluster and its checkpoints are never ahead of it.
    frontier: Tick,
    idle_since: Option<Tick>,
    shell: Shell,
    tabs: Vec<Tab>,
    consoles: Consoles,
    /// Oldest first. The one before the first entry is always kept.
    checkpoints: Vec<Rc<Checkpoint>>,
}

/// The state during an idle period, from `since` to the entry that ended it.
#[derive(Debug)]
struct Checkpoint {
    since: Tick,
    until: Tick,
    played: usize,
    shell: Snapshot,
    screens: Vec<usize>,
    consoles: [usize; 2],
    /// The script's line in progress, and the lines from there on.
    line: usize,
    rest: Vec<Line>,
}

impl Player {
    /// Starts with an empty journal.
    pub fn attach(live: &mut LiveCluster) -> Self {
        let script = live.script().to_string().trim_end().to_owned();
        Player::new(Journal { script, entries: Vec::new() }, live)
    }

    /// Opens a printed journal at time 0.
    #[must_use]
    pub fn open(document: &str, rules: Option<SharedRules>) -> Option<(Self, LiveCluster)> {
        let journal = Journal::parse(document)?;
        let parsed = Some(Script::parse_saved(&journal.script)).filter(|parsed| parsed.problems.is_empty())?;
        let mut live = LiveCluster::start(&parsed.script, rules);
        Some((Player::new(journal, &mut live), live))
    }

    fn new(journal: Journal, live: &mut LiveCluster) -> Self {
        let mut player = Player {
            journal,
            played: 0,
            frontier: live.now(),
            idle_since: Some(Tick::ZERO),
            shell: Shell::restore(Snapshot::default()),
            tabs: (0..TABS_MAX).map(Tab::new).collect(),
            consoles: Consoles::default(),
            checkpoints: Vec::new(),
        };
        player.play_due(live);
        player
    }

    /// Applies to whatever is played from now on.
    pub fn restrict(&mut self, policy: Policy) {
        self.shell.host.policy.replace(Some(policy));
    }

    fn restore_shell(&self, snapshot: Snapshot) -> Shell {
        let shell = Shell::restore(snapshot);
        shell.host.policy.replace(self.shell.host.policy.borrow().clone());
        shell
    }

    /// A player for a clone of the cluster, whose clock may move.
    pub fn fork(&self, clone: &mut LiveCluster) -> Self {
        let mut fork = Player {
            journal: self.journal.clone(),
            shell: self.restore_shell(self.shell.snapshot()),
            tabs: self.tabs.clone(),
            consoles: self.consoles.clone(),
            checkpoints: self.checkpoints.clone(),
            ..*self
        };
        if self.idle_since.is_none() {
            fork.roll_back(clone, self.played, self.frontier);
            fork.play_due(clone);
        }
        fork
    }

    #[must_use]
    pub fn journal(&self) -> &Journal {
        &self.journal
    }

    /// # Panics
    /// Unless `tab` is below [`TABS_MAX`].
    #[must_use]
    pub fn screen(&self, tab: u8) -> &Screen {
        &self.tabs[usize::from(tab)].screen
    }

    pub fn add_consoles(&self, frame: &mut ClusterFrame) {
        self.consoles.add_to(frame);
    }

    pub fn seek(&mut self, live: &mut LiveCluster, to: Tick) {
        live.seek_with(to, &mut |head, to| self.advance(head, to));
    }

    /// Adds an action at the cluster's time. The clock ends up at or before that time.
    ///
    /// A script's `wait` lines schedule the lines that follow them.
    pub fn insert(&mut self, live: &mut LiveCluster, action: Action) {
        let (now, entries) = (live.now(), &mut self.journal.entries);
        let index = entries.partition_point(|entry| entry.at <= now);
        let mut add = |at, action| entries.insert(entries.partition_point(|it| it.at <= at), Entry { at, action });
        if let Action::Script(script) = &action {
            let (mut at, lines) = (now, script.lines().collect::<Vec<_>>());
            for step in lines.chunk_by(|a, b| !a.starts_with("wait ") && !b.starts_with("wait ")) {
                if step[0].starts_with("wait ") {
                    at = at.plus_ms(Script::parse(step[0]).script.duration_ms());
                } else {
                    add(at, Action::Script(step.join("\n")));
                }
            }
        } else {
            add(now, action);
        }
        self.resume(live, index, now);
    }

    /// Goes back to an earlier version of the journal. The clock ends up at or before the first difference.
    pub fn revert_to(&mut self, live: &mut LiveCluster, journal: Journal) {
        let old = std::mem::replace(&mut self.journal, journal).entries;
        let index = old.iter().zip(&self.journal.entries).take_while(|(old, new)| old == new).count();
        if let Some(at) = old.get(index).into_iter().chain(self.journal.entries.get(index)).map(|it| it.at).min() {
            self.resume(live, index, at);
        }
    }

    /// The journal has changed, starting at this entry and time.
    fn resume(&mut self, live: &mut LiveCluster, index: usize, at: Tick) {
        if index < self.played || at < self.idle_since.unwrap_or(self.frontier) {
            self.roll_back(live, index, at);
        }
        self.frontier = self.frontier.min(at);
        self.play_due(live);
    }

    fn roll_back(&mut self, live: &mut LiveCluster, index: usize, at: Tick) {
        self.checkpoints.retain(|it| it.played <= index && it.since <= at);
        let Some(checkpoint) = self.checkpoints.pop() else { return };
        (self.played, self.idle_since) = (checkpoint.played, Some(checkpoint.since));
        self.frontier = checkpoint.until.min(at);
        self.shell = self.restore_shell(checkpoint.shell.clone());
        self.tabs.iter_mut().zip(&checkpoint.screens).for_each(|(tab, len)| tab.roll_back(*len));
        self.consoles.truncate(checkpoint.consoles);
        let lines = [&live.script().lines[..checkpoint.line], &checkpoint.rest].concat();
        live.revert_to(Script { seed: live.script().seed, lines }, self.frontier);
    }

    fn play_due(&mut self, live: &mut LiveCluster) {
        if live.now() == self.frontier {
            self.advance(&mut live.edit(), self.frontier);
        }
    }

    fn advance(&mut self, head: &mut Playhead<'_>, to: Tick) {
        head.play_to(to.min(self.frontier));
        while head.run.now() == self.frontier && !head.run.is_cut() {
            let next = self.journal.entries.get(self.played).filter(|entry| entry.at <= to).cloned();
            let until = next.as_ref().map_or(to, |entry| entry.at);
            if self.idle_since.is_none() {
                self.with_run(head, |player| {
                    while player.idle_since.is_none() && player.shell.now() < until && player.shell.step(until) {
                        player.pump();
                    }
                });
            }
            head.play_to(until);
            self.frontier = head.run.now();
            let Some(entry) = next else { return };
            self.save_checkpoint(head);
            self.played += 1;
            self.with_run(head, |player| player.perform(&entry.action));
        }
    }

    fn with_run(&mut self, head: &mut Playhead<'_>, work: impl FnOnce(&mut Self)) {
        self.shell.host.gateway.borrow_mut().borrow_run(head.run, head.script);
        work(self);
        let events = self.shell.host.gateway.borrow_mut().return_run(head.run, head.script);
        events.iter().for_each(|event| head.observe(event));
    }

    fn perform(&mut self, action: &Action) {
        let shell = &mut self.shell;
        match action {
            Action::Script(lines) => {
                // Only the journal's times move the clock. A line can be refused after a change before it.
                let parsed = shell.gateway().parse(lines);
                if parsed.script.commands().find_map(Command::wait_ms).is_none() {
                    _ = shell.host.gateway.borrow_mut().execute(lines);
                    shell.poll();
                }
            }
            Action::Input(tab, input) => self.tabs[usize::from(*tab)].send(shell, input),
            Action::Echo(tab, line) => self.tabs[usize::from(*tab)].screen.echo(shell.now(), Status::Prompt, line),
            Action::Close(tab) => self.tabs[usize::from(*tab)].close(shell),
        }
        self.pump();
    }

    fn pump(&mut self) {
        // One tab's command can end another's, for example by crashing its broker.
        loop {
            let updates = |tabs: &[Tab]| tabs.iter().map(|tab| tab.screen.len()).sum::<usize>();
            let before = updates(&self.tabs);
            self.tabs.iter_mut().for_each(|tab| tab.pump(&mut self.shell));
            if updates(&self.tabs) == before {
                break;
            }
        }
        self.consoles.sample(&self.shell);
        self.idle_since = self.shell.is_idle().then(|| self.shell.now());
    }

    fn save_checkpoint(&mut self, head: &Playhead<'_>) {
        let Some(since) = self.idle_since else { return };
        if self.checkpoints.len() == CHECKPOINTS_MAX {
            self.checkpoints.remove(1);
        }
        self.checkpoints.push(Rc::new(Checkpoint {
            since,
            until: self.frontier,
            played: self.played,
            shell: self.shell.snapshot(),
            screens: self.tabs.iter().map(|tab| tab.screen.len()).collect(),
            consoles: self.consoles.lengths(),
            line: head.run.line(),
            rest: head.script.lines[head.run.line()..].to_vec(),
        }));
    }
}

/// The words that could replace the last word of a line, each with a description if it has one.
#[must_use]
pub fn complete(player: Option<&Player>, live: &LiveCluster, line: &str) -> Vec<(String, String)> {
    let shell = Shell::restore(player.map(|player| player.shell.snapshot()).unwrap_or_default());
    shell.host.gateway.borrow_mut().borrow_run(&mut live.run().clone(), &mut live.script().clone());
    let options = describe_options(&shell.host, line);
    let tool = line.split_whitespace().rev().find_map(tools::find);
    let describe = |word: String| {
        let help = match word.strip_prefix("--") {
            Some(name) => tool.and_then(|tool| tool.flag(name)).map(|flag| flag.help),
            None if let Some(name) = word.strip_suffix('=') => options.iter().find(|it| it.0 == name).map(|it| &*it.1),
            None => tools::find(&word).map(|tool| tool.summary),
        };
        (word, help.unwrap_or_default().to_owned())
    };
    shell.complete(line).into_iter().map(describe).collect()
}
