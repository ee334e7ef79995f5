//! Where the parts go. A wide picture reads from left to right, and a narrow one has the programs under their log.

use kafka_lab_picture::close_up::{OrderLog, Work};
use kafka_lab_play::toy::Site;

use super::super::drawing::{BAND, Drawing, MARGIN};
use super::super::queue::ONE_ROW_WIDTH;
use super::super::seats::SEAT_GAP;
use super::super::tight::{GAP, Tightness, stretch};
use crate::kit::machine::{self, CHIP_HEIGHT};
use crate::kit::wire::Route;
use crate::paint::shape::{Bounds, point, rect};

/// A lower machine has a slim band, and a lower one still is a row.
pub(super) const CARD_HEIGHT_MIN: f64 = 84.0;
pub(super) const ROW_HEIGHT_MAX: f64 = 50.0;
pub(super) const SLIM_BAND: f64 = 22.0;
/// The input with its offsets and its tag.
const LOG_HEIGHT: f64 = 132.0;
const MEMBER_HEIGHT: f64 = 34.0;
/// In a narrow picture, the wires to the other topics run down its left edge.
const GUTTER: f64 = 24.0;

#[derive(Default)]
pub(super) struct Layout {
    pub is_wide: bool,
    pub score: Bounds,
    pub source: Bounds,
    pub input: Bounds,
    /// All of them together.
    pub programs: Bounds,
    pub service: Bounds,
    pub dead_letters: Option<Bounds>,
    pub retries: Option<Bounds>,
    pub retrier: Option<Bounds>,
    pub reader_seats: Bounds,
    pub service_seats: Bounds,
    pub chart: Bounds,
}

impl Layout {
    pub(super) fn new(work: &Work, drawing: &Drawing, spare: f64) -> Layout {
        let margin = if drawing.width >= super::WIDTH_WANTED { 2.0 * MARGIN } else { MARGIN };
        let inner = rect(margin, 0.0, drawing.width - 2.0 * margin, 0.0);
        let is_wide = drawing.width >= ONE_ROW_WIDTH;
        let (mut layout, top) =
            if is_wide { wide(work, drawing, inner, spare / 2.0) } else { narrow(work, drawing, inner, spare / 2.0) };
        let lanes: usize = work.chart.iter().flat_map(|chart| &chart.members).map(|member| member.lanes.len()).sum();
        let more_lanes = 32.0 * lanes.saturating_sub(1) as f64;
        let height = match drawing.tightness {
            Tightness::Full if drawing.is_flowing() => 146.0 + more_lanes,
            Tightness::Full => more_lanes + if is_wide { 166.0 } else { 190.0 },
            Tightness::Bare if is_wide => 140.0 + more_lanes,
            Tightness::Bare | Tightness::Folded => 88.0 + more_lanes,
            Tightness::Rows => 66.0 + more_lanes,
            Tightness::Least => drawing.room - top,
        };
        let extra = if drawing.tightness == Tightness::Least { 0.0 } else { (spare / 2.0).min(26.0).floor() };
        layout.chart = Bounds { y: top, height: height + extra, ..inner };
        Layout { is_wide, ..layout }
    }

    /// The topics that the programs write to.
    pub(super) fn outputs<'a>(&self, work: &'a Work) -> impl Iterator<Item = (&'a OrderLog, Bounds)> + use<'a> {
        work.dead_letters.iter().zip(self.dead_letters).chain(work.retries.iter().zip(self.retries))
    }

    /// From the programs to one of those topics.
    pub(super) fn route_to(&self, topic: Bounds) -> Route {
        let from = self.programs;
        if !self.is_wide {
            let (x, y) = (from.x + GUTTER / 2.0, topic.center().y);
            return Route::new(point(x, from.bottom()), &[point(x, y)], point(topic.x, y), 8.0);
        }
        let inset = 2.0 * machine::RADIUS;
        let to = from.center().x.min(topic.right() - inset);
        let (x, y) = (to.max(from.x + inset), from.bottom().midpoint(topic.y));
        let turn = if x == to { Vec::new() } else { vec![point(x, y), point(to, y)] };
        Route::new(point(x, from.bottom()), &turn, point(to, topic.y), 8.0)
    }
}

/// The height that the programs need as rows.
fn rows_height(work: &Work) -> f64 {
    work.programs.len() as f64 * (MEMBER_HEIGHT + GAP) - GAP
}

/// Also returns the top of the chart.
fn wide(work: &Work, drawing: &Drawing, inner: Bounds, spare: f64) -> (Layout, f64) {
    const LINK: f64 = 44.0;
    const SERVICE: f64 = 172.0;
    /// The source and its own controls.
    const SOURCE_SEATS: f64 = 290.0;
    let is_full = drawing.tightness == Tightness::Full;
    let least_gap = if is_full || drawing.is_flowing() { 24.0 } else { 18.0 };
    let [gap, chart_gap] = stretch(spare / 2.0, [(least_gap, 36.0), (least_gap / 2.0, 30.0)]);
    let width = if drawing.has_slots { 268.0 } else { 216.0 };
    let service_x = inner.right() - SERVICE;
    let programs_x = service_x - 0.8 * LINK - width;

    let has_score_line = is_full && !drawing.is_flowing();
    let top = if has_score_line { 44.0 } else { 4.0 };
    let seats = rect(inner.x + SOURCE_SEATS, top, service_x - SEAT_GAP - inner.x - SOURCE_SEATS, 0.0);
    let seats_height = drawing.seat_height(Site::Readers, seats.width) - SEAT_GAP;
    let source =
        rect(inner.x, top + (seats_height - BAND).max(0.0), if drawing.has_slots { 200.0 } else { 130.0 }, BAND);
    let beside_source = Bounds { x: source.right(), width: inner.right() - source.right(), ..source };

    let height = if is_full { 156.0_f64 } else { LOG_HEIGHT }.max(rows_height(work));
    let row = |x, width| rect(x, source.bottom() + gap, width, height);
    let mut layout = Layout {
        score: if has_score_line { Bounds { y: 2.0, height: BAND, ..inner } } else { beside_source },
        source,
        input: row(inner.x, programs_x - LINK - inner.x),
        programs: row(programs_x, width),
        service: row(service_x, SERVICE),
        reader_seats: seats,
        service_seats: rect(service_x, source.y, SERVICE, 0.0),
        ..Layout::default()
    };

    let height = if drawing.tightness <= Tightness::Bare { 96.0 } else { 46.0 };
    let (mut right, y) = (layout.programs.right(), layout.input.bottom() + gap);
    if work.retries.is_some() {
        layout.retrier = Some(rect(inner.right() - width, y, width, height));
        right = inner.right() - width - 0.8 * LINK;
    }
    let count = work.retries.iter().chain(&work.dead_letters).count() as f64;
    let width = ((right - inner.x + LINK / 2.0) / count.max(1.0) - LINK / 2.0).min(290.0).floor();
    let mut take = || {
        right -= width + LINK / 2.0;
        rect(right + LINK / 2.0, y, width, height)
    };
    layout.retries = work.retries.as_ref().map(|_| take());
    layout.dead_letters = work.dead_letters.as_ref().map(|_| take());
    let bottom = if count > 0.0 { y + height } else { layout.input.bottom() };
    (layout, bottom + chart_gap)
}

/// Also returns the top of the chart.
fn narrow(work: &Work, drawing: &Drawing, inner: Bounds, spare: f64) -> (Layout, f64) {
    const ROW: f64 = 42.0;
    const LINK: f64 = 18.0;
    let (is_slim, is_flowing) = (drawing.tightness >= Tightness::Rows, drawing.is_flowing());
    let least_gap = if is_flowing { 18.0 } else { 8.0 };
    let [source_gap, gap, small_gap] = stretch(spare / 4.0, [(least_gap, 24.0), (18.0, 28.0), (5.0, 12.0)]);
    let source_width = if is_flowing { 104.0 } else { 78.0 };
    let source = rect(inner.x, 2.0, source_width, CHIP_HEIGHT);
    let input = Bounds { y: source.bottom() + source_gap, height: if is_slim { 44.0 } else { LOG_HEIGHT }, ..inner };

    let height = if is_slim { 72.0_f64 } else { 104.0 }.max(rows_height(work));
    let width = (0.38 * inner.width).clamp(if inner.width < 340.0 { 112.0 } else { 132.0 }, 190.0).floor();
    let service = rect(inner.right() - width, input.bottom() + gap, width, height);
    let programs = Bounds { x: inner.x, width: service.x - LINK - inner.x, ..service };

    let (left, seats_y) = (inner.x + GUTTER, service.bottom() + SEAT_GAP);
    let service_seats = rect(inner.right() - 112.0, seats_y, 112.0, 0.0);
    let reader_seats = rect(left, seats_y, service_seats.x - SEAT_GAP - left, 0.0);
    let seats = drawing.seat_height(Site::Readers, reader_seats.width);
    let mut bottom = service.bottom() + seats.max(drawing.seat_height(Site::Service, service_seats.width));

    let score = Bounds { x: source.right() + GAP, width: inner.right() - source.right() - GAP, ..source };
    let mut layout =
        Layout { score, source, input, programs, service, reader_seats, service_seats, ..Layout::default() };
    if work.retries.is_some() {
        let y = bottom + 2.0 * small_gap;
        layout.retries = Some(rect(left, y, programs.right() - left, ROW));
        layout.retrier = Some(rect(service.x, y, width, ROW));
        bottom = y + ROW;
    }
    if work.dead_letters.is_some() {
        layout.dead_letters = Some(rect(left, bottom + small_gap + 1.0, inner.right() - left, ROW));
        bottom += small_gap + 1.0 + ROW;
    }
    (layout, bottom + small_gap + 1.0)
}
