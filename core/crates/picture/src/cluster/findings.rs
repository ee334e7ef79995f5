//! A summary's findings, as notes on the clients and replicas that they affect.

use super::{ClusterState, Entity, Node, Note, ReplicaRole};
use crate::ids::GroupId;
use crate::summary::{Cause, Client, Finding, FindingKind};

impl ClusterState {
    /// Frames don't do this themselves, because a summary's cost grows with the run.
    pub fn add_findings(&mut self, findings: &[Finding]) {
        for finding in findings {
            let notes =
                [harm(finding), reason(finding.cause).map(String::from)].into_iter().flatten().map(Note::Finding);
            if let Some(node) = finding.client.and_then(|client| self.node_of(client)) {
                let new: Vec<_> = notes.filter(|note| !node.notes.contains(note)).collect();
                node.notes.extend(new);
            } else if matches!(finding.cause, Cause::ActiveSegmentNotCompacted { .. } | Cause::StaleValue { .. }) {
                let rows = self.brokers.iter_mut().flat_map(|broker| &mut broker.replicas);
                rows.filter(|row| row.role == ReplicaRole::Leader && finding.partitions.contains(&row.partition))
                    .for_each(|row| row.notes.insert(0, Note::Finding("not compacted".into())));
            }
        }
    }

    fn node_of(&mut self, client: Client) -> Option<&mut Node> {
        let entity = match client {
            Client::Producer(id) => Entity::Producer(id),
            Client::Group(GroupId::Named(id)) => Entity::Group(id),
            Client::Group(GroupId::Alone(id)) => Entity::Member(id),
        };
        let readers = self
            .groups
            .iter_mut()
            .flat_map(|group| group.node.iter_mut().chain(group.members.iter_mut().map(|member| &mut member.node)));
        self.producers.iter_mut().map(|producer| &mut producer.node).chain(readers).find(|node| node.entity == entity)
    }
}

/// A frame already shows lost and failed records, and those that a group skipped.
fn harm(finding: &Finding) -> Option<String> {
    let what = match (finding.kind, finding.cause) {
        (FindingKind::Skipped, _) if !matches!(finding.client, Some(Client::Group(GroupId::Named(_)))) => "skipped",
        (FindingKind::Duplicated, _) => "duplicated",
        (FindingKind::Reprocessed, _) => "reprocessed",
        (FindingKind::Reordered, _) => "out of order",
        (FindingKind::Stuck, _) => return Some("stuck".into()),
        (_, Cause::IdleMembers { idle, .. }) => return Some(format!("{idle} idle")),
        (_, Cause::MarkerLag { lag }) => return Some(format!("marker lag {lag}")),
        _ => return None,
    };
    Some(format!("{} {what}", finding.records))
}

fn reason(cause: Cause) -> Option<&'static str> {
    Some(match cause {
        Cause::DeliveryTimeout { .. } => "batch expired",
        Cause::MissingKey => "key missing",
        Cause::RequestTooLarge { .. } | Cause::BatchTooLarge { .. } | Cause::LargerThanBuffer { .. } => "too large",
        Cause::BufferFull { .. } => "buffer full",
        _ if cause.is_missed_poll() => "polled too late",
        Cause::OffsetsExpired { .. } => "offsets expired",
        Cause::HangingTransaction { .. } => "hanging transaction",
        Cause::TransactionTimeout { .. } | Cause::WorkOutlastsTransaction { .. } => "transaction timed out",
        Cause::TransactionalIdExpired { .. } => "id expired",
        Cause::WorkCrashed { failure, .. }
        | Cause::WorkSkipped { failure, .. }
        | Cause::DeadLettered { failure, .. } => {
            if failure == kafka_lab_sim::application::Failure::BadRecord {
                "bad record"
            } else {
                "call failed"
            }
        }
        Cause::EvictedBeforeRead { .. } => "cache misses",
        Cause::CallTimedOut { .. } => "call timed out",
        Cause::FatalError(_) | Cause::MemberRejected { .. } => "fatal error",
        _ => return None,
    })
}
