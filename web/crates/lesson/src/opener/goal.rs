//! The card with an opener's checklist, and a note on what has happened.

use kafka_lab_play::toy::GoalState;
use leptos::prelude::*;

use super::Opener;
use web_drawing::sentence::with_identifiers;
use web_platform::animation::respond_first;
use web_platform::content::OpenerText;
use web_platform::focus::focus;
use web_platform::words::{opener as words, practice, wires};

pub fn goal_card(opener: Opener, text: &OpenerText) -> AnyView {
    let (title, start) = match text {
        OpenerText::Wires => (wires::GOAL.to_owned(), GoalState::open(wires::TASKS)),
        OpenerText::Toy(toy) => (toy.goal.clone(), GoalState::open(toy.tasks.iter().map(|task| task.text.as_str()))),
    };
    let texts: Vec<_> = start.tasks.iter().map(|task| task.text.clone()).collect();
    let goal = Memo::new(move |_| opener.goal.get().unwrap_or_else(|| start.clone()));
    let note = Memo::new(move |_| goal.read().note.clone());
    let task = |(index, text): (usize, String)| {
        let is_done = move || goal.read().tasks.get(index).is_some_and(|task| task.is_done);
        view! {
            <li class:is-done=is_done>
                <span class="unseen">{move || if is_done() { practice::HOLDS } else { practice::HOLDS_NOT }}</span>
                {with_identifiers(&text)}
            </li>
        }
    };
    let demonstrate = move |click| respond_first(&click, move || opener.demonstrations.update(|count| *count += 1));
    let try_again = move |_| {
        focus(".toy-demo");
        opener.restarts.update(|count| *count += 1);
    };
    view! {
        <section class="toy-goal" class:is-won=move || goal.read().is_won()
            class:has-result=move || goal.read().has_result() aria-labelledby="toy-goal-title">
            <h2 id="toy-goal-title">{title}</h2>
            <ul class="toy-tasks">{texts.into_iter().enumerate().map(task).collect_view()}</ul>
            <p class="toy-note">
                <span role="status">
                    <strong hidden=move || !goal.read().is_won()>{words::WON}" "</strong>
                    {move || with_identifiers(&note.read())}
                </span>
                <button class="button-plain toy-retry" type="button" hidden=move || !goal.read().is_stuck
                    on:click=try_again>{words::TRY_AGAIN}</button>
            </p>
            <button class="button-plain toy-demo" type="button"
                on:click=demonstrate>{words::DEMONSTRATE}</button>
        </section>
    }
    .into_any()
}
