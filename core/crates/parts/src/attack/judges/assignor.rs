//! Judges `assign_partitions` by who reads what once a group has settled after each change.

mod situation;

use super::last_call;
use super::taught::TaughtJudge;
use crate::Code;
use crate::attack::{Case, Judge, Probes, Random, Violation};
use kafka_lab_analysis::words::count;
use kafka_lab_model::assignors;
use kafka_lab_model::ids::{ConsumerIndex, Endpoint};
use kafka_lab_model::seam::Part;
use kafka_lab_model::seam::{Question, Value};
use kafka_lab_sim::command::Command;
use kafka_lab_sim::event::{ConsumerEvent, Event, EventKind, ProcessEvent};
use kafka_lab_sim::timeline::{Moment, Run};
use kafka_lab_sim::world::{Decision, World};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

const COVERS: usize = 0;
const EXCLUSIVE: usize = 1;
const BALANCED: usize = 2;
const STICKY: usize = 3;

/// Partitions and initial members, one pair per case.
const GROUPS: [(usize, usize); 16] = [
    (6, 2),
    (4, 2),
    (5, 1),
    (3, 2),
    (2, 3),
    (1, 1),
    (7, 2),
    (7, 3),
    (5, 4),
    (6, 4),
    (8, 3),
    (9, 5),
    (10, 3),
    (11, 4),
    (14, 1),
    (25, 9),
];
const CHANGES: usize = 5;

const PROMISES: &[&str] = &[
    "Every partition gets a reader",
    "No partition has two readers",
    "The members' shares differ by at most one partition",
    "A member only gives up as many partitions as its share shrinks by",
];

/// Six partitions always divide evenly.
pub(super) static TAUGHT: TaughtJudge = TaughtJudge {
    part: Part::AssignPartitions,
    promises: PROMISES,
    cases: LazyLock::new(|| {
        let add = |id| member_line(id, false);
        let case = |id| {
            let changes = [add(1) + add(2).as_str(), add(3), format!("close c{id}\n"), format!("start c{id}\n")];
            Case { steps: changes.map(|change| change + "wait 8s").into(), ..Assignor.case(0) }
        };
        (1..=3).map(case).collect()
    }),
    cases_cover: "six partitions and two or three members",
};

pub(super) struct Assignor;

impl Judge for Assignor {
    fn promises(&self) -> &'static [&'static str] {
        PROMISES
    }

    fn case_count(&self) -> usize {
        GROUPS.len()
    }

    /// Each step ends with a wait that is long enough for three rounds of rebalancing.
    fn case(&self, index: usize) -> Case {
        let ((partitions, members), mut random) = (GROUPS[index], Random::new(index as u64));
        let add = |id: usize| member_line(id, index % 3 == 2);
        let (mut running, mut stopped): (Vec<_>, Vec<_>) = ((1..=members).collect(), Vec::new());
        let mut steps = vec![(1..=members).map(add).collect::<String>() + "wait 8s"];
        for change in 0..CHANGES {
            if change > 0 && running.len() > 1 && random.below(2) == 0 {
                let id = running.remove(random.below(running.len()));
                let (command, wait) = random.pick(&[("close", "4s"), ("close", "4s"), ("crash", "10s")]);
                steps.push(format!("{command} c{id}\nwait {wait}"));
                stopped.push(id);
            } else if let Some(id) = stopped.pop() {
                steps.push(format!("start c{id}\nwait 4s"));
                running.push(id);
            } else {
                running.push(running.len() + 1);
                steps.push(add(running.len()) + "wait 4s");
            }
        }
        let setup = format!("cluster brokers=1 partitions={partitions} offsets.topic.num.partitions=1");
        Case { setup, steps, ending: String::new() }
    }

    fn check(&self, run: &Run) -> Vec<Violation> {
        Vec::from_iter(first_violation(run))
    }

    fn probes(&self, code: &Code) -> Option<Probes> {
        Some(Probes::new::<situation::History>(code))
    }

    fn tried(&self) -> Vec<String> {
        let [.., (partitions, members)] = GROUPS;
        vec![
            format!(
                "{} eager and cooperative groups with 1 to {members} members and 1 to {partitions} partitions.",
                GROUPS.len()
            ),
            format!("{} changes in which a member joins, leaves, crashes or comes back.", GROUPS.len() * CHANGES),
        ]
    }

    fn difference(&self, Decision { question, answer, .. }: &Decision) -> Option<String> {
        let (answer, kafka) = (answer.as_ref().ok()?, question.kafka_answer());
        let summary = if moves(question, answer) > moves(question, &kafka) {
            "Your rule sometimes moves more partitions than Kafka's sticky assignor does."
        } else {
            "Your rule is as balanced as Kafka's sticky assignor, but gives some partitions to other members."
        };
        Some(summary.to_owned())
    }
}

fn first_violation(run: &Run) -> Option<Violation> {
    let count = |world: &World| world.partitions_of_users().len() as u16;
    let (mut group, mut partitions) = (Group::default(), count(&run.world_at(run.executed().first()?.to)));
    for line in run.executed() {
        // A topic grows at most once.
        if matches!(line.line.command, Command::Topic { .. }) {
            partitions = count(run.end());
        }
        for (moment, event) in (line.from + 1..).zip(&run.events()[line.from..line.to]) {
            if let Some(harm) = group.apply(event, run.end()) {
                return Some(Violation::new(EXCLUSIVE, harm, moment));
            }
        }
        if matches!(line.line.command, Command::Wait { .. })
            && let Some(violation) = group.settle(partitions, line.to)
        {
            // The round that hands a partition over comes after the one that decided to move it.
            let decision = last_call(run, line.to, |call| {
                violation.promise != STICKY
                    || call.answer.as_ref().is_ok_and(|answer| moves(&call.question, answer) > 0)
            });
            return Some(Violation { decision, ..violation });
        }
    }
    None
}

/// How many partitions an answer takes away from their owners.
fn moves(question: &Question, answer: &Value) -> usize {
    let Question::AssignPartitions { members, .. } = question else { return 0 };
    let taken = members.iter().zip(answer.as_list()).flat_map(|(member, assigned)| {
        member.owned.iter().filter(|partition| !assigned.as_list().contains(&Value::Int(i64::from(**partition))))
    });
    taken.count()
}

/// The running members.
#[derive(Default)]
struct Group(BTreeMap<ConsumerIndex, Member>);

#[derive(Default)]
struct Member {
    /// The eager protocol revokes everything in each rebalance, so only what doesn't come back counts as given up.
    is_eager: bool,
    owned: BTreeSet<u16>,
    /// The size of its share when the group last settled.
    share_before: usize,
    /// The partitions that it has read without a break since then.
    kept: BTreeSet<u16>,
}

impl Group {
    /// Returns the harm if a partition gets a second reader.
    fn apply(&mut self, event: &Event, world: &World) -> Option<String> {
        let partition = event.partition.map_or(0, |partition| partition.index);
        match event.kind {
            EventKind::Consumer(consumer, ConsumerEvent::ConsumerAdded { .. })
            | EventKind::Process(ProcessEvent::Started { at: Endpoint::Consumer(consumer) }) => {
                let is_eager =
                    world.consumers.get(&consumer)?.settings.member?.strategies.first == assignors::Assignor::Sticky;
                self.0.insert(consumer, Member { is_eager, ..Member::default() });
            }
            EventKind::Consumer(consumer, ConsumerEvent::Closed)
            | EventKind::Process(ProcessEvent::Crashed { at: Endpoint::Consumer(consumer), .. }) => {
                self.0.remove(&consumer);
            }
            EventKind::Consumer(consumer, ConsumerEvent::PartitionRevoked { .. }) => {
                let member = self.0.get_mut(&consumer)?;
                member.owned.remove(&partition);
                if !member.is_eager {
                    member.kept.remove(&partition);
                }
            }
            EventKind::Consumer(consumer, ConsumerEvent::PartitionAssigned { .. }) => {
                if let Some(other) = self.reader(partition).filter(|other| *other != consumer) {
                    return Some(format!(
                        "Both {other} and {consumer} read partition {partition}, so its records get processed twice."
                    ));
                }
                self.0.get_mut(&consumer)?.owned.insert(partition);
            }
            _ => {}
        }
        None
    }

    fn reader(&self, partition: u16) -> Option<ConsumerIndex> {
        self.0.iter().find(|(_, member)| member.owned.contains(&partition)).map(|(id, _)| *id)
    }

    /// Judges the rebalance that has just ended, and starts to track the next.
    fn settle(&mut self, partitions: u16, moment: Moment) -> Option<Violation> {
        let shares = self.0.iter().map(|(id, member)| (member.owned.len(), *id));
        let ((fewest, idlest), (most, busiest)) = (shares.clone().min()?, shares.max()?);
        if let Some(partition) = (0..partitions).find(|partition| self.reader(*partition).is_none()) {
            let harm = format!("Nobody reads partition {partition}, so its records would pile up.");
            return Some(Violation::new(COVERS, harm, moment));
        }
        if most > fewest + 1 {
            let harm = format!("Consumer {busiest} reads {most} partitions, while {idlest} reads {fewest}.");
            return Some(Violation::new(BALANCED, harm, moment).marked(busiest, "has too many"));
        }
        for (id, member) in &mut self.0 {
            member.kept.retain(|partition| member.owned.contains(partition));
            let (lost, gained) = (member.share_before - member.kept.len(), member.owned.len() - member.kept.len());
            if lost > 0 && gained > 0 {
                let (needless, lost) = (count(lost.min(gained), "partition"), count(lost, "partition"));
                let harm = format!(
                    "Consumer {id} gave up {lost}, but was also given {gained}. So at least {needless} moved without \
                     need."
                );
                return Some(Violation::new(STICKY, harm, moment).marked(*id, "needless move"));
            }
            (member.share_before, member.kept) = (member.owned.len(), member.owned.clone());
        }
        None
    }
}

fn member_line(id: usize, is_eager: bool) -> String {
    let strategy = if is_eager { "sticky" } else { "cooperative-sticky" };
    format!(
        "consumer c{id} group=g1 partition.assignment.strategy={strategy} heartbeat.interval.ms=1s \
         session.timeout.ms=6s\n"
    )
}
