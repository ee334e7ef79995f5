//! "Build it": the learner writes one of Kafka's rules, the stage runs on it, and the lab attacks it.

mod calls;
mod choosing;
mod examples;
mod hints;
mod levels;
mod state;
mod verdict;
#[path = "../../../../../content/workshop.rs"]
mod words;

use kafka_lab_model::seam::{CodeError, Part};
use kafka_lab_parts::attack::Verdict;
use kafka_lab_play::link::RUN;
use leptos::prelude::*;

use self::calls::Calls;
use self::choosing::{ModeSwitch, choices};
use self::hints::Hints;
use self::levels::Levels;
use self::state::Workshop;
use crate::prose::still;
use web_drawing::sentence::{unbroken, with_code};
use web_platform::content::BuildText;
use web_platform::course::SceneId;
use web_platform::focus::focus;
use web_platform::late::chunk;
use web_platform::parts::is_solution;
use web_platform::route::Route;
use web_platform::words::scene::SHOW_PICTURE;
use web_playback::run::lab::Lab;
use web_widgets::code_editor::{CodeBlock, CodeEditor, Diagnostic, Language};
use web_widgets::one_screen::use_one_screen;
use web_widgets::scroll::make_room;
use web_widgets::shortcut::Shortcuts;

const CHOICES: &str = ".workshop .choices, .workshop-lines";

chunk! { workshop:
pub(super) fn build(lab: Lab, scene: SceneId, route: Signal<Route>, text: BuildText) -> AnyView {
    let part = Part::ALL.into_iter().find(|part| part.scene() == scene.entry().slug);
    part.map(|part| view! { <Build lab scene part route text/> }).into_any()
}
}

#[component]
fn Build(lab: Lab, scene: SceneId, part: Part, route: Signal<Route>, text: BuildText) -> impl IntoView {
    let introduction = still(&text.text);
    let shop = Workshop::new(lab, scene, part, text);
    if route.read_untracked().query().is_none_or(|query| query.get(RUN).is_none()) {
        shop.show_demo(true);
    }
    make_room();
    let is_one_screen = use_one_screen();
    // The lab forgets its outcome when it opens another script.
    let outcome = Callback::new(move |()| {
        // The stage can outlive the step by a moment.
        verdict::above_stage(shop, is_one_screen.try_get()?)
    });
    Effect::new(move |_| {
        let _ = lab.branch();
        lab.outcome.set(Some(outcome));
    });
    let diagnostic = |error: CodeError| Diagnostic {
        line: error.position.map(|(line, _)| line),
        message: error.message.replace('`', ""),
    };
    let diagnostics = Memo::new(move |_| {
        let warnings = shop.code.get().map(|code| code.warnings()).unwrap_or_default();
        warnings.into_iter().chain(shop.error()).map(diagnostic).collect::<Vec<_>>()
    });
    let editor = move || {
        view! {
            <Versions shop/>
            <div on:focusin=move |_| shop.is_editing.set(true)>
                <CodeEditor text=shop.source label=words::YOUR_CODE language=Language::Rhai diagnostics
                    on_input=Callback::new(move |source| shop.edit(source))
                    on_submit=Callback::new(move |()| shop.attack())/>
            </div>
        }
        .into_any()
    };
    view! {
        <div class="beat-body workshop" class:is-editing=move || shop.is_editing.get()>
            {introduction}
            <Levels shop/>
            <Promises shop/>
            <ModeSwitch shop/>
            {move || if shop.is_choosing.get() { choices(shop) } else { editor() }}
            {move || is_one_screen.get().then(|| verdict::failure_by_code(shop))}
            <Actions shop/>
            {move || verdict::under_editor(shop, is_one_screen.get())}
            {examples::examples(shop, scene)}
            <Calls shop/>
            <details class="workshop-language">
                <summary>{words::LANGUAGE}</summary>
                <p class="note">{words::LANGUAGE_LEAD}</p>
                <CodeBlock code=words::LANGUAGE_EXAMPLES language=Language::Rhai/>
            </details>
            <Shortcuts to=&[(words::TO_CHOICES, CHOICES), (words::TO_ATTACK, ".workshop-actions")]/>
        </div>
    }
}

#[component]
fn Promises(shop: Workshop) -> impl IntoView {
    let has_passed = Memo::new(move |_| shop.attacking.read().is_none() && shop.has_code_passed());
    let item = move |(index, promise)| {
        let (class, sign, label) = match shop.verdict.get().as_deref() {
            Some(Verdict::Passed(_)) => ("holds", "\u{2713}", words::KEPT),
            None if has_passed.get() => ("holds", "\u{2713}", words::KEPT),
            Some(Verdict::Refuted(refutation)) if refutation.promise == index => ("missed", "\u{2717}", words::BROKEN),
            _ => ("", "\u{b7}", ""),
        };
        view! {
            <li class=class>
                <span class="condition-sign" aria-hidden="true">{sign}</span>
                <span><span class="unseen">{label}</span> {with_code(promise)}</span>
            </li>
        }
    };
    let is_built = move || shop.verdict.read().is_none() && has_passed.get() && shop.is_built();
    let promises = move || shop.attack_level().promises(shop.part);
    view! {
        <p class="kicker">{move || if is_built() { words::BUILT } else { words::PROMISES }}</p>
        <ul class="conditions">{move || promises().into_iter().enumerate().map(item).collect_view()}</ul>
    }
}

/// The starting points, then the learner's own versions.
#[component]
fn Versions(shop: Workshop) -> impl IntoView {
    let button = move |name: &str, code: String, is_own: bool| {
        let opens = code.clone();
        view! {
            <button class="button" class:is-own=is_own type="button" on:click=move |_| shop.open(opens.clone())
                aria-pressed=move || (*shop.source.read() == code).to_string()>
                <span>{unbroken(name)}</span>
            </button>
        }
        .into_any()
    };
    let starts = move || shop.with_level(|level| level.starts.clone());
    let own = Memo::new(move |_| {
        let saved = shop.store.read(shop.part);
        let passed = saved.passed.filter(|code| !saved.versions.contains(code) && !shop.is_start(code));
        let versions = (1..).map(words::version).zip(saved.versions);
        versions.chain(passed.map(|code| (words::LAST_PASSED.to_owned(), code))).collect::<Vec<_>>()
    });
    view! {
        <div class="choices" role="group" aria-label=words::START_FROM>
            <span class="kicker" aria-hidden="true">{words::START_FROM}</span>
            {move || starts().into_iter().map(|it| button(&it.name, it.code, false)).collect_view()}
            {move || own.get().into_iter().map(|(name, code)| button(&name, code, true)).collect_view()}
        </div>
    }
}

#[component]
fn Actions(shop: Workshop) -> impl IntoView {
    let is_attacking = Memo::new(move |_| shop.attacking.read().is_some());
    let toggle = move |_| if is_attacking.get_untracked() { shop.cancel() } else { shop.attack() };
    let progress = move || {
        let attacking = shop.attacking.read();
        let progress = attacking.as_ref()?;
        Some(view! {
            <div class="workshop-progress">
                <progress aria-label=words::ATTACKING max=progress.total value=progress.done></progress>
                <span>{progress.activity.clone()}</span>
            </div>
        })
    };
    let has_passed = move || shop.is_current() && matches!(shop.verdict.get().as_deref(), Some(Verdict::Passed(_)));
    let hints = Hints::new(shop);
    let is_asking = RwSignal::new(false);
    let reveal =
        move |_| if untrack(|| shop.is_at_stake()) { is_asking.update(|it| *it = !*it) } else { shop.reveal() };
    view! {
        <div class="workshop-actions">
            <button class="button primary" class:is-next=move || !has_passed() type="button" on:click=toggle>
                {move || if is_attacking.get() { words::CANCEL } else { words::ATTACK }}
            </button>
            {move || progress()}
            {hints.button(is_attacking)}
            <button class="button-plain" type="button" hidden=move || is_attacking.get() on:click=reveal
                aria-expanded=move || is_asking.get().to_string()>{words::REVEAL}</button>
            <button class="button-plain workshop-unfold" type="button" hidden=move || !shop.is_editing.get()
                on:click=move |_| shop.is_editing.set(false)>{SHOW_PICTURE}</button>
            <span class="note" role="status">{move || shop.is_cancelled.get().then_some(words::CANCELLED)}</span>
        </div>
        <div class="workshop-reveal" role="status">{move || solution_note(shop, is_asking)}</div>
        {hints.list()}
    }
}

/// What the solution costs, before and after it is shown.
fn solution_note(shop: Workshop, is_asking: RwSignal<bool>) -> Option<AnyView> {
    if is_asking.get() && shop.is_at_stake() {
        let confirm = move |_| {
            focus(".workshop-actions .primary");
            is_asking.set(false);
            shop.reveal();
        };
        let button = view! { <button class="button" type="button" on:click=confirm>{words::REVEAL_ANYWAY}</button> };
        return Some(view! { <p class="workshop-why">{words::REVEAL_COST}</p> {button} }.into_any());
    }
    let note = if shop.was_revealed() && shop.is_last_level() {
        words::REVEALED
    } else {
        is_solution(&shop.source.read()).then_some(words::IS_SOLUTION)?
    };
    Some(view! { <p class="workshop-why">{note}</p> }.into_any())
}
