//! A toy's readout over time.

use super::ChartKind;
use super::game::Game;
use super::moves::Made;
use super::simulation::{SAMPLE_MS, Simulation};
use super::window::WINDOW_MS;
use crate::goal::{Fate, sends};
use crate::ids::{BrokerId, Endpoint, Tick};
use crate::lag::backlog;
use crate::narration::duration;
use std::ops::Range;

const BARS: usize = 24;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Chart {
    Bars {
        bars: Vec<Bar>,
        /// How many there is room for.
        slots: usize,
        /// The top of the scale, and its label.
        top: (i64, String),
        /// A value to reach.
        line: Option<(i64, String)>,
        moves: Vec<MoveMark>,
    },
    /// One line for each figure. Its points are times and values.
    Lines {
        lines: Vec<Vec<(i64, i64)>>,
        period: Range<i64>,
        top: i64,
        moves: Vec<MoveMark>,
    },
    Lanes {
        lanes: Vec<Lane>,
        period: Range<i64>,
        moves: Vec<MoveMark>,
    },
}

/// Where the learner did something.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MoveMark {
    /// When it was, which tells it from the others.
    pub id: i64,
    /// The same, or the index of the first bar after it.
    pub at: i64,
    pub label: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bar {
    /// Stays the same as the bar moves.
    pub id: u32,
    /// It has this key's colour.
    pub key: Option<String>,
    pub value: i64,
    /// It is still growing.
    pub is_open: bool,
    pub has_failed: bool,
    pub label: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lane {
    pub name: String,
    pub spans: Vec<Span>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Span {
    pub period: Range<i64>,
    pub label: String,
    /// Who it was, as a number. `None` for a time with nobody.
    pub owner: Option<usize>,
}

impl Game {
    pub(super) fn chart(&self, world: &Simulation) -> Option<Chart> {
        let period = world.now().0 - WINDOW_MS..world.now().0;
        let moves = self.marks(|at| period.contains(&(at.0 - 1)).then_some(at.0));
        Some(match self.toy.readout.chart? {
            ChartKind::Waits => self.waits(world),
            ChartKind::Batches => self.batches(world),
            ChartKind::Backlogs => self.backlogs(world),
            ChartKind::Trend => trend(world, period, moves),
            ChartKind::Beliefs => Chart::Lanes { lanes: self.beliefs(world), period, moves },
        })
    }

    /// `place` is `None` for a time that the chart doesn't cover.
    fn marks(&self, place: impl Fn(Tick) -> Option<i64>) -> Vec<MoveMark> {
        let mark = |made: &Made| Some(MoveMark { id: made.at.0, at: place(made.at)?, label: made.label.clone() });
        let mut marks = Vec::from_iter(self.moves.iter().filter_map(mark));
        marks.dedup_by_key(|mark| mark.id);
        marks
    }

    /// `times` are those of the bars' first orders.
    fn marks_among(&self, times: &[Tick]) -> Vec<MoveMark> {
        self.marks(|at| Some(times.partition_point(|time| *time <= at) as i64).filter(|index| *index > 0))
    }

    fn waits(&self, world: &Simulation) -> Chart {
        let mut orders: Vec<_> = sends::records(world.window.all(), world.writer).take(BARS).collect();
        orders.reverse();
        let bars = Vec::from_iter(orders.iter().map(|order| Bar {
            id: order.id.count,
            key: order.key.map(str::to_owned),
            value: order.wait_ms(world.now()),
            is_open: order.fate == Fate::Waits,
            has_failed: order.fate == Fate::Failed,
            label: String::new(),
        }));
        let target_ms = self.toy.readout.target_ms.map(i64::from);
        let top = top(bars.iter().map(|it| it.value).chain(target_ms), 1_000);
        let times: Vec<_> = orders.iter().map(|order| order.sent_at).collect();
        let line = target_ms.map(|ms| (ms, duration(ms)));
        Chart::Bars { moves: self.marks_among(&times), bars, slots: BARS, top: (top, duration(top)), line }
    }

    fn backlogs(&self, world: &Simulation) -> Chart {
        let bar = |(id, consumer): (u32, &crate::ids::ConsumerIndex)| {
            let value = backlog(world.world(), world.cluster.summarizer(), *consumer) as i64;
            Bar { id, key: None, value, is_open: false, has_failed: false, label: self.name((*consumer).into()) }
        };
        let bars = Vec::from_iter((0..).zip(world.world().consumers.keys()).map(bar));
        let top = top(bars.iter().map(|it| it.value), 10);
        Chart::Bars { slots: bars.len(), bars, top: (top, top.to_string()), line: None, moves: Vec::new() }
    }

    fn beliefs(&self, world: &Simulation) -> Vec<Lane> {
        let lane = |name: String, is_it: &dyn Fn(Endpoint) -> bool| {
            let mut spans: Vec<Span> = Vec::new();
            for sample in &world.samples {
                let Some((_, leader)) = sample.beliefs.iter().find(|(id, _)| is_it(*id)) else { continue };
                let (owner, period) = (leader.map(|it| usize::from(it.0)), sample.at.0 - SAMPLE_MS..sample.at.0);
                match spans.last_mut().filter(|it| it.owner == owner && it.period.end == period.start) {
                    Some(span) => span.period.end = period.end,
                    None => spans.push(Span { period, label: self.leader_label(*leader), owner }),
                }
            }
            Lane { name, spans }
        };
        let controller = lane("controller".to_owned(), &|id| matches!(id, Endpoint::Controller(_)));
        let others = world.world().brokers.keys().map(|id| Endpoint::from(*id)).chain([world.writer.into()]);
        [controller].into_iter().chain(others.map(|id| lane(self.name(id), &|it| it == id))).collect()
    }

    fn leader_label(&self, leader: Option<BrokerId>) -> String {
        leader.map_or_else(|| "nobody".to_owned(), |id| self.name(id.into()))
    }

    fn batches(&self, world: &Simulation) -> Chart {
        let (events, unsent) = (world.window.all(), world.unsent());
        let batches: Vec<_> = sends::batches(events, world.writer).take(BARS - 1).chain([&unsent[..]]).collect();
        let (mut bars, mut times) = (Vec::new(), Vec::new());
        for order in sends::records(events, world.writer) {
            let Some(batch) = batches.iter().find(|batch| batch.first() == Some(&order.id)) else { continue };
            times.insert(0, order.sent_at);
            let bar = Bar {
                id: order.id.count,
                key: order.key.map(str::to_owned),
                value: batch.len() as i64,
                is_open: unsent.contains(&order.id),
                has_failed: false,
                label: String::new(),
            };
            bars.insert(0, bar);
        }
        let top = top(bars.iter().map(|it| it.value), 5);
        let moves = self.marks_among(&times);
        Chart::Bars { bars, slots: BARS, top: (top, top.to_string()), line: None, moves }
    }
}

fn trend(world: &Simulation, period: Range<i64>, moves: Vec<MoveMark>) -> Chart {
    let count = world.samples.front().map_or(0, |it| it.figures.len());
    let line = |index: usize| Vec::from_iter(world.samples.iter().map(|it| (it.at.0, it.figures[index].max(0))));
    let lines = Vec::from_iter((0..count).map(line));
    let top = top(lines.iter().flatten().map(|(_, value)| *value), 5);
    Chart::Lines { lines, period, top, moves }
}

/// The least round number that no value exceeds, so that the scale seldom changes.
fn top(values: impl Iterator<Item = i64>, least: i64) -> i64 {
    let highest = values.max().unwrap_or(0).max(least);
    let scale = 10_i64.pow(highest.ilog10());
    [1, 2, 5, 10].into_iter().map(|it| it * scale).find(|it| *it >= highest).unwrap_or(highest)
}
