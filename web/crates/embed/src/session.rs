//! A frame at work: it follows its address, and what the page around it asks for.

use std::cell::Cell;

use leptos::prelude::*;

use super::address::{VISIT, at_beat, page_route, replace};
use super::figure;
use super::follow;
use super::host::Host;
use super::message::{self, Given, Load, Order, Place};
use super::options::Options;
use super::problem::{Expected, Problem, Wrong};
use super::received::{Received, Value};
use super::report::{Ready, Report};
use super::scenario::standalone_run;
use web_drawing::caption::CaptionText;
use web_lesson::opener::Opener;
use web_lesson::steps::{MORE_STEP, Steps};
use web_platform::animation::wants_motion;
use web_platform::course::SceneId;
use web_platform::dom::find;
use web_platform::focus::focus_without_scrolling;
use web_platform::query::{OPENER, with};
use web_platform::route::{EmbedTarget, Query, Route};
use web_platform::storage::Keep;
use web_playback::player::Moment;
use web_playback::run::lab::Lab;
use web_widgets::compare::pause;
use web_widgets::one_screen::{is_one_screen, rewind_text};
use web_widgets::scroll::covered_px;
use web_widgets::stage_column::sharing::said_of;

/// Orders that wait for a scene that is on its way.
const WAITING_MOST: usize = 16;

/// A handle that is copied freely.
#[derive(Clone, Copy)]
pub(super) struct Session {
    pub(super) host: Host,
    pub(super) route: Signal<Route>,
    /// The lab's own page that the frame shows.
    pub(super) page: Signal<Route>,
    pub(super) options: Memo<Options>,
    /// The page has loaded, but has no stage that the host can control.
    is_stageless: StoredValue<bool>,
    opener: StoredValue<Option<Opener>>,
    shown: StoredValue<Option<Shown>>,
    /// With the ids of the messages that they came in.
    waiting: StoredValue<Vec<(Value, Order)>>,
    /// The address changes because the page around said so, not by the reader's hand.
    is_led: StoredValue<bool>,
}

/// The scene that is there now.
#[derive(Clone, Copy)]
pub(super) struct Shown {
    pub(super) lab: Lab,
    pub(super) ready: StoredValue<Ready>,
    /// Where each step begins, and the run's end.
    pub(super) borders: StoredValue<Vec<usize>>,
    /// A scenario has none.
    pub(super) steps: Option<Steps>,
    pub(super) has_prose: bool,
    /// Where a scenario opens if no step is named.
    pub(super) start: Moment,
    /// A figure's caption, once its picture is on the page.
    pub(super) caption: Option<CaptionText>,
}

impl Shown {
    pub(super) fn new(lab: Lab, ready: Ready, borders: Vec<usize>) -> Self {
        let (ready, borders) = (StoredValue::new(ready), StoredValue::new(borders));
        Shown { lab, ready, borders, steps: None, has_prose: false, start: Moment::START, caption: use_context() }
    }

    fn start_of(self, beat: &str) -> Option<Moment> {
        let index = self.ready.read_value().beats.iter().position(|name| name == beat)?;
        self.borders.read_value().get(index).copied().map(Moment)
    }
}

impl Session {
    /// Listens to the page around.
    pub(super) fn begin(route: Signal<Route>, options: Memo<Options>) -> Self {
        let (shown, waiting, is_led) = (StoredValue::new(None), StoredValue::new(Vec::new()), StoredValue::new(false));
        // The address may have changed since the storage was opened, and work only goes where it was done.
        let origin = Keep::use_context().embedder().web_origin().map(str::to_owned);
        let origin = origin.or_else(|| options.with_untracked(|options| options.origin.clone()));
        let (page, is_stageless) = (Signal::from(Memo::new(move |_| route.with(page_route))), StoredValue::new(false));
        let opener = StoredValue::new(None);
        let with_host =
            move |host| Session { host, route, page, options, is_stageless, opener, shown, waiting, is_led };
        with_host(Host::listen(origin, move |host, said| with_host(host).hear(said)))
    }

    /// A scene is there: stands where the address says, and tells the host of it.
    pub(super) fn enter(self, shown: Shown) {
        // First: what was asked for while the scene was on its way is carried out where it stands.
        self.shown.set_value(Some(shown));
        self.is_led.set_value(false);
        self.stand(shown, self.plays_at_once());
        self.announce(shown.ready.get_value());
        self.follow_address(shown);
        follow::tell_state(self.host, shown);
        request_animation_frame(|| show_step(false));
    }

    pub(super) fn enter_without_stage(self) {
        self.is_stageless.set_value(true);
    }

    /// The host can only play and pause it.
    pub(super) fn enter_opener(self, opener: Opener) {
        self.enter_without_stage();
        self.opener.set_value(Some(opener));
    }

    /// Sends `ready` once the page has been rendered.
    pub(super) fn announce(self, ready: Ready) {
        Effect::new(move |_| self.host.tell(&Report::Ready(ready.clone())));
    }

    /// No scene is there now.
    pub(super) fn leave(self) {
        self.shown.set_value(None);
        self.opener.set_value(None);
        self.is_stageless.set_value(false);
    }

    fn plays_at_once(self) -> bool {
        self.options.with_untracked(|options| options.autoplay) && wants_motion()
    }

    fn hear(self, said: &Received) {
        let heard = message::read(said);
        for problem in &heard.problems {
            self.host.report(problem, &heard.id);
        }
        if let Some(order) = heard.order {
            self.carry_out(heard.id, order);
        }
    }

    fn carry_out(self, id: Value, order: Order) {
        match (order, self.shown.get_value()) {
            (Order::Theme(theme, colors), _) => {
                let query = with(&self.query(), "theme", Some(theme.name()));
                let query = colors.iter().fold(query, |query, colors| with(&query, "colors", Some(colors)));
                replace(&self.address().with_query(query));
            }
            (Order::Fit(fit), _) => self.set_option("fit", fit.then_some("1")),
            (Order::Ack(id), _) => self.host.acknowledge(id),
            (Order::Load(Load { scene: Some(target), beat, given }), _) if Some(target) != self.target() => {
                self.leave();
                let query = at_beat(&self.query(), beat.as_deref());
                // The attempt belongs to the previous scene.
                let query = with(&query, "attempt", query.get("attempt").map(|_| ""));
                self.later(id, given.filter(|_| is_lesson(target)));
                self.go_to(&Route::Embed { target, query });
            }
            (order, None) if self.is_stageless.get_value() => match order {
                Order::Load(Load { beat, given, .. }) if self.target().is_some_and(is_lesson) => {
                    self.later(id, given);
                    self.go(|query| at_beat(query, beat.as_deref()));
                }
                // Briefs and incidents take the place of steps.
                Order::Load(Load { beat: Some(beat), .. }) | Order::Seek(Place::Beat(beat)) => {
                    self.go(|query| at_beat(query, Some(&beat)));
                }
                Order::Load(_) => self.set_option(VISIT, None),
                Order::Play | Order::Pause if let Some(opener) = self.opener.get_value() => {
                    opener.is_playing.try_set(matches!(order, Order::Play));
                }
                _ => {}
            },
            (order, None) => self.waiting.update_value(|waiting| {
                if waiting.len() < WAITING_MOST {
                    waiting.push((id, order));
                }
            }),
            (Order::Load(load), Some(shown)) => self.load(shown, id, load),
            (Order::Seek(place), Some(shown)) => self.seek(shown, &id, place),
            (Order::Play, Some(shown)) if self.options.read_untracked().figure => figure::play(shown.lab),
            (Order::PlayTo(mark), Some(shown)) => self.answer(&id, figure::play_to(shown.lab, &mark)),
            (Order::Do(commands), Some(shown)) => self.answer(&id, figure::run_commands(shown.lab, &commands)),
            (Order::Play, Some(shown)) => shown.lab.playback.play(),
            (Order::Pause, Some(shown)) => pause(shown.lab),
        }
    }

    fn answer(self, id: &Value, outcome: Result<(), Problem>) {
        if let Err(problem) = outcome {
            self.host.refuse(&problem, id);
        }
    }

    /// A run to be shown once the place is there that it was asked for with.
    fn later(self, id: Value, given: Option<Given>) {
        let given = given.map(|given| (id, Order::Load(Load { given: Some(given), ..Load::default() })));
        self.waiting.update_value(|waiting| waiting.extend(given));
    }

    fn load(self, shown: Shown, id: Value, load: Load) {
        let Load { scene, beat, given } = load;
        let leaves_scenario = shown.steps.is_none() && scene.is_some();
        let beat = beat.filter(|beat| leaves_scenario || self.is_known(shown, "load.beat", beat, &id));
        if scene.is_some() || beat.is_some() {
            self.later(id, given);
            // Without a step, a lesson would resume instead of starting again.
            let first = shown.ready.read_value().beats.first().cloned().filter(|_| shown.has_prose);
            let wanted = match shown.steps.is_some() || leaves_scenario {
                true => at_beat(&self.query(), beat.or(first).as_deref()),
                false => with(&self.query(), "beat", beat.as_deref()),
            };
            if wanted == self.query() {
                self.stand(shown, self.plays_at_once());
            } else {
                self.go(|_| wanted);
            }
        } else if let Some(given) = given {
            self.play_given(shown, &id, &given);
        }
    }

    fn seek(self, shown: Shown, id: &Value, place: Place) {
        let playback = shown.lab.playback;
        match place {
            Place::Moment(moment) => {
                let end = playback.end().get_untracked();
                if moment > end.0 {
                    let expected = Expected::Count { most: end.0 };
                    self.host.report(&Problem::value("seek.moment", moment.to_string(), expected), id);
                }
                playback.seek(Moment(moment));
            }
            Place::Fraction(fraction) => playback.seek(playback.with_player(|player| player.moment_at(fraction))),
            Place::Beat(mark) if self.options.read_untracked().figure => {
                self.answer(id, figure::seek_mark(shown.lab, &mark));
            }
            Place::Beat(beat) => {
                // A script that the host has loaded may have marks of its own.
                let start = shown.start_of(&beat);
                if let Some(mark) = untrack(|| shown.lab.run()).moment_of_mark(&beat).filter(|_| start.is_none()) {
                    playback.seek(Moment(mark));
                } else if self.is_known(shown, "seek.beat", &beat, id) {
                    shown.lab.back_to_lesson();
                    playback.seek(start.unwrap_or(Moment(usize::MAX)));
                }
            }
        }
    }

    /// Whether the scene has a step of this name; says so if not.
    fn is_known(self, shown: Shown, place: &str, beat: &str, id: &Value) -> bool {
        let Ready { beats, practice, opener, .. } = shown.ready.get_value();
        let names: Vec<_> = beats.into_iter().chain(practice).chain(opener.then(|| OPENER.to_owned())).collect();
        let is_more = beat == MORE_STEP && shown.steps.is_some_and(Steps::has_ending);
        let is_known = is_more || names.iter().any(|name| name == beat);
        if !is_known {
            self.host.report(&Problem::value(place, beat, Expected::Either(names)), id);
        }
        is_known
    }

    fn play_given(self, shown: Shown, id: &Value, given: &Given) {
        let report = |place: &str, wrong| self.host.report(&Problem { place: place.to_owned(), wrong }, id);
        match given {
            Given::Script(script) => {
                for problem in shown.lab.play_text(script) {
                    report("load.script", Wrong::Line(problem));
                }
                shown.lab.playback.seek(Moment::START);
            }
            Given::Run(run) => {
                for note in shown.lab.play_link(run, None) {
                    report("load.run", Wrong::Link(said_of(&note)));
                }
                if standalone_run(run).is_some() {
                    shown.lab.compare(false);
                }
            }
        }
        if self.plays_at_once() {
            shown.lab.playback.play();
        }
    }

    /// Stands where the address says; plays from there, if it does.
    fn stand(self, shown: Shown, plays: bool) {
        let options = self.options.get_untracked();
        let (lab, playback) = (shown.lab, shown.lab.playback);
        if let Some(steps) = shown.steps.filter(|_| shown.has_prose) {
            steps.open(steps.current.get_untracked(), plays && options.at.is_none());
        } else {
            lab.back_to_lesson();
            let mark = || shown.start_of(options.beat.as_deref()?);
            playback.seek(shown.steps.map(Steps::current_begins).or_else(mark).unwrap_or(shown.start));
        }
        // If the steps have moved since the address was made, its `beat` is more reliable than its `at`.
        let within_step = |moment: Moment| match shown.steps.filter(|it| options.beat.is_some() && it.were_reordered())
        {
            Some(steps) => untrack(|| steps.within_open_step(moment)),
            None => moment,
        };
        options.at.into_iter().for_each(|at| playback.seek(within_step(Moment(at.moment(&lab.lesson())))));
        if plays && !shown.has_prose {
            playback.play();
        }
        if let Some(run) = options.run.filter(|_| shown.steps.is_some()) {
            self.play_given(shown, &Value::Nothing, &Given::Run(run));
        }
        if let Some(beat) = &options.beat {
            self.is_known(shown, "?beat", beat, &Value::Nothing);
        }
        for (id, order) in self.waiting.try_update_value(std::mem::take).unwrap_or_default() {
            match order {
                Order::Load(Load { scene: None, beat: None, given: Some(given) }) => {
                    self.play_given(shown, &id, &given);
                }
                order => self.carry_out(id, order),
            }
        }
    }

    /// Goes where the address leads, when it changes.
    fn follow_address(self, shown: Shown) {
        let options = self.options;
        let place = Memo::new(move |_| options.with(|options| (options.beat.clone(), options.at, options.run.clone())));
        let is_first = Cell::new(true);
        Effect::new(move |_| {
            // Read, not only tracked: a memo that nobody reads follows nothing.
            let _ = place.get();
            if !is_first.replace(false) {
                // A step that is opened plays, as in the lab.
                let plays = shown.has_prose || self.plays_at_once();
                untrack(|| self.stand(shown, plays));
                let is_led = self.is_led.try_update_value(std::mem::take).unwrap_or_default();
                request_animation_frame(move || show_step(!is_led));
            }
        });
    }

    pub(super) fn target(self) -> Option<EmbedTarget> {
        match self.address() {
            Route::Embed { target, .. } => Some(target),
            _ => None,
        }
    }

    fn query(self) -> Query {
        self.address().query().cloned().unwrap_or_default()
    }

    /// `route` lags behind a change, so the second of two quick messages would undo the first.
    fn address(self) -> Route {
        window().location().hash().map_or_else(|_| self.route.get_untracked(), |hash| Route::parse(&hash))
    }

    /// Changes an option that doesn't affect the step.
    pub(super) fn set_option(self, name: &str, value: Option<&str>) {
        replace(&self.address().with_query(with(&self.query(), name, value)));
    }

    fn go(self, change: impl FnOnce(&Query) -> Query) {
        self.go_to(&self.address().with_query(change(&self.query())));
    }

    /// Navigates on the host's behalf, which doesn't take the focus.
    fn go_to(self, route: &Route) {
        self.is_led.set_value(true);
        replace(route);
    }
}

pub(super) fn is_lesson(target: EmbedTarget) -> bool {
    matches!(target, EmbedTarget::Scene(scene) if scene != SceneId::CANVAS)
}

/// Scrolls the frame, but not its host, to the open step. The first step is shown with the scene's title.
fn show_step(takes_focus: bool) {
    const GAP_PX: f64 = 16.0;
    let Some(heading) = find(".beat.open h2") else { return };
    if is_one_screen() {
        rewind_text();
    } else if takes_focus || find(".beat h2").as_ref() != Some(&heading) {
        window().scroll_by_with_x_and_y(0.0, heading.get_bounding_client_rect().top() - covered_px() - GAP_PX);
    } else {
        window().scroll_to_with_x_and_y(0.0, 0.0);
    }
    if takes_focus {
        focus_without_scrolling(&heading);
    }
}
