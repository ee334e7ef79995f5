//! What can be done to each machine and wire of a toy.

use crate::command::Link;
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
    pub(super) script: String,
}

/// `setup` is the toy's script, which says how a producer is started. `name` gives an endpoint's display name.
pub(super) fn offered(world: &World, setup: &str, place: Place, name: &dyn Fn(Endpoint) -> String) -> Vec<Fault> {
    let subject = match place {
        Place::Machine(id) => name(face(world, id)),
        Place::Wire(link) => format!("the link from {} to {}", name(link.from), name(link.to)),
    };
    let fault = |(verb, script)| Fault { verb, subject: subject.clone(), label: format!("{verb} {subject}"), script };
    match place {
        Place::Machine(id) => [of_process(world, setup, id), of_links(world, id)].into_iter().map(fault).collect(),
        Place::Wire(link) if world.network.cut.contains_key(&link) => vec![fault(("Restore", line("heal", link)))],
        Place::Wire(link) => vec![fault(("Cut", line("cut", link)))],
    }
}

/// A program that reads and writes is drawn as its producer, and has that one's name.
fn face(world: &World, id: Endpoint) -> Endpoint {
    let own = world.producers.keys().find(|producer| world.handler_with(**producer).map(Endpoint::from) == Some(id));
    own.map_or(id, |producer| (*producer).into())
}

fn of_process(world: &World, setup: &str, id: Endpoint) -> (&'static str, String) {
    let declaration = || setup.lines().find(|line| line.starts_with(&format!("producer {id}"))).unwrap_or_default();
    match (Health::of(world, id), id) {
        (Health::Up, _) => ("Crash", format!("crash {id}")),
        (Health::Frozen, _) => ("Thaw", format!("thaw {id}")),
        (_, Endpoint::Producer(_)) => ("Start", declaration().to_owned()),
        _ => ("Start", format!("start {id}")),
    }
}

fn of_links(world: &World, id: Endpoint) -> (&'static str, String) {
    let (verb, command) = if is_cut_off(world, id) { ("Reconnect", "heal") } else { ("Cut off", "cut") };
    (verb, links_of(world, id).into_iter().map(|link| line(command, link)).collect())
}

fn line(command: &str, link: Link) -> String {
    format!("{command} {}-{} both=true\n", link.from, link.to)
}

/// Every link that a machine uses, also those of a consumer's own producer.
fn links_of(world: &World, id: Endpoint) -> Vec<Link> {
    let is_own = |end: &Endpoint| match (*end, id) {
        (Endpoint::Producer(producer), Endpoint::Consumer(consumer)) => world.handler_with(producer) == Some(consumer),
        _ => *end == id,
    };
    let talk = |ends: [Endpoint; 2]| match ends {
        [Endpoint::Controller(_), Endpoint::Controller(_)] => true,
        _ => ends.iter().any(|end| matches!(end, Endpoint::Broker(_))),
    };
    let pairs = endpoints(world).filter(is_own).flat_map(|from| endpoints(world).map(move |to| Link { from, to }));
    pairs.filter(|link| link.from != link.to && talk([link.from, link.to])).collect()
}

pub(super) fn endpoints(world: &World) -> impl Iterator<Item = Endpoint> {
    let servers = world.brokers.keys().map(|id| (*id).into()).chain(world.controllers.keys().map(|id| (*id).into()));
    servers.chain(world.producers.keys().map(|id| (*id).into())).chain(world.consumers.keys().map(|id| (*id).into()))
}

pub(super) fn is_cut_off(world: &World, id: Endpoint) -> bool {
    !world.network.cut.is_empty() && links_of(world, id).iter().all(|link| world.network.cut.contains_key(link))
}

/// Each fault as a clause, such as "broker 2 is down". A consumer that was closed is none.
pub(super) fn present(world: &World) -> Vec<String> {
    let is_program = |id: &Endpoint| !matches!(id, Endpoint::Producer(id) if world.handler_with(*id).is_some());
    let of_machine = |id: Endpoint| {
        let state = match Health::of(world, id) {
            Health::Crashed => Some("down"),
            Health::Frozen => Some("frozen"),
            _ => is_cut_off(world, id).then_some("cut off"),
        };
        Some(format!("{} is {}", endpoint_name(face(world, id)), state?))
    };
    let is_alone = |link: &&Link| link.from < link.to && !is_cut_off(world, link.from) && !is_cut_off(world, link.to);
    let of_link = |link: &Link| format!("{} can't reach {}", endpoint_name(link.to), endpoint_name(link.from));
    let links = world.network.cut.keys().filter(is_alone).map(of_link);
    endpoints(world).filter(is_program).filter_map(of_machine).chain(links).collect()
}
