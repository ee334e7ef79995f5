//! Keeps the document's picture equal to what the player shows: once an animation frame, outside of the
//! reactive graph.

use std::sync::Arc;

use kafka_lab_model::ids::Offset;
use kafka_lab_view::frame::{FlyingMessage, Frame, TapeId};
use wasm_bindgen::JsValue;

use super::fitting::Fitting;
use leptos::prelude::*;
use web_drawing::stage::crowd::{Crowd, MOST_IN_SVG};
use web_drawing::stage::focus;
use web_drawing::stage::layers::{self, More, answer, messages};
use web_drawing::stage::layout::{Answer, Body, Layout, View};
use web_drawing::stage::motion::{self, Fade, Move};
use web_drawing::stage::painter::Painter;
use web_drawing::stage::question::Asks;
use web_drawing::stage::shape::Shape;
use web_drawing::stage::sight::{self, Heights};
use web_drawing::stage::subject::Subject;
use web_playback::player::clock::ease;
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
    moves: Vec<Move>,
    /// On the way from one picture to the next.
    moving: bool,
    /// Forms change halfway, when a mark has passed what it changes.
    forms_are_late: bool,
    scroll_from_px: f64,
    /// For when very much moves at once.
    crowd: Option<Crowd>,
    /// What the stage wrote last as its scroll; any other value is the reader's.
    scroll_written_px: f64,
    fitting: Fitting,
    scale_from: f64,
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
            moves: Vec::new(),
            moving: false,
            forms_are_late: false,
            scroll_from_px: 0.0,
            crowd: None,
            scroll_written_px: 0.0,
            fitting: Fitting::default(),
            scale_from: 1.0,
            in_transit: Vec::new(),
            changed: None,
            selected: None,
            should_reveal: false,
        }
    }

    /// Looks at what is to be shown now, and writes what differs. Says what idle time is passing.
    pub(super) fn look(&mut self) -> Result<Option<Idle>, JsValue> {
        let (moment, shown, clock_ms, idle) = self.playback.with_player(|player| {
            let (moment, clock_ms) = (player.moment, player.clock_ms);
            let idle = player.schedule.idle_at(moment, clock_ms);
            let clock_ms = if player.motion { clock_ms } else { player.schedule.rest_ms(moment) };
            (moment, player.shown(), clock_ms, idle)
        });
        let view = self.wanted_view();
        let frame = self.playback.frame.get_untracked();
        if !Arc::ptr_eq(&frame, &self.frame) || view != self.view || self.shapes.is_empty() {
            let plays_on = moment > self.moment && shown < 1.0 && view == self.view && !self.shapes.is_empty();
            let in_crowd = self.is_crowded();
            self.begin(frame, view, plays_on)?;
            if in_crowd && self.is_crowded() {
                // Setting out is work enough for one frame: a crowd stands where it stood until the next.
                self.moment = moment;
                return Ok(idle);
            }
        }
        self.moment = moment;
        self.show(shown)?;
        let is_still = !self.playback.with_player(Player::is_moving);
        if is_still && !self.in_transit.is_empty() {
            let in_transit = std::mem::take(&mut self.in_transit);
            self.shapes.retain(|shape| !in_transit.contains(&shape.key));
            self.painter.forget_others(&self.shapes);
        }
        self.fly(clock_ms, shown)?;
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

    /// Sets out for another picture: by motion, or at once.
    fn begin(&mut self, frame: Arc<Frame>, view: View, by_motion: bool) -> Result<(), JsValue> {
        let in_crowd = self.is_crowded();
        if !in_crowd {
            self.show(1.0)?;
        }
        self.scroll_from_px = self.layout.scroll_px;
        let heights = self.crowd.as_ref().filter(|crowd| by_motion && crowd.is_on());
        let heights = heights.map(|crowd| crowd.heights(&self.painter.scroller));
        self.scale_from = self.layout.fit.scale();
        let fit = untrack(|| self.fitting.next(self.playback, [&self.frame, &frame], &view));
        let layout = Layout::of(&frame, &View { heights, fit, ..view.clone() });
        self.fitting.fit = Some(layout.fit.clone());
        let mut shapes = self.draw(&frame, &layout);
        self.moves = if by_motion { motion::moves(&self.shapes, &shapes, &layout) } else { Vec::new() };
        self.keep_in_transit(&mut shapes, frame.tick == self.frame.tick);
        let is_resized = layout.height_px != self.layout.height_px
            || layout.content_width_px != self.layout.content_width_px
            || layout.width_px != self.layout.width_px
            || layout.scroll_px != self.layout.scroll_px
            || layout.log_window() != self.layout.log_window()
            || self.shapes.is_empty();
        let is_little = !in_crowd && self.moves.len() <= MOST_IN_SVG;
        let changed = || is_little.then(|| sight::changed(&self.shapes, &shapes, &layout)).flatten();
        self.changed = changed().or(self.changed);
        self.should_reveal |= !self.shapes.is_empty() || !Arc::ptr_eq(&frame, &self.frame);
        let before = std::mem::replace(&mut self.shapes, shapes);
        (self.frame, self.view, self.layout) = (frame, view, layout);
        (self.moving, self.forms_are_late) = (by_motion, by_motion);
        if by_motion && self.layout.fit.scale() == 1.0 && (in_crowd || self.moves.len() > MOST_IN_SVG) {
            return self.gather(&before);
        }
        if is_resized && !in_crowd {
            self.painter.resize(&self.layout, self.layout.fit.scale())?;
        }
        self.painter.add(&self.shapes)?;
        if !by_motion {
            self.settle()?;
        }
        Ok(())
    }

    /// A record leaves one place and enters the next in separate events of one tick. It stays in view in between.
    fn keep_in_transit(&mut self, shapes: &mut Vec<Shape>, is_same_tick: bool) {
        let earlier = std::mem::take(&mut self.in_transit);
        let travels = |shape: &&Shape| {
            !shape.records.is_empty() && (shape.key.starts_with(messages::KEY) || shape.key.starts_with("parcel/p"))
        };
        for shape in self.shapes.iter().filter(travels).filter(|shape| is_same_tick || !earlier.contains(&shape.key)) {
            // A record in a producer is only on its way if no log has it yet.
            let has_it = |other: &Shape| other.records.iter().any(|(record, _)| *record == shape.records[0].0);
            let is_done = !shape.key.starts_with(messages::KEY) && shapes.iter().any(has_it);
            let fades = self.moves.iter().position(|moved| moved.key == shape.key && moved.fade == Fade::Out);
            if let Some(index) = fades.filter(|_| !is_done) {
                self.moves.remove(index);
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
        let selected = self.selected.take();
        let Some(canvas) = self.painter.scroller.parent_element() else { return };
        let (top, seen_px) = (f64::from(canvas.scroll_top()), f64::from(canvas.client_height()));
        let fits = self.layout.height_px * self.layout.fit.scale() <= seen_px;
        if fits || selected.is_some_and(|(from, to)| from >= top && to <= top + seen_px) {
            return;
        }
        let subject = sight::subject(&self.frame, &self.layout).into_iter().map(sight::heights).reduce(sight::union);
        let verdict = self.layout.verdicts.first().map(|place| sight::heights(place.bounds));
        let has_instruments = |body: &&Body| self.frame.picture.instruments.iter().any(|(host, _)| *host == body.host);
        let equipped = self.layout.bodies.iter().filter(has_instruments).map(|body| body.bounds);
        let equipped =
            equipped.chain(self.layout.strips.iter().map(|(_, area)| *area)).map(sight::heights).reduce(sight::union);
        let captioned = subject.and_then(|_| sight::captioned(&self.frame, &self.layout));
        let wanted = [selected, sight::asked(&self.layout), subject, captioned, verdict, equipped, self.changed];
        if let Some(scroll_px) = sight::scrolled_to(&wanted.into_iter().flatten().collect::<Vec<_>>(), seen_px) {
            canvas.set_scroll_top(scroll_px.round() as i32);
        }
    }

    fn draw(&self, frame: &Frame, layout: &Layout) -> Vec<Shape> {
        let mut shapes = layers::draw(layers::STANDARD, frame, layout);
        shapes.extend(self.more.iter().flat_map(|more| more(layout)));
        shapes
    }

    fn is_crowded(&self) -> bool {
        self.crowd.as_ref().is_some_and(Crowd::is_on)
    }

    /// Goes on by canvas; the SVG is brought up to date when all stands still.
    fn gather(&mut self, before: &[Shape]) -> Result<(), JsValue> {
        let crowd = match &mut self.crowd {
            Some(crowd) => crowd,
            none => none.insert(Crowd::new(&self.painter.scroller)?),
        };
        let plane: &web_sys::Element = &self.painter.scrolled;
        crowd.enter(plane)?;
        crowd.cast(before, &self.shapes, &self.moves, plane)?;
        self.painter.renew_fixed(&self.shapes)
    }

    /// Everything at its place, in its form, and nothing else.
    fn settle(&mut self) -> Result<(), JsValue> {
        if let Some(crowd) = self.crowd.as_mut().filter(|crowd| crowd.is_on()) {
            crowd.leave(&self.painter.scrolled)?;
            self.layout = Layout::of(&self.frame, &View { fit: self.fitting.fit.clone(), ..self.view.clone() });
            self.shapes = self.draw(&self.frame, &self.layout);
            self.painter.resize(&self.layout, self.layout.fit.scale())?;
            self.painter.add(&self.shapes)?;
        }
        self.painter.forget_others(&self.shapes);
        self.painter.form(&self.shapes)?;
        for shape in &self.shapes {
            self.painter.place(&shape.key, shape.at)?;
            self.painter.fade(&shape.key, 1.0)?;
        }
        self.moves.clear();
        self.forms_are_late = false;
        self.scroll_to(self.layout.scroll_px);
        self.describe_answer()?;
        self.keep_stop()
    }

    fn show(&mut self, shown: f64) -> Result<(), JsValue> {
        if !self.moving {
            return Ok(());
        }
        let goes_on = shown < 1.0 || self.playback.with_player(Player::is_moving);
        if let Some(crowd) = self.crowd.as_mut().filter(|crowd| goes_on && crowd.is_on()) {
            let scroll_px = f64::from(self.painter.scroller.scroll_left());
            return crowd.draw(shown, &self.painter.scroller, scroll_px);
        }
        let scale = self.layout.fit.scale();
        if scale != self.scale_from {
            self.painter.resize(&self.layout, self.scale_from + (scale - self.scale_from) * ease(shown.min(1.0)))?;
        }
        if shown >= 1.0 {
            self.moving = false;
            return self.settle();
        }
        for moved in &self.moves {
            // Messages fly by the clock, not by difference.
            if !moved.key.starts_with(messages::KEY) {
                self.painter.place(&moved.key, moved.at(shown))?;
            }
            if moved.fade != Fade::Stays {
                self.painter.fade(&moved.key, moved.opacity(shown))?;
            }
        }
        if self.forms_are_late && shown >= 0.5 {
            self.forms_are_late = false;
            self.painter.form(&self.shapes)?;
        }
        let scroll_px = self.scroll_from_px + (self.layout.scroll_px - self.scroll_from_px) * ease(shown);
        self.scroll_to(scroll_px);
        Ok(())
    }

    /// Messages, by the presentation clock.
    fn fly(&mut self, clock_ms: f64, shown: f64) -> Result<(), JsValue> {
        let progress = |message: &FlyingMessage| {
            let (id, held) = ((message.id, self.playback.side), message.due.is_none());
            self.playback.with_player(|player| player.schedule.progress(id, held, clock_ms))
        };
        messages::fly(&mut self.shapes, &self.frame, &self.layout, &progress);
        for shape in self.shapes.iter().filter(|shape| shape.key.starts_with(messages::KEY)) {
            // A new message first moves out of the place where its records were.
            let entry = self.moves.iter().find(|moved| moved.key == shape.key && moved.fade == Fade::Stays);
            self.painter.place(&shape.key, entry.map_or(shape.at, |moved| moved.from.lerp(shape.at, ease(shown))))?;
        }
        Ok(())
    }

    fn scroll_to(&mut self, scroll_px: f64) {
        let scroll_px = scroll_px * self.layout.fit.scale();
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
        self.moves.clear();
        self.moving = false;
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
