//! A step of a run in a sentence: what was done, and all that came of it.

use super::{Action, Leadership, Record, State};
use crate::format::brokers_listed;
use crate::ids::{BrokerId, BrokerSet};
use std::fmt::Write;

/// What an action did to a state, for people.
#[must_use]
pub fn sentence(action: Action, before: &State, after: &State) -> String {
    sentence_with_ids(NodeIdMap(&[]), action, before, after)
}

/// The `node.id`s to print for brokers 1, 2 and so on. Brokers beyond its end keep their numbers.
#[derive(Clone, Copy, Debug)]
pub struct NodeIdMap<'a>(pub &'a [u32]);

impl NodeIdMap<'_> {
    #[must_use]
    pub fn of(self, broker: BrokerId) -> u32 {
        self.0.get(usize::from(broker.0).wrapping_sub(1)).copied().unwrap_or(broker.0.into())
    }

    fn listed(self, brokers: impl Iterator<Item = BrokerId>) -> String {
        brokers_listed(brokers.map(|id| self.of(id)))
    }

    /// As the ISR is written: {1, 2}.
    pub(super) fn set(self, brokers: BrokerSet) -> String {
        format!("{{{}}}", Vec::from_iter(brokers.iter().map(|id| self.of(id).to_string())).join(", "))
    }
}

#[must_use]
pub fn sentence_with_ids(ids: NodeIdMap<'_>, action: Action, before: &State, after: &State) -> String {
    let mut said = main_clause(ids, action, before, after);
    let mut add = |clause: String| {
        // Writing to a string cannot fail.
        write!(said, "; {clause}").ok();
    };
    for id in (1..).map(BrokerId).take(before.replicas.len()) {
        logs(ids, action, before, after, id).into_iter().for_each(&mut add);
    }
    controller(ids, action, before, after).into_iter().for_each(&mut add);
    (0..after.next_record)
        .filter(|record| after.is_acknowledged(*record) && !before.is_acknowledged(*record))
        .for_each(|record| add(format!("m{record} is acknowledged with {}", copies(after, record))));
    said
}

fn copies(state: &State, record: Record) -> String {
    match state.replicas.iter().filter(|replica| replica.holds(record)).count() {
        1 => "1 copy".to_owned(),
        several => format!("{several} copies"),
    }
}

fn main_clause(ids: NodeIdMap<'_>, action: Action, before: &State, after: &State) -> String {
    match action {
        Action::Fence(id) if before.replica(id).up => {
            format!("the controller declares broker {id} dead, but it is still running", id = ids.of(id))
        }
        Action::Fence(id) => format!("the controller declares broker {id} dead", id = ids.of(id)),
        Action::ElectPreferred => "the controller makes the preferred replica the leader".to_owned(),
        Action::Crash { broker, keep: None } => {
            format!("broker {broker} crashes but keeps its log", broker = ids.of(broker))
        }
        Action::Crash { broker, keep: Some(0) } => {
            format!("broker {broker} loses power, and its log is now empty", broker = ids.of(broker))
        }
        Action::Crash { broker, keep: Some(keep) } => {
            format!("broker {broker} loses power, and its log now ends at offset {keep}", broker = ids.of(broker))
        }
        Action::Restart(id) => format!("broker {id} restarts and registers", id = ids.of(id)),
        Action::Unfence(id) => format!("the controller considers broker {id} alive again", id = ids.of(id)),
        Action::Learn { broker, epoch } => {
            format!("broker {broker} learns {}", news(ids, after, broker, epoch), broker = ids.of(broker))
        }
        Action::Produce(id) => format!("broker {id} writes m{}", before.next_record, id = ids.of(id)),
        Action::Fetch(id) => fetch(ids, before, id),
        Action::AskInVain(id) => format!("{}, and the reply is delayed", fetch(ids, before, id)),
        Action::CheckIsr(id) => {
            let late = after.replica(id).isr.minus(after.replica(id).in_flight);
            let isr = ids.set(after.replica(id).in_flight);
            if action.faults(before) > 0 {
                let late = ids.listed(late.iter());
                format!(
                    "broker {id} stalls, then resumes and wrongly blames {late} for not fetching, so it asks the \
                    controller to shrink the ISR to {isr} (the old ISR counts until the controller agrees)",
                    id = ids.of(id)
                )
            } else {
                format!(
                    "broker {id} proposes the ISR {isr}, because {} didn't catch up in time",
                    ids.listed(late.iter()),
                    id = ids.of(id)
                )
            }
        }
        Action::AlterIsr(id) => {
            let replica = before.replica(id);
            let asked = if replica.asked_late.is_empty() { replica.in_flight } else { replica.asked_late };
            let verdict = if after.current().isr == asked { "accepts" } else { "rejects" };
            let needless = dropped_needlessly(ids, before, after, id);
            format!(
                "the controller {verdict} the ISR {} that broker {id} proposed{needless}",
                ids.set(asked),
                id = ids.of(id)
            )
        }
    }
}

/// A leader's request may arrive when its reason is gone.
fn dropped_needlessly(ids: NodeIdMap<'_>, before: &State, after: &State, leader: BrokerId) -> String {
    let dropped = before.current().isr.minus(after.current().isr);
    let has_all = |id| after.replica(id).up && after.replica(id).records() == after.replica(leader).records();
    if dropped.is_empty() || !dropped.iter().all(has_all) {
        return String::new();
    }
    let has = if dropped.len() == 1 { "has" } else { "have" };
    format!("; it can't see that {} {has} every record", ids.listed(dropped.iter()))
}

fn news(ids: NodeIdMap<'_>, after: &State, broker: BrokerId, epoch: u8) -> String {
    let Leadership { leader, isr } = after.leadership(epoch);
    let late = if epoch < after.newest { " (already out of date)" } else { "" };
    match leader {
        Some(leader) if leader == broker => {
            format!("that it leads in epoch {epoch}, with the ISR {}{late}", ids.set(isr))
        }
        Some(leader) => format!("that broker {leader} leads in epoch {epoch}{late}", leader = ids.of(leader)),
        None => format!("that there is no leader in epoch {epoch}{late}"),
    }
}

fn fetch(ids: NodeIdMap<'_>, before: &State, id: BrokerId) -> String {
    let leader = before.leader_of(id).map_or_else(String::new, |leader| ids.of(leader).to_string());
    let end = before.replica(id).end;
    if before.replica(id).asks {
        format!("broker {id} asks broker {leader} where its last epoch ended", id = ids.of(id))
    } else {
        format!("broker {id} fetches from broker {leader} at offset {end}", id = ids.of(id))
    }
}

/// What a step did to a broker's log, its mark, and the ISR that it asks for.
fn logs(ids: NodeIdMap<'_>, action: Action, before: &State, after: &State, id: BrokerId) -> Vec<String> {
    let (was, is) = (before.replica(id), after.replica(id));
    let mut said = Vec::new();
    let names = |records: Vec<u8>| records.iter().map(|record| format!("m{record}")).collect::<Vec<_>>().join(", ");
    let lost: Vec<u8> = was.records().iter().copied().filter(|record| !is.holds(*record)).collect();
    let got: Vec<u8> = is.records().iter().copied().filter(|record| !was.holds(*record)).collect();
    if !lost.is_empty() {
        said.extend(truncates_blindly(ids, action, before, id).filter(|_| is.end == was.mark));
        said.push(format!("broker {id} loses {}", names(lost), id = ids.of(id)));
    }
    if !got.is_empty() && !matches!(action, Action::Produce(_)) {
        said.push(format!("broker {id} gets {}", names(got), id = ids.of(id)));
    }
    if is.mark > was.mark {
        said.push(format!("broker {id}'s high watermark moves to {}", is.mark, id = ids.of(id)));
    }
    if matches!(action, Action::Fetch(_) | Action::AskInVain(_)) && is.in_flight != was.in_flight {
        said.push(format!("broker {id} proposes the ISR {}", ids.set(is.in_flight), id = ids.of(id)));
    }
    said
}

/// Why a broker truncates its log at its own high watermark, in a step where it may.
fn truncates_blindly(ids: NodeIdMap<'_>, action: Action, before: &State, id: BrokerId) -> Option<String> {
    let last_epoch = |id| before.epoch_cache(id).entries().last().map(|entry| entry.epoch);
    match action {
        Action::Learn { .. } => Some(format!("broker {id} truncates its log at its high watermark", id = ids.of(id))),
        Action::Fetch(_) if before.replica(id).asks => {
            let leader = before.leader_of(id)?;
            let asked = last_epoch(id).filter(|asked| Some(*asked) > last_epoch(leader))?;
            let falls_back = "falls back to truncating at its high watermark";
            Some(format!(
                "broker {leader} doesn't know epoch {asked}, so broker {id} {falls_back}",
                id = ids.of(id),
                leader = ids.of(leader)
            ))
        }
        _ => None,
    }
}

/// What a step did to the partition as the controller has it.
fn controller(ids: NodeIdMap<'_>, action: Action, before: &State, after: &State) -> Vec<String> {
    let (was, is) = (before.current(), after.current());
    let mut said = Vec::new();
    if let Action::Restart(id) = action
        && before.elr.contains(id)
        && !after.elr.contains(id)
    {
        said.push(format!("broker {id} didn't shut down cleanly, so it is no longer eligible", id = ids.of(id)));
    }
    if was.leader.is_none() && is.leader.is_some() && is.leader == before.last_known_leader && before.elr.is_empty() {
        said.push("no replica is eligible, so the controller falls back on the last leader".to_owned());
    }
    if before.newest != after.newest {
        let epoch = after.newest;
        said.push(match is.leader {
            Some(leader) => {
                format!(
                    "broker {leader} becomes the leader in epoch {epoch}, with the ISR {}",
                    ids.set(is.isr),
                    leader = ids.of(leader)
                )
            }
            None => format!("there is no leader in epoch {epoch}"),
        });
        said.extend(is.leader.and_then(|leader| elected_blindly(ids, after, leader)));
    } else if was.isr != is.isr && !matches!(action, Action::AlterIsr(_)) {
        said.push(format!("the ISR is now {}", ids.set(is.isr)));
    }
    if !after.elr.minus(before.elr).is_empty() {
        said.push(format!("the controller keeps {} eligible to lead later", ids.listed(after.elr.iter())));
    }
    said
}

/// Why a broker can be elected although it is missing an acknowledged record.
fn elected_blindly(ids: NodeIdMap<'_>, state: &State, leader: BrokerId) -> Option<String> {
    let is_missing = |record: &Record| state.is_acknowledged(*record) && !state.replica(leader).holds(*record);
    let record = (0..state.next_record).find(is_missing)?;
    Some(format!("the controller can't see that broker {leader} is missing m{record}", leader = ids.of(leader)))
}
