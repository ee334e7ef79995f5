//! Chooses the proportions that each of a stage's pictures starts from, so that as little as possible moves.

use std::sync::Arc;

use kafka_lab_analysis::mentions::Mentions;
use kafka_lab_picture::frame::Frame;
use leptos::prelude::*;

use web_drawing::pictures::stage::layout::{Fit, Flanks, Layout, Stop, View};
use web_platform::content::PictureText;
use web_playback::player::{Playback, storyboard};

#[derive(Default)]
pub(super) struct Fitting {
    /// The proportions that the current picture has needed so far.
    pub(super) fit: Option<Fit>,
    /// What `fit` was made for, and its place in the storyboard.
    picture: (Option<Arc<PictureText>>, Option<usize>),
    /// The storyboard's frames, and their fits at the current size. Both are computed when they are first needed.
    stops: Vec<Stop>,
    planned: Vec<Fit>,
    /// Chosen once for the whole storyboard.
    flanks: Option<Flanks>,
    exercise_flanks: Option<Flanks>,
    /// What the current picture's stop names.
    mentions: Mentions,
}

impl Fitting {
    pub(super) fn resize(&mut self) {
        self.fit = None;
        self.planned.clear();
        self.flanks = None;
        self.exercise_flanks = None;
    }

    /// The view to lay out the second frame with.
    pub(super) fn next(&mut self, playback: Playback, frames: [&Frame; 2], view: &View) -> View {
        while self.plan_further(playback, view) {}
        let flanks = match self.flanks {
            Some(flanks) if is_of_step(playback, view) => flanks,
            _ => self.flanks_of_exercise(playback, frames[1], view),
        };
        let view = View { flanks, ..view.clone() };
        let fit = self.next_fit(playback, frames, &view);
        View { fit, mentions: self.mentions.clone(), ..view }
    }

    /// An exercise keeps the arrangement of its scene's steps.
    fn flanks_of_exercise(&mut self, playback: Playback, frame: &Frame, view: &View) -> Flanks {
        let is_wanted = !view.is_small() && playback.picture().is_some_and(|picture| picture.has_flanks);
        if !is_wanted || frame.actors.is_empty() {
            return Flanks::default();
        }
        *self.exercise_flanks.get_or_insert_with(|| {
            let frame = playback.frame_at_stop().unwrap_or_else(|| frame.clone());
            let stop = Stop { frame, answer: None, mentions: Mentions::default() };
            Flanks::that_fit(&[stop], &View { has_buttons: true, scroll_px: None, ..view.clone() })
        })
    }

    /// Keeps the proportions for as long as a step shows the same things, and makes room for its next stop in advance.
    fn next_fit(&mut self, playback: Playback, [before, frame]: [&Frame; 2], view: &View) -> Option<Fit> {
        let current = (playback.picture(), playback.panel_index().filter(|_| view.height_px.is_some()));
        let earlier = std::mem::replace(&mut self.picture, current);
        let outline =
            |frame: &Frame| (frame.picture.step, frame.picture.subject.is_some(), frame.has_lanes(), frame.tapes.len());
        let same_ideas = earlier.0.as_ref().map(|old| &old.ideas) == self.picture.0.as_ref().map(|new| &new.ideas);
        let fit = self.fit.take().filter(|_| same_ideas && outline(frame) == outline(before));
        // Whatever the frames on the way needed, a stop is laid out as planned.
        let is_at_stop = self.picture.0.as_ref().is_some_and(|it| it.moments.end == playback.moment.get().0);
        if fit.is_some() && earlier == self.picture && !(is_at_stop && self.picture.1.is_some()) {
            return fit;
        }
        // What a compact picture had to leave out may have room again.
        let fit = fit.filter(|fit| fit.detail().is_none());
        let fit = self.picture.1.and_then(|index| self.planned.get(index).cloned()).or(fit);
        let stop = playback.frame_at_stop();
        let mentions = |picture: &Arc<PictureText>| storyboard::mentions(picture, stop.as_ref().unwrap_or(frame));
        self.mentions = self.picture.0.as_ref().map(mentions).unwrap_or_default();
        let Some(stop) = stop else { return fit.filter(|_| self.picture.1.is_some()) };
        Some(Layout::of(&stop, &View { fit, mentions: self.mentions.clone(), ..view.clone() }).fit)
    }

    /// Does the next third of planning the storyboard's layout. Returns false if there is nothing to do.
    pub(super) fn plan_further(&mut self, playback: Playback, view: &View) -> bool {
        if !self.planned.is_empty() || !is_of_step(playback, view) {
            return false;
        }
        let view = View { scroll_px: None, ..view.clone() };
        match self.flanks {
            _ if self.stops.is_empty() => self.stops = playback.storyboard_stops(),
            None => self.flanks = Some(Flanks::of_stops(&self.stops, &view)),
            Some(flanks) => self.planned = Fit::of_stops(&self.stops, &View { flanks, ..view }),
        }
        true
    }
}

/// In a small box, stops share nothing.
fn is_of_step(playback: Playback, view: &View) -> bool {
    view.height_px.is_some() && !view.is_small() && playback.is_on_storyboard()
}
