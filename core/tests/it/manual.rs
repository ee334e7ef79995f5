//! Tests for `docs/scripts.md`: its reference is up to date, and its examples do what it says.

use crate::support::cli;
use expect_test::{ExpectFile, expect_file};
use kafka_lab::event::EventKind;
use kafka_lab::timeline::Run;
use kafka_lab_analysis::goal::{Goal, Sight};
use kafka_lab_analysis::words::story;
use kafka_lab_sim::command::{HELP, Script};
use std::sync::Arc;

const MARKER: &str = "<!-- The rest is generated: UPDATE_EXPECT=1 cargo test --test it manual:: -->\n";

fn page() -> ExpectFile {
    expect_file![concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/scripts.md")]
}

/// Plays a script that must parse, run to its end and have no command refused.
fn play(script: &str) -> Arc<Run> {
    let parsed = Script::parse(script);
    assert_eq!(parsed.problems, [], "{script}");
    let run = Run::play(&parsed.script);
    assert!(!run.is_cut(), "{script}");
    for executed in run.executed() {
        for event in &run.events()[executed.from..executed.to] {
            let refused = matches!(event.kind, EventKind::Refused(_));
            assert!(!refused, "{script}\nline {}: {}", executed.line.number, story(event));
        }
    }
    Arc::new(run)
}

/// Checks each `# goal: …` comment at the point of the script where it appears.
fn check_goals(script: &str, run: &Arc<Run>) {
    for (number, line) in (1..).zip(script.lines()) {
        let Some((_, conditions)) = line.split_once("# goal: ") else { continue };
        let conditions: Vec<_> = conditions.split(", ").map(str::to_owned).collect();
        let goal = Goal::parse_with_names(&conditions, run.end().names()).expect(line);
        let last = run.executed().iter().rfind(|executed| executed.line.number <= number).expect(line);
        let (start, now) = (Sight::new(run, 0), Sight::new(run, last.to));
        assert!(goal.is_reached(&start, &now), "{line}: {:?}", goal.outcomes(&start, &now));
    }
}

/// Checks that the lines of an excerpt appear in the run's story, in order.
fn check_output(excerpt: &str, run: &Run) {
    let events = run.events().iter().filter(|event| !event.kind.is_bookkeeping());
    let output: Vec<_> = events.map(|event| format!("{}  {}", event.tick, story(event))).collect();
    let mut remaining = output.iter();
    for line in excerpt.lines() {
        assert!(remaining.any(|printed| printed == line.trim()), "`{line}` is not in:\n{}", output.join("\n"));
    }
}

/// One test does both, because an update rewrites the file that the examples are read from.
#[test]
fn the_reference_is_current_and_the_examples_hold() {
    let text = page().data();
    let (guide, _) = text.split_once(MARKER).expect("docs/scripts.md has the marker");
    let (_, printed, _) = cli(&["reference"]);
    page().assert_eq(&format!("{guide}{MARKER}\n{}", &printed[printed.find("## ").expect("a section")..]));
    check_examples(guide);
}

#[test]
fn the_pipeline_examples_hold() {
    check_examples(&expect_file![concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/pipelines.md")].data());
}

fn check_examples(guide: &str) {
    let mut last_run = None;
    for block in guide.split("```").skip(1).step_by(2) {
        match block.split_once('\n') {
            Some(("lab", script)) => {
                assert!(script.contains("# goal: "), "this example checks nothing:\n{script}");
                check_goals(script, last_run.insert(play(script)));
            }
            Some(("text", excerpt)) => check_output(excerpt, last_run.as_ref().expect("a script before its output")),
            Some(("sh", _)) => {}
            _ => panic!("a code block must be `lab`, `text` or `sh`:\n{block}"),
        }
    }
    assert!(last_run.is_some(), "the guide has no examples");
}

/// Commands that act on a share group, a remote store, a page cache or a fault rule.
const NEED_A_FEATURE: [&str; 6] =
    ["acknowledge", "remote-store", "page-cache", "fault", "release-fault", "clear-fault"];

/// The lines that a command's example needs after `cluster`.
fn setup(word: &str) -> &'static str {
    match word {
        "producer" | "consumer" => "",
        "transaction" => "producer p1 transactional.id=x1\nwait 500",
        "add-offsets" => "producer p1 transactional.id=x1\nconsumer c1\nwait 500\ntransaction p1 begin",
        "close" => "consumer c1 group=g1",
        "start" | "wipe" => "crash 2",
        "register" => "crash 2\nstart 2",
        "thaw" => "freeze 2",
        "free-disk" => "fill-disk 2",
        "elect" => "reassign 2,3,1",
        "delete-records" => "producer p1\nsend p1\nsend p1\nsend p1\nsend p1\nsend p1\nwait 500",
        "deliver" | "drop" => "wait 1200\nhold 2-1\nwait 600",
        _ => "producer p1\nconsumer c1",
    }
}

#[test]
fn every_commands_example_is_accepted() {
    let cluster = "version 1\ncluster brokers=3 controllers=1 offsets.topic.num.partitions=1 \
                   transaction.state.log.num.partitions=1";
    for help in HELP {
        let script = match help.word {
            "cluster" => help.usage.to_owned(),
            word => format!("{cluster}\n{}\n{}", setup(word), help.usage),
        };
        let needs_version_4 = Script::parse(&script).problems.iter().any(|it| it.to_string().contains("`version 4`"));
        if needs_version_4 || NEED_A_FEATURE.contains(&help.word) {
            assert_eq!(Script::parse(&format!("version 4\n{}", help.usage)).problems, []);
        } else {
            play(&script);
        }
    }
}
