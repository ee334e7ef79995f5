//! Which part of the run belongs to which sentences.

use kafka_lab_sim::timeline::Run;

use web_platform::content::{PieceText, SceneText};
use web_playback::player::Moment;

/// The part of the run that a beat plays, piece by piece.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stretch {
    pub begins: Moment,
    /// Where its pieces end. There is one at least.
    pub stops: Vec<Moment>,
    /// So many pieces are read before its question; without one, all of them.
    pub before: usize,
}

impl Stretch {
    /// Those of all beats of a scene, in order.
    pub(super) fn all(text: &SceneText, run: &Run) -> Vec<Stretch> {
        let at = |mark: &str| Moment(run.moment_of_mark(mark).unwrap_or_default());
        let stops = |pieces: &[PieceText], end: Moment| -> Vec<Moment> {
            pieces.iter().map(|piece| piece.stop.as_deref().map_or(end, at)).collect()
        };
        let mut end = Moment(run.len());
        let mut stretches: Vec<Stretch> = text
            .beats
            .iter()
            .rev()
            .map(|beat| {
                let asks_at = beat.ask.as_ref().map_or(end, |ask| at(&ask.at));
                let (mut all, after) = (stops(&beat.text, asks_at), stops(&beat.after, end));
                let before = all.len();
                all.extend(after);
                let begins = at(&beat.id);
                end = begins;
                Stretch { begins, stops: all, before }
            })
            .collect();
        stretches.reverse();
        stretches
    }

    /// How many pieces there are.
    pub(super) fn len(&self) -> usize {
        self.stops.len()
    }

    /// Where the run stands while this piece is read.
    pub(super) fn stop(&self, piece: usize) -> Moment {
        self.stops.get(piece).or(self.stops.last()).copied().unwrap_or(self.begins)
    }

    /// From where to where this piece plays.
    pub fn piece(&self, piece: usize) -> (Moment, Moment) {
        (piece.checked_sub(1).map_or(self.begins, |before| self.stop(before)), self.stop(piece))
    }

    /// The piece that is played or read at this moment of the run.
    pub fn piece_at(&self, moment: Moment) -> usize {
        self.stops.partition_point(|stop| *stop < moment).min(self.stops.len().saturating_sub(1))
    }

    /// Where it asks; without a question, where it ends.
    pub fn asks_at(&self) -> Moment {
        self.stop(self.before.saturating_sub(1))
    }

    pub(super) fn stops(&self) -> impl Iterator<Item = Moment> {
        self.stops.iter().copied()
    }
}
