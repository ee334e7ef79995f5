//! A scene's toy: a stage for each of its worlds, a place for each of its controls, and its readout, all in one box.
//!
//! The stages are those of the scene's steps, or their close-ups. The controls are HTML, so the picture only leaves a
//! [`Slot`] for each that has appeared.

mod areas;
pub(crate) mod controls;
#[cfg(not(target_family = "wasm"))]
pub mod film;
mod readout;
mod stage;
mod view;

pub use controls::has_two_lines;
pub use stage::Stage;
pub use view::{still, toy_view};

use kafka_lab_model::ids::{Endpoint, Tick};
use kafka_lab_picture::frame::Frame;
use kafka_lab_picture::frame::picture::Host;
use kafka_lab_play::toy::{Control, Detail, Site, Toy, ToyFrame};
use kafka_lab_sim::command::Link;

use self::areas::Areas;
use crate::paint::shape::{Bounds, Shape, rect};
use crate::pictures::close_up;
use crate::pictures::stage::layout::{self, Fit, Flanks, Layout, View};

/// From this width on, clients can stand beside the brokers.
const FLANKS_PX_MIN: f64 = 740.0;
/// A box that is so much larger than usual is read from afar, so its labels stay large even if its stage gets compact.
const PROJECTOR_SCALE: f64 = 1.25;
const GAP: f64 = 8.0;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Slot {
    /// By its index among the toy's controls.
    Control(usize),
    /// With the link that it has opened, if one is drawn.
    Machine(Endpoint, Option<Link>),
    Crash(Endpoint),
    Wire(Link),
}

/// Draws a toy's close-up in an area, without some of its controls, after an earlier one. It is handed in, so that
/// other toys needn't load its code.
pub type DrawCloseUp<'a> = dyn Fn(Bounds, &[usize], Option<close_up::Fit>) -> Option<Stage> + 'a;

/// One way to fill the box.
#[derive(Clone, Copy, Debug)]
struct Plan {
    scale: f64,
    /// Otherwise the readout is only its figures.
    has_chart: bool,
    has_flanks: bool,
    /// The most that a stage may give up. With `None`, it isn't compact.
    leanest: Option<layout::Detail>,
}

impl Plan {
    /// The best first. The machines get the room: the chart goes before what they hold, and scaling down comes last.
    fn all(frame: &ToyFrame, (width, height): (f64, f64)) -> Vec<Plan> {
        let scale = (width / 920.0).min(height / 480.0).clamp(1.0, 2.5);
        let is_tall = matches!(&frame.worlds[..], [world] if world.stage.as_ref().is_some_and(|it| it.tapes.len() > 1));
        let roomy = Plan { scale, has_chart: true, has_flanks: is_tall && width >= FLANKS_PX_MIN, leanest: None };
        let mut plans = Vec::from_iter((scale > 1.0).then_some(roomy));
        let compact = Plan { scale: 1.0, has_flanks: false, leanest: Some(layout::Detail::BareLogs), ..roomy };
        plans.extend((scale >= PROJECTOR_SCALE).then_some(Plan { scale, ..compact }));
        plans.extend(roomy.has_flanks.then_some(Plan { scale: 1.0, ..roomy }));
        plans.push(compact);
        let lean = Plan { has_chart: false, leanest: Some(layout::Detail::SubjectOnly), ..compact };
        plans.extend((0..10_u8).map(|step| Plan { scale: 1.0 - 0.05 * f64::from(step), ..lean }));
        plans
    }
}

/// A toy in a box of one size. From one frame to the next it keeps its proportions: machines may grow and the scale may
/// drop, but neither goes back.
#[derive(Debug)]
pub struct ToyPicture {
    /// In CSS pixels. Everything else is in units of `scale`.
    pub size: (f64, f64),
    pub scale: f64,
    pub stages: Vec<Stage>,
    pub readout: Vec<Shape>,
    pub slots: Vec<(Slot, Bounds)>,
    /// The plans that are left, with the one in use first.
    plans: Vec<Plan>,
    /// The worlds share it, so that their logs are level.
    fit: Option<Fit>,
    /// What the stages show.
    frames: Vec<Frame>,
}

impl ToyPicture {
    #[must_use]
    pub fn new(toy: &Toy, frame: &ToyFrame, size: (f64, f64), close_up: &DrawCloseUp<'_>) -> ToyPicture {
        let mut picture = ToyPicture {
            size,
            scale: 1.0,
            stages: Vec::new(),
            readout: Vec::new(),
            slots: Vec::new(),
            plans: Plan::all(frame, size),
            fit: None,
            frames: Vec::new(),
        };
        picture.update(toy, frame, close_up);
        picture
    }

    /// For a later frame of the same run. Returns whether the stages have changed.
    pub fn update(&mut self, toy: &Toy, frame: &ToyFrame, close_up: &DrawCloseUp<'_>) -> bool {
        loop {
            match self.follow(toy, frame, close_up) {
                Some(has_changed) => return has_changed,
                None => {
                    self.plans.remove(0);
                    (self.fit, self.frames, self.stages) = (None, Vec::new(), Vec::new());
                }
            }
        }
    }

    /// `None` if the plan has no room for this frame, and isn't the last.
    fn follow(&mut self, toy: &Toy, frame: &ToyFrame, close_up: &DrawCloseUp<'_>) -> Option<bool> {
        let (plan, is_last) = (self.plans[0], self.plans.len() == 1);
        let whole = rect(0.0, 0.0, self.size.0 / plan.scale, self.size.1 / plan.scale);
        let areas = Areas::of(toy, frame, whole, plan.has_chart);
        if areas.is_cramped && !is_last {
            return None;
        }
        let has_changed = match close_up(
            areas.stages[0],
            &frame.hidden_controls,
            self.stages.first().and_then(|stage| stage.close_up),
        ) {
            Some(stage) if !is_last && !stage.fits() => return None,
            Some(stage) => {
                self.stages = vec![stage];
                true
            }
            None => self.follow_logs(toy, frame, &areas)?,
        };
        (self.scale, self.readout, self.slots) = (plan.scale, areas.readout, Vec::new());
        for stage in &self.stages {
            self.slots.extend(stage.slots.iter().map(|(slot, bounds)| (*slot, stage.place(*bounds))));
        }
        let row = areas.controls.iter().map(|(_, seat)| *seat).reduce(Bounds::union).unwrap_or_default();
        for (index, seat) in areas.controls {
            self.hang(toy, (index, seat), row);
        }
        Some(has_changed)
    }

    /// Puts a control above the first world, with a line to the client that it changes.
    fn hang(&mut self, toy: &Toy, (index, seat): (usize, Bounds), row: Bounds) {
        let site = toy.controls[index].on;
        let is_host = |slot: &Slot| match slot {
            Slot::Machine(Endpoint::Producer(_), _) => site == Site::Writer,
            Slot::Machine(Endpoint::Consumer(_), _) => site == Site::Readers,
            _ => false,
        };
        if let Some((_, host)) = self.slots.iter().find(|(slot, _)| is_host(slot)) {
            self.readout.push(controls::tether((index, seat), site, *host, row));
        }
        self.slots.push((Slot::Control(index), seat));
    }

    /// The same for the stages with logs.
    fn follow_logs(&mut self, toy: &Toy, frame: &ToyFrame, areas: &Areas) -> Option<bool> {
        let (plan, is_last) = (self.plans[0], self.plans.len() == 1);
        let stages = frame.worlds.iter().filter_map(|world| world.stage.clone());
        let mut frames = Vec::from_iter(stages.map(|stage| Frame { tick: Tick::ZERO, ..stage }));
        let hidden = &frame.hidden_controls;
        for (world, frame) in frames.iter_mut().enumerate() {
            let is_own = |index, control: &Control| {
                !hidden.contains(&index)
                    && control.world.is_none_or(|own| own == world)
                    && areas.controls.iter().all(|(shared, _)| *shared != index)
            };
            // A narrow world has its figures where the producer's tray would be.
            if areas.stages[world].width < layout::NARROW_WORLD_PX {
                frame.picture.instruments.retain(|(host, _)| !matches!(host, Host::Node(Endpoint::Producer(_))));
            }
            stage::seat_controls(toy, &is_own, frame, plan.has_flanks);
        }
        let areas = &areas.stages[..];
        if frames == self.frames && self.stages.iter().map(|it| &it.area).eq(areas) {
            return Some(false);
        }
        let layouts = self.lay_out(toy, &frames, areas, plan);
        let fits = |(layout, area): (&Layout, &Bounds)| {
            layout.fit.detail() <= plan.leanest && layout.viewport().height <= area.height + 0.5
        };
        if !is_last && !layouts.iter().zip(areas).all(fits) {
            return None;
        }
        let worlds = frames.iter().zip(&layouts).zip(areas);
        self.stages = worlds.map(|((frame, layout), area)| Stage::new(toy, frame, layout, *area)).collect();
        self.frames = frames;
        Some(true)
    }

    fn lay_out(&mut self, toy: &Toy, frames: &[Frame], areas: &[Bounds], plan: Plan) -> Vec<Layout> {
        let mut layout_of = |frame: &Frame, area: &Bounds| {
            let has_readers = frame.actors.iter().any(|actor| matches!(actor.id, Endpoint::Consumer(_)));
            let view = View {
                height_px: Some(area.height),
                fit: self.fit.take(),
                flanks: Flanks([plan.has_flanks, plan.has_flanks && has_readers]),
                has_buttons: toy.shows(Detail::Crashes),
                ..View::of_width(area.width)
            };
            let layout = Layout::of(frame, &view);
            self.fit = Some(layout.fit.clone());
            layout
        };
        let mut layouts = Vec::from_iter(frames.iter().zip(areas).map(|(frame, area)| layout_of(frame, area)));
        // The second world may have needed more room.
        if let [first, second] = &mut layouts[..]
            && first.fit != second.fit
        {
            *first = layout_of(&frames[0], &areas[0]);
        }
        layouts
    }
}

/// Takes this much off the top of an area, and the gap after it.
fn take_top(area: &mut Bounds, height: f64, gap: f64) -> Bounds {
    let top = Bounds { height, ..*area };
    (area.y, area.height) = (area.y + height + gap, area.height - height - gap);
    top
}

/// Equal parts, side by side.
fn columns(area: Bounds, count: usize, gap: f64) -> impl Iterator<Item = Bounds> {
    let width = (area.width + gap) / count as f64 - gap;
    (0..count).map(move |index| Bounds { x: area.x + (width + gap) * index as f64, width, ..area })
}

/// Equal parts, one above the other.
fn stack(area: Bounds, count: usize, gap: f64) -> impl Iterator<Item = Bounds> {
    let height = (area.height + gap) / count as f64 - gap;
    (0..count).map(move |index| Bounds { y: area.y + (height + gap) * index as f64, height, ..area })
}
