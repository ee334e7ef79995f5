//! Which of many partitions is read, and which beside it; of a data folder, the table of all.

use kafka_lab::inspect::FolderGiven;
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
    let first = RwSignal::new(0_usize);
    let second = RwSignal::new((found.len() == 2).then_some(1_usize));
    let count = format!("{} {}", found.len(), words::PARTITIONS);
    let firsts = found.iter().enumerate().map(|(place, folder)| {
        let name = folder.name.clone();
        view! { <option value=place.to_string() prop:selected=move || first.get() == place>{name}</option> }
    });
    let firsts = firsts.collect_view();
    let seconds = found.iter().enumerate().map(|(place, folder)| {
        let name = folder.name.clone();
        view! { <option value=place.to_string() prop:selected=move || second.get() == Some(place)>{name}</option> }
    });
    let seconds = seconds.collect_view();
    let open = move || {
        let chosen = [Some(first.get_untracked()), second.get_untracked()];
        let folder = |at: usize| reading.partitions.with_untracked(|all| all.get(at).cloned());
        reading.open(chosen.into_iter().flatten().filter_map(folder).collect(), None);
    };
    let choose_first = move |event| {
        first.set(event_target_value(&event).parse().unwrap_or(0));
        open();
    };
    let choose_second = move |event| {
        second.set(event_target_value(&event).parse().ok());
        open();
    };
    view! {
        <p class="segments-open">
            <span>{count}</span>
            <select aria-label=words::PARTITIONS on:change=choose_first>{firsts}</select>
            <span>{words::COMPARED_WITH}</span>
            <select aria-label=words::COMPARED_WITH on:change=choose_second>
                <option value="" prop:selected=move || second.get().is_none()>{words::NOTHING_ELSE}</option>
                {seconds}
            </select>
        </p>
    }
}
