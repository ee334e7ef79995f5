//! Random scripts in which consumers work, retry and pause while things go wrong around them.
//!
//! The group `billing` has the members `b1` and `b2`, whose handlers call the service `cards` and write to the database
//! `ledger`. Beside it may be a consumer without a handler, one that polls by hand, and a share consumer.

use super::template::{make_choices, pick};
use crate::sample::Draws;

/// In all of these, `{a|b}` is one of its choices, and `; ` ends a line.
const CLUSTER: &str = "version 4
cluster brokers=3 default.replication.factor=3 offsets.topic.num.partitions=1 transaction.state.log.num.partitions=1 \
 group.initial.rebalance.delay.ms=0 group.min.session.timeout.ms=1s group.consumer.session.timeout.ms=4s \
 group.consumer.min.session.timeout.ms=4s group.consumer.heartbeat.interval.ms=500 \
 group.consumer.min.heartbeat.interval.ms=500
topic orders partitions={1|2|3|4}; topic charged; topic parked; wait 200; producer shop
";

const MEMBER: &str = "group.id=billing topic=orders auto.offset.reset=earliest max.poll.records={2|5|500} \
 work.ms={0|5|100|300} {|slow.on=slow slow.ms=2500} {group.protocol=consumer|\
 session.timeout.ms=3s heartbeat.interval.ms=500 partition.assignment.strategy={range|cooperative-sticky}}";

/// `%` is the member.
const HANDLER: &str = "database=ledger service=cards {|fail.one.in=6 fail.ms=1500} {|idempotency.key=true} \
 retries={1|3|5} retry.backoff.ms={50|300} {|retry.backoff.max.ms=1s} fail.on=bad \
 {on.error=skip|producer=%-out dead.letter.topic=parked {|output.topic=charged}}";

/// Each has the consumer's options, and then the handler's.
const STYLES: &[&str] = &[
    "enable.auto.commit=false & {||commit=before}",
    "enable.auto.commit=false & retry.wait=pause",
    "enable.auto.commit=false & retry.wait=pause",
    "enable.auto.commit=false & workers={1|2|4} order=key",
    "enable.auto.commit=false & workers={2|4} order={key|none}",
    "enable.auto.commit=false & workers={2|4} order={key|none} commit.offset=highest-finished",
    "auto.commit.interval.ms=700 & commit=auto {|retry.wait=pause|workers=3}",
];

/// Each has a name, and the lines that start it.
const BYSTANDERS: &[(&str, &str)] = &[
    (
        "audit",
        "consumer audit group.id=audit topic=orders auto.offset.reset=earliest work.ms={0|40|200} slow.on=slow \
         slow.ms=2500 max.poll.records={3|500} max.poll.interval.ms={4s|300s} session.timeout.ms=3s \
         heartbeat.interval.ms=500 auto.commit.interval.ms=1s",
    ),
    ("probe", "consumer probe group.id=probe topic=orders auto.offset.reset=earliest poll=hand work.ms={0|150}"),
    (
        "mailer",
        "share-group mail share.auto.offset.reset=earliest; share-consumer mailer group.id=mail topic=orders \
         work.ms={0|60} max.poll.records={2|500}{|; process mailer database=sent fail.on=bad retries=1 on.error=skip}",
    ),
];

/// None of these causes a rebalance. `%` is a consumer, and `#` is one of `billing`.
const CALM_MOVES: &[&str] = &[
    "send shop topic=orders count={3|8|20} keys=5",
    "send shop topic=orders key=k{1|2|3} value={bad|slow}",
    "service cards {down|no-reply} ms={300|1500|4000}",
    "service cards {down|no-reply}; wait {200|2000}; service cards up",
    "pause % {|partition=0}; wait {100|2000}; {resume %|}",
    "freeze %; wait {50|700}; thaw %",
    "work % ms={0|20|200}",
];

/// `@` is a broker.
const ROUGH_MOVES: &[&str] = &[
    "{crash|close} %; wait {0|300|4500}; start %",
    "{crash|close} #; wait {0|300|4500}; start #",
    "restart %",
    "freeze %; wait {2000|5000}; thaw %",
    "cut %-@ both=true; wait {500|4500}; heal %-@ both=true",
    "stop @; wait 1500; start @",
];

const MOVES_PER_SCRIPT: usize = 8;

/// Whether this seed's group keeps the assignment that it has when the first record is sent.
#[must_use]
pub fn is_calm(seed: u64) -> bool {
    seed.is_multiple_of(3)
}

/// Its faults are over some time before its end. A command may be refused, as when a consumer has no partition.
#[must_use]
pub fn script(seed: u64) -> String {
    let mut draws = Draws::new(seed);
    let mut text = format!("seed {seed}\n{CLUSTER}{}", group(&mut draws, seed));
    let mut consumers = vec!["b1", "b2"];
    for (name, lines) in BYSTANDERS {
        if draws.below(3) == 0 {
            consumers.push(name);
            text += &format!("{lines}\n");
        }
    }
    text += "wait 2s\n";
    let poll = if consumers.contains(&"probe") { "poll probe\n" } else { "" };
    for _ in 0..MOVES_PER_SCRIPT {
        let moves = if is_calm(seed) || draws.below(2) == 0 { CALM_MOVES } else { ROUGH_MOVES };
        let lines = pick(&mut draws, moves).replace('%', pick(&mut draws, &consumers));
        let lines = lines.replace('#', pick(&mut draws, &consumers[..2]));
        text += "send shop topic=orders count={1|4|9} keys=5\nwait {30|30|250}\n";
        text += &lines.replace('@', pick(&mut draws, &["1", "2", "3"]));
        text += &format!("\n{poll}wait {{0|100|900}}\n");
    }
    // A consumer that was still closing when it was told to start is down by now.
    text += "wait 5s\n";
    for name in consumers {
        text += &format!("start {name}\nresume {name}\n");
    }
    make_choices(&mut draws, text.replace("; ", "\n")) + "wait 30s\n"
}

/// Both members have the same settings.
fn group(draws: &mut Draws, seed: u64) -> String {
    let interval = if is_calm(seed) { "300s" } else { "{4s|300s}" };
    let (commits, style) = pick(draws, STYLES).split_once(" & ").expect("two halves");
    let member = format!(
        "producer %-out\nconsumer % {MEMBER} max.poll.interval.ms={interval} {commits}\n\
         process % {HANDLER} {style}\nsupervise % delay.ms=2s\n"
    );
    let member = make_choices(draws, member);
    member.replace('%', "b1") + &member.replace('%', "b2")
}
