//! What My Kafka needs the interpreter for: the living cluster, and attacking several parts in turn.

use kafka_lab_model::seam::Part;
use kafka_lab_parts::{Code, join};
use leptos::prelude::*;

use super::{CustomPart, PartSet, Status};
use web_platform::dom::find;
use web_platform::late::chunk;
use web_platform::parts::{prove, words};
use web_platform::signals::set_if_changed;
use web_sandbox::custom_cluster;

/// It has the topics, programs and settings that all ten parts need.
const SCRIPT: &str = include_str!("../../../../content/my-kafka.lab");

chunk! { my_cluster:
pub(super) fn cluster(set: PartSet) -> AnyView {
    view! { <Cluster set/> }.into_any()
}
}

#[component]
fn Cluster(set: PartSet) -> impl IntoView {
    let (parts, mut problems) = (set.parts.get_value(), Vec::new());
    let usable = parts.iter().filter_map(|CustomPart { part, source, .. }| {
        let error = Code::compile_part(*part, source).err();
        problems.extend(error.iter().map(|error| words::left_out(part.name(), &error.to_string())));
        error.is_none().then_some((*part, source.as_str()))
    });
    let file = join(usable);
    let code = (!file.is_empty()).then(|| Code::compile(&file)).transpose();
    problems.extend(code.as_ref().err().map(|error| words::unreadable(&error.message)));
    let cluster = custom_cluster(SCRIPT, code.ok().flatten().map(|code| code.rules()), move |world| {
        set_if_changed(set.calls, Some(Part::ALL.map(|part| world.decision_count(part))));
    });
    on_cleanup(move || {
        set.calls.try_set(None);
    });
    request_animation_frame(scroll_to_cluster);
    view! {
        {problems.into_iter().map(|problem| view! { <p class="my-problem" role="alert">{problem}</p> }).collect_view()}
        <p class="note">{words::TRY}</p>
        {cluster}
    }
}

/// Keeps the picture of the parts in view too, unless it would fill the screen.
fn scroll_to_cluster() {
    let picture = find(".my-machines").filter(|picture| picture.client_width() > 2 * picture.client_height());
    picture.or_else(|| find(".my-cluster-late")).inspect(|element| element.scroll_into_view());
}

chunk! { workshop:
/// Attacks every unproven part, and then closes. Closing it earlier cancels the rest.
pub(super) fn attacks(set: PartSet, is_open: RwSignal<bool>) -> AnyView {
    let mut unproven = set.parts.get_value();
    unproven.retain(|custom| custom.status.get_untracked() == Status::Unproven);
    set_if_changed(is_open, !unproven.is_empty());
    prove(unproven.iter().map(|custom| (custom.part, custom.source.clone())).collect(), move |index, result| {
        let custom = &unproven[index];
        if result.is_ok() && !set.is_shared {
            set.store.update(custom.part, |saved| saved.passed = Some(custom.source.clone()));
        }
        custom.status.set(result.map_or_else(Status::Failed, |()| Status::Passed));
        set_if_changed(is_open, index + 1 < unproven.len());
    })
}
}
