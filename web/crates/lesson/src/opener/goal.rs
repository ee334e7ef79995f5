//! The card with an opener's goal, and how far it has been reached.

use leptos::prelude::*;

use super::Opener;
use web_drawing::sentence::with_identifiers;
use web_platform::content::OpenerText;
use web_platform::words::{opener as words, wires};

pub fn goal_card(opener: Opener, text: &OpenerText) -> AnyView {
    let (title, first_task) = match text {
        OpenerText::Wires => (wires::GOAL.to_owned(), wires::TASK.to_owned()),
        OpenerText::Toy(toy) => (toy.goal.clone(), toy.stages.first().map(|it| it.text.clone()).unwrap_or_default()),
    };
    let goal = opener.goal;
    let task = Memo::new(move |_| goal.read().as_ref().map_or_else(|| first_task.clone(), |it| it.text.clone()));
    let is_won = Memo::new(move |_| goal.read().as_ref().is_some_and(|it| it.is_won));
    let percent = move || goal.read().as_ref().map_or(0, |it| it.percent).to_string();
    // A task's numbers change too often to be announced, so only a new task is.
    let stage = Memo::new(move |_| goal.read().as_ref().map_or(0, |it| it.stage));
    let news = move || if stage.get() > 0 { task.get_untracked() } else { String::new() };
    view! {
        <section class="toy-goal" class:is-won=is_won aria-labelledby="toy-goal-title">
            <h2 id="toy-goal-title">{title}</h2>
            <p class="toy-task">
                <strong hidden=move || !is_won.get()>{words::WON}" "</strong>{move || with_identifiers(&task.read())}
            </p>
            <progress max="100" value=percent aria-label=words::PROGRESS></progress>
            <button class="button-plain toy-demo" type="button"
                on:click=move |_| opener.demonstrations.update(|count| *count += 1)>{words::DEMONSTRATE}</button>
            <p class="unseen" role="status">{move || news()}</p>
        </section>
    }
    .into_any()
}
