//! Off the story, a picture still agrees with the world.

use kafka_lab_model::ids::{Endpoint, Offset};
use kafka_lab_picture::close_up::{Content, Quorum};
use kafka_lab_picture::fold::FoldedRun;
use kafka_lab_picture::frame::{CellState, Frame, TapeId, Term};
use kafka_lab_picture::ideas::illustrate;
use kafka_lab_sim::event::{EventKind, ReplicaEvent};
use kafka_lab_sim::world::{Process, World};
use web_drawing::pictures::close_up::assert_legible;
use web_drawing::pictures::stage::layers;
use web_drawing::pictures::stage::layout::{Layout, View};
use web_playback::player::Moment;
use web_playback::player::reel::{Direction, Source};

use super::close_ups;
use super::trial::Stop;

pub(super) fn frame(stop: &Stop) -> Frame {
    frame_at(stop, stop.run.len())
}

pub(super) fn frame_at(Stop { run, picture, terms, .. }: &Stop, moment: usize) -> Frame {
    let unfolded = picture.partition_in(run.end());
    let direction = Direction { picture, unfolded, terms: *terms, asking: false, illustrate: Some(illustrate) };
    Source::new(run).lesson_frame(Moment(moment), direction)
}

pub(super) fn assert_drawable(stop: &Stop, folded: &mut FoldedRun) {
    match stop.picture.close_up(folded, stop.run.len(), None) {
        // With a fourth zone, the picture scrolls on a phone.
        Some(close_up) if matches!(close_up.content, Content::Zones(_)) => assert_ne!(close_up.describe(), ""),
        Some(close_up) => assert_legible(&close_up),
        None => {
            let frame = frame(stop);
            assert_ne!(layers::draw(layers::STANDARD, &frame, &Layout::of(&frame, &View::of_width(390.0))), []);
        }
    }
}

pub(super) fn disagreements(stop: &Stop, folded: &mut FoldedRun) -> Vec<String> {
    let world = stop.run.end();
    let has = |partition, offset, key: &str| {
        let batches = world
            .partition(partition)
            .state
            .replicas
            .values()
            .flat_map(|it| it.log.batches_from(Offset(offset)).take(1));
        batches
            .flat_map(|it| &it.batch.records)
            .any(|it| it.offset.0 == offset && it.key.as_deref().unwrap_or_default() == key.as_bytes())
    };
    let acknowledged: usize = world
        .partitions_of_users()
        .iter()
        .map(|id| world.partition(*id).state.ledger.acknowledged.iter().count())
        .sum();
    if folded.summary().counts.acknowledged != acknowledged {
        return vec![format!("score: {acknowledged} records were acknowledged")];
    }
    let Some(close_up) = stop.picture.close_up(folded, stop.run.len(), None) else { return on_stage(stop) };
    let (view, run) = (world.partition(close_up.partition), &stop.run);
    let agrees = match &close_up.content {
        Content::Quorum(quorum) => {
            commits_agree(quorum, world)
                && quorum.observers.iter().flat_map(|it| &it.orders).all(|(at, key)| has(close_up.partition, *at, key))
        }
        Content::Rebalance(group) => group.lanes.iter().all(|lane| {
            let is_reader = |id| world.partition(lane.partition).place(id).is_some_and(|it| it.assigned);
            lane.records.iter().all(|(at, key)| has(lane.partition, *at, key))
                && lane.claimants.iter().copied().all(is_reader)
        }),
        Content::Fences(fences) => [&fences.input, &fences.output]
            .iter()
            .all(|log| log.entries.iter().all(|it| log.partition.is_some_and(|id| has(id, it.offset, &it.key)))),
        Content::Queue(queue) => {
            queue.jobs.iter().all(|it| has(close_up.partition, it.offset, it.key.as_deref().unwrap_or_default()))
        }
        Content::Work(work) => {
            let logs = [&work.input].into_iter().chain(&work.dead_letters).chain(&work.retries);
            let mut charges = work.service.iter().flat_map(|service| &service.charges);
            let times = |origin| world.services().values().find_map(|it| it.served.get(origin)).map(|it| it.times);
            logs.flat_map(|log| &log.orders).all(|it| has(it.partition, it.offset, &it.key))
                && charges.all(|charge| times(&charge.order.origin) >= Some(charge.number))
        }
        Content::Tiers(it) => return Vec::from_iter(close_ups::tiers(it, view).err()),
        Content::Zones(it) => return Vec::from_iter(close_ups::zones(it, view).err()),
        Content::Batches(it) => return Vec::from_iter(close_ups::batches(it, view, run).err()),
        Content::Route(it) => return Vec::from_iter(close_ups::route(it, view, run).err()),
        Content::Cache(it) => return Vec::from_iter(close_ups::cache(it, view, run).err()),
        Content::Counts(it) => return Vec::from_iter(close_ups::counts(it, view, run).err()),
    };
    Vec::from_iter((!agrees).then(|| format!("close-up: {}", close_up.describe())))
}

/// A record is only drawn as committed if a majority has that very record.
fn commits_agree(quorum: &Quorum, world: &World) -> bool {
    quorum.voters.iter().zip(world.controllers.values()).all(|(voter, own)| {
        voter.records.iter().map(|it| Offset(it.0)).filter(|at| at.0 < voter.committed).all(|at| {
            2 * world.controllers.values().filter(|other| other.log.get(&at) == own.log.get(&at)).count()
                > quorum.voters.len()
        })
    })
}

fn on_stage(stop: &Stop) -> Vec<String> {
    let (world, frame, mut problems) = (stop.run.end(), frame(stop), Vec::new());
    let shown = stop.picture.partition_in(world).or(world.partitions_of_users().first().copied()).unwrap();
    for tape in &frame.tapes {
        let Some((view, broker)) = tape.id.locate(world.partition(shown)) else { continue };
        let (Some(replica), TapeId::Broker(_) | TapeId::Partition(_)) = (view.broker(broker), &tape.id) else {
            continue;
        };
        let marks = stop.run.events().iter().filter_map(|event| match event.kind {
            EventKind::Replica(ReplicaEvent::HighWatermarkAdvanced { to, .. })
                if event.partition.is_none_or(|id| id == view.id) =>
            {
                Some(to)
            }
            _ => None,
        });
        let highest = if replica.node.process == Process::Up {
            replica.high_watermark
        } else {
            marks.fold(replica.high_watermark, Ord::max)
        };
        for cell in tape
            .cells
            .iter()
            .filter(|it| it.record.is_some() && it.state != CellState::Lost && it.offset >= replica.log.log_start)
        {
            let stored = replica.log.batches_from(cell.offset).next().and_then(|batch| batch.name_at(cell.offset));
            problems.extend((stored != cell.record).then(|| format!("record: {cell:?} isn't on broker {broker}")));
            let is_wrong = match cell.state {
                CellState::Committed => tape.terms.contains(Term::Committed) && cell.offset >= highest,
                _ => cell.offset < replica.high_watermark,
            };
            problems.extend(is_wrong.then(|| format!("committed: {cell:?} on broker {broker}")));
        }
        problems.extend((tape.log_end != replica.log.log_end()).then(|| format!("log end: broker {broker}")));
    }
    let gone = frame.messages.iter().filter(|it| !world.network.on_the_way.contains_key(&it.id));
    problems.extend(gone.map(|it| format!("message: {} isn't on its way", it.id)));
    let is_down = |node: Endpoint| world.process(node) != Process::Up;
    let stale = frame.picture.verdicts.iter().filter(|it| it.from.is_some_and(|from| is_down(from) || is_down(it.to)));
    problems.extend(stale.map(|it| format!("arrow: {}", it.headline)));
    problems
}
