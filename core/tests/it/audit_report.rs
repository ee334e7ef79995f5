//! The audit's verdicts on the formats that operators use. The inputs are in `tests/audit/`.

use std::collections::BTreeSet;
use std::fs;

use kafka_lab::audit::{Audit, CheckStatus, Options, Report, Severity, Source};
use kafka_lab::cli;
use kafka_lab::design::{Attack, Check, Hop, Outage, Workload};

const CONFIGS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/audit/configs");

/// Returns the exit code and everything that was printed.
fn run<'a>(arguments: impl IntoIterator<Item = &'a str>) -> (String, String) {
    let (mut out, mut err) = (Vec::new(), Vec::new());
    let exit = cli::run(["kafka-lab"].into_iter().chain(arguments).map(Into::into), &mut out, &mut err);
    (exit.code().to_string(), String::from_utf8([out, err].concat()).expect("text"))
}

fn save(folder: &str, name: &str, text: &str) -> String {
    let folder = format!("{}/audit-{folder}", env!("CARGO_TARGET_TMPDIR"));
    let path = format!("{folder}/{name}");
    fs::create_dir_all(folder).and_then(|()| fs::write(&path, text)).expect("a scratch file");
    path
}

fn paste(bytes: impl AsRef<[u8]>) -> Audit {
    Audit::from_sources(&[Source::decode("paste", bytes.as_ref()).expect("text")], &Options::default())
}

#[track_caller]
fn titles(report: Report) -> Vec<String> {
    assert_eq!(report.unread, []);
    report.findings.into_iter().map(|risk| risk.title).collect()
}

/// Each example's paths, exit code and findings.
fn examples() -> impl Iterator<Item = (Vec<String>, &'static str, Vec<&'static str>)> {
    include_str!("../audit/configs.txt").lines().skip(1).map(|row| {
        let cells: Vec<_> = row.split(" | ").collect();
        let names = (cells[1] == "with").then_some("good-cluster.txt").into_iter().chain([cells[0]]);
        (names.map(|name| format!("{CONFIGS}/{name}")).collect(), cells[2], cells[3..].to_vec())
    })
}

#[derive(Clone)]
pub(crate) struct Input {
    pub name: String,
    pub sources: Vec<Source>,
    pub options: Options,
}

impl Input {
    pub(crate) fn report(&self) -> Report {
        Audit::from_sources(&self.sources, &self.options).report()
    }
}

pub(crate) fn source(name: &str, text: &str) -> Source {
    Source { name: name.to_owned(), text: text.to_owned() }
}

pub(crate) fn indent(line: &str) -> usize {
    line.len() - line.trim_start().len()
}

fn load(paths: &[String]) -> Input {
    let read =
        |path: &String| source(path.rsplit('/').next().unwrap_or(path), &fs::read_to_string(path).expect("text"));
    Input { name: paths.join(" "), sources: paths.iter().map(read).collect(), options: Options::default() }
}

/// Every example and case, and each file in the folder that `AUDIT_CORPUS` names.
pub(crate) fn inputs() -> impl Iterator<Item = Input> {
    let case = |case: &str| {
        let name = case.lines().next().unwrap_or_default();
        let flag = |flag| name.split(' ').skip_while(|word| *word != flag).nth(1).unwrap_or_default();
        let mut options = Options::default();
        (options.kafka_version, options.provider) =
            (flag("--kafka-version").parse().ok(), flag("--provider").parse().ok());
        (options.client_version, options.client) =
            (flag("--client-version").parse().ok(), flag("--client").parse().ok());
        let files = case.split("\n--> ").skip(1).filter_map(|file| file.split_once('\n'));
        Input { name: name.to_owned(), sources: files.map(|(name, text)| source(name, text)).collect(), options }
    };
    let corpus = std::env::var_os("AUDIT_CORPUS").into_iter().flat_map(|it| fs::read_dir(it).expect("a folder"));
    let corpus = corpus.map(|entry| vec![entry.expect("a file").path().display().to_string()]);
    let files = examples().map(|(paths, ..)| paths).chain(corpus).map(|paths| load(&paths));
    include_str!("../audit/cases.txt").split("\n=== ").skip(1).map(case).chain(files)
}

fn example(name: &str) -> Report {
    load(&[format!("{CONFIGS}/{name}")]).report()
}

/// `KafkaApis.handleTopicMetadataRequest` goes by the setting of the broker that a client happens to ask.
#[test]
fn one_broker_that_creates_topics_is_enough() {
    let judge = |values: [Option<bool>; 3]| {
        let service = |(id, value): (u8, Option<bool>)| {
            let setting = value.map(|it| format!("      KAFKA_AUTO_CREATE_TOPICS_ENABLE: \"{it}\"\n"));
            let start = format!("  kafka{id}:\n    image: apache/kafka:4.1.0\n    environment:\n");
            format!("{start}      KAFKA_NODE_ID: {id}\n{}", setting.unwrap_or_default())
        };
        let report = paste(format!("services:\n{}", String::from_iter((1..).zip(values).map(service)))).report();
        let risk = report.findings.iter().find(|risk| risk.title.starts_with("replication.factor=1"));
        (risk.map(|it| it.severity) == Some(Severity::Critical), format!("{report:?}").contains("brokers disagree"))
    };
    let (on, off) = (Some(true), Some(false));
    assert_eq!([[off, None, None], [off, off, on]].map(judge), [(true, true); 2]);
    assert_eq!([[off; 3], [on, None, None]].map(judge), [(false, false), (true, false)]);
}

#[test]
fn a_rule_passes_only_on_evidence() {
    let rules = |report: Report, status| {
        report.checks.into_iter().filter(|it| it.status == status).map(|it| it.rule).collect::<Vec<_>>().join(" ")
    };
    assert_eq!(
        rules(example("good-cluster.txt"), CheckStatus::NotChecked),
        "weak-acks no-idempotence zone-outage no-elr ephemeral-storage ignored-setting"
    );
    assert_eq!(rules(example("17-two-replicas.yaml"), CheckStatus::Passed), "single-replica unconfirmed-replicas");
    assert_eq!(
        rules(example("18-single-zone.tf"), CheckStatus::NotApplicable),
        "too-few-brokers no-elr ephemeral-storage ignored-setting"
    );
    assert_eq!(rules(paste("acks=all").report(), CheckStatus::Passed), "weak-acks");
    let one_is_unknown = topic(3, 2, false) + "\nkafka-topics.sh --create --topic b";
    assert_eq!(rules(paste(one_is_unknown).report(), CheckStatus::Passed), "");
}

#[test]
fn the_checks_agree_with_the_findings_and_the_headline() {
    for input in inputs() {
        let report = input.report();
        let rules = |status| report.checks.iter().filter(move |it| it.status == status).map(|it| &it.rule);
        let confirmed: BTreeSet<_> = report.findings.iter().filter(|it| !it.assumed).map(|it| &it.rule).collect();
        assert_eq!(confirmed, rules(CheckStatus::Failed).collect(), "{}", input.name);
        for rule in rules(CheckStatus::Passed).chain(rules(CheckStatus::NotApplicable)) {
            assert!(report.unread.is_empty() && report.findings.iter().all(|it| it.rule != *rule), "{}", input.name);
        }
        assert!(report.headline.contains(&format!(" {} of 16 rules not", rules(CheckStatus::NotChecked).count())));
    }
}

#[test]
fn reports_say_why_there_is_no_verdict_and_use_the_inputs_names() {
    assert!(example("21-disabled-chart.yaml").notes[0].text.contains("chart is disabled"));
    assert!(example("26-defaults.properties").headline.starts_with("Nothing to judge"));
    let fix = example("27-fix-names.yml").findings.remove(0).fix;
    assert!(fix.starts_with("First add 2 brokers") && fix.contains("KAFKA_CFG_DEFAULT_REPLICATION_FACTOR: 3"), "{fix}");
}

#[test]
fn a_promise_is_kept_only_if_the_listed_isr_can_spare_a_broker() {
    for (isr, min_isr, is_kept, says) in [
        ("7,8", "2", false, "Brokers 7 and 8 are unsafe to stop"),
        ("7", "2", false, "failing already"),
        ("7,8", "1", true, "can spare"),
        ("7,8", "null", false, "may be unsafe"),
    ] {
        let head = format!("Topic: a PartitionCount: 1 ReplicationFactor: 3 Configs: min.insync.replicas={min_isr}");
        let audit = paste(format!("{head}\nTopic: a Partition: 0 Leader: 7 Replicas: 7,8,9 Isr: {isr}"));
        let sizing = Hop::new(audit.cluster().topics.remove(0).design, Workload::default());
        let (check, snapshot) = (Check::Available { down: Outage::Broker }, audit.isr_snapshot("a").unwrap());
        let verdict = snapshot.qualify(&sizing.design, &check, Attack::new(&sizing, &check).finish());
        assert!(verdict.is_kept() == is_kept && verdict.says.contains(says), "{verdict:?}");
    }
}

#[test]
fn each_example_gets_its_findings_and_exit_code() {
    for (paths, code, expected) in examples() {
        let (exit, output) = run(["audit"].into_iter().chain(paths.iter().map(String::as_str)));
        let numbered = output.lines().filter_map(|line| line.split_once(". ")).filter(|(number, _)| number.len() == 1);
        assert_eq!((exit.as_str(), numbered.map(|(_, title)| title).collect()), (code, expected), "{output}");
    }
}

#[test]
fn an_example_reads_the_same_however_it_was_saved() {
    for (paths, _, expected) in examples() {
        let text: String = paths.iter().map(|path| fs::read_to_string(path).unwrap()).collect();
        let marked = format!("\u{feff}{text}");
        let mut variants = vec![text.clone(), marked.clone(), text.replace('\n', "\r\n"), format!("```\n{text}```")];
        if paths.iter().any(|path| path.ends_with("ml")) {
            variants.push(text.replace(": 1\n", ": \"1\"\n").replace(": 3\n", ": '3'\n"));
            variants.push(text.replace(": 3\n", ": *three\n").replacen(
                "*three",
                "&three 3",
                1 + 9 * text.matches("---").count(),
            ));
            variants.push(format!("---\n---\n{text}---\nkind: Namespace\n...\n"));
        } else if paths.iter().any(|path| path.ends_with(".properties")) {
            variants.push(text.replace("=1\n", " = \"1\"\n"));
        }
        let utf16 = [u16::to_le_bytes, u16::to_be_bytes].map(|order| marked.encode_utf16().flat_map(order).collect());
        for variant in variants.into_iter().map(String::into_bytes).chain(utf16) {
            assert_eq!(titles(paste(&variant).report()), expected, "{}", String::from_utf8_lossy(&variant));
        }
    }
}

#[test]
fn a_file_in_another_encoding_is_named_with_how_to_save_it() {
    let path = concat!(env!("CARGO_TARGET_TMPDIR"), "/other-encoding.properties");
    for (bytes, line) in [(b"acks=1\n# f\xfcr ada\n".as_slice(), 2), (b"a\0c\0k\0s\0=\x001\0", 1)] {
        fs::write(path, bytes).unwrap();
        let (exit, out, err) = crate::support::cli(&["audit", path]);
        let message = format!("{path}: line {line}: found bytes that aren't text in UTF-8; save the file as UTF-8");
        assert_eq!(exit, kafka_lab::cli::Exit::Usage);
        assert!(out.contains(&message) || err.contains(&message), "{out}{err}");
    }
}

#[test]
fn each_case_gets_its_verdict_and_keeps_its_secrets() {
    for case in include_str!("../audit/cases.txt").split("\n=== ").skip(1) {
        let mut parts = case.split("\n--> ");
        let mut lines = parts.next().unwrap().lines();
        let head: Vec<_> = lines.next().unwrap().split('|').map(str::trim).collect();
        let files = parts.map(|file| file.split_once('\n').unwrap());
        let paths: Vec<_> = files.map(|(name, text)| save("cases", name, text)).collect();
        let (exit, output) =
            run(["audit"].into_iter().chain(head[2].split_whitespace()).chain(paths.iter().map(String::as_str)));
        assert_eq!(exit, head[1], "{}\n{output}", head[0]);
        assert_eq!(output.starts_with("Incomplete"), exit == "2", "{output}");
        for line in lines.chain(["! hunter2", "! can't play"]) {
            assert_eq!(output.contains(&line[2..]), line.starts_with('+'), "{}: {line}\n{output}", head[0]);
        }
    }
}

#[test]
fn a_dead_broker_is_one_finding() {
    let topic = |number| {
        let head = format!("Topic: t{number} TopicId: x PartitionCount: 1 ReplicationFactor: 3");
        format!(
            "{head} Configs: min.insync.replicas=2\n\
             Topic: t{number} Partition: 0 Leader: 7 Replicas: 7,8,42 Isr: 7,8 Elr:\n"
        )
    };
    let (exit, output) = run(["audit", &save("dead", "topics.txt", &(0..2_000).map(topic).collect::<String>())]);
    assert!(exit == "1" && output.contains("1. broker 42 is down") && output.lines().count() < 40, "{output}");
}

fn topic(replicas: u8, min_isr: u8, unclean: bool) -> String {
    let configs = format!("--config min.insync.replicas={min_isr} --config unclean.leader.election.enable={unclean}");
    format!("kafka-topics.sh --create --topic a --replication-factor {replicas} {configs}")
}

#[test]
fn the_rules_pass_exactly_what_survives_the_attacks() {
    for (replicas, min_isr) in [(1, 1), (2, 1), (2, 2), (3, 1), (3, 2), (3, 3)] {
        let audit = paste(topic(replicas, min_isr, false));
        let sizing = Hop::new(audit.cluster().topics.remove(0).design, Workload::default());
        let checks = [Check::Available { down: Outage::Broker }, Check::Durable { failures: 2 }];
        let survives = checks.iter().all(|check| Attack::new(&sizing, check).finish().is_kept());
        assert_eq!(titles(audit.report()).is_empty(), survives, "{replicas} replicas, minimum {min_isr}");
    }
}

#[test]
fn the_run_for_an_unclean_election_loses_a_record_because_of_it() {
    for (replicas, min_isr) in [(2, 1), (3, 1), (3, 2)] {
        let mut audit = paste(topic(replicas, min_isr, true));
        while audit.work() {}
        let script = audit.report().findings.pop().unwrap().proof.unwrap().script;
        let is_lost = |script: &str| run(["run", &save("unclean", "run.lab", script)]).1.contains("1 lost");
        assert!(is_lost(&script) && is_lost(&script.replace("elr=true", "elr=false")), "{script}");
        assert!(!is_lost(&script.replace("enable=true", "enable=false")), "{script}");
    }
}

#[test]
fn input_beyond_a_limit_is_refused() {
    let aliases: String = (1..30).map(|n| format!("  a{n}: &a{n} [*a{0}, *a{0}, *a{0}]\n", n - 1)).collect();
    let inputs = [
        (format!("a:\n  a0: &a0 x\n{aliases}"), "with aliases expanded"),
        (format!("a:\n  b: {}", "[".repeat(10_000)), "64 levels"),
        (format!("a:\n{}x", "- ".repeat(10_000)), "64 levels"),
        (format!("a:\n  b: [{}]", "1,".repeat(500_001)), "too large"),
        (format!("locals {{\n a = {}", "[".repeat(10_000)), "64 levels"),
        ("\n".repeat(1_000_001), "1,000,000 lines"),
    ];
    // Unoptimised, the HCL parser needs more stack than a test's thread has.
    let check = move || {
        for (text, reason) in inputs {
            let unread = paste(text).report().unread;
            assert!(unread[0].text.contains(reason), "{reason}: {unread:?}");
        }
    };
    std::thread::Builder::new().stack_size(8 << 20).spawn(check).unwrap().join().unwrap();
}

#[test]
fn a_replication_factor_is_judged_by_the_program_that_reads_it() {
    let service =
        |variables: &str| format!("services:\n  app:\n    image: example/app:2\n    environment: {{{variables}}}\n");
    let client = |variable: &str| service(&format!("KAFKA_BOOTSTRAP_SERVERS: bus, {variable}: 1"));
    let cases = [
        (service("CONNECT_CONFIG_STORAGE_TOPIC: configs, CONNECT_REPLICATION_FACTOR: 1"), "0", "has no such setting"),
        (client("SEED_REPLICATION_FACTOR"), "1", "replication.factor=1 in an application's own topics"),
        (client("CASSANDRA_REPLICATION_FACTOR"), "2", "can't tell what it applies to"),
        (client("KAFKA_NUM_REPLICATION"), "2", "can't tell what it applies to"),
        (client("KAFKA_RLMM_CONFIG_REMOTE_LOG_METADATA_TOPIC_REPLICATION_FACTOR"), "1", "in __remote_log_metadata"),
        (
            "replicationFactor: 3\ntopicConfig: |\n  min.insync.replicas=2\nproducerConfig: |\n  acks=1\n".into(),
            "1",
            "1 finding",
        ),
        ("services:\n  bus:\n\timage: apache/kafka:4.1.0\n".into(), "2", "line 3: This line is indented with a tab"),
        ("services:\n\u{a0} bus:\n    image: apache/kafka:4.1.0\n".into(), "2", "no-break space"),
    ];
    for (text, code, expected) in cases {
        let (exit, printed) = run(["audit", &save("programs", "input.yaml", &text)]);
        assert!(exit == code && printed.contains(expected), "{text}\nexit {exit}\n{printed}");
    }
}
