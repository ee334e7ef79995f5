//! The state of the canvas: one design with its history, and what follows from it. Everything else only reads it.

use std::collections::BTreeMap;
use std::sync::Arc;

use kafka_lab::design::{Design, Figure, IsrSnapshot, Knob, Outcome, Part, Promise, Sizing, Verdict};
use leptos::prelude::*;

use super::address::{OWN, Opened};
use super::attacking::Attacking;
use super::panels::Tab;
use super::watch::Watched;
use super::{Notice, Score, Scored};
use crate::platform::content::CanvasText;
use crate::platform::focus::focus_soon;
use crate::platform::links::whole_address;
use crate::platform::storage::{Area, Keep};
use crate::platform::work::in_memory;

const DESIGN: &str = "design";
const SURPRISED: &str = "surprised";

/// A handle that is copied freely.
#[derive(Clone, Copy)]
pub(super) struct Board {
    pub opened: StoredValue<Opened>,
    pub text: StoredValue<Arc<CanvasText>>,
    pub host: Option<Callback<Notice>>,
    history: RwSignal<History>,
    pub is_surprised: RwSignal<bool>,
    pub sizing: Memo<Arc<Sizing>>,
    pub figures: Memo<Vec<Figure>>,
    pub promises: Memo<Vec<Promise>>,
    pub attacking: Attacking,
    /// Whether the last attack was on the design as it is now.
    pub is_current: Memo<bool>,
    pub tab: RwSignal<Tab>,
    /// The knob that is open.
    pub knob: RwSignal<Option<(Part, Knob)>>,
    pub watched: RwSignal<Option<Watched>>,
    /// The causes that the learner has named or asked for, each with its promise's index.
    revealed: RwSignal<Vec<(usize, Outcome)>>,
    /// The id of what opened the knob or the run, which gets the focus back.
    opener: StoredValue<String>,
    keep: Keep,
    pasted: PastedDesign,
}

/// Once a pasted topic has been on the canvas, any later design may contain its settings, so it is only kept here.
#[derive(Clone, Copy, Default)]
struct PastedDesign {
    text: RwSignal<Option<String>>,
    /// By topic, because Undo can lead to an earlier one.
    isrs: RwSignal<BTreeMap<String, Option<IsrSnapshot>>>,
}

impl PastedDesign {
    fn isr_of(self, design: &Design) -> Option<IsrSnapshot> {
        self.isrs.read().get(&design.topic.name)?.clone().filter(|isr| isr.applies_to(design))
    }

    fn figures(self, sizing: &Sizing) -> Vec<Figure> {
        let mut figures = sizing.figures();
        if let Some(isr) = self.isr_of(&sizing.design) {
            isr.qualify_figures(&sizing.design, &mut figures);
        }
        figures
    }
}

/// Invariant: `now` is a place in `versions`.
#[derive(Clone)]
struct History {
    versions: Vec<Design>,
    now: usize,
}

fn stored_as(opened: &Opened, what: &str) -> String {
    format!("canvas.{}.{what}", opened.name())
}

impl Board {
    /// It begins with the link's design, or else with the one that the browser has kept, or else with the brief's.
    pub(super) fn new(opened: Opened, text: Arc<CanvasText>, host: Option<Callback<Notice>>) -> Board {
        let keep = Keep::use_context();
        let pasted = if opened.slug == OWN { in_memory() } else { PastedDesign::default() };
        let name = stored_as(&opened, DESIGN);
        // If another tab has saved a different design, Undo leads to it.
        let kept = [keep.read_from(Area::Shared, &name), keep.read_own(&name), pasted.text.get_untracked()];
        let kept =
            kept.into_iter().flatten().filter_map(|text| Design::parse(&text, &opened.brief.workload(false)).ok());
        let (linked, is_surprised) = opened.linked.clone().unzip();
        let mut versions: Vec<Design> = kept.chain(linked).collect();
        versions.dedup();
        if versions.is_empty() {
            versions.push(opened.brief.start());
        }
        let history = RwSignal::new(History { now: versions.len() - 1, versions });
        let is_surprised =
            RwSignal::new(is_surprised.unwrap_or_else(|| keep.read(&stored_as(&opened, SURPRISED)).is_some()));
        let (tab, opened) = (RwSignal::new(Tab::first(&opened)), StoredValue::new(opened));
        let sizing = Memo::new(move |_| {
            let design = history.with(|history| history.versions[history.now].clone());
            Arc::new(Sizing::new(design, opened.read_value().brief.workload(is_surprised.get())))
        });
        let attacking = Attacking::default();
        Board {
            opened,
            text: StoredValue::new(text),
            host,
            history,
            is_surprised,
            sizing,
            figures: Memo::new(move |_| pasted.figures(&sizing.get())),
            promises: Memo::new(move |_| opened.read_value().brief.promises(is_surprised.get())),
            attacking,
            is_current: Memo::new(move |_| attacking.target.get() == Some(sizing.get())),
            tab,
            knob: RwSignal::new(None),
            watched: RwSignal::new(None),
            revealed: RwSignal::new(Vec::new()),
            opener: StoredValue::new(String::new()),
            keep,
            pasted,
        }
    }

    /// What the browser has kept of this brief.
    pub(super) fn stored(self, what: &str) -> Option<String> {
        self.keep.read(&stored_as(&self.opened.read_value(), what))
    }

    pub(super) fn store(self, what: &str, value: &str) {
        self.keep.write_own(&stored_as(&self.opened.read_value(), what), value);
    }

    /// The only way to change the design, apart from undo and redo.
    pub(super) fn change(self, design: Design) {
        if design != self.sizing.get_untracked().design {
            self.history.update(|history| {
                history.versions.truncate(history.now + 1);
                history.versions.push(design);
            });
            self.travel(1);
        }
    }

    /// The pasted ISRs of this design's topic, if any replica is out of sync.
    pub(super) fn isr_of(self, design: &Design) -> Option<IsrSnapshot> {
        self.pasted.isr_of(design)
    }

    pub(super) fn change_to_pasted(self, design: Design, isr: Option<IsrSnapshot>) {
        // The same design may have been attacked with other ISRs.
        if self.pasted.isrs.write().insert(design.topic.name.clone(), isr.clone()).flatten() != isr {
            self.attacking.stop();
            self.attacking.verdicts.set(Vec::new());
            self.attacking.target.set(None);
        }
        self.pasted.text.set(Some(design.to_string()));
        self.change(design);
    }

    pub(super) fn is_pasted(self) -> bool {
        self.pasted.text.read().is_some()
    }

    /// Whether there is a version so many steps away: −1 is undo.
    pub(super) fn can_travel(self, steps: isize) -> bool {
        self.history.with(|history| history.now.checked_add_signed(steps).is_some_and(|to| to < history.versions.len()))
    }

    pub(super) fn travel(self, steps: isize) {
        if untrack(|| self.can_travel(steps)) {
            self.attacking.stop();
            self.history.update(|history| history.now = history.now.saturating_add_signed(steps));
            let design = self.sizing.get_untracked().design.to_string();
            if untrack(|| self.is_pasted()) { self.pasted.text.set(Some(design)) } else { self.store(DESIGN, &design) }
        }
    }

    pub(super) fn attack(self) {
        let sizing = self.sizing.get_untracked();
        let isr = untrack(|| self.isr_of(&sizing.design));
        self.attacking.begin(sizing, self.promises.get_untracked(), isr);
    }

    /// The same, and takes the reader to the promises.
    pub(super) fn attack_in_view(self) {
        self.knob.set(None);
        self.attack();
        focus_soon(".canvas-status");
    }

    /// For a panel that needs verdicts: attacks each new version of the design for as long as the panel is there.
    pub(super) fn keep_attacking(self) {
        Effect::new(move |_| {
            let _ = self.sizing.get();
            if untrack(|| self.score().is_none() && !self.attacking.is_running.get()) {
                self.attack();
            }
        });
    }

    pub(super) fn has_surprise_left(self) -> bool {
        !self.is_surprised.get() && self.opened.read_value().brief.surprise.is_some()
    }

    pub(super) fn surprise(self) {
        self.is_surprised.set(true);
        self.store(SURPRISED, "1");
        self.attack();
    }

    /// None until every promise of the design as it is now has its verdict.
    pub(super) fn score(self) -> Option<Score> {
        let verdicts = self.attacking.verdicts.get();
        if !self.is_current.get() || verdicts.len() < self.promises.with(Vec::len) {
            return None;
        }
        let scored = |(Promise { id, says, weight, .. }, verdict): (Promise, Verdict)| Scored {
            id,
            says,
            weight,
            kept: verdict.is_kept(),
            reason: verdict.says,
        };
        let promises: Vec<Scored> = verdicts.into_iter().map(scored).collect();
        let total = promises.iter().map(|promise| usize::from(promise.weight)).sum();
        let points = promises.iter().filter(|promise| promise.kept).map(|promise| usize::from(promise.weight)).sum();
        let solved = points == total && !self.has_surprise_left();
        let max = self.score_max();
        // The surprise only comes once every promise of the first round is kept.
        let score = if self.has_surprise_left() { points } else { max - total + points };
        Some(Score { brief: self.opened.read_value().name(), promises, points, total, score, max, solved })
    }

    pub(super) fn score_max(self) -> usize {
        let opened = self.opened.read_value();
        let second_round = opened.brief.surprise.iter().flat_map(|_| opened.brief.promises(true));
        opened.brief.promises(false).into_iter().chain(second_round).map(|promise| usize::from(promise.weight)).sum()
    }

    /// Why the last attack blamed this knob, unless it has been turned since.
    pub(super) fn blame(self, part: Part, knob: Knob) -> Vec<String> {
        let now = self.sizing.get().design.get(part, knob);
        let is_unmoved = self.attacking.target.get().is_some_and(|target| target.design.get(part, knob) == now);
        let verdicts = self.attacking.verdicts.read();
        let blaming = verdicts.iter().enumerate().filter(|(index, (_, verdict))| {
            is_unmoved && verdict.outcome == Outcome::Broken(part, knob) && self.is_revealed(*index)
        });
        blaming.map(|(_, (_, verdict))| verdict.says.clone()).collect()
    }

    /// Whether the cause of this promise's verdict may be shown. The reader's own system isn't a quiz.
    pub(super) fn is_revealed(self, index: usize) -> bool {
        self.opened.read_value().name() == OWN
            || self.attacking.verdict(index).is_some_and(|it| self.revealed.read().contains(&(index, it.outcome)))
    }

    pub(super) fn reveal(self, index: usize) {
        let verdict = untrack(|| self.attacking.verdict(index));
        self.revealed.write().extend(verdict.map(|verdict| (index, verdict.outcome)));
    }

    pub(super) fn open_knob(self, part: Part, knob: Knob, opener: String) {
        self.opener.set_value(opener);
        self.knob.set(Some((part, knob)));
    }

    pub(super) fn watch(self, watched: Watched, opener: String) {
        self.opener.set_value(opener);
        self.knob.set(None);
        self.watched.set(Some(watched));
    }

    /// Closes the knob or the run.
    pub(super) fn close(self) {
        if self.knob.get_untracked().is_some() || self.watched.with_untracked(Option::is_some) {
            self.knob.set(None);
            self.watched.set(None);
            focus_soon(format!("#{}", self.opener.get_value()));
        }
    }

    /// The address that opens this design.
    pub(super) fn link(self) -> String {
        whole_address(&self.opened.read_value().route(Some(&self.sizing.get().design), self.is_surprised.get()))
    }

    pub(super) fn tell(self, notice: Notice) {
        if let Some(host) = self.host {
            host.run(notice);
        }
    }
}
