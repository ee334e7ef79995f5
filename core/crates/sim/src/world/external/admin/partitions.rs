//! Elections and reassignments (Kafka: `ReplicationControlManager`).

use super::each;
use crate::client::admin::{AdminResult, ElectLeadersRequest, PartitionName, Reassignment};
use crate::client::{ErrorCode, NodeId};
use crate::command::ElectionType;
use crate::ids::PartitionId;
use crate::rules::election::Registration;
use crate::world::{Acting, World};

fn is_reassigning(partition: &Registration) -> bool {
    !partition.adding.is_empty() || !partition.removing.is_empty()
}

impl World {
    fn managed_partition(&self, name: &PartitionName) -> AdminResult<(PartitionId, &Registration)> {
        let unknown = |what| ErrorCode::UnknownTopicOrPartition.because(format!("No such {what}"));
        let (topic, _) = self.managed_topic(&name.topic).ok_or_else(|| unknown(format!("topic as {}", name.topic)))?;
        let id = u16::try_from(name.partition).ok().map(|index| PartitionId { topic, index });
        id.and_then(|id| Some((id, &self.managed(id)?.partition)))
            .ok_or_else(|| unknown(format!("partition as {name}")))
    }

    pub(super) fn list_reassignments(&self) -> Vec<(PartitionName, Reassignment)> {
        let describe = |id: &PartitionId| {
            let it = Some(&self.managed(*id)?.partition).filter(|it| is_reassigning(it))?;
            let [replicas, adding, removing] = [&it.replicas, &it.adding, &it.removing].map(|ids| self.node_ids(ids));
            Some((self.partition_name(*id), Reassignment { replicas, adding, removing }))
        };
        self.partitions.keys().filter_map(describe).collect()
    }
}

impl Acting<'_> {
    pub(super) fn elect_leaders(&mut self, request: &ElectLeadersRequest) -> Vec<(PartitionName, AdminResult<()>)> {
        if let Some(names) = &request.partitions {
            return each(names, |name| (name.clone(), self.elect_leader(name, request.election_type)));
        }
        let all = self
            .world
            .partitions()
            .into_iter()
            .filter(|id| self.world.managed(*id).is_some() && self.world.is_listed(id.topic));
        let names: Vec<_> = all.map(|id| self.world.partition_name(id)).collect();
        each(&names, |name| (name.clone(), self.elect_leader(name, request.election_type)))
    }

    fn elect_leader(&mut self, name: &PartitionName, kind: ElectionType) -> AdminResult<()> {
        let (id, partition) = self.world.managed_partition(name)?;
        let (is_needed, failure) = match kind {
            ElectionType::Preferred => {
                (partition.leader.as_ref() != partition.replicas.first(), ErrorCode::PreferredLeaderNotAvailable)
            }
            ElectionType::Unclean => (partition.leader.is_none(), ErrorCode::EligibleLeadersNotAvailable),
        };
        if !is_needed {
            return Err(ErrorCode::ElectionNotNeeded.into());
        }
        self.on(id, |acting| acting.elect(kind)).map_err(|_| failure.into())
    }

    pub(super) fn alter_reassignment(
        &mut self,
        name: &PartitionName,
        target: Option<&[NodeId]>,
        may_resize: bool,
    ) -> AdminResult<()> {
        let (id, partition) = self.world.managed_partition(name)?;
        let Some(target) = target else {
            if !is_reassigning(partition) {
                return Err(ErrorCode::NoReassignmentInProgress.into());
            }
            return self.on(id, |acting| acting.cancel_reassignment()).ok_or_else(|| {
                ErrorCode::InvalidReplicaAssignment.because(format!(
                    "Unable to revert partition assignment for {}:{} because it would require an unclean leader \
                     election.",
                    name.topic, name.partition
                ))
            });
        };
        let target = self.world.validate_replicas(target)?;
        let (from, to) =
            (partition.replicas.iter().filter(|id| !partition.removing.contains(id)).count(), target.len());
        if !may_resize && from != to {
            return Err(ErrorCode::InvalidReplicationFactor
                .because(format!("The replication factor is changed from {from} to {to}")));
        }
        self.on(id, |acting| acting.replace_reassignment(&target));
        Ok(())
    }
}
