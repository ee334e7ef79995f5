//! Which rule decided an event, and what it said.
//!
//! An event carries what happened, not the rule behind it. The rules are pure, so they are asked again with the
//! small values of that moment, and the decision that comes out is the one that was taken.

use crate::command::Acks;
use crate::event::{
    ConsumerEvent, ControllerEvent, Event, EventKind, GroupEvent, LogEvent, NetworkEvent, PendingSend, ProducerEvent,
    ReplicaEvent, Subject,
};
use crate::format::readable;
use crate::ids::{BrokerId, EventId, LeaderEpoch, MessageId, Offset, PartitionId, ProducerIndex};
use crate::rules::acknowledge::{answer_waiting, may_acknowledge, may_append};
use crate::rules::append::{assign_offsets, copy_batch};
use crate::rules::begin_to_follow::begin_to_follow;
use crate::rules::election::Elected;
use crate::rules::fetch_divergence::check_divergence;
use crate::rules::fold::fold;
use crate::rules::high_watermark::learn_high_watermark;
use crate::rules::isr::{Join, may_join, shrink};
use crate::rules::partition::Partition;
use crate::rules::partition_for_key::partition_for_key;
use crate::rules::quorum_voting::QuorumTurn;
use crate::rules::read::{Readable, read_at};
use crate::rules::storage::after_commit;
use crate::seam::Part;
use crate::state::GoneRecord;
use crate::timeline::Run;
use crate::world::{
    Body, BrokerView, ErrorCode, Leading, Message, MetadataRecord, PartitionView, Waiting, Wants, World,
};
use std::fmt::Debug;
use std::sync::Arc;

/// A rule's decision, by the names that they have in the source.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Decided {
    /// The function, as a path within `rules`.
    pub rule: &'static str,
    /// The variant of its decision; of a struct, the struct's name. Empty where it is a plain value.
    pub variant: String,
}

/// The rule behind an event of the run; none for what no rule decides, or a custom one.
#[must_use]
pub fn decided(run: &Run, id: EventId) -> Option<Decided> {
    decided_by_kafka(run, id)
        .filter(|decided| !part_replacing(decided.rule).is_some_and(|part| run.end().replaces(part)))
}

fn part_replacing(rule: &str) -> Option<Part> {
    Some(match rule {
        "fold" => Part::ApplyRecord,
        "judge_segment" => Part::SegmentsToDelete,
        "partition_for_key" => Part::PartitionForKey,
        "advance_high_watermark" => Part::HighWatermark,
        "elect_leader" => Part::ChooseLeader,
        "may_append" | "may_acknowledge" | "answer_waiting" => Part::HandleWrite,
        "judge_record" => Part::KeepRecord,
        "begin_to_follow" | "truncation_point" => Part::TruncateTo,
        "assign" => Part::AssignPartitions,
        "check_batch" => Part::CheckBatch,
        _ => return None,
    })
}

fn decided_by_kafka(run: &Run, id: EventId) -> Option<Decided> {
    let index = usize::try_from(id.0).ok()?;
    let event = run.event(index)?;
    let here = event.partition.unwrap_or(PartitionId::FIRST);
    let world = run.world_at(index);
    let before = world.partition(here);
    match &event.kind {
        EventKind::Replica(ReplicaEvent::FollowerNoted { leader, .. }) => {
            let world = run.world_at(index + 1);
            let after = world.partition(here);
            let (leader, leading) = after.leading(*leader)?;
            said("advance_high_watermark", &after.decide_high_watermark(leader, leading))
        }
        EventKind::Replica(ReplicaEvent::HighWatermarkAdvanced { broker, .. }) => {
            let (leader, leading) = before.leading(*broker)?;
            said("advance_high_watermark", &before.decide_high_watermark(leader, leading))
        }
        EventKind::Replica(ReplicaEvent::HighWatermarkLearned { broker, from, .. }) => {
            let log = &before.broker(*broker)?.log;
            let told = told_mark(run, event)?;
            said("learn_high_watermark", &learn_high_watermark(*from, told, log.log_start, log.log_end()))
        }
        EventKind::Replica(ReplicaEvent::IsrProposed { broker, isr }) => {
            let (leader, leading) = before.leading(*broker)?;
            let partition = before.partition_at(leader, leading);
            let now_ms = event.tick.0 + leader.node.clock_ahead_ms;
            match isr.minus(leading.isr.committed).first() {
                Some(follower) => said("may_join", &asked_to_join(&partition, follower)?),
                None => said("shrink", &shrink(leading.isr, partition.late(now_ms))),
            }
        }
        EventKind::Group(GroupEvent::OffsetCommitted { offset, .. }) => by_commit(before, *offset),
        EventKind::Consumer(
            consumer,
            ConsumerEvent::RowChanged { offset, key, .. } | ConsumerEvent::RowLeft { offset, key, .. },
        ) => {
            let consumer = world.consumers.get(consumer)?;
            let value = value_at(before, *offset)?;
            said("fold", &fold(consumer.settings.program?, consumer.table.get(key).copied(), value.as_deref()))
        }
        EventKind::Replica(ReplicaEvent::RequestParked { waiting, .. }) => parked(before, waiting),
        EventKind::Controller(ControllerEvent::MetadataAppended { record, .. }) => match &**record {
            MetadataRecord::PartitionChange { elected, .. } => said("elect_leader", elected.as_ref()?),
            _ => None,
        },
        EventKind::Replica(ReplicaEvent::BecameLeader { broker, leading }) => {
            said("elect_leader", &election_of(run, event, *broker, leading)?)
        }
        EventKind::Controller(ControllerEvent::QuorumTurned { controller, turn: QuorumTurn::BecameLeader, .. }) => {
            said("count_votes", &world.controllers.get(controller)?.voter.outcome())
        }
        EventKind::Replica(ReplicaEvent::BecameFollower { broker, .. }) => {
            let latest = before.broker(*broker)?.epochs.entries().last().map(|entry| entry.epoch);
            said("begin_to_follow", &begin_to_follow(world.topic.truncation_rule, latest))
        }
        EventKind::Log(LogEvent::LogTruncated { point, .. }) if !was_out_of_range(run, event) => {
            said("truncation_point", point)
        }
        EventKind::Producer(producer, ProducerEvent::RecordAccumulated { record, .. }) => {
            by_key(&world, here, *producer, record)
        }
        EventKind::Network(NetworkEvent::MessageSent { message, .. }) => of_message(run, &world, message),
        EventKind::Log(event) => of_log(before, event),
        kind => of_group(kind),
    }
}

fn of_log(before: PartitionView<'_>, event: &LogEvent) -> Option<Decided> {
    match event {
        LogEvent::BatchAppended { broker, batch } => {
            let records = u32::try_from(batch.names.len()).ok()?;
            let log_end = before.broker(*broker)?.log.log_end();
            said("assign_offsets", &assign_offsets(log_end, records))
        }
        LogEvent::BatchCopied { broker, batch } => {
            let log_end = before.broker(*broker)?.log.log_end();
            said("copy_batch", &copy_batch(log_end, batch.base_offset(), batch.last_offset()))
        }
        LogEvent::SegmentsDeleted { why, .. } => said("judge_segment", why),
        LogEvent::SegmentRolled { why, .. } => said("should_roll", why),
        LogEvent::CleaningBegan { why, .. } => said("judge_log", why),
        LogEvent::LogCleaned { cleaned, .. } => said("judge_record", &first_judged(&cleaned.gone)?.why),
        LogEvent::DuplicateFound { .. } => Some(Decided { rule: "check_batch", variant: "Duplicate".to_owned() }),
        _ => None,
    }
}

/// Why a request has to wait.
fn parked(before: PartitionView<'_>, waiting: &Waiting) -> Option<Decided> {
    match waiting.wants {
        Wants::Records { offset, .. } => read(before, waiting.request, offset),
        Wants::HighWatermark { mark, .. } => acknowledge(before, waiting.request, mark.plus(-1)),
        Wants::Coordinator => None,
    }
}

/// Who reads which partition is a plain value, worked out by a member or by the coordinator.
fn of_group(kind: &EventKind) -> Option<Decided> {
    let is_assigned = matches!(kind, EventKind::Consumer(_, ConsumerEvent::PartitionAssigned { .. }));
    is_assigned.then(|| Decided { rule: "assign", variant: String::new() })
}

/// What the leader keeps once a consumer has committed this offset.
fn by_commit(before: PartitionView<'_>, offset: Offset) -> Option<Decided> {
    let (leader, _) = before.leader()?;
    let kept = after_commit(before.world.topic.storage, offset, leader.log.log_start, leader.high_watermark);
    said("after_commit", &kept)
}

/// The partition of a record with a key. A topic of one partition leaves no choice, and a script may name another.
fn by_key(before: &World, here: PartitionId, producer: ProducerIndex, record: &PendingSend) -> Option<Decided> {
    let partitions = u32::try_from(before.known_partitions(producer, here.topic).len()).ok()?;
    let chosen = partition_for_key(record.key.as_ref()?.as_bytes(), partitions);
    let is_by_key = partitions > 1 && chosen == Some(here.index.into());
    is_by_key.then(|| Decided { rule: "partition_for_key", variant: String::new() })
}

/// How the controller found who leads in this epoch. A leader from the start was not elected.
fn election_of(run: &Run, became: &Event, broker: BrokerId, leading: &Leading) -> Option<Elected> {
    let is_before = |event: &&Arc<Event>| event.id < became.id && event.partition == became.partition;
    run.events().iter().filter(is_before).rev().find_map(|event| match &event.kind {
        EventKind::Controller(ControllerEvent::MetadataAppended { record, .. }) => match &**record {
            MetadataRecord::PartitionChange { partition, elected }
                if (partition.leader, partition.leader_epoch) == (Some(broker), leading.epoch) =>
            {
                *elected
            }
            _ => None,
        },
        _ => None,
    })
}

/// May this follower join, which the leader has just heard of?
fn asked_to_join(partition: &Partition, follower: BrokerId) -> Option<Join> {
    let known = partition.followers.get(&follower)?;
    let eligible = partition.brokers.get(&follower)?.is_eligible(known.broker_epoch);
    let (mark, start) = (partition.high_watermark, partition.epoch_start);
    Some(may_join(partition.isr, follower, eligible, known.log_end?, mark, start))
}

/// Was the log cut because what its broker asked for is not in the leader's? Then nobody was asked about an epoch.
fn was_out_of_range(run: &Run, event: &Event) -> bool {
    matches!(delivered_trigger(run, event), Some(Body::FetchResponse { answer: Err(ErrorCode::OffsetOutOfRange), .. }))
}

/// What the message said whose delivery triggered this event.
fn delivered_trigger<'a>(run: &'a Run, event: &Event) -> Option<&'a Body> {
    let trigger = run.event(usize::try_from(event.trigger?.0).ok()?)?;
    if let EventKind::Network(NetworkEvent::MessageDelivered { message }) = &trigger.kind {
        Some(&message.body)
    } else {
        None
    }
}

/// The rule that let a message go; of one about several partitions, the first part's.
fn of_message(run: &Run, before: &World, message: &Message) -> Option<Decided> {
    message.parts().find_map(|(partition, body)| of_body(run, before.partition(partition), message.id, body))
}

fn of_body(run: &Run, before: PartitionView<'_>, id: MessageId, body: &Body) -> Option<Decided> {
    match body {
        Body::Produce { .. } => {
            let producer = before.producers().find(|producer| id.from == producer.id.into())?;
            said("batch_is_ready", &producer.readiness(before.world.tick)?)
        }
        Body::ProduceResponse { request, answer: Ok(base) } => {
            let Body::Produce { batch, .. } = &sending_of(run, *request)?.body else { return None };
            let records = i64::try_from(batch.names.len()).ok()?;
            acknowledge(before, *request, base.plus(records - 1))
        }
        Body::ProduceResponse { request, answer: Err(ErrorCode::NotEnoughReplicas) } => {
            let (acks, partition) = produced(before, *request)?;
            said("may_append", &may_append(acks, partition.isr.committed.len(), partition.min_in_sync))
        }
        Body::ProduceResponse { request, answer: Err(ErrorCode::NotEnoughReplicasAfterAppend) } => {
            let (_, partition) = produced(before, *request)?;
            let (mark, in_sync) = (partition.high_watermark, partition.isr.maximal().len());
            said("answer_waiting", &answer_waiting(mark, mark, in_sync, partition.min_in_sync))
        }
        Body::FetchResponse { request, answer } => {
            let Body::Fetch { offset, last_fetched, .. } = &sending_of(run, *request)?.body else { return None };
            match (answer, last_fetched) {
                (Ok(fetched), Some(epoch)) if fetched.diverging.is_some() => {
                    diverges(asked(before, *request)?, *offset, *epoch)
                }
                (Ok(_) | Err(ErrorCode::OffsetOutOfRange), _) => read(before, *request, *offset),
                (Err(_), _) => None,
            }
        }
        Body::OffsetForLeaderEpochResponse { answer: Ok(answer), .. } => said("offset_for_leader_epoch", answer),
        _ => None,
    }
}

/// What the asked broker found when it saw that the logs part.
fn diverges(leader: BrokerView<'_>, offset: Offset, last_fetched: LeaderEpoch) -> Option<Decided> {
    said("check_divergence", &check_divergence(leader.epochs.entries(), leader.log.log_end(), offset, last_fetched))
}

fn acknowledge(before: PartitionView<'_>, request: MessageId, last: Offset) -> Option<Decided> {
    let producer = before.world.producers.values().find(|producer| request.from == producer.id.into())?;
    let mark = asked(before, request)?.high_watermark;
    said("may_acknowledge", &may_acknowledge(producer.settings.acks, last, mark))
}

/// What was asked of a leader by a produce request, and the partition as it knows it.
fn produced(before: PartitionView<'_>, request: MessageId) -> Option<(Acks, Partition)> {
    let producer = before.world.producers.values().find(|producer| request.from == producer.id.into())?;
    let (leader, leading) = before.leading(asked(before, request)?.id)?;
    Some((producer.settings.acks, before.partition_at(leader, leading)))
}

fn read(before: PartitionView<'_>, request: MessageId, offset: Offset) -> Option<Decided> {
    let leader = asked(before, request)?;
    let log_end = leader.log.log_end();
    let follows = before.world.brokers.keys().any(|id| request.from == (*id).into());
    let readable_end = if follows { log_end } else { leader.high_watermark };
    said("read_at", &read_at(offset, Readable { log_start: leader.log.log_start, readable_end, log_end }))
}

/// The broker that a request went to.
fn asked(before: PartitionView<'_>, request: MessageId) -> Option<BrokerView<'_>> {
    before.brokers().find(|broker| request.to == broker.id.into())
}

/// The value of the leader's record at this offset.
fn value_at(view: PartitionView<'_>, offset: Offset) -> Option<Option<String>> {
    let (leader, _) = view.leader()?;
    let batch = leader.log.batches_from(offset).next()?;
    let record = batch.batch.records.iter().find(|record| record.offset == offset)?;
    Some(record.value.as_ref().map(|value| readable(value)))
}

/// The high watermark in the answer that a follower's event was triggered by.
fn told_mark(run: &Run, event: &Event) -> Option<Offset> {
    let Body::FetchResponse { answer: Ok(fetched), .. } = delivered_trigger(run, event)? else { return None };
    Some(fetched.high_watermark)
}

/// The event that decided what a subject is at `moment`: the last that changed it, or, later than that, the answer
/// or the append that could have changed it and did not.
#[must_use]
pub fn deciding_event(run: &Run, subject: Subject, moment: usize) -> Option<EventId> {
    let happened = run.events().get(..moment)?;
    let bearing = happened.iter().rev().find(|event| bears_on(run, &event.kind, subject))?;
    match &bearing.kind {
        // What a delivered answer says was settled when it was sent.
        EventKind::Network(NetworkEvent::MessageDelivered { message }) => {
            let sent = happened.iter().find(|event| sends(event, message.id));
            sent.map(|event| event.id)
        }
        _ => Some(bearing.id),
    }
}

fn bears_on(run: &Run, kind: &EventKind, subject: Subject) -> bool {
    if kind.subjects().contains(&subject) {
        return true;
    }
    let leader = run.end().default_partition().leader().map(|(leader, _)| leader.id);
    match (kind, subject) {
        (EventKind::Replica(ReplicaEvent::FollowerNoted { leader: id, .. }), Subject::HighWatermark(asked)) => {
            *id == asked
        }
        (EventKind::Log(LogEvent::BatchAppended { broker, .. }), Subject::HighWatermark(asked)) => *broker == asked,
        (EventKind::Network(NetworkEvent::MessageDelivered { message }), Subject::Log(asked))
            if matches!(message.body, Body::OffsetForLeaderEpochResponse { .. }) =>
        {
            message.id.to == asked.into()
        }
        (
            EventKind::Network(NetworkEvent::MessageDelivered { message }),
            Subject::HighWatermark(asked) | Subject::Log(asked),
        ) => {
            Some(asked) != leader && matches!(message.body, Body::FetchResponse { .. }) && message.id.to == asked.into()
        }
        (EventKind::Network(NetworkEvent::MessageDelivered { message }), Subject::Position(asked)) => {
            matches!(message.body, Body::FetchResponse { .. }) && message.id.to == asked.into()
        }
        _ => false,
    }
}

fn sending_of(run: &Run, id: MessageId) -> Option<&Message> {
    run.events().iter().find_map(|event| match &event.kind {
        EventKind::Network(NetworkEvent::MessageSent { message, .. }) if message.id == id => Some(message.as_ref()),
        _ => None,
    })
}

fn sends(event: &Event, id: MessageId) -> bool {
    matches!(&event.kind, EventKind::Network(NetworkEvent::MessageSent { message, .. }) if message.id == id)
}

/// The variant's name, as `derive(Debug)` prints it first.
fn said(rule: &'static str, decision: &impl Debug) -> Option<Decided> {
    let printed = format!("{decision:?}");
    let variant = printed.split(|letter: char| !letter.is_alphanumeric()).next()?;
    Some(Decided { rule, variant: variant.to_owned() })
}

/// The rule isn't asked about aborted records.
fn first_judged(gone: &[GoneRecord]) -> Option<&GoneRecord> {
    gone.iter().find(|gone| gone.why != GoneRecord::ABORTED)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::command::Script;

    const SCRIPT: &str = "version 1\ncluster brokers=2\nproducer p1 linger.ms=0\nschedule hand\n\
        send p1 key=ada value=+50\ndeliver produce.p1-1.1\nfetch 2\ndeliver fetch.2-1.1\ndeliver fetch-response.1-2.1\n\
        send p1 key=bo value=+20\ndeliver produce.p1-1.2\nfetch 2\ndeliver fetch.2-1.2\ndeliver fetch-response.1-2.2\n";

    /// The rule and the variant behind each of these events that has one.
    fn decisions<'a>(run: &Run, events: impl IntoIterator<Item = &'a Arc<Event>>) -> Vec<String> {
        let all = events.into_iter().filter_map(|event| decided(run, event.id));
        all.map(|decided| format!("{} {}", decided.rule, decided.variant)).collect()
    }

    #[test]
    fn each_event_names_the_rule_that_decided_it() {
        let run = Run::play(&Script::parse(SCRIPT).script);
        expect_test::expect![[r#"
            [
                "batch_is_ready Lingered",
                "assign_offsets Assigned",
                "may_acknowledge WaitFor",
                "advance_high_watermark HeldBy",
                "read_at Records",
                "copy_batch Append",
                "batch_is_ready Lingered",
                "assign_offsets Assigned",
                "may_acknowledge WaitFor",
                "advance_high_watermark To",
                "advance_high_watermark To",
                "may_acknowledge Committed",
                "read_at Records",
                "copy_batch Append",
            ]
        "#]]
        .assert_debug_eq(&decisions(&run, run.events()));
    }

    /// Of three one is left in sync, and two are asked for.
    #[test]
    fn a_write_that_is_refused_was_refused_by_the_floor() {
        let script = "version 1\ncluster brokers=3 controllers=1 min.insync.replicas=2\n\
            producer p1 linger.ms=0\nschedule hand\n\
            fence 2\nfence 3\nlearn 1\ndeliver fetch-metadata.1-k1.1\ndeliver fetch-metadata-response.k1-1.1\n\
            send p1 value=+1\ndeliver produce.p1-1.1\n";
        let run = Run::play(&Script::parse(script).script);
        let said = run.events().iter().filter_map(|event| decided(&run, event.id)).next_back().expect("it was decided");
        assert_eq!((said.rule, said.variant.as_str()), ("may_append", "NotEnoughReplicas"));
    }

    /// KIP-101's loss: broker 3 gets another leader, and is told nothing about its last epoch.
    #[test]
    fn a_log_is_cut_by_the_rule_of_truncation() {
        let script = include_str!("../../testdata/truncation-high-watermark.lab");
        let cuts = |script: &str| -> Vec<String> {
            let run = Run::play(&Script::parse(script).script);
            let of_epochs = run.events().iter().filter_map(|event| decided(&run, event.id)).filter(|decided| {
                ["begin_to_follow", "truncation_point", "offset_for_leader_epoch"].contains(&decided.rule)
            });
            of_epochs.map(|decided| format!("{} {}", decided.rule, decided.variant)).collect()
        };
        assert_eq!(cuts(script), ["begin_to_follow CutToHighWatermark", "truncation_point HighWatermark"]);
        let asks = script.replace("truncation-rule high-watermark", "truncation-rule kip-101");
        let asks = asks.replace("crash 2\n", "fetch 3\ndeliver epoch-end.3-2.1\ncrash 2\n");
        assert_eq!(cuts(&asks), ["begin_to_follow AskForEndOf", "offset_for_leader_epoch EndsAt"]);
    }

    /// Brokers 2 and 3 fall out of the set, and broker 1, which is left, dies.
    #[test]
    fn how_a_leader_was_found_is_said_of_the_record_and_of_who_leads_by_it() {
        let elections = |settings: &str, then: &str| -> Vec<String> {
            let script = format!(
                "version 1\n\
                 cluster brokers=3 controllers=1 {settings}\nproducer p1 linger.ms=0\nfreeze 2\nfreeze 3\nwait 12000\n\
                 send p1 value=+1\nwait 100\ncrash 1 keep=0\nwait 12000\n{then}\nwait 4000\n"
            );
            let run = Run::play(&Script::parse(&script).script);
            let of_elections = run.events().iter().filter_map(|event| {
                let decided = decided(&run, event.id).filter(|decided| decided.rule == "elect_leader")?;
                let leads = matches!(event.kind, EventKind::Replica(ReplicaEvent::BecameLeader { .. }));
                Some(format!("{}{}", if leads { "leads: " } else { "" }, decided.variant))
            });
            of_elections.collect()
        };
        let unclean = "elr=false unclean.leader.election.enable=true";
        assert_eq!(elections(unclean, "thaw 2"), ["Nobody", "AnyLive", "leads: AnyLive"]);
        let last_known = ["Nobody", "LastKnownLeader", "leads: LastKnownLeader"];
        assert_eq!(elections("min.insync.replicas=1", "start 1"), last_known);
        assert_eq!(elections("min.insync.replicas=2", "thaw 3"), ["Nobody", "InListOrder", "leads: InListOrder"]);
    }

    #[test]
    fn a_mark_that_stays_was_decided_by_the_answer_that_told_it() {
        let run = Run::play(&Script::parse(SCRIPT).script);
        let follower = deciding_event(&run, Subject::HighWatermark(BrokerId(2)), run.len());
        let event = follower.and_then(|id| run.event(usize::try_from(id.0).ok()?)).expect("there is one");
        assert_eq!(
            crate::words::story(event).to_string(),
            "Broker 1 sends 1 record to broker 2, along with its high watermark, 0."
        );
        let leader = deciding_event(&run, Subject::HighWatermark(BrokerId(1)), run.len());
        let event = leader.and_then(|id| run.event(usize::try_from(id.0).ok()?)).expect("there is one");
        assert!(matches!(event.kind, EventKind::Replica(ReplicaEvent::HighWatermarkAdvanced { .. })), "{event:?}");
    }

    #[test]
    fn who_leaves_the_isr_and_who_joins_it_is_decided_by_a_rule_each() {
        let script = "version 1\ncluster brokers=3 controllers=1 replica.lag.time.max.ms=10000\n\
            producer p1 linger.ms=0\nwait 1000\ncut 3-1\nsend p1 value=+1\nwait 20000\nheal 3-1\nwait 40000\n";
        let run = Run::play(&Script::parse(script).script);
        let proposed = run
            .events()
            .iter()
            .filter(|event| matches!(event.kind, EventKind::Replica(ReplicaEvent::IsrProposed { .. })));
        assert_eq!(decisions(&run, proposed), ["shrink Propose", "may_join Propose"]);
    }
}
