//! The learner's progress: one attempt per scene, and the last step that was open. It only leaves the browser
//! as a file that the learner saves.

mod attempt;

use leptos::prelude::*;

pub use self::attempt::{Answer, Attempt};
use crate::course::words::PATHS;
use crate::course::{Path, SceneId, Stop};
use crate::query::{RESUME, flag};
use crate::route::Route;
use crate::storage::Keep;
use crate::work::{self, Snapshot, Work};

/// The step of the course that was open last.
pub(crate) const PLACE: &str = "place";
/// The same, but it may also be in an optional lesson or a drill.
pub(crate) const LAST_OPEN: &str = "last-open";
pub(crate) const PATH: &str = "path";
/// The slugs of the drills that were passed.
pub(crate) const DRILLS: &str = "drills";
/// The slugs of the scenes whose last main step was read.
pub(crate) const READ: &str = "read";
/// The most parts of the learner's own with which opening day was survived.
pub(crate) const SURVIVED: &str = "survived";
/// The same for the parts that were decided by hand. A progress file keeps the higher number of each.
const SURVIVED_BY_HAND: &str = "survived.by-hand";
/// The name of opening day's work in progress.
const DAY: &str = "opening-day";

/// A reactive view of what is stored. Nothing is cached, because several tabs or embeds may share the storage.
#[derive(Clone, Copy, Debug)]
pub struct Progress {
    keep: Keep,
    changed: Trigger,
    /// Takes the place of `keep` while nothing should be saved.
    scratch: Keep,
    is_scratch: StoredValue<bool>,
}

/// How many of opening day's parts were the learner's.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Survival {
    pub by_code: usize,
    pub by_hand: usize,
}

pub(crate) fn attempt_key(scene: SceneId) -> String {
    format!("attempt.{}", scene.edition())
}

fn challenge_prefix(scene: SceneId) -> String {
    format!("challenge.{}.", scene.edition())
}

impl Progress {
    #[must_use]
    pub fn new(keep: Keep) -> Self {
        Progress { keep, changed: Trigger::new(), scratch: Keep::default(), is_scratch: StoredValue::new(false) }
    }

    #[must_use]
    pub fn use_context() -> Self {
        use_context::<Progress>().unwrap_or_else(|| Progress::new(Keep::use_context()))
    }

    pub fn attempt(self, scene: SceneId) -> Attempt {
        Attempt::parse(&self.read(&attempt_key(scene))).unwrap_or_default()
    }

    pub fn set_attempt(self, scene: SceneId, attempt: &Attempt) {
        self.write(&attempt_key(scene), &attempt.to_string());
    }

    /// Where a half-done challenge is saved.
    pub fn challenge_work(self, scene: SceneId, challenge: &str) -> Work {
        Work::new(self.storage(), &(challenge_prefix(scene) + challenge))
    }

    fn update(self, scene: SceneId, change: impl FnOnce(&mut Attempt)) {
        let mut attempt = untrack(|| self.attempt(scene));
        change(&mut attempt);
        self.set_attempt(scene, &attempt);
    }

    #[must_use]
    pub fn is_finished(self, scene: SceneId) -> bool {
        self.attempt(scene).is_finished
    }

    #[must_use]
    pub fn is_solved(self, scene: SceneId, challenge: &str) -> bool {
        self.attempt(scene).solved.iter().any(|id| id == challenge)
    }

    pub fn is_started(self, scene: SceneId) -> bool {
        !self.attempt(scene).is_empty()
    }

    /// Whether there is anything to forget.
    #[must_use]
    pub fn is_begun(self) -> bool {
        SceneId::all().any(|scene| self.is_started(scene))
            || [DRILLS, READ, SURVIVED].iter().any(|key| !self.read(key).is_empty())
    }

    /// The first one, which is the one that counts.
    pub fn answer(self, scene: SceneId, step: &str) -> Option<Answer> {
        self.attempt(scene).answers.get(step).copied()
    }

    pub fn finish(self, scene: SceneId) {
        self.update(scene, |attempt| attempt.is_finished = true);
    }

    pub fn solve(self, scene: SceneId, challenge: &str) {
        if !untrack(|| self.is_solved(scene, challenge)) {
            self.update(scene, |attempt| attempt.solved.push(challenge.to_owned()));
        }
    }

    pub fn set_answer(self, scene: SceneId, step: String, answer: Answer) {
        self.update(scene, |attempt| attempt.set_answer(step, answer));
    }

    /// Asks a question again, for practice.
    pub fn reopen(self, scene: SceneId, step: &str) {
        self.update(scene, |attempt| attempt.reopen(step));
    }

    /// Records the step or the drill that is open, unless it is a teacher's.
    pub fn stand_at(self, step: &Route) {
        let is_on_path = |scene| untrack(|| self.path()).stops().contains(&Stop::Scene(scene));
        let names: &[&str] = match step {
            Route::Scene { scene, .. } if scene.is_authored() => &[],
            Route::Scene { scene, .. } if !scene.is_optional() || is_on_path(*scene) => &[PLACE, LAST_OPEN],
            _ => &[LAST_OPEN],
        };
        names.iter().for_each(|name| self.write(name, &step.to_string()));
    }

    /// Where the learner stopped or, if that is finished, what comes next. `None` for a newcomer, and after the end.
    pub fn resume(self) -> Option<Route> {
        let last = [LAST_OPEN, PLACE].map(|name| self.read(name)).into_iter().find(|route| !route.is_empty());
        match last.as_deref().map(Route::parse) {
            Some(route @ Route::Scene { scene, .. }) if !self.is_finished(scene) => Some(route),
            Some(Route::Drills { slug: Some(slug), query }) if !self.is_drill_solved(&slug) => {
                Some(Route::Drills { slug: Some(slug), query })
            }
            _ => self.next_step().filter(|_| self.is_begun()).map(|(_, route)| route),
        }
    }

    /// Call it when the storage has been changed in another way.
    pub fn reload(self) {
        self.changed.notify();
    }

    pub fn solve_drill(self, slug: &str) {
        self.add_slug(DRILLS, slug);
    }

    #[must_use]
    pub fn is_drill_solved(self, slug: &str) -> bool {
        self.has_slug(DRILLS, slug)
    }

    pub fn mark_read(self, scene: SceneId) {
        if !scene.is_authored() {
            self.add_slug(READ, scene.name());
        }
    }

    pub fn is_read(self, scene: SceneId) -> bool {
        self.has_slug(READ, scene.name()) || self.is_finished(scene)
    }

    pub fn survive(self, day: Survival) {
        let best = untrack(|| self.survival()).unwrap_or_default();
        self.write(SURVIVED, &best.by_code.max(day.by_code).to_string());
        if day.by_hand > best.by_hand {
            self.write(SURVIVED_BY_HAND, &day.by_hand.to_string());
        }
    }

    /// With no decision of one's own, opening day was only watched.
    pub fn survival(self) -> Option<Survival> {
        let by_hand = self.read(SURVIVED_BY_HAND).parse().unwrap_or(0);
        Some(Survival { by_code: self.read(SURVIVED).parse().ok()?, by_hand })
    }

    fn add_slug(self, key: &str, slug: &str) {
        if !untrack(|| self.has_slug(key, slug)) {
            self.write(key, format!("{} {slug}", untrack(|| self.read(key))).trim_start());
        }
    }

    fn has_slug(self, key: &str, slug: &str) -> bool {
        self.read(key).split(' ').any(|other| other == slug)
    }

    pub fn path(self) -> Path {
        let id = self.read(PATH);
        PATHS.into_iter().find(|path| path.id == id).unwrap_or(PATHS[0])
    }

    pub fn set_path(self, path: Path) {
        self.write(PATH, path.id);
    }

    pub fn is_done(self, stop: Stop) -> bool {
        match stop {
            Stop::Scene(scene) => self.is_finished(scene),
            Stop::Drill { slug, .. } => self.is_drill_solved(slug),
        }
    }

    /// Whether it is a lesson that was started but not finished.
    pub fn is_under_way(self, scene: SceneId) -> bool {
        scene != SceneId::CANVAS && self.is_started(scene) && !self.is_finished(scene)
    }

    /// A lesson that is under way opens at what is missing.
    pub fn route_to(self, stop: Stop) -> Route {
        match stop {
            Stop::Scene(scene) if self.is_under_way(scene) => Route::scene(scene).with_query(flag(RESUME)),
            Stop::Scene(scene) => Route::scene(scene),
            Stop::Drill { slug, .. } => Route::Drills { slug: Some(slug.to_owned()), query: Default::default() },
        }
    }

    /// The last step that was open, or else the path's next unfinished stop. None once all are finished.
    pub fn next_step(self) -> Option<(Stop, Route)> {
        let (path, place) = (self.path(), Route::parse(&self.read(PLACE)));
        let unfinished = |stops: Vec<Stop>| stops.into_iter().find(|stop| !self.is_done(*stop));
        let mut next = unfinished(path.stops())?;
        if let Route::Scene { scene, .. } = place
            && path.stops().contains(&Stop::Scene(scene))
        {
            if !self.is_finished(scene) {
                return Some((Stop::Scene(scene), place));
            }
            next = unfinished(path.after(Stop::Scene(scene))).unwrap_or(next);
        }
        Some((next, self.route_to(next)))
    }

    /// Resets the course. One Undo then takes back every reset in this tab.
    pub fn forget(self) {
        self.remember();
        let keys = SceneId::all()
            .map(attempt_key)
            .chain([PLACE, LAST_OPEN, DRILLS, READ, SURVIVED, SURVIVED_BY_HAND].map(str::to_owned));
        let is_exercise =
            |name: &str| name == DAY || SceneId::all().any(|scene| name.starts_with(&challenge_prefix(scene)));
        let exercises =
            self.keep.names().into_iter().filter(|it| it.strip_prefix(work::PREFIX).is_some_and(is_exercise));
        let keys = keys.chain(exercises);
        let stored: Vec<_> = keys.filter_map(|key| self.keep.read(&key).map(|value| (key, value))).collect();
        let versions = stored.iter().map(|(key, value)| (0, format!("{key} {value}"))).collect();
        self.forgotten().save(&Snapshot { numbers: Vec::new(), versions });
        stored.iter().for_each(|(key, _)| self.write(key, ""));
    }

    /// Whether there is a reset to undo.
    pub fn can_remember(self) -> bool {
        self.changed.track();
        self.forgotten().load().is_some_and(|forgotten| !forgotten.versions.is_empty())
    }

    /// Undoes a reset, and keeps what has been done since.
    pub fn remember(self) {
        let forgotten = self.forgotten().load().unwrap_or_default();
        self.forgotten().save(&Snapshot::default());
        for (key, value) in forgotten.versions.iter().filter_map(|(_, entry)| entry.split_once(' ')) {
            let since = self.read(key);
            let restored = match (Attempt::parse(value), Attempt::parse(&since)) {
                (Some(before), Some(since)) if key.starts_with("attempt.") => before.extended(&since).to_string(),
                _ if [DRILLS, READ].contains(&key) => format!("{value} {since}").trim().to_owned(),
                _ if since.is_empty() || [PLACE, LAST_OPEN].contains(&key) => value.to_owned(),
                _ => since,
            };
            self.write(key, &restored);
        }
    }

    /// Each name with its value before the last reset. Whoever resets a shared browser leaves nothing behind.
    fn forgotten(self) -> Work {
        Work::new(self.keep, "progress").history().in_tab()
    }

    /// Where opening day's decisions are saved.
    pub fn day_work(self) -> Work {
        Work::new(self.storage(), DAY)
    }

    /// Switches to blank progress that is never saved, or back to the saved progress.
    pub fn use_scratch(self, is_scratch: bool) {
        self.scratch.detach();
        self.is_scratch.set_value(is_scratch);
        self.changed.notify();
    }

    fn storage(self) -> Keep {
        if self.is_scratch.get_value() { self.scratch } else { self.keep }
    }

    fn read(self, key: &str) -> String {
        self.changed.track();
        self.storage().read(key).unwrap_or_default()
    }

    fn write(self, key: &str, value: &str) {
        if self.storage().read(key).as_deref() != Some(value) {
            self.storage().write(key, value);
            self.changed.notify();
        }
    }
}
