//! Follows the exported files as an operator would, and writes the script that sets everything up.

use std::collections::BTreeMap;

use super::designs::Drawn;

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

/// The options of `process` that a consumer's file asks its code for.
fn operator(file: &str) -> String {
    let after = |before: &str, end: &str| file.contains(before).then(|| between(file, before, end));
    let options = [
        after("latest row from ", ",").map(|topic| format!("lookup.topic={topic}")),
        after("to the same partition of ", ".\n").map(|topic| format!("aggregate=count changelog.topic={topic}")),
        after("send each record to ", " with its")
            .filter(|_| file.contains("read it back"))
            .map(|topic| format!("repartition.topic={topic} keys=12")),
        after("use tumbling windows, with ", ".\n").map(str::to_owned),
        file.contains("that pass the filter").then(|| format!("filter={WANTED}")),
        after("send each record to one of ", ".\n").map(|topics| {
            let (_, other) = topics.split_once(", ").expect("two topics");
            format!("branch={WANTED}:{other}")
        }),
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
                let process = format!("process {name} producer={name}-out output.topic={output} {}", operator(file));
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
