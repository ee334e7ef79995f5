//! The summary against the goals' independent counts, and the folded story. Single causes are in `scripts/summary/`.

use super::play;
use kafka_lab_analysis::goal::{Quantity, Sight};
use kafka_lab_analysis::summary::{Cause, FindingKind, GroupCause, Summarizer, Summary};
use kafka_lab_analysis::words::{Passage, describe_limit, describe_summary, folded_story};
use kafka_lab_model::ids::RecordId;
use kafka_lab_model::random::{Purpose, draw};
use kafka_lab_sim::command::Script;
use kafka_lab_sim::event::{EventKind, LogEvent};
use kafka_lab_sim::timeline::Run;
use kafka_lab_sim::{sample, soak};
use std::collections::BTreeSet;
use std::sync::Arc;

/// `SUMMARY_SEEDS=1000` searches further.
fn seeds() -> std::ops::Range<u64> {
    0..std::env::var("SUMMARY_SEEDS").map_or(24, |seeds| seeds.parse().expect("a number"))
}

/// The set-up, then steps drawn from `choices`, in which `#` becomes the step's number and `;` ends a line.
fn random_script(seed: u64, set_up: &str, choices: &[&str], ending: &str) -> String {
    let step = |step| {
        let choice = draw(seed, 0, Purpose::Script, step, choices.len() as u64) as usize;
        format!("{};", choices[choice].replace('#', &step.to_string()))
    };
    format!("version 2;{set_up};{}{ending}", (0..16).map(step).collect::<String>()).replace(';', "\n")
}

fn goal(run: &Arc<Run>, quantity: &str) -> Option<usize> {
    Quantity::parse(quantity).expect(quantity).read(&Sight::new(run, run.len())).map(|value| value as usize)
}

#[test]
fn healthy_runs_have_no_findings_at_any_moment() {
    let set_up = "version 1\ncluster brokers=2 controllers=1 partitions=2 offsets.topic.num.partitions=1 \
        transaction.state.log.num.partitions=1;producer p1;producer p2 acks=0;producer p3 transactional.id=x1;\
        consumer c1 group=g1 enable.auto.commit=true isolation.level=read_committed;\
        consumer c2 group=g2 group.protocol=consumer work.ms=40;wait 4000";
    let choices = [
        "send p1 key=k# value=#;wait 10",
        "send p2 key=k# value=#",
        "transaction p3 begin;send p3 value=#;wait 150;send p3 value=#;transaction p3 abort;wait 300",
        "transaction p3 begin;send p3 value=#;transaction p3 commit;wait 400",
        "seek c2 offset=0;wait 600",
        "consumer late#",
        "consumer c3 group=g1 enable.auto.commit=true isolation.level=read_committed;wait 1000",
    ];
    for seed in seeds().step_by(3) {
        let script = random_script(seed, set_up, &choices, "send p1 value=last");
        let (run, mut summarizer) = (play(&script), Summarizer::default());
        for moment in (0..run.len()).step_by(53).chain([run.len()]) {
            let mut findings = summarizer.seek(&run, moment).findings;
            // Each late consumer is told what it has missed.
            findings.retain(|it| {
                !matches!(it.cause, Cause::Group(GroupCause::StartedAtEnd { .. })) || !script.contains("late")
            });
            assert_eq!(findings, [], "at {moment} of\n{script}");
        }
        assert!(summarizer.counts().read > 0, "{script}");
    }
}

#[test]
fn write_findings_match_the_goals() {
    let set_up = "version 1\ncluster brokers=2 controllers=1 partitions=2 unclean.leader.election.enable=true;\
        producer p1 acks=1 retries=0 request.timeout.ms=300;producer p2 acks=0;\
        producer p3 enable.idempotence=false retries=1 request.timeout.ms=300;wait 100";
    let choices = [
        "send p1 key=k# value=#;wait 50",
        "send p2 key=k# value=#;wait 50",
        "drop-next produce p1-1;drop-next produce p2-2;\
         send p1 partition=0 value=a#;send p2 partition=1 value=b#;wait 600",
        "drop-next produce-response 2-p3;send p3 partition=1 value=#;wait 900",
        "hold 1-2;send p1 partition=0 value=#;wait 50;fence 1;wait 50;release 1-2;wait 500",
        "wait 400;send p1 value=#;crash p1",
    ];
    let mut totals = [0; 4];
    for seed in seeds().step_by(2) {
        let script = random_script(seed, set_up, &choices, "wait 5000");
        let run = play(&script);
        let summary = Summary::of(&run, run.len());
        let found =
            [summary.records(FindingKind::Lost), summary.counts.lost, summary.counts.failed, summary.counts.duplicated];
        let expected = ["lost", "vanished", "failed", "duplicates"].map(|quantity| goal(&run, quantity));
        assert_eq!(found.map(Some), expected, "{script}\n{}", describe_summary(&run, &summary));
        totals.iter_mut().zip(found).for_each(|(total, found)| *total += found);
    }
    assert!(!totals.contains(&0), "{totals:?}");
}

#[test]
fn read_findings_match_the_goals() {
    let member = "group=g1 auto.offset.reset=earliest session.timeout.ms=6000 max.poll.interval.ms=3000";
    let set_up = format!(
        "version 1\ncluster brokers=1 partitions=2 offsets.topic.num.partitions=1;producer p1;\
         consumer c1 {member} work.ms=700;consumer c2 {member};wait 4000"
    );
    let choices = [
        "send p1 partition=0 value=#;send p1 partition=1 value=#;wait 100",
        "send p1 key=k# value=#;wait 100;commit c1;wait 100",
        "commit c2;wait 1000",
        "restart c1;wait 7000",
        "freeze c2;wait 8000;thaw c2",
    ];
    let mut totals = [0; 2];
    for seed in seeds().step_by(2) {
        let script = random_script(seed, &set_up, &choices, "wait 20000");
        let run = play(&script);
        let summary = Summary::of(&run, run.len());
        let found = [FindingKind::Reprocessed, FindingKind::Skipped].map(|kind| summary.records(kind));
        assert_eq!(found.map(Some), ["done-twice", "missed"].map(|quantity| goal(&run, quantity)), "{script}");
        totals.iter_mut().zip(found).for_each(|(total, found)| *total += found);
    }
    assert!(!totals.contains(&0), "{totals:?}");
}

/// Whether the engine's own check counts alike. It looks at one offset, and forgets a loss once that is deleted.
fn losses_are_comparable(run: &Run) -> bool {
    let mut written: BTreeSet<RecordId> = BTreeSet::new();
    run.events().iter().filter(|event| event.partition.is_none_or(|id| !id.topic.is_internal())).all(|event| {
        match &event.kind {
            EventKind::Log(LogEvent::BatchAppended { batch, .. }) => {
                batch.batch.attributes.is_control() || batch.names.iter().all(|id| written.insert(*id))
            }
            EventKind::Log(
                LogEvent::LogStartMoved { .. } | LogEvent::SegmentsDeleted { .. } | LogEvent::LogCleaned { .. },
            ) => false,
            EventKind::Commanded(command) => command.word() != "delete-topic",
            _ => true,
        }
    })
}

fn lost_in_pictures(run: &Run) -> Option<usize> {
    let partitions = run.end().partitions_of_users().into_iter();
    partitions
        .map(|id| run.end().partition(id).lost_records())
        .sum::<Option<_>>()
        .filter(|_| losses_are_comparable(run))
}

#[test]
fn counts_match_the_goals_under_arbitrary_faults() {
    for script in seeds().flat_map(|seed| [sample::script(seed, 40), soak::soak(seed, 200).script]) {
        let run = Arc::new(Run::play(&script));
        let summary = Summary::of(&run, run.len());
        let context = format!("{script}\n{}", describe_summary(&run, &summary));
        assert_eq!(Some(summary.counts.acknowledged), goal(&run, "acknowledged"), "{context}");
        assert!(Some(summary.records(FindingKind::Reprocessed)) <= goal(&run, "done-twice"), "{context}");
        if let Some(lost) = lost_in_pictures(&run) {
            assert_eq!(summary.records(FindingKind::Lost), lost, "{context}");
        }
    }
}

#[test]
fn a_delayed_commit_is_blamed_on_the_transaction_version() {
    let run = play(include_str!("../../../../../tests/interop/scripts/delayed-commit-v1.lab"));
    let mut summarizer = Summarizer::default();
    assert_eq!(summarizer.seek(&run, run.len()).findings[0].cause, Cause::DelayedEndTxn { version: 1 });
    assert_eq!(summarizer.seek(&run, run.moment_of_mark("next-is-open").expect("a mark")).findings, []);
}

/// The folded story, which must account for every line in order.
fn folded(script: &str) -> String {
    let run = play(script);
    let passages = folded_story(run.events().iter().map(AsRef::as_ref));
    let covered = passages.iter().flat_map(|passage| match passage {
        Passage::Line(event) => std::slice::from_ref(event),
        Passage::Folded(fold) => &fold.events,
    });
    let lines = run.events().iter().filter(|event| !event.kind.is_bookkeeping());
    assert!(covered.map(|event| event.id).eq(lines.map(|event| event.id)));
    passages.iter().map(ToString::to_string).collect()
}

#[test]
fn a_retry_loop_is_folded_with_its_count_and_time_span() {
    let story = folded(include_str!("scripts/summary/first-batch-lost.lab"));
    assert!(story.matches("OUT_OF_ORDER_SEQUENCE_NUMBER").count() < 12, "{story}");
    assert!(story.contains("more lines like those above, until 123"), "{story}");
    assert!(story.contains(" × orders-1: Broker 2 replies to producer p1 with OUT_OF_ORDER"), "{story}");
}

#[test]
fn more_traffic_makes_the_story_no_longer_and_hides_no_fault() {
    let story = |seconds: usize| {
        let rounds = format!("wait {seconds}s\nfreeze 2\nthaw 2\n").repeat(3);
        folded(&format!(
            "version 1\ncluster brokers=2 partitions=2\nproducer p1\nconsumer c1\ntraffic p1 rate=10 keys=1\n{rounds}"
        ))
    };
    let (short, long) = (story(2), story(6));
    assert_eq!(short.lines().count(), long.lines().count(), "{long}");
    assert_eq!(long.matches("ms  Broker 2 freezes").count(), 3, "{long}");
}

#[test]
fn a_limit_says_how_far_the_run_got_and_what_to_change() {
    let script = Script::parse("version 1\ncluster brokers=2\nnetwork latency.ms=5 jitter.ms=5\nwait 60000").script;
    let text = describe_limit(&Run::play_at_most(&script, 100)).expect("cut off");
    for expected in ["limit of 100 events", "s of simulated time, in line 4", "jitter.ms=0"] {
        assert!(text.contains(expected), "{text}");
    }
    assert_eq!(describe_limit(&Run::play(&script)), None);
}
