//! A packaged crate has only its own files, and nothing in `core/` depends on `web/`.

use std::collections::BTreeMap;

use super::dead_files::{folder_of, join};
use super::text::regex;

type Files = BTreeMap<String, String>;

pub(crate) fn check(files: &Files) -> Vec<String> {
    let into_web = regex(r#"(\.\./|")web[/"]"#);
    let include =
        regex(r#"^(?:include\w*!\(|#\[path =)\s*(?:concat!\(\s*)?(env!\("CARGO_MANIFEST_DIR"\),\s*)?"/?([^"]*)"#);
    let is_core = |path: &str| path.starts_with("core/") && (path.ends_with(".rs") || path.ends_with("Cargo.toml"));
    let mut complaints = Vec::new();
    for (path, text) in files.iter().filter(|(path, _)| is_core(path)) {
        let lines = text.lines().filter(|line| line.contains("web") && into_web.is_match(line));
        complaints.extend(lines.map(|line| format!("{path} reaches into web/: {}", line.trim())));
        let Some(package) = package_of(files, path) else { continue };
        let starts = text.match_indices("include").chain(text.match_indices("#[path"));
        for found in starts.filter_map(|(start, _)| include.captures(&text[start..])) {
            let included = join(if found.get(1).is_some() { package } else { folder_of(path) }, &found[2]);
            if package_of(files, &included) != Some(package) {
                complaints.push(format!("{path} includes {included}, which isn't packaged with it"));
            }
        }
    }
    complaints
}

/// The files with unit tests in libraries that have `test = false`, which spares Cargo a second compilation.
pub(crate) fn unreachable_tests(files: &Files) -> Vec<String> {
    let is_off = regex(r"\[lib\]\n(.+\n)*test = false");
    let is_unreachable = |path: &str| {
        let manifest = path.split_once("/src/").and_then(|(package, _)| files.get(&join(package, "Cargo.toml")));
        manifest.is_some_and(|manifest| is_off.is_match(manifest))
    };
    let with_tests = files.iter().filter(|(_, text)| text.contains("#[test]")).map(|(path, _)| path);
    with_tests.filter(|path| is_unreachable(path)).cloned().collect()
}

/// The folder of the package that ships this file, if any does.
fn package_of<'a>(files: &Files, path: &'a str) -> Option<&'a str> {
    let mut splits = path.rmatch_indices('/').map(|(index, _)| path.split_at(index));
    let (folder, rest, manifest) =
        splits.find_map(|(folder, rest)| Some((folder, rest, files.get(&join(folder, "Cargo.toml"))?)))?;
    let is_excluded = rest.starts_with("/tests/") && manifest.contains(r#"exclude = ["/tests"]"#);
    (!is_excluded).then_some(folder)
}
