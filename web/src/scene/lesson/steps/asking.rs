//! The question of a beat: asked on the stage, judged by the run. Its code comes with the answer's controls.

use kafka_lab::goal::{Quantity, Sight};
use leptos::prelude::*;

use super::{Step, Steps, Stretch};
use crate::player::Moment;
use crate::scene::lesson::question::{Verdict, stage_question};
use crate::scene::page::{look_at, make_room};
use crate::stage::Question;

impl Steps {
    /// Asks on the stage what the beat asks; says how. Nothing if the reader has gone on.
    pub(super) fn ask(self, beat: usize) -> Option<Question> {
        let at = self.stretch(beat, Stretch::asks_at).filter(|_| self.opened.get_untracked() == Step::Beat(beat))?;
        let question = stage_question(&self.quantity(beat)?, &self.sight(at))?;
        let judge = Callback::new(move |answer| self.judge(beat, Some(answer)));
        self.lab.playback.ask(question.clone(), at, judge);
        make_room();
        Some(question)
    }

    /// The answer is what the run comes to in the first piece after the question.
    pub(super) fn judge(self, beat: usize, answer: Option<i64>) {
        let moments = self.stretch(beat, |stretch| (stretch.asks_at(), stretch.stop(stretch.before), stretch.before));
        let Some(((asks_at, answered_at, piece), quantity)) = moments.zip(self.quantity(beat)) else { return };
        let (asked, answered) = (self.sight(asks_at), self.sight(answered_at));
        let ask = self.beat(beat, |beat| beat.ask.clone()).flatten();
        let verdict = ask.and_then(|ask| Verdict::of(&self.lab.lesson(), &ask, &quantity, &asked, &answered, answer));
        if let Some(verdict) = verdict {
            self.verdicts.update(|verdicts| {
                verdicts.insert(beat, verdict);
            });
        }
        self.lab.playback.withdraw_question();
        self.read(beat, piece);
        // What is said to the answer, and the way on.
        look_at(".ask", ".beat.open");
    }

    fn quantity(self, beat: usize) -> Option<Quantity> {
        self.beat(beat, |beat| beat.ask.as_ref().and_then(|ask| Quantity::parse(&ask.subject))).flatten()
    }

    /// A moment of the lesson's run, to be read from.
    fn sight(self, moment: Moment) -> Sight {
        Sight::new(&self.lab.lesson(), moment.0)
    }
}
