//! "Build it": the learner picks a version of the rule, and the same run is put through it.

use std::sync::Arc;

use kafka_lab::event::Event;
use kafka_lab::explain::decided;
use kafka_lab::goal::Sight;
use leptos::prelude::*;

use super::Stage;
use super::proof::{Standing, goal_of, goals_at};
use crate::content::{BuildText, ChoiceText, GoalText};
use crate::scene::Lab;
use crate::scene::lesson::prose::{blocks, inlines, unbroken};
use crate::scene::lesson::shortcut::Shortcuts;
use crate::scene::page::look_at;
use crate::words::practice as words;

/// What the learner has picked: a version of the rule, and what happens to it.
#[derive(Clone, Copy)]
struct Picked {
    stage: Stage,
    choice: RwSignal<Option<usize>>,
    trouble: RwSignal<usize>,
}

#[component]
pub(super) fn Build(lab: Lab, text: BuildText) -> impl IntoView {
    let choice = RwSignal::new(None::<usize>);
    let picked = Picked { stage: Stage::new(lab), choice, trouble: RwSignal::new(0) };
    let promise: Arc<[GoalText]> = text.promise.into();
    let sight = Sight::new(&lab.lesson(), 0);
    let names = text.choices.iter().map(|choice| choice.name.clone()).collect::<Vec<_>>();
    let choices: Arc<[ChoiceText]> = text.choices.into();
    let best = if text.is_setting { words::TO_CHOOSE } else { words::KAFKAS };
    // What every version of the rule begins with.
    if let Some(script) = choices.iter().find(|choice| choice.kafka).and_then(|choice| choice.scripts.first()) {
        picked.stage.stand(script);
    }
    // The reason goes under the choices. Above the picture, it would push the picture out of view.
    let explains = Arc::clone(&choices);
    let explained = move || {
        let why = explains.get(choice.get()?)?.why.get(picked.trouble.get()).filter(|why| !why.is_empty())?;
        Some(view! { <p>{inlines(why, &picked.stage.end()?)}</p> })
    };
    let play = Callback::new(move |()| picked.play(&choices, &promise, best));
    let trouble = Callback::new(move |place| {
        picked.trouble.set(place);
        play.run(());
    });
    let choose = Callback::new(move |place| {
        picked.choice.set(Some(place));
        play.run(());
    });
    let troubles = (!text.troubles.is_empty()).then(|| {
        let chosen = Signal::derive(move || Some(picked.trouble.get()));
        let names = text.troubles.iter().map(|trouble| trouble.name.clone()).collect();
        let told = text.troubles.iter().enumerate().map(|(place, trouble)| {
            let is_hidden = move || (picked.trouble.get() != place).to_string();
            view! { <p aria-hidden=is_hidden>{inlines(&trouble.says, &sight)}</p> }
        });
        // Two rows of buttons would look like one.
        view! {
            <p class="kicker" aria-hidden="true">{words::TROUBLES}</p>
            <Group label=words::TROUBLES names chosen pick=trouble/>
            <div class="build-trouble" aria-live="polite">{told.collect_view()}</div>
            <p class="kicker" aria-hidden="true">{words::CHOOSE}</p>
        }
    });
    view! {
        <div class="beat-body" class:is-undecided=move || choice.get().is_none()>
            {blocks(&text.text, &sight)}
            {troubles}
            <Group label=words::CHOOSE names chosen=picked.choice pick=choose/>
            <div class="build-why">{move || explained()}</div>
            {move || choice.get().and_then(|_| rule_note(lab, &text.rule))}
            <Shortcuts to=&[(words::TO_CHOICES, ".choices:has(+ .build-why)")]/>
        </div>
    }
}

/// The name of the rule, which leads to its source; nothing if something else has decided this run.
fn rule_note(lab: Lab, rule: &str) -> Option<AnyView> {
    let run = lab.run();
    let decides = |event: &&Arc<Event>| decided(&run, event.id).is_some_and(|decided| decided.rule == rule);
    let event = run.events().iter().rev().find(decides)?.id;
    let name = rule.to_owned();
    let note = view! {
        <p class="note">
            {words::RULE}
            <button class="event-link" type="button" on:click=move |_| lab.show_code(event)><code>{name}</code></button>
            "."
        </p>
    };
    Some(note.into_any())
}

/// Buttons of which one is pressed.
#[component]
fn Group(
    label: &'static str,
    names: Vec<String>,
    #[prop(into)] chosen: Signal<Option<usize>>,
    pick: Callback<usize>,
) -> impl IntoView {
    let buttons = names.into_iter().enumerate().map(|(place, name)| {
        view! {
            <button class="button" type="button" aria-pressed=move || (chosen.get() == Some(place)).to_string()
                on:click=move |_| pick.run(place)>
                <span>{unbroken(&name)}</span>
            </button>
        }
    });
    view! { <div class="choices" role="group" aria-label=label>{buttons.collect_view()}</div> }
}

impl Picked {
    /// Puts what is picked on the stage, once a version of the rule is.
    fn play(self, options: &[ChoiceText], promise: &Arc<[GoalText]>, best: &'static str) {
        let choice = untrack(|| self.choice.get()).and_then(|place| options.get(place));
        let Some(choice) = choice else { return };
        let trouble = untrack(|| self.trouble.get());
        let Some(script) = choice.scripts.get(trouble) else { return };
        let (promise, best) = (Arc::clone(promise), choice.kafka.then_some(best));
        let why = choice.why.get(trouble).cloned().unwrap_or_default();
        let outcome = move |end: Sight| {
            look_at(".choices:has(+ .build-why) [aria-pressed=true]", ".build-why");
            // The reason is shown under the choices, but announced with the verdict.
            let why = view! { <p class="unseen" aria-hidden="true">{inlines(&why, &end)}</p> };
            view! { {verdict(&promise, best, &end)} {why} }.into_any()
        };
        self.stage.show(script, Callback::new(outcome));
    }
}

/// What came of it: whether the promise is kept, and each part of it with its numbers. `best`: what is said of
/// the choice that always keeps it.
fn verdict(promise: &[GoalText], best: Option<&'static str>, end: &Sight) -> AnyView {
    let goal = goal_of(promise);
    let kept = goal.is_reached(end, end);
    // A test holds that every other version breaks in one run at least.
    let more = best.or(kept.then_some(words::NOT_ALWAYS));
    let said = if kept { words::KEPT } else { words::BROKEN };
    let class = if kept { "outcome-first kept" } else { "outcome-first broken" };
    view! { <p class=class>{said} {more}</p> {goals_at(promise, &goal, (end, end), &Standing::Over)} }.into_any()
}
