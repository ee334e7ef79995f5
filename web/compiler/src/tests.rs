//! A small scene, compiled from memory.

use kafka_lab_picture::frame::Terms;

use crate::model::{Block, Inline};
use crate::{Scene, compile};

const FILES: [(&str, &str); 4] = [
    (
        "scene.toml",
        "title = 'Café'\nlead = 'Two orders.'\n\
         [picture.send]\nview = 'logs'\nsubject = ['p1']\nshows = ['quiet 1']\n\
         [summary]\nstep = 'send'\ncaption = 'It has [](=log-end.1) records.'\n",
    ),
    ("toy.toml", "script = 'cluster brokers=2'\n[[tasks]]\ntext = 'Crash one.'\nwhen.run = ['down = 1']\n"),
    (
        "script.lab",
        "version 1\ncluster brokers=1\nproducer p1\nmark send\nsend p1 value=a\nsend p1 value=b\nwait 100\n",
    ),
    ("prose.md", "## Send {#send}\n\nThe log ends at\n[](=log-end.1)\n"),
];

/// Compiles the scene after passing each file's text through `save`.
fn compile_with(save: impl Fn(&str) -> Vec<u8>) -> Result<Scene, String> {
    let sources = FILES.iter().map(|(path, text)| ((*path).to_owned(), save(text))).collect();
    compile("demo", &sources, Terms::NONE)
}

#[test]
fn numbers_in_the_prose_come_from_the_run() {
    for (second_send, log_end) in [("send p1 value=b", "2"), ("", "1")] {
        let scene = compile_with(|text| text.replace("send p1 value=b", second_send).into()).unwrap();
        let Block::Paragraph(spans) = &scene.text.beats[0].text[0].blocks[0] else { panic!("expected a paragraph") };
        assert!(matches!(spans.last(), Some(Inline::Number { text, .. }) if text == log_end), "{spans:?}");
    }
}

#[test]
fn encoding_and_line_endings_make_no_difference() {
    let clean = Ok(compile_with(|text| text.into()).unwrap());
    let windows = |text: &str| format!("\u{feff}{}", text.replace('\n', "\r\n"));
    assert_eq!(compile_with(|text| windows(text).into()), clean);
    assert_eq!(compile_with(|text| windows(text).encode_utf16().flat_map(u16::to_le_bytes).collect()), clean);
    assert_eq!(compile_with(|text| text.trim_end().into()), clean);
}

#[test]
fn an_error_names_its_file() {
    for (old, new, expected) in [
        ("wait 100", "wiat 100", "script.lab: line 7"),
        ("brokers=2", "borkers=2", "toy.toml: script, line 1"),
        ("down = 1", "dead = 1", "toy.toml: can't read `dead = 1`"),
        ("down = 1", "crashes = 1", "toy.toml: can't read `crashes = 1`"),
        ("lead =", "laed =", "scene.toml: line 2: unknown field"),
        ("The log", "![a](b) The log", "prose.md: line 3: images"),
        ("['p1']", "['nobody']", "scene.toml, [picture.send]: this view has no subject `nobody`"),
        ("quiet 1", "loud 1", "scene.toml, [picture.send]: there is no idea `loud 1`"),
        ("view = 'logs'", "", "scene.toml, [picture.send]: a step needs a `view`"),
        ("picture.send", "picture.sned", "scene.toml, [picture.sned]: no step"),
        ("step = 'send'", "step = 'sned'", "scene.toml, [summary]: no step"),
    ] {
        let error = compile_with(|text| text.replace(old, new).into()).unwrap_err();
        assert!(error.starts_with(expected), "{error}");
    }
}

#[test]
fn a_missing_file_is_named() {
    assert_eq!(compile("demo", &crate::Sources::default(), Terms::NONE), Err("scene.toml is missing".to_owned()));
}

#[test]
fn a_summary_inherits_its_steps_picture_and_reads_its_numbers_from_the_run() {
    let text = compile_with(|text| text.into()).unwrap().text;
    let mut summary = text.summary.unwrap().picture;
    assert_eq!(summary.caption.take().as_deref(), Some("It has 2 records."));
    assert_eq!(text.beats[0].pictures, [summary]);
}
