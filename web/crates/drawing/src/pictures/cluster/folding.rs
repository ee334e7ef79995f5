//! A cluster that has outgrown a phone. What its caption isn't about makes room, so that the logs keep their records.

use std::sync::Arc;

use kafka_lab_analysis::words::count;
use kafka_lab_model::ids::PartitionId;
use kafka_lab_picture::cluster::{
    Client, ClusterFrame, Entity, Group, Health, Lesson, Node, Note, ReplicaCounts, Tone, Transfer,
};

use super::layout::{Layout, Pin};
use crate::paint::subject::endpoint;

/// Folding goes on until every log that is drawn has room for this many records.
const RECORDS_MIN: i64 = 6;

/// What has to stay.
struct Focus<'a> {
    lesson: &'a Lesson,
    pins: &'a [Pin],
}

impl Focus<'_> {
    fn has_log(&self, partition: PartitionId) -> bool {
        self.lesson.is_about(Entity::Partition(partition), &partition.to_string())
    }

    /// It is named, it has a badge, or something is wrong with it.
    fn has_machine(&self, node: &Node) -> bool {
        self.lesson.is_about(node.entity, &node.name)
            || self.pins.iter().any(|pin| pin.host == Some(node.entity))
            || node.session.is_some()
            || node.notes.iter().any(|note| note.tone() != Tone::Quiet)
    }
}

/// The frame with as few folds as a box of this size needs. Only a lesson in a single column is folded.
#[must_use]
pub fn folded(frame: &Arc<ClusterFrame>, pins: &[Pin], size: (f64, f64)) -> Arc<ClusterFrame> {
    let mut folded = Arc::clone(frame);
    let Some(lesson) = &frame.state.lesson else { return folded };
    let folds: [fn(&mut ClusterFrame, &Focus<'_>); 3] = [fold_controllers, leave_out_other_logs, fold_clients];
    for fold in folds {
        let layout = Layout::with_pins(&folded.state, size, false, pins);
        if !layout.is_stacked || shows_logs(&layout, size.1) {
            break;
        }
        fold(Arc::make_mut(&mut folded), &Focus { lesson, pins });
    }
    folded
}

fn shows_logs(layout: &Layout, height: f64) -> bool {
    let mut tiles = layout.cards.iter().flat_map(|card| &card.tiles);
    layout.bounds.height <= height
        && !layout.cards.iter().any(|card| card.is_folded || card.bar.is_some())
        && tiles.all(|tile| tile.window.end - tile.window.start >= RECORDS_MIN)
}

/// The active one stands for a healthy quorum.
fn fold_controllers(frame: &mut ClusterFrame, _: &Focus<'_>) {
    let controllers = &mut frame.state.controllers;
    if controllers.len() > 1
        && controllers.iter().all(|node| node.health == Health::Up)
        && let Some(active) = controllers.iter().find(|node| node.notes.contains(&Note::Active))
    {
        let name = count(controllers.len(), "controller");
        *controllers = vec![Node { name, notes: Vec::new(), ..active.clone() }];
    }
}

fn leave_out_other_logs(frame: &mut ClusterFrame, focus: &Focus<'_>) {
    let state = &mut frame.state;
    if !state.brokers.iter().flat_map(|broker| &broker.replicas).any(|row| focus.has_log(row.partition)) {
        return;
    }
    for broker in &mut state.brokers {
        broker.replicas.retain(|row| focus.has_log(row.partition));
        // Only the total is read while every replica has a row.
        broker.counts = ReplicaCounts { followers: broker.replicas.len(), ..ReplicaCounts::default() };
    }
    let consumers = state.groups.iter_mut().flat_map(|group| &mut group.members);
    for client in state.producers.iter_mut().chain(consumers) {
        client.connections.retain(|(partition, _)| focus.has_log(*partition));
    }
    frame.transfers.retain(|transfer| focus.has_log(transfer.partition));
}

/// The other producers become one machine, and so do the other consumers. A group folds whole or not at all.
fn fold_clients(frame: &mut ClusterFrame, focus: &Focus<'_>) {
    let (state, is_other) = (&mut frame.state, |client: &Client| !focus.has_machine(&client.node));
    let producers = state.producers.extract_if(.., |client| is_other(client) && client.connections.is_empty());
    let producers = merged(producers.collect(), "producer", &mut frame.transfers);
    state.producers.extend(producers);
    let is_kept = |group: &Group| match &group.node {
        Some(node) => focus.has_machine(node) || !group.members.iter().all(is_other),
        None => !group.members.is_empty(),
    };
    let mut consumers = Vec::new();
    for group in &mut state.groups {
        if group.node.is_none() || !is_kept(group) {
            consumers.extend(group.members.extract_if(.., |client| is_other(client)));
        }
    }
    state.groups.retain(is_kept);
    if let Some(all) = merged(consumers, "consumer", &mut frame.transfers) {
        state.groups.push(Group { node: None, lag: all.backlog.clone(), members: vec![all] });
    }
}

/// The first client takes over the others' wires, backlogs and moving records.
fn merged(clients: Vec<Client>, noun: &str, transfers: &mut [Transfer]) -> Option<Client> {
    let name = count(clients.len(), noun);
    let mut clients = clients.into_iter();
    let mut all = clients.next()?;
    let own = endpoint(all.node.entity)?;
    for client in clients {
        all.node.name.clone_from(&name);
        all.node.notes.clear();
        all.backlog.records += client.backlog.records;
        all.connections.extend(client.connections);
        let ends = transfers.iter_mut().flat_map(|transfer| [&mut transfer.from, &mut transfer.to]);
        for end in ends.filter(|end| Entity::from(**end) == client.node.entity) {
            *end = own;
        }
    }
    // A wire goes by its partition.
    all.connections.sort_unstable();
    all.connections.dedup_by_key(|(partition, _)| *partition);
    Some(all)
}
