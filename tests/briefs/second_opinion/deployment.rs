//! Follows the exported files as an operator would, and writes the script that sets everything up.

use std::collections::BTreeMap;

use kafka_lab_design::topology::{Project, System};

use super::designs::Drawn;

const OPERATORS: &str = "Operators.java";

/// The files leave a condition to the programmer. A record meets this one if its value contains the text.
pub(super) const WANTED: &str = "1";

pub(super) type Files = BTreeMap<String, String>;

pub(super) struct Deployment {
    pub setup: String,
    pub topics: usize,
    /// Each broker and controller, and its site.
    pub machines: Vec<(String, String)>,
}

pub(super) fn between<'a>(text: &'a str, before: &str, after: &str) -> &'a str {
    text.split_once(before).and_then(|(_, rest)| rest.split(after).next()).expect(before)
}

/// A properties file as a script's options, without addresses and formats.
pub(super) fn options(file: &str) -> String {
    let is_option =
        |line: &&str| !["#", "bootstrap.", "key.", "value.", "broker.rack"].iter().any(|it| line.starts_with(it));
    let options = Vec::from_iter(file.lines().filter(is_option)).join(" ");
    options.replace("org.apache.kafka.clients.consumer.CooperativeStickyAssignor", "cooperative-sticky")
}

pub(super) fn topic(file: &str) -> String {
    let words = between(file, "--create --topic ", "\n\n").replace("\\\n", "").replace("--config ", "");
    format!(
        "topic {}",
        words.replace("--partitions ", "partitions=").replace("--replication-factor ", "replication.factor=")
    )
}

/// The configuration files, and `Operators.java`.
pub(super) fn exported(system: &System) -> Files {
    let project = Project { title: "", lead: "", system, verdicts: &[] }.files().into_iter();
    let operators = project.filter(|file| file.name.ends_with("/Operators.java")).map(|it| (OPERATORS.into(), it.text));
    system.configuration().into_iter().map(|file| (file.name, file.text)).chain(operators).collect()
}

/// A box's topology in Kafka Streams.
pub(super) fn java<'a>(files: &'a Files, name: &str) -> &'a str {
    between(&files[OPERATORS], &format!("case \"{name}\" -> {{"), "\n            }")
}

/// The options of `process` that do what a box's Java does, except for its key. It leaves the `conditions` of a filter
/// and of a branch to the programmer.
pub(super) fn operator(java: &str, name: &str, conditions: [&str; 2]) -> String {
    let after = |before: &str, end: &str| java.contains(before).then(|| between(java, before, end));
    let function = if java.contains(".count(") { "count" } else { "sum" };
    let emit = if java.contains("untilWindowCloses") { "final" } else { "updates" };
    let windows =
        after("ofSizeAndGrace(Duration.ofMillis(", ")))").and_then(|it| it.split_once("), Duration.ofMillis("));
    let options = [
        after("rows = builder.table(\"", "\"").map(|topic| format!("lookup.topic={topic}")),
        after("totals(\"", "\"")
            .map(|store| format!("aggregate={function} changelog.topic={name}-{store}-changelog"))
            .or(Some("keep.timestamp=true".to_owned())),
        after("Repartitioned.as(\"", "\"").map(|grouping| format!("repartition.topic={name}-{grouping}-repartition")),
        windows.map(|(size, grace)| format!("window.ms={size} grace.ms={grace} emit={emit}")),
        java.contains(".filter(").then(|| format!("filter={}", conditions[0])),
        after("goesTo(box, \"", "\"").map(|topic| format!("branch={}:{topic}", conditions[1])),
    ];
    Vec::from_iter(options.into_iter().flatten()).join(" ")
}

fn worker(files: &Files, number: usize, work_ms: u32) -> String {
    let file = &files[&format!("consumer-w{number}.properties")];
    let (write, work_ms) =
        if file.contains("upsert each row") { ("upsert", work_ms * 5 / 4) } else { ("insert", work_ms) };
    let member = |member: u32| {
        let name = format!("member-{number}-{member}");
        let producer = ["producer-in", "transactional-producer"].map(|kind| format!("{kind}-w{number}.properties"));
        let handler = match producer.iter().find_map(|name| files.get(name)) {
            Some(producer) => {
                let output = between(producer, "send records to ", ",");
                let settings = options(producer).replace(&format!("=w{number}-1"), &format!("={name}"));
                let (group, code) = (format!("w{number}"), java(files, &format!("w{number}")));
                let keys = if code.contains(".repartition(") { " keys=12" } else { "" };
                let operator = operator(code, &group, [WANTED; 2]);
                let process = format!("process {name} producer={name}-out output.topic={output} {operator}{keys}");
                format!("producer {name}-out {settings}\n{process}")
            }
            None => format!("process {name} database=d write={write}"),
        };
        format!("consumer {name} topic=t{number} work.ms={work_ms} {}\n{handler}\n", options(file))
    };
    (0..between(file, ": for ", " Java").parse().expect("a number of consumers")).map(member).collect()
}

impl Deployment {
    /// `zones` has each broker's, which the files only name if Kafka is to know them.
    pub(super) fn new(files: &Files, drawn: &Drawn, zones: Vec<String>) -> Deployment {
        let named =
            |prefix: &'static str| files.iter().filter(move |(name, _)| name.starts_with(prefix)).map(|it| it.1);
        let broker = named("broker").next().expect("a broker's file");
        let sites = Vec::from_iter(between(broker, "machines of their own: ", ".\n").split(", ").map(str::to_owned));
        let mut setup =
            format!("version 4\ncluster brokers={} controllers={} {}", zones.len(), sites.len(), options(broker));
        setup.extend(broker.contains("broker.rack=").then(|| format!(" racks={}", zones.join(",").to_lowercase())));
        setup.extend(named("set-min-isr").map(|file| between(file, "--add-config", "\n")));
        setup += "\nnetwork latency.ms=1\n";
        setup.extend(named("create-topic").map(|file| topic(file)));
        setup += &format!("wait 500\nproducer p1 {}\n", options(&files["producer-s.properties"]));
        setup.extend((1..).zip(&drawn.work_ms).map(|(number, work_ms)| worker(files, number, *work_ms)));
        let brokers = (1..).zip(zones).map(|(id, zone)| (id.to_string(), format!("zone {zone}")));
        let machines = brokers.chain((1..).zip(sites).map(|(id, site)| (format!("k{id}"), site))).collect();
        Deployment { setup: setup + "wait 12s\n", topics: drawn.work_ms.len(), machines }
    }
}
