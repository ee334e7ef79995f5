//! The app's crates depend only on lower layers, no page depends on another, and the modules of a shared crate form no
//! cycle. Cargo enforces whatever the manifests say, so this checks the manifests.

use std::collections::{BTreeMap, BTreeSet};

use super::text::{regex, without_comments};

/// The crates in `web/crates`, and the pages, from the bottom up. Crates of one layer don't depend on each other.
const LAYERS: [&[&str]; 7] = [
    &["platform"],
    &["drawing"],
    &["playback"],
    &["widgets"],
    &["sandbox", "shop", "lesson", "audit"],
    &[PAGE],
    &["embed", "app"],
];
/// Stands for every crate in `web/pages`.
const PAGE: &str = "page";
/// The core's crates that the platform doesn't depend on, so that an edit to one doesn't compile the whole app again.
const ABOVE_PLATFORM: [&str; 3] = ["audit", "design", "inspect"];
/// The modules of the other crates belong to one component, and may refer to each other.
const ACYCLIC: [&str; 4] = ["platform", "drawing", "playback", "widgets"];

/// A module, and one that it imports.
type Edge = (String, String);

pub(crate) fn check(files: &BTreeMap<String, String>) -> Vec<String> {
    let manifests = files.iter().flat_map(|(path, text)| upward_dependencies(path, text));
    manifests.chain(ACYCLIC.iter().flat_map(|layer| cycles(files, layer))).collect()
}

fn layer_of(name: &str) -> Option<usize> {
    LAYERS.iter().position(|layer| layer.contains(&name))
}

fn upward_dependencies(path: &str, manifest: &str) -> Vec<String> {
    let Some(found) = regex(r"^web/(crates|pages)/([^/]+)/Cargo\.toml$").captures(path) else { return Vec::new() };
    let name = if &found[1] == "pages" { PAGE } else { &found[2] };
    let Some(own) = layer_of(name) else { return vec![format!("{path} is in no layer")] };
    let mut complaints = Vec::new();
    for dependency in regex(r"(?m)^kafka-lab-(web|page)-([\w-]+)").captures_iter(manifest) {
        let other = if &dependency[1] == PAGE { PAGE } else { &dependency[2] };
        if layer_of(other).is_none_or(|layer| layer >= own) {
            complaints.push(format!("{path} depends on {}", &dependency[0]));
        }
    }
    for core in ABOVE_PLATFORM {
        if name == "platform" && manifest.contains(&format!("kafka-lab-{core}")) {
            complaints.push(format!("{path} depends on kafka-lab-{core}"));
        }
    }
    complaints
}

fn cycles(files: &BTreeMap<String, String>, layer: &str) -> Vec<String> {
    let folder = format!("web/crates/{layer}/src/");
    let mut graph = BTreeSet::new();
    for (path, text) in files {
        let Some(name) = path.strip_prefix(&folder).and_then(|name| name.strip_suffix(".rs")) else { continue };
        let segments: Vec<_> = name.trim_end_matches("/mod").split('/').collect();
        let code = without_comments(path, text);
        let imported = imports(&segments, &code).into_iter().filter_map(|import| import.first().copied());
        graph.extend(imported.filter(|to| *to != segments[0]).map(|to| (segments[0].to_owned(), to.to_owned())));
    }
    cyclic_edges(graph).into_iter().map(|(from, to)| format!("a cycle in {layer}: {from} imports {to}")).collect()
}

/// The absolute form of every path that starts with `crate` or `super`.
fn imports<'a>(module: &[&'a str], code: &'a str) -> Vec<Vec<&'a str>> {
    let inline_tests = code.find("\nmod tests {").unwrap_or(code.len());
    let mut imports = Vec::new();
    for found in regex(r"\b(?:crate|super)(?:::\w+)*(?:::\{[^;]*)?").find_iter(code) {
        let (prefix, group) = found.as_str().split_once("::{").unwrap_or((found.as_str(), ""));
        for item in group.split(',') {
            let mut path = module.to_vec();
            path.extend((found.start() > inline_tests).then_some("tests"));
            for segment in prefix.split("::").chain(item.split([':', '{', '}', ' ', '\n'])) {
                match segment {
                    "" => {}
                    "crate" => path.clear(),
                    "super" => _ = path.pop(),
                    name => path.push(name),
                }
            }
            // `pub(super)` names a module, but imports nothing.
            if found.as_str().contains("::") {
                imports.push(path);
            }
        }
    }
    imports
}

/// Removes edges that lead from a source or to a sink, until there are none.
fn cyclic_edges(edges: BTreeSet<Edge>) -> BTreeSet<Edge> {
    let (importers, imported): (BTreeSet<_>, BTreeSet<_>) = edges.iter().cloned().unzip();
    let count = edges.len();
    let kept: BTreeSet<_> =
        edges.into_iter().filter(|(from, to)| imported.contains(from) && importers.contains(to)).collect();
    if kept.len() == count { kept } else { cyclic_edges(kept) }
}

#[test]
fn each_kind_of_wrong_dependency_is_found() {
    let check = |files: &[(&str, &str)]| {
        check(&files.iter().map(|(name, text)| (format!("web/{name}"), (*text).to_owned())).collect())
    };
    assert!(check(&[("pages/a/Cargo.toml", "name = \"kafka-lab-page-a\"\nkafka-lab-web-lesson.workspace")]).is_empty());
    assert_eq!(
        check(&[("pages/a/Cargo.toml", "kafka-lab-page-sandbox.workspace = true")]),
        ["web/pages/a/Cargo.toml depends on kafka-lab-page-sandbox"]
    );
    assert_eq!(check(&[("crates/drawing/Cargo.toml", "kafka-lab-web-platform\nkafka-lab-web-widgets")]).len(), 1);
    assert!(check(&[("crates/embed/Cargo.toml", "kafka-lab-page-canvas\nkafka-lab-web-lesson")]).is_empty());
    assert_eq!(check(&[("pages/a/Cargo.toml", "kafka-lab-web-embed")]).len(), 1);
    assert_eq!(check(&[("crates/platform/Cargo.toml", "kafka-lab-sim\nkafka-lab-design")]).len(), 1);
    assert_eq!(check(&[("crates/lesson/Cargo.toml", "kafka-lab-web-widgets\nkafka-lab-web-sandbox")]).len(), 1);
    assert_eq!(check(&[("crates/misc/Cargo.toml", "")]), ["web/crates/misc/Cargo.toml is in no layer"]);
    let (a, b) = ("crates/widgets/src/a.rs", "crates/widgets/src/b/c.rs");
    assert!(check(&[(a, "use super::b;"), (b, "pub(super) use super::d;\n// crate::a")]).is_empty());
    assert_eq!(check(&[(a, "use super::b;"), (b, "use crate::{a, d};")]).len(), 2);
}
