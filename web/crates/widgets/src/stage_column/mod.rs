//! A run's picture with everything under it: the transport, the actions and the drawer.

pub mod sharing;
pub(crate) mod unfolding;

use leptos::prelude::*;

use crate::acting::{ActingPanel, Card, Handling};
use crate::compare::{Picture, listen};
use crate::drawer::Drawer;
use crate::inside::Inside;
use crate::news::News;
use crate::scroll::{back_to_lesson, look_at_acts};
use crate::stage_column::sharing::Sharing;
use crate::stage_column::unfolding::Unfolding;
use crate::transport::Forking;
use web_platform::late::{Late, chunk};
use web_platform::route::Route;
use web_platform::words::{acting as acting_words, sandbox, scene as words};
use web_playback::run::lab::Lab;

/// The stage, the transport under it, what can be done, and the drawer. `base`: the page that links lead to.
#[component]
pub fn StageColumn(lab: Lab, base: Route, route: Signal<Route>) -> impl IntoView {
    let (forking, handling) = (forking(lab, is_sandbox(&base)), Handling::by_moves(lab));
    view! {
        <section class="stage-column" aria-label=words::STAGE>
            {move || lab.heading()}
            <Picture lab forking=Some(forking) controls=true over=handling.handles()/>
            <Card lab inside=None handling/>
            <Panels lab base route/>
        </section>
    }
}

/// How one begins a run of one's own, and comes back.
pub fn forking(lab: Lab, is_sandbox: bool) -> Forking {
    Forking {
        forked_at: Signal::derive(move || lab.left_lesson_at()),
        fork: Callback::new(move |()| {
            lab.act(&[]);
            request_animation_frame(look_at_acts);
        }),
        back: Callback::new(move |()| back_to_lesson(lab)),
        is_sandbox,
    }
}

/// What is forked there is no lesson.
fn is_sandbox(base: &Route) -> bool {
    matches!(base, Route::Sandbox { .. } | Route::Checker { .. })
}

/// What stands under the stage, once something was seen: its code is fetched when the page runs.
#[component]
pub fn Panels(lab: Lab, base: Route, route: Signal<Route>) -> impl IntoView {
    view! { <Late class="stage-late" part=move || under_stage(lab, base.clone(), route)/> }
}

chunk! { panels:
fn under_stage(lab: Lab, base: Route, route: Signal<Route>) -> AnyView {
    view! { <UnderStage lab base route/> }.into_any()
}
}

#[component]
fn UnderStage(lab: Lab, base: Route, route: Signal<Route>) -> impl IntoView {
    listen(lab);
    let in_sandbox = matches!(base, Route::Sandbox { .. });
    let back_label = if is_sandbox(&base) { sandbox::BACK } else { acting_words::BACK };
    // The drawer isn't built until it is wanted, and then keeps its state while it is hidden.
    let inside = use_context::<Inside>();
    let has_drawer = Memo::new(move |had: Option<&bool>| had == Some(&true) || inside.is_none_or(Inside::is_open));
    view! {
        <News lab/>
        <ActingPanel lab back_label>
            <Unfolding lab/>
            <Sharing lab base route/>
        </ActingPanel>
        {move || has_drawer.get().then(|| view! { <Drawer lab in_sandbox/> })}
    }
}
