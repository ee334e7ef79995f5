//! What controllers do among themselves, as sentences and as labels of their messages.

use super::names::{endpoint, metadata_records, offset, records, subject};
use super::{Noun, Sentence};
use crate::event::{ControllerEvent, EventKind};
use crate::ids::ControllerId;
use crate::rules::quorum_fetch::QuorumFetchCheck;
use crate::rules::quorum_voter::QuorumVoter;
use crate::rules::quorum_voting::{QuorumMessage, QuorumTurn};
use crate::world::{QuorumFetched, QuorumRefusal};

/// What happened, if it is of this kind.
pub(super) fn in_quorum(kind: &EventKind) -> Option<Sentence> {
    Some(match kind {
        EventKind::Controller(ControllerEvent::QuorumTurned { controller, turn, voter }) => {
            turned(*controller, *turn, voter)
        }
        EventKind::Controller(ControllerEvent::MetadataCopied { controller, offset: at, epoch, .. }) => {
            subject(*controller)
                .say(" copies the metadata at offset ")
                .span(offset(*at))
                .say(", from epoch ")
                .noun(Noun::Data, epoch)
                .say(". It isn't committed yet.")
        }
        EventKind::Controller(ControllerEvent::MetadataTruncated { controller, from, to }) => subject(*controller)
            .say(" drops ")
            .say(records(usize::try_from(from.0 - to.0).unwrap_or(0)))
            .say(", starting at offset ")
            .span(offset(*to))
            .say(". The active controller's log differs there, but nothing committed is lost."),
        EventKind::Controller(ControllerEvent::MetadataMarkLearned { controller, to }) => {
            subject(*controller).say(" learns that the metadata before offset ").span(offset(*to)).say(" is committed.")
        }
        EventKind::Controller(ControllerEvent::ControllerActivated { controller }) => subject(*controller)
            .say(" is now the active controller, because a majority has a record from its epoch. ")
            .say("Every broker gets a full session timeout to send a heartbeat."),
        _ => return None,
    })
}

fn turned(id: ControllerId, turn: QuorumTurn, voter: &QuorumVoter) -> Sentence {
    let epoch = voter.epoch;
    match turn {
        QuorumTurn::EnteredEpoch => {
            subject(id).say(" enters epoch ").noun(Noun::Data, epoch).say(". It has no leader yet, and hasn't voted.")
        }
        QuorumTurn::Voted { candidate } => subject(id)
            .say(" votes for ")
            .span(endpoint(candidate.into()))
            .say(" in epoch ")
            .noun(Noun::Data, epoch)
            .say(", after saving the vote to disk."),
        QuorumTurn::BecameProspective => {
            subject(id).say(" has waited long enough for a leader, and asks the others whether they would vote for it.")
        }
        QuorumTurn::BecameCandidate => {
            subject(id).say(" stands for election in epoch ").noun(Noun::Data, epoch).say(", and votes for itself.")
        }
        QuorumTurn::CountedVote { from, granted } => subject(id)
            .say(if granted { " gets " } else { " doesn't get " })
            .span(endpoint(from.into()))
            .say("'s vote."),
        QuorumTurn::GaveUp => subject(id).say(" can't win the election, so it waits."),
        QuorumTurn::BecameLeader => subject(id).say(" is elected in epoch ").noun(Noun::Data, epoch).say("."),
        QuorumTurn::BecameFollower { leader } => subject(id)
            .say(" follows ")
            .span(endpoint(leader.into()))
            .say(" in epoch ")
            .noun(Noun::Data, epoch)
            .say("."),
        QuorumTurn::Resigned => subject(id).say(" has gone too long without hearing from a majority, so it resigns."),
        QuorumTurn::LostLeader => {
            subject(id).say(" learns that its leader has resigned, and waits its turn to stand for election.")
        }
        QuorumTurn::Reminded => subject(id).say(" announces its leadership again to controllers that aren't fetching."),
        QuorumTurn::ToldOfResignation => subject(id).say(" tells the others that it no longer leads."),
        QuorumTurn::HeardResignation => {
            subject(id).say(" learns that another controller has received its resignation.")
        }
        QuorumTurn::NotedFetch { from } => {
            subject(id).say(" notes ").span(endpoint(from.into())).say("'s progress in copying the metadata.")
        }
        QuorumTurn::HeardLeader => subject(id).say(" has heard from the quorum leader."),
    }
}

/// "pre-vote, epoch 3?"
pub(super) fn said(message: &QuorumMessage) -> String {
    match message {
        QuorumMessage::Vote { request, .. } if request.pre_vote => format!("pre-vote, epoch {}?", request.epoch),
        QuorumMessage::Vote { request, .. } => format!("vote, epoch {}?", request.epoch),
        QuorumMessage::VoteResponse { granted: true, .. } => "granted".to_owned(),
        QuorumMessage::VoteResponse { granted: false, .. } => "not granted".to_owned(),
        QuorumMessage::BeginQuorumEpoch { epoch } => format!("I lead, epoch {epoch}"),
        QuorumMessage::EndQuorumEpoch { epoch, .. } => format!("I resign, epoch {epoch}"),
        QuorumMessage::EndQuorumEpochResponse { epoch } => format!("noted, epoch {epoch}"),
    }
}

/// "3 metadata records", or why not.
pub(super) fn fetched(answer: &Result<QuorumFetched, QuorumRefusal>) -> String {
    match answer {
        Ok(fetched) => metadata_records(fetched.records.len()),
        Err(refusal) => match refusal.check {
            QuorumFetchCheck::FencedLeaderEpoch => "fenced leader epoch".to_owned(),
            QuorumFetchCheck::UnknownLeaderEpoch => "unknown leader epoch".to_owned(),
            QuorumFetchCheck::NotLeader | QuorumFetchCheck::Counts => "not leader or follower".to_owned(),
            QuorumFetchCheck::Diverging { epoch, end } => format!("epoch {epoch} ends at {end}"),
        },
    }
}
