//! Chooses the largest scale at which a picture fits its box.

use kafka_lab_model::ids::Endpoint;
use kafka_lab_view::frame::Frame;
use kafka_lab_view::frame::picture::Host;

use super::{Layout, SizeClass, View};

/// A narrower stage has no room for names beside the logs.
const SIDE_BY_SIDE_PX: f64 = 700.0;

/// The proportions of a picture. Passing them on to the next frame's layout keeps the picture steady: bodies may then
/// grow and the scale may drop, but neither goes back.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Fit {
    /// The scale is 1 plus this many tenths.
    zoom: u8,
    /// Brokers have their names above their logs instead of beside them.
    pub(super) is_stacked: bool,
    sizes: Vec<(String, f64)>,
}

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
}

impl Layout {
    #[must_use]
    pub fn of(frame: &Frame, view: &View) -> Self {
        let is_phone = SizeClass::of_width(view.width_px) == SizeClass::Phone;
        let narrowest = if is_phone { 380.0 } else { 570.0 };
        let zoom_max = view.height_px.map_or(0, |_| ((view.width_px / narrowest - 1.0) * 10.0).min(15.0) as u8);
        let is_in_broker = |(host, _): &(Host, _)| matches!(host, Host::Log(_) | Host::Node(Endpoint::Broker(_)));
        let may_stack = !is_phone && !frame.picture.instruments.iter().any(is_in_broker);
        // One or two brokers leave height to spare, so their logs get the whole width.
        let is_stacked =
            view.width_px < SIDE_BY_SIDE_PX || may_stack && view.height_px.is_some() && frame.tapes.len() <= 2;
        let mut fit = view.fit.clone().unwrap_or(Fit { zoom: zoom_max, is_stacked, sizes: Vec::new() });
        loop {
            let layout = Layout::with(frame, view, fit.clone(), 0.0);
            let spare = view.height_px.map_or(0.0, |height| height / fit.scale() - layout.height_px);
            if fit.zoom == 0 || spare >= 0.0 && layout.shows_enough_columns() {
                return if spare > 0.0 { Layout::with(frame, view, fit, spare) } else { layout };
            }
            let stacks = may_stack && !fit.is_stacked && spare >= 0.0;
            fit = Fit { zoom: fit.zoom - u8::from(!stacks), is_stacked: is_stacked || stacks, sizes: Vec::new() };
        }
    }

    fn shows_enough_columns(&self) -> bool {
        const ENOUGH: f64 = 13.0;
        self.content_width_px <= self.width_px || self.log_window().width >= ENOUGH * self.metrics.pitch
    }
}
