//! What a transport needs from whatever it plays.

/// A position on a timeline, counted in steps of the implementation's choosing. The getters are reactive.
pub trait Cursor: Copy + Send + Sync + 'static {
    fn is_playing(self) -> bool;
    fn position(self) -> usize;
    fn length(self) -> usize;
    /// The position in words.
    fn label(self) -> String;
    fn toggle(self);
    /// Pauses at a position, which is at most the length.
    fn seek(self, position: usize);

    fn step(self) {
        self.seek((self.position() + 1).min(self.length()));
    }

    fn back(self) {
        self.seek(self.position().saturating_sub(1));
    }

    fn seek_end(self) {
        self.seek(self.length());
    }

    /// Whether the play button offers to start again.
    fn offers_replay(self) -> bool {
        false
    }

    /// Where the position is drawn, from 0 to 1.
    fn fraction(self) -> f64 {
        self.position() as f64 / self.length().max(1) as f64
    }

    fn position_at(self, fraction: f64) -> usize {
        (fraction * self.length() as f64).round() as usize
    }
}
