//! The decisions that the learner made by hand, as examples for their code.

use kafka_lab_model::seam::Rules;
use kafka_lab_parts::round::{Answer, Board};
use leptos::prelude::*;

use super::state::Workshop;
use crate::practice::round::saved::SavedRound;
use web_platform::course::SceneId;
use web_widgets::by_hand::words;
use web_widgets::call_inputs::inputs;

/// `None` until a decision has been made.
pub(super) fn examples(shop: Workshop, scene: SceneId) -> Option<AnyView> {
    let SavedRound { turns, answers, .. } = SavedRound::load(shop.progress, scene, shop.part)?;
    answers.first()?;
    let items = turns.into_iter().zip(answers).map(|(turn, answer)| example(shop, turn.stop.board, answer));
    let view = view! {
        <section class="round-examples" aria-label=words::EXAMPLES>
            <h3>{words::EXAMPLES}</h3>
            <ul class="conditions">{items.collect_view()}</ul>
        </section>
    };
    Some(view.into_any())
}

fn example(shop: Workshop, board: Board, answer: Answer) -> AnyView {
    let (chosen, values) = (words::chose(words::YOU, &board, &answer), board.values(&answer));
    let calls = board.questions.iter().zip(values).map(|(question, value)| {
        view! { {inputs(question)} <p>{words::YOUR_ANSWER}<code translate="no">{value.to_string()}</code></p> }
    });
    let calls = calls.collect_view();
    let compared = Memo::new(move |_| {
        let results = |code| board.questions.iter().map(|it| Rules::answer(&code, it)).collect::<Result<Vec<_>, _>>();
        match shop.code.get().and_then(results).map(|values| board.answer_of(&values)) {
            Ok(own) if own == answer => (true, words::AGREES.to_owned()),
            Ok(own) => (false, words::code_differs(&board, &own)),
            Err(_) => (false, words::NO_RESULT.to_owned()),
        }
    });
    view! {
        <li class:holds=move || compared.read().0>
            <span class="condition-sign" aria-hidden="true">
                {move || if compared.read().0 { "=" } else { "\u{2260}" }}
            </span>
            <div>
                {chosen}" "<strong>{move || compared.get().1}</strong>
                <details><summary>{words::EXAMPLE_INPUTS}</summary>{calls}</details>
            </div>
        </li>
    }
    .into_any()
}
