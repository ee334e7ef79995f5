//! "Solved" is earned: no record is dropped, and a change after launch is judged as a migration.

use kafka_lab::design::{Check, Commit, Finding, Migration, Outcome, Replay, Sizing};
use kafka_lab::event::EventKind;
use kafka_lab::timeline::Run;

use super::{attack, brief, briefs, changed, find};

#[test]
fn committing_before_the_work_only_passes_where_the_story_allows_a_loss() {
    let mut passed = Vec::new();
    for brief in briefs() {
        let solution = Sizing::new(brief.solutions().remove(0), brief.workload(true));
        for index in 0..solution.design.groups.len() {
            let mut sizing = solution.clone();
            sizing.design.groups[index].commit = Commit::BeforeWork;
            if brief.promises(true).iter().all(|promise| attack(&sizing, &promise.check).is_kept()) {
                passed.push(brief.title.clone());
            }
        }
    }
    passed.dedup();
    assert_eq!(passed, ["A clickstream"]);
}

/// Hosts have stored scores out of these totals, and a full score means that the brief is complete.
#[test]
fn the_briefs_keep_their_released_totals() {
    let total = |is_surprised| {
        move |brief: &kafka_lab::design::Brief| brief.promises(is_surprised).iter().map(|it| it.weight).sum::<u8>()
    };
    let briefs = briefs();
    assert_eq!(briefs.iter().map(total(false)).collect::<Vec<_>>(), [22, 25, 19, 21, 16, 24, 21, 19, 23, 22, 20]);
    assert_eq!(briefs.iter().map(total(true)).collect::<Vec<_>>(), [26, 25, 19, 26, 21, 28, 26, 19, 28, 26, 23]);
}

/// Launches the exchange's first solution with `before`, changes it by `after`, and attacks its order.
fn migrate(before: &str, after: &str, had_librdkafka: bool) -> (Sizing, Check, Finding) {
    let (brief, check) = (brief("An exchange"), Check::Ordered { by: "symbol".to_owned() });
    let solution = &brief.solutions()[0];
    let (launched, now) = (changed(&brief, solution, before, had_librdkafka), changed(&brief, solution, after, true));
    assert!(attack(&now, &check).is_kept(), "the design itself is fine");
    let finding = find(&now, &check, Some(&launched));
    (now, check, finding)
}

#[test]
fn more_partitions_break_the_order_in_a_run_that_adds_one() {
    for cluster in ["zones=1", "zones=3", "brokers=6;zones=3;rack-aware=false"] {
        let (sizing, check, finding) = migrate("", &format!("[topic];partitions=36;[cluster];{cluster}"), false);
        assert!(finding.is_migration() && finding.verdict.says.contains("from 24 to 36 partitions"), "{finding:?}");
        let Replay { script, scale, .. } = Replay::new(&sizing, Some(&check), &finding.verdict).unwrap();
        assert!(scale.unwrap().contains("2 of your 36 partitions"));
        assert!(script.contains("topic orders partitions=2"), "{script}");
        let run = Run::play(&kafka_lab::command::Script::parse(&script).script);
        let read = run.events().iter().flat_map(|event| match &event.kind {
            EventKind::RecordsRead { records, .. } => records.iter().map(|(_, record)| record.count).collect(),
            _ => Vec::new(),
        });
        assert_eq!(read.collect::<Vec<_>>(), [2, 1], "{script}");
    }
}

#[test]
fn another_key_or_partitioner_breaks_the_order_if_it_was_in_use() {
    let crc = "[producer];partitioner=consistent_random";
    assert!(migrate("[producer];key=trader", "", false).2.is_migration());
    assert!(migrate(crc, "", true).2.is_migration());
    assert!(migrate(crc, "", false).2.verdict.is_kept(), "no producer used that partitioner at launch");
    assert!(migrate("", "[cluster];brokers=6;[group matcher];consumers=36", false).2.verdict.is_kept());
}

#[test]
fn partitions_cannot_shrink() {
    assert_eq!(migrate("", "[topic];partitions=18", false).2.verdict.outcome, Outcome::Unknown);
}

#[test]
fn records_without_a_key_have_nothing_to_move() {
    let brief = brief("A job queue");
    let [launched, now] = ["", "[topic];partitions=36"].map(|it| changed(&brief, &brief.solutions()[0], it, false));
    assert_eq!(Migration::between(&launched, &now), Migration::InPlace);
}
