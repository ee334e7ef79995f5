//! What an event is about. "Who touched this last?" and "where do two runs first differ?" are asked by subject.

use super::EventKind;
use crate::command::Link;
use crate::ids::{
    BrokerId, ConsumerIndex, ControllerId, Endpoint, GroupId, GroupIndex, MessageId, MessageKind, ProducerIndex,
    RecordId, TransactionalId,
};
use crate::state::MetadataRecord;

/// A thing that events change. Its name is the same in every fork of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Subject {
    Cluster,
    Network,
    /// The rule of what becomes of records that have been read.
    Storage,
    Link(Link),
    /// The records and the end of a broker's log.
    Log(BrokerId),
    HighWatermark(BrokerId),
    /// What the leader knows of a follower's log end.
    FollowerEnd(BrokerId),
    /// Requests that wait at a broker.
    Waiting(BrokerId),
    Fetcher(BrokerId),
    Producer(ProducerIndex),
    Record(RecordId),
    Message(MessageId),
    Position(ConsumerIndex),
    CommittedOffset(ConsumerIndex),
    /// A consumer's part in its group.
    Member(ConsumerIndex),
    /// A group, at its coordinator.
    Group(GroupIndex),
    /// A transactional id, at its coordinator.
    Transaction(TransactionalId),
    LogStart(BrokerId),
    /// The files of a broker's log.
    Segments(BrokerId),
    /// The table that a consumer's program keeps.
    Table(ConsumerIndex),
    /// Whether a process runs.
    Process(Endpoint),
    /// What is on a broker's disk for good.
    Disk(BrokerId),
    Clock(BrokerId),
    /// Whether a broker leads or follows, and in which epoch.
    Role(BrokerId),
    /// The in-sync replicas, as leader and controller have them.
    Isr,
    /// The partition as the controllers have it: leader, epochs, lists.
    Partition,
    /// A broker as the controllers have it.
    Registration(BrokerId),
    /// When the controller last heard of a broker.
    Session(BrokerId),
    MetadataCommit,
    /// A controller's part in the quorum.
    Quorum(ControllerId),
    /// What a broker believes of the cluster.
    Image(BrokerId),
    /// What a broker owes the controller.
    Duties(BrokerId),
    /// Whom a client takes for the leader.
    Leader(Endpoint),
    TopicSettings,
    CommitRule,
    TruncationRule,
}

impl Subject {
    /// Each partition has one of its own.
    #[must_use]
    pub fn is_of_partition(self) -> bool {
        match self {
            Subject::Log(_)
            | Subject::HighWatermark(_)
            | Subject::FollowerEnd(_)
            | Subject::Waiting(_)
            | Subject::Fetcher(_)
            | Subject::Position(_)
            | Subject::CommittedOffset(_)
            | Subject::LogStart(_)
            | Subject::Segments(_)
            | Subject::Disk(_)
            | Subject::Role(_)
            | Subject::Isr
            | Subject::Partition
            | Subject::Leader(_)
            | Subject::TopicSettings => true,
            Subject::Cluster
            | Subject::Network
            | Subject::Storage
            | Subject::Link(_)
            | Subject::Producer(_)
            | Subject::Record(_)
            | Subject::Message(_)
            | Subject::Table(_)
            | Subject::Member(_)
            | Subject::Group(_)
            | Subject::Transaction(_)
            | Subject::Process(_)
            | Subject::Clock(_)
            | Subject::Registration(_)
            | Subject::Session(_)
            | Subject::MetadataCommit
            | Subject::Quorum(_)
            | Subject::Image(_)
            | Subject::Duties(_)
            | Subject::CommitRule
            | Subject::TruncationRule => false,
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

impl EventKind {
    /// What this event changed, the most telling subject first; empty for what changes nothing.
    #[must_use]
    pub fn subjects(&self) -> Vec<Subject> {
        match self {
            EventKind::Commanded(_) | EventKind::Refused(_) | EventKind::TimePassed { .. } => Vec::new(),
            EventKind::Routine(event) => event.subjects(),
            EventKind::Cluster(event) => event.subjects(),
            EventKind::ClusterStarted(_) => vec![Subject::Cluster],
            EventKind::NetworkSet { .. } | EventKind::ScheduleSet(_) => vec![Subject::Network],
            EventKind::StorageSet(_) => vec![Subject::Storage],
            EventKind::CommitRuleSet(_) | EventKind::FencingSet(_) => vec![Subject::CommitRule],
            EventKind::TruncationRuleSet(_) => vec![Subject::TruncationRule],
            EventKind::LinkSet { link, .. } | EventKind::LinkHeld { link } | EventKind::LinkReleased { link } => {
                vec![Subject::Link(*link)]
            }
            EventKind::PartAnswered { request, .. } => vec![Subject::Message(*request)],
            EventKind::DuplicateFound { records, .. } => {
                records.iter().map(|record| Subject::Record(*record)).collect()
            }
            EventKind::ProducerAdded { producer, .. }
            | EventKind::ProducerIdAssigned { producer, .. }
            | EventKind::StuckTo { producer, .. }
            | EventKind::ProducerTurned { producer, .. }
            | EventKind::FlushAsked { producer } => vec![Subject::Producer(*producer)],
            EventKind::Producer { producer, event } => event.subjects(*producer),
            EventKind::TransactionTurned { id, .. } => vec![Subject::Transaction(*id)],
            EventKind::BatchHeld { broker, held } => {
                vec![Subject::Waiting(*broker), Subject::Message(held.produced.request)]
            }
            EventKind::ProducersExpired { broker } => vec![Subject::Segments(*broker)],
            EventKind::BatchReleased { broker, request } => vec![Subject::Waiting(*broker), Subject::Message(*request)],
            EventKind::RecordAccumulated { producer, record } => {
                vec![Subject::Record(record.name), Subject::Producer(*producer)]
            }
            EventKind::MessageSent { message, .. } => vec![Subject::Message(message.id)],
            EventKind::MessageDelivered { message } => match (message.id.kind, message.id.to) {
                (MessageKind::FetchResponse, Endpoint::Broker(follower)) => {
                    vec![Subject::Message(message.id), Subject::Fetcher(follower)]
                }
                _ => vec![Subject::Message(message.id)],
            },
            EventKind::MessageDropped { message } => vec![Subject::Message(message.id)],
            EventKind::BatchAppended { broker, .. } | EventKind::BatchCopied { broker, .. } => {
                vec![Subject::Log(*broker)]
            }
            EventKind::FollowerNoted { follower, .. } => vec![Subject::FollowerEnd(*follower)],
            EventKind::FollowerSeen { .. } => Vec::new(),
            EventKind::HighWatermarkAdvanced { broker, .. } | EventKind::HighWatermarkLearned { broker, .. } => {
                vec![Subject::HighWatermark(*broker)]
            }
            EventKind::LogStartMoved { broker, .. } => vec![Subject::LogStart(*broker)],
            EventKind::SegmentRolled { broker, .. } | EventKind::CleaningBegan { broker, .. } => {
                vec![Subject::Segments(*broker)]
            }
            EventKind::LogCleaned { broker, .. } => vec![Subject::Log(*broker), Subject::Segments(*broker)],
            EventKind::SegmentsDeleted { broker, .. } => vec![Subject::LogStart(*broker), Subject::Segments(*broker)],
            EventKind::RequestParked { broker, waiting } => {
                vec![Subject::Waiting(*broker), Subject::Message(waiting.request)]
            }
            EventKind::Acknowledged { producer, records, .. }
            | EventKind::SendFailed { producer, records, .. }
            | EventKind::SentWithoutAnswer { producer, records }
            | EventKind::ProducerEnded { producer, unsent: records } => {
                let records = records.iter().map(|record| Subject::Record(*record));
                records.chain([Subject::Producer(*producer)]).collect()
            }
            EventKind::SendWillBeRetried { producer, again, .. } => {
                let records = again.batch.names.iter().map(|record| Subject::Record(*record));
                records.chain([Subject::Producer(*producer)]).collect()
            }
            kind => kind.subjects_of_reading(),
        }
    }

    /// Of consumers.
    fn subjects_of_reading(&self) -> Vec<Subject> {
        match self {
            EventKind::ConsumerStopped { consumer, .. } | EventKind::AutoCommitted { consumer } => {
                vec![Subject::Position(*consumer)]
            }
            EventKind::RowChanged { consumer, .. } | EventKind::RowLeft { consumer, .. } => {
                vec![Subject::Table(*consumer)]
            }
            EventKind::ProgramDeployed { consumer, .. } => {
                vec![Subject::Table(*consumer), Subject::Position(*consumer)]
            }
            EventKind::ConsumerAdded { consumer, .. }
            | EventKind::RecordsRead { consumer, .. }
            | EventKind::PositionReset { consumer, .. }
            | EventKind::PositionSought { consumer, .. }
            | EventKind::ConsumerRestarted { consumer, .. }
            | EventKind::RecordsSkipped { consumer, .. }
            | EventKind::RecordsFetched { consumer, .. } => vec![Subject::Position(*consumer)],
            EventKind::OffsetCommitted { consumer, .. }
            | EventKind::CommitRefused { consumer, .. }
            | EventKind::CommitConfirmed { consumer, .. } => {
                vec![Subject::CommittedOffset(*consumer)]
            }
            EventKind::OffsetExpired { group, .. } | EventKind::OffsetLoaded { group, .. } => match group {
                GroupId::Alone(consumer) => vec![Subject::CommittedOffset(*consumer)],
                GroupId::Named(group) => vec![Subject::Group(*group)],
            },
            EventKind::Consumer(consumer, event) => vec![event.subject(*consumer)],
            EventKind::MemberTurned { consumer, .. } => vec![Subject::Member(*consumer)],
            EventKind::PartitionAssigned { consumer, .. } | EventKind::PartitionRevoked { consumer, .. } => {
                vec![Subject::Position(*consumer)]
            }
            EventKind::GroupTurned { group, .. } => vec![Subject::Group(*group)],
            kind => kind.subjects_in_cluster(),
        }
    }

    /// Of machines, metadata and roles.
    fn subjects_in_cluster(&self) -> Vec<Subject> {
        match self {
            // Not the request: its receiver doesn't notice, and still answers for reasons of its own.
            EventKind::RequestGivenUp { request, .. } => match request.from {
                Endpoint::Broker(follower) => vec![Subject::Fetcher(follower)],
                client => vec![Subject::Leader(client)],
            },
            EventKind::BackOffEnded { broker } => vec![Subject::Fetcher(*broker)],
            EventKind::LinkCut { link } | EventKind::LinkHealed { link } | EventKind::NextWillBeLost { link, .. } => {
                vec![Subject::Link(*link)]
            }
            EventKind::Crashed { at: Endpoint::Broker(broker), .. } => {
                vec![Subject::Process(Endpoint::Broker(*broker)), Subject::Log(*broker), Subject::Role(*broker)]
            }
            EventKind::Started { at: Endpoint::Broker(broker) } => {
                vec![Subject::Process(Endpoint::Broker(*broker)), Subject::HighWatermark(*broker)]
            }
            EventKind::Crashed { at, .. }
            | EventKind::Started { at }
            | EventKind::Froze { at }
            | EventKind::Thawed { at } => vec![Subject::Process(*at)],
            EventKind::Stopped { broker } => {
                vec![Subject::Process(Endpoint::Broker(*broker)), Subject::Role(*broker)]
            }
            EventKind::StopAsked { broker } => vec![Subject::Process(Endpoint::Broker(*broker))],
            EventKind::DiskWiped { broker } | EventKind::ReplicaDeleted { broker } => {
                vec![Subject::Log(*broker), Subject::Disk(*broker)]
            }
            EventKind::DiskSlowed { broker, .. }
            | EventKind::Flushed { broker, .. }
            | EventKind::MarkCheckpointed { broker, .. } => vec![Subject::Disk(*broker)],
            EventKind::ClockSet { broker, .. } => vec![Subject::Clock(*broker)],
            EventKind::MetadataAppended { record, .. } => metadata_subjects(record),
            EventKind::MetadataCommitted { .. } => vec![Subject::MetadataCommit],
            EventKind::QuorumTurned { controller, .. }
            | EventKind::MetadataCopied { controller, .. }
            | EventKind::MetadataTruncated { controller, .. }
            | EventKind::MetadataMarkLearned { controller, .. } => vec![Subject::Quorum(*controller)],
            EventKind::ControllerActivated { controller } => {
                vec![Subject::Quorum(*controller), Subject::MetadataCommit]
            }
            EventKind::MetadataReplayed { broker, .. } => vec![Subject::Image(*broker)],
            EventKind::HeartbeatNoted { broker, .. } => vec![Subject::Session(*broker)],
            EventKind::MetadataRequestParked { waiting, .. } => vec![Subject::Message(waiting.request)],
            EventKind::Registered { broker, .. }
            | EventKind::MetadataCaughtUp { broker }
            | EventKind::ControllerKnown { broker, .. }
            | EventKind::DutiesPlanned { broker, .. } => vec![Subject::Duties(*broker)],
            EventKind::BecameLeader { broker, .. } => vec![Subject::Role(*broker), Subject::Isr],
            EventKind::BecameFollower { broker, .. } => vec![Subject::Role(*broker), Subject::Fetcher(*broker)],
            EventKind::LostRole { broker } => vec![Subject::Role(*broker)],
            EventKind::LogTruncated { broker, .. } => vec![Subject::Log(*broker)],
            EventKind::IsrProposed { .. } | EventKind::IsrCommitted { .. } | EventKind::IsrRefused { .. } => {
                vec![Subject::Isr]
            }
            EventKind::EpochEndTold { broker, .. } => vec![Subject::Fetcher(*broker)],
            EventKind::LeaderLearnt { client, .. } | EventKind::LeaderDoubted { client } => {
                vec![Subject::Leader(*client)]
            }
            EventKind::PositionValidated { consumer } | EventKind::TruncationDetected { consumer, .. } => {
                vec![Subject::Position(*consumer)]
            }
            EventKind::AskLater { request, .. } => match (request.kind, request.from) {
                (MessageKind::Fetch | MessageKind::OffsetForLeaderEpoch, Endpoint::Broker(broker)) => {
                    vec![Subject::Message(*request), Subject::Fetcher(broker)]
                }
                (_, Endpoint::Broker(broker)) => vec![Subject::Message(*request), Subject::Duties(broker)],
                (_, Endpoint::Controller(id)) => vec![Subject::Message(*request), Subject::Quorum(id)],
                _ => vec![Subject::Message(*request)],
            },
            // All others are named above.
            _ => Vec::new(),
        }
    }

    /// What this event was decided by, besides its trigger.
    #[must_use]
    pub fn decided_by(&self) -> Vec<Subject> {
        match self {
            EventKind::BatchAppended { broker, .. } | EventKind::BatchCopied { broker, .. } => {
                vec![Subject::Log(*broker)]
            }
            EventKind::HighWatermarkAdvanced { broker, ends, .. } => {
                let followers = ends.iter().filter(|(id, _)| id != broker);
                [Subject::Log(*broker)].into_iter().chain(followers.map(|(id, _)| Subject::FollowerEnd(*id))).collect()
            }
            EventKind::HighWatermarkLearned { broker, .. } => {
                vec![Subject::Log(*broker), Subject::HighWatermark(*broker)]
            }
            EventKind::MessageDelivered { message } | EventKind::MessageDropped { message } => {
                vec![Subject::Message(message.id), Subject::Link(message.link()), Subject::Process(message.id.to)]
            }
            EventKind::LogTruncated { broker, .. } => vec![Subject::Role(*broker), Subject::Log(*broker)],
            EventKind::BecameLeader { broker, .. } | EventKind::BecameFollower { broker, .. } => {
                vec![Subject::Image(*broker), Subject::Log(*broker)]
            }
            EventKind::IsrProposed { .. } | EventKind::IsrCommitted { .. } => vec![Subject::Isr],
            EventKind::MetadataAppended { record, .. } => match &**record {
                MetadataRecord::BrokerRegistrationChange { broker, .. } => {
                    vec![Subject::Session(*broker), Subject::Registration(*broker)]
                }
                MetadataRecord::PartitionChange { .. } => vec![Subject::Partition],
                _ => Vec::new(),
            },
            EventKind::MetadataReplayed { .. } | EventKind::MetadataMarkLearned { .. } => vec![Subject::MetadataCommit],
            EventKind::MetadataTruncated { controller, .. } => vec![Subject::Quorum(*controller)],
            EventKind::TruncationDetected { consumer, .. } => vec![Subject::Position(*consumer)],
            EventKind::Cluster(event) => event.decided_by(),
            EventKind::LogStartMoved { .. } => vec![Subject::Storage],
            EventKind::SegmentRolled { broker, .. }
            | EventKind::SegmentsDeleted { broker, .. }
            | EventKind::CleaningBegan { broker, .. }
            | EventKind::LogCleaned { broker, .. } => {
                vec![Subject::Log(*broker), Subject::Segments(*broker), Subject::TopicSettings]
            }
            EventKind::RecordsRead { consumer, .. } => vec![Subject::Position(*consumer)],
            EventKind::ConsumerRestarted { consumer, .. } => vec![Subject::CommittedOffset(*consumer)],
            EventKind::OffsetExpired { .. } | EventKind::OffsetLoaded { .. } => self.subjects(),
            EventKind::PartitionAssigned { consumer, .. }
            | EventKind::PartitionRevoked { consumer, .. }
            | EventKind::CommitRefused { consumer, .. } => vec![Subject::Member(*consumer)],
            EventKind::RowChanged { consumer, .. } => vec![Subject::Table(*consumer)],
            EventKind::PositionReset { .. } => {
                vec![Subject::LogStart(BrokerId(1)), Subject::HighWatermark(BrokerId(1))]
            }
            _ => Vec::new(),
        }
    }
}
