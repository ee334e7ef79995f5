//! What was released keeps working: programs written against the crate, and everything that people have saved.
//!
//! The samples stand for other people's files, so nothing here rewrites them. See docs/compatibility.md.

// Clippy sees the crate without some of its compatibility accessors.
#[cfg(not(clippy))]
mod api;
mod documents;
mod features;
mod links;
mod outline;

fn sample(name: &str) -> String {
    let path = format!("{}/released/samples/{name}", env!("CARGO_MANIFEST_DIR"));
    std::fs::read_to_string(&path).unwrap_or_else(|error| panic!("{path}: {error}"))
}

fn address(name: &str) -> String {
    let addresses: serde_json::Value = serde_json::from_str(&sample("43066f8/addresses.json")).expect("JSON");
    addresses[name].as_str().expect("a saved address").to_owned()
}
