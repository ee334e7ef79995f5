//! The explanation of each cause in what a consumer was doing.

use kafka_lab_sim::application::{CallError, Failure};

use crate::narration::{count, duration};
use crate::summary::WorkCause;

/// Why attempts at a record fail, as a sentence.
pub(super) fn describe_failure(failure: Failure) -> String {
    match failure {
        Failure::BadRecord => "The record itself is bad, and fails on every attempt.".into(),
        Failure::Call(service, CallError::Flaky { ms }) => {
            format!("Service {service} fails such a record for {} from its first call.", duration(ms.into()))
        }
        Failure::Call(service, CallError::Down { .. }) => format!("Service {service} was down."),
        Failure::Call(service, CallError::NoReply { .. }) => {
            format!("Service {service} did the work, but didn't reply in time.")
        }
    }
}

pub(super) fn explain(cause: WorkCause) -> String {
    use WorkCause::*;
    match cause {
        SlowRecord { consumer, partition, offset, ms, is_ongoing: true } => {
            format!("Consumer {consumer} is still working on offset {offset} of {partition}, after {}.", duration(ms))
        }
        SlowRecord { consumer, partition, offset, ms, .. } => {
            format!("Consumer {consumer} spent {} on offset {offset} of {partition}.", duration(ms))
        }
        LongPoll { consumer, records, ms } => {
            format!("Consumer {consumer} took {} for one poll's {}.", duration(ms), count(records, "record"))
        }
        Starved { heavy, starved, ms } => {
            format!("The records of {heavy} took {} of that time, so those of {starved} waited.", duration(ms))
        }
        NoPolls { consumer, ms, is_owner: true } => {
            format!("Consumer {consumer} owned the partition, but didn't poll for {}.", duration(ms))
        }
        NoPolls { consumer, ms, .. } => format!("Consumer {consumer} didn't poll for {}.", duration(ms)),
        MissedPoll(missed) => format!(
            "Consumer {} didn't poll for {}, so it left its group.",
            missed.consumer,
            duration(missed.interval_ms.into())
        ),
        StoppedPolling { consumer, interval_ms } => format!(
            "Consumer {consumer} had no work left, but didn't poll for {}, so it left its group.",
            duration(interval_ms.into())
        ),
        Paused { consumer, is_ongoing: true } => format!("Consumer {consumer} has paused it, and hasn't resumed it."),
        Paused { consumer, .. } => format!("Consumer {consumer} had paused it."),
        AwaitedDelay { consumer, delay_ms } => {
            format!("Consumer {consumer} was waiting for a record to be {} old.", duration(delay_ms.into()))
        }
        AwaitedOutput { consumer } => format!("Consumer {consumer} was waiting for its producer."),
        AwaitedCommit { consumer } => format!("Consumer {consumer} was waiting for its commit."),
        AwaitedMember { consumer, is_ongoing: true } => {
            format!("A rebalance is waiting for consumer {consumer} to poll.")
        }
        AwaitedMember { consumer, .. } => format!("A rebalance waited for consumer {consumer} to poll."),
        RetriesTooShort { retries: 0, .. } => "The handler makes no retries.".into(),
        RetriesTooShort { retries, span_ms, outage_ms, .. } => format!(
            "The backoff before {} adds up to {}{}.",
            if retries == 1 { "its only retry".into() } else { format!("its {retries} retries") },
            duration(span_ms),
            outage_ms.map(|ms| format!(", but the service failed for {}", duration(ms))).unwrap_or_default()
        ),
        CalledAgain { consumer, service, after_timeout } => format!(
            "{} Without an idempotency key, service {service} did the work again.",
            match after_timeout {
                true => format!("A call timed out after its work was done, and consumer {consumer} repeated it."),
                false => format!("Consumer {consumer} made a call that had been made before."),
            }
        ),
        CommittedOnClose { consumer } => {
            format!("As it closed, consumer {consumer} auto-committed all that it had polled, even unfinished work.")
        }
        AutoCommitsForWorkers { .. } => "Auto-commit covers all that was polled, and doesn't wait for workers.".into(),
        CommitsHighest { .. } => "It commits past the highest offset that a worker has finished.".into(),
        WorkerOvertook { consumer } => format!("Consumer {consumer}'s workers take records whatever their keys."),
        RetryTopicUnread { topic, failure } => {
            format!("No group reads what it moves to the retry topic {topic}. {}", describe_failure(failure))
        }
        DeletedWhileSetAside { topic } => format!("Nobody read what it had moved to topic {topic}."),
    }
}
