//! An outcome in words: what happened, then why, in the terms that a learner has been taught.

mod effects;
mod harm;
mod outages;
mod vocabulary;

pub use harm::kafka_default;
pub use vocabulary::untaught_term;

use std::cell::Cell;

use super::{Change, Deadline, Outcome, Service, Timer};
use crate::frame::{Term, Terms};
use crate::ids::{BrokerId, Endpoint, PartitionId};
use crate::narration::partitions::partition_list;
use crate::narration::{count, duration, endpoint_name, sentence_case};
use crate::timeline::Run;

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

struct Writer<'a> {
    run: &'a Run,
    terms: Terms,
    later: Cell<Option<Term>>,
    /// An earlier sentence says what retention has deleted, and why.
    has_retention: bool,
}

impl Outcome {
    /// `action` is a sentence about what was done, which is only used if that has no news of its own.
    #[must_use]
    pub fn report(&self, run: &Run, terms: Terms, action: &str) -> Report {
        let writer =
            Writer { run, terms, later: Cell::new(None), has_retention: self.changes.iter().any(Change::is_retention) };
        let told =
            self.changes.iter().map(|change| (change, writer.named(&writer.change(change)), writer.later.take()));
        let mut told = Vec::from_iter(told.filter(|(change, text, _)| !text.is_empty() && !is_idle_client(change)));
        told.dedup_by(|one, other| one.1 == other.1);
        let is_news = told.first().is_some_and(|(change, ..)| change.is_news());
        let mut sentences = Vec::from_iter((!is_news).then(|| action.to_owned()));
        let timer = self.timer.map(|timer| writer.timer(timer)).unwrap_or_default();
        let (mut later, mut shown) = (None, 0);
        for (_, text, term) in &told {
            if shown > 0 && sentences.concat().len() + text.len() + timer.len() > CAPTION_CHARS {
                break;
            }
            sentences.push(text.clone());
            (later, shown) = (later.or(*term), shown + 1);
        }
        sentences.extend([self.all_clear().unwrap_or_default().to_owned(), timer]);
        sentences.retain(|it| !it.is_empty());
        Report {
            caption: writer.named(&sentences.join(" ")),
            later,
            list: told.iter().filter(|_| shown < told.len()).map(|(_, text, _)| text.clone()).collect(),
            marks: self.changes.iter().filter_map(|change| harm::mark(change, run.end())).collect(),
            wait_ms: self.timer.and_then(|timer| u32::try_from(rounded_up(timer.remaining_ms)).ok()),
        }
    }

    /// Only if every check of the cluster and its running clients has passed, and no record shows that anyway.
    fn all_clear(&self) -> Option<&'static str> {
        use super::Effect::{Activated, Elected, Isr};
        let allows = |change: &Change| match change {
            Change::Effect(Activated(_) | Elected { .. } | Isr { .. }) => true,
            Change::Broke(outage) | Change::StillBroken(outage) if outage.service == Service::Electing => true,
            _ => is_idle_client(change),
        };
        self.changes.iter().all(allows).then_some("Records can still be written and read.")
    }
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

impl Writer<'_> {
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
            Change::Waiting { producer, records, obstacle, is_sent } => {
                let why = obstacle.as_ref().map(|it| format!(": {}", self.obstacle(it))).unwrap_or_default();
                let state = if *is_sent { "has no answer for" } else { "has yet to send" };
                format!("Producer {producer} {state} {}{why}.", count(*records, "record"))
            }
            Change::Unattended { consumer, records: 0 } => format!("Nobody reads in consumer {consumer}'s place."),
            Change::Unattended { consumer, records } => format!(
                "Nobody reads in consumer {consumer}'s place, which leaves {} waiting.",
                count(*records, "record")
            ),
            Change::Effect(effect) => self.effect(effect),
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

/// "broker 2", or "brokers 2 and 3".
fn brokers(ids: &[BrokerId]) -> String {
    match &Vec::from_iter(ids.iter().map(ToString::to_string))[..] {
        [] => "no broker".to_owned(),
        [only] => format!("broker {only}"),
        [rest @ .., last] => format!("brokers {} and {last}", rest.join(", ")),
    }
}
