//! The app's imports point down its layers, no page imports another, and no two modules import each other.

use std::collections::{BTreeMap, BTreeSet};

use super::text::{regex, without_comments};

/// From the bottom up.
const LAYERS: [&str; 6] = ["platform", "drawing", "playback", "widgets", "pages", "app"];

/// A layer, and one of its modules. The name is empty for the layer's own file.
type Module = (usize, String);

pub(crate) fn check(files: &BTreeMap<String, String>) -> Vec<String> {
    let mut complaints = Vec::new();
    let mut graph = BTreeSet::new();
    for (path, text) in files {
        let Some(name) = path.strip_prefix("web/src/").and_then(|name| name.strip_suffix(".rs")) else { continue };
        let segments: Vec<_> = name.trim_end_matches("/mod").split('/').collect();
        let Some(from) = module_of(&segments) else {
            complaints.extend((!["lib", "main"].contains(&name)).then(|| format!("{path} is in no layer")));
            continue;
        };
        for import in imports(&segments, &without_comments(path, text)) {
            let Some(to) = module_of(&import).filter(|to| *to != from) else { continue };
            if to.0 > from.0 || (to.0 == from.0 && LAYERS[to.0] == "pages") {
                complaints.push(format!("{path} imports {}", import.join("::")));
            } else {
                graph.insert((from.clone(), to));
            }
        }
    }
    let cycles = cyclic_edges(graph).into_iter();
    complaints.extend(cycles.map(|(from, to)| format!("a cycle in {}: {} imports {}", LAYERS[to.0], from.1, to.1)));
    complaints
}

fn module_of(segments: &[&str]) -> Option<Module> {
    let layer = LAYERS.iter().position(|layer| segments.first() == Some(layer))?;
    Some((layer, segments.get(1).copied().unwrap_or_default().to_owned()))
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
            // `pub(super)` names a layer, but imports nothing.
            if found.as_str().contains("::") {
                imports.push(path);
            }
        }
    }
    imports
}

/// Removes edges that lead from a source or to a sink, until there are none.
fn cyclic_edges(edges: BTreeSet<(Module, Module)>) -> BTreeSet<(Module, Module)> {
    let (importers, imported): (BTreeSet<_>, BTreeSet<_>) = edges.iter().cloned().unzip();
    let count = edges.len();
    let kept: BTreeSet<_> =
        edges.into_iter().filter(|(from, to)| imported.contains(from) && importers.contains(to)).collect();
    if kept.len() == count { kept } else { cyclic_edges(kept) }
}

#[test]
fn each_kind_of_wrong_import_is_found() {
    let check = |files: &[(&str, &str)]| {
        check(&files.iter().map(|(name, code)| (format!("web/src/{name}.rs"), (*code).to_owned())).collect())
    };
    assert!(check(&[("pages/a/b", "use crate::widgets::c; pub(super) use super::d;\n// crate::app")]).is_empty());
    for code in ["crate::pages::b::f()", "use crate::{platform::b, app};", "use super::super::app::App;"] {
        assert_eq!(check(&[("widgets/a", code)]).len(), 1, "{code}");
    }
    assert_eq!(check(&[("pages/a/mod", "use super::b::Page;")]), ["web/src/pages/a/mod.rs imports pages::b::Page"]);
    assert_eq!(check(&[("widgets/a", "use super::b;"), ("widgets/b/c", "use crate::widgets::{a, d};")]).len(), 2);
    assert_eq!(check(&[("misc", "")]), ["web/src/misc.rs is in no layer"]);
}
