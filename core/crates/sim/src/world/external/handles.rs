//! Binds Kafka's names to the engine's one-byte handles.
//!
//! When a kind has no handle left, the oldest idle one is reused. That loses nothing, because a coordinator loads a
//! group or a transactional id from its log when the name is next used, as it would after a failover.

use super::connections::Channel;
use crate::client::{ApiResult, ErrorCode, NodeId, NodeIds, OVERFLOW_CLIENT_ID, STRING_BYTES_MAX};
use crate::event::{ClusterEvent, ConnectionEventKind, EventKind, Refusal};
use crate::groups::Coordinated;
use crate::ids::names::{DYNAMIC, MARKER};
use crate::ids::{BrokerId, GroupId, GroupIndex, NameId, NameKind, PartitionId, TopicName, TransactionalId};
use crate::pairs::InOrder;
use crate::state::{Body, Broker, CoordinatedTransaction, OnTheWay, RequestFields};
use crate::transactions::TransactionState;
use crate::world::{Acting, World};
use std::collections::BTreeSet;
use std::sync::Arc;

const TOO_MANY_GROUPS: &str = "the lab serves at most 50 active groups; stop the members of another one";
const TOO_MANY_TRANSACTIONS: &str = "the lab serves at most 50 open transactions; commit or abort another one";
const _: () = assert!(*DYNAMIC.end() - *DYNAMIC.start() + 1 == 50);

pub(super) fn check_name(name: &str, error: ErrorCode) -> ApiResult<()> {
    let is_valid = (1..=STRING_BYTES_MAX).contains(&name.len()) && !name.contains(MARKER);
    is_valid.then_some(()).ok_or(error.with_message("an id has 1 to 32,767 bytes, and can't contain U+2063"))
}

impl World {
    pub(crate) fn node_id(&self, broker: BrokerId) -> NodeId {
        self.topic.config.node_ids.of(broker)
    }

    fn bound_handles(&self, kind: NameKind) -> impl Iterator<Item = (NameId, &str)> {
        self.names.iter().filter(move |(id, _)| id.kind == kind && DYNAMIC.contains(&id.index))
    }

    fn free_handle(&self, kind: NameKind, is_idle: impl Fn(u8) -> bool) -> Option<NameId> {
        let mut indexes = DYNAMIC;
        let unused = indexes.nth(self.bound_handles(kind).count()).map(|index| NameId { kind, index });
        unused.or_else(|| self.bound_handles(kind).map(|(id, _)| id).find(|id| is_idle(id.index)))
    }

    /// In a served world, the clients for which no handle is left share the last one.
    pub(super) fn effective_client_id<'a>(&self, client_id: &'a str) -> &'a str {
        let connected: BTreeSet<_> = self.network.external.open.values().map(|it| it.client.0).in_order();
        let is_rival = |(id, name): &(NameId, &str)| {
            connected.contains(&id.index) && ![client_id, OVERFLOW_CLIENT_ID].contains(name)
        };
        let rivals = self.bound_handles(NameKind::Producer).filter(is_rival).count();
        if self.is_served() && rivals + 1 >= DYNAMIC.len() { OVERFLOW_CLIENT_ID } else { client_id }
    }

    /// The handle that a client id has, or else one that it can take.
    pub(super) fn client_handle(&self, client_id: &str) -> Option<NameId> {
        let is_idle = |index| self.network.external.open.values().all(|it| it.client.0 != index);
        let bound = self.bound_handles(NameKind::Producer).find(|(_, name)| *name == client_id);
        bound.map(|(id, _)| id).or_else(|| self.free_handle(NameKind::Producer, is_idle))
    }

    fn pending_fields(&self) -> impl Iterator<Item = &RequestFields> {
        self.network.unanswered.iter().filter(|(id, _)| !self.is_down(id.to)).map(|(_, it)| &*it.fields)
    }

    /// Without a coordinator, nobody knows whether it has members.
    fn is_group_idle(&self, index: GroupIndex) -> bool {
        let group = GroupId::Named(index);
        let Some(home) = self.partition_of_group(group).filter(|home| self.leader_of(*home).is_some()) else {
            return false;
        };
        let is_active = |broker: &Broker| {
            broker.groups.get(&index).is_some_and(|it| {
                it.empty_since().is_none()
                    || it.due().is_some()
                    || it.waiting().any(|request| self.is_delayed(broker.id, home, request))
            })
        };
        !self.brokers.values().any(is_active)
            && self.pending_fields().all(|fields| fields.group != Some(group))
            && self.consumers.values().all(|consumer| consumer.group() != group)
    }

    fn is_transaction_idle(&self, id: TransactionalId) -> bool {
        let is_settled = |it: &Arc<CoordinatedTransaction>| {
            let state = it.transaction.metadata().state;
            !it.transaction.is_busy() && (state == TransactionState::Empty || state.is_complete())
        };
        let is_in_flight = |travel: &OnTheWay| match travel.message.body {
            Body::Transaction { id: other, .. } | Body::WriteTxnMarkersResponse { id: other, .. } => other == id,
            _ => false,
        };
        self.partition_of_transaction(id).is_none_or(|home| self.leader_of(home).is_some())
            && self.brokers.values().filter_map(|broker| broker.transactions.get(&id)).all(is_settled)
            && !self.network.on_the_way.values().any(is_in_flight)
            && self.pending_fields().all(|fields| fields.transaction.is_none_or(|it| it.id != id))
            && self.producers.values().all(|producer| producer.settings.transactional_id != Some(id))
    }

    /// The partition of an internal topic that holds this key, if the broker leads it.
    pub(super) fn coordinated_partition(
        &self,
        broker: BrokerId,
        topic: TopicName,
        key: &str,
    ) -> ApiResult<PartitionId> {
        let home = self.partition_for(topic, || key.to_owned()).filter(|home| self.leads(broker, *home).is_some());
        home.ok_or(ErrorCode::NotCoordinator.into())
    }

    /// A group that this broker has in memory.
    pub(super) fn group_named(&self, broker: BrokerId, name: &str) -> Option<&Coordinated> {
        self.coordinated(broker, GroupIndex(self.names.index_of(NameKind::Group, name)?)).map(Arc::as_ref)
    }
}

impl Acting<'_> {
    /// Fails unless the channel's broker is the group's coordinator.
    pub(super) fn bind_group(&mut self, channel: Channel, name: &str) -> ApiResult<GroupIndex> {
        check_name(name, ErrorCode::InvalidGroupId)?;
        self.bind_checked_group(channel, name)
    }

    pub(super) fn bind_checked_group(&mut self, channel: Channel, name: &str) -> ApiResult<GroupIndex> {
        let home = self.world.coordinated_partition(channel.broker, TopicName::OFFSETS, name)?;
        if self.world.is_share_group(name) {
            return Err(ErrorCode::GroupIdNotFound.with_message("this is a share group, not a consumer group"));
        }
        if let Some(index) = self.world.names.index_of(NameKind::Group, name) {
            return Ok(GroupIndex(index));
        }
        let id = self.world.free_handle(NameKind::Group, |index| self.world.is_group_idle(GroupIndex(index)));
        let id = id.ok_or(ErrorCode::PolicyViolation.with_message(TOO_MANY_GROUPS))?;
        self.emit_on(channel, ConnectionEventKind::NameBound { id, name: name.to_owned() });
        self.at_leaders(home, |acting, broker| acting.load_groups_where(broker, &|group| group.0 == id.index));
        Ok(GroupIndex(id.index))
    }

    pub(super) fn bind_transactional_id(&mut self, channel: Channel, name: &str) -> ApiResult<TransactionalId> {
        check_name(name, ErrorCode::InvalidRequest)?;
        if let Some(index) = self.world.names.index_of(NameKind::TransactionalId, name) {
            return Ok(TransactionalId(index));
        }
        let is_idle = |index| self.world.is_transaction_idle(TransactionalId(index));
        let id = self.world.free_handle(NameKind::TransactionalId, is_idle);
        let id = id.ok_or(ErrorCode::PolicyViolation.with_message(TOO_MANY_TRANSACTIONS))?;
        self.emit_on(channel, ConnectionEventKind::NameBound { id, name: name.to_owned() });
        if let Some(home) = self.world.partition_of_transaction(TransactionalId(id.index)) {
            self.at_leaders(home, |acting, broker| acting.load_transactions(broker));
        }
        Ok(TransactionalId(id.index))
    }

    /// Acts at every broker that believes it leads, the newest last.
    fn at_leaders(&mut self, partition: PartitionId, act: impl Fn(&mut Acting<'_>, BrokerId)) {
        let leaders = self.world.brokers.keys().filter_map(|id| Some((self.world.leads(*id, partition)?.epoch, *id)));
        for (_, broker) in leaders.in_order::<BTreeSet<_>>() {
            self.on(partition, |acting| act(acting, broker));
        }
    }

    pub(in crate::world) fn set_node_ids(&mut self, ids: NodeIds) -> Result<(), Refusal> {
        let changed = self.world.brokers.keys().find(|id| ids.of(**id) != self.world.node_id(**id));
        if let Some(broker) = changed.filter(|_| !self.world.network.external.open.is_empty()) {
            return Err(Refusal::NodeIdInUse(*broker));
        }
        self.emit(EventKind::Cluster(ClusterEvent::NodeIdsSet(ids)));
        Ok(())
    }
}
