//! Keeps the document's picture equal to what the player shows: once an animation frame, outside of the
//! reactive graph.

use std::sync::Arc;

use kafka_lab_model::ids::Offset;
use kafka_lab_view::frame::{FlyingMessage, Frame, TapeId};
use wasm_bindgen::JsValue;

use super::fitting::Fitting;
use leptos::prelude::*;
use web_drawing::animator::crowd::{Crowd, MOST_IN_SVG};
use web_drawing::animator::motion::{self, Fade, Move};
use web_drawing::animator::{Animator, CHANGE_MS};
use web_drawing::kit::button::SLOT_PREFIX;
use web_drawing::paint::painter::Painter;
use web_drawing::paint::shape::Shape;
use web_drawing::paint::subject::Subject;
use web_drawing::pictures::cluster::Origins;
use web_drawing::pictures::stage::focus;
use web_drawing::pictures::stage::layers::{self, More, answer, messages};
use web_drawing::pictures::stage::layout::{Answer, Layout, View};
use web_drawing::pictures::stage::question::Asks;
use web_drawing::pictures::stage::sight::{self, Heights};
use web_platform::animation::{wants_motion, wants_transitions};
use web_playback::player::words::stage::NOT_CHOSEN;
use web_playback::player::{Idle, Moment, Playback, Player};

/// The picture of one stage, and how far it has come to what is wanted.
pub(super) struct Stagehand {
    pub(super) playback: Playback,
    /// While an answer is dragged: how far from it the pointer holds it.
    pub(super) held_px: Option<f64>,
    pub(super) dragged: Option<super::pointing::DraggedPosition>,
    /// Over the standard layers.
    more: Option<More>,
    pub(super) painter: Painter,
    pub(super) view: View,
    pub(super) layout: Layout,
    frame: Arc<Frame>,
    moment: Moment,
    /// What is shown, or what everything is on its way to.
    pub(super) shapes: Vec<Shape>,
    animator: Animator,
    /// Where the first picture's machines come from.
    pub(super) origins: Origins,
    flights: Vec<messages::Flight>,
    /// The player was at rest at the last look.
    is_still: bool,
    /// For when very much moves at once.
    crowd: Option<Crowd>,
    /// What the stage wrote last as its scroll; any other value is the reader's.
    scroll_written_px: f64,
    fitting: Fitting,
    /// The keys of records that are between two places, such as one that has arrived but isn't appended yet.
    in_transit: Vec<String>,
    /// What changed last.
    changed: Option<Heights>,
    /// What the reader has just selected.
    selected: Option<Heights>,
    /// The picture may have to scroll to what matters.
    should_reveal: bool,
}

impl Stagehand {
    pub(super) fn new(playback: Playback, more: Option<More>, painter: Painter, view: View) -> Self {
        let frame = Arc::new(Frame::default());
        let layout = Layout::of(&frame, &view);
        Stagehand {
            playback,
            held_px: None,
            dragged: None,
            more,
            painter,
            view,
            layout,
            frame,
            moment: Moment::START,
            shapes: Vec::new(),
            animator: Animator::default(),
            origins: Origins::default(),
            flights: Vec::new(),
            is_still: true,
            crowd: None,
            scroll_written_px: 0.0,
            fitting: Fitting::default(),
            in_transit: Vec::new(),
            changed: None,
            selected: None,
            should_reveal: false,
        }
    }

    /// Looks at what is to be shown now, and writes what differs. Says what idle time is passing.
    pub(super) fn look(&mut self, delta_ms: f64) -> Result<Option<Idle>, JsValue> {
        let (moment, shown, clock_ms, idle) = self.playback.with_player(|player| {
            let (moment, clock_ms) = (player.moment, player.clock_ms);
            let idle = player.schedule.idle_at(moment, clock_ms);
            let clock_ms = if player.motion { clock_ms } else { player.schedule.rest_ms(moment) };
            (moment, player.shown(), clock_ms, idle)
        });
        let (view, frame) = (self.wanted_view(), self.playback.frame.get_untracked());
        let is_still = !self.playback.with_player(Player::is_moving);
        let has_toggled = std::mem::replace(&mut self.is_still, is_still) != is_still;
        let plays_on = moment > std::mem::replace(&mut self.moment, moment) && shown < 1.0;
        let is_new = !Arc::ptr_eq(&frame, &self.frame) || view != self.view || self.shapes.is_empty();
        let was_crowded = self.is_crowded();
        self.animator.advance(delta_ms);
        if is_new || has_toggled && !(self.flights.is_empty() && self.in_transit.is_empty() && !was_crowded) {
            self.begin(frame, view, plays_on, clock_ms)?;
        } else if !is_still && self.playback.with_player(|player| player.motion) {
            for flight in &self.flights {
                let at = flight.at(self.progress(&flight.message, clock_ms));
                if was_crowded { self.painter.place(&flight.key, at)? } else { self.animator.steer(&flight.key, at) }
            }
        }
        match self.crowd.as_mut().filter(|crowd| crowd.is_on()) {
            // Setting out is work enough for one frame: a crowd stands where it stood until the next.
            Some(_) if is_new && was_crowded => {}
            Some(crowd) => crowd.draw(shown, &self.painter.scroller, self.painter.scroller.scroll_left().into())?,
            None => self.paint(is_new || has_toggled)?,
        }
        if (is_still || self.frame.picture.subject.is_some()) && std::mem::take(&mut self.should_reveal) {
            self.reveal();
        }
        Ok(idle)
    }

    fn wanted_view(&self) -> View {
        let (question, chosen) = (self.playback.question().get_untracked(), self.playback.candidate.get_untracked());
        let frame = self.playback.frame.get_untracked();
        View { answer: question.map(|question| Answer::of(question, chosen, &frame)), ..self.view.clone() }
    }

    pub(super) fn is_animating(&self) -> bool {
        self.animator.is_moving()
    }

    /// How far a message has come, by the presentation clock.
    fn progress(&self, message: &FlyingMessage, clock_ms: f64) -> f64 {
        let (id, held) = ((message.id, self.playback.side), message.due.is_none());
        self.playback.with_player(|player| player.schedule.progress(id, held, clock_ms))
    }

    /// Lays out another picture, and sets out for it.
    fn begin(&mut self, frame: Arc<Frame>, view: View, plays_on: bool, clock_ms: f64) -> Result<(), JsValue> {
        // An answer follows the pointer at once.
        let is_cut = self.shapes.is_empty()
            || view.answer != self.view.answer && view.answer.as_ref().is_some_and(|it| it.is_chosen)
            || !wants_transitions();
        let plays_on = plays_on && !is_cut;
        let crowd = self.crowd.as_ref().filter(|crowd| plays_on && crowd.is_on());
        let heights = crowd.map(|crowd| crowd.heights(&self.painter.scroller));
        let fitted = untrack(|| self.fitting.next(self.playback, [&self.frame, &frame], &view));
        let layout = Layout::of(&frame, &View { heights, ..fitted });
        self.fitting.fit = Some(layout.fit.clone());
        let mut shapes = layers::shapes(layers::STANDARD, &frame, &layout);
        shapes.extend(self.more.iter().flat_map(|more| more(&layout)));
        let progress = |message: &FlyingMessage| self.progress(message, clock_ms);
        self.flights = messages::place(&mut shapes, &frame, &layout, &progress);
        if self.is_still || is_cut {
            messages::park(&mut shapes, &self.flights, &layout);
        }
        let moves = if is_cut { Vec::new() } else { motion::moves(&self.shapes, &shapes, layout.scroll_px) };
        self.keep_in_transit(&mut shapes, if plays_on { &moves } else { &[] }, frame.tick == self.frame.tick);
        let is_crowd = self.is_crowded() || moves.len() > MOST_IN_SVG;
        let changed = (!is_crowd).then(|| sight::changed(&self.shapes, &shapes, &layout)).flatten();
        self.changed = changed.or(self.changed);
        self.should_reveal |= !self.shapes.is_empty() || !Arc::ptr_eq(&frame, &self.frame);
        let before = std::mem::replace(&mut self.shapes, shapes);
        (self.frame, self.view, self.layout) = (frame, view, layout);
        if is_crowd && plays_on && self.layout.fit.scale() == 1.0 && self.frame.picture.subject.is_none() {
            return self.gather(&before, &moves);
        }
        if let Some(crowd) = self.crowd.as_mut().filter(|crowd| crowd.is_on()) {
            crowd.leave(&self.painter.scrolled)?;
        }
        let speed = if plays_on { self.playback.with_player(|player| player.speed) } else { 1.0 };
        let origins = std::mem::take(&mut self.origins).bodies(&self.shapes, self.layout.width_px);
        if !origins.is_empty() && wants_transitions() {
            self.animator.retarget(&origins, self.layout.viewport(), 0.0);
            self.animator.retarget(&self.shapes, self.layout.viewport(), CHANGE_MS);
        } else if before.is_empty() || wants_motion() {
            self.animator.retarget(&self.shapes, self.layout.viewport(), if is_cut { 0.0 } else { CHANGE_MS / speed });
        } else {
            self.animator.fade_to(&self.shapes, self.layout.viewport());
        }
        Ok(())
    }

    fn paint(&mut self, is_new: bool) -> Result<(), JsValue> {
        if self.animator.will_move(SLOT_PREFIX) {
            self.playback.painted.notify();
        }
        self.animator.paint(&mut self.painter)?;
        self.scroll_to(self.animator.viewport().scroll);
        if is_new {
            self.describe_answer()?;
            self.keep_stop()?;
        }
        Ok(())
    }

    /// A record leaves one place and enters the next in separate events of one tick. It stays in view in between.
    fn keep_in_transit(&mut self, shapes: &mut Vec<Shape>, moves: &[Move], is_same_tick: bool) {
        let earlier = std::mem::take(&mut self.in_transit);
        let travels = |shape: &&Shape| {
            !shape.records.is_empty() && (shape.key.starts_with(messages::KEY) || shape.key.starts_with("parcel/p"))
        };
        for shape in self.shapes.iter().filter(travels).filter(|shape| is_same_tick || !earlier.contains(&shape.key)) {
            // A record in a producer is only on its way if no log has it yet.
            let has_it = |other: &Shape| other.records.iter().any(|(record, _)| *record == shape.records[0].0);
            let is_done = !shape.key.starts_with(messages::KEY) && shapes.iter().any(has_it);
            if !is_done && moves.iter().any(|moved| moved.key == shape.key && moved.fade == Fade::Out) {
                self.in_transit.push(shape.key.clone());
                shapes.push(shape.clone());
            }
        }
    }

    /// Marks a thing as chosen, wherever it is.
    pub(super) fn select(&mut self, subject: Option<Subject>) {
        if self.painter.selected() != subject.as_ref() {
            self.selected = subject.as_ref().and_then(|subject| sight::of_subject(&self.shapes, subject));
            self.should_reveal |= self.selected.is_some();
        }
        // What can't be marked as chosen is still chosen.
        let _ = self.painter.select(subject);
    }

    /// Scrolls a picture that is higher than its box to what matters now. Such a picture is never scaled.
    fn reveal(&mut self) {
        let (selected, height_px) = (self.selected.take(), self.layout.height_px * self.layout.fit.scale());
        // Asking the document would make it lay the picture out twice.
        if self.view.height_px.is_some_and(|available| height_px <= available) {
            return;
        }
        let Some(canvas) = self.painter.scroller.parent_element() else { return };
        let (top, seen_px) = (f64::from(canvas.scroll_top()), f64::from(canvas.client_height()));
        if height_px <= seen_px || selected.is_some_and(|(from, to)| from >= top && to <= top + seen_px) {
            return;
        }
        let wanted = Vec::from_iter(
            selected.into_iter().chain(sight::priorities(&self.frame, &self.layout)).chain(self.changed),
        );
        if let Some(scroll_px) = sight::scrolled_to(&wanted, seen_px) {
            canvas.set_scroll_top(scroll_px.round() as i32);
        }
    }

    fn is_crowded(&self) -> bool {
        self.crowd.as_ref().is_some_and(Crowd::is_on)
    }

    /// Goes on by canvas; the SVG is brought up to date when all stands still.
    fn gather(&mut self, before: &[Shape], moves: &[Move]) -> Result<(), JsValue> {
        let crowd = match &mut self.crowd {
            Some(crowd) => crowd,
            none => none.insert(Crowd::new(&self.painter.scroller)?),
        };
        let plane: &web_sys::Element = &self.painter.scrolled;
        crowd.enter(plane)?;
        crowd.cast(before, &self.shapes, moves, plane)?;
        self.animator = Animator::default();
        self.painter.renew_fixed(&self.shapes)
    }

    fn scroll_to(&mut self, scroll_px: f64) {
        if (scroll_px - self.scroll_written_px).abs() < 0.5 {
            return;
        }
        #[expect(clippy::cast_possible_truncation, reason = "a place on a screen")]
        self.painter.scroller.set_scroll_left(scroll_px.round() as i32);
        self.scroll_written_px = f64::from(self.painter.scroller.scroll_left());
    }

    /// The reader has scrolled: the stage stays there until they come back to the live end.
    pub(super) fn scrolled(&mut self) {
        let here_px = f64::from(self.painter.scroller.scroll_left());
        if (here_px - self.scroll_written_px).abs() < 1.5 {
            return;
        }
        let furthest_px = self.layout.content_width_px - self.layout.width_px;
        self.scroll_written_px = here_px;
        let here_px = here_px / self.layout.fit.scale();
        let at_the_end =
            self.frame.picture.scroll_to.is_none() && here_px >= furthest_px - self.layout.metrics.pitch / 2.0;
        let scroll_px = if at_the_end { None } else { Some(here_px) };
        if std::mem::replace(&mut self.view.scroll_px, scroll_px) != scroll_px {
            self.start_over();
        }
    }

    /// The next look draws everything anew, without motion.
    fn start_over(&mut self) {
        self.shapes.clear();
    }

    pub(super) fn set_size(&mut self, width_px: f64, height_px: Option<f64>) {
        self.should_reveal = true;
        if (self.view.width_px, self.view.height_px) != (width_px, height_px) {
            (self.view.width_px, self.view.height_px) = (width_px, height_px);
            self.fitting.resize();
            self.start_over();
        }
    }

    /// The slider's numbers, for a reader who does not see it.
    fn describe_answer(&self) -> Result<(), JsValue> {
        let (Some(answer), Some(group)) = (&self.view.answer, self.painter.group(answer::KEY)) else { return Ok(()) };
        let (first, last) = self.answers();
        group.set_attribute("aria-valuemin", &first.to_string())?;
        group.set_attribute("aria-valuemax", &last.to_string())?;
        group.set_attribute("aria-valuenow", &answer.candidate.to_string())?;
        let unit = if answer.question.on_tape().is_some() { "offset " } else { "" };
        let said = if answer.is_chosen { format!("{unit}{}", answer.candidate) } else { NOT_CHOSEN.to_owned() };
        group.set_attribute("aria-valuetext", &said)
    }

    /// Tab enters at the thing that had the focus last, or at the newest record.
    fn keep_stop(&mut self) -> Result<(), JsValue> {
        let is_there = |key: &str| self.shapes.iter().any(|shape| shape.key == key && shape.target.is_some());
        if self.painter.stop().is_some_and(is_there) {
            return Ok(());
        }
        let entry = focus::entry(&self.shapes, &self.layout).map(str::to_owned);
        self.painter.set_stop(entry)
    }

    /// The least and the largest answer. Some columns past the live end may be the answer, too.
    pub(super) fn answers(&self) -> (i64, i64) {
        const BEYOND: i64 = 8;
        const FAR: i64 = 1_000;
        match self.view.answer.as_ref().filter(|answer| answer.question.on_tape().is_none()) {
            Some(answer) => (answer.question.start.saturating_sub(FAR), answer.question.start.saturating_add(FAR)),
            None => (self.layout.origin.0, self.layout.live_end.plus(BEYOND).0),
        }
    }

    /// The offset that a place on the scrolled plane answers with.
    pub(super) fn answer_at(&self, x: f64, asks: Asks) -> i64 {
        let offset = match asks {
            Asks::Cell => self.layout.offset_from_x(x),
            Asks::HighWatermark | Asks::LogEnd | Asks::Border => self.layout.border_from_x(x),
        };
        let (first, last) = self.answers();
        offset.0.clamp(first, last)
    }

    /// Where an answer stands on the scrolled plane: a bar on a border, a frame in the middle of its column.
    pub(super) fn answer_x(&self, number: i64, asks: Asks) -> f64 {
        let border = self.layout.x_from_offset(Offset(number));
        if asks == Asks::Cell { border + self.layout.metrics.pitch / 2.0 } else { border }
    }

    /// Whether a height on the stage lies in a tape's rows.
    pub(super) fn is_on_tape(&self, tape: &TapeId, y: f64) -> bool {
        self.layout.tape_row(tape).is_some_and(|row| row.top <= y && y <= row.bottom)
    }
}
