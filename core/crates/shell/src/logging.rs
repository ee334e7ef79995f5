//! What brokers and simulated clients would log. The lines are a selection, abridged from Kafka's own.

use crate::failure::Exception;
use kafka_lab_analysis::summary::Summarizer;
use kafka_lab_model::ids::{Endpoint, Offset, PartitionId};
use kafka_lab_picture::cluster::Level::{self, Error, Info, Warn};
use kafka_lab_picture::cluster::ProcessLogs;
use kafka_lab_sim::application::{self, HandlerEvent};
use kafka_lab_sim::client::ApiError;
use kafka_lab_sim::client::admin::GroupDescription;
use kafka_lab_sim::command::GroupProtocol;
use kafka_lab_sim::event::{
    BrokerEvent, ClientEvent, ConsumerEvent, ControllerEvent, Event, EventKind, GroupEvent, LogEvent, NetworkEvent,
    ProcessEvent, ProducerEvent, ReplicaEvent,
};
use kafka_lab_sim::groups::member::{ExitReason, Member, MemberTurn};
use kafka_lab_sim::groups::{Coordinated, GroupPhase, GroupTurn};
use kafka_lab_sim::world::{ErrorCode, MetadataRecord};

/// A group of the consumer protocol starts at epoch 1, and its first member bumps that.
const FIRST_MEMBER_EPOCH: i32 = 2;

type Line = (Endpoint, Level, String);

/// A [`Logger`](kafka_lab_picture::cluster::Logger).
pub fn log(logs: &mut ProcessLogs, event: &Event, summarizer: &Summarizer) {
    let (kind, partition) = (&event.kind, event.partition.unwrap_or(PartitionId::FIRST));
    let lines = match *kind {
        EventKind::Group(GroupEvent::GroupTurned { turn: GroupTurn::Heard | GroupTurn::Deleted, .. }) => return,
        EventKind::Group(GroupEvent::GroupTurned { broker, group, turn, ref coordinated }) => {
            let description = coordinated.describe(&event.names.resolve(group), &event.names);
            let messages = match description.epochs {
                None => Vec::from_iter(of_classic_group(&description, turn, coordinated)),
                Some(epochs) => of_consumer_group(&description, turn, epochs, |it| logs.contains(broker.into(), it)),
            };
            messages.into_iter().filter_map(|message| line(broker, Info, message)).collect()
        }
        EventKind::Consumer(consumer, ConsumerEvent::PartitionAssigned { position, unstable: false }) => {
            let messages = if summarizer.committed_offset(consumer, partition) == Some(position) {
                vec![format!("Setting offset for partition {partition} to the committed offset {position}")]
            } else {
                vec![format!("Found no committed offset for partition {partition}"), resetting(partition, position)]
            };
            messages.into_iter().filter_map(|message| line(consumer, Info, message)).collect()
        }
        EventKind::Consumer(consumer, ConsumerEvent::PositionReset { from, to, .. }) => {
            let reason = format!("Fetch position {from} is out of range for partition {partition}, resetting offset");
            [reason, resetting(partition, to)].into_iter().filter_map(|it| line(consumer, Info, it)).collect()
        }
        EventKind::Controller(ControllerEvent::MetadataAppended { controller, ref record, .. }) => {
            Vec::from_iter(of_controller(record, summarizer).and_then(|message| line(controller, Info, message)))
        }
        _ => {
            let mut writers = [of_process, of_replica, of_producer, of_consumer].into_iter();
            Vec::from_iter(writers.find_map(|write| write(kind, partition)))
        }
    };
    for (source, level, message) in lines {
        logs.write(event.tick, source, level, event.names.resolve(message));
    }
}

fn resetting(partition: PartitionId, to: Offset) -> String {
    format!("Resetting offset for partition {partition} to position {to}.")
}

fn line(source: impl Into<Endpoint>, level: Level, message: impl Into<String>) -> Option<Line> {
    Some((source.into(), level, message.into()))
}

fn of_process(kind: &EventKind, _: PartitionId) -> Option<Line> {
    match *kind {
        EventKind::Process(ProcessEvent::Started { at: Endpoint::Broker(id) }) => {
            line(id, Info, "Transition from SHUTDOWN to STARTING")
        }
        EventKind::Broker(BrokerEvent::MetadataCaughtUp { broker }) => {
            line(broker, Info, "The broker has caught up with the metadata")
        }
        EventKind::Process(ProcessEvent::StopAsked { broker }) => line(broker, Info, "Beginning controlled shutdown."),
        EventKind::Process(ProcessEvent::Stopped { broker }) => line(broker, Info, "shut down completed"),
        EventKind::Process(ProcessEvent::Crashed { at, .. }) => line(at, Error, "(the process exited unexpectedly)"),
        EventKind::Process(ProcessEvent::Started { at }) => line(at, Info, "(the process started)"),
        EventKind::Producer(producer, ProducerEvent::ProducerAdded { .. }) => {
            line(producer, Info, "(the process started)")
        }
        EventKind::Consumer(consumer, ConsumerEvent::ConsumerAdded { settings, .. }) if settings.member.is_some() => {
            line(consumer, Info, "(the process started)")
        }
        EventKind::Producer(producer, ProducerEvent::ProducerEnded { .. }) => {
            line(producer, Info, "(the process stopped)")
        }
        EventKind::Consumer(id, ConsumerEvent::Closed) => line(id, Info, "(the process stopped)"),
        EventKind::Broker(BrokerEvent::LogDirFailed { broker }) => {
            line(broker, Error, "Shutdown broker because all log dirs have failed: No space left on device")
        }
        EventKind::Client(ClientEvent::AddressUnreachable { client, broker, ref address })
            if let Some(host) = address.unknown_host() =>
        {
            let cause = format!("java.net.UnknownHostException: {host}");
            line(client, Warn, format!("Error connecting to node {address} (id: {broker}): {cause}"))
        }
        EventKind::Client(ClientEvent::AddressUnreachable { client, broker, address }) => {
            let problem = "could not be established. Node may not be available.";
            line(client, Warn, format!("Connection to node {broker} ({address}) {problem}"))
        }
        EventKind::Network(NetworkEvent::RequestGivenUp { request, error, .. })
            if let Endpoint::Broker(node) = request.to =>
        {
            let message = match error {
                ErrorCode::RequestTimedOut => format!("Disconnecting from node {node} due to request timeout."),
                _ => format!("Node {node} disconnected."),
            };
            line(request.from, Info, message)
        }
        _ => None,
    }
}

fn of_controller(record: &MetadataRecord, summarizer: &Summarizer) -> Option<String> {
    let &MetadataRecord::BrokerRegistrationChange { broker, fenced, shutting_down } = record else { return None };
    Some(match (fenced, shutting_down) {
        (true, _) if summarizer.is_shutting_down(broker) => {
            format!("The request from broker {broker} to shut down has been granted")
        }
        (true, _) => format!("Fencing broker {broker} because its session has timed out."),
        (false, true) => format!("Unfenced broker {broker} has requested and been granted a controlled shutdown."),
        (false, false) => format!("The request from broker {broker} to unfence has been granted"),
    })
}

fn of_classic_group(description: &GroupDescription, turn: GroupTurn, coordinated: &Coordinated) -> Option<String> {
    let (group, generation) = (&description.listing.group_id, coordinated.epoch());
    Some(match coordinated.state() {
        _ if turn != GroupTurn::Phase => return None,
        GroupPhase::PreparingRebalance => {
            format!("Preparing to rebalance group {group} with old generation {generation}")
        }
        GroupPhase::Stable => format!("Stabilized group {group} generation {generation}"),
        GroupPhase::Empty => format!("Group {group} with generation {generation} is now empty."),
        _ => return None,
    })
}

/// The event only has the group's new state, so this leaves out what the coordinator has already logged.
fn of_consumer_group(
    description: &GroupDescription,
    turn: GroupTurn,
    (epoch, target_epoch): (i32, i32),
    is_logged: impl Fn(&str) -> bool,
) -> Vec<String> {
    let prefixed = |message: String| format!("[GroupId {}] {message}", description.listing.group_id);
    let bumped = prefixed(format!("Bumped group epoch to {epoch}"));
    // A new coordinator finds a group that nobody has just joined.
    if turn == GroupTurn::Found && epoch > FIRST_MEMBER_EPOCH {
        return Vec::new();
    }
    let newest = description.members.iter().filter(|it| it.assignment.is_empty() || it.epoch == Some(epoch));
    let joins = newest.filter(|_| !is_logged(&bumped)).map(|member| {
        let protocol = if member.is_classic { "classic" } else { "consumer" };
        prefixed(format!("Member {} joins the consumer group using the {protocol} protocol.", member.member_id))
    });
    let target = prefixed(format!("Computed a new target assignment for epoch {target_epoch}"));
    let target = (!description.members.is_empty()).then_some(target);
    joins.chain([bumped.clone()]).chain(target).filter(|message| !is_logged(message)).collect()
}

fn of_replica(kind: &EventKind, partition: PartitionId) -> Option<Line> {
    let (broker, level, message) = match *kind {
        EventKind::Replica(ReplicaEvent::BecameLeader { broker, ref leading }) => {
            (broker, Info, format!("Leader starts at leader epoch {}", leading.epoch.0))
        }
        EventKind::Replica(ReplicaEvent::IsrCommitted { broker, isr, .. }) => {
            (broker, Info, format!("ISR updated to {}", crate::tools::join(isr.iter(), ",")))
        }
        EventKind::Log(LogEvent::LogTruncated { broker, from, to, .. }) if to < from => {
            (broker, Info, format!("Truncating to offset {to}"))
        }
        EventKind::Log(LogEvent::SegmentsDeleted { broker, to, .. }) => {
            (broker, Info, format!("Incremented log start offset to {to} due to segment deletion"))
        }
        EventKind::Log(LogEvent::ReplicaDeleted { broker } | LogEvent::LogDeleted { broker }) => {
            (broker, Info, "Deleted log".to_owned())
        }
        EventKind::Replica(ReplicaEvent::ReplicaStalled { broker }) => {
            (broker, Warn, "ReplicaFetcher: Partition marked as failed".to_owned())
        }
        _ => return None,
    };
    line(broker, level, format!("[{partition}] {message}")).filter(|_| !partition.topic.is_internal())
}

fn of_producer(kind: &EventKind, partition: PartitionId) -> Option<Line> {
    match *kind {
        EventKind::Producer(producer, ProducerEvent::SendWillBeRetried { error, .. }) => {
            let name = error.name();
            line(producer, Warn, format!("Got error produce response on {partition}, retrying. Error: {name}"))
        }
        EventKind::Producer(producer, ProducerEvent::SendFailed { error, .. }) => {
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
        EventKind::Consumer(consumer, ConsumerEvent::MemberTurned { turn, ref member }) => {
            of_member(consumer.into(), turn, member)
        }
        EventKind::Consumer(consumer, ConsumerEvent::PartitionRevoked { lost }) => {
            let verb = if lost { "Lost" } else { "Revoke" };
            line(consumer, Info, format!("{verb} previously assigned partition {partition}"))
        }
        EventKind::Consumer(
            consumer,
            ConsumerEvent::CommitRefused { error: ErrorCode::UnknownMemberId | ErrorCode::IllegalGeneration },
        ) => line(consumer, Error, "CommitFailedException: The consumer is not part of an active group."),
        EventKind::Consumer(consumer, ConsumerEvent::CommitRefused { error }) => {
            line(consumer, Warn, format!("Offset commit failed: {}", exception(error, partition)))
        }
        EventKind::Consumer(id, ConsumerEvent::Handler(ref event)) => {
            let (level, offset, outcome) = match **event {
                HandlerEvent::Threw(application::Exception::WorkFailed(offset, _)) => {
                    (Error, offset, "exiting".to_owned())
                }
                HandlerEvent::Threw(application::Exception::StoreFull(_) | application::Exception::NoChangelog(_)) => {
                    return line(id, Error, "Could not keep the state; exiting");
                }
                HandlerEvent::Threw(_) => return line(id, Error, "Could not write the output; exiting"),
                HandlerEvent::WillRetry { offset, .. } => (Warn, offset, "retrying".to_owned()),
                HandlerEvent::Skipped { offset, .. } => (Warn, offset, "skipping it".to_owned()),
                HandlerEvent::DeadLettered { offset, output: (_, topic), .. }
                | HandlerEvent::Deferred { offset, output: (_, topic), .. } => {
                    (Warn, offset, format!("sending it to {topic}"))
                }
                _ => return None,
            };
            line(id, level, format!("Exception while processing {partition} at offset {offset}; {outcome}"))
        }
        _ => None,
    }
}

fn of_member(id: Endpoint, turn: MemberTurn, member: &Member) -> Option<Line> {
    match turn {
        MemberTurn::FellOut if member.exit_reason() == ExitReason::PollTimeout => {
            let reason = "The time between calls to poll() was longer than max.poll.interval.ms.";
            line(id, Warn, format!("consumer poll timeout has expired. {reason}"))
        }
        _ if member.settings.protocol == GroupProtocol::Consumer => None,
        MemberTurn::Joins => line(id, Info, "(Re-)joining group"),
        MemberTurn::Joined => line(id, Info, format!("Successfully joined group with generation {}", member.epoch)),
        MemberTurn::FellOut => line(id, Info, "Resetting generation and member id"),
        _ => None,
    }
}
