//! The table of contents, with the learner's progress.

use kafka_lab_model::seam::Part;
use leptos::prelude::*;

use web_platform::course::{SceneId, Stop, words};
use web_platform::links::{href, is_reachable};
use web_platform::parts::{self, BUILD_STEP, LEVEL_ONE, Standing, Store};
use web_platform::progress::Progress;
use web_platform::progress_file::words::{CAN_BE_CLEARED, OPEN};
use web_platform::query::FROM;
use web_platform::route::{REVIEW, Route};
use web_platform::words::scene::{LEVEL_ONE_PASSED, NEXT_SCENE};

#[component]
pub fn Contents() -> impl IntoView {
    let progress = Progress::use_context();
    let paths = words::PATHS.into_iter().map(|path| {
        view! {
            <button class="button" type="button" aria-pressed=move || (progress.path() == path).to_string()
                on:click=move |_| progress.set_path(path)>{path.name}</button>
        }
    });
    let about = move || {
        let done = if progress.is_begun() { summary(progress) } else { String::new() };
        [progress.path().about, " ", &done].concat()
    };
    view! {
        {move || ten_parts(progress)}
        <section class="contents" aria-labelledby="contents">
            <h2 id="contents" tabindex="-1">{words::CONTENTS}</h2>
            <div class="contents-paths" role="group" aria-label=words::CHOOSE_PATH>{paths.collect_view()}</div>
            <p aria-live="polite">{move || about()}</p>
            <p class="contents-actions"><ContinueButton/></p>
            <BackupNote/>
            {move || chapters(progress)}
        </section>
    }
    .into_any()
}

/// The parts as a log that fills up.
fn ten_parts(progress: Progress) -> AnyView {
    let (store, mut built, mut cells) = (Store::new(), 0, Vec::new());
    for (part, name) in Part::ALL.into_iter().zip(words::PARTS) {
        let standing = Standing::of(part, store, progress);
        built += usize::from(standing == Standing::Built);
        let has_level_one = SceneId::from_slug(part.scene()).is_some_and(|scene| progress.is_solved(scene, LEVEL_ONE));
        let (class, state) = match standing {
            Standing::ToBuild if has_level_one => ("is-begun", LEVEL_ONE_PASSED),
            Standing::ToBuild => ("", words::TO_BUILD),
            Standing::Built => ("is-built", words::BUILT),
            Standing::Revealed => ("is-revealed", parts::words::REVEALED),
        };
        let step = SceneId::from_slug(part.scene()).map(|scene| href(&Route::beat(scene, BUILD_STEP)));
        cells.push(view! { <li><a class=class href=step>{part.scene()}" "<b>{name}</b>" "{state}</a></li> }.into_any());
    }
    view! {
        <section class="ten-parts">
            <h2>{words::PARTS_HEADING}</h2>
            <p>{words::PARTS_LEAD}</p>
            <ol>{cells}</ol>
            <p>
                {parts::words::passed(built, Part::ALL.len())} " "
                <a href=href(&Route::review())>{words::TO_MY_KAFKA}</a>
            </p>
        </section>
    }
    .into_any()
}

/// The stops of the learner's path, then the optional lessons. A drill belongs to the chapter of the scene before it.
fn chapters(progress: Progress) -> AnyView {
    let (mut scenes, mut stops) = (SceneId::course(), progress.path().stops().into_iter().peekable());
    let mut chapters = Vec::new();
    for (title, count) in words::CHAPTERS {
        let last = scenes.nth(count - 1);
        let own = std::iter::from_fn(|| stops.next_if(|stop| stop.scene() <= last));
        let mut rows: Vec<AnyView> = own.map(|stop| row(progress, stop)).collect();
        if scenes.len() == 0 {
            rows.push(view! { <li><a href=href(&Route::review())>{words::REVIEW}</a></li> }.into_any());
        }
        if !rows.is_empty() {
            chapters.push(chapter(title, rows));
        }
    }
    let optional = SceneId::optional().map(|lesson| row(progress, Stop::Scene(lesson)));
    chapters.push(chapter(words::OPTIONAL, optional.collect()));
    view! { <ol class="contents-chapters">{chapters}</ol> }.into_any()
}

fn chapter(title: &'static str, rows: Vec<AnyView>) -> AnyView {
    view! { <li><h3>{title}</h3><ol class="contents-scenes">{rows}</ol></li> }.into_any()
}

pub fn summary(progress: Progress) -> String {
    let scenes: Vec<_> = progress.path().stops().into_iter().filter_map(Stop::scene).collect();
    words::scenes_finished(scenes.iter().filter(|scene| progress.is_finished(**scene)).count(), scenes.len())
}

/// The way on from a scene or a drill, along the learner's path. A drill that isn't on it has none.
pub fn next_button(progress: Progress, slug: &str) -> Option<AnyView> {
    let path = progress.path();
    let here = Stop::from_slug(slug).filter(|here| here.scene().is_some() || path.stops().contains(here))?;
    let (prefix, title, route) = match path.after(here).first() {
        Some(next @ Stop::Scene(scene)) => {
            (if scene.is_optional() { words::NEXT } else { NEXT_SCENE }, next.title(), progress.route_to(*next))
        }
        Some(next) => (words::NEXT_DRILL, next.title(), progress.route_to(*next)),
        None => (words::NEXT, words::REVIEW, Route::review()),
    };
    let label = [prefix, title].concat();
    is_reachable(&route).then(|| view! { <a class="button primary" href=href(&route)>{label}</a> }.into_any())
}

/// Starts the course, resumes it or leads to its last page.
#[component]
pub fn ContinueButton() -> impl IntoView {
    let progress = Progress::use_context();
    let button = move || {
        let (label, route) = match progress.next_step() {
            Some((stop, route)) => {
                let is_start = route == Route::scene(SceneId::SHOWN_FIRST) && !progress.is_begun();
                ([if is_start { words::START } else { words::CONTINUE }, stop.title()].concat(), route)
            }
            None => (words::FINISH.to_owned(), Route::review()),
        };
        view! { <a class="button primary" href=href(&route)>{label}</a> }.into_any()
    };
    view! { {move || button()} }
}

/// Leads a returning learner to where they stopped.
pub fn resume_button(progress: Progress) -> Option<AnyView> {
    let route = progress.resume()?;
    let title = match &route {
        Route::Scene { scene, .. } => Some(scene.entry().title),
        Route::Drills { slug: Some(slug), .. } => Stop::from_slug(slug).map(Stop::title),
        _ => return None,
    };
    Some(view! { <a class="button primary" href=href(&route)>{words::resume(title)}</a> }.into_any())
}

/// In context, unless the lab is embedded: whether the dialog that saves and loads progress is open.
#[derive(Clone, Copy, Debug)]
pub struct ProgressDialogOpen(pub RwSignal<bool>);

#[component]
pub fn ProgressFileButton() -> impl IntoView {
    use_context().map(|ProgressDialogOpen(is_open)| {
        view! { <button class="button-plain" type="button" on:click=move |_| is_open.set(true)>{OPEN}</button> }
    })
}

/// Warns that a browser can clear saved work, and leads to the progress file.
#[component]
pub fn BackupNote() -> impl IntoView {
    let note = |_| view! { <p class="note backup-note">{CAN_BE_CLEARED}" "<ProgressFileButton/></p> };
    use_context::<ProgressDialogOpen>().map(note)
}

fn row(progress: Progress, stop: Stop) -> AnyView {
    let state = match progress.is_done(stop) {
        true => Some(words::FINISHED),
        false => stop.scene().is_some_and(|scene| progress.is_started(scene)).then_some(words::STARTED),
    };
    let number = |scene: SceneId| if scene.is_optional() { words::OPTIONAL_SIGN } else { scene.entry().slug };
    view! {
        <li data-state=state>
            <span class="contents-number">{stop.scene().map_or(words::DRILL, number)}</span>
            <span><a href=href(&progress.route_to(stop))>{stop.title()}</a> " " <small>{state}</small></span>
        </li>
    }
    .into_any()
}

/// The way back, for a learner who came to a step to try its question again.
pub fn back_to_review() -> Option<AnyView> {
    let route = Route::parse(&window().location().hash().ok()?);
    (route.query()?.get(FROM)? == REVIEW)
        .then(|| view! { <p><a href=href(&Route::review())>{words::BACK_TO_REVIEW}</a></p> }.into_any())
}
