//! The controllers' quorum, and their metadata log.

use super::Subject;
use crate::command::ElectionType;
use crate::ids::{BrokerId, ControllerId, Offset, TopicName};
use crate::rules::quorum_voter::QuorumVoter;
use crate::rules::quorum_voting::QuorumTurn;
use crate::state::{MetadataRecord, MetadataWaiting, Session, TopicId};
use std::sync::Arc;

#[derive(Debug, PartialEq, Eq)]
#[rustfmt::skip]
pub enum ControllerEvent {
    /// The active controller wrote a record at the end of the metadata log.
    MetadataAppended { controller: ControllerId, offset: Offset, epoch: i32, record: Arc<MetadataRecord> },
    /// Metadata below this is on a majority of the controllers.
    MetadataCommitted { controller: ControllerId, to: Offset },
    /// A controller that follows wrote down a record of the one that leads.
    MetadataCopied { controller: ControllerId, offset: Offset, epoch: i32, record: Arc<MetadataRecord> },
    /// A controller dropped what the log of the one that leads has not.
    MetadataTruncated { controller: ControllerId, from: Offset, to: Offset },
    /// A controller that follows was told that the metadata below this is committed.
    MetadataMarkLearned { controller: ControllerId, to: Offset },
    /// A controller's part in the quorum changed; from here on it is this.
    QuorumTurned { controller: ControllerId, turn: QuorumTurn, voter: Arc<QuorumVoter> },
    /// A controller that was elected is active: a majority has the first record of its epoch.
    ControllerActivated { controller: ControllerId },
    /// The controller heard of a broker.
    HeartbeatNoted { controller: ControllerId, broker: BrokerId, session: Session },
    /// A request waits at the controller.
    MetadataRequestParked { controller: ControllerId, waiting: MetadataWaiting },
    /// The quorum has committed the deletion. A later topic with this name gets `next_id`.
    TopicDeleted { controller: ControllerId, topic: TopicName, next_id: TopicId },
    /// Every partition of the topic already has the leader that this election is for.
    ElectionNotNeeded { topic: TopicName, kind: ElectionType },
}

impl ControllerEvent {
    pub(super) fn subjects(&self) -> Vec<Subject> {
        match self {
            Self::MetadataAppended { record, .. } => metadata_subjects(record),
            Self::MetadataCommitted { .. } => vec![Subject::MetadataCommit],
            Self::QuorumTurned { controller, .. }
            | Self::MetadataCopied { controller, .. }
            | Self::MetadataTruncated { controller, .. }
            | Self::MetadataMarkLearned { controller, .. } => vec![Subject::Quorum(*controller)],
            Self::ControllerActivated { controller } => {
                vec![Subject::Quorum(*controller), Subject::MetadataCommit]
            }
            Self::HeartbeatNoted { broker, .. } => vec![Subject::Session(*broker)],
            Self::MetadataRequestParked { waiting, .. } => vec![Subject::Message(waiting.request)],
            Self::TopicDeleted { .. } => vec![Subject::MetadataCommit, Subject::Partition],
            Self::ElectionNotNeeded { .. } => Vec::new(),
        }
    }
}

/// What a metadata record is about.
fn metadata_subjects(record: &MetadataRecord) -> Vec<Subject> {
    match record {
        MetadataRecord::LeaderChange { .. } => vec![Subject::MetadataCommit],
        MetadataRecord::RegisterBroker { broker, .. }
        | MetadataRecord::UnregisterBroker { broker }
        | MetadataRecord::BrokerRegistrationChange { broker, .. } => {
            vec![Subject::Registration(*broker)]
        }
        MetadataRecord::Partition(_) | MetadataRecord::PartitionChange { .. } => vec![Subject::Partition],
        MetadataRecord::Config(_)
        | MetadataRecord::LogConfig(_)
        | MetadataRecord::InternalTopicConfig { .. }
        | MetadataRecord::MaxMessageBytes(_)
        | MetadataRecord::RemoveTopic { .. } => vec![Subject::TopicSettings],
    }
}
