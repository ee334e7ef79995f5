//! What an action is done to.

use crate::frame::picture::Knob;
use crate::frame::{Frame, Term};
use crate::words::endpoint_name;
use kafka_lab_model::ids::{BrokerId, ConsumerIndex, Endpoint, MessageId, ProducerIndex};
use kafka_lab_sim::command::Link;
use kafka_lab_sim::world::World;

use super::everyday::is_busy;
use super::words;

/// One thing, or the messages or rules as a whole.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    /// A broker or a controller.
    Machine(Endpoint),
    /// Both ways between two ends.
    Link(Link),
    Message(MessageId),
    Messages,
    /// The high watermark of a broker.
    Mark(BrokerId),
    /// Who is in sync.
    Isr,
    Producer(ProducerIndex),
    Consumer(ConsumerIndex),
    Rules,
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

    /// Whom the list offers.
    pub fn all(world: &World) -> Vec<Target> {
        let brokers = || world.brokers.keys().copied().map(Endpoint::Broker);
        let machines = brokers().chain(world.controllers.keys().copied().map(Endpoint::Controller));
        let mut all: Vec<Target> = machines.map(Target::Machine).collect();
        for from in brokers() {
            all.extend(brokers().filter(|to| from < *to).map(|to| Target::Link(Link { from, to })));
        }
        all.extend(is_busy(world).then_some(Target::Isr));
        all.extend(world.producers.keys().copied().map(Target::Producer));
        all.extend(is_busy(world).then_some(Target::Messages));
        all.push(Target::Rules);
        all
    }

    /// What a reader must have been told to have a use for it.
    pub fn term(self) -> Option<Term> {
        match self {
            Target::Machine(Endpoint::Controller(_)) => Some(Term::Controller),
            Target::Machine(_) | Target::Consumer(_) | Target::Knob(_) => None,
            Target::Producer(_) => Some(Term::Batch),
            Target::Link(_) | Target::Message(_) | Target::Messages => Some(Term::Leader),
            Target::Isr => Some(Term::MinInSyncReplicas),
            Target::Mark(_) | Target::Rules => Some(Term::HighWatermark),
        }
    }

    pub fn name(self, frame: &Frame) -> String {
        match self {
            Target::Machine(end) => endpoint_name(end),
            Target::Link(link) => format!("{} {}\u{2013}{}", words::LINK, link.from, link.to),
            Target::Message(id) => {
                let label = frame.messages.iter().find(|message| message.id == id).map(|message| message.label.clone());
                label.unwrap_or_else(|| id.to_string())
            }
            Target::Messages => words::MESSAGES.to_owned(),
            Target::Mark(_) => words::MARK.to_owned(),
            Target::Isr => words::IN_SYNC.to_owned(),
            Target::Producer(id) => endpoint_name(id.into()),
            Target::Consumer(id) => endpoint_name(id.into()),
            Target::Rules => words::RULES.to_owned(),
            Target::Knob(knob) => knob.label().to_owned(),
        }
    }
}
