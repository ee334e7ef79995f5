use kafka_lab_sim::command::Script;

use super::{Side, Snapshot, SyncedRuns};

const BY_HAND: &str = "version 1\ncluster brokers=2\nschedule hand\nproducer p1 linger.ms=0\nsend p1 value=a\n\
    deliver produce.p1-1.1\nfetch 2\ndeliver fetch.2-1.1\ndeliver fetch-response.1-2.1\ncrash 1";
const A_WEEK: &str = "cluster brokers=1\nproducer p1\nsend p1 value=a\nwait 7d\nmark later\nsend p1 value=b\nwait 1s";

fn play(scripts: &[&str], start_at: &str) -> SyncedRuns {
    let sides: Vec<_> = scripts.iter().map(|text| Side::new("", &Script::parse(text).script)).collect();
    SyncedRuns::new(&sides, start_at, &[])
}

/// One snapshot for every 100 ms.
fn film(playback: &mut SyncedRuns, side: usize) -> Vec<Snapshot> {
    (0..=playback.duration_ms() / 100).map(|step| playback.snapshot(side, step * 100)).collect()
}

#[test]
fn manually_scheduled_events_are_shown_one_at_a_time() {
    let film = film(&mut play(&[BY_HAND], ""), 0);
    for ends in [[0, 0], [1, 0], [1, 1]] {
        let shows = |shot: &&Snapshot| shot.frame.state.brokers.iter().map(|it| it.replicas[0].log_end).eq(ends);
        assert!(film.iter().filter(shows).count() >= 5, "{ends:?}");
    }
    let is_moving = |shot: &&Snapshot| shot.frame.transfers.iter().any(|hop| hop.start < shot.frame.now);
    assert!(film.iter().filter(is_moving).count() >= 10);
}

#[test]
fn a_week_takes_seconds() {
    let mut playback = play(&[A_WEEK], "");
    let end_ms = playback.duration_ms();
    assert!(end_ms < 12_000, "{end_ms}");
    assert_eq!(playback.elapsed_ms(end_ms), 7 * 86_400_000 + 1_000);
    assert_eq!([0, end_ms].map(|ms| playback.snapshot(0, ms).counts.acknowledged), [0, 2]);
}

#[test]
fn playback_can_start_at_a_mark() {
    let first = play(&[A_WEEK], "later").snapshot(0, 0);
    assert_eq!((first.counts.sent, first.frame.transfers.len()), (1, 0));
}

#[test]
fn rewinding_shows_what_playing_showed() {
    let mut playback = play(&["version 1\ncluster brokers=3\nproducer p1\ntraffic p1 rate=20 keys=5\nwait 10s"], "");
    for (step, expected) in film(&mut playback, 0).iter().enumerate().rev().step_by(9) {
        assert_eq!(&playback.snapshot(0, step as i64 * 100), expected);
    }
}

#[test]
fn two_sides_share_a_clock() {
    let mut playback = play(&[A_WEEK, &A_WEEK.replace("wait 7d", "wait 1d\nfreeze 1\nthaw 1\nwait 6d")], "");
    let [left, right] = [0, 1].map(|side| film(&mut playback, side).iter().position(|shot| shot.counts.sent == 2));
    assert!(left.is_some() && left == right);
}

#[test]
fn an_empty_script_shows_an_empty_cluster() {
    assert!(film(&mut play(&[""], "missing"), 0).iter().all(|shot| shot.frame.state.brokers.is_empty()));
}
