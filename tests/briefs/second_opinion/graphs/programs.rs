//! Writes the programs that a graph's exported files ask for, as lines of a script.

use kafka_lab_model::rules::librdkafka_partition::librdkafka_partition;

use super::super::deployment::{Files, between, java, operator, options, topic};

const CLUSTER: &str = "version 4\ncluster brokers=3 default.replication.factor=3 offsets.topic.num.partitions=1 \
                       transaction.state.log.num.partitions=1\nnetwork latency.ms=1\n";

pub(super) struct Programs(pub Files);

/// The options of a handler that calls a flaky service, and does with a failure what its file says.
fn calls(code: &str, is_retry: bool) -> String {
    let (attempts, fate) = between(code, "In your code: after ", ".\n").split_once(' ').expect("a number of failures");
    let fate = match fate.split_once("send it to ").and_then(|(_, rest)| rest.split(',').next()) {
        Some(topic) if topic.starts_with("dead") => format!("dead.letter.topic={topic}"),
        Some(topic) => format!("retry.topic={topic} delay.ms={}", if is_retry { 1_000 } else { 0 }),
        None => format!("on.error={}", if fate.ends_with("skip it") { "skip" } else { "crash" }),
    };
    let retries = attempts.parse::<u32>().expect(attempts) - 1;
    format!(" database=d write=upsert service=api fail.one.in=5 fail.ms=1s retries={retries} {fate}")
}

impl Programs {
    /// The sources whose names start like this, each with its file.
    pub(super) fn sources(&self, prefix: &str) -> Vec<(&str, &str)> {
        let files = self.0.iter().filter(|(name, _)| name.starts_with("producer-"));
        let named = files.filter_map(|(name, text)| Some((name.rsplit(['-', '.']).nth(1)?, text.as_str())));
        named.filter(|(name, _)| name.starts_with(prefix)).collect()
    }

    pub(super) fn groups(&self) -> impl Iterator<Item = &str> {
        self.0.keys().filter_map(|name| name.strip_prefix("consumer-")?.strip_suffix(".properties"))
    }

    pub(super) fn setup(&self) -> String {
        let topics = self.0.iter().filter(|(name, _)| name.starts_with("create-topic")).map(|(_, file)| topic(file));
        let sources = [self.sources("events"), self.sources("rows")]
            .concat()
            .into_iter()
            .map(|(name, file)| format!("producer {name} {}\n", options(&file.replace("\npartitioner=", "\n#"))));
        let members = self.groups().map(|group| self.member(group, group));
        format!(
            "{CLUSTER}{}wait 500\n{}wait 5s\n",
            String::from_iter(topics),
            String::from_iter(sources.chain(members))
        )
    }

    /// The start of a `send`. Without a key, a record goes to whichever partition's `turn` it is.
    pub(super) fn send(&self, (source, file): (&str, &str), key: &str, turn: usize) -> String {
        let topic = between(file, "send records to ", ",");
        let script = &self.0[&format!("create-topic-{topic}.sh")];
        let partitions: u32 = between(script, "--partitions ", " ").parse().expect("a number");
        let routing = if file.contains("without a key") {
            format!("partition={}", turn as u32 % partitions)
        } else if file.contains("partitioner=consistent_random") {
            format!("key={key} partition={}", librdkafka_partition(key.as_bytes(), partitions).expect("a partition"))
        } else {
            format!("key={key}")
        };
        format!("send {source} topic={topic} {routing}")
    }

    pub(super) fn commits_first(&self, group: &str) -> bool {
        self.0[&format!("consumer-{group}.properties")].contains("right after poll()")
    }

    pub(super) fn is_transactional(&self, group: &str) -> bool {
        self.0.contains_key(&format!("transactional-producer-{group}.properties"))
    }

    pub(super) fn has_table(&self, group: &str) -> bool {
        self.java(group).is_some_and(|it| it.contains(".join(rows"))
    }

    pub(super) fn input(&self, group: &str) -> &str {
        between(&self.0[&format!("consumer-{group}.properties")], "subscribe to ", "\n")
    }

    /// Another group that reads the same topic.
    pub(super) fn twin(&self, group: &str) -> Option<&str> {
        self.groups().find(|other| *other != group && self.input(other) == self.input(group))
    }

    /// Groups are numbered in the order in which records pass them.
    pub(super) fn is_behind_windows(&self, group: &str) -> bool {
        let number = |group: &str| group[1..].parse::<u32>().ok();
        let has_windows = |group: &&str| self.java(group).is_some_and(|it| it.contains(".windowedBy("));
        self.groups().filter(has_windows).any(|it| number(it) < number(group))
    }

    /// One of a group's consumers, with its producer and its handler.
    pub(super) fn member(&self, group: &str, name: &str) -> String {
        let (file, owner) = (&self.0[&format!("consumer-{group}.properties")], group.trim_end_matches("-retry"));
        let code = &self.0[&format!("consumer-{owner}.properties")];
        let producer = ["producer-in", "transactional-producer"]
            .iter()
            .find_map(|it| self.0.get(&format!("{it}-{owner}.properties")));
        let mut inputs = between(file, "subscribe to ", ".\n").split(',').take(1).flat_map(|it| it.split(" and "));
        let mut lines =
            format!("consumer {name} topic={} work.ms=10 {}\n", inputs.next().expect("a topic"), options(file));
        lines.extend(producer.map(|file| format!("producer {name}-out {}\n", options(file))));
        lines += &format!("process {name} commit={}", if self.commits_first(group) { "before" } else { "after" });
        lines.extend(producer.map(|_| format!(" producer={name}-out")));
        lines.extend(inputs.filter(|_| !self.has_table(owner)).map(|topic| format!(" other.topics={topic}")));
        lines += &match producer {
            _ if code.contains("idempotency key") => calls(code, group != owner),
            None => format!(" database=d write={}", if code.contains("upsert each row") { "upsert" } else { "insert" }),
            Some(producer) => self.operator(owner, producer),
        };
        lines + "\n"
    }

    fn java(&self, group: &str) -> Option<&str> {
        self.0.contains_key(&format!("streams-{group}.properties")).then(|| java(&self.0, group))
    }

    fn operator(&self, group: &str, producer: &str) -> String {
        let code = java(&self.0, group);
        let input = format!("send records to {},", between(code, "\"", "\""));
        let mut writers = self.0.values().filter(|file| file.contains(&input));
        let has_user = |file: &String| between(file, "send records to ", ".\n").contains("keyed by user");
        let new_key = match code.contains("StandIns.key(").then(|| between(code, "StandIns.key(\"", "\"")) {
            None => "",
            Some("shop") => "key.field=3",
            Some(_) if writers.all(|file| has_user(file) && !file.contains("keyed by user or ")) => "key.window=drop",
            Some(_) => "key.field=2",
        };
        let output = between(producer, "send records to ", ",");
        format!(" output.topic={output} {} {new_key}", operator(code, group, ["wanted", "right"]))
    }
}
