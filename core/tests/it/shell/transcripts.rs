//! Replays sessions that were recorded with Kafka 4.3.1 (`tests/fixtures/transcripts/`).

use super::{Console, fixture};
use kafka_lab_shell::DEFAULT_CLUSTER;
use regex_lite::{Captures, Regex};
use std::sync::LazyLock;

/// What differs between two runs of Kafka itself, the help, and the differences that `docs/shell.md` lists.
const MASKS: &[(&str, &str)] = &[
    (r"(?s)! Option +Description.*", "! [the table of options follows]\n"),
    (r"\[\d{4}-\d\d-\d\d [\d:,]{12}\]|\b1\d{12}\b", "TIME"),
    (r"(correlation id |adminclient-|producerId: |crc: |  Epoch: )\d+", "${1}N"),
    (r"TopicId: [\w-]{22}", "TopicId: ID"),
    (r"localhost:\d+  \(\d\) +", "COORDINATOR "),
    (r"(CONSUMER-ID) +", "$1 "),
    (r"(?m)^((?:old|new|live) .*?)(?:console-consumer-\S+|[\w-]{22}) +", "${1}MEMBER "),
    (r"Member [\w-]{22}", "Member ID"),
    (r"(?m)^\d+ +\t", "ID\t"),
    (r"(?m)^(pay +\t\d|ID\tpay) +\t\d+ +", "pay IDS"),
    (r"(ClusterId:|HighWatermark:)( +)\S+", "$1$2"),
    (r#"\{"id": (?:(3001)|\d), "directoryId": "[\w-]{22}".*?\}"#, "NODE$1"),
    (r"ID\t[\w-]{22}\t\d+ +\t\d+ +", "ID\tDIRECTORY\tOFFSETS"),
    (r"((?:Valid states are:|takes one of these options:) ).*|(Option combination )\S+ \S+", "$1${2}IN HASH ORDER"),
    (r"(.*reported a recoverable issue.*\n)+", "$1"),
    (r"(?m)^! kafka-lab: log.retention.ms is stored.*\n", ""),
    // The lab has no streams groups.
    (r"(streams.version .*FinalizedVersionLevel:) \d", "$1"),
];

fn regex(pattern: &str) -> Regex {
    Regex::new(pattern).expect("a pattern")
}

fn normalize(output: &str) -> String {
    static COMPILED: LazyLock<Vec<(Regex, &str)>> =
        LazyLock::new(|| MASKS.iter().map(|(pattern, mask)| (regex(pattern), *mask)).collect());
    let mut masked =
        COMPILED.iter().fold(output.to_owned(), |text, (pattern, mask)| pattern.replace_all(&text, *mask).into_owned());
    // The version of `DescribeShareGroupOffsets` that is served over TCP has no lag.
    if std::env::var_os("LAB_SERVED").is_some() && output.contains("START-OFFSET") {
        masked = regex(r"(?m) \d+$").replace_all(&masked, " -").into_owned();
    }
    let sorted = regex(r"Isr: ([\d,]+)").replace_all(&masked, |found: &Captures| {
        format!("Isr: {:?}", std::collections::BTreeSet::from_iter(found[1].split(',')))
    });
    let mut lines: Vec<_> = sorted.split_inclusive('\n').collect();
    for records in lines.chunk_by_mut(|one, next| one.starts_with("Partition:") && next.starts_with("Partition:")) {
        records.sort_by_key(|line| line.split('\t').next());
    }
    if regex(r"^GROUP +(STATE|TYPE)").is_match(output) {
        lines[1..].sort_unstable();
    }
    lines.concat()
}

/// `./lab interop tools` sets `LAB_TRANSCRIPTS` to a folder of new recordings.
fn replay(name: &str) {
    let transcript = "\n".to_owned()
        + &match std::env::var("LAB_TRANSCRIPTS") {
            Ok(folder) => std::fs::read_to_string(format!("{folder}/{name}.txt")).expect("a recording"),
            Err(_) => fixture(&format!("transcripts/{name}.txt")),
        };
    let cluster = transcript.lines().nth(1).filter(|line| line.starts_with("cluster "));
    let script = cluster.map_or(DEFAULT_CLUSTER.to_owned(), |line| format!("version 4\n{line}"));
    let (mut console, mut differences) = (Console::of(&script), String::new());
    for step in transcript.replace("\n$ ", "\n\0").split('\0').skip(1) {
        let (command, expected) = step.split_once('\n').expect("a whole line");
        let (expected, mut actual) = (normalize(expected), normalize(&console.run(command)));
        if let code @ 1.. = console.shell.exit_code(console.session) {
            actual += &format!("? {code}\n");
        }
        if actual != expected {
            differences += &format!("$ {command}\n--- Kafka\n{expected}--- the lab\n{actual}\n");
        }
    }
    assert!(differences.is_empty(), "{differences}");
}

macro_rules! transcripts {
    ($($name:ident)+) => {$(
        #[test]
        fn $name() {
            replay(&stringify!($name).replace('_', "-"));
        }
    )+};
}

transcripts! {
    cluster_tools console_options consumer_groups failover_and_reassignment live_groups mistakes produce_and_consume
    share_groups share_options tiered_storage topic_options topics_and_configs
}

#[test]
fn every_flag_of_kafkas_tools_is_in_the_help_or_is_refused() {
    let (mut console, flags) = (Console::new(""), fixture("names/tools.csv"));
    let tools = console.shell.complete("kafka-");
    assert_eq!(tools.len(), 17);
    for (tool, flag) in flags.lines().filter_map(|line| line.split_once(',')) {
        if tools.iter().any(|it| it == tool) && !console.run(&format!("help {tool}")).contains(&format!("\n{flag} ")) {
            let refusal = console.run(&format!("{tool} {flag}"));
            assert!(refusal.starts_with("! kafka-lab: ") && refusal.contains(flag), "{tool} {flag}: {refusal}");
            assert_eq!(console.shell.exit_code(console.session), 1);
        }
    }
}
