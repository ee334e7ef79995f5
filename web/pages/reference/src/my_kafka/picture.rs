//! The ten parts, each in the machine that runs it.

use kafka_lab_analysis::words::count;
use kafka_lab_model::seam::Part;
use kafka_lab_parts::describe;
use leptos::prelude::*;

use super::{PartSet, Status};
use web_platform::course::SceneId;
use web_platform::links::href;
use web_platform::parts::{BUILD_STEP, words};
use web_platform::route::Route;

/// Each machine's class, name and parts, in the order in which a record meets them.
const MACHINES: [(&str, &str, &[Part]); 5] = [
    ("is-producer", words::PRODUCER, &[Part::PartitionForKey]),
    ("is-controller", words::CONTROLLER, &[Part::ChooseLeader]),
    (
        "is-leader",
        words::LEADER,
        &[Part::CheckBatch, Part::HandleWrite, Part::HighWatermark, Part::SegmentsToDelete, Part::KeepRecord],
    ),
    ("is-consumers", words::CONSUMERS, &[Part::AssignPartitions, Part::ApplyRecord]),
    ("is-follower", words::FOLLOWER, &[Part::TruncateTo]),
];

pub(super) fn picture(set: PartSet) -> AnyView {
    let machines = MACHINES.map(|(class, name, parts)| {
        let slots = parts.iter().map(|part| slot(set, *part)).collect_view();
        view! { <div class=class><h3>{name}</h3><ul>{slots}</ul></div> }
    });
    view! { <div class="my-machines">{machines.collect_view()}</div> }.into_any()
}

fn slot(set: PartSet, part: Part) -> AnyView {
    let status = set.parts.read_value().iter().find(|custom| custom.part == part).map(|custom| custom.status);
    let is_revealed = set.parts.read_value().iter().any(|custom| custom.part == part && custom.is_revealed);
    let owner = if set.is_shared { words::THEIRS } else { words::YOURS };
    let (owner, passed) = if is_revealed { (words::REVEALED, "is-revealed") } else { (owner, "is-passed") };
    let look = move || match status.map(|status| status.get()) {
        None => ("", words::KAFKAS.to_owned()),
        Some(Status::Passed) => (passed, format!("{owner}, {}", words::PASSED)),
        Some(Status::Unproven) => ("is-unproven", format!("{owner}, {}", words::UNPROVEN)),
        Some(Status::Failed(_)) => ("is-failed", format!("{owner}, {}", words::FAILED)),
    };
    let calls = move || status.and(set.calls.get()).map(|calls| count(calls[part as usize] as usize, words::CALL));
    let step = SceneId::from_slug(part.scene()).map(|scene| href(&Route::beat(scene, BUILD_STEP)));
    view! {
        <li class=move || look().0>
            <a href=step>
                <b>{describe(part).title}</b>
                <span>{move || look().1}</span>
                <span class="my-calls">{move || calls()}</span>
            </a>
        </li>
    }
    .into_any()
}
