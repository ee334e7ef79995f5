//! Menus for share groups and their members.

use std::fmt::Display;

use kafka_lab_sim::features::{AcquireMode, ShareConsumer};

use super::{Row, action, choice, duration, lines, row, words, zones};
use crate::command::Polls;
use crate::ids::TopicName;
use crate::world::{Consumer, World};

/// It takes one record at a time, as a job queue's worker would.
pub(super) fn first_member(name: &str, group: &str, topic: TopicName) -> String {
    let settings = "max.poll.records=1 share.acquire.mode=record_limit share.acknowledgement.mode=explicit";
    format!("share-consumer {name} group={group} topic={topic} {settings} work.ms=500")
}

/// The line that starts a consumer like this one.
pub(super) fn start(world: &World, name: impl Display, model: &Consumer, share: &ShareConsumer) -> String {
    let (ShareConsumer { group, topic, .. }, settings) = (share, model.settings);
    let options = [
        Some(format!(" max.poll.records={} work.ms={}", settings.max_poll_records, settings.work_ms)),
        (settings.polls == Polls::ByHand).then(|| " poll=hand".into()),
        (share.mode == AcquireMode::RecordLimit).then(|| " share.acquire.mode=record_limit".into()),
        share.is_explicit.then(|| " share.acknowledgement.mode=explicit".into()),
        share.renew_ms.map(|ms| format!(" renew.ms={ms}")),
        Some(zones::options(world, model.id.into())),
    ];
    format!("share-consumer {name} group={group} topic={topic}{}", String::from_iter(options.into_iter().flatten()))
}

pub(super) fn group(world: &World, group: &str, members: &[&Consumer]) -> Vec<Row> {
    let limits = world.share_config(group).limits;
    let setting = |name: &str, current: u32, values: [u32; 3], label: fn(u32) -> String| {
        row(
            name,
            values.map(|value| choice(label(value), value == current, format!("share-group {group} {name}={value}"))),
        )
    };
    let running = members.iter().filter(|it| it.process() == crate::world::Process::Up);
    let running: Vec<_> = running.filter_map(|it| Some((*it, world.share_consumer(it.id)?))).collect();
    let renew = |(label, renew_ms): (&str, Option<u32>)| {
        let restarts = running.iter().filter(|(_, share)| share.is_explicit).map(|(it, _)| {
            let ms = renew_ms.map(|ms| ms.to_string()).unwrap_or_default();
            format!("crash {}\n{}", it.id, super::settings::start_with(world, it.id.into(), &[("renew.ms", &ms)]))
        });
        choice(label, running.iter().all(|(_, share)| share.renew_ms == renew_ms), lines(restarts))
    };
    vec![
        setting("share.record.lock.duration.ms", limits.lock_duration_ms, [15_000, 30_000, 60_000], duration),
        setting("share.delivery.count.limit", limits.delivery_count_limit.into(), [2, 5, 10], |it| it.to_string()),
        setting("share.partition.max.record.locks", limits.max_record_locks, [100, 500, 2_000], |it| it.to_string()),
        row(words::RENEW_LOCKS, [(words::NEVER, None), (words::RENEW_OFTEN, Some(10_000))].map(renew)),
    ]
}

/// Sends a record that these consumers take long over, or fail on.
pub(super) fn special_jobs(world: &World, model: &Consumer) -> Option<Row> {
    let topic = world.share_consumer(model.id)?.topic;
    let producer =
        world.producers.values().find(|it| !it.ended && it.traffic().is_some_and(|it| it.to.topic == topic))?;
    let slow = world.features()?.clients.get(&model.id.into()).and_then(|it| Some(it.slow.clone()?.0));
    let bad = model.handler().and_then(|handler| handler.settings.fail_on.clone());
    let send = |(label, text): (&str, Option<String>)| {
        Some(action(label, format!("send {} key=job value={} topic={topic}", producer.id, text?)))
    };
    Some(row("", [(words::SEND_SLOW, slow), (words::SEND_BAD, bad)].into_iter().filter_map(send)))
}

/// The calls of a share consumer that doesn't run by itself.
pub(super) fn by_hand(world: &World, consumer: &Consumer) -> Option<Row> {
    let id = consumer.id;
    world.share_consumer(id).filter(|_| consumer.settings.polls == Polls::ByHand)?;
    let answers = words::ACKNOWLEDGEMENTS.map(|it| action(it, format!("acknowledge {id} {}", it.to_ascii_lowercase())));
    Some(row("", [action(words::POLL, format!("poll {id}"))].into_iter().chain(answers)))
}
