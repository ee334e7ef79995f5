//! The rounds of the cleaner, the assignor and the batch check, on one broker.

use super::{AMOUNTS, Draft, KEYS, Situation};
use crate::attack::Random;

/// Each has another number of records.
pub(super) fn cleanings(random: &mut Random) -> Vec<Situation> {
    vec![replaced_values(random), fresh_tombstone(random), expired_tombstone(random)]
}

/// The reader has seen the first two keys' values, and is away until the end.
fn balances(random: &mut Random) -> (Draft, [&'static str; 5]) {
    let setup = "cluster brokers=1 cleanup.policy=compact segment.ms=12h min.cleanable.dirty.ratio=0 \
        delete.retention.ms=2d\nproducer p1\nconsumer c5 poll=hand auto.offset.reset=earliest program=latest\nwait 200";
    let (mut draft, keys) = (Draft::new(random, setup), random.shuffled(KEYS));
    update(&mut draft, &[(keys[0], true), (keys[1], true)]);
    draft.then("poll c5\nwait 100");
    (draft, keys)
}

/// Each key gets a value, or else a tombstone.
fn update(draft: &mut Draft, records: &[(&str, bool)]) {
    for (key, has_value) in records {
        draft.records += 1;
        let value = if *has_value { AMOUNTS[draft.records % AMOUNTS.len()].to_string() } else { "null".to_owned() };
        draft.then(format_args!("send p1 key={key} value={value}\nwait 40"));
    }
}

/// The record closes the segment, and then the cleaner runs.
fn roll(key: &str) -> String {
    format!("send p1 key={key} value=5\nwait 1m")
}

fn clean(draft: &mut Draft, after: &str, key: &str) -> Situation {
    draft.then(format_args!("wait {after}")).decide(roll(key)).finish(&[], "poll c5\nwait 100")
}

fn replaced_values(random: &mut Random) -> Situation {
    let (mut draft, [a, b, c, other, _]) = balances(random);
    let keys = [a, c, random.pick(&[a, b]), random.pick(&[a, b, c])];
    update(&mut draft, &random.shuffled(keys).map(|key| (key, true)));
    clean(&mut draft, "1d", other)
}

fn fresh_tombstone(random: &mut Random) -> Situation {
    let (mut draft, [a, b, c, other, _]) = balances(random);
    let [deleted, kept] = random.shuffled([a, b]);
    let records = [(deleted, false), (c, true), (random.pick(&[kept, c]), true)];
    update(&mut draft, &random.shuffled(records));
    clean(&mut draft, "1d", other)
}

/// An earlier cleaning has set the tombstone's horizon, and the reader has seen it.
fn expired_tombstone(random: &mut Random) -> Situation {
    let (mut draft, [a, b, c, other, _]) = balances(random);
    let [deleted, kept] = random.shuffled([a, b]);
    update(&mut draft, &[(deleted, false)]);
    draft.then("wait 1d").then(roll(c)).then("poll c5\nwait 100");
    update(&mut draft, &[(random.pick(&[kept, c]), true)]);
    clean(&mut draft, random.pick(&["3d", "5d", "10d"]), other)
}

pub(super) fn assignments(random: &mut Random) -> Vec<Situation> {
    let leaver = random.between(1, 3);
    let third = if random.one_in(2) { change(random, 4, 1, &member(2)) } else { change(random, 4, 3, &member(4)) };
    vec![change(random, 6, 2, &member(3)), change(random, 6, 3, &format!("close c{leaver}")), third]
}

fn member(number: i64) -> String {
    format!(
        "consumer c{number} group=g1 partition.assignment.strategy=cooperative-sticky \
         heartbeat.interval.ms=500 enable.auto.commit=true"
    )
}

/// The members join at once or one by one, which gives them other partitions.
fn change(random: &mut Random, partitions: i64, members: i64, line: &str) -> Situation {
    let setup = format!("cluster brokers=1 partitions={partitions} offsets.topic.num.partitions=1\nproducer p1");
    let (mut draft, is_staggered) = (Draft::new(random, setup), members == 3 && random.one_in(2));
    for number in 1..=members {
        draft.then(member(number));
        if number == members || is_staggered {
            draft.then(if number == 1 || !is_staggered { "wait 7s" } else { "wait 2s" });
        }
    }
    draft.then("traffic p1 rate=4 keys=1000").decide(format!("{line}\nwait 3s")).finish(&[], "")
}

pub(super) fn batches(random: &mut Random) -> Vec<Situation> {
    vec![retry(random), second_order(random), zombie(random)]
}

fn idempotent_producer(random: &mut Random) -> Draft {
    let setup = "cluster brokers=1\nproducer p1 request.timeout.ms=500\nwait 200";
    let mut draft = Draft::new(random, setup);
    draft.write_singly("p1", random.between(1, 3));
    draft
}

fn retry(random: &mut Random) -> Situation {
    let mut draft = idempotent_producer(random);
    draft.then("drop-next produce-response 1-p1").write("p1", 1);
    draft.decide("wait 1s").finish(&[], "wait 1s")
}

/// The same order again, on purpose.
fn second_order(random: &mut Random) -> Situation {
    let mut draft = idempotent_producer(random);
    let send = format!("send p1 {}\nwait 100", draft.record());
    draft.then(&send).decide(&send).finish(&[], "wait 1s")
}

/// The coordinator's own checks are off, so that only the rule can stop the late batch.
fn zombie(random: &mut Random) -> Situation {
    let start = |name| format!("producer {name} transactional.id=x1\nwait 300\ntransaction {name} begin");
    let setup = "cluster brokers=1 transaction.state.log.num.partitions=1 transaction.version=1 \
        transaction.partition.verification.enable=false";
    let mut draft = Draft::new(random, setup);
    draft.then(start("p3")).write("p3", 1).then("hold p3-1").write("p3", 1);
    draft.then(start("p4")).write_singly("p4", random.between(1, 2));
    draft.decide("release p3-1\nwait 100").finish(&[], "transaction p4 commit\nwait 1s")
}
