//! "Solved" is earned: no record is dropped, and a change after launch is judged as a migration.

use kafka_lab_design::brief::Brief;
use kafka_lab_design::design::{Check, Knob, Outcome};
use kafka_lab_design::topology::{Edit, Finding, NodeId, Setting, System};

use super::{attack, brief, briefs, changed, find, version_1_briefs};

#[test]
fn committing_before_the_work_only_passes_where_the_story_allows_a_loss() {
    let mut passed = Vec::new();
    for brief in briefs() {
        let solution = changed(&brief, &brief.solutions()[1], "", true);
        for node in solution.nodes().into_iter().filter(|node| node.instances.is_some()) {
            let mut topology = solution.topology.clone();
            topology
                .apply(&Edit::Set(node.id, Setting::Knob(Knob::Commit), "before".into()), &solution.context)
                .unwrap();
            let system = solution.with_topology(topology);
            if brief.promises(true).iter().all(|promise| attack(&system, &promise.check).is_kept()) {
                passed.push(brief.title.clone());
            }
        }
    }
    passed.dedup();
    assert_eq!(passed, ["A clickstream", "A clickstream across zones"]);
}

/// Hosts have stored scores out of these totals, and a full score means that the brief is complete.
#[test]
fn the_briefs_keep_their_released_totals() {
    let total = |is_surprised: bool| {
        move |brief: &Brief| {
            let system = System::new(brief.start_topology(), brief.context(false));
            let given = brief.promises(is_surprised && brief.has_scored_surprise());
            system.promises(&given).iter().map(|it| it.weight).sum::<u8>()
        }
    };
    let briefs = version_1_briefs();
    assert_eq!(briefs.iter().map(total(false)).collect::<Vec<_>>(), [24, 16, 22, 22, 19, 25, 20, 21, 21, 19, 23]);
    assert_eq!(briefs.iter().map(total(true)).collect::<Vec<_>>(), [28, 21, 26, 26, 19, 25, 23, 26, 26, 19, 28]);
}

/// Launches the exchange's first solution with `before`, changes it by `after`, and attacks its order.
fn migrate(before: &str, after: &str, had_librdkafka: bool) -> (System, Check, Finding) {
    let (brief, check) = (brief("An exchange"), Check::Ordered { by: "symbol".into() });
    let solution = &brief.solutions()[0];
    let (launched, now) = (changed(&brief, solution, before, had_librdkafka), changed(&brief, solution, after, true));
    assert!(attack(&now, &check).is_kept(), "the design itself is fine");
    let finding = find(&now, &check, Some(&launched));
    (now, check, finding)
}

#[test]
fn more_partitions_break_the_order_in_a_run_that_adds_them() {
    for partitions in [36, 48] {
        let (system, _, finding) = migrate("", &format!("[topic orders];partitions={partitions}"), false);
        let growth = format!("from 24 to {partitions} partitions");
        assert!(finding.is_migration() && finding.verdict.says.contains(&growth), "{finding:?}");
        let story = super::runs::watch(&system, &finding).unwrap();
        assert!(story.contains(&growth) && story.contains("2 1(late)"), "{story}");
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
    assert_eq!(migrate("", "[topic orders];partitions=18", false).2.verdict.outcome, Outcome::Unknown);
}

#[test]
fn a_launched_topic_cannot_be_swapped_for_another() {
    let (launched, check, _) = migrate("", "", false);
    let mut renamed = launched.topology.clone();
    renamed.apply(&Edit::Rename(NodeId::Topic(0), "fresh".into()), &launched.context).unwrap();
    assert_eq!(find(&launched.with_topology(renamed), &check, Some(&launched)).verdict.outcome, Outcome::Unknown);
}

#[test]
fn a_processor_that_is_added_after_launch_delivers_the_old_records_again() {
    let (brief, check) = (brief("Your first system"), Check::ExactlyOnce { group: "ledger".into() });
    let detour = "[processor check];from=topic orders;commit=transaction;[topic checked];from=processor check;\
                  [group ledger];from=topic checked;isolation.level=read_committed";
    for (solution, upserts) in brief.solutions().iter().zip([true, false]) {
        let [launched, now] = ["", detour].map(|changes| changed(&brief, solution, changes, false));
        assert!(attack(&now, &check).is_kept(), "the design itself is fine");
        let finding = find(&now, &check, Some(&launched));
        assert_eq!((finding.verdict.is_kept(), finding.is_migration()), (upserts, !upserts), "{finding:?}");
    }
}
