//! The form for one step: its text, its question and its picture.

use kafka_lab_analysis::goal::Sight;
use kafka_lab_content::lesson::Step;
use leptos::prelude::*;

use super::editor::Editor;
use super::fields::{Choice, Kind, menu, text_field};
use super::quantities::{Offer, offers};
use super::words;

pub(super) fn step_form(editor: Editor, id: StoredValue<String>) -> AnyView {
    let step = Memo::new(move |_| {
        editor.document.read().steps().into_iter().find(|step| step.prose.id == id.get_value()).unwrap_or_default()
    });
    let field = move |kind, caption, part: fn(&mut Step) -> &mut String| {
        let set = move |text: String| {
            editor.type_in(&|lesson| lesson.update_step(&id.get_value(), &|step| part(step).clone_from(&text)));
        };
        text_field(kind, caption, Signal::derive(move || part(&mut step.get()).clone()), Callback::new(set))
    };
    let edit = move |change: &dyn Fn(&mut Step)| editor.edit(&|lesson| lesson.update_step(&id.get_value(), change));
    let script = Memo::new(move |_| editor.checked.read().script().to_owned());
    let offers = Memo::new(move |_| offers_in(editor, &script.get(), &step.get_untracked()).unwrap_or_default());
    let subjects = Memo::new(move |_| {
        let offered = offers.get().into_iter().map(|offer| offer.choice);
        [Choice::new("", words::NO_QUESTION)].into_iter().chain(offered).collect()
    });
    let ask = Callback::new(move |subject: String| edit(&|step| set_subject(step, &subject, &offers.get_untracked())));
    let asks = Memo::new(move |_| step.with(|step| !step.subject.is_empty() || !step.prose.question.is_empty()));
    let answer = move || Some(offers.get().into_iter().find(|it| it.choice.value == step.read().subject)?.answer);
    let pictures = Memo::new(move |_| pictures(editor, &script.get()));
    let picture = Signal::derive(move || step.with(|step| format!("{} {}", step.view, step.partition).trim().into()));
    let show = Callback::new(move |picture: String| {
        let (view, partition) = picture.split_once(' ').unwrap_or((&picture, ""));
        edit(&|step| (step.view, step.partition) = (view.to_owned(), partition.to_owned()));
    });
    view! {
        {field(Kind::Line, words::STEP_HEADING, |step| &mut step.prose.title)}
        {field(Kind::Paragraphs, words::STEP_TEXT, |step| &mut step.prose.text)}
        {menu(words::ASK_ABOUT, subjects, Signal::derive(move || step.get().subject), ask)}
        <Show when=move || asks.get()>
            {field(Kind::Paragraphs, words::QUESTION, |step| &mut step.prose.question)}
            {move || answer().map(|answer| view! { <p class="note">{words::ANSWER}<b>{answer}</b></p> })}
            {field(Kind::Paragraphs, words::AFTER_ANSWER, |step| &mut step.prose.after)}
        </Show>
        {menu(words::PICTURE, pictures, picture, show)}
        {field(Kind::Commands, words::COMMANDS, |step| &mut step.commands)}
    }
    .into_any()
}

fn offers_in(editor: Editor, script: &str, step: &Step) -> Option<Vec<Offer>> {
    let (run, steps) = (editor.play(script).ok()?, editor.checked.read_untracked().steps());
    let next = steps.iter().skip_while(|other| other.prose.id != step.prose.id).nth(1);
    let end = next.map_or(Some(run.len()), |next| run.moment_of_mark(&next.prose.id))?;
    Some(offers(&Sight::new(&run, run.moment_of_mark(&step.asks_at)?), &Sight::new(&run, end)))
}

/// Suggests a question, unless the author has written their own.
fn set_subject(step: &mut Step, subject: &str, offers: &[Offer]) {
    let prose = &mut step.prose;
    let is_suggestion = prose.question.is_empty() || offers.iter().any(|offer| offer.question == prose.question);
    if subject.is_empty() {
        prose.question.clear();
        prose.text = format!("{}\n\n{}", prose.text, std::mem::take(&mut prose.after));
    } else if let Some(offer) = offers.iter().find(|offer| is_suggestion && offer.choice.value == subject) {
        prose.question.clone_from(&offer.question);
    }
    subject.clone_into(&mut step.subject);
}

/// Each value is a view, followed by a partition if it has one.
fn pictures(editor: Editor, script: &str) -> Vec<Choice> {
    let mut choices = vec![Choice::new("", words::WHOLE_CLUSTER)];
    if let Ok(run) = editor.play(script) {
        choices.extend(run.end().groups().first().map(|_| Choice::new("time", words::OVER_TIME)));
        if run.end().features().is_some() {
            choices.extend(words::CLOSE_UPS.map(|(view, label)| Choice::new(view, label)));
        }
        let partitions = run.end().partitions_of_users().into_iter();
        choices.extend(partitions.map(|id| Choice::new(format!("logs {id}"), format!("{} {id}", words::REPLICAS_OF))));
    }
    choices
}
