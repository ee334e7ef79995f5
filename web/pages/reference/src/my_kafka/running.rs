//! What My Kafka needs the interpreter for: the living cluster, and attacking several parts in turn.

use kafka_lab_model::seam::Part;
use kafka_lab_parts::attack::{Attack, Verdict};
use kafka_lab_parts::{Code, join};
use leptos::prelude::*;

use super::{CustomPart, PartSet, Status};
use web_platform::dom::find;
use web_platform::late::chunk;
use web_platform::parts::words;
use web_platform::signals::set_if_changed;
use web_platform::slices::Slices;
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
pub(super) fn attacks(set: PartSet, is_open: RwSignal<bool>) -> AnyView {
    view! { <Attacks set is_open/> }.into_any()
}
}

/// Attacks every unproven part, and then closes. Closing it earlier cancels the rest.
#[component]
fn Attacks(set: PartSet, is_open: RwSignal<bool>) -> impl IntoView {
    let progress = RwSignal::new(None);
    let mut running: Option<Attack> = None;
    Slices::default().run(move || {
        let parts = set.parts.read_value();
        let Some(custom) = parts.iter().find(|custom| custom.status.get_untracked() == Status::Unproven) else {
            is_open.set(false);
            return false;
        };
        let start = || Code::compile_part(custom.part, &custom.source).map(|code| Attack::new(custom.part, &code));
        match running.take().map_or_else(start, Ok).map(|mut attack| (attack.step(), attack)) {
            Err(error) => custom.status.set(Status::Failed(error.to_string())),
            Ok((Some(verdict), _)) => conclude(set, custom, verdict),
            Ok((None, attack)) => {
                progress.set(Some((custom.part, attack.progress())));
                running = Some(attack);
            }
        }
        true
    });
    let shown = move || {
        let (part, progress) = progress.get()?;
        Some(view! {
            <label class="workshop-progress">
                <progress max=progress.total value=progress.done></progress>
                <span>{words::ATTACKING} {part.name()}</span>
            </label>
        })
    };
    view! { <div>{move || shown()}</div> }
}

fn conclude(set: PartSet, custom: &CustomPart, verdict: Verdict) {
    let status = match verdict {
        Verdict::Passed(_) => Status::Passed,
        Verdict::Refuted(refutation) => Status::Failed(refutation.harm),
        Verdict::CannotRun(failure) => Status::Failed(failure.error.to_string()),
    };
    if status == Status::Passed && !set.is_shared {
        set.store.update(custom.part, |saved| saved.passed = Some(custom.source.clone()));
    }
    custom.status.set(status);
}
