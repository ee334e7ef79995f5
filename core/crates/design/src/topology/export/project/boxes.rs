//! `Design.java`, which lists a design's topics, sources and groups.

use super::Project;
use crate::design::Commit;
use crate::design::configuration::topic_configs;
use crate::topology::export::java::{list, literal};
use crate::topology::export::streams::Operator;
use crate::topology::state::InternalTopic;
use crate::topology::{NodeId, System};

/// The first line of each item, and its further ones.
const INDENTS: [&str; 2] = ["\n        ", "\n            "];

fn constant(says: &str, declaration: &str, items: Vec<String>) -> String {
    let items = Vec::from_iter(items.iter().map(|it| format!("{}{}", INDENTS[0], it.replace('\n', INDENTS[1]))));
    format!("    /** {says} */\n    static final {declaration} = List.of({});\n", items.join(","))
}

impl Project<'_> {
    pub(super) fn design_class(&self) -> String {
        let (system, operators) = (self.system, self.system.operators());
        let running = operators.iter().filter_map(|it| system.operator_box(*it));
        let boxes = running.chain(system.consumers().filter_map(|it| system.consumer_boxes(it)).flatten());
        let finals = Vec::from_iter(operators.iter().filter(|it| it.has_final_results()));
        let in_a_row = |last: &&Operator<'_>| {
            let before = system.topology.ancestors(last.node);
            finals.iter().filter(|it| before.contains(&it.node)).count()
        };
        let spans_ms = finals.iter().filter_map(|it| it.windows()).map(|it| u64::from(it.size_ms + it.grace_ms));
        let literals = |texts: Vec<String>| texts.iter().map(|it| literal(it)).collect();
        let members = [
            constant("Name, partitions, replicas and settings.", "List<Topic> TOPICS", system.topic_items()),
            constant("Those that fill a table come first.", "List<Source> SOURCES", system.source_items()),
            constant("The files are in configuration/.", "List<Box> BOXES", boxes.collect()),
            constant("What reaches these is printed.", "List<String> DESTINATIONS", literals(system.destinations())),
            constant("So are the records in these.", "List<String> UNREAD_TOPICS", literals(system.unread_topics())),
            constant(
                "The promises that need more than one replica.",
                "List<String> LOST_WITH_ONE_REPLICA",
                literals(self.lost_with_one_replica().map(|it| it.says.clone()).collect()),
            ),
            format!(
                "    /** The most counts with final results in a row, and the longest that one waits. */\n    \
                 static final int CLOSING_ROUNDS = {};\n    static final long WINDOW_AND_GRACE_MS = {};\n",
                finals.iter().map(in_a_row).max().unwrap_or(0),
                spans_ms.max().unwrap_or(0)
            ),
        ];
        format!(
            "package design;\n\nimport java.util.List;\n\nimport design.Samples.Source;\n\
             import design.Topics.Topic;\n\n\
             /** The boxes of design.txt. */\nfinal class Design {{\n{}}}\n",
            members.join("\n")
        )
    }
}

impl System {
    fn topic_items(&self) -> Vec<String> {
        let each = self.exported_topics().into_iter().map(|exported| {
            let (topic, configs) = (&exported.design.topic, topic_configs(&exported.design, &exported.more));
            let configs = Vec::from_iter(configs.iter().map(|it| literal(it)));
            let lines = Vec::from_iter(configs.chunks(3).map(|line| line.join(", "))).join(",\n");
            format!("new Topic({}, {}, {},\n{lines})", literal(&topic.name), topic.partitions, topic.replication_factor)
        });
        each.collect()
    }

    fn source_items(&self) -> Vec<String> {
        let topology = &self.topology;
        let each = self.sending_order().into_iter().filter_map(|source| {
            let (file, topic) = (self.source_files(source)?.swap_remove(0), topology.entry(source)?.to);
            let names = [topology.identifier(source), &self.file_name(&file), topology.identifier(topic)].map(literal);
            let key = topology.producer_of(source).key.map_or("null".to_owned(), |key| literal(&key));
            Some(format!("new Source({}, {key})", names.join(", ")))
        });
        each.collect()
    }

    fn operator_box(&self, operator: Operator<'_>) -> Option<String> {
        let regrouped =
            self.topology.repartitions(operator.node).then(|| operator.internal_name(InternalTopic::Repartition).1);
        let topics = list(operator.inputs().into_iter().map(str::to_owned).chain(regrouped));
        let files = [operator.settings()?, self.consumer_file(operator.worker)?, self.producer_file(operator.worker)?];
        let files = files.map(|it| literal(&self.file_name(&it))).join(", ");
        Some(format!("new Operator({}, {topics},\n{files})", literal(operator.name())))
    }

    /// The group, and the one for its retry topic.
    fn consumer_boxes(&self, index: usize) -> Option<Vec<String>> {
        let (topology, node, handler) = (&self.topology, NodeId::Worker(index), self.handler(index)?);
        let start = |class: &str, group: &str, topics: Vec<&str>, file: &str| {
            format!("new {class}({}, {}, {},", literal(group), list(topics), literal(file))
        };
        let member = |group: &str, topics, file: &str, delay_ms: u64| {
            let commit = match topology.workers[index].group.commit {
                Commit::BeforeWork => "BEFORE_WORK",
                Commit::AfterWork => "AFTER_WORK",
                Commit::InTransaction => "IN_TRANSACTION",
            };
            format!(
                "{}\nGroupMember.Commit.{commit}, {delay_ms}, {handler})",
                start("GroupMember", group, topics, file)
            )
        };
        let (name, topics, file) =
            (topology.identifier(node), self.subscription(node), self.file_name(&self.consumer_file(index)?));
        let own = if topology.is_share_group(node) {
            let configs = list(self.share_group_configs(node));
            format!("{}\n{configs},\n{handler})", start("ShareMember", name, topics, &file))
        } else {
            member(name, topics, &file, 0)
        };
        let retrier = || {
            let (topic, (delay_ms, _)) = topology.retry_topic(node).zip(topology.retry_policy(node, &self.context))?;
            let (group, file) = (self.retry_group(index)?, self.retry_file(index)?);
            Some(member(&group.name, vec![topology.identifier(topic)], &self.file_name(&file), delay_ms))
        };
        Some([own].into_iter().chain(retrier()).collect())
    }

    fn handler(&self, index: usize) -> Option<String> {
        let (System { topology, context, .. }, node) = (self, NodeId::Worker(index));
        let (worker, name) = (&topology.workers[index], |topic| literal(topology.identifier(topic)));
        let retry = topology.retry_policy(node, context);
        let calls = [
            Some(format!("new Handler({})", literal(&self.name(topology.output(node)?)))),
            self.producer_file(index).map(|file| format!(".producer({})", literal(&self.file_name(&file)))),
            topology.meets_bad_records(node, context).then(|| ".validating()".to_owned()),
            (worker.retries > 0).then(|| format!(".retries({})", worker.retries)),
            topology.retry_topic(node).zip(retry).map(|(to, (_, times))| format!(".retryTopic({}, {times})", name(to))),
            topology.dead_letters(node).map(|topic| format!(".deadLetters({})", name(topic))),
            worker.skips.then(|| ".skipping()".to_owned()),
        ];
        Some(Vec::from_iter(calls.into_iter().flatten()).join("\n    "))
    }

    /// Those that a group writes to.
    fn destinations(&self) -> Vec<String> {
        let is_written = |it: &NodeId| self.consumers().any(|by| self.topology.output(NodeId::Worker(by)) == Some(*it));
        self.topology.destination_ids().filter(is_written).map(|it| self.name(it)).collect()
    }

    fn unread_topics(&self) -> Vec<String> {
        let unread = self.hops().filter(|(topic, _)| self.topology.readers(*topic).next().is_none());
        unread.map(|(_, hop)| hop.design.topic.name.clone()).collect()
    }
}
