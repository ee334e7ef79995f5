//! The open chapter, in its three acts: the trouble, the decision, and what comes of it.

use kafka_lab_model::seam::Part;
use kafka_lab_parts::attack::ensemble::Judgement;
use kafka_lab_parts::round::{Stop, has_round, with_names};
use leptos::prelude::*;

use crate::chapters::blame;
use crate::clips::clip;
use crate::state::{Act, Day, Judged};
use crate::words;
use web_drawing::sentence::with_code;
use web_shop::inspector::{decision, result_of};
use web_shop::words::capitalised;
use web_widgets::by_hand::{self, board_stage, clip_stage, next_button, offset_stepper};

pub(crate) fn stage(day: Day, index: usize, judged: &Judged, act: Act) -> AnyView {
    let (chapter, stop) = (day.chapter(index), judged.stop.as_deref());
    match (act, stop) {
        (Act::Deciding, Some(stop)) if has_round(stop.board.part()) => {
            board_stage(stop, day.answer, false, day.is_open_to_hand(stop.board.part()))
        }
        (Act::Deciding, _) => {
            clip_stage(clip(&chapter, judged, Act::Before), Signal::stored(true), RwSignal::new(true))
        }
        _ => clip_stage(clip(&chapter, judged, act), day.has_begun.into(), day.is_clip_over),
    }
}

pub(crate) fn text(day: Day, index: usize, judged: &Judged, act: Act) -> AnyView {
    match (act, &judged.stop) {
        (Act::Deciding, Some(stop)) if day.is_open_to_hand(stop.board.part()) => choice(day, stop),
        (Act::Deciding, Some(stop)) => shown_call(day, judged, stop),
        _ => progress(day, index, judged.judgement.clone(), act),
    }
}

/// The learner has no code for the part, so they can answer themselves.
fn choice(day: Day, stop: &Stop) -> AnyView {
    let board = stop.board.clone();
    let (task, stepper) = (by_hand::words::task(&board), offset_stepper(&board, day.answer));
    let label = move || capitalised(by_hand::words::action_if_allowed(&board, &day.answer.read()));
    view! {
        <p>{task}</p>
        <div class="workshop-actions">
            {stepper}
            {next_button(label, move || day.decide(Some(day.answer.get_untracked())))}
            <button class="button-plain" type="button" on:click=move |_| day.decide(None)>
                {words::LEAVE_TO_KAFKA}
            </button>
        </div>
    }
    .into_any()
}

/// Code answers: the learner's, or Kafka's for a part that has no round.
fn shown_call(day: Day, judged: &Judged, stop: &Stop) -> AnyView {
    let part = stop.board.part();
    let who = capitalised(day.lineup.read().label(part));
    let [asked, meaning] = words::decides(&who, stop.board.question());
    let said = match has_round(part) {
        true => view! { <p>{by_hand::words::chose(&who, &stop.board, &day.answer.read())}</p> }.into_any(),
        false => view! {
            <p>{asked}" "{with_code(&result_of(&stop.calls[0]))}" "{meaning}</p>
            <details><summary>{words::CALL}</summary>{decision(&judged.judgement.run, &stop.calls[0])}</details>
        }
        .into_any(),
    };
    view! {
        {said}
        <div class="workshop-actions">
            {next_button(|| words::PLAY_ON.to_owned(), move || day.decide(None))}
            {edit_button(day, part)}
        </div>
    }
    .into_any()
}

fn edit_button(day: Day, part: Part) -> AnyView {
    let label = if day.lineup.read().source(part).is_some() { words::EDIT } else { words::WRITE };
    view! { <button class="button-plain" type="button" on:click=move |_| day.edit(part)>{label}</button> }.into_any()
}

/// A harmless decision by hand gets the same verdict as in its round.
fn verdict(day: Day, index: usize, judgement: &Judgement) -> AnyView {
    if let Some(harm) = &judgement.harm {
        let harm = with_code(&with_names(&harm.text));
        return view! { <div class="verdict"><p>{harm}</p>{blame(day, judgement)}</div> }.into_any();
    }
    let (first, told) = match day.hand_answer(index) {
        Some((stop, answer)) => (by_hand::words::NO_HARM, by_hand::words::harmless(&stop.board, &answer)),
        None => (words::KEPT, day.chapter(index).promise),
    };
    view! { <p class="verdict right"><span><strong>{first}</strong>" "{told}</span></p> }.into_any()
}

/// While a clip plays, and after the last.
fn progress(day: Day, index: usize, judgement: Judgement, act: Act) -> AnyView {
    let is_over = Memo::new(move |_| act == Act::After && day.is_clip_over.get());
    let told = move || match is_over.get() {
        true => untrack(|| verdict(day, index, &judgement)),
        false => view! { <p>{words::PROMISE}{day.chapter(index).promise}</p> }.into_any(),
    };
    let blamed = move || day.failure().and_then(|failure| failure.blamed.first().copied());
    let label = move || match blamed() {
        _ if !day.has_begun.get() => words::START,
        _ if act == Act::Before => words::TO_DECISION,
        _ if !is_over.get() => by_hand::words::SKIP,
        Some(part) if day.is_by_hand(index, part) => words::DECIDE_AGAIN,
        Some(_) => words::FIX,
        None => day.next_unpassed().map_or(words::FINISH, |_| words::NEXT),
    };
    let press = move || match untrack(blamed) {
        _ if !day.has_begun.get_untracked() => day.has_begun.set(true),
        _ if !is_over.get_untracked() => day.is_clip_over.set(true),
        Some(part) if untrack(|| day.is_by_hand(index, part)) => day.decide_again(),
        Some(part) => day.edit(part),
        None => day.advance(),
    };
    view! {
        <div role="status">{move || told()}</div>
        <div class="workshop-actions">{next_button(move || label().to_owned(), press)}</div>
    }
    .into_any()
}
