//! Seeded graphs with up to four operators in a row. Even seeds choose with care, and odd ones don't.

use super::super::designs::Choices;

/// What the author of a graph means its destination to get.
#[derive(Clone, Copy, Default)]
pub(super) struct Intent {
    /// Only the wanted records.
    pub is_filtered: bool,
    /// Each user's number of records, in place of the records.
    pub is_counted: bool,
    /// One total for each minute.
    pub is_windowed: bool,
    /// A minute's total only comes once that has closed.
    pub is_final: bool,
}

pub(super) struct Graph {
    pub text: String,
    pub intent: Intent,
    pub promises: Vec<&'static str>,
    partitions: usize,
    /// The topic that the next box reads.
    pub last: String,
    /// The last topic is.
    pub is_compacted: bool,
    choices: Choices,
    boxes: usize,
}

impl Graph {
    pub(super) fn new(seed: u64) -> Graph {
        let mut choices = Choices { seed, made: 0 };
        let text =
            "version 5;[key user];key-values=1000;[key shop];key-values=1000;[cluster];brokers=3;zones=3;".into();
        let (partitions, (intent, promises, last)) = (choices.pick(&[2, 3], &[]), Default::default());
        let mut graph = Graph { text, intent, promises, partitions, last, is_compacted: false, choices, boxes: 0 };
        let sources = Vec::from_iter((0..graph.choices.pick(&[1, 1, 2], &[])).map(|_| graph.source("events")));
        graph.last = graph.topic(&sources.join(";from="));
        for _ in 0..graph.choices.pick(&[1, 2, 3, 4], &[]) {
            graph.stage();
        }
        graph.destination();
        graph
    }

    /// Returns its heading.
    fn add(&mut self, kind: &str, settings: &str) -> String {
        self.boxes += 1;
        self.text += &format!("[{kind}{}];{settings};", self.boxes);
        format!("{kind}{}", self.boxes)
    }

    fn source(&mut self, name: &str) -> String {
        let sound = ["", "", "client=librdkafka;partitioner=murmur2_random"];
        let risky = ["client=librdkafka", "client=librdkafka", "enable.idempotence=false", "key=none"];
        let settings = self.choices.pick(&sound, &risky[..if name == "rows" { 1 } else { 4 }]);
        self.add(&format!("source {name}"), &format!("key=user;peak=10;rate=10;{settings}"))
    }

    fn copies(&self) -> String {
        format!("partitions={};replication.factor=3;min.insync.replicas=2", self.partitions)
    }

    fn topic(&mut self, from: &str) -> String {
        self.add("topic t", &format!("from={from};{}", self.copies()))
    }

    fn worker(&mut self, kind: &str, settings: &str) -> String {
        let risky = if settings.contains("window.ms") { ["after"; 2] } else { ["after", "before"] };
        let commit = self.choices.pick(&["transaction"; 3], &risky);
        let isolation = self.choices.pick(&["read_committed"; 2], &["read_uncommitted"]);
        let common = format!("consumers=1;static-membership=true;commit={commit};isolation.level={isolation}");
        self.add(&format!("{kind} w"), &format!("from={};{common};{settings}", self.last))
    }

    fn stage(&mut self) {
        let kind = match self.intent {
            Intent { is_final: true, is_windowed: true, .. } => {
                self.choices.pick(&["forward", "sum", "sum"], &["lookup"])
            }
            Intent { is_final: true, .. } => self.choices.pick(&["forward", "lookup"], &["sum"]),
            Intent { is_windowed: true, .. } => self.choices.pick(&["forward", "count"], &["lookup", "sum"]),
            Intent { is_counted: true, .. } => self.choices.pick(&["forward", "lookup", "count"], &["sum"]),
            _ => self.choices.pick(&["forward", "filter", "lookup", "count", "branch"], &["copy", "regroup"]),
        };
        let writer = match kind {
            "count" | "sum" => self.aggregate(kind),
            "lookup" => {
                let rows = self.source("rows");
                let table = self.topic(&rows);
                self.text +=
                    self.choices.pick(&["cleanup.policy=compact;"; 4], &["cleanup.policy=compact;partitions=5;"]);
                self.worker("join", &format!("from={table};join-type=lookup"))
            }
            "branch" => {
                let branch = self.worker("processor", "operator=branch");
                self.last = [(); 2].map(|()| self.topic(&branch)).join(";from=");
                self.worker("processor", "")
            }
            "copy" => [(); 2].map(|()| self.worker("processor", "")).join(";from="),
            "regroup" => {
                let away = self.worker("processor", "new-key=shop");
                self.last = self.topic(&away);
                self.worker("processor", "new-key=user")
            }
            _ => self.worker("processor", &format!("operator={kind}")),
        };
        self.intent.is_filtered |= kind == "filter";
        self.last = self.topic(&writer);
    }

    fn aggregate(&mut self, function: &str) -> String {
        let key = self.choices.pick(if self.intent.is_windowed { &["user"] } else { &["user", "none"] }, &["none"]);
        let windows = ["0", "60000;grace.ms=600000", "60000;grace.ms=600000;emit=final"];
        let window = if self.intent.is_counted { "0" } else { self.choices.pick(&windows, &[]) };
        (self.intent.is_counted, self.intent.is_windowed) = (true, window != "0");
        self.intent.is_final |= window.ends_with("final");
        self.worker("processor", &format!("operator={function};new-key={key};window.ms={window}"))
    }

    fn destination(&mut self) {
        let commit = self.choices.pick(&["commit=after;retries=0"; 5], &["commit=before;retries=0"]);
        let mut groups = self.worker("group", commit);
        let service = "kind=service;idempotency-key=true;fail-one-in=1000;fail.ms=1000";
        let kind = self.choices.pick(&["write=upsert", "write=upsert", service], &["write=insert", service]);
        let (copies, last) = (self.copies(), self.last.clone());
        match (kind == service).then(|| self.choices.pick(&["retry", "redrive"], &["skip", "skip"])) {
            Some("retry") => {
                _ = self.add("topic retries", &format!("retries-from={groups};retry-delay.ms=1000;{copies}"))
            }
            Some("redrive") => {
                self.last = self.add("topic dead", &format!("dead-letters-from={groups};{copies}"));
                let commit = self.choices.pick(&["commit=after;retries=3"; 2], &["commit=before;retries=3"]);
                groups = format!("{groups};from={}", self.worker("group", commit));
                self.last.clone_from(&last);
            }
            Some(_) => self.text += "on-error=skip;",
            None => {}
        }
        // A broker refuses a record without a key there.
        self.is_compacted = self.choices.pick(&[false, false, false, true], &[]) && !self.text.contains(";key=none");
        if self.is_compacted {
            self.text = self.text.replace(&format!("[{last}];"), &format!("[{last}];cleanup.policy=compact;"));
        }
        self.promises = vec!["at-least-once=destination d", "exactly-once=destination d"];
        if !self.intent.is_counted {
            self.promises.extend(["ordered=user at destination d", "rebuild=user at destination d 24h"]);
            self.promises.push("deletes=user at destination d 24h");
        }
        self.text += &format!("[destination d];from={groups};{kind};[promises];{}", self.promises.join(";"));
    }
}
