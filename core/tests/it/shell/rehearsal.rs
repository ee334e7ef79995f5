//! A pasted `--describe` as a running cluster, whose own `--describe` has to say the same.

use super::Console;
use kafka_lab::audit::{Audit, Options, Rehearsal, Source};
use kafka_lab::ids::Tick;
use kafka_lab::ids::names::MARKER;
use kafka_lab::summary::Summary;
use kafka_lab_analysis::words;
use kafka_lab_picture::frame;
use kafka_lab_play::live::LiveCluster;
use kafka_lab_sim::command::Script;
use kafka_lab_sim::timeline::Run;

/// D is behind on one partition, and E is down. The capitals stand for ids.
const LISTING: &str = "\
Topic: audit TopicId: x PartitionCount: 2 ReplicationFactor: 1 Configs: min.insync.replicas=1
Topic: audit Partition: 0 Leader: <B> Replicas: <B> Isr: <B> Elr: LastKnownElr:
Topic: audit Partition: 1 Leader: none Replicas: <E> Isr: Elr: <E> LastKnownElr: <E>
Topic: orders TopicId: x PartitionCount: 3 ReplicationFactor: 3 Configs: min.insync.replicas=2,\
segment.ms=60000,retention.ms=-1
Topic: orders Partition: 0 Leader: <B> Replicas: <B>,<C>,<D> Isr: <B>,<C> Elr: LastKnownElr:
Topic: orders Partition: 1 Leader: <B> Replicas: <A>,<D>,<B> Isr: <D>,<B>,<A> Elr: LastKnownElr:
Topic: orders Partition: 2 Leader: <A> Replicas: <E>,<A>,<C> Isr: <C>,<A> Elr: LastKnownElr:";
const IDS: [[u32; 5]; 4] =
    [[101, 102, 103, 104, 105], [0, 1, 2, 3, 4], [1, 2, 3, 4, 5], [52, 2_147_483_647, 7, 1_001, 51]];

fn with_ids(text: &str, ids: [u32; 5]) -> String {
    ('A'..).zip(ids).fold(text.to_owned(), |text, (letter, id)| text.replace(&format!("<{letter}>"), &id.to_string()))
}

fn audit(text: &str) -> Audit {
    Audit::from_sources(&[Source { name: "pasted".into(), text: text.into() }], &Options::default())
}

/// With fewer internal partitions, for speed.
fn rehearsal(text: &str) -> Rehearsal {
    let mut it = audit(text).rehearsal().expect("it lists partitions");
    it.script = it
        .script
        .replace("\ncluster ", "\ncluster offsets.topic.num.partitions=2 transaction.state.log.num.partitions=1 ");
    it
}

fn partitions(listing: &str) -> Vec<String> {
    let rows = listing.lines().filter(|line| line.contains("Leader:"));
    rows.map(|row| row.split_whitespace().collect::<Vec<_>>().join(" ")).collect()
}

#[test]
fn it_keeps_its_ids_placement_leaders_isr_and_settings() {
    for ids in IDS {
        let listing = with_ids(LISTING, ids);
        let Rehearsal { script, notes, .. } = rehearsal(&listing);
        assert_eq!(notes[0], "Your cluster runs at full size: 5 brokers, 2 topics and 5 partitions.");
        let mut console = Console::of(&script);
        let described = console.run("sleep 50; @topics --describe --exclude-internal");
        assert_eq!(partitions(&described), partitions(&listing));
        for setting in ["min.insync.replicas=2", "segment.ms=60000", "retention.ms=-1"] {
            assert!(described.contains(setting), "{described}");
        }
        let mut expect = |line, text| console.expect(&with_ids(line, ids), &with_ids(text, ids));
        expect("crash <B>; sleep 15; @topics --describe --under-min-isr-partitions", "<B>,<C>,<D>\tIsr: <C>\t");
        expect("start <C>", "roker <C> ");
        expect("start <B>; start <E>; stop <D>; start <D>; sleep 9; @topics --describe --topic audit", "Leader: <E>");
        assert_eq!(console.run("@topics --describe --under-replicated-partitions"), "");
        console.assert_replays();
    }
}

#[test]
fn every_text_has_the_pasted_ids() {
    let script = rehearsal(&with_ids(LISTING, IDS[0])).script
        + "cut 101-103 both=true\ncrash 102\nadd-broker\nwait 12s\nreassign 106,104 partition=orders-1\nwait 1s";
    let script = Script::parse(&script).script;
    assert!(Script::parse(&script.to_string()).script.commands().eq(script.commands()));
    assert_eq!(Script::parse(&format!("{script}\ncrash 1\nstop 52\nnode-ids 1")).problems.len(), 3);
    let (run, mut live) = (Run::play(&script), LiveCluster::start(&script, None));
    let mut texts = vec![script.to_string(), words::describe_summary(&run, &Summary::of(&run, run.len()))];
    texts.extend(run.events().iter().map(|event| words::story_in(&run, event).to_string()));
    for second in 1..=18 {
        live.seek(Tick(second * 1_000));
        let partition = live.world().partitions_of_users().pop();
        texts.extend([live.frame().describe(), frame::describe(&frame::on_stage(live.world(), partition))]);
        assert!(
            second != 5
                || live
                    .world()
                    .partition_views()
                    .all(|it| it.id.topic.as_str() != "orders" || !it.state.ledger.acknowledged.is_empty())
        );
    }
    let number = regex_lite::Regex::new(r"rokers? \d\d?\b").unwrap();
    assert_eq!(texts.iter().find(|text| text.contains(MARKER) || number.is_match(text)), None);
    assert!(live.frame().describe().contains("Broker 106"));
}

#[test]
fn a_large_cluster_keeps_its_worst_partition_and_says_what_is_missing() {
    let row = |topic: u32, index: u32| {
        let [a, b, c] = [0, 1, 2].map(|step| 1_000 + (topic + index + step) % 30);
        let isr = if (topic, index) == (19, 39) { a.to_string() } else { format!("{a},{b},{c}") };
        format!("Topic: {}{topic} Partition: {index} Leader: {a} Replicas: {a},{b},{c} Isr: {isr}\n", "long.".repeat(9))
    };
    let Rehearsal { script, notes, .. } = rehearsal(&(0..800).map(|at| row(at / 40, at % 40)).collect::<String>());
    assert!(notes[0].starts_with("Your cluster is scaled down to 12 of 30 brokers, 12 of 20 topics and "), "{notes:?}");
    let rows = partitions(&Console::of(&script).run("@topics --describe --under-replicated-partitions"));
    let [row] = &rows[..] else { panic!("{rows:?}") };
    assert!(row.contains("Leader: 1028 Replicas: 1028,1029,1000 Isr: 1028 "), "{row}");
    assert!(notes[1].contains(&format!(" {} is your 39", row.split(' ').nth(3).unwrap())), "{notes:?}");
    assert!(audit("acks=1").rehearsal().is_none());
}

#[test]
fn an_old_clusters_offline_partition_comes_back_with_its_broker() {
    let listing = "Topic:a PartitionCount:2 ReplicationFactor:1 Configs:cleanup.policy=compact,delete\n\
        Topic: a Partition: 0 Leader: -1 Replicas: 0 Isr: 0\nTopic: a Partition: 1 Leader: 1 Replicas: 1 Isr: 1";
    let mut console = Console::of(&rehearsal(listing).script);
    console.expect("@topics --describe --unavailable-partitions", "Leader: none\tReplicas: 0\tIsr: 0");
    console.expect("start 0; @topics --describe --topic a", "Leader: 0\t");
    console.expect("help config", "cleanup.policy (now: compact,delete)");
    console.expect("help cut", "cut 1-0\n");
}

#[test]
fn a_proof_plays_the_same_with_the_pasted_ids() {
    let mut audit = audit(&with_ids(LISTING, IDS[0]));
    while audit.work() {}
    let proof = audit.report().findings.into_iter().find_map(|risk| risk.proof).unwrap();
    let run = Run::play(&Script::parse_renumbered(&proof.script, proof.node_ids().unwrap()));
    assert_eq!(Vec::from_iter(run.end().brokers.keys().map(|id| run.end().names().resolve(id))), ["102"]);
    assert_eq!(Summary::of(&run, run.len()).counts.lost, 1);
    assert!(proof.steps[0].starts_with("Broker 102 "), "{:?}", proof.steps);
    let on_topic = Run::play(&Script::parse(&proof.script_on("audit").unwrap()).script);
    assert_eq!(Summary::of(&on_topic, on_topic.len()).findings[0].partitions.first().unwrap().to_string(), "audit-0");
    assert_eq!(proof.script_on("42 \u{5e97}\ncrash 1"), None);
}

#[test]
fn a_tiered_topic_stays_tiered() {
    let listing = with_ids(LISTING, IDS[2]).replace("segment.ms", "remote.storage.enable=true,local.retention.ms");
    let described = Console::of(&rehearsal(&listing).script).run("@topics --describe --topic orders");
    assert!(described.contains("remote.storage.enable=true") && described.contains("local.retention.ms=60000"));
}
