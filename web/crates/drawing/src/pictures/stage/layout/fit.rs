//! Chooses the largest scale at which a picture fits its box, and shares it between the stops of a lesson.
//!
//! Consecutive stops with the same logs reserve the room that any of them needs, so a log only moves when the stage
//! can't hold them all.

use kafka_lab_analysis::mentions::Mentions;
use kafka_lab_picture::frame::Frame;

use super::spacing::{Clearances, Spacing};
use super::{Answer, Detail, Layout, Metrics, SizeClass, View};

/// A narrower picture has no room for compact rows, without and with buttons.
const COMPACT_MIN_PX: [f64; 2] = [380.0, 600.0];
/// Half of a phone has no room for a band beside a log.
const ROWS_MIN_PX: f64 = 260.0;
/// Instead of shrinking, a wide picture gets smaller records and bands.
const ZOOM_DENSE: i8 = -1;
const SMALL_PX: f64 = 480.0;
const LARGE_PX: f64 = 640.0;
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
    /// The scale is 1 plus this many tenths. Below [`ZOOM_DENSE`] come the levels of [`Detail`].
    zoom: i8,
    /// Brokers have their bands above their logs instead of beside them.
    pub(super) is_stacked: bool,
    sizes: Vec<(String, f64)>,
    pub(super) clearances: Clearances,
}

/// A picture at which a lesson waits.
#[derive(Clone, Debug)]
pub struct Stop {
    pub frame: Frame,
    /// To the question that is asked there.
    pub answer: Option<Answer>,
    pub mentions: Mentions,
}

impl Fit {
    #[must_use]
    pub fn scale(&self) -> f64 {
        1.0 + f64::from(self.zoom.max(0)) / 10.0
    }

    /// `None` unless the picture is compact.
    #[must_use]
    pub fn detail(&self) -> Option<Detail> {
        Detail::ALL.get(usize::try_from(ZOOM_DENSE - 1 - self.zoom).ok()?).copied()
    }

    fn compact(detail: Detail, is_stacked: bool) -> Fit {
        Fit::new(ZOOM_DENSE - 1 - detail as i8, is_stacked)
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
        let readable_zoom = view.readable_zoom();
        for (index, stop @ Stop { frame, .. }) in stops.iter().enumerate() {
            let alone = Layout::of(frame, &View { fit: None, ..view.at(stop) }).fit.for_logs();
            own_zoom = own_zoom.min(alone.zoom);
            let ids = |frame: &Frame| frame.tapes.iter().map(|tape| tape.id.clone()).collect::<Vec<_>>();
            let has_same_logs = !frame.tapes.is_empty() && ids(frame) == ids(&stops[first].frame);
            let zoom_min = (own_zoom - SHARING_COST_MAX).max(own_zoom.min(readable_zoom));
            // On a large stage, one full stop doesn't make those before it dense.
            let zoom_min =
                if view.is_large() && !fits.last().is_some_and(Fit::is_dense) { zoom_min.max(0) } else { zoom_min };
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
        let add = |fit: Fit, stop: &Stop| {
            let layout = Layout::unspaced(&stop.frame, &view.at(stop), fit);
            layout.fits(view).then(|| layout.fit.for_logs())
        };
        let last = stops.last()?;
        // A compact picture has no room to spare for its neighbours.
        if self.detail().or(alone.detail()).is_some() {
            return None;
        }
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

    pub(in crate::pictures::stage) fn is_dense(&self) -> bool {
        self.zoom <= ZOOM_DENSE
    }

    pub(super) fn new(zoom: i8, is_stacked: bool) -> Fit {
        Fit { zoom, is_stacked, ..Fit::default() }
    }

    /// Keeps only what decides where the logs are.
    fn for_logs(mut self) -> Fit {
        self.sizes.retain(|(name, _)| name == SIDE);
        self
    }
}

impl View {
    /// Every picture in such a box is compact, so that its buttons don't come and go from stop to stop.
    #[must_use]
    pub fn is_small(&self) -> bool {
        self.width_px < Metrics::SLOTS_MIN_PX && self.height_px.is_some_and(|height| height < SMALL_PX)
    }

    pub(super) fn is_large(&self) -> bool {
        self.height_px.is_some_and(|height| height > LARGE_PX)
    }

    pub(super) fn readable_zoom(&self) -> i8 {
        READABLE_ZOOMS.iter().find(|(width, _)| self.width_px >= *width).map_or(0, |it| it.1)
    }

    /// The proportions to try, the best first.
    fn candidates(&self, frame: &Frame) -> impl Iterator<Item = Fit> {
        let is_small = self.is_small();
        // Replicas are compared, which is easier in rows. A lone log needs the width.
        let is_slim = self.width_px < ROWS_MIN_PX;
        let has_cards = is_slim || frame.tapes.len() == 1 || frame.tapes.len() == 2 && frame.has_lanes();
        let levels = Detail::ALL.into_iter().filter(|_| self.height_px.is_some());
        let compact = levels.flat_map(|detail| [Fit::compact(detail, true), Fit::compact(detail, false)]);
        let rows_from = if frame.tapes.len() == 1 { Detail::NamedOnly } else { Detail::ClientRows };
        let compact = compact.filter(move |fit| match fit.is_stacked {
            true => has_cards,
            false => !is_slim && (!has_cards || fit.detail() >= Some(rows_from)),
        });
        self.roomy_candidates().filter(move |_| !is_small).chain(compact)
    }

    /// Rows come before labels that are too small.
    fn roomy_candidates(&self) -> impl Iterator<Item = Fit> {
        let (width, is_phone) = (self.width_px, self.size_class() == SizeClass::Phone);
        let flanks = self.flanks.0.iter().filter(|has| **has).count() as f64 * 130.0;
        let narrowest = if is_phone { 390.0 } else { 640.0 + flanks };
        let largest = self.height_px.map_or(0, |_| ((width / narrowest - 1.0) * 10.0).clamp(0.0, 15.0) as i8);
        let (readable, compact_px) = (self.readable_zoom(), COMPACT_MIN_PX[usize::from(self.has_buttons)] + flanks);
        let zooms = (if is_phone { 0 } else { ZOOM_DENSE }..=largest).rev();
        let all = zooms.flat_map(|zoom| [Fit::new(zoom, true), Fit::new(zoom, false)]);
        all.filter(move |fit| {
            fit.is_stacked
                || fit.zoom <= readable
                    && width / fit.scale() >= compact_px + if fit.is_dense() { 0.0 } else { flanks / 4.0 }
        })
    }
}

impl Layout {
    #[must_use]
    pub fn of(frame: &Frame, view: &View) -> Self {
        // Two worlds on a phone are one above the other, so each is as low as it can be with its logs whole.
        if view.size_class() == SizeClass::Phone
            && view.height_px.is_none()
            && !view.has_buttons
            && frame.tapes.len() > 2
            && view.fit.as_ref().is_none_or(|fit| !fit.is_stacked)
        {
            let compact = Layout::unspaced(frame, view, view.fit.clone().unwrap_or_default());
            return match compact.content_width_px <= compact.width_px {
                true => compact,
                false => Layout::unspaced(frame, view, Fit::new(0, true)),
            };
        }
        // Giving up the reserved room moves less than changing the scale does.
        let kept =
            view.fit.iter().flat_map(|fit| [fit.clone(), Fit { clearances: Clearances::default(), ..fit.clone() }]);
        let fresh = view.candidates(frame).filter(|fit| view.fit.as_ref().is_none_or(|kept| fit.zoom <= kept.zoom));
        let mut tried = kept.chain(fresh).map(|fit| Layout::unspaced(frame, view, fit));
        let is_hopeless =
            |it: &Layout| it.fit.zoom <= 0 && view.height_px.is_some_and(|height| it.height_px > 3.0 * height);
        let layout = tried.find(|layout| layout.fits(view) || is_hopeless(layout)).unwrap_or_else(|| {
            // It shrinks as little as it can, or scrolls as little as it can without leaving anything out.
            let is_allowed = |fit: &Fit| view.shrinks || fit.detail() < Some(Detail::Brief);
            let lowest = view.candidates(frame).take_while(is_allowed).last();
            Layout::unspaced(frame, view, lowest.unwrap_or_default())
        });
        match view.height_px.filter(|_| layout.is_low_enough(view)) {
            Some(height) => {
                let spacing = layout.spacing_for(height / layout.fit.scale());
                Layout::with(frame, view, layout.fit, spacing)
            }
            None => layout,
        }
    }

    pub(super) fn unspaced(frame: &Frame, view: &View, fit: Fit) -> Layout {
        let mut layout = Layout::with(frame, view, fit, Spacing::default());
        let clearances = layout.clearances();
        layout.fit.clearances.include(&clearances);
        layout
    }

    pub(super) fn is_low_enough(&self, view: &View) -> bool {
        view.height_px.is_none_or(|height| self.reserved_height_px() * self.fit.scale() <= height)
    }

    fn fits(&self, view: &View) -> bool {
        // The start of a log scrolls away before labels get too small to read.
        let columns_enough = if self.fit.zoom <= view.readable_zoom() { 7.0 } else { 13.0 };
        let shows_enough = self.content_width_px <= self.width_px
            || self.log_window().width >= columns_enough * self.metrics.pitch
            || self.fit.detail().is_some()
            || view.height_px.is_none()
            || self.fit.is_tight() && self.size == SizeClass::Phone;
        // Where traffic flows, records get narrower instead of scrolling.
        let is_legible = self.metrics.cell_width >= 32.0 || self.fit.is_tight();
        (if self.flow.is_some() { is_legible } else { shows_enough }) && self.is_low_enough(view)
    }
}
