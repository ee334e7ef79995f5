//! How much of a lesson has been on the stage.

/// Which steps of the lesson the stage has stood in; of the last one, at its end.
#[derive(Clone, Debug)]
pub(super) struct Seen {
    /// Where each step begins, and the run's end.
    borders: Vec<usize>,
    seen: Vec<bool>,
    ended: bool,
    last: usize,
}

impl Seen {
    /// `borders`: where each step begins, and the run's end.
    pub(super) fn none_of(borders: Vec<usize>) -> Self {
        let steps = borders.len().saturating_sub(1);
        Seen { borders, seen: vec![false; steps], ended: false, last: 0 }
    }

    /// The stage stands at `moment` now; `played` if it came there by playing, past all that lies between.
    pub(super) fn note(&mut self, moment: usize, played: bool) {
        let from = if played { self.last.min(moment) } else { moment };
        for (seen, ends) in self.seen.iter_mut().zip(self.borders.windows(2)) {
            *seen |= ends[0] < moment && (from < ends[1] || from == ends[0]);
        }
        // What is begun is seen by its border to the next; the last has none.
        if let (Some(seen), Some(end)) = (self.seen.last_mut(), self.borders.last()) {
            self.ended |= moment >= *end;
            *seen = self.ended;
        }
        self.last = moment;
    }

    pub(super) fn starting_at(self, moment: usize) -> Self {
        Seen { last: moment, ..self }
    }

    /// Counts a step as seen, wherever the stage is.
    pub(super) fn mark(&mut self, step: usize) {
        self.ended |= step + 1 == self.seen.len();
        if let Some(seen) = self.seen.get_mut(step) {
            *seen = true;
        }
    }

    pub(super) fn flags(&self) -> &[bool] {
        &self.seen
    }

    pub(super) fn count(&self) -> usize {
        self.seen.iter().filter(|seen| **seen).count()
    }

    /// The step that begins at or before the moment.
    pub(super) fn at(&self, moment: usize) -> Option<usize> {
        let begun = self.borders.partition_point(|border| *border <= moment);
        begun.min(self.seen.len()).checked_sub(1)
    }
}
