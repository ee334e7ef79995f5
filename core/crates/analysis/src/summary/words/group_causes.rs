//! The explanation of each cause in a group's positions, commits or capacity.

use super::client_name;
use crate::ids::GroupId;
use crate::narration::{count, counted, duration, sentence_case};
use crate::summary::{Client, GroupCause};

pub(super) fn explain(cause: GroupCause) -> String {
    use GroupCause::*;
    match cause {
        Sought { consumer, to } => format!("A seek moved consumer {consumer} to offset {to}."),
        PollAbandoned { consumer } => format!("Consumer {consumer} gave up a poll, and went back to its records."),
        NeverCommitted { consumer, auto_commit_ms } => format!(
            "Consumer {consumer} had the partition before, but {}.",
            auto_commit_ms.map_or("auto-commit was off and it never committed", |_| "lost it before any auto-commit")
        ),
        GroupIdChanged { consumer, to: GroupId::Named(to) } => {
            format!("Consumer {consumer} changed its group.id to {to}, and committed offsets stay with the old group.")
        }
        GroupIdChanged { consumer, .. } => format!("Consumer {consumer} no longer has a group.id."),
        StartedPast { group, .. } => format!(
            "{} had no committed offset, so it started past those records.",
            sentence_case(client_name(Client::Group(group)))
        ),
        StartedAtEnd { records, reset } => format!(
            "It had no committed offset, so auto.offset.reset={reset} started it after {} that it will never read.",
            count(records, "earlier record")
        ),
        CommitLag { lag } => format!(
            "It has processed {} that its commits don't cover. That shows as lag, and a restart would repeat the work.",
            count(lag, "record")
        ),
        FallingBehind { arrived, processed, ms } => format!(
            "Its lag is growing: in the last {}, {} arrived and it processed {}.",
            duration(ms),
            count(arrived, "record"),
            counted(processed as u64)
        ),
        AtCapacity { work_ms, busy, members, partitions, has_hot_partition } => {
            let who = match members {
                1 => "its only member".into(),
                _ if busy == members => format!("its {members} members"),
                _ => format!("{busy} of its {members} members"),
            };
            let scaling = match has_hot_partition {
                false => format!("Up to {partitions} members could share those partitions."),
                true => "A single partition is too much for one member, so more members alone wouldn't help.".into(),
            };
            format!("At {} of work per record, {who} can't keep up. {scaling}", duration(work_ms.into()))
        }
        ShareAtCapacity { work_ms, members } => format!(
            "At {} of work per record, {} can't keep up. More members would share the records.",
            duration(work_ms.into()),
            count(members, "member")
        ),
        BusyRetrying { consumer, ms } => {
            format!("Consumer {consumer} spent {} of that time on records that it had to retry.", duration(ms))
        }
        SurplusMembers { members, partitions } => format!(
            "It has {members} members for {}. A partition goes to only one member, which leaves {} idle.",
            count(partitions, "partition"),
            members - partitions
        ),
    }
}
