//! A scene in a frame: its opener, its stage alone, or its steps beside the stage.

use std::sync::Arc;

use kafka_lab_content::figure::{Figure, FigureError};
use kafka_lab_play::actions::Mode;
use leptos::prelude::*;

use super::attempt::Bookmark;
use super::figure;
use super::mistake::mistake_view;
use super::opener::opener_view;
use super::report::Ready;
use super::results::report_results;
use super::session::{Session, Shown};
use web_drawing::host::Buttonless;
use web_lesson::picture_column::StageOverride;
use web_lesson::score::score;
use web_lesson::steps::{Allowed, Position, Step, StepList, Steps};
use web_platform::content::SceneText;
use web_platform::course::SceneId;
use web_platform::query::OPENER;
use web_platform::route::Route;
use web_platform::storage::Keep;
use web_platform::words::scene as words;
use web_playback::player::Excerpt;
use web_playback::run::lab::Lab;
use web_widgets::acting::{Card, Handling};
use web_widgets::compare::Picture;
use web_widgets::news::News;
use web_widgets::stage_column::{Panels, forking};

fn ready(scene: SceneId, text: &SceneText) -> Ready {
    Ready {
        beats: text.beats.iter().map(|beat| beat.id.clone()).collect(),
        practice: text.parts.iter().map(|part| part.id.clone()).collect(),
        opener: text.opener.is_some(),
        ..Ready::new(scene.name(), scene.entry().title)
    }
}

pub(super) fn scene_view(session: Session, scene: SceneId, text: Arc<SceneText>) -> AnyView {
    let is_opener = session.options.with_untracked(|it| it.beat.as_deref() == Some(OPENER));
    match text.opener.is_some() && is_opener {
        true => opener_view(session, scene, ready(scene, &text), text),
        false => view! { <Lesson session scene text/> }.into_any(),
    }
}

/// The scene as its embed draws it, and the figure if it is one.
fn staged(session: Session, text: &SceneText, lab: Lab) -> Result<(SceneText, Option<Figure>), FigureError> {
    let (options, run) = (session.options.read_untracked(), lab.lesson());
    let first = text.beats.first().map(|beat| beat.id.as_str());
    let step = options.beat.as_deref().or(first).filter(|_| options.only);
    // The opener is embedded separately.
    let mut staged = SceneText { opener: None, ..text.clone() };
    if options.figure {
        let figure = Figure::of_step(&mut staged, &run, step, &options.staging)?;
        return Ok((staged, Some(figure)));
    }
    options.staging.apply_to_scene(&mut staged, &run, step)?;
    Ok((staged, None))
}

#[component]
fn Lesson(session: Session, scene: SceneId, text: Arc<SceneText>) -> impl IntoView {
    let options = session.options.get_untracked();
    let lab = Lab::new(&text.script);
    let mut ready = Ready { end: lab.lesson().len(), ..ready(scene, &text) };
    let (text, figure) = match staged(session, &text, lab) {
        Ok((text, figure)) => (Arc::new(text), figure),
        Err(error) => return mistake_view(session, error),
    };
    let resumes = options.panels.prose && !options.only && options.at.is_none() && options.run.is_none();
    let saved_step = resumes.then(|| Bookmark::load(Keep::use_context(), scene).step);
    // While the frame changes to another page, the step stays open.
    let route = Memo::new(move |previous: Option<&Route>| match session.page.get() {
        Route::Scene { beat, query, .. } => Route::Scene { scene, beat: beat.or(saved_step.clone()), query },
        other => previous.cloned().unwrap_or(other),
    });
    let steps = Steps::new(lab, scene, Arc::clone(&text), route.into());
    if let Some(figure) = &figure {
        let step = untrack(|| steps.current_name()).unwrap_or_default();
        ready.figure = Some(figure::begin(lab, figure, &Route::beat(scene, &step)));
        ready.title.clone_from(&figure.title);
    } else if let (true, Step::Beat(beat)) = (options.only, steps.current.get_untracked()) {
        let moments = steps.border(beat)..steps.border(beat + 1);
        lab.confine(Excerpt { moments, ..Excerpt::default() });
    }
    let borders = (0..=text.beats.len()).map(|beat| steps.border(beat).0).collect();
    session.enter(Shown { steps: Some(steps), has_prose: options.panels.prose, ..Shown::new(lab, ready, borders) });
    report_results(session, scene, &text, lab, steps);

    let (title, lead) = (text.title.clone(), text.lead.clone());
    if options.panels.prose {
        steps.offer_replay();
    }
    let lesson_column = move || untrack(|| stage_column(session, lab, Route::scene(scene), Some(steps)));
    if !options.panels.prose {
        let column = lesson_column();
        return view! { <div class="embed-stage"><h1 class="unseen">{title}</h1>{column}</div> }.into_any();
    }
    let stage = StageOverride::default();
    provide_context(stage);
    let column = move || stage.0.get().map_or_else(lesson_column, |view| view.run());
    let (only, is_listing) = (options.only, RwSignal::new(false));
    // A wide frame has room for the whole list of steps.
    let head = move || {
        (steps.is_one_screen.get() && !only)
            .then(|| view! { <div class="scene-head"><Position steps is_listing/></div> })
    };
    let has_title = move || !only && steps.current.get() == Step::Beat(0);
    // A scene's lead is about its toy, which isn't here, so one screen has no room for it.
    let hides_lead = move || only || steps.is_one_screen.get() && !scene.is_authored();
    view! {
        <div class="scene one-screen" class:is-single-step=only>
            <article class="prose" class:one-step=steps.is_one_screen class:is-listing=is_listing
                class:has-title=has_title>
                {head}
                <h1 class:unseen=only>{title}</h1>
                <p class="lead" hidden=hides_lead>{lead}</p>
                <StepList steps/>
            </article>
            {column}
        </div>
    }
    .into_any()
}

/// The stage, with the controls and panels that the host asked for. `base` is the page that shared links lead to.
pub(super) fn stage_column(session: Session, lab: Lab, base: Route, steps: Option<Steps>) -> AnyView {
    let (has_drawer, controls, is_figure) =
        session.options.with_untracked(|options| (options.panels.drawer, options.controls, options.figure));
    let forking = has_drawer.then(|| forking(lab, matches!(base, Route::Sandbox { .. })));
    let experiments = has_drawer || session.options.read_untracked().experiments && (steps.is_some() || is_figure);
    if is_figure && !experiments {
        provide_context(Buttonless);
    }
    let cues = experiments && session.options.read_untracked().panels.prose;
    let allowed = Allowed { experiments, cues, tools: Signal::stored(has_drawer) };
    let handling = match steps {
        Some(steps) => steps.handling(allowed),
        None if is_figure => Handling { mode: Signal::stored(Some(Mode::Experiment)), ..Handling::by_moves(lab) },
        None => Handling::by_moves(lab),
    };
    let is_handled = Memo::new(move |_| experiments || lab.is_in_challenge());
    let over = ViewFn::from(move || is_handled.get().then(|| handling.handles().run()));
    let above = ViewFn::from(move || (experiments && !is_figure).then(|| (score(lab), handling.switches().run())));
    // In a figure, Replay is the way back from an experiment.
    let under = steps.filter(|_| !is_figure).map(|steps| steps.experiment_controls(handling)).unwrap_or_default();
    let route = Signal::stored(base.clone());
    let is_card = steps.filter(|_| !has_drawer && session.options.read_untracked().panels.prose);
    let is_simple = move || is_card.is_some_and(|steps| steps.is_one_screen.get());
    view! {
        <section class="stage-column" class:is-simple=is_simple aria-label=words::STAGE>
            <Picture lab forking controls above over under/>
            {move || is_handled.get().then(|| view! { <Card lab inside=None handling/> })}
            {match has_drawer {
                true => view! { <Panels lab base route/> }.into_any(),
                // A figure plays unasked, so it doesn't speak.
                false if is_figure => ().into_any(),
                false => view! { <News lab/> }.into_any(),
            }}
        </section>
    }
    .into_any()
}
