//! Seeded graphs of operators, each as a design and as a script. `exports/Graphs.java` runs the design's export in
//! Kafka Streams' test driver, and compares it with what the script left in each topic.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use kafka_lab::event::EventKind;
use kafka_lab_design::brief::Brief;
use kafka_lab_design::topology::{Project, System, Topology};
use kafka_lab_model::random::{Purpose, draw};
use kafka_lab_sim::command::Script;
use kafka_lab_sim::timeline::Run;

use crate::Outcome;
use crate::operators::{CLUSTER, records_of};

const GRAPHS: u64 = 50;
const RECORDS: u64 = 40;
const OPERATORS: [&str; 8] = ["forward", "filter", "branch", "count", "sum", "fan-out", "lookup", "join"];
const KEYS: [&str; 2] = ["user", "shop"];

#[derive(Default)]
struct Graph {
    seed: u64,
    draws: u64,
    design: String,
    handlers: String,
    topics: Vec<String>,
    /// Each one's topic, and the index of its key.
    sources: Vec<(String, usize)>,
    /// The fields that each filter and branch can find in a value.
    decisions: Vec<[String; 2]>,
    operators: Vec<&'static str>,
    /// The topic that the next box reads, and what its records are like.
    last: String,
    key: usize,
    /// How many totals come before a source's fields. `None` if there are only totals.
    fields_offset: Option<usize>,
    is_windowed: bool,
}

impl Graph {
    fn new(seed: u64) -> Graph {
        let design = "version 5;[key user];key-values=3;[key shop];key-values=3;[cluster];brokers=3;".to_owned();
        let mut graph = Graph { seed, design, fields_offset: Some(0), ..Graph::default() };
        graph.last = graph.source();
        for _ in 0..=1 + graph.draw(3) {
            let possible = Vec::from_iter(OPERATORS.into_iter().filter(|it| graph.allows(it)));
            let operator = possible[graph.draw(possible.len() as u64) as usize];
            graph.add(operator);
        }
        graph
    }

    fn draw(&mut self, below: u64) -> u64 {
        self.draws += 1;
        draw(self.seed, 0, Purpose::Script, self.draws, below)
    }

    /// The lab follows a fan-out's first result, so a new key behind it would also gather the others.
    fn can_rekey(&self) -> bool {
        !self.operators.contains(&"fan-out")
    }

    fn allows(&self, operator: &str) -> bool {
        match operator {
            "filter" | "branch" => self.fields_offset == Some(0),
            "fan-out" => self.can_rekey(),
            "lookup" | "join" => !self.is_windowed,
            _ => true,
        }
    }

    fn topic(&mut self, writer: &str) -> String {
        let name = format!("t{:02}", self.topics.len());
        self.design += &format!("[topic {name}];from={writer};partitions=1;");
        self.topics.push(name.clone());
        name
    }

    fn source(&mut self) -> String {
        let heading = format!("source s{}", self.sources.len());
        self.design += &format!("[{heading}];key={};", KEYS[self.key]);
        let topic = self.topic(&heading);
        self.sources.push((topic.clone(), self.key));
        topic
    }

    /// Returns the setting and the option for a new key.
    fn rekey(&mut self) -> [String; 2] {
        let option = match self.fields_offset {
            Some(offset) => {
                self.key = self.draw(2) as usize;
                format!("key.field={}", 2 + offset + self.key)
            }
            None => "key.window=drop".to_owned(),
        };
        self.is_windowed = false;
        [format!("new-key={};", KEYS[self.key]), option]
    }

    fn add(&mut self, operator: &'static str) {
        let (name, is_join) = (format!("w{:02}", self.topics.len()), matches!(operator, "lookup" | "join"));
        let (heading, input) = (format!("{} {name}", if is_join { "join" } else { "processor" }), self.last.clone());
        let table = if is_join { self.source() } else { String::new() };
        let rekeys = operator == "fan-out" || self.can_rekey() && !is_join && self.draw(3) == 0;
        let [new_key, rekey] = if rekeys { self.rekey() } else { Default::default() };
        let second = format!("t{:02}", self.topics.len() + 1);
        let (settings, options) = match operator {
            "lookup" => (format!("from=topic {table};join-type=lookup"), format!("lookup.topic={table}")),
            "join" => (format!("from=topic {table}"), format!("join.topic={table} keep.timestamp=true")),
            "filter" => ("operator=filter".to_owned(), format!("filter={name}=yes")),
            "branch" => ("operator=branch".to_owned(), format!("branch={name}={second}:{second}")),
            "count" | "sum" => self.aggregate(operator),
            _ => (format!("operator={operator}"), "keep.timestamp=true".to_owned()),
        };
        self.design += &format!("[{heading}];from=topic {input};{settings};{new_key}");
        self.last = self.topic(&heading);
        self.handle(&name, &input, &format!("{options} {rekey}"));
        self.operators.push(operator);
        match operator {
            "filter" => self.decisions.push(["yes", "no"].map(|it| format!("{name}={it}"))),
            "branch" => {
                self.decisions.push([&self.last, &second].map(|it| format!("{name}={it}")));
                self.merge([self.last.clone(), second], &heading);
            }
            "lookup" | "join" => self.fields_offset = self.fields_offset.or(Some(1)),
            _ => {}
        }
    }

    fn aggregate(&mut self, function: &str) -> (String, String) {
        let (size_ms, grace_ms) = (60_000 << self.draw(2), 30_000 * self.draw(3));
        let windows = match self.draw(4) {
            0 => String::new(),
            emit => {
                format!("window.ms={size_ms} grace.ms={grace_ms} emit={}", if emit == 1 { "updates" } else { "final" })
            }
        };
        // The lab's keys hold one window.
        let windows = if self.is_windowed { String::new() } else { windows };
        (self.fields_offset, self.is_windowed) = (None, self.is_windowed || !windows.is_empty());
        (format!("operator={function};{}", windows.replace(' ', ";")), format!("aggregate={function} {windows}"))
    }

    fn merge(&mut self, [first, second]: [String; 2], branch: &str) {
        self.topic(branch);
        let name = format!("w{:02}", self.topics.len());
        self.design += &format!("[processor {name}];from=topic {first};from=topic {second};");
        self.last = self.topic(&format!("processor {name}"));
        self.handle(&name, &first, &format!("other.topics={second} keep.timestamp=true"));
    }

    fn handle(&mut self, name: &str, input: &str, options: &str) {
        self.handlers += &format!(
            "producer {name}-out\nconsumer {name} group.id={name} topic={input} auto.offset.reset=earliest\n\
             process {name} producer={name}-out output.topic={} {options}\n",
            self.last
        );
    }

    /// Each has a topic, a key, a value and a timestamp. Some are late.
    fn records(&mut self) -> Vec<[String; 4]> {
        let record = |index: u64| {
            let source = if self.draw(3) == 0 { self.draw(self.sources.len() as u64) as usize } else { 0 };
            let (amount, keys) = (self.draw(100).to_string(), KEYS.map(|it| format!("{it}-{}", self.draw(3))));
            let choices = self.decisions.clone().into_iter().filter(|_| source == 0);
            let decisions = choices.map(|it| it[usize::from(self.draw(3) == 0)].clone());
            let value = Vec::from_iter([amount].into_iter().chain(keys.clone()).chain(decisions)).join(",");
            let late_ms = if self.draw(4) == 0 { 10_000 * self.draw(15) } else { 0 };
            let (topic, key) = self.sources[source].clone();
            [topic, keys[key].clone(), value, (15_000 * index).saturating_sub(late_ms).to_string()]
        };
        (0..RECORDS).map(record).collect()
    }

    /// A line for each topic and key, with its last value.
    fn play(&self, records: &[[String; 4]]) -> Outcome<String> {
        let topics = String::from_iter(self.topics.iter().map(|topic| format!("topic {topic}\n")));
        let sends = records.iter().map(|[topic, key, value, timestamp]| {
            format!("send source topic={topic} key={key} value={value} timestamp={timestamp}\nwait 300\n")
        });
        let script = format!(
            "{CLUSTER}{topics}wait 100\nproducer source\n{}wait 1s\n{}",
            self.handlers,
            String::from_iter(sends)
        );
        let parsed = Script::parse(&script);
        let run = Run::play(&parsed.script);
        let refusal = run.events().iter().find(|event| matches!(event.kind, EventKind::Refused(_)));
        if !parsed.problems.is_empty() || refusal.is_some() {
            return Err(format!("{:?} {refusal:?} in\n{script}", parsed.problems).into());
        }
        let mut last = BTreeMap::new();
        for topic in &self.topics {
            for record in records_of(run.end(), topic) {
                let [key, value, _] = record.split(' ').collect::<Vec<_>>()[..] else { return Err(record.into()) };
                last.insert(format!("{topic} {key}"), value.to_owned());
            }
        }
        Ok(last.iter().map(|(key, value)| format!("{key} {value}\n")).collect())
    }
}

pub(crate) fn write(to: &Path) -> Outcome<String> {
    let (context, mut seen) = (Brief::parse(Brief::OWN)?.context(false), BTreeSet::new());
    for seed in 0..GRAPHS {
        let (mut graph, folder) = (Graph::new(seed), to.join(format!("{seed:02}")));
        let text = graph.design.replace(';', "\n");
        let topology = Topology::parse(&text, &context).map_err(|problems| format!("{problems:?} in\n{text}"))?;
        let system = &System::new(topology, context.clone());
        for file in (Project { title: "A graph", lead: "", system, verdicts: &[] }).files() {
            let path = folder.join(file.name);
            fs::create_dir_all(path.parent().unwrap_or(to))?;
            fs::write(path, file.text)?;
        }
        let records = graph.records();
        fs::write(folder.join("inputs.txt"), String::from_iter(records.iter().map(|it| it.join(" ") + "\n")))?;
        fs::write(folder.join("expected.txt"), graph.play(&records)?)?;
        seen.extend(graph.operators);
    }
    if seen.len() < OPERATORS.len() {
        return Err(format!("only these operators occur: {seen:?}").into());
    }
    Ok(format!("{GRAPHS} graphs, with all {} operators", OPERATORS.len()))
}
