//! A moment of a world as facts, a name and a value each: the same that the part with the brokers notes of a real
//! cluster.

use crate::{features, members};
use kafka_lab::bytes::Bytes;
use kafka_lab::event::{ConsumerEvent, EventKind, NetworkEvent, ProducerEvent};
use kafka_lab::ids::{BrokerId, MessageKind, PartitionId, ProducerIndex, RecordId};
use kafka_lab::timeline::{Moment, Run};
use kafka_lab::transactions::ProducerStep;
use kafka_lab::world::{Body, BrokerView, Consumer, ControllerView, ErrorCode, Process, Producer, World};
use kafka_lab_analysis::metrics::{Meter, Metric};
use std::collections::BTreeMap;

pub(crate) type Facts = BTreeMap<String, String>;

/// What a real cluster has no word for at the moment, because nobody is there to be asked.
pub(crate) const UNKNOWN: &str = "?";

const METRICS: [(&str, Metric); 6] = [
    ("UnderReplicatedPartitions", Metric::UnderReplicatedPartitions),
    ("UnderMinIsrPartitionCount", Metric::UnderMinIsrPartitionCount),
    ("AtMinIsrPartitionCount", Metric::AtMinIsrPartitionCount),
    ("ActiveControllerCount", Metric::ActiveControllerCount),
    ("FencedBrokerCount", Metric::FencedBrokerCount),
    ("ActiveBrokerCount", Metric::ActiveBrokerCount),
];

pub(crate) fn facts(run: &Run, moment: Moment) -> Facts {
    let world = run.world_at(moment);
    let mut facts = Facts::new();
    let mut tell = |name: &str, value: String| facts.insert(name.to_owned(), value);
    if let Some(controller) = most_informed(&world) {
        let partition = &controller.known.partition;
        let fenced: Vec<BrokerId> =
            controller.image.brokers.iter().filter(|(_, broker)| broker.fenced).map(|(id, _)| *id).collect();
        let mut in_sync = partition.isr.clone();
        in_sync.sort();
        tell("leader", partition.leader.map_or_else(|| String::from("none"), |id| id.to_string()));
        tell("leader epoch", partition.leader_epoch.to_string());
        tell("partition epoch", partition.partition_epoch.to_string());
        tell("replicas", list(&partition.replicas));
        tell("in-sync replicas", list(&in_sync));
        tell("eligible leader replicas", list(&partition.elr));
        tell("last known leader", list(&partition.last_known_elr));
        tell("fenced brokers", list(&fenced));
        let leader = partition.leader.and_then(|id| world.default_partition().broker(id));
        let asked = leader.filter(|broker| broker.node.process == Process::Up);
        let answer =
            |of: fn(BrokerView<'_>) -> i64| asked.map_or_else(|| String::from(UNKNOWN), |at| of(at).to_string());
        tell("high watermark", answer(|broker| broker.high_watermark.0));
        tell("log start", answer(|broker| broker.log.log_start.0));
    }
    for broker in world.default_partition().brokers() {
        tell(&format!("log of broker {}", broker.id), records(broker));
    }
    for consumer in world.default_partition().consumers().filter(|consumer| consumer.node.membership.is_none()) {
        if world.share_consumer(consumer.id).is_none() {
            tell(&format!("consumer {} position", consumer.id), consumer.position.to_string());
        }
    }
    for producer in world.producers.values() {
        if let Some(state) = transaction_state(producer) {
            tell(&format!("producer {} state", producer.id), state);
        }
    }
    for (name, metric) in METRICS {
        let readings = metric.read(&world, &Meter::at(run, moment));
        tell(name, readings.iter().map(|reading| reading.value).sum::<i64>().to_string());
    }
    facts.extend(members::facts(run, moment));
    facts.extend(features::facts(run, moment));
    facts.extend(told_to_clients(run, moment));
    facts.extend(coordinator_replies(run, moment));
    facts
}

/// Every consumer except the share consumers, which have no positions.
pub(crate) fn consumers(world: &World) -> impl Iterator<Item = &Consumer> {
    world.consumers.values().filter(|consumer| world.share_consumer(consumer.id).is_none())
}

/// The state of a running transactional producer, as Kafka's `TransactionManager` names it.
pub(crate) fn transaction_state(producer: &Producer) -> Option<String> {
    let state = match producer.transacting.as_ref().filter(|_| !producer.ended)?.step() {
        ProducerStep::Uninitialized => "UNINITIALIZED",
        ProducerStep::Initializing => "INITIALIZING",
        ProducerStep::Ready => "READY",
        ProducerStep::InTransaction => "IN_TRANSACTION",
        ProducerStep::Committing => "COMMITTING_TRANSACTION",
        ProducerStep::Aborting => "ABORTING_TRANSACTION",
        ProducerStep::AbortableError(_) => "ABORTABLE_ERROR",
        ProducerStep::FatalError(error) => return Some(format!("FATAL_ERROR {}", error.name())),
    };
    Some(state.to_owned())
}

/// How coordinators replied to each commit or abort, even if its producer was no longer listening.
fn coordinator_replies(run: &Run, moment: Moment) -> impl Iterator<Item = (String, String)> {
    run.events()[..moment].iter().filter_map(|event| {
        let EventKind::Network(NetworkEvent::MessageSent { message, .. }) = &event.kind else { return None };
        match &message.body {
            Body::TransactionResponse { request, answer } if request.kind == MessageKind::EndTxn => {
                Some((format!("reply to {request}"), answer.err().map_or("NONE", |error| error.name()).to_owned()))
            }
            Body::TxnOffsetCommitResponse { request, answer } => {
                let error = answer.err().map_or("NONE", ErrorCode::name);
                Some((format!("reply to the last txn-commit of {}", request.from), error.to_owned()))
            }
            _ => None,
        }
    })
}

/// The controller with most of the metadata log.
fn most_informed(world: &World) -> Option<ControllerView<'_>> {
    world.default_partition().controllers().max_by_key(|controller| controller.log_end())
}

fn records(broker: BrokerView<'_>) -> String {
    let text = |bytes: &Option<Bytes>| {
        bytes.as_ref().map_or_else(|| String::from("null"), |bytes| String::from_utf8_lossy(bytes).into_owned())
    };
    let on_disk = broker.log.batches_from(broker.log.local_start()).map(|batch| &batch.batch);
    let batches = on_disk.filter(|batch| !batch.attributes.is_control());
    let records = batches.flat_map(|batch| batch.records.iter().map(|record| (batch.partition_leader_epoch, record)));
    let told: Vec<String> = records
        .map(|(epoch, record)| format!("{} {}={} e{epoch}", record.offset, text(&record.key), text(&record.value)))
        .collect();
    told.join(", ")
}

/// What became of each record that a producer was given, and what each consumer read.
fn told_to_clients(run: &Run, moment: Moment) -> Facts {
    let mut sends: BTreeMap<ProducerIndex, Vec<(RecordId, String, String)>> = BTreeMap::new();
    let mut read: BTreeMap<String, Vec<(Option<PartitionId>, String)>> = BTreeMap::new();
    for producer in run.world_at(moment).producers.keys() {
        sends.insert(*producer, Vec::new());
    }
    for consumer in consumers(&run.world_at(moment)) {
        read.insert(consumer.id.to_string(), Vec::new());
    }
    for event in &run.events()[..moment] {
        match &event.kind {
            EventKind::Producer(producer, ProducerEvent::RecordAccumulated { record, .. }) => {
                let value = record.value.clone().unwrap_or_else(|| String::from("null"));
                sends.entry(*producer).or_default().push((record.name, value, String::from("waits")));
            }
            EventKind::Producer(_, ProducerEvent::Acknowledged { records, base, .. }) => {
                let offsets = (base.0..).map(|offset| format!("offset {offset}"));
                settle(&mut sends, records.iter().copied().zip(offsets));
            }
            EventKind::Producer(_, ProducerEvent::SentWithoutAnswer { records, .. }) => {
                settle(&mut sends, records.iter().map(|record| (*record, String::from("sent"))));
            }
            EventKind::Producer(_, ProducerEvent::SendFailed { records, error, .. }) => {
                settle(&mut sends, records.iter().map(|record| (*record, ErrorCode::name(*error).to_owned())));
            }
            EventKind::Consumer(consumer, ConsumerEvent::RecordsRead { records, .. }) => {
                let values = records.iter().map(|(_, record)| (event.partition, value_of(&sends, *record)));
                read.entry(consumer.to_string()).or_default().extend(values);
            }
            _ => {}
        }
    }
    let of_producer = |(producer, sends): (ProducerIndex, Vec<(RecordId, String, String)>)| {
        let told: Vec<String> = sends.iter().map(|(_, value, fate)| format!("{value}: {fate}")).collect();
        (format!("producer {producer}"), told.join(", "))
    };
    let of_consumer = |(consumer, mut records): (String, Vec<(Option<PartitionId>, String)>)| {
        // The order across partitions depends on timing.
        records.sort_by_key(|(partition, _)| *partition);
        let values: Vec<String> = records.into_iter().map(|(_, value)| value).collect();
        (format!("consumer {consumer} read"), values.join(", "))
    };
    sends.into_iter().map(of_producer).chain(read.into_iter().map(of_consumer)).collect()
}

fn settle(
    sends: &mut BTreeMap<ProducerIndex, Vec<(RecordId, String, String)>>,
    fates: impl Iterator<Item = (RecordId, String)>,
) {
    for (record, fate) in fates {
        let send = sends.get_mut(&record.producer).and_then(|all| all.iter_mut().find(|send| send.0 == record));
        if let Some(send) = send {
            send.2 = fate;
        }
    }
}

fn value_of(sends: &BTreeMap<ProducerIndex, Vec<(RecordId, String, String)>>, record: RecordId) -> String {
    let send = sends.get(&record.producer).and_then(|all| all.iter().find(|send| send.0 == record));
    send.map_or_else(String::new, |send| send.1.clone())
}

fn list(ids: &[BrokerId]) -> String {
    let ids: Vec<String> = ids.iter().map(ToString::to_string).collect();
    if ids.is_empty() { String::from("-") } else { ids.join(" ") }
}
