//! Four published systems, as release `e5477b67` saved them. `SOURCES.md` credits the articles.

use kafka_lab_design::topology::{NodeId, System};

use super::runs::{contents, live};
use super::{own_system, own_verdicts};

fn edited(text: &str, edits: &[(&str, &str)]) -> System {
    let migrated = own_system(text).topology.to_string();
    assert_eq!(migrated, text.replace("version 3", "version 5"), "it opens whole");
    own_system(&edits.iter().fold(migrated, |text, (old, new)| text.replace(old, new)))
}

#[track_caller]
fn assert_broken(system: &System, expected: &[&str]) {
    let broken = own_verdicts(system).into_iter().filter(|(_, verdict)| !verdict.is_kept());
    let (ids, reasons): (Vec<_>, Vec<_>) = broken.map(|(promise, verdict)| (promise.id, verdict.says)).unzip();
    assert_eq!(ids, expected, "{reasons:#?}");
}

#[test]
fn slack_loses_jobs_until_it_waits_for_all_replicas() {
    let text = include_str!("slack.txt");
    assert_broken(&edited(text, &[]), &["one-failure", "at-least-once-destination-redis"]);
    assert_broken(&edited(text, &[("acks=1", "acks=all"), ("election.enable=true", "election.enable=false")]), &[]);
}

#[test]
fn the_new_york_times_keeps_everything_for_years() {
    let edits = [("replay=8760h\nat-least-once=destination search", "rebuild=asset 8760h")];
    let system = edited(include_str!("new-york-times.txt"), &edits);
    assert_broken(&system, &[]);
    assert!(system.figures().iter().any(|it| it.normal.says.contains("full in 12.5 years")), "{:?}", system.figures());
}

#[test]
fn shopify_keeps_last_values_and_deletes() {
    let edits = [
        ("[source debezium]", "[source debezium];origin=database-changes"),
        ("at-least-once=destination search", "rebuild=row 8760h;deletes=row 24h"),
    ];
    assert_broken(&edited(include_str!("shopify.txt"), &edits), &[]);
}

#[test]
fn uber_charges_once_with_an_idempotency_key() {
    let text = include_str!("uber.txt");
    assert_broken(&edited(text, &[]), &["exactly-once-destination-pay"]);
    assert_broken(&edited(text, &[("kind=service", "kind=service;idempotency-key=true")]), &[]);
}

#[test]
fn a_failed_call_only_shows_on_its_own_route() {
    let system = own_system(include_str!("uber.txt"));
    let flows = [8_000, 14_000, 20_000].map(|ms| live(&system, ms));
    let has_failed = |node| flows.iter().any(|flow| contents(flow, node).contains("failed"));
    assert_eq!([NodeId::Topic(0), NodeId::Destination(1)].map(has_failed), [true, false]);
}
