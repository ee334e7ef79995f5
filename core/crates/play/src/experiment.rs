//! An action that leaves a story: it drops the story's later actions, and plays until things settle.
//!
//! The page paints its first 100 ms before the rest is simulated.

use std::sync::Arc;

use crate::actions::{Action, Kind, can_tell, take_overs};
use crate::command::{Command, Line, Schedule};
use crate::event::{ConsumerEvent, Event, EventKind, LogEvent};
use crate::fold::FoldedRun;
use crate::frame::Terms;
use crate::ids::{BrokerId, ConsumerIndex};
use crate::narration::waits::broker_list;
use crate::outcome::{Outcome, Report, event_sentence, is_effect, untaught_term, why_nothing_came};
use crate::queries::{has_traffic, is_down, left_to_read, metadata, records_to_read};
use crate::timeline::{Moment, Run};
use crate::waits::{Wait, at_coordinator, in_partition};
use crate::words::{count, duration, endpoint_name, sentence_case};

/// Long enough for a request and its reply.
const FIRST_MS: u32 = 100;
/// The waits after that, to 20 s in all: long enough for a broker's session to expire, and for the cleaner to finish.
/// Those after the last effect are dropped again, so that no stretch is simulated twice.
const STRETCHES_MS: [u32; 8] = [400, 1_500, 2_000, 3_000, 3_000, 2_000, 4_000, 4_000];
/// Steady traffic never settles, so it plays for this long after the last other effect.
const TRAFFIC_MS: i64 = 1_500;

#[derive(Clone, Debug)]
pub struct Experiment {
    /// The story up to `forked_at`, then the action and waits.
    pub run: Arc<Run>,
    pub forked_at: Moment,
    action: Action,
}

fn wait(ms: u32) -> Line {
    Line::unnumbered(Command::Wait { ms })
}

fn has_read(event: &Event, consumer: ConsumerIndex) -> bool {
    matches!(&event.kind, EventKind::Consumer(id, ConsumerEvent::RecordsRead { records, .. })
        if *id == consumer && !records.is_empty())
}

fn has_committed(event: &Event, consumer: ConsumerIndex) -> bool {
    matches!(event.kind, EventKind::Consumer(id, ConsumerEvent::CommitConfirmed { .. }) if id == consumer)
}

impl Experiment {
    /// Plays only the action and its first moments, which is quick enough to do before painting.
    #[must_use]
    pub fn begin(story: &Run, moment: Moment, action: &Action) -> Self {
        let (mut script, forked_at) = story.script_to(moment);
        script.lines.extend(action.commands.iter().filter(|_| !action.is_wait()).cloned().map(Line::unnumbered));
        let mut run = story.resume(&script);
        // Nobody delivers the story's messages any more.
        if run.end().schedule == Schedule::ByHand {
            run.extend(Line::unnumbered(Command::Schedule(Schedule::Automatic)));
        }
        // Nor does it make its programs' calls.
        take_overs(run.end()).into_iter().for_each(|command| run.extend(Line::unnumbered(command)));
        run.extend(wait(FIRST_MS));
        Experiment { run: Arc::new(run), forked_at, action: action.clone() }
    }

    /// Plays on until the last effect. If there is none, or its commands end with their own wait, it keeps its run.
    #[must_use]
    pub fn settle(self) -> Self {
        if !self.action.is_wait() && self.action.commands.last().is_some_and(|last| last.wait_ms().is_some()) {
            return self;
        }
        let mut run = Run::clone(&self.run);
        if let Some(ms) = self.action.commands.first().and_then(Command::wait_ms).filter(|_| self.action.is_wait()) {
            run.extend(wait(ms.saturating_sub(FIRST_MS)));
        }
        let is_busy = has_traffic(run.end());
        let end_of = |event: &Arc<Event>| match event.kind {
            EventKind::Consumer(_, ConsumerEvent::RecordsRead { busy_until, .. }) => busy_until.max(event.tick),
            _ => event.tick,
        };
        let mut ends = vec![(run.end().tick, run.executed().len())];
        for ms in STRETCHES_MS.into_iter().filter(|_| self.action.kind != Kind::Wait) {
            run.extend(wait(ms));
            ends.push((run.end().tick, run.executed().len()));
        }
        // Automatic commits never stop either.
        let is_routine = |event: &Event| match event.kind {
            EventKind::Consumer(consumer, ConsumerEvent::CommitConfirmed { .. }) => {
                run.end().consumers.get(&consumer).is_some_and(|it| it.settings.auto_commit_ms.is_some())
            }
            _ => false,
        };
        let effects = run.events()[self.forked_at..].iter().filter(|it| is_effect(it, is_busy) && !is_routine(it));
        let last = effects.map(end_of).fold(ends[0].0, Ord::max).plus_ms(if is_busy { TRAFFIC_MS } else { 0 });
        let mut script = run.script();
        script.lines.truncate(ends.iter().find(|(tick, _)| last <= *tick).map_or(usize::MAX, |(_, lines)| *lines));
        if script.lines.len() == self.run.executed().len() {
            return self;
        }
        Experiment { run: Arc::new(run.resume(&script)), ..self }
    }

    /// `folded` may be of any run, and is left at the end of this one.
    pub fn outcome(&self, folded: &mut FoldedRun) -> Outcome {
        folded.follow(&self.run);
        let outcome = Outcome::since(folded, self.forked_at);
        if self.action.is_wait() || !outcome.needs_comparison() {
            return outcome;
        }
        folded.follow(&Arc::new(self.without_action()));
        let without_action = Outcome::since(folded, self.forked_at);
        folded.follow(&self.run);
        folded.seek(usize::MAX, |_| None);
        outcome.compared_with(without_action)
    }

    /// The same run, with only the action's waits.
    fn without_action(&self) -> Run {
        let (mut script, start) = (self.run.script(), self.run.script_to(self.forked_at).0.lines.len());
        let later = script.lines.split_off(start.min(script.lines.len()));
        let is_own = |line: &Line| line.command.wait_ms().is_none() && self.action.commands.contains(&line.command);
        script.lines.extend(later.into_iter().filter(|line| !is_own(line)));
        self.run.resume(&script)
    }

    #[must_use]
    pub fn report(&self, outcome: &Outcome, terms: Terms) -> Report {
        outcome.report(&self.run, terms, &self.sentence(outcome, terms))
    }

    /// What was done: its first event's sentence, unless that only tells a part of it.
    fn sentence(&self, outcome: &Outcome, terms: Terms) -> String {
        let Action { owner, label, kind, .. } = &self.action;
        let events = || self.run.events()[self.forked_at..].iter();
        let verb = match (kind, self.action.command()) {
            (Kind::Wait | Kind::WaitForTimer, _) if outcome.danger().is_some() => return String::new(),
            (Kind::Wait | Kind::WaitForTimer, _) => return self.while_waiting(),
            (Kind::CutOff, _) => "is cut off from everyone",
            (Kind::CutFromCluster, _) => "is cut off from the rest of the cluster",
            (Kind::Reconnect, _) => "is reconnected",
            (Kind::Restart, _) => "restarts with its new setting",
            (Kind::CutUplink, _) | (_, Some(Command::Cut { both_ways: true, .. })) => "is cut",
            (Kind::RestoreUplink, _) | (_, Some(Command::Heal { both_ways: true, .. })) => "is restored",
            (_, Some(Command::Send { .. } | Command::SendMany { count: 1, .. })) => "sends a record",
            (_, Some(Command::Sync { .. })) => "has written everything to disk",
            (_, Some(Command::Stop { broker })) if is_down(self.run.end(), *broker) => "has stopped",
            (_, Some(Command::Stop { .. })) => "has asked to stop, and is still waiting for permission",
            (_, Some(Command::Fence { broker })) if self.is_fenced(*broker) => "is declared dead",
            (_, Some(Command::Fence { .. })) => "was declared dead, but a heartbeat has brought it back",
            (_, Some(Command::Reassign { .. })) if let Some(sentence) = self.replicas() => return sentence,
            (_, Some(Command::Drop { message })) => {
                return format!(
                    "The message from {} to {} is lost.",
                    endpoint_name(message.from),
                    endpoint_name(message.to)
                );
            }
            (_, Some(Command::Poll { consumer })) if events().any(|event| has_read(event, *consumer)) => "polls",
            (_, Some(Command::Poll { consumer })) => {
                &format!("polls, and gets nothing new: {}", self.why_nothing_read(*consumer, terms))
            }
            (_, Some(Command::Commit { consumer })) => match events().any(|event| has_committed(event, *consumer)) {
                true => "has committed its position, and would resume there",
                false => {
                    &format!("asks to commit, and has no confirmation: {}", self.why_unconfirmed(*consumer, terms))
                }
            },
            _ => {
                let first = events().take(2).find(|event| !event.kind.is_bookkeeping() && can_tell(event, terms));
                let told = first.map(|event| event_sentence(event, &self.run, terms));
                let quoted = || format!("You chose \u{201c}{label}\u{201d} for {owner}.");
                return told.filter(|text| untaught_term(text, terms).is_none()).unwrap_or_else(quoted);
            }
        };
        sentence_case(format!("{owner} {verb}."))
    }

    fn is_fenced(&self, broker: BrokerId) -> bool {
        let registration = self.run.end().active_controller().and_then(|active| active.image.brokers.get(&broker));
        registration.is_none_or(|registration| registration.fenced)
    }

    /// How far the action's reassignment has come.
    fn replicas(&self) -> Option<String> {
        let first = self.run.events()[self.forked_at..].iter().find_map(|event| event.partition);
        let world = self.run.end();
        let view = first.map_or_else(|| world.default_partition(), |id| world.partition(id));
        let partition = &metadata(view)?.partition;
        Some(if partition.adding.is_empty() && partition.removing.is_empty() {
            format!("The partition is kept on {}.", broker_list(&partition.replicas))
        } else {
            "The change of replicas has begun, but hasn't finished.".to_owned()
        })
    }

    /// What a wait has brought, if none of it is news.
    fn while_waiting(&self) -> String {
        let events = &self.run.events()[self.forked_at..];
        let (mut written, mut read) = (0, 0);
        for event in events.iter().filter(|event| event.partition.is_none_or(|id| !id.topic.is_internal())) {
            match &event.kind {
                EventKind::Log(LogEvent::BatchAppended { batch, .. }) if !batch.batch.attributes.is_control() => {
                    written += batch.batch.records.len();
                }
                EventKind::Consumer(_, ConsumerEvent::RecordsRead { records, .. }) => read += records.len(),
                _ => {}
            }
        }
        let time = duration(self.action.commands.iter().filter_map(Command::wait_ms).map(i64::from).sum());
        match (written, read) {
            (0, 0) if !events.iter().any(|event| is_effect(event, false)) => format!("Nothing changed in {time}."),
            (0, 0) => format!("No record was written in {time}."),
            (0, _) => format!("Consumers read {} in {time}.", count(read, "record")),
            (_, 0) => format!("Producers wrote {} in {time}.", count(written, "record")),
            _ => format!("Producers wrote {} in {time}, and consumers read {read}.", count(written, "record")),
        }
    }

    fn first_wait(&self, consumer: ConsumerIndex) -> Option<Wait> {
        let world = self.run.end();
        world.places(consumer).flat_map(|(id, _)| in_partition(world.partition(id), consumer.into())).next()
    }

    fn why_nothing_read(&self, consumer: ConsumerIndex, terms: Terms) -> String {
        let world = self.run.end();
        let readable = world.places(consumer).find(|(id, place)| {
            let view = world.partition(*id);
            in_partition(view, consumer.into()).is_empty() && records_to_read(view, place.position) > 0
        });
        match self.first_wait(consumer) {
            Some(_) if let Some((id, _)) = readable => format!("this poll failed, but the next one can read {id}"),
            Some(wait) => why_nothing_came(&wait, &self.run, terms),
            None if self.run.end().places(consumer).next().is_none() => "it has no partition".to_owned(),
            None if left_to_read(self.run.end(), consumer) == 0 => "it has read all that there is".to_owned(),
            None => "its request hasn't been answered yet".to_owned(),
        }
    }

    fn why_unconfirmed(&self, consumer: ConsumerIndex, terms: Terms) -> String {
        let wait = at_coordinator(self.run.end(), consumer.into()).into_iter().next();
        match wait.or_else(|| self.first_wait(consumer)) {
            Some(wait) => why_nothing_came(&wait, &self.run, terms),
            None => "its request hasn't been answered yet".to_owned(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::command::Script;

    /// Does one command at `mark here`.
    fn try_out(story: &str, line: &str) -> (Arc<Run>, String) {
        let script =
            format!("version 1\ncluster brokers=2 controllers=1\nproducer p1 acks=1\n{}", story.replace("; ", "\n"));
        let story = Arc::new(Run::play(&Script::parse(&script).script));
        let commands = Script::parse(line).script.commands().cloned().collect();
        let action = Action { commands, ..Action::on("it", "do", Vec::new()) };
        let experiment = Experiment::begin(&story, story.moment_of_mark("here").unwrap(), &action).settle();
        let caption = experiment.report(&experiment.outcome(&mut FoldedRun::new(story)), Terms::ALL).caption;
        (experiment.run, caption)
    }

    #[test]
    fn it_drops_the_storys_later_actions_and_keeps_its_traffic() {
        let (run, _) = try_out("traffic p1 rate=5; mark here; crash 1; wait 1s", "sync 2");
        assert!(run.end().default_partition().leader().is_some_and(|(leader, _)| leader.log.log_end().0 >= 9));
        assert!(!run.script().to_string().contains("crash"));
    }

    #[test]
    fn it_plays_until_the_failover_and_reports_the_loss_with_its_setting() {
        let (run, caption) = try_out("cut 1-2; send p1; wait 100; mark here", "crash 1");
        assert!(caption.starts_with("1 acknowledged record from producer p1 is missing"), "{caption}");
        assert!(caption.ends_with("not Kafka's all. Broker 2 took over. No spare copy is left."), "{caption}");
        assert!((9_000..13_000).contains(&run.end().tick.0), "{}", run.end().tick);
    }

    #[test]
    fn commands_that_end_with_a_wait_play_no_further() {
        let (run, _) = try_out("wait 100; mark here", "crash 1\nwait 1s");
        assert_eq!(run.end().tick.0, 1_100 + i64::from(FIRST_MS));
    }

    #[test]
    fn it_says_when_nothing_comes_of_it() {
        let (_, caption) = try_out("wait 100; mark here", "slow-disk 2 ms=400");
        assert_eq!(caption, "Broker 2 has a slow disk. Records can still be written and read.");
    }
}
