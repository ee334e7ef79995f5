//! What consumers have committed, and what the members of groups and their coordinators know, as facts.

use crate::facts::{Facts, consumers};
use kafka_lab::command::GroupProtocol;
use kafka_lab::event::{ConsumerEvent, EventKind};
use kafka_lab::ids::{ConsumerIndex, GroupId, GroupIndex};
use kafka_lab::timeline::{Moment, Run};
use kafka_lab::world::{ErrorCode, PartitionView};
use std::collections::BTreeMap;

pub(crate) fn facts(run: &Run, moment: Moment) -> Facts {
    let world = run.world_at(moment);
    let partitions: Vec<PartitionView<'_>> =
        world.partitions_of_users().into_iter().map(|partition| world.partition(partition)).collect();
    let mut facts = Facts::new();
    let mut groups: BTreeMap<GroupIndex, (Vec<u16>, i32)> = BTreeMap::new();
    for consumer in consumers(&world) {
        let committed =
            |view: &PartitionView<'_>| view.committed(consumer.id).map_or(String::from("-"), |at| at.to_string());
        let committed = partitions.iter().map(committed).collect::<Vec<_>>().join(" ");
        let Some(membership) = &consumer.membership else {
            facts.insert(format!("consumer {} committed", consumer.id), committed);
            continue;
        };
        let member = &membership.member;
        let is_assigned = |view: &&PartitionView<'_>| view.consumer(consumer.id).is_some_and(|at| at.assigned);
        let has: Vec<u16> = partitions.iter().filter(is_assigned).map(|view| view.id.index).collect();
        // By the consumer protocol the ids of members are drawn, and with them who gets which.
        let told = match member.settings.protocol {
            GroupProtocol::Classic => list(&has),
            GroupProtocol::Consumer => format!("{} partitions", has.len()),
        };
        facts.insert(format!("consumer {} has", consumer.id), told);
        facts.insert(format!("consumer {} failed to commit", consumer.id), refused(run, moment, consumer.id));
        if let GroupId::Named(group) = consumer.group() {
            facts.insert(format!("group {group} committed"), committed);
            let (read, generation) = groups.entry(group).or_default();
            read.extend(has);
            *generation = member.group_metadata().generation.max(*generation);
            if let (GroupProtocol::Consumer, Some((_, epoch))) = (member.settings.protocol, world.group_state(group)) {
                facts.insert(format!("group {group} epoch"), epoch.to_string());
            }
        }
    }
    for (group, (mut read, generation)) in groups {
        read.sort_unstable();
        facts.insert(format!("group {group} reads"), list(&read));
        facts.insert(format!("group {group} generation"), generation.to_string());
        if let Some((state, _)) = world.group_state(group) {
            facts.insert(format!("group {group} state"), format!("{state:?}"));
        }
    }
    facts
}

/// What a Java program catches when it commits (Kafka: `ConsumerCoordinator.OffsetCommitResponseHandler`).
pub(crate) fn commit_exception(error: ErrorCode) -> &'static str {
    match error {
        ErrorCode::IllegalGeneration | ErrorCode::UnknownMemberId => "CommitFailedException",
        ErrorCode::RebalanceInProgress => "RebalanceInProgressException",
        other => other.name(),
    }
}

fn refused(run: &Run, moment: Moment, member: ConsumerIndex) -> String {
    let caught = run.events()[..moment].iter().filter_map(|event| match &event.kind {
        EventKind::Consumer(consumer, ConsumerEvent::CommitRefused { error }) if *consumer == member => {
            Some(commit_exception(*error))
        }
        _ => None,
    });
    caught.collect::<Vec<_>>().join(", ")
}

fn list(partitions: &[u16]) -> String {
    partitions.iter().map(ToString::to_string).collect::<Vec<_>>().join(" ")
}
