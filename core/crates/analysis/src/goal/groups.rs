//! Numbers of consumer groups.

use super::{Fate, Quantity, Sight, reference, work};
use crate::event::{ConsumerEvent, EventKind, NetworkEvent, Subject};
use crate::groups::{GroupPhase, GroupRequest};
use crate::ids::{ConsumerIndex, Endpoint, GroupId, GroupIndex, Offset, PartitionId, Tick};
use crate::lag::group_lag;
use crate::narration::{Noun, Sentence, partition_name};
use crate::world::{Body, World};
use std::fmt;

/// Written as a word and whose it is, like every [`Quantity`]: `reader t1-4`, `owned c1`, `unread`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OfGroup {
    /// Who reads a partition, by number; 0 if nobody does.
    Reader(PartitionId),
    /// How many partitions a member reads.
    Owned(ConsumerIndex),
    /// What came of a member's last commit, by [`Fate`].
    Commit(ConsumerIndex),
    /// How many processes a member has had.
    Starts(ConsumerIndex),
    /// How many partitions nobody reads now.
    Unread,
    /// How many partitions nobody has read for some time since a member last came or went.
    Stopped,
    /// For how long nobody has read a partition, added up over all of them, in whole seconds.
    StoppedSeconds,
    /// How often the group has agreed: its generation, or its epoch.
    Generation,
    /// The same, counting a rebalance as soon as it starts.
    Rebalances,
    /// The member that last worked out who gets what, by number; none if the coordinator did.
    Assigner,
    /// How many commits were refused.
    Refused,
    /// How many records were processed more than once, by whichever members.
    DoneTwice,
    /// How many records the group has committed, though no member has processed them.
    Missed,
    /// What the group has to do, as a lesson's picture shows it. Despite the name, commits don't matter.
    Lag(GroupIndex),
    /// The cluster view's counter of duplicated records.
    Duplicated,
}

impl OfGroup {
    pub(super) fn read(self, sight: &Sight) -> Option<i64> {
        let world = &sight.world;
        let groups = world.groups();
        let counted = |count: usize| Some(i64::try_from(count).unwrap_or(i64::MAX));
        let lanes = || {
            let of = |group: GroupIndex| world.partitions_of_users().into_iter().map(move |at| world.lane(group, at));
            groups.iter().copied().flat_map(of).collect::<Vec<_>>()
        };
        match self {
            OfGroup::Reader(partition) => {
                let partition = sight.resolve(partition)?;
                let of = |group: &GroupIndex| world.lane(*group, partition).readers().next_back();
                Some(groups.iter().find_map(of).map_or(0, |member| i64::from(member.0)))
            }
            OfGroup::Owned(member) => counted(world.places(member).count()),
            OfGroup::Commit(member) => last_commit(sight, member).map(Fate::number),
            OfGroup::Starts(member) => world.starts_of(member).map(i64::from),
            OfGroup::Unread => counted(lanes().iter().filter(|lane| lane.readers().next().is_none()).count()),
            OfGroup::Stopped => {
                let since = groups.iter().filter_map(|group| last_turn(world, *group)).max()?;
                counted(lanes().iter().filter(|lane| lane.stopped_ms(since, world.tick) > 0).count())
            }
            OfGroup::StoppedSeconds => {
                let stopped_ms: i64 = groups.iter().map(|group| world.stopped_ms(*group)).sum();
                Some(stopped_ms / 1_000)
            }
            OfGroup::Generation => groups.first().and_then(|group| world.group_state(*group)).map(|(_, at)| at.into()),
            OfGroup::Rebalances => {
                let (phase, generation) = world.group_state(*groups.first()?)?;
                Some(i64::from(generation) + i64::from(phase == GroupPhase::PreparingRebalance))
            }
            OfGroup::Assigner => assigner(sight).map(|member| i64::from(member.0)),
            OfGroup::Refused => {
                counted(sight.count(|kind| matches!(kind, EventKind::Consumer(_, ConsumerEvent::CommitRefused { .. }))))
            }
            OfGroup::DoneTwice => counted(work::of_all(sight).values().filter(|done| **done > 1).count()),
            OfGroup::Lag(group) => group_lag(world, sight.summarizer(), group),
            OfGroup::Duplicated => counted(sight.summarizer().counts().duplicated),
            OfGroup::Missed => {
                let done = work::of_all(sight);
                let of_partition = |partition: PartitionId| {
                    let committed = groups.iter().filter_map(|group| committed(world, *group, partition)).max();
                    let is_missed = |offset: &i64| !done.contains_key(&(partition, Offset(*offset)));
                    (0..committed.unwrap_or(0)).filter(is_missed).count()
                };
                counted(world.partitions_of_users().into_iter().map(of_partition).sum())
            }
        }
    }

    /// What an event that touches it touches.
    pub(super) fn subject(self) -> Option<Subject> {
        match self {
            OfGroup::Owned(member) | OfGroup::Commit(member) | OfGroup::Starts(member) => Some(Subject::Member(member)),
            _ => None,
        }
    }

    /// What it counts.
    pub(crate) fn words(self) -> Sentence {
        let say = |words: &str| Sentence::new().say(words);
        let of = |member: ConsumerIndex, what: &str| Sentence::new().noun(Noun::Consumer, member).say(what);
        match self {
            OfGroup::Reader(partition) => say("reader of ").noun(Noun::Data, partition_name(partition)),
            OfGroup::Owned(member) => say("partitions that ").noun(Noun::Consumer, member).say(" reads"),
            OfGroup::Commit(member) => say("what happened to ").then(of(member, "'s last commit")),
            OfGroup::Starts(member) => say("how often ").noun(Noun::Consumer, member).say(" has started"),
            OfGroup::Unread => say("partitions that nobody reads"),
            OfGroup::Stopped => say("partitions that stopped"),
            OfGroup::StoppedSeconds => say("time without a reader, added up over the partitions, in seconds"),
            OfGroup::Generation => say("generation of the group"),
            OfGroup::Rebalances => say("rebalances that have started"),
            OfGroup::Assigner => say("member that worked out who gets what"),
            OfGroup::Refused => say("refused commits"),
            OfGroup::DoneTwice => say("records that were processed more than once"),
            OfGroup::Lag(group) => say("records that group ").noun(Noun::Consumer, group).say(" has to do"),
            OfGroup::Duplicated => say("duplicated records"),
            OfGroup::Missed => say("committed records that nobody has processed"),
        }
    }

    /// The values that it can have, each with its word, where a number says nothing.
    #[must_use]
    pub fn choices(self, world: &World) -> Vec<(i64, String)> {
        match self {
            OfGroup::Reader(_) => {
                let groups = world.groups();
                let is_member = |id: ConsumerIndex| match world.group_of(id) {
                    GroupId::Named(group) => groups.contains(&group),
                    GroupId::Alone(_) => false,
                };
                let members = world.consumers.keys().copied().filter(|id| is_member(*id));
                let nobody = (0, String::from("nobody"));
                members.map(|id| (i64::from(id.0), id.to_string())).chain([nobody]).collect()
            }
            OfGroup::Commit(_) => [Fate::Acknowledged, Fate::Failed].map(|fate| (fate.number(), commit(fate))).into(),
            _ => Vec::new(),
        }
    }

    /// A value in a word, where a number says nothing.
    pub(crate) fn value(self, value: i64) -> Option<String> {
        match self {
            OfGroup::Reader(_) if value == 0 => Some(String::from("nobody")),
            OfGroup::Reader(_) | OfGroup::Assigner => u8::try_from(value).ok().map(|id| ConsumerIndex(id).to_string()),
            OfGroup::Commit(_) => Fate::ALL.into_iter().find(|fate| fate.number() == value).map(commit),
            _ => None,
        }
    }
}

fn commit(fate: Fate) -> String {
    let word = match fate {
        Fate::Waits => "not answered yet",
        Fate::Acknowledged => "accepted",
        Fate::Failed => "refused",
    };
    word.to_owned()
}

fn last_turn(world: &World, group: GroupIndex) -> Option<Tick> {
    world.turns_of(group).map(|(at, ..)| at).max()
}

fn committed(world: &World, group: GroupIndex, partition: PartitionId) -> Option<i64> {
    world.partition(partition).state.committed.get(&GroupId::Named(group)).map(|offset| offset.0)
}

fn assigner(sight: &Sight) -> Option<ConsumerIndex> {
    sight.happened().iter().rev().find_map(|event| {
        let EventKind::Network(NetworkEvent::MessageSent { message, .. }) = &event.kind else { return None };
        let Body::Group { said, .. } = &message.body else { return None };
        match (&**said, message.id.from) {
            (GroupRequest::Sync { assignments, .. }, Endpoint::Consumer(member)) if !assignments.is_empty() => {
                Some(member)
            }
            _ => None,
        }
    })
}

fn last_commit(sight: &Sight, member: ConsumerIndex) -> Option<Fate> {
    sight.happened().iter().rev().find_map(|event| match &event.kind {
        EventKind::Consumer(consumer, ConsumerEvent::CommitConfirmed { .. }) if *consumer == member => {
            Some(Fate::Acknowledged)
        }
        EventKind::Consumer(consumer, ConsumerEvent::CommitRefused { .. }) if *consumer == member => Some(Fate::Failed),
        _ => None,
    })
}

impl fmt::Display for OfGroup {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            OfGroup::Reader(partition) => write!(f, "reader {partition}"),
            OfGroup::Owned(member) => write!(f, "owned {member}"),
            OfGroup::Commit(member) => write!(f, "commit {member}"),
            OfGroup::Starts(member) => write!(f, "starts {member}"),
            OfGroup::Lag(group) => write!(f, "group-lag {group}"),
            alone => f.write_str(reference::name_of(&Quantity::OfGroup(*alone))),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_wrong_argument_is_rejected() {
        for text in ["reader", "reader c1", "owned 1", "commit", "unread c1"] {
            assert_eq!(Quantity::parse(text), None, "{text}");
        }
    }
}
