//! Sentences for routine work that is recorded in bulk.

use crate::event::RoutineEvent;

pub(super) fn routine(event: &RoutineEvent) -> String {
    match event {
        RoutineEvent::FollowerSeen { leader, follower, partitions } => format!(
            "Broker {leader} notes that broker {follower} is still caught up in {} of its partitions.",
            partitions.len()
        ),
        RoutineEvent::FetchParked { broker, partitions, .. } => {
            format!("Broker {broker} holds the fetch until one of its {} partitions has records.", partitions.len())
        }
    }
}
