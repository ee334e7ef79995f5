//! What selecting a part shows: its last decision, and its code.

use kafka_lab_analysis::words::endpoint_name;
use kafka_lab_model::seam::Part;
use kafka_lab_parts::describe;
use kafka_lab_parts::round::with_names;
use kafka_lab_sim::timeline::Run;
use kafka_lab_sim::world::Decision;
use leptos::prelude::*;

use crate::replay::Replay;
use crate::words;
use web_drawing::sentence::with_code;
use web_platform::course::SceneId;
use web_platform::links::{href, is_reachable};
use web_platform::parts::BUILD_STEP;
use web_platform::route::Route;
use web_widgets::call_inputs::inputs;
use web_widgets::code_editor::{CodeBlock, Language};
use web_widgets::popover::{Anchor, Kind, popover};

pub(crate) fn inspector(replay: &Replay, part: Part, ms: i64, anchor: Anchor) -> AnyView {
    let source = replay.lineup.source(part);
    let call = match replay.call_at(part, ms) {
        Some(call) => decision(&replay.judgement.run, call),
        None => view! { <p>{with_code(describe(part).when)}" "{words::NOT_CALLED}</p> }.into_any(),
    };
    let code = match source {
        Some(code) => view! { <CodeBlock code=code.to_owned() language=Language::Rhai/> }.into_any(),
        None => view! { <p class="note">{words::skipped(part)}</p> }.into_any(),
    };
    let link = exercise_link(part, "button", if source.is_some() { words::EDIT } else { words::BUILD }.to_owned());
    let title = words::capitalised(replay.lineup.label(part));
    popover(anchor, Kind::Aside, title, (call, code).into_any(), link)
}

/// What a call returned, or its error. Backticks mark code.
pub fn result_of(call: &Decision) -> String {
    match &call.answer {
        Ok(answer) => {
            let reference = call.differs().then(|| call.question.kafka_answer().to_string());
            words::returned(call.question.part(), &answer.to_string(), reference)
        }
        Err(error) => error.to_string(),
    }
}

/// A call's inputs and result.
pub fn decision(run: &Run, call: &Decision) -> AnyView {
    view! {
        <div class="shop-decision">
            <p class="note">{words::called_by(&with_names(&run.end().names().resolve(endpoint_name(call.by))))}</p>
            {inputs(&call.question)}
            <p>{with_code(&result_of(call))}</p>
        </div>
    }
    .into_any()
}

/// `None` in an embed, which can't follow it.
pub fn exercise_link(part: Part, class: &'static str, label: String) -> Option<AnyView> {
    let route = Some(Route::beat(SceneId::from_slug(part.scene())?, BUILD_STEP)).filter(is_reachable)?;
    Some(view! { <a class=class href=href(&route)>{label}</a> }.into_any())
}
