//! Each rule is shown what it must complain about, and what it must not.

use std::collections::BTreeMap;

use super::{core_is_pure, dead_files, floors, packages, portable_hash, text};

/// Joined here, so that no rule complains about this file.
fn spelt(halves: &[&str]) -> String {
    halves.concat()
}

#[test]
fn a_line_of_121_columns_is_too_wide_and_one_of_120_is_not() {
    assert_eq!(text::wide_lines("a.rs", &"x".repeat(120)).len(), 0);
    assert_eq!(text::wide_lines("a.rs", &"é".repeat(121)).len(), 1);
    assert_eq!(text::wide_lines("prose.md", &"x".repeat(200)).len(), 0);
}

#[test]
fn a_snapshot_may_be_wider_but_not_the_code_after_it() {
    let wide = "x".repeat(121);
    let code = format!("expect![[r#\"\n{wide}\n\"#]]\n{wide}\n");
    assert_eq!(text::wide_lines("a.rs", &code), ["a.rs:4: 121 columns"]);
}

#[test]
fn a_package_includes_only_its_own_files() {
    let complaints = |path, text| {
        let files = [("core/Cargo.toml", r#"exclude = ["/tests"]"#), ("core/crates/a/Cargo.toml", ""), (path, text)];
        packages::check(&files.map(|(path, text)| (path.to_owned(), text.to_owned())).into()).len()
    };
    assert_eq!(complaints("core/crates/a/src/a.rs", r#"include_str!("../data/a")"#), 0);
    assert_eq!(complaints("core/crates/a/src/a.rs", "include_bytes!(\n concat!(\"../../b/\", $id))"), 1);
    assert_eq!(complaints("core/src/a.rs", r#"include_str!("../crates/a/a")"#), 1);
    assert_eq!(complaints("core/src/a.rs", r#"include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/a"))"#), 1);
    assert_eq!(complaints("core/tests/a.rs", r#"include_str!("../../docs/a")"#), 0);
    assert_eq!(complaints("core/tests/a.rs", r#"root.join("../web/content")"#), 1);
}

#[test]
fn a_file_of_601_lines_is_too_long() {
    assert_eq!(text::long_files("a.rs", &"x\n".repeat(600)).len(), 0);
    assert_eq!(text::long_files("lab", &"x\n".repeat(601)).len(), 1);
}

#[test]
fn colours_are_found_in_every_spelling_and_routes_are_not_colours() {
    for colour in ["#fff", "#0072b2", "#0072b280", "rgb(1 2 3)", "hsl(120, 1%, 1%)", "white"] {
        let sheet = format!("a {{ color: {colour}; }}");
        assert_eq!(text::stray_colours("web/src/a.css", &sheet).len(), 1, "{colour}");
        assert_eq!(text::stray_colours("web/style/tokens.css", &sheet).len(), 0, "{colour}");
    }
    for fine in ["color: var(--ink);", "color: currentcolor;", "white-space: pre;", "fill: url(#hatch);"] {
        assert_eq!(text::stray_colours("web/src/a.css", fine).len(), 0, "{fine}");
    }
    assert_eq!(text::stray_colours("web/src/a.rs", r##"fill="#123456""##).len(), 1);
    assert_eq!(text::stray_colours("web/src/a.rs", r##"href="#/02""##).len(), 0);
}

#[test]
fn what_is_left_to_do_needs_a_name() {
    let word = spelt(&["TO", "DO"]);
    assert_eq!(text::nameless_todos("a.rs", &format!("// {word}: later")).len(), 1);
    assert_eq!(text::nameless_todos("a.rs", &format!("// {word}")).len(), 1);
    assert_eq!(text::nameless_todos("a.rs", &format!("// {word}(ada): later")).len(), 0);
}

#[test]
fn an_ignored_test_is_found() {
    assert_eq!(text::ignored_tests("a.rs", "#[test]\n#[ignore = \"slow\"]\nfn a() {}").len(), 1);
    assert_eq!(text::ignored_tests("a.rs", "#[test]\nfn ignores() {}").len(), 0);
}

#[test]
fn style_attributes_are_found_in_markup() {
    let attribute = spelt(&[r#"<p sty"#, r#"le="x">"#]);
    assert_eq!(text::style_attributes("web/src/a.rs", &attribute).len(), 1);
    assert_eq!(text::style_attributes("web/src/a.rs", &spelt(&["<p sty", "le:top=y>"])).len(), 1);
    assert_eq!(text::style_attributes("web/src/a.rs", &format!("// {attribute}")).len(), 0);
    assert_eq!(text::style_attributes("web/src/a.rs", r#"rel="stylesheet""#).len(), 0);
}

#[test]
fn machine_paths_are_found() {
    let path = spelt(&["/ho", "me/ada/lab"]);
    assert_eq!(text::machine_paths("README.md", &format!("see {path}")).len(), 1);
    assert_eq!(text::machine_paths("README.md", &format!("`{path}`")).len(), 1);
    assert_eq!(text::machine_paths("README.md", "../shared/work/x and $HOME/.cache").len(), 0);
}

#[test]
fn the_core_may_not_know_the_browser_or_the_clock() {
    let manifest = "[dependencies]\ncrc32c = \"1\"\nweb-sys = \"1\"\n[dev-dependencies]\nrand = \"1\"\n";
    assert_eq!(core_is_pure::check("core/Cargo.toml", manifest), ["core/Cargo.toml: depends on web-sys"]);
    assert_eq!(core_is_pure::check("core/src/a.rs", "use std::time::Instant;").len(), 1);
    assert_eq!(core_is_pure::check("core/src/a.rs", "// not std::time").len(), 0);
    assert_eq!(core_is_pure::check("core/crates/sim/Cargo.toml", manifest).len(), 1);
    assert_eq!(core_is_pure::check("core/crates/sim/src/a.rs", "use std::fs;").len(), 1);
    assert_eq!(core_is_pure::check("core/src/bin/a.rs", "use std::fs;").len(), 0);
}

#[test]
fn a_file_that_no_mod_names_is_dead() {
    let files = [
        ("core/Cargo.toml", ""),
        ("core/src/lib.rs", "pub mod a;\n#[cfg(test)]\nmod t;\n#[path = \"../words/en.rs\"]\nmod words;\n"),
        ("core/words/en.rs", ""),
        ("core/src/a/mod.rs", "pub(crate) mod b;\n"),
        ("core/src/a/b.rs", "mod c;"),
        ("core/src/a/b/c.rs", ""),
        ("core/src/t.rs", ""),
        ("core/src/forgotten.rs", ""),
        ("core/src/bin/tool/main.rs", "mod args;"),
        ("core/src/bin/tool/args.rs", ""),
        ("core/tests/one.rs", ""),
    ];
    let files: BTreeMap<String, String> = files.map(|(path, text)| (path.to_owned(), text.to_owned())).into();
    assert_eq!(dead_files::check(&files), ["core/src/forgotten.rs"]);
}

#[test]
fn a_rule_must_not_know_the_world_and_the_world_may_know_the_rules() {
    let complaints = |path: &str, text: &str| {
        let root = ("core/crates/audit/src/lib.rs", "pub use findings::{Audit, Finding};\n");
        let files = [root, (&format!("core/crates/{path}"), text)].map(|(path, text)| (path.into(), text.into()));
        floors::check(&files.into()).len()
    };
    assert_eq!(complaints("sim/src/world/mod.rs", "use crate::state::Thing;\n"), 0);
    assert_eq!(complaints("sim/src/state/mod.rs", "use crate::world::Thing;\n"), 1);
    assert_eq!(complaints("sim/src/state/mod.rs", "use crate::{\n    command::Link,\n    world,\n};\n"), 1);
    assert_eq!(complaints("sim/src/state/log.rs", "use super::super::world::Thing;\n"), 1);
    assert_eq!(complaints("audit/src/rules.rs", "use crate::Audit;\n"), 1, "through a re-export");
    assert_eq!(complaints("sim/src/unknown.rs", ""), 1);
    assert_eq!(complaints("sim/src/state/mod.rs", "#[cfg(test)]\nmod tests {\n    use crate::world::Thing;\n}\n"), 0);
}

#[test]
fn client_code_that_does_not_parse_is_found() {
    let root = std::env::temp_dir().join(format!("client-code-{}", std::process::id()));
    let folder = root.join("web/content/x/code");
    std::fs::create_dir_all(&folder).expect("a folder");
    for (name, text) in [("a.rs", "fn main( {}\n"), ("a.sh", "if true\n"), ("b.rs", "fn main() {}\n")] {
        std::fs::write(folder.join(name), text).expect("a file");
    }
    let complains = |name: &str| super::client_code::complaint(&root, &format!("web/content/x/code/{name}")).is_some();
    assert_eq!(["a.rs", "a.sh", "b.rs"].map(complains), [true, true, false]);
    std::fs::remove_dir_all(&root).expect("it goes");
}

#[test]
fn a_hashed_slice_of_usize_is_found() {
    let complaints = |code| portable_hash::check("core/crates/sim/src/a.rs", code).len();
    assert_eq!(complaints("#[derive(Eq, Hash)]\nstruct A {\n    a: Vec<usize>,\n}\n"), 1);
    assert_eq!(complaints("#[derive(Hash)]\nstruct A([isize; 2]);\n"), 1);
    assert_eq!(complaints("#[derive(Hash)]\nstruct A(usize);\nstruct B(Vec<usize>);\n"), 0);
}

#[test]
fn a_unit_test_that_never_runs_is_found() {
    let found = |manifest: &str| {
        let files = [("a/Cargo.toml", manifest), ("a/src/lib.rs", "#[test]\nfn a() {}\n")];
        super::packages::unreachable_tests(&files.map(|(path, text)| (path.to_owned(), text.to_owned())).into()).len()
    };
    assert_eq!(found("[lib]\ndoctest = false\ntest = false\n"), 1);
    assert_eq!(found("[lib]\ndoctest = false\n\n[[bin]]\ntest = false\n"), 0);
}
