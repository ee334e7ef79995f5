//! The question of a beat: asked on the stage, judged by the run. Its code comes with the answer's controls.

use kafka_lab_analysis::goal::{Quantity, Sight};
use leptos::prelude::*;

use super::{Step, Steps, Stretch};
use crate::question::{Verdict, stage_question};
use web_drawing::pictures::stage::{Place, Question};
use web_platform::progress::Answer;
use web_playback::player::Moment;
use web_widgets::scroll::{look_at, make_room};

impl Steps {
    /// Asks on the stage what the beat asks; says how. Nothing if the reader has gone on.
    pub(super) fn ask(self, beat: usize) -> Option<Question> {
        let at = self.stretch(beat, Stretch::asks_at).filter(|_| self.opened.get_untracked() == Step::Beat(beat))?;
        let question = match self.quantity(beat) {
            Some(quantity) => {
                stage_question(&quantity, &self.sight(at)).unwrap_or(Question { place: Place::Count, start: 0 })
            }
            None => {
                let labels = self.choices(beat).into_iter().map(|choice| choice.label);
                Question { place: Place::OneOf((1..).zip(labels).collect()), start: 0 }
            }
        };
        let judge = Callback::new(move |answer| self.judge(beat, Some(answer)));
        self.lab.playback.ask(question.clone(), at, judge);
        make_room();
        if !self.stays_at_heading.get_value() && !self.is_one_screen.get_untracked() {
            look_at(".beat.open .being-read", ".ask");
        }
        Some(question)
    }

    /// The answer is what the run comes to in the first piece after the question.
    fn verdict(self, beat: usize, answer: Option<i64>) -> Option<Verdict> {
        let moments = self.stretch(beat, |stretch| [stretch.asks_at(), stretch.stop(stretch.before)])?;
        let [asked, answered] = moments.map(|moment| self.sight(moment));
        let ask = self.beat(beat, |beat| beat.ask.clone())??;
        Verdict::of(&self.lab.lesson(), &ask, &self.quantity(beat)?, &asked, &answered, answer)
    }

    fn is_right(self, beat: usize, answer: i64) -> bool {
        match self.choice(beat, answer) {
            Some(choice) => choice.is_right(),
            None => self.verdict(beat, Some(answer)).is_some_and(|verdict| verdict.is_right()),
        }
    }

    /// Explains the saved answer.
    pub(super) fn saved_verdict(self, beat: usize) -> Option<Verdict> {
        let saved = untrack(|| self.answer(beat))?;
        let mut verdict = untrack(|| self.verdict(beat, saved.value()))?;
        // The question has changed since it was answered. Its score stands, so only the old value is set aside.
        if verdict.is_right() != saved.is_right() {
            verdict = untrack(|| self.verdict(beat, saved.is_right().then_some(verdict.actual)))?;
        }
        verdict.is_new = self.is_answer_new.get_value();
        Some(verdict)
    }

    /// Saves the answer, and plays what decides it. `None` stands for "Show me".
    pub(super) fn judge(self, beat: usize, answer: Option<i64>) {
        let Some(piece) = self.stretch(beat, |stretch| stretch.before) else { return };
        let revision = self.beat(beat, |beat| Some(beat.ask.as_ref()?.revision)).flatten().unwrap_or_default();
        let saved = match answer {
            Some(value) if self.is_right(beat, value) => Answer::Right(value),
            Some(value) => Answer::Wrong { value, revision },
            None => Answer::Shown,
        };
        self.save_answer(beat, saved);
        self.is_answer_new.set_value(true);
        self.leave_text();
        self.lab.playback.withdraw_question();
        if !self.play_choice(beat) {
            self.read(beat, piece);
        }
        // What is said to the answer, and the way on. On one screen, the text starts with that.
        if !self.is_one_screen.get_untracked() {
            look_at(".ask", ".beat.open");
        }
    }

    fn quantity(self, beat: usize) -> Option<Quantity> {
        self.beat(beat, |beat| beat.ask.as_ref().and_then(|ask| Quantity::parse(&ask.subject))).flatten()
    }

    /// A moment of the lesson's run, to be read from.
    fn sight(self, moment: Moment) -> Sight {
        Sight::new(&self.lab.lesson(), moment.0)
    }
}
