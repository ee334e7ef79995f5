//! A question about what a program should do. The right choice is the lesson's own run, and each other has its own.

use std::sync::Arc;

use kafka_lab_sim::command::Script;
use kafka_lab_sim::timeline::Run;
use leptos::prelude::*;

use super::{Steps, Stretch};
use crate::prose::spans;
use crate::question::verdict_frame;
use web_platform::content::{ChoiceText, PictureText};
use web_platform::progress::Answer;
use web_platform::words::choice as words;
use web_playback::player::Moment;
use web_widgets::scroll::look_at_stage;

impl Steps {
    /// Empty for any other kind of question.
    pub(super) fn choices(self, beat: usize) -> Vec<ChoiceText> {
        self.beat(beat, |beat| beat.ask.as_ref().map(|ask| ask.choices.clone())).flatten().unwrap_or_default()
    }

    pub(super) fn choice(self, beat: usize, answer: i64) -> Option<ChoiceText> {
        self.beat(beat, |beat| beat.ask.as_ref()?.choice(answer).cloned())?
    }

    /// The wrong choice whose run is in the picture.
    pub(super) fn shown_choice(self, beat: usize) -> Option<ChoiceText> {
        self.choice(beat, self.answer(beat)?.value()?).filter(|_| self.shows_rerun())
    }

    /// Plays the run of the answer that was given. False if the answer has no run of its own.
    pub(super) fn play_choice(self, beat: usize) -> bool {
        let script = self.text.with_value(|text| {
            let ask = text.beats.get(beat)?.ask.as_ref()?;
            let choice = ask.choice(untrack(|| self.answer(beat))?.value()?)?;
            Some(ask.script_with(&text.script, choice.commands.as_deref()?))
        });
        let Some((script, asked)) = script.zip(self.stretch(beat, Stretch::asks_at)) else { return false };
        let (lab, run) = (self.lab, Arc::new(Run::play(&Script::parse(&script).script)));
        // The lesson waits at the question, and goes on from there with the right choice.
        lab.back_to_lesson();
        lab.playback.seek(asked);
        self.leave_text();
        let end = Moment(run.len());
        self.rerun_branch.set(Some(lab.open_run(run)));
        lab.playback.seek(asked);
        lab.playback.play_until(end);
        look_at_stage();
        true
    }

    /// The picture that answers the question, with the choice's run and its caption.
    pub(super) fn choice_picture(self, beat: usize) -> Option<PictureText> {
        let caption = self.shown_choice(beat)?.caption;
        let picture = self.beat(beat, |beat| beat.pictures.get(beat.text.len()).cloned())??;
        let moments = picture.moments.start..self.lab.run_of(self.lab.root()).len();
        Some(PictureText { moments, caption: Some(caption), ..picture })
    }
}

/// Says what came of a wrong choice while its run is shown, and otherwise names the right one.
pub(super) fn choice_verdict(steps: Steps, beat: usize, answer: Answer) -> AnyView {
    let right = steps.choices(beat).into_iter().find(ChoiceText::is_right).map(|choice| choice.label);
    let right = right.unwrap_or_default();
    let shown = Memo::new(move |_| steps.shown_choice(beat));
    let first = move || match answer {
        _ if shown.read().is_some() => words::WRONG.to_owned(),
        Answer::Right(_) => words::RIGHT.to_owned(),
        Answer::Wrong { .. } | Answer::Shown => words::right_choice(&right),
    };
    let why = move || shown.get().map(|choice| view! { <p class="choice-result">{spans(&choice.told)}</p> });
    let is_right = answer.value().map(|_| answer.is_right());
    verdict_frame(is_right, steps.is_answer_new.get_value(), first.into_any(), why.into_any())
}
