//! A system of one's own, drawn with edits alone: orders meet their payments, and go to a warehouse and a mailer.

use std::collections::BTreeMap;
use std::sync::Arc;

use expect_test::expect_file;
use kafka_lab_design::brief::Brief;
use kafka_lab_design::design::{Check, Effect, Knob};
use kafka_lab_design::topology::NodeId::{Cluster, Destination, Source, Topic, Worker};
use kafka_lab_design::topology::{
    Case, DESTINATIONS_MAX, Diagnosis, Edit, Finding, Flow, NodeId, NodeKind, Position, Replay, SOURCES_MAX, Setting,
    System, TOPICS_MAX, Topology, WORKERS_MAX,
};

use super::runs::{assert_survives_a_link, contents, live, story, total};
use super::{attack, find, finish};

const CHECKOUT: NodeId = Source(0);
const BILLING: NodeId = Source(1);
const PAYMENTS: NodeId = Topic(1);
const MAIL_RETRY: NodeId = Topic(3);
const MATCH: NodeId = Worker(0);
const WAREHOUSE: NodeId = Worker(1);
const STOCK: NodeId = Destination(0);
const MAIL: NodeId = Destination(1);

/// A canvas, and what has been done to it.
#[derive(Clone)]
pub(super) struct Canvas {
    pub system: System,
    edits: Vec<Edit>,
}

impl Canvas {
    pub(super) fn blank() -> Canvas {
        let context = Brief::parse(Brief::OWN).expect("a brief").context(false);
        Canvas::of(System::new(Topology::blank(&context), context))
    }

    pub(super) fn of(system: System) -> Canvas {
        Canvas { system, edits: Vec::new() }
    }

    pub(super) fn try_edit(&mut self, edit: Edit) -> Result<Option<NodeId>, String> {
        let mut topology = self.system.topology.clone();
        let applied = topology.apply(&edit, &self.system.context)?;
        self.system = self.system.with_topology(topology);
        self.edits.push(edit);
        Ok(applied.added)
    }

    pub(super) fn edit(&mut self, edit: Edit) -> Option<NodeId> {
        self.try_edit(edit.clone()).unwrap_or_else(|why| panic!("{edit:?}: {why}"))
    }

    /// Types values such as `partitions=6;consumers=2`, into fields that the box offers.
    pub(super) fn set(&mut self, node: NodeId, values: &str) {
        for (name, value) in values.split(';').filter_map(|it| it.split_once('=')) {
            let offered = self.system.topology.settings(node, &self.system.context);
            let setting = offered.into_iter().find(|it| it.name() == name);
            self.edit(Edit::Set(node, setting.unwrap_or_else(|| panic!("{node} has no {name}")), value.into()));
        }
    }

    pub(super) fn with(&self, node: NodeId, values: &str) -> Canvas {
        let mut changed = self.clone();
        changed.set(node, values);
        changed
    }

    pub(super) fn add(&mut self, kind: NodeKind, name: &str, inputs: &[NodeId], values: &str) -> NodeId {
        let node = self.edit(Edit::Add(kind)).expect("a new box");
        self.edit(Edit::Rename(node, name.into()));
        inputs.iter().for_each(|input| _ = self.edit(Edit::Connect(*input, node)));
        self.set(node, values);
        node
    }

    pub(super) fn promise(&mut self, says: &str) {
        let promised = self.system.promises(&[]).into_iter().map(|it| it.check).collect();
        let promise = self.system.possible_promises(&[]).into_iter().find(|it| it.says == says);
        self.edit(Edit::TogglePromise(promised, promise.unwrap_or_else(|| panic!("{says} isn't offered")).check));
    }

    pub(super) fn find(&self, check: &Check) -> Finding {
        find(&self.system, check, None)
    }

    pub(super) fn replay(&self, finding: &Finding) -> Replay {
        Replay::new(&Arc::new(self.system.clone()), finding).expect("a replay")
    }

    /// The failure of an `earlier` design, played on this one.
    pub(super) fn survived(&self, check: &Check, earlier: &Finding) -> Replay {
        let finding = self.find(check);
        assert_eq!(finding.effect_since(earlier), Some(Effect::Kept), "{}", finding.verdict.says);
        let replay = Replay::survived(&Arc::new(self.system.clone()), &finding, Some(earlier)).expect("a replay");
        assert!(end(&replay).survived.is_some() && end(&replay).harm.is_none());
        assert_survives_a_link(replay.script());
        replay
    }

    fn broken(&self) -> Vec<String> {
        let promises = self.system.promises(&[]).into_iter();
        promises.filter(|it| !attack(&self.system, &it.check).is_kept()).map(|it| it.id).collect()
    }
}

pub(super) fn end(replay: &Replay) -> Flow {
    replay.frame(replay.duration_ms())
}

/// The length of each of a box's lanes.
pub(super) fn backlogs(flow: &Flow, node: NodeId) -> Vec<usize> {
    flow.nodes.iter().filter(|it| it.node == node).flat_map(|it| &it.lanes).map(|lane| lane.total).collect()
}

/// It has two faults: one shop swamps one of the warehouse's consumers, and the two sources hash differently.
fn fulfilment() -> Canvas {
    let mut canvas = Canvas::blank();
    let checkout = canvas.add(NodeKind::Source, "checkout", &[], "peak=4,000;key=order");
    let billing = canvas.add(NodeKind::Source, "billing", &[], "peak=3.8k;key=order;client=librdkafka");
    let orders =
        canvas.add(NodeKind::Topic, "orders", &[checkout], "partitions=6;replication.factor=3;min.insync.replicas=2");
    let payments = canvas.add(NodeKind::Topic, "payments", &[billing], "partitions=6");
    let join = canvas.add(NodeKind::Join, "match", &[orders, payments], "consumers=4;new-key=shop;hot-percent=50");
    let paid = canvas.add(NodeKind::Topic, "paid", &[join], "partitions=12");
    canvas.add(NodeKind::Consumer, "warehouse", &[paid], "consumers=4;work.ms=0.5");
    canvas.edit(Edit::Rename(STOCK, "stock".into()));
    canvas.set(STOCK, "write=upsert");
    let mailer = canvas.add(NodeKind::Consumer, "mailer", &[paid], "consumers=2");
    canvas.edit(Edit::Rename(MAIL, "e-mail".into()));
    canvas.set(MAIL, "kind=service;fail-one-in=1000");
    canvas.add(NodeKind::Topic, "mail-retry", &[mailer], "");
    canvas.add(NodeKind::Topic, "parked", &[mailer], "");
    canvas.set(mailer, "retries=0");
    canvas.promise("In match, records with the same key meet.");
    canvas.promise("Each record takes effect in stock DB exactly once.");
    canvas.promise("An acknowledged record survives any 1 failure.");
    canvas
}

fn repaired() -> Canvas {
    fulfilment().with(BILLING, "partitioner=murmur2_random").with(MATCH, "new-key=none")
}

fn partners_meet() -> Check {
    Check::AtLeastOnce { group: "join match".into() }
}

#[test]
fn the_wires_get_the_roles_that_they_were_drawn_for() {
    use NodeKind::*;
    let system = fulfilment().system;
    let kinds: Vec<_> = system.nodes().iter().map(|it| it.kind).collect();
    let topics = [Topic, Topic, Topic, RetryTopic, DeadLetters];
    assert_eq!(kinds, [&[Source, Source], &topics[..], &[Join, Consumer, Consumer, Database, Service]].concat());
    assert_eq!(system.gap(), None);
}

/// `own.txt` is for proofreading.
#[test]
fn both_faults_are_found_fixed_and_survived() {
    let (faulty, fixed, mut told) = (fulfilment(), repaired(), String::new());
    for (name, canvas) in [("With both faults", &faulty), ("Repaired", &fixed)] {
        told += &format!("{name}\n");
        for promise in canvas.system.promises(&[]) {
            let verdict = attack(&canvas.system, &promise.check);
            told += &format!("  {} {}: {}\n", promise.id, verdict.outcome.word(), verdict.says);
        }
    }
    for check in [partners_meet(), Check::KeepsUp] {
        let finding = faulty.find(&check);
        told += &format!("{}\n{}", finding.harm, story(&faulty.system, &faulty.replay(&finding)));
        told += &format!("After the fix\n{}", story(&fixed.system, &fixed.survived(&check, &finding)));
    }
    expect_file!["own.txt"].assert_eq(&told);
    assert_eq!(faulty.broken(), ["at-least-once-join-match", "exactly-once-destination-stock", "basic-keeps-up"]);
    assert_eq!(faulty.with(BILLING, "partitioner=murmur2_random").broken(), ["basic-keeps-up"]);
    assert_eq!(fixed.broken(), [""; 0]);
}

#[test]
fn one_shop_swamps_one_consumer_beside_idle_ones() {
    let canvas = fulfilment();
    let finding = canvas.find(&Check::KeepsUp);
    assert!(finding.at == WAREHOUSE && finding.verdict.says.contains("One shop alone"), "{finding:?}");
    let mut lanes = backlogs(&end(&canvas.replay(&finding)), WAREHOUSE);
    lanes.sort_unstable();
    assert!(matches!(lanes[..], [0..=1, 0..=1, (6..)]), "{lanes:?}");
    let load = canvas.system.nodes().into_iter().find(|it| it.id == WAREHOUSE).unwrap().load.unwrap();
    assert_eq!(Vec::from_iter(load.members.iter().map(|(busy, _)| *busy > 1_000_000)), [true, false, false, false]);
    assert!(!canvas.with(WAREHOUSE, "consumers=12").find(&Check::KeepsUp).verdict.is_kept());
}

#[test]
fn partners_only_meet_in_topics_that_are_partitioned_alike() {
    let uneven = repaired().with(PAYMENTS, "partitions=5");
    for (canvas, why) in [(fulfilment(), "CRC-32"), (uneven, "6 partitions in orders and 5 in payments")] {
        let finding = canvas.find(&partners_meet());
        assert!(finding.at == MATCH && finding.verdict.says.contains(why), "{finding:?}");
        let waiting = |replay: &Replay| end(replay).nodes.into_iter().find(|it| it.node == MATCH).unwrap().unmatched;
        let [order, payment] = &waiting(&canvas.replay(&finding))[..] else { panic!("a join has two inputs") };
        assert!(order.label != payment.label && order.records[0].key == payment.records[0].key);
        assert!(waiting(&repaired().survived(&partners_meet(), &finding)).iter().all(|lane| lane.total == 0));
    }
    for canvas in [fulfilment().with(BILLING, "client=java"), fulfilment().with(CHECKOUT, "client=librdkafka")] {
        assert!(canvas.find(&partners_meet()).verdict.is_kept());
    }
}

#[test]
fn the_hints_name_the_cause_of_each_fault() {
    let canvas = fulfilment();
    let causes =
        [(partners_meet(), BILLING, Setting::Knob(Knob::Partitioner)), (Check::KeepsUp, MATCH, Setting::Rekey)];
    for (check, at, setting) in causes {
        let case =
            Case { system: Arc::new(canvas.system.clone()), launched: None, finding: canvas.find(&check), check };
        let mut diagnosis = Diagnosis::hint(case, &[]);
        let fix = finish(|it| diagnosis.work(it)).unwrap();
        assert_eq!((fix.at, fix.setting, fix.effect), (at, Some(setting), Effect::Kept));
    }
}

#[test]
fn a_join_with_too_few_partitions_and_consumers_is_helped_by_its_partitions_first() {
    let narrow = repaired().with(Topic(0), "partitions=1").with(PAYMENTS, "partitions=1");
    let canvas = narrow.with(MATCH, "consumers=1;work.ms=0.5");
    let (system, finding) = (Arc::new(canvas.system.clone()), canvas.find(&Check::KeepsUp));
    let case = Case { system, launched: None, finding, check: Check::KeepsUp };
    let helps = |(node, knob)| {
        let mut diagnosis = Diagnosis::guess(case.clone(), node, Some(Setting::Knob(knob)));
        finish(|it| diagnosis.work(it)).is_some()
    };
    assert_eq!([(PAYMENTS, Knob::Partitions), (MATCH, Knob::Consumers)].map(helps), [true, false]);
}

#[test]
fn a_generated_name_follows_its_topics_role() {
    let mut canvas = repaired();
    canvas.edit(Edit::Remove(Topic(4)));
    assert_eq!(canvas.with(MAIL_RETRY, "holds=dead-letters").system.name(MAIL_RETRY), "mail-retry");
    canvas.edit(Edit::Rename(MAIL_RETRY, "retries".into()));
    assert_eq!(canvas.with(MAIL_RETRY, "holds=dead-letters").system.name(MAIL_RETRY), "dead-letters");
}

#[test]
fn the_live_model_only_delivers_once_the_partners_meet() {
    let [before, after] = [fulfilment(), repaired()].map(|it| live(&it.system, 20_000));
    assert!(before.caption.contains("waiting for their partners"), "{before:?}");
    assert!(total(&after, STOCK) >= 18 && total(&before, STOCK) < 12, "{before:?}\n{after:?}");
    assert!(total(&after, MAIL_RETRY) > 0 && after.caption == "The records are flowing.", "{after:?}");
    assert_survives_a_link(&repaired().system.sandbox().unwrap());
}

#[test]
fn the_text_keeps_every_number_position_and_promise() {
    let mut canvas = fulfilment();
    let cells =
        canvas.system.nodes().into_iter().zip(0..).map(|(it, at)| (it.id, Position { row: at % 3, column: at }));
    let positions: BTreeMap<_, _> = cells.collect();
    canvas.edit(Edit::Arrange(positions.clone()));
    let System { topology, context, .. } = &canvas.system;
    let read = Topology::parse(&topology.to_string(), context).unwrap();
    assert!(read == *topology && read.positions == positions && topology.to_string().starts_with("version 5\n"));
    assert_eq!(canvas.system.with_topology(read).promises(&[]).len(), 5);
    // So does each design on the way there.
    let mut step = Topology::blank(context);
    for edit in &canvas.edits {
        assert_eq!(Topology::parse(&step.to_string(), context).as_ref(), Ok(&step), "before {edit:?}");
        step.apply(edit, context).unwrap();
    }
}

#[test]
fn a_promise_follows_its_box_and_goes_with_it() {
    let mut canvas = repaired();
    canvas.edit(Edit::Rename(MATCH, "pair".into()));
    assert_eq!(canvas.system.promises(&[])[0].says, "In pair, records with the same key meet.");
    canvas.edit(Edit::Remove(WAREHOUSE));
    assert_eq!((canvas.system.promises(&[]).len(), canvas.broken()), (4, Vec::new()));
}

#[test]
fn a_new_group_only_brings_a_database_if_no_destination_is_waiting() {
    let mut canvas = repaired();
    canvas.edit(Edit::Disconnect(Worker(2), MAIL));
    canvas.edit(Edit::Connect(Worker(2), STOCK));
    let mut added_boxes = || {
        let before = canvas.system.nodes().len();
        canvas.edit(Edit::Add(NodeKind::Consumer));
        canvas.system.nodes().len() - before
    };
    assert_eq!([added_boxes(), added_boxes()], [1, 2]);
}

#[test]
fn a_rate_is_read_as_people_type_it() {
    let mut canvas = fulfilment();
    let peak = canvas.system.topology.settings(CHECKOUT, &canvas.system.context)[0];
    for typed in ["300,000", "300k", " 300 000/s "] {
        assert_eq!(canvas.with(CHECKOUT, &format!("peak={typed}")).system.get(CHECKOUT, peak), "300000");
    }
    let refusal = canvas.try_edit(Edit::Set(CHECKOUT, peak, "lots".into()));
    assert_eq!(refusal, Err("Expected a rate from 1/h to 100,000,000/s.".to_owned()));
}

#[test]
fn a_retry_topic_frees_the_queue_and_gives_up_the_order() {
    let mut deferring = Canvas::blank();
    let source = deferring.add(NodeKind::Source, "shop", &[], "key=user;key-values=1000");
    let topic = deferring.add(NodeKind::Topic, "mails", &[source], "partitions=3");
    let mailer = deferring.add(NodeKind::Consumer, "mailer", &[topic], "consumers=3");
    let service = Destination(0);
    deferring.edit(Edit::Rename(service, "e-mail".into()));
    deferring.set(service, "kind=service;fail-one-in=1000");
    let waiting = deferring.with(mailer, "retries=30");
    let later = deferring.add(NodeKind::Topic, "later", &[mailer], "");
    deferring.set(mailer, "retries=0");
    let (order, arrival) =
        (Check::Ordered { by: "user".into() }, Check::AtLeastOnce { group: "destination e-mail".into() });
    let kept = |canvas: &Canvas| [&Check::KeepsUp, &order, &arrival].map(|it| canvas.find(it).verdict.is_kept());
    assert_eq!([kept(&waiting), kept(&deferring)], [[false, true, true], [true, false, true]]);
    let blocked = waiting.find(&Check::KeepsUp);
    assert!(total(&end(&waiting.replay(&blocked)), mailer) >= 4);
    deferring.survived(&Check::KeepsUp, &blocked);
    assert_eq!(contents(&end(&deferring.replay(&deferring.find(&order))), service), "1 3 2(late)");
    // Three attempts, five seconds apart, don't outlast a failure of twenty.
    let hasty = deferring.with(later, "retry-delay.ms=5s").with(mailer, "on-error=skip");
    let dropped = hasty.find(&arrival);
    assert_eq!(contents(&end(&hasty.replay(&dropped)), service), "1 2(missing) 3");
    deferring.survived(&arrival, &dropped);
    assert!(hasty.replay(&hasty.find(&order)).duration_ms() > 0, "a shorter failure still breaks the order");
}

#[test]
fn a_new_destination_replaces_the_database_that_a_group_brought() {
    let mut canvas = Canvas::blank();
    let added = [NodeKind::Consumer, NodeKind::Database, NodeKind::Database].map(|kind| canvas.edit(Edit::Add(kind)));
    assert_eq!(added, [Worker(0), Destination(0), Destination(1)].map(Some));
}

#[test]
fn an_average_above_its_peak_is_settled_with_a_note() {
    let text = "version 3\n[source s]\npeak=100\nrate=50000";
    let canvas = Canvas::of(super::own_system(text));
    let notes = Topology::notes_on(text, &canvas.system.context);
    assert_eq!(notes, ["In s, peak is now 50,000/s, because an average can't be above its peak."]);
    let System { topology, context, .. } = canvas.with(Source(0), "peak=10").system;
    assert_eq!(Topology::parse(&topology.to_string(), &context), Ok(topology));
}

#[test]
fn each_kind_of_box_has_a_limit_that_its_refusal_states() {
    const { assert!(SOURCES_MAX > 4 && TOPICS_MAX > 12 && WORKERS_MAX + DESTINATIONS_MAX > 20) };
    let mut canvas = Canvas::blank();
    for (kind, max) in [
        (NodeKind::Source, SOURCES_MAX),
        (NodeKind::Topic, TOPICS_MAX),
        (NodeKind::Database, DESTINATIONS_MAX),
        (NodeKind::Processor, WORKERS_MAX),
    ] {
        (0..max).for_each(|_| _ = canvas.edit(Edit::Add(kind)));
        assert!(canvas.try_edit(Edit::Add(kind)).unwrap_err().contains(&format!("up to {max} ")));
    }
    let System { topology, context, .. } = &canvas.system;
    assert_eq!(Topology::parse(&topology.to_string(), context).as_ref(), Ok(topology));
}

#[test]
fn the_largest_design_runs() {
    let mut canvas = Canvas::blank();
    let mut inputs =
        Vec::from_iter((0..SOURCES_MAX).map(|it| canvas.add(NodeKind::Source, &format!("s{it}"), &[], "")));
    for index in 0..TOPICS_MAX {
        let topic = canvas.add(NodeKind::Topic, &format!("t{index}"), &inputs, "partitions=6");
        let kind = if index + 1 < WORKERS_MAX { NodeKind::Processor } else { NodeKind::Consumer };
        inputs = vec![canvas.add(kind, &format!("w{index}"), &[topic], "consumers=6")];
    }
    canvas.set(Cluster, "brokers=12");
    assert_eq!(canvas.system.gap(), None);
    assert!(total(&live(&canvas.system, 5_000), Topic(2)) > 0);
    assert_survives_a_link(&canvas.system.sandbox().expect("a run"));
}
