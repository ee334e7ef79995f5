//! The `pause` and `resume` commands.

use super::{C1, CONSUMER, COOPERATIVE, EAGER, at_mark, has_missed_a_poll, pauses, play, values};
use crate::state::PauseReason;

const PAUSED: Option<PauseReason> = Some(PauseReason::Command);

#[test]
fn a_paused_partition_waits_while_the_others_are_read() {
    let run = play(
        2,
        "member c1 max.poll.interval.ms=3s; process c1 database=d; wait 1s; pause c1 partition=0
         send p1 partition=0 value=a; send p1 partition=1 value=b; wait 20s; mark paused; resume c1; wait 1s",
    );
    assert_eq!((values(&at_mark(&run, "paused")), values(run.end())), ("b".into(), "b a".into()));
    assert!(!has_missed_a_poll(&run));
}

#[test]
fn records_that_were_already_fetched_wait_too() {
    let run = play(
        1,
        "send p1 count=3; wait 100; member c1 max.poll.records=1 work.ms=2s; wait 1s
         pause c1; wait 10s; mark paused; resume c1; wait 5s",
    );
    assert_eq!((at_mark(&run, "paused").consumers[&C1].read, run.end().consumers[&C1].read), (1, 3));
}

#[test]
fn a_poll_by_hand_returns_nothing_from_a_paused_partition() {
    let run = play(
        1,
        "send p1; wait 100; consumer c1 poll=hand auto.offset.reset=earliest; pause c1; poll c1; wait 1s
         mark paused; resume c1; poll c1; wait 1s",
    );
    assert_eq!((at_mark(&run, "paused").consumers[&C1].read, run.end().consumers[&C1].read), (0, 1));
}

#[test]
fn only_an_eager_rebalance_ends_the_pause_of_a_partition_that_stays() {
    for (protocol, kept, read) in [(EAGER, None, 1), (COOPERATIVE, PAUSED, 0), (CONSUMER, PAUSED, 0)] {
        let run = play(
            2,
            &format!(
                "member c1 {protocol}; wait 7s; pause c1; send p1 partition=0; send p1 partition=1; wait 1s
                 member c2 {protocol}; wait 20s; mark shared; close c2; wait 20s"
            ),
        );
        let shared = at_mark(&run, "shared");
        assert_eq!((pauses(&shared), shared.consumers[&C1].read), (vec![kept], read), "{protocol}");
        assert!(pauses(run.end()).len() == 2 && pauses(run.end()).contains(&None), "{protocol}");
    }
}

#[test]
fn a_pause_outlasts_a_freeze_but_not_its_process() {
    for consumer in ["member c1 static=true", "consumer c1"] {
        for (fault, after) in [("freeze c1; thaw c1", PAUSED), ("restart c1", None), ("close c1; start c1", None)] {
            let run = play(1, &format!("{consumer}; wait 1s; pause c1; wait 1s; {fault}; wait 2s; send p1; wait 1s"));
            let read = run.end().consumers[&C1].read;
            assert_eq!((pauses(run.end()), read), (vec![after], after.is_none().into()), "{consumer}: {fault}");
        }
    }
}

/// With this many, a fetch has a session, and only names the partitions that have changed.
#[test]
fn a_pause_reaches_a_fetch_session() {
    let run = play(
        100,
        "member c1; process c1 database=d; wait 3s; pause c1 partition=70; wait 2s
         send p1 partition=70 value=a; send p1 partition=3 value=b; wait 2s; mark one; resume c1 partition=70; wait 2s
         pause c1; wait 2s; send p1 partition=99 value=c; wait 2s; mark all; resume c1; wait 2s",
    );
    assert_eq!([&at_mark(&run, "one"), &at_mark(&run, "all"), run.end()].map(values), ["b", "b a", "b a c"]);
}
