//! Maps offsets to columns and back. Each offset has one, except that a run of gaps shares one if room is short.

use std::ops::Range;

use kafka_lab_model::ids::Offset;
use kafka_lab_picture::frame::{CellKind, Frame, Tape, TapeId};

use super::Layout;

/// The runs of two or more offsets at which every log has a gap and no reader, ascending.
pub(super) fn folds(frame: &Frame) -> Vec<Range<Offset>> {
    let Some(first) = frame.tapes.first().filter(|tape| !matches!(tape.id, TapeId::File(_))) else { return Vec::new() };
    let is_empty_at = |tape: &Tape, offset: Offset| {
        let cell = tape.cells.binary_search_by_key(&offset, |cell| cell.offset);
        cell.is_ok_and(|index| tape.cells[index].kind == CellKind::Gap)
            && tape.marks.iter().all(|mark| mark.offset != offset)
    };
    let gaps = first.cells.iter().filter(|cell| cell.kind == CellKind::Gap).map(|cell| cell.offset);
    let gaps: Vec<Offset> = gaps.filter(|gap| frame.tapes.iter().all(|tape| is_empty_at(tape, *gap))).collect();
    let runs = gaps.chunk_by(|left, right| left.plus(1) == *right).filter(|run| run.len() > 1);
    runs.map(|run| run[0]..run[0].plus(run.len() as i64)).collect()
}

impl Layout {
    pub(in crate::pictures::stage) fn fold_at(&self, offset: Offset) -> Option<&Range<Offset>> {
        self.folds.iter().find(|fold| fold.contains(&offset))
    }

    /// The left border of an offset's column, on the scrolled plane. The gaps in a fold divide its width evenly.
    #[must_use]
    pub fn x_from_offset(&self, offset: Offset) -> f64 {
        let saved = self.folds.iter().map(|fold| {
            let length = (fold.end.0 - fold.start.0) as f64;
            (offset.0.saturating_sub(fold.start.0) as f64).clamp(0.0, length) * (length - 1.0) / length
        });
        let columns = offset.0.saturating_sub(self.origin.0) as f64 - saved.sum::<f64>();
        self.metrics.tape_x + columns * self.metrics.pitch
    }

    /// The first offset in the column at `x`. Left of the ruler this is less than its first offset.
    #[must_use]
    pub fn offset_from_x(&self, x: f64) -> Offset {
        let columns = ((x - self.metrics.tape_x) / self.metrics.pitch).floor() as i64;
        let skip = |offset: Offset, fold: &Range<Offset>| {
            if offset > fold.start { offset.plus(fold.end.0 - fold.start.0 - 1) } else { offset }
        };
        self.folds.iter().fold(self.origin.plus(columns), skip)
    }

    /// The border between two columns that lies nearest to `x`, as the offset right of it.
    #[must_use]
    pub fn border_from_x(&self, x: f64) -> Offset {
        self.offset_from_x(x + self.metrics.pitch / 2.0)
    }

    /// Where a mark between two cells stands: the middle of the gap left of the offset's cell.
    #[must_use]
    pub fn border_x(&self, offset: Offset) -> f64 {
        self.x_from_offset(offset) - (self.metrics.pitch - self.metrics.cell_width) / 2.0
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::pictures::stage::layout::View;
    use kafka_lab_picture::frame::on_stage;
    use kafka_lab_sim::command::Script;
    use kafka_lab_sim::timeline::Run;

    fn compacted(ending: &str, width_px: f64) -> Layout {
        let sends = ["a", "a", "a", "b", "a", "c", "a", "a", "a"].map(|key| format!("send p1 key={key}\nwait 40\n"));
        let script = format!(
            "version 1\ncluster brokers=1 cleanup.policy=compact segment.ms=1h\nproducer p1\n\
             {}wait 2h\nsend p1 key=d\nwait 1m\n{ending}",
            sends.concat()
        );
        Layout::of(&on_stage(Run::play(&Script::parse(&script).script).end(), None), &View::of_width(width_px))
    }

    #[test]
    fn runs_of_gaps_take_one_column_and_a_single_gap_keeps_its_own() {
        let layout = compacted("", 390.0);
        assert_eq!(layout.folds, [Offset(0)..Offset(3), Offset(6)..Offset(8)]);
        for (column, offset) in (0_u8..).zip([0, 3, 4, 5, 6, 8, 9, 10].map(Offset)) {
            let x = layout.metrics.tape_x + f64::from(column) * layout.metrics.pitch;
            assert_eq!((layout.x_from_offset(offset), layout.offset_from_x(x + 1.0)), (x, offset));
        }
    }

    #[test]
    fn gaps_stay_in_place_while_they_fit() {
        assert_eq!(compacted("", 1_200.0).folds, []);
    }

    #[test]
    fn a_reader_in_a_gap_keeps_its_column() {
        let layout = compacted("consumer c1 poll=hand\nseek c1 offset=2", 390.0);
        assert_eq!(layout.folds, [Offset(0)..Offset(2), Offset(6)..Offset(8)]);
    }
}
