//! The one reactive seam between a run and the page.
//!
//! [`Playback`] is a handle that is copied freely and put in context. Panels read its signals and
//! call its commands. What moves on the stage does not pass through here: the stage asks the player
//! once an animation frame.

use std::sync::Arc;

use kafka_lab::frame::{Frame, Term, Terms};
use kafka_lab::ideas::Illustrate;
use kafka_lab::ids::{PartitionId, Tick};
use kafka_lab::timeline::Side;
use kafka_lab::words::Sentence;
use leptos::prelude::*;

use super::beat::Moment;
use super::player::{Player, PlayerCommand};
use super::reel::{Direction, Reel};
use crate::drawing::stage::{Question, Subject};
use crate::platform::animation::use_animation_frames;
use crate::platform::content::{PictureText, View};

/// A moment that no run comes to.
const NOWHERE: Moment = Moment(usize::MAX);

/// The state of playing, as signals, and the commands that change it.
#[derive(Clone, Copy, Debug)]
pub struct Playback {
    reel: RwSignal<Reel>,
    player: StoredValue<Player>,
    moment: RwSignal<Moment>,
    playing: RwSignal<bool>,
    speed: RwSignal<f64>,
    frame: Memo<Arc<Frame>>,
    /// Counts commands: the stage looks up when it changes.
    commands: RwSignal<u32>,
    /// What was clicked last, or has the focus of the drawer.
    pub selected: RwSignal<Option<Subject>>,
    /// It was selected in a list of controls, to be acted on rather than asked about.
    pub is_selected_to_act: StoredValue<bool>,
    /// Of several partitions, the one whose replicas are shown.
    pub unfolded: RwSignal<Option<PartitionId>>,
    question: RwSignal<Asked>,
    candidate: RwSignal<Option<i64>>,
    /// Of two runs in step, the one that is shown.
    side: Side,
    /// Another one lets the time pass.
    is_led: bool,
    in_sight: RwSignal<bool>,
    /// What the stage may show, by what the reader has been told.
    terms: RwSignal<Terms>,
    lesson: Lesson,
    /// Nothing plays past this moment; [`NOWHERE`] holds nothing.
    held_at: RwSignal<Moment>,
    /// Counts how often somebody would go on where an answer has to be given first.
    held: RwSignal<u32>,
}

/// The picture that a lesson asks for, and the code that applies it.
#[derive(Clone, Copy, Debug)]
struct Lesson {
    picture: RwSignal<Option<Arc<PictureText>>>,
    illustrate: RwSignal<Option<Illustrate>>,
}

impl Lesson {
    fn caption_at(self, now: Moment) -> Option<String> {
        self.picture.get().filter(|picture| picture.moments.end == now.0)?.caption.clone()
    }
}

/// The question that is open, up to where the run plays for it, and who is given the answer.
type Asked = Option<(Question, Moment, Callback<i64>)>;

impl Playback {
    /// A handle on `reel`, at its start and paused.
    #[must_use]
    pub fn new(reel: Reel) -> Self {
        let player = StoredValue::new(Player::new(reel.beats.clone()));
        let (reel, moment, held_at) = (RwSignal::new(reel), RwSignal::new(Moment::START), RwSignal::new(NOWHERE));
        let (question, terms, unfolded) = (RwSignal::new(None), RwSignal::new(Terms::ALL), RwSignal::new(None));
        let lesson = Lesson { picture: RwSignal::new(None), illustrate: RwSignal::new(None) };
        Playback {
            reel,
            player,
            moment,
            playing: RwSignal::new(false),
            speed: RwSignal::new(1.0),
            frame: frame_of((reel, moment), Open { question, held_at }, terms, unfolded, lesson),
            commands: RwSignal::new(0),
            selected: RwSignal::new(None),
            is_selected_to_act: StoredValue::new(false),
            unfolded,
            question,
            candidate: RwSignal::new(None),
            side: Side::Left,
            is_led: false,
            in_sight: RwSignal::new(true),
            terms,
            lesson,
            held_at,
            held: RwSignal::new(0),
        }
    }

    /// A stage for one of two runs in step: its own frames, at the moments and by the clock of this handle, which lets
    /// the time pass for both.
    #[must_use]
    pub fn led(self, side: Side, reel: Reel) -> Self {
        let reel = RwSignal::new(reel);
        let open = Open { question: self.question, held_at: self.held_at };
        let frame = frame_of((reel, self.moment), open, self.terms, self.unfolded, self.lesson);
        Playback { reel, frame, selected: RwSignal::new(None), side, is_led: true, ..self }
    }

    /// Of two runs in step, the one that is shown.
    #[must_use]
    pub fn side(self) -> Side {
        self.side
    }

    /// How many events have happened at what is shown.
    pub fn moment(self) -> RwSignal<Moment> {
        self.moment
    }

    /// The moment after the last event.
    pub fn end(self) -> Signal<Moment> {
        Signal::derive(move || self.reel.with(Reel::end))
    }

    /// What is played.
    pub fn reel(self) -> RwSignal<Reel> {
        self.reel
    }

    /// What is drawn at the moment, at rest.
    pub fn frame(self) -> Memo<Arc<Frame>> {
        self.frame
    }

    pub fn playing(self) -> RwSignal<bool> {
        self.playing
    }

    /// Whether the stage is on the screen, as far as it is known: off it nothing turns.
    pub fn in_sight(self) -> RwSignal<bool> {
        self.in_sight
    }

    /// The stage came into sight, or went out of it.
    pub fn set_in_sight(self, in_sight: bool) {
        self.in_sight.set(in_sight);
    }

    /// 1.0 is the speed that was chosen for reading.
    pub fn speed(self) -> RwSignal<f64> {
        self.speed
    }

    /// Changes with every command, also with one that leaves the moment as it is.
    pub fn commands(self) -> RwSignal<u32> {
        self.commands
    }

    /// Carries out a command and tells the signals.
    pub fn command(self, command: PlayerCommand) {
        let is_held = matches!(command, PlayerCommand::Play | PlayerCommand::Toggle)
            && self.with_player(|player| player.is_held() && !player.is_playing());
        self.player.update_value(|player| player.command(command));
        self.tell();
        self.commands.update(|count| *count = count.wrapping_add(1));
        if is_held {
            self.point_to_question();
        }
    }

    /// Who would go on is led to what has to be answered first.
    pub fn point_to_question(self) {
        self.held.update(|count| *count = count.wrapping_add(1));
    }

    /// Changes when somebody would go on where a question has to be answered first.
    #[must_use]
    pub fn held(self) -> Signal<u32> {
        self.held.into()
    }

    /// What the stage may show.
    #[must_use]
    pub fn terms(self) -> Terms {
        self.terms.get_untracked()
    }

    /// The same, and follows when more is explained.
    #[must_use]
    pub fn known_terms(self) -> Terms {
        self.terms.get()
    }

    /// Whether the reader has been told what this is.
    #[must_use]
    pub fn knows(self, term: Term) -> bool {
        self.terms.with(|terms| terms.contains(term))
    }

    /// From now on the stage shows what these terms are for, and nothing else that needs explaining.
    pub fn keep_to(self, terms: Terms) {
        if self.terms.get_untracked() != terms {
            self.terms.set(terms);
        }
    }

    /// How the run is drawn, if a lesson has said so.
    pub(crate) fn picture(self) -> Option<Arc<PictureText>> {
        self.lesson.picture.get()
    }

    /// The current frame, including whatever the lesson's picture hides or redraws.
    pub(crate) fn plain_frame(self) -> Frame {
        let mut frame = self.reel.read().frame_at(self.moment.get(), self.unfolded.get());
        frame.keep_to(self.terms.get());
        frame
    }

    /// The frame that the lesson's current picture ends on.
    pub(crate) fn frame_at_stop(self) -> Option<Frame> {
        let (source, picture) = (self.reel.get().source?, &self.picture().filter(|picture| picture.moments.end > 0)?);
        let asking = Open { question: self.question, held_at: self.held_at }.is_ahead();
        let (unfolded, terms, illustrate) = (self.unfolded.get(), self.terms.get(), self.lesson.illustrate.get());
        let stop = Moment(picture.moments.end.min(source.run.len()));
        Some(source.lesson_frame(stop, Direction { picture, unfolded, terms, asking, illustrate }))
    }

    pub(crate) fn shows_cluster(self) -> bool {
        self.picture().is_some_and(|picture| picture.view == View::Cluster)
    }

    pub(crate) fn set_picture(self, picture: Option<PictureText>) {
        if self.lesson.picture.get_untracked().as_deref() == picture.as_ref() {
            return;
        }
        let needs_ideas = picture.as_ref().is_some_and(|new| !new.ideas.is_empty() || !new.subjects.is_empty());
        if needs_ideas && self.lesson.illustrate.get_untracked().is_none() {
            super::ideas::load(self.lesson.illustrate);
        }
        let partition = |picture: Option<&PictureText>| {
            self.reel.with_untracked(|reel| picture?.partition_in(reel.source.as_ref()?.run.end()))
        };
        // A partition that the reader has unfolded stays, unless the lesson names one.
        let named_one = self.lesson.picture.get_untracked().is_some_and(|old| old.partition.is_some());
        if named_one || partition(picture.as_ref()).is_some() {
            self.unfolded.set(partition(picture.as_ref()));
        }
        self.lesson.picture.set(picture.map(Arc::new));
    }

    /// What replaces the computed caption: the lesson's own at a stop, or an empty one during a question.
    pub(crate) fn caption_override(self) -> Option<String> {
        let (now, open) = (self.moment.get(), Open { question: self.question, held_at: self.held_at });
        self.lesson.caption_at(now).or_else(|| open.asks(now).then(String::new))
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
    pub(crate) fn use_clock(self) -> RwSignal<Option<Tick>> {
        let now = RwSignal::new(None);
        let advance = move |ms| {
            now.set(self.advance(ms).then(|| self.with_player(|it| it.schedule().tick_at(it.clock_ms()))));
        };
        Effect::new(move |_| self.commands.with(|_| advance(0.0)));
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
        let (moment, playing, speed) =
            self.with_player(|player| (player.moment(), player.is_playing(), player.speed()));
        if self.moment.get_untracked() != moment {
            self.moment.set(moment);
        }
        if self.playing.get_untracked() != playing {
            self.playing.set(playing);
        }
        if self.speed.with_untracked(|old| (old - speed).abs() > f64::EPSILON) {
            self.speed.set(speed);
        }
        let held_at = self.with_player(Player::held_at).unwrap_or(NOWHERE);
        if self.held_at.get_untracked() != held_at {
            self.held_at.set(held_at);
        }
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
    pub(crate) fn play_briskly_until(self, moment: Moment) {
        self.player.update_value(|player| player.hasten(moment));
        self.play_until(moment);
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
        self.commands.update(|count| *count = count.wrapping_add(1));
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
        self.player.update_value(|player| player.hold_at(at));
        self.tell();
    }

    /// What was loaded has a text that is read along: "play" goes to the next of these moments, and not past an open
    /// question.
    pub fn stop_at(self, stops: Arc<[Moment]>) {
        let held_at = self.question.with_untracked(|open| open.as_ref().map(|(_, at, _)| *at));
        self.player.update_value(|player| {
            player.stop_at(stops);
            player.hold_at(held_at);
        });
        self.tell();
    }

    /// The question that is open on the stage.
    pub fn question(self) -> Signal<Option<Question>> {
        Signal::derive(move || self.question.with(|open| open.as_ref().map(|(question, ..)| question.clone())))
    }

    /// What is chosen, if anything is yet; it follows the drag.
    pub fn candidate(self) -> RwSignal<Option<i64>> {
        self.candidate
    }

    pub fn set_candidate(self, number: i64) {
        if self.candidate.get_untracked() != Some(number) {
            self.candidate.set(Some(number));
        }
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
}

/// What is open on the stage. A question comes with its controls, which may take a while; until then only the moment is
/// known at which it is asked.
#[derive(Clone, Copy)]
struct Open {
    question: RwSignal<Asked>,
    held_at: RwSignal<Moment>,
}

impl Open {
    fn asks(self, now: Moment) -> bool {
        self.question.with(Option::is_some) || self.held_at.get() <= now
    }

    /// Whether something is asked, or will be where the run comes to it.
    fn is_ahead(self) -> bool {
        self.held_at.get() != NOWHERE || self.question.with(Option::is_some)
    }

    /// Whether it asks for a place on a tape, or will. It may, as long as it has not come.
    fn asks_for_place(self) -> bool {
        self.held_at.get() != NOWHERE
            && self.question.with(|asked| asked.as_ref().is_none_or(|(asked, ..)| asked.on_tape().is_some()))
    }
}

/// What would give an answer away is not drawn: the rule in words, which records a producer has put together, and where
/// logs differ while an offset is looked for.
fn frame_of(
    (reel, moment): (RwSignal<Reel>, RwSignal<Moment>),
    open: Open,
    terms: RwSignal<Terms>,
    unfolded: RwSignal<Option<PartitionId>>,
    lesson: Lesson,
) -> Memo<Arc<Frame>> {
    let frame = move || {
        let now = moment.get();
        let (reel, unfolded, terms) = (reel.get(), unfolded.get(), terms.get());
        let mut frame = if let (Some(source), Some(picture)) = (&reel.source, &lesson.picture.get()) {
            let (asking, illustrate) = (open.is_ahead(), lesson.illustrate.get());
            source.lesson_frame(now, Direction { picture, unfolded, terms, asking, illustrate })
        } else {
            let mut frame = reel.frame_at(now, unfolded);
            frame.keep_to(terms);
            frame
        };
        let differs = frame.tapes.iter().any(|tape| tape.parts_at.is_some());
        let hides_border = differs && open.asks_for_place();
        if hides_border {
            frame.tapes.iter_mut().for_each(|tape| tape.parts_at = None);
        }
        if open.is_ahead() {
            let pending = frame.actors.iter_mut().flat_map(|actor| &mut actor.pending);
            pending.for_each(|pending| pending.begins_batch = false);
        }
        if let Some(caption) = lesson.caption_at(now) {
            frame.caption = Sentence::new().say(caption);
        } else if hides_border || open.asks(now) {
            frame.caption = Sentence::new();
        }
        frame
    };
    Memo::new_with_compare(move |_| Arc::new(frame()), |old: Option<&Arc<Frame>>, new: Option<&Arc<Frame>>| old != new)
}
