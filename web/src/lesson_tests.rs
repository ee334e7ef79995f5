//! A lesson's logic that needs no browser. Tests in that crate would make Cargo compile it a second time.

use web_lesson::opener::wires::goal;
use web_lesson::practice::deployment::plan::{CONSUMERS, PARTITIONS, Plan};
use web_lesson::steps::reading::Stretch;
use web_playback::player::Moment;

#[test]
fn each_moment_of_a_beat_belongs_to_one_piece() {
    let stretch = Stretch { begins: Moment(10), stops: vec![Moment(14), Moment(14), Moment(20)], before: 2 };
    let at = [10, 14, 15, 20, 99].map(|moment| stretch.piece_at(Moment(moment)));
    assert_eq!(at, [0, 0, 2, 2, 2]);
    assert_eq!(stretch.piece(0), (Moment(10), Moment(14)));
    assert_eq!(stretch.piece(2), (Moment(14), Moment(20)));
    assert_eq!(stretch.asks_at(), Moment(14));
}

#[test]
fn fixed_names_spare_a_group_its_rebalances() {
    let plan = Plan::default();
    let (random, fixed) = (plan.deploy(), Plan { has_names: true, ..plan }.deploy());
    assert!(random.iter().all(|outcome| outcome.rolled.rebalances >= 3));
    assert!(random.is_sorted_by(|older, newer| newer.rolled.stopped_ms < older.rolled.stopped_ms));
    assert!(fixed.iter().all(|outcome| outcome.rolled.rebalances == 0));
    assert!(random.iter().all(|outcome| outcome.script.is_some() && outcome.repeated == 0));
}

#[test]
fn the_largest_plan_is_played_but_not_watched() {
    let plan = Plan { consumers: CONSUMERS.most, partitions: PARTITIONS.most, ..Plan::default() };
    let outcomes = plan.deploy();
    assert!(outcomes.iter().all(|outcome| outcome.script.is_none() && outcome.rolled.rebalances > 0));
}

#[test]
fn few_connections_only_count_with_all_programs_and_then_stay_ticked() {
    assert!(!goal(None, 2, 1).has_result());
    let tangled = goal(None, 18, 81);
    assert!(tangled.has_result() && !tangled.is_won());
    let won = goal(Some(tangled), 18, 18);
    assert!(goal(Some(won), 2, 1).is_won());
}
