//! Each dial changes its readout as it would in Kafka.

use super::{game, play};

/// A reading, after these moves with so many real seconds after each.
fn after(scene: &str, moves: &[(&str, i64)], reading: &str) -> i64 {
    let mut game = game(scene);
    for (text, seconds) in moves {
        assert!(text.is_empty() || game.make(text), "{scene} has no move `{text}`");
        play(&mut game, seconds * 1_000);
    }
    game.read(reading).expect(reading)
}

#[test]
fn a_batch_has_the_orders_that_arrive_while_it_lingers() {
    // An order arrives every 900 ms, and the first opens the batch.
    let sizes = ["5 ms", "1 s", "3 s", "5 s"].map(|it| after("01a", &[(&format!("linger: {it}"), 14)], "batch"));
    assert_eq!(sizes, [1, 2, 4, 6]);
    assert_eq!(after("why-fast", &[("linger: 600 ms", 6)], "batch"), 6);
}

#[test]
fn ending_the_program_loses_what_was_not_flushed() {
    assert!(after("01a", &[("linger: 5 s", 4), ("end", 1)], "dropped") >= 2);
    assert_eq!(after("01a", &[("linger: 5 s", 4), ("flush", 0)], "flushing"), 1);
    assert_eq!(after("01a", &[("end", 5)], "ended"), 1);
}

#[test]
fn an_order_that_was_sent_is_only_lost_if_it_never_arrives() {
    let moves = [("linger: 5 s", 4), ("Cut off broker 1", 0), ("flush", 1), ("end", 1)];
    assert!(after("01a", &moves, "dropped") >= 2);
    assert_eq!(after("01a", &[("linger: 5 s", 4), ("flush", 0), ("end", 1)], "dropped"), 0);
}

#[test]
fn a_queue_keeps_what_its_reader_has_not_finished_and_a_log_keeps_everything() {
    let (fast, slow) = ([("speed: 4 a second", 8), ("new", 4)], [("speed: 0.25 a second", 8), ("new", 4)]);
    assert!(after("02", &fast, "old") <= 1);
    assert!(after("02", &slow, "old") >= 7);
    assert_eq!([fast, slow].map(|moves| after("02", &moves, "other.old")), [19, 19]);
}

#[test]
fn retention_goes_by_age_and_overtakes_a_slow_reader() {
    // An order arrives every second, and a segment has two.
    for seconds in [4, 12, 20] {
        let stored = after("02a", &[(&format!("retention: {seconds} s"), 10)], "records");
        assert!((seconds..=seconds + 3).contains(&stored), "{stored} after {seconds} s");
    }
    let skipped = ["0.1", "2"].map(|it| after("02a", &[(&format!("speed: {it} a second"), 16)], "skipped"));
    assert!(skipped[0] > 0 && skipped[1] == 0, "{skipped:?}");
}

#[test]
fn more_partitions_stop_the_backlog_unless_one_key_is_hot() {
    assert!(after("03", &[("", 10)], "growth") > 0);
    assert!(after("03", &[("partitions: 4", 14)], "growth") <= 0);
    assert!(after("03", &[("partitions: 4", 6), ("hot: 60%", 8)], "growth") >= 4);
}

#[test]
fn a_slow_follower_stays_in_sync_and_every_order_waits_for_it() {
    for (delay, ms) in [("0.5 s", 500), ("2 s", 2_000), ("4 s", 4_000)] {
        let moves = [(&*format!("delay: {delay}"), 20)];
        assert!(after("04", &moves, "longest-wait") >= 2 * ms, "{delay}");
        assert_eq!(after("04", &moves, "in-sync"), 3, "{delay}");
    }
    // Four hops of 300 ms, and two more if the follower's fetch isn't at the leader yet.
    assert!(after("04", &[("Crash broker 3", 8)], "wait") <= 1_805);
}

#[test]
fn a_cut_off_leader_still_believes_that_it_leads_and_a_dead_one_does_not() {
    assert_eq!(["Cut off", "Crash"].map(|it| after("04a", &[(&format!("{it} broker 1"), 6)], "leaders")), [2, 1]);
}

#[test]
fn a_higher_minimum_refuses_orders_instead_of_losing_them() {
    let outcome = |minimum: &str| {
        let moves = [(minimum, 1), ("freeze", 6), ("power", 8)];
        ["other.lost", "other.refused"].map(|reading| after("05", &moves, reading))
    };
    let [one, two] = ["minimum: 1", "minimum: 2"].map(outcome);
    assert!(one[0] > 0 && two[0] == 0 && two[1] > one[1], "{one:?} {two:?}");
}

#[test]
fn a_cleaned_log_has_one_record_for_each_key_and_its_newest_segment() {
    for keys in [3, 8, 12] {
        let moves = [(&*format!("keys: {keys}"), 4), ("cleaner", 8)];
        let [rows, cleaned] = ["rows", "cleaned"].map(|reading| after("05a", &moves, reading));
        // It also leaves the record that arrives while it runs.
        assert!(rows == keys && (keys + 1..=keys + 2).contains(&cleaned), "{rows} rows and {cleaned} records");
    }
}

#[test]
fn only_an_eager_rebalance_stops_the_partitions_that_stay() {
    let stopped = ["eager", "cooperative", "KIP-848"]
        .map(|it| after("07", &[(&format!("protocol: {it}"), 6), ("slow", 1), ("packers: 3", 4)], "stopped"));
    assert!(stopped[0] >= 2 && stopped[1] == 0 && stopped[2] == 0, "{stopped:?}");
}

#[test]
fn idempotence_stops_a_retrys_double_but_not_a_successors() {
    let doubles = |setting, fault| after("08", &[(setting, 5), (fault, 8)], "doubles");
    assert_eq!([doubles("idempotence: off", "reply"), doubles("idempotence: on", "reply")], [1, 0]);
    assert!(doubles("idempotence: on", "freeze") > 0);
}

#[test]
fn the_optional_lessons_dials_have_their_effects() {
    let both = |scene, dial, values: [&str; 2], then: (&str, i64), reading| {
        values.map(|value| after(scene, &[(&format!("{dial}: {value}"), 4), then], reading))
    };
    assert_eq!(both("follower-reads", "reads", ["the leader", "own zone"], ("", 1), "remote-readers"), [2, 0]);
    assert_eq!(both("streams-and-tables", "grace", ["0 s", "2 min"], ("click", 1), "late"), [1, 0]);
    let undone = both("share-groups", "group", ["consumer group", "share group"], ("video", 7), "undone");
    assert!(undone[0] >= 7 && undone[1] <= 3, "{undone:?}");
    let remote = both("tiered-storage", "local", ["1 h", "2 s"], ("", 4), "local-start");
    assert!(remote[0] == 0 && remote[1] >= 12, "{remote:?}");
}
