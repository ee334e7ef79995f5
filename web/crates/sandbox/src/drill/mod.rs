//! A drill: the sandbox with a task, logs and a judge, and without whatever would give away the cause.

mod call;
mod debrief;
mod logs;
mod page;
mod settings;
#[path = "../../../../content/drills.rs"]
pub mod words;

use kafka_lab_model::ids::Tick;
use kafka_lab_picture::cluster::{ClusterFrame, Entity, Note, RecordKind};
use kafka_lab_shell::Policy;
use leptos::prelude::*;

pub use self::page::drill_page;
use super::state::Sandbox;
use web_platform::route::{Query, Route};

const SEED: &str = "seed";

/// How a drill changes the sandbox. Its functions are pointers, which keeps them out of the sandbox's own download.
#[derive(Clone)]
pub(super) struct OnCall {
    pub policy: Policy,
    pub since: Tick,
    /// `None` once the cause is known.
    pub conceal: Option<fn(&mut ClusterFrame)>,
    pub client_form: fn(Sandbox, Entity) -> Option<AnyView>,
}

impl OnCall {
    /// The past can be looked at, but not changed.
    pub(super) fn check_time(&self, at: Tick) -> Result<(), String> {
        if at < self.since { Err(words::BEFORE_THE_CALL.to_owned()) } else { Ok(()) }
    }
}

/// Any text works as a seed, so a teacher can use a student's id.
pub fn seed_in(query: &Query) -> u32 {
    query
        .get(SEED)
        .map_or(1, |text| text.parse().unwrap_or_else(|_| kafka_lab_picture::cluster::KeyHash::new(text.as_bytes()).0))
}

pub fn route(slug: Option<&str>, seed: Option<u32>) -> Route {
    let query = Query(Vec::from_iter(seed.map(|seed| (SEED.to_owned(), seed.to_string()))));
    Route::Drills { slug: slug.map(str::to_owned), query }
}

/// Leaves what a dashboard would show, and removes the lab's explanations.
fn conceal(frame: &mut ClusterFrame) {
    let is_symptom = |note: &Note| {
        use Note::{Finding, OpenTransaction, Retrying, SlowDisk, SlowLink, Unreachable};
        !matches!(note, Finding(_) | OpenTransaction(_) | Retrying(_) | SlowDisk(_) | SlowLink(_) | Unreachable(_))
            && !matches!(note, Note::Paused(_) | Note::ServiceDown(_) | Note::ServiceSilent(_))
    };
    words::CAPTION.clone_into(&mut frame.caption);
    let state = &mut frame.state;
    state.broken_links.clear();
    for replica in state.brokers.iter_mut().flat_map(|broker| &mut broker.replicas) {
        replica.notes.retain(is_symptom);
        replica.last_stable_offset = replica.high_watermark;
        replica.tail.iter_mut().for_each(|cell| cell.kind = RecordKind::Plain);
    }
    let clients = state.producers.iter_mut().chain(state.groups.iter_mut().flat_map(|group| &mut group.members));
    let servers = state.brokers.iter_mut().map(|broker| &mut broker.node).chain(&mut state.controllers);
    servers.chain(clients.map(|client| &mut client.node)).for_each(|node| node.notes.retain(is_symptom));
}
