//! The house's own rules, each held over every file of the repository (docs/dev/contributing.md).
//!
//! A rule takes a file and gives its complaints; `tests.rs` shows each one a file that it must complain about.

mod client_code;
mod client_state;
mod core_is_pure;
mod dead_files;
mod docs;
mod floors;
mod layers;
mod packages;
mod portable_hash;
mod shared_builds;
mod tests;
mod text;
pub(crate) mod tree;

use std::path::Path;

use tree::Tree;

/// Fails with every complaint at once, so that one run is enough to put all of them right.
fn expect_none(rule: &str, complaints: Vec<String>) {
    assert!(complaints.is_empty(), "{rule} (see docs/dev/contributing.md):\n  {}", complaints.join("\n  "));
}

/// Runs a rule over every text file.
fn expect_clean(rule: &str, check: impl Fn(&str, &str) -> Vec<String>) {
    let tree = Tree::of_this_repository();
    expect_none(rule, tree.texts.iter().flat_map(|(path, text)| check(path, text)).collect());
}

#[test]
fn no_line_of_code_is_wider_than_120_columns() {
    expect_clean("lines over 120 columns", text::wide_lines);
}

#[test]
fn no_file_of_code_is_longer_than_600_lines() {
    expect_clean("files over 600 lines", text::long_files);
}

#[test]
fn colours_stand_in_the_token_file_only() {
    expect_clean("colours outside web/style/tokens.css", text::stray_colours);
}

#[test]
fn what_is_left_to_do_names_who_will() {
    expect_clean("a thing left to do without a name", text::nameless_todos);
}

#[test]
fn no_test_is_ignored() {
    expect_clean("ignored tests; run a sample instead", text::ignored_tests);
}

#[test]
fn no_test_is_in_a_crate_whose_unit_tests_are_off() {
    let tree = Tree::of_this_repository();
    let complaints = packages::unreachable_tests(&tree.texts);
    expect_none("unit tests that never run; move them into another test program", complaints);
}

#[test]
fn markup_has_no_style_attribute() {
    expect_clean("style attributes, which the content security policy forbids", text::style_attributes);
}

#[test]
fn nothing_names_a_place_on_somebody_s_machine() {
    expect_clean("machine paths", text::machine_paths);
}

#[test]
fn the_core_knows_no_browser_no_clock_no_thread_and_no_file() {
    expect_clean("what the core must not know", core_is_pure::check);
}

#[test]
fn no_broker_reads_a_simulated_clients_state() {
    expect_clean("client state in a broker or coordinator", client_state::check);
}

#[test]
fn the_core_builds_from_its_packages_and_never_reads_the_app() {
    let files = Tree::of_this_repository().texts;
    expect_none("paths that leave a package", packages::check(&files));
}

#[test]
fn no_floor_of_the_core_knows_one_above_it() {
    expect_none("imports against the core's layers", floors::check(&Tree::of_this_repository().texts));
}

#[test]
fn the_app_s_imports_point_one_way() {
    expect_none("imports against the app's layers", layers::check(&Tree::of_this_repository().texts));
}

#[test]
fn the_rules_for_the_core_cover_every_crate() {
    let files = Tree::of_this_repository().texts;
    let crates = text::regex(r#"(?m)^kafka-lab\S* = \{ path = "(core[^"]*)""#);
    let roots: Vec<_> =
        crates.captures_iter(&files["Cargo.toml"]).map(|found| format!("{}/src/lib.rs", &found[1])).collect();
    assert!(roots.len() >= 7, "some of the core's crates are missing from {roots:?}");
    for root in roots.into_iter().filter(|root| !root.starts_with(core_is_pure::SERVER)) {
        assert!(files.contains_key(&root) && core_is_pure::is_library(&root), "{root} isn't checked");
    }
}

#[test]
fn derived_hashes_do_not_depend_on_the_pointer_width() {
    expect_clean("hashed types with a slice of usize or isize", portable_hash::check);
}

#[test]
fn every_rust_file_is_part_of_a_crate() {
    let tree = Tree::of_this_repository();
    expect_none("files that no `mod` reaches", dead_files::check(&tree.texts));
}

#[test]
fn the_client_code_of_scenes_parses() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let files = Tree::of_this_repository().texts.into_keys();
    expect_none("client code", files.filter_map(|path| client_code::complaint(&root, &path)).collect());
}

#[test]
fn no_sample_consumer_commits_what_it_has_not_handled() {
    expect_clean("sample consumers with automatic commits", client_code::automatic_commits);
}

#[test]
fn nothing_big_is_committed() {
    let tree = Tree::of_this_repository();
    expect_none("big files", tree.big_files());
}
