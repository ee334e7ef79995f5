//! The engine's operator for each box.

use super::Miniature;
use crate::application::{Aggregate, Function, Operator, Predicate, Rekey};
use crate::design::quantity::WHOLE_PERCENT;
use crate::ids::TopicName;
use crate::topology::operation::Operation;
use crate::topology::route::next_on;
use crate::topology::stream::Content;
use crate::topology::{Context, Edge, NodeId, Parameter, Topology};

/// A filter passes at least this share of a run's few records, so that some can be seen.
const PASS_PERCENT_MIN: u64 = 25;
/// How many keys generated records have.
pub(super) const GENERATED_KEYS: u32 = 12;
/// No value contains this.
const NOTHING: &str = "nothing!";
/// The length of a window in slow motion.
pub(super) const WINDOW_MS: u64 = 9_000;

impl Topology {
    /// The share of a worker's records that take this connection in a run.
    pub(super) fn percent_along(&self, edge: Edge, context: &Context) -> u64 {
        let percent = self.share_along(edge, context) * 100 / WHOLE_PERCENT;
        match self.branches(edge.from).count() as u64 {
            branches if branches < 2 || !self.is_branch(edge.from) => percent.max(PASS_PERCENT_MIN),
            // The shares still add up to no more than the whole.
            branches => (percent * 3 / 4 + PASS_PERCENT_MIN / branches).max(1),
        }
    }

    /// Windows last seconds, so that they can be seen to close.
    pub(super) fn shorten_windows(&mut self) {
        for (&(_, parameter), value) in &mut self.parameters {
            match parameter {
                Parameter::Window if *value > 0 => *value = WINDOW_MS,
                Parameter::Grace => *value = (*value).min(WINDOW_MS / 9),
                _ => {}
            }
        }
    }
}

impl Miniature {
    /// `second_input` is a join's. A source's values have no amounts, so only totals are summed.
    pub(super) fn operator(&self, worker: usize, second_input: Option<TopicName>) -> Option<Operator> {
        let (topology, node) = (&self.topology, NodeId::Worker(worker));
        let predicate = |to| Predicate::Percent(topology.percent_along(Edge::records(node, to), &self.context) as u8);
        let reads_totals = topology.shape_into(node, &self.context).content != Content::Events;
        Some(match topology.operation(node)? {
            Operation::Filter | Operation::Branch if let Some(route) = &self.options.steered => {
                match next_on(route, node).filter(|to| !topology.holds_failures(*to)) {
                    None => Operator::Filter(Predicate::Contains(NOTHING.to_owned())),
                    Some(to) => Operator::Branch(vec![(Predicate::Percent(100), self.topic(to)?)]),
                }
            }
            // A run follows one of a fan-out's results.
            Operation::Forward | Operation::FanOut => Operator::Forward,
            Operation::Branch if topology.branches(node).count() > 1 => {
                let others = topology.branches(node).skip(1);
                Operator::Branch(others.filter_map(|to| Some((predicate(to), self.topic(to)?))).collect())
            }
            Operation::Filter | Operation::Branch => Operator::Filter(predicate(topology.output(node)?)),
            Operation::Join => Operator::Join(second_input?),
            Operation::Lookup => Operator::Lookup(second_input?),
            operation @ (Operation::Count | Operation::Sum) => {
                // A new group starts with no state.
                let group = self.memberships.get(&worker)?.group.0;
                let internal = |suffix| TopicName::read(&format!("group{group}-{suffix}"));
                Operator::Aggregate(Aggregate {
                    function: match operation {
                        Operation::Sum if reads_totals => Function::Sum { field: 1 },
                        _ => Function::Count,
                    },
                    windows: topology.windows(node, &self.context),
                    changelog: internal("changelog")?,
                    repartition: internal("repartition").filter(|_| topology.repartitions(node)),
                })
            }
        })
    }

    /// How a worker finds its new key. A total that lacks it keeps its own.
    pub(super) fn rekey(&self, worker: usize) -> Option<Rekey> {
        let key = &self.topology.workers[worker].producer.key;
        let (field, _) = (2..=u8::MAX).zip(&self.keys).find(|(_, it)| Some(&it.name) == key.as_ref())?;
        let input = self.topology.shape_into(NodeId::Worker(worker), &self.context);
        Some(match input.fields_offset {
            None => Rekey::WithoutWindow,
            Some(_) if self.options.is_generated => Rekey::Hashed(GENERATED_KEYS),
            Some(offset) => Rekey::Field(field.saturating_add(offset)),
        })
    }

    /// From now on, records meet the conditions on this route, and no others. The partners in its joins all pass.
    pub(in crate::topology) fn steer(&mut self, route: &[NodeId]) {
        let needed = self.topology.along(&[route]);
        self.options.steered = Some(route.to_vec());
        for (index, node) in (0..self.topology.workers.len()).map(NodeId::Worker).enumerate() {
            let is_steered = self.topology.is_selective(node) && (route.contains(&node) || !needed.is_reached(node));
            if let Some(consumer) = self.consumer(node).filter(|_| is_steered) {
                self.set_handler(index, consumer, self.producer(node));
            }
        }
    }

    /// Every total in an aggregate's stores.
    pub(in crate::topology) fn totals(&self, node: NodeId) -> Vec<i64> {
        let handlers = self.trace.cast.members(node).filter_map(|id| self.world.consumers.get(&id)?.handler());
        let stores = handlers.flat_map(|handler| handler.stores.values());
        stores.flat_map(|store| store.entries.values()).map(|entry| entry.total()).collect()
    }
}
