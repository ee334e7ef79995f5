//! What a processor or a join computes, and the rules that follow for its connections.

use super::graph::Program;
use super::{Context, Edge, EdgeKind, NodeId, Parameter, Topology};
use crate::application::{Emit, Windows};
use crate::design::Commit;
use crate::design::quantity::WHOLE_PERCENT;
use crate::design::units::{HOUR_MS, scaled};

const BRANCHES_MAX: usize = 8;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Operation {
    Forward,
    Filter,
    Branch,
    Count,
    Sum,
    /// Many records out for each one in.
    FanOut,
    Join,
    /// Its second input is the table.
    Lookup,
}

impl Operation {
    /// In the order of [`Parameter::Operator`]'s words.
    const OF_PROCESSOR: [Operation; 6] =
        [Operation::Forward, Operation::Filter, Operation::Branch, Operation::Count, Operation::Sum, Operation::FanOut];
    /// In the order of [`Parameter::JoinType`]'s.
    const OF_JOIN: [Operation; 2] = [Operation::Join, Operation::Lookup];
}

impl Topology {
    /// `None` for any box but a processor or a join.
    pub(super) fn operation(&self, node: NodeId) -> Option<Operation> {
        let index = |parameter| self.parameters.get(&(node, parameter)).map_or(0, |index| *index as usize);
        match self.worker(node)?.program {
            Program::Consumer => None,
            Program::Processor => Operation::OF_PROCESSOR.get(index(Parameter::Operator)).copied(),
            Program::Join => Operation::OF_JOIN.get(index(Parameter::JoinType)).copied(),
        }
    }

    pub(super) fn set_operation(&mut self, node: NodeId, operation: Operation) {
        let index = Operation::OF_PROCESSOR.iter().position(|it| *it == operation).unwrap_or(0);
        self.parameters.insert((node, Parameter::Operator), index as u64);
    }

    pub(super) fn is_aggregate(&self, node: NodeId) -> bool {
        matches!(self.operation(node), Some(Operation::Count | Operation::Sum))
    }

    pub(super) fn is_fan_out(&self, node: NodeId) -> bool {
        self.operation(node) == Some(Operation::FanOut)
    }

    pub(super) fn is_branch(&self, node: NodeId) -> bool {
        self.operation(node) == Some(Operation::Branch)
    }

    /// Whether only some of its records go to any one topic.
    pub(super) fn is_selective(&self, node: NodeId) -> bool {
        matches!(self.operation(node), Some(Operation::Filter | Operation::Branch))
    }

    pub(super) fn is_lookup(&self, node: NodeId) -> bool {
        self.operation(node) == Some(Operation::Lookup)
    }

    /// The topic that a lookup keeps as its table. No record flows on from there.
    pub(super) fn table_of(&self, node: NodeId) -> Option<NodeId> {
        self.inputs(node).nth(1).filter(|_| self.is_lookup(node))
    }

    /// Whether an aggregate regroups its records by a new key first.
    pub(super) fn repartitions(&self, node: NodeId) -> bool {
        self.is_aggregate(node) && self.producer_of(node).key.is_some()
    }

    /// The topics for a worker's good records. Only a branch has several.
    pub(super) fn branches(&self, node: NodeId) -> impl Iterator<Item = NodeId> {
        self.outputs(node).filter(|edge| edge.kind == EdgeKind::Records).map(|edge| edge.to)
    }

    pub(super) fn windows(&self, node: NodeId, context: &Context) -> Option<Windows> {
        let [size_ms, grace_ms, is_final] = [Parameter::Window, Parameter::Grace, Parameter::Emit]
            .map(|parameter| self.parameter(node, parameter, context) as u32);
        let emit = if is_final == 1 { Emit::Final } else { Emit::Updates };
        (self.is_aggregate(node) && size_ms > 0).then_some(Windows { size_ms, grace_ms, emit })
    }

    /// The share of a worker's records that take this connection, out of [`WHOLE_PERCENT`].
    pub(super) fn share_along(&self, Edge { from, to, kind }: Edge, context: &Context) -> u64 {
        let share = |topic| self.parameter(topic, Parameter::BranchPercent, context);
        match self.operation(from).filter(|_| kind == EdgeKind::Records) {
            Some(Operation::Filter) => self.parameter(from, Parameter::PassPercent, context),
            Some(Operation::Branch) => scaled(share(to), WHOLE_PERCENT, self.branches(from).map(share).sum()),
            _ => WHOLE_PERCENT,
        }
    }

    /// The branches without a share of their own split what the others leave.
    pub(super) fn default_branch_share(&self, topic: NodeId) -> u64 {
        let branch = self.inputs(topic).find(|writer| self.is_branch(*writer));
        let shares = branch.into_iter().flat_map(|branch| self.branches(branch));
        let shares = Vec::from_iter(shares.map(|topic| self.parameters.get(&(topic, Parameter::BranchPercent))));
        let left = WHOLE_PERCENT.saturating_sub(shares.iter().flatten().copied().sum());
        (left / shares.iter().filter(|share| share.is_none()).count().max(1) as u64).max(1)
    }

    /// Makes the compacted one of a lookup's inputs its table, whichever was connected first.
    pub(super) fn put_tables_second(&mut self) {
        for index in 1..self.edges.len() {
            let [first, second] = [self.edges[index - 1], self.edges[index]];
            let compacts = |edge: Edge| edge.from.topic().is_some_and(|it| self.topics[it].cleanup.compacts());
            if first.to == second.to && self.is_lookup(first.to) && compacts(first) && !compacts(second) {
                self.edges.swap(index - 1, index);
            }
        }
    }

    /// Why a box can't run with its connections and settings, as a sentence.
    pub(super) fn operator_problem(&self) -> Option<String> {
        self.node_ids().find_map(|node| {
            let (name, branches) = (self.identifier(node), self.branches(node).count());
            Some(match self.operation(node)? {
                Operation::Branch if branches > BRANCHES_MAX => {
                    format!("A branch can write to up to {BRANCHES_MAX} topics. Put a second one behind {name}.")
                }
                Operation::Branch => return None,
                _ if branches > 1 => {
                    format!("Only a branch writes to several topics. Disconnect {name} from all but one first.")
                }
                _ if !self.is_aggregate(node) => return None,
                _ if self.inputs(node).count() > 1 => {
                    format!("A count reads one topic. Merge the inputs of {name} with a processor first.")
                }
                _ if self.retry_topic(node).is_some() => {
                    format!("A count can't have a retry topic, whose readers wouldn't have the totals of {name}.")
                }
                _ => return None,
            })
        })
    }

    /// A count that commits first can't be restored to match its offsets.
    pub(super) fn counts_after_commit(&self, node: NodeId) -> bool {
        self.is_aggregate(node) && self.worker(node).is_some_and(|it| it.group.commit == Commit::BeforeWork)
    }

    /// Every record that reaches a worker has one result, so that a run can follow it to its destination. A window
    /// stays in the key, but outlasts the run.
    pub(super) fn pass_every_record(&mut self) {
        use Parameter::{Emit, Grace, PassPercent, Window};
        self.parameters.retain(|(_, parameter), _| !matches!(parameter, Grace | Emit));
        for node in self.node_ids() {
            self.parameters.entry((node, Window)).and_modify(|ms| *ms = if *ms > 0 { 24 * HOUR_MS } else { 0 });
            match self.operation(node) {
                Some(Operation::Filter) => _ = self.parameters.insert((node, PassPercent), WHOLE_PERCENT),
                Some(Operation::Sum) => self.set_operation(node, Operation::Count),
                _ => {}
            }
        }
    }

    /// For a run about order or speed, in which a lookup or a count treats its records as a plain processor does.
    pub(super) fn without_state(&self) -> Topology {
        let mut plain = self.clone();
        plain.edges.retain(|edge| self.table_of(edge.to) != Some(edge.from));
        for (index, worker) in plain.workers.iter_mut().enumerate() {
            if self.is_lookup(NodeId::Worker(index)) {
                worker.program = Program::Processor;
            }
        }
        plain.parameters.retain(|(node, it), _| *it != Parameter::Operator || !self.is_aggregate(*node));
        plain.pass_every_record();
        plain
    }
}
