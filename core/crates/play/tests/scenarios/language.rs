//! The script language: durations, Kafka's setting names, version 3 and names.

use super::play;
use kafka_lab_analysis::summary::Summary;
use kafka_lab_analysis::words::{describe_summary, story};
use kafka_lab_model::ids::names::MARKER;
use kafka_lab_model::ids::{PartitionId, TopicName};
use kafka_lab_picture::frame::{Window, describe, of_world};
use kafka_lab_sim::command::reference::{CommandDoc, LINES_MAX, aliases};
use kafka_lab_sim::command::{Command, Known, Script, complete_with_names};
use kafka_lab_sim::sample;
use kafka_lab_sim::timeline::Run;

const NAMED: &str = include_str!("scripts/language/names.lab");

fn commands(text: &str) -> Vec<Command> {
    let parsed = Script::parse(text);
    assert_eq!(parsed.problems, [], "{text}");
    parsed.script.commands().cloned().collect()
}

fn assert_prints_back(script: &Script) {
    let text = script.to_string();
    assert!(!text.contains(MARKER), "{text}");
    assert_eq!(commands(&text), script.commands().cloned().collect::<Vec<_>>(), "{text}");
}

/// Each of Kafka's settings: a line that it belongs on, its name and its default.
fn kafka_settings() -> impl Iterator<Item = (&'static str, &'static str, &'static str)> {
    include_str!("../../../../../tests/fixtures/oracle/configs-4.3.1.csv").lines().skip(1).filter_map(|row| {
        let cells: Vec<_> = row.split(',').collect();
        let line = match cells[0] {
            "admin" => return None,
            "producer" => "producer p1",
            "consumer" => "consumer c1 group=g1",
            "topic" => "topic orders partitions=1",
            _ => "cluster brokers=3",
        };
        Some((line, cells[1], cells[3]))
    })
}

fn doc(line: &str) -> &'static CommandDoc {
    line.split(' ').next().and_then(CommandDoc::find).expect("a command")
}

#[test]
fn other_spellings_mean_the_same() {
    let (member, cluster) = ("consumer c1 group=g1", "cluster brokers=2");
    for (line, left, right) in [
        ("wait", "7d", "604800000"),
        ("wait", "1.5s", "1500ms"),
        ("wait", "0.5h", "30m"),
        ("slow-disk 1", "ms=2s", "ms=2000"),
        ("producer p1", "acks=-1 enable.idempotence=TRUE client.id=app", "enable.idempotence=true"),
        ("producer", "client.id=checkout linger.ms=1s", "checkout linger.ms=1000"),
        ("consumer c1", "group.id=g1 group.protocol=CONSUMER", "group=g1 group.protocol=consumer"),
        (
            member,
            "partition.assignment.strategy=\"org.apache.kafka.clients.consumer.StickyAssignor, RangeAssignor\"",
            "partition.assignment.strategy=sticky,range",
        ),
        (cluster, "offsets.retention.minutes=1d", "offsets.retention.minutes=1440"),
        (cluster, "log.retention.hours=2", "retention.ms=2h topic.defaults=true"),
        (cluster, "log.retention.hours=-1", "log.retention.ms=-1"),
        (cluster, "log.retention.hours=2 log.retention.minutes=1", "log.retention.ms=60000"),
        (cluster, "log.cleanup.policy=compact", "cleanup.policy=compact topic.defaults=true"),
        (cluster, "eligible.leader.replicas.version=0 broker.rack=a,b", "elr=false racks=a,b"),
    ] {
        assert_eq!(commands(&format!("{line} {left}")), commands(&format!("{line} {right}")), "{left}");
    }
}

#[test]
fn a_mistake_gets_one_message() {
    for (text, message) in [
        ("wait 31d", "a time from 0 to 30d"),
        ("wait 0.5ms", "a time"),
        ("wait -1s", "a time"),
        ("wait 99999999999999999d", "a time"),
        ("sned p1", "did you mean `send`?"),
        ("cluster broker=3", "did you mean `brokers`?"),
        ("cluster brokers=3 min.insync.replica=2", "did you mean `min.insync.replicas`?"),
        ("cluster brokers=3 log.retention.hours=x", "found `log.retention.hours=x`"),
        ("topic orders partition=3", "did you mean `partitions`?"),
        ("producer p1 LINGER_MS=5", "did you mean `linger.ms`?"),
        ("producer p1 =all", "without spaces around the `=`"),
        ("producer p1 acks=ALL", "expected all or"),
        ("producer p1 acks=1 acks=0", "repeats a setting"),
        ("consumer c1 acks=all", "belongs on `producer`"),
        ("consumer c1 session.timeout.ms=10s", "together with `group=…`"),
        ("config log.retention.hours=1", "belongs on `cluster`"),
        ("config flush.ms=1", "isn't simulated"),
        ("producer p1 compression.type=zstd\nproducer p2 compression.type=zstd", "needs `gzip` or `lz4`"),
        ("producer shop\nsend shp", "a name from an earlier line"),
        ("producer shop acks=2\nsend shop", "acks=2"),
        ("producer shop\nconsumer shop", "isn't taken"),
        ("producer c1", "such as p1"),
        ("producer p151", "such as p1"),
        ("consumer audit\nconsumer mailer group.id=audit", "different names"),
        ("name producer a order=1\nname producer b order=1", "isn't taken"),
        (&(0..100).map(|n| format!("producer shop{n}\n")).collect::<String>(), "at most 99 names"),
    ] {
        let problems: Vec<_> = Script::parse(text).problems.iter().map(ToString::to_string).collect();
        assert!(matches!(&problems[..], [only] if only.contains(message)), "{text}: {problems:?}");
    }
}

#[test]
fn every_kafka_setting_is_an_option_or_gets_one_warning() {
    for (line, name, _) in kafka_settings() {
        let is_alias = aliases(doc(line).help.word).any(|(alias, _)| alias == name);
        if !is_alias && doc(line).options().all(|option| option.name != name) {
            let parsed = Script::parse(&format!("{line} {name}=hunter2"));
            assert!(matches!(&parsed.problems[..], [only] if only.is_warning() && only.found == name), "{parsed:?}");
            assert_eq!(parsed.script, Script::parse(line).script);
        }
    }
}

#[test]
fn version_3_has_kafkas_defaults() {
    let is_plain = |default: &str| !default.starts_with(['(', '"']) && !default.is_empty();
    for (line, name, default) in kafka_settings().filter(|(.., default)| is_plain(default)) {
        // A topic's defaults are the cluster's.
        let name = name.replace("max.message.bytes", "message.max.bytes");
        let line = if line.starts_with("topic") { "cluster brokers=3" } else { line };
        let explicit = Script::parse(&format!(
            "version 3\n{line} {name}={}",
            default.split(' ').next().unwrap_or(default).replace(';', ",")
        ));
        assert!(explicit.problems.iter().all(|problem| problem.is_warning()), "{:?}", explicit.problems);
        assert_eq!(explicit.script, Script::parse(&format!("version 3\n{line}")).script, "{name}");
    }
}

#[test]
fn a_version_3_script_survives_printing_and_a_link() {
    let clients = "producer a\nproducer b acks=1\nproducer c retries=0\nproducer d enable.idempotence=false\n\
                   consumer e\nconsumer f group.id=f\nconsumer g group.id=f enable.auto.commit=false client.id=app\n\
                   send a key=a value=\"\\u{2063}p151\"\nwait 100\nversion 1\nproducer h";
    for options in ["", " controllers=0 topic.defaults=false", " default.replication.factor=3 log.roll.hours=1"] {
        assert_prints_back(&Script::parse(&format!("version 3\ncluster brokers=3{options}\n{clients}")).script);
    }
    let run = play(&format!("version 3\ncluster brokers=3\n{clients}"));
    assert!(run.script().to_string().starts_with("version 3\nseed 0\ncluster brokers=3\nproducer a "));
    #[cfg(feature = "link")]
    {
        use kafka_lab_play::link;
        let shared = link::read(&link::write(&run, run.len())).shared.expect("a whole link");
        assert_eq!(Run::play(&shared.script).end().hash(), run.end().hash());
    }
}

#[test]
fn nothing_is_played_past_the_line_limit() {
    let full = "wait 1\n".repeat(LINES_MAX);
    assert_eq!(commands(&format!("version 3\n# comment\n{full}")).len(), LINES_MAX);
    let parsed = Script::parse(&format!("nonsense\n{full}"));
    assert_eq!((parsed.script.lines.len(), parsed.problems.len()), (0, 1));
    let message = parsed.problems[0].to_string();
    assert!(["20000", "count=", "traffic"].iter().all(|part| message.contains(part)), "{message}");
}

#[test]
fn stories_and_frames_show_names_and_leave_records_alone() {
    let run = play(NAMED);
    assert_prints_back(&run.script());
    let frame = |moment| describe(&of_world(&run.world_at(moment), Window::ALL));
    let frames = (0..run.len()).step_by(50).map(frame);
    for text in run.events().iter().map(|event| story(event).to_string()).chain(frames) {
        assert!(!text.contains(MARKER), "{text}");
    }
    let last = frame(run.len());
    assert!(last.contains("producer order-service") && last.contains("0: p151 c1"), "{last}");
}

#[test]
fn a_name_decides_the_coordinator_partition_and_the_records() {
    let run = play(
        "version 1\ncluster brokers=1 offsets.topic.num.partitions=50 transaction.state.log.num.partitions=50\n\
         producer checkout transactional.id=payments-1\nconsumer mailer group.id=billing\n\
         wait 4s\ncommit mailer\nwait 1s",
    );
    for (topic, name) in [(TopicName::OFFSETS, "billing"), (TopicName::TRANSACTIONS, "payments-1")] {
        let java_hash = name.bytes().fold(0_i32, |hash, byte| hash.wrapping_mul(31).wrapping_add(byte.into()));
        let index = u16::try_from(java_hash.abs() % 50).expect("small");
        let (leader, _) = run.end().partition(PartitionId { topic, index }).leader().expect("a leader");
        let records: Vec<_> = leader.log.batches().flat_map(|batch| &batch.batch.records).collect();
        assert!(!records.is_empty(), "{name}");
        for record in records {
            assert!(record.key.as_deref().expect("a key")[4..].starts_with(name.as_bytes()), "{record:?}");
            assert!(!String::from_utf8_lossy(record.value.as_deref().expect("a value")).contains(MARKER));
        }
    }
}

#[test]
fn an_inserted_line_has_the_scripts_names_and_version() {
    let run = play("version 3\ncluster brokers=1\nproducer shop\nmark here\nconsumer late group.id=billing");
    let moment = run.moment_of_mark("here").expect("marked");
    let parse = |text| run.script().parse_insertion(run.world_at(moment).names(), text);
    assert_eq!(parse("poll late").problems.len(), 1);
    let parsed = parse("send shop\nconsumer early group.id=billing");
    assert_eq!(parsed.problems, []);

    let (fork, _) = run.forked_script(moment, &parsed.script.commands().cloned().collect::<Vec<_>>());
    assert_prints_back(&fork);
    let fork = Run::play(&fork);
    let [early, late] = ["early", "late"].map(|name| fork.end().names().consumer(name).expect("named"));
    assert_ne!(early, late);
    assert_eq!(fork.end().consumers[&early].settings, fork.end().consumers[&late].settings);
}

#[test]
fn names_are_completed() {
    let run = play(
        "version 1\ncluster brokers=1 offsets.topic.num.partitions=1\nproducer cart\nconsumer pay group.id=billing",
    );
    let known = Known { clients: ["cart", "pay", "c1"].map(str::to_owned).to_vec(), messages: Vec::new() };
    for (line, expected) in [
        ("send ", "cart"),
        ("poll ", "pay c1"),
        ("crash ca", "cart"),
        ("cut 1-p", "1-pay"),
        ("consumer c2 group.id=b", "group.id=billing"),
        ("producer p1 enable.i", "enable.idempotence="),
    ] {
        assert_eq!(complete_with_names(line, &known, run.end().names()).join(" "), expected, "{line}");
    }
}

#[test]
fn random_scripts_work_with_names() {
    for seed in 0..8 {
        let numbered = sample::script(seed, 40).to_string();
        let renames = [("p1", "shop"), ("c1", "mail-1"), ("g1", "billing"), ("x1", "pay")];
        let text = renames.iter().fold(numbered, |text, (id, name)| text.replace(id, name));
        let script = Script::of(seed, commands(&text));
        assert_prints_back(&script);
        let run = Run::play_at_most(&script, 5_000);
        let last = [describe(&of_world(run.end(), Window::ALL)), describe_summary(&run, &Summary::of(&run, run.len()))];
        for text in run.events().iter().map(|event| story(event).to_string()).chain(last) {
            assert!(!text.contains(MARKER), "seed {seed}: {text}");
        }
    }
}
