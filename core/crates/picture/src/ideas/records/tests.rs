use super::IDEAS;
use crate::command::Script;
use crate::frame::{Frame, Terms, on_stage};
use crate::ideas::{Context, illustrate};
use crate::timeline::Run;

const TWO_ORDERS: &str = "send p1 key=ada value=+50; send p1 key=bo value=+20; wait 60";
const READER: &str = "consumer c1 poll=hand auto.offset.reset=earliest";
const PARTITIONS: &str =
    "cluster brokers=3 controllers=1 partitions=3 replication.factor=1; producer p1 metadata.max.age.ms=1000";
const GROUP: &str = "cluster brokers=1 partitions=2 offsets.topic.num.partitions=1; producer p1; \
    consumer c1 group=g1 enable.auto.commit=true; consumer c2 group=g1 work.ms=30000 max.poll.interval.ms=20000; \
    wait 10000; send p1 partition=1 key=ada value=1; wait 100";
/// The cleaner starts at the end of this.
const COMPACTED: &str = "cluster brokers=1 cleanup.policy=compact segment.ms=1000 delete.retention.ms=1000 \
    min.cleanable.dirty.ratio=0; producer p1; consumer c1 poll=hand auto.offset.reset=earliest program=latest; \
    send p1 key=ada value=1; send p1 key=bo value=2; wait 100; poll c1; wait 100; send p1 key=ada value=null; \
    send p1 key=bo value=3; wait 1800; send p1 key=bo value=4; wait 12999";

/// Commands are separated by semicolons.
fn play(setup: &str, step: &str) -> Run {
    let parsed = Script::parse(&format!("version 1; {setup}; mark step; {step}\n").replace("; ", "\n"));
    assert_eq!(parsed.problems, []);
    Run::play(&parsed.script)
}

fn frame_at(run: &Run, moment: usize, ideas: &str) -> Frame {
    let (world, step_start) = (run.world_at(moment), run.moment_of_mark("step").expect("the mark").min(moment));
    let context = Context { run, moment, world: &world, step_start, terms: Terms::ALL, asking: false };
    let mut frame = on_stage(&world, None);
    illustrate(&context, "logs", &ideas.split(", ").map(String::from).collect::<Vec<_>>(), &mut frame);
    frame
}

/// Checks the facts that the last picture states. Those that start with `!` must be absent.
#[track_caller]
fn check(setup: &str, step: &str, ideas: &str, facts: &[&str]) {
    let run = play(setup, step);
    let spoken = frame_at(&run, run.len(), ideas).picture.spoken.join("\n");
    for fact in facts {
        assert_ne!(spoken.contains(fact.trim_start_matches('!')), fact.starts_with('!'), "`{fact}` in:\n{spoken}");
    }
}

#[test]
fn a_batch_waits_and_is_then_stored_or_lost() {
    let setup = "cluster brokers=1; producer p1 linger.ms=100";
    let after = |rest, facts| check(setup, &format!("{TWO_ORDERS}; {rest}"), "batches", facts);
    after("wait 10", &["ada +50, bo +20.", "batch waits for 30 ms", "2 records not sent yet"]);
    after("flush p1; wait 1", &["bo +20 (sent)", "2 records in 1 batch"]);
    after("wait 200", &["ada +50 (at 0), bo +20 (at 1)", "offsets 0 to 1, one batch"]);
    after("crash p1", &["bo +20 (lost)", "2 records never sent"]);
    check(PARTITIONS, "wait 1", "bootstrap", &["has partition 2 broker 3"]);
}

#[test]
fn the_time_of_the_commit_decides_between_repeated_and_skipped_work() {
    let setup = format!("cluster brokers=1; producer p1; {READER} work.ms=1000; {TWO_ORDERS}; poll c1; wait 60");
    let after = |step, facts| check(&setup, step, "offsets, work packed, jump, kept", facts);
    after("wait 1200", &["ada +50 (done), bo +20 (to do)", "position 2", "!committed"]);
    after("wait 1200; restart c1; poll c1; wait 3000", &["ada +50 (twice), bo +20 (done)", "back from 2 to 0"]);
    after("commit c1; wait 60", &["c1 has already committed", "2 records still here"]);
    after("commit c1; wait 1200; restart c1", &["bo +20 never packed: c1 committed first, then crashed", "!again"]);
    after("wait 2200; commit c1; wait 60; restart c1", &["committed 2", "!never", "!again"]);
    after("wait 2200; seek c1 offset=0; poll c1; wait 3000", &["2 orders packed again: c1 jumped"]);
}

#[test]
fn only_a_reader_that_starts_at_the_end_skips_old_records() {
    let setup = format!("cluster brokers=1; producer p1; {TWO_ORDERS}");
    check(&setup, "consumer c1", "late-start", &["c1 skips 2 old records"]);
    check(&setup, READER, "late-start", &["!skip"]);
}

#[test]
fn each_record_changes_its_row_unless_the_program_ignores_it() {
    let setup = format!("cluster brokers=1; producer p1; {READER}; {TWO_ORDERS}; send p1 key=ada value=-30; wait 60");
    let run = |version| format!("deploy c1 program=balances-{version}; poll c1; wait 60");
    check(&setup, &run("v1"), "fold, running-totals", &["ada -30, ada's row still 50", "ignored the refund"]);
    check(&format!("{setup}; {}", run("v1")), &run("v2"), "rebuilt", &["ada now has 20, not 50"]);
    let repaired = format!("{}; {}", run("v1"), run("v2"));
    check(&setup, &repaired, "fold, running-totals", &["row 50 → 20", "offset 0, = 50", "offset 2, = 20", "!skip"]);
}

#[test]
fn retention_drops_a_whole_file_under_its_reader() {
    let setup = format!(
        "cluster brokers=1 segment.ms=86400000 retention.ms=172800000; producer p1; {READER}; {TWO_ORDERS}; \
        wait 1d; {TWO_ORDERS}"
    );
    check(&setup, "wait 1h", "segments age", &["offsets 2 to 3, file 2.log.", "0.log: 25 h, limit 2 days", "!deleted"]);
    let facts = ["offsets 0 to 1, 0.log deleted", "bo +20 is missing from offset 1", "1 whole file deleted"];
    check(&setup, "wait 25h", "segments age", &facts);
    check(&setup, "wait 25h; poll c1; wait 60", "deleted, last-poll", &["0 to 1, deleted", "c1 missed 2 records"]);
}

#[test]
fn a_hash_is_divided_by_the_partitions_that_the_producer_knew() {
    let send = "send p1 key=ada value=1; wait 60";
    let grown = format!("{send}; topic t1 partitions=4; wait 3000");
    check(
        PARTITIONS,
        &grown,
        "hash, librdkafka",
        &["313,287,821", "%3, partition 2", "librdkafka's partition 0", "!moved"],
    );
    check(PARTITIONS, &format!("{grown}; {send}"), "hash", &["%4, partition 1", "stay in partition 2"]);
    check(PARTITIONS, "send p1 key=ada value=1 partition=0", "hash", &["chosen by program", "!hash"]);
    check(PARTITIONS, "send p1 value=1", "hash", &["no key", "of 16,384 bytes"]);
}

#[test]
fn a_slow_partition_piles_up_and_is_overtaken() {
    let setup = format!(
        "{PARTITIONS}; consumer c1 partition=t1-1 max.poll.records=1 work.ms=1000; consumer c2 partition=t1-2; \
        send p1 key=cy value=1 count=4"
    );
    let facts = ["c1 has 3 orders to read: all of them have the key cy", "ada 2 overtook cy 1"];
    check(&setup, "send p1 key=ada value=2; wait 200", "backlog, overtaking", &facts);
    check(&setup, "send p1 key=ada value=2; wait 5000", "backlog, overtaking", &["!waiting", "!to read"]);
}

#[test]
fn the_cleaner_builds_its_map_and_then_sweeps() {
    let after = |step, facts| check(COMPACTED, step, "cleaner", facts);
    after("mark now", &["dirty 100%", "!map"]);
    after("wait 251", &["ada at offset 0", "bo at offset 1", "!gone"]);
    after("wait 501", &["ada at offset 2", "bo at offset 3", "!gone"]);
    after("wait 626", &["offset 0, gone", "!offset 1, gone"]);
    after("wait 1100", &["offset 1, gone", "2 old records removed", "!offset 3, gone"]);
    check(COMPACTED, "wait 5000", "tombstones, outdated", &["offset 2, tombstone: expired", "offset 3, old"]);
}

#[test]
fn a_row_is_stale_only_if_its_tombstone_was_missed() {
    let rest = "wait 5000; send p1 key=bo value=5; wait 40000; poll c1; wait 60";
    check(COMPACTED, rest, "missed-tombstones", &["c1 still has ada", "offset 2, tombstone removed"]);
    check(COMPACTED, &format!("poll c1; {rest}"), "missed-tombstones", &["!ada"]);
}

#[test]
fn an_eager_group_waits_for_a_busy_member() {
    let step = "consumer c3 group=g1; wait 4100";
    let facts = ["1 of 2 partitions unread: everybody waits for c2"];
    check(GROUP, step, "members, pauses", &facts);
    check(&format!("{GROUP}; {step}; wait 60000"), "wait 100", "members, pauses", &["! of 2"]);
}

#[test]
fn a_stuck_member_runs_out_of_time_and_cannot_commit() {
    check(GROUP, "wait 12000", "poll-timer", &["c2: no poll 12 s of 20 s", "c2 is stuck", "!c1"]);
    let facts = ["c2 lost its partitions", "Commit refused (UNKNOWN_MEMBER_ID)"];
    check(GROUP, "wait 25000; commit c2; wait 60", "poll-timer, refused-commit", &facts);
}

#[test]
fn every_idea_copes_with_every_moment_of_a_failing_cluster() {
    let all = IDEAS.iter().map(|(name, _)| *name).filter(|name| *name != "pins-only").collect::<Vec<_>>().join(", ");
    for setup in [PARTITIONS, COMPACTED, GROUP] {
        let run = play(setup, "send p1 key=ada; wait 300; crash 1; send p1; wait 100; crash p1; start 1; wait 500");
        for moment in 0..=run.len() {
            let frame = frame_at(&run, moment, &all);
            let is_drawn = |id| frame.tapes.iter().any(|tape| tape.id == id);
            assert!(frame.picture.annotations.iter().all(|(id, _)| is_drawn(id.clone())), "{setup}, at {moment}");
        }
    }
}

#[test]
fn the_cleaner_names_what_replaced_each_record_once_it_has_passed_it() {
    check(COMPACTED, "wait 100", "cleaner", &["!replaced by"]);
    let facts = ["ada at offset 0 is replaced by offset 2", "bo at offset 1 is replaced by offset 3", "!by offset 4"];
    check(COMPACTED, "wait 2000", "cleaner", &facts);
}

#[test]
fn clients_show_what_is_unanswered_and_what_is_fetched() {
    let setup = format!("cluster brokers=1; producer p1; {READER} max.poll.records=1; {TWO_ORDERS}");
    check(&setup, "poll c1; wait 100", "records-only", &["fetched, bo +20.", "!waits for a reply"]);
    check(
        &setup,
        "freeze 1; send p1 key=cy value=+70; wait 100",
        "records-only",
        &["waits for a reply, cy +70.", "!fetched"],
    );
}
