//! A card that shows what a consumer, or each member of a group, has been doing: its lanes, its polls and what it owns.

mod rows;
#[cfg(test)]
mod tests;

use std::ops::Range;

use kafka_lab_model::ids::Tick;
use kafka_lab_picture::consumer_chart::{ConsumerChart, MemberChart, NOW, OWNS, POLLS, ago};

use crate::kit::machine;
use crate::paint::path::Path;
use crate::paint::shape::{Bounds, Point, Shape, TextStyle, grow, label, point, rect};
use crate::paint::svg_text;
use crate::paint::text::{self, elide, width_px, wrap};

const TITLE_PX: f64 = 34.0;
/// The line above the lanes, which says "now".
const AXIS_PX: f64 = 16.0;
/// Both of those in one.
const BRIEF_TITLE_PX: f64 = 21.0;
const LINE_PX: f64 = 17.0;
const GAP: f64 = 8.0;
/// Half of "now", which is centred on the lanes' end.
const OVERHANG: f64 = 6.0;
const NAME_SHARE_MAX: f64 = 0.3;

/// Where a card may be drawn.
#[derive(Clone, Copy, Debug)]
pub struct ChartBox {
    /// A card takes its whole width, but only the height that it needs. It is higher if even its leanest rows are.
    pub area: Bounds,
    /// The width beside the title that is left for a control.
    pub control_px: f64,
}

#[derive(Debug)]
pub struct ChartCard {
    pub bounds: Bounds,
    pub shapes: Vec<Shape>,
}

/// The heights of a member's rows.
#[derive(Clone, Copy)]
struct Density {
    lane_px: f64,
    polls_px: f64,
    /// Without this row, a member has no heading either, and its lanes carry its name.
    holdings_px: Option<f64>,
    /// The title shares the line of "now", and there are no sentences.
    is_brief: bool,
}

/// The richest first.
const DENSITIES: [Density; 3] = [
    Density { lane_px: 38.0, polls_px: 18.0, holdings_px: Some(20.0), is_brief: false },
    Density { lane_px: 24.0, polls_px: 12.0, holdings_px: Some(16.0), is_brief: false },
    Density { lane_px: 22.0, polls_px: 6.0, holdings_px: None, is_brief: false },
];
/// For a card that shares its box with a picture.
const BRIEF_DENSITIES: [Density; 2] = [
    Density { lane_px: 28.0, polls_px: 12.0, holdings_px: Some(16.0), is_brief: true },
    Density { lane_px: 22.0, polls_px: 6.0, holdings_px: None, is_brief: true },
];

/// Maps the chart's window onto the lanes' width.
#[derive(Clone, Copy)]
struct TimeScale {
    start: Tick,
    left: f64,
    px_per_ms: f64,
}

impl TimeScale {
    fn x(self, time: Tick) -> f64 {
        self.left + (time.0 - self.start.0) as f64 * self.px_per_ms
    }

    /// The part of a row that this time takes.
    fn slice(self, row: Bounds, time: &Range<Tick>) -> Bounds {
        Bounds { x: self.x(time.start), width: self.x(time.end) - self.x(time.start), ..row }
    }
}

impl ChartCard {
    #[must_use]
    pub fn new(chart: &ConsumerChart, place: ChartBox) -> Self {
        let [richer @ .., leanest] = DENSITIES;
        let mut cards = richer.into_iter().map(|density| Sheet::draw(chart, place, density));
        cards.find(|card| card.bounds.height <= place.area.height).unwrap_or_else(|| Sheet::draw(chart, place, leanest))
    }

    /// The richest card that isn't higher than the area, if there is one.
    #[must_use]
    pub fn within(chart: &ConsumerChart, area: Bounds) -> Option<Self> {
        let ([richer @ .., _], place) = (DENSITIES, ChartBox { area, control_px: 0.0 });
        let mut cards = richer.into_iter().chain(BRIEF_DENSITIES).map(|density| Sheet::draw(chart, place, density));
        cards.find(|card| card.bounds.height <= area.height)
    }

    /// For a card at the origin.
    #[must_use]
    pub fn to_svg(&self, label: &str) -> String {
        svg_text::of_shapes(&self.shapes, self.bounds, label)
    }
}

/// A card while it is filled from the top.
struct Sheet<'a> {
    chart: &'a ConsumerChart,
    density: Density,
    /// Inside the card's padding.
    inner: Bounds,
    /// The next row, before it has a height.
    next: Bounds,
    scale: TimeScale,
    shapes: Vec<Shape>,
}

impl<'a> Sheet<'a> {
    fn draw(chart: &'a ConsumerChart, ChartBox { area, control_px }: ChartBox, density: Density) -> ChartCard {
        let padding = if area.width < 480.0 { 10.0 } else { 16.0 };
        let inner = Bounds { x: area.x + padding, width: area.width - 2.0 * padding, ..area };
        let names = chart.members.iter().flat_map(|member| lane_names(member, density));
        let names_px = names.chain([POLLS.into(), OWNS.into()]).map(|name| width_px(&name, TextStyle::Small));
        let left = inner.x + names_px.fold(0.0, f64::max).min(NAME_SHARE_MAX * inner.width).ceil() + GAP;
        let heading_px = if density.is_brief { BRIEF_TITLE_PX } else { TITLE_PX + AXIS_PX };
        let next = rect(left, area.y + heading_px, inner.right() - OVERHANG - left, 0.0);
        let px_per_ms = next.width / (chart.window.end.0 - chart.window.start.0).max(1) as f64;
        let scale = TimeScale { start: chart.window.start, left, px_per_ms };
        let mut sheet = Sheet { chart, density, inner, next, scale, shapes: Vec::new() };

        let title = elide(&chart.title(), TextStyle::Bold, inner.width - control_px);
        sheet.write("title".into(), area.y + if density.is_brief { 17.0 } else { 22.0 }, title, TextStyle::Bold, "");
        for member in &chart.members {
            sheet.add_member(member);
        }
        sheet.add_axis(next.y);
        if !density.is_brief {
            sheet.add_sentences();
        }
        let bounds = Bounds { height: sheet.next.y + if density.is_brief { 7.0 } else { padding } - area.y, ..area };
        let ground = Shape::new("card".into(), Point::default(), "");
        sheet.shapes.insert(0, ground.rect(grow(bounds, -0.5), machine::RADIUS, "chart-card"));
        ChartCard { bounds, shapes: sheet.shapes }
    }

    fn write(&mut self, key: String, baseline: f64, text: String, style: TextStyle, class: &'static str) {
        let line = label(0.0, 0.0, text, class).styled(style);
        self.shapes.push(Shape::new(key, point(self.inner.x, baseline), "").text(line));
    }

    /// Writes a row's name, and returns the area of its contents.
    fn add_row(&mut self, key: &str, name: &str, gap: f64, height: f64) -> Bounds {
        let row = Bounds { y: self.next.y + gap, height, ..self.next };
        self.next.y = row.bottom();
        let name = elide(name, TextStyle::Small, row.x - GAP - self.inner.x);
        self.write(format!("{key}/name"), row.center().y + 4.0, name, TextStyle::Small, "quiet");
        row
    }

    fn add_member(&mut self, member: &MemberChart) {
        let (density, scale, name) = (self.density, self.scale, &member.name);
        if self.chart.is_group && density.holdings_px.is_some() {
            self.next.y += LINE_PX + if self.chart.members[0].name == *name { 0.0 } else { GAP };
            let heading = elide(name, TextStyle::SmallBold, self.inner.width / 2.0);
            self.write(format!("{name}/heading"), self.next.y - 3.0, heading, TextStyle::SmallBold, "chart-member");
        }
        for (index, (lane, lane_name)) in member.lanes.iter().zip(lane_names(member, density)).enumerate() {
            let key = format!("{name}/lane-{index}");
            let row = self.add_row(&key, &lane_name, GAP, density.lane_px);
            self.shapes.extend(rows::lane(&key, lane, row, scale));
            if lane.worker.is_none() {
                self.add_polls(member);
            }
        }
        if let Some((holdings, height)) = member.holdings.as_ref().zip(density.holdings_px) {
            let key = format!("{name}/holdings");
            let row = self.add_row(&key, OWNS, density.polls_px / 2.0, height);
            self.shapes.push(rows::holdings(key, holdings, row, scale));
        }
    }

    fn add_polls(&mut self, member: &MemberChart) {
        let (key, height) = (format!("{}/polls", member.name), self.density.polls_px);
        let row = match self.density.holdings_px {
            Some(_) => self.add_row(&key, POLLS, height / 2.0, height),
            None => self.add_row(&key, "", 2.0, height),
        };
        self.shapes.push(rows::polls(key, member, row, self.scale));
    }

    /// The line of the present, and how long ago the lanes begin.
    fn add_axis(&mut self, top: f64) {
        let ConsumerChart { window, now, .. } = self.chart;
        let (x, baseline) = (self.scale.x(*now), top - 4.0);
        let present = label(x, baseline, NOW.to_owned(), "quiet").centred();
        let past = label(self.scale.left, baseline, ago(now.0 - window.start.0), "quiet");
        let mut shape = Shape::new("axis".into(), Point::default(), "");
        if *now <= window.end {
            shape = shape.path(Path::at(x, top).vertical_to(self.next.y + 3.0), "chart-now");
        }
        for line in [present, past].into_iter().skip(usize::from(*now > window.end)) {
            let taken = self.shapes.first().into_iter().chain([&shape]).flat_map(Shape::text_bounds);
            let area = text::bounds(&line);
            if { taken }
                .all(|(_, other)| !other.overlaps(Bounds { x: area.x - GAP, width: area.width + 2.0 * GAP, ..area }))
            {
                shape = shape.text(line);
            }
        }
        self.shapes.push(shape);
    }

    fn add_sentences(&mut self) {
        let is_overdue = self.chart.longest_gap().is_some_and(|(_, gap)| gap.is_overdue());
        let (mut sentences, width) = (self.chart.poll_sentences(), self.inner.width);
        if width_px(&sentences.join(" "), TextStyle::Small) <= width {
            sentences = vec![sentences.join(" ")];
        }
        self.next.y += 5.0;
        for (index, line) in sentences.iter().flat_map(|it| wrap(it, TextStyle::Small, width)).enumerate() {
            self.next.y += LINE_PX;
            let class = if is_overdue { "chart-overdue" } else { "quiet" };
            self.write(format!("sentence/{index}"), self.next.y, line, TextStyle::Small, class);
        }
    }
}

fn lane_names(member: &MemberChart, density: Density) -> impl Iterator<Item = String> {
    member.lanes.iter().map(move |lane| match lane.worker {
        None if density.holdings_px.is_none() => member.name.clone(),
        _ => member.lane_name(lane),
    })
}
