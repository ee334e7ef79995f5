//! Replays a run, pausing wherever a replication promise could break.

use crate::attack::Violation;
use crate::attack::judges::judged_partition;
use kafka_lab_analysis::summary::Summarizer;
use kafka_lab_model::ids::{BrokerId, ProducerIndex};
use kafka_lab_sim::command::{Acks, Command};
use kafka_lab_sim::event::{ControllerEvent, EventKind, LogEvent, NetworkEvent, ProducerEvent, ReplicaEvent};
use kafka_lab_sim::state::Known;
use kafka_lab_sim::timeline::{Moment, Run, Walk};
use kafka_lab_sim::world::{Body, Decision, PartitionView};
use std::sync::Arc;

/// Progress is only expected at the end of a wait that is at least this long.
pub(super) const SETTLE_MS: u32 = 600;

/// The partition just after an event.
pub(super) struct Observation<'a> {
    pub moment: Moment,
    pub event: &'a EventKind,
    pub partition: PartitionView<'a>,
    pub summarizer: &'a Summarizer,
    /// Whether a wait of [`SETTLE_MS`] or more ends here.
    pub is_settled: bool,
    /// The code's calls so far. There are none under Kafka's rule.
    pub decisions: &'a [Arc<Decision>],
}

impl<'a> Observation<'a> {
    /// The partition's metadata at the controller.
    pub(super) fn metadata(&self) -> Option<&'a Known> {
        self.partition.state.known.get(&self.partition.world.active_controller()?.id.into())
    }

    /// Whether the controller considers a broker alive.
    pub(super) fn is_live(&self, broker: BrokerId) -> bool {
        let controller = self.partition.world.active_controller();
        controller.and_then(|controller| controller.image.brokers.get(&broker)).is_some_and(|known| !known.fenced)
    }

    pub(super) fn uses_acks_all(&self, producer: ProducerIndex) -> bool {
        self.partition.world.producers.get(&producer).is_some_and(|producer| producer.settings.acks == Acks::All)
    }

    /// Blames the broker's latest call that differs from Kafka's.
    pub(super) fn violation_by(&self, broker: BrokerId, promise: usize, harm: String) -> Violation {
        let decision = self.decisions.iter().rfind(|call| call.by == broker.into() && call.differs()).cloned();
        Violation { decision, ..Violation::new(promise, harm, self.moment) }
    }
}

pub(super) fn replay(run: &Run, mut observe: impl FnMut(&Observation<'_>)) {
    let long_waits =
        run.executed().iter().filter(|done| matches!(done.line.command, Command::Wait { ms: SETTLE_MS.. }));
    let mut settled = long_waits.map(|done| done.to).peekable();
    let (mut walk, decisions) = (Walk::along(Arc::new(run.clone())), run.end().decisions());
    let (mut summarizer, id) = (Summarizer::default(), judged_partition(run));
    for (moment, event) in (1..).zip(run.events()) {
        summarizer.push(event);
        let is_settled = settled.next_if_eq(&moment).is_some();
        if !is_settled && !is_relevant(&event.kind) {
            continue;
        }
        let decisions = &decisions[..decisions.partition_point(|call| call.moment < moment)];
        let partition = walk.to(moment).partition(id);
        observe(&Observation { moment, event: &event.kind, partition, summarizer: &summarizer, is_settled, decisions });
    }
}

fn is_relevant(event: &EventKind) -> bool {
    match event {
        EventKind::Network(NetworkEvent::MessageSent { message, .. }) => {
            matches!(message.body, Body::ProduceResponse { .. })
        }
        EventKind::Producer(_, ProducerEvent::Acknowledged { .. })
        | EventKind::Log(LogEvent::BatchAppended { .. })
        | EventKind::Replica(ReplicaEvent::BecameLeader { .. } | ReplicaEvent::HighWatermarkAdvanced { .. })
        | EventKind::Log(LogEvent::LogTruncated { .. })
        | EventKind::Controller(ControllerEvent::MetadataAppended { .. }) => true,
        _ => false,
    }
}
