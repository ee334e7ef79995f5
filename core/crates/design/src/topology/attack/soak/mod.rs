//! Random designs. A kept promise must survive random faults on a larger cluster than any trial's, and a broken one
//! must have a replay or a figure that shows the harm.

mod chains;
mod edits;
mod faults;
mod graphs;

pub use chains::check_chains;
pub use edits::check_edits;
pub use graphs::check_graphs;

use std::sync::Arc;

use super::{Attack, AttackCache, Finding, Replay};
use crate::design::Check;
use crate::random::{Purpose, draw};
use crate::topology::{Mark, NodeId, System};

struct Rng(u64, u64);

impl Rng {
    fn below(&mut self, bound: usize) -> usize {
        self.1 += 1;
        draw(self.0, 0, Purpose::Script, self.1, bound as u64) as usize
    }

    fn pick<T: Clone>(&mut self, items: &[T]) -> T {
        items[self.below(items.len())].clone()
    }

    /// Replaces each `{a|b}` with one of its choices, and each `;` with a line break.
    fn expand(&mut self, template: &str) -> String {
        let parts = template.split(['{', '}']).map(|part| self.pick(&part.split('|').collect::<Vec<_>>()));
        parts.collect::<String>().replace(';', "\n")
    }
}

fn find(system: &Arc<System>, check: &Check, cache: &mut AttackCache) -> Finding {
    let mut attack = Attack::new(Arc::clone(system), check, None);
    std::iter::repeat_with(|| attack.work(cache)).flatten().next().expect("a finding")
}

/// Whether the replay ends with such a record where the harm is said to be. A join's results are in its output.
fn shows_harm(system: &Arc<System>, finding: &Finding, marks: &[Mark]) -> bool {
    let output = system.topology.output(finding.at).filter(|_| system.topology.is_join(finding.at));
    Replay::new(system, finding).is_some_and(|replay| ends_with(&replay, output.unwrap_or(finding.at), marks))
}

fn ends_with(replay: &Replay, node: NodeId, marks: &[Mark]) -> bool {
    let boxes = replay.frame(replay.duration_ms()).nodes.into_iter().filter(|it| it.node == node);
    boxes.flat_map(|it| it.lanes).flat_map(|lane| lane.records).any(|chip| marks.contains(&chip.mark))
}
