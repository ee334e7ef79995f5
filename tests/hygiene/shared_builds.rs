//! Cargo compiles a crate again for each set of features, so the commands that share a build must resolve the same
//! ones.

use std::collections::BTreeSet;
use std::process::Command;

/// Each crate that a build would compile, with its features.
fn resolved(arguments: &str) -> BTreeSet<String> {
    let output = Command::new(env!("CARGO"))
        .args(["tree", "--locked", "--prefix=none", "--format={p} [{f}]"])
        .args(arguments.split(' '))
        .current_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/.."))
        .output()
        .expect("Cargo runs");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8_lossy(&output.stdout).lines().map(|line| line.trim_end_matches(" (*)").to_owned()).collect()
}

fn assert_reuses(build: &str, earlier: &str) {
    let (build, earlier) = (resolved(build), resolved(earlier));
    assert!(build.iter().any(|line| line.starts_with("kafka-lab-sim ")), "{build:?}");
    let again: Vec<_> = build.difference(&earlier).collect();
    assert!(again.is_empty(), "these would be compiled again, with other features: {again:#?}");
}

const TRUNK: &str = "--edges=no-dev --target=wasm32-unknown-unknown --features=kafka-lab-web/dev -p kafka-lab-web";

#[test]
fn the_program_and_the_page_renderer_reuse_the_tests_build() {
    assert_reuses("--workspace --edges=no-dev", "--workspace");
    // A macro's copy of a crate can have the very features that a program's copy must not have.
    assert_reuses("--workspace --edges=normal,no-proc-macro", "--workspace --edges=normal,dev,no-proc-macro");
}

/// A feature that is missing here belongs in tools/workspace-hack.
#[test]
fn the_quick_tests_and_a_plain_cargo_test_share_the_workspaces_build() {
    assert_reuses("--edges=normal,build,dev", "--workspace");
    assert_reuses("-p kafka-lab-model -p kafka-lab -p kafka-lab-workspace-hack", "--workspace");
}

/// `./lab test app` leaves out the core's packages, whose tests CI has already run.
#[test]
fn the_tests_outside_the_core_share_the_workspaces_build() {
    let crates = std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../core/crates")).expect("a folder");
    let mut arguments = "--workspace --exclude=kafka-lab".to_owned();
    for entry in crates {
        arguments += &format!(" --exclude=kafka-lab-{}", entry.expect("an entry").file_name().display());
    }
    assert_reuses(&arguments, "--workspace");
}

#[test]
fn trunk_reuses_the_development_build() {
    assert_reuses(TRUNK, &format!("{TRUNK} -p kafka-lab-pack -p kafka-lab-worker"));
}

#[test]
fn the_course_is_served_without_waiting_for_the_canvas_or_the_audit() {
    let course = resolved("--edges=no-dev --target=wasm32-unknown-unknown -p kafka-lab-web-app -p kafka-lab-pack");
    let has = |name: &str| course.iter().any(|line| line.starts_with(&format!("kafka-lab-{name} ")));
    assert!(has("page-scene") && !has("design") && !has("audit"), "{course:#?}");
}

#[test]
fn the_development_build_compiles_no_core_crate_natively() {
    let native = resolved("--edges=no-dev -p kafka-lab-bindgen");
    let ours: Vec<_> = native.iter().filter_map(|line| line.strip_prefix("kafka-lab")?.split(' ').next()).collect();
    assert_eq!(ours, ["-bindgen"]);
}
