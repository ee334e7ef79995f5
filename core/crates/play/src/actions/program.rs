//! A consumer and its handler's producer are one process, so what is done to either is done to both.

use std::sync::Arc;

use kafka_lab_sim::application::HandlerSettings;

use super::{Action, Kind, process};
use crate::command::Command;
use crate::ids::{ConsumerIndex, Endpoint, ProducerIndex};
use crate::queries::Health;
use crate::words::endpoint_name;
use crate::world::World;

/// It, and whatever else runs in its process.
pub(super) fn parts(node: Endpoint, world: &World) -> Vec<Endpoint> {
    let other = match node {
        Endpoint::Producer(id) => world.handler_with(id).map(Endpoint::from),
        Endpoint::Consumer(id) => {
            world.consumers.get(&id).and_then(|it| it.handler()?.settings.producer).map(Endpoint::from)
        }
        Endpoint::Broker(_) | Endpoint::Controller(_) => None,
    };
    [node].into_iter().chain(other).collect()
}

/// Whether it can make a call for the learner: all of it is running, and it isn't in the middle of its own work.
pub(super) fn is_free(client: Endpoint, world: &World) -> bool {
    let is_handling = |id: ConsumerIndex| world.consumers.get(&id).is_some_and(|it| it.is_handling());
    parts(client, world)
        .into_iter()
        .all(|part| Health::of(world, part) == Health::Up && !matches!(part, Endpoint::Consumer(id) if is_handling(id)))
}

/// A producer's actions, changed to end and start its whole process.
pub(super) fn as_one_process(producer: ProducerIndex, mut actions: Vec<Action>, world: &World) -> Vec<Action> {
    let Some(at) = world.handler_with(producer).map(Endpoint::from) else { return actions };
    actions.retain(|action| match action.command() {
        Some(Command::Crash { .. }) => action.kind == Kind::Restart,
        Some(Command::Producer { id, .. }) => *id != producer,
        _ => true,
    });
    for restart in actions.iter_mut().filter(|action| action.kind == Kind::Restart) {
        restart.commands[0] = Command::Crash { at, keep: None };
        restart.commands.push(Command::Start { at });
    }
    let owner = endpoint_name(producer.into());
    actions.extend(process::lifecycle(at).into_iter().map(|action| Action { owner: owner.clone(), ..action }));
    actions
}

/// Lets every program whose calls the script has made carry on by itself.
pub(crate) fn take_overs(world: &World) -> Vec<Command> {
    let handlers = world.consumers.values().filter_map(|it| Some((it.id, &it.handler()?.settings)));
    let manual = handlers.filter(|(_, settings)| settings.is_manual);
    manual
        .map(|(consumer, settings)| {
            let settings = Arc::new(HandlerSettings { is_manual: false, ..(**settings).clone() });
            Command::Process { consumer, settings }
        })
        .collect()
}
