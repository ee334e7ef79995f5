//! The close-up's labels, its caption and its description.

use kafka_lab_sim::application::OutageKind;

use super::{Charge, ChargeFault, Hand, HandState, Order, OrderLog, Work, WorkProgram, WorkService};
use crate::cluster::{Health, Tone};
use crate::goal::orders::OrderTally;
use crate::narration::{count, sentence_case};

/// "card API" for `card-api`.
pub(super) fn service_name(name: &str) -> String {
    name.strip_suffix("-api").map_or_else(|| name.to_owned(), |stem| format!("{stem} API"))
}

fn times(number: usize) -> String {
    match number {
        1 => "once".to_owned(),
        2 => "twice".to_owned(),
        _ => format!("{number} times"),
    }
}

impl Order {
    fn possessive(&self) -> String {
        format!("{}'s order", sentence_case(self.key.clone()))
    }
}

impl Hand {
    /// What it is doing, and a detail. Either may be empty.
    #[must_use]
    pub fn lines(&self) -> [String; 2] {
        let offset = self.order.as_ref().map(|order| format!("offset {}", order.offset)).unwrap_or_default();
        let failures = format!("failed {}", times(self.failed_attempts as usize));
        match self.state {
            HandState::Backoff(timer) => [failures, format!("next try in {}", timer.label())],
            HandState::Working { .. } if self.failed_attempts > 0 => [failures, "trying again".into()],
            _ if self.failed_attempts > 0 => [failures, offset],
            HandState::Working { .. } => ["charging".into(), offset],
            HandState::Delayed(timer) => ["holding it back".into(), format!("due in {}", timer.label())],
            HandState::Forwarding => ["sending it on".into(), "not stored yet".into()],
            HandState::Committing => ["committing".into(), String::new()],
            HandState::Joining => ["joining".into(), "its group".into()],
            HandState::Crashed { offset: Some(offset), times: crashes } => {
                [format!("crashed {}", times(crashes)), format!("on offset {offset}")]
            }
            HandState::Idle if self.order.is_none() => ["waiting".into(), "for an order".into()],
            HandState::Idle | HandState::Crashed { .. } | HandState::Halted => [String::new(), offset],
        }
    }

    fn describe(&self) -> String {
        let [headline, detail] = self.lines();
        let doing = if self.order.is_none() {
            vec![format!("{headline} {detail}").trim().to_owned()]
        } else {
            vec![headline, detail]
        };
        let parts = self.order.iter().map(Order::possessive).chain(doing);
        parts.filter(|part| !part.is_empty()).collect::<Vec<_>>().join(", ")
    }
}

impl Charge {
    /// What is wrong with it, in a word.
    #[must_use]
    pub fn note(&self) -> Option<String> {
        Some(match self.fault? {
            ChargeFault::Repeated => format!("×{}", self.number),
            ChargeFault::Overtaken => "late".to_owned(),
        })
    }
}

impl WorkService {
    /// Empty while it works.
    #[must_use]
    pub fn status(&self) -> &'static str {
        match self.outage {
            None => "",
            Some(OutageKind::Down) => "down",
            Some(OutageKind::NoReply) => "no reply",
        }
    }

    fn describe(&self) -> String {
        let charge = |it: &Charge| {
            let note = it.note().map(|note| format!(" ({note})")).unwrap_or_default();
            format!("{} {}{note}", it.order.key, it.order.value)
        };
        let charges = self.charges.iter().map(charge).collect::<Vec<_>>().join(", ");
        let status = if self.outage.is_some() { self.status() } else { "up" };
        format!("The {}: {status}. Charged: {}.", self.name, if charges.is_empty() { "nothing" } else { &charges })
    }
}

impl OrderLog {
    fn describe(&self) -> String {
        let order =
            |it: &Order| format!("{} {}{}", it.key, it.value, if it.is_abandoned { " (never charged)" } else { "" });
        let orders = self.orders.iter().map(order).collect::<Vec<_>>().join(", ");
        let committed = self.committed.map(|offset| format!(" Committed offset: {offset}.")).unwrap_or_default();
        format!("Topic {}: {}.{committed}", self.name, if orders.is_empty() { "empty" } else { &orders })
    }
}

impl WorkProgram {
    /// Its name at the start of a sentence. A cast replaces "Consumer c1" as a whole.
    fn subject(&self) -> String {
        let name = &self.body.name;
        if *name == self.id.to_string() { format!("Consumer {name}") } else { sentence_case(name.clone()) }
    }

    /// `None` while its work goes well.
    fn trouble(&self) -> Option<String> {
        let who = self.subject();
        if let Some(HandState::Crashed { offset: Some(offset), times: crashes }) = self.hands.first().map(|it| it.state)
        {
            return Some(format!("{who} has crashed {} on the order at offset {offset}.", times(crashes)));
        } else if self.body.health != Health::Up {
            return Some(format!("{who} is {}.", if self.body.health == Health::Frozen { "frozen" } else { "down" }));
        } else if self.is_out {
            return Some(format!("{who} didn't poll in time, so it is out of its group."));
        }
        let (hand, order) = self.hands.iter().find_map(|hand| {
            let is_held_up = hand.failed_attempts > 0 || hand.state == HandState::Forwarding;
            Some((hand, hand.order.as_ref().filter(|_| is_held_up)?))
        })?;
        if hand.state == HandState::Forwarding {
            return Some(format!("{who} is sending {} to another topic.", order.possessive()));
        }
        let wait = if self.sleeps { "sleeps between tries, and doesn't poll" } else { "keeps polling between tries" };
        Some(format!("{} has failed {}. {who} {wait}.", order.possessive(), times(hand.failed_attempts as usize)))
    }
}

impl Work {
    /// Each count of orders with its name, as they are shown.
    #[must_use]
    pub fn figures(&self) -> [(usize, &'static str, Tone); 5] {
        [
            (self.tally.charged, "charged", Tone::Quiet),
            (self.tally.charged_twice, "charged twice", Tone::Danger),
            (self.tally.never_charged, "never charged", Tone::Danger),
            (self.tally.set_aside, "set aside", Tone::Notice),
            (self.tally.to_do, "to do", Tone::Warning),
        ]
    }

    pub(in crate::close_up) fn caption(&self) -> String {
        if let Some(trouble) = self.programs.iter().chain(&self.retrier).find_map(WorkProgram::trouble) {
            return trouble;
        }
        let OrderTally { charged, charged_twice, never_charged, set_aside, to_do, .. } = self.tally;
        let has = |orders: usize| format!("{} {}", count(orders, "order"), if orders == 1 { "has" } else { "have" });
        match &self.service {
            _ if charged_twice > 0 => format!("{} been charged more than once.", has(charged_twice)),
            _ if never_charged > 0 => format!("Nobody will try to charge {} again.", count(never_charged, "order")),
            Some(WorkService { name, outage: Some(OutageKind::Down), .. }) => format!("The {name} is down."),
            Some(WorkService { name, outage: Some(OutageKind::NoReply), .. }) => {
                format!("The {name} takes calls, but its replies are lost.")
            }
            _ if to_do > 0 => format!("{} yet to be charged.", has(to_do)),
            _ if set_aside > 0 => format!("{} been set aside, and no good one is waiting.", has(set_aside)),
            _ if charged > 0 => "Every order has been charged once.".to_owned(),
            _ => "No order is waiting.".to_owned(),
        }
    }

    pub(in crate::close_up) fn describe(&self) -> Vec<String> {
        let figures = self.figures().map(|(orders, name, _)| format!("{orders} {name}"));
        let program = |it: &WorkProgram| it.body.describe(it.hands.iter().map(Hand::describe));
        let mut lines = vec![format!("Orders: {}.", figures.join(", ")), self.input.describe()];
        lines.extend(self.programs.iter().map(program));
        lines.extend(self.service.iter().map(WorkService::describe));
        lines.extend(self.dead_letters.iter().chain(&self.retries).map(OrderLog::describe));
        lines.extend(self.retrier.iter().map(program));
        lines.extend(self.chart.iter().flat_map(|chart| chart.poll_sentences()));
        lines
    }
}
