//! The program explains itself, and one mistake gives one error.

use std::fs;

use kafka_lab::bytes::{Bytes, Record, RecordBatch};
use kafka_lab::ids::Offset;
use serde_json::Value;

use crate::support::cli;

const DESIGN: &str = "version 4\n[source pages]\n[topic clicks]\nfrom=source pages\npartitions=6\n\
                      [group counter]\nfrom=topic clicks\n";
const BROKER: &str = "node.id=1\nprocess.roles=broker,controller\noffsets.topic.replication.factor=1\n";

fn saved(name: &str, text: &(impl AsRef<[u8]> + ?Sized)) -> String {
    let path = format!("{}/messages/{name}", env!("CARGO_TARGET_TMPDIR"));
    fs::create_dir_all(path.rsplit_once('/').expect("a folder").0).expect("a folder");
    fs::write(&path, text).expect("a file");
    path
}

fn sample_script() -> String {
    let help = cli(&["run", "--help"]).1;
    let lines = help.lines().map(str::trim).skip_while(|line| !line.starts_with("version "));
    lines.take_while(|line| !line.is_empty()).flat_map(|line| [line, "\n"]).collect()
}

#[test]
fn the_help_has_examples_and_every_command_with_its_exit_codes() {
    let help = cli(&["--help"]).1;
    assert!(help.lines().nth(2) == Some("Examples:") && help.contains("Exit codes:"), "{help}");
    for name in "attack audit check clean design dump inspect open pipeline run serve shell soak verify".split(' ') {
        let own = cli(&[name, "--help"]).1;
        assert!(help.contains(&format!("\n  {name} ")) && own.contains("Exit codes"), "{name}");
    }
}

#[test]
fn the_sample_script_loses_a_record_and_json_says_so() {
    let (exit, out, err) = cli(&["run", &saved("sample.lab", &sample_script()), "--json"]);
    assert_eq!((exit.code(), err.as_str()), (0, ""));
    let report: Value = serde_json::from_str(&out).unwrap();
    assert_eq!([&report["counts"]["acknowledged"], &report["counts"]["lost"]], [2, 1], "{out}");
    let finding = &report["findings"][0];
    assert_eq!([&finding["kind"], &finding["partitions"][0]], ["lost", "orders-0"], "{out}");
}

#[test]
fn a_file_of_the_wrong_kind_names_the_command_that_reads_it() {
    let commands = "# Create it\nbin/kafka-topics.sh --create --topic orders\n";
    for (command, text, code, right) in [
        ("run", DESIGN, 1, "design"),
        ("run", BROKER, 1, "audit"),
        ("run", "services:\n  kafka:\n    image: apache/kafka\n", 1, "audit"),
        ("run", commands, 1, "shell <"),
        ("run", "fn choose_partition(key, count) {\n    0\n}\n", 1, "attack"),
        ("design", &sample_script(), 2, "run"),
        ("design", BROKER, 2, "audit"),
        ("audit", &sample_script(), 2, "run"),
    ] {
        let path = saved("wrong-kind.txt", &format!("\u{feff}{}", text.replace('\n', "\r\n")));
        let (exit, _, err) = cli(&[command, &path]);
        assert_eq!((exit.code(), err.lines().count()), (code, 1), "{command}: {err}");
        assert!(err.ends_with(&format!("Try: kafka-lab {right} {path}\n")), "{command}: {err}");
    }
    let (_, _, err) = cli(&["run", &saved("lesson.txt", "kafka-lab lesson 2\nid a\n\n=== scene.toml\n")]);
    assert!(err.contains("a lesson") && err.lines().count() == 1, "{err}");
    let (_, _, err) = cli(&["run", &saved("prose.txt", &"Once upon a time\n".repeat(500))]);
    assert!(err.lines().count() == 11 && err.contains("and 490 more"), "{err}");
}

#[test]
fn a_refused_section_of_a_design_is_one_error() {
    let topics = String::from_iter((1..=17).map(|it| format!("[topic t{it}]\npartitions=2\n")));
    let too_many = format!("version 4\n[source s]\n{topics}from=source s\n[group g]\nfrom=topic t17\n");
    for text in [DESIGN.replace("[topic", "[topc"), DESIGN.replace("clicks]", "clicks"), too_many] {
        let (exit, _, err) = cli(&["design", &saved("refused.txt", &text)]);
        assert_eq!((exit.code(), err.lines().count()), (2, 1), "{err}");
    }
    let (_, _, err) = cli(&["design", &saved("sound.txt", DESIGN), "--brief", "paymnts"]);
    assert!(err.contains("no brief called paymnts") && err.contains(" payments,"), "{err}");
}

#[test]
fn acks_can_be_minus_one() {
    let script = |acks| cli(&["check", "--acks", acks, "--min-isr", "1", "--power-loss", "true", "--script"]);
    assert_eq!((script("-1").0.code(), script("-1").1), (0, script("all").1));
}

#[test]
fn an_audit_reads_a_folder() {
    let link = "confluent.cluster.link.metadata.topic.replication.factor=1\n";
    let file = saved("cluster/config/server.PROPERTIES", &format!("{BROKER}{link}"));
    saved("cluster/README.md", "Not configuration.");
    saved("cluster/.git/other.yml", "}");
    let folder = file.trim_end_matches("/config/server.PROPERTIES");
    let (exit, out, err) = cli(&["audit", folder]);
    assert!(out.contains("Confluent's topic for cluster links") && !out.contains("application's own"), "{out}");
    assert_eq!((exit, out, err), cli(&["audit", &file]));
}

#[test]
fn an_audit_reads_yaml_with_mavens_placeholders() {
    let yaml = "info:\n  version: @project.version@\nspring:\n  kafka:\n    producer:\n      acks: 1\n";
    let audit = |text: &str| cli(&["audit", &saved("maven/application.yml", text)]);
    let (exit, out, err) = audit(yaml);
    assert!(out.contains("acks=1"), "{out}{err}");
    assert_eq!((exit, out, err), audit(&yaml.replace("@project.version@", "one")));
}

#[test]
fn an_audit_is_incomplete_if_kafka_would_reject_a_value() {
    let audit = |line: &str| cli(&["audit", &saved("rejected/server.properties", &format!("{BROKER}{line}\n"))]);
    for line in ["min.insync.replicas=2 # safe", "min.insync.replicas=2\t# safe", "min.insync.replicas=\"2\""] {
        let (exit, out, err) = audit(line);
        assert!(exit.code() == 2 && format!("{out}{err}").contains("part of min.insync.replicas"), "{line}: {out}");
    }
    assert_ne!(audit("# safe\nmin.insync.replicas=2").0.code(), 2);
}

/// A partition's folder with one segment.
fn saved_log(folder: &str, batches: impl Iterator<Item = Vec<Record>>) -> String {
    let bytes: Vec<u8> = batches.flat_map(|records| RecordBatch::of_records(records).encode()).collect();
    let segment = saved(&format!("{folder}/t-0/00000000000000000000.log"), &bytes);
    segment.rsplit_once('/').expect("a folder").0.to_owned()
}

#[test]
fn inspect_gives_no_all_clear_for_a_batch_that_it_skipped() {
    let record = Record::new(Offset(0), 0, None, Some(Bytes::from("x".repeat(65 << 20))));
    let folder = saved_log("huge", [vec![record]].into_iter());
    for path in [folder.as_str(), folder.trim_end_matches("/t-0")] {
        let out = cli(&["inspect", path]).1;
        assert!(out.contains("not read: ") && !out.contains("nothing is wrong\n"), "{out}");
    }
    fs::remove_dir_all(folder).unwrap();
}

#[test]
fn inspect_tells_which_log_is_longer_past_the_comparisons_limit() {
    let batch =
        |index: i64| (index * 1_000..(index + 1) * 1_000).map(|n| Record::new(Offset(n), 0, None, None)).collect();
    let (long, short) = (saved_log("long", (0..1_060).map(batch)), saved_log("short", (0..1_050).map(batch)));
    let out = cli(&["inspect", &long, &short]).1;
    assert!(out.contains("one is longer") && out.contains("from offset 1050000 on are lost"), "{out}");
    assert!(out.contains("not read: the records after the comparison's limit"), "{out}");
}

#[test]
fn an_export_never_overwrites_a_file() {
    let (design, folder) = (saved("exported.txt", DESIGN), format!("{}/export", env!("CARGO_TARGET_TMPDIR")));
    fs::remove_dir_all(&folder).ok();
    cli(&["design", &design, "--export", &folder]);
    let readme = format!("{folder}/README.md");
    assert!(fs::read_to_string(&readme).unwrap().contains("mvn -q"));
    fs::write(&readme, "Mine").unwrap();
    let (exit, _, err) = cli(&["design", &design, "--export", &folder]);
    assert_eq!((exit.code(), fs::read_to_string(&readme).unwrap().as_str()), (2, "Mine"), "{err}");
}
