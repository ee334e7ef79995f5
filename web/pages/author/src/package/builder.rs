//! The form in which a teacher selects a package's items.

use kafka_lab_content::catalogue::{self, Item, Kind};
use leptos::prelude::*;

use super::download::{Course, download_button};
use super::{lesson_items, words};
use web_platform::build::IS_HOSTED;
use web_platform::drafts::Drafts;
use web_platform::fetch::fetch;
use web_platform::late::retry_note;
use web_platform::links::href;
use web_platform::route::{Query, Route};
use web_platform::storage::Keep;

const GROUPS: [(Kind, &str); 5] = [
    (Kind::Lesson, words::SCENES),
    (Kind::Part, words::PARTS),
    (Kind::Challenge, words::CHALLENGES),
    (Kind::Brief, words::BRIEFS),
    (Kind::Drill, words::DRILLS),
];

#[derive(Clone)]
struct Choice {
    item: Item,
    is_selected: RwSignal<bool>,
}

pub(crate) fn builder() -> AnyView {
    let items =
        LocalResource::new(|| async { serde_json::from_slice::<Vec<Item>>(&fetch(catalogue::FILE).await.ok()?).ok() });
    let body = move || match items.get() {
        None => view! { <p class="note" role="status">{words::LOADING}</p> }.into_any(),
        Some(None) => retry_note("note", words::NOT_LOADED.to_owned(), Box::new(move || items.refetch())),
        Some(Some(items)) => untrack(|| form(items)),
    };
    view! { <div class="package">{move || body()}</div> }.into_any()
}

/// The items of the editor's drafts, and why the others can't be used. Of drafts with one id, the newest is listed.
fn own_items() -> (Vec<Item>, Vec<String>) {
    let (mut items, mut problems) = (Vec::<Item>::new(), Vec::new());
    let drafts = Drafts(Keep::use_context()).all();
    for (_, lesson) in drafts.iter().rev().filter(|(_, lesson)| !lesson.steps().is_empty()) {
        match lesson_items(lesson) {
            Ok(new) if items.iter().any(|item| item.id == new[0].id) => {}
            Ok(new) => items = [new, items].concat(),
            Err(problem) => problems.push(words::unusable(&lesson.setting("title"), &problem.to_string())),
        }
    }
    (items, problems)
}

fn form(catalogue: Vec<Item>) -> AnyView {
    let (own, problems) = own_items();
    let choice = |item| Choice { item, is_selected: RwSignal::new(false) };
    let (optional, listed): (Vec<Item>, Vec<Item>) = catalogue.into_iter().partition(|item| item.optional);
    let [listed, optional, own] =
        [listed, optional, own].map(|items| items.into_iter().map(choice).collect::<Vec<_>>());
    let of_kind = |kind| listed.iter().filter(|choice| choice.item.kind == kind).cloned().collect::<Vec<_>>();
    let mut groups = Vec::from(GROUPS.map(|(kind, name)| group(name, &of_kind(kind), kind == Kind::Lesson)));
    groups.push(group(words::OPTIONAL, &optional, false));
    groups.extend((!own.is_empty()).then(|| group(words::OWN, &own, true)));
    let choices = [listed, optional, own].concat();
    let selected = Signal::derive(move || {
        choices.iter().filter(|choice| choice.is_selected.get()).map(|choice| choice.item.clone()).collect::<Vec<_>>()
    });
    let (title, completion, seed) = (RwSignal::new(String::new()), RwSignal::new(0), RwSignal::new(1_u32));
    let course = move || {
        let items = Some(selected.get()).filter(|items| !items.is_empty()).ok_or(words::NOTHING)?;
        let title = Some(title.get()).filter(|it| !it.trim().is_empty()).unwrap_or_else(|| words::DEFAULT_TITLE.into());
        Ok(Course { title, completion: completion.get(), seed: seed.get(), items })
    };
    let credits = words::CREDITS.map(|(label, percent)| {
        view! {
            <label>
                <input type="radio" name="credit" checked={percent == 0} on:change=move |_| completion.set(percent)/>
                {label}
            </label>
        }
    });
    let set_seed = move |event| {
        seed.set(event_target_value(&event).parse().unwrap_or(1_u32).max(1));
        event_target::<web_sys::HtmlInputElement>(&event).set_value(&seed.get_untracked().to_string());
    };
    let editor = href(&Route::Author { query: Query::default() });
    view! {
        {(!IS_HOSTED).then(|| view! { <p class="note">{words::DEVELOPMENT}</p> })}
        <div>{groups}</div>
        {problems.into_iter().map(|problem| view! { <p class="note">{problem}</p> }).collect_view()}
        <p class="note">{words::OWN_NOTE}<a href=editor>{words::EDITOR}</a>"."</p>
        <label class="package-field">
            {words::TITLE}
            <input type="text" maxlength="100" placeholder=words::DEFAULT_TITLE
                on:input=move |event| title.set(event_target_value(&event))/>
        </label>
        <fieldset><legend>{words::CREDIT}</legend><div class="share-row">{credits.collect_view()}</div></fieldset>
        <label class="package-field" hidden=move || selected.read().iter().all(|item| item.kind != Kind::Drill)>
            {words::SEED}
            <input type="number" min="1" value="1" on:change=set_seed/>
        </label>
        <p>{move || words::summary(selected.read().len())}</p>
        {download_button(course)}
    }
    .into_any()
}

fn group(name: &'static str, choices: &[Choice], is_open: bool) -> AnyView {
    let flags = StoredValue::new(choices.iter().map(|choice| choice.is_selected).collect::<Vec<_>>());
    let (all, count) = (choices.len(), move || flags.read_value().iter().filter(|flag| flag.get()).count());
    let set_all = move |is_selected| flags.read_value().iter().for_each(|flag| flag.set(is_selected));
    let boxes = choices.iter().cloned().map(|Choice { item, is_selected }| {
        view! {
            <label>
                <input type="checkbox" value=item.id prop:checked=move || is_selected.get()
                    on:change=move |event| is_selected.set(event_target_checked(&event))/>
                {item.title}
            </label>
        }
    });
    view! {
        <details open=is_open>
            <summary>{name} " " <span>{move || words::selected(count(), all)}</span></summary>
            <div class="package-items" role="group" aria-label=name>
                <label>
                    <input type="checkbox" prop:checked=move || count() == all
                        prop:indeterminate=move || (1..all).contains(&count())
                        on:change=move |event| set_all(event_target_checked(&event))/>
                    {words::ALL}
                </label>
                {boxes.collect_view()}
            </div>
        </details>
    }
    .into_any()
}
