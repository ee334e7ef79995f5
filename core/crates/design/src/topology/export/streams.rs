//! Each processor and join as a Kafka Streams application: its topology in Java, and its settings.

use super::java::{list, literal};
use crate::application::{Emit, Windows};
use crate::design::ConfigFile;
use crate::topology::graph::Worker;
use crate::topology::operation::Operation;
use crate::topology::state::InternalTopic;
use crate::topology::{NodeId, Parameter, Setting, System};

/// Each with the text that calls for it.
const IMPORTS: [(&str, &str); 14] = [
    ("Duration.", "java.time.Duration"),
    ("List.", "java.util.List"),
    ("Serdes.", "org.apache.kafka.common.serialization.Serdes"),
    ("KeyValue.", "org.apache.kafka.streams.KeyValue"),
    ("StreamsBuilder ", "org.apache.kafka.streams.StreamsBuilder"),
    ("Branched.", "org.apache.kafka.streams.kstream.Branched"),
    ("KStream<", "org.apache.kafka.streams.kstream.KStream"),
    ("KTable<", "org.apache.kafka.streams.kstream.KTable"),
    ("Materialized.", "org.apache.kafka.streams.kstream.Materialized"),
    ("Repartitioned.", "org.apache.kafka.streams.kstream.Repartitioned"),
    ("Suppressed.", "org.apache.kafka.streams.kstream.Suppressed"),
    ("BufferConfig.", "org.apache.kafka.streams.kstream.Suppressed.BufferConfig"),
    ("TimeWindows.", "org.apache.kafka.streams.kstream.TimeWindows"),
    ("StateStore>", "org.apache.kafka.streams.processor.StateStore"),
];
const TOTALS: &str = "
    private static <S extends StateStore> Materialized<String, Long, S> totals(String store) {
        return Materialized.<String, Long, S>as(store).withKeySerde(Serdes.String()).withValueSerde(Serdes.Long());
    }
";
const RETAINED_TOTALS: &str = "
    /** A crash replays records into windows that have closed since. By default, their totals would be gone. */
    private static <S extends StateStore> Materialized<String, Long, S> totals(String store, Duration retention) {
        return Operators.<S>totals(store).withRetention(retention);
    }
";
const VALIDATE: &str = ".peek((key, value) -> StandIns.validate(value))";

#[derive(Clone, Copy)]
pub(super) struct Operator<'a> {
    system: &'a System,
    pub worker: usize,
    pub node: NodeId,
    pub operation: Operation,
}

impl System {
    /// Those that are connected at both ends.
    pub(super) fn operators(&self) -> Vec<Operator<'_>> {
        (0..self.topology.workers.len()).filter_map(|worker| self.operator(worker)).collect()
    }

    pub(super) fn operator(&self, worker: usize) -> Option<Operator<'_>> {
        let (topology, node) = (&self.topology, NodeId::Worker(worker));
        let operator = Operator { system: self, worker, node, operation: topology.operation(node)? };
        let has_inputs = operator.inputs().len() > topology.is_join(node).into();
        (has_inputs && topology.output(node).is_some()).then_some(operator)
    }

    /// The topics that a worker reads, if records reach them.
    pub(super) fn subscription(&self, node: NodeId) -> Vec<&str> {
        let reached = self.topology.inputs(node).filter(|it| self.topology.is_reached(*it));
        reached.map(|it| self.topology.identifier(it)).collect()
    }
}

impl<'a> Operator<'a> {
    pub(super) fn name(self) -> &'a str {
        self.system.topology.identifier(self.node)
    }

    pub(super) fn inputs(self) -> Vec<&'a str> {
        self.system.subscription(self.node)
    }

    pub(super) fn design(self) -> &'a Worker {
        &self.system.topology.workers[self.worker]
    }

    pub(super) fn tries(self) -> u64 {
        self.system.tries(self.node)
    }

    /// Whether it joins topics with different numbers of partitions.
    pub(super) fn has_uneven_partners(self) -> bool {
        let topology = &self.system.topology;
        let inputs = topology.inputs(self.node).filter_map(NodeId::topic);
        let partitions = Vec::from_iter(inputs.map(|topic| topology.topics[topic].partitions));
        topology.is_join(self.node) && partitions.first() != partitions.last()
    }

    pub(super) fn windows(self) -> Option<Windows> {
        self.system.topology.windows(self.node, &self.system.context)
    }

    pub(super) fn has_final_results(self) -> bool {
        self.windows().is_some_and(|it| it.emit == Emit::Final)
    }

    /// Without a transaction, a crash can replay records whose windows have closed.
    pub(super) fn closed_window_retention_ms(self) -> Option<i64> {
        self.windows().filter(|_| !self.design().is_transactional()).map(Windows::retention_ms)
    }

    pub(super) fn validates(self) -> bool {
        self.system.topology.meets_bad_records(self.node, &self.system.context)
    }

    /// The name of a store or a grouping, and the topic that Streams derives from it.
    pub(super) fn internal_name(self, kind: InternalTopic) -> (String, String) {
        match kind {
            InternalTopic::Changelog => self.free_name("totals", "changelog"),
            InternalTopic::Repartition => self.free_name("by-key", "repartition"),
        }
    }

    /// The same for any name. It avoids the design's own topics.
    fn free_name(self, preferred: &str, suffix: &str) -> (String, String) {
        let mut name = preferred.to_owned();
        loop {
            let topic = format!("{}-{name}-{suffix}", self.name());
            if self.system.topology.topics.iter().all(|it| it.name != topic) {
                return (name, topic);
            }
            name.push('2');
        }
    }

    /// `Operators.java`.
    pub(super) fn class(operators: &[Operator<'_>]) -> String {
        let cases = String::from_iter(operators.iter().map(|it| it.case()));
        let mut helpers = String::new();
        if operators.iter().any(|it| it.system.topology.is_aggregate(it.node)) {
            helpers += TOTALS;
        }
        if operators.iter().any(|it| it.closed_window_retention_ms().is_some()) {
            helpers += RETAINED_TOTALS;
        }
        let class = format!(
            "/** The topology of each processor and join. What they leave to you is in {{@link StandIns}}. */\n\
             final class Operators {{\n    static void define(String box, StreamsBuilder builder) {{\n        \
             switch (box) {{\n{cases}            default -> throw new IllegalArgumentException(box);\n        \
             }}\n    }}\n{helpers}}}\n"
        );
        let imports = IMPORTS.iter().filter(|it| class.contains(it.0)).map(|it| format!("import {};\n", it.1));
        format!("package design;\n\n{}\n{class}", String::from_iter(imports))
    }

    fn case(self) -> String {
        let (mut lines, mut chain) = self.sources();
        chain.extend(self.steps());
        chain.extend(self.sinks());
        lines.push(chain.join("\n                    ") + ";");
        let body = String::from_iter(lines.iter().map(|line| format!("                {line}\n")));
        format!("            case {} -> {{\n{body}            }}\n", literal(self.name()))
    }

    /// The declarations, and the start of the chain of calls.
    fn sources(self) -> (Vec<String>, Vec<String>) {
        let (inputs, validate) = (self.inputs(), if self.validates() { VALIDATE } else { "" });
        let stream = |topics: String| format!("KStream<String, String> input = builder.stream({topics});");
        let table = |name: &str, topic: &str| match literal(topic) {
            topic if self.validates() => format!(
                "KTable<String, String> {name} = builder.<String, String>stream({topic})\n                    \
                 {VALIDATE}.toTable();"
            ),
            topic => format!("KTable<String, String> {name} = builder.table({topic});"),
        };
        let input = format!("input{validate}");
        match (self.operation, &inputs[..]) {
            (Operation::Join, [left, right]) => (
                vec![table("left", left), table("right", right)],
                vec!["left.join(right, StandIns::join)".into(), ".toStream()".into()],
            ),
            (Operation::Lookup, [events, rows]) => {
                (vec![stream(literal(events)), table("rows", rows)], vec![input, ".join(rows, StandIns::join)".into()])
            }
            (_, [only]) => (vec![stream(literal(only))], vec![input]),
            _ => (vec![stream(list(inputs))], vec![input]),
        }
    }

    fn new_key(self) -> Option<String> {
        self.system.topology.producer_of(self.node).key.map(|it| format!("StandIns.key({}, key, value)", literal(&it)))
    }

    fn steps(self) -> Vec<String> {
        let System { topology, context, .. } = self.system;
        let rekey = self.new_key().map(|key| format!(".selectKey((key, value) -> {key})"));
        let step = match self.operation {
            Operation::Count | Operation::Sum => return self.aggregation(),
            Operation::FanOut => {
                let count = topology.parameter(self.node, Parameter::FanOut, context);
                let (first, key) = self.new_key().map_or(("key".to_owned(), "key"), |first| (first, "recipient"));
                let result = "StandIns.resultFor(recipient, value)";
                return vec![
                    format!(".flatMap((key, value) -> StandIns.recipients({first}, {count})"),
                    format!("    .stream().map(recipient -> KeyValue.pair({key}, {result}))"),
                    "    .toList())".to_owned(),
                ];
            }
            Operation::Forward => Some(".mapValues(value -> StandIns.process(box, value))".to_owned()),
            Operation::Filter => {
                let share = self.system.get(self.node, Setting::Parameter(Parameter::PassPercent));
                Some(format!(".filter((key, value) -> StandIns.passes(box, value)) // Designed for {share}%."))
            }
            Operation::Branch | Operation::Join | Operation::Lookup => None,
        };
        step.into_iter().chain(rekey).collect()
    }

    fn aggregation(self) -> Vec<String> {
        let [store, grouping] =
            [InternalTopic::Changelog, InternalTopic::Repartition].map(|it| literal(&self.internal_name(it).0));
        let mut steps = Vec::new();
        // Stream time belongs to the partition that counts, so `OpenWindows` has to follow the repartitioning.
        if let Some(key) = self.new_key() {
            steps.push(format!(".selectKey((key, value) -> {key})"));
            steps.push(format!(".repartition(Repartitioned.as({grouping}))"));
        }
        if let Some(Windows { size_ms, grace_ms, .. }) = self.windows() {
            let name = literal(&self.free_name("open-windows", "changelog").0);
            steps.push(format!(".processValues(new OpenWindows({name}, {size_ms}, {grace_ms}))"));
        }
        steps.push(".groupByKey()".to_owned());
        steps.extend(self.windows().map(|Windows { size_ms, grace_ms, .. }| {
            format!(
                ".windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofMillis({size_ms}), Duration.ofMillis({grace_ms})))"
            )
        }));
        let totals = match self.closed_window_retention_ms() {
            Some(retention_ms) => format!("totals({store}, Duration.ofMillis({retention_ms}))"),
            None => format!("totals({store})"),
        };
        steps.push(match self.operation {
            Operation::Count => format!(".count({totals})"),
            _ => format!(".aggregate(() -> 0L, (key, value, sum) -> sum + StandIns.amount(value), {totals})"),
        });
        if self.has_final_results() {
            let name = literal(&self.free_name("finals", "store-changelog").0);
            steps.push(format!(".suppress(Suppressed.untilWindowCloses(BufferConfig.unbounded()).withName({name}))"));
        }
        let key = self.windows().map_or("", |_| "(window, total) -> window.key() + \"@\" + window.window().start()");
        steps.extend([format!(".toStream({key})"), ".mapValues(total -> total.toString())".to_owned()]);
        steps
    }

    /// A branch's first topic gets what the others leave, as in the lab.
    fn sinks(self) -> Vec<String> {
        let topology = &self.system.topology;
        let topics = Vec::from_iter(topology.branches(self.node).map(|it| literal(topology.identifier(it))));
        let Some((first, others @ [_, ..])) = topics.split_first() else {
            return topics.iter().map(|topic| format!(".to({topic})")).collect();
        };
        let to = |topic| format!("Branched.withConsumer(branch -> branch.to({topic}))");
        let branches = others.iter().flat_map(|topic| {
            [format!(".branch((key, value) -> StandIns.goesTo(box, {topic}, value),"), format!("    {})", to(topic))]
        });
        [".split()".to_owned()].into_iter().chain(branches).chain([format!(".defaultBranch({})", to(first))]).collect()
    }

    pub(super) fn settings(self) -> Option<ConfigFile> {
        let (topology, name, (hop, _)) = (&self.system.topology, self.name(), self.system.reading(self.worker)?);
        let (worker, topic) = (self.design(), &hop.design.topic);
        let mut file = ConfigFile::client(&format!("streams-{name}"), &format!("for {name} in Operators.java"));
        file.explained("application.id", name, "Also its group's id, and the start of its internal topics' names.");
        if worker.is_transactional() {
            let why = "Commits results, state and offsets together. Default: at_least_once.";
            file.explained("processing.guarantee", "exactly_once_v2", why);
        } else {
            file.explained(
                "processing.guarantee",
                "at_least_once",
                "After a crash, it repeats what it hadn't committed.",
            );
            file.explained("commit.interval.ms", "1000", "Keeps that short. Default: 30000.");
        }
        for half in ["key", "value"] {
            let why = format!("Example only. Use the class that fits your {half}s.");
            let class = "org.apache.kafka.common.serialization.Serdes$StringSerde";
            file.explained(&format!("default.{half}.serde"), class, &why);
        }
        let why = "Its internal topics are as safe as its input.";
        file.explained("replication.factor", &topic.replication_factor.to_string(), why);
        file.explained("topic.min.insync.replicas", &topic.min_in_sync.to_string(), "The same.");
        if topology.is_aggregate(self.node) || topology.is_join(self.node) {
            file.explained("statestore.cache.max.bytes", "0", "Passes on every update. A cache would merge some.");
        }
        if topology.is_join(self.node) {
            let why = "Waits for both topics' backlogs, and takes them in timestamp order. Date a row before its use.";
            file.explained("max.task.idle.ms", "0", why);
            let why = "Restores a table from its own topic, instead of a changelog.";
            file.explained("topology.optimization", "reuse.ktable.source.topics", why);
        }
        let dead_letters = topology.dead_letters(self.node);
        if worker.skips || dead_letters.is_some() {
            let class = "org.apache.kafka.streams.errors.LogAndContinueProcessingExceptionHandler";
            file.explained(
                "processing.exception.handler",
                class,
                "Carries on after a record fails. Default: it stops.",
            );
        }
        if let Some(to) = dead_letters {
            let why = "Gets the records that fail (Kafka Streams 4.2 or later).";
            file.explained("errors.dead.letter.queue.topic.name", topology.identifier(to), why);
        }
        Some(file)
    }
}
