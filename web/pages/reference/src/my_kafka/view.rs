//! My Kafka's section of the last page.

use kafka_lab_model::seam::Part;
use leptos::prelude::*;
use leptos::task::spawn_local;
use wasm_bindgen::JsValue;

use super::picture::picture;
use super::running::{attacks, cluster};
use super::{CustomPart, PartSet, Status};
use web_platform::dropped::{file_size, read_text, take_chosen};
use web_platform::late::Late;
use web_platform::links::{href, navigate};
use web_platform::parts::link::{FILE_BYTES_MAX, parts_in_file, parts_in_link, shared_route};
use web_platform::parts::words;
use web_platform::route::{Query, Route};
use web_widgets::code_editor::{CodeBlock, Language};
use web_widgets::real_clients::{download_parts, real_clients};
use web_widgets::share::{ShareButton, ShareTarget};

/// The children come between the parts and the instructions for real clients.
#[component]
pub(crate) fn MyKafka(query: Query, children: Children) -> impl IntoView {
    let shared = parts_in_link(&query).transpose();
    let problem = RwSignal::new(shared.as_ref().err().cloned());
    let set = PartSet::new(shared.ok().flatten());
    let size = set.parts.read_value().len();
    let summary = move || match set.count(&Status::Passed) {
        passed if set.is_shared => words::shared_passed(passed, size),
        _ if size == 0 => words::EMPTY.to_owned(),
        _ => words::passed(set.built(), Part::ALL.len()),
    };
    let failure = |custom: &CustomPart| {
        let Status::Failed(reason) = custom.status.get() else { return None };
        let reason = reason.replace('`', "");
        Some(view! { <p class="my-problem"><code translate="no">{custom.part.name()}</code> ": " {reason}</p> })
    };
    let [is_running, is_attacking, shows_code] = [false; 3].map(RwSignal::new);
    let toggle = |flag: RwSignal<bool>| move |_| flag.update(|flag| *flag = !*flag);
    let targets = move || vec![ShareTarget::new(words::HEADING, words::HEADING, shared_route(&set.file()))];
    let export = move |_| download_parts(&set.file());
    let has_unproven = move || set.count(&Status::Unproven) > 0;
    view! {
        <section class="my-kafka">
            <h2>{if set.is_shared { words::SHARED_HEADING } else { words::HEADING }}</h2>
            <p role="status">{move || summary()}</p>
            {picture(set)}
            <div class="my-actions">
                <button class="button" class:primary={size > 0} type="button" on:click=toggle(is_running)>
                    {move || if is_running.get() { words::STOP } else { words::RUN }}
                </button>
                {untrack(has_unproven).then(|| view! {
                    <button class="button" type="button" aria-disabled=move || (!has_unproven()).to_string()
                        on:click=toggle(is_attacking)>
                        {move || if is_attacking.get() { words::CANCEL } else { words::ATTACK_ALL }}
                    </button>
                })}
                {(size > 0).then(|| view! {
                    <button class="button-plain" type="button" aria-expanded=move || shows_code.get().to_string()
                        on:click=toggle(shows_code)>{words::CODE}</button>
                    <ShareButton targets/>
                    <button class="button-plain" type="button" on:click=export>{words::EXPORT}</button>
                })}
                <Import problem/>
                {move || is_attacking.get().then(|| {
                    view! { <Late class="my-attacks" part=move || attacks(set, is_attacking)/> }
                })}
            </div>
            <div role="alert">
                {move || problem.get().map(|reason| view! { <p class="my-problem">{words::unreadable(&reason)}</p> })}
                {move || set.parts.read_value().iter().filter_map(failure).collect_view()}
            </div>
            {move || shows_code.get().then(|| view! { <CodeBlock code=set.file() language=Language::Rhai/> })}
            {move || is_running.get().then(|| view! { <Late class="my-cluster-late" part=move || cluster(set)/> })}
            {set.is_shared.then(|| adoption(set))}
        </section>
        {children()}
        {real_clients(set.file())}
    }
}

/// The only way in which a link or a file changes the learner's own parts.
fn adoption(set: PartSet) -> AnyView {
    let adopt = move |_| {
        for CustomPart { part, source, status, .. } in set.parts.get_value() {
            set.store.update(part, |saved| {
                saved.adopt(&source);
                if status.get_untracked() == Status::Passed {
                    saved.passed = saved.code().cloned();
                }
            });
        }
        navigate(&Route::review());
    };
    view! {
        <div class="my-actions">
            <button class="button" type="button" on:click=adopt>{words::ADOPT}</button>
            <a class="button" href=href(&Route::review())>{words::BACK}</a>
            <span class="note">{words::ADOPT_NOTE}</span>
        </div>
    }
    .into_any()
}

/// A file opens as a link does, so the learner sees its parts before using them.
#[component]
fn Import(problem: RwSignal<Option<String>>) -> impl IntoView {
    let choose = move |event| {
        let Some((name, file)) = take_chosen(&event).pop() else { return };
        spawn_local(async move {
            let text = read(&name, &file).await.and_then(|text| parts_in_file(&text).map(|_| text));
            problem.try_set(text.map(|text| navigate(&shared_route(&text))).err());
        });
    };
    view! { <label class="button-plain"><input class="unseen" type="file" on:change=choose/>{words::IMPORT}</label> }
}

async fn read(name: &str, file: &JsValue) -> Result<String, String> {
    // UTF-16 needs twice the bytes.
    if file_size(file) > 2 * FILE_BYTES_MAX as u64 {
        return Err(words::TOO_LARGE.to_owned());
    }
    read_text(name, file).await
}
