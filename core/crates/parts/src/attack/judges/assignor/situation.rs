//! A group's changes. What its members own comes from the code's earlier answers, so each call is one that it can get.

use super::{Group, Member, member_line};
use crate::attack::probe::{Ask, Situation};
use crate::attack::{Case, Random};
use kafka_lab_model::ids::ConsumerIndex;
use kafka_lab_model::seam::{MemberInput, Question, Value};
use std::collections::{BTreeMap, BTreeSet};

/// A cooperative group that needs more rounds is played, to see whether it settles.
const ROUNDS_MAX: usize = 3;

pub(super) struct History {
    is_eager: bool,
    changes: Vec<Change>,
}

/// Either the members change or the topic grows.
struct Change {
    joining: Vec<u8>,
    leaving: Vec<u8>,
    partitions: u16,
}

impl History {
    /// Returns `None` at a suspect answer.
    fn rebalance(&self, group: &mut Group, partitions: u16, ask: Ask<'_>) -> Option<()> {
        for _ in 0..ROUNDS_MAX {
            let mut members: BTreeMap<_, _> = group.0.iter_mut().map(|(id, it)| (format!("{id}-1"), it)).collect();
            let inputs = members.iter().map(|(id, member)| MemberInput {
                id: id.clone(),
                owned: member.owned.iter().copied().map(u32::from).collect(),
            });
            let answer = ask(&Question::AssignPartitions { members: inputs.collect(), partitions: partitions.into() })?;
            let mut withheld = BTreeSet::new();
            for (member, list) in members.values_mut().zip(answer.as_list()) {
                let assigned = list.as_list().iter().filter_map(Value::as_int).map(|index| index as u16).collect();
                withheld.extend(member.owned.difference(&assigned).filter(|_| !self.is_eager).copied());
                member.owned = assigned;
            }
            let mut read = BTreeSet::new();
            for member in members.values_mut() {
                member.owned.retain(|partition| !withheld.contains(partition));
                member.kept.retain(|partition| !withheld.contains(partition));
                member.owned.iter().all(|partition| read.insert(*partition)).then_some(())?;
            }
            if withheld.is_empty() {
                return group.settle(partitions, 0).is_none().then_some(());
            }
        }
        None
    }

    fn case(&self, changes: &[Change]) -> Case {
        let step = |(index, Change { joining, leaving, partitions }): (usize, &Change)| {
            if joining.is_empty() && leaving.is_empty() {
                // The group's leader notices when it next refreshes its metadata.
                return format!("topic t1 partitions={partitions}\nwait 310s");
            }
            let joins = joining.iter().map(|id| member_line((*id).into(), self.is_eager));
            let lines: String = joins.chain(leaving.iter().map(|id| format!("close c{id}\n"))).collect();
            lines + if index == 0 { "wait 8s" } else { "wait 4s" }
        };
        let partitions = changes[0].partitions;
        let setup = format!("cluster brokers=1 controllers=1 partitions={partitions} offsets.topic.num.partitions=1");
        Case { setup, steps: changes.iter().enumerate().map(step).collect(), ending: String::new() }
    }
}

impl Situation for History {
    const COUNT: usize = 600;
    const VARIES: &'static str = "both protocols, growing topics and several members that join or leave at once";

    fn generate(random: &mut Random) -> Self {
        let (members, partitions, changes_max) = match random.below(16) {
            0 => (random.between(1, 3), random.number(15, 130), 2),
            2 if random.one_in(6) => (2, 300, 2),
            3 if random.one_in(2) => (random.number(5, 36), random.between(1, 4), 2),
            1 => {
                let members = random.number(5, 36);
                (members, random.between(members, 2 * members), 2)
            }
            _ => (random.between(1, 4), random.between(1, 14), 5),
        };
        let (is_eager, partitions) = (!random.one_in(3), partitions as u16);
        let (mut unused, mut running): (Vec<u8>, Vec<u8>) = ((1..=60).collect(), Vec::new());
        let id_spread = random.pick(&[1, 12]);
        let mut changes = random.list(2, changes_max, |random| {
            let spare = running.len() as i64 - 1;
            let (joins, leaves) = match random.below(6) {
                _ if running.is_empty() => (members, 0),
                1 | 2 if spare > 0 => (0, random.number(1, spare)),
                3 if spare > 0 => (random.between(1, 2), 1),
                _ => (random.pick(&[1, 1, 2, 3]), 0),
            };
            let leaving = (0..leaves).map(|_| running.remove(random.below(running.len()))).collect();
            let joining: Vec<_> = (0..joins).map(|_| unused.remove(random.below(id_spread))).collect();
            running.extend(&joining);
            Change { joining, leaving, partitions }
        });
        if is_eager && random.one_in(3) {
            let partitions = partitions + random.number(1, 8) as u16;
            changes.push(Change { joining: Vec::new(), leaving: Vec::new(), partitions });
        }
        History { is_eager, changes }
    }

    fn size(&self) -> i64 {
        self.changes.iter().map(|change| i64::from(change.partitions) + 3 * change.joining.len() as i64).sum()
    }

    fn probe(&self, ask: Ask<'_>) -> Option<Case> {
        let mut group = Group::default();
        let suspect = self.changes.iter().position(|change| {
            group.0.retain(|id, _| !change.leaving.contains(&id.0));
            group.0.extend(change.joining.iter().map(|id| (ConsumerIndex(*id), Member::default())));
            self.rebalance(&mut group, change.partitions, ask).is_none()
        })?;
        Some(self.case(&self.changes[..=suspect]))
    }
}
