//! Divides a toy's box between its stages, its readout and the controls that sit on no machine.

use kafka_lab_play::toy::{Control, Toy, ToyFrame};

use super::{GAP, Slot, columns, controls, readout, stack, take_top};
use crate::paint::shape::{Bounds, Shape, grow};

/// A chart takes no more of the box, and is no higher.
const CHART_SHARE: f64 = 0.25;
const CHART_PX_MAX: f64 = 150.0;

#[derive(Debug, Default)]
pub(super) struct Areas {
    /// One for each world.
    pub(super) stages: Vec<Bounds>,
    pub(super) controls: Vec<(Slot, Bounds)>,
    pub(super) readout: Vec<Shape>,
    /// Something of these has no room.
    pub(super) is_cramped: bool,
}

impl Areas {
    pub(super) fn of(toy: &Toy, frame: &ToyFrame, whole: Bounds, has_chart: bool) -> Areas {
        let mut areas = Areas::default();
        match &frame.worlds[..] {
            [world] if world.stage.is_none() => {
                let mut area = grow(whole, -GAP / 2.0);
                let (height, fits) = readout::heading(&mut areas.readout, "", toy, world, area);
                take_top(&mut area, height, 0.0);
                areas.controls = controls::rows(&Vec::from_iter(toy.controls.iter().enumerate()), area);
                areas.is_cramped = !fits || controls::bottom(&areas.controls, area) > whole.bottom();
            }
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

    /// Worlds with replicas are side by side, and those with one long log one above the other. Under them come each
    /// one's own controls, and then those that act in all.
    fn divide(&mut self, toy: &Toy, frame: &ToyFrame, whole: Bounds) {
        let acting_in = |world: Option<usize>| -> Vec<(usize, &Control)> {
            toy.controls.iter().enumerate().filter(|(_, control)| control.world == world).collect()
        };
        let height = |world, area| controls::bottom(&controls::rows(&acting_in(world), area), area) - area.y;
        let mut shared = grow(whole, -GAP / 2.0);
        let above = Bounds { height: shared.height - height(None, shared), ..whole };
        shared.y = above.bottom() + GAP / 2.0;
        self.controls = controls::rows(&acting_in(None), shared);
        let count = frame.worlds.len();
        let is_beside = frame.worlds[0].stage.as_ref().is_some_and(|stage| stage.tapes.len() > 1)
            || whole.width > 1.7 * whole.height;
        let parts =
            if is_beside { Vec::from_iter(columns(above, count, 0.0)) } else { stack(above, count, 0.0).collect() };
        let inner = |part: Bounds| grow(part, if whole.width < 600.0 { -GAP / 2.0 } else { -GAP });
        let own_px = (0..count).map(|index| height(Some(index), inner(parts[index]))).fold(0.0, f64::max);
        let mut heading_px = 0.0_f64;
        for (index, (world, part)) in frame.worlds.iter().zip(&parts).enumerate() {
            let (height, fits) =
                readout::heading(&mut self.readout, &format!("world-{index}/"), toy, world, inner(*part));
            (heading_px, self.is_cramped) =
                (heading_px.max(inner(*part).y - part.y + height), self.is_cramped || !fits);
        }
        for (index, mut part) in parts.into_iter().enumerate() {
            take_top(&mut part, heading_px, 0.0);
            let stage = Bounds { height: part.height - own_px, ..part };
            self.controls.extend(controls::rows(&acting_in(Some(index)), Bounds { y: stage.bottom(), ..inner(part) }));
            self.stages.push(stage);
        }
    }
}
