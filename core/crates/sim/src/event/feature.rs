//! How the events and refusals of the optional features fit into the released types.

use super::{ClusterRefusal, EventKind, Refusal, RoutineEvent, Subject};
use crate::features::{FaultRefusal, FeatureEvent, FeatureRefusal, ShareEvent, TierEvent, TierProblem};
use crate::ids::Endpoint;

impl EventKind {
    #[doc(hidden)]
    #[must_use]
    pub fn feature(&self) -> Option<&FeatureEvent> {
        if let EventKind::Routine(RoutineEvent::Feature(event)) = self { Some(event) } else { None }
    }
}

impl FeatureEvent {
    pub(super) fn subjects(&self) -> Vec<Subject> {
        use ShareEvent::{Assigned, ConsumerStarted, Joined, Left};
        match (self, self.actor()) {
            (Self::Fault(_), _) => Vec::new(),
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

impl From<FeatureRefusal> for Refusal {
    fn from(refusal: FeatureRefusal) -> Self {
        ClusterRefusal::Feature(refusal).into()
    }
}

impl From<FaultRefusal> for Refusal {
    fn from(refusal: FaultRefusal) -> Self {
        ClusterRefusal::Fault(refusal).into()
    }
}

impl From<TierProblem> for Refusal {
    fn from(problem: TierProblem) -> Self {
        FeatureRefusal::Tiering(problem).into()
    }
}
