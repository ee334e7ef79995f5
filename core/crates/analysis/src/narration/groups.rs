//! What happens in consumer groups.

use super::names::{endpoint, in_words, offset, subject};
use super::{Noun, Sentence};
use crate::event::{ConsumerEvent, EventKind, GroupEvent, Refusal};
use crate::groups::consumer::Reply;
use crate::groups::member::{ExitReason, Member, MemberTurn};
use crate::groups::{Coordinated, GroupAnswer, GroupPhase, GroupRequest, GroupTurn};
use crate::ids::GroupId;
use crate::state::{ErrorCode, NoOffset};

pub(super) fn in_groups(kind: &EventKind) -> Option<Sentence> {
    Some(match kind {
        EventKind::Consumer(consumer, ConsumerEvent::MemberTurned { turn, member: is }) => {
            turned(subject(*consumer), *turn, is)
        }
        EventKind::Consumer(consumer, ConsumerEvent::PartitionAssigned { unstable: true, .. }) => {
            subject(*consumer).say(" waits, because its starting offset depends on a transaction that is still open.")
        }
        EventKind::Consumer(consumer, ConsumerEvent::PartitionAssigned { position, .. }) => {
            subject(*consumer).say(" gets the partition, and reads it from offset ").span(offset(*position)).say(".")
        }
        EventKind::Consumer(consumer, ConsumerEvent::PartitionRevoked { lost: false }) => {
            subject(*consumer).say(" gives up the partition.")
        }
        EventKind::Consumer(consumer, ConsumerEvent::PartitionRevoked { lost: true }) => {
            subject(*consumer).say(" has lost the partition. Another consumer may already be reading it.")
        }
        EventKind::Group(GroupEvent::GroupTurned { broker: id, group, turn, coordinated }) => {
            group_turned(subject(*id), &group.to_string(), *turn, coordinated)
        }
        EventKind::Consumer(consumer, ConsumerEvent::CommitRefused { error }) => {
            super::consumer::commit_failed(subject(*consumer), *error)
        }
        EventKind::Consumer(consumer, ConsumerEvent::ConsumerStopped { why: NoOffset::LogTruncation }) => {
            subject(*consumer)
                .say(" stops with a LogTruncationException. The new leader lacks records that it has read, and ")
                .noun(Noun::Data, "auto.offset.reset=none")
                .say(" doesn't let it go back.")
        }
        EventKind::Group(GroupEvent::OffsetLoaded { broker: id, group, committed }) => {
            let finds = subject(*id).say(" takes over group ").noun(Noun::Data, group);
            match committed {
                Some((committed, _)) => finds.say(", which has committed offset ").span(offset(*committed)).say("."),
                None => finds.say(", which has no committed offset for this partition."),
            }
        }
        EventKind::Group(GroupEvent::OffsetExpired { broker: id, group, offset: committed }) => {
            let says = subject(*id).say(" forgets offset ").span(offset(*committed));
            let says = says.say(", committed by ");
            let says = match group {
                GroupId::Alone(consumer) => says.span(endpoint((*consumer).into())),
                GroupId::Named(group) => says.say("group ").noun(Noun::Data, group),
            };
            says.say(", because the offset hasn't been used within offsets.retention.minutes.")
        }
        EventKind::Consumer(consumer, event) => super::consumer::event(subject(*consumer), event)?,
        _ => return None,
    })
}

fn turned(who: Sentence, turn: MemberTurn, is: &Member) -> Sentence {
    let group = is.settings.group;
    match turn {
        MemberTurn::Joins => who.say(" asks to join group ").noun(Noun::Data, group).say("."),
        MemberTurn::Joined => {
            who.say(" is in generation ").noun(Noun::Data, is.epoch).say(" and is waiting for its partitions.")
        }
        MemberTurn::HasToJoin => who.say(" learns that the group is rebalancing. It will rejoin on its next poll."),
        MemberTurn::FindsPartitions => {
            who.say(" learns that its topics have changed. It will rejoin on its next poll.")
        }
        MemberTurn::HasToReconcile => who.say(" learns which partitions it will get."),
        MemberTurn::Settled => match is.owned.len() {
            0 => who.say(" gets no partitions."),
            1 => who.say(" now has 1 partition."),
            several => who.say(format!(" now has {several} partitions.")),
        },
        MemberTurn::FellOut => match is.exit_reason() {
            ExitReason::Fenced => who.say(" is no longer a member of group ").noun(Noun::Data, group).say("."),
            ExitReason::PollTimeout => who
                .say(" is no longer a member of group ")
                .noun(Noun::Data, group)
                .say(". It didn't poll within ")
                .noun(Noun::Data, format!("max.poll.interval.ms={}", is.settings.max_poll_interval_ms))
                .say("."),
            ExitReason::JoinFailed => who.say(" couldn't join group ").noun(Noun::Data, group).say(", and will retry."),
        },
        MemberTurn::Ended if let Some((name, why)) = is.fatal_error().map(super::consumer::fatal_error) => {
            who.say(" stops with the fatal error ").noun(Noun::Danger, name).say(format!(", because {why}."))
        }
        // Its group is not told, and waits for it.
        MemberTurn::Ended if is.settings.is_static => {
            who.say(" stops reading, but stays a member of group ").noun(Noun::Data, group).say(".")
        }
        MemberTurn::Ended => who.say(" leaves group ").noun(Noun::Data, group).say("."),
        MemberTurn::Beats => who.say(" is in touch with its coordinator."),
    }
}

fn group_turned(at: Sentence, group: &str, turn: GroupTurn, is: &Coordinated) -> Sentence {
    let says = || Sentence::new().say("group ").noun(Noun::Data, group);
    match (turn, is.state()) {
        (GroupTurn::Found, _) => at.say(" now coordinates group ").noun(Noun::Data, group).say("."),
        (GroupTurn::Deleted, _) => {
            at.say(" deletes group ").noun(Noun::Data, group).say(", because it has no members or offsets left.")
        }
        (GroupTurn::Heard, _) => at.say(" checks on group ").noun(Noun::Data, group).say("."),
        (GroupTurn::Phase, GroupPhase::PreparingRebalance) => {
            says().say(" is rebalancing, so all its members have to rejoin.")
        }
        (GroupTurn::Phase, GroupPhase::CompletingRebalance) => {
            says().say(" now has all its members. Generation ").noun(Noun::Data, is.epoch()).say(" begins.")
        }
        (GroupTurn::Phase, GroupPhase::Stable) => says().say(" has a new assignment."),
        (GroupTurn::Phase, GroupPhase::Empty) => says().say(" has no members left."),
        (GroupTurn::Phase | GroupTurn::Epoch, _) => says()
            .say(" is now in epoch ")
            .noun(Noun::Data, is.epoch())
            .say(". Its members may get different partitions."),
    }
}

/// What stands on a member's message to its coordinator.
pub(super) fn request_label(said: &GroupRequest) -> String {
    let label = match said {
        GroupRequest::Join(_) => "join",
        GroupRequest::Sync { assignments, .. } if !assignments.is_empty() => "who gets what",
        GroupRequest::Sync { .. } => "what do I get?",
        GroupRequest::Leave(_) => "leave",
        GroupRequest::Consumer(beat) if beat.epoch == 0 => "join",
        GroupRequest::Consumer(beat) if beat.epoch < 0 => "leave",
        GroupRequest::Heartbeat(_) | GroupRequest::Consumer(_) => "heartbeat",
    };
    label.to_owned()
}

/// What stands on the coordinator's answer.
pub(super) fn answer_label(answer: &GroupAnswer) -> String {
    match answer {
        GroupAnswer::Classic(answer) => answer.label(),
        GroupAnswer::Heard(Ok(())) | GroupAnswer::Consumer(Ok(Reply { assignment: None, .. })) => "ok".to_owned(),
        GroupAnswer::Consumer(Ok(Reply { assignment: Some(partitions), .. })) => match partitions.len() {
            1 => "1 partition".to_owned(),
            several => format!("{several} partitions"),
        },
        GroupAnswer::Heard(Err(error)) => in_words(error.name()),
        GroupAnswer::Consumer(Err(error)) => in_words(error.name()),
        GroupAnswer::Unavailable(error) => in_words(error.name()),
        GroupAnswer::NotCoordinator => in_words(ErrorCode::NotCoordinator.name()),
    }
}

/// Why a command about a consumer could not be done.
pub(super) fn refused(refusal: Refusal) -> String {
    match refusal {
        Refusal::ConsumerStopped(id, _) => {
            format!("consumer {id} has stopped; use `seek {id} offset=…` or `restart {id}`")
        }
        Refusal::NoMember(id) => format!("consumer {id} isn't in a group"),
        Refusal::NoAssignment(id) => {
            format!("consumer {id} has no partitions; wait for it to join, or add `partition=`")
        }
        _ => String::from(
            "a group needs the topic __consumer_offsets; start the cluster with `offsets.topic.num.partitions=1`",
        ),
    }
}
