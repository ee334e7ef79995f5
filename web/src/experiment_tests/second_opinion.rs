//! A plain count of harm from the logs, the clients and the quorum. It shares no code with the summary or the outcome.

use std::collections::BTreeSet;

use kafka_lab_analysis::summary::FindingKind::*;
use kafka_lab_model::ids::{Offset, RecordId};
use kafka_lab_play::outcome::{Change, Effect, Service};
use kafka_lab_sim::command::Link;
use kafka_lab_sim::event::{EventKind, ProducerEvent};
use kafka_lab_sim::world::{MetadataRecord, PartitionView, Process, Replica, Role, World};

use super::programs::is_down;
use super::trial::Trial;
use super::work::Work;

fn views(world: &World) -> impl Iterator<Item = PartitionView<'_>> {
    world.partitions_of_users().into_iter().map(|id| world.partition(id))
}

/// The replica that has led most recently, even if its broker is down.
fn reference(view: PartitionView<'_>) -> Option<&Replica> {
    let replicas = view.state.replicas.values();
    replicas.max_by_key(|it| match &it.role {
        Role::Leader(leading) => (Some(leading.epoch), true, it.log.log_end()),
        _ => (it.log.batches().last().map(|batch| batch.leader_epoch()), false, it.log.log_end()),
    })
}

fn records(replica: &Replica) -> Vec<(Offset, RecordId)> {
    let all =
        replica.log.batches().filter(|it| !it.batch.attributes.is_control()).flat_map(|it| it.offsets_and_names());
    all.filter(|(offset, _)| *offset >= replica.log.log_start).collect()
}

/// Acknowledged, and neither in the log nor cleaned up.
fn lost(world: &World) -> BTreeSet<RecordId> {
    let all =
        views(world).filter_map(|view| Some((&view.state.ledger, reference(view)?))).flat_map(|(ledger, replica)| {
            let held = BTreeSet::from_iter(records(replica).into_iter().map(|(_, id)| id));
            let due = ledger
                .acknowledged
                .iter()
                .filter(|(id, at)| **at >= replica.log.log_start && !ledger.cleaned.contains_key(id));
            due.map(|(id, _)| *id).filter(move |id| !held.contains(id))
        });
    all.collect()
}

fn is_held(world: &World, record: RecordId) -> bool {
    views(world).flat_map(|view| view.state.replicas.values()).flat_map(records).any(|(_, id)| id == record)
}

fn stored_twice(world: &World) -> BTreeSet<RecordId> {
    let mut seen = BTreeSet::new();
    views(world).filter_map(reference).flat_map(records).map(|(_, id)| id).filter(|id| !seen.insert(*id)).collect()
}

/// A handler reads its input again instead of giving up on it.
fn failed(world: &World) -> usize {
    world.producers.values().filter(|it| world.handler_with(it.id).is_none()).map(|it| it.given_up).sum()
}

/// A handler can't once it has exited, or while a partition is offline. So its outputs count as failed unless they have
/// been redone.
fn failed_in_stopped_handlers(world: &World) -> usize {
    let is_offline = !views(world).all(is_served);
    let is_stopped = |id| world.handler_with(id).is_some_and(|it| is_offline || is_down(world, it.into()));
    world.producers.values().filter(|it| is_stopped(it.id)).map(|it| it.given_up).sum()
}

/// The records whose work a service has done again since the action.
pub(super) fn served_again(trial: &Trial) -> usize {
    let twice = |world: &World| {
        let served = world.services().values().flat_map(|service| service.served.values());
        served.filter(|it| it.times > 1).count()
    };
    twice(trial.next.run.end()) - twice(&trial.before)
}

fn is_served(view: PartitionView<'_>) -> bool {
    let known = || view.brokers().map(|it| &it.known.partition);
    let written = view.world.controllers.values().flat_map(|it| it.log.values()).filter(|it| it.partition == view.id);
    let changes = written.filter_map(|it| match &*it.record {
        MetadataRecord::PartitionChange { partition, .. } => Some(partition),
        _ => None,
    });
    let heard = changes.filter(|change| known().any(|it| it.partition_epoch >= change.partition_epoch));
    let newest = known().chain(heard).filter(|it| it.leader.is_some()).map(|it| it.leader_epoch).max();
    view.brokers()
        .any(|it| it.node.process == Process::Up && matches!(&it.role, Role::Leader(own) if Some(own.epoch) >= newest))
}

fn has_majority(world: &World) -> bool {
    let up = Vec::from_iter(world.controllers.values().filter(|it| it.process == Process::Up).map(|it| it.id.into()));
    let works =
        |from, to| [&world.network.cut, &world.network.held].iter().all(|it| !it.contains_key(&Link { from, to }));
    let peers = |own| up.iter().filter(|other| works(own, **other) && works(**other, own)).count();
    world.controllers.is_empty() || up.iter().any(|own| 2 * peers(*own) > world.controllers.len())
}

/// The records that a handler has gone past, or that were deleted before it had fetched them.
fn passed_by_handlers(world: &World, work: &Work) -> usize {
    let pairs = views(world).flat_map(|view| std::iter::repeat(view).zip(world.consumers.values()));
    let passed = pairs.filter(|(view, consumer)| consumer.topic() == view.id.topic).flat_map(|(view, consumer)| {
        let (group, place) = (consumer.group(), view.place(consumer.id));
        let handled = work.handled.iter().filter(|it| (it.0, it.1) == (group, view.id)).map(|it| it.2);
        let end = handled
            .chain(view.state.committed.get(&group).copied())
            .chain(reference(view).map(|it| it.log.log_start))
            .max();
        let is_buffered = move |id| place.is_some_and(|it| it.buffer.iter().any(|it| it.names.contains(&id)));
        let all = view.state.ledger.acknowledged.iter().map(move |(id, at)| (group, view.id, *at, *id));
        all.filter(move |it| Some(it.2) < end && !is_buffered(it.3) && !work.jumped.contains(&(it.0, it.1, it.2)))
    });
    let lost = lost(world);
    BTreeSet::from_iter(
        passed.filter(|it| !work.handled.contains(it) && !work.is_in_progress(*it) && !lost.contains(&it.3)),
    )
    .len()
}

/// Records handled twice and records skipped: how many there must be, and how many there can be.
fn reading(trial: &Trial) -> [(usize, usize); 2] {
    let (run, after) = (&trial.next.run, trial.next.run.end());
    let (earlier, work) =
        (Work::until(run, trial.experiment.forked_at, &trial.before), Work::until(run, run.len(), after));
    // A service knows what it has done, whether or not a handler heard of it.
    let has_service = !after.services().is_empty();
    let repeats = if has_service { served_again(trial) } else { work.repeated.len() - earlier.repeated.len() };
    if after.consumers.values().all(|it| it.handler().is_some()) {
        let skips = passed_by_handlers(after, &work).saturating_sub(passed_by_handlers(&trial.before, &earlier));
        return [(repeats, repeats), (skips, skips)];
    }
    // A scripted transaction can undo work, and no event says whose.
    let is_simple = !run
        .events()
        .iter()
        .any(|event| matches!(event.kind, EventKind::Producer(_, ProducerEvent::ProducerTurned { .. })));
    let (mut deleted_unread, mut passed) = (BTreeSet::new(), 0);
    for (view, consumer) in views(after).flat_map(|view| std::iter::repeat(view).zip(view.consumers())) {
        let (old, start) =
            (trial.before.partition(view.id), reference(view).map_or(Offset::ZERO, |it| it.log.log_start));
        let from = old.place(consumer.id).filter(|it| it.assigned).map(|it| it.position);
        for (id, offset) in view.state.ledger.acknowledged.iter() {
            let entry = (consumer.node.group(), view.id, *offset, *id);
            let (is_unread, is_buffered) =
                (!work.polled.contains_key(&entry), consumer.place.buffer.iter().any(|it| it.names.contains(id)));
            let was_there = reference(old).is_some_and(|it| it.log.log_start <= *offset)
                && from.is_some_and(|from| from <= *offset);
            deleted_unread.extend(
                (is_unread
                    && !is_buffered
                    && was_there
                    && *offset < start
                    && !view.state.ledger.cleaned.contains_key(id))
                .then_some(entry),
            );
            let is_passed = *offset < start.max(consumer.place.position) || view.state.ledger.cleaned.contains_key(id);
            passed += usize::from(is_passed && !work.handled.contains(&entry) || !is_simple);
        }
    }
    let polled_again = work.polled.values().filter(|times| **times > 1).count();
    [if is_simple { (repeats, repeats) } else { (0, polled_again) }, (deleted_unread.len(), passed)]
}

/// Where the outcome has missed a harm, or has invented one.
pub(super) fn disagreements(trial: &Trial) -> Vec<String> {
    let (before, after, outcome) = (&trial.before, trial.next.run.end(), &trial.outcome);
    let new = |of: fn(&World) -> BTreeSet<RecordId>| of(after).len().saturating_sub(of(before).len());
    let exactly = |count| (count, count);
    let failures = failed(after) - failed(before);
    let mut counts = vec![
        // Which records count as lost is only decided while somebody leads.
        (
            vec![Lost],
            if [before, after].into_iter().flat_map(views).all(is_served) {
                exactly(new(lost))
            } else {
                (0, lost(after).len())
            },
        ),
        (vec![Duplicated], exactly(new(stored_twice))),
        (vec![Failed, FailedButStored], (failures, failures + failed_in_stopped_handlers(after))),
    ];
    // A share group has no positions to go by.
    if after.consumers.keys().all(|id| after.share_consumer(*id).is_none()) {
        counts.extend([vec![Reprocessed], vec![Skipped]].into_iter().zip(reading(trial)));
    }
    let wrong = counts.into_iter().filter(|(kinds, (least, most))| !(*least..=*most).contains(&outcome.records(kinds)));
    let mut problems = Vec::from_iter(
        wrong.map(|(kinds, range)| format!("{kinds:?}: {} is outside {range:?}", outcome.records(&kinds))),
    );
    let erased =
        outcome.changes.iter().map(|it| if let Change::Effect(Effect::Erased { records }) = it { *records } else { 0 });
    let (told, gone) = (
        erased.sum::<usize>(),
        lost(after)
            .into_iter()
            .filter(|id| is_held(before, *id) && !is_held(after, *id) && !lost(before).contains(id))
            .count(),
    );
    if !(told..=told + outcome.records(&[Lost])).contains(&gone) {
        problems.push(format!("erased: {told} of {gone} are reported"));
    }
    for view in views(after) {
        let is_reported =
            outcome.outages().any(|it| it.service == Service::Partition && it.partitions.contains(&view.id));
        problems.extend(
            (is_reported == is_served(view)).then(|| format!("offline: {} is reported as {is_reported}", view.id)),
        );
        for queue in
            view.producers().filter(|it| it.incomplete_since().is_some_and(|since| since.plus_ms(1_000) <= after.tick))
        {
            let is_told = outcome
                .changes
                .iter()
                .any(|it| matches!(it, Change::Waiting { producer, .. } if *producer == queue.node.id));
            problems.extend((!is_told).then(|| format!("waiting: {} isn't reported", queue.node.id)));
        }
    }
    if outcome.outages().any(|it| it.service == Service::Electing) == has_majority(after) {
        problems.push("quorum: the two disagree".to_owned());
    }
    problems
}
