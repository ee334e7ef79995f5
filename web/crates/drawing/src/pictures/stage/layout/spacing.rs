//! Hands out a picture's spare height so that its logs stay at the same heights from one frame to the next.

use super::{Layout, SizeClass};

/// A message's path grows by up to this much.
const STRETCH_PX: f64 = 24.0;
/// Or by up to this much, if the picture would otherwise fill less than [`FILL`] of the height.
const STRETCH_MAX_PX: f64 = 110.0;
const FILL: f64 = 0.85;
/// If that isn't enough, logs and a group's lanes move apart by up to this much.
const ROW_GAP_MAX_PX: f64 = 24.0;

/// The room that a picture needs around its logs' cells.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Clearances {
    /// Above each log's cells, and below the last one's. Without logs, it is the whole height.
    heights_px: Vec<f64>,
    /// The channels that may stretch: above the first log, and below it.
    channels: [usize; 2],
}

impl Clearances {
    /// Grows to cover `other` too. With another number of logs, it starts over.
    pub(super) fn include(&mut self, other: &Clearances) {
        if self.heights_px.len() != other.heights_px.len() {
            return self.clone_from(other);
        }
        self.heights_px.iter_mut().zip(&other.heights_px).for_each(|(own, other)| *own = own.max(*other));
        self.channels = [0, 1].map(|side| self.channels[side].max(other.channels[side]));
    }
}

/// The space that is added to a picture.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Spacing {
    pub(super) top_px: f64,
    pub(super) first_channel_px: f64,
    /// To each channel that may stretch.
    pub(super) stretch_px: f64,
    /// Between two logs, or two of a group's lanes.
    pub(super) row_gap_px: f64,
    /// Above each log. The first one's is in `top_px` or `first_channel_px`.
    log_pads_px: Vec<f64>,
    /// Counted while the picture is stacked, as in [`Clearances`].
    pub(super) channels: [usize; 2],
}

impl Layout {
    pub(super) fn clearances(&self) -> Clearances {
        let tops = self.tapes.iter().map(|row| row.cell_top).chain([self.height_px]);
        let bottoms = [0.0].into_iter().chain(self.tapes.iter().map(|row| row.cell_bottom));
        let heights_px = tops.zip(bottoms).map(|(top, bottom)| top - bottom).collect();
        Clearances { heights_px, channels: self.spacing.channels }
    }

    /// The height of this unspaced layout, once it has all the room that its fit reserves.
    pub(super) fn reserved_height_px(&self) -> f64 {
        let cells = self.tapes.iter().map(|row| row.cell_bottom - row.cell_top);
        cells.chain(self.fit.clearances.heights_px.iter().copied()).sum()
    }

    /// What this unspaced layout lacks to reach its reserved room, and to fill `available_px`.
    pub(super) fn spacing_for(&self, available_px: f64) -> Spacing {
        let (own, reserved, needed) = (self.clearances(), &self.fit.clearances, self.reserved_height_px());
        let spare = (available_px - needed).max(0.0);
        let [above, below] = reserved.channels.map(|count| count as f64);
        let wanted = ((FILL * available_px - needed) / (above + below).max(1.0)).clamp(STRETCH_PX, STRETCH_MAX_PX);
        let stretch_px = wanted.min(spare / (above + below + 1.0)).floor();
        let stretched = stretch_px * (above + below);
        let rows = self.tapes.len().saturating_sub(1) + self.groups.iter().map(|it| it.lanes.len()).sum::<usize>();
        let row_gap_px = ((FILL * available_px - needed - stretched) / rows.max(1) as f64)
            .clamp(0.0, self.metrics.pick(ROW_GAP_MAX_PX, 8.0))
            .floor();
        // Narrow pictures usually come in pairs, which are easier to compare if they start level.
        let left = spare - stretched - row_gap_px * rows as f64;
        let centring = if self.size == SizeClass::Phone && self.metrics.detail.is_none() { 0.0 } else { left / 2.0 };
        let mut log_pads_px: Vec<f64> = reserved.heights_px.iter().zip(own.heights_px).map(|(a, b)| a - b).collect();
        log_pads_px.pop();
        let first_pad = log_pads_px.first_mut().map_or(0.0, std::mem::take);
        let missing_channels = if self.tapes.is_empty() { 0.0 } else { above - own.channels[0] as f64 };
        // A row of clients stays at the top, with its buttons, and its wires take up the difference.
        let lacking_px = first_pad + missing_channels * stretch_px;
        let first_channel_px = if own.channels[0] > 0 { lacking_px } else { 0.0 };
        let top_px = centring.floor() + lacking_px - first_channel_px;
        Spacing { top_px, first_channel_px, stretch_px, row_gap_px, log_pads_px, channels: [0, 0] }
    }

    /// The space to add above the log that is stacked next.
    pub(super) fn next_log_pad_px(&self) -> f64 {
        self.spacing.log_pads_px.get(self.tapes.len()).map_or(0.0, |pad| pad + self.spacing.row_gap_px)
    }
}
