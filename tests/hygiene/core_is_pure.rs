//! `core` does not know that a browser, a wall clock, a thread, a file or a colour exists, and nothing in it that
//! decides has an order that hashing made.

use super::text::without_comments;

/// Crates that would bring the world in.
const CRATES: [&str; 10] =
    ["wasm-bindgen", "web-sys", "js-sys", "leptos", "gloo-timers", "rand", "getrandom", "chrono", "time", "tokio"];

const NAMES: [&str; 8] =
    ["std::time", "std::thread", "std::fs", "std::net", "std::env", "HashMap", "HashSet", "SystemTime"];

/// The one crate with sockets and a clock.
pub(super) const SERVER: &str = "core/crates/server/";

/// The command-line program and its helpers may read files and print; the library may not.
pub(crate) fn is_library(path: &str) -> bool {
    let program = ["core/src/bin/", "core/src/cli/", SERVER].iter().any(|folder| path.starts_with(folder));
    path.starts_with("core/") && path.contains("/src/") && path.ends_with(".rs") && !program
}

pub(crate) fn check(path: &str, text: &str) -> Vec<String> {
    let mut complaints = Vec::new();
    if path.starts_with("core/") && path.ends_with("/Cargo.toml") && !path.starts_with(SERVER) {
        let tables = format!("\n{text}");
        let dependencies = tables.split("\n[").filter(|table| table.starts_with("dependencies]"));
        for line in dependencies.flat_map(str::lines) {
            let name = line.split(['=', '.', ' ']).next().unwrap_or_default();
            if CRATES.contains(&name) {
                complaints.push(format!("{path}: depends on {name}"));
            }
        }
    }
    if is_library(path) {
        for (index, line) in without_comments(path, text).lines().enumerate() {
            let known = NAMES.iter().filter(|name| line.contains(*name));
            complaints.extend(known.map(|name| format!("{path}:{}: {name}", index + 1)));
        }
    }
    complaints
}
