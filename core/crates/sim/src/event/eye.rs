//! What an event is to somebody who watches: about one partition or all of them, and worth a look or not.

use super::{
    BrokerEvent, ClientEvent, ClusterEvent, ConsumerEvent, ControllerEvent, EventKind, GroupEvent, LogEvent,
    NetworkEvent, ReplicaEvent, TransactionEvent,
};
use crate::features::{CacheEvent, FaultEvent, ShareCause, ShareEvent};
use crate::groups::GroupTurn;
use crate::rules::quorum_voting::QuorumTurn;
use crate::state::{MetadataRecord, Wants};

impl EventKind {
    /// Whether it is about one partition, and not about a process, a message or the network.
    #[must_use]
    pub fn is_of_partition(&self) -> bool {
        match self {
            EventKind::Replica(ReplicaEvent::FollowerSeen { .. }) => true,
            EventKind::Broker(BrokerEvent::MetadataReplayed { record, .. })
            | EventKind::Controller(ControllerEvent::MetadataCopied { record, .. }) => {
                matches!(**record, MetadataRecord::Partition(_) | MetadataRecord::PartitionChange { .. })
            }
            EventKind::Producer(_, event) => event.is_of_partition(),
            // A member of a group gets its partitions later.
            EventKind::Consumer(_, ConsumerEvent::ConsumerAdded { settings, .. }) if settings.member.is_some() => false,
            kind => kind.subjects().first().is_some_and(|subject| subject.is_of_partition()),
        }
    }

    /// Whether the eye may skip it: set-up, passing time, messages that bring nothing new.
    #[must_use]
    pub fn is_bookkeeping(&self) -> bool {
        match self {
            EventKind::Commanded(_)
            | EventKind::Network(NetworkEvent::NetworkSet { .. } | NetworkEvent::LinkSet { .. })
            | EventKind::Cluster(ClusterEvent::ScheduleSet(_))
            | EventKind::Replica(ReplicaEvent::BackOffEnded { .. })
            | EventKind::Network(NetworkEvent::AskLater { .. })
            | EventKind::Replica(ReplicaEvent::FollowerSeen { .. } | ReplicaEvent::PartAnswered { .. })
            | EventKind::Controller(
                ControllerEvent::HeartbeatNoted { .. }
                | ControllerEvent::MetadataRequestParked { .. }
                | ControllerEvent::MetadataCommitted { .. }
                | ControllerEvent::MetadataCopied { .. },
            )
            | EventKind::Broker(BrokerEvent::MetadataReplayed { .. })
            | EventKind::Controller(
                ControllerEvent::MetadataMarkLearned { .. }
                | ControllerEvent::QuorumTurned {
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
                },
            )
            | EventKind::Broker(BrokerEvent::ControllerKnown { .. } | BrokerEvent::DutiesPlanned { .. })
            | EventKind::Log(LogEvent::MarkCheckpointed { .. })
            | EventKind::Group(GroupEvent::GroupTurned { turn: GroupTurn::Heard, .. })
            | EventKind::Transaction(
                TransactionEvent::TransactionTurned { news: false, .. } | TransactionEvent::BatchReleased { .. },
            )
            | EventKind::Client(ClientEvent::TopicIdLearned { .. })
            | EventKind::TimePassed { .. } => true,
            EventKind::Network(
                NetworkEvent::MessageSent { message, .. }
                | NetworkEvent::MessageDelivered { message }
                | NetworkEvent::MessageDropped { message },
            ) => message.is_quiet(),
            // The story shows commits, so it has to say that some are left out.
            EventKind::Routine(super::RoutineEvent::Postponed(postponement)) => postponement.commits() == 0,
            EventKind::Share(_, ShareEvent::RecordsChanged { cause, records, .. }) => {
                records.is_empty() && *cause == ShareCause::Unloaded
            }
            EventKind::Cache(_, CacheEvent::Read { batches, .. }) => batches.iter().all(|batch| batch.is_hit),
            EventKind::Fault(event) => matches!(event, FaultEvent::Matched { .. } | FaultEvent::CommandRefused(_)),
            EventKind::Noted(_) | EventKind::Cache(_, CacheEvent::ResponseReleased { .. }) => true,
            EventKind::Routine(_) => true,
            EventKind::Consumer(_, event) => event.is_bookkeeping(),
            EventKind::Producer(_, event) => event.is_bookkeeping(),
            EventKind::Replica(ReplicaEvent::RequestParked { waiting, .. }) => {
                matches!(waiting.wants, Wants::Records { .. })
            }
            _ => false,
        }
    }
}
