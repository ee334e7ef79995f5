//! Sentences for routine work that is recorded in bulk.

use super::{Sentence, duration};
use crate::event::RoutineEvent;

pub(super) fn routine(event: &RoutineEvent) -> Sentence {
    Sentence::new().say(match event {
        RoutineEvent::Postponed(skip) if skip.commits() > 0 => {
            format!("The cluster is idle, so the lab skips repeated auto-commits: {} in all.", skip.commits())
        }
        RoutineEvent::Postponed(skip) => {
            format!("The lab skips {} × {} of a background task.", skip.periods, duration(skip.period_ms))
        }
        RoutineEvent::FollowerSeen { leader, follower, .. } => {
            format!("Broker {leader} notes that broker {follower} is still caught up wherever nothing is new.")
        }
        RoutineEvent::FetchParked { broker, .. } => {
            format!("Broker {broker} holds the fetch until one of its partitions has records.")
        }
    })
}
