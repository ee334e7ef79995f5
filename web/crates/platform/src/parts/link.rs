//! Code in links. A link carries only the code, never a verdict.

use kafka_lab_model::seam::{Part, SharedRules};
use kafka_lab_parts::{Code, LINK_PARAMETER, SOURCE_BYTES_MAX, split};
use kafka_lab_play::link::{read_document, write_document};
use kafka_lab_sim::world::World;
use leptos::prelude::*;
use leptos::task::spawn_local;

use super::words;
use crate::late::chunk;
use crate::route::{Query, Route};

/// Every part at its limit, and room for the markers between them.
pub const FILE_BYTES_MAX: usize = (Part::ALL.len() + 1) * SOURCE_BYTES_MAX;

pub fn parameter(source: &str) -> (String, String) {
    (LINK_PARAMETER.to_owned(), write_document(source))
}

/// The query of a link to this world, including its custom rules if it has any.
pub fn with_rules(mut parameters: Vec<(String, String)>, world: &World) -> Query {
    parameters.extend(world.rules().map(|rules| parameter(rules.source())));
    Query(parameters)
}

pub fn shared_route(file: &str) -> Route {
    Route::Review { query: Query(vec![parameter(file)]) }
}

fn unpack(packed: &str) -> Result<String, String> {
    let file = read_document(packed).map_err(|problem| format!("{}: {problem}.", words::BAD_LINK))?;
    if file.len() > FILE_BYTES_MAX { Err(words::TOO_LARGE.to_owned()) } else { Ok(file) }
}

pub fn parts_in_link(query: &Query) -> Option<Result<Vec<(Part, String)>, String>> {
    query.get(LINK_PARAMETER).map(|packed| parts_in_file(&unpack(packed)?))
}

pub fn parts_in_file(file: &str) -> Result<Vec<(Part, String)>, String> {
    let parts = split(file).map_err(|error| error.message)?;
    if parts.iter().any(|(_, source)| source.trim().len() > SOURCE_BYTES_MAX) {
        return Err(words::TOO_LARGE.to_owned());
    }
    if parts.is_empty() { Err(words::NO_PARTS.to_owned()) } else { Ok(parts) }
}

/// Calls `open` with a link's rules, or with why they can't be used. It only waits for the interpreter if the link has
/// code, and gives up if the calling effect runs again or is gone by then.
pub fn with_linked_rules(query: &Query, open: impl FnOnce(Result<Option<SharedRules>, String>) + 'static) {
    let Some(packed) = query.get(LINK_PARAMETER).map(str::to_owned) else { return untrack(|| open(Ok(None))) };
    let caller = StoredValue::new(());
    spawn_local(async move {
        let rules = compile(packed).await.unwrap_or_else(|_| Err(words::NOT_LOADED.to_owned()));
        if !caller.is_disposed() {
            untrack(|| open(rules.map(Some).map_err(|reason| words::unreadable(&reason))));
        }
    });
}

chunk! { workshop:
fn compile(packed: String) -> Result<SharedRules, String> {
    unpack(&packed).and_then(|source| Code::compile(&source).map(|code| code.rules()).map_err(|error| error.message))
}
}
