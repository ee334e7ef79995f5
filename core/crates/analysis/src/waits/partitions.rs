//! What all of a partition's clients wait for: a leader, or its followers.

use std::cmp::Reverse;

use super::blockers::delays;
use super::{Blocker, Wait, between, elections, fault_between, no_majority};
use crate::command::Link;
use crate::ids::BrokerId;
use crate::queries::{is_leader_deposed, metadata};
use crate::rules::commit_rule::CommitRule;
use crate::rules::election::Registration;
use crate::world::{PartitionView, Process};

/// One that has been replaced doesn't count, even if it hasn't heard.
pub fn running_leader(view: PartitionView<'_>) -> Option<BrokerId> {
    let (leader, _) = view.leader().filter(|(leader, _)| leader.node.process == Process::Up)?;
    (!is_leader_deposed(view)).then_some(leader.id)
}

pub(super) fn appointed_leader(view: PartitionView<'_>) -> Option<BrokerId> {
    metadata(view)?.partition.leader
}

/// Whatever stops the partition comes first, and then the longest delay.
pub fn of_partition(view: PartitionView<'_>) -> Vec<Wait> {
    match running_leader(view) {
        Some(_) => why_uncommitted(view),
        None => why_leaderless(view).into_iter().collect(),
    }
}

/// The replicas that may lead.
pub(crate) fn eligible(partition: &Registration) -> Vec<BrokerId> {
    let eligible = [&partition.isr[..], &partition.elr].concat();
    if eligible.is_empty() { partition.last_known_elr.clone() } else { eligible }
}

/// The leader in the metadata, or else the brokers that may become it.
pub(super) fn candidates(view: PartitionView<'_>) -> Vec<BrokerId> {
    match appointed_leader(view) {
        Some(leader) => vec![leader],
        None => metadata(view).map(|known| eligible(&known.partition)).unwrap_or_default(),
    }
}

fn why_leaderless(view: PartitionView<'_>) -> Option<Wait> {
    let (world, known) = (view.world, &metadata(view)?.partition);
    let process = |id: BrokerId| world.process(id.into());
    let running: Vec<_> = known.replicas.iter().copied().filter(|id| process(*id) == Process::Up).collect();
    let candidate = candidates(view).into_iter().find(|id| running.contains(id));
    Some(match (known.leader, candidate) {
        _ if running.is_empty() => {
            Wait::NoReplicaRunning(known.replicas.iter().map(|id| (*id, process(*id))).collect())
        }
        (Some(leader), None) => {
            Wait::LeaderNotReplaced { leader, process: process(leader), elections: elections(world) }
        }
        _ if let Some(wait) = no_majority(world) => wait,
        (_, Some(id)) => {
            let fault = world.active_controller().and_then(|active| fault_between(world, id, active.id));
            fault.map_or(Wait::NotAppointed(id), Wait::Blocked)
        }
        (None, None) => {
            let longest = view.state.replicas.values().map(|replica| replica.log.log_end()).max();
            let looks_complete = running.iter().any(|id| view.broker(*id).map(|own| own.log.log_end()) >= longest);
            Wait::NoEligibleReplica { running, awaited: eligible(known), looks_complete }
        }
    })
}

fn why_uncommitted(view: PartitionView<'_>) -> Vec<Wait> {
    let (world, Some((leader, leading))) = (view.world, view.leader()) else { return Vec::new() };
    let (in_sync, min_in_sync) = (leading.isr.committed.len(), leader.known.min_in_sync());
    if in_sync < min_in_sync {
        return vec![Wait::BelowMinInSync { in_sync, min_in_sync }];
    }
    if world.topic.commit_rule != CommitRule::InSyncReplicas {
        return Vec::new();
    }
    let mut blockers = Vec::new();
    for follower in leading.isr.maximal().iter().filter(|id| *id != leader.id) {
        blockers.extend(between(world, follower, leader.id).map(|blocker| (follower, blocker)));
        // A slow follower that has everything holds nobody up.
        if leading.followers.get(&follower).is_some_and(|known| known.log_end < Some(leader.log.log_end())) {
            let link = Link { from: follower.into(), to: leader.id.into() };
            blockers.extend(delays(view, link, Some(follower)).into_iter().map(|blocker| (follower, blocker)));
        }
    }
    blockers.sort_by_key(|(_, blocker)| blocker.delay_ms().map(Reverse));
    let wait = |(follower, blocker)| Wait::Follower { follower, blocker, elections: elections(world) };
    blockers.into_iter().map(wait).collect()
}

/// What keeps the replicas that have left the ISR from catching up.
pub(super) fn out_of_sync_blockers(view: PartitionView<'_>) -> Vec<Blocker> {
    let Some((leader, leading)) = view.leader() else { return Vec::new() };
    let out = leader.known.partition.replicas.iter().filter(|id| !leading.isr.committed.contains(**id));
    let blockers = out.flat_map(|&id| {
        let link = Link { from: id.into(), to: leader.id.into() };
        between(view.world, id, leader.id).chain(delays(view, link, Some(id)))
    });
    blockers.collect()
}
