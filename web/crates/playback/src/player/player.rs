//! The player: a plain struct with commands, moved on by a delta. It knows no window and no clock,
//! so it is tested without either.

use std::sync::Arc;

use super::beat::{Beat, BeatKind, Moment};
use super::clock::Schedule;

/// The speeds that the transport offers, slowest first, and how they are shown.
pub const SPEEDS: [(f64, &str); 5] =
    [(0.25, "0.25\u{d7}"), (0.5, "0.5\u{d7}"), (1.0, "1\u{d7}"), (2.0, "2\u{d7}"), (4.0, "4\u{d7}")];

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
        }
    }

    /// Puts another run in place and stands at `moment`, paused.
    pub fn load(&mut self, beats: Arc<[Beat]>, moment: Moment) {
        self.schedule = Schedule::of(beats, false);
        (self.stops, self.held_at, self.haste) = (Arc::default(), None, 1.0);
        self.seek(moment);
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
        let goal_ms = self.schedule.rest_ms(goal);
        self.clock_ms = (self.clock_ms + delta_ms.max(0.0) * self.speed * self.haste).min(goal_ms);
        self.moment = self.schedule.moment_at(self.clock_ms).clamp(self.moment, goal);
        if self.clock_ms >= goal_ms {
            self.moment = goal;
            self.pause();
        }
    }

    fn play(&mut self) {
        if self.moment >= self.schedule.end() {
            self.seek(Moment::START);
        }
        let next = self.stops.iter().copied().find(|stop| *stop > self.moment);
        self.play_until(next.unwrap_or(self.schedule.end()));
    }

    fn play_until(&mut self, moment: Moment) {
        let held_at = self.held_at.filter(|held_at| self.moment <= *held_at);
        let moment = moment.min(self.schedule.end()).min(held_at.unwrap_or(self.schedule.end()));
        if moment <= self.moment {
            return self.seek(moment);
        }
        self.goal = Some(moment);
        self.playing = true;
    }

    /// Stops where it is; a half-shown event is finished at once, so that what is paused can be read.
    fn pause(&mut self) {
        self.goal = None;
        self.playing = false;
        if self.schedule.shown(self.moment, self.clock_ms) < 1.0 {
            self.clock_ms = self.schedule.rest_ms(self.moment);
        }
    }

    fn step(&mut self) {
        let from = self.goal.filter(|_| !self.playing).unwrap_or(self.moment);
        let next = self.schedule.step_after(from);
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
        self.moment = moment.min(self.schedule.end());
        self.clock_ms = self.schedule.rest_ms(self.moment);
        self.goal = None;
        self.playing = false;
    }

    fn seek_if(&mut self, moment: Option<Moment>) {
        if let Some(moment) = moment {
            self.seek(moment);
        }
    }
}

#[cfg(test)]
mod tests;
