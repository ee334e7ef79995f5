//! Chooses the largest scale at which a picture fits its box, and shares it between the stops of a lesson.

use kafka_lab_model::ids::Endpoint;
use kafka_lab_view::frame::Frame;
use kafka_lab_view::frame::picture::Host;

use super::spacing::{Clearances, Spacing};
use super::{Answer, Layout, SizeClass, View};

/// A narrower stage has no room for names beside the logs.
const SIDE_BY_SIDE_PX: f64 = 700.0;
/// A wide picture shrinks this far if that spares it from scrolling.
const ZOOM_MIN: i8 = -2;
/// Keeping logs in place may make them this much smaller than the fullest stop alone would.
const SHARING_COST_MAX: i8 = 2;
/// A wide stage is often read from afar. Each width has the zoom at which labels are a sixtieth of its projector's
/// height (1080 and 768 px), and sharing doesn't go below that.
const READABLE_ZOOMS: [(f64, i8); 2] = [(1050.0, 5), (1000.0, 1)];
/// The width of the column to the left of the logs.
pub(super) const SIDE: &str = "side";

/// The proportions of a picture. Passing them on to the next frame's layout keeps the picture steady: bodies may then
/// grow and the scale may drop, but neither goes back.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Fit {
    /// The scale is 1 plus this many tenths.
    zoom: i8,
    /// Brokers have their names above their logs instead of beside them.
    pub(super) is_stacked: bool,
    sizes: Vec<(String, f64)>,
    pub(super) clearances: Clearances,
}

/// A picture at which a lesson waits, with the question that it asks there.
pub type Stop = (Frame, Option<Answer>);

impl Fit {
    #[must_use]
    pub fn scale(&self) -> f64 {
        1.0 + f64::from(self.zoom) / 10.0
    }

    /// The largest size that has been asked for under this name.
    pub(super) fn reserve(&mut self, name: String, size: f64) -> f64 {
        if let Some((_, largest)) = self.sizes.iter_mut().find(|(known, _)| *known == name) {
            *largest = largest.max(size);
            return *largest;
        }
        self.sizes.push((name, size));
        size
    }

    /// A fit for each stop. Consecutive stops with the same logs get the same one, so that those logs stay in place,
    /// for as long as there is room for all that these stops draw around them.
    #[must_use]
    pub fn of_stops(stops: &[Stop], view: &View) -> Vec<Fit> {
        let mut fits: Vec<Fit> = Vec::new();
        // The stops that share the latest fit, and the lowest zoom that one of them has on its own.
        let (mut first, mut own_zoom) = (0, i8::MAX);
        let readable_zoom = READABLE_ZOOMS.iter().find(|(width, _)| view.width_px >= *width).map_or(0, |it| it.1);
        for (index, (frame, answer)) in stops.iter().enumerate() {
            let alone = Layout::of(frame, &View { answer: answer.clone(), fit: None, ..view.clone() }).fit.for_logs();
            own_zoom = own_zoom.min(alone.zoom);
            let ids = |frame: &Frame| frame.tapes.iter().map(|tape| tape.id.clone()).collect::<Vec<_>>();
            let has_same_logs = !frame.tapes.is_empty() && ids(frame) == ids(&stops[first].0);
            let zoom_min = (own_zoom - SHARING_COST_MAX).max(own_zoom.min(readable_zoom));
            let shared = fits.last().filter(|_| has_same_logs);
            let shared = shared.and_then(|fit| fit.extended(&stops[first..=index], &alone, zoom_min, view));
            if shared.is_none() {
                (first, own_zoom) = (index, alone.zoom);
            }
            fits.truncate(first);
            fits.resize(index + 1, shared.unwrap_or(alone));
        }
        fits
    }

    /// A fit for all of these stops. `self` is one for all but the last, and `alone` one for the last.
    fn extended(&self, stops: &[Stop], alone: &Fit, zoom_min: i8, view: &View) -> Option<Fit> {
        let add = |fit: Fit, (frame, answer): &Stop| {
            let layout = Layout::unspaced(frame, &View { answer: answer.clone(), ..view.clone() }, fit);
            layout.fits(view).then(|| layout.fit.for_logs())
        };
        let last = stops.last()?;
        let unchanged = (self.zoom <= alone.zoom).then(|| add(self.clone(), last)).flatten();
        unchanged.or_else(|| {
            let zooms = (zoom_min..=self.zoom.min(alone.zoom)).rev();
            let mut styles = vec![self.is_stacked, alone.is_stacked];
            styles.dedup();
            let mut fresh = zooms.flat_map(|zoom| styles.iter().map(move |is_stacked| Fit::new(zoom, *is_stacked)));
            fresh.find_map(|fit| stops.iter().rev().try_fold(fit, add))
        })
    }

    /// The picture isn't enlarged, so it may be short of height.
    pub(super) fn is_tight(&self) -> bool {
        self.zoom <= 0
    }

    fn new(zoom: i8, is_stacked: bool) -> Fit {
        Fit { zoom, is_stacked, ..Fit::default() }
    }

    /// Keeps only what decides where the logs are.
    fn for_logs(mut self) -> Fit {
        self.sizes.retain(|(name, _)| name == SIDE);
        self
    }
}

impl Layout {
    #[must_use]
    pub fn of(frame: &Frame, view: &View) -> Self {
        let is_phone = view.size_class() == SizeClass::Phone;
        let narrowest = if is_phone { 380.0 } else { 570.0 };
        let zoom_max = view.height_px.map_or(0, |_| ((view.width_px / narrowest - 1.0) * 10.0).clamp(0.0, 15.0) as i8);
        let is_in_broker = |(host, _): &(Host, _)| matches!(host, Host::Log(_) | Host::Node(Endpoint::Broker(_)));
        let has_instruments = frame.picture.has_epoch_stamps || frame.picture.instruments.iter().any(is_in_broker);
        let may_stack = !is_phone && !has_instruments;
        // One or two brokers leave height to spare, so their logs get the whole width.
        let is_stacked = is_phone
            || view.width_px < SIDE_BY_SIDE_PX
            || may_stack && view.height_px.is_some() && frame.tapes.len() <= 2;
        let mut layout = Layout::unspaced(frame, view, view.fit.clone().unwrap_or(Fit::new(zoom_max, is_stacked)));
        if view.fit.is_some() && !layout.fits(view) {
            // Giving up the reserved room moves less than changing the scale does.
            let fit = Fit { clearances: Clearances::default(), ..layout.fit };
            layout = Layout::unspaced(frame, view, fit);
        }
        while layout.fit.zoom > 0 && !layout.fits(view) {
            let stacks = may_stack && !layout.fit.is_stacked && layout.is_low_enough(view);
            layout = Layout::unspaced(frame, view, Fit::new(layout.fit.zoom - i8::from(!stacks), is_stacked || stacks));
        }
        if !layout.is_low_enough(view) {
            let smaller = |zoom| Layout::unspaced(frame, view, Fit::new(zoom, view.width_px < SIDE_BY_SIDE_PX));
            let is_hopeless = view.height_px.is_some_and(|height| layout.height_px > 1.6 * height);
            let zooms = (ZOOM_MIN..=layout.fit.zoom).rev().filter(|_| !is_phone && !is_hopeless);
            let fitting = zooms.map(smaller).find(|smaller| smaller.is_low_enough(view));
            layout = fitting.unwrap_or_else(|| if layout.fit.zoom < 0 { smaller(0) } else { layout });
        }
        match view.height_px.filter(|_| layout.is_low_enough(view)) {
            Some(height) => {
                let spacing = layout.spacing_for(height / layout.fit.scale());
                Layout::with(frame, view, layout.fit, spacing)
            }
            None => layout,
        }
    }

    fn unspaced(frame: &Frame, view: &View, fit: Fit) -> Layout {
        let mut layout = Layout::with(frame, view, fit, Spacing::default());
        let clearances = layout.clearances();
        layout.fit.clearances.include(&clearances);
        layout
    }

    fn is_low_enough(&self, view: &View) -> bool {
        view.height_px.is_none_or(|height| self.reserved_height_px() * self.fit.scale() <= height)
    }

    fn fits(&self, view: &View) -> bool {
        const COLUMNS_ENOUGH: f64 = 13.0;
        let shows_enough = self.content_width_px <= self.width_px
            || self.log_window().width >= COLUMNS_ENOUGH * self.metrics.pitch
            || self.fit.is_tight();
        shows_enough && self.is_low_enough(view)
    }
}
