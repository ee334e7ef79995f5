//! Settings that can't be combined. On the canvas one of them gives way; in a text it is an error.

use super::setting::key_setting;
use super::{Context, NodeId, NodeKind, Parameter, Setting, Topology};
use crate::application::WriteMode;
use crate::design::{Commit, Knob, Workload};

/// Two settings that Kafka refuses together, each with the value that would settle it.
pub(super) struct Conflict {
    pub why: &'static str,
    pub ways_out: [(NodeId, Setting, String); 2],
}

impl Topology {
    pub(super) fn conflict(&self, context: &Context) -> Option<Conflict> {
        let mut workload = Workload { keys: self.keys(context), ..Workload::default() };
        // The first key is the one to suggest.
        workload.keys.sort_by_key(|key| context.structure.example_key.as_ref() == Some(&key.name));
        let of_sources = self.source_ids().filter_map(|node| {
            let conflict = self.project(node).conflict(&workload)?;
            let ways_out = conflict.ways_out.map(|(_, knob, value)| (node, Setting::Knob(knob), value));
            Some(Conflict { why: conflict.why, ways_out })
        });
        let of_topics = (0..self.topics.len()).filter_map(|topic| self.topic_conflict(topic, &workload));
        let of_workers = self.workers.iter().enumerate().filter_map(|(index, worker)| {
            let (node, stores_offsets) =
                (NodeId::Worker(index), self.write_mode(index, context) == WriteMode::WithOffset);
            let ways_out = [
                (node, Setting::Knob(Knob::Commit), "after".into()),
                (self.output(node)?, Setting::Write, "insert".into()),
            ];
            let why = "an offset that is saved with its row is committed after the work";
            (stores_offsets && worker.group.commit != Commit::AfterWork).then_some(Conflict { why, ways_out })
        });
        let of_counts = self.node_ids().filter(|node| self.counts_after_commit(*node)).map(|node| Conflict {
            why: "a count has to be in its changelog before its offset is committed",
            ways_out: [
                (node, Setting::Knob(Knob::Commit), "after".into()),
                (node, Setting::Parameter(Parameter::Operator), "forward".into()),
            ],
        });
        let of_features = self.node_ids().chain([NodeId::Cluster]).filter_map(|it| self.feature_conflict(it, context));
        of_sources.chain(of_topics).chain(of_workers).chain(of_counts).chain(of_features).next()
    }

    /// How a worker writes its rows. A service with an idempotency key treats repeats as an upsert does.
    pub(super) fn write_mode(&self, worker: usize, context: &Context) -> WriteMode {
        if self.output(NodeId::Worker(worker)).is_some_and(|it| self.takes_idempotency_key(it, context)) {
            return WriteMode::Upsert;
        }
        let is_database =
            self.output(NodeId::Worker(worker)).is_some_and(|it| self.kind(it, context) == NodeKind::Database);
        self.destination_of(worker).filter(|_| is_database).map_or(WriteMode::Insert, |it| it.write)
    }

    fn topic_conflict(&self, topic: usize, workload: &Workload) -> Option<Conflict> {
        let node = NodeId::Topic(topic);
        // The records of a topic that isn't connected yet may well have a key.
        let keyless = self.key_owners(topic).into_iter().find(|owner| self.producer_of(*owner).key.is_none());
        let mut design = self.project(node);
        design.producer = crate::design::Producer { key: keyless.is_none().then(String::new), ..Default::default() };
        let conflict = design.conflict(workload)?;
        let ways_out = conflict.ways_out.map(|(part, knob, value)| {
            let (node, setting) = match keyless.filter(|_| knob == Knob::Key) {
                Some(owner) => key_setting(owner),
                None => self.locate(topic, node, part, knob),
            };
            (node, setting, value)
        });
        Some(Conflict { why: conflict.why, ways_out })
    }

    /// Other settings give way to the one that was `changed`. Returns a sentence for each.
    pub(super) fn resolve_conflicts(
        &mut self,
        changed: Option<(NodeId, Setting)>,
        context: &Context,
    ) -> Result<Vec<String>, String> {
        let mut notes = Vec::new();
        while let Some(Conflict { why, ways_out: [first, second] }) = self.conflict(context) {
            let (node, setting, value) = if changed == Some((first.0, first.1)) { second } else { first };
            self.set(node, setting, &value, context)?;
            let is_elsewhere = changed.is_none_or(|(other, _)| other != node);
            let place = if is_elsewhere { format!("In {}, ", self.name(node, context)) } else { String::new() };
            notes.push(format!("{place}{} is now {value}, because {why}.", setting.name()));
        }
        self.put_tables_second();
        self.operator_problem().map_or(Ok(notes), Err)
    }
}
