//! Which of many partitions is read, and which beside it; of a data folder, the table of all.

use kafka_lab_inspect::inspect::FolderGiven;
use leptos::prelude::*;

use super::reading::Reading;
use super::survey::Survey;
use super::words;

#[component]
pub(super) fn Partitions(reading: Reading) -> impl IntoView {
    let choice = move || {
        let found = reading.partitions.get();
        (found.len() > 1).then(|| view! { <Choice reading found/> })
    };
    view! {
        <div>
            {move || choice()}
            // Built anew for each data folder: no row of another one stays.
            <For each=move || reading.data_folder.get() key=|(number, _)| *number let:_>
                <Survey reading/>
            </For>
        </div>
    }
}

#[component]
fn Choice(reading: Reading, found: Vec<FolderGiven>) -> impl IntoView {
    // As they were opened.
    let first = RwSignal::new(Some(0_usize));
    let second = RwSignal::new((found.len() == 2).then_some(1_usize));
    let count = format!("{} {}", found.len(), words::PARTITIONS);
    let options = |chosen: RwSignal<Option<usize>>| {
        let options = found.iter().map(|folder| folder.name.clone()).enumerate().map(|(place, name)| {
            view! { <option value=place.to_string() prop:selected=move || chosen.get() == Some(place)>{name}</option> }
        });
        options.collect_view()
    };
    let choose = move |chosen: RwSignal<Option<usize>>, event| {
        chosen.set(event_target_value(&event).parse().ok());
        let folder =
            |at: RwSignal<Option<usize>>| reading.partitions.read_untracked().get(at.get_untracked()?).cloned();
        reading.open([first, second].into_iter().filter_map(folder).collect(), None);
    };
    view! {
        <p class="segments-open">
            <span>{count}</span>
            <select aria-label=words::PARTITIONS on:change=move |event| choose(first, event)>{options(first)}</select>
            <span>{words::COMPARED_WITH}</span>
            <select aria-label=words::COMPARED_WITH on:change=move |event| choose(second, event)>
                <option value="" prop:selected=move || second.get().is_none()>{words::NOTHING_ELSE}</option>
                {options(second)}
            </select>
        </p>
    }
}
