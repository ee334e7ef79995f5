//! Handlers with worker threads.

use super::{
    C1, CONSUMER, COOPERATIVE, EAGER, at_mark, attempt_times, committed, consumer_events, has_missed_a_poll, pauses,
    play, rows, values,
};
use crate::event::ConsumerEvent;
use crate::state::PauseReason;
use crate::world::{Process, World};
use std::collections::BTreeSet;

/// The first record takes 5 s, and the others 100 ms.
const SLOW_FIRST: &str = "wait 1s; send p1 key=a value=slow; send p1 key=b value=2; send p1 key=a value=3; wait 1s";

fn pool(options: &str) -> String {
    format!("member c1 static=true work.ms=100 slow.on=slow slow.ms=5s; process c1 database=d workers=2 {options}")
}

fn queued(world: &World) -> usize {
    world.consumers[&C1].handler().and_then(|handler| handler.pool.as_ref()).map_or(0, |pool| pool.queued())
}

#[test]
fn a_record_only_overtakes_its_key_without_an_order() {
    for (order, written) in [("key", "2 slow 3"), ("none", "2 3 slow")] {
        let run = play(1, &format!("{}; {SLOW_FIRST}; wait 9s", pool(&format!("order={order}"))));
        assert_eq!((values(run.end()), committed(run.end())), (written.into(), Some(3)));
    }
}

#[test]
fn a_crash_repeats_records_or_skips_one_depending_on_the_offset_that_is_committed() {
    for (rule, offset, written) in [("lowest-unfinished", 0, "2 3 2 3 slow"), ("highest-finished", 3, "2 3")] {
        let handler = pool(&format!("order=none commit.offset={rule}"));
        let run = play(1, &format!("{handler}; {SLOW_FIRST}; mark crash; restart c1; wait 9s"));
        assert_eq!((committed(&at_mark(&run, "crash")), values(run.end())), (Some(offset), written.into()));
    }
}

#[test]
fn a_close_waits_for_the_workers_and_leaves_the_queued_records() {
    let run = play(1, &format!("{}; {SLOW_FIRST}; close c1; wait 1s; mark closing; wait 9s", pool("order=key")));
    assert_eq!(at_mark(&run, "closing").consumers[&C1].process(), Process::Up);
    assert_eq!(run.end().consumers[&C1].process(), Process::Down { clean: true });
    assert_eq!((values(run.end()), committed(run.end())), ("2 slow".into(), Some(2)));
}

#[test]
fn a_loop_that_is_closing_takes_no_more_records() {
    let run = play(1, &format!("{}; {SLOW_FIRST}; close c1; send p1 key=b value=late; wait 9s", pool("order=none")));
    assert_eq!(values(run.end()), "2 3 slow");
}

#[test]
fn a_freeze_stops_the_workers_for_as_long_as_it_lasts() {
    let end = |fault| attempt_times(&play(1, &format!("{}; {SLOW_FIRST}; {fault}; wait 9s", pool("order=none"))))[2];
    assert_eq!(end("freeze c1; wait 7s; thaw c1"), end("") + 7_000);
}

#[test]
fn the_loop_pauses_while_its_workers_are_behind_and_stays_in_its_group() {
    let run = play(
        2,
        "member c1 work.ms=1s max.poll.records=10 max.poll.interval.ms=2s; process c1 database=d workers=2; wait 1s
         send p1 count=60 keys=60; wait 2s; mark behind; wait 50s",
    );
    let behind = at_mark(&run, "behind");
    assert_eq!(pauses(&behind), [Some(PauseReason::WorkersBusy); 2]);
    assert!((5..20).contains(&queued(&behind)));
    assert_eq!((rows(run.end(), "d").len(), pauses(run.end())), (60, vec![None; 2]));
    assert!(!has_missed_a_poll(&run));
}

#[test]
fn the_loop_polls_between_two_commits() {
    let run = play(1, "send p1 count=2000; wait 1s; member c1 work.ms=2; process c1 workers=2 order=none; wait 9s");
    let polls = consumer_events(&run).filter(|(_, event)| matches!(event, ConsumerEvent::RecordsRead { .. }));
    let (polls, attempts): (Vec<_>, _) = (polls.map(|(tick, _)| tick.0).collect(), attempt_times(&run));
    assert_eq!(attempts[1999] - polls[0], 2_000, "the workers are never idle");
    assert_eq!(committed(run.end()), Some(2_000));
}

#[test]
fn workers_do_not_count_as_a_poll_by_hand() {
    let run = play(
        1,
        "send p1 count=9; wait 100; member c1 poll=hand work.ms=1s max.poll.interval.ms=3s; process c1 workers=1
         poll c1; wait 500; poll c1; wait 6s",
    );
    assert!(run.end().consumers[&C1].read == 9 && has_missed_a_poll(&run));
}

#[test]
fn a_rebalance_skips_none_of_the_queued_records() {
    for protocol in [EAGER, COOPERATIVE, CONSUMER] {
        let member = |id| format!("member {id} {protocol} work.ms=700; process {id} database=d workers=3");
        let run = play(4, &format!("{}; wait 7s; send p1 count=90 keys=9; {}; wait 60s", member("c1"), member("c2")));
        let origins: BTreeSet<_> = rows(run.end(), "d").iter().map(|row| row.origin).collect();
        assert_eq!(origins.len(), 90, "{protocol}");
        assert!(run.end().consumers.values().all(|consumer| consumer.read > 0), "{protocol}");
    }
}

#[test]
fn an_offset_is_only_committed_once_its_output_is_stored() {
    let run = play(
        1,
        "topic out; wait 200; producer p2; member c1 work.ms=100; process c1 producer=p2 output.topic=out workers=2
         wait 1s; hold p2-1; send p1 topic=t count=4; wait 3s; mark held; release p2-1; wait 3s",
    );
    let offset = |world: &World| world.places(C1).next().and_then(|(_, place)| place.confirmed).map(|it| it.0);
    assert_eq!((offset(&at_mark(&run, "held")), offset(run.end())), (None, Some(4)));
}
