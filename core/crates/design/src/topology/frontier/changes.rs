//! The knobs that a neighbour may differ in. Each is turned in every box that has it.
//!
//! They only bear on what a [`Standing`](super::Standing) measures, and on headroom. Retention, for one, would look
//! free.

use crate::design::Knob;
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
    KNOBS.into_iter().filter(|knob| values(one, *knob) != values(other, *knob)).collect()
}

/// What `system` has in these knobs, unlike `other`.
pub(super) fn name(system: &System, other: &System, knobs: &[Knob]) -> String {
    let phrase = |knob: &Knob| {
        let mut pairs = values(system, *knob).into_iter().zip(values(other, *knob));
        let (value, _) = pairs.find(|(value, theirs)| value != theirs)?;
        let number = value.parse::<u64>().unwrap_or(0);
        Some(match knob {
            Knob::Zones if number == 1 => "one zone".to_owned(),
            Knob::Zones => count(number, "zone"),
            Knob::ReplicationFactor => count(number, "copy"),
            Knob::MinInSync => format!("minimum ISR {number}"),
            Knob::Linger if number == 0 => "no linger".to_owned(),
            Knob::Linger => format!("{number} ms linger"),
            Knob::Compression if value == "none" => "no compression".to_owned(),
            Knob::Compression => value,
            Knob::Brokers => count(number, "broker"),
            Knob::BrokerSize => format!("{value} brokers"),
            _ => format!("{}={value}", knob.name()),
        })
    };
    Vec::from_iter(knobs.iter().filter_map(phrase)).join(", ")
}
