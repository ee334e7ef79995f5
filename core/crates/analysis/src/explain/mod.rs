//! Why something has not happened: the condition that is not met, what stands in the way, what would have to happen,
//! and who touched it last.
//!
//! What does not happen is not an event, so it can't be looked up; it is worked out from the world as it stands.

mod decided;
mod fitting;
mod mark;
mod reader;
mod reason;
mod record;
mod remedy;
mod replica;
mod roles;
mod transaction;
pub mod words;

pub use decided::{Decided, decided, deciding_event};
pub use fitting::{About, questions, questions_in};
pub use reason::{Explanation, Fate, Held, Question, Reason, Remedy};

use crate::event::Subject;
use crate::waits::{Blocker, Obstacle};
use crate::world::{PartitionView, World};

/// Why not?
#[must_use]
pub fn explain(world: &World, question: Question) -> Explanation {
    explain_in(world.default_partition(), question)
}

/// Like [`explain`], for any partition.
#[must_use]
pub fn explain_in(view: PartitionView<'_>, question: Question) -> Explanation {
    // A record's own partition has to say what became of it.
    if let Question::NotAcknowledged(record) = question
        && let Some(partition) = record::partition_of(view.world, record).filter(|partition| *partition != view.id)
    {
        return explain_in(view.world.partition(partition), question);
    }
    let mut explanation = match question {
        Question::NotAcknowledged(record) => record::not_acknowledged(view, record),
        Question::NotReadable { at, offset } => record::not_readable(view, at, offset),
        Question::MarkStands => mark::mark_stands(view),
        Question::ReadsNothing(consumer) => reader::reads_nothing(view, consumer),
        Question::NotInSync(broker) => replica::not_in_sync(view, broker),
        Question::NoLeader => roles::no_leader(view),
        Question::Fenced(broker) => roles::fenced(view, broker),
    };
    let subject =
        explanation.obstacle.as_ref().and_then(touched_by_obstacle).or_else(|| touched(view, &explanation, question));
    explanation.last_touch = subject.and_then(|subject| view.last_touch(subject));
    explanation
}

/// Whose last change made the obstacle.
fn touched_by_obstacle(obstacle: &Obstacle) -> Option<Subject> {
    match *obstacle {
        Obstacle::Blocked(Blocker::NotRunning(end, _)) => Some(Subject::Process(end)),
        Obstacle::Blocked(Blocker::LinkDown { link, .. }) => Some(Subject::Link(link)),
        Obstacle::OnTheWay(message)
        | Obstacle::Parked { request: message, .. }
        | Obstacle::AwaitsAnswer { request: message, .. } => Some(Subject::Message(message)),
        Obstacle::FormerStart { broker, .. } => Some(Subject::Session(broker)),
        Obstacle::Blocked(_)
        | Obstacle::NotAsked { .. }
        | Obstacle::Pauses { .. }
        | Obstacle::AwaitsNews(_)
        | Obstacle::Electing
        | Obstacle::Committing
        | Obstacle::NoController
        | Obstacle::Busy { .. } => None,
    }
}

/// Whose last change made the condition what it is.
fn touched(view: PartitionView<'_>, explanation: &Explanation, question: Question) -> Option<Subject> {
    match explanation.reason {
        Reason::MarkBelow { held_by: Some(held), .. } => Some(Subject::FollowerEnd(held.broker)),
        Reason::MarkBelow { held_by: None, .. } | Reason::AllCommitted | Reason::BeyondLogEnd(_) => {
            view.leader().map(|(leader, _)| Subject::Log(leader.id))
        }
        Reason::TransactionNotEnded { by: Some(id), .. } => Some(Subject::Transaction(id)),
        Reason::TransactionNotEnded { by: None, .. } | Reason::BelowLogStart(_) => {
            view.leader().map(|(leader, _)| Subject::LogStart(leader.id))
        }
        Reason::NotInLeadersLog { leader, .. } => Some(Subject::Role(leader)),
        Reason::UnderMinIsr { .. } | Reason::Proposed(_) | Reason::OtherChangeProposed => Some(Subject::Isr),
        Reason::LacksCommitted { broker, .. } | Reason::BelowEpochStart { broker, .. } | Reason::MustFetch(broker) => {
            Some(Subject::FollowerEnd(broker))
        }
        Reason::IsFenced(broker) | Reason::ShuttingDown(broker) => Some(Subject::Registration(broker)),
        Reason::NoHeartbeat { broker, .. } => Some(Subject::Session(broker)),
        Reason::NotRegistered(broker) | Reason::NotCaughtUp { broker, .. } | Reason::HeartbeatDue(broker) => {
            Some(Subject::Duties(broker))
        }
        Reason::LeaderNotThere(_) | Reason::NobodyFit { .. } | Reason::NobodyCertain { .. } | Reason::NoReplica(_) => {
            Some(Subject::Partition)
        }
        Reason::LeaderHasNotHeard(broker) | Reason::LeaderHasNotSeen { leader: broker, .. } => {
            Some(Subject::Image(broker))
        }
        Reason::LedBefore { broker, .. } => Some(Subject::Role(broker)),
        Reason::KnowsNoLeader(client) | Reason::AsksAnother { client, .. } => Some(Subject::Leader(client)),
        Reason::OnTheWay(message) | Reason::QueuedBehind(message) => Some(Subject::Message(message)),
        Reason::NoOffset(consumer) | Reason::OffsetUnstable(consumer) => Some(Subject::Position(consumer)),
        Reason::InFlight { oldest, .. } => Some(Subject::Message(oldest)),
        Reason::NotPolled => match question {
            Question::ReadsNothing(consumer) => Some(Subject::Position(consumer)),
            _ => None,
        },
        Reason::WithOthers(_)
        | Reason::InTheOpenBatch
        | Reason::SendBlocked(_)
        | Reason::NoProducerId
        | Reason::WillBeSentAgain
        | Reason::NoAnswerWanted
        | Reason::GivenUp(_)
        | Reason::ProgramEnded(_)
        | Reason::ItHas
        | Reason::Unknown => match question {
            Question::NotAcknowledged(record) => Some(Subject::Record(record)),
            _ => None,
        },
    }
}
