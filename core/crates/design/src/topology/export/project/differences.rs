//! Where the exported program differs from its design, and which promises that affects.

use super::Project;
use crate::design::{Check, Commit, Promise, Rebalance};
use crate::topology::NodeId;
use crate::topology::export::streams::Operator;
use crate::topology::operation::Operation;

struct Difference {
    /// `BOX` stands for the boxes that it applies to.
    says: &'static str,
    applies_to: fn(Operator<'_>) -> bool,
    affects: fn(&Check) -> bool,
}

const DIFFERENCES: [Difference; 9] = [
    Difference {
        says: "The inputs of BOX have different numbers of partitions. The lab runs it and misses partners, but \
               Streams refuses to start.",
        applies_to: |it| it.has_uneven_partners(),
        affects: |check| is_about_delivery(check) || matches!(check, Check::KeepsUp),
    },
    Difference {
        says: "Streams can't commit before its work, so a crash in BOX repeats records instead of skipping them.",
        applies_to: |it| it.design().group.commit == Commit::BeforeWork,
        affects: is_about_delivery,
    },
    Difference {
        says: "Streams tries a record once, so BOX gives up on a bad one without retries or a retry topic.",
        applies_to: |it| it.validates() && it.tries() > 1,
        affects: |check| matches!(check, Check::KeepsUp),
    },
    Difference {
        says: "Streams tries a record once, so if your code in BOX throws an exception, there are no retries.",
        applies_to: |it| !it.validates() && it.tries() > 1,
        affects: |_| false,
    },
    Difference {
        says: "When a key is deleted from an input of BOX, Streams deletes its result. The lab doesn't model that.",
        applies_to: |it| it.operation == Operation::Join,
        affects: |check| matches!(check, Check::Deletes { .. }),
    },
    Difference {
        says: "Without a transaction, Streams keeps the closed windows of BOX on its consumers' disks for a day, in \
               case a crash replays their records. The lab's figures leave that out.",
        applies_to: |it| it.closed_window_retention_ms().is_some(),
        affects: |_| false,
    },
    Difference {
        says: "Streams holds the results of BOX in memory until their windows close, and backs them up in another \
               changelog. The lab's figures leave that out.",
        applies_to: |it| it.has_final_results(),
        affects: |check| matches!(check, Check::Fits | Check::Budget { .. }),
    },
    Difference {
        says: "Streams rebalances BOX cooperatively, with its own assignor, instead of as the design says.",
        applies_to: |it| it.design().group.rebalance != Rebalance::Cooperative,
        affects: |check| matches!(check, Check::Deploys { .. }),
    },
    Difference {
        says: "Streams aborts a transaction of BOX after 10 s instead of max.poll.interval.ms. So a crash blocks its \
               readers for less time, but a record that takes longer starts over.",
        applies_to: |it| it.design().is_transactional(),
        affects: |check| matches!(check, Check::SlowRecords { .. }),
    },
];

fn is_about_delivery(check: &Check) -> bool {
    use Check::*;
    matches!(check, AtLeastOnce { .. } | ExactlyOnce { .. } | CountedOnce { .. } | Rebuild { .. } | Deletes { .. })
}

impl Project<'_> {
    /// In a system of one's own, a promise about delivery includes the loss of a broker.
    pub fn lost_with_one_replica(&self) -> impl Iterator<Item = &Promise> {
        let needs_replicas = |check: &Check| match check {
            Check::Durable { failures } => *failures > 0,
            Check::Available { .. } | Check::Recovers { .. } => true,
            _ => self.system.context.is_open() && (is_about_delivery(check) || matches!(check, Check::Replay { .. })),
        };
        let kept = self.verdicts.iter().filter(|(_, verdict)| verdict.is_kept());
        kept.map(|(promise, _)| promise).filter(move |it| needs_replicas(&it.check))
    }

    /// Each with the promises that it affects.
    pub(super) fn differences(&self) -> Vec<(String, Vec<&str>)> {
        let operators = self.system.operators();
        let each = DIFFERENCES.iter().filter_map(|Difference { says, applies_to, affects }| {
            let boxes = Vec::from_iter(operators.iter().filter(|it| applies_to(**it)));
            let is_behind = |check| boxes.iter().any(|it| self.depends_on(check, it.node));
            let affected = self.verdicts.iter().map(|it| &it.0).filter(|it| affects(&it.check) && is_behind(&it.check));
            let names = Vec::from_iter(boxes.iter().map(|it| it.name())).join(" or ");
            (!boxes.is_empty()).then(|| (says.replace("BOX", &names), affected.map(|it| it.says.as_str()).collect()))
        });
        each.collect()
    }

    fn depends_on(&self, check: &Check, node: NodeId) -> bool {
        let topology = &self.system.topology;
        let find = |name| topology.find(name).or_else(|| topology.destination_named(name).map(NodeId::Destination));
        check.named_box().and_then(find).is_none_or(|end| topology.ancestors(end).contains(&node))
    }
}
