//! What the optional features' events are about.

use super::{EventKind, Subject};
use crate::features::{FaultEvent, ShareEvent, TierEvent, ZoneEvent};
use crate::ids::Endpoint;

impl EventKind {
    /// Whether it belongs to one of the optional features.
    #[must_use]
    pub fn is_of_features(&self) -> bool {
        matches!(
            self,
            Self::Share(..) | Self::Tier(_) | Self::Zone(_) | Self::Cache(..) | Self::Fault(_) | Self::Noted(_)
        )
    }

    /// The broker or client at which a feature's event happens.
    #[must_use]
    pub fn feature_actor(&self) -> Option<Endpoint> {
        use {ShareEvent as S, TierEvent as T, ZoneEvent as Z};
        match self {
            Self::Share(_, S::Joined { member, .. } | S::Assigned { member, .. } | S::Left { member, .. }) => {
                Some(member.client)
            }
            Self::Share(
                _,
                S::ConsumerStarted { consumer, .. }
                | S::Polled { consumer, .. }
                | S::HandlerFailed { consumer, .. }
                | S::AcknowledgementSent { consumer, .. }
                | S::AcknowledgementFailed { consumer, .. },
            )
            | Self::Zone(Z::ReplicaPreferred { consumer, .. } | Z::ReturnedToLeader { consumer, .. }) => {
                Some((*consumer).into())
            }
            Self::Share(_, S::Loaded { broker, .. } | S::RecordsChanged { broker, .. })
            | Self::Zone(Z::Redirected { leader: broker, .. })
            | Self::Cache(broker, _)
            | Self::Tier(
                T::CopyStarted { broker, .. }
                | T::Copied { broker, .. }
                | T::CopyFailed { broker, .. }
                | T::Rolled { broker, .. }
                | T::LocalDeleted { broker, .. }
                | T::RemoteDeleted { broker, .. }
                | T::RemoteRead { broker, .. }
                | T::RemoteReadFailed { broker, .. }
                | T::OffsetMoved { leader: broker, .. }
                | T::ReplicaRebuilt { broker, .. },
            ) => Some((*broker).into()),
            Self::Fault(FaultEvent::Fired { request, .. }) => Some(request.to),
            _ => None,
        }
    }

    /// How many records a share group's event lists.
    pub(crate) fn share_record_count(&self) -> usize {
        match self {
            Self::Share(_, ShareEvent::RecordsChanged { records, .. }) => records.len(),
            Self::Share(_, ShareEvent::Polled { records, .. }) => records.len(),
            _ => 0,
        }
    }

    pub(super) fn feature_subjects(&self) -> Vec<Subject> {
        use ShareEvent::{Assigned, ConsumerStarted, Joined, Left};
        match (self, self.feature_actor()) {
            (Self::Tier(TierEvent::ReplicaRebuilt { broker, .. }), _) => {
                vec![Subject::Log(*broker), Subject::Segments(*broker), Subject::HighWatermark(*broker)]
            }
            (Self::Tier(_), Some(Endpoint::Broker(id))) => vec![Subject::Segments(id)],
            (_, Some(Endpoint::Broker(id))) => vec![Subject::Waiting(id)],
            (
                Self::Share(_, ConsumerStarted { .. } | Joined { .. } | Assigned { .. } | Left { .. }),
                Some(Endpoint::Consumer(id)),
            ) => vec![Subject::Member(id)],
            (_, Some(Endpoint::Consumer(id))) => vec![Subject::Position(id)],
            _ => Vec::new(),
        }
    }
}
