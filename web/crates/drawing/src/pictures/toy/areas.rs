//! Divides a toy's box between its stages and its readout.

use kafka_lab_play::toy::{Toy, ToyFrame};

use super::{GAP, columns, controls, readout, stack, take_top};
use crate::paint::shape::{Bounds, Shape, grow};

/// A chart takes no more of the box, and is no higher.
const CHART_SHARE: f64 = 0.25;
const CHART_PX_MAX: f64 = 150.0;

#[derive(Debug, Default)]
pub(super) struct Areas {
    /// One for each world.
    pub(super) stages: Vec<Bounds>,
    /// Worlds that are one above the other have no height for each control twice. They share a row above the first.
    pub(super) controls: Vec<(usize, Bounds)>,
    pub(super) readout: Vec<Shape>,
    /// Something of the readout has no room.
    pub(super) is_cramped: bool,
}

impl Areas {
    pub(super) fn of(toy: &Toy, frame: &ToyFrame, whole: Bounds, has_chart: bool) -> Areas {
        let mut areas = Areas::default();
        match &frame.worlds[..] {
            [world] if has_chart && world.chart.is_some() => {
                let (margin, mut rest) = (if whole.width < 600.0 { 5.0 } else { 18.0 }, whole);
                let height = (CHART_SHARE * whole.height).min(CHART_PX_MAX).floor();
                areas.stages.push(take_top(&mut rest, whole.height - height, 0.0));
                let card = Bounds { x: margin, width: rest.width - 2.0 * margin, height: rest.height - 3.0, ..rest };
                areas.is_cramped = !readout::card(&mut areas.readout, toy, world, card);
            }
            [world] => {
                let mut rest = whole;
                let (height, fits) = readout::heading(&mut areas.readout, "", toy, world, grow(whole, -GAP / 2.0));
                take_top(&mut rest, height, GAP / 2.0);
                (areas.stages, areas.is_cramped) = (vec![rest], !fits);
            }
            _ => areas.divide(toy, frame, whole),
        }
        areas
    }

    /// Worlds with replicas are side by side, and those with one long log one above the other.
    fn divide(&mut self, toy: &Toy, frame: &ToyFrame, whole: Bounds) {
        let count = frame.worlds.len();
        let is_beside = frame.worlds[0].stage.as_ref().is_some_and(|stage| stage.tapes.len() > 1)
            || whole.width > 1.7 * whole.height;
        let inner = |part: Bounds| grow(part, if whole.width < 600.0 { -GAP / 2.0 } else { -GAP });
        let shared = Vec::from_iter(
            toy.controls
                .iter()
                .enumerate()
                .filter(|(index, it)| it.world.is_none() && !is_beside && !frame.hidden_controls.contains(index)),
        );
        let row_px = controls::rows(&shared, Bounds { y: 0.0, ..inner(whole) })
            .iter()
            .map(|it| it.1.bottom())
            .fold(0.0, f64::max);
        let mut parts = match is_beside {
            true => Vec::from_iter(columns(whole, count, 0.0)),
            false => Vec::from_iter(stack(Bounds { height: whole.height - row_px, ..whole }, count, 0.0)),
        };
        parts.iter_mut().skip(1).for_each(|part| part.y += row_px);
        let mut heading_px = 0.0_f64;
        for (index, (world, part)) in frame.worlds.iter().zip(&parts).enumerate() {
            let (height, fits) =
                readout::heading(&mut self.readout, &format!("world-{index}/"), toy, world, inner(*part));
            heading_px = heading_px.max(inner(*part).y - part.y + height);
            self.is_cramped |= !fits;
        }
        for part in &mut parts {
            take_top(part, heading_px, 0.0);
        }
        self.controls = controls::rows(&shared, Bounds { y: parts[0].y, ..inner(whole) });
        let right = self.controls.iter().map(|it| it.1.right()).fold(0.0, f64::max);
        self.controls.iter_mut().for_each(|(_, seat)| seat.x += inner(whole).right() - right);
        parts[0].y += row_px;
        self.stages = parts;
    }
}
