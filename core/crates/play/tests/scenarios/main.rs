//! End-to-end tests of the engine: scripts, and what must be true of their runs.
//!
//! Every file in `scripts/*/` is played, and these comments are checked after the command that they follow:
//!
//! - `# goal: CONDITION, …` holds.
//! - `# story: TEXT` is in the story so far, and `# never: TEXT` isn't.
//! - `# findings: KIND RECORDS, …` lists all of the summary's findings, or says `none`.
//! - `# summary: TEXT` is in the summary, and `# frame: TEXT` is in the frame's description.
//! - `# unsaid: TEXT` isn't in the summary.
//! - `# fix: TEXT` is in the first finding's first remedy, followed by its outcome and costs. It ends a script.
//!
//! `SCENARIO=text` plays only the files with that text in their path, and prints their stories, summaries and fixes.

mod account;
mod blame;
mod cleanup;
mod close_ups;
mod cluster;
mod counts;
mod digests;
mod every_version;
mod evidence;
mod idle;
mod journeys;
mod language;
mod missed_polls;
mod pipelines;
mod planted;
mod producer;
mod second_count;
mod signals;
mod summary;
mod version_4;
mod work;

use kafka_lab_analysis::goal::{Goal, Sight};
use kafka_lab_analysis::summary::{Summarizer, Summary};
use kafka_lab_analysis::words::{describe_summary, story};
use kafka_lab_model::random::{Purpose, draw};
use kafka_lab_picture::frame::{Window, describe, of_world};
use kafka_lab_sim::command::Script;
use kafka_lab_sim::event::EventKind;
use kafka_lab_sim::timeline::{Moment, Run};
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Plays a script that must parse and run to its end.
fn play(script: &str) -> Arc<Run> {
    let parsed = Script::parse(script);
    assert_eq!(parsed.problems, [], "{script}");
    let run = Run::play(&parsed.script);
    assert!(!run.is_cut(), "{script}");
    Arc::new(run)
}

/// The seeds that a soak asks for in this variable, or else the sample.
fn seeds(variable: &str, sample: Range<u64>) -> Range<u64> {
    let Ok(text) = std::env::var(variable) else { return sample };
    let [first, end] = <[&str; 2]>::from(text.split_once("..").expect("A..B")).map(|it| it.parse().expect("a seed"));
    first..end
}

/// Makes each choice `{a|b}` in a template.
fn choose(template: &str, seed: u64) -> String {
    let choose = |(count, piece): (u64, &str)| {
        let Some((choices, rest)) = piece.split_once('}') else { return piece.to_owned() };
        let choices: Vec<_> = choices.split('|').collect();
        format!("{}{rest}", choices[draw(seed, 0, Purpose::Jitter, count, choices.len() as u64) as usize])
    };
    (0..).zip(template.split('{')).map(choose).collect()
}

fn story_until(run: &Run, moment: Moment) -> String {
    let events = run.events()[..moment].iter().filter(|event| !event.kind.is_bookkeeping());
    events.map(|event| format!("{:>10}  {}\n", event.tick.to_string(), story(event))).collect()
}

/// The lines whose expectation fails, and those that are refused without a `# story:` comment.
fn failures(script: &str, run: &Arc<Run>) -> Vec<String> {
    let mut failures = Vec::new();
    for (number, line) in (1..).zip(script.lines()) {
        let Some(last) = run.executed().iter().rfind(|executed| executed.line.number <= number) else { continue };
        let after = |marker| line.split_once(marker).map(|(_, text)| text);
        let failure = if let Some(text) = after("# story: ") {
            (!story_until(run, last.to).contains(text)).then(|| "not in the story".to_owned())
        } else if last.line.number == number && matches!(run.events()[last.to - 1].kind, EventKind::Refused(_)) {
            Some(story(&run.events()[last.to - 1]).to_string())
        } else if let Some(text) = after("# never: ") {
            story_until(run, last.to).contains(text).then(|| "in the story".to_owned())
        } else if let Some(expected) = after("# findings: ") {
            let mut summarizer = Summarizer::default();
            let Summary { findings, counts, .. } = summarizer.seek(run, last.to);
            failures.extend((summarizer.counts() != counts).then(|| format!("{number}: the running counts differ")));
            let found: Vec<_> = findings.iter().map(|found| format!("{:?} {}", found.kind, found.records)).collect();
            (found.join(", ") != expected.trim_start_matches("none")).then(|| format!("{findings:?}"))
        } else if let Some(text) = after("# summary: ") {
            Some(describe_summary(run, &Summary::of(run, last.to))).filter(|summary| !summary.contains(text))
        } else if let Some(text) = after("# unsaid: ") {
            Some(describe_summary(run, &Summary::of(run, last.to))).filter(|summary| summary.contains(text))
        } else if let Some(text) = after("# fix: ") {
            Some(blame::describe_first_fix(run).unwrap_or("no remedy".into())).filter(|fix| !fix.contains(text))
        } else if let Some(text) = after("# frame: ") {
            Some(describe(&of_world(&run.world_at(last.to), Window::ALL))).filter(|frame| !frame.contains(text))
        } else if let Some(conditions) = after("# goal: ") {
            let conditions: Vec<_> = conditions.split(", ").map(str::to_owned).collect();
            let goal = Goal::parse_with_names(&conditions, run.end().names()).expect(line);
            let (start, now) = (Sight::new(run, 0), Sight::new(run, last.to));
            (!goal.is_reached(&start, &now)).then(|| format!("{:?}", goal.outcomes(&start, &now)))
        } else {
            None
        };
        failures.extend(failure.map(|failure| format!("{number}: {line}\n    {failure}")));
    }
    failures
}

fn entries(folder: &Path) -> Vec<PathBuf> {
    let mut paths: Vec<_> = folder.read_dir().expect("a folder").map(|entry| entry.expect("readable").path()).collect();
    paths.sort();
    paths
}

/// Each script's path and text.
fn scripts() -> Vec<(String, String)> {
    let paths = entries(Path::new("tests/scenarios/scripts")).into_iter().flat_map(|folder| entries(&folder));
    paths.map(|path| (path.display().to_string(), std::fs::read_to_string(&path).expect("a script"))).collect()
}

#[test]
fn every_script_meets_its_expectations() {
    let (filter, mut scripts) = (std::env::var("SCENARIO").unwrap_or_default(), scripts());
    scripts.retain(|(path, _)| path.contains(&filter));
    assert!(!scripts.is_empty(), "no script matches `{filter}`");
    let mut failed = Vec::new();
    // A plain `./lab test` sets `LAB_QUICK`.
    let is_quick = std::env::var_os("LAB_QUICK").is_some() && std::env::var_os("LAB_FULL").is_none();
    for (path, script) in scripts.into_iter().step_by(if is_quick { 5 } else { 1 }) {
        let run = play(&script);
        if !filter.is_empty() {
            println!("{path}\n{}", story_until(&run, run.len()));
            println!("{}{}", describe_summary(&run, &Summary::of(&run, run.len())), blame::describe_first_fixes(&run));
        }
        assert!(
            ["# goal: ", "# story: ", "# findings: "].iter().any(|marker| script.contains(marker)),
            "{path} expects nothing"
        );
        failed.extend(failures(&script, &run).into_iter().map(|failure| format!("{path}:{failure}")));
    }
    assert!(failed.is_empty(), "{}", failed.join("\n"));
}
