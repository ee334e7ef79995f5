use std::collections::BTreeSet;

use expect_test::expect;
use kafka_lab_model::random::{Purpose, draw};
use kafka_lab_sim::client::{Batch, ProduceRequest, RequestHeader, Response, TopicPartition, TopicRef};
use kafka_lab_sim::gateway::{Gateway, Output, ServeOptions};
use kafka_lab_sim::soak::soak;

use super::{Loss, Observer, Report};
use crate::actions::menu::possible_menu;
use crate::bytes::{Record, RecordBatch};
use crate::cluster::{Entity, Target};
use crate::command::Script;
use crate::ids::{BrokerId, Offset, PartitionId, ProducerEpoch, ProducerId, ProducerIndex, Tick, TopicName};
use crate::summary::{FindingKind, Summary};
use crate::timeline::Run;

const START: Tick = Tick(1_800_000_000_000);

struct Served {
    gateway: Gateway,
    observer: Observer,
    /// The offsets and values that the client saw acknowledged.
    acknowledged: BTreeSet<(i64, Vec<u8>)>,
    sent: Vec<RecordBatch>,
}

impl Served {
    fn new(topic_options: &str) -> Self {
        let script =
            format!("version 4\ncluster brokers=3\ntopic orders partitions=1 replication.factor=3 {topic_options}");
        let parsed = Script::parse(&script);
        assert_eq!(parsed.problems, []);
        let gateway = Gateway::serve(&parsed.script, START, ServeOptions::default());
        let mut served =
            Served { gateway, observer: Observer::new(START), acknowledged: BTreeSet::new(), sent: Vec::new() };
        served.run("wait 1s");
        served
    }

    fn partition() -> PartitionId {
        PartitionId { topic: TopicName::read("orders").expect("a name"), index: 0 }
    }

    /// The leader comes first.
    fn brokers(&self) -> [i32; 3] {
        let (leader, _) = self.gateway.world().leader_of(Self::partition()).expect("a leader");
        [2, 0, 1].map(|step| (i32::from(leader.0) + step) % 3 + 1)
    }

    /// Refusals are ignored, so that faults can be random.
    fn run(&mut self, lines: &str) {
        assert_eq!(self.gateway.parse(lines).problems, []);
        _ = self.gateway.execute(lines);
        self.gateway.take_events().iter().for_each(|event| self.observer.push(event));
        for output in self.gateway.take_outputs() {
            let Output::Response(connection, envelope) = output else { continue };
            if let Response::Produce(results) = &*envelope.response
                && let [Ok(info)] = results[..]
            {
                let values = self.sent[envelope.correlation_id as usize].records.iter().flat_map(|it| &it.value);
                self.acknowledged.extend((info.base_offset.0..).zip(values.map(|value| value.to_vec())));
            }
            _ = self.gateway.close(connection);
        }
    }

    fn batch(&self) -> RecordBatch {
        let record = |index| Record {
            offset: Offset(index),
            timestamp_ms: self.gateway.now().0,
            key: Some(format!("k{index}").into()),
            value: Some(format!("v{}.{index}", self.sent.len()).into()),
            headers: Vec::new(),
            attributes: 0,
        };
        RecordBatch::of_records((0..2).map(record).collect())
    }

    fn send(&mut self, client_id: &str, node: i32, acks: i16, batch: RecordBatch) {
        let Ok(connection) = self.gateway.connect(client_id, node) else { return };
        let to = TopicPartition { topic: TopicRef::Name("orders".into()), partition: 0 };
        let partitions = vec![(to, Batch::decode(&batch.encode()).expect("a batch"))];
        let header = RequestHeader { correlation_id: self.sent.len() as i32, api_version: 9 };
        let request = ProduceRequest { transactional_id: None, acks, timeout_ms: 30_000, partitions };
        self.sent.push(batch);
        self.gateway.send(connection, header, request.into()).expect("an open connection");
        self.run("wait 50ms");
    }

    fn produce(&mut self, node: i32, acks: i16) {
        self.send("app", node, acks, self.batch());
    }

    fn report(&self) -> Report {
        self.observer.report(self.gateway.world(), self.gateway.now())
    }
}

#[test]
fn a_failover_loses_what_only_the_old_leader_had() {
    let mut served = Served::new("");
    let [leader, a, b] = served.brokers();
    served.produce(leader, 1);
    served.run(&format!("cut {leader}-{a}\ncut {leader}-{b}"));
    served.produce(leader, 1);
    served.send("evil\u{1b}[2J", leader, 1, served.batch());
    served.produce(leader, -1);
    served.run(&format!("crash {leader}"));
    assert!(served.report().to_string().contains("There is no leader for orders-0."));
    served.run("wait 15s");
    expect![[r#"
        Summary: 6 records acknowledged, 0 fetched, 4 lost.
          Client app: 3 requests, 6 records sent, 4 acknowledged.
          Client evil\u{1b}[2J: 1 request, 2 records sent, 2 acknowledged.

        Lost: 2 acknowledged records from client app are missing from orders-0. The producer didn't wait for replication, and leadership moved to a broker without a copy.
          Time: 10 s after the start
          Setting: acks=1
          Offsets: 2 to 3
            Offset 2: key k0, value v1.0
            Offset 3: key k1, value v1.1

        Lost: 2 acknowledged records from client evil\u{1b}[2J are missing from orders-0. The producer didn't wait for replication, and leadership moved to a broker without a copy.
          Time: 10 s after the start
          Setting: acks=1
          Offsets: 4 to 5
            Offset 4: key k0, value v2.0
            Offset 5: key k1, value v2.1
    "#]].assert_eq(&served.report().to_string());
}

#[test]
fn an_answer_counts_when_it_arrives_even_after_the_truncation() {
    let mut served = Served::new("");
    let [leader, a, b] = served.brokers();
    served.produce(leader, 1);
    let links = |verb| format!("{verb} {leader}-{a}\n{verb} {leader}-{b}\n{verb} {leader}-k1\n");
    served.run(&format!("{}hold {leader}-app", links("cut")));
    served.produce(leader, 1);
    served.run(&format!("wait 15s\n{}wait 60s", links("heal")));
    assert_eq!((served.report().lost, served.observer.ledger.batch_count()), (0, 1));
    served.run(&format!("release {leader}-app\nwait 1s"));
    let [loss] = &served.report().losses[..] else { panic!("one loss") };
    assert_eq!(loss.offsets, std::slice::from_ref(&(2..=3)));
    assert_eq!(loss.records[0].to_string(), "Offset 2: key k0, value v1.0");
}

#[test]
fn an_idempotent_retry_is_acknowledged_once() {
    let mut served = Served::new("");
    let batch = RecordBatch {
        producer_id: ProducerId(7),
        producer_epoch: ProducerEpoch(0),
        base_sequence: 0,
        ..served.batch()
    };
    (0..2).for_each(|_| served.send("app", served.brokers()[0], -1, batch.clone()));
    let report = served.report();
    assert_eq!((report.clients[0].1.sent, report.acknowledged, report.lost), (4, 2, 0));
}

#[test]
fn cleaned_up_batches_and_old_clients_are_forgotten_and_not_lost() {
    for options in ["retention.ms=1000 segment.ms=1000", "cleanup.policy=compact segment.ms=1000"] {
        let mut served = Served::new(options);
        let [leader, ..] = served.brokers();
        (0..600).for_each(|index| served.send(&format!("app-{index}"), leader, -1, served.batch()));
        served.run(&format!("wait 400s\ncrash {leader}\nwait 15s"));
        let report = served.report();
        assert_eq!((report.acknowledged, report.lost, report.clients.len()), (1_200, 0, 500), "{options}");
        assert!(served.observer.ledger.batch_count() < 30, "{options}");
    }
}

#[test]
fn the_lost_records_are_those_that_the_client_saw_acknowledged_and_the_leader_lacks() {
    let mut causes = BTreeSet::new();
    for seed in 0..20 {
        let mut served = Served::new("unclean.leader.election.enable=true");
        for step in 0..40 {
            let below = |bound| draw(seed, bound, Purpose::Script, step, bound);
            let (a, hop) = (below(3) + 1, below(2));
            let b = (a + hop) % 3 + 1;
            served.run(&match below(10) {
                0 => format!("crash {a}"),
                1 => format!("crash {a} keep={step} partition=orders-0"),
                2 => format!("wipe {a}"),
                3 => format!("cut {a}-{b}"),
                4 => format!("cut {a}-k1"),
                5..8 => format!("start {a}\nheal {a}-{b}\nheal {a}-k1"),
                _ => "wait 12s".into(),
            });
            (1..=3).for_each(|node| served.produce(node, if step % 2 == 0 { 1 } else { -1 }));
            let Some((_, leader)) = served.gateway.world().leader_of(Served::partition()) else { continue };
            let stored = leader.log.batches().flat_map(|it| &it.batch.records);
            let stored: BTreeSet<_> =
                stored.filter_map(|it| Some((it.offset.0, it.value.as_ref()?.to_vec()))).collect();
            let report = served.report();
            if report.partitions[0].1.is_none() {
                continue;
            }
            let lost = report.losses.iter().flat_map(|loss| &loss.records);
            let lost: BTreeSet<_> = lost.filter_map(|it| Some((it.offset.0, it.value.clone()?))).collect();
            assert_eq!(lost, &served.acknowledged - &stored, "seed {seed}, step {step}");
            assert_eq!((report.acknowledged, report.lost), (served.acknowledged.len(), lost.len()));
            assert_eq!(served.observer.ledger.lost_in(Served::partition()), lost.len());
            causes.extend(report.losses.iter().map(Loss::cause_id));
        }
    }
    expect!["not_replicated, power_loss, replica_erased, unclean_election"]
        .assert_eq(&Vec::from_iter(causes).join(", "));
}

#[test]
fn it_finds_whatever_the_full_summary_finds_lost() {
    let mut with_losses = 0;
    for seed in 0..40 {
        let (run, mut observer) = (Run::play(&soak(seed, 1_500).script), Observer::new(Tick::ZERO));
        run.events().iter().for_each(|event| observer.push(event));
        let (report, summary) = (observer.report(run.end(), run.end().tick), Summary::of(&run, run.len()));
        let lost = summary.records(FindingKind::Lost);
        assert_eq!((report.acknowledged, report.lost), (summary.counts.acknowledged, lost), "seed {seed}");
        with_losses += usize::from(lost > 0);
    }
    assert!(with_losses > 0);
}

#[test]
fn a_menu_cuts_real_clients_off_but_never_takes_an_id_for_commands() {
    let mut served = Served::new("");
    for client_id in ["app", "x-1\ncrash 2\ncut app", "2"] {
        served.gateway.connect(client_id, 1).expect("a connection");
    }
    let scripts = |entity| {
        let menu = possible_menu(served.gateway.parsing_context(), served.gateway.world(), Target::Entity(entity));
        Vec::from_iter(menu.rows.into_iter().flat_map(|row| row.items).map(|item| item.script)).join("\n")
    };
    let broker = scripts(Entity::Broker(BrokerId(1)));
    assert!(broker.contains("cut 1-app both=true") && !broker.contains("crash 2"), "{broker}");
    let [app, odd, number] = [101, 102, 103].map(|handle| scripts(Entity::Producer(ProducerIndex(handle))));
    assert!(app.contains("cut app-3 both=true") && app.contains("disconnect app-1"), "{app}");
    assert_eq!(odd + &number, "");
}
