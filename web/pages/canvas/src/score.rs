//! Turns an attack's verdicts into points.

use kafka_lab_design::design::{Promise, Verdict};
use leptos::prelude::*;

use super::board::Board;
use super::{Score, Scored};

/// Every design has to pass these checks, which earn no points.
pub(super) fn is_basic(promise: &Promise) -> bool {
    promise.weight == 0 && promise.id.starts_with("basic-")
}

fn weight(promises: &[Promise]) -> usize {
    promises.iter().map(|promise| usize::from(promise.weight)).sum()
}

impl Board {
    /// None until every promise of the design as it is now has its verdict.
    pub(super) fn score(self) -> Option<Score> {
        let verdicts = self.attacking.verdicts();
        if !self.is_current.get() || verdicts.len() < self.promises.with(Vec::len) {
            return None;
        }
        let is_clear = verdicts.iter().all(|(_, verdict)| verdict.is_kept());
        let scored = |(Promise { id, says, weight, .. }, verdict): (Promise, Verdict)| Scored {
            id,
            says,
            weight,
            kept: verdict.is_kept(),
            reason: verdict.says,
        };
        let promises: Vec<Scored> = verdicts.into_iter().filter(|(it, _)| !is_basic(it)).map(scored).collect();
        let (total, max) = (weight(&self.promises.read()), self.score_max());
        let kept: usize = promises.iter().filter(|it| it.kept).map(|it| usize::from(it.weight)).sum();
        // A design that doesn't work at all gets no full marks.
        let points = if is_clear { kept } else { kept.min(total.saturating_sub(1)) };
        let is_last_round = !self.has_round_left();
        // The surprise only comes once every promise of the first round is kept.
        let score = if is_last_round { (max + points).saturating_sub(total) } else { points };
        let (brief, solved) = (self.opened.read_value().name(), is_clear && is_last_round);
        Some(Score { brief, promises, points, total, score, max, solved, is_clear })
    }

    /// Whether a surprise that earns points is still to come.
    pub(super) fn has_round_left(self) -> bool {
        self.has_surprise_left() && self.opened.read_value().brief.has_scored_surprise()
    }

    pub(super) fn score_max(self) -> usize {
        let (brief, system) = (&self.opened.read_value().brief, self.system.get_untracked());
        let round = |is_surprised| weight(&system.promises(&brief.promises(is_surprised)));
        round(false) + if brief.has_scored_surprise() { round(true) } else { 0 }
    }
}
