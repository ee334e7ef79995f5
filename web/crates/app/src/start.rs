//! The start in a browser: the app takes the place of what was rendered at build time.

use any_spawner::Executor;
use kafka_lab_sim::command::Script;
use kafka_lab_sim::timeline::Run;
use leptos::mount::mount_to;
use leptos::prelude::*;
use leptos::task::spawn_local;
use wasm_bindgen::JsCast;

use crate::preload::{preload, preload_content};
use crate::{App, ManualSearch, OtherPage};
use web_platform::content::Content;
use web_platform::dom::find;
use web_platform::focus::focus;
use web_platform::route::Route;

pub fn start(other_page: OtherPage) {
    web_platform::panic::install();
    // Keeps the engine in the main wasm. Almost every page needs it, and split up it would be larger and slower.
    let play: fn(&str) -> Run = |text| Run::play(&Script::parse(text).script);
    std::hint::black_box(play);
    // One that is there already is one that we can use.
    let _ = Executor::init_wasm_bindgen();
    if let Some(place) = find("#manual-search") {
        return search_from_manual(place.unchecked_into());
    }
    let place = document().get_element_by_id("app").and_then(|place| place.dyn_into().ok());
    let Some(place): Option<web_sys::HtmlElement> = place else { return };
    let own = own_route();
    let owner = Owner::new();
    let content = owner.with(Content::default);
    spawn_local(async move {
        // The built page stays until its content is there: then both happen before the browser paints again.
        preload(&route_now(&own)).await;
        preload_content(content, &route_now(&own)).await;
        place.set_inner_html("");
        let route = owner.with(|| RwSignal::new(route_now(&own)));
        window_event_listener(leptos::ev::hashchange, move |_| {
            let own = own.clone();
            spawn_local(async move {
                preload(&route_now(&own)).await;
                // The address may have changed again in the meantime.
                go(route, route_now(&own));
            });
        });
        // As long as the page.
        mount_to(place, move || view! { <App route content other_page/> }).forget();
        std::mem::forget(owner);
        say_that_it_runs();
    });
}

/// Takes over from the field that a page of the manual shows while the app loads.
fn search_from_manual(place: web_sys::HtmlElement) {
    let field = find("#manual-search input").map(JsCast::unchecked_into::<web_sys::HtmlInputElement>);
    let typed = field.map(|field| field.value()).unwrap_or_default();
    place.set_inner_html("");
    mount_to(place, move || view! { <ManualSearch typed/> }).forget();
    // The dialog opens after this, and gives the focus back when it closes.
    focus(".header-search");
    say_that_it_runs();
}

/// A frame has nothing around its stage: between the lab and a frame of it the page begins anew.
fn go(route: RwSignal<Route>, next: Route) {
    if next.is_embedded() == route.with_untracked(Route::is_embedded) {
        route.set(next);
    } else {
        // A page that can't be loaded again stays as it is.
        let _ = window().location().reload();
    }
}

/// For tests and for whoever embeds the page: from now on it answers.
fn say_that_it_runs() {
    if let Some(root) = document().document_element() {
        // `<html>` takes any attribute.
        let _ = root.set_attribute("data-app", "running");
    }
}

/// The page that was built at this address, `02/index.html` for `#/02`: what an empty fragment stands for.
fn own_route() -> Route {
    let named = document().query_selector("meta[name=kafka-lab-page]").ok().flatten();
    Route::parse(&format!("#/{}", named.and_then(|meta| meta.get_attribute("content")).unwrap_or_default()))
}

fn route_now(own: &Route) -> Route {
    match window().location().hash().unwrap_or_default().as_str() {
        "" | "#" => own.clone(),
        fragment => Route::parse(fragment),
    }
}
