//! The present state of a served cluster's brokers, groups and transactions, and whether they have settled.

use super::{Observer, Refetched};
use crate::ids::{BrokerId, PartitionId};
use crate::narration::printable::printable;
use crate::waits::settling;
use crate::world::{Process, World};
use kafka_lab_sim::client::ApiKey;
use kafka_lab_sim::client::admin::PartitionName;
use kafka_lab_sim::features::{FaultAction, Interception, InterceptionState};
use kafka_lab_sim::groups::GroupPhase;
use kafka_lab_sim::transactions::TransactionState;

#[derive(Clone, Copy, Debug)]
pub struct BrokerStatus {
    pub id: BrokerId,
    pub process: Process,
    /// Unknown without an active controller.
    pub is_fenced: Option<bool>,
}

#[derive(Clone, Debug)]
pub struct GroupStatus {
    pub name: String,
    pub protocol: &'static str,
    /// A share group has no state here, and its coordinator isn't modelled as a broker's.
    pub coordinator: Option<(BrokerId, GroupPhase)>,
    pub members: Vec<MemberStatus>,
    /// `None` if it is unknown.
    pub refetched: Option<Vec<(PartitionId, Refetched)>>,
}

#[derive(Clone, Debug)]
pub struct MemberStatus {
    pub member_id: String,
    pub client_id: String,
    pub assignment: Vec<PartitionName>,
}

#[derive(Clone, Debug)]
pub struct TransactionStatus {
    pub transactional_id: String,
    pub coordinator: BrokerId,
    pub state: TransactionState,
}

pub(super) fn brokers(world: &World) -> Vec<BrokerStatus> {
    let is_fenced = |id| world.active_controller().map(|it| it.image.brokers.get(&id).is_none_or(|it| it.fenced));
    world
        .brokers
        .values()
        .map(|it| BrokerStatus { id: it.id, process: it.process, is_fenced: is_fenced(it.id) })
        .collect()
}

pub(super) fn transactions(world: &World) -> Vec<TransactionStatus> {
    let known = world.brokers.values().flat_map(|broker| broker.transactions.iter().map(|it| (broker.id, it)));
    let current = known.filter(|(broker, (id, _))| {
        world.partition_of_transaction(**id).and_then(|home| world.leader_of(home)).is_some_and(|it| it.0 == *broker)
    });
    let mut all = Vec::from_iter(current.map(|(coordinator, (id, it))| TransactionStatus {
        transactional_id: world.names().resolve(id),
        coordinator,
        state: it.transaction.metadata().state,
    }));
    all.sort_by(|a, b| a.transactional_id.cmp(&b.transactional_id));
    all
}

impl Observer {
    /// A group is missing while it has no coordinator.
    pub(super) fn groups(&self, world: &World) -> Vec<GroupStatus> {
        let (names, refetches) = (world.names(), &self.traffic.refetches);
        let known = world.brokers.values().flat_map(|broker| broker.groups.iter().map(|it| (broker.id, it)));
        let current = known.filter(|(broker, (id, _))| world.coordinator_of(**id) == Some(*broker));
        let mut all = Vec::from_iter(current.map(|(broker, (id, group))| {
            let name = names.resolve(id);
            let description = group.describe(&name, names);
            let members = description.members.into_iter().map(|it| MemberStatus {
                member_id: it.member_id,
                client_id: it.client_id,
                assignment: it.assignment,
            });
            GroupStatus {
                protocol: if description.listing.is_classic { "classic" } else { "consumer" },
                coordinator: Some((broker, group.state())),
                members: members.collect(),
                refetched: refetches.of(&name),
                name,
            }
        }));
        for (name, group) in world.features().into_iter().flat_map(|it| &it.share_groups) {
            let members = group.members.iter().map(|member| MemberStatus {
                member_id: member.id.id.to_string(),
                client_id: names.resolve(member.id.client),
                assignment: Vec::from_iter(
                    member.assignment.iter().map(|it| PartitionName::new(names.resolve(it.topic), it.index.into())),
                ),
            });
            let (name, members) = (name.to_string(), members.collect());
            all.push(GroupStatus {
                protocol: "share",
                coordinator: None,
                members,
                refetched: refetches.of(&name),
                name,
            });
        }
        all.sort_by(|a, b| a.name.cmp(&b.name));
        all
    }
}

/// A consumer fetches and heartbeats forever, so a rule that delays all of those would never be done.
fn is_delayed(taken: &Interception) -> bool {
    use ApiKey::{ConsumerGroupHeartbeat, Fetch, Heartbeat, ShareFetch, ShareGroupHeartbeat};
    let is_periodic =
        matches!(taken.api, Fetch | ShareFetch | Heartbeat | ConsumerGroupHeartbeat | ShareGroupHeartbeat);
    matches!(taken.rule.action, FaultAction::Delay { .. })
        && taken.state != InterceptionState::Pending
        && !(is_periodic && taken.rule.nth.is_none())
}

impl Observer {
    /// One sentence for each thing that is still changing. There are none once the cluster has settled.
    #[must_use]
    pub fn unsettled(&self, world: &World) -> Vec<String> {
        let mut reasons = Vec::new();
        let running = world.controllers.values().filter(|controller| controller.process == Process::Up).count();
        if 2 * running > world.controllers.len() && world.active_controller().is_none() {
            reasons.push("no controller is active".to_owned());
        }
        reasons.extend(
            world
                .brokers
                .values()
                .filter_map(|it| Some(format!("broker {} {}", it.id, settling::of_broker(world, it)?))),
        );
        let delayed = world.faults().interceptions.values().filter(|taken| is_delayed(taken));
        reasons
            .extend(delayed.map(|taken| format!("rule {} is delaying a {:?}", printable(&taken.rule.name), taken.api)));
        let mut partitions = world.partitions();
        partitions.sort_by_key(|id| id.topic.is_internal());
        reasons.extend(
            partitions.into_iter().filter_map(|id| Some(format!("{id} {}", settling::of_partition(world, id)?))),
        );
        reasons.iter_mut().for_each(|reason| world.names().resolve_in(reason));
        for group in self.groups(world) {
            let name = printable(&group.name);
            let state = group.coordinator.map(|(_, state)| state);
            if let Some(state) = state.filter(|it| !matches!(it, GroupPhase::Stable | GroupPhase::Empty)) {
                reasons.push(format!("group {name} is in state {state:?}"));
            }
            let is_gone = |id: &str| self.traffic.clients.get(id).is_some_and(|client| client.gone.is_some());
            reasons.extend(group.members.iter().filter(|it| is_gone(&it.client_id)).map(|member| {
                format!(
                    "group {name} still has a member from client {}, which is disconnected",
                    printable(&member.client_id)
                )
            }));
        }
        let ending = transactions(world).into_iter().filter(|it| it.state.is_prepared());
        reasons.extend(
            ending.map(|it| format!("transaction {} is in state {}", printable(&it.transactional_id), it.state.name())),
        );
        reasons
    }
}
