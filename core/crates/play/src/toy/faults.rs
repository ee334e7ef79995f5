//! What can be done to each machine and wire of a toy.

use super::game::Game;
use super::trouble::{FaultKind, PresentFault};
use crate::command::Link;
use crate::frame::Term;
use crate::ids::Endpoint;
use crate::narration::endpoint_name;
use crate::queries::Health;
use crate::world::World;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Place {
    Machine(Endpoint),
    Wire(Link),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fault {
    /// Such as "Crash".
    pub verb: &'static str,
    /// Such as "broker 3".
    pub subject: String,
    /// Both together.
    pub label: String,
    pub(super) change: Change,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Change {
    Script(String),
    CutOff(Endpoint),
    Reconnect(Endpoint),
}

impl Game {
    /// What can be done there, as the first world has it.
    #[must_use]
    pub fn faults(&self, place: Place) -> Vec<Fault> {
        let (world, cut_off) = (self.worlds[0].world(), &self.worlds[0].faults.cut_off);
        let fault = |subject: &String, (verb, change)| Fault {
            verb,
            subject: subject.clone(),
            label: format!("{verb} {subject}"),
            change,
        };
        match place {
            Place::Machine(id) => {
                let id = process_of(world, id);
                let of_links = match cut_off.contains(&id) {
                    true => ("Reconnect", Change::Reconnect(id)),
                    false => ("Cut off", Change::CutOff(id)),
                };
                let (verb, script) = of_process(world, &self.toy.script, id);
                [(verb, Change::Script(script)), of_links].map(|it| fault(&self.name(id), it)).into()
            }
            // Such a wire only comes back with the others of its machine.
            Place::Wire(link) if let Some(id) = cut_off.iter().find(|id| is_link_of(world, **id, link)) => {
                vec![fault(&self.name(*id), ("Reconnect", Change::Reconnect(*id)))]
            }
            Place::Wire(link) => {
                let subject = format!("the link from {} to {}", self.name(link.from), self.name(link.to));
                let is_cut = world.network.cut.contains_key(&link);
                let (verb, command) = if is_cut { ("Restore", "heal") } else { ("Cut", "cut") };
                vec![fault(&subject, (verb, Change::Script(link_line(command, link))))]
            }
        }
    }

    /// Those in the picture. A program that reads and writes is one machine.
    #[must_use]
    pub fn machines(&self) -> Vec<Endpoint> {
        let has_controllers = self.toy.terms().contains(Term::Controller);
        processes(self.worlds[0].world())
            .filter(|id| has_controllers || !matches!(id, Endpoint::Controller(_)))
            .collect()
    }

    /// What undoes each fault of the first world.
    #[must_use]
    pub fn repairs(&self) -> Vec<Fault> {
        let repair = |fault: &PresentFault| {
            let mut offered = self.faults(fault.place).into_iter();
            if fault.kind == FaultKind::CutOff { offered.next_back() } else { offered.next() }
        };
        self.worlds[0].faults.present.iter().filter_map(repair).collect()
    }

    pub(super) fn has_only_faults(&self, kinds: &[FaultKind]) -> bool {
        self.worlds.iter().flat_map(|world| world.faults.at_work()).all(|kind| kinds.contains(&kind))
    }

    /// Such as "broker 2 is down".
    pub(super) fn fault_clause(&self, fault: &PresentFault) -> String {
        match fault.place {
            Place::Machine(id) => format!("{} is {}", self.name(id), fault.kind.state()),
            Place::Wire(link) => format!("{} can't reach {}", self.name(link.to), self.name(link.from)),
        }
    }

    pub(super) fn name(&self, id: Endpoint) -> String {
        let own = self.worlds[0].world().names().resolve(id);
        match self.cast.label_of(&id.to_string()) {
            Some(label) => label.to_owned(),
            None if own != id.to_string() => own,
            None => endpoint_name(id),
        }
    }
}

/// A handler's producer runs in its consumer's process.
fn process_of(world: &World, id: Endpoint) -> Endpoint {
    match id {
        Endpoint::Producer(producer) => world.handler_with(producer).map_or(id, Endpoint::from),
        _ => id,
    }
}

/// `setup` is the toy's script, which says how a producer is started.
fn of_process(world: &World, setup: &str, id: Endpoint) -> (&'static str, String) {
    let declaration = || {
        let start = world.names().resolve(format!("producer {id}"));
        setup.lines().find(|line| line.starts_with(&start)).unwrap_or_default()
    };
    match (Health::of(world, id), id) {
        (Health::Up, _) => ("Crash", format!("crash {id}")),
        (Health::Frozen, _) => ("Thaw", format!("thaw {id}")),
        (_, Endpoint::Producer(_)) => ("Start", declaration().to_owned()),
        _ => ("Start", format!("start {id}")),
    }
}

pub(super) fn link_line(command: &str, link: Link) -> String {
    format!("{command} {}-{} both=true", link.from, link.to)
}

pub(super) fn is_link_of(world: &World, id: Endpoint, link: Link) -> bool {
    process_of(world, link.from) == id || process_of(world, link.to) == id
}

/// Every link that a machine uses, also those of a consumer's own producer.
pub(super) fn links_of(world: &World, id: Endpoint) -> Vec<Link> {
    let talk = |ends: [Endpoint; 2]| match ends {
        [Endpoint::Controller(_), Endpoint::Controller(_)] => true,
        _ => ends.iter().any(|end| matches!(end, Endpoint::Broker(_))),
    };
    let own = endpoints(world).filter(|end| process_of(world, *end) == id);
    let pairs = own.flat_map(|from| endpoints(world).map(move |to| Link { from, to }));
    pairs.filter(|link| link.from != link.to && talk([link.from, link.to])).collect()
}

fn endpoints(world: &World) -> impl Iterator<Item = Endpoint> {
    let servers = world.brokers.keys().map(|id| (*id).into()).chain(world.controllers.keys().map(|id| (*id).into()));
    servers.chain(world.producers.keys().map(|id| (*id).into())).chain(world.consumers.keys().map(|id| (*id).into()))
}

pub(super) fn processes(world: &World) -> impl Iterator<Item = Endpoint> {
    endpoints(world).filter(|id| process_of(world, *id) == *id)
}
