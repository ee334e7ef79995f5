//! Several sources, joins, shared and read dead letters, and retry topics, at random rates.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::Arc;

use super::faults::{cut_power, inject_fault, is_durable, numbers, recover};
use super::{AttackCache, Finding, Replay, Rng, ends_with, find, shows_harm};
use crate::brief::Brief;
use crate::command::Acks;
use crate::design::units::MILLION;
use crate::design::{Check, KeyScope, Outcome};
use crate::topology::miniature::{Miniature, Options, Record};
use crate::topology::{Context, EdgeKind, Edit, Mark, NodeId, NodeKind, Parameter, System, Topology};

const ROUNDS: usize = 16;
const SOURCE: &str = "peak={100|1000|1000|3000|3000|20k|300k};record-bytes={100|100|1000|10000};\
    client={java|java|librdkafka};partitioner={consistent|murmur2}_random;bad-one-in={0|0|0|100000};\
    {acks=0|acks=1|enable.idempotence=false|||||||};linger.ms={0|5|100}";
const WORKER: &str = "consumers={1|2|3};work.ms={0.05|0.1|0.1|0.2|1};\
    commit={before|after|after|after|after|after|after|transaction|transaction|transaction|transaction};\
    isolation.level=read_{un|||}committed;rebalance={eager|cooperative|consumer};static-membership={true|false};\
    max.poll.records={1|500};retries={0|0|2};on-error={crash|skip}";
const DESTINATION: &str = "kind={database|database|topic|service|service};write={insert|upsert|upsert|with-offset};\
    fail-one-in={0|1000|1000|100000};fail.ms={2s|20s}";

pub(super) fn context() -> Context {
    let brief = "version=2;title='';lead='';[[promise]];id='p';says='';weight=1;check='fits';[structure];open=true;\
        [[workload.keys]];name='shop';values=5;hot=[40];contains=['user'];[[workload.keys]];name='user';values=50;\
        [[workload.keys]];name='id'";
    Brief::parse(&brief.replace(';', "\n")).expect("a brief").context(false)
}

/// Draws with the edits of the canvas, and goes on after any that is refused.
struct Builder<'a> {
    topology: Topology,
    context: Context,
    rng: &'a mut Rng,
    /// The settings of each topic, which agree often enough for joins to work.
    topic: String,
    /// It ends up with safe settings, because only a promise that is called kept can be caught out by a run.
    is_careful: bool,
}

impl Builder<'_> {
    fn connect(&mut self, from: NodeId, to: NodeId) -> bool {
        self.topology.apply(&Edit::Connect(from, to), &self.context).is_ok()
    }

    /// Leaves out what the box doesn't offer.
    fn set(&mut self, node: NodeId, template: &str) {
        for (name, value) in self.rng.expand(template).lines().filter_map(|it| it.split_once('=')) {
            let offered = self.topology.settings(node, &self.context).into_iter().find(|it| it.name() == name);
            offered
                .into_iter()
                .for_each(|it| _ = self.topology.apply(&Edit::Set(node, it, value.into()), &self.context));
        }
    }

    fn add(&mut self, kind: NodeKind) -> NodeId {
        self.topology.apply(&Edit::Add(kind), &self.context).expect("there is room").added.expect("a box")
    }

    /// Connects it to one of these topics, or more often to a new one.
    fn write(&mut self, writer: NodeId, topics: &mut Vec<NodeId>, new_in_four: usize) -> NodeId {
        let old = (!topics.is_empty() && self.rng.below(4) >= new_in_four).then(|| self.rng.pick(topics));
        old.filter(|it| self.connect(writer, *it)).unwrap_or_else(|| {
            let topic = self.add(NodeKind::Topic);
            assert!(self.connect(writer, topic));
            self.set(topic, &self.topic.clone());
            topics.push(topic);
            topic
        })
    }

    fn reader(&mut self, kind: NodeKind, topics: &[NodeId]) -> NodeId {
        let (node, mut left) = (self.add(kind), topics.to_vec());
        for _ in 0..if kind == NodeKind::Join || self.rng.below(3) == 0 { 2.min(topics.len()) } else { 1 } {
            // The latest topics are the likeliest to be read.
            let index = self.rng.below(left.len()).max(self.rng.below(left.len()));
            assert!(self.connect(left.remove(index), node));
        }
        node
    }

    fn take_care(&mut self, key: &str, partitions: u16) {
        let safe = format!(
            "key={key};new-key=none;partitioner=murmur2_random;enable.idempotence=true;peak={{100|1000|3000}};\
             partitions={partitions};commit={{after|transaction|transaction}};isolation.level=read_committed;\
             write={{upsert|upsert|with-offset}};on-error={{crash|crash|skip}}"
        );
        for node in self.topology.node_ids().filter(|_| self.is_careful).collect::<Vec<_>>() {
            self.set(node, &safe);
        }
    }

    fn handle_failures(&mut self, worker: NodeId, dead_letters: &mut Vec<NodeId>) {
        if self.topology.flaky_service(worker, &self.context).is_some() && self.rng.below(4) > 0 {
            let topic = self.write(worker, &mut Vec::new(), 4);
            self.set(topic, "retry-delay.ms={5s|30s};retry-attempts={1|3|3}");
        }
        if self.topology.meets_failures(worker, &self.context) && self.rng.below(5) > 0 {
            let topic = self.write(worker, dead_letters, 1);
            self.set(topic, "holds=dead-letters");
        }
    }
}

fn graph(rng: &mut Rng) -> System {
    let (context, has_joins) = (context(), rng.below(5) < 2);
    let partitions = rng.pick(&[1, 2, 3]);
    let topic = format!(
        "partitions={{{}2}};replication.factor={{2|3|3|3|3|3|3|3|3|3}};min.insync.replicas={};\
         retention.ms={{1d|1d|7d}}",
        format!("{partitions}|").repeat(6),
        rng.pick(&["2", "2", "{1|2}"]),
    );
    let key =
        if has_joins { "{id|id|id|id|id|id|id|id|id|id|user|none}" } else { "{user|user|user|shop|shop|id|none}" };
    let mut builder =
        Builder { topology: Topology::blank(&context), context, is_careful: rng.below(2) == 0, rng, topic };
    let (mut topics, mut dead_letters) = (Vec::new(), Vec::new());
    for index in 0..builder.rng.pick(&[1, 2, 2, 3, 4]).max(1 + usize::from(has_joins)) {
        let source = builder.add(NodeKind::Source);
        builder.set(source, &format!("key={key};{SOURCE}"));
        builder.write(source, &mut topics, if has_joins && index < 2 { 4 } else { 2 });
    }
    for _ in 0..builder.rng.pick(&[0, 0, 1, 1, 2]) + usize::from(has_joins) {
        let kind = if has_joins && builder.rng.below(4) > 0 { NodeKind::Join } else { NodeKind::Processor };
        let worker = builder.reader(kind, &topics);
        builder.write(worker, &mut topics, 3);
        builder.set(worker, "new-key={none|none|none|none|user|id}");
    }
    for _ in 0..builder.rng.pick(&[1, 1, 2]) {
        let group = builder.reader(NodeKind::Consumer, &topics);
        builder.set(builder.topology.output(group).expect("its own database"), DESTINATION);
        builder.set(group, "group-type={share|||||||}");
    }
    for worker in (0..builder.topology.workers.len()).map(NodeId::Worker) {
        builder.set(worker, WORKER);
        builder.handle_failures(worker, &mut dead_letters);
    }
    if !dead_letters.is_empty() && builder.rng.below(3) == 0 {
        let group = builder.reader(NodeKind::Consumer, &dead_letters);
        builder.set(group, WORKER);
    }
    builder.take_care(if has_joins { "id" } else { "user" }, partitions);
    System::new(builder.topology, builder.context)
}

/// A record by its number, counted from 1. Those of one round have the same values, and so are partners.
struct Sent {
    source: NodeId,
    round: usize,
    user: u64,
    is_bad: bool,
}

/// The sources of one round. No input of a join gets the same id from two of them.
fn senders(topology: &Topology, rng: &mut Rng) -> Vec<NodeId> {
    let joins = topology.node_ids().filter(|it| topology.is_join(*it));
    let sides: Vec<_> = joins.flat_map(|join| topology.inputs(join)).map(|it| topology.sources_of(it)).collect();
    let (mut left, mut chosen) = (Vec::from_iter(topology.source_ids()), Vec::new());
    while !left.is_empty() {
        let source = left.remove(rng.below(left.len()));
        let clashes = |side: &BTreeSet<_>| side.contains(&source) && chosen.iter().any(|it| side.contains(it));
        chosen.extend((!sides.iter().any(clashes)).then_some(source));
    }
    chosen
}

struct Run {
    run: Miniature,
    sent: Vec<Sent>,
}

impl Run {
    fn play(System { topology, context, .. }: &System, rng: &mut Rng, cuts_power: bool) -> Run {
        let work_ms = (0..topology.workers.len()).map(|it| (it, rng.pick(&[10, 60, 150]))).collect();
        let options = Options { work_ms, fail_one_in: Some(6), ..Options::default() };
        let (mut run, mut sent) = (Miniature::new(topology, context, options), Vec::new());
        let power_cut = cuts_power.then(|| rng.below(ROUNDS));
        run.wait(11_000);
        for round in 0..ROUNDS {
            let user = rng.below(4) as u64;
            for source in senders(topology, rng) {
                let is_bad = topology.parameter(source, Parameter::BadOneIn, context) > 0 && rng.below(8) == 0;
                let values = vec![user / 2, user, round as u64];
                run.send_from(source, &Record { values, is_bad, ..Record::default() });
                sent.push(Sent { source, round, user, is_bad });
                run.wait(rng.pick(&[1, 6, 8, 30, 102, 250]));
                if rng.below(4) == 0 {
                    inject_fault(&mut run, rng);
                }
            }
            if power_cut == Some(round) {
                cut_power(&mut run, rng);
            }
            if round % 8 == 7 {
                run.wait(rng.pick(&[2_000, 55_000]));
                recover(&mut run);
            }
        }
        Run { run, sent }
    }

    /// Gives sessions, requests and retry delays time to pass, while one of these boxes still lacks a record.
    fn drain(&mut self, ends: &[NodeId]) {
        for round in 0..40 {
            self.run.wait(25_000);
            recover(&mut self.run);
            if round >= 1 && ends.iter().all(|end| self.is_complete(*end)) {
                break;
            }
        }
    }

    /// The records that should get to a box, worked out without the attack's routes.
    fn due(&self, node: NodeId) -> BTreeSet<usize> {
        let (topology, of) = (&self.run.topology, |number: &usize| &self.sent[number - 1]);
        let along = |from: NodeId, kind| -> BTreeSet<usize> {
            let mut records = self.due(from);
            if from.worker().is_some() {
                // Only the first worker on its way fails on a bad record.
                let firsts = topology.inputs(from).flat_map(|topic| topology.inputs(topic)).collect::<Vec<_>>();
                let fails = |number: &usize| of(number).is_bad && firsts.contains(&of(number).source);
                records.retain(|number| fails(number) == (kind != EdgeKind::Records));
            }
            if topology.is_join(from) && kind == EdgeKind::Records {
                let sides: Vec<_> = topology.inputs(from).map(|it| self.due(it)).collect();
                let is_partner = |one, other| !of(other).is_bad && of(one).round == of(other).round;
                records = Vec::from_iter(records.intersection(&sides[0]))
                    .into_iter()
                    .filter(|one| sides[1].iter().any(|other| is_partner(*one, other)))
                    .copied()
                    .collect();
            }
            records
        };
        let Some(entry) = node.source().and(topology.entry(node)) else {
            return topology.edges_to(node).flat_map(|edge| along(edge.from, edge.kind)).collect();
        };
        let stored = (topology.writer(node).acks == Acks::None).then(|| numbers(&self.run, entry.to));
        let is_stored = |number: &usize| stored.as_ref().is_none_or(|it| it.contains(number));
        (1..=self.sent.len()).filter(|it| of(it).source == node && is_stored(it)).collect()
    }

    /// Whether it has every good record, and every bad one on the way there has been set aside.
    fn is_complete(&self, end: NodeId) -> bool {
        let topology = &self.run.topology;
        let has = |node, due: BTreeSet<usize>| due.is_subset(&numbers(&self.run, node).into_iter().collect());
        let keeps_bad_records = |worker: NodeId| {
            let firsts = topology.inputs(worker).flat_map(|topic| topology.inputs(topic));
            let mut bad: BTreeSet<_> = firsts.filter(|it| it.source().is_some()).flat_map(|it| self.due(it)).collect();
            bad.retain(|number| self.sent[number - 1].is_bad);
            topology.dead_letters(worker).map_or(bad.is_empty(), |topic| has(topic, bad))
        };
        let mut workers = topology.ancestors(end).into_iter().filter(|it| it.worker().is_some());
        has(end, self.due(end)) && (topology.sources_of(end).is_empty() || workers.all(keeps_bad_records))
    }

    fn keeps(&self, check: &Check) -> bool {
        let topology = &self.run.topology;
        let is_ordered = |end: NodeId| {
            let (mut seen, mut latest) = (BTreeSet::new(), BTreeMap::new());
            let firsts = numbers(&self.run, end).into_iter().filter(|it| seen.insert(*it));
            let mut good = firsts.map(|it| (it, &self.sent[it - 1])).filter(|(_, it)| !it.is_bad);
            good.all(|(number, it)| latest.insert((it.source, it.user), number) < Some(number))
        };
        match (check, check.named_box().and_then(|it| topology.find(it))) {
            (Check::AtLeastOnce { .. }, Some(end)) => self.is_complete(end),
            (Check::ExactlyOnce { .. }, Some(end)) => {
                let delivered = numbers(&self.run, end);
                self.is_complete(end) && BTreeSet::from_iter(&delivered).len() == delivered.len()
            }
            (Check::Ordered { .. }, Some(end)) => is_ordered(end),
            _ => is_durable(&self.run),
        }
    }
}

fn ends(topology: &Topology) -> impl Iterator<Item = NodeId> {
    (0..topology.destinations.len()).map(NodeId::Destination)
}

/// With its kind, and the marks that show its harm. Durability comes first.
fn checks(topology: &Topology) -> Vec<(&'static str, Check, &'static [Mark])> {
    let mut checks = vec![("durable", Check::Durable { failures: 1 }, &[Mark::Missing][..])];
    for group in ends(topology).map(|it| topology.heading(it)) {
        let by = KeyScope { key: "user".to_owned(), destination: Some(group.clone()) };
        checks.push(("ordered", Check::Ordered { by }, &[Mark::Late]));
        checks.push(("at-least-once", Check::AtLeastOnce { group: group.clone() }, &[Mark::Missing]));
        checks.push(("exactly-once", Check::ExactlyOnce { group }, &[Mark::Missing, Mark::Duplicate]));
    }
    checks
}

/// Whether the drawing shows a resource above 100%, or a group's sources plainly send more than it can handle.
fn is_overloaded(system: &System) -> bool {
    let System { topology, context, .. } = system;
    let is_swamped = |worker: NodeId| {
        let sources = topology.inputs(worker).flat_map(|it| topology.inputs(it)).filter(|it| it.source().is_some());
        let peak: u64 = sources.map(|it| topology.parameter(it, Parameter::Peak, context)).sum();
        let consumers = topology.worker(worker).map_or(0, |it| u64::from(it.group.consumers));
        crate::design::rate::Rate(peak).times(topology.parameter(worker, Parameter::Work, context))
            > consumers * MILLION
    };
    let members = system.nodes().into_iter().filter_map(|it| it.load).flat_map(|it| it.members).map(|it| it.0);
    let brokers = system.brokers().into_iter().flat_map(|it| [it.disk_millionths, it.network_millionths]);
    members.chain(brokers).any(|busy| busy > MILLION) || (0..topology.workers.len()).map(NodeId::Worker).any(is_swamped)
}

/// A replay has to end on a backlog. Without one, the verdict has to give its figures.
fn shows_overload(system: &Arc<System>, finding: &Finding) -> bool {
    let Some(replay) = Replay::new(system, finding) else {
        return !finding.has_run()
            && (finding.detail.figure() > MILLION || finding.verdict.says.contains("backlog grows by"));
    };
    let boxes = replay.frame(replay.duration_ms()).nodes.into_iter().filter(|it| it.node == finding.at);
    boxes.flat_map(|it| it.lanes).any(|lane| lane.total >= 3)
}

/// Whether a kept promise can be seen to survive one of its runs.
fn shows_survival(system: &Arc<System>, finding: &Finding, marks: &[Mark]) -> bool {
    let Some(replay) = Replay::survived(system, finding, None) else { return finding.survived.is_empty() };
    replay.frame(replay.duration_ms()).survived.is_some_and(|node| !ends_with(&replay, node, marks))
}

/// Each finding with its kind, and whether it is right.
fn judge(system: &Arc<System>, rng: &mut Rng, cache: &mut AttackCache) -> Vec<(&'static str, Finding, bool)> {
    let basics = [Check::Fits, Check::KeepsUp].map(|check| find(system, &check, cache));
    let is_false_clear = basics.iter().all(|it| it.verdict.is_kept()) && is_overloaded(system);
    let judge_basic = |(kind, finding): (_, Finding)| {
        let is_right = if finding.verdict.is_kept() { !is_false_clear } else { shows_overload(system, &finding) };
        (kind, finding, is_right)
    };
    let checks = checks(&system.topology);
    let findings: Vec<_> = checks.iter().map(|(_, check, _)| find(system, check, cache)).collect();
    // The other promises assume that the topics lose nothing.
    let mut run = Run::play(system, rng, findings[0].verdict.is_kept());
    let kept = checks.iter().zip(&findings).filter(|(_, it)| it.verdict.is_kept());
    run.drain(&Vec::from_iter(kept.filter_map(|((_, check, _), _)| system.topology.find(check.group()?))));
    let others = checks.into_iter().zip(findings).map(|((kind, check, marks), finding)| {
        let is_right = match finding.verdict.outcome {
            Outcome::Kept => run.keeps(&check) && shows_survival(system, &finding, marks),
            Outcome::Broken(..) => shows_harm(system, &finding, marks),
            Outcome::Unknown => !finding.verdict.says.contains("can't play"),
        };
        (kind, finding, is_right)
    });
    ["fits", "keeps-up"].into_iter().zip(basics).map(judge_basic).chain(others).collect()
}

/// Attacks random graphs.
///
/// # Panics
/// If random faults contradict a verdict.
pub fn check_graphs(seeds: Range<u64>) {
    let (mut cache, mut counts, mut wrong) = (AttackCache::default(), BTreeMap::<_, [u32; 3]>::new(), Vec::new());
    for seed in seeds {
        let mut rng = Rng(seed, 0);
        let system = Arc::new(graph(&mut rng));
        let text = system.topology.to_string();
        assert_eq!(Topology::parse(&text, &system.context).as_ref(), Ok(&system.topology), "seed {seed}");
        assert!(system.gap().is_none() && !system.configuration().is_empty() && !system.figures().is_empty(), "{text}");
        for (kind, Finding { verdict, .. }, is_right) in judge(&system, &mut rng, &mut cache) {
            let column = usize::from(!verdict.is_kept()) + usize::from(verdict.outcome == Outcome::Unknown);
            counts.entry(kind).or_default()[column] += 1;
            if !is_right {
                println!("seed {seed}, {kind} {}: {}\n{text}", verdict.outcome.word(), verdict.says);
                wrong.push((seed, kind));
            }
        }
    }
    for (kind, [kept, broken, unknown]) in &counts {
        println!("{kind}: {kept} kept, {broken} broken, {unknown} unknown");
    }
    assert_eq!(wrong, []);
    assert!(counts.values().all(|[kept, broken, _]| kept + broken < 100 || 10 * kept.min(broken) >= kept + broken));
}
