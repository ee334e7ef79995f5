//! Faults at random moments, and what is left after them.

use super::Rng;
use crate::application::DatabaseName;
use crate::command::{Command, Link};
use crate::ids::{BrokerId, MessageKind, Offset, PartitionId, TopicName};
use crate::topology::miniature::Miniature;
use crate::topology::{Mark, NodeId};
use crate::world::Process;

pub(super) fn inject_fault(run: &mut Miniature, rng: &mut Rng) {
    let of_workers = run.trace.cast.consumers.iter().filter(|(_, node)| node.worker().is_some());
    let at = rng.pick(&of_workers.map(|(id, _)| *id).collect::<Vec<_>>()).into();
    let (producer, node) = rng.pick(&run.trace.cast.producers.clone().into_iter().collect::<Vec<_>>());
    let link = Link { from: producer.into(), to: BrokerId(rng.pick(&[1, 2, 3])).into() };
    // A broker accepts any sequence number from a new producer, so no design protects the first batch.
    let is_known = |it: crate::world::PartitionView<'_>| {
        it.state.ledger.acknowledged.iter().any(|(record, _)| record.producer == producer)
    };
    let source = if node == NodeId::Gateway { NodeId::SOURCE } else { node };
    let topic = run.topology.entry(source).filter(|_| node.worker().is_none()).and_then(|it| run.topic(it.to));
    let mut partitions = run.world.partition_views().filter(|it| Some(it.id.topic) == topic);
    let is_established = run.topology.saves_in().is_none() && topic.is_some() && partitions.all(is_known);
    drop(partitions);
    let may_lose_request = is_established || !run.world.producers[&producer].settings.idempotence;
    match rng.below(8) {
        0..3 => {
            run.execute(Command::Crash { at, keep: None });
            run.execute(Command::Start { at });
        }
        3 => run.execute(Command::Freeze { at }),
        4 => run.execute(Command::DropNext { kind: MessageKind::ProduceResponse, link: link.back() }),
        5 if may_lose_request => run.execute(Command::DropNext { kind: MessageKind::Produce, link }),
        6 if node.worker().is_none() && run.topology.saves_in().is_some() => {
            run.execute(Command::Crash { at: producer.into(), keep: None });
            run.restart_producer(producer);
        }
        _ => run.execute(Command::Disconnect { link }),
    }
}

/// Thaws and restarts every process.
pub(super) fn recover(run: &mut Miniature) {
    // With the consumer protocol, a static member that restarts too soon is rejected, and exits.
    let rejected = run
        .world
        .consumers
        .values()
        .filter(|it| it.membership.as_ref().is_some_and(|it| it.member.fatal_error().is_some()));
    for at in rejected.map(|it| it.id.into()).collect::<Vec<_>>() {
        run.execute(Command::Crash { at, keep: None });
    }
    let consumers = run.world.consumers.keys().map(|id| (*id).into());
    for at in consumers.chain((1..=3).map(|id| BrokerId(id).into())).collect::<Vec<_>>() {
        match run.world.process(at) {
            Process::Up => {}
            Process::Frozen => run.execute(Command::Thaw { at }),
            Process::Down { .. } => run.execute(Command::Start { at }),
        }
    }
}

pub(super) fn cut_power(run: &mut Miniature, rng: &mut Rng) {
    let command = Command::Crash { at: BrokerId(rng.pick(&[1, 2, 3])).into(), keep: Some(Offset::ZERO) };
    run.execute(command.on(PartitionId { topic: TopicName::OFFSETS, index: 0 }));
    assert!(run.world.brokers.values().any(|it| it.process != Process::Up));
}

/// How often a source's producer has been started. Two producers' records have no order between them.
pub(super) fn starts(run: &Miniature, source: NodeId) -> usize {
    // With an outbox, the source sends nothing itself.
    let sender = run.producer(source).filter(|_| !run.topology.has_relay);
    let is_start = |it: &Command| matches!(it, Command::Producer { id, .. } if Some(*id) == sender);
    run.script().commands().filter(|it| is_start(it)).count()
}

/// The records in a box. A database's are read from the engine, not from the trace that the trials use.
pub(super) fn numbers(run: &Miniature, node: NodeId) -> Vec<usize> {
    let name = DatabaseName::read(run.topology.identifier(node)).filter(|_| matches!(node, NodeId::Destination(_)));
    match name.and_then(|name| run.world.databases().get(&name)) {
        Some(database) => {
            database.rows.iter().filter_map(|row| row.value.as_ref()?[1..].split(',').next()?.parse().ok()).collect()
        }
        None => {
            let chips = run.lanes(node).into_iter().flat_map(|lane| lane.records);
            chips.filter(|it| it.mark != Mark::Aborted).map(|it| it.number as usize).collect()
        }
    }
}

/// Whether the leaders have every acknowledged record.
pub(super) fn is_durable(run: &Miniature) -> bool {
    run.world.partition_views().filter(|it| !it.id.topic.is_internal()).all(|partition| {
        let log: Vec<_> = partition
            .leader()
            .iter()
            .flat_map(|(it, _)| it.replica.log.batches())
            .flat_map(|it| it.names.clone())
            .collect();
        partition.state.ledger.acknowledged.iter().all(|(record, _)| log.contains(record))
    })
}
