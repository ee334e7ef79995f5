//! The state that the page's parts share, and the actions that change it.

use std::sync::Arc;

use kafka_lab_content::shop::{Chapter, OpeningDay};
use kafka_lab_model::seam::{CodeError, Part, Rules, SharedRules};
use kafka_lab_parts::Code;
use kafka_lab_parts::attack::ensemble::{Ensemble, Judgement};
use kafka_lab_parts::round::{Answer, Stop, has_round};
use leptos::prelude::*;

use crate::saved::{SavedChapter, SavedDay};
use web_platform::focus::focus_soon;
use web_platform::parts::Store;
use web_platform::progress::{Progress, Survival};
use web_platform::slices::Slices;
use web_platform::work::checksum;
use web_shop::lineup::{Author, Lineup};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Status {
    Pending,
    Passed,
    Failed,
}

/// How far the open chapter has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Act {
    Before,
    Deciding,
    After,
}

#[derive(Clone, Debug)]
pub struct Judged {
    pub judgement: Judgement,
    /// `None` if the run fails before its decision.
    pub stop: Option<Arc<Stop>>,
}

impl Judged {
    #[must_use]
    pub fn new(chapter: &Chapter, judgement: Judgement) -> Self {
        let stop = chapter.tested_parts().first().and_then(|part| Stop::find(&judgement.run, *part));
        let stop = stop.filter(|stop| judgement.harm.as_ref().is_none_or(|harm| harm.moment > stop.moment));
        Judged { stop: stop.map(Arc::new), judgement }
    }
}

/// An answer, with the stop that it was given at.
pub(crate) type HandDecision = (Arc<Stop>, Answer);

#[derive(Clone, Copy)]
pub(crate) struct Day {
    text: StoredValue<Arc<OpeningDay>>,
    /// The parts of a link. With those, nothing is saved.
    shared: StoredValue<Option<Lineup>>,
    /// What is being judged.
    pub lineup: RwSignal<Lineup>,
    pub compile_error: RwSignal<Option<(Part, CodeError)>>,
    judgements: StoredValue<Vec<RwSignal<Option<Judged>>>>,
    /// By chapter.
    hands: StoredValue<Vec<Option<HandDecision>>>,
    /// The saved decisions whose stops haven't been found yet.
    saved_answers: StoredValue<Vec<Option<Answer>>>,
    /// A chapter's result is only shown once it has been played or skipped to its end.
    watched: RwSignal<Vec<bool>>,
    /// `None` at the ending.
    open: RwSignal<Option<(usize, Act)>>,
    /// Nothing plays until the doors are opened.
    pub has_begun: RwSignal<bool>,
    pub is_clip_over: RwSignal<bool>,
    /// What is on the board.
    pub answer: RwSignal<Answer>,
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
            hands: StoredValue::new(vec![None; text.chapters.len()]),
            saved_answers: StoredValue::new(vec![None; text.chapters.len()]),
            watched: RwSignal::new(vec![false; text.chapters.len()]),
            text: StoredValue::new(text),
            open: RwSignal::new(Some((0, Act::Before))),
            has_begun: RwSignal::new(false),
            is_clip_over: RwSignal::new(false),
            answer: RwSignal::new(Answer(Vec::new())),
            editing: RwSignal::new(None),
            store,
            progress,
            slices: Slices::default(),
        };
        if !day.is_shared() {
            untrack(|| day.resume());
            day.keep_saved();
        }
        day.judge_from(untrack(|| day.current()).unwrap_or(0));
        Effect::new(move |_| {
            if day.next_unpassed().is_none() && !day.is_shared() {
                progress.survive(day.survival());
            }
        });
        Effect::new(move |_| day.is_clip_over.get().then(|| untrack(|| day.end_clip())));
        day
    }

    fn setup(self) -> String {
        let scripts: String = self.text.read_value().chapters.iter().map(|chapter| &*chapter.script.0).collect();
        checksum(&format!("{scripts}{}", self.lineup.read().file()))
    }

    /// Once the saved day has been judged, goes on where it was left.
    fn resume(self) {
        let is_current = |saved: &SavedDay| saved.setup == self.setup() && saved.chapters.len() == self.chapter_count();
        let Some(saved) = SavedDay::load(&self.progress.day_work()).filter(is_current) else { return };
        self.watched.set(saved.chapters.iter().map(|chapter| chapter.is_watched).collect());
        self.saved_answers.set_value(saved.chapters.into_iter().map(|chapter| chapter.answer).collect());
        self.open.set(Some((saved.open_chapter.min(self.chapter_count() - 1), Act::Before)));
        Effect::new(move |_| {
            if !self.has_begun.get() && self.judged_count() == self.chapter_count() {
                self.advance();
                self.has_begun.set(true);
            }
        });
    }

    fn keep_saved(self) {
        Effect::new(move |previous: Option<()>| {
            let chapter = |(index, is_watched): (usize, &bool)| {
                let decided = self.hands.read_value()[index].as_ref().map(|(_, answer)| answer.clone());
                let answer = decided.or_else(|| self.saved_answers.read_value()[index].clone());
                SavedChapter { is_watched: *is_watched, answer }
            };
            let chapters: Vec<_> = self.watched.read().iter().enumerate().map(chapter).collect();
            let saved = SavedDay { setup: self.setup(), open_chapter: self.current().unwrap_or(0), chapters };
            if previous.is_some() && saved.chapters.iter().any(|chapter| *chapter != SavedChapter::default()) {
                saved.save(&self.progress.day_work());
            }
        });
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

    /// The open chapter, once it has been judged.
    pub(crate) fn scene(self) -> Option<(usize, Judged, Act)> {
        let (index, act) = self.open.get()?;
        let judged = self.judged(index)?;
        let act = if judged.stop.is_some() { act } else { Act::After };
        Some((index, judged, act))
    }

    fn judged(self, index: usize) -> Option<Judged> {
        self.judgements.read_value()[index].get()
    }

    pub(crate) fn judgement(self, index: usize) -> Option<Judgement> {
        self.judged(index).map(|judged| judged.judgement)
    }

    pub(crate) fn is_open_to_hand(self, part: Part) -> bool {
        has_round(part) && self.lineup.read().source(part).is_none()
    }

    /// Other code can lead to another call, which Kafka then answers.
    pub(crate) fn is_by_hand(self, index: usize, part: Part) -> bool {
        let board = self.hands.read_value()[index].as_ref().map(|(stop, _)| stop.board.clone());
        let stop = self.judged(index).and_then(|judged| judged.stop);
        self.is_open_to_hand(part)
            && stop.is_some_and(|stop| stop.board.part() == part && Some(&stop.board) == board.as_ref())
    }

    /// The chapter's answer by hand, unless code or Kafka decided.
    pub(crate) fn hand_answer(self, index: usize) -> Option<HandDecision> {
        let (stop, answer) = self.hands.read_value()[index].clone()?;
        self.is_by_hand(index, stop.board.part()).then_some((stop, answer))
    }

    pub(crate) fn was_decided_by_hand(self, part: Part) -> bool {
        (0..self.chapter_count()).any(|index| self.is_by_hand(index, part))
    }

    pub(crate) fn survival(self) -> Survival {
        let by_hand = Part::ALL.into_iter().filter(|part| self.was_decided_by_hand(*part)).count();
        Survival { by_code: self.lineup.read().own_count(), by_hand }
    }

    pub(crate) fn judged_count(self) -> usize {
        (0..self.chapter_count()).filter_map(|index| self.judged(index)).count()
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

    /// `None` once the whole day has passed with this code.
    pub(crate) fn next_unpassed(self) -> Option<usize> {
        self.order_from(self.current().unwrap_or(0)).find(|index| self.status(*index) != Status::Passed)
    }

    /// Goes to the next chapter that hasn't passed, or to the ending.
    pub(crate) fn advance(self) {
        match untrack(|| self.next_unpassed()) {
            Some(index) => self.open_chapter(index),
            None => self.open.set(None),
        }
    }

    /// One that has failed opens at its harm.
    pub(crate) fn open_chapter(self, index: usize) {
        let has_failed = untrack(|| self.status(index)) == Status::Failed;
        self.enter(index, if has_failed { Act::After } else { Act::Before });
        self.is_clip_over.set(has_failed);
    }

    fn enter(self, index: usize, act: Act) {
        self.has_begun.set(true);
        self.is_clip_over.set(false);
        self.open.set(Some((index, act)));
    }

    fn end_clip(self) {
        match self.scene() {
            Some((index, Judged { stop: Some(stop), .. }, Act::Before)) => {
                let given = stop.calls.iter().map(|call| call.answer.clone()).collect::<Result<Vec<_>, _>>();
                let given =
                    given.ok().filter(|_| !self.is_open_to_hand(stop.board.part()) && has_round(stop.board.part()));
                self.answer.set(given.map_or_else(|| stop.board.untouched(), |values| stop.board.answer_of(&values)));
                self.enter(index, Act::Deciding);
            }
            Some((index, _, Act::After)) => self.watched.write()[index] = true,
            _ => {}
        }
    }

    /// Without an answer, the part's code decides.
    pub(crate) fn decide(self, answer: Option<Answer>) {
        let Some((index, Judged { stop: Some(stop), .. }, _)) = untrack(|| self.scene()) else { return };
        let is_same = answer.is_none() && self.hands.read_value()[index].is_none();
        self.hands.write_value()[index] = answer.map(|answer| (stop, answer));
        self.enter(index, Act::After);
        if !is_same {
            self.watched.write()[index] = false;
            self.judgements.read_value()[index].set(None);
            self.judge_from(index);
        }
    }

    pub(crate) fn decide_again(self) {
        let Some(index) = untrack(|| self.current()) else { return };
        self.hands.read_value()[index].iter().for_each(|(_, answer)| self.answer.set(answer.clone()));
        self.enter(index, Act::Deciding);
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
        self.enter(index, Act::Before);
        self.judgements.read_value().iter().for_each(|judgement| judgement.set(None));
        self.judge_from(index);
        focus_soon(".day-chapter");
    }

    fn order_from(self, first: usize) -> impl Iterator<Item = usize> {
        (first..self.chapter_count()).chain(0..first)
    }

    /// Judges every chapter that has no judgement.
    fn judge_from(self, first: usize) {
        self.slices.stop();
        let code = self.lineup.read_untracked().compile();
        self.compile_error.set(code.as_ref().err().cloned());
        let Ok(code) = code else { return };
        let is_missing = move |index: &usize| self.judgements.read_value()[*index].read_untracked().is_none();
        let (mut queue, mut running) = (self.order_from(first).filter(is_missing).peekable(), None);
        self.slices.run(move || {
            let Some(&index) = queue.peek() else { return false };
            let Some(judgement) = running.get_or_insert_with(|| self.start_judging(index, &code)).step() else {
                return true;
            };
            running = None;
            let judged = Judged::new(&self.chapter(index), judgement);
            let saved = self.saved_answers.write_value()[index].take();
            match judged.stop.clone().zip(saved).filter(|(stop, answer)| stop.board.allows(answer)) {
                // The chapter is judged once more, now with that decision.
                Some(decision) => self.hands.write_value()[index] = Some(decision),
                None => {
                    self.judgements.read_value()[index].set(Some(judged));
                    queue.next();
                }
            }
            true
        });
    }

    fn start_judging(self, index: usize, code: &Code) -> Ensemble {
        let (chapter, decided) = (self.chapter(index), self.hands.read_value()[index].clone());
        let decided = decided.filter(|(stop, _)| !code.replaces(stop.board.part()));
        let hand = decided.map(|(stop, answer)| Arc::new(stop.hand(&answer)) as SharedRules);
        Ensemble::with_hand(&chapter.script.script(), &chapter.tested_parts(), code, hand)
    }
}
