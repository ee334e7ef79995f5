//! A judged run as pictures over playback time. Nothing here depends on the browser.

use std::collections::BTreeSet;
use std::sync::Arc;

use kafka_lab_analysis::mentions::Mentions;
use kafka_lab_analysis::summary::Counts;
use kafka_lab_content::shop::{CaptionedScript, Shop};
use kafka_lab_model::ids::{Endpoint, PartitionId};
use kafka_lab_model::seam::Part;
use kafka_lab_parts::attack::ensemble::Judgement;
use kafka_lab_picture::cluster::{ClusterFrame, ClusterState, Entity, Lesson, Note};
use kafka_lab_picture::frame::Terms;
use kafka_lab_sim::event::{EventKind, ProducerEvent};
use kafka_lab_sim::timeline::Run;
use kafka_lab_sim::world::{Decision, World};

use crate::lineup::Lineup;
use crate::words;
use web_drawing::kit::badge::{Badge, Kind};
use web_drawing::pictures::cluster::Pin;
use web_platform::course::SceneId;
use web_playback::synced::SyncedRuns;

/// How long a badge stays lit after a call.
const LIT_MS: i64 = 450;
/// Playback speeds up or slows down, so that each caption stays for between these times.
const CAPTION_MS: (i64, i64) = (4_500, 7_500);
/// A larger table isn't drawn.
const ROWS_MAX: usize = 4;

/// How much of the shop the course has introduced.
#[derive(Clone, Copy, Debug)]
pub struct Scope {
    pub scene: SceneId,
    pub terms: Terms,
}

impl Scope {
    pub fn includes(self, part: Part) -> bool {
        SceneId::from_slug(part.scene()) <= Some(self.scene)
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Picture {
    pub frame: Arc<ClusterFrame>,
    pub pins: Vec<Pin>,
    pub counts: Counts,
}

pub struct Replay {
    pub judgement: Judgement,
    pub lineup: Lineup,
    /// At the harm, if there is one.
    pub end_ms: i64,
    pub trouble_ms: Option<i64>,
    arrival_ms: i64,
    scope: Scope,
    captions: Vec<(i64, String)>,
    calls: Vec<(i64, Arc<Decision>)>,
    /// Each producer with each partition that it writes to in the run.
    writes: BTreeSet<(Endpoint, PartitionId)>,
    /// The call that is to blame.
    mistake: Option<Arc<Decision>>,
}

impl Replay {
    pub fn new(script: &CaptionedScript, judgement: Judgement, lineup: Lineup, scope: Scope) -> (Self, SyncedRuns) {
        let marks: Vec<_> = script.captions().map(|(mark, _)| mark).collect();
        let runs = SyncedRuns::of_runs(vec![Arc::clone(&judgement.run)], CaptionedScript::START, &marks);
        let mistake = judgement.decision();
        let end_ms = judgement.harm.as_ref().map_or(runs.duration_ms(), |harm| {
            let last_event = harm.moment.saturating_sub(1).max(mistake.as_ref().map_or(0, |call| call.moment));
            runs.time_after(last_event).unwrap_or(0) + 1
        });
        let time_of = |mark| runs.time_of_mark(mark).filter(|ms| *ms < end_ms);
        let captions = script.captions().filter_map(|(mark, text)| Some((time_of(mark)?, text.to_owned()))).collect();
        let calls = judgement.run.end().decisions().into_iter();
        let calls = calls.map(|call| (runs.time_after(call.moment).unwrap_or(-LIT_MS), call)).collect();
        let (trouble_ms, arrival_ms) = (time_of(Shop::TROUBLE).map(|ms| ms - 1), time_of(Shop::ARRIVAL).unwrap_or(0));
        let writes = writes(&judgement.run);
        let replay =
            Replay { judgement, lineup, end_ms, trouble_ms, arrival_ms, scope, captions, calls, writes, mistake };
        (replay, runs)
    }

    /// Playback time per real time.
    pub fn speed_at(&self, ms: i64) -> f64 {
        let starts = || self.captions.iter().map(|(at, _)| *at);
        let length = starts().find(|at| *at > ms).unwrap_or(self.end_ms) - starts().rfind(|at| *at <= ms).unwrap_or(0);
        (length as f64 / length.clamp(CAPTION_MS.0, CAPTION_MS.1) as f64).max(0.25)
    }

    /// The part's latest call or, once the harm is shown, the one that is to blame.
    pub fn call_at(&self, part: Part, ms: i64) -> Option<&Arc<Decision>> {
        let mistake = self.mistake.as_ref().filter(|call| ms >= self.end_ms && call.question.part() == part);
        mistake.or_else(|| self.calls_of(part).rfind(|(at, _)| *at <= ms).map(|(_, call)| call))
    }

    pub fn picture(&self, runs: &mut SyncedRuns, ms: i64) -> Picture {
        let snapshot = runs.snapshot(0, ms);
        let mut frame = Arc::unwrap_or_clone(snapshot.frame);
        let subjects = frame.state.lesson.take().map(|lesson| lesson.subjects).unwrap_or_default();
        frame.adapt_to(Lesson::new(self.scope.terms, subjects));
        frame.state.controllers.retain(|_| self.has_arrived(Part::ChooseLeader, ms));
        if let [only] = frame.state.controllers.as_mut_slice() {
            words::CONTROLLER.clone_into(&mut only.name);
        }
        frame.caption = match self.judgement.harm.as_ref().filter(|_| ms >= self.end_ms) {
            Some(harm) => harm.text.replace('`', ""),
            None => self.captions.iter().rfind(|(at, _)| *at <= ms).map(|(_, text)| text.clone()).unwrap_or_default(),
        };
        let mentions = self.mentions(&frame);
        if let Some(lesson) = &mut frame.state.lesson {
            lesson.mentions = mentions;
        }
        // A record that stopped halfway would seem not to have arrived.
        frame.transfers.retain(|_| ms < self.end_ms && Some(ms) != self.trouble_ms);
        let parts = Part::ALL.into_iter().filter(|part| self.has_arrived(*part, ms));
        let mut pins: Vec<_> = parts.filter_map(|part| self.pin(part, &frame.state, ms)).collect();
        let (world, _) = runs.logs(0);
        pins.extend(table_rows(&world, self.judgement.run.end()));
        // A producer keeps its wires between two orders.
        for producer in frame.state.producers.iter_mut().filter(|it| it.queues.is_empty()) {
            let own = self.writes.iter().filter(|(client, _)| producer.node.entity == Entity::from(*client));
            let wires = own.filter_map(|(client, id)| Some((*id, world.leader_known_to(*client, *id)?)));
            producer.connections = wires.collect();
        }
        Picture { frame: Arc::new(frame), pins, counts: snapshot.counts }
    }

    /// A phone only has room for the badges that the scene adds.
    pub fn for_phone(&self, mut picture: Picture) -> Picture {
        picture.pins.retain(|pin| {
            let part = pin.id.map_or(Part::ApplyRecord, |id| Part::ALL[id]);
            part.scene() == self.scope.scene.name() || pin.badge.kind == Kind::Faulty
        });
        picture
    }

    /// The caption's words, and the topics that it is about. “Each receipt” names `receipts`, and a caption that names
    /// none is about the first producer's.
    fn mentions(&self, frame: &ClusterFrame) -> Mentions {
        let (said, rows) = (Mentions::new(&frame.caption), frame.state.brokers.iter().flat_map(|it| &it.replicas));
        let topics = rows.map(|row| row.partition.topic.as_str());
        let mut topics: Vec<_> = topics.filter(|topic| said.includes(topic.trim_end_matches('s'))).collect();
        if topics.is_empty() {
            topics.extend(self.writes.first().map(|(_, partition)| partition.topic.as_str()));
        }
        Mentions::new(&format!("{} {}", frame.caption, topics.join(" ")))
    }

    fn has_arrived(&self, part: Part, ms: i64) -> bool {
        self.scope.includes(part) && (part.scene() != self.scope.scene.name() || ms >= self.arrival_ms)
    }

    fn calls_of(&self, part: Part) -> impl DoubleEndedIterator<Item = &(i64, Arc<Decision>)> {
        self.calls.iter().filter(move |(_, call)| call.question.part() == part)
    }

    /// `None` if no machine in the picture runs the part.
    fn pin(&self, part: Part, state: &ClusterState, ms: i64) -> Option<Pin> {
        let is_blamed = ms >= self.end_ms && self.judgement.blamed.contains(&part);
        let call = self.call_at(part, ms).or(self.calls_of(part).next().map(|(_, call)| call));
        let caller = call.map(|call| Entity::from(call.by));
        let host = match part {
            _ if is_blamed => caller,
            Part::PartitionForKey => Some(state.producers.first()?.node.entity),
            Part::ChooseLeader => Some(state.controllers.iter().find(|it| it.notes.contains(&Note::Active))?.entity),
            Part::ApplyRecord | Part::AssignPartitions => {
                // A member that has left is no longer drawn.
                let drawn = |entity: &Entity| state.nodes().any(|node| node.entity == *entity);
                let later = self.calls_of(part).map(|(_, call)| call.by.into());
                Some(caller.into_iter().chain(later).find(drawn)?)
            }
            _ => None,
        };
        let (badge, is_lit) =
            (self.lineup.badge(part), self.calls_of(part).any(|(at, _)| (0..LIT_MS).contains(&(ms - at))));
        let badge = Badge { kind: if is_blamed { Kind::Faulty } else { badge.kind }, is_lit, ..badge };
        Some(Pin { host, badge, id: Some(part as usize) })
    }
}

fn writes(run: &Run) -> BTreeSet<(Endpoint, PartitionId)> {
    let only = run.end().partitions_of_users().first().copied();
    let each = run.events().iter().filter_map(|event| match event.kind {
        EventKind::Producer(producer, ProducerEvent::RecordAccumulated { .. }) => {
            Some((producer.into(), event.partition.or(only)?))
        }
        _ => None,
    });
    each.collect()
}

/// The tables that stay small until the end of the run.
fn table_rows(world: &World, end: &World) -> Vec<Pin> {
    let is_small = |id| end.consumers.get(id).is_some_and(|consumer| consumer.table.len() <= ROWS_MAX);
    let rows = world.consumers.iter().filter(|(id, _)| is_small(*id)).flat_map(|(id, consumer)| {
        consumer.table.iter().map(|(key, value)| Pin {
            host: Some(Endpoint::Consumer(*id).into()),
            badge: Badge { text: format!("{key} {value}"), kind: Kind::Value, is_lit: false },
            id: None,
        })
    });
    rows.collect()
}
