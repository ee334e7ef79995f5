//! The canvas as a whole: the brief on one side, the stage and its panels on the other.

use std::sync::Arc;

use leptos::prelude::*;

use super::address::{OWN, Opened, default_slug, slugs};
use super::board::Board;
use super::brief::BriefColumn;
use super::library::Visit;
use super::panels::{Editor, Panels, Tab};
use super::shortcuts::shortcut;
use super::stage::Stage;
use super::{Notice, words};
use web_audit::take_chosen_topic;
use web_platform::content::{CanvasText, Content, fetch_error};
use web_platform::course::SceneId;
use web_platform::events::use_window_event;
use web_platform::focus::{catch_focus, focus_soon};
use web_platform::links::href;
use web_platform::progress::Progress;
use web_platform::query::FILES;
use web_platform::route::{Query, Route};
use web_platform::words::notices;
use web_platform::work::in_memory;

#[component]
pub(super) fn Page(route: Signal<Route>, host: Option<Callback<Notice>>) -> impl IntoView {
    let (content, switches) = (Content::use_context(), in_memory::<Visit>().switches);
    // On the way to another page, it stays as it is.
    let place = Memo::new(move |before: Option<&(Option<String>, Query)>| match route.get() {
        Route::Scene { scene: SceneId::CANVAS, beat, query } => (beat, query),
        _ => before.cloned().unwrap_or_default(),
    });
    Effect::new(move |before: Option<()>| {
        let _ = (place.get(), switches.get());
        if before.is_some() && host.is_none() {
            window().scroll_to_with_x_and_y(0.0, 0.0);
            focus_soon(".canvas-title");
        }
    });
    let shown = move || {
        match content.get::<CanvasText>(CanvasText::FILE) {
            None => view! { <p class="page" role="status">{notices::LOADING}</p> }.into_any(),
            Some(Err(problem)) => {
                view! { <div class="page">{fetch_error(content, CanvasText::FILE.into(), problem)}</div> }.into_any()
            }
            // Keyed, so that nothing of one brief's elements is reused for the next.
            Some(Ok(text)) => view! {
                <For each=move || [(place.get(), switches.get())]
                    key=|((slug, query), switches)| (slug.clone(), query.to_string(), *switches)
                    children=move |((slug, query), _)| untrack(|| opened(slug.as_deref(), &query, text.clone(), host))/>
            }
            .into_any(),
        }
    };
    view! { {move || shown()} }
}

fn opened(slug: Option<&str>, query: &Query, text: Arc<CanvasText>, host: Option<Callback<Notice>>) -> AnyView {
    host.inspect(|host| host.run(Notice::Opened { briefs: slugs(&text) }));
    match Opened::at(slug.unwrap_or_else(|| default_slug(query, host.is_some())), query, &text) {
        Ok(opened) => {
            let board = Board::new(opened, text, host);
            board.save_on_opening();
            if query.get(FILES).is_some() {
                Effect::new(move |_| Tab::Export.open(board));
            }
            view! { <Canvas board/> }.into_any()
        }
        Err(says) => {
            host.inspect(|host| host.run(Notice::Unreadable(says.clone())));
            let first = href(&Route::scene(SceneId::CANVAS));
            view! { <div class="page"><p role="alert">{says}</p><a href=first>{words::FIRST_BRIEF}</a></div> }
                .into_any()
        }
    }
}

#[component]
fn Canvas(board: Board) -> impl IntoView {
    report(board);
    let is_own = board.opened.read_value().slug == OWN;
    // A link's own design wins over a topic that was audited earlier.
    if is_own && (board.host.is_some() || board.opened.read_value().linked.is_none()) {
        Effect::new(move |_| {
            let workload = board.opened.read_value().brief.workload(false);
            if let Some((design, isr)) = take_chosen_topic(&workload) {
                untrack(|| board.change_to_pasted(design, isr));
            }
        });
    }
    use_window_event(leptos::ev::keydown, move |event| match shortcut(&event) {
        _ if event.key() == "Escape" => board.close(),
        Some(key @ ('z' | 'y')) => {
            event.prevent_default();
            board.travel(if event.shift_key() || key == 'y' { 1 } else { -1 });
            catch_focus(".design");
        }
        _ => {}
    });
    view! {
        <div class="canvas" class:is-busy=move || board.is_busy()
            class:is-watching=move || board.player.is_watching()>
            <BriefColumn board/>
            <div class="canvas-work">
                <Stage board/>
                <Panels board/>
                // An embedded canvas stays with the brief that its teacher chose.
                {board.host.is_none().then(|| view! { <Editor board/> })}
            </div>
        </div>
    }
}

/// Tells the host and the learner's progress how attacks come out.
fn report(board: Board) {
    let progress = Progress::use_context();
    let (is_of_course, route) =
        board.opened.with_value(|at| (at.packed.is_none() && at.slug != OWN, at.route(None, false)));
    if is_of_course && board.host.is_none() {
        progress.stand_at(&route);
    }
    let (brief, title) = board.opened.with_value(|opened| (opened.name(), opened.brief.title.clone()));
    board.tell(Notice::Started { brief, title, max: board.score_max(), design: board.library.design.into() });
    // A solved brief opens with its verdicts.
    Effect::new(move |_| {
        untrack(|| {
            let is_solved = progress.is_solved(SceneId::CANVAS, &board.opened.read_value().slug);
            let is_fresh = board.host.is_none() && board.attacking.target.with(Option::is_none);
            if is_of_course && is_solved && is_fresh && !board.has_round_left() {
                board.attack();
            }
        });
    });
    let score = Memo::new(move |_| board.score());
    Effect::new(move |_| {
        let Some(score) = score.get() else { return };
        if score.solved && is_of_course {
            progress.solve(SceneId::CANVAS, &score.brief);
            progress.finish(SceneId::CANVAS);
        }
        // An unscored surprise can't take back what was earned before it.
        if !board.is_surprised.get_untracked() || board.opened.read_value().brief.has_scored_surprise() {
            board.tell(Notice::Attacked(score));
        }
    });
}
