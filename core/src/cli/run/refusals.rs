//! The commands that a run refused, without those that only failed because an earlier line did.

use crate::event::{EventKind, Refusal};
use crate::ids::EventId;
use crate::timeline::Run;
use kafka_lab_analysis::words::{count, refused};
use std::collections::BTreeSet;

#[derive(Debug, Default)]
pub(super) struct Refusals {
    /// Each distinct refusal, with its first line and how often it was repeated.
    distinct: Vec<(Refusal, u32, usize)>,
    /// Refusals for lack of something that a failed line should have created.
    pub consequences: BTreeSet<EventId>,
}

impl Refusals {
    /// `unparsed` has the text of the lines that were skipped.
    pub(super) fn of(run: &Run, unparsed: &[String]) -> Self {
        let mut refusals = Refusals::default();
        let names = run.end().names();
        let mut failed: BTreeSet<String> = unparsed.iter().map(|line| subject(line)).collect();
        for (index, event) in run.events().iter().enumerate() {
            let EventKind::Refused(refusal) = event.kind else { continue };
            let Some(executed) = run.executed_at(index + 1) else { continue };
            if missing(refusal).is_some_and(|missing| failed.contains(&names.resolve(missing))) {
                refusals.consequences.insert(event.id);
            } else if let Some((.., repeats)) =
                refusals.distinct.iter_mut().find(|(first, ..)| repeats(*first, refusal))
            {
                *repeats += 1;
            } else {
                refusals.distinct.push((refusal, executed.line.number, 0));
            }
            failed.insert(subject(&names.resolve(&executed.line.command)));
        }
        refusals
    }

    pub(super) fn messages(&self, run: &Run) -> Vec<String> {
        let message = |&(refusal, line, repeats): &(Refusal, u32, usize)| {
            let more = if repeats == 0 { String::new() } else { format!(" (and {})", count(repeats, "later line")) };
            format!("line {line}{more}: {}", run.end().names().resolve(refused(refusal)))
        };
        self.distinct.iter().map(message).collect()
    }
}

/// Once one step of a transaction is refused, the producer is in the wrong state for the others.
fn repeats(first: Refusal, later: Refusal) -> bool {
    first == later || matches!((first, later), (Refusal::NotNow(first, _), Refusal::NotNow(later, _)) if first == later)
}

/// A line's command and what it names, such as "producer p1".
fn subject(line: &str) -> String {
    let mut words = line.split_whitespace();
    match (words.next().unwrap_or_default(), words.next().unwrap_or_default()) {
        ("cluster", _) => "cluster".to_owned(),
        (command, name) => format!("{command} {name}"),
    }
}

/// The [`subject`] of the line that would have prevented this refusal.
fn missing(refusal: Refusal) -> Option<String> {
    Some(match refusal {
        Refusal::NoCluster => "cluster".to_owned(),
        Refusal::NoSuchProducer(id) => format!("producer {id}"),
        Refusal::NoSuchConsumer(id) => format!("consumer {id}"),
        Refusal::NoSuchTopic(topic) => format!("topic {topic}"),
        Refusal::NoSuchPartition(partition) => format!("topic {}", partition.topic),
        _ => return None,
    })
}
