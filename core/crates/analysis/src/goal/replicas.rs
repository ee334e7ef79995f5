//! Numbers of what a partition's replicas have done to their logs.

use std::fmt;
use std::ops::Range;

use kafka_lab_sim::features::TierEvent;

use super::{Quantity, Sight, quantity, reference};
use crate::event::{EventKind, LogEvent};
use crate::ids::{BrokerId, Offset, PartitionId};
use crate::narration::Sentence;
use crate::queries::metadata;
use crate::world::{BrokerView, Process, Role};

/// The table in `reference.rs` defines each of these.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OfReplicas {
    Flushed,
    Unaware,
    DeletedCopies,
    Compacts,
    CleanedTo,
    RebuiltAt(BrokerId),
}

impl From<OfReplicas> for Quantity {
    fn from(of: OfReplicas) -> Self {
        Quantity::OfReplicas(of)
    }
}

impl OfReplicas {
    pub(super) fn read(self, sight: &Sight) -> Option<i64> {
        let view = sight.partition();
        let running = view.brokers().filter(|broker| broker.node.process == Process::Up);
        let followers = running.filter(|broker| matches!(broker.replica.role, Role::Follower(_)));
        Some(match self {
            OfReplicas::Flushed => view.leader()?.0.replica.disk.flushed.0,
            OfReplicas::Unaware => {
                let last = view.state.ledger.acknowledged.values().max().copied();
                followers.filter(|broker| Some(broker.replica.high_watermark) <= last).count() as i64
            }
            OfReplicas::DeletedCopies => followers.filter(|broker| lacks_deleted_copy(sight, *broker)).count() as i64,
            OfReplicas::Compacts => metadata(view)?.log.is_some_and(|log| log.cleanup.compacts()).into(),
            OfReplicas::CleanedTo => cleaned_to(sight)?,
            OfReplicas::RebuiltAt(id) => latest_events(sight).find_map(|event| match event {
                EventKind::Tier(TierEvent::ReplicaRebuilt { broker, to, .. }) if *broker == id => Some(to.0),
                _ => None,
            })?,
        })
    }

    pub(super) fn words(self) -> Sentence {
        Sentence::new().say(match self {
            OfReplicas::Flushed => "offset up to which the leader has flushed its log".into(),
            OfReplicas::Unaware => "followers that don't know that the last acknowledged record is committed".into(),
            OfReplicas::DeletedCopies => "followers that have truncated an acknowledged record".into(),
            OfReplicas::Compacts => "whether the topic is compacted (1 = yes)".into(),
            OfReplicas::CleanedTo => "records that the last cleaning left".into(),
            OfReplicas::RebuiltAt(id) => format!("offset from which broker {id} copied the log"),
        })
    }
}

impl fmt::Display for OfReplicas {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            OfReplicas::RebuiltAt(id) => write!(f, "rebuilt-at {id}"),
            alone => f.write_str(reference::name_of(&(*alone).into())),
        }
    }
}

/// The partition's own, newest first.
fn latest_events(sight: &Sight) -> impl Iterator<Item = &EventKind> {
    let partition = sight.partition().id;
    let events = sight.happened().iter().rev();
    events.filter(move |event| event.partition.unwrap_or(PartitionId::FIRST) == partition).map(|event| &event.kind)
}

/// Whether its last truncation removed an acknowledged record, and its log still ends before that.
fn lacks_deleted_copy(sight: &Sight, follower: BrokerView<'_>) -> bool {
    let mut events = latest_events(sight);
    let removed: Option<Range<Offset>> = events.find_map(|event| match event {
        EventKind::Log(LogEvent::LogTruncated { broker, from, to, .. }) if *broker == follower.id && to < from => {
            Some(follower.log.log_end().max(*to)..*from)
        }
        _ => None,
    });
    let Some(removed) = removed.filter(|offsets| !offsets.is_empty()) else { return false };
    let batches = events.filter_map(|event| match event {
        EventKind::Log(LogEvent::BatchCopied { broker, batch } | LogEvent::BatchAppended { broker, batch }) => {
            (*broker == follower.id).then_some(batch)
        }
        _ => None,
    });
    let acknowledged = &sight.partition().state.ledger.acknowledged;
    let mut records = batches.flat_map(|batch| batch.offsets_and_names());
    records.any(|(offset, id)| removed.contains(&offset) && acknowledged.get(&id) == Some(&offset))
}

fn cleaned_to(sight: &Sight) -> Option<i64> {
    let (leader, _) = sight.partition().leader()?;
    let mut length = quantity::records(leader.replica);
    for event in latest_events(sight) {
        match event {
            EventKind::Log(LogEvent::LogCleaned { broker, .. }) if *broker == leader.id => return Some(length),
            EventKind::Log(LogEvent::BatchAppended { batch, .. }) => length -= batch.names.len() as i64,
            _ => {}
        }
    }
    None
}
