//! The learner blames a box or a setting by selecting it, or asks for a hint. Either way, the lab tries remedies.

use kafka_lab_design::topology::{AttackCache, Diagnosis, Fix, MaskedCause, NodeId, Setting, SideEffects};
use leptos::prelude::*;

use super::attack_words as words;
use super::attacking::{Cause, SEARCHED};
use super::board::Board;
use super::editing::box_id;
use web_platform::focus::focus_soon;
use web_platform::slices::Slices;

/// A handle that is copied freely. Promises go by their index.
#[derive(Clone, Copy, Default)]
pub(super) struct Blaming {
    /// While this is set, selecting a box or a setting blames it for this promise.
    pub asked: RwSignal<Option<usize>>,
    /// The promise for which values are being tried.
    pub trying: RwSignal<Option<usize>>,
    /// The reply to the last wrong guess.
    pub cleared: RwSignal<Option<String>>,
    slices: Slices,
}

impl Blaming {
    pub(super) fn stop(self) {
        self.slices.stop();
        self.asked.set(None);
        self.trying.set(None);
        self.cleared.set(None);
    }

    pub(super) fn feedback(self) -> Option<String> {
        self.trying.get().map(|_| words::CHECKING.to_owned()).or(self.cleared.get())
    }

    fn run<T>(
        self,
        promise: usize,
        mut work: impl FnMut(&mut AttackCache) -> Option<T> + 'static,
        on_done: impl Fn(T) + 'static,
    ) {
        self.trying.set(Some(promise));
        self.slices.run(move || {
            let Some(answer) = SEARCHED.with_borrow_mut(&mut work) else { return true };
            self.trying.set(None);
            on_done(answer);
            false
        });
    }
}

impl Board {
    pub(super) fn ask_for_cause(self, promise: usize) {
        self.dismiss();
        self.blaming.asked.set(Some(promise));
        self.opener.set_value(format!("guess-{promise}"));
    }

    /// Without a setting, it blames the box as a whole.
    pub(super) fn guess(self, node: NodeId, setting: Option<Setting>) {
        let Some(promise) = self.blaming.asked.get_untracked() else { return };
        let Some(case) = self.attacking.case(promise) else { return };
        let cleared = match setting {
            Some(it) => words::setting_cleared(&super::words::setting(it, &case.system.get(node, it))),
            None => words::BOX_CLEARED.to_owned(),
        };
        let mut diagnosis = Diagnosis::guess(case.clone(), node, setting);
        let on_done = move |fix: Option<Fix>| {
            if let Some(fix) = fix {
                return self.confirm(promise, fix, box_id(node));
            }
            let (solutions, cleared) = (self.opened.read_value().brief.solutions(), cleared.clone());
            let mut masked = MaskedCause::new(case.clone(), node, setting, solutions);
            let reply = move |is_needed| {
                self.blaming.cleared.set(Some(if is_needed { words::MASKED.to_owned() } else { cleared.clone() }));
            };
            self.blaming.run(promise, move |cache| masked.work(cache), reply);
        };
        self.blaming.run(promise, move |cache| diagnosis.work(cache), on_done);
    }

    /// Following a guess that only trades one harm for another can lead in a circle, so the hint gets a say.
    fn confirm(self, promise: usize, fix: Fix, opener: String) {
        let Some(((setting, traded), case)) = fix.setting.zip(fix.opens.clone()).zip(self.attacking.case(promise))
        else {
            return self.explain(promise, words::confirmed(&fix), Some(fix), opener);
        };
        let mut diagnosis = Diagnosis::hint(case, &self.opened.read_value().brief.solutions());
        let on_done = move |better: Option<Fix>| {
            let (says, fix) = match better.filter(|better| (better.at, better.setting) != (fix.at, fix.setting)) {
                Some(better) => (words::not_enough(setting.name(), &traded, &better), better),
                None => (words::confirmed(&fix), fix.clone()),
            };
            self.explain(promise, says, Some(fix), opener.clone());
        };
        self.blaming.run(promise, move |cache| diagnosis.work(cache), on_done);
    }

    pub(super) fn hint(self, promise: usize) {
        let opener = format!("hint-{promise}");
        let Some(case) = self.attacking.case(promise) else { return };
        let mut diagnosis = Diagnosis::hint(case, &self.opened.read_value().brief.solutions());
        self.blaming.run(
            promise,
            move |cache| diagnosis.work(cache),
            move |fix: Option<Fix>| {
                self.explain(promise, fix.as_ref().map_or(words::NO_HINT.to_owned(), words::hint), fix, opener.clone());
            },
        );
    }

    /// First attacks the other promises with the fix, to say which it would break.
    fn explain(self, promise: usize, says: String, fix: Option<Fix>, opener: String) {
        let Some(case) = self.attacking.case(promise) else { return };
        let checks = self.promises.read_untracked().iter().map(|promise| promise.check.clone()).collect();
        let mut side_effects = fix.as_ref().map(|fix| SideEffects::new(&case, fix, checks));
        let work = move |cache: &mut AttackCache| side_effects.as_mut().map_or(Some(Vec::new()), |it| it.work(cache));
        self.blaming.run(promise, work, move |broken: Vec<usize>| {
            let (numbers, mut says): (Vec<_>, _) = (broken.iter().map(|index| index + 1).collect(), says.clone());
            if !numbers.is_empty() {
                says = format!("{says} {}", words::would_break(&numbers));
            }
            if case.finding.is_migration() {
                says = format!("{says} {}", words::RELAUNCH);
            }
            self.attacking.explained.write().push(case.finding.verdict.says.clone());
            self.show_cause(Cause { promise, fix: fix.clone(), says }, opener.clone());
        });
    }

    fn show_cause(self, cause: Cause, opener: String) {
        self.dismiss();
        self.attacking.expanded.set(Some(cause.promise));
        match cause.fix.as_ref().filter(|fix| fix.setting.is_some()) {
            Some(fix) => self.select(fix.at, fix.setting, opener),
            None => focus_soon(format!("#cause-{}", cause.promise)),
        }
        self.attacking.causes.update(|causes| {
            causes.retain(|other| other.promise != cause.promise);
            causes.push(cause);
        });
    }

    /// Why this setting was found to break promises in the last attack, unless it has been changed since.
    pub(super) fn blame(self, node: NodeId, setting: Setting) -> Vec<String> {
        let Some(target) = self.attacking.target.get().filter(|_| self.has_same_structure.get()) else {
            return Vec::new();
        };
        let is_unchanged = target.system.get(node, setting) == self.system.get().get(node, setting);
        let names_it = |fix: &Fix| (fix.at, fix.setting) == (node, Some(setting));
        let causes = self.attacking.causes.get().into_iter();
        let causes = causes.filter(|cause| is_unchanged && cause.fix.as_ref().is_some_and(names_it));
        causes.map(|cause| cause.says).collect()
    }

    /// Whether the reason for this promise's verdict may be shown. The reader's own system isn't a quiz.
    pub(super) fn is_revealed(self, promise: usize) -> bool {
        self.opened.read_value().name() == super::address::OWN
            || self.attacking.verdict(promise).is_some_and(|it| self.attacking.explained.read().contains(&it.says))
    }
}
