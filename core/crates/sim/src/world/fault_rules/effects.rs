//! Makes an injected error true. A member that is told it is unknown has been removed, and so on.

use super::RequestFacts;
use crate::client::ErrorCode;
use crate::groups::consumer::Heartbeat;
use crate::groups::{GroupRequest, Who};
use crate::ids::{BrokerId, Endpoint, GroupIndex, NameKind, TransactionalId};
use crate::world::{Acting, World};

/// A request's sender, as the coordinator that gets the request knows it.
pub(super) struct KnownMember {
    broker: BrokerId,
    group: GroupIndex,
    who: Who,
    pub uses_classic_protocol: bool,
    pub is_in_classic_group: bool,
}

impl World {
    pub(super) fn membership_of(&self, request: &RequestFacts) -> Option<KnownMember> {
        let (Endpoint::Broker(broker), Some(who), [name]) = (request.id.to, &request.member, &request.groups[..])
        else {
            return None;
        };
        let group = GroupIndex(self.names.index_of(NameKind::Group, name)?);
        let described = self.coordinated(broker, group)?.describe(name, &self.names);
        let member = described.members.iter().find(|it| it.member_id == self.names.resolve(&who.member))?;
        Some(KnownMember {
            broker,
            group,
            who: who.clone(),
            uses_classic_protocol: member.is_classic,
            is_in_classic_group: described.listing.is_classic,
        })
    }
}

impl Acting<'_> {
    pub(super) fn cause_error(&mut self, request: &RequestFacts, error: ErrorCode) {
        match (error, self.world.membership_of(request)) {
            (ErrorCode::UnknownMemberId, Some(KnownMember { broker, group, who, uses_classic_protocol, .. })) => {
                let leave = if uses_classic_protocol {
                    GroupRequest::Leave(who)
                } else {
                    GroupRequest::Consumer(Heartbeat { member: who.member, epoch: -1, ..Heartbeat::default() })
                };
                self.change_group(broker, group, |coordinated, topics, now| {
                    let mut answers = coordinated.take(request.id, &leave, topics, now);
                    answers.retain(|(to, _)| *to != request.id);
                    answers
                });
            }
            (
                ErrorCode::RebalanceInProgress | ErrorCode::IllegalGeneration,
                Some(KnownMember { broker, group, who, .. }),
            ) => {
                let stale = (error == ErrorCode::IllegalGeneration).then_some(who.member);
                self.change_group(broker, group, |coordinated, topics, now| coordinated.rebalance(stale, topics, now));
            }
            (ErrorCode::ProducerFenced | ErrorCode::InvalidProducerEpoch, _) => {
                let name = request.transactional_ids.first();
                let index = name.and_then(|name| self.world.names.index_of(NameKind::TransactionalId, name));
                index.into_iter().for_each(|index| self.fence_transaction(TransactionalId(index)));
            }
            _ => {}
        }
    }
}
