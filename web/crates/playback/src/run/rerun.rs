//! A lesson's script with other durability settings for one of its steps.

use std::collections::BTreeMap;

use kafka_lab_model::ids::ProducerIndex;
use kafka_lab_picture::frame::picture::Knob;
use kafka_lab_sim::command::{Acks, Command, Line, Script, TopicChange};
use kafka_lab_sim::world::World;

/// The knobs that were turned, each with its position among its [`values`].
pub type Turns = BTreeMap<Knob, u8>;

/// The producer that the `acks` knob belongs to.
pub const PRODUCER: ProducerIndex = ProducerIndex(1);
const ACKS: [Acks; 3] = [Acks::None, Acks::Leader, Acks::All];

pub fn values(knob: Knob, world: &World) -> Vec<String> {
    match knob {
        Knob::Acks => ACKS.iter().map(ToString::to_string).collect(),
        Knob::MinInSync | Knob::Replicas => (1..=world.brokers.keys().count()).map(|count| count.to_string()).collect(),
        Knob::Unclean => vec![false.to_string(), true.to_string()],
    }
}

pub fn value(knob: Knob, world: &World) -> Option<String> {
    let known = world.default_partition().active_controller()?.known;
    Some(match knob {
        Knob::Acks => world.producers.get(&PRODUCER)?.settings.acks.to_string(),
        Knob::MinInSync => known.topic.min_in_sync.to_string(),
        Knob::Replicas => known.partition.replicas.len().to_string(),
        Knob::Unclean => known.topic.unclean_elections.to_string(),
    })
}

/// `script` ends with the step, which starts at the mark `step`.
///
/// A producer's `acks` and a topic's replicas are set when they are created. The other two settings change just before
/// the step, so that it starts from the situation that its text describes.
pub fn rerun(mut script: Script, step: &str, turns: &Turns) -> Script {
    let turn = |knob| turns.get(&knob).copied();
    let change = TopicChange {
        min_in_sync: turn(Knob::MinInSync).map(|position| position + 1),
        unclean_elections: turn(Knob::Unclean).map(|position| position == 1),
        ..TopicChange::default()
    };
    let mut start = None;
    for (index, line) in script.lines.iter_mut().enumerate() {
        match &mut line.command {
            Command::Mark { name } if name == step => start = Some(index),
            Command::Cluster { settings: cluster, .. } => {
                cluster.replication_factor = turn(Knob::Replicas).map_or(cluster.replication_factor, |at| at + 1);
            }
            Command::Producer { id, settings, .. } if *id == PRODUCER => {
                settings.acks = turn(Knob::Acks).map_or(settings.acks, |position| ACKS[usize::from(position)]);
            }
            Command::Config(own) if start.is_some() => {
                own.min_in_sync = change.min_in_sync.or(own.min_in_sync);
                own.unclean_elections = change.unclean_elections.or(own.unclean_elections);
            }
            _ => {}
        }
    }
    if let Some(start) = start.filter(|_| change != TopicChange::default()) {
        script.lines.insert(start, Line::unnumbered(Command::Config(change)));
    }
    script
}
