//! What an action is done to.

use crate::frame::Frame;
use crate::frame::picture::Knob;
use crate::words::endpoint_name;
use kafka_lab_model::ids::{BrokerId, ConsumerIndex, Endpoint, MessageId, ProducerIndex};
use kafka_lab_sim::command::Link;

use super::words;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    /// A broker or a controller.
    Machine(Endpoint),
    /// Both ways between two ends.
    Link(Link),
    Message(MessageId),
    /// A broker's links to all of the controllers.
    Uplink(BrokerId),
    Group,
    /// The high watermark of a broker.
    Mark(BrokerId),
    /// Who is in sync.
    Isr,
    Producer(ProducerIndex),
    Consumer(ConsumerIndex),
    /// The topic's settings, and the rules that the lab can swap.
    Topic,
    Knob(Knob),
}

impl From<Endpoint> for Target {
    fn from(node: Endpoint) -> Self {
        match node {
            Endpoint::Producer(id) => Target::Producer(id),
            Endpoint::Consumer(id) => Target::Consumer(id),
            Endpoint::Broker(_) | Endpoint::Controller(_) => Target::Machine(node),
        }
    }
}

impl Target {
    #[must_use]
    pub fn node(self) -> Option<Endpoint> {
        match self {
            Target::Machine(node) => Some(node),
            Target::Producer(id) => Some(id.into()),
            Target::Consumer(id) => Some(id.into()),
            _ => None,
        }
    }

    pub fn name(self, frame: &Frame) -> String {
        match self {
            Target::Machine(end) => endpoint_name(end),
            Target::Link(link) => format!("{} {}\u{2013}{}", words::LINK, link.from, link.to),
            Target::Message(id) => {
                let label = frame.messages.iter().find(|message| message.id == id).map(|message| message.label.clone());
                label.map_or_else(|| id.to_string(), |label| format!("{}\u{2192}{}: {label}", id.from, id.to))
            }
            Target::Uplink(id) => format!("broker {id}'s link to the controllers"),
            Target::Group => words::GROUP.to_owned(),
            Target::Mark(_) => words::MARK.to_owned(),
            Target::Isr => words::IN_SYNC.to_owned(),
            Target::Producer(id) => endpoint_name(id.into()),
            Target::Consumer(id) => endpoint_name(id.into()),
            Target::Topic => words::TOPIC.to_owned(),
            Target::Knob(knob) => knob.label().to_owned(),
        }
    }
}
