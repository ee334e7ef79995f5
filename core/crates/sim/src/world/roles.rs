//! Which broker has a role, for commands such as `crash leader(orders-0)`.

use super::World;
use crate::command::parse::BrokerRole;
use crate::event::Refusal;
use crate::features::FaultRefusal;
use crate::ids::{BrokerId, PartitionId, TopicName};
use crate::rules::election::Registration;

impl World {
    /// A partition's leader, replicas and ISR, from the active controller or else from the best-informed broker.
    #[must_use]
    pub fn registration(&self, partition: PartitionId) -> Option<&Registration> {
        let view = self.partition(partition);
        let of_broker = || Some(view.brokers().max_by_key(|broker| broker.node.image.end)?.known);
        let known = view.active_controller().map(|controller| controller.known).or_else(of_broker)?;
        Some(&known.partition).filter(|registration| registration.is_known())
    }

    /// A broker that has crashed keeps its roles until it is fenced, so `fence` can name it in the same way.
    pub(super) fn broker_in_role(&self, role: BrokerRole<'_>) -> Result<BrokerId, Refusal> {
        let (topic, key) = match role {
            BrokerRole::Leader(partition) => {
                let registration = self.registration(partition).ok_or(Refusal::NoSuchPartition(partition))?;
                return registration.leader.ok_or(Refusal::NobodyLeads);
            }
            BrokerRole::GroupCoordinator(group) => (TopicName::OFFSETS, group),
            BrokerRole::TransactionCoordinator(id) => (TopicName::TRANSACTIONS, id),
        };
        let leader = self.partition_for(topic, || key.to_owned()).and_then(|home| self.registration(home)?.leader);
        leader.ok_or(FaultRefusal::NoCoordinator.into())
    }
}
