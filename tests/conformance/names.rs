//! Every name of Kafka's that a page puts in backticks is one that Kafka 4.3.1 has: metrics, errors, tools with their
//! options. Settings are held by their own table. A name that has gone is found here, not by a reader.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use kafka_lab::command::HELP;
use kafka_lab_analysis::metrics::METRICS;
use kafka_lab_model::assignors::Assignor;

use super::fixtures::folder;

/// The first column of a list, with its second.
fn list(name: &str) -> BTreeMap<String, BTreeSet<String>> {
    let mut table = csv::ReaderBuilder::new()
        .flexible(true)
        .from_path(folder("names").join(name))
        .unwrap_or_else(|error| panic!("{name}: {error}"));
    let mut known: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for row in table.records() {
        let row = row.expect("a row");
        let column = |at: usize| row.get(at).unwrap_or_default().to_owned();
        known.entry(column(0)).or_default().insert(column(1));
    }
    assert!(known.len() > 5, "{name}");
    known
}

/// All that Kafka's code names.
struct Names {
    /// Errors and exceptions, metrics, files, and what the tools print.
    words: BTreeSet<String>,
    tools: BTreeMap<String, BTreeSet<String>>,
}

impl Names {
    fn read() -> Names {
        let lists = ["errors.csv", "metrics.csv", "files.csv", "printed.csv"].map(list);
        Names { words: lists.into_iter().flat_map(BTreeMap::into_keys).collect(), tools: list("tools.csv") }
    }

    /// What is wrong with a text in backticks, if it is a name of Kafka's at all.
    fn problem(&self, text: &str) -> Option<String> {
        let mut words = text.split_whitespace();
        let first = words.next()?;
        if let Some(options) = self.tools.get(first) {
            let unknown = words.find(|word| word.starts_with("--") && !options.contains(*word));
            return unknown.map(|option| format!("{first} has no {option}"));
        }
        if first.ends_with(".sh") {
            return Some(format!("there is no tool {first}"));
        }
        if first.starts_with("--") {
            let is_known = self.tools.values().any(|options| options.contains(first));
            return (!is_known).then(|| format!("no tool has {first}"));
        }
        let is_name = words.next().is_none() && (is_camel(text) || is_error(text) || is_client_metric(text));
        (is_name && !self.words.contains(text)).then(|| format!("Kafka has no {text}"))
    }
}

/// `UnderReplicatedPartitions`, `TimeoutException`.
fn is_camel(text: &str) -> bool {
    let humps = text.chars().filter(char::is_ascii_uppercase).count();
    text.starts_with(|first: char| first.is_ascii_uppercase())
        && text.chars().all(|letter| letter.is_ascii_alphabetic())
        && text.chars().any(|letter| letter.is_ascii_lowercase())
        && humps > 1
}

/// `NOT_ENOUGH_REPLICAS`.
fn is_error(text: &str) -> bool {
    text.contains('_') && text.chars().all(|letter| letter.is_ascii_uppercase() || letter == '_')
}

/// `records-lag-max`, but no word of the lab's own language.
fn is_client_metric(text: &str) -> bool {
    text.contains('-')
        && text.chars().all(|letter| letter.is_ascii_lowercase() || letter == '-')
        && HELP.iter().all(|command| command.word != text)
        // An assignor is named in the same way.
        && Assignor::of_client(text).is_none()
}

fn texts_in_backticks(text: &str) -> impl Iterator<Item = &str> {
    text.split('`').skip(1).step_by(2)
}

fn pages(folder: &Path, found: &mut Vec<PathBuf>) {
    let entries = std::fs::read_dir(folder).expect("the content is there").map(|entry| entry.expect("an entry").path());
    for path in entries {
        let is_prose = path.extension().is_some_and(|end| ["md", "toml", "rs"].iter().any(|known| end == *known));
        if path.is_dir() {
            pages(&path, found);
        } else if is_prose {
            found.push(path);
        }
    }
}

#[test]
fn no_page_names_what_kafka_does_not_have() {
    let (names, mut paths) = (Names::read(), Vec::new());
    pages(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../web/content"), &mut paths);
    let mut wrong = Vec::new();
    for path in &paths {
        let text = std::fs::read_to_string(path).expect("a text");
        let problems = text.lines().flat_map(texts_in_backticks).filter_map(|text| names.problem(text));
        wrong.extend(problems.map(|problem| format!("{}: {problem}", path.display())));
    }
    assert_eq!(wrong, Vec::<String>::new());
    assert!(paths.len() > 20, "{paths:?}");
}

#[test]
fn a_name_that_is_gone_is_found() {
    let names = Names::read();
    for (text, is_wrong) in [
        ("LeaderElectionRateAndTimeMs", true),
        ("UnderReplicatedPartitions", false),
        ("NOT_ENOUGH_REPLICA", true),
        ("NOT_ENOUGH_REPLICAS", false),
        ("kafka-topics.sh --zookeeper localhost:2181 --describe", true),
        ("kafka-topics.sh --bootstrap-server localhost:9092 --describe", false),
        ("kafka-preferred-replica-election.sh", true),
        ("--under-min-isr-partitions", false),
        ("records-lag-most", true),
        ("records-lag-max", false),
        ("min.insync.replicas", false),
    ] {
        assert_eq!(names.problem(text).is_some(), is_wrong, "{text}");
    }
}

/// The metrics of the lab, by Kafka's names.
#[test]
fn every_metric_of_the_table_is_kafkas() {
    let metrics = list("metrics.csv");
    for known in METRICS {
        let name = known.name.split(',').find_map(|part| part.strip_prefix("name=")).unwrap_or(known.attribute);
        assert!(metrics.contains_key(name), "{name}");
    }
}

/// Sentences that stood on a page and that Kafka 4.3.1 refutes: the number of the difference, the page, a piece of the
/// sentence, and the class or file that says otherwise.
const REFUTED: &[(u8, &str, &str, &str)] = &[
    (5, "04/practice.md", "`IsrShrinksPerSec` and `IsrExpandsPerSec` when the set changes", "Partition"),
    (7, "05/prose.md", "it is off, and says nothing", "ProducerConfig"),
    (7, "05/practice.md", "idempotence off, without a word", "ProducerConfig"),
    (9, "06/prose.md", "every fetch names the leader's epoch and that of the last record", "FetchRequest.json"),
    (12, "05/scene.toml", "one of them is 1 unless", "configs-4.3.1.csv"),
    (17, "05/prose.md", "Before 4.1, with `eligible.leader.replicas.version=0`", "EligibleLeaderReplicasVersion"),
    (17, "05/practice.md", "From 2 down to 1 it also empties", "ConfigurationControlManager"),
];

#[test]
fn no_page_says_again_what_kafka_refutes() {
    for (number, page, sentence, source) in REFUTED {
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../web/content").join(page);
        let text = std::fs::read_to_string(&path).expect("a page");
        assert!(!text.contains(sentence), "difference {number}, {page}: {sentence} ({source})");
    }
}

/// Advice that is wrong or unsafe without its caveat: the page, the caveat, and its source.
const CAVEATS: &[(&str, &str, &str)] = &[
    ("01a/practice.md", "`enable.auto.offset.store=false`", "librdkafka's CONFIGURATION.md"),
    ("01a/practice.md", "before it polls again or closes the consumer", "ConsumerCoordinator.close"),
    ("01a/prose.md", "`send()` can block", "KafkaProducer.waitOnMetadata"),
    ("02a/prose.md", "In Java, committing automatically is only safe", "ConsumerCoordinator.poll"),
    ("02a/prose.md", "or closes the consumer, because `close()` commits too", "ConsumerCoordinator.close"),
    ("03/prose.md", "clears its sign bit", "Utils.toPositive"),
    ("04a/prose.md", "apply each record once it is committed", "KafkaRaftClient.tryCompleteFetchRequest"),
    ("05/prose.md", "until you finalise an upgrade", "FeatureCommand"),
    ("03/practice.md", "`auto.offset.reset=earliest`", "ConsumerConfig"),
    ("04a/prose.md", "can't connect to broker 1", "Sender.sendProducerData"),
    ("04a/prose.md", "A new producer may have to wait", "RPCProducerIdManager"),
    ("05a/practice.md", "`uncleanable-partitions-count`", "LogCleanerManager"),
    ("07/practice.md", "`RebalanceInProgressException`", "ConsumerCoordinator.sendOffsetCommitRequest"),
    ("07/practice.md", "remove `session.timeout.ms`", "ConsumerConfig"),
    ("08/practice.md", "level 0 (Kafka before 4.0)", "TransactionVersion"),
    ("08/practice.md", "upgrade --release-version", "FeatureCommand"),
];

#[test]
fn advice_keeps_its_caveats() {
    for (page, caveat, source) in CAVEATS {
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../web/content").join(page);
        assert!(std::fs::read_to_string(path).expect("a page").contains(caveat), "{page}: {caveat} ({source})");
    }
}
