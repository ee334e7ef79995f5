//! Runs of a world with a design's settings, and what is read off them.

use std::sync::Arc;

use super::Finding;
use crate::command::{Command, Script};
use crate::design::model::Design;
use crate::event::{ConsumerEvent, EventKind, ProducerEvent};
use crate::features::ShareEvent;
use crate::goal::{Quantity, Sight};
use crate::ids::{ConsumerIndex, ProducerIndex, RecordId};
use crate::timeline::Run;
use crate::words::count;

pub(super) const C1: ConsumerIndex = ConsumerIndex(1);
/// A consumer that gets everything as soon as it can.
pub(super) const READER: &str = "consumer c1 auto.offset.reset=earliest";
pub(super) const SHARE_GROUP: &str = "share-group g1 share.auto.offset.reset=earliest";

/// One attempt to break a promise.
pub(super) struct Trial {
    /// What is said if it succeeds, with the script to play.
    pub finding: Finding,
    pub breaks: fn(&Played) -> bool,
}

/// A run, at its end.
pub(super) struct Played(Arc<Run>);

impl Played {
    /// None if a world can't carry all of it out.
    pub(super) fn of(script: &str) -> Option<Played> {
        let parsed = Script::parse(script);
        let played = Played(Arc::new(Run::play(&parsed.script)));
        let is_refused = played.has(|kind| matches!(kind, EventKind::Refused(_)));
        (parsed.problems.is_empty() && !played.0.is_cut() && !is_refused).then_some(played)
    }

    pub(super) fn has(&self, is_it: fn(&EventKind) -> bool) -> bool {
        self.0.events().iter().any(|event| is_it(&event.kind))
    }

    pub(super) fn number(&self, quantity: &Quantity) -> i64 {
        quantity.read(&Sight::new(&self.0, self.0.len())).unwrap_or(0)
    }

    /// Whether a record was sent that no consumer got.
    pub(super) fn misses_one(&self) -> bool {
        let sent = self
            .0
            .events()
            .iter()
            .filter(|event| matches!(event.kind, EventKind::Producer(_, ProducerEvent::RecordAccumulated { .. })));
        self.read().len() < sent.count()
    }

    /// The records that consumers got, in that order.
    pub(super) fn read(&self) -> Vec<RecordId> {
        let polls = self.0.events().iter().map(|event| match &event.kind {
            EventKind::Consumer(_, ConsumerEvent::RecordsRead { records, .. }) => {
                records.iter().map(|(_, record)| *record).collect()
            }
            EventKind::Share(_, ShareEvent::Polled { records, .. }) => records.iter().map(|it| it.record).collect(),
            _ => Vec::new(),
        });
        polls.flatten().collect()
    }
}

/// Plays them all. The verdict is that of the shortest run that breaks the promise; `held` is said if none does.
pub(super) fn judge(trials: Vec<Trial>, held: &str) -> Finding {
    let (runs, mut states) = (trials.len(), 0);
    let (mut broken, last) = (Vec::new(), trials.last().map(|it| Box::new(it.finding.verdict.clone())));
    for Trial { finding, breaks } in trials {
        let Some(played) = finding.verdict.script.as_deref().and_then(Played::of) else {
            return Finding::unknown("The lab can't play a run with these settings.");
        };
        let events = played.0.len();
        states += events;
        if breaks(&played) {
            broken.push((events, finding));
        }
    }
    let (runs, states) = (count(runs, "run"), count(states, "state"));
    let Some((_, mut finding)) = broken.iter().min_by_key(|(events, _)| *events).cloned() else {
        let mut kept = Finding::kept(format!("{held} Checked with {runs} ({states}), not a full search."));
        kept.survived = last;
        return kept;
    };
    broken.iter().for_each(|(_, other)| finding.absorb(other));
    finding
}

/// The line that adds the design's producer.
pub(super) fn producer(design: &Design, number: u8) -> Command {
    Command::producer(ProducerIndex(number), design.producer.settings())
}

/// A producer for a run that is about something else. A stage shows its `acks`, so that is the design's.
pub(super) fn writer(design: &Design) -> String {
    format!("producer p1 acks={}", design.producer.acks)
}

/// The lines that let so much time pass. One `wait` is 30 days at most.
pub(super) fn wait(ms: u64) -> String {
    const MOST_MS: u64 = 2_592_000_000;
    let waits = (0..ms / MOST_MS).map(|_| MOST_MS).chain([ms % MOST_MS]);
    waits.map(|ms| format!("wait {ms}")).collect::<Vec<_>>().join("\n")
}

/// A script of these lines.
macro_rules! script {
    ($($line:literal),+ $(,)?) => {
        [$(format!($line)),+].map(|line| line + "\n").concat()
    };
}
pub(super) use script;
