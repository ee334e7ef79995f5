//! A toy's readout over time.

use super::ChartKind;
use super::game::Game;
use super::simulation::{SAMPLE_MS, Simulation};
use crate::ids::{BrokerId, Endpoint, GroupId, RecordId, Tick};
use crate::narration::duration;
use std::ops::Range;

/// How much of the past a chart of lanes or lines covers.
const PERIOD_MS: i64 = 30_000;
const BARS: usize = 24;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Chart {
    Bars {
        bars: Vec<Bar>,
        /// How many there is room for.
        slots: usize,
        /// The top of the scale, and its label.
        top: (i64, String),
        /// A value to beat.
        line: Option<(i64, String)>,
    },
    /// One line for each figure. Its points are times and values.
    Lines {
        lines: Vec<Vec<(i64, i64)>>,
        period: Range<i64>,
        top: i64,
    },
    Lanes {
        lanes: Vec<Lane>,
        period: Range<i64>,
    },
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
        let period = world.now().0 - PERIOD_MS..world.now().0;
        Some(match self.toy.readout.chart? {
            ChartKind::Waits => self.waits(world),
            ChartKind::Batches => batches(world),
            ChartKind::Backlogs => self.backlogs(world),
            ChartKind::Trend => trend(world, period),
            ChartKind::Beliefs => Chart::Lanes { lanes: self.beliefs(world), period },
            ChartKind::Owners => Chart::Lanes { lanes: self.owners(world, &period), period },
        })
    }

    fn waits(&self, world: &Simulation) -> Chart {
        let orders = world.tally.orders.iter().skip(world.tally.orders.len().saturating_sub(BARS));
        let bars = Vec::from_iter(orders.map(|order| Bar {
            id: order.id.count,
            key: order.key.clone(),
            value: order.wait_ms(world.now()),
            is_open: order.settled_at.is_none(),
            has_failed: order.has_failed,
            label: String::new(),
        }));
        let stage = self.toy.stages.get(self.progress.stage).or(self.toy.stages.last());
        let before = stage.and_then(|it| self.progress.read(it, "before")).filter(|it| it.number > 0);
        let line = before.filter(|_| self.progress.stage == 1).map(|it| (it.number, it.text));
        let top = top(bars.iter().map(|it| it.value).chain(line.as_ref().map(|it| it.0)), 1_000);
        Chart::Bars { bars, slots: BARS, top: (top, duration(top)), line }
    }

    fn backlogs(&self, world: &Simulation) -> Chart {
        let bar = |(id, consumer): (u32, &crate::ids::ConsumerIndex)| {
            let own = world.partitions().filter(|view| world.reader_of(*view) == Some(*consumer));
            let value = own.map(|view| world.backlog(view)).sum();
            Bar { id, key: None, value, is_open: false, has_failed: false, label: self.name((*consumer).into()) }
        };
        let bars = Vec::from_iter((0..).zip(world.world().consumers.keys()).map(bar));
        let top = top(bars.iter().map(|it| it.value), 10);
        Chart::Bars { slots: bars.len(), bars, top: (top, top.to_string()), line: None }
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

    fn owners(&self, world: &Simulation, period: &Range<i64>) -> Vec<Lane> {
        let Some(GroupId::Named(group)) = world.world().consumers.values().next().map(|it| it.group()) else {
            return Vec::new();
        };
        let lane = |view: crate::world::PartitionView<'_>| {
            let lane = world.world().lane(group, view.id);
            let read = lane.spans.iter().map(|it| Span {
                period: it.from.0..it.until.map_or(period.end, |at| at.0),
                label: self.name(it.member.into()),
                owner: Some(it.member.0.into()),
            });
            let first = lane.spans.first().map_or(period.end, |it| it.from.0).max(period.start);
            let gaps = lane.gaps(Tick(first), Tick(period.end)).into_iter();
            let gaps = gaps.map(|(from, to)| Span { period: from.0..to.0, label: "nobody".to_owned(), owner: None });
            Lane { name: format!("partition {}", view.id.index), spans: read.chain(gaps).collect() }
        };
        world.partitions().map(lane).collect()
    }
}

fn batches(world: &Simulation) -> Chart {
    let unsent = world.unsent();
    let open = unsent.first().map(|first| (*first, unsent.len()));
    let bar = |(first, size): (RecordId, usize)| Bar {
        id: first.count,
        key: world.tally.orders.iter().find(|order| order.id == first).and_then(|order| order.key.clone()),
        value: size as i64,
        is_open: open.is_some_and(|(id, _)| id == first),
        has_failed: false,
        label: String::new(),
    };
    let sent = world.tally.batches.iter().skip(world.tally.batches.len().saturating_sub(BARS - 1));
    let bars = Vec::from_iter(sent.copied().chain(open).map(bar));
    let top = top(bars.iter().map(|it| it.value), 5);
    Chart::Bars { bars, slots: BARS, top: (top, top.to_string()), line: None }
}

fn trend(world: &Simulation, period: Range<i64>) -> Chart {
    let count = world.samples.front().map_or(0, |it| it.figures.len());
    let line = |index: usize| Vec::from_iter(world.samples.iter().map(|it| (it.at.0, it.figures[index].max(0))));
    let lines = Vec::from_iter((0..count).map(line));
    let top = top(lines.iter().flatten().map(|(_, value)| *value), 5);
    Chart::Lines { lines, period, top }
}

/// The least round number that no value exceeds, so that the scale seldom changes.
fn top(values: impl Iterator<Item = i64>, least: i64) -> i64 {
    let highest = values.max().unwrap_or(0).max(least);
    let scale = 10_i64.pow(highest.ilog10());
    [1, 2, 5, 10].into_iter().map(|it| it * scale).find(|it| *it >= highest).unwrap_or(highest)
}
