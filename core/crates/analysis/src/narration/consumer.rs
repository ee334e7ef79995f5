//! Sentences about a consumer's commits, waits and shutdown. `who` names the consumer.

use super::time::duration;
use super::{Noun, Sentence};
use crate::event::ConsumerEvent;
use crate::groups::member::FatalGroupError;
use crate::state::{ErrorCode, PauseReason};

pub(super) fn event(who: Sentence, event: &ConsumerEvent) -> Option<Sentence> {
    Some(match event {
        ConsumerEvent::Created(_) => who.say(" starts."),
        ConsumerEvent::AwaitsReset(_) => who.say(" waits for a leader that can tell it where to start reading."),
        ConsumerEvent::CoordinatorUnavailable => who.say(" can't find a group coordinator, and keeps looking."),
        ConsumerEvent::CommitQueued(_) => who.say(" has offsets to commit."),
        ConsumerEvent::CommitWillBeRetried { error, .. } => {
            who.say("'s commit failed (").noun(Noun::Danger, error.name()).say("), so it will retry.")
        }
        ConsumerEvent::AwaitsTopic(topic) => {
            who.say(" waits for topic ").noun(Noun::Danger, topic).say(", which doesn't exist.")
        }
        ConsumerEvent::Handler(event) => super::applications::handler_event(who, event),
        ConsumerEvent::Paused(reason) => who.say(match reason {
            PauseReason::Command => " pauses this partition, and keeps polling.",
            PauseReason::Backoff { .. } => " pauses this partition until its next attempt, and keeps polling.",
            PauseReason::WorkersBusy => " pauses this partition until its workers catch up.",
        }),
        ConsumerEvent::Resumed(_) => who.say(" resumes this partition."),
        ConsumerEvent::CommitAbandoned(_) => who.say(" gives up on a commit."),
        ConsumerEvent::Closing => who.say(" stops polling, and will close once its commit is done."),
        ConsumerEvent::Closed => who.say(" stops cleanly."),
        ConsumerEvent::WorkTimeSet { ms } => {
            who.say(" now takes ").noun(Noun::Data, duration((*ms).into())).say(" to process each record.")
        }
        ConsumerEvent::Supervised { delay_ms } => {
            who.say(" will be restarted ").noun(Noun::Data, duration((*delay_ms).into())).say(" after each crash.")
        }
        _ => return None,
    })
}

pub(super) fn commit_failed(who: Sentence, error: ErrorCode) -> Sentence {
    who.say(" can't commit: ").noun(Noun::Danger, error.name()).say(match error {
        ErrorCode::RebalanceInProgress | ErrorCode::StaleMemberEpoch => {
            ". In any partition that it doesn't give up, it keeps its position and can commit later."
        }
        ErrorCode::RequestTimedOut => ". It has run out of time to retry, and can't tell whether the commit was saved.",
        ErrorCode::UnknownTopicId => ". The topic has been deleted.",
        _ => ". Whoever resumes from the committed offset may read its records again.",
    })
}

/// The error's name, and what led to it.
pub(crate) fn fatal_error(error: FatalGroupError) -> (&'static str, &'static str) {
    match error {
        FatalGroupError::FencedInstanceId => {
            ("FENCED_INSTANCE_ID", "another consumer has joined with its group.instance.id")
        }
        FatalGroupError::UnreleasedInstanceId => {
            ("UNRELEASED_INSTANCE_ID", "a member with its group.instance.id hasn't left")
        }
        FatalGroupError::InconsistentGroupProtocol => {
            ("INCONSISTENT_GROUP_PROTOCOL", "it has no assignor in common with the other members")
        }
        _ => ("INVALID_REQUEST", "the coordinator rejected its heartbeat"),
    }
}
