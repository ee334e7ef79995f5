//! A consumer group at a moment: its members, its coordinator, and who reads which partition.

use super::names::records;
use super::time::duration;
use super::{Noun, Sentence};
use crate::groups::GroupPhase;
use crate::groups::member::{Member, Step};
use crate::ids::{BrokerId, ConsumerIndex, GroupIndex, PartitionId};
use crate::state::{Consumer, Process};
use crate::world::{Turn, World};

/// So many partitions are named; of more, only the number is said.
const NAMED: usize = 6;

/// A program that takes no new records for longer than this is busy.
const BUSY_MS: i64 = 1_000;

/// What a member does; none for a running consumer without a group.
pub(super) fn member_lines(world: &World, consumer: &Consumer) -> Option<Vec<Sentence>> {
    let danger = |words: &str| vec![Sentence::new().noun(Noun::Danger, words)];
    let Some(membership) = consumer.membership.as_deref() else {
        return match consumer.process() {
            Process::Up => None,
            Process::Frozen => Some(danger("frozen")),
            Process::Down { clean: true } => Some(vec![Sentence::new().say("stopped")]),
            Process::Down { clean: false } => Some(danger("crashed")),
        };
    };
    let member = &membership.member;
    // Beside transactions it is one of the three counters, and no group is drawn that would show it.
    let is_counter = world.has_transactions() && member.epoch > 0;
    let counter =
        if member.settings.protocol == crate::command::GroupProtocol::Classic { "generation" } else { "epoch" };
    let generation = is_counter.then(|| Sentence::new().say(format!("{counter} {}", member.epoch)));
    Some(match membership.process {
        Process::Down { .. } if member.step == Step::Ended => vec![Sentence::new().say("stopped")],
        Process::Down { .. } => danger("crashed"),
        Process::Frozen => danger("frozen").into_iter().chain(generation).collect(),
        Process::Up => {
            let reads: Vec<PartitionId> = world.places(consumer.id).map(|(partition, _)| partition).collect();
            let busy_ms = consumer.busy_until.0 - world.tick.0;
            let busy = (busy_ms >= BUSY_MS).then(|| format!("busy for another {}", duration(busy_ms)));
            // Who fell out of the group finds out at its next poll.
            let is_out = member.step == Step::Outside && !member.owned.is_empty();
            let reads = reads_words(if is_out { "still working on" } else { "reads" }, &reads);
            // A phone has room for the first line, and the lanes say who reads what.
            let stands = stands(member).map(str::to_owned);
            // Where commits are made by hand, what has been done without one matters.
            let is_done = consumer.read > 0 && busy_ms <= 0 && consumer.settings.auto_commit_ms.is_none();
            let done = (is_done && !is_counter)
                .then(|| format!("has read {}", records(consumer.read.try_into().unwrap_or(usize::MAX))));
            let lines = if is_out { [stands, busy, None, Some(reads)] } else { [busy, stands, done, Some(reads)] };
            generation.into_iter().chain(lines.into_iter().flatten().map(|words| Sentence::new().say(words))).collect()
        }
    })
}

fn reads_words(does: &str, partitions: &[PartitionId]) -> String {
    // Of several topics, each partition needs its full name.
    let is_one = partitions.windows(2).all(|two| matches!(two, [left, right] if left.topic == right.topic));
    let named = |id: &PartitionId| if is_one { id.index.to_string() } else { id.to_string() };
    let numbers: Vec<String> = partitions.iter().map(named).collect();
    match numbers.as_slice() {
        [] => String::from("reads nothing"),
        [only] => format!("{does} partition {only}"),
        all if all.len() <= NAMED => format!("{does} {}", all.join(", ")),
        all => format!("{does} {} partitions", all.len()),
    }
}

/// What it waits for, if it does.
fn stands(member: &Member) -> Option<&'static str> {
    match member.step {
        Step::Joining => Some("waiting for the others"),
        Step::Syncing => Some("waiting for its partitions"),
        Step::Outside if !member.owned.is_empty() => Some("no longer in the group"),
        Step::Outside => Some("not in the group yet"),
        Step::Ended if member.settings.is_static => Some("stopping, but still a member"),
        Step::Ended => Some("has left the group"),
        Step::Member => None,
    }
}

/// The state of a group, at the broker that keeps it.
pub fn coordinator_lines(world: &World, id: BrokerId, group: GroupIndex) -> Vec<Sentence> {
    let say = |words: String| Sentence::new().say(words);
    let mut lines = vec![say(format!("coordinator of group {group}"))];
    if world.process(id.into()) != Process::Up {
        return lines;
    }
    let Some((phase, epoch)) = world.group_state(group) else { return lines };
    let (round, waits) = match phase {
        GroupPhase::Empty => return lines,
        GroupPhase::PreparingRebalance => ("generation", Some("waiting for every member to join")),
        GroupPhase::CompletingRebalance => ("generation", Some("waiting for the new assignment")),
        GroupPhase::Stable if is_classic(world, group) => ("generation", None),
        GroupPhase::Assigning | GroupPhase::Stable => ("group epoch", None),
        GroupPhase::Reconciling => ("group epoch", Some("moving partitions")),
    };
    // A phone only shows the beginning of the first line.
    lines = vec![say(format!("{round} {epoch}, coordinator of {group}"))];
    lines.extend(waits.map(|words| say(words.to_owned())));
    lines
}

fn is_classic(world: &World, group: GroupIndex) -> bool {
    let of_group = |consumer: &&Consumer| consumer.settings.member.is_some_and(|member| member.group == group);
    let protocol = world.consumers.values().find(of_group).and_then(|consumer| consumer.settings.member);
    protocol.is_none_or(|member| member.protocol == crate::command::GroupProtocol::Classic)
}

/// "c1 and c2 stop", at the moment when they do.
#[must_use]
pub fn turn_words(members: &[ConsumerIndex], turn: Turn) -> String {
    let [one, several] = match turn {
        Turn::Starts => ["starts", "start"],
        Turn::Stops => ["stops", "stop"],
        Turn::Crashes => ["crashes", "crash"],
        Turn::Freezes => ["freezes", "freeze"],
        Turn::Resumes => ["resumes", "resume"],
    };
    let names: Vec<String> = members.iter().map(ToString::to_string).collect();
    match names.split_last() {
        Some((only, [])) => format!("{only} {one}"),
        Some((last, first)) => format!("{} and {last} {several}", first.join(", ")),
        None => String::new(),
    }
}

/// "36 s" and "without a reader", added up over the partitions.
#[must_use]
pub fn stopped_words(stopped_ms: i64) -> (String, String) {
    (duration(stopped_ms), String::from("without a reader"))
}
