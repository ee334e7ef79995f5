//! The records that a learner can send to a topic that is counted.

use std::collections::BTreeSet;

use kafka_lab_sim::application::Windows;

use super::{Action, words};
use crate::cluster::records_from;
use crate::command::{Command, Keys, RecordTemplate, Timestamp, Values};
use crate::ids::{Offset, ProducerIndex, Tick};
use crate::queries::{counter_of, minutes, store_of};
use crate::world::World;

/// How much later a late record is than the grace period allows.
const LATE_MS: i64 = 10_000;
const KEYS_MAX: usize = 4;

/// Records for the count that was added last: one for each of its keys, and late ones if it has windows. `None` if
/// nothing is counted, or the producer has ended.
pub(super) fn sends(producer: ProducerIndex, world: &World) -> Option<Vec<Action>> {
    let counts = world.partitions_of_users().into_iter().filter_map(|id| Some((id, counter_of(world.partition(id))?)));
    let (partition, (counter, aggregate)) = counts.max_by_key(|(_, (counter, _))| counter.id)?;
    if world.handler_with(producer).is_some() {
        return Some(Vec::new());
    }
    world.producers.get(&producer).filter(|it| !it.ended && aggregate.repartition.is_none())?;
    let records = world.leader_of(partition).into_iter().flat_map(|(_, it)| records_from(&it.log, Offset::ZERO));
    let keys = BTreeSet::from_iter(records.filter_map(|(_, record)| str::from_utf8(record.key.as_deref()?).ok()));
    let action = |label: String, command: Command| {
        let send = command.on(partition.topic);
        Action::by(producer.into(), &label, vec![send, Command::Flush { producer }])
    };
    let value = Some("1".to_owned());
    let on_time = keys.iter().take(KEYS_MAX).map(|&key| {
        let label = format!("{} {}", words::SEND, if keys.len() == 1 { "one now" } else { key });
        action(label, Command::Send { producer, key: Some(key.to_owned()), value: value.clone() })
    });
    let stream_time = store_of(counter, partition).and_then(|store| store.stream_time);
    let late = aggregate.windows.zip(stream_time).into_iter().flat_map(late_times).map(|timestamp| {
        let key = keys.first().map(|&key| key.to_owned());
        let records = RecordTemplate {
            keys: Keys::Fixed(key),
            values: Values::Fixed(value.clone()),
            timestamp: Some(Timestamp::At(timestamp)),
        };
        let send = Command::SendMany { producer, count: 1, records };
        action(format!("{} one from {}", words::SEND, minutes(timestamp)), send)
    });
    Some(on_time.chain(late).collect())
}

/// One that the oldest open window still takes, and one that is too late for it.
fn late_times((windows, stream_time): (Windows, Tick)) -> impl Iterator<Item = Tick> {
    let oldest_open = windows.start_of(stream_time.plus_ms(-i64::from(windows.grace_ms)));
    [oldest_open, oldest_open.plus_ms(-LATE_MS)]
        .into_iter()
        .filter(move |time| (Tick::ZERO..stream_time).contains(time))
}
