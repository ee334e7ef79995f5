//! Links to what is shown: of the lesson the moment, of a run of one's own the whole script.

use kafka_lab_play::link::{self, Place, RUN};
use leptos::prelude::*;

use crate::share::{self, ShareButton, ShareTarget};
use web_platform::animation::effect_after_paint;
use web_platform::parts::{with_linked_rules, with_rules};
use web_platform::route::Route;
use web_platform::words::sharing as words;
use web_playback::run::lab::{Lab, LinkNote};

/// The button that shares this moment, and any problems with the link that opened the page.
#[component]
pub(crate) fn Sharing(lab: Lab, base: Route, route: Signal<Route>) -> impl IntoView {
    let notes = RwSignal::new(Vec::<LinkNote>::new());
    let linked =
        Memo::new(move |_| route.with(|route| route.query().filter(|query| query.get(RUN).is_some()).cloned()));
    Effect::new(move |_| {
        let Some(query) = linked.get() else { return };
        let text = query.get(RUN).unwrap_or_default().to_owned();
        // Disposed of when the address changes or the page closes.
        let request = StoredValue::new(());
        with_linked_rules(&query, move |rules| match rules {
            Ok(_) if request.is_disposed() => {}
            Ok(rules) => notes.set(untrack(|| lab.play_link(&text, rules.as_ref()))),
            Err(reason) => notes.set(vec![LinkNote::BadCode(reason)]),
        });
    });
    effect_after_paint(move || {
        // Pairing an experiment with its lesson would take as long as playing it.
        let own = lab.is_forked().then(|| match lab.experiment_caption() {
            Some(_) => untrack(|| link::write(&lab.run(), lab.playback.moment.get().0)),
            None => lab.link(),
        });
        web_platform::panic::remember_run(own);
    });
    let in_sandbox = matches!(base, Route::Sandbox { .. });
    let to_sandbox = (!in_sandbox).then(|| {
        view! { <button class="button-plain" type="button" on:click=move |_| to_sandbox(lab)>{words::SANDBOX}</button> }
    });
    let said = move || match notes.get().as_slice() {
        [note @ (LinkNote::Differs | LinkNote::BadCode(_))] => view! { <p>{said_of(note)}</p> }.into_any(),
        notes => {
            let items = notes.iter().map(|note| view! { <li>{said_of(note)}</li> }).collect_view();
            view! { <p>{words::NOT_WHOLE}</p> <ul class="problems">{items}</ul> }.into_any()
        }
    };
    let targets = move || {
        let here = Some(route.get()).filter(|here| here.same_page(&base)).unwrap_or_else(|| base.clone());
        vec![ShareTarget::new(share::words::MOMENT, document().title(), moment_route(lab, here))]
    };
    view! {
        <div class="share">
            <ShareButton label=words::SHARE targets/>
            {to_sandbox}
            <Show when=move || !notes.with(Vec::is_empty)>
                <div class="share-notes" role="alert">
                    {said}
                </div>
            </Show>
        </div>
    }
}

pub fn said_of(note: &LinkNote) -> String {
    match note {
        LinkNote::Problem(problem) => problem.to_string(),
        LinkNote::BadCode(reason) => reason.clone(),
        LinkNote::Differs => link::DIFFERS.to_owned(),
    }
}

/// The route that opens `page` at the moment that is shown.
pub fn moment_route(lab: Lab, page: Route) -> Route {
    // The sandbox's address doesn't determine its script, so its links always carry one.
    let place = if untrack(|| lab.is_forked()) || matches!(page, Route::Sandbox { .. }) {
        (RUN.to_owned(), lab.link())
    } else {
        ("at".to_owned(), Place::of(&lab.lesson(), lab.playback.moment.get_untracked().0).to_string())
    };
    page.with_query(with_rules(vec![place], untrack(|| lab.run()).end()))
}

/// Leaves for the sandbox with what has happened so far. The browser's way back leads here again.
fn to_sandbox(lab: Lab) {
    let query = with_rules(vec![(RUN.to_owned(), lab.link_to_here())], untrack(|| lab.run()).end());
    web_platform::links::navigate(&Route::Sandbox { query });
}
