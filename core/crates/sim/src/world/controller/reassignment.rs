//! Moving replicas between brokers (`kafka-reassign-partitions`).

use super::ControllerView;
use crate::event::Refusal;
use crate::ids::{BrokerId, TopicName};
use crate::rules::election::Registration;
use crate::rules::reassignment::{Assignment, begin_reassignment};
use crate::rules::replica_placement::{Placement, place_replicas_with};
use crate::world::{Acting, Controller, MetadataRecord, World};

impl World {
    pub(super) fn check_registered(&self, controller: &Controller, brokers: &[BrokerId]) -> Result<(), Refusal> {
        match brokers.iter().find(|broker| !controller.image.brokers.contains_key(*broker)) {
            Some(broker) if self.brokers.contains_key(broker) => Err(Refusal::NotRegistered(*broker)),
            Some(broker) => Err(Refusal::NoSuchBroker(*broker)),
            None => Ok(()),
        }
    }
}

impl ControllerView<'_> {
    fn reassignment(&self, assignment: Assignment, elr_enabled: bool) -> Option<MetadataRecord> {
        let mut change = self.change(self.known.partition.isr.clone(), elr_enabled);
        change.reassign = Some(assignment);
        self.record(&change)
    }
}

/// A reassignment that supersedes any in progress. Replicas that are still being added have to catch up too.
fn superseding(partition: &Registration, target: &[BrokerId]) -> Assignment {
    let settled = Registration { adding: Vec::new(), removing: Vec::new(), ..partition.clone() };
    let mut assignment = begin_reassignment(&settled, target);
    assignment.adding.extend(partition.adding.iter().filter(|broker| target.contains(broker)));
    assignment
}

impl Acting<'_> {
    /// Adds the new replicas. The old ones stay until those are in sync.
    pub(in crate::world) fn reassign(&mut self, target: &[BrokerId]) -> Result<(), Refusal> {
        let controller = self.view().managing_controller()?;
        self.world.check_registered(&controller, target)?;
        let assignment = begin_reassignment(&controller.known.partition, target);
        let record = controller.reassignment(assignment, self.world.topic.elr).ok_or(Refusal::NothingToReassign)?;
        self.write_metadata(controller.id, vec![record]);
        Ok(())
    }

    /// Like [`Acting::reassign`], but supersedes a reassignment in progress.
    pub(in crate::world) fn replace_reassignment(&mut self, target: &[BrokerId]) {
        let Ok(controller) = self.view().managing_controller() else { return };
        let record = controller.reassignment(superseding(&controller.known.partition, target), self.world.topic.elr);
        self.write_metadata(controller.id, record.into_iter().collect());
    }

    /// Drops the replicas that are being added (`PartitionReassignmentRevert`). Returns `None` if that needs an unclean
    /// election, and the topic doesn't allow one.
    pub(in crate::world) fn cancel_reassignment(&mut self) -> Option<()> {
        let controller = self.view().managing_controller().ok()?;
        let partition = &controller.known.partition;
        let original =
            |all: &[BrokerId]| Vec::from_iter(all.iter().copied().filter(|id| !partition.adding.contains(id)));
        let (replicas, isr) = (original(&partition.replicas), original(&partition.isr));
        if replicas.is_empty() || isr.is_empty() && !controller.known.topic.unclean_elections {
            return None;
        }
        let mut change = controller.change(isr, self.world.topic.elr);
        change.reassign = Some(Assignment { replicas, adding: Vec::new(), removing: Vec::new() });
        let record = controller.record(&change);
        self.write_metadata(controller.id, record.into_iter().collect());
        Some(())
    }

    /// `--generate` and `--execute`. Like Kafka's tool, it places topics from scratch and doesn't minimise movement.
    pub(in crate::world) fn spread_replicas(
        &mut self,
        targets: &[BrokerId],
        only: Option<TopicName>,
    ) -> Result<(), Refusal> {
        let world = &*self.world;
        let controller = world.active_controller().ok_or(Refusal::NoController)?;
        world.check_registered(controller, targets)?;
        let mut brokers = controller.usable_brokers();
        brokers.retain(|broker| if targets.is_empty() { !broker.fenced } else { targets.contains(&broker.id) });
        let all = || world.partitions.keys().filter(|first| first.index == 0).map(|first| first.topic).collect();
        let (mut records, mut placed) = (Vec::new(), Vec::new());
        for topic in only.map_or_else(all, |topic| vec![topic]) {
            let partitions = world.registered_partitions(controller.id, topic);
            let first = match partitions.first() {
                Some((_, first)) => &first.known.partition,
                None if only.is_some() => return Err(Refusal::NoSuchTopic(topic)),
                None => continue,
            };
            let staying = first.replicas.iter().filter(|broker| !first.removing.contains(broker)).count();
            let replication_factor = u8::try_from(staying).unwrap_or(u8::MAX).max(1);
            let count = u16::try_from(partitions.len()).unwrap_or(u16::MAX);
            // Each topic starts where the last one ended, so that small topics don't pile up on the first brokers.
            placed = match place_replicas_with(
                &brokers,
                &placed,
                replication_factor,
                count,
                world.replica_shuffle(topic, false),
            ) {
                Placement::On(placed) => placed,
                Placement::TooFewBrokers => {
                    return Err(Refusal::TooFewTargets { topic, replication_factor });
                }
                Placement::AllFenced => return Err(Refusal::AllFenced),
            };
            for ((partition, view), target) in partitions.iter().zip(&placed) {
                let record = view.reassignment(superseding(&view.known.partition, target), world.topic.elr);
                records.extend(record.map(|record| (*partition, record)));
            }
        }
        if records.is_empty() {
            return Err(Refusal::AlreadySpread);
        }
        self.write_records(controller.id, records);
        Ok(())
    }
}
