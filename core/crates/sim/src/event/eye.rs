//! What an event is to somebody who watches: about one partition or all of them, and worth a look or not.

use super::EventKind;
use crate::groups::GroupTurn;
use crate::groups::member::MemberTurn;
use crate::rules::quorum_voting::QuorumTurn;
use crate::state::{MetadataRecord, Wants};

impl EventKind {
    /// Whether it is about one partition, and not about a process, a message or the network.
    #[must_use]
    pub fn is_of_partition(&self) -> bool {
        match self {
            EventKind::RecordAccumulated { .. }
            | EventKind::Acknowledged { .. }
            | EventKind::SendWillBeRetried { .. }
            | EventKind::SentWithoutAnswer { .. }
            | EventKind::FollowerSeen { .. } => true,
            EventKind::MetadataReplayed { record, .. } | EventKind::MetadataCopied { record, .. } => {
                matches!(**record, MetadataRecord::Partition(_) | MetadataRecord::PartitionChange { .. })
            }
            EventKind::SendFailed { error, .. } => !error.is_raised_by_send(),
            EventKind::Producer { event, .. } => event.is_of_partition(),
            // A member of a group gets its partitions later.
            EventKind::ConsumerAdded { settings, .. } if settings.member.is_some() => false,
            kind => kind.subjects().first().is_some_and(|subject| subject.is_of_partition()),
        }
    }

    /// Whether the eye may skip it: set-up, passing time, messages that bring nothing new.
    #[must_use]
    pub fn is_bookkeeping(&self) -> bool {
        match self {
            EventKind::Commanded(_)
            | EventKind::Cluster(super::ClusterEvent::StatementStarted { .. })
            | EventKind::NetworkSet { .. }
            | EventKind::LinkSet { .. }
            | EventKind::ScheduleSet(_)
            | EventKind::RecordsFetched { .. }
            | EventKind::SentWithoutAnswer { .. }
            | EventKind::BackOffEnded { .. }
            | EventKind::AskLater { .. }
            | EventKind::FollowerSeen { .. }
            | EventKind::PartAnswered { .. }
            | EventKind::StuckTo { .. }
            | EventKind::HeartbeatNoted { .. }
            | EventKind::MetadataRequestParked { .. }
            | EventKind::MetadataCommitted { .. }
            | EventKind::MetadataCopied { .. }
            | EventKind::MetadataReplayed { .. }
            | EventKind::MetadataMarkLearned { .. }
            | EventKind::QuorumTurned {
                turn:
                    QuorumTurn::NotedFetch { .. }
                    | QuorumTurn::HeardLeader
                    | QuorumTurn::Reminded
                    | QuorumTurn::EnteredEpoch
                    | QuorumTurn::BecameProspective
                    | QuorumTurn::CountedVote { .. }
                    | QuorumTurn::GaveUp
                    | QuorumTurn::HeardResignation,
                ..
            }
            | EventKind::ControllerKnown { .. }
            | EventKind::DutiesPlanned { .. }
            | EventKind::MarkCheckpointed { .. }
            | EventKind::PositionValidated { .. }
            | EventKind::AutoCommitted { .. }
            | EventKind::MemberTurned { turn: MemberTurn::Beats, .. }
            | EventKind::GroupTurned { turn: GroupTurn::Heard, .. }
            | EventKind::ProducerTurned { news: false, .. }
            | EventKind::TransactionTurned { news: false, .. }
            | EventKind::BatchReleased { .. }
            | EventKind::Cluster(super::ClusterEvent::TopicIdLearned { .. })
            | EventKind::TimePassed { .. } => true,
            EventKind::MessageSent { message, .. }
            | EventKind::MessageDelivered { message }
            | EventKind::MessageDropped { message } => message.is_quiet(),
            // The story shows commits, so it has to say that some are left out.
            EventKind::Routine(super::RoutineEvent::Postponed(postponement)) => postponement.commits() == 0,
            EventKind::Routine(super::RoutineEvent::Feature(event)) => event.is_bookkeeping(),
            EventKind::Routine(_) => true,
            EventKind::Consumer(_, event) => event.is_bookkeeping(),
            EventKind::Producer { event, .. } => event.is_bookkeeping(),
            EventKind::RequestParked { waiting, .. } => matches!(waiting.wants, Wants::Records { .. }),
            _ => false,
        }
    }
}
