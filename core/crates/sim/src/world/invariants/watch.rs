//! The properties of [`super::check`] held against a run as it goes: each step is judged by its events, and only what
//! they changed is looked at. Two properties are about more than one moment, and are seen here alone.

use super::watch_groups::GroupsWatched;
use crate::event::{
    BrokerEvent, ConsumerEvent, ControllerEvent, Event, EventKind, GroupEvent, LogEvent, ProcessEvent, ProducerEvent,
    ReplicaEvent,
};
use crate::ids::{BrokerId, ControllerId, Endpoint, LeaderEpoch, Offset, PartitionId};
use crate::world::{PartitionView, Premises, TopicId, Violation, World, Written};
use litemap::LiteMap;
use std::ops::Range;
use std::sync::Arc;

/// Judges a run from its first step on.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    partitions: LiteMap<PartitionId, OfPartition>,
    /// Who has led the quorum in each epoch.
    controllers: LiteMap<LeaderEpoch, ControllerId>,
    /// How far each controller knew the metadata as committed.
    marks_of_metadata: LiteMap<ControllerId, Offset>,
    /// What was committed at each offset of the metadata log, and whom it was seen at first.
    metadata: LiteMap<Offset, (ControllerId, Written)>,
    groups: GroupsWatched,
}

/// What is remembered of one partition.
#[derive(Clone, Debug, Default)]
struct OfPartition {
    /// Who has led in each epoch.
    leaders: LiteMap<(TopicId, LeaderEpoch), BrokerId>,
    /// The mark of each leadership, as it was last seen.
    marks: LiteMap<(TopicId, BrokerId), (LeaderEpoch, Offset)>,
    /// Where each log ended after the step before.
    ends: LiteMap<BrokerId, Offset>,
    /// The leader that everything promised so far was held against.
    settled: Option<(BrokerId, LeaderEpoch)>,
}

/// What a step did to logs and promises.
#[derive(Default)]
struct Step {
    found: Vec<Violation>,
    /// Logs that lost something, or began elsewhere.
    shrunk: Vec<BrokerId>,
}

impl Watch {
    /// What does not hold any more after a step: its events, and the world that they led to.
    #[must_use]
    pub fn after_step(&mut self, world: &World, events: &[Arc<Event>]) -> Vec<Violation> {
        self.judge(world, events).into_iter().map(|(violation, _)| violation).collect()
    }

    /// The same, and with each violation what its partition has given up.
    #[must_use]
    pub fn judge_step(&mut self, world: &mut World, events: &[Arc<Event>]) -> Vec<(Violation, Premises)> {
        self.judge(world, events)
    }

    fn judge(&mut self, world: &World, events: &[Arc<Event>]) -> Vec<(Violation, Premises)> {
        let mut found = Vec::new();
        if events.iter().all(|event| matches!(event.kind, EventKind::Commanded(_) | EventKind::Refused(_))) {
            return found;
        }
        let mut meant: Vec<&Event> = Vec::with_capacity(events.len());
        for partition in world.partition_views() {
            let is_meant = |event: &&Event| {
                event.partition.unwrap_or(PartitionId::FIRST) == partition.id || is_of_all(&event.kind)
            };
            meant.clear();
            meant.extend(events.iter().map(Arc::as_ref).filter(is_meant));
            if partition.id == PartitionId::FIRST || !meant.is_empty() {
                let mut step = Step::default();
                self.partitions.entry(partition.id).or_default().after_step(partition, &meant, &mut step);
                found.extend(step.found.into_iter().map(|violation| (violation, partition.state.ledger.given_up)));
            }
        }
        if events.iter().any(|event| changes_owners(&event.kind)) {
            for partition in world.partition_views().filter(|partition| !partition.id.topic.is_internal()) {
                found.extend(partition.check_owners().map(|violation| (violation, partition.state.ledger.given_up)));
            }
        }
        let given_up = world.partition(PartitionId::FIRST).state.ledger.given_up;
        let of_groups = self.groups.after_step(world, events);
        found.extend(of_groups.into_iter().map(|violation| (violation, given_up)));
        let mut step = Step::default();
        for event in events {
            self.note_quorum(world, &event.kind, &mut step);
        }
        step.found.extend(world.check_quorum());
        found.extend(step.found.into_iter().map(|violation| (violation, given_up)));
        found
    }
}

/// Whether somebody else may own a partition of a group since.
fn changes_owners(kind: &EventKind) -> bool {
    matches!(
        kind,
        EventKind::Consumer(_, ConsumerEvent::PartitionAssigned { .. })
            | EventKind::Group(GroupEvent::GroupTurned { .. })
            | EventKind::Process(ProcessEvent::Thawed { at: Endpoint::Consumer(_) })
    )
}

/// Whether it befalls all replicas of a broker.
fn is_of_all(kind: &EventKind) -> bool {
    matches!(
        kind,
        EventKind::Process(ProcessEvent::Crashed { .. } | ProcessEvent::Stopped { .. } | ProcessEvent::Started { .. })
            | EventKind::Broker(BrokerEvent::DiskWiped { .. })
    )
}

impl OfPartition {
    fn after_step(&mut self, partition: PartitionView<'_>, events: &[&Event], step: &mut Step) {
        for event in events {
            self.note_leader(partition, &event.kind, step);
            self.note_write(partition, &event.kind, step);
            note_shrink(&event.kind, step);
        }
        for broker in partition.brokers() {
            self.ends.insert(broker.id, broker.log.log_end());
        }
        for event in events {
            check_agreement(partition, &event.kind, step);
        }
        self.check_kept(partition, events, step);
        self.check_marks(partition, step);
        let each_step = [partition.check_marks(), partition.check_noted(), partition.check_mark_held()];
        step.found.extend(each_step.into_iter().flatten());
    }

    /// One leader an epoch, in the whole run.
    fn note_leader(&mut self, partition: PartitionView<'_>, kind: &EventKind, step: &mut Step) {
        let EventKind::Replica(ReplicaEvent::BecameLeader { broker, leading }) = kind else { return };
        let (right, epoch) = (*broker, leading.epoch);
        let key = (partition.broker(right).map_or(TopicId::FIRST, |broker| broker.known.topic_id), epoch);
        match self.leaders.get(&key).copied() {
            Some(left) if left != right => step.found.push(Violation::TwoLeaders { left, right, epoch }),
            Some(_) => {}
            None => {
                self.leaders.insert(key, right);
            }
        }
    }
}

impl Watch {
    /// One controller leads the quorum in an epoch, and what one takes for committed, all do who come so far, for ever.
    fn note_quorum(&mut self, world: &World, kind: &EventKind, step: &mut Step) {
        match kind {
            EventKind::Controller(ControllerEvent::QuorumTurned { controller, voter, .. })
                if voter.leading.is_some() =>
            {
                let (right, epoch) = (*controller, voter.epoch);
                match self.controllers.get(&epoch).copied() {
                    Some(left) if left != right => step.found.push(Violation::TwoControllers { left, right, epoch }),
                    Some(_) => {}
                    None => {
                        self.controllers.insert(epoch, right);
                    }
                }
            }
            EventKind::Controller(
                ControllerEvent::MetadataCommitted { controller, to }
                | ControllerEvent::MetadataMarkLearned { controller, to },
            ) => {
                let from = self.marks_of_metadata.insert(*controller, *to).unwrap_or(Offset::ZERO);
                self.note_committed(world, *controller, from.min(*to)..*to, step);
            }
            _ => {}
        }
    }

    fn note_committed(&mut self, world: &World, right: ControllerId, new: Range<Offset>, step: &mut Step) {
        let Some(controller) = world.controllers.get(&right) else { return };
        for (at, written) in controller.log.range(new) {
            match self.metadata.get(at) {
                Some((left, first)) if first != written => {
                    step.found.push(Violation::MetadataDisagrees { left: *left, right, at: *at });
                }
                Some(_) => {}
                None => {
                    self.metadata.insert(*at, (right, written.clone()));
                }
            }
        }
    }
}

impl OfPartition {
    /// A batch begins where the log ended. A log that was cut in this step ends where the batch shows.
    fn note_write(&mut self, partition: PartitionView<'_>, kind: &EventKind, step: &mut Step) {
        let EventKind::Log(LogEvent::BatchAppended { broker, batch } | LogEvent::BatchCopied { broker, batch }) = kind
        else {
            return;
        };
        let (broker, found) = (*broker, batch.base_offset());
        let expected = self.ends.insert(broker, batch.next_offset()).unwrap_or(Offset::ZERO);
        let skips = found > expected && partition.has_gaps();
        if found != expected && !skips && !step.shrunk.contains(&broker) {
            step.found.push(Violation::Hole { broker, expected, found });
        }
    }

    /// While a broker leads in one epoch its mark does not go back.
    fn check_marks(&mut self, partition: PartitionView<'_>, step: &mut Step) {
        for id in partition.state.replicas.keys() {
            let Some((broker, leading)) = partition.leading(*id) else { continue };
            let (epoch, to) = (leading.epoch, broker.high_watermark);
            let before = self.marks.insert((broker.known.topic_id, *id), (epoch, to));
            if let Some((_, from)) = before.filter(|(of, from)| *of == epoch && *from > to) {
                step.found.push(Violation::MarkWentBack { broker: *id, epoch, from, to });
            }
        }
    }

    /// What was promised: all of it once another leads or the leader's log lost something, else what is new.
    fn check_kept(&mut self, partition: PartitionView<'_>, events: &[&Event], step: &mut Step) {
        let settled = partition.settled_leader();
        let before = std::mem::replace(&mut self.settled, settled.map(|(leader, leading)| (leader.id, leading.epoch)));
        let Some((leader, _)) = settled else { return };
        if before != self.settled || step.shrunk.contains(&leader.id) {
            let all = [partition.check_acknowledged(), partition.check_read(), partition.check_leader_acknowledged()];
            step.found.extend(all.into_iter().flatten());
            return;
        }
        for event in events {
            match &event.kind {
                EventKind::Producer(_, ProducerEvent::Acknowledged { records, base, .. }) => {
                    let promised = (base.0..).zip(records);
                    let missing = promised.filter_map(|(at, record)| partition.missing(leader, *record, Offset(at)));
                    step.found.extend(missing);
                }
                EventKind::Consumer(_, ConsumerEvent::RecordsRead { records, .. }) => {
                    let gone = records.iter().filter_map(|(offset, _)| partition.no_longer_read(leader, *offset));
                    step.found.extend(gone);
                }
                _ => {}
            }
        }
    }
}

fn note_shrink(kind: &EventKind, step: &mut Step) {
    match kind {
        EventKind::Log(
            LogEvent::LogTruncated { broker, .. }
            | LogEvent::LogStartMoved { broker, .. }
            | LogEvent::SegmentsDeleted { broker, .. },
        )
        | EventKind::Broker(BrokerEvent::DiskWiped { broker })
        | EventKind::Log(LogEvent::ReplicaDeleted { broker })
        | EventKind::Process(ProcessEvent::Crashed { at: Endpoint::Broker(broker), .. }) => step.shrunk.push(*broker),
        _ => {}
    }
}

/// What a mark has passed since the step before is held against the other replicas.
fn check_agreement(partition: PartitionView<'_>, kind: &EventKind, step: &mut Step) {
    let (id, from) = match kind {
        EventKind::Replica(
            ReplicaEvent::HighWatermarkAdvanced { broker, from, .. }
            | ReplicaEvent::HighWatermarkLearned { broker, from, .. },
        ) => (broker, *from),
        // The mark is what the checkpoint says, which may be more than the broker has believed of late.
        EventKind::Process(
            ProcessEvent::Crashed { at: Endpoint::Broker(broker), .. } | ProcessEvent::Stopped { broker },
        ) => (broker, Offset::ZERO),
        _ => return,
    };
    let Some(broker) = partition.broker(*id) else { return };
    for other in partition.brokers().filter(|other| other.id != *id) {
        if let Some(at) = partition.first_disagreement(broker, other, from) {
            let (left, right) = (broker.id.min(other.id), broker.id.max(other.id));
            step.found.push(Violation::LogsDisagree { left, right, at });
        }
    }
}
