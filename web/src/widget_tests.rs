//! The widgets' logic that needs no browser. Tests in that crate would make Cargo compile it a second time.

use kafka_lab_sim::command::Script;
use kafka_lab_sim::event::EventKind;
use kafka_lab_sim::timeline::Run;

use web_widgets::code_editor::highlight::{COMMENT, KEYWORD, Language, NAME, NUMBER, STRING};
use web_widgets::code_editor::indent::on_key;
use web_widgets::command::words;

/// `<` and `>` mark the selection.
fn press(marked: &str, key: &str, shift: bool) -> String {
    let mut text = marked.replace(['<', '>'], "");
    let edit = on_key(&text, marked.find('<').unwrap()..marked.find('>').unwrap() - 1, key, shift).unwrap();
    text.replace_range(edit.replaces, &edit.text);
    text.insert(edit.selects.end, '>');
    text.insert(edit.selects.start, '<');
    text
}

#[test]
fn braces_open_and_close_a_level() {
    assert_eq!(press("  if é {<>", "Enter", false), "  if é {\n    <>");
    assert_eq!(press("    a;<>", "Enter", false), "    a;\n    <>");
    assert_eq!(press("{\n    <>", "}", true), "{\n}<>");
}

#[test]
fn tab_shifts_the_selected_lines() {
    assert_eq!(press("a<b\nc\n>d", "Tab", false), "<    ab\n    c>\nd");
    assert_eq!(press("    a<>b", "Tab", true), "a<>b");
    assert_eq!(press("a\n<> b", "Tab", true), "a\n<>b");
}

#[test]
fn a_comment_marker_in_a_string_is_part_of_the_string() {
    let tokens = Language::Rhai.tokens("if f(\"//\") // 1");
    let coloured: Vec<_> = tokens.into_iter().filter(|(class, _)| !class.is_empty()).collect();
    assert_eq!(coloured, [(KEYWORD, "if"), (NAME, "f"), (STRING, "\"//\""), (COMMENT, "// 1")]);
}

#[test]
fn a_rule_s_keywords_calls_and_comments_are_coloured() {
    let tokens = Language::Rust.tokens("pub fn lag(end: &'a Offset) -> i64 { 0 } // fn");
    let coloured: Vec<_> = tokens.into_iter().filter(|(class, _)| !class.is_empty()).collect();
    assert_eq!(coloured, [(KEYWORD, "pub"), (KEYWORD, "fn"), (NAME, "lag"), (NUMBER, "0"), (COMMENT, "// fn")]);
}

#[test]
fn tokens_add_up_to_any_fragment_of_a_line() {
    let line = "  [é](x) `€` a.b=\"😀\" > 12 # // [";
    for language in [Language::Rhai, Language::Rust, Language::Script, Language::Markdown, Language::Toml] {
        for fragment in line.char_indices().flat_map(|(at, _)| [&line[..at], &line[at..]]) {
            assert_eq!(language.tokens(fragment).iter().map(|(_, text)| *text).collect::<String>(), fragment);
        }
    }
}

#[test]
fn no_line_of_a_practice_cluster_is_refused() {
    for scene in ["01", "01a", "02", "02a", "03", "04", "04a", "05", "06"] {
        let parsed = Script::parse(&words::cluster(scene));
        assert_eq!(parsed.problems, [], "{scene}");
        let run = Run::play(&parsed.script);
        assert!(!run.events().iter().any(|event| matches!(event.kind, EventKind::Refused(_))), "{scene}");
    }
}
