//! Every box's configuration, as files that a real Kafka takes.

use std::collections::BTreeSet;

use super::features::share_consumer;
use crate::application::{Windows, WriteMode};
use crate::design::configuration::{
    JAVA_PRODUCERS, cluster_files, consumer, create_topic, java_producer, librdkafka_producer, sending,
    transactional_producer,
};
use crate::design::units::time;
use crate::design::{ConfigFile, Knob, Part};
use crate::settings::Scope;
use crate::topology::operation::Operation;
use crate::topology::state::InternalTopic;
use crate::topology::{NodeId, Setting, System};
use crate::words::count;

impl System {
    /// The commands that create the topics, then the files for the brokers and for each connected client.
    #[must_use]
    pub fn configuration(&self) -> Vec<ConfigFile> {
        let topics = self.hops().map(|(topic, hop)| {
            let file = create_topic(&hop.design, &self.tiering_settings(NodeId::Topic(topic)));
            match self.sizings.len() {
                1 => file,
                _ => ConfigFile { name: format!("create-topic-{}.sh", hop.design.topic.name), ..file },
            }
        });
        let workers = (0..self.topology.workers.len()).flat_map(|it| {
            [self.share_group_script(it), self.consumer_file(it), self.retry_file(it), self.producer_file(it)]
        });
        let mut cluster = cluster_files(&self.topology.project(NodeId::Cluster));
        cluster.iter_mut().filter(|file| file.name.starts_with("broker")).for_each(|file| {
            self.enable_features(file);
            self.place_controllers(file);
        });
        let sources = self.topology.source_ids().filter_map(|it| self.source_files(it));
        let internal = self.sizings[self.streams.len()..].iter().zip(&self.internal_topics).map(|(hop, (_, kind))| {
            let mut design = hop.design.clone();
            if *kind == InternalTopic::Repartition {
                design.topic.retention_ms = -1;
            }
            ConfigFile { name: format!("create-topic-{}.sh", design.topic.name), ..create_topic(&design, &[]) }
        });
        topics.chain(internal).chain(cluster).chain(sources.flatten()).chain(workers.flatten()).collect()
    }

    fn place_controllers(&self, file: &mut ConfigFile) {
        let sites = self
            .topology
            .controller_zones(&self.context)
            .map(|it| it.map_or("a third site".into(), |zone| format!("zone {zone}")));
        if self.context.is_open() {
            file.comment(&format!("Run three controllers on machines of their own: {}.", sites.join(", ")));
        }
    }

    fn retry_file(&self, index: usize) -> Option<ConfigFile> {
        let (node, group, (hop, own)) = (NodeId::Worker(index), self.retry_group(index)?, self.reading(index)?);
        let (topic, (delay_ms, _)) =
            self.topology.retry_topic(node).zip(self.topology.retry_policy(node, &self.context))?;
        let part = Part::Group(hop.design.group_named(&own.name)?);
        let mut file = consumer(&hop.design, part, &group, hop.workload.reader(&own.name).sink);
        file.in_code(&format!(
            "subscribe to {}, and wait until each record is {} old",
            self.topology.identifier(topic),
            time(delay_ms)
        ));
        file.in_code(&format!("then try it once, and handle a failure as {} does", own.name));
        Some(file)
    }

    fn source_files(&self, source: NodeId) -> Option<Vec<ConfigFile>> {
        let (topology, entry) = (&self.topology, self.topology.entry(source)?);
        let mut design = self.written_by(entry.to.topic()?, entry.from)?.design;
        design.producer.key = topology.producer_of(source).key;
        let own = if topology.is_unnamed_source(source) {
            String::new()
        } else {
            format!("-{}", topology.identifier(source))
        };
        let librdkafka = || {
            let file = librdkafka_producer(&design);
            ConfigFile { name: file.name.replacen('.', &format!("{own}."), 1), ..file }
        };
        if topology.is_librdkafka(source, &self.context) {
            return Some(vec![librdkafka()]);
        } else if entry.from == NodeId::Relay {
            let mut file = java_producer(&design, "producer", "for the relay, of which only one may run");
            file.in_code("have the source save each row and its outbox row in one database transaction");
            file.in_code("send the outbox's rows in order, and delete them only after they are acknowledged");
            return Some(vec![file]);
        }
        let mut file = java_producer(&design, &format!("producer{own}"), JAVA_PRODUCERS);
        if source == NodeId::SOURCE && topology.saves_in().is_some() {
            file.in_code("save the row before the send. A crash in between loses the record");
        }
        if topology.captures_changes(source, &self.context) {
            file.comment("For a connector in Kafka Connect, put producer.override. before each producer setting.");
        }
        let has_gateway = source == NodeId::SOURCE && topology.has_gateway(&self.context);
        Some([file].into_iter().chain(has_gateway.then(librdkafka)).collect())
    }

    fn consumer_file(&self, index: usize) -> Option<ConfigFile> {
        let (topology, node, (hop, group)) = (&self.topology, NodeId::Worker(index), self.reading(index)?);
        let (worker, part) = (&topology.workers[index], Part::Group(hop.design.group_named(&group.name)?));
        let (sink, is_shared) = (hop.workload.reader(&group.name).sink, worker.sharing.is_enabled);
        let mut file = if is_shared { share_consumer(group, sink) } else { consumer(&hop.design, part, group, sink) };
        if topology.reads_from_followers(node) {
            let why = "Example only. Each consumer needs the broker.rack of the zone that it runs in.";
            file.explained("client.rack", &topology.cluster.brokers[0].zone, why);
        }
        if worker.reads_committed && !is_shared && !worker.is_transactional() {
            file.set(Scope::Consumer, Setting::Isolation.name(), "read_committed", Setting::Isolation.says());
        }
        if self.sizings.len() > 1 {
            let topics: Vec<_> = topology.inputs(node).map(|it| topology.identifier(it)).collect();
            file.in_code(&format!("subscribe to {}", topics.join(" and ")));
        }
        if topology.output(node).is_some_and(|it| topology.takes_idempotency_key(it, &self.context)) {
            file.in_code("send the record's id as the idempotency key of every call, including its retries");
        }
        if self.context.is_open() && hop.design.topic.cleanup.compacts() {
            file.in_code("a record replaces its key's earlier value, and a null value (a tombstone) deletes that key");
        }
        self.operator_steps(index).iter().for_each(|step| file.in_code(step));
        let feeds_windows =
            |it| topology.windows(it, &self.context).is_some() && topology.ancestors(it).contains(&node);
        if worker.is_processor() && !topology.is_aggregate(node) && topology.node_ids().any(feeds_windows) {
            file.in_code("give each result its input's timestamp, which picks its window later");
        }
        if topology.write_mode(index, &self.context) == WriteMode::WithOffset {
            file.in_code(
                "save each row and its next offset in one database transaction, unless a later offset is there",
            );
            file.in_code("in onPartitionsAssigned(), seek() to the offsets in the database");
        }
        if let Some((topic, (_, attempts))) = topology.retry_topic(node).zip(topology.retry_policy(node, &self.context))
        {
            let (topic, failures) = (topology.identifier(topic), count(worker.retries + 1, "failure"));
            file.in_code(&format!(
                "after {failures} of the same record, send it to {topic}, up to {}",
                count(attempts, "time")
            ));
        }
        if topology.meets_failures(node, &self.context) {
            let action = match topology.dead_letters(node) {
                Some(topic) => format!("send it to {}", topology.identifier(topic)),
                None => if worker.skips { "skip it" } else { "exit" }.to_owned(),
            };
            file.in_code(&format!("after {} of the same record, {action}", count(self.tries(node), "failure")));
        }
        Some(file)
    }

    /// What a worker's code has to do for its operator.
    fn operator_steps(&self, index: usize) -> Vec<String> {
        let (topology, node) = (&self.topology, NodeId::Worker(index));
        let topic = |kind| self.internal_topic(index, kind).map(|hop| &hop.design.topic.name);
        match topology.operation(node) {
            Some(Operation::Join) => vec![
                "keep each key's latest record from both topics, and send a result when both have one".into(),
                "in onPartitionsAssigned(), rebuild those tables by reading up to the committed offsets".into(),
            ],
            Some(Operation::Lookup) => {
                let table = topology.table_of(node).map_or("", |table| topology.identifier(table));
                vec![
                    format!("keep each key's latest row from {table}, and add it to each record with that key"),
                    format!(
                        "in onPartitionsAssigned(), rebuild the table by reading {table} up to its committed offset"
                    ),
                ]
            }
            Some(Operation::FanOut) => {
                vec!["send a result for each recipient, with an id made of the record's id and that recipient".into()]
            }
            Some(Operation::Filter) => vec!["send on only the records that pass the filter".into()],
            Some(Operation::Branch) => {
                let topics = Vec::from_iter(topology.branches(node).map(|topic| topology.identifier(topic)));
                vec![format!("send each record to one of {}", topics.join(", "))]
            }
            Some(operation @ (Operation::Count | Operation::Sum)) => {
                let (key, total) =
                    (self.counted_key(index), if operation == Operation::Count { "count" } else { "sum" });
                let regroup = topic(InternalTopic::Repartition).zip(key.as_ref()).map(|(topic, key)| {
                    format!("send each record to {topic} with its {key} as the key, read it back, and delete it there")
                });
                let keep = topic(InternalTopic::Changelog).map(|topic| {
                    [
                        format!("keep a {total} for each key, and write each change to the same partition of {topic}"),
                        format!("in onPartitionsAssigned(), restore the totals from {topic} before you count on"),
                    ]
                });
                let windows = topology.windows(node, &self.context).map(|Windows { size_ms, grace_ms, emit }| {
                    format!("use tumbling windows, with window.ms={size_ms} grace.ms={grace_ms} emit={emit}")
                });
                let streams = "or let Kafka Streams do all this. It creates and names these topics itself".to_owned();
                regroup.into_iter().chain(keep.into_iter().flatten()).chain(windows).chain([streams]).collect()
            }
            Some(Operation::Forward) | None => Vec::new(),
        }
    }

    /// One producer writes both a worker's output and its dead letters.
    fn producer_file(&self, index: usize) -> Option<ConfigFile> {
        let (topology, node, (input, group)) = (&self.topology, NodeId::Worker(index), self.reading(index)?);
        let mut outputs = [topology.output(node), topology.dead_letters(node), topology.retry_topic(node)].into_iter();
        let output = outputs.find_map(|to| {
            let mut hop = self.written_by(to?.topic()?, node)?;
            let streams = self.streams_along(topology.outputs(node).find(|edge| Some(edge.to) == to)?);
            let keys = BTreeSet::from_iter(streams.iter().map(|it| it.shape.key_in_words()));
            let named = keys.iter().flatten().cloned().reduce(|all, key| format!("{all} or {key}"));
            hop.design.producer.key = named.map(|it| if keys.contains(&None) { it + " or nothing" } else { it });
            Some(hop)
        });
        if !topology.workers[index].is_transactional() {
            let purpose = format!("for the producer inside each consumer of {}", group.name);
            let mut file = java_producer(&output?.design, &format!("producer-in-{}", group.name), &purpose);
            file.in_code("call flush() after each poll's records, and exit if a send has failed");
            return Some(file);
        }
        let mut file = transactional_producer(group, input.workload.reader(&group.name).sink);
        if let Some(hop) = output {
            for knob in [Knob::Linger, Knob::Compression] {
                file.set(Scope::Producer, knob.name(), &hop.design.get(Part::Producer, knob), knob.says());
            }
            file.in_code(&sending(&hop.design));
        }
        Some(file)
    }
}
