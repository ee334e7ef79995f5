//! A group that the consumer protocol takes over, or gives back (Kafka: `ConsumerGroup.fromClassicGroup`,
//! `ClassicGroup.fromConsumerGroup`).

use super::member::Member;
use super::{ClassicGroup, GroupError, GroupSettings, GroupState};
use crate::groups::Assignment;
use crate::groups::migration::{ClassicSide, Moved, MovedMember};
use crate::groups::payload::read_assignment;
use crate::ids::{Tick, TopicName};
use crate::java::in_order_of_java;
use crate::pairs::InOrder;
use crate::rules::partition_for_group::java_hash;

impl ClassicGroup {
    /// Only a group of consumers that has chosen a protocol knows that it doesn't (`ClassicGroup.isSubscribedToTopic`).
    pub(in crate::groups) fn may_subscribe_to(&self, topic: TopicName) -> bool {
        let protocols = self.members.values().filter(|it| !it.is_new).flat_map(|member| &member.protocols);
        let mut chosen = protocols.filter(|protocol| Some(&protocol.name) == self.protocol.as_ref());
        self.protocol.is_none()
            || self.protocol_type != "consumer"
            || chosen.any(|it| it.metadata.subscription().is_none_or(|it| it.topics.contains(&topic)))
    }

    /// Whether its members are consumers whose assignments have no user data (`validateOnlineUpgrade`).
    pub(crate) fn can_upgrade(&self) -> bool {
        self.members.values().all(|member| {
            let has_user_data = match &member.assignment {
                Assignment::Opaque(bytes) => !bytes.is_empty() && !matches!(read_assignment(bytes), Some((_, 0))),
                Assignment::Partitions(_) => false,
            };
            self.protocol_type == "consumer"
                && member.protocols.first().is_none_or(|protocol| protocol.metadata.subscription().is_some())
                && !has_user_data
        })
    }

    /// Whoever waits for the others has to join again, in the new protocol's way.
    pub(in crate::groups) fn move_out(&mut self) -> Moved {
        let waits = |member: &mut Member| [member.joins.take(), member.syncs.take()];
        let waiting: Vec<_> = self.members.values_mut().flat_map(waits).flatten().collect();
        waiting.into_iter().for_each(|request| self.refuse(request, GroupError::RebalanceInProgress, None));
        let member = |(id, member): (&String, &Member)| MovedMember {
            id: id.clone(),
            instance: member.instance.clone(),
            client: member.client.clone(),
            rebalance_ms: member.rebalance_ms,
            classic: ClassicSide { session_ms: member.session_ms, protocols: member.protocols.clone() },
            assignment: member.assignment.clone(),
        };
        Moved { epoch: self.generation, members: self.members.iter().map(member).collect() }
    }

    /// `rebalances`: what its members have is not what they should have.
    pub(in crate::groups) fn move_in(moved: Moved, rebalances: bool, settings: GroupSettings, now: Tick) -> Self {
        let member = |moved: MovedMember| {
            let is = Member {
                instance: moved.instance,
                client: moved.client,
                session_ms: moved.classic.session_ms,
                rebalance_ms: moved.rebalance_ms,
                assignment: moved.assignment,
                joins: None,
                syncs: None,
                has_synced: true,
                is_new: false,
                expires: Some(now.plus_ms(moved.classic.session_ms)),
                protocols: moved.classic.protocols,
            };
            (moved.id, is)
        };
        let ids = in_order_of_java(moved.members.iter().map(|member| &member.id).collect(), |id| java_hash(id));
        let leader = ids.first().map(|id| (*id).clone());
        let mut group = ClassicGroup {
            state: GroupState::Stable,
            generation: moved.epoch,
            protocol_type: "consumer".to_owned(),
            leader,
            members: moved.members.into_iter().map(member).in_order(),
            ..ClassicGroup::new(settings, now)
        };
        group.protocol = group.chosen_protocol();
        group.write();
        if rebalances {
            group.begin_round();
        }
        group
    }
}
