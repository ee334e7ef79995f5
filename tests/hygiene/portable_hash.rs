//! A derived `Hash` writes a slice of integers as raw memory, so a slice of `usize` hashes differently in wasm.

use super::text::{regex, without_comments};

/// Finds hashed types with such a slice in the two crates that define a world's state.
pub(crate) fn check(path: &str, text: &str) -> Vec<String> {
    if !["core/crates/model/", "core/crates/sim/"].iter().any(|folder| path.starts_with(folder)) {
        return Vec::new();
    }
    let hashed = regex(r"(?ms)^#\[derive\([^)]*Hash[^)]*\)\].*?(?:struct|enum) (\w+)([^\n]*;$|.*?^\})");
    let slice = regex(r"(Vec<|\[)[ui]size");
    let code = without_comments(path, text);
    let found = hashed.captures_iter(&code).filter(|found| slice.is_match(&found[2]));
    found.map(|found| format!("{path}: {}", &found[1])).collect()
}
