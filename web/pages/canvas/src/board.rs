//! The state of the canvas: one design with its history, and what follows from it. Everything else only reads it.

use std::collections::BTreeMap;
use std::sync::Arc;

use kafka_lab_design::design::{Design, Figure, IsrSnapshot, Outcome, Promise};
use kafka_lab_design::topology::{Finding, System, Topology};
use leptos::prelude::*;

use super::address::{OWN, Opened};
use super::attacking::{Attacking, Target};
use super::blame::Blaming;
use super::editing::Editing;
use super::frontier::Frontier;
use super::history::History;
use super::library::{DESIGN, HEADING, Library, SURPRISED};
use super::panels::Tab;
use super::placement::raise_design;
use super::player::Player;
use super::promises::shown_strip;
use super::replays::Show;
use super::trade_off::Rivals;
use super::{Notice, words};
use web_platform::content::CanvasText;
use web_platform::designs::{LAUNCHED, SavedDesign};
use web_platform::focus::{focus, focus_without_scrolling};
use web_platform::work::in_memory;

/// A handle that is copied freely.
#[derive(Clone, Copy)]
pub(super) struct Board {
    pub opened: StoredValue<Opened>,
    pub text: StoredValue<Arc<CanvasText>>,
    pub host: Option<Callback<Notice>>,
    history: RwSignal<History>,
    /// The design that went into production, under the workload of that time.
    launched: RwSignal<Option<Arc<System>>>,
    pub is_surprised: Memo<bool>,
    pub system: Memo<Arc<System>>,
    /// The system that is drawn. A replay shows the one that was attacked, and the dial changes its traffic.
    pub shown: Memo<Arc<System>>,
    pub figures: Memo<Vec<Figure>>,
    pub promises: Memo<Vec<Promise>>,
    pub attacking: Attacking,
    pub blaming: Blaming,
    pub rivals: Rivals,
    pub frontier: Frontier,
    /// Whether the last attack was on the design as it is now.
    pub is_current: Memo<bool>,
    /// Whether it was on the same boxes and connections, so that its findings still point at the right ones.
    pub has_same_structure: Memo<bool>,
    pub tab: RwSignal<Tab>,
    pub editing: Editing,
    pub player: Player,
    pub show: RwSignal<Option<Show>>,
    /// The id of what opened the settings, the question or the replay, which gets the focus back.
    pub opener: StoredValue<String>,
    pub library: Library,
    pub pasted: PastedDesign,
}

/// Once a pasted topic has been on the canvas, any later design may contain its settings, so it is only kept here.
#[derive(Clone, Copy, Default)]
pub(super) struct PastedDesign {
    text: RwSignal<Option<String>>,
    pub answers: RwSignal<SavedDesign>,
    /// By topic, because Undo can lead to an earlier one.
    isrs: RwSignal<BTreeMap<String, Option<IsrSnapshot>>>,
}

impl PastedDesign {
    fn isr_of(self, system: &System) -> Option<(IsrSnapshot, Design)> {
        let design = &system.first_hop()?.design;
        let isr = self.isrs.read().get(&design.topic.name)?.clone().filter(|isr| isr.applies_to(design))?;
        Some((isr, design.clone()))
    }

    fn figures(self, system: &System) -> Vec<Figure> {
        let mut figures = system.figures();
        if let Some((isr, design)) = self.isr_of(system) {
            isr.qualify_figures(&design, &mut figures);
        }
        figures
    }
}

pub(super) fn falls_behind(system: &System) -> bool {
    system.nodes().into_iter().any(|node| node.load.is_some_and(|load| load.lag.is_some()))
}

fn stored_launch(design: &SavedDesign, opened: &Opened) -> Option<Topology> {
    design.get(SURPRISED)?;
    let edited = design.get(LAUNCHED).and_then(|text| Topology::parse(text, &opened.brief.context(false)).ok());
    Some(edited.unwrap_or_else(|| opened.brief.start_topology()))
}

/// The saved history of the first of these versions, followed by the others.
fn history_of(versions: Vec<Topology>, library: Library, opened: &Opened) -> History {
    let mut versions = versions.into_iter();
    let first = versions.next().unwrap_or_else(|| opened.brief.start_topology());
    let saved =
        library.history().load().and_then(|saved| History::restore(saved, &first, &opened.brief.context(false)));
    let mut history = saved.unwrap_or_else(|| History::new(first));
    for version in versions {
        history.add(version);
        history.travel(1);
    }
    history
}

impl Board {
    /// It begins with the design that was saved for this address, or else with the link's or the brief's.
    pub(super) fn new(opened: Opened, text: Arc<CanvasText>, host: Option<Callback<Notice>>) -> Board {
        let library = Library::new(&opened, host.is_some());
        let pasted = if opened.slug == OWN { in_memory() } else { PastedDesign::default() };
        let (saved, name) = (library.design.get_untracked(), library.key());
        let kept = [saved.get(DESIGN).map(str::to_owned), pasted.text.get_untracked()];
        let is_resumed = kept[0].is_some() && kept[1].is_none();
        let kept =
            kept.into_iter().flatten().filter_map(|text| Topology::parse(&text, &opened.brief.context(false)).ok());
        let (linked, is_surprised) = opened.linked.clone().filter(|_| !is_resumed).unzip();
        let is_linked = linked.is_some();
        let mut versions: Vec<Topology> = kept.chain(linked).collect();
        versions.dedup();
        if versions.is_empty() {
            versions.push(opened.brief.start_topology());
        }
        let launched = match is_surprised {
            Some(is_surprised) => versions.last().cloned().filter(|_| is_surprised),
            None => stored_launch(&saved, &opened),
        };
        let launched = RwSignal::new(launched.map(|it| Arc::new(System::new(it, opened.brief.context(false)))));
        let is_surprised = Memo::new(move |_| launched.read().is_some());
        let (editing, player) = (Editing::default(), Player::default());
        editing.message.set((is_linked && versions.len() > 1).then(|| Ok(words::FROM_LINK.to_owned())));
        let history = RwSignal::new(history_of(versions, library, &opened));
        // A host would hear of restored verdicts as if they were a new attack.
        let attacking = if host.is_some() { Attacking::default() } else { Attacking::of_brief(name) };
        let (tab, opened) = (RwSignal::new(Tab::first(&opened, host.is_some())), StoredValue::new(opened));
        let system = Memo::new(move |last: Option<&Arc<System>>| {
            let topology = history.read().current().clone();
            let context = opened.read_value().brief.context(is_surprised.get());
            Arc::new(match last.filter(|last| last.context == context) {
                Some(last) => last.with_topology(topology),
                None => System::new(topology, context),
            })
        });
        let structure = |it: &System| (it.nodes().iter().map(|node| node.id).collect::<Vec<_>>(), it.edges());
        let target = move || Target { system: system.get(), launched: launched.get() };
        Board {
            opened,
            text: StoredValue::new(text),
            host,
            history,
            launched,
            is_surprised,
            system,
            shown: Memo::new(move |_| player.shown(system.get())),
            figures: Memo::new(move |_| pasted.figures(&system.get())),
            promises: Memo::new(move |_| {
                system.get().promises(&opened.read_value().brief.promises(is_surprised.get()))
            }),
            attacking,
            blaming: Blaming::default(),
            rivals: Rivals::default(),
            frontier: Frontier::default(),
            is_current: Memo::new(move |_| attacking.target.get() == Some(target())),
            has_same_structure: Memo::new(move |_| {
                attacking.target.get().is_some_and(|target| structure(&target.system) == structure(&system.get()))
            }),
            tab,
            editing,
            player,
            show: RwSignal::new(None),
            opener: StoredValue::new(String::new()),
            library,
            pasted,
        }
    }

    /// The only way to change the design, apart from undo and redo.
    pub(super) fn change(self, design: Topology) {
        if design != self.system.get_untracked().topology {
            self.history.write().add(design);
            self.move_in_history(1);
        }
    }

    /// The pasted ISRs of this system's first topic and that topic's design, if any replica is out of sync.
    pub(super) fn isr_of(self, system: &System) -> Option<(IsrSnapshot, Design)> {
        self.pasted.isr_of(system)
    }

    pub(super) fn change_to_pasted(self, design: Design, isr: Option<IsrSnapshot>) {
        // The same design may have been attacked with other ISRs.
        if self.pasted.isrs.write().insert(design.topic.name.clone(), isr.clone()).flatten() != isr {
            self.attacking.clear();
        }
        let design = Topology::from_design(&design, &self.system.get_untracked().context);
        self.pasted.text.set(Some(design.to_string()));
        self.change(design);
    }

    pub(super) fn forget_pasted(self) {
        self.pasted.text.set(None);
        self.pasted.answers.set(SavedDesign::default());
    }

    pub(super) fn is_pasted(self) -> bool {
        self.pasted.text.read().is_some()
    }

    /// Whether there is a version so many steps away: −1 is undo.
    pub(super) fn can_travel(self, steps: isize) -> bool {
        self.history.read().can_travel(steps)
    }

    pub(super) fn travel(self, steps: isize) {
        if untrack(|| self.can_travel(steps)) {
            self.close();
            self.move_in_history(steps);
        }
    }

    fn move_in_history(self, steps: isize) {
        self.attacking.stop();
        self.blaming.stop();
        self.show.set(None);
        self.player.close();
        self.editing.connecting.set(None);
        self.editing.message.set(None);
        self.deselect();
        let promised = self.promises.get_untracked();
        self.history.write().travel(steps);
        // Findings go by their promise's place in the list.
        if promised != self.promises.get_untracked() {
            self.attacking.clear();
        }
        self.save();
        if !untrack(|| self.is_pasted()) {
            self.library.history().save(&self.history.read_untracked().snapshot());
        }
    }

    /// Replaces the whole drawing. The old one stays in “Your designs” if it has a title or a description, or if it is
    /// one's own system and has anything else written about it.
    pub(super) fn start_over(self, design: Topology) {
        self.dismiss();
        if design == self.system.get_untracked().topology {
            return;
        }
        let has_heading = HEADING.iter().any(|field| self.stored(field).is_some());
        if self.host.is_none() && !untrack(|| self.is_pasted()) && (has_heading || self.is_own()) {
            self.library.leave_words_behind();
        }
        self.change(design);
    }

    pub(super) fn save(self) {
        self.save_with(&[]);
    }

    /// A design is saved with its launch, because its verdicts depend on both.
    pub(super) fn save_with(self, fields: &[(&str, &str)]) {
        let design = self.system.get_untracked().topology.to_string();
        if untrack(|| self.is_pasted()) {
            return self.pasted.text.set(Some(design));
        }
        let launched = self.launched.get_untracked().map(|it| it.topology.to_string()).unwrap_or_default();
        let surprised = if launched.is_empty() { "" } else { "1" };
        self.store(&[&[(DESIGN, &*design), (LAUNCHED, &launched), (SURPRISED, surprised)], fields].concat());
    }

    pub(super) fn attack(self) {
        let system = self.system.get_untracked();
        let isr = untrack(|| self.isr_of(&system));
        let target = Target { system, launched: self.launched.get_untracked() };
        self.blaming.stop();
        self.attacking.begin(target, self.promises.get_untracked(), isr);
    }

    /// The same, and moves the focus to the verdicts. A narrow screen has them in a strip, so the design stays in view.
    pub(super) fn attack_in_view(self) {
        self.dismiss();
        self.attack();
        self.start_show();
        request_animation_frame(|| match shown_strip() {
            Some(strip) => {
                focus_without_scrolling(&strip);
                raise_design();
            }
            None => focus(".canvas-status"),
        });
    }

    /// For a panel that needs verdicts: attacks each new version of the design for as long as the panel is there.
    pub(super) fn keep_attacking(self) {
        Effect::new(move |_| {
            let _ = self.system.get();
            if untrack(|| self.score().is_none() && !self.attacking.is_running.get()) {
                self.attack();
            }
        });
    }

    pub(super) fn has_surprise_left(self) -> bool {
        !self.is_surprised.get() && self.opened.read_value().brief.surprise.is_some()
    }

    /// Puts the design into production, which brings the surprise. With `false`, goes back to before that.
    pub(super) fn set_launched(self, is_launched: bool) {
        let system = self.system.get_untracked();
        self.dismiss();
        self.launched.set(is_launched.then(|| Arc::clone(&system)));
        self.save();
        self.attack();
        // On a narrow screen, a show would scroll the surprise away before it has been read.
        if is_launched && shown_strip().is_none() {
            self.start_show();
        }
    }

    /// Why Kafka can't turn the launched design into this one, if it can't.
    pub(super) fn refusal(self) -> Option<String> {
        self.system.get().migration_refusal(&*self.launched.get()?)
    }

    /// The broken promises that are pinned on the drawing, by their index. A gap breaks them all, and gets one pin.
    pub(super) fn pins(self) -> Vec<(usize, Finding)> {
        if !self.has_same_structure.get() || self.player.is_watching() {
            return Vec::new();
        }
        let findings = self.attacking.findings.get().into_iter().map(|(_, finding)| finding).enumerate();
        let broken = findings.filter(|(_, finding)| matches!(finding.verdict.outcome, Outcome::Broken(..)));
        broken.take(if self.system.get().gap().is_some() { 1 } else { usize::MAX }).collect()
    }

    pub(super) fn tell(self, notice: Notice) {
        if let Some(host) = self.host {
            host.run(notice);
        }
    }
}
