//! A live cluster, and its terminals once something has been typed into one.

use kafka_lab_model::ids::Tick;
use kafka_lab_model::seam::SharedRules;
use kafka_lab_picture::cluster::ClusterFrame;
use kafka_lab_play::live::LiveCluster;
use kafka_lab_shell::Policy;
use kafka_lab_shell::player::{Action, Journal, Player};
use kafka_lab_sim::command::Script;

/// A [`Player`] behind a vtable, which keeps the shell out of the sandbox's download.
pub(super) trait Terminals: Send + Sync {
    fn player(&self) -> &Player;
    fn document(&self) -> String;
    fn restrict(&mut self, policy: Policy);
    fn add_consoles(&self, frame: &mut ClusterFrame);
    fn seek(&mut self, live: &mut LiveCluster, to: Tick);
    fn insert(&mut self, live: &mut LiveCluster, action: Action);
    fn revert_to(&mut self, live: &mut LiveCluster, document: &str) -> Option<()>;
    fn fork(&self, clone: &mut LiveCluster) -> Box<dyn Terminals>;
}

/// Opens a document that has a journal. It comes with the shell's code.
pub(super) type OpenJournal = fn(&str, Option<SharedRules>) -> Option<Simulation>;

pub(super) struct Simulation {
    pub live: LiveCluster,
    pub terminals: Option<Box<dyn Terminals>>,
}

impl Simulation {
    pub(super) fn new(script: &Script, rules: Option<SharedRules>) -> Self {
        Simulation { live: LiveCluster::start(script, rules), terminals: None }
    }

    /// The inverse of [`Simulation::document`], at time 0.
    pub(super) fn open(document: &str, rules: Option<SharedRules>, shell: Option<OpenJournal>) -> Option<Self> {
        if Journal::is_in(document) {
            shell?(document, rules)
        } else {
            Some(Simulation::new(&parse_saved(document)?, rules))
        }
    }

    /// The script, followed by the terminals' journal if there is one.
    pub(super) fn document(&self) -> String {
        self.terminals.as_ref().map_or_else(|| self.live.script().to_string(), |terminals| terminals.document())
    }

    pub(super) fn seek(&mut self, to: Tick) {
        match &mut self.terminals {
            Some(terminals) => terminals.seek(&mut self.live, to),
            None => self.live.seek(to),
        }
    }

    /// A copy, whose clock may be at another time.
    pub(super) fn fork(&self) -> Self {
        let mut live = self.live.clone();
        Simulation { terminals: self.terminals.as_ref().map(|terminals| terminals.fork(&mut live)), live }
    }

    /// Goes back to the document before a change. The clock ends up at or before that change.
    pub(super) fn revert_to(&mut self, document: &str, changed_at: Tick) -> Option<()> {
        if Journal::is_in(document) {
            return self.terminals.as_mut()?.revert_to(&mut self.live, document);
        }
        let script = parse_saved(document)?;
        let typed_at = self.terminals.take().and_then(|terminals| terminals.player().journal().first_time());
        self.live.revert_to(script, typed_at.unwrap_or(changed_at).min(changed_at));
        Some(())
    }
}

fn parse_saved(text: &str) -> Option<Script> {
    let parsed = Script::parse_saved(text);
    parsed.problems.is_empty().then_some(parsed.script)
}
