//! Brokers and the replicas that they hold.

use super::activity::Change;
use super::{BrokerBox, Cell, Health, KeyHash, Note, PARTITIONS_MAX, RECORDS_MAX, ReplicaRole, ReplicaRow, Source};
use crate::bytes::Record;
use crate::ids::{BrokerId, LeaderEpoch, Offset};
use crate::state::Known;
use crate::world::{
    Broker, BrokerView, HEARTBEAT_INTERVAL_MS, PartitionView, Process, ReplicaLog, Role, SESSION_TIMEOUT_MS,
};

/// A follower is always briefly behind. It is only pointed out once the first record that it lacks is this old.
const LAGGING_MS: i64 = 500;

impl<'a> Source<'a> {
    pub(super) fn brokers(self) -> Vec<BrokerBox> {
        let mut boxes: Vec<BrokerBox> = Vec::new();
        for broker in self.world.brokers.values() {
            boxes.insert(boxes.partition_point(|other| other.zone <= broker.rack), self.broker(broker));
        }
        boxes
    }

    fn broker(self, broker: &Broker) -> BrokerBox {
        let (id, mut node) = (broker.id, self.node(broker.id.into()));
        if let Some(controller) = self.world.active_controller() {
            if controller.image.brokers.get(&id).is_none_or(|registered| registered.fenced) {
                node.notes.push(Note::Fenced);
            } else if let Some(session) = controller.sessions.get(&id) {
                let session = (session.heard.plus_ms(SESSION_TIMEOUT_MS), SESSION_TIMEOUT_MS);
                node.session = self.countdown(node.health, session, HEARTBEAT_INTERVAL_MS);
            }
        }
        node.notes.extend(self.world.is_disk_full(id).then_some(Note::DiskFull));
        if node.health == Health::Up {
            node.notes.extend(self.workload(id));
        }
        let (mut replicas, mut hidden) = (Vec::new(), 0);
        for (index, partition) in self.partitions.iter().enumerate() {
            let view = self.world.partition(*partition);
            let Some(known) = self.metadata(view).filter(|known| known.partition.replicas.contains(&id)) else {
                continue;
            };
            if index >= PARTITIONS_MAX {
                hidden += 1;
            } else if let Some(replica) = view.broker(id) {
                replicas.push(self.replica(view, known, replica));
            }
        }
        node.notes.extend((hidden > 0).then_some(Note::NotDrawn(hidden)));
        BrokerBox { node, zone: broker.rack, replicas }
    }

    fn workload(self, id: BrokerId) -> impl Iterator<Item = Note> {
        let (mut partitions, mut internal, mut slow_ms) = (0, 0, 0);
        for view in self.world.partition_views() {
            let Some(replica) = view.state.replicas.get(&id) else { continue };
            slow_ms = replica.disk.slow_ms.max(slow_ms);
            match replica.role {
                Role::Leader(_) if view.id.topic.is_internal() => internal += 1,
                Role::Leader(_) => partitions += 1,
                _ => {}
            }
        }
        (slow_ms > 0).then_some(Note::SlowDisk(slow_ms)).into_iter().chain([Note::Leads { partitions, internal }])
    }

    /// The active controller's metadata for a partition, or else the newest that anyone has.
    pub(super) fn metadata(self, view: PartitionView<'a>) -> Option<&'a Known> {
        match self.world.active_controller() {
            Some(controller) => view.state.known.get(&controller.id.into()),
            None => view.state.known.values().max_by_key(|known| known.partition.partition_epoch),
        }
    }

    /// An in-sync follower that is holding back the high watermark.
    fn stalled_follower(self, view: PartitionView<'_>, known: &Known, leader: BrokerView<'_>) -> Option<BrokerId> {
        let uncommitted = leader.log.batches_from(leader.high_watermark).next()?;
        let lacks_it = |id: &BrokerId| view.broker(*id).is_some_and(|at| at.log.log_end() < uncommitted.next_offset());
        let is_overdue = self.age_ms(view.id, uncommitted.base_offset()) > LAGGING_MS;
        known.partition.isr.iter().copied().find(|id| is_overdue && lacks_it(id))
    }

    fn replica(self, view: PartitionView<'_>, known: &Known, replica: BrokerView<'_>) -> ReplicaRow {
        let (metadata, leader, log_end) = (&known.partition, view.leader(), replica.log.log_end());
        let is_down = matches!(self.world.process(replica.id.into()), Process::Down { .. });
        let role = match (matches!(replica.role, Role::Leader(_)), metadata.leader == Some(replica.id)) {
            (true, true) => ReplicaRole::Leader,
            (true, false) => ReplicaRole::StaleLeader,
            (false, true) if is_down => ReplicaRole::DeadLeader,
            _ if metadata.isr.contains(&replica.id) => ReplicaRole::InSync,
            _ => ReplicaRole::OutOfSync,
        };
        let source = leader.filter(|_| !is_down && role != ReplicaRole::StaleLeader).map(|(leader, _)| leader.replica);
        let target_end = source.map_or(log_end, |source| source.log.log_end().max(log_end));
        let first_missing = source.and_then(|source| source.log.batches_from(log_end).next());
        let is_lagging = first_missing.is_some_and(|batch| self.age_ms(view.id, batch.base_offset()) > LAGGING_MS);

        let mut notes = Vec::new();
        let lost = Some(self.summarizer.lost_in(view.id)).filter(|lost| *lost > 0);
        notes.extend(lost.filter(|_| metadata.leader.is_none_or(|id| id == replica.id)).map(Note::Lost));
        notes.extend(self.activity.recent(self.now).find_map(|change| match change {
            Change::Elected { partition, new, .. } if (new, partition) == (replica.id, view.id) => {
                (role == ReplicaRole::Leader).then_some(Note::NewLeader)
            }
            Change::Truncated { partition, broker, records, to } if (broker, partition) == (replica.id, view.id) => {
                Some(Note::Truncated { records, to })
            }
            _ => None,
        }));
        let (in_sync, replicas) = (metadata.isr.len(), metadata.replicas.len());
        notes.extend(match role {
            ReplicaRole::Leader if in_sync < known.min_in_sync() => Some(Note::BelowMinIsr),
            ReplicaRole::Leader => Some(
                self.stalled_follower(view, known, replica).map_or(Note::Isr { in_sync, replicas }, Note::WaitingFor),
            ),
            ReplicaRole::DeadLeader | ReplicaRole::StaleLeader => Some(Note::Role(role)),
            _ if metadata.leader.is_none() => Some(Note::NoLeader),
            _ if is_lagging => Some(Note::Behind(target_end.0 - log_end.0)),
            ReplicaRole::OutOfSync => Some(Note::Role(role)),
            ReplicaRole::InSync => None,
        });

        let tail = records_from(&replica.log, target_end.plus(-i64::from(RECORDS_MAX))).map(|(epoch, record)| Cell {
            offset: record.offset.0,
            key: KeyHash::of(record),
            diverged: leader.is_some_and(|(_, leading)| epoch < leading.epoch && record.offset >= leading.epoch_start),
        });
        ReplicaRow {
            partition: view.id,
            role,
            log_end: log_end.0,
            target_end: target_end.0,
            high_watermark: replica.high_watermark.0,
            tail: tail.collect(),
            notes,
        }
    }
}

pub(super) fn records_from(log: &ReplicaLog, from: Offset) -> impl Iterator<Item = (LeaderEpoch, &Record)> {
    let from = from.max(log.log_start);
    log.batches_from(from).flat_map(move |stored| {
        let records = &stored.batch.records;
        let first = records.partition_point(|record| record.offset < from);
        records[first..].iter().map(|record| (stored.leader_epoch(), record))
    })
}
