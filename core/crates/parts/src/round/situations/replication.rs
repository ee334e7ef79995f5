//! The rounds of the four replication parts, on three brokers.

use super::{Draft, Situation};
use crate::attack::Random;
use crate::round::EXTRA_PRODUCERS;

/// A judge expects progress after a wait of this length.
const SETTLE: &str = "wait 700";
/// Long enough for a heartbeat, which unfences a broker.
const UNTIL_UNFENCED: &str = "wait 2200";
/// A retry would put a dropped record back, and hide what the decision did.
const NO_RETRIES: &str = "retries=0 enable.idempotence=false";

/// The brokers in the order of the replica list. The first leads, and the second would be next.
type Replicas = [i64; 3];

fn cluster(random: &mut Random, min_isr: usize) -> (Draft, Replicas) {
    let [next, last] = random.shuffled([2, 3]);
    let setup = format!(
        "cluster brokers=3 controllers=1 min.insync.replicas={min_isr} elr=false\nwait 100\nreassign 1,{next},{last}\n\
         producer p1 acks=all {NO_RETRIES}\nwait 200"
    );
    (Draft::new(random, setup), [1, next, last])
}

/// The controller notices at once.
fn crash(broker: i64) -> String {
    format!("crash {broker}\nfence {broker}\nwait 60")
}

/// Its old session has to expire first.
fn restart(broker: i64) -> String {
    format!("wait 9000\nstart {broker}\n{UNTIL_UNFENCED}")
}

/// Each has a different right answer, and the first two also differ in its distance from the log's end.
pub(super) fn commits(random: &mut Random) -> Vec<Situation> {
    let [first, second, third] = random.shuffled([2, 3, 4]);
    vec![uneven_followers(random, first), follower_out_of_sync(random, second), slow_follower(random, third)]
}

/// A broker takes one request at a time from each producer, so each uncommitted batch needs a producer of its own.
fn add_extra_producers(draft: &mut Draft) -> [&'static str; 2] {
    for producer in EXTRA_PRODUCERS {
        draft.then(format!("producer {producer} acks=all {NO_RETRIES}"));
    }
    draft.then("wait 200");
    EXTRA_PRODUCERS
}

/// The slower follower confirms its records last, and then takes over.
fn uneven_followers(random: &mut Random, committed: i64) -> Situation {
    let (mut draft, [leader, slow, fast]) = cluster(random, 2);
    let new = random.between(1, (committed - 1).min(2));
    let [earlier, later] = add_extra_producers(&mut draft);
    draft.write("p1", committed - new).then(format!("hold {slow}-{leader}")).write(earlier, new);
    draft.then(format!("hold {leader}-{slow}")).write("p1", 1);
    draft.then(format!("hold {leader}-{fast}")).write(later, 1);
    draft.decide(format!("release {slow}-{leader}\nwait 60"));
    draft.finish(&[], format!("{SETTLE}\n{}\n{SETTLE}", crash(leader)))
}

/// A follower that has left the ISR is behind, but doesn't count.
fn follower_out_of_sync(random: &mut Random, committed: i64) -> Situation {
    let (mut draft, [leader, in_sync, dropped]) = cluster(random, 2);
    let new = random.between(1, (committed - 1).min(2));
    let [earlier, _] = add_extra_producers(&mut draft);
    draft.write("p1", committed - new).then(format!("freeze {dropped}\nfence {dropped}\nwait 100"));
    draft.then(format!("hold {in_sync}-{leader}")).write(earlier, new);
    draft.then(format!("hold {leader}-{in_sync}")).write("p1", 1);
    draft.decide(format!("release {in_sync}-{leader}\nwait 60"));
    draft.finish(&[], format!("{SETTLE}\n{}\n{SETTLE}", crash(leader)))
}

/// A majority has the new records, but one follower in the ISR has none of them.
fn slow_follower(random: &mut Random, committed: i64) -> Situation {
    let (mut draft, [leader, slow, fast]) = cluster(random, 2);
    draft.write("p1", committed).then(format!("hold {leader}-{slow}\nhold {fast}-{leader}"));
    draft.write("p1", random.between(1, 2)).decide(format!("release {fast}-{leader}\nwait 60"));
    draft.finish(&[], format!("{SETTLE}\n{}\n{SETTLE}", crash(leader)))
}

pub(super) fn elections(random: &mut Random) -> Vec<Situation> {
    vec![stale_replica(random), nobody_in_sync(random), plain_failover(random)]
}

/// It misses records, and is then live again without catching up.
fn fall_behind(draft: &mut Draft, random: &mut Random, [leader, stale]: [i64; 2]) {
    draft.write("p1", random.between(1, 2));
    draft.then(format!("cut {stale}-{leader} both=true\nfreeze {stale}\nfence {stale}\nwait 100"));
    draft.write("p1", random.between(1, 2)).then(format!("thaw {stale}\n{UNTIL_UNFENCED}"));
}

fn stale_replica(random: &mut Random) -> Situation {
    let (mut draft, [leader, stale, _]) = cluster(random, 1);
    fall_behind(&mut draft, random, [leader, stale]);
    draft.decide(crash(leader)).finish(&[], SETTLE)
}

fn nobody_in_sync(random: &mut Random) -> Situation {
    let (mut draft, [leader, next, last]) = cluster(random, 1);
    let [stale, dead] = random.shuffled([next, last]);
    draft.then(crash(dead));
    fall_behind(&mut draft, random, [leader, stale]);
    draft.decide(crash(leader)).finish(&[], format!("{SETTLE}\n{}", restart(leader)))
}

/// Either both followers could lead, or the next in the list has crashed too.
fn plain_failover(random: &mut Random) -> Situation {
    let (mut draft, [leader, next, _]) = cluster(random, 1);
    draft.write("p1", random.between(2, 3));
    if random.one_in(3) {
        draft.then(crash(next));
    }
    draft.decide(crash(leader)).finish(&[], SETTLE)
}

pub(super) fn writes(random: &mut Random) -> Vec<Situation> {
    let owed = if random.one_in(2) { committed_write(random) } else { leader_only_write(random) };
    vec![write_on_a_majority(random), write_below_minimum(random), owed]
}

fn write_on_a_majority(random: &mut Random) -> Situation {
    let (mut draft, [leader, slow, fast]) = cluster(random, 2);
    draft.write("p1", random.between(1, 3)).then(format!("hold {leader}-{slow}\nhold {fast}-{leader}"));
    draft.write("p1", 1).decide(format!("release {fast}-{leader}\nwait 60"));
    draft.finish(&[format!("{}\n{SETTLE}", crash(leader))], format!("release {leader}-{slow}\n{SETTLE}"))
}

/// The leader is alone, and then loses power.
fn write_below_minimum(random: &mut Random) -> Situation {
    let ((mut draft, [leader, next, last]), stored) = (cluster(random, 2), random.between(1, 3));
    draft.write("p1", stored).then(crash(next)).then(crash(last)).decide("").write("p1", 1);
    let power_cut = format!("crash {leader} keep={stored}\nfence {leader}\n{}", restart(leader));
    draft.finish(&[power_cut], SETTLE)
}

/// One follower has left the ISR, and the other confirms the write.
fn committed_write(random: &mut Random) -> Situation {
    let (mut draft, [leader, in_sync, dead]) = cluster(random, 2);
    draft.write("p1", random.between(1, 3)).then(crash(dead)).then(format!("hold {in_sync}-{leader}"));
    draft.write("p1", 1).decide(format!("release {in_sync}-{leader}\nwait 60")).finish(&[], SETTLE)
}

fn leader_only_write(random: &mut Random) -> Situation {
    let (mut draft, [leader, slow, _]) = cluster(random, 2);
    draft.then(format!("producer p2 acks=1 {NO_RETRIES}")).write("p1", random.between(1, 3));
    draft.then(format!("hold {leader}-{slow}")).decide("").write("p2", 1).finish(&[], SETTLE)
}

/// No one cut is harmless in all three. Each record is a batch, because a cut inside a batch takes all of it.
pub(super) fn cuts(random: &mut Random) -> Vec<Situation> {
    let [first, second, third] = random.shuffled([2, 3, 4]);
    vec![follower_ahead(random, first), no_reply_yet(random, second), former_leader(random, third)]
}

/// The last replica has `acknowledged` records and some `extra` ones, but its high watermark is behind both. It can't
/// reach the next leader.
fn late_watermark(random: &mut Random, acknowledged: i64, extra: i64) -> (Draft, Replicas) {
    let (mut draft, replicas @ [leader, next, follower]) = cluster(random, 1);
    draft.write_singly("p1", acknowledged - 1).then(SETTLE).then(format!("hold {next}-{leader}")).write("p1", 1);
    if extra > 0 {
        draft.then(format!("producer p2 {NO_RETRIES}\nwait 60")).write("p2", extra);
    }
    draft.then(format!("hold {leader}-{follower}\nhold {leader}-{next}\nrelease {next}-{leader}\nwait 60"));
    draft.then(format!("hold {follower}-{next}\nhold {next}-{follower}"));
    (draft, replicas)
}

fn follower_ahead(random: &mut Random, acknowledged: i64) -> Situation {
    let (mut draft, [leader, next, follower]) = late_watermark(random, acknowledged, 1);
    let (up, down) = (format!("{follower}-{next}"), format!("{next}-{follower}"));
    draft.then(crash(leader)).decide(format!("release {up}\nwait 30\nhold {up}\nrelease {down}\nwait 30"));
    draft.finish(&[format!("{}\n{SETTLE}", crash(next))], format!("release {up}\n{SETTLE}"))
}

/// The new leader crashes before it has answered.
fn no_reply_yet(random: &mut Random, acknowledged: i64) -> Situation {
    let (mut draft, [leader, next, _]) = late_watermark(random, acknowledged, 0);
    draft.decide(crash(leader)).finish(&[], format!("{}\n{SETTLE}", crash(next)))
}

/// It comes back with a record that nobody copied, and the new leader has written its own at that offset.
fn former_leader(random: &mut Random, shared: i64) -> Situation {
    let (mut draft, [leader, next, last]) = cluster(random, 1);
    draft.write_singly("p1", shared).then(SETTLE).then(format!("hold {leader}-{next}\nhold {leader}-{last}"));
    draft.write("p1", 1).then(crash(leader)).then("producer p2\nwait 200").write("p2", random.between(1, 2));
    draft.then(restart(leader)).decide(format!("release {leader}-{next}\nwait 60")).finish(&[], SETTLE)
}
