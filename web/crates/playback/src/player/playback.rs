//! The one reactive seam between a run and the page.
//!
//! [`Playback`] is a handle that is copied freely and put in context. Panels read its signals and
//! call its commands. What moves on the stage does not pass through here: the stage asks the player
//! once an animation frame.

use std::ops::Range;
use std::sync::Arc;

use kafka_lab_analysis::cast::Cast;
use kafka_lab_analysis::words::Sentence;
use kafka_lab_model::ids::{ConsumerIndex, Offset, PartitionId, Tick};
use kafka_lab_picture::frame::{Frame, TapeId, Term, Terms};
use kafka_lab_picture::ideas::Illustrate;
use kafka_lab_picture::record_card::RecordLocation;
use kafka_lab_sim::timeline::Side;
use leptos::prelude::*;

use super::beat::Moment;
use super::player::{Excerpt, Player, PlayerCommand};
use super::reel::{Direction, Reel};
use super::storyboard::Panel;
use web_drawing::pictures::stage::layout::Stop;
use web_drawing::pictures::stage::{Question, Subject};
use web_platform::animation::use_animation_frames;
use web_platform::content::{PictureText, View};
use web_platform::signals::set_if_changed;

/// A moment that no run comes to.
const NOWHERE: Moment = Moment(usize::MAX);

/// The state of playing, as signals, and the commands that change it. Only commands write the signals that mirror the
/// player: `reel`, `moment`, `playing` and `speed`.
#[derive(Clone, Copy, Debug)]
pub struct Playback {
    /// What is played.
    pub reel: RwSignal<Reel>,
    player: StoredValue<Player>,
    /// How many events have happened at what is shown.
    pub moment: RwSignal<Moment>,
    pub playing: RwSignal<bool>,
    /// 1.0 is the speed that was chosen for reading.
    pub speed: RwSignal<f64>,
    /// What is drawn at the moment, at rest.
    pub frame: Memo<Arc<Frame>>,
    /// Notifies on every command, even one that leaves the moment as it is.
    pub commands: Trigger,
    /// What was clicked last, or has the focus of the drawer.
    pub selected: RwSignal<Option<Subject>>,
    /// The record whose card is open, in a close-up or the cluster view.
    pub record: RwSignal<Option<RecordLocation>>,
    /// Of several partitions, the one whose replicas are shown.
    pub unfolded: RwSignal<Option<PartitionId>>,
    question: RwSignal<Asked>,
    /// The answer that is chosen so far; it follows the drag.
    pub candidate: RwSignal<Option<i64>>,
    /// Of two runs in step, the one that is shown.
    pub side: Side,
    /// Another one lets the time pass.
    is_led: bool,
    /// Whether the stage is on the screen, as far as it is known: off it nothing turns.
    pub in_sight: RwSignal<bool>,
    /// What the stage may show, by what the reader has been told.
    pub terms: RwSignal<Terms>,
    /// The picture that a lesson asks for, and the code that applies it.
    picture: RwSignal<Option<Arc<PictureText>>>,
    illustrate: RwSignal<Option<Illustrate>>,
    /// The labels for frames that no picture directs, such as those of a comparison.
    pub plain_cast: StoredValue<Cast>,
    /// While this is set, it is the caption at every moment.
    pub narration: RwSignal<Option<String>>,
    /// The lesson's pictures, of which `picture` may be one.
    pub storyboard: StoredValue<Vec<Panel>>,
    /// Nothing plays past this moment; [`NOWHERE`] holds nothing.
    held_at: RwSignal<Moment>,
    /// Counts how often somebody would go on where an answer has to be given first.
    pub held: RwSignal<u32>,
    /// While this is set, a consumer's position can be dragged to another offset.
    pub on_seek: StoredValue<Option<Callback<(ConsumerIndex, TapeId, Offset)>>>,
}

/// The question that is open, up to where the run plays for it, and who is given the answer.
type Asked = Option<(Question, Moment, Callback<i64>)>;

impl Playback {
    /// A handle on `reel`, at its start and paused.
    #[must_use]
    pub fn new(reel: Reel) -> Self {
        let playback = Playback {
            player: StoredValue::new(Player::new(reel.beats.clone())),
            reel: RwSignal::new(reel),
            moment: RwSignal::new(Moment::START),
            playing: RwSignal::new(false),
            speed: RwSignal::new(1.0),
            frame: Memo::new(|_| Arc::default()),
            commands: Trigger::new(),
            selected: RwSignal::new(None),
            record: RwSignal::new(None),
            unfolded: RwSignal::new(None),
            question: RwSignal::new(None),
            candidate: RwSignal::new(None),
            side: Side::Left,
            is_led: false,
            in_sight: RwSignal::new(true),
            terms: RwSignal::new(Terms::ALL),
            picture: RwSignal::new(None),
            illustrate: RwSignal::new(None),
            plain_cast: StoredValue::default(),
            narration: RwSignal::new(None),
            storyboard: StoredValue::default(),
            held_at: RwSignal::new(NOWHERE),
            held: RwSignal::new(0),
            on_seek: StoredValue::new(None),
        };
        Playback { frame: Memo::new(move |_| Arc::new(playback.current_frame())), ..playback }
    }

    /// A stage for one of two runs in step: its own frames, at the moments and by the clock of this handle, which lets
    /// the time pass for both.
    #[must_use]
    pub fn led(self, side: Side, reel: Reel) -> Self {
        let led = Playback { reel: RwSignal::new(reel), selected: RwSignal::new(None), side, is_led: true, ..self };
        Playback { frame: Memo::new(move |_| Arc::new(led.current_frame())), ..led }
    }

    /// The moment after the last event.
    pub fn end(self) -> Signal<Moment> {
        Signal::derive(move || self.reel.with(Reel::end))
    }

    /// The first and the last moment that can be shown.
    pub fn bounds(self) -> Range<Moment> {
        self.reel.track();
        self.with_player(Player::bounds)
    }

    pub fn is_at_end(self) -> bool {
        self.moment.get() >= self.bounds().end
    }

    /// Stays within the excerpt until another run is loaded.
    pub(crate) fn confine(self, excerpt: Excerpt) {
        self.player.update_value(|player| player.confine(excerpt));
        self.reel.notify();
        self.tell();
    }

    /// Whether the code that its picture needs has arrived.
    pub fn is_illustrated(self) -> bool {
        self.illustrate.get().is_some() || !self.picture().is_some_and(|picture| picture.needs_ideas())
    }

    /// Carries out a command and tells the signals.
    pub fn command(self, command: PlayerCommand) {
        let is_held = matches!(command, PlayerCommand::Play | PlayerCommand::Toggle)
            && self.with_player(|player| player.is_held() && !player.playing);
        self.player.update_value(|player| player.command(command));
        self.tell();
        self.commands.notify();
        if is_held {
            self.point_to_question();
        }
    }

    /// Who would go on is led to what has to be answered first.
    pub fn point_to_question(self) {
        self.held.update(|count| *count = count.wrapping_add(1));
    }

    /// Whether the reader has been told what this is.
    #[must_use]
    pub fn knows(self, term: Term) -> bool {
        self.terms.with(|terms| terms.contains(term))
    }

    /// From now on the stage shows what these terms are for, and nothing else that needs explaining.
    pub fn keep_to(self, terms: Terms) {
        set_if_changed(self.terms, terms);
    }

    /// How the run is drawn, if a lesson has said so.
    pub fn picture(self) -> Option<Arc<PictureText>> {
        self.picture.get()
    }

    /// The lesson's labels for this run. It isn't reactive.
    #[must_use]
    pub fn cast(self) -> Cast {
        let source = self.reel.read_untracked().source.clone();
        let directed = self.picture.get_untracked().zip(source);
        directed.map_or_else(|| self.plain_cast.get_value(), |(picture, source)| picture.cast.for_run(&source.run))
    }

    /// The current frame, including whatever the lesson's picture hides or redraws.
    pub fn plain_frame(self) -> Frame {
        let mut frame = self.reel.read().frame_at(self.moment.get(), self.unfolded.get());
        frame.keep_to(self.terms.get());
        frame.picture.cast = self.plain_cast.get_value();
        frame.caption = frame.picture.cast.sentence(frame.caption);
        frame
    }

    /// The frame that the lesson's current picture ends on.
    pub fn frame_at_stop(self) -> Option<Frame> {
        self.lesson_frame(Moment(self.picture().filter(|picture| picture.moments.end > 0)?.moments.end))
    }

    /// Whether the picture is one of the storyboard's steps, or an experiment in one, and can be drawn as such.
    pub fn is_on_storyboard(self) -> bool {
        let step = self.illustrate.get().and(self.picture()).map(|picture| picture.step_start);
        self.storyboard.read_value().iter().any(|panel| Some(panel.picture.step_start) == step)
    }

    /// Where the current picture is in the storyboard, once the code that draws lessons has arrived.
    pub fn panel_index(self) -> Option<usize> {
        let (picture, source) = (self.picture()?, self.reel.get().source?);
        self.illustrate.get()?;
        let is_current = |panel: &Panel| Arc::ptr_eq(&panel.source.run, &source.run) && panel.picture == *picture;
        let is_as_planned = self.unfolded.get() == picture.partition_in(source.run.end());
        self.storyboard.read_value().iter().position(is_current).filter(|_| is_as_planned)
    }

    pub fn storyboard_stops(self) -> Vec<Stop> {
        self.storyboard.read_value().iter().map(|panel| panel.stop(self.illustrate.get())).collect()
    }

    fn lesson_frame(self, moment: Moment) -> Option<Frame> {
        let (source, picture, asking) = (self.reel.get().source?, &self.picture()?, self.has_question_ahead());
        let (unfolded, terms, illustrate) = (self.unfolded.get(), self.terms.get(), self.illustrate.get());
        let moment = Moment(moment.0.min(source.run.len()));
        Some(source.lesson_frame(moment, Direction { picture, unfolded, terms, asking, illustrate }))
    }

    pub fn shows_cluster(self) -> bool {
        self.picture().is_some_and(|picture| picture.view == View::Cluster)
    }

    pub fn set_picture(self, picture: Option<PictureText>) {
        if self.picture.get_untracked().as_deref() == picture.as_ref() {
            return;
        }
        if picture.as_ref().is_some_and(PictureText::needs_ideas) && self.illustrate.get_untracked().is_none() {
            super::ideas::load(self.illustrate);
        }
        let partition = |picture: Option<&PictureText>| {
            self.reel.with_untracked(|reel| picture?.partition_in(reel.source.as_ref()?.run.end()))
        };
        // A partition that the reader has unfolded stays, unless the lesson names one.
        let named_one = self.picture.get_untracked().is_some_and(|old| old.partition.is_some());
        if named_one || partition(picture.as_ref()).is_some() {
            self.unfolded.set(partition(picture.as_ref()));
        }
        self.picture.set(picture.map(Arc::new));
    }

    /// What replaces the computed caption: a narration, the lesson's own at a stop, or an empty one during a question.
    pub fn caption_override(self) -> Option<String> {
        let now = self.moment.get();
        let own = self.picture().filter(|picture| picture.moments.end == now.0).and_then(|it| it.caption.clone());
        let own = self.narration.get().or(own);
        own.or_else(|| (self.question.read().is_some() || self.held_at.get() <= now).then(String::new))
    }

    /// Lets `delta_ms` of the learner's time pass; true while there is more to show.
    pub fn advance(self, delta_ms: f64) -> bool {
        if !self.is_led {
            self.player.update_value(|player| player.advance(delta_ms));
            self.tell();
        }
        self.with_player(Player::is_moving)
    }

    /// Advances on every animation frame, for a picture that isn't a stage. Gives the simulated time while it moves.
    pub fn use_clock(self) -> RwSignal<Option<Tick>> {
        let now = RwSignal::new(None);
        let advance = move |ms| {
            now.set(self.advance(ms).then(|| self.with_player(|it| it.schedule.tick_at(it.clock_ms))));
        };
        Effect::new(move |_| {
            self.commands.track();
            advance(0.0);
        });
        use_animation_frames(Signal::derive(move || now.get().is_some()), advance);
        now
    }

    /// Looks at the player, outside of the reactive graph.
    pub fn with_player<T>(self, look: impl FnOnce(&Player) -> T) -> T {
        self.player.with_value(look)
    }

    /// Turns motion off or on: what the reader or their system asked for.
    pub fn set_motion(self, motion: bool) {
        self.player.update_value(|player| player.set_motion(motion));
    }

    /// Sets only the signals whose value is another one now.
    fn tell(self) {
        let player = self.player.read_value();
        set_if_changed(self.moment, player.moment);
        set_if_changed(self.playing, player.playing);
        set_if_changed(self.speed, player.speed);
        set_if_changed(self.held_at, player.held_at.unwrap_or(NOWHERE));
    }

    pub fn play(self) {
        self.command(PlayerCommand::Play);
    }

    /// Plays on to `moment` and pauses there: how a beat of a scene is played.
    pub fn play_until(self, moment: Moment) {
        self.command(PlayerCommand::PlayUntil(moment));
    }

    /// Plays to the end, for who waits for what comes of it.
    pub fn play_out(self) {
        self.play_briskly_until(self.reel.with_untracked(Reel::end));
    }

    /// Like [`Playback::play_until`], but faster if it is a long way.
    pub fn play_briskly_until(self, moment: Moment) {
        self.player.update_value(|player| player.hasten(moment));
        self.play_until(moment);
    }

    /// Like [`Playback::play_until`], but fast enough to be over in this time.
    pub(crate) fn play_within(self, moment: Moment, duration_ms: f64) {
        self.limit_duration(moment, duration_ms);
        self.play_until(moment);
    }

    /// What is playing gets to this moment within this time.
    pub fn limit_duration(self, moment: Moment, duration_ms: f64) {
        self.player.update_value(|player| player.limit_duration(moment, duration_ms));
    }

    pub fn pause(self) {
        self.command(PlayerCommand::Pause);
    }

    /// Shows `moment` at once: seeking never animates.
    pub fn seek(self, moment: Moment) {
        self.command(PlayerCommand::Seek(moment));
    }

    /// To the end of the run, or to a question that is open before it.
    pub fn seek_end(self) {
        self.seek(self.end().get_untracked().min(self.held_at.get_untracked()));
    }

    pub fn set_speed(self, speed: f64) {
        self.command(PlayerCommand::Speed(speed));
    }

    /// Puts another run in place, at `moment`.
    pub fn load(self, reel: Reel, moment: Moment) {
        self.player.update_value(|player| player.load(reel.beats.clone(), moment));
        self.reel.set(reel);
        self.tell();
        self.commands.notify();
    }

    /// Asks for an answer on the stage: nothing plays past `at` until the question is withdrawn. `on_commit` is given
    /// the number that was chosen.
    pub fn ask(self, question: Question, at: Moment, on_commit: Callback<i64>) {
        self.candidate.set(None);
        self.question.set(Some((question, at, on_commit)));
        self.hold_at(Some(at));
    }

    /// Nothing plays past this moment until it is told otherwise, or a question is withdrawn.
    pub fn hold_at(self, at: Option<Moment>) {
        self.player.update_value(|player| player.held_at = at);
        self.tell();
    }

    /// What was loaded has a text that is read along: "play" goes to the next of these moments, and not past an open
    /// question.
    pub fn stop_at(self, stops: Arc<[Moment]>) {
        self.player.update_value(|player| player.stops = stops);
        self.hold_at(self.question.with_untracked(|open| open.as_ref().map(|(_, at, _)| *at)));
    }

    /// The question that is open on the stage.
    pub fn question(self) -> Signal<Option<Question>> {
        Signal::derive(move || self.question.with(|open| open.as_ref().map(|(question, ..)| question.clone())))
    }

    pub fn set_candidate(self, number: i64) {
        set_if_changed(self.candidate, Some(number));
    }

    /// Hands the candidate to whoever asked, and leaves the question open until it is withdrawn.
    pub fn commit_answer(self) {
        let open = self.question.get_untracked();
        if let (Some((_, _, on_commit)), Some(number)) = (open, self.candidate.get_untracked()) {
            on_commit.run(number);
        }
    }

    pub fn withdraw_question(self) {
        self.hold_at(None);
        self.question.set(None);
        self.candidate.set(None);
    }

    /// Whether something is asked, or will be where the run comes to it. A question comes with its controls, which may
    /// take a while; until then only the moment is known at which it is asked.
    fn has_question_ahead(self) -> bool {
        self.held_at.get() != NOWHERE || self.question.with(Option::is_some)
    }

    /// Whether it asks for a place on a tape, or will. It may, as long as it has not come.
    fn asks_for_place(self) -> bool {
        self.held_at.get() != NOWHERE
            && self.question.with(|asked| asked.as_ref().is_none_or(|(asked, ..)| asked.on_tape().is_some()))
    }

    /// What would give an answer away is not drawn: the rule in words, which records a producer has put together, and
    /// where logs differ while an offset is looked for.
    fn current_frame(self) -> Frame {
        let mut frame = self.lesson_frame(self.moment.get()).unwrap_or_else(|| self.plain_frame());
        if frame.tapes.iter().any(|tape| tape.parts_at.is_some()) && self.asks_for_place() {
            frame.tapes.iter_mut().for_each(|tape| tape.parts_at = None);
            frame.caption = Sentence::new();
        }
        if self.has_question_ahead() {
            let pending = frame.actors.iter_mut().flat_map(|actor| &mut actor.pending);
            pending.for_each(|pending| pending.begins_batch = false);
        }
        if let Some(caption) = self.caption_override() {
            frame.caption = if caption.is_empty() { Sentence::new() } else { Sentence::new().say(caption) };
        }
        frame
    }
}
