//! Turns what the player shows into pictures for the host: once in each animation frame, outside the reactive graph.

use std::sync::Arc;

use kafka_lab_picture::frame::{FlyingMessage, Frame};
use leptos::prelude::*;
use web_drawing::host::{BoxSize, Picture, Surface, Transition};
use web_drawing::paint::subject::Subject;
use web_drawing::pictures::stage::focus;
use web_drawing::pictures::stage::layers::{self, More};
use web_drawing::pictures::stage::layout::{Answer, Layout, View};
use web_drawing::pictures::stage::playing::{Pace, Playing};
use web_drawing::pictures::stage::sight::{self, Heights};
use web_platform::animation::wants_transitions;
use web_playback::player::{Idle, Moment, Playback, Player};

use super::fitting::Fitting;
use super::pointing::Drag;

pub(super) struct StageController {
    pub(super) playback: Playback,
    pub(super) drag: Option<Drag>,
    /// Over the standard layers.
    more: Option<More>,
    pub(super) view: View,
    pub(super) layout: Layout,
    pub(super) frame: Arc<Frame>,
    moment: Moment,
    /// Set when the picture has to be drawn again although its frame is the same.
    pub(super) redraw: Option<Transition>,
    playing: Playing,
    /// The player was at rest in the last frame.
    is_still: bool,
    /// An event has been played, and its picture is left to the next frame.
    pub(super) is_behind: bool,
    /// A step has begun to play, and its first picture is left to a later frame.
    is_preparing: bool,
    fitting: Fitting,
    /// What changed last.
    changed: Option<Heights>,
    /// What the reader has just selected.
    selected: Option<Heights>,
    /// The picture may have to scroll to what matters.
    should_reveal: bool,
}

impl StageController {
    pub(super) fn new(playback: Playback, more: Option<More>, view: View) -> Self {
        let frame = Arc::new(Frame::default());
        StageController {
            playback,
            drag: None,
            more,
            layout: Layout::of(&frame, &view),
            view,
            frame,
            moment: Moment::START,
            redraw: Some(Transition::Cut),
            playing: Playing::default(),
            is_still: true,
            is_behind: false,
            is_preparing: false,
            fitting: Fitting::default(),
            changed: None,
            selected: None,
            should_reveal: false,
        }
    }

    /// Brings the picture up to date with the player. Returns the idle time that is passing.
    pub(super) fn update(&mut self, surface: &mut Surface) -> Option<Idle> {
        let (moment, shown, clock_ms, idle) = self.playback.with_player(|player| {
            let (moment, clock_ms) = (player.moment, player.clock_ms);
            let idle = player.schedule.idle_at(moment, clock_ms);
            let clock_ms = if player.motion { clock_ms } else { player.schedule.rest_ms(moment) };
            (moment, player.shown(), clock_ms, idle)
        });
        let (view, frame) = (self.wanted_view(), self.playback.frame.get_untracked());
        let is_still = !self.playback.with_player(Player::is_moving);
        self.is_preparing = !is_still && self.prepare(&frame, &view);
        if self.is_preparing {
            return idle;
        }
        let has_toggled = std::mem::replace(&mut self.is_still, is_still) != is_still;
        let plays_on = moment > std::mem::replace(&mut self.moment, moment) && shown < 1.0;
        let is_new = !Arc::ptr_eq(&frame, &self.frame) || view != self.view || self.redraw.is_some();
        // These look different at rest.
        let has_traffic = self.playing.has_traffic() || surface.crowd_heights().is_some();
        // Reading an event and writing its caption is enough work for one frame.
        let was_behind = self.is_behind;
        self.is_behind = is_new && plays_on && !was_behind && !is_still && self.redraw.is_none();
        if !self.is_behind && (is_new || has_toggled && has_traffic) {
            let transition = self.transition(&frame, &view, plays_on || was_behind && !is_still);
            self.show(surface, frame, view, transition, clock_ms);
        } else if !is_still && self.playback.with_player(|player| player.motion) {
            for (key, at) in self.playing.places(&self.progress(clock_ms)) {
                surface.steer(key, at);
            }
        }
        surface.show_clocked(self.playing.travellers(&self.progress(clock_ms), surface.scroll_px()));
        if (is_still || self.frame.picture.subject.is_some()) && std::mem::take(&mut self.should_reveal) {
            self.reveal(surface);
        }
        idle
    }

    /// Returns whether this animation frame is used up: by a new step's text, or by a part of planning its layout.
    fn prepare(&mut self, frame: &Frame, view: &View) -> bool {
        let has_new_text = !self.is_preparing && !self.is_behind && frame.picture.step != self.frame.picture.step;
        has_new_text || untrack(|| self.fitting.plan_further(self.playback, view))
    }

    fn wanted_view(&self) -> View {
        let (question, chosen) = (self.playback.question().get_untracked(), self.playback.candidate.get_untracked());
        let frame = self.playback.frame.get_untracked();
        View { answer: question.map(|question| Answer::of(question, chosen, &frame)), ..self.view.clone() }
    }

    /// How far a message has come, by the presentation clock.
    fn progress(&self, clock_ms: f64) -> impl Fn(&FlyingMessage) -> f64 + use<> {
        let playback = self.playback;
        move |message| {
            let (id, held) = ((message.id, playback.side), message.due.is_none());
            playback.with_player(|player| player.schedule.progress(id, held, clock_ms))
        }
    }

    fn transition(&mut self, frame: &Frame, view: &View, plays_on: bool) -> Transition {
        // An answer follows the pointer at once.
        let is_answered = view.answer != self.view.answer && view.answer.as_ref().is_some_and(|it| it.is_chosen);
        if self.redraw.take() == Some(Transition::Cut) || is_answered {
            Transition::Cut
        } else if plays_on && wants_transitions() {
            let speed = self.playback.with_player(|player| player.speed);
            if frame.picture.subject.is_none() { Transition::Crowd(speed) } else { Transition::Play(speed) }
        } else {
            Transition::Glide
        }
    }

    fn show(&mut self, surface: &mut Surface, frame: Arc<Frame>, view: View, transition: Transition, clock_ms: f64) {
        let is_playing = matches!(transition, Transition::Play(_) | Transition::Crowd(_));
        let heights = surface.crowd_heights().filter(|_| is_playing);
        let fitted = untrack(|| self.fitting.next(self.playback, [&self.frame, &frame], &view));
        let layout = Layout::of(&frame, &View { heights, ..fitted });
        self.fitting.fit = Some(layout.fit.clone());
        let mut shapes = layers::shapes(layers::STANDARD, &frame, &layout);
        shapes.extend(self.more.iter().flat_map(|more| more(&layout)));
        let pace = match () {
            () if self.is_still || transition == Transition::Cut => Pace::Still,
            () if is_playing => Pace::Playing,
            () if wants_transitions() => Pace::Moving,
            () => Pace::Still,
        };
        let progress = self.progress(clock_ms);
        self.playing.follow(&mut shapes, surface.shapes(), (&frame, &layout), pace, &progress);
        if heights.is_none() {
            self.changed = sight::changed(surface.shapes(), &shapes, &layout).or(self.changed);
        }
        self.should_reveal |= transition != Transition::Cut || !Arc::ptr_eq(&frame, &self.frame);
        // Tab enters at the thing that had the focus last, or at the newest record.
        if !shapes.iter().any(|shape| Some(&shape.key) == surface.painter.stop() && shape.target.is_some()) {
            surface.painter.set_stop(focus::entry(&shapes, &layout).map(|key| key.to_owned().into()));
        }
        surface.show(Picture { shapes, viewport: layout.viewport(), ..Picture::default() }, transition);
        (self.frame, self.view, self.layout) = (frame, view, layout);
    }

    pub(super) fn select(&mut self, surface: &mut Surface, subject: Option<Subject>) {
        if surface.painter.select(subject.clone()) {
            self.selected = subject.and_then(|subject| sight::of_subject(surface.shapes(), &subject));
            self.should_reveal |= self.selected.is_some();
        }
    }

    /// Scrolls a picture that is higher than its box to what matters now. Such a picture is never scaled.
    fn reveal(&mut self, surface: &mut Surface) {
        let (selected, (top, bottom)) = (self.selected.take(), surface.in_view());
        let is_in_view = |(from, to): Heights| from >= top && to <= bottom;
        if self.layout.viewport().height <= bottom - top || selected.is_some_and(is_in_view) {
            return;
        }
        let priorities = sight::priorities(&self.frame, &self.layout);
        let wanted: Vec<_> = selected.into_iter().chain(priorities).chain(self.changed).collect();
        if let Some(scroll_px) = sight::scrolled_to(&wanted, bottom - top) {
            surface.scroll_to(scroll_px.round());
        }
    }

    /// The stage stays where the reader has scrolled it to, until they come back to the live end.
    pub(super) fn scroll(&mut self, scroll_px: f64) {
        let furthest_px = self.layout.content_width_px - self.layout.width_px;
        let at_the_end = self.layout.follows_end && scroll_px >= furthest_px - self.layout.metrics.pitch / 2.0;
        let scroll_px = (!at_the_end).then_some(scroll_px);
        if std::mem::replace(&mut self.view.scroll_px, scroll_px) != scroll_px {
            self.redraw = Some(Transition::Cut);
        }
    }

    pub(super) fn resize(&mut self, BoxSize { width, height_to_fill, shrinks, .. }: BoxSize) {
        self.view.shrinks = shrinks;
        self.should_reveal = true;
        if (self.view.width_px, self.view.height_px) != (width, height_to_fill) {
            (self.view.width_px, self.view.height_px) = (width, height_to_fill);
            self.fitting.resize();
            self.redraw = Some(Transition::Cut);
        }
    }
}
