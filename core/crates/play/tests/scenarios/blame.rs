//! Every finding that names a setting has a remedy, and the first remedy reduces its harm.

use kafka_lab_analysis::remedy::{Outcome, Remedy, Trial, propose};
use kafka_lab_analysis::summary::{Finding, Summary};
use kafka_lab_sim::timeline::Run;

use super::{play, scripts};

/// Their brokers, link or consumer never return, so a higher limit can only postpone the harm.
const NEVER_RECOVER: [&str; 6] = [
    "/own-timestamps.lab",
    "/commit-before.lab",
    "/retry-topic-deleted.lab",
    "/12-idle-producer-metadata.lab",
    "/buffer-full.lab",
    "/retention.lab",
];

pub(super) fn try_first_remedy(run: &Run, summary: &Summary, finding: &Finding) -> Option<(Remedy, Outcome)> {
    propose(finding, summary, run.end()).into_iter().find_map(|remedy| {
        let replay = Trial::new(&remedy.apply(&run.script(), run.end().names())?, run).finish();
        let after = Summary::of(&replay, replay.len());
        let outcome = Outcome::new(finding, &remedy, [summary, &after], replay.end().names(), replay.is_cut());
        Some((remedy, outcome))
    })
}

fn describe_fix(run: &Run, summary: &Summary, finding: &Finding) -> Option<String> {
    let (remedy, outcome) = try_first_remedy(run, summary, finding)?;
    Some(format!("{}. {outcome} {}", remedy.text, outcome.costs(&remedy).join(" ")))
}

pub(super) fn describe_first_fix(run: &Run) -> Option<String> {
    let summary = Summary::of(run, run.len());
    describe_fix(run, &summary, summary.findings.first()?)
}

/// A line for each finding.
pub(super) fn describe_first_fixes(run: &Run) -> String {
    let summary = Summary::of(run, run.len());
    let fixes = summary.findings.iter().map(|finding| describe_fix(run, &summary, finding).unwrap_or("none".into()));
    fixes.map(|fix| format!("Fix: {fix}\n")).collect()
}

#[test]
fn the_remedy_for_a_blamed_setting_shrinks_the_harm() {
    let (mut tried, mut useless) = (0, Vec::new());
    for (path, text) in scripts() {
        let mut script = String::new();
        for line in text.lines() {
            script.extend([line, "\n"]);
            let run = if line.contains("# findings: ") { play(&script) } else { continue };
            let summary = Summary::of(&run, run.len());
            for finding in summary.findings.iter().filter(|finding| !finding.settings().is_empty()) {
                tried += 1;
                match try_first_remedy(&run, &summary, finding) {
                    Some((_, outcome)) if outcome.helps() => {}
                    Some((_, outcome)) if NEVER_RECOVER.iter().any(|name| path.ends_with(name)) => {
                        assert!(outcome.to_string().contains("only postponed"), "{outcome}");
                    }
                    Some((remedy, outcome)) => {
                        useless.push(format!("{path}: {:?}: {}: {outcome}", finding.cause, remedy.text))
                    }
                    // A bad record that has nowhere to go can only be skipped, or stop its consumer.
                    None if finding.settings()[0].name == "on.error" => {}
                    None => useless.push(format!("{path}: no remedy for {:?}", finding.cause)),
                }
            }
        }
    }
    assert!(useless.is_empty() && tried >= 40, "{tried} tried\n{}", useless.join("\n"));
}

#[test]
fn a_remedy_that_leaves_the_old_value_in_effect_is_not_applied() {
    let run = play(
        "version 4\ncluster brokers=3\ntopic orders\nwait 1s\nreassign 1\nwait 2s\nproducer shop\nsend shop\nwait 1s\n\
         crash 1\nwait 20s",
    );
    let fix = describe_first_fix(&run).expect("a remedy");
    assert_eq!(fix.trim_end(), format!("Set replication.factor=3 on topic orders. {}", Outcome::NOT_APPLIED));
}

#[test]
fn a_replay_reports_what_got_worse() {
    let run = play(
        "version 4\ncluster brokers=2 default.replication.factor=2\ntopic orders\nwait 1s\nproducer shop\nwait 1s\n\
         stop leader(orders-0)\nwait 3s\nsend shop count=3\nwait 1s\ncrash leader(orders-0)\nwait 10s\n\
         start 1\nwait 20s",
    );
    let summary = Summary::of(&run, run.len());
    let (remedy, outcome) = try_first_remedy(&run, &summary, &summary.findings[0]).expect("a remedy");
    assert_eq!(remedy.text, "Set unclean.leader.election.enable=true on topic orders");
    assert!(
        outcome.helps() && outcome.costs(&remedy)[0].starts_with("Got worse: 3 acknowledged records"),
        "{outcome:?}"
    );
}

/// The outcome of each remedy for the last finding of a script in `scripts/work/`.
fn outcomes_of_last(name: &str) -> Vec<String> {
    let run = play(&std::fs::read_to_string(format!("tests/scenarios/scripts/work/{name}.lab")).expect("a script"));
    let summary = Summary::of(&run, run.len());
    let finding = summary.findings.last().expect("a finding");
    let outcome = |remedy: Remedy| {
        let replay = Trial::new(&remedy.apply(&run.script(), run.end().names()).expect("a change"), &run).finish();
        let after = Summary::of(&replay, replay.len());
        format!("{}. {}", remedy.text, Outcome::new(finding, &remedy, [&summary, &after], replay.end().names(), false))
    };
    propose(finding, &summary, run.end()).into_iter().map(outcome).collect()
}

#[test]
fn a_longer_poll_interval_only_hides_a_hang() {
    let hidden = "Set max.poll.interval.ms=172800000 on consumer worker. That no longer happens, but the run still \
                  ends with 11 records stuck.";
    assert_eq!(outcomes_of_last("evicted")[1], hidden);
}

#[test]
fn pauses_that_overlap_are_not_added_up() {
    assert!(outcomes_of_last("shrinks")[0].ends_with("The harm shrinks from 199 s to 19 s."));
}
