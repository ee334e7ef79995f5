//! Of several partitions a stage shows the leader's log. The copies of one of them are shown when they are asked for.

use kafka_lab_model::ids::PartitionId;
use kafka_lab_picture::frame::TapeId;
use leptos::prelude::*;

use web_drawing::pictures::stage::Subject;
use web_platform::words::unfolding as words;
use web_playback::run::lab::Lab;

#[component]
pub(crate) fn Unfolding(lab: Lab) -> impl IntoView {
    let unfolded = lab.playback.unfolded;
    let choose = move |partition: Option<PartitionId>| {
        lab.playback.selected.set(None);
        unfolded.set(partition);
    };
    let shown = move || {
        let (label, partition) = match unfolded.get() {
            Some(_) => (words::FOLD.to_owned(), None),
            None => chosen(lab).map(|partition| (format!("{} {}", words::UNFOLD, partition.index), Some(partition)))?,
        };
        Some(view! { <button class="button" type="button" on:click=move |_| choose(partition)>{label}</button> })
    };
    view! { {move || shown()} }
}

/// The partition that was clicked, if it has more than one copy.
fn chosen(lab: Lab) -> Option<PartitionId> {
    let partition = match lab.playback.selected.get()? {
        Subject::Tape(TapeId::Partition(partition))
        | Subject::Cell { tape: TapeId::Partition(partition), .. }
        | Subject::Batch { tape: TapeId::Partition(partition), .. } => partition,
        _ => return None,
    };
    let world = lab.world();
    let (leader, _) = world.partition(partition).leader()?;
    (leader.known.partition.replicas.len() > 1).then_some(partition)
}
