//! What a run's state no longer shows: who has processed which record, and which faults there were.

use std::collections::BTreeSet;

use super::{Cast, CrashTarget};
use crate::application::HandlerEvent;
use crate::command::Command;
use crate::event::{ConsumerEvent, Event, EventKind, ProcessEvent, ProducerEvent};
use crate::ids::{Endpoint, PartitionId};
use crate::summary::lineage::Lineage;
use crate::topology::NodeId;

#[derive(Clone, Debug, Default)]
pub(super) struct History {
    /// Each worker with the number of a record that it has finished.
    pub processed: BTreeSet<(NodeId, u32)>,
    /// The first fault of each box and broker, in the past tense.
    pub faults: Vec<(CrashTarget, &'static str)>,
}

impl History {
    pub(super) fn push(&mut self, event: &Event, cast: &Cast, lineage: &Lineage) {
        self.processed.extend(processed(event, cast, lineage));
        if let Some((target, what)) = fault(&event.kind, cast)
            && self.faults.iter().all(|(other, _)| *other != target)
        {
            self.faults.push((target, what));
        }
    }
}

fn processed(event: &Event, cast: &Cast, lineage: &Lineage) -> Option<(NodeId, u32)> {
    let EventKind::Consumer(id, ConsumerEvent::Handler(handled)) = &event.kind else { return None };
    let HandlerEvent::Processed { offset, .. } = **handled else { return None };
    let record = lineage.record_at(event.partition.unwrap_or(PartitionId::FIRST), offset)?;
    Some((*cast.consumers.get(id)?, lineage.number(record)?))
}

fn fault(kind: &EventKind, cast: &Cast) -> Option<(CrashTarget, &'static str)> {
    let (who, what) = match *kind {
        EventKind::Commanded(Command::Disconnect { link }) => (link.from, "lost its connection"),
        EventKind::Commanded(Command::Fence { broker }) => (broker.into(), "declared dead"),
        EventKind::Process(ProcessEvent::Crashed { at, lost_power: true, .. }) => (at, "lost power"),
        EventKind::Process(ProcessEvent::Crashed { at, .. }) => (at, "crashed"),
        EventKind::Producer(producer, ProducerEvent::ProducerEnded { .. }) => (producer.into(), "crashed"),
        EventKind::Process(ProcessEvent::Froze { at }) => (at, "stalled"),
        _ => return None,
    };
    let target = match who {
        Endpoint::Broker(id) => CrashTarget::Broker(*cast.brokers.get(usize::from(id.0).checked_sub(1)?)?),
        Endpoint::Consumer(id) => CrashTarget::Node(*cast.consumers.get(&id)?),
        Endpoint::Producer(id) => CrashTarget::Node(*cast.producers.get(&id)?),
        Endpoint::Controller(_) => return None,
    };
    Some((target, what))
}
