//! The run behind a broken promise, paced for watching on the drawing. It ends on the harm.

use std::sync::Arc;

use super::Finding;
use super::finding::Counterexample;
use crate::design::units::{percent, time};
use crate::design::{Check, Verdict};
use crate::ids::{ConsumerIndex, ProducerIndex, TopicName};
use crate::scenario::Scenario;
use crate::timeline::Walk;
use crate::topology::miniature::{Beat, Cast, INTERVAL_MS, Miniature, OVERLOAD_MIN, SHOW, Subject, Trace};
use crate::topology::{BrokerFlow, Chip, Flow, Mark, NodeId, System, Transfer};

const RECORD_MS: u32 = 1_100;
/// Anything but a moving record has to be read.
const FAULT_MS: u32 = 1_900;
const LANES_MAX: usize = 3;
const OVERLOAD_RECORDS: usize = 24;

#[derive(Clone, Debug)]
pub struct Replay {
    scenario: Scenario,
    /// The last one shows the harm, and takes no time.
    keyframes: Vec<Keyframe>,
    scale: String,
}

#[derive(Clone, Debug)]
struct Keyframe {
    /// After its records have moved.
    flow: Flow,
    moves: Vec<(NodeId, NodeId, Chip)>,
    duration_ms: u32,
}

impl Replay {
    /// `None` if the finding has no run.
    #[must_use]
    pub fn new(system: &Arc<System>, finding: &Finding) -> Option<Replay> {
        let mut callout = finding.harm.clone();
        let (mut replay, caption) = match finding.run.as_ref()? {
            Counterexample::Trial { trial, harm, number } => {
                callout = harm.describe(&format!("#{number}"));
                let run = trial.play(system)?;
                let is_about_order = run.trace.cast.ordered_by.is_some();
                let extra = if is_about_order { Subject::Records } else { Subject::Commits };
                let scale = "Scaled down: one route, on one broker, with a few records.";
                let (mut replay, trace) =
                    Replay::record(run.scenario(), run.trace.cast, &[Subject::Records, extra], scale)?;
                replay.show_missing(&trace, finding.at);
                let rows =
                    replay.keyframes.last_mut()?.flow.node_mut(finding.at)?.lanes.iter().flat_map(|it| &it.records);
                let rows: Vec<_> =
                    rows.filter(|it| it.mark != Mark::Missing).map(|it| format!("#{}", it.number)).collect();
                let sent: Vec<_> = (1..=trace.sent.len()).map(|number| format!("#{number}")).collect();
                let end = system.name(finding.at);
                (replay, format!("The source had {}, but {end} ends up with {}.", sent.join(", "), rows.join(", ")))
            }
            Counterexample::Overload(worker) => (
                Replay::overload(system, *worker)?,
                "The backlog keeps growing for as long as the peak lasts.".to_owned(),
            ),
            Counterexample::Hop { topic, reader, check } => {
                let lost = "The writer counts #1 as delivered, but the partition no longer has it.";
                (
                    Replay::of_hop(system, finding, *topic, *reader, check)?,
                    finding.verdict.steps.last().map_or(lost, String::as_str).to_owned(),
                )
            }
        };
        let last = replay.keyframes.last_mut()?;
        (last.flow.caption, last.flow.harm) = (caption, Some((finding.at, callout)));
        (last.moves, last.duration_ms) = (Vec::new(), 0);
        Some(replay)
    }

    /// A keyframe for each fault and each beat about these subjects, and one for the end.
    fn record(scenario: Scenario, cast: Cast, subjects: &[Subject], scale: &str) -> Option<(Replay, Trace)> {
        let (run, mut trace, mut keyframes) = (Arc::new(scenario.play()), Trace::new(cast), Vec::<Keyframe>::new());
        let (start, mut walk) = (run.moment_of_mark(SHOW)?, Walk::along(Arc::clone(&run)));
        let began = walk.to(start).tick;
        let mut flow_at = |trace: &Trace, moment| {
            let world = walk.to(moment);
            let mut flow = Flow { clock: Some(time(world.tick.0.abs_diff(began.0))), ..trace.flow(world) };
            let reader = trace.cast.consumers.values().next().filter(|_| subjects.contains(&Subject::Assignments));
            if let Some(node) = reader.and_then(|it| flow.node_mut(*it)) {
                let all = world.partitions_of_users();
                let unread = all.iter().filter(|it| trace.owned.iter().all(|(owned, _)| owned != *it)).count();
                node.note = (unread > 0).then(|| format!("{unread} of {} unread", all.len()));
            }
            flow
        };
        for (moment, event) in (1..).zip(run.events()) {
            let is_shown =
                |beat: &Beat| moment > start && (beat.subject == Subject::Faults || subjects.contains(&beat.subject));
            let Some(Beat { subject, caption, moves }) = trace.push(event).filter(is_shown) else { continue };
            keyframes.pop_if(|last| last.flow.caption == caption && moves.is_empty());
            let duration_ms =
                if subject == Subject::Records && trace.cast.ordered_by.is_none() { RECORD_MS } else { FAULT_MS };
            keyframes.push(Keyframe { flow: Flow { caption, ..flow_at(&trace, moment) }, moves, duration_ms });
        }
        keyframes.push(Keyframe { flow: flow_at(&trace, run.len()), moves: Vec::new(), duration_ms: 0 });
        // Of a large topic, only the partitions that get a record are shown.
        for end in keyframes.last()?.flow.nodes.clone().into_iter().filter(|it| it.lanes.len() > LANES_MAX) {
            for node in keyframes.iter_mut().filter_map(|it| it.flow.node_mut(end.node)) {
                node.lanes.retain(|lane| end.lanes.iter().any(|it| it.label == lane.label && it.total > 0));
            }
        }
        Some((Replay { scenario, keyframes, scale: scale.to_owned() }, trace))
    }

    /// At the end, adds a ghost for each record that this box lacks.
    fn show_missing(&mut self, trace: &Trace, node: NodeId) {
        let Some(lane) = self.keyframes.last_mut().and_then(|it| it.flow.node_mut(node)?.lanes.first_mut()) else {
            return;
        };
        for (_, chip) in &trace.sent {
            if lane.records.iter().all(|it| it.number != chip.number) {
                lane.records.insert(
                    lane.records.partition_point(|it| it.number < chip.number),
                    Chip { mark: Mark::Missing, ..chip.clone() },
                );
                lane.total += 1;
            }
        }
    }

    fn overload(system: &System, worker: usize) -> Option<Replay> {
        let mut options = system.pace(|_| INTERVAL_MS.into());
        options.work_ms.retain(|other, _| *other == worker);
        let (name, work) = (system.name(NodeId::Worker(worker)), time((*options.work_ms.get(&worker)?).into()));
        let caption =
            format!("In slow motion: a record arrives every {INTERVAL_MS} ms, and each takes {work} in {name}.");
        let (mut run, mut keyframes) = (system.small_model(options), Vec::new());
        run.wait(Miniature::JOIN_MS);
        for _ in 0..OVERLOAD_RECORDS {
            run.send(&run.next_record());
            run.wait(INTERVAL_MS);
            let moves = run.beats.drain(..).flat_map(|beat| beat.moves).collect();
            let clock = Some(time(run.trace.sent.len() as u64 * u64::from(INTERVAL_MS)));
            let flow = Flow { caption: caption.clone(), clock, ..run.trace.flow(&run.world) };
            keyframes.push(Keyframe { flow, moves, duration_ms: INTERVAL_MS / 2 });
        }
        let least = percent(OVERLOAD_MIN);
        let scale =
            format!("Scaled down: one consumer stands for the busiest one, at a load between {least} and 400%.");
        Some(Replay { scenario: run.scenario(), keyframes, scale })
    }

    fn of_hop(
        system: &System,
        finding: &Finding,
        topic: usize,
        reader: Option<usize>,
        check: &Check,
    ) -> Option<Replay> {
        let (Verdict { script, down, .. }, hop, node) = (&finding.verdict, system.hop(topic)?, NodeId::Topic(topic));
        let (mut cast, writer) = (Cast::new(&system.topology, &system.context), system.topology.input(node)?);
        cast.topics.insert(TopicName::FIRST, node);
        cast.producers.extend((1..10).map(|id| (ProducerIndex(id), writer)));
        cast.consumers.extend((1..10).filter_map(|id| Some((ConsumerIndex(id), NodeId::Worker(reader?)))));
        let scenario = Scenario::parse(script.as_ref()?).scenario;
        let subjects: &[Subject] = match check {
            Check::Durable { .. } | Check::Available { .. } | Check::Latency { .. } => {
                let most = if matches!(check, Check::Durable { .. }) { 3 } else { crate::command::BROKERS_MOST };
                cast.brokers = hop.placement.hit_hardest(down)?.iter().copied().take(most).collect();
                &[Subject::Records, Subject::Acknowledgements]
            }
            Check::Deploys { .. } => &[Subject::Assignments],
            _ => &[Subject::Records],
        };
        let scale = format!("Scaled down: a small part of {}, with a few example records.", system.name(node));
        let (mut replay, trace) = Replay::record(scenario, cast, subjects, &scale)?;
        match check {
            Check::Deploys { .. } => {
                // It stops where the most partitions are unread. There are fewer than ten, so the notes sort.
                let unread = |it: &Keyframe| it.flow.nodes.iter().find_map(|node| node.note.clone());
                let worst = replay.keyframes.iter().enumerate().rev().max_by_key(|(_, it)| unread(it))?.0;
                replay.keyframes.truncate(worst + 1);
                replay.keyframes.push(replay.keyframes[worst].clone());
                // Its records only keep the consumers busy.
                replay.keyframes.iter_mut().flat_map(|it| &mut it.flow.nodes).for_each(|node| node.lanes.clear());
            }
            _ => replay.show_missing(&trace, finding.at),
        }
        if matches!(check, Check::Durable { .. }) {
            // The search orders its steps, but doesn't time them.
            replay.keyframes.iter_mut().for_each(|it| it.flow.clock = None);
        }
        // The rest of the zone goes down with the partition's brokers.
        for Keyframe { flow, .. } in
            replay.keyframes.iter_mut().filter(|it| it.flow.brokers.iter().any(|it| it.is_down))
        {
            let others = down.iter().filter(|broker| !trace.cast.brokers.contains(broker));
            flow.brokers.extend(others.map(|&broker| BrokerFlow {
                broker,
                is_down: true,
                note: Some("down".into()),
                records: Vec::new(),
            }));
        }
        Some(replay)
    }

    #[must_use]
    pub fn duration_ms(&self) -> u32 {
        self.keyframes.iter().map(|keyframe| keyframe.duration_ms).sum()
    }

    /// A time in each step at which its records have come to rest.
    #[must_use]
    pub fn stops(&self) -> Vec<u32> {
        self.timed().map(|(start, keyframe)| start + keyframe.duration_ms.saturating_sub(1)).collect()
    }

    fn timed(&self) -> impl Iterator<Item = (u32, &Keyframe)> {
        self.keyframes.iter().scan(0, |next, it| Some((std::mem::replace(next, *next + it.duration_ms), it)))
    }

    #[must_use]
    pub fn frame(&self, ms: u32) -> Flow {
        let Some((start, keyframe)) = self.timed().take_while(|(start, _)| *start <= ms).last() else {
            return Flow::default();
        };
        // Records move for the first two thirds of a step.
        let (mut flow, progress) =
            (keyframe.flow.clone(), (ms - start).saturating_mul(1_500) / keyframe.duration_ms.max(1));
        for (from, to, chip) in keyframe.moves.iter().filter(|_| progress < 1_000).cloned() {
            flow.withhold(to, chip.number);
            flow.transfers.push(Transfer { from, to, chip, progress });
        }
        flow.trimmed()
    }

    #[must_use]
    pub fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    /// How the run is smaller than the design.
    #[must_use]
    pub fn scale(&self) -> String {
        self.scale.clone()
    }
}
