//! A board on the stage. Native inputs lie over its picture, so it works by mouse, touch, keyboard and screen reader.

use gloo_timers::callback::Interval;
use kafka_lab_model::seam::Part;
use kafka_lab_parts::round::{Answer, Board, Stop};
use leptos::prelude::*;

use super::words;
use crate::controls::guarded_button;
use crate::placed::placed;
use web_drawing::caption::publish_caption;
use web_drawing::pictures::board::{Input, InputKind, board_view};
use web_platform::animation::wants_motion;

/// How long each routine call is shown.
const LEAD_IN_MS: u32 = 650;

/// With `has_lead_in`, the calls that Kafka has answered play first. A board that isn't `editable` only shows `answer`.
pub fn board_stage(stop: &Stop, answer: RwSignal<Answer>, has_lead_in: bool, is_editable: bool) -> AnyView {
    let (board, first) = (StoredValue::new(stop.board.clone()), answer.get_untracked());
    let lead_in = RwSignal::new(if has_lead_in && wants_motion() { stop.lead_in.clone() } else { Vec::new() });
    let advance = move || _ = lead_in.try_maybe_update(|boards| (boards.drain(..boards.len().min(1)).count() > 0, ()));
    StoredValue::new_local(Interval::new(LEAD_IN_MS, advance));
    let shown = Memo::new(move |_| match lead_in.read().first().filter(|_| *answer.read() == first) {
        Some(earlier) => (earlier.clone(), earlier.kafka_answer()),
        // The answer can belong to the next board, a moment before this one goes.
        None if board.read_value().allows(&answer.read()) => (board.get_value(), answer.get()),
        None => (board.get_value(), first.clone()),
    });
    let is_deciding = Memo::new(move |_| shown.read().0 == *board.read_value());
    let caption = move || if is_deciding.get() { words::caption(&board.read_value()) } else { words::ROUTINE };
    publish_caption(move || caption().to_owned());
    let inputs = RwSignal::new(Vec::<Input>::new());
    let offered = move || if is_editable && is_deciding.get() { inputs.get() } else { Vec::new() };
    let children = move |input| control(&board.read_value(), answer, inputs, input);
    view! {
        <div class="stage-area">
            <figure class="stage board">
                <div class="unseen stage-words">{words::describe(&stop.board)}</div>
                {board_view(words::PICTURE, shown, inputs)}
                <div class="board-inputs" role="group" aria-label=words::ANSWER>
                    <For each=offered key=|input| input.label.clone() children/>
                </div>
                <figcaption class="stage-caption">{move || caption()}</figcaption>
            </figure>
        </div>
    }
    .into_any()
}

fn control(board: &Board, answer: RwSignal<Answer>, inputs: RwSignal<Vec<Input>>, input: Input) -> AnyView {
    let Input { field, kind, label, .. } = input;
    let number = move || answer.read().0.get(field).copied();
    let set = move |number| answer.update(|answer| answer.0[field] = number);
    let name = label.clone();
    let bounds = Memo::new(move |_| inputs.read().iter().find(|it| it.label == name).map(|it| it.bounds));
    let (class, control) = match kind {
        InputKind::Slider => {
            let max = *board.fields()[field].end();
            let slide = move |event| event_target_value(&event).parse().into_iter().for_each(set);
            let slider = view! {
                <input type="range" min="0" max=max aria-label=label prop:value=move || number() on:input=slide/>
            };
            ("board-input is-slider", slider.into_any())
        }
        InputKind::Checkbox => {
            let checkbox = view! {
                <input type="checkbox" aria-label=label prop:checked=move || number() == Some(1)
                    on:change=move |event| set(event_target_checked(&event).into())/>
            };
            ("board-input", checkbox.into_any())
        }
        InputKind::Radio(own) => {
            let radio = view! {
                <input type="radio" name=format!("board-{field}") aria-label=label
                    prop:checked=move || number() == Some(own) on:change=move |_| set(own)/>
            };
            ("board-input", radio.into_any())
        }
    };
    placed(class, bounds, control)
}

/// Moves a mark without dragging it. Other boards have none.
pub fn offset_stepper(board: &Board, answer: RwSignal<Answer>) -> Option<AnyView> {
    let max = *board.fields()[0].end();
    let step = move |label, by: i64| {
        let is_enabled = move || (0..=max).contains(&(answer.read().0[0] + by));
        guarded_button("button", label, is_enabled, move || answer.update(|answer| answer.0[0] += by))
    };
    matches!(board.part(), Part::HighWatermark | Part::TruncateTo).then(|| {
        view! { <span class="board-stepper">{step(words::LEFT, -1)} {step(words::RIGHT, 1)}</span> }.into_any()
    })
}
