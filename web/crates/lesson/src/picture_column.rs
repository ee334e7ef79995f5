//! The picture's side of a lesson: the picture and its simple controls, with the tools behind "Look inside".

use leptos::context::Provider;
use leptos::prelude::*;

use super::steps::{Allowed, Step, Steps};
use crate::score::score;
use web_platform::route::Route;
use web_platform::signals::on_change;
use web_platform::words::scene as words;
use web_playback::run::lab::Lab;
use web_widgets::acting::Card;
use web_widgets::compare::Picture;
use web_widgets::inside::Inside;
use web_widgets::scroll::look_at_acts;
use web_widgets::stage_column::{Panels, forking};
use web_widgets::transport::Forking;

/// In a scene's context. A step sets it to show something else in place of the picture's column.
#[derive(Clone, Copy, Default)]
pub struct StageOverride(pub RwSignal<Option<ViewFn>>);

impl StageOverride {
    /// Until the component that calls this is gone.
    pub(crate) fn show_while_here(self, column: impl Fn() -> AnyView + Send + Sync + 'static) {
        self.0.set(Some(ViewFn::from(column)));
        self.clear_on_cleanup();
    }

    pub(crate) fn clear_on_cleanup(self) {
        on_cleanup(move || _ = self.0.try_maybe_update(|view| (view.take().is_some(), ())));
    }
}

#[component]
pub fn PictureColumn(lab: Lab, steps: Steps, inside: Inside, base: Route, route: Signal<Route>) -> impl IntoView {
    let forking = forking(lab, false);
    let fork = Callback::new(move |()| {
        inside.set_open(true);
        forking.fork.run(());
    });
    on_change(move || lab.wanted.get(), move |_| inside.set_open(true));
    // The tools are under the picture, in a column that may have to scroll to them.
    let scroll = |is_open| {
        if is_open {
            request_animation_frame(look_at_acts);
        }
    };
    on_change(move || inside.is_open(), scroll);
    let handling =
        steps.handling(Allowed { experiments: true, cues: true, tools: Signal::derive(move || inside.is_open()) });
    let program = steps.program_beside_picture();
    let above = ViewFn::from(move || (score(lab), handling.switches().run()));
    view! {
        <section class="stage-column lesson-column" class:is-simple=move || !inside.is_open()
            class:is-practice=move || matches!(steps.current.get(), Step::Part(_)) aria-label=words::STAGE>
            <Provider value=inside>
                <Picture lab forking=Some(Forking { fork, ..forking }) controls=true beside=program
                    above over=handling.handles() under=steps.experiment_controls(handling)/>
                <Card lab inside=Some(inside) handling/>
                <Panels lab base route/>
            </Provider>
        </section>
    }
}
