//! The player: a plain struct with commands, moved on by a delta. It knows no window and no clock,
//! so it is tested without either.

use std::ops::Range;
use std::sync::Arc;

use super::beat::{Beat, BeatKind, Moment};
use super::clock::Schedule;

/// The speeds that the transport offers, slowest first, and how they are shown.
pub const SPEEDS: [(f64, &str); 5] =
    [(0.25, "0.25\u{d7}"), (0.5, "0.5\u{d7}"), (1.0, "1\u{d7}"), (2.0, "2\u{d7}"), (4.0, "4\u{d7}")];

/// Long enough to read a caption.
const LINGER_MS: f64 = 2_000.0;

/// The part of a run that a player stays within.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Excerpt {
    /// Both ends can be shown.
    pub moments: Range<Moment>,
    /// Playing waits a little at each of these, ascending, and then continues by itself.
    pub lingers_at: Vec<Moment>,
}

/// What the learner can ask of a player.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum PlayerCommand {
    Play,
    /// Plays on and pauses at the moment; seeks there when it lies behind.
    PlayUntil(Moment),
    Pause,
    /// Pauses when it plays, plays when it is paused; from the end, plays again from the start.
    Toggle,
    /// Shows the next event that the eye must follow, then pauses.
    Step,
    /// Undoes a step, at once.
    Back,
    /// To the moment, at once.
    Seek(Moment),
    Next(BeatKind),
    Previous(BeatKind),
    Speed(f64),
}

/// Where a run stands, and where it is going. Its `Playback` only lends it out for reading.
#[derive(Clone, Debug)]
pub struct Player {
    pub schedule: Schedule,
    pub moment: Moment,
    /// Presentation time.
    pub clock_ms: f64,
    /// Plays until here; `None` is paused.
    pub goal: Option<Moment>,
    /// True from "play" until the end or a pause; a single step is not playing.
    pub playing: bool,
    pub speed: f64,
    /// How many times faster than at that speed this run plays.
    haste: f64,
    /// False with reduced motion: events are shown in turn, nothing moves between them.
    pub motion: bool,
    /// Where "play" stops to let the learner read, ascending. None in a run that has no text.
    pub stops: Arc<[Moment]>,
    /// A question is open here: playing ends there, but a seek may go past it.
    pub held_at: Option<Moment>,
    excerpt: Option<Excerpt>,
    /// How much longer it lingers where it is.
    linger_ms: f64,
}

impl Player {
    #[must_use]
    pub fn new(beats: Arc<[Beat]>) -> Self {
        Player {
            schedule: Schedule::of(beats, false),
            moment: Moment::START,
            clock_ms: 0.0,
            goal: None,
            playing: false,
            speed: 1.0,
            haste: 1.0,
            motion: true,
            stops: Arc::default(),
            held_at: None,
            excerpt: None,
            linger_ms: 0.0,
        }
    }

    /// Puts another run in place and stands at `moment`, paused.
    pub fn load(&mut self, beats: Arc<[Beat]>, moment: Moment) {
        self.schedule = Schedule::of(beats, false);
        (self.stops, self.held_at, self.haste, self.excerpt) = (Arc::default(), None, 1.0, None);
        self.seek(moment);
    }

    /// Pauses at the nearest moment of the excerpt, and never leaves it until another run is loaded.
    pub fn confine(&mut self, excerpt: Excerpt) {
        self.excerpt = Some(excerpt);
        self.seek(self.moment);
    }

    /// The first and the last moment that it can show.
    #[must_use]
    pub fn bounds(&self) -> Range<Moment> {
        let end = self.schedule.end();
        self.excerpt.as_ref().map_or(Moment::START..end, |it| it.moments.start.min(end)..it.moments.end.min(end))
    }

    fn clamp(&self, moment: Moment) -> Moment {
        let bounds = self.bounds();
        moment.clamp(bounds.start, bounds.end)
    }

    /// How long it takes to play from the start of its bounds to here, and to their end, at the usual speed.
    #[must_use]
    pub fn elapsed_and_total_ms(&self) -> (f64, f64) {
        let (bounds, lingers) = (self.bounds(), self.lingers());
        let start_ms = self.schedule.rest_ms(bounds.start);
        let passed = lingers.iter().filter(|moment| self.has_shown(**moment)).count();
        let elapsed_ms = self.clock_ms - start_ms + passed as f64 * LINGER_MS - self.linger_ms;
        (elapsed_ms, self.schedule.rest_ms(bounds.end) - start_ms + lingers.len() as f64 * LINGER_MS)
    }

    /// The moment that is shown after this share of the playing time, from 0 to 1.
    #[must_use]
    pub fn moment_at(&self, fraction: f64) -> Moment {
        let bounds = self.bounds();
        if fraction <= 0.0 || fraction >= 1.0 {
            return if fraction <= 0.0 { bounds.start } else { bounds.end };
        }
        let mut clock_ms = self.schedule.rest_ms(bounds.start) + fraction * self.elapsed_and_total_ms().1;
        for moment in self.lingers() {
            match clock_ms - self.schedule.rest_ms(*moment) {
                ..0.0 => break,
                ..LINGER_MS => return *moment,
                _ => clock_ms -= LINGER_MS,
            }
        }
        self.clamp(self.schedule.moment_at(clock_ms))
    }

    fn lingers(&self) -> &[Moment] {
        self.excerpt.as_ref().map_or(&[], |excerpt| &excerpt.lingers_at)
    }

    fn has_shown(&self, moment: Moment) -> bool {
        moment < self.moment || moment == self.moment && self.clock_ms >= self.schedule.rest_ms(moment)
    }

    /// The way to `goal` plays in ten seconds, if twice as fast is enough for that.
    pub fn hasten(&mut self, goal: Moment) {
        let left_ms = self.schedule.rest_ms(goal) - self.schedule.rest_ms(self.moment);
        self.haste = (left_ms / 10_000.0).clamp(1.0, 2.0);
    }

    /// The way to `goal` takes no longer than this, however fast that is.
    pub(super) fn limit_duration(&mut self, goal: Moment, duration_ms: f64) {
        self.haste = ((self.schedule.rest_ms(goal) - self.schedule.rest_ms(self.moment)) / duration_ms).max(1.0);
    }

    /// How many times faster than usual it plays.
    #[must_use]
    pub fn pace(&self) -> f64 {
        self.speed * self.haste
    }

    /// True while [`Player::advance`] would change something.
    #[must_use]
    pub fn is_moving(&self) -> bool {
        self.goal.is_some()
    }

    /// It stands where an open question has to be answered before it plays on.
    #[must_use]
    pub fn is_held(&self) -> bool {
        self.held_at == Some(self.moment)
    }

    /// Turns motion off or on. What is under way ends at its moment.
    pub fn set_motion(&mut self, motion: bool) {
        self.motion = motion;
        if !motion {
            self.clock_ms = self.schedule.rest_ms(self.moment);
        }
    }

    /// How far the last event has shown: 1 at rest, and always 1 without motion.
    #[must_use]
    pub fn shown(&self) -> f64 {
        if self.motion { self.schedule.shown(self.moment, self.clock_ms) } else { 1.0 }
    }

    pub fn command(&mut self, command: PlayerCommand) {
        match command {
            PlayerCommand::Play => self.play(),
            PlayerCommand::PlayUntil(moment) => self.play_until(moment),
            PlayerCommand::Pause => self.pause(),
            PlayerCommand::Toggle if self.playing => self.pause(),
            PlayerCommand::Toggle => self.play(),
            PlayerCommand::Step => self.step(),
            PlayerCommand::Back => self.seek(self.schedule.step_before(self.moment)),
            PlayerCommand::Seek(moment) => self.seek(moment),
            PlayerCommand::Next(kind) => self.seek_if(self.schedule.next_of(kind, self.moment)),
            PlayerCommand::Previous(kind) => self.seek_if(self.schedule.previous_of(kind, self.moment)),
            PlayerCommand::Speed(speed) => self.speed = speed.max(SPEEDS[0].0).min(SPEEDS[SPEEDS.len() - 1].0),
        }
    }

    /// Lets `delta_ms` of the learner's time pass.
    pub fn advance(&mut self, delta_ms: f64) {
        let Some(goal) = self.goal else { return };
        let delta_ms = delta_ms.max(0.0) * self.pace();
        if self.linger_ms > 0.0 {
            self.linger_ms = (self.linger_ms - delta_ms).max(0.0);
            return;
        }
        let next =
            self.lingers().iter().copied().find(|moment| !self.has_shown(*moment)).map_or(goal, |it| it.min(goal));
        let next_ms = self.schedule.rest_ms(next);
        self.clock_ms = (self.clock_ms + delta_ms).min(next_ms);
        self.moment = self.schedule.moment_at(self.clock_ms).clamp(self.moment, next);
        if self.clock_ms >= next_ms {
            self.moment = next;
            if next == goal { self.pause() } else { self.linger_ms = LINGER_MS }
        }
    }

    fn play(&mut self) {
        if self.moment >= self.bounds().end {
            self.seek(Moment::START);
        }
        let next = self.stops.iter().copied().find(|stop| *stop > self.moment);
        self.play_until(next.unwrap_or(self.schedule.end()));
    }

    fn play_until(&mut self, moment: Moment) {
        let held_at = self.held_at.filter(|held_at| self.moment <= *held_at);
        let moment = self.clamp(moment).min(held_at.unwrap_or(self.schedule.end()));
        if moment <= self.moment {
            return self.seek(moment);
        }
        self.goal = Some(moment);
        self.playing = true;
    }

    /// Stops where it is; a half-shown event is finished at once, so that what is paused can be read.
    fn pause(&mut self) {
        (self.goal, self.playing, self.linger_ms) = (None, false, 0.0);
        if self.schedule.shown(self.moment, self.clock_ms) < 1.0 {
            self.clock_ms = self.schedule.rest_ms(self.moment);
        }
    }

    fn step(&mut self) {
        let from = self.goal.filter(|_| !self.playing).unwrap_or(self.moment);
        let next = self.clamp(self.schedule.step_after(from));
        if !self.motion {
            return self.seek(next);
        }
        // A second step before the first has been shown ends the first.
        if from > self.moment {
            self.seek(from);
        }
        self.playing = false;
        self.goal = (next > self.moment).then_some(next);
    }

    fn seek(&mut self, moment: Moment) {
        self.moment = self.clamp(moment);
        self.clock_ms = self.schedule.rest_ms(self.moment);
        (self.goal, self.playing, self.linger_ms) = (None, false, 0.0);
    }

    fn seek_if(&mut self, moment: Option<Moment>) {
        if let Some(moment) = moment {
            self.seek(moment);
        }
    }
}

#[cfg(test)]
mod tests;
