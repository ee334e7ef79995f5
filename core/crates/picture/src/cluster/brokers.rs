//! Brokers and the replicas that they hold.

use std::collections::BTreeMap;

use super::activity::Change;
use super::records::log_size_bytes;
use super::{
    BrokerBox, Cell, Health, Note, PARTITIONS_MAX, RECORDS_MAX, ReplicaCounts, ReplicaRole, ReplicaRow, Source,
};
use super::{metadata, records_from};
use crate::command::CleanupPolicy;
use crate::ids::{BrokerId, PartitionId};
use crate::state::Known;
use crate::world::{Broker, BrokerView, PartitionView, Process, Role, World};

/// A follower is always briefly behind. It is only pointed out once the first record that it lacks is this old.
pub(crate) const LAGGING_MS: i64 = 500;
/// Likewise for an open transaction.
const OPEN_TRANSACTION_MS: i64 = 1_000;

#[derive(Clone, Copy)]
pub(super) enum PartitionHealth {
    Healthy,
    UnderReplicated,
    Offline,
}

impl PartitionHealth {
    /// As in Kafka's metrics, a replica that is still being added isn't missing.
    pub(super) fn of(Known { partition, .. }: &Known) -> Self {
        match partition.leader {
            None if partition.is_known() => PartitionHealth::Offline,
            _ if partition.isr.len() + partition.adding.len() < partition.replicas.len() => {
                PartitionHealth::UnderReplicated
            }
            _ => PartitionHealth::Healthy,
        }
    }
}

/// The partitions that a preferred election would give another leader.
pub fn misplaced_leaders(world: &World) -> impl Iterator<Item = PartitionId> {
    world
        .partitions_of_users()
        .into_iter()
        .filter(|id| metadata(world.partition(*id)).is_some_and(has_misplaced_leader))
}

pub(super) fn has_misplaced_leader(Known { partition, .. }: &Known) -> bool {
    partition.replicas.first().is_some_and(|first| partition.leader != Some(*first) && partition.isr.contains(first))
}

impl ReplicaCounts {
    pub(super) fn add(&mut self, broker: BrokerId, known: &Known) {
        *match (PartitionHealth::of(known), known.partition.leader == Some(broker)) {
            (PartitionHealth::Offline, _) => &mut self.offline,
            (PartitionHealth::Healthy, true) => &mut self.healthy_leaders,
            (PartitionHealth::UnderReplicated, true) => &mut self.under_replicated_leaders,
            _ if known.partition.isr.contains(&broker) => &mut self.followers,
            _ => &mut self.out_of_sync,
        } += 1;
    }
}

impl Source<'_> {
    pub(super) fn brokers(self) -> Vec<BrokerBox> {
        let mut rows = BTreeMap::<BrokerId, Vec<ReplicaRow>>::new();
        for (broker, row) in self.census.totals.partitions.iter().take(PARTITIONS_MAX).flat_map(|id| self.rows(*id)) {
            rows.entry(broker).or_default().push(row);
        }
        let brokers = self.world.brokers.values();
        let mut boxes = Vec::from_iter(brokers.map(|it| self.broker(it, rows.remove(&it.id).unwrap_or_default())));
        boxes.sort_by_key(|it| it.zone);
        boxes
    }

    /// One for each replica. Those of an idle partition are only built once.
    fn rows(self, id: PartitionId) -> Vec<(BrokerId, ReplicaRow)> {
        let build = || {
            let view = self.world.partition(id);
            let Some(known) = metadata(view) else { return Vec::new() };
            let replicas = known.partition.replicas.iter().filter_map(|id| view.broker(*id));
            replicas.map(|replica| (replica.id, self.replica(view, known, replica))).collect()
        };
        match self.census.entry(id).and_then(|entry| entry.rows.as_ref()) {
            Some(cache) if self.records.lost_in(id) == 0 && !self.activity.has_news_of(id, self.now) => {
                cache.get_or_init(build).clone()
            }
            _ => build(),
        }
    }

    fn broker(self, broker: &Broker, replicas: Vec<ReplicaRow>) -> BrokerBox {
        let holdings = self.census.totals.holdings.get(&broker.id).copied().unwrap_or_default();
        let (id, mut node) = (broker.id, self.node(broker.id.into()));
        if let Some(controller) = self.world.active_controller() {
            if controller.image.brokers.get(&id).is_none_or(|registered| registered.fenced) {
                node.notes.push(Note::Fenced);
            } else if let Some(session) = controller.sessions.get(&id) {
                let session = (session.heard.plus_ms(self.world.broker_session_ms()), self.world.broker_session_ms());
                node.session = self.countdown(node.health, session, self.world.broker_heartbeat_ms());
            }
        }
        let used = self.world.disk_usage(id).map(|usage| Note::DiskUsed(usage.percent()));
        node.notes.extend(self.world.is_disk_full(id).then_some(Note::DiskFull).or(used));
        if node.health == Health::Up {
            node.notes.extend((holdings.slow_ms > 0).then_some(Note::SlowDisk(holdings.slow_ms)));
            node.notes.push(Note::Leads { partitions: holdings.leads, internal: holdings.leads_internal });
        }
        node.notes.extend((holdings.hidden > 0).then_some(Note::NotDrawn(holdings.hidden)));
        BrokerBox { node, zone: broker.rack, replicas, counts: holdings.counts }
    }

    /// What a leader says about its log, as long as its replicas give no cause for concern.
    fn log_note(self, partition: PartitionId, known: &Known, leader: BrokerView<'_>) -> Option<Note> {
        let (log, last_stable) = (&leader.log, leader.last_stable_offset());
        if last_stable < leader.high_watermark && self.age_ms(partition, last_stable) > OPEN_TRANSACTION_MS {
            return Some(Note::OpenTransaction(last_stable.0));
        }
        let is_compacted = known.log.is_some_and(|settings| settings.cleanup != CleanupPolicy::Delete);
        (is_compacted || log.log_start.0 > 0).then(|| Note::Retained {
            is_compacted,
            log_start: log.log_start.0,
            size_bytes: log_size_bytes(log),
        })
    }

    fn recent_note(self, replica: (PartitionId, BrokerId), leads: bool) -> Option<Note> {
        self.activity.recent(self.now).find_map(|change| match change {
            Change::Elected { partition, new, .. } if leads && (partition, new) == replica => Some(Note::NewLeader),
            Change::Truncated { partition, broker, records, to } if (partition, broker) == replica => {
                Some(Note::Truncated { records, to })
            }
            _ => None,
        })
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
        let lost = Some(self.records.lost_in(view.id)).filter(|lost| *lost > 0);
        notes.extend(lost.filter(|_| metadata.leader.is_none_or(|id| id == replica.id)).map(Note::Lost));
        notes.extend(self.recent_note((view.id, replica.id), role == ReplicaRole::Leader));
        let (in_sync, replicas) = (metadata.isr.len(), metadata.replicas.len());
        notes.extend(match role {
            ReplicaRole::Leader if in_sync < known.min_in_sync() => Some(Note::BelowMinIsr),
            ReplicaRole::Leader => Some(
                self.stalled_follower(view, known, replica)
                    .map_or(Note::Isr { in_sync, replicas }, |id| Note::WaitingFor(self.world.names().resolve(id))),
            ),
            ReplicaRole::DeadLeader | ReplicaRole::StaleLeader => Some(Note::Role(role)),
            _ if metadata.leader.is_none() => Some(Note::NoLeader),
            _ if is_lagging => Some(Note::Behind(target_end.0 - log_end.0)),
            ReplicaRole::OutOfSync => Some(Note::Role(role)),
            ReplicaRole::InSync => None,
        });

        if matches!(notes[..], [Note::Isr { .. }]) && in_sync == replicas {
            let recent = self.activity.log_changes.note(view.id, self.now);
            notes.splice(..0, recent.into_iter().chain(self.log_note(view.id, known, replica)));
        }

        let tail = records_from(&replica.log, target_end.plus(-i64::from(RECORDS_MAX))).map(|(batch, record)| {
            let diverged =
                leader.is_some_and(|(_, it)| batch.leader_epoch() < it.epoch && record.offset >= it.epoch_start);
            Cell::new(&replica.log, batch, record, diverged)
        });
        ReplicaRow {
            partition: view.id,
            role,
            log_start: replica.log.log_start.0,
            log_end: log_end.0,
            target_end: target_end.0,
            high_watermark: replica.high_watermark.0,
            last_stable_offset: replica.last_stable_offset().0,
            tail: tail.collect(),
            marked: self.activity.log_changes.sent_offset(view.id, self.now),
            notes,
        }
    }
}
