//! The state that the page's parts share, and the actions that change it.

use std::sync::Arc;

use kafka_lab_content::shop::{Chapter, OpeningDay};
use kafka_lab_model::seam::{CodeError, Part};
use kafka_lab_parts::attack::ensemble::{Ensemble, Judgement};
use leptos::prelude::*;

use web_platform::focus::focus_soon;
use web_platform::parts::Store;
use web_platform::progress::Progress;
use web_platform::slices::Slices;
use web_shop::lineup::{Author, Lineup};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Status {
    Pending,
    Passed,
    Failed,
}

/// How a chapter appears on the stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Entrance {
    Paused,
    Playing,
    AtEnd,
}

#[derive(Clone, Copy)]
pub(crate) struct Day {
    text: StoredValue<Arc<OpeningDay>>,
    /// The parts of a link. With those, nothing is saved.
    shared: StoredValue<Option<Lineup>>,
    /// What is being judged.
    pub lineup: RwSignal<Lineup>,
    pub compile_error: RwSignal<Option<(Part, CodeError)>>,
    judgements: StoredValue<Vec<RwSignal<Option<Judgement>>>>,
    /// A chapter's result is only shown once it has been played or skipped to its end.
    watched: RwSignal<Vec<bool>>,
    /// `None` at the ending.
    pub open: RwSignal<Option<(usize, Entrance)>>,
    pub editing: RwSignal<Option<Part>>,
    store: Store,
    progress: Progress,
    slices: Slices,
}

impl Day {
    pub(crate) fn new(text: Arc<OpeningDay>, shared: Option<Lineup>) -> Self {
        let (store, progress) = (Store::new(), Progress::use_context());
        let day = Day {
            lineup: RwSignal::new(shared.clone().unwrap_or_else(|| Lineup::latest(store, progress))),
            shared: StoredValue::new(shared),
            compile_error: RwSignal::new(None),
            judgements: StoredValue::new(text.chapters.iter().map(|_| RwSignal::new(None)).collect()),
            watched: RwSignal::new(vec![false; text.chapters.len()]),
            text: StoredValue::new(text),
            open: RwSignal::new(Some((0, Entrance::Paused))),
            editing: RwSignal::new(None),
            store,
            progress,
            slices: Slices::default(),
        };
        day.judge_from(0);
        Effect::new(move |_| {
            if day.next_unpassed().is_none() && !day.is_shared() {
                progress.survive(day.lineup.read().own_count());
            }
        });
        day
    }

    pub(crate) fn is_shared(self) -> bool {
        self.shared.read_value().is_some()
    }

    pub(crate) fn chapter_count(self) -> usize {
        self.text.read_value().chapters.len()
    }

    pub(crate) fn chapter(self, index: usize) -> Chapter {
        self.text.read_value().chapters[index].clone()
    }

    pub(crate) fn current(self) -> Option<usize> {
        self.open.get().map(|(index, _)| index)
    }

    pub(crate) fn judgement(self, index: usize) -> Option<Judgement> {
        self.judgements.read_value()[index].get()
    }

    pub(crate) fn judged_count(self) -> usize {
        (0..self.chapter_count()).filter_map(|index| self.judgement(index)).count()
    }

    pub(crate) fn status(self, index: usize) -> Status {
        match self.judgement(index).filter(|_| self.watched.read()[index]) {
            None => Status::Pending,
            Some(Judgement { harm: None, .. }) => Status::Passed,
            Some(_) => Status::Failed,
        }
    }

    /// The open chapter's judgement, once it is known to have failed.
    pub(crate) fn failure(self) -> Option<Judgement> {
        self.judgement(self.current().filter(|index| self.status(*index) == Status::Failed)?)
    }

    pub(crate) fn mark_watched(self, index: usize) {
        self.watched.write()[index] = true;
    }

    /// `None` once the whole day has passed with this code.
    pub(crate) fn next_unpassed(self) -> Option<usize> {
        self.order_from(self.current().unwrap_or(0)).find(|index| self.status(*index) != Status::Passed)
    }

    /// Goes to the next chapter that hasn't passed, or to the ending.
    pub(crate) fn advance(self) {
        let entrance = |index: usize| if self.watched.read()[index] { Entrance::AtEnd } else { Entrance::Playing };
        self.open.set(untrack(|| self.next_unpassed().map(|index| (index, entrance(index)))));
    }

    pub(crate) fn edit(self, part: Part) {
        self.editing.set(Some(part));
        focus_soon(".day-editor h2");
    }

    pub(crate) fn save_draft(self, part: Part, source: &str) {
        if !self.is_shared() {
            self.store.update(part, |saved| saved.day = Some(source.to_owned()));
        }
    }

    /// Plays the open chapter with other code for a part, and judges the whole day again. An empty source is Kafka's
    /// rule, and `None` is the code that the day began with.
    pub(crate) fn retry(self, part: Part, source: Option<String>) {
        if let Some(shared) = self.shared.get_value() {
            let source = source.as_deref().or(shared.source(part)).unwrap_or_default();
            self.lineup.write().set(part, Author::Link, source);
        } else {
            self.store.update(part, |saved| _ = (saved.day != source).then(|| saved.replace_day(source)));
            self.lineup.set(untrack(|| Lineup::latest(self.store, self.progress)));
        }
        let tests_part = |index: &usize| self.chapter(*index).tested_parts().contains(&part);
        let index = untrack(|| self.current()).or_else(|| self.order_from(0).find(tests_part)).unwrap_or(0);
        self.watched.write()[index] = false;
        self.editing.set(None);
        self.open.set(Some((index, Entrance::Playing)));
        self.judge_from(index);
        focus_soon(".day-chapters [aria-current]");
    }

    fn order_from(self, first: usize) -> impl Iterator<Item = usize> {
        (first..self.chapter_count()).chain(0..first)
    }

    fn judge_from(self, first: usize) {
        self.slices.stop();
        self.judgements.read_value().iter().for_each(|judgement| judgement.set(None));
        let code = self.lineup.read_untracked().compile();
        self.compile_error.set(code.as_ref().err().cloned());
        let Ok(code) = code else { return };
        let start = move |index| {
            let chapter = self.chapter(index);
            (index, Ensemble::new(&chapter.script.scenario(), &chapter.tested_parts(), &code))
        };
        let mut queue = self.order_from(first).map(start).peekable();
        self.slices.run(move || {
            let Some((index, ensemble)) = queue.peek_mut() else { return false };
            if let Some(judgement) = ensemble.step() {
                self.judgements.read_value()[*index].set(Some(judgement));
                queue.next();
            }
            true
        });
    }
}
