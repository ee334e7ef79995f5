//! What the lab promises, what that rests on, and what broke.

use crate::world::{Premise, Property, Violation};

/// What should hold.
#[must_use]
pub fn property_words(property: Property) -> &'static str {
    match property {
        Property::MarkInsideLog => "the high watermark is between the log start and the log end",
        Property::NoHoles => "each batch begins where the one before it ends",
        Property::OneLeaderAnEpoch => "one leader per epoch",
        Property::LogsAgree => "logs agree up to the lower of their high watermarks",
        Property::FollowersRatedRight => "a follower has what its leader thinks it has",
        Property::MarkHeldInSync => "every in-sync replica has everything before the high watermark",
        Property::MarkGoesForward => "a leader's high watermark never goes back within an epoch",
        Property::AcknowledgedKept => "records acknowledged with acks=all are kept",
        Property::LeaderAcknowledgedKept => "records acknowledged with acks=1 are kept",
        Property::ReadStays => "records that were read are kept",
        Property::OneControllerAnEpoch => "the quorum has only one leader per epoch",
        Property::CommittedMetadataStays => "committed metadata never changes",
        Property::OneOwner => "only one member of a group can commit for a partition",
        Property::CommitsStay => "only a commit moves a committed offset back",
        Property::NothingReadAgain => "a group doesn't reread what it has committed",
        Property::EachPartitionRead => "a group with a live member reads every partition",
    }
}

/// What a promise rests on, as something that was given up.
#[must_use]
pub fn premise_words(premise: Premise) -> &'static str {
    match premise {
        Premise::AcksAll => "acks=1",
        Premise::MinInSyncTwo => "min.insync.replicas below 2",
        Premise::CleanElections => "an unclean election",
        Premise::EligibleLeaderReplicas => "no ELR",
        Premise::NoPowerLoss => "power loss",
        Premise::NoWipedDisk => "a wiped disk",
        Premise::KafkasCommitRule => "a different commit rule",
        Premise::KafkasTruncation => "a different truncation rule",
        Premise::KeptRecords => "records deleted once read",
        Premise::NoReignMissed => "a leader that missed an election or a reassignment",
        Premise::MinInSyncHeard => "a leader that didn't know min.insync.replicas had been raised",
        Premise::ElrOfReplicas => "an eligible leader that had lost its replica",
    }
}

/// What does not hold, with its places.
#[must_use]
pub fn violation_words(violation: Violation) -> String {
    match violation {
        Violation::MarkOutsideLog { broker, high_watermark, log_end } => {
            format!("broker {broker}'s high watermark is {high_watermark}, outside its log, which ends at {log_end}")
        }
        Violation::Hole { broker, expected, found } => {
            format!("broker {broker} has a batch at offset {found}, but the next offset should be {expected}")
        }
        Violation::TwoLeaders { left, right, epoch } => {
            format!("brokers {left} and {right} both lead in epoch {epoch}")
        }
        Violation::LogsDisagree { left, right, at } => {
            format!("brokers {left} and {right} have different batches at offset {at}, before both high watermarks")
        }
        Violation::FollowerOverrated { follower, noted, log_end } => {
            format!("the leader thinks broker {follower}'s log ends at offset {noted}, but it ends at {log_end}")
        }
        Violation::MarkAboveReplica { broker, high_watermark, log_end } => {
            format!("the high watermark is {high_watermark}, but in-sync broker {broker}'s log ends at {log_end}")
        }
        Violation::MarkWentBack { broker, epoch, from, to } => {
            format!("broker {broker}'s high watermark went from {from} back to {to} while it led in epoch {epoch}")
        }
        Violation::AcknowledgedMissing { record, offset } => {
            format!("record {record} was acknowledged with acks=all at offset {offset}, but the leader doesn't have it")
        }
        Violation::LeaderAcknowledgedMissing { record, offset } => {
            format!("record {record} was acknowledged with acks=1 at offset {offset}, but the leader doesn't have it")
        }
        Violation::ReadMissing { record, offset } => {
            format!("record {record} was read at offset {offset}, but the leader doesn't have it there")
        }
        Violation::TwoOwners { left, right, partition } => {
            format!("consumers {left} and {right} both read {partition}, and both could commit")
        }
        Violation::CommitWentBack { group, partition, from, to: Some(to) } => {
            format!("group {group} had committed offset {from} in {partition}, but its coordinator says {to}")
        }
        Violation::CommitWentBack { group, partition, from, to: None } => {
            format!("group {group} had committed offset {from} in {partition}, but its coordinator has no offset")
        }
        Violation::ReadAgain { consumer, partition, offset, committed } => {
            format!("consumer {consumer} reads {partition} at offset {offset}, but its group had committed {committed}")
        }
        Violation::NobodyReads { group, partition, since } => {
            format!("nobody has read {partition} for group {group} since {since}")
        }
        Violation::TwoControllers { left, right, epoch } => {
            format!("controllers {left} and {right} both lead the quorum in epoch {epoch}")
        }
        Violation::MetadataDisagrees { left, right, at } if left == right => {
            format!("controller {left} has lost the committed metadata at offset {at}")
        }
        Violation::MetadataDisagrees { left, right, at } => {
            format!("controllers {left} and {right} disagree about the committed metadata at offset {at}")
        }
    }
}
