//! Backoffs, and the service that a handler calls.

use super::{
    C1, CONSUMER, COOPERATIVE, EAGER, at_mark, attempt_times, committed, gaps, has_missed_a_poll, pauses, play, rows,
    script, service, values,
};
use crate::timeline::Run;
use crate::world::{Process, World};

const STYLES: [&str; 3] = ["retry.wait=sleep", "retry.wait=pause", "workers=2"];

#[test]
fn a_backoff_doubles_up_to_its_maximum() {
    for style in STYLES {
        let run = play(
            1,
            &format!(
                "member c1; process c1 fail.on=bad retries=5 retry.backoff.max.ms=5s on.error=skip {style}
                 wait 1s; send p1 value=bad; wait 30s"
            ),
        );
        let seconds: Vec<_> = gaps(&attempt_times(&run)).iter().map(|ms| ms / 1_000).collect();
        assert_eq!((seconds, committed(run.end())), (vec![1, 2, 4, 5, 5], Some(1)), "{style}");
    }
}

#[test]
fn only_a_backoff_that_is_slept_misses_the_poll_interval() {
    for (style, misses) in STYLES.into_iter().zip([true, false, false]) {
        let run = play(
            1,
            &format!(
                "member c1 max.poll.interval.ms=3s; process c1 database=d service=s retries=99 {style}; wait 1s
                 service s down ms=10s; send p1 key=k value=a; wait 20s"
            ),
        );
        assert_eq!((has_missed_a_poll(&run), rows(run.end(), "d").len()), (misses, 1 + usize::from(misses)), "{style}");
    }
}

/// Under the consumer protocol, a member that has left commits like an outsider (`./lab interop handlers`).
#[test]
fn a_member_that_has_slept_too_long_can_only_commit_to_an_empty_group_under_the_consumer_protocol() {
    for (protocol, written) in [(EAGER, "a a"), (COOPERATIVE, "a a"), (CONSUMER, "a")] {
        let run = play(
            1,
            &format!(
                "member c1 {protocol} max.poll.interval.ms=3s; process c1 database=d service=s retries=99; wait 7s
                 service s down ms=5s; send p1 value=a; wait 20s"
            ),
        );
        assert_eq!((has_missed_a_poll(&run), values(run.end())), (true, written.into()), "{protocol}");
    }
}

#[test]
fn a_pause_for_a_retry_only_holds_up_its_partition() {
    let run = play(
        2,
        "member c1; process c1 database=d fail.on=bad retries=3 on.error=skip retry.wait=pause; wait 1s
         send p1 partition=0 value=a; send p1 partition=0 value=bad; send p1 partition=0 value=b; wait 500
         send p1 partition=1 value=c; wait 1s; mark retrying; wait 9s",
    );
    let retrying = at_mark(&run, "retrying");
    assert_eq!((values(&retrying), committed(&retrying)), ("a c".into(), Some(1)));
    assert_eq!((values(run.end()), committed(run.end())), ("a c b".into(), Some(3)));
}

#[test]
fn an_eager_rebalance_cuts_a_backoff_short() {
    for (protocol, attempts) in [(EAGER, 2), (COOPERATIVE, 1), (CONSUMER, 1)] {
        let run = play(
            1,
            &format!(
                "member c1 {protocol}; process c1 fail.on=bad retries=9 retry.backoff.ms=60s retry.wait=pause; wait 7s
                 send p1 value=bad; wait 1s; member c2 {protocol}; wait 20s"
            ),
        );
        assert_eq!(attempt_times(&run).len(), attempts, "{protocol}");
    }
}

#[test]
fn a_restart_forgets_a_backoff_and_a_close_does_not_wait_for_it() {
    for style in STYLES {
        let run = play(
            1,
            &format!(
                "member c1; process c1 database=d service=s retries=9 retry.backoff.ms=60s {style}; wait 1s
                 service s down ms=2s; send p1 value=a; wait 1s; close c1; wait 1s; mark closed; start c1; wait 2s"
            ),
        );
        let closed = at_mark(&run, "closed");
        assert_eq!(closed.consumers[&C1].process(), Process::Down { clean: true }, "{style}");
        assert_eq!((values(&closed), values(run.end())), (String::new(), "a".into()), "{style}");
    }
}

#[test]
fn a_seek_past_a_record_ends_its_retries() {
    for seek_after in ["", "pause c1"] {
        let run = play(
            1,
            &format!(
                "member c1; process c1 fail.on=bad retries=99 retry.backoff.ms=5s retry.wait=pause; wait 1s
                 send p1 value=bad; wait 1s; {seek_after}; seek c1 offset=1; wait 9s"
            ),
        );
        let retrying = run.end().consumers[&C1].handler().map(|handler| handler.retrying().count());
        assert_eq!((retrying, pauses(run.end())[0].is_some()), (Some(0), !seek_after.is_empty()));
    }
}

#[test]
fn a_transaction_commits_the_records_before_a_pause() {
    let run = play(
        1,
        "topic out; wait 200; producer p2 transactional.id=x; member c1
         process c1 producer=p2 output.topic=out fail.on=bad retries=2 on.error=skip retry.wait=pause
         consumer c2 topic=out isolation.level=read_committed; process c2 database=d; wait 2s
         send p1 topic=t value=a; send p1 topic=t value=bad; send p1 topic=t value=b; wait 900; mark paused; wait 5s",
    );
    assert_eq!([&at_mark(&run, "paused"), run.end()].map(values), ["a", "a b"]);
}

#[test]
fn skipping_idle_time_does_not_skip_the_end_of_a_backoff() {
    for style in STYLES {
        let script = script(
            1,
            &format!(
                "member c1 max.poll.interval.ms=1h
                 process c1 database=d service=s retries=9 retry.backoff.ms=200s {style}; wait 1s
                 service s down ms=500s; send p1 value=a; wait 15m"
            ),
        );
        let (skipped, played) = (Run::play(&script), Run::play_in(World::new(0).without_skipping(), &script, 1 << 20));
        assert!(skipped.len() < played.len() / 2, "{style}");
        assert_eq!((attempt_times(&skipped), values(skipped.end())), (attempt_times(&played), "a".into()), "{style}");
    }
}

#[test]
fn a_call_without_a_reply_is_repeated_unless_it_has_an_idempotency_key() {
    for (outage, has_key, times) in [("down", false, 1), ("no-reply", false, 4), ("no-reply", true, 1)] {
        let run = play(
            1,
            &format!(
                "member c1; process c1 database=d service=s retries=9 idempotency.key={has_key}; wait 1s
                 service s {outage}; send p1 value=a; wait 2500; service s up; wait 2s"
            ),
        );
        let served: Vec<_> = service(run.end()).served.values().map(|served| served.times).collect();
        assert_eq!((served, service(run.end()).duplicates), (vec![times], usize::from(times > 1)), "{outage}");
        assert_eq!(values(run.end()), "a");
    }
}
