//! Each dial changes its readout as it would in Kafka.

/// A quantity of the first world after these moves.
fn after(scene: &str, moves: &[(&str, i64)], quantity: &str) -> i64 {
    super::after(scene, moves).read(quantity).expect(quantity)
}

#[test]
fn a_batch_has_the_orders_that_arrive_while_it_lingers() {
    // An order arrives every 900 ms, and the first opens the batch.
    let sizes =
        ["5 ms", "1 s", "3 s", "5 s"].map(|it| after("01a", &[(&format!("linger: {it}"), 14)], "last-batch p1"));
    assert_eq!(sizes, [1, 2, 4, 6]);
    assert_eq!(after("why-fast", &[("linger: 600 ms", 6)], "last-batch p1"), 6);
}

#[test]
fn ending_the_program_loses_what_was_not_flushed() {
    assert!(after("01a", &[("linger: 5 s", 4), ("end", 1)], "vanished") >= 2);
    assert_eq!(after("01a", &[("linger: 5 s", 4), ("flush", 0)], "flushing p1"), 1);
    assert_eq!(after("01a", &[("end", 5)], "running p1"), 0);
}

#[test]
fn an_order_that_was_sent_is_only_lost_if_it_never_arrives() {
    let moves = [("linger: 5 s", 4), ("Cut off broker 1", 0), ("flush", 1), ("end", 1)];
    assert!(after("01a", &moves, "vanished") >= 2);
    assert_eq!(after("01a", &[("linger: 5 s", 4), ("flush", 0), ("end", 1)], "vanished"), 0);
}

#[test]
fn a_queue_keeps_what_its_reader_has_not_finished_and_a_log_keeps_everything() {
    let (fast, slow) = ([("speed: 4 a second", 8), ("new", 4)], [("speed: 0.25 a second", 8), ("new", 4)]);
    let [fast, slow] = [fast, slow].map(|moves| super::after("02", &moves));
    // Nineteen orders had been placed before the new reader.
    assert!(fast.read("unseen c2") >= Some(18) && slow.read("unseen c2") <= Some(12));
    assert_eq!([fast, slow].map(|game| game.read_in(1, "unseen c2")), [Some(0); 2]);
}

#[test]
fn a_crash_repeats_orders_if_the_commit_comes_after_the_work_and_skips_them_if_it_comes_before() {
    let harm = ["commit: after work", "commit: before work"].map(|dial| {
        let mut game = super::after("02a", &[(dial, 0)]);
        super::play_until(&mut game, |game| game.read("in-hand c1") == Some(3));
        game.make("crash");
        super::play(&mut game, 6_000);
        ["duplicated", "skipped"].map(|quantity| game.read(quantity))
    });
    assert_eq!(harm, [[Some(1), Some(0)], [Some(0), Some(3)]]);
}

#[test]
fn more_partitions_stop_the_backlog_unless_one_key_is_hot() {
    assert!(after("03", &[("", 10)], "backlog-growth") > 0);
    assert!(after("03", &[("partitions: 4", 14)], "backlog-growth") <= 0);
    assert!(after("03", &[("partitions: 4", 6), ("hot: 60%", 8)], "backlog-growth") >= 4);
}

#[test]
fn a_slow_follower_stays_in_sync_and_every_order_waits_for_it() {
    for (delay, ms) in [("0.5 s", 500), ("2 s", 2_000), ("4 s", 4_000)] {
        let moves = [(&*format!("delay: {delay}"), 20)];
        assert!(after("04", &moves, "longest-wait-ms p1") >= 2 * ms, "{delay}");
        assert_eq!(after("04", &moves, "isr"), 3, "{delay}");
    }
    // Four hops of 300 ms, and two more if the follower's fetch isn't at the leader yet.
    assert!(after("04", &[("Crash broker 3", 8)], "wait-ms p1") <= 1_805);
}

#[test]
fn a_cut_off_leader_still_believes_that_it_leads_and_a_dead_one_does_not() {
    assert_eq!(
        ["Cut off", "Crash"].map(|it| after("04a", &[(&format!("{it} broker 1"), 6)], "believed-leaders")),
        [2, 1]
    );
}

#[test]
fn a_higher_minimum_refuses_orders_instead_of_losing_them() {
    let outcome = |minimum: &str| {
        let moves = [(minimum, 1), ("freeze", 6), ("power", 8)];
        let game = super::after("05", &moves);
        ["lost", "failed"].map(|quantity| game.read_in(1, quantity).expect(quantity))
    };
    let [one, two] = ["minimum: 1", "minimum: 2"].map(outcome);
    assert!(one[0] > 0 && two[0] == 0 && two[1] > one[1], "{one:?} {two:?}");
}

#[test]
fn a_cleaned_log_has_one_record_for_each_key_and_its_newest_segment() {
    for keys in [3, 8, 12] {
        let moves = [(&*format!("keys: {keys}"), 4), ("cleaner", 8)];
        let [rows, cleaned] = ["rows c1", "cleaned-to"].map(|quantity| after("05a", &moves, quantity));
        // It also leaves the record that arrives while it runs.
        assert!(rows == keys && (keys + 1..=keys + 2).contains(&cleaned), "{rows} rows and {cleaned} records");
    }
}

#[test]
fn only_an_eager_rebalance_stops_the_partitions_that_stay() {
    let stopped = ["eager", "cooperative", "KIP-848"]
        .map(|it| after("07", &[(&format!("protocol: {it}"), 6), ("slow", 1), ("consumers: 3", 4)], "unread"));
    assert!(stopped[0] >= 2 && stopped[1] == 0 && stopped[2] == 0, "{stopped:?}");
}

#[test]
fn idempotence_stops_a_retrys_double_but_not_a_successors() {
    let doubles = |setting, fault| after("08", &[(setting, 5), (fault, 8)], "doubled");
    assert_eq!([doubles("idempotence: off", "reply"), doubles("idempotence: on", "reply")], [1, 0]);
    assert!(doubles("idempotence: on", "freeze") > 0);
}

/// Charged twice, never charged, and waiting behind a bad order.
#[test]
fn no_way_to_treat_every_failure_alike_gets_through_an_outage_and_a_bad_order() {
    let harm = |choice: &String| {
        let game = super::after("failing-work", &[(&format!("failure: {choice}"), 1), ("outage", 9), ("bad", 6)]);
        let count = |name| game.read(name).expect(name) > 0;
        (choice.clone(), ["charged-twice", "never-charged", "behind-bad-order"].map(count))
    };
    let game = super::game("failing-work");
    let dial = game.toy().controls.iter().find(|control| control.id == "failure").expect("its dial");
    let expected = [
        ("skip", [false, true, false]),
        ("set aside", [false, true, false]),
        ("retry", [true, false, true]),
        ("crash", [true, false, true]),
    ];
    assert_eq!(dial.values.iter().map(harm).collect::<Vec<_>>(), expected.map(|(it, harm)| (it.to_owned(), harm)));
}

#[test]
fn the_optional_lessons_dials_have_their_effects() {
    let both = |scene, dial, values: [&str; 2], then: (&str, i64), quantity| {
        values.map(|value| after(scene, &[(&format!("{dial}: {value}"), 4), then], quantity))
    };
    assert_eq!(both("follower-reads", "reads", ["the leader", "own zone"], ("", 1), "remote-readers"), [2, 0]);
    assert_eq!(both("streams-and-tables", "grace", ["0 s", "2 min"], ("click", 1), "dropped-late"), [1, 0]);
    let undone = both("share-groups", "group", ["consumer group", "share group"], ("video", 7), "unfinished g1");
    assert!(undone[0] >= 7 && undone[1] <= 3, "{undone:?}");
    let remote = both("tiered-storage", "local", ["1 h", "2 s"], ("", 4), "local-start 1");
    assert!(remote[0] == 0 && remote[1] >= 12, "{remote:?}");
}
