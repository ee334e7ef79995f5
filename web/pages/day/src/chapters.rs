//! The list of chapters with their results, and the list of parts.

use kafka_lab_model::seam::Part;
use kafka_lab_parts::attack::ensemble::Judgement;
use leptos::prelude::*;

use crate::state::{Day, Status};
use crate::words;
use web_drawing::sentence::with_code;
use web_shop::inspector::result_of;
use web_shop::words::capitalised;

pub(crate) fn chapters(day: Day) -> AnyView {
    let rows = (0..day.chapter_count()).map(|index| row(day, index));
    view! { <ol class="day-chapters">{rows.collect_view()}</ol> }.into_any()
}

fn row(day: Day, index: usize) -> AnyView {
    let (chapter, status) = (day.chapter(index), Memo::new(move |_| day.status(index)));
    let is_open = Memo::new(move |_| day.current() == Some(index));
    let state = move || match status.get() {
        Status::Pending => words::PENDING,
        Status::Passed => words::PASSED,
        Status::Failed => words::FAILED,
    };
    view! {
        <li class:is-open=is_open data-state=move || state()>
            <button type="button" aria-current=move || is_open.get().then_some("step")
                on:click=move |_| day.open_chapter(index)>
                <span class="day-time">{chapter.time}</span>" "{chapter.title}
                <span class="unseen">", "{move || state()}</span>
            </button>
        </li>
    }
    .into_any()
}

pub(crate) fn blame(day: Day, judgement: &Judgement) -> AnyView {
    let lineup = day.lineup.get();
    if let ([part], Some(index)) = (&judgement.blamed[..], day.current())
        && day.is_by_hand(index, *part)
    {
        return view! { <p>{words::YOUR_DECISION}</p> }.into_any();
    }
    let is_by_hand = |part: Part| day.current().is_some_and(|index| day.is_by_hand(index, part));
    let label = |part: Part| if is_by_hand(part) { words::by_hand(part) } else { lineup.label(part) };
    let labels: Vec<_> = judgement.blamed.iter().map(|part| label(*part)).collect();
    let result = judgement.decision().filter(|_| labels.len() == 1).map(|call| result_of(&call));
    let actions =
        judgement.blamed.iter().filter(|part| !is_by_hand(**part)).map(|part| remedies(day, *part)).collect_view();
    let text = format!("{} {}", capitalised(words::blame(&labels)), result.unwrap_or_default());
    view! { <p>{with_code(&text)}</p> {actions} }.into_any()
}

pub(crate) fn compile_error(day: Day) -> Option<AnyView> {
    let (part, error) = day.compile_error.get()?;
    let text = capitalised(words::not_compiled(&day.lineup.read().label(part), &error.to_string()));
    Some(view! { <div class="day-error" role="alert"><p>{with_code(&text)}</p>{remedies(day, part)}</div> }.into_any())
}

fn remedies(day: Day, part: Part) -> AnyView {
    let use_kafkas = move |_| day.retry(part, Some(String::new()));
    view! {
        <p class="day-actions">
            <button class="button primary" type="button" on:click=move |_| day.edit(part)>{words::fix(part)}</button>
            <button class="button" type="button" on:click=use_kafkas>{words::use_reference(part)}</button>
        </p>
    }
    .into_any()
}

/// No chapter has all ten in its picture.
pub(crate) fn parts(day: Day) -> AnyView {
    let buttons = Part::ALL.map(|part| {
        let label = move || day.lineup.read().label(part);
        view! { <button class="button" type="button" on:click=move |_| day.edit(part)>{move || label()}</button> }
    });
    view! { <details><summary>{words::PARTS}</summary><p class="day-actions">{buttons.collect_view()}</p></details> }
        .into_any()
}
