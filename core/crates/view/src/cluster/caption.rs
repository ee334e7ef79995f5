//! The caption: the latest change, or else the worst thing that is still wrong.

use super::activity::{Change, Transition};
use super::words::{full_name, partition_list};
use super::{Client, ClusterState, Entity, Health, Node, Note, ReplicaRole, Source};
use crate::ids::{BrokerId, Endpoint, GroupIndex, PartitionId};
use crate::narration::{count, sentence_case};
use crate::rules::last_stable_offset::Unstable;

pub(super) const IMBALANCE: &str = " A preferred election would move some leaders back.";

impl Source<'_> {
    pub(super) fn caption(self, state: &ClusterState, lost: usize) -> String {
        let latest = self.activity.recent(self.now).next().map(|change| self.describe_change(change, state));
        let routine =
            self.activity.log_changes.caption(self.now).filter(|(at, _)| !self.activity.has_changed_since(*at));
        let text = match routine {
            Some((_, text)) => self.problem(state).unwrap_or(text),
            None => latest.or_else(|| self.problem(state)).unwrap_or_else(|| self.overview(state)),
        };
        let text = sentence_case(self.world.names().resolve(text));
        if lost == 0 { text } else { format!("{text} Records lost so far: {lost}.") }
    }

    fn describe_change(self, change: Change, state: &ClusterState) -> String {
        let name = |endpoint: Endpoint| full_name(endpoint.into(), &self.name(endpoint));
        let group = |id| self.world.names().resolve(id);
        match change {
            Change::Process(endpoint, transition) => {
                let verb = match transition {
                    Transition::Crashed => "crashed",
                    Transition::Stopped => "shut down cleanly",
                    Transition::Started => "started",
                    Transition::Froze => "froze",
                    Transition::Thawed => "resumed",
                    Transition::Added => "was added",
                    Transition::Removed => "was removed",
                    Transition::Activated => "became the active controller",
                };
                let mut silent = state.nodes().filter(|node| node.health != Health::Up && node.session.is_some());
                let outlook = silent.find(|node| node.entity == endpoint.into()).map_or("", outlook);
                format!("{} {verb}.{outlook}", name(endpoint))
            }
            Change::LinkCut(link) => format!("{} can no longer reach {}.", name(link.from), name(link.to)),
            Change::LinkHealed(link) => format!("{} can reach {} again.", name(link.from), name(link.to)),
            Change::Elected { partition, old, new } => self.describe_election(partition, old, new),
            Change::Truncated { partition, broker, records, .. } => {
                format!("broker {broker} truncated its copy of {partition}, dropping {}.", count(records, "record"))
            }
            Change::Rebalancing(id) => self.describe_rebalance(id),
            Change::Rebalanced(id) => format!("group {} has assigned its partitions to its members.", group(id)),
        }
    }

    fn describe_rebalance(self, id: GroupIndex) -> String {
        let group = self.world.names().resolve(id);
        match self.awaited_member(id) {
            Some((name, Some(_))) => {
                format!("{name} restarted without leaving, so group {group} is waiting for its old session to expire.")
            }
            Some((name, None)) => format!("group {group} is rebalancing, and is waiting for {name}."),
            None => format!("group {group} is rebalancing its partitions among its members."),
        }
    }

    /// Why a `read_committed` consumer has stopped, if an open transaction is the reason.
    fn open_transaction(self, client: &Client) -> Option<String> {
        let Entity::Member(id) = client.node.entity else { return None };
        let mut delayed = client.backlog.delayed.iter().filter(|_| client.node.notes.contains(&Note::ReadsCommitted));
        delayed.find_map(|partition| {
            let (first, Unstable::Open(_)) = self.world.leader_of(*partition)?.1.first_unstable? else { return None };
            let name = client.node.full_name();
            (self.world.partition(*partition).place(id)?.position >= first)
                .then(|| format!("an open transaction holds {name} at the last stable offset, {first} in {partition}."))
        })
    }

    fn describe_election(self, partition: PartitionId, old: BrokerId, new: BrokerId) -> String {
        let is_related = |change: &Change| matches!(change, Change::Elected { old: other, .. } if *other == old);
        match self.activity.recent(self.now).filter(is_related).count() {
            1 => format!("the controller elected broker {new} to lead {partition}, replacing broker {old}."),
            moved => format!("the controller elected new leaders for {moved} partitions that broker {old} led."),
        }
    }

    fn problem(self, state: &ClusterState) -> Option<String> {
        if let Some(node) = state.nodes().find(|node| node.session.is_some()) {
            if let Entity::Group(id) = node.entity {
                return Some(self.describe_rebalance(id));
            }
            return Some(format!("no heartbeats are arriving from {}.{}", node.full_name(), outlook(node)));
        }
        if !state.controllers.is_empty() && self.world.active_controller().is_none() {
            return Some("there is no active controller, so no partition can get a new leader.".into());
        }
        let leaderless = &self.census.totals.leaderless;
        if !leaderless.is_empty() {
            return Some(format!("there is no leader for {}, so reads and writes wait.", partition_list(leaderless)));
        }
        let replicas = || state.brokers.iter().flat_map(|broker| &broker.replicas);
        if let Some(row) = replicas().find(|row| row.notes.contains(&Note::BelowMinIsr)) {
            return Some(format!("too few replicas of {} are in sync to accept acks=all writes.", row.partition));
        }
        for row in replicas() {
            if let Some(Note::WaitingFor(id)) = row.notes.last() {
                return Some(format!("{} can't commit until broker {id} catches up or leaves the ISR.", row.partition));
            }
        }
        if let Some(node) = state.nodes().find(|node| node.notes.contains(&Note::NoCoordinator)) {
            return Some(format!("{} has no coordinator, so it can't rebalance or commit.", node.name));
        }
        if let Some(client) = state.clients().find(|client| !client.backlog.delayed.is_empty()) {
            let (name, partitions) = (client.node.full_name(), partition_list(&client.backlog.delayed));
            return Some(match client.node.entity {
                Entity::Producer(_) => format!("{name} is still waiting to deliver records to {partitions}."),
                _ => self.open_transaction(client).unwrap_or_else(|| format!("{name} is lagging behind.")),
            });
        }
        let fault = state.nodes().find_map(|node| {
            node.notes.iter().find_map(|note| match note {
                Note::Health(Health::Crashed) => Some(format!("{} is down", node.full_name())),
                Note::Health(_) | Note::Rebalancing => Some(format!("{} is {note}", node.full_name())),
                Note::Unreachable(_) => Some(format!("{} {note}", node.full_name())),
                _ => None,
            })
        });
        let fault = fault.or_else(|| {
            let row = replicas().find(|row| row.role == ReplicaRole::OutOfSync)?;
            Some(format!("a replica of {} is out of sync", row.partition))
        });
        fault.map(|fault| format!("{fault}. Every partition has a leader."))
    }

    fn overview(self, state: &ClusterState) -> String {
        let totals = &self.census.totals;
        let text = if state.brokers.is_empty() {
            "there is no cluster yet."
        } else if totals.partitions.is_empty() {
            "the cluster has no topics."
        } else if totals.has_replica_out_of_sync {
            "every partition has a leader, but not every replica is in sync."
        } else {
            "every partition has a leader, and every replica is in sync."
        };
        text.to_owned() + if totals.has_misplaced_leader { IMBALANCE } else { "" }
    }
}

fn outlook(node: &Node) -> &'static str {
    match node.entity {
        Entity::Broker(_) => " The controller won't react until the broker's session expires.",
        _ => " It stays in its group until its session expires.",
    }
}
