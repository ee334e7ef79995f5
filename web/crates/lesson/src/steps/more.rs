//! The page after a scene's ending: a card for each deeper step and each exercise that is off the path.

use leptos::prelude::*;

use super::{Step, Steps};
use crate::prose::spans;
use web_platform::content::PartKind;
use web_platform::links::href;
use web_platform::words::scene as words;

/// The page's name in links.
pub const MORE_STEP: &str = "extras";

pub(super) fn cards(steps: Steps) -> AnyView {
    let cards = steps.extras().into_iter().filter_map(|step| card(steps, step));
    view! { <p>{words::MORE_LEAD}</p> <ul class="extras">{cards.collect_view()}</ul> }.into_any()
}

fn card(steps: Steps, step: Step) -> Option<AnyView> {
    let route = steps.route_of(step)?;
    let (title, kind, is_done) = match step {
        Step::Beat(index) => (steps.beat(index, |beat| spans(&beat.title))?, None, steps.answer(index).is_some()),
        Step::Part(index) => steps.part(index, |part| {
            let is_solved = |id| steps.progress.is_solved(steps.scene, id);
            (spans(&part.title), Some(part.kind), part.id.strip_prefix("challenge-").is_some_and(is_solved))
        })?,
        Step::Opener | Step::More => return None,
    };
    let (class, label) = match kind {
        None => ("extra is-step", words::KIND_STEP),
        Some(PartKind::Challenge) => ("extra is-challenge", words::KIND_CHALLENGE),
        Some(PartKind::Production) => ("extra", words::KIND_PRODUCTION),
        Some(PartKind::Myths) => ("extra", words::KIND_MYTHS),
        Some(_) => ("extra is-tool", words::KIND_TOOL),
    };
    let mark = is_done.then(|| view! { " " <b>{words::ANSWERED}</b> });
    let card = view! {
        <li><a class=class href=href(&route)><small>{label}{mark}</small>" "<span>{title}</span></a></li>
    };
    Some(card.into_any())
}
