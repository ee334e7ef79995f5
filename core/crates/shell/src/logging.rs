//! What brokers and simulated clients would log. The lines are a selection, abridged from Kafka's own.

use crate::failure::Exception;
use kafka_lab_model::ids::{Endpoint, PartitionId};
use kafka_lab_sim::application::{self, HandlerEvent};
use kafka_lab_sim::client::ApiError;
use kafka_lab_sim::event::{ClusterEvent, ConsumerEvent, Event, EventKind};
use kafka_lab_sim::groups::member::{ExitReason, Member, MemberTurn};
use kafka_lab_sim::groups::{GroupPhase, GroupTurn};
use kafka_lab_sim::world::{ErrorCode, MetadataRecord};
use kafka_lab_view::cluster::Level::{self, Error, Info, Warn};
use kafka_lab_view::cluster::ProcessLogs;

type Line = (Endpoint, Level, String);

/// A [`Logger`](kafka_lab_view::cluster::Logger).
pub fn log(logs: &mut ProcessLogs, event: &Event) {
    let partition = event.partition.unwrap_or(PartitionId::FIRST);
    let mut writers = [of_process, of_cluster, of_replica, of_producer, of_consumer].into_iter();
    if let Some((source, level, message)) = writers.find_map(|write| write(&event.kind, partition)) {
        logs.write(event.tick, source, level, event.names.resolve(message));
    }
}

fn line(source: impl Into<Endpoint>, level: Level, message: impl Into<String>) -> Option<Line> {
    Some((source.into(), level, message.into()))
}

fn of_process(kind: &EventKind, _: PartitionId) -> Option<Line> {
    match *kind {
        EventKind::Started { at: Endpoint::Broker(id) } => line(id, Info, "Transition from SHUTDOWN to STARTING"),
        EventKind::MetadataCaughtUp { broker } => line(broker, Info, "The broker has caught up with the metadata"),
        EventKind::StopAsked { broker } => line(broker, Info, "Beginning controlled shutdown."),
        EventKind::Stopped { broker } => line(broker, Info, "shut down completed"),
        EventKind::Crashed { at, .. } => line(at, Error, "(the process exited unexpectedly)"),
        EventKind::Started { at } => line(at, Info, "(the process started)"),
        EventKind::ProducerAdded { producer, .. } => line(producer, Info, "(the process started)"),
        EventKind::ConsumerAdded { consumer, settings, .. } if settings.member.is_some() => {
            line(consumer, Info, "(the process started)")
        }
        EventKind::ProducerEnded { producer, .. } => line(producer, Info, "(the process stopped)"),
        EventKind::Consumer(id, ConsumerEvent::Closed) => line(id, Info, "(the process stopped)"),
        EventKind::Cluster(ClusterEvent::AddressUnreachable { client, broker, address }) => {
            let problem = "could not be established. Node may not be available.";
            line(client, Warn, format!("Connection to node {broker} ({address}) {problem}"))
        }
        EventKind::RequestGivenUp { request, error, .. } if let Endpoint::Broker(node) = request.to => {
            let message = match error {
                ErrorCode::RequestTimedOut => format!("Disconnecting from node {node} due to request timeout."),
                _ => format!("Node {node} disconnected."),
            };
            line(request.from, Warn, message)
        }
        _ => None,
    }
}

fn of_cluster(kind: &EventKind, _: PartitionId) -> Option<Line> {
    match *kind {
        EventKind::Cluster(ClusterEvent::LogDirFailed { broker } | ClusterEvent::StartFailed { broker }) => {
            line(broker, Error, "Shutdown broker because all log dirs have failed: No space left on device")
        }
        EventKind::MetadataAppended { controller, ref record, .. } => match **record {
            MetadataRecord::BrokerRegistrationChange { broker, fenced: true, .. } => {
                line(controller, Info, format!("Fencing broker {broker}"))
            }
            MetadataRecord::BrokerRegistrationChange { broker, shutting_down: false, .. } => {
                line(controller, Info, format!("Unfencing broker {broker}"))
            }
            _ => None,
        },
        EventKind::GroupTurned { broker, group, turn: GroupTurn::Phase, ref coordinated } => {
            let generation = coordinated.epoch();
            let message = match coordinated.state() {
                GroupPhase::PreparingRebalance => {
                    format!("Preparing to rebalance group {group} with old generation {generation}")
                }
                GroupPhase::Stable => format!("Stabilized group {group} generation {generation}"),
                GroupPhase::Empty => format!("Group {group} with generation {generation} is now empty."),
                _ => return None,
            };
            line(broker, Info, message)
        }
        _ => None,
    }
}

fn of_replica(kind: &EventKind, partition: PartitionId) -> Option<Line> {
    let (broker, level, message) = match *kind {
        EventKind::BecameLeader { broker, ref leading } => {
            (broker, Info, format!("Leader starts at leader epoch {}", leading.epoch.0))
        }
        EventKind::IsrCommitted { broker, isr, .. } => {
            (broker, Info, format!("ISR updated to {}", crate::tools::join(isr.iter(), ",")))
        }
        EventKind::LogTruncated { broker, from, to, .. } if to < from => {
            (broker, Info, format!("Truncating to offset {to}"))
        }
        EventKind::SegmentsDeleted { broker, to, .. } => {
            (broker, Info, format!("Incremented log start offset to {to} due to segment deletion"))
        }
        EventKind::ReplicaDeleted { broker } | EventKind::Cluster(ClusterEvent::LogDeleted { broker }) => {
            (broker, Info, "Deleted log".to_owned())
        }
        EventKind::Cluster(ClusterEvent::ReplicaStalled { broker }) => {
            (broker, Warn, "ReplicaFetcher: Partition marked as failed".to_owned())
        }
        _ => return None,
    };
    line(broker, level, format!("[{partition}] {message}")).filter(|_| !partition.topic.is_internal())
}

fn of_producer(kind: &EventKind, partition: PartitionId) -> Option<Line> {
    match *kind {
        EventKind::SendWillBeRetried { producer, error, .. } => {
            let name = error.name();
            line(producer, Warn, format!("Got error produce response on {partition}, retrying. Error: {name}"))
        }
        EventKind::SendFailed { producer, error, .. } => {
            line(producer, Error, format!("Send to {} failed: {}", partition.topic, exception(error, partition)))
        }
        _ => None,
    }
}

fn exception(error: ErrorCode, partition: PartitionId) -> String {
    let too_large = |setting| format!("RecordTooLargeException: The message is larger than {setting}.");
    match error {
        ErrorCode::RecordTooLarge => too_large("max.request.size"),
        ErrorCode::RecordExceedsBuffer => too_large("buffer.memory"),
        ErrorCode::BatchExceedsBuffer => "IllegalArgumentException: batch.size exceeds buffer.memory.".to_owned(),
        ErrorCode::BufferExhausted => "BufferExhaustedException: No memory within max.block.ms.".to_owned(),
        ErrorCode::TransactionAborted => "TransactionAbortedException: The transaction was aborted.".to_owned(),
        ErrorCode::MetadataTimeout => format!("TimeoutException: Topic {} not present in metadata.", partition.topic),
        ErrorCode::DeliveryTimeout | ErrorCode::ExpiredUnsent => {
            format!("TimeoutException: Expiring record(s) for {partition}")
        }
        _ => {
            let Exception { class, message, .. } = Exception::of(ApiError::from(error));
            format!("{}: {message}", class.rsplit('.').next().unwrap_or_default())
        }
    }
}

fn of_consumer(kind: &EventKind, partition: PartitionId) -> Option<Line> {
    match *kind {
        EventKind::MemberTurned { consumer, turn, ref member } => of_member(consumer.into(), turn, member),
        EventKind::PartitionAssigned { consumer, position, unstable: false } => {
            line(consumer, Info, format!("Setting offset for partition {partition} to {position}"))
        }
        EventKind::PartitionRevoked { consumer, lost } => {
            let verb = if lost { "Lost" } else { "Revoke" };
            line(consumer, Info, format!("{verb} previously assigned partition {partition}"))
        }
        EventKind::PositionReset { consumer, to, .. } => {
            line(consumer, Info, format!("Resetting offset for partition {partition} to {to}"))
        }
        EventKind::CommitRefused { consumer, error: ErrorCode::UnknownMemberId | ErrorCode::IllegalGeneration } => {
            line(consumer, Error, "CommitFailedException: The consumer is not part of an active group.")
        }
        EventKind::CommitRefused { consumer, error } => {
            line(consumer, Warn, format!("Offset commit failed: {}", exception(error, partition)))
        }
        EventKind::Consumer(id, ConsumerEvent::Handler(ref event)) => {
            let (level, offset, outcome) = match **event {
                HandlerEvent::Threw(application::Exception::BadRecord(offset)) => (Error, offset, "exiting".to_owned()),
                HandlerEvent::Threw(_) => return line(id, Error, "Could not write the output; exiting"),
                HandlerEvent::WillRetry { offset, .. } => (Warn, offset, "retrying".to_owned()),
                HandlerEvent::Skipped { offset } => (Warn, offset, "skipping it".to_owned()),
                HandlerEvent::DeadLettered { offset, output: (_, topic) } => (Warn, offset, format!("sent to {topic}")),
                _ => return None,
            };
            line(id, level, format!("Exception while processing {partition} at offset {offset}; {outcome}"))
        }
        _ => None,
    }
}

fn of_member(id: Endpoint, turn: MemberTurn, member: &Member) -> Option<Line> {
    match turn {
        MemberTurn::Joins => line(id, Info, "(Re-)joining group"),
        MemberTurn::Joined => line(id, Info, format!("Successfully joined group with generation {}", member.epoch)),
        MemberTurn::FellOut if member.exit_reason() == ExitReason::PollTimeout => {
            let reason = "The time between calls to poll() was longer than max.poll.interval.ms.";
            line(id, Warn, format!("consumer poll timeout has expired. {reason}"))
        }
        MemberTurn::FellOut => line(id, Info, "Resetting generation and member id"),
        _ => None,
    }
}
