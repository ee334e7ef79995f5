//! The caption: the latest change or else a problem, and then the worst danger.

use super::activity::{Change, Transition};
use super::words::{full_name, partition_list};
use super::{Census, Client, ClusterState, Entity, Health, Node, Note, ReplicaRole, Source};
use crate::ids::{BrokerId, Endpoint, GroupIndex, PartitionId};
use crate::narration::waits::{NO_SPARE_CONTROLLER, NO_SPARE_COPY, Wording, broker_list, wait_clause};
use crate::narration::{count, sentence_case};
use crate::rules::last_stable_offset::Unstable;
use crate::waits::{Wait, has_bare_majority, waiting_for};
use crate::world::World;

pub(super) const IMBALANCE: &str = " A preferred election would move some leaders back.";

impl Source<'_> {
    pub(super) fn caption(self, state: &ClusterState, lost: usize) -> String {
        let latest = self.activity.recent(self.now).next().map(|change| self.describe_change(change, state));
        let routine =
            self.activity.log_changes.caption(self.now).filter(|(at, _)| !self.activity.has_changed_since(*at));
        let danger = danger(self.world, self.census);
        let news = match routine {
            Some((_, text)) => self.problem(state).or(danger.is_none().then_some(text)),
            None => latest.or_else(|| self.problem(state)),
        };
        let sentences: Vec<_> = news.into_iter().chain(danger).collect();
        let sentences = if sentences.is_empty() { vec![self.overview(state)] } else { sentences };
        let sentences = sentences.into_iter().map(|text| sentence_case(self.world.names().resolve(text)));
        let text = sentences.collect::<Vec<_>>().join(" ");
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

    /// What a client with a backlog is waiting for.
    fn describe_backlog(self, client: &Client) -> Option<String> {
        let (name, delayed) = (client.node.full_name(), &client.backlog.delayed);
        let (endpoint, what) = match client.node.entity {
            Entity::Producer(id) => {
                (id.into(), format!("{name} can't yet deliver records to {}", partition_list(delayed)))
            }
            Entity::Member(id) => (id.into(), format!("{name} is behind")),
            _ => return None,
        };
        let mut waits = delayed.iter().flat_map(|id| waiting_for(self.world.partition(*id), endpoint));
        // A consumer's backlog is committed, so neither followers nor its coordinator hold it up.
        let holds_up = |wait: &Wait| {
            matches!(endpoint, Endpoint::Producer(_))
                || !wait.is_for_replication() && !matches!(wait, Wait::Coordinator(..))
        };
        Some(match waits.find(holds_up) {
            Some(Wait::OpenTransaction(_)) => self.open_transaction(client).unwrap_or(what + "."),
            Some(wait) => format!("{what}: {}.", wait_clause(&wait, Wording::Exact)),
            None => what + ".",
        })
    }

    /// `None` until the consumer has reached the transaction.
    fn open_transaction(self, client: &Client) -> Option<String> {
        let Entity::Member(id) = client.node.entity else { return None };
        client.backlog.delayed.iter().find_map(|partition| {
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

    /// What is going wrong for one machine or client.
    fn problem(self, state: &ClusterState) -> Option<String> {
        if let Some(node) = state.nodes().find(|node| node.session.is_some()) {
            if let Entity::Group(id) = node.entity {
                return Some(self.describe_rebalance(id));
            }
            return Some(format!("no heartbeats are arriving from {}.{}", node.full_name(), outlook(node)));
        }
        let replicas = || state.brokers.iter().flat_map(|broker| &broker.replicas);
        // The danger then explains everything else.
        if !self.census.totals.leaderless.is_empty() || !self.census.totals.below_min_isr.is_empty() {
            return faults(state);
        }
        for row in replicas() {
            if let Some(Note::WaitingFor(id)) = row.notes.last() {
                return Some(format!("{} can't commit until broker {id} catches up or leaves the ISR.", row.partition));
            }
        }
        if let Some(node) = state.nodes().find(|node| node.notes.contains(&Note::NoCoordinator)) {
            return Some(format!("{} has no coordinator, so it can't rebalance or commit.", node.name));
        }
        if let Some(client) =
            state.clients().find(|client| client.node.health == Health::Up && !client.backlog.delayed.is_empty())
        {
            return self.describe_backlog(client);
        }
        faults(state).or_else(|| {
            let row = replicas().find(|row| row.role == ReplicaRole::OutOfSync)?;
            Some(format!("a replica of {} is out of sync.", row.partition))
        })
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

/// The worst thing that is wrong with the cluster as a whole. Every caption of a running cluster ends with it.
pub(super) fn danger(world: &World, census: &Census) -> Option<String> {
    let totals = &census.totals;
    let text = if !totals.leaderless.is_empty() {
        format!("there is no leader for {}, so reads and writes wait.", partition_list(&totals.leaderless))
    } else if let Some(partition) = totals.below_min_isr.first() {
        format!("too few replicas of {partition} are in sync to accept acks=all writes.")
    } else if !world.controllers.is_empty() && world.active_controller().is_none() {
        "there is no active controller, so no partition can get a new leader.".to_owned()
    } else if !totals.without_spare.is_empty() {
        let is_all = totals.without_spare.len() == totals.partitions.len();
        let place = if is_all { String::new() } else { format!(" of {}", partition_list(&totals.without_spare)) };
        format!("{NO_SPARE_COPY}{place}.")
    } else if has_bare_majority(world) {
        format!("{NO_SPARE_CONTROLLER}.")
    } else {
        return None;
    };
    Some(sentence_case(world.names().resolve(text)))
}

/// The brokers that are down, or else the first other fault. The picture shows the rest.
fn faults(state: &ClusterState) -> Option<String> {
    let down = state.brokers.iter().filter_map(|broker| match (broker.node.entity, broker.node.health) {
        (Entity::Broker(id), Health::Crashed | Health::Stopped) => Some(id),
        _ => None,
    });
    let down: Vec<_> = down.collect();
    if down.len() > 1 {
        return Some(format!("{} are down.", broker_list(&down)));
    }
    state.nodes().find_map(|node| {
        node.notes.iter().find_map(|note| match note {
            Note::Health(Health::Crashed) => Some(format!("{} is down.", node.full_name())),
            Note::Health(_) | Note::Rebalancing => Some(format!("{} is {note}.", node.full_name())),
            Note::Unreachable(_) => Some(format!("{} {note}.", node.full_name())),
            _ => None,
        })
    })
}

fn outlook(node: &Node) -> &'static str {
    match node.entity {
        Entity::Broker(_) => " The controller won't react until the broker's session expires.",
        _ => " It stays in its group until its session expires.",
    }
}
