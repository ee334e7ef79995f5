//! Menus for producers, consumers and groups.

use std::fmt::Display;
use std::sync::Arc;

use crate::actions::transactions;
use crate::actions::words::{CRASH, START};
use crate::command::{Acks, ConsumerSettings, Keys, Membership, ProducerSettings, Rate, RecordTemplate, Values};
use crate::ids::{ConsumerIndex, GroupId, GroupIndex, ProducerIndex, TopicName};
use crate::queries::{is_removed, share_members};
use crate::words::sentence_case;
use crate::world::{Consumer, Producer, World};
use kafka_lab_sim::application::{CommitMode, HandlerSettings, WriteMode};

use super::deploys::rolling_deploys;
use super::servers::{network, process, restore};
use super::{Item, Row, action, choice, duration, handlers, lines, row, shares, speed, tiers, words, zones};

const KEY_COUNT: u32 = 20;

pub(super) fn new_producer(world: &World) -> Vec<Row> {
    let was_removed =
        |name| world.names().producer(name).and_then(|id| world.producers.get(&id)).is_some_and(Producer::is_closed);
    let Some(name) = words::PRODUCER_NAMES.into_iter().find(|name| is_free(world, name) || was_removed(name)) else {
        return Vec::new();
    };
    let add = |topic| action(topic, format!("producer {name}\ntraffic {name} rate=5 keys={KEY_COUNT} topic={topic}"));
    let transactional = |topic| {
        let script =
            format!("producer {name} transactional.id={name}\ntraffic {name} rate=1 keys={KEY_COUNT} topic={topic}");
        action(words::in_transactions(topic), script)
    };
    vec![
        row(words::WRITES_TO, world.user_topics().into_iter().map(add)),
        row("", world.user_topics().into_iter().map(transactional)).with_note(words::TRANSACTIONAL_NOTE),
    ]
}

pub(super) fn new_group(world: &World) -> Vec<Row> {
    let has_members = |name: &str| {
        world.consumers.values().any(|consumer| !is_removed(consumer) && group_name(world, consumer) == name)
    };
    // A removed group's name comes last, because it still has its committed offsets.
    let unused = words::GROUP_NAMES.into_iter().filter(|name| !has_members(name));
    let Some(name) = unused.min_by_key(|name| !is_free(world, name)) else { return Vec::new() };
    let add = |topic| action(topic, format!("consumer {} group.id={name} topic={topic}", member_name(world, name)));
    let resume = |group| {
        let members = world.consumers.values().filter(|consumer| consumer.group() == GroupId::Named(group));
        let name = Some(world.names().resolve(group)).filter(|name| !has_members(name))?;
        Some(action(name, lines(members.map(|member| format!("start {}", member.id)))))
    };
    let stopped = crate::cluster::groups_with_offsets(world).into_iter().filter_map(resume);
    let share =
        |topic| action(words::as_share_group(topic), shares::first_member(&member_name(world, name), name, topic));
    vec![
        row(words::READS, world.user_topics().into_iter().map(add)),
        row("", world.user_topics().into_iter().map(share)).with_note(words::SHARE_GROUP_NOTE),
        row(words::RESUME_GROUP, stopped),
    ]
}

/// The name of its consumer group or share group.
fn group_name(world: &World, consumer: &Consumer) -> String {
    world.share_consumer(consumer.id).map_or_else(|| world.names().resolve(consumer.group()), |it| it.group.to_string())
}

pub(super) fn producer(world: &World, id: ProducerIndex) -> Vec<Row> {
    let Some(producer) = world.producers.get(&id) else { return Vec::new() };
    let (current, remove) = (producer.settings, action(words::REMOVE_PRODUCER, format!("remove-producer {id}")));
    // It starts and stops with its consumer, and only sends that consumer's output.
    if world.handler_with(id).is_some() {
        return vec![network(world, id.into())];
    }
    if producer.ended {
        return vec![row("", [action(sentence_case(START.into()), start_producer(world, id, id, current)), remove])];
    }
    // As in Kafka, a producer's settings are fixed when it is created.
    let restart = |settings| format!("flush {id}\ncrash {id}\n{}", start_producer(world, id, id, settings));
    let acks = |acks| {
        let settings = ProducerSettings { acks, idempotence: acks == Acks::All && current.retries > 0, ..current };
        choice(acks, acks == current.acks, restart(settings))
    };
    let linger = |ms| choice(ms, ms == current.linger_ms, restart(ProducerSettings { linger_ms: ms, ..current }));
    let mut rows = traffic(world, producer);
    if current.transactional_id.is_some() {
        rows.insert(0, row(words::TRANSACTION, transactions::calls(id).map(Item::from)));
    }
    // A transaction needs acks=all.
    rows.extend(
        current.transactional_id.is_none().then(|| row(words::ACKS, [Acks::None, Acks::Leader, Acks::All].map(acks))),
    );
    rows.extend(zones::client(world, id.into()));
    rows.extend(speed::producer(world, producer));
    rows.extend([
        row(words::LINGER, [5, 500, 2_000].map(linger)),
        network(world, id.into()),
        row("", [action(sentence_case(CRASH.into()), format!("crash {id}")), remove]),
    ]);
    rows
}

/// The line that starts a producer in the same zone as `model`.
pub(super) fn start_producer(
    world: &World,
    id: impl Display,
    model: ProducerIndex,
    settings: ProducerSettings,
) -> String {
    // Settings print relative to version 1, where these two are off by default.
    let idempotence = if settings.idempotence { "" } else { " enable.idempotence=false" };
    let retries = if settings.retries > 0 { "" } else { " retries=0" };
    format!("producer {id} {settings}{idempotence}{retries}{}", zones::options(world, model.into()))
}

fn traffic(world: &World, producer: &Producer) -> Vec<Row> {
    let (topics, keys) = (world.user_topics(), |hot_percent| Keys::Random { count: KEY_COUNT, hot_percent });
    let line = |rate: Rate, records: &RecordTemplate, topic: TopicName| {
        format!("traffic {} rate={rate}{records} topic={topic}", producer.id)
    };
    let Some(traffic) = producer.traffic() else {
        let records = RecordTemplate { keys: keys(0), values: Values::Numbered { size_bytes: None }, timestamp: None };
        let start = |topic| choice(topic, false, line(Rate { thousandths: 5_000 }, &records, topic));
        return vec![row(words::WRITES_TO, topics.into_iter().map(start))];
    };
    let rate = |per_second: u32| {
        let rate = Rate { thousandths: per_second * 1_000 };
        choice(per_second, rate == traffic.rate, line(rate, &traffic.records, traffic.to.topic))
    };
    let skew = |percent| {
        let records = RecordTemplate {
            keys: keys(percent),
            values: traffic.records.values.clone(),
            timestamp: traffic.records.timestamp,
        };
        let label = if percent == 0 { words::EVEN.to_owned() } else { format!("{percent}%") };
        choice(label, records == *traffic.records, line(traffic.rate, &records, traffic.to.topic))
    };
    let topic = |topic| choice(topic, topic == traffic.to.topic, line(traffic.rate, &traffic.records, topic));
    vec![
        row(words::RATE, [0, 1, 5, 10, 20].map(rate)),
        row(words::SKEW, [0, 50, 90].map(skew)),
        row(words::WRITES_TO, topics.into_iter().map(topic)),
    ]
}

pub(super) fn group(world: &World, id: GroupIndex) -> Vec<Row> {
    let name = world.names().resolve(id);
    let members = world.consumers.values().filter(|consumer| consumer.group() == GroupId::Named(id));
    let members: Vec<_> = members.chain(share_members(world, &name).map(|(consumer, _)| consumer)).collect();
    let Some(model) = members.last() else { return Vec::new() };
    let closes: Vec<_> = members.iter().filter(|member| !is_removed(member)).map(|it| remove(world, it.id)).collect();
    let actions = [
        action(words::ADD_MEMBER, add_member(world, model)),
        action(words::REMOVE_MEMBER, closes.last().cloned().unwrap_or_default()),
        action(words::REMOVE_GROUP, lines(closes)),
    ];
    if world.share_consumer(model.id).is_some() {
        let rows = shares::special_jobs(world, model).into_iter().chain([row("", actions), work(&members)]);
        return rows
            .chain(writes(&members))
            .chain(handlers::services(world, &members))
            .chain(shares::group(world, &name, &members))
            .collect();
    }
    let rows = [row("", actions).with_note(words::OFFSETS_REMAIN), work(&members)];
    let rows = rows.into_iter().chain(writes(&members)).chain(handlers::services(world, &members));
    rows.chain(rolling_deploys(world, &members)).collect()
}

/// The lines that start another member like this one.
#[must_use]
pub fn add_member(world: &World, model: &Consumer) -> String {
    let member = model.settings.member.map(|member| Membership { instance_id: None, client_id: None, ..member });
    let settings = ConsumerSettings { member, assigned: false, ..model.settings };
    let name = member_name(world, &group_name(world, model));
    let supervise = model.restart_delay_ms().map(|ms| format!("supervise {name} delay.ms={ms}"));
    lines(
        [start_consumer(world, &name, model, settings)]
            .into_iter()
            .chain(copy_handler(world, model, &name))
            .chain(supervise),
    )
}

/// The line that starts a consumer like `model`. A share consumer keeps the model's settings.
pub(super) fn start_consumer(world: &World, id: impl Display, model: &Consumer, settings: ConsumerSettings) -> String {
    if let Some(share) = world.share_consumer(model.id) {
        return shares::start(world, id, model, share);
    }
    let auto_commit = if settings.auto_commit_ms.is_some() { "" } else { " enable.auto.commit=false" };
    format!("consumer {id} {settings}{auto_commit} topic={}{}", model.topic(), zones::options(world, model.id.into()))
}

/// A new member does what the others do, with a producer and a transactional id of its own.
fn copy_handler(world: &World, model: &Consumer, name: &str) -> Option<String> {
    let settings = &model.handler()?.settings;
    let process = format!("process {name}{}", HandlerSettings { producer: None, ..(**settings).clone() });
    let Some(producer) = settings.producer.and_then(|id| world.producers.get(&id)) else { return Some(process) };
    let own = ProducerSettings { transactional_id: None, ..producer.settings };
    let id = producer.settings.transactional_id.map(|_| format!(" transactional.id={name}")).unwrap_or_default();
    Some(format!(
        "{}{id}\n{process} producer={name}-out",
        start_producer(world, format!("{name}-out"), producer.id, own)
    ))
}

/// How these consumers write their database, if they have one.
fn writes(consumers: &[&Consumer]) -> Option<Row> {
    let handlers = || consumers.iter().filter_map(|it| Some((it.id, &it.handler()?.settings)));
    let (_, current) = handlers().find_map(|(_, settings)| settings.database)?;
    let set = |mode| {
        let line = |(id, settings): (_, &Arc<HandlerSettings>)| {
            let database = Some((settings.database?.0, mode));
            Some(format!("process {id}{}", HandlerSettings { database, ..(**settings).clone() }))
        };
        choice(mode, mode == current, lines(handlers().filter_map(line)))
    };
    let commits_first = handlers().any(|(_, settings)| settings.commit == CommitMode::Before);
    let with_offset = (!commits_first).then_some(WriteMode::WithOffset);
    Some(row(words::WRITE_ROWS, [WriteMode::Insert, WriteMode::Upsert].into_iter().chain(with_offset).map(set)))
}

pub(super) fn consumer(world: &World, id: ConsumerIndex) -> Vec<Row> {
    let Some(consumer) = world.consumers.get(&id) else { return Vec::new() };
    let actions = process(world, id.into()).chain([action(words::REMOVE_CONSUMER, remove(world, id))]);
    [row("", actions), tiers::replay(world, id), work(&[consumer])]
        .into_iter()
        .chain(handlers::pausing(world, consumer))
        .chain(handlers::services(world, &[consumer]))
        .chain(shares::by_hand(world, consumer))
        .chain(zones::client(world, id.into()))
        .chain(writes(&[consumer]))
        .chain([network(world, id.into())])
        .collect()
}

/// Only a running consumer can be closed.
fn remove(world: &World, id: ConsumerIndex) -> String {
    lines([restore(world, id.into()), format!("close {id}")])
}

fn work(consumers: &[&Consumer]) -> Row {
    let set = |ms| {
        let is_current = consumers.iter().all(|consumer| consumer.settings.work_ms == ms);
        choice(duration(ms), is_current, lines(consumers.iter().map(|it| format!("work {} ms={ms}", it.id))))
    };
    row(words::WORK, [0, 100, 500, 2_000].map(set))
}

fn member_name(world: &World, group: &str) -> String {
    (1..=u8::MAX).map(|number| format!("{group}-{number}")).find(|name| is_free(world, name)).unwrap_or_default()
}

fn is_free(world: &World, name: &str) -> bool {
    world.names().iter().all(|(_, taken)| taken != name)
}
