//! The cause of each missed poll is read from the consumer's timeline, also once a live world has forgotten that.

use kafka_lab_analysis::summary::{Cause, Finding, FindingKind, Origin, Summary, WorkCause};
use kafka_lab_model::ids::{ConsumerIndex, Tick};
use kafka_lab_play::live::LiveCluster;
use kafka_lab_sim::command::Script;
use kafka_lab_sim::consumer_timeline::SPANS_KEPT;

use super::play;

const SET_UP: &str = "version 4
cluster brokers=1 offsets.topic.num.partitions=1 offsets.topic.replication.factor=1
topic orders
producer p1
consumer c1 group.id=g1 topic=orders auto.offset.reset=earliest max.poll.interval.ms=10s work.ms=1 slow.on=slow";

/// The causes of all findings, each followed by its origins.
fn causes(summary: &Summary) -> Vec<Origin> {
    let mut all = Vec::new();
    for &Finding { cause, event, tick, ref origins, .. } in &summary.findings {
        all.push(Origin { cause, event, tick, is_ongoing: false });
        all.extend(origins);
    }
    all
}

fn missed_polls(summary: &Summary) -> Vec<Cause> {
    let mut missed = Vec::from_iter(causes(summary).into_iter().filter(|it| it.cause.is_missed_poll()));
    missed.sort_by_key(|it| it.event);
    missed.iter().map(|it| it.cause).collect()
}

fn summary(script: &str) -> Summary {
    let run = play(script);
    Summary::of(&run, run.len())
}

#[test]
fn a_slow_record_is_blamed_although_quick_ones_took_most_of_the_interval() {
    let script = format!("{SET_UP} slow.ms=12s\nsend p1 topic=orders count=8\nsend p1 value=slow\nwait 40s");
    let causes = missed_polls(&summary(&script.replace("work.ms=1 ", "work.ms=1s ")));
    assert_eq!(causes[0], Cause::PollIntervalTooShort { interval_ms: 10_000 });
}

#[test]
fn a_blocked_commit_is_followed_to_its_cause() {
    let script = format!(
        "{SET_UP} enable.auto.commit=false slow.ms=1s\nprocess c1 service=cards\nwait 6s
        send p1 topic=orders value=slow\nwait 500\ncut c1-1\nwait 12s\nheal c1-1\nwait 60s"
    );
    let causes = Vec::from_iter(causes(&summary(&script)).iter().map(|it| it.cause));
    let awaited = Cause::Work(WorkCause::AwaitedCommit { consumer: ConsumerIndex(1) });
    assert!(causes.array_windows().any(|[cause, origin]| cause.is_missed_poll() && *origin == awaited), "{causes:?}");
}

#[test]
fn two_causes_stay_apart_and_outlast_a_live_timeline() {
    let script = format!(
        "{SET_UP} enable.auto.commit=false slow.ms=1\nprocess c1 service=cards retries=20 retry.backoff.ms=1s\nwait 6s
        service cards down ms=13s\nsend p1 topic=orders\nwait 40s
        work c1 ms=4s\nsend p1 topic=orders count=3\nwait 11s\nwork c1 ms=1\nwait 40s
        send p1 topic=orders count={}\nwait 20s",
        3 * SPANS_KEPT
    );
    let run = play(&script);
    let replayed = Summary::of(&run, run.len());
    let causes = missed_polls(&replayed);
    assert!(matches!(causes[..], [Cause::RetriesOutlastPoll { .. }, Cause::PollIntervalExceeded { .. }]), "{causes:?}");

    let mut live = LiveCluster::start(&Script::parse(&script).script, None);
    live.seek(run.end().tick);
    let timeline = live.world().timeline(ConsumerIndex(1)).expect("a timeline");
    assert_eq!(timeline.poll_loop.at(Tick(70_000)), None, "both are forgotten");
    let summary = live.summarizer().summary(live.world());
    assert_eq!(missed_polls(&summary), causes);
    assert_eq!(summary.records(FindingKind::Reprocessed), replayed.records(FindingKind::Reprocessed));
}
