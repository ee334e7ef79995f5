//! The picture's side of a lesson: the picture and its simple controls, with the tools behind "Look inside".

use leptos::context::Provider;
use leptos::prelude::*;

use super::explanation::Explanation;
use super::steps::{Step, Steps};
use crate::platform::route::Route;
use crate::platform::words::scene as words;
use crate::playback::run::lab::Lab;
use crate::widgets::compare::Picture;
use crate::widgets::inside::Inside;
use crate::widgets::scroll::{look_at, look_at_acts};
use crate::widgets::stage_column::{Panels, forking};
use crate::widgets::transport::Forking;

#[component]
pub(crate) fn PictureColumn(
    lab: Lab,
    steps: Steps,
    inside: Inside,
    base: Route,
    route: Signal<Route>,
) -> impl IntoView {
    let forking = forking(lab, false);
    let fork = Callback::new(move |()| {
        inside.reveal();
        forking.fork.run(());
    });
    Effect::new(move |before: Option<u32>| {
        let requests = lab.wanted();
        if before.is_some_and(|before| before != requests) {
            inside.reveal();
        }
        requests
    });
    Effect::new(move |was_open: Option<bool>| {
        // On a narrow screen the tools are above the prose, so the page scrolls there and back.
        match (was_open, inside.is_open()) {
            (Some(false), true) => request_animation_frame(look_at_acts),
            (Some(true), false) => look_at(".beat.open h2", ".beat.open"),
            _ => {}
        }
        inside.is_open()
    });
    let program = steps.program_beside_picture();
    view! {
        <section class="stage-column lesson-column" class:is-simple=move || !inside.is_open()
            class:is-practice=move || matches!(steps.current.get(), Step::Part(_)) aria-label=words::STAGE>
            <Provider value=inside>
                <Picture lab forking=Some(Forking { fork, ..forking }) controls=true beside=program/>
                <Explanation lab inside=Some(inside)/>
                <Panels lab base route/>
            </Provider>
        </section>
    }
}
