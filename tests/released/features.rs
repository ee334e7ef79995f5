//! The crate's features still provide what they did. `api` compiles with all of them, so it can't tell.

use std::collections::BTreeSet;
use std::process::Command;

use serde_json::Value;

use crate::hygiene::tree::Tree;

/// Each released feature, and the features that it turns on. An inner crate's has that crate's name in front.
const RELEASED: [(&str, &str); 10] = [
    ("default", "cli"),
    ("cli", "codecs design json link parts"),
    ("codecs", "inspect/codecs inspect/json inspect/serde model/codecs model/json model/serde view/serde"),
    ("design", "serde"),
    ("json", "serde inspect/json model/json"),
    ("link", "view/link"),
    ("serde", "checker/serde inspect/serde model/serde view/serde"),
    ("parts", ""),
    ("groups", ""),
    ("transactions", ""),
];

fn enable(packages: &[Value], package: &str, feature: &str, enabled: &mut BTreeSet<String>) {
    let Some(manifest) = packages.iter().find(|manifest| manifest["name"] == package) else { return };
    let Some(implied) = manifest["features"][feature].as_array() else { return };
    if enabled.insert(format!("{package}/{feature}").replace("kafka-lab-", "").replace("kafka-lab/", "")) {
        for entry in implied.iter().filter_map(Value::as_str) {
            let (package, feature) = entry.split_once('/').unwrap_or((package, entry));
            enable(packages, package, feature, enabled);
        }
    }
}

#[test]
fn every_feature_turns_on_what_it_did() {
    let output = Command::new(env!("CARGO")).args(["metadata", "--no-deps", "--format-version=1"]).output().unwrap();
    let metadata: Value = serde_json::from_slice(&output.stdout).unwrap();
    for (feature, implied) in RELEASED {
        let mut enabled = BTreeSet::new();
        enable(metadata["packages"].as_array().unwrap(), "kafka-lab", feature, &mut enabled);
        for expected in implied.split_whitespace().chain([feature]) {
            assert!(enabled.contains(expected), "the feature `{feature}` no longer turns on `{expected}`");
        }
    }
}

#[test]
fn no_released_item_moves_behind_a_feature() {
    let known: BTreeSet<_> = include_str!("api/feature-gates.txt").lines().collect();
    let (files, mut unknown) = (Tree::of_this_repository().texts, Vec::new());
    let is_source = |path: &str| path.starts_with("core/") && path.contains("/src/") && path.ends_with(".rs");
    for (_, text) in files.iter().filter(|(path, _)| is_source(path)) {
        let mut lines = text.lines().map(str::trim);
        while let Some(gate) = lines.find(|line| line.starts_with('#') && line.contains("feature = ")) {
            // Any type may gain serialisation.
            if gate != r#"#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]"#
                && !gate.contains("serde(")
            {
                let item = lines.clone().find(|line| !line.starts_with(['#', '/'])).unwrap_or_default();
                unknown.extend(Some(format!("{gate} {item}")).filter(|line| !known.contains(line.as_str())));
            }
        }
    }
    let advice = "If these hide no released item, add them to tests/released/api/feature-gates.txt";
    assert!(unknown.is_empty(), "{advice}:\n{}", unknown.join("\n"));
}
