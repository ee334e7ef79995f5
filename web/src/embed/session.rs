//! A frame at work: it follows its address, and what the page around it asks for.

use std::cell::Cell;

use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;

use super::address::{at_beat, with};
use super::follow;
use super::host::Host;
use super::message::{self, Given, Load, Order, Place};
use super::options::{Options, Panels};
use super::problem::{Expected, Problem, Wrong};
use super::received::{Received, Value};
use crate::course::SceneId;
use crate::player::Moment;
use crate::route::{Query, Route};
use crate::scene::{Lab, Steps, pause, said_of};
use crate::stage::wants_motion;

/// Orders that wait for a scene that is on its way.
const WAITING_MOST: usize = 16;

/// A handle that is copied freely.
#[derive(Clone, Copy)]
pub(super) struct Session {
    pub(super) host: Host,
    pub(super) route: Signal<Route>,
    options: Memo<Options>,
    shown: StoredValue<Option<Shown>>,
    /// With the ids of the messages that they came in.
    waiting: StoredValue<Vec<(Value, Order)>>,
    /// The address changes because the page around said so, not by the reader's hand.
    is_led: StoredValue<bool>,
}

/// The scene that is there now.
#[derive(Clone, Copy)]
pub(super) struct Shown {
    pub(super) scene: SceneId,
    pub(super) lab: Lab,
    pub(super) steps: Steps,
    pub(super) panels: Panels,
    pub(super) since_ms: f64,
}

impl Shown {
    pub(super) fn new(scene: SceneId, lab: Lab, steps: Steps, panels: Panels) -> Self {
        Shown { scene, lab, steps, panels, since_ms: now_ms() }
    }
}

/// Milliseconds of the browser's clock.
pub(super) fn now_ms() -> f64 {
    window().performance().map_or(0.0, |performance| performance.now())
}

impl Session {
    /// Listens to the page around.
    pub(super) fn begin(route: Signal<Route>, options: Memo<Options>) -> Self {
        let (shown, waiting, is_led) = (StoredValue::new(None), StoredValue::new(Vec::new()), StoredValue::new(false));
        let origin = options.with_untracked(|options| options.origin.clone());
        let with_host = move |host| Session { host, route, options, shown, waiting, is_led };
        with_host(Host::listen(origin, move |host, said| with_host(host).hear(said)))
    }

    /// A scene is there: stands where the address says, and tells the host of it.
    pub(super) fn enter(self, shown: Shown) {
        // First: what was asked for while the scene was on its way is carried out where it stands.
        self.shown.set_value(Some(shown));
        self.stand(shown, self.plays_at_once());
        follow::tell_ready(self.host, shown);
        self.follow_address(shown);
        follow::tell_state(self.host, shown);
        follow::tell_progress(self.host, shown);
    }

    /// No scene is there now.
    pub(super) fn leave(self) {
        self.shown.set_value(None);
    }

    fn plays_at_once(self) -> bool {
        self.options.with_untracked(|options| options.autoplay)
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
            (Order::Theme(theme), _) => self.go(|query| with(query, "theme", Some(theme.name()))),
            (Order::Load(Load { scene: Some(scene), beat, given }), _) if Some(scene) != self.scene() => {
                self.leave();
                self.later(id, given);
                let query = at_beat(&self.query(), beat.as_deref());
                self.go_to(&Route::Embed { scene, query });
            }
            // The canvas has no run to play or to seek in. Its briefs take the place of steps.
            (order, None) if self.scene() == Some(SceneId::CANVAS) => {
                if let Order::Load(Load { beat: Some(beat), .. }) | Order::Seek(Place::Beat(beat)) = order {
                    self.go(|query| at_beat(query, Some(&beat)));
                }
            }
            (order, None) => self.waiting.update_value(|waiting| {
                if waiting.len() < WAITING_MOST {
                    waiting.push((id, order));
                }
            }),
            (Order::Load(load), Some(shown)) => self.load(shown, id, load),
            (Order::Seek(place), Some(shown)) => self.seek(shown, &id, place),
            (Order::Play, Some(shown)) => shown.lab.playback.play(),
            (Order::Pause, Some(shown)) => pause(shown.lab),
        }
    }

    /// A run to be shown once the place is there that it was asked for with.
    fn later(self, id: Value, given: Option<Given>) {
        let given = given.map(|given| (id, Order::Load(Load { given: Some(given), ..Load::default() })));
        self.waiting.update_value(|waiting| waiting.extend(given));
    }

    fn load(self, shown: Shown, id: Value, load: Load) {
        let Load { scene, beat, given } = load;
        let beat = beat.filter(|beat| self.is_known(shown, "load.beat", beat, &id));
        if scene.is_some() || beat.is_some() {
            self.later(id, given);
            let wanted = at_beat(&self.query(), beat.as_deref());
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
            Place::Beat(beat) if self.is_known(shown, "seek.beat", &beat, id) => {
                let names = shown.steps.names();
                let at = names.iter().position(|name| *name == beat).unwrap_or(names.len());
                shown.lab.back_to_lesson();
                playback.seek(shown.steps.begins(at));
            }
            Place::Beat(_) => {}
        }
    }

    /// Whether the scene has a step of this name; says so if not.
    fn is_known(self, shown: Shown, place: &str, beat: &str, id: &Value) -> bool {
        let names = shown.steps.all_names();
        let is_known = names.iter().any(|name| name == beat);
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
                for note in shown.lab.play_link(run) {
                    report("load.run", Wrong::Link(said_of(&note)));
                }
            }
        }
        if self.plays_at_once() && wants_motion() {
            shown.lab.playback.play();
        }
    }

    /// Stands where the address says; plays from there, if it does.
    fn stand(self, shown: Shown, plays: bool) {
        let options = self.options.get_untracked();
        let (lab, playback) = (shown.lab, shown.lab.playback);
        let plays = plays && wants_motion();
        if options.panels.prose {
            shown.steps.open(shown.steps.current.get_untracked(), plays && options.at.is_none());
        } else {
            lab.back_to_lesson();
            playback.seek(shown.steps.current_begins());
        }
        options.at.into_iter().for_each(|at| playback.seek(Moment(at.moment(&lab.lesson()))));
        if plays && !options.panels.prose {
            playback.play();
        }
        if let Some(run) = options.run {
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
                let plays = shown.panels.prose || self.plays_at_once();
                untrack(|| self.stand(shown, plays));
                if !self.is_led.try_update_value(std::mem::take).unwrap_or_default() {
                    request_animation_frame(focus_step);
                }
            }
        });
    }

    fn scene(self) -> Option<SceneId> {
        self.route.with_untracked(|route| match route {
            Route::Embed { scene, .. } => Some(*scene),
            _ => None,
        })
    }

    fn query(self) -> Query {
        self.route.with_untracked(|route| match route {
            Route::Embed { query, .. } => query.clone(),
            _ => Query::default(),
        })
    }

    /// To the same scene, asked for otherwise.
    fn go(self, change: impl FnOnce(&Query) -> Query) {
        if let Some(scene) = self.scene() {
            self.go_to(&Route::Embed { scene, query: change(&self.query()) });
        }
    }

    /// Changes the address, and leaves no trace in the history of the page around.
    fn go_to(self, route: &Route) {
        self.is_led.set_value(true);
        // A fragment is no other page: nothing forbids it.
        let _ = window().location().replace(&route.to_string());
    }
}

/// Who reads on in the frame goes on at the step that is open.
fn focus_step() {
    let heading = document().query_selector(".beat.open h2").ok().flatten();
    let heading = heading.and_then(|heading| heading.dyn_into::<HtmlElement>().ok());
    if let Some(heading) = heading {
        let options = web_sys::FocusOptions::new();
        options.set_prevent_scroll(true);
        // A heading that can't be focused is still there to be read.
        let _ = heading.focus_with_options(&options);
    }
}
