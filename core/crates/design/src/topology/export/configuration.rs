//! Every box's configuration, as files that a real Kafka takes.

use super::features::share_consumer;
use crate::application::WriteMode;
use crate::design::configuration::{
    JAVA_PRODUCERS, cluster_files, consumer, create_topic, java_producer, librdkafka_producer, sending,
    transactional_producer,
};
use crate::design::{ConfigFile, Knob, Part};
use crate::settings::Scope;
use crate::topology::{NodeId, NodeKind, Setting, System};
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
        let workers = (0..self.topology.workers.len())
            .flat_map(|it| [self.share_group_script(it), self.consumer_file(it), self.producer_file(it)]);
        let mut cluster = cluster_files(&self.topology.project(NodeId::Cluster));
        cluster.iter_mut().filter(|file| file.name.starts_with("broker")).for_each(|file| self.enable_features(file));
        topics.chain(cluster).chain(self.source_files()).chain(workers.flatten()).collect()
    }

    fn source_files(&self) -> Vec<ConfigFile> {
        let Some(hop) = self.first_hop() else { return Vec::new() };
        if self.topology.output(NodeId::Relay).is_some() {
            let mut file = java_producer(&hop.design, "producer", "for the relay, of which only one may run");
            file.in_code("have the source save each row and its outbox row in one database transaction");
            file.in_code("send the outbox's rows in order, and delete them only after they are acknowledged");
            return vec![file];
        }
        let mut file = java_producer(&hop.design, "producer", JAVA_PRODUCERS);
        if self.topology.saves_in().is_some() {
            file.in_code("save the row before the send. A crash in between loses the record");
        }
        [file].into_iter().chain(hop.workload.librdkafka.then(|| librdkafka_producer(&hop.design))).collect()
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
            file.in_code(&format!("subscribe to {}", hop.design.topic.name));
        }
        let is_database = topology.output(node).is_some_and(|it| self.kind(it) == NodeKind::Database);
        if is_database && topology.destination_of(index)?.write == WriteMode::WithOffset {
            file.in_code(
                "save each row and its next offset in one database transaction, unless a later offset is there",
            );
            file.in_code("in onPartitionsAssigned(), seek() to the offsets in the database");
        }
        if topology.meets_bad_records(node, &self.context) {
            let action = match topology.dead_letters(node) {
                Some(topic) => format!("send it to {}", topology.identifier(topic)),
                None => if worker.skips { "skip it" } else { "exit" }.to_owned(),
            };
            file.in_code(&format!("after {} of the same record, {action}", count(worker.retries + 1, "failure")));
        }
        Some(file)
    }

    /// One producer writes both a worker's output and its dead letters.
    fn producer_file(&self, index: usize) -> Option<ConfigFile> {
        let (topology, node, (input, group)) = (&self.topology, NodeId::Worker(index), self.reading(index)?);
        let output =
            [topology.output(node), topology.dead_letters(node)].into_iter().find_map(|it| self.hop(it?.topic()?));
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
