//! One source with an outbox or a gateway, and a chain of processors.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::Arc;

use super::faults::{cut_power, inject_fault, is_durable, numbers, recover, starts};
use super::{AttackCache, Rng, find, shows_harm};
use crate::brief::Brief;
use crate::command::Acks;
use crate::design::Check;
use crate::topology::miniature::{Miniature, Options, Record};
use crate::topology::{Context, Edit, Feature, Mark, NodeId, Setting, System, Topology};

const END: NodeId = NodeId::Destination(0);
const KINDS: [&str; 4] = ["durable", "at-least-once", "exactly-once", "ordered"];

/// Whether it is the gateway, and how often it has been started.
type Sender = (bool, usize);

pub(super) fn context(rng: &mut Rng) -> Context {
    let (table, own) = rng.pick(&[
        ("", ""),
        ("", ""),
        ("source-database='own'", "[[workload.groups]];name='own';rate=9;sink='database'"),
    ]);
    let brief = format!(
        "version=2;title='';lead='';[[promise]];id='p';says='';weight=1;check='fits';\
         [structure];{table};{{||bad-one-in=100}};[workload];librdkafka={{false|false|false|true}};\
         [[workload.keys]];name='shop';values=5;contains=['user'];[[workload.keys]];name='user';values=50;\
         [[workload.keys]];name='id';\
         [[workload.groups]];name='end';rate=9;\
         sink='{{database|database|database|database|database|database|topic|service}}';{own}"
    );
    Brief::parse(&rng.expand(&brief)).expect("a brief").context(false)
}

/// A chain of up to five topics, and perhaps one for dead letters.
fn design(rng: &mut Rng) -> System {
    const TOPIC: &str = "partitions={1|2|3};replication.factor={1|2|3|3|3|3|3|3};min.insync.replicas={1|2}";
    const WORKER: &str = "consumers={1|2};commit={before|after|after|after|after|transaction|transaction|transaction};\
        isolation.level=read_{un|||}committed;rebalance={eager|cooperative|consumer};\
        static-membership={true|false};max.poll.records={1|500};retries={0|2};on-error={crash|skip}";
    let context = context(rng);
    let mut text = "[producer];key={none|id|shop|shop|shop|user|user|user};partitioner={consistent|murmur2}_random;\
        {enable.idempotence=false;acks=0|enable.idempotence=false;acks=1|enable.idempotence=false|||||};\
        max.in.flight.requests.per.connection={1|5};linger.ms={0|5|100};"
        .to_owned();
    let mut writer = "producer".to_owned();
    if context.source_database().is_some() {
        text += "[destination own];from=producer;";
        if rng.below(4) > 0 {
            (text, writer) = (text + "[relay];from=destination own;", "relay".to_owned());
        }
    }
    let last = rng.pick(&[0, 0, 0, 1, 1, 1, 2, 4]);
    for hop in 0..=last {
        let worker = if hop == last { "group end".to_owned() } else { format!("processor step{hop}") };
        text += &format!("[topic topic{hop}];from={writer};{TOPIC};[{worker}];from=topic topic{hop};{WORKER};");
        text += if hop == last { "" } else { "new-key={none|none|shop|user|user|id};linger.ms={0|100};" };
        if hop == 0 && context.structure.bad_one_in.is_some() && rng.below(4) > 0 {
            text += &format!("[topic dead];dead-letters-from={worker};{TOPIC};");
        }
        writer = worker;
    }
    let text = rng.expand(&(text + "[destination end];from=group end"));
    let mut topology = Topology::empty(&context).with(&text, &context).expect("a design");
    let write = rng.expand("{insert|upsert|upsert|upsert|with-offset|with-offset}");
    topology.apply(&Edit::Set(END, Setting::Write, write), &context).expect("an offered value");
    let features =
        [(topology.input(END), Feature::GroupType, "share"), (Some(NodeId::Topic(0)), Feature::RemoteStorage, "true")];
    for (node, feature, value) in features.into_iter().filter(|_| rng.below(4) == 0) {
        let edit = Edit::Set(node.expect("a box"), Setting::Feature(feature), value.to_owned());
        topology.apply(&edit, &context).expect("an offered value");
    }
    System::new(topology, context)
}

/// Returns the run, and the sender and the user of each record.
fn play_faults(system: &System, rng: &mut Rng, cuts_power: bool) -> (Miniature, Vec<(Sender, u64)>) {
    let work_ms = (0..system.topology.workers.len()).map(|it| (it, rng.pick(&[10, 60, 150]))).collect();
    let (mut run, mut users) =
        (Miniature::new(&system.topology, &system.context, Options { work_ms, ..Options::default() }), Vec::new());
    let power_cut = cuts_power.then(|| rng.below(24));
    run.wait(11_000);
    for number in 0..24 {
        let (user, from_gateway) = (rng.below(4) as u64, rng.below(2) == 0 && run.producer(NodeId::Gateway).is_some());
        let is_bad = system.context.structure.bad_one_in.is_some() && rng.below(10) == 0;
        run.send(&Record { values: vec![user / 2, user, number as u64], is_bad, from_gateway, timestamp: None });
        users.push(((from_gateway, starts(&run, if from_gateway { NodeId::Gateway } else { NodeId::SOURCE })), user));
        run.wait(rng.pick(&[1, 6, 8, 30, 102, 250]));
        if power_cut == Some(number) {
            cut_power(&mut run, rng);
        } else if rng.below(3) == 0 {
            inject_fault(&mut run, rng);
        }
        if number % 12 == 11 {
            run.wait(rng.pick(&[2_000, 55_000]));
            recover(&mut run);
        }
    }
    // Time for sessions and requests to expire, one after the other, and for late duplicates.
    for round in 0..30 {
        run.wait(25_000);
        recover(&mut run);
        let is_complete = numbers(&run, END).into_iter().collect::<BTreeSet<_>>().len()
            >= run.trace.sent.iter().filter(|(_, it)| it.mark != Mark::Bad).count();
        let is_idle = run.world.consumers.values().all(|it| !it.is_handling());
        if round >= 1 && is_idle && (is_complete || round >= 6) {
            break;
        }
    }
    (run, users)
}

/// Whether the run kept each of the [`KINDS`] of promise.
fn outcome(run: &Miniature, users: &[(Sender, u64)]) -> [bool; 4] {
    let (topology, delivered, stored) = (&run.topology, numbers(run, END), numbers(run, NodeId::Topic(0)));
    let parked = topology.find("topic dead").map(|node| numbers(run, node)).unwrap_or_default();
    let mut missing = (1..=users.len()).filter(|it| !delivered.contains(it) && !parked.contains(it));
    let (mut seen, mut latest) = (BTreeSet::new(), BTreeMap::new());
    // Two producers' records have no order between them.
    let is_ordered =
        delivered.iter().filter(|it| seen.insert(**it)).all(|it| latest.insert(users[it - 1], it) < Some(it));
    let is_exact = missing.clone().count() == 0 && delivered.iter().collect::<BTreeSet<_>>().len() == delivered.len();
    let is_unacknowledged = topology.hop(0).producer.acks == Acks::None;
    [is_durable(run), missing.all(|it| is_unacknowledged && !stored.contains(&it)), is_exact, is_ordered]
}

/// Attacks random chains of topics.
///
/// # Panics
/// If random faults contradict a verdict.
pub fn check_chains(seeds: Range<u64>) {
    let (mut cache, mut counts, mut wrong) = (AttackCache::default(), [[0; 3]; 4], Vec::new());
    let checks = [
        (Check::Durable { failures: 1 }, &[Mark::Missing][..]),
        (Check::AtLeastOnce { group: "end".into() }, &[Mark::Missing]),
        (Check::ExactlyOnce { group: "end".into() }, &[Mark::Missing, Mark::Duplicate]),
        (Check::Ordered { by: "user".into() }, &[Mark::Late]),
    ];
    for seed in seeds {
        let mut rng = Rng(seed, 0);
        let system = Arc::new(design(&mut rng));
        let findings = checks.each_ref().map(|(check, _)| find(&system, check, &mut cache));
        // The other promises assume that the topics lose nothing.
        let cuts_power = findings[0].verdict.is_kept() || findings.iter().all(|it| !it.verdict.is_kept());
        let (run, users) = play_faults(&system, &mut rng, cuts_power);
        for (kind, (finding, survived)) in findings.iter().zip(outcome(&run, &users)).enumerate() {
            let is_kept = finding.verdict.is_kept();
            counts[kind][usize::from(!is_kept)] += 1;
            counts[kind][2] += usize::from(!survived);
            if !if is_kept { survived } else { shows_harm(&system, finding, checks[kind].1) } {
                println!(
                    "seed {seed}, {}: {}\n{:?}\n{}",
                    KINDS[kind],
                    finding.verdict.says,
                    numbers(&run, END),
                    run.script()
                );
                wrong.push((seed, KINDS[kind]));
            }
        }
    }
    for (kind, [kept, broken, hit]) in KINDS.iter().zip(counts) {
        println!("{kind}: {kept} kept, {broken} broken; the random faults also broke {hit}");
    }
    assert_eq!(wrong, []);
    assert!(counts.iter().all(|[kept, broken, _]| kept + broken < 100 || 5 * kept.min(broken) >= kept + broken));
}
