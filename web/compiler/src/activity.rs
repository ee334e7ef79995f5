//! Which part of its loop a consumer's handler is in. A listing marks the line that does the same.

use std::sync::Arc;

use kafka_lab_model::ids::{ConsumerIndex, Endpoint};
use kafka_lab_sim::application::{HandlerEvent, Phase};
use kafka_lab_sim::event::{ConsumerEvent, Event, EventKind, ProcessEvent};
use serde::{Deserialize, Serialize};

/// The consumer whose code a listing shows.
const LISTED: ConsumerIndex = ConsumerIndex(1);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Activity {
    Poll,
    Work,
    /// It is sending a record to a dead-letter or retry topic.
    SetAside,
    Sleep,
    Pause,
    Commit,
}

impl Activity {
    /// What the listed consumer is doing after these events. `None` while its process isn't running.
    #[must_use]
    pub fn after(events: &[Arc<Event>]) -> Option<Activity> {
        let now = events.last()?.tick;
        let mut is_committing = false;
        for event in events.iter().rev() {
            let handled = match &event.kind {
                EventKind::Process(ProcessEvent::Crashed { at: Endpoint::Consumer(LISTED), .. })
                | EventKind::Consumer(LISTED, ConsumerEvent::Closed) => return None,
                EventKind::Consumer(LISTED, ConsumerEvent::PartitionAssigned { .. }) => return Some(Activity::Poll),
                EventKind::Consumer(LISTED, ConsumerEvent::Handler(handled)) => handled,
                _ => continue,
            };
            let activity = match **handled {
                HandlerEvent::PhaseEntered(Phase::Committing) => {
                    is_committing = true;
                    continue;
                }
                // The commit that follows a rewind changes nothing, and the listed code leaves it out.
                HandlerEvent::Rewound { .. } => return Some(Activity::Pause),
                HandlerEvent::PhaseEntered(Phase::Idle) => Activity::Poll,
                HandlerEvent::WillRetry { backoff_ms, .. } if now < event.tick.plus_ms(backoff_ms.into()) => {
                    Activity::Sleep
                }
                HandlerEvent::WillRetry { .. } | HandlerEvent::PhaseEntered(Phase::Processing) => Activity::Work,
                HandlerEvent::Processed { .. } | HandlerEvent::Skipped { .. } => Activity::Work,
                HandlerEvent::DeadLettered { .. } | HandlerEvent::Deferred { .. } => Activity::SetAside,
                _ => continue,
            };
            return Some(if is_committing { Activity::Commit } else { activity });
        }
        None
    }
}

#[cfg(test)]
mod tests {
    use super::Activity::{Commit, Pause, Poll, SetAside, Sleep, Work};
    use super::*;
    use kafka_lab_sim::command::Script;
    use kafka_lab_sim::timeline::Run;

    /// What the handler goes through for one record, during an outage of 2 seconds.
    fn activities(options: &str) -> Vec<Option<Activity>> {
        let script = format!(
            "version 4\ncluster brokers=1 offsets.topic.num.partitions=1 offsets.topic.replication.factor=1\n\
            topic orders\ntopic dead\nwait 200\nproducer p1\nproducer p2\n\
            consumer c1 group=g1 topic=orders enable.auto.commit=false work.ms=500 heartbeat.interval.ms=200\n\
            process c1 producer=p2 service=cards retry.backoff.ms=2s {options}\nwait 5s\nmark sent\n\
            service cards down ms=2s\nsend p1 topic=orders\nwait 5s"
        );
        let run = Run::play(&Script::parse(&script).script);
        let moments = run.moment_of_mark("sent").unwrap()..=run.len();
        let mut activities: Vec<_> = moments.map(|moment| Activity::after(&run.events()[..moment])).collect();
        activities.dedup();
        activities
    }

    #[test]
    fn it_follows_each_way_of_handling_a_failure() {
        assert_eq!(activities(""), [Some(Poll), Some(Work), None]);
        assert_eq!(activities("dead.letter.topic=dead"), [Poll, Work, SetAside, Commit, Poll].map(Some));
        assert_eq!(activities("retries=1"), [Poll, Work, Sleep, Work, Commit, Poll].map(Some));
        let mut paused = activities("retries=1 retry.wait=pause");
        // A handler decides to retry one event before it pauses.
        paused.retain(|activity| *activity != Some(Sleep));
        assert_eq!(paused, [Poll, Work, Pause, Poll, Work, Commit, Poll].map(Some));
    }
}
