//! Each event as a sentence, with its real numbers.

use super::names::{
    broker, capital, endpoint, error, high_watermark, label_of_parts, message_label, offset, offsets, records,
    records_of, route, subject,
};
use super::refusals::refused;
use super::roles::roles_in;
use super::time::duration;
use super::{Noun, Sentence, Span};
use crate::command::{ClusterSettings, Command, OffsetReset, Schedule};
use crate::event::{ClusterEvent, ConsumerEvent, Event, EventKind, GroupEvent, LogEvent, NetworkEvent, ReplicaEvent};
use crate::ids::{BrokerId, Endpoint, GroupId, MessageKind, Offset, PartitionId, TopicName};
use crate::rules::fold::Fold;
use crate::rules::storage::StorageRule;
use crate::world::{Body, ErrorCode, Message, NoOffset, Part, StoredBatch, Waiting, Wants};

/// What happened, in one or two sentences.
#[must_use]
pub fn story(event: &Event) -> Sentence {
    story_with_roles(event, &roles_in(&event.kind))
}

pub(super) fn story_with_roles(event: &Event, roles: &dyn Fn(BrokerId) -> Option<Noun>) -> Sentence {
    let say = Sentence::new();
    let sentence = match &event.kind {
        EventKind::Commanded(command) => commanded(command),
        EventKind::Refused(refusal) => say.say("that can't be done: ").say(refused(*refusal)).say("."),
        EventKind::TimePassed { ms } => say.say("nothing happens for ").noun(Noun::Data, duration(*ms)).say("."),
        EventKind::Network(NetworkEvent::MessageSent { message, .. }) => sent(message),
        EventKind::Network(NetworkEvent::MessageDelivered { message }) => delivered(message),
        EventKind::Network(NetworkEvent::MessageDropped { message }) => say
            .say("the message “")
            .noun(Noun::Data, message_label(message))
            .say("” from ")
            .then(route(message.id.from, message.id.to))
            .say(" is lost."),
        kind if kind.is_of_features() => super::features::sentence(kind),
        kind => set_up(kind)
            .or_else(|| super::producers::at_producers(kind))
            .or_else(|| at_consumers(kind))
            .or_else(|| in_tables(kind))
            .or_else(|| at_brokers(kind))
            .or_else(|| super::aging::in_aging_logs(kind))
            .or_else(|| super::groups::in_groups(kind))
            .or_else(|| super::transactions::in_transactions(kind))
            .or_else(|| super::cluster::in_cluster(kind))
            .or_else(|| super::quorum::in_quorum(kind))
            .or_else(|| super::operations::sentence(kind))
            .unwrap_or_default(),
    };
    let sentence = capital(sentence).with_roles(roles).with_names(&event.names);
    match event.partition.filter(|_| event.kind.is_of_partition()) {
        Some(PartitionId { topic: TopicName::FIRST, index }) => {
            Sentence::new().say("Partition ").noun(Noun::Data, index).say(": ").then(sentence)
        }
        Some(partition) => Sentence::new().noun(Noun::Data, partition).say(": ").then(sentence),
        None => sentence,
    }
}

fn commanded(command: &Command) -> Sentence {
    Sentence::new().say("command: ").noun(Noun::Data, command).say(".")
}

fn set_up(kind: &EventKind) -> Option<Sentence> {
    let say = Sentence::new();
    Some(match kind {
        EventKind::Cluster(ClusterEvent::ClusterStarted(ClusterSettings { brokers, partitions: 0, .. })) => {
            say.noun(Noun::Data, brokers).say(if *brokers == 1 { " broker starts." } else { " brokers start." })
        }
        EventKind::Cluster(ClusterEvent::ClusterStarted(ClusterSettings { brokers: 1, .. })) => {
            say.span(broker(BrokerId(1))).say(" starts. It is the only broker, so it is the leader.")
        }
        EventKind::Cluster(ClusterEvent::ClusterStarted(ClusterSettings {
            brokers,
            replication_factor,
            partitions: several @ 2..,
            ..
        })) => say.noun(Noun::Data, brokers).say(" brokers start. The topic has ").noun(Noun::Data, several).say(
            match replication_factor {
                1 => String::from(" partitions. There is one copy of each."),
                copies => format!(" partitions. There are {copies} copies of each, and the leaders are spread out."),
            },
        ),
        EventKind::Cluster(ClusterEvent::ClusterStarted(ClusterSettings { brokers, replication_factor, .. })) => {
            let say = say.noun(Noun::Data, brokers).say(" brokers start. ");
            let leads = |say: Sentence| say.span(broker(BrokerId(1))).say(" leads it.");
            match *replication_factor {
                1 => say.say("Only one has a replica of the partition: ").span(broker(BrokerId(1))).say("."),
                all if all == *brokers => leads(say.say("Each has a replica of the partition, and ")),
                some => leads(say.say(format!("The first {some} each have a replica of the partition, and "))),
            }
        }
        EventKind::Network(NetworkEvent::NetworkSet { latency_ms, jitter_ms: 0 }) => {
            say.say("messages take ").noun(Noun::Data, format!("{latency_ms} ms")).say(".")
        }
        EventKind::Network(NetworkEvent::NetworkSet { latency_ms, jitter_ms }) => say
            .say("messages take ")
            .noun(Noun::Data, format!("{latency_ms} to {} ms", latency_ms + jitter_ms))
            .say("."),
        EventKind::Network(NetworkEvent::LinkSet { link, latency_ms }) => say
            .say("messages from ")
            .then(route(link.from, link.to))
            .say(" take ")
            .noun(Noun::Data, format!("{latency_ms} ms"))
            .say("."),
        EventKind::Cluster(ClusterEvent::ScheduleSet(Schedule::Automatic)) => {
            say.say("messages now arrive automatically.")
        }
        EventKind::Cluster(ClusterEvent::ScheduleSet(Schedule::ByHand)) => {
            say.say("messages now only arrive when you deliver them.")
        }
        EventKind::Cluster(ClusterEvent::FencingSet(fences)) => say.say(super::transactions::fencing(*fences)),
        EventKind::Cluster(ClusterEvent::ServiceSet { service, outage, ms }) => {
            super::applications::service_set(*service, *outage, *ms)
        }
        EventKind::Cluster(ClusterEvent::StorageSet(StorageRule::Keep)) => {
            say.say("the log now keeps records after they are read. A commit only saves an offset.")
        }
        EventKind::Cluster(ClusterEvent::StorageSet(StorageRule::DeleteOnAcknowledge)) => {
            say.say("from now on, a record is deleted for everyone as soon as one reader commits it.")
        }
        EventKind::Network(NetworkEvent::LinkHeld { link }) => {
            say.say("messages from ").then(route(link.from, link.to)).say(" are held back.")
        }
        EventKind::Network(NetworkEvent::LinkReleased { link }) => {
            say.say("messages from ").then(route(link.from, link.to)).say(" get through again.")
        }
        _ => return None,
    })
}

/// What its sender would call it.
fn request_words(kind: MessageKind) -> &'static str {
    match kind {
        MessageKind::Produce => "batch",
        MessageKind::Fetch => "fetch",
        MessageKind::OffsetCommit => "commit",
        MessageKind::BrokerRegistration => "registration",
        MessageKind::BrokerHeartbeat | MessageKind::GroupHeartbeat => "heartbeat",
        MessageKind::FetchMetadata => "metadata fetch",
        _ => "request",
    }
}

fn at_consumers(kind: &EventKind) -> Option<Sentence> {
    let say = Sentence::new();
    Some(match kind {
        EventKind::Consumer(consumer, ConsumerEvent::ConsumerAdded { settings, .. }) if settings.member.is_some() => {
            subject(*consumer).say(" starts.")
        }
        EventKind::Consumer(consumer, ConsumerEvent::ConsumerAdded { position, .. }) => {
            subject(*consumer).say(" starts at offset ").span(offset(*position)).say(".")
        }
        EventKind::Consumer(consumer, ConsumerEvent::RecordsFetched { batches }) => {
            subject(*consumer).say(" has ").say(records_in(batches)).say(" in memory.")
        }
        EventKind::Consumer(consumer, ConsumerEvent::RecordsRead { records: read, position, .. }) => {
            let what = match (read.first(), read.last()) {
                (Some((first, _)), Some((last, _))) => offsets(*first, *last),
                _ => records(0),
            };
            let reads = subject(*consumer).say(" reads ").say(what);
            reads.say(". Its position is now ").span(offset(*position)).say(", the next offset it will read.")
        }
        EventKind::Consumer(consumer, ConsumerEvent::PositionReset { from, to, reset }) => say
            .say("offset ")
            .span(offset(*from))
            .say(" isn't in the log, so ")
            .span(endpoint(Endpoint::Consumer(*consumer)))
            .say(match reset {
                OffsetReset::Earliest => " moves to the log start, offset ",
                OffsetReset::ByDuration(_) => " moves to the first record that is recent enough, at offset ",
                OffsetReset::Latest | OffsetReset::None => " moves to the high watermark, offset ",
            })
            .span(offset(*to))
            .say(". That is what ")
            .noun(Noun::Data, format!("auto.offset.reset={reset}"))
            .say(" tells it to do."),
        EventKind::Consumer(consumer, ConsumerEvent::ConsumerStopped { why: NoOffset::OutOfRange }) => {
            subject(*consumer)
                .say(" stops with an OffsetOutOfRangeException. The offset it wants isn't in the log, and ")
                .noun(Noun::Data, "auto.offset.reset=none")
                .say(" doesn't let it look elsewhere.")
        }
        EventKind::Consumer(consumer, ConsumerEvent::ConsumerStopped { why: NoOffset::NeverCommitted }) => {
            subject(*consumer)
                .say(" stops with a NoOffsetForPartitionException. It has no committed offset, and ")
                .noun(Noun::Data, "auto.offset.reset=none")
                .say(" doesn't say where to begin.")
        }
        EventKind::Consumer(consumer, ConsumerEvent::AutoCommitted) => {
            subject(*consumer).say(" automatically commits the offsets from earlier polls.")
        }
        EventKind::Consumer(consumer, ConsumerEvent::PositionSought { from, to }) => subject(*consumer)
            .say(if to < from { " jumps back from offset " } else { " jumps from offset " })
            .span(offset(*from))
            .say(" to ")
            .span(offset(*to))
            .say(". The broker isn't told."),
        EventKind::Consumer(consumer, ConsumerEvent::CommitConfirmed { offset: to }) => {
            subject(*consumer).say(" learns that its committed offset, ").span(offset(*to)).say(", was saved.")
        }
        EventKind::Consumer(consumer, ConsumerEvent::ConsumerRestarted { from, to }) if from == to => {
            subject(*consumer).say(" restarts, and continues at offset ").span(offset(*to)).say(".")
        }
        EventKind::Consumer(consumer, ConsumerEvent::ConsumerRestarted { from, to }) => subject(*consumer)
            .say(" restarts. It has forgotten its position, ")
            .span(offset(*from))
            .say(", and continues at offset ")
            .span(offset(*to))
            .say("."),
        _ => return None,
    })
}

fn in_tables(kind: &EventKind) -> Option<Sentence> {
    Some(match kind {
        EventKind::Consumer(consumer, ConsumerEvent::RowChanged { offset: at, key, from, to }) => {
            let applies = subject(*consumer)
                .say(" applies the record at offset ")
                .span(offset(*at))
                .say(" to its table: ")
                .noun(Noun::Data, key);
            match (from, to) {
                (Some(from), Some(to)) if from == to => applies.say(" stays at ").noun(Noun::Data, to).say("."),
                (Some(from), Some(to)) => {
                    applies.say(" goes from ").noun(Noun::Data, from).say(" to ").noun(Noun::Data, to).say(".")
                }
                (None, Some(to)) => applies.say(" starts at ").noun(Noun::Data, to).say("."),
                (_, None) => applies.say("'s row is removed."),
            }
        }
        EventKind::Consumer(consumer, ConsumerEvent::RowLeft { offset: at, key, why }) => subject(*consumer)
            .say(match why {
                Fold::DropRefund => " ignores the refund at offset ",
                _ => " ignores the record at offset ",
            })
            .span(offset(*at))
            .say(match why {
                Fold::DropRefund => ". The row for ",
                _ => ", because its value is not an amount. The row for ",
            })
            .noun(Noun::Data, key)
            .say(" doesn't change."),
        EventKind::Consumer(consumer, ConsumerEvent::ProgramDeployed { program, to }) => subject(*consumer)
            .say(" now runs ")
            .noun(Noun::Data, program.word())
            .say(". It starts with an empty table, at offset ")
            .span(offset(*to))
            .say("."),
        _ => return None,
    })
}

fn at_brokers(kind: &EventKind) -> Option<Sentence> {
    Some(match kind {
        EventKind::Log(LogEvent::BatchAppended { broker: id, batch }) if batch.batch.attributes.is_control() => {
            let marker = super::transactions::marker_in(batch);
            subject(*id).say(format!(" writes {marker} at offset ")).span(offset(batch.base_offset())).say(".")
        }
        EventKind::Log(LogEvent::BatchAppended { broker: id, batch }) => subject(*id)
            .say(" writes ")
            .say(records(batch.names.len()))
            .say(" at the end of its log, at ")
            .say(offsets(batch.base_offset(), batch.last_offset()))
            .say(if batch.batch.attributes.is_transactional() { ", as part of an open transaction." } else { "." }),
        EventKind::Log(LogEvent::DuplicateFound { broker: id, records: names, base }) => subject(*id)
            .say(" already has this batch, at ")
            .say(offsets(*base, base.plus(i64::try_from(names.len()).unwrap_or(1) - 1)))
            .say(". It recognises the sequence numbers, so it writes nothing."),
        EventKind::Log(LogEvent::BatchCopied { broker: id, batch }) => subject(*id)
            .say(" adds ")
            .say(records(batch.names.len()))
            .say(" from the leader to its copy of the log, at ")
            .say(offsets(batch.base_offset(), batch.last_offset()))
            .say("."),
        EventKind::Replica(ReplicaEvent::FollowerNoted { leader, follower, log_end, .. }) => {
            let knows = subject(*leader).say(" learns that ").span(broker(*follower));
            match *log_end {
                Offset::ZERO => knows.say(" has no records yet."),
                end => knows.say(" has everything before offset ").span(offset(end)).say("."),
            }
        }
        EventKind::Replica(ReplicaEvent::HighWatermarkAdvanced { broker: id, to, ends, .. }) => {
            high_watermark_moved(subject(*id), *to, ends)
        }
        EventKind::Replica(ReplicaEvent::HighWatermarkLearned { broker: id, to, .. }) => subject(*id)
            .say(" learns the leader's ")
            .span(high_watermark())
            .say(" and sets its own to ")
            .span(offset(*to))
            .say("."),
        EventKind::Routine(event) => super::routine::routine(event),
        EventKind::Replica(ReplicaEvent::RequestParked { broker: id, waiting }) => parked(*id, waiting),
        EventKind::Replica(ReplicaEvent::PartAnswered { broker: id, request, .. }) => subject(*id)
            .say(" has finished this part of request ")
            .noun(Noun::Data, request)
            .say(". The other parts aren't done yet."),
        EventKind::Group(
            GroupEvent::OffsetCommitted { broker: id, offset: to, sender: Some(Endpoint::Consumer(consumer)), .. }
            | GroupEvent::OffsetCommitted { broker: id, offset: to, group: GroupId::Alone(consumer), .. },
        ) => subject(*id)
            .say(" saves ")
            .span(offset(*to))
            .say(" as ")
            .span(endpoint(Endpoint::Consumer(*consumer)))
            .say("'s committed offset."),
        EventKind::Network(NetworkEvent::RequestGivenUp { request, error: ErrorCode::NetworkException, .. }) => {
            subject(request.from)
                .say("'s connection to ")
                .span(endpoint(request.to))
                .say(format!(" is gone, so its last {} will get no reply.", request_words(request.kind)))
        }
        EventKind::Network(NetworkEvent::RequestGivenUp { request, .. }) => {
            subject(request.from).say(format!(" stops waiting for the reply to its {}.", request_words(request.kind)))
        }
        EventKind::Replica(ReplicaEvent::BackOffEnded { broker: id }) => subject(*id).say(" is ready to retry."),
        _ => return None,
    })
}

fn high_watermark_moved(leader: Sentence, to: Offset, ends: &[(BrokerId, Offset)]) -> Sentence {
    let smallest = ends.iter().map(|(_, end)| *end).min();
    let listed: Vec<String> = ends.iter().map(|(_, end)| end.to_string()).collect();
    let moves = leader.say(" moves the ").span(high_watermark()).say(" to ").span(offset(to));
    match listed.as_slice() {
        [_] if smallest == Some(to) => {
            moves.say(", the end of its own log. It doesn't have to wait for another replica.")
        }
        ends if smallest == Some(to) => {
            moves.say(format!(", the smallest of the log end offsets ({}).", ends.join(", ")))
        }
        ends => moves.say(format!(". The log end offsets are {}.", ends.join(", "))),
    }
}

fn parked(id: BrokerId, waiting: &Waiting) -> Sentence {
    let waits = subject(waiting.request.from);
    match waiting.wants {
        Wants::Records { offset: from, .. } => {
            let holds = subject(id).say(" has nothing to send at offset ").span(offset(from));
            holds.say(" yet, so it keeps ").span(endpoint(waiting.request.from)).say(" waiting.")
        }
        Wants::HighWatermark { mark, .. } => waits
            .say(" has to wait. With acks=all, it gets its reply once the ")
            .span(high_watermark())
            .say(" reaches ")
            .span(offset(mark))
            .say("."),
        Wants::Coordinator => waits.say(" has to wait while the broker checks its transaction with the coordinator."),
    }
}

fn sent(message: &Message) -> Sentence {
    let (from, to) = (endpoint(message.id.from), endpoint(message.id.to));
    let say = Sentence::new().span(from);
    match &message.body {
        Body::Parts(parts) => sent_parts(say, to, parts),
        Body::Produce { batch, .. } => {
            let all = if batch.names.len() == 1 { "." } else { ", in one batch." };
            say.say(" sends ").say(records(batch.names.len())).say(" to ").span(to).say(all)
        }
        Body::Fetch { offset: from, .. } => {
            let asks = say.say(" asks ").span(to).say(" for records from offset ").span(offset(*from)).say(".");
            match (message.id.from, *from) {
                (Endpoint::Broker(_), Offset::ZERO) => asks.say(" Its own log is still empty."),
                (Endpoint::Broker(_), _) => asks.say(" This fetch is also a receipt for all earlier records."),
                _ => asks,
            }
        }
        Body::OffsetCommit { offset: position, .. } => {
            say.say(" asks ").span(to).say(" to save ").span(offset(*position)).say(" as its committed offset.")
        }
        Body::ProduceResponse { answer: Ok(base), .. } => {
            say.say(" confirms to ").span(to).say(" that its batch is stored at offset ").span(offset(*base)).say(".")
        }
        Body::FetchResponse { answer: Ok(fetched), .. } => {
            if let Some((epoch, end)) = fetched.diverging {
                return say
                    .say(" tells ")
                    .span(to)
                    .say(format!(" where their logs start to differ: epoch {epoch} ended at offset "))
                    .span(offset(end))
                    .say(".");
            }
            // A reader has no use for the high watermark.
            if matches!(message.id.to, Endpoint::Consumer(_)) && !fetched.batches.is_empty() {
                return say.say(" sends ").say(records_in(&fetched.batches)).say(" to ").span(to).say(".");
            }
            let answers = match fetched.batches.as_slice() {
                [] => say.say(" has nothing new for ").span(to).say(". It only sends its "),
                batches => say.say(" sends ").say(records_in(batches)).say(" to ").span(to).say(", along with its "),
            };
            answers.span(high_watermark()).say(", ").span(offset(fetched.high_watermark)).say(".")
        }
        Body::ProduceResponse { answer: Err(code @ ErrorCode::RequestTimedOut), .. } => {
            let stops = say.say(" stops waiting for the other replicas, and replies to ");
            stops.span(to).say(" with ").span(error(*code)).say(".")
        }
        Body::ProduceResponse { answer: Err(code), .. } | Body::FetchResponse { answer: Err(code), .. } => {
            say.say(" replies to ").span(to).say(" with ").span(error(*code)).say(".")
        }
        Body::OffsetCommitResponse { answer: Ok(_), .. } => say.say(" confirms ").span(to).say("'s commit."),
        // The error's name depends on whether the consumer commits by topic name or by id.
        Body::OffsetCommitResponse { answer: Err(ErrorCode::UnknownTopicId), .. } => {
            say.say(" refuses ").span(to).say("'s commit, because the topic doesn't exist.")
        }
        Body::OffsetCommitResponse { answer: Err(code), .. } => {
            say.say(" refuses ").span(to).say("'s commit: ").span(error(*code)).say(".")
        }
        _ => {
            let label = message_label(message);
            say.say(" sends “").noun(Noun::Data, label).say("” to ").span(to).say(".")
        }
    }
}

/// One message about several partitions.
fn sent_parts(say: Sentence, to: Span, parts: &[Part]) -> Sentence {
    let count = parts.len();
    let total: usize = parts.iter().map(|part| records_of(&part.body)).sum();
    match parts.first().map(|part| &part.body) {
        Some(Body::Produce { .. }) => {
            let say = say.say(" sends ").say(records(total)).say(" to ").span(to);
            say.say(format!(" in one request, with a batch for each of {count} partitions."))
        }
        Some(Body::Fetch { .. }) => {
            say.say(" asks ").span(to).say(format!(" for new records, in one request that lists {count} partitions."))
        }
        Some(Body::FetchResponse { .. }) if total == 0 => {
            say.say(" has nothing new for ").span(to).say(format!(" in any of the {count} partitions."))
        }
        Some(Body::FetchResponse { .. }) => say
            .say(" sends ")
            .say(records(total))
            .say(" to ")
            .span(to)
            .say(format!(", in one reply for {count} partitions.")),
        _ => say.say(" sends “").noun(Noun::Data, label_of_parts(parts)).say("” to ").span(to).say("."),
    }
}

fn delivered(message: &Message) -> Sentence {
    let to = subject(message.id.to).say(" gets ");
    let from = endpoint(message.id.from);
    let body = match &message.body {
        Body::Parts(parts) => parts.first().map_or(&message.body, |part| &part.body),
        body => body,
    };
    match body {
        Body::Fetch { .. } if matches!(message.body, Body::Parts(_)) => to.span(from).say("'s fetch."),
        Body::Produce { .. } => to.span(from).say("'s batch."),
        Body::Fetch { offset: at, .. } => to.span(from).say("'s fetch from offset ").span(offset(*at)).say("."),
        Body::OffsetCommit { .. } => to.span(from).say("'s commit."),
        Body::ProduceResponse { .. } | Body::FetchResponse { .. } | Body::OffsetCommitResponse { .. } => {
            to.span(from).say("'s reply.")
        }
        _ => to.say("“").noun(Noun::Data, message_label(message)).say("” from ").span(from).say("."),
    }
}

fn records_in(batches: &[std::sync::Arc<StoredBatch>]) -> String {
    records(batches.iter().map(|batch| batch.names.len()).sum())
}
