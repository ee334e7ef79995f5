//! Starts replays: of one promise, of a lost region, and of a whole attack, one after the other.

use kafka_lab_design::design::Check;
use kafka_lab_design::topology::{NodeId, Replay};
use leptos::prelude::*;

use super::board::Board;
use super::editing::box_id;
use super::player::Watched;
use super::promises::shown_strip;
use super::words;
use web_platform::animation::wants_motion;
use web_platform::focus::focus_soon;
use web_playback::cursor::Cursor;

/// A show only plays the faults that changed no verdict while it has fewer replays than this.
const SHOW_MIN: usize = 2;

/// How far an attack's show has come.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct Show {
    /// The index of the next promise to consider.
    next: usize,
    played: usize,
    /// Every broken and every repaired promise has had its turn.
    is_filling: bool,
}

impl Board {
    /// The run that breaks this promise or, if it is kept, one that it survives.
    pub(super) fn replay(self, promise: usize) -> Option<Watched> {
        let case = self.attacking.case(promise)?;
        let replay = match case.finding.verdict.is_kept() {
            true => Replay::survived(&case.system, &case.finding, untrack(|| self.attacking.before(promise)).as_ref()),
            false => Replay::new(&case.system, &case.finding),
        };
        // Boxes may have been moved since.
        let system = if self.is_current.get_untracked() { self.system.get_untracked() } else { case.system };
        Some(Watched { promise: Some(promise), ..Watched::new(system, replay?, case.check == Check::KeepsUp) })
    }

    /// Opens a promise's details, and plays its replay if it has one.
    pub(super) fn watch(self, promise: usize) {
        self.dismiss();
        self.attacking.expanded.set(Some(promise));
        match self.replay(promise) {
            Some(watched) => {
                self.opener.set_value(format!("watch-{promise}"));
                self.player.watch(watched);
            }
            None => focus_soon(format!("#promise-{promise}")),
        }
    }

    pub(super) fn lose_source_region(self, standby: NodeId) {
        let system = self.system.get_untracked();
        self.dismiss();
        self.opener.set_value(box_id(standby));
        match Replay::disaster(&system, standby) {
            Some(replay) => self.player.watch(Watched::new(system, replay, false)),
            None => self.editing.message.set(Some(Err(words::NO_DISASTER.to_owned()))),
        }
    }

    pub(super) fn start_show(self) {
        // Beside a strip, the status lies far below the drawing.
        self.opener.set_value(if shown_strip().is_some() { "canvas-strip" } else { "canvas-status" }.to_owned());
        self.show.set((wants_motion() && self.system.get_untracked().gap().is_none()).then(Show::default));
    }

    /// Plays each show's replays as their verdicts come in, until the current component is gone.
    pub(super) fn run_shows(self) {
        let is_due = Memo::new(move |_| !self.player.is_watching() || self.player.offers_replay());
        Effect::new(move |_| {
            let Some(show) = self.show.get().filter(|_| is_due.get()) else { return };
            let (verdicts, is_running) = (self.attacking.findings.with(Vec::len), self.attacking.is_running.get());
            untrack(|| match (show.next..verdicts).find_map(|place| Some((place, self.show_item(show, place)?))) {
                Some((place, watched)) => {
                    self.player.watch(Watched { is_in_show: true, ..watched });
                    self.show.set(Some(Show { next: place + 1, played: show.played + 1, ..show }));
                }
                None if is_running => {}
                None if !show.is_filling => self.show.set(Some(Show { next: 0, is_filling: true, ..show })),
                None => self.close(),
            });
        });
    }

    /// What the show plays for this promise, if anything.
    fn show_item(self, show: Show, promise: usize) -> Option<Watched> {
        let was_broken = self.attacking.before(promise).is_some_and(|it| !it.verdict.is_kept());
        let is_news = was_broken || !self.attacking.verdict(promise)?.is_kept();
        let is_wanted = if show.is_filling { !is_news && show.played < SHOW_MIN } else { is_news };
        is_wanted.then(|| self.replay(promise))?
    }
}
