//! An action that leaves a story: it drops the story's later actions, and plays until things settle.

use std::mem::discriminant;
use std::sync::Arc;

use kafka_lab_sim::application::{HandlerEvent, Outcome};

use super::{Action, can_tell, words};
use crate::command::{Command, Schedule};
use crate::event::{ConsumerEvent, Event, EventKind};
use crate::frame::Terms;
use crate::ids::Tick;
use crate::scenario::{Line, Scenario};
use crate::summary::Summarizer;
use crate::timeline::{Moment, Run};
use crate::words::{sentence_case, story_in};
use crate::world::World;

/// Long enough for a broker's session to expire, and for the cleaner to wake up and finish.
pub(super) const SETTLE_LIMIT_MS: u32 = 20_000;
/// Steady traffic never settles, so it plays for this long after the last other effect.
const TRAFFIC_MS: i64 = 2_000;
const EFFECTS_MAX: usize = 2;

#[derive(Clone, Debug)]
pub struct Experiment {
    /// The story up to `forked_at`, then the action and a wait.
    pub scenario: Scenario,
    pub forked_at: Moment,
    action: Action,
}

pub(super) fn has_traffic(world: &World) -> bool {
    world.producers.values().any(|producer| !producer.ended && producer.traffic().is_some())
}

impl Experiment {
    #[must_use]
    pub fn plan(run: &Run, moment: Moment, action: &Action) -> Self {
        let (mut scenario, forked_at) = run.scenario_to(moment);
        scenario.lines.extend(action.statements.iter().cloned().map(Line::unnumbered));
        // Nobody delivers the story's messages any more.
        if run.world_at(forked_at).schedule == Schedule::ByHand {
            scenario.lines.push(Line::unnumbered(Command::Schedule(Schedule::Automatic)));
        }
        if !matches!(action.command(), Some(Command::Wait { .. })) {
            let mut trial = scenario.clone();
            trial.lines.push(Line::unnumbered(Command::Wait { ms: SETTLE_LIMIT_MS }));
            scenario.lines.push(Line::unnumbered(Command::Wait { ms: time_to_settle(&run.resume(&trial)) }));
        }
        Experiment { scenario, forked_at, action: action.clone() }
    }

    /// What happened in the scenario's run, as far as these terms can say it.
    #[must_use]
    pub fn caption(&self, run: &Run, terms: Terms) -> String {
        let events = run.events().get(self.forked_at..).unwrap_or_default();
        let (is_busy, harm) = (has_traffic(run.end()), self.harm(run));
        let mut effects: Vec<_> = events.iter().filter(|event| importance(event, is_busy) > Some(0)).collect();
        let is_quiet = effects.iter().all(|event| matches!(event.kind, EventKind::MetadataAppended { .. }));
        // An acknowledgement implies the write and its copies.
        let is_acknowledged = effects.iter().any(|event| matches!(event.kind, EventKind::Acknowledged { .. }));
        let is_implied =
            |kind: &EventKind| matches!(kind, EventKind::BatchAppended { .. } | EventKind::BatchCopied { .. });
        effects.retain(|event| can_tell(event, terms) && !(is_acknowledged && is_implied(&event.kind)));
        effects.sort_by_key(|event| std::cmp::Reverse((importance(event, is_busy), event.id)));
        effects.dedup_by_key(|event| discriminant(&event.kind));
        effects.truncate(EFFECTS_MAX - usize::from(harm.is_some()));
        effects.sort_by_key(|event| event.id);
        let mut sentences = Vec::from_iter(effects.into_iter().map(|event| tell(run, event, terms)).chain(harm));
        if sentences.is_empty() && is_quiet {
            sentences.push(self.without_effect(run.end()).to_owned());
        }
        // The cause is only named if its effects leave room.
        let cause = self.cause(run, terms);
        if sentences.len() < EFFECTS_MAX && !sentences.contains(&cause) {
            sentences.insert(0, cause);
        }
        run.end().names().resolve(sentences.join(" "))
    }

    fn without_effect(&self, world: &World) -> &'static str {
        let partitions = world.partitions_of_users();
        let offline = partitions.iter().filter(|id| world.leader_of(**id).is_none()).count();
        match self.action.command() {
            _ if offline > 0 && offline == partitions.len() => "For now, nothing can be written or read.",
            _ if offline > 0 => "For now, only some partitions can be written or read.",
            Some(Command::Poll { .. }) => "It gets nothing yet, so its poll stays open.",
            _ if has_traffic(world) => "Records are still being sent.",
            _ => "No record is affected so far.",
        }
    }

    /// The action in a sentence: its first event's, unless that only tells a part of it.
    fn cause(&self, run: &Run, terms: Terms) -> String {
        let owner = sentence_case(self.action.owner.clone());
        let is = |label| self.action.label.eq_ignore_ascii_case(label);
        let verb = match self.action.command() {
            Some(Command::Wait { .. }) => "passes",
            Some(Command::Send { value: None, .. }) => "sends a null value",
            Some(Command::Send { .. } | Command::SendMany { count: 1, .. }) => "sends a record",
            Some(Command::Poll { .. }) => "polls",
            Some(Command::Commit { .. }) => "asks to commit",
            _ if is(words::CUT_OFF) => "is cut off from everyone",
            _ if is(words::CUT_FROM_CLUSTER) => "can only reach clients",
            _ if is(words::CONNECT) => "is reconnected",
            _ if is(words::CUT_BOTH) || is(words::CUT.0) => "is cut",
            _ if is(words::HEAL) => "is restored",
            Some(Command::Heal { both_ways: true, .. }) => "is restored",
            Some(Command::Crash { .. }) if self.action.statements.len() > 1 => "restarts with its new setting",
            _ => {
                let mut first = run.events().iter().skip(self.forked_at).take(2);
                let first = first.find(|event| !event.kind.is_bookkeeping() && can_tell(event, terms));
                let quoted = || format!("You chose \u{201c}{}\u{201d} for {}.", self.action.label, self.action.owner);
                return first.map_or_else(quoted, |event| tell(run, event, terms));
            }
        };
        format!("{owner} {verb}.")
    }

    /// What no single event says: records that are gone, or stuck.
    fn harm(&self, run: &Run) -> Option<String> {
        let mut summarizer = Summarizer::default();
        let [before, after] = [self.forked_at, run.len()].map(|moment| summarizer.seek(run, moment).counts);
        let are = |count: usize| if count == 1 { "1 record is".to_owned() } else { format!("{count} records are") };
        // Steady traffic always has a few on their way.
        let in_flight = if has_traffic(run.end()) { before.pending + 2 } else { 0 };
        match after.lost.saturating_sub(before.lost) {
            0 => (after.pending > in_flight)
                .then(|| format!("{} still waiting for a broker's reply.", are(after.pending))),
            lost => Some(format!("{} lost.", are(lost))),
        }
    }
}

fn tell(run: &Run, event: &Event, terms: Terms) -> String {
    story_in(run, event).keep_to(terms).first().to_string()
}

/// The time until the last effect of a run's final wait.
fn time_to_settle(trial: &Run) -> u32 {
    let from = trial.executed().last().map_or(0, |wait| wait.from);
    let (world, events) = (trial.end(), &trial.events()[from..]);
    let (start, is_busy) = (events.first().map_or(world.tick, |event| event.tick), has_traffic(world));
    let end_of = |event: &Arc<Event>| match event.kind {
        EventKind::RecordsRead { busy_until, .. } => busy_until.max(event.tick),
        _ => event.tick,
    };
    let last: Option<Tick> = events.iter().filter(|event| importance(event, is_busy).is_some()).map(end_of).max();
    let round_trip_ms = 2 * i64::from(world.network.latency_ms) + 5;
    let ms = last.map_or(0, |last| last.0 - start.0) + if is_busy { TRAFFIC_MS } else { round_trip_ms };
    u32::try_from(ms).unwrap_or(0).min(SETTLE_LIMIT_MS)
}

/// How much an event matters as an effect. One of 0 changes the picture, but isn't worth a sentence.
fn importance(event: &Event, has_traffic: bool) -> Option<u8> {
    if event.partition.is_some_and(|id| id.topic.is_internal()) {
        return None;
    }
    Some(match &event.kind {
        EventKind::Refused(_) => 19,
        EventKind::LogTruncated { from, to, .. } if from != to => 18,
        EventKind::SendFailed { .. } => 17,
        EventKind::LogCleaned { .. } => 16,
        EventKind::SegmentsDeleted { .. } | EventKind::LogStartMoved { .. } => 15,
        EventKind::BecameLeader { .. } => 14,
        EventKind::ControllerActivated { .. } => 13,
        EventKind::IsrCommitted { .. } => 12,
        EventKind::CommitRefused { .. } | EventKind::ConsumerStopped { .. } | EventKind::DuplicateFound { .. } => 11,
        EventKind::PositionReset { .. } => 10,
        EventKind::Consumer(_, ConsumerEvent::Handler(event)) if !has_traffic => match **event {
            HandlerEvent::Processed { outcome: Outcome::Counted { .. } | Outcome::Late { .. }, .. }
            | HandlerEvent::RestoreFinished { .. } => 11,
            HandlerEvent::ResultSent { .. } => 1,
            _ => return None,
        },
        EventKind::PartitionAssigned { .. } => 9,
        EventKind::MetadataAppended { .. } => 2,
        EventKind::MetadataReplayed { .. } | EventKind::Stopped { .. } | EventKind::PartitionRevoked { .. } => 0,
        _ if has_traffic => return None,
        EventKind::Acknowledged { .. } => 8,
        EventKind::RecordsRead { records, .. } if !records.is_empty() => 7,
        EventKind::BatchAppended { .. } => 5,
        EventKind::BatchCopied { .. } => 4,
        EventKind::HighWatermarkAdvanced { .. } => 3,
        EventKind::CommitConfirmed { .. } => 1,
        EventKind::HighWatermarkLearned { .. } => 0,
        kind if kind.feature().is_some() && !kind.is_bookkeeping() => 6,
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Does one command at `mark here`, and returns the run and its caption.
    fn try_out(story: &str, line: &str) -> (Run, String) {
        let script = format!("cluster brokers=2 controllers=1\nproducer p1 acks=1\n{}", story.replace("; ", "\n"));
        let story = Scenario::parse(&script).scenario.play();
        let statements = Scenario::parse(line).scenario.statements().cloned().collect();
        let action = Action { statements, ..Action::on("it", "do", Vec::new()) };
        let experiment = Experiment::plan(&story, story.moment_of_mark("here").unwrap(), &action);
        let run = experiment.scenario.play();
        let caption = experiment.caption(&run, Terms::ALL);
        (run, caption)
    }

    #[test]
    fn it_drops_the_storys_later_actions_and_keeps_its_traffic() {
        let (run, _) = try_out("traffic p1 rate=5; mark here; crash 1; wait 1s", "sync 2");
        assert!(run.end().default_partition().leader().is_some_and(|(leader, _)| leader.log.log_end().0 >= 9));
        assert!(!run.scenario().to_string().contains("crash"));
    }

    #[test]
    fn it_plays_until_the_failover_and_reports_the_loss() {
        let (run, caption) = try_out("cut 1-2; send p1; wait 100; mark here", "crash 1");
        assert_eq!(caption, "Broker 2 is now the leader. Its epoch, 1, begins at offset 0. 1 record is lost.");
        assert!((9_000..12_000).contains(&run.end().tick.0), "{}", run.end().tick);
    }

    #[test]
    fn it_says_when_nothing_comes_of_it() {
        let (_, caption) = try_out("wait 100; mark here", "slow-disk 2 ms=400");
        assert_eq!(caption, "Broker 2 has a slow disk. No record is affected so far.");
    }
}
