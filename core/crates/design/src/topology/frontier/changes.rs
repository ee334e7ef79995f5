//! The knobs that a neighbour may differ in. Each is turned in every box that has it.
//!
//! They only bear on a design's [`Facts`](crate::topology::Facts), and on headroom. Retention, for one, would look
//! free.

use crate::design::Knob;
use crate::design::units::listed;
use crate::topology::{Edit, NodeId, Setting, System};
use crate::words::count;

const KNOBS: [Knob; 8] = [
    Knob::Zones,
    Knob::ReplicationFactor,
    Knob::MinInSync,
    Knob::Acks,
    Knob::Linger,
    Knob::Compression,
    Knob::Brokers,
    Knob::BrokerSize,
];

fn boxes_with(system: &System, knob: Knob) -> impl Iterator<Item = NodeId> {
    system.boxes().filter(move |node| system.topology.settings(*node, &system.context).contains(&Setting::Knob(knob)))
}

fn values(system: &System, knob: Knob) -> Vec<String> {
    boxes_with(system, knob).map(|node| system.get(node, Setting::Knob(knob))).collect()
}

/// Every position that the canvas offers, and that some box isn't at.
pub(super) fn all(system: &System) -> Vec<(Knob, String)> {
    let others = |knob: Knob| {
        let (own, offered) = (values(system, knob), knob.choices(&system.context.workload));
        offered.into_iter().filter(move |value| own.iter().any(|it| it != value)).map(move |value| (knob, value))
    };
    KNOBS.into_iter().flat_map(others).collect()
}

/// `None` if anything else would have to give way, in either order.
pub(super) fn applied(system: &System, changes: &[&(Knob, String)]) -> Option<System> {
    let apply = |changes: &mut dyn Iterator<Item = &&(Knob, String)>| {
        let mut topology = system.topology.clone();
        for (knob, value) in changes {
            for node in boxes_with(system, *knob) {
                let edit = Edit::Set(node, Setting::Knob(*knob), value.clone());
                topology.apply(&edit, &system.context).ok().filter(|applied| applied.notes.is_empty())?;
            }
        }
        Some(topology)
    };
    let topology = apply(&mut changes.iter()).or_else(|| apply(&mut changes.iter().rev()))?;
    Some(system.with_topology(topology))
}

pub(super) fn turned(one: &System, other: &System) -> Vec<Knob> {
    let (own, theirs) = (all_values(one), all_values(other));
    let mut turned = Vec::new();
    for (index, knob) in KNOBS.into_iter().enumerate() {
        if own[index] != theirs[index] {
            turned.push(knob);
        }
    }
    turned
}

/// The [`values`] of each of [`KNOBS`]. Listing a box's settings is slow, so this does it once.
fn all_values(system: &System) -> [Vec<String>; KNOBS.len()] {
    let mut all: [Vec<String>; KNOBS.len()] = Default::default();
    for node in system.boxes() {
        let settings = system.topology.settings(node, &system.context);
        for (values, knob) in all.iter_mut().zip(KNOBS) {
            if settings.contains(&Setting::Knob(knob)) {
                values.push(system.get(node, Setting::Knob(knob)));
            }
        }
    }
    all
}

/// Whether the two have all of these knobs in the same positions.
pub(super) fn agree(one: &System, other: &System, knobs: &[Knob]) -> bool {
    knobs.iter().all(|knob| values(one, *knob) == values(other, *knob))
}

/// What `system` has in these knobs, unlike `other`.
pub(super) fn name(system: &System, other: &System, knobs: &[Knob]) -> String {
    let has_both = knobs.contains(&Knob::Brokers) && knobs.contains(&Knob::BrokerSize);
    let cluster = &system.topology.cluster;
    let each = knobs.iter().filter_map(|knob| match knob {
        Knob::Brokers if has_both => Some(count(cluster.brokers.len(), &format!("{} broker", cluster.size.word()))),
        Knob::BrokerSize if has_both => None,
        _ => Some(positions(system, other, *knob)),
    });
    each.collect::<Vec<_>>().join(", ")
}

/// It names the boxes, unless they all make the same change.
fn positions(system: &System, other: &System, knob: Knob) -> String {
    let (own, theirs) = (values(system, knob), values(other, knob));
    let mut groups: Vec<(&str, Vec<String>)> = Vec::new();
    for ((node, value), _) in boxes_with(system, knob).zip(&own).zip(&theirs).filter(|((_, it), theirs)| it != theirs) {
        match groups.iter_mut().find(|(known, _)| known == value) {
            Some((_, boxes)) => boxes.push(system.name(node)),
            None => groups.push((value, vec![system.name(node)])),
        }
    }
    let is_uniform = |values: &[String]| values.windows(2).all(|pair| pair[0] == pair[1]);
    match &groups[..] {
        [(value, _)] if is_uniform(&own) && is_uniform(&theirs) => phrase(knob, value),
        [(value, boxes)] if is_uniform(&own) && boxes.len() > 2 => format!("{} everywhere", phrase(knob, value)),
        _ => listed(groups.into_iter().map(|(value, boxes)| format!("{} in {}", phrase(knob, value), listed(boxes)))),
    }
}

fn phrase(knob: Knob, value: &str) -> String {
    let number = value.parse::<u64>().unwrap_or(0);
    match knob {
        Knob::Zones if number == 1 => "one zone".to_owned(),
        Knob::Zones => count(number, "zone"),
        Knob::ReplicationFactor => count(number, "copy"),
        Knob::MinInSync => format!("minimum ISR {number}"),
        Knob::Linger if number == 0 => "no linger".to_owned(),
        Knob::Linger => format!("{number} ms linger"),
        Knob::Compression if value == "none" => "no compression".to_owned(),
        Knob::Compression => value.to_owned(),
        Knob::Brokers => count(number, "broker"),
        Knob::BrokerSize => format!("{value} brokers"),
        _ => format!("{}={value}", knob.name()),
    }
}
