//! An outcome in words: what happened, then why, in the terms that a learner has been taught.

mod effects;
mod harm;
mod outages;
mod vocabulary;

pub use harm::kafka_default;
pub use vocabulary::untaught_term;

use std::cell::Cell;

use super::effects::{is_exception, partition_of};
use super::{Change, Deadline, Effect, Outcome, Timer};
use crate::event::{BrokerEvent, ControllerEvent, Event, EventKind};
use crate::frame::{Term, Terms};
use crate::ids::{ConsumerIndex, Endpoint, GroupId, PartitionId, ProducerIndex};
use crate::narration::partitions::{partition_list, without_partition};
use crate::narration::{count, duration, endpoint_name, sentence_case, story_in};
use crate::summary::Finding;
use crate::timeline::Run;
use crate::waits::{Wait, waiting_for};
use crate::world::{Consumer, Process};

/// A caption takes further changes while it stays this short.
const CAPTION_CHARS: usize = 165;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Report {
    pub caption: String,
    /// The caption had to talk around this term.
    pub later: Option<Term>,
    /// Every change, if the caption has no room for them all.
    pub list: Vec<String>,
    /// A few words for each client that came to harm.
    pub marks: Vec<(Endpoint, String)>,
    /// How long to wait for the timer that the caption names.
    pub wait_ms: Option<u32>,
}

/// A change, and its full sentence.
struct Told<'a> {
    change: &'a Change,
    text: String,
    later: Option<Term>,
    /// It would have come about without the action too.
    is_inevitable: bool,
}

struct Writer<'a> {
    run: &'a Run,
    terms: Terms,
    later: Cell<Option<Term>>,
    /// An earlier sentence says what retention has deleted, and why.
    has_retention: bool,
    /// What had been found before the action.
    earlier: &'a [Finding],
    /// All changes, if each harm is to say what its kind adds up to.
    totalled: Option<&'a [Change]>,
}

impl Outcome {
    /// `action` is a sentence about what was done, which is only used if that has no news of its own.
    #[must_use]
    pub fn report(&self, run: &Run, terms: Terms, action: &str) -> Report {
        let has_retention = self.changes.iter().any(Change::is_retention);
        let totalled = self.tells_totals.then_some(&self.changes[..]);
        let writer = Writer { has_retention, earlier: &self.earlier, totalled, ..Writer::new(run, terms) };
        let mut told = Vec::new();
        for change in self.changes.iter().filter(|change| !is_idle_client(change)) {
            let inevitable = self.inevitable(change).filter(|_| change.is_news());
            let text = inevitable.map_or_else(|| writer.change(change), |other| writer.inevitable(change, other));
            let (text, later) = (writer.named(&text), writer.later.take());
            if !text.is_empty() && told.iter().all(|other: &Told<'_>| other.text != text) {
                told.push(Told { change, text, later, is_inevitable: inevitable.is_some() });
            }
        }
        // The action's own news comes first.
        told.sort_by_key(|told| (!told.change.is_news(), told.is_inevitable));
        let has_news = told.first().is_some_and(|first| first.change.is_news() && !first.is_inevitable);
        let action = if has_news { "" } else { action };
        let timer = self.timer.map(|timer| writer.timer(timer)).unwrap_or_default();
        let chosen = self.choose_sentences(&told, action, CAPTION_CHARS.saturating_sub(timer.len()));
        let is_whole = chosen.len() == told.len() && chosen.iter().all(|(told, sentence)| told.text == *sentence);
        let background = chosen.iter().position(|(told, _)| told.is_inevitable);
        let mut sentences = vec![action.to_owned()];
        for (index, (told, sentence)) in chosen.iter().enumerate() {
            let begins_background = background == Some(index) && !matches!(told.change, Change::Harm(_));
            sentences.push(if begins_background { after_opening("Meanwhile", sentence) } else { sentence.clone() });
        }
        sentences.extend([self.all_clear().unwrap_or_default().to_owned(), timer]);
        sentences.retain(|sentence| !sentence.is_empty());
        Report {
            caption: writer.named(&sentences.join(" ")),
            later: chosen.iter().find_map(|(told, _)| told.later),
            list: told.iter().filter(|_| !is_whole).map(|told| told.text.clone()).collect(),
            marks: harm::marks(self, run.end()),
            wait_ms: self.timer.and_then(|timer| u32::try_from(rounded_up(timer.remaining_ms)).ok()),
        }
    }

    /// The first change, the worst harm, a new leader and the worst danger are always told. Others follow while there
    /// is room, except for lesser dangers that aren't new, which the picture shows.
    fn choose_sentences<'a>(&self, told: &'a [Told<'a>], action: &str, room: usize) -> Vec<(&'a Told<'a>, String)> {
        let election = told.iter().position(|told| matches!(told.change, Change::Effect(Effect::Elected { .. })));
        let danger = told.iter().position(|told| Some(told.change) == self.danger());
        // Only harm that was inevitable has lost its place at the front.
        let harm = told.iter().position(|told| told.is_inevitable && matches!(told.change, Change::Harm(_)));
        let is_essential = |index: usize| index == 0 || [harm, election, danger].contains(&Some(index));
        let essentials = told.iter().enumerate().filter(|(index, _)| is_essential(*index));
        let mut length = action.len() + essentials.map(|(_, told)| told.text.len()).sum::<usize>();
        let is_tight = length > room;
        let mut chosen: Vec<(&Told<'_>, String)> = Vec::new();
        for (index, next) in told.iter().enumerate() {
            if !is_essential(index) {
                let is_lesser_danger = next.change.severity().is_some() && !next.change.is_news();
                length += if is_lesser_danger { 0 } else { next.text.len() };
                if is_lesser_danger || length > room {
                    continue;
                }
            }
            let is_said = |why: &str| action.contains(why) || chosen.iter().any(|(_, said)| said.contains(why));
            let is_brief = is_tight && index > 0;
            let sentence = match (next.change, next.text.split_once(": ").filter(|_| danger == Some(index))) {
                (Change::Effect(Effect::Elected { leader, old: Some(_), .. }), _) if is_brief => {
                    format!("Broker {leader} took over.")
                }
                (_, Some((_, why))) if is_brief && is_said(why) => continue,
                (_, Some((what, why))) if is_brief || is_said(why) => format!("{what}."),
                _ => next.text.clone(),
            };
            chosen.push((next, sentence));
        }
        chosen
    }

    /// Only if every check of the cluster and its running clients has passed, and no record shows that anyway.
    fn all_clear(&self) -> Option<&'static str> {
        use Effect::{Activated, Elected, Isr, SteppedDown};
        let allows = |change: &Change| match change {
            Change::Effect(Activated(_) | Elected { .. } | Isr { .. } | SteppedDown { .. }) => true,
            _ => is_idle_client(change),
        };
        (self.is_all_working && self.changes.iter().all(allows)).then_some("Records can still be written and read.")
    }
}

/// A clause about what a client waits for, in the terms that have been taught.
pub(crate) fn why_nothing_came(wait: &Wait, run: &Run, terms: Terms) -> String {
    let writer = Writer::new(run, terms);
    writer.named(&writer.clause(wait))
}

/// An event's first sentence. It only names the partition where there are several, and it matters which.
pub(crate) fn event_sentence(event: &Event, run: &Run, terms: Terms) -> String {
    let sentence = without_partition(event, story_in(run, event)).keep_to(terms).first().to_string();
    let partition = partition_of(event);
    let is_about_partition = match event.kind {
        EventKind::Broker(BrokerEvent::DiskSlowed { .. })
        | EventKind::Controller(ControllerEvent::MetadataAppended { .. }) => false,
        _ => event.partition.is_some() && event.kind.is_of_partition() && !is_exception(event),
    };
    if is_about_partition && !partition.topic.is_internal() && run.end().partitions_of_users().len() > 1 {
        after_opening(&format!("In {partition}"), &sentence)
    } else {
        sentence
    }
}

/// "Meanwhile, broker 2 leads."
fn after_opening(opening: &str, sentence: &str) -> String {
    let mut letters = sentence.chars();
    let first: String = letters.next().into_iter().flat_map(char::to_lowercase).collect();
    format!("{opening}, {first}{}", letters.as_str())
}

/// A client that had already ended. The picture says so.
fn is_idle_client(change: &Change) -> bool {
    matches!(change, Change::StillBroken(outage) if outage.is_stopped_client())
}

/// To seconds, or beyond two minutes, to minutes.
fn rounded_up(ms: i64) -> i64 {
    let unit_ms = if ms > 120_000 { 60_000 } else { 1_000 };
    (ms + unit_ms - 1) / unit_ms * unit_ms
}

impl<'a> Writer<'a> {
    fn new(run: &'a Run, terms: Terms) -> Self {
        Writer { run, terms, later: Cell::new(None), has_retention: false, earlier: &[], totalled: None }
    }

    /// A client with a name of its own needs no "producer" before it.
    fn named(&self, text: &str) -> String {
        let world = self.run.end();
        let clients = world
            .producers
            .keys()
            .copied()
            .map(Endpoint::from)
            .chain(world.consumers.keys().copied().map(Endpoint::from));
        clients.fold(world.names().resolve(text), |text, client| {
            let (name, full) = (world.names().resolve(client), world.names().resolve(endpoint_name(client)));
            if name == client.to_string() {
                return text;
            }
            text.replace(&full, &name).replace(&sentence_case(full), &sentence_case(name))
        })
    }

    /// The exact sentence if all of its terms have been taught, or else the plain one.
    fn choose(&self, exact: impl Into<String>, plain: impl Into<String>) -> String {
        let exact = exact.into();
        let Some(term) = untaught_term(&exact, self.terms) else { return exact };
        self.later.set(self.later.get().or(Some(term)));
        plain.into()
    }

    /// " in orders-1", or nothing if they are all that there are.
    fn place(&self, preposition: &str, partitions: &[PartitionId]) -> String {
        let is_all = partitions.is_empty() || partitions.len() == self.run.end().partitions_of_users().len();
        if is_all { String::new() } else { format!(" {preposition} {}", partition_list(partitions.iter().copied())) }
    }

    fn change(&self, change: &Change) -> String {
        match change {
            Change::Harm(finding) => self.harm(finding),
            Change::Broke(outage) => self.outage(outage, ""),
            Change::StillBroken(outage) => self.outage(outage, " still"),
            Change::Recovered(outage) => self.recovery(outage),
            Change::Waiting { producer, records, wait, is_sent } => {
                let which = if self.has_other_waits(*producer, wait.as_ref()) { "for the oldest, " } else { "" };
                let why = wait.as_ref().map(|wait| format!(": {which}{}", self.clause(wait))).unwrap_or_default();
                let state = if *is_sent { "has no answer for" } else { "has yet to send" };
                format!("Producer {producer} {state} {}{why}.", count(*records, "record"))
            }
            Change::Unattended(consumer) => self.unattended(*consumer),
            Change::AtRisk(risk) => self.risk(risk),
            Change::Effect(effect) => self.effect(effect),
        }
    }

    /// `other` is the same change in the run without the action.
    fn inevitable(&self, change: &Change, other: &Change) -> String {
        let text = self.change(change);
        let (Change::Harm(own), Change::Harm(other)) = (change, other) else { return text };
        let (what, why) = text.split_once(". ").unwrap_or((text.trim_end_matches('.'), ""));
        let comparison = if own.records == other.records {
            "That would have happened without your action too".to_owned()
        } else {
            format!("Without your action, it would have been {}", other.records)
        };
        format!("{what}. {comparison}. {why}").trim_end().to_owned()
    }

    /// Whether some of a producer's records wait for something else.
    fn has_other_waits(&self, id: ProducerIndex, wait: Option<&Wait>) -> bool {
        let mut views = self.run.end().partition_views();
        views.any(|view| {
            view.producer(id).is_some_and(|queue| queue.incomplete_since().is_some())
                && waiting_for(view, id.into()).first() != wait
        })
    }

    fn unattended(&self, id: ConsumerIndex) -> String {
        let consumers = &self.run.end().consumers;
        let group = consumers.get(&id).map(Consumer::group);
        let members = Vec::from_iter(consumers.values().filter(|it| Some(it.group()) == group));
        match group {
            Some(GroupId::Named(group))
                if members.len() > 1 && members.iter().all(|it| it.process() != Process::Up) =>
            {
                format!("No member of group {group} is running.")
            }
            _ => format!("Nobody reads in consumer {id}'s place."),
        }
    }

    fn timer(&self, Timer { deadline, remaining_ms }: Timer) -> String {
        let what = match deadline {
            Deadline::BrokerSession(id) => {
                self.choose(format!("the controller gives up on broker {id}"), format!("Kafka gives up on broker {id}"))
            }
            Deadline::MemberSession(id) => format!("the group gives up on consumer {id}"),
            Deadline::ReplicaLag(id) => self
                .choose(format!("broker {id} is dropped from the ISR"), format!("Kafka stops waiting for broker {id}")),
            Deadline::Refetch(id) => format!("broker {id} stops waiting for a reply that was lost, and fetches again"),
            Deadline::Request(id) => format!("producer {id}'s request times out"),
            Deadline::Delivery(id) => format!("producer {id} gives up"),
            Deadline::Transaction => "the open transaction times out".to_owned(),
            Deadline::Retention { records } => format!("retention deletes {}", count(records, "record")),
            Deadline::Cleaning => "the cleaner removes outdated records".to_owned(),
            Deadline::Lock(id, offset) => format!("consumer {id}'s lock on offset {offset} expires"),
        };
        format!("In {}, {what}.", duration(rounded_up(remaining_ms)))
    }
}
