//! The controllers' latest election in a step: who stands, and whose votes it has.

use super::Scene;
use crate::event::{ControllerEvent, EventKind};
use crate::ids::ControllerId;
use crate::rules::quorum_election::majority;
use crate::rules::quorum_voting::QuorumTurn;
use crate::world::Process;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Election {
    pub candidate: ControllerId,
    /// Who has voted for it, starting with itself, and whether that vote has reached it.
    pub votes: Vec<(ControllerId, bool)>,
    pub needed: usize,
}

impl Election {
    #[must_use]
    pub fn counted(&self) -> usize {
        self.votes.iter().filter(|(_, has_arrived)| *has_arrived).count()
    }

    pub(super) fn describe(&self) -> String {
        let voters = Vec::from_iter(self.votes.iter().filter(|it| it.1).map(|(id, _)| id.to_string())).join(" and ");
        format!("Votes for {}: {voters}. It takes {} to win.", self.candidate, self.needed)
    }
}

impl Scene<'_> {
    /// The one that the active controller won or, while there is none, the most promising.
    pub(super) fn election(self) -> Option<Election> {
        let (mut all, needed) = (Vec::<Election>::new(), majority(self.world.controllers.len()));
        for event in self.step_events() {
            let EventKind::Controller(ControllerEvent::QuorumTurned { controller, turn, .. }) = event.kind else {
                continue;
            };
            match turn {
                // A pre-vote binds nobody, so it only has the candidate's own vote.
                QuorumTurn::BecameProspective | QuorumTurn::BecameCandidate => {
                    all.retain(|it| it.candidate != controller);
                    all.push(Election { candidate: controller, votes: vec![(controller, true)], needed });
                }
                QuorumTurn::Voted { candidate } if candidate != controller => {
                    all.retain(|it| it.candidate != controller);
                    let own = all.iter_mut().filter(|it| it.candidate == candidate);
                    own.for_each(|it| it.votes.push((controller, false)));
                }
                QuorumTurn::CountedVote { from, granted: true } => {
                    let votes = all.iter_mut().filter(|it| it.candidate == controller).flat_map(|it| &mut it.votes);
                    votes.filter(|(voter, _)| *voter == from).for_each(|vote| vote.1 = true);
                }
                // The deciding vote has no turn of its own.
                QuorumTurn::BecameLeader => {
                    let won = all.iter_mut().filter(|it| it.candidate == controller && it.counted() < needed);
                    won.flat_map(|it| &mut it.votes).for_each(|vote| vote.1 = true);
                }
                QuorumTurn::Resigned => all.retain(|it| it.candidate != controller),
                _ => {}
            }
        }
        let active = self.world.active_controller().map(|it| it.id);
        all.retain(|it| self.world.process(it.candidate.into()) == Process::Up);
        all.into_iter().filter(|it| active.is_none_or(|id| id == it.candidate)).max_by_key(|it| it.votes.len())
    }
}
