//! The conditions of a filter and of a branch.

use crate::application::Task;
use crate::ids::TopicName;
use crate::random::{Purpose, draw};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Predicate {
    /// The value contains this text.
    Contains(String),
    /// It holds for this share of the records. It stands for a field that generated values don't have.
    Percent(u8),
}

impl Predicate {
    /// `taken_percent` is the share that earlier branches have taken.
    pub(super) fn matches(&self, task: &Task, taken_percent: u64) -> bool {
        match self {
            Predicate::Contains(text) => task.row.value.as_deref().is_some_and(|value| value.contains(text)),
            Predicate::Percent(percent) => percentile(task) < taken_percent + u64::from(*percent),
        }
    }

    #[must_use]
    pub fn percent(&self) -> u64 {
        if let Predicate::Percent(percent) = self { (*percent).into() } else { 0 }
    }
}

pub(super) fn first_match(branches: &[(Predicate, TopicName)], task: &Task) -> Option<TopicName> {
    let mut taken_percent = 0;
    branches.iter().find_map(|(predicate, topic)| {
        let is_match = predicate.matches(task, taken_percent);
        taken_percent += predicate.percent();
        is_match.then_some(*topic)
    })
}

/// The same each time that a record is read from a topic, and independent between topics.
fn percentile(task: &Task) -> u64 {
    let topic = task.partition.topic.as_str().bytes().fold(0_u64, |hash, byte| hash.wrapping_mul(31) ^ u64::from(byte));
    let origin = task.row.origin;
    draw(topic, origin.producer.0.into(), Purpose::Script, origin.count.into(), 100)
}
