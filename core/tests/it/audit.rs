//! A real cluster is read into designs (Kafka: `TopicCommand`, `ConfigCommand`, `ProducerConfig`, KIP-226), and a
//! design's configuration is read back. The fixtures are what the tools of 4.3.1 printed.

use std::fs;

use expect_test::{Expect, expect};
use kafka_lab::audit::{self, Audit, BYTES_MOST, Cluster, Source};
use kafka_lab::cli::{self, Exit};
use kafka_lab::command::Script;
use kafka_lab::design::{Brief, Design, Group, Knob, Part, Workload, configuration};
use kafka_lab::settings::SETTINGS;

const TOOLS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/fixtures/kafka-4.3.1/tools");

fn fixture(name: &str) -> String {
    fs::read_to_string(format!("{TOOLS}/{name}.txt")).expect("a fixture")
}

fn own() -> Brief {
    Brief::parse(Brief::OWN).expect("a brief")
}

/// Also checks that each design survives as text.
fn read(text: &str) -> Cluster {
    let cluster = audit::read(&[Source { name: "paste".to_owned(), text: text.to_owned() }]);
    let workload = own().workload(false);
    for topic in &cluster.topics {
        assert_eq!(Design::parse(&topic.design.to_string(), &workload).as_ref(), Ok(&topic.design), "{text}");
    }
    assert!(!cluster.topics.is_empty() || !cluster.notes.is_empty(), "{text}");
    cluster
}

/// Whether the first design has all of these lines, which are separated by spaces.
#[track_caller]
fn has(text: &str, lines: &str) {
    let design = read(text).topics[0].design.to_string();
    for line in lines.split(' ') {
        assert!(design.lines().any(|other| other == line), "{line} is not in\n{design}");
    }
}

#[track_caller]
fn notes(text: &str, start: &str) {
    let notes = read(text).notes;
    assert!(notes.iter().any(|note| note.to_string().starts_with(&format!("paste, {start}"))), "{notes:#?}");
}

#[test]
fn each_real_output_is_read_or_named_as_irrelevant() {
    const TELLING: [&str; 6] =
        ["configs", "features", "cluster-list", "groups-list", "consumer-groups-classic", "consumer-groups-consumer"];
    let mut partitions = 0;
    for entry in fs::read_dir(TOOLS).unwrap() {
        let name = entry.unwrap().file_name().into_string().unwrap().replace(".txt", "");
        let (text, cluster) = (fixture(&name), read(&fixture(&name)));
        let placed: Vec<_> = cluster.notes.iter().filter(|note| note.place.is_some()).collect();
        if text.contains("Topic: ") || TELLING.iter().any(|start| name.starts_with(start)) {
            assert!(placed.is_empty() && !cluster.topics.is_empty(), "{name}: {placed:?}");
        } else {
            let is_named = matches!(placed[..], [note] if note.says.contains("says nothing about a design"));
            assert!(is_named && cluster.topics.is_empty(), "{name}: {placed:?}");
        }
        // Untouched output can simply be split at its tabs.
        for line in text.lines().filter(|line| line.contains("Topic: ")) {
            let cell = |label: &str| line.split('\t').find_map(|cell| cell.strip_prefix(label));
            let mut designs = cluster.topics.iter().map(|topic| &topic.design);
            let design = designs.find(|design| cell("Topic: ") == Some(&design.topic.name)).unwrap();
            for (name, value) in cell("Configs: ").unwrap_or("").split(',').filter_map(|pair| pair.split_once('=')) {
                let knob = Part::Topic.knobs().iter().find(|knob| knob.name() == name);
                assert!(knob.is_none_or(|knob| design.get(Part::Topic, *knob) == value), "{line}");
            }
            let Some(ids) = cell("Replicas: ") else { continue };
            assert_eq!(ids.split(',').count(), usize::from(design.topic.replication_factor), "{line}");
            if text.contains("PartitionCount") {
                let number = cell("Partition: ").unwrap().parse().unwrap();
                assert_eq!(design.replica_assignment().split(',').nth(number).unwrap(), ids.replace(',', ":"));
                partitions += 1;
            }
        }
    }
    assert!(partitions > 60);
}

#[test]
fn configs_groups_and_features_give_their_knobs() {
    has(&fixture("configs-topic-all"), "cleanup.policy=compact delete.retention.ms=4000 retention.ms=-1");
    has(&fixture("configs-topic-trio"), "min.insync.replicas=2");
    has(&fixture("configs-broker-all"), "replication.factor=1 broker-ids=2@A rack-aware=false");
    has(&fixture("consumer-groups-classic-describe"), "partitions=3 consumers=2 rebalance=eager");
    has(&fixture("consumer-groups-classic-members-verbose"), "partitions=3 consumers=2 static-membership=false");
    has(&fixture("consumer-groups-consumer-state"), "consumers=2 rebalance=consumer");
    has(&fixture("features-describe-old"), "eligible-leader-replicas=false");
    has(&fixture("topics-describe-elr-off"), "eligible-leader-replicas=false");
    has(&(fixture("topics-describe-elr-off") + &fixture("features-describe")), "eligible-leader-replicas=true");
}

#[test]
fn unhealthy_partitions_are_named() {
    let topics = read(&fixture("topics-describe-two-brokers-dead")).topics;
    let lines = topics.iter().map(|topic| format!("{}: {}\n", topic.design.topic.name, topic.health.join(" ")));
    expect![[r#"
        epochs: Partition 0 is under-replicated.
        fast: Partition 0 is offline, with no leader.
        pair: Partition 0 is offline, with no leader.
        solo: Partitions 0 and 1 are offline, with no leader.
        spread: Partitions 0, 1, 2 and 3 are under-replicated.
        trio: Partition 0 is below min.insync.replicas, so writes with acks=all are refused.
    "#]]
    .assert_eq(&lines.collect::<String>());
    assert!(read(&fixture("topics-describe-healthy")).topics.iter().all(|topic| topic.health.is_empty()));
}

fn outputs() -> String {
    ["topics-describe-two-brokers-dead", "configs-topic-overrides", "features-describe"].map(fixture).concat()
}

fn paste() -> String {
    outputs() + &fixture("consumer-groups-consumer-state") + "\nacks=1\nenable.idempotence=false\nlinger.ms=20\n"
}

#[test]
fn a_paste_reads_the_same_however_it_was_copied() {
    let text = paste();
    let each = |before: &str, after: &str| text.lines().map(|line| format!("{before}{line}{after}\n")).collect();
    let replacements = [
        ("\n", "\r\n"),
        ("\n", "\r"),
        ("\n", "\n\n"),
        ("\t", " "),
        ("\t", "        "),
        ("\t", ""),
        ("\t", "\n"),
        (" ", "\u{a0}"),
        (": ", ":"),
        (",", ", "),
        ("\n\t", " "),
        (".sh", ""),
        (" --", " \\\n  --"),
        (" --", " –"),
        ("$ ", "[root@kafka-0 kafka]# bin/"),
        ("$ ", "# ./"),
        ("$ ", "PS C:\\kafka> .\\bin\\windows\\"),
        ("$ ", "➜  ~ docker exec -it kafka-1 /opt/kafka/bin/"),
        ("Isr", "ISR"),
        ("Topic: ", "# Topic: "),
        ("\t", "\\t"),
        ("Topic", "topic"),
        ("true", "TRUE"),
        ("Leader: none", "Leader: -1"),
        ("Leader: 3", "**Leader: 3**"),
        ("trio", "\u{1b}[01;31mtrio\u{1b}[m"),
        ("\tElr", "\tOffline: 2\tElr"),
        ("acks=1", "acks = 1"),
        ("acks=1", "\"acks\": \"1\","),
        ("acks=1", "acks 1"),
        ("acks=1", "spring.kafka.producer.acks=1"),
        ("linger.ms=20", "linger.ms=\\\n  20"),
        ("\nTopic", "\n[2024-05-01 10:00:00,123] WARN [AdminClient clientId=a] Node 1 disconnected.\nTopic"),
    ];
    let others = [
        format!("\u{feff}{text}"),
        format!("```console\n{text}```\nme@host:~$ "),
        text.repeat(2),
        each("> ", ""),
        each("    ", "  "),
        each("`", "`"),
        each("\"", "\""),
        each("kafka-1  | ", ""),
        each("2024-05-01T10:00:00.123Z ", ""),
    ];
    let expected = read(&text);
    assert_eq!((expected.topics.len(), expected.notes.len()), (7, 1));
    for variation in replacements.map(|(old, new)| text.replace(old, new)).into_iter().chain(others) {
        let cluster = read(&variation);
        assert!(variation != text && cluster == expected, "{variation}\n{:#?}", cluster.notes);
    }
}

#[test]
fn lines_can_be_wrapped_at_any_width() {
    let text = outputs().replace('\t', "  ");
    let expected = read(&text).topics;
    for (width, at_spaces) in (40..160).flat_map(|width| [(width, false), (width, true)]) {
        let mut wrapped = String::new();
        for mut line in text.lines() {
            while line.len() > width {
                let end = line[..width].rfind(' ').filter(|_| at_spaces).map_or(width, |space| space + 1);
                wrapped.extend([&line[..end], "\n"]);
                line = &line[end..];
            }
            wrapped.extend([line, "\n"]);
        }
        let cluster = read(&wrapped);
        assert!(cluster.topics == expected, "{wrapped}\n{:#?}", cluster.notes);
    }
}

#[test]
fn other_versions_are_read() {
    let head = "Topic:a\tPartitionCount:1\tReplicationFactor:2\tConfigs:cleanup.policy=compact,delete,retention.ms=5";
    let row = "\n\tTopic: a\tPartition: 0\tLeader: 7\tReplicas: 7,0,9\tIsr: 7,0\t";
    let expected = "cleanup.policy=compact,delete retention.ms=5 replica-assignment=7:0 broker-ids=0@A,7@A,9@A";
    has(&format!("{head}\tMarkedForDeletion:true{row}Adding Replicas: 9\tRemoving Replicas: 0"), expected);
    has(&format!("{head}{row}Offline: \tObservers: 9"), expected);
    has(&format!("{head},min.insync.replicas=2{row}Elr: N/A\tLastKnownElr: N/A"), "eligible-leader-replicas=false");
    for whose in ["topic 'share'", "topics:share"] {
        let text = format!("Configs for {whose} are leader.replication.throttled.replicas=0:1,1:2,retention.ms=9");
        has(&text, "retention.ms=9");
        assert_eq!(read(&text).topics[0].design.topic.name, "share");
    }
    has("KAFKA_CFG_NUM_PARTITIONS: '4'\n- KAFKA_LOG_RETENTION_HOURS=1", "partitions=4 retention.ms=3600000");
    has("[main] INFO ProducerConfig values:\n\tacks = 0\n\ttransactional.id = null", "acks=0");
    has("kafka-topics --create --topic=a --replica-assignment 4:5,5:6", "partitions=2 replica-assignment=4:5,5:6");
}

#[test]
fn settings_override_each_other_as_in_kafka() {
    let levels = [
        "node.id=1\nlog.retention.hours=1\nlog.retention.ms=1\n",
        "Configs for brokers '<default>' are log.retention.ms=2\n",
        "Dynamic configs for broker 1 are:\n log.retention.ms=3 sensitive=false synonyms={}\n",
        "kafka-topics.sh --create --topic a --config retention.ms=4\n",
        "Configs for topic 'a' are retention.ms=5\n",
    ];
    for count in 1..=levels.len() {
        has(&levels[..count].concat(), &format!("retention.ms={count}"));
        has(&levels[..count].iter().rev().copied().collect::<String>(), &format!("retention.ms={count}"));
    }
    let two = "node.id=1\nbroker.rack=eu 1\nmin.insync.replicas=1\nnode.id=2\nbroker.rack=b\nmin.insync.replicas=2";
    has(two, "min.insync.replicas=1 broker-ids=1@eu_1,2@b rack-aware=true");
    notes(two, "line 3: The brokers disagree");
}

#[test]
fn clients_follow_their_own_rules() {
    for text in ["acks=1", "retries=0", "queue.buffering.max.ms=5", "acks=0\nenable.idempotence=true"] {
        has(text, "enable.idempotence=false");
    }
    has("acks=-1\ncompression.type=lz4", "enable.idempotence=true compression.type=lz4");
    has("node.id=1\ncompression.type=lz4", "compression.type=none");
    has("$ cat a.properties\nacks=0\n$ cat b.properties\nacks=all", "acks=0");
    has("partition.assignment.strategy=CooperativeStickyAssignor,RangeAssignor", "rebalance=eager");
}

#[test]
fn what_is_not_understood_has_its_place() {
    notes("acks=all\n\nHere is more:\nof it", "line 3: Skipped from here to line 4");
    notes("\nacks=2", "line 2: Skipped this value for acks");
    notes("min.insync.replica=2", "line 1: Skipped a setting that Kafka doesn't have. Did you mean min.insync");
    notes("ACKS=all", "line 1: Read as acks");
    notes("batch.size=1 acks=0", "line 1: Skipped this line");
    notes("enable.idempotence=true\nacks=1", "line 2: Kafka 4 refuses");
    notes("node.id=1\nretention.ms=5", "line 2: Skipped retention.ms");
    notes("Topic: a Partition: 0 Leader: 1 Replicas: 1,", "line 1: Skipped this line");
    notes("Topic: a Partition: 0 Leader: 1 Replicas: 1 2 Isr: 1 2", "line 1: Skipped this partition");
    notes("Topic: a PartitionCount: 1 ReplicationFactor: 3 Configs: segment.ms=1,min.ins", "line 1: Part of this list");
    notes("kafka-configs.sh --alter --topic a --add-config retention.ms=1", "line 1: The audit skipped this change");
    has("Configs for our producer:\nacks=0", "acks=0");
    let bare = "Topic: a TopicId: x PartitionCount: 1 ReplicationFactor: 3 Configs:";
    notes(&format!("min.insync.replicas=2\n{bare}"), "line 1: The audit uses this value, but");
    let large = read(&"acks=1\n".repeat(BYTES_MOST / 7 + 1));
    assert!(large.topics.is_empty() && large.notes[0].says.contains("larger than 10 MB"));
}

#[test]
fn secrets_are_never_repeated() {
    let text = "ssl.key.password=hunter2\nsasl.jaas.config=Module required \\\n password=\"hunter2\";\nhunter2\n\
                a.hunter2=\nacks=1 password=hunter2\nConfigs for user-principal 'a' are SCRAM-SHA-256=salt=hunter2";
    assert!(!format!("{:?}", read(text)).contains("hunter2"));
}

#[test]
fn damaged_input_still_gives_valid_designs() {
    let text = paste() + RACKS + "kafka-topics.sh --create --topic a --replica-assignment 1:2,2:3";
    let junk = ["", "\n", "é", "0", "4294967295", "255", ",", ":", "=", "\\", " Topic:", "-"];
    for (at, junk) in (0..text.len() - 2).step_by(crate::quick_or(31, 3)).zip(junk.iter().cycle()) {
        read(&[&text[at.saturating_sub(400)..at], junk, &text[at + 1..text.len().min(at + 400)]].concat());
    }
}

#[test]
fn a_configuration_reads_back_as_the_same_settings() {
    const NOT_SETTINGS: [Knob; 6] =
        [Knob::Key, Knob::Brokers, Knob::BrokerSize, Knob::Consumers, Knob::Commit, Knob::Upserts];
    let mut start = own().start();
    start.cluster.rack_aware = true;
    start.producer.linger_ms = 20;
    start.groups.push(Group::named("second"));
    for (part, knob) in start.parts().flat_map(|part| part.knobs().iter().map(move |knob| (part, *knob))) {
        let workload = Workload { librdkafka: knob == Knob::Partitioner, ..own().workload(false) };
        for choice in knob.choices(&workload) {
            let mut design = start.clone();
            design.turn(part, knob, &choice, &workload).unwrap();
            let files = configuration(&design, &workload).into_iter();
            let sources: Vec<_> = files.map(|file| Source { name: file.name, text: file.text }).collect();
            let pasted: String = sources.iter().map(|source| source.text.as_str()).collect();
            let cluster = read(&pasted);
            assert_eq!(cluster, audit::read(&sources));
            let mut differences = design.differences(&cluster.topics[0].design);
            differences.retain(|difference| !NOT_SETTINGS.contains(&difference.knob));
            assert_eq!((differences, cluster.topics[0].design.groups.len()), (Vec::new(), 2), "{pasted}");
            for (above, line) in pasted.lines().zip(pasted.lines().skip(1)) {
                let Some(pair) = line.split_once('=').filter(|_| !line.starts_with(['#', ' '])) else { continue };
                assert!(above.starts_with('#') || SETTINGS.iter().any(|of| (of.name, of.default) == pair), "{line}");
            }
        }
    }
}

const RACKS: &str = "ID HOST PORT RACK\n1 h 9092 east\n2 h 9092 east\n3 h 9092 west\n4 h 9092 north\n";

fn described(name: &str, ids: &str, configs: &str) -> String {
    let factor = ids.split(',').count();
    let head = format!("Topic: {name} TopicId: x PartitionCount: 1 ReplicationFactor: {factor}");
    let row = format!("Topic: {name} Partition: 0 Leader: 1 Replicas: {ids} Isr: {ids} Elr:");
    format!("{head} Configs: min.insync.replicas={configs}\n{row}\n")
}

fn check_findings(text: &str, expected: &Expect) {
    let cluster = read(text);
    let mut audit = Audit::new(&cluster);
    while audit.work() {}
    assert_eq!((audit.progress().0, audit.unjudged()), (audit.progress().1, Vec::new()));
    let mut told = String::new();
    for finding in audit.findings() {
        assert!(Script::parse(&finding.verdict.script.expect("a run")).problems.is_empty());
        let names: Vec<_> = finding.topics.iter().map(|at| cluster.topics[*at].design.topic.name.as_str()).collect();
        told += &format!("{} in {}: {}\n", finding.setting, names.join(", "), finding.promise);
    }
    expected.assert_eq(&told);
}

#[test]
fn findings_come_worst_first_and_once_each() {
    let topics = [
        described("good", "1,3,4", "2"),
        described("lax", "1,3,4", "1"),
        described("lopsided", "1,2,3", "2"),
        described("single", "1", "1"),
        described("strict", "1,3,4", "3"),
        described("unclean", "1,3", "1,unclean.leader.election.enable=true"),
    ];
    check_findings(
        &(topics.concat() + RACKS),
        &expect![[r#"
        replication.factor=1 in single: An acknowledged record survives any one failure.
        min.insync.replicas=3 in strict: Records can be written and read while one broker is down.
        min.insync.replicas=1 in lax, unclean: An acknowledged record survives any two failures.
        replica-assignment in lopsided: Records can be written and read while one zone is down.
        unclean.leader.election.enable=true in unclean: An acknowledged record survives any three failures.
    "#]],
    );
    check_findings(
        &(described("lax", "1,2,3", "1") + "acks=1"),
        &expect![[r#"
        acks=1 in lax: An acknowledged record survives any one failure.
        min.insync.replicas=1 in lax: An acknowledged record survives any two failures.
        enable.idempotence=false in lax: Records with the same key stay in order.
    "#]],
    );
}

#[test]
fn topics_with_the_same_settings_share_their_searches() {
    let calls = |topics: usize| {
        let text: String = (0..topics).map(|number| described(&format!("t{number}"), "1,2,3", "1")).collect();
        let mut audit = Audit::new(&read(&text));
        let calls = (0..).take_while(|_| audit.work()).count();
        assert_eq!(audit.findings()[0].topics.len(), topics);
        calls
    };
    assert!(calls(2_000) < calls(1) + 200);
}

#[test]
fn the_command_prints_findings_and_their_runs() {
    let run = |words: &[&str]| {
        let mut out = Vec::new();
        let exit = cli::run(["kafka-lab"].iter().chain(words).map(Into::into), &mut out, &mut Vec::new());
        (exit, String::from_utf8(out).unwrap())
    };
    let file = concat!(env!("CARGO_TARGET_TMPDIR"), "/audit.txt");
    let utf16: Vec<u8> = fixture("topics-describe-elr-off").encode_utf16().flat_map(u16::to_le_bytes).collect();
    fs::write(file, [b"\xff\xfe", utf16.as_slice()].concat()).unwrap();
    let (exit, report) = run(&["audit", file]);
    assert_eq!(exit, Exit::Problems);
    assert!(report.contains("1. replication.factor=1 in txn1\n") && report.contains("\n   - "), "{report}");
    assert_eq!(run(&["audit", file, "--script", "2"]).0, Exit::Usage);
    fs::write(file, run(&["audit", file, "--script", "1"]).1).unwrap();
    let (exit, story) = run(&["run", file]);
    assert!(exit == Exit::Fine && story.contains("power"), "{story}");
    fs::write(file, described("good", "1,2,3", "2")).unwrap();
    assert_eq!(run(&["audit", file]).0, Exit::Fine);
    assert!(run(&["audit", file, "--designs"]).1.contains("[topic good]"));
    assert_eq!(run(&["audit", &format!("{TOOLS}/topics-list.txt")]).0, Exit::Usage);
}

#[test]
fn a_share_group_is_not_taken_for_a_consumer_group() {
    for table in [
        "GROUP CONSUMER-ID HOST CLIENT-ID #PARTITIONS ASSIGNMENT\nworkers qukppDMI /127.0.0.1 worker 1 jobs:0",
        "GROUP COORDINATOR (ID) STATE #MEMBERS\nworkers localhost:9094 (3) Stable 1",
    ] {
        let topic = "Topic: jobs Partition: 0 Leader: 1 Replicas: 1 Isr: 1";
        assert!(read(&format!("{topic}\n{table}")).topics[0].design.group_named("workers").is_none());
    }
}
