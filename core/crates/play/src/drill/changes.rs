//! The settings that differ between the call and now.

use std::fmt;

use super::reading::Reading;
use crate::actions::menu::settings;
use crate::ids::{Endpoint, PartitionId};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Change {
    /// A topic, a group or a client, in backticks.
    pub subject: String,
    pub setting: &'static str,
    pub from: String,
    pub to: String,
}

impl fmt::Display for Change {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [from, to] = [&self.from, &self.to].map(|it| if it.is_empty() { "none" } else { it });
        write!(f, "You changed `{}` of {} from {from} to {to}.", self.setting, self.subject)
    }
}

type Values = Vec<(&'static str, String)>;

pub(super) fn between(call: &Reading, now: &Reading) -> Vec<Change> {
    let topics = call
        .world
        .user_topics()
        .into_iter()
        .map(|topic| (call.name(topic), [call, now].map(|it| of_topic(it, PartitionId { topic, index: 0 }))));
    let producers = call.senders().map(|(it, _)| (call.name(it.id), [call, now].map(|at| of_client(at, it.id.into()))));
    let groups = call.groups().map(|group| {
        let values = [call, now].map(|at| {
            let first = at.running(group).next().or(at.members(group).next());
            first.map(|it| of_client(at, it.id.into())).unwrap_or_default()
        });
        (call.name(group), values)
    });
    let mut changes = Vec::new();
    for (subject, [old, new]) in topics.chain(producers).chain(groups) {
        for (setting, to) in new {
            let from = old.iter().find(|(name, from)| *name == setting && *from != to).map(|(_, from)| from.clone());
            changes.extend(from.map(|from| Change { subject: subject.clone(), setting, from, to }));
        }
    }
    changes
}

fn of_topic(reading: &Reading, first: PartitionId) -> Values {
    let Some(known) = reading.metadata(first) else { return Vec::new() };
    let (log, view) = (known.log.unwrap_or_default(), reading.world.partition(first));
    let mut values = vec![
        ("partitions", reading.partitions().filter(|(id, _)| id.topic == first.topic).count().to_string()),
        ("min.insync.replicas", known.topic.min_in_sync.to_string()),
        ("retention.ms", log.retention_ms.to_string()),
        ("retention.bytes", log.retention_bytes.to_string()),
        ("segment.ms", log.segment_ms.to_string()),
        ("segment.bytes", log.segment_bytes.to_string()),
    ];
    values.extend(known.partition.leader.map(|it| ("max.message.bytes", view.max_message_bytes(it).to_string())));
    values
}

fn of_client(reading: &Reading, client: Endpoint) -> Values {
    let settings = settings::current(&reading.world, client).into_iter();
    settings.map(|it| (it.name, reading.world.names().resolve(it.value))).collect()
}
