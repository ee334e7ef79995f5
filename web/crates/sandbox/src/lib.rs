//! The sandbox: a running cluster that the reader can change, rewind and share.
#![allow(unreachable_pub, missing_debug_implementations, reason = "#[component] generates public structs")]
#![allow(clippy::redundant_closure, reason = "views share code only for closures that are written out in them")]

mod attached;
mod chart;
mod clock;
mod close_ups;
mod counters;
mod details;
pub mod drill;
mod forms;
mod graphs;
mod inspector;
#[cfg(test)]
mod operator_tests;
mod page;
mod popover;
mod popup;
mod record;
mod recorder;
mod replay;
mod saving;
mod session;
mod shell;
mod simulation;
mod state;
#[cfg(test)]
mod tests;
mod transport;
#[path = "../../../content/sandbox.rs"]
pub mod words;

use leptos::prelude::*;

pub use self::attached::attached_page;
pub use self::page::{LivePage, custom_cluster};
pub use self::recorder::Recorder;
pub use self::shell::practice_cluster;

/// The parameter that names a starting point.
const START: &str = "start";
/// Opens the script page without a saved run.
pub const SCRIPT_VIEW: (&str, &str) = ("view", "script");
/// Shows the cluster of the `kafka-lab serve` that the page came from.
pub const ATTACHED_VIEW: (&str, &str) = ("view", "attached");
/// Asks for a recording of such a cluster.
pub const RECORDING_VIEW: (&str, &str) = ("view", "recording");

/// The first starting point, for the prerendered page.
pub fn still_picture() -> AnyView {
    const SIZE_PX: (f64, f64) = (1_100.0, 560.0);
    let [words::Start { script, .. }, ..] = words::STARTS;
    let svg = web_drawing::pictures::cluster::picture(
        &session::Session::start(script, None).live().frame(),
        SIZE_PX.0,
        SIZE_PX.1,
    );
    view! {
        <div class="cluster live-still" inner_html=svg></div>
        <div class="page"><p class="note">{words::NEEDS_SCRIPT}</p></div>
    }
    .into_any()
}
