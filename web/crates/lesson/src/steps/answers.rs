//! A step's saved answers: the first, which counts, and the latest, which is shown.

use leptos::prelude::*;

use super::Steps;
use web_platform::content::BeatText;
use web_platform::progress::{Answer, Attempt};

/// The id that the step's answers are saved under in this attempt.
///
/// The course's own questions keep their score when they change. A teacher's are asked again.
fn saved_id(beat: &BeatText, attempt: &Attempt) -> Option<String> {
    let (ask, id) = (beat.ask.as_ref()?, beat.answer_id());
    if attempt.answers.contains_key(&id) {
        return Some(id);
    }
    let earlier_id = match ask.edition {
        // An answer that doesn't say which wording it was given to stands if it would still get the same mark.
        Some(edition) => {
            let has_same_mark = |answer: &Answer| answer.is_right() == (answer.value() == Some(edition.answer));
            Some(&beat.id).filter(|id| attempt.answers.get(*id).is_some_and(has_same_mark))
        }
        None => beat.replaces.as_ref().filter(|replaced| attempt.answers.contains_key(*replaced)),
    };
    Some(earlier_id.cloned().unwrap_or(id))
}

/// The first answer, whichever revision of the question it was given to.
#[must_use]
pub fn scored_answer(beat: &BeatText, attempt: &Attempt) -> Option<Answer> {
    attempt.answers.get(&saved_id(beat, attempt)?).copied()
}

/// `None` while the question is open. A wrong answer to another question is shown without its value.
#[must_use]
pub fn shown_answer(beat: &BeatText, attempt: &Attempt) -> Option<Answer> {
    let (ask, id) = (beat.ask.as_ref()?, saved_id(beat, attempt)?);
    let is_inherited = beat.replaces.as_ref() == Some(&id) && !attempt.retries.contains_key(&id);
    match attempt.latest(&id)? {
        Answer::Wrong { revision, .. } if is_inherited || revision != ask.revision => Some(Answer::Shown),
        answer => Some(answer),
    }
}

impl Steps {
    fn with_saved<T>(self, beat: usize, read: impl FnOnce(&Attempt, &str) -> Option<T>) -> Option<T> {
        let attempt = self.attempt.read();
        let id = self.beat(beat, |beat| saved_id(beat, &attempt))??;
        read(&attempt, &id)
    }

    pub(super) fn first_answer(self, beat: usize) -> Option<Answer> {
        let attempt = self.attempt.read();
        self.beat(beat, |beat| scored_answer(beat, &attempt))?
    }

    pub(super) fn answer(self, beat: usize) -> Option<Answer> {
        let attempt = self.attempt.read();
        self.beat(beat, |beat| shown_answer(beat, &attempt))?
    }

    /// Whether the question has been asked again.
    pub fn is_retried(self, beat: usize) -> bool {
        self.with_saved(beat, |attempt, id| attempt.retries.get(id).copied()).is_some()
    }

    pub(super) fn save_answer(self, beat: usize, answer: Answer) {
        if let Some(id) = untrack(|| self.with_saved(beat, |_, id| Some(id.to_owned()))) {
            self.progress.set_answer(self.scene, id, answer);
        }
    }

    pub(super) fn reopen(self, beat: usize) {
        if let Some(id) = untrack(|| self.with_saved(beat, |_, id| Some(id.to_owned()))) {
            self.progress.reopen(self.scene, &id);
        }
    }
}
