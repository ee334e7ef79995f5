//! Every module of the core has a layer, and imports only from lower ones. Cargo enforces this between crates.

use std::collections::BTreeMap;

use super::text::{regex, without_comments};

/// Each crate's modules, from the bottom up.
const LAYERS: [(&str, &str); 12] = [
    ("model", "ids pairs random text settings java format bytes index rules assignors seam records files log"),
    (
        "sim",
        "fingerprint batch transactions client host application command groups state consumer_timeline features \
         event world timeline examples gateway sample soak pipeline deployment",
    ),
    (
        "analysis",
        "mentions queries waits batch_bytes byte_flow metrics narration explain cast refusal cleanup summary \
         lag goal words remedy",
    ),
    ("picture", "frame cluster consumer_chart external record_card close_up fold ideas"),
    ("play", "actions outcome experiment live drill toy link served"),
    ("checker", "checker worst_case"),
    ("inspect", "inspect cleanup"),
    ("design", "design topology brief course"),
    (
        "audit",
        "options report note platform site facts subject input assemble rules coverage fix hazards proof restage \
         rehearsal findings",
    ),
    ("parts", "tokens formats descriptions starts interpreter code attack round equivalence solutions mutants"),
    ("server", "clock memory codec engine http"),
    (
        "shell",
        "datetime failure policy host data_folder terminal process syntax client equivalent tools logging builtins \
         complete interpreter shell player",
    ),
];

/// A source file's crate, and its path within `src`.
fn locate(path: &str) -> Option<(&str, &str)> {
    path.strip_prefix("core/crates/")?.split_once("/src/")
}

fn module_of(file: &str) -> &str {
    file.split(['/', '.']).next().unwrap_or(file)
}

/// A test may play a whole world to try a rule.
fn is_exempt(file: &str) -> bool {
    file == "lib.rs" || regex(r"(^|/)((\w+_)?tests|testing|oracle|attack/soak)(/|\.rs)").is_match(file)
}

/// The names that a file takes from its crate's root.
fn imports(file: &str, text: &str) -> Vec<String> {
    let code = without_comments(file, text);
    let code = code.split("#[cfg(test)]\nmod tests {").next().unwrap_or_default();
    let depth = file.trim_end_matches("/mod.rs").split('/').count();
    let paths = regex(&format!(r"(?:\bcrate::|[^:\w](?:super::){{{depth}}})(\w+|\{{[^;]*\}})"));
    let heads = regex(r"(?:^|[{,])\s*(\w+)");
    let names = |found: regex::Captures| Vec::from_iter(heads.captures_iter(&found[1]).map(|it| it[1].to_owned()));
    paths.captures_iter(code).flat_map(names).collect()
}

/// The module that a name in the crate's root is, or is re-exported from.
fn owner<'a>(name: &'a str, root: &'a str) -> &'a str {
    let exports = regex(r"use (\w+)::([^;]*);");
    let has_name = |list: &str| list.split(|it: char| !it.is_alphanumeric() && it != '_').any(|it| it == name);
    let export = exports.captures_iter(root).find(|found| !found[1].starts_with("kafka_lab") && has_name(&found[2]));
    export.and_then(|found| found.get(1)).map_or(name, |module| module.as_str())
}

pub(crate) fn check(files: &BTreeMap<String, String>) -> Vec<String> {
    let mut complaints = Vec::new();
    for (path, text) in files.iter().filter(|(path, _)| path.ends_with(".rs")) {
        let Some((name, file)) = locate(path).filter(|(_, file)| !is_exempt(file)) else { continue };
        let order = LAYERS.iter().find(|(other, _)| *other == name).map_or("", |(_, order)| order);
        let layer = |module: &str| order.split(' ').position(|other| other == module);
        let Some(own) = layer(module_of(file)) else {
            complaints.push(format!("{path}: its module has no layer in tests/hygiene/floors.rs"));
            continue;
        };
        let root = files.get(&format!("core/crates/{name}/src/lib.rs")).map_or("", String::as_str);
        let above = imports(file, text).into_iter().filter(|it| layer(it).or(layer(owner(it, root))) > Some(own));
        complaints.extend(above.map(|import| format!("{path}: `{import}` is in a higher layer")));
    }
    complaints
}
