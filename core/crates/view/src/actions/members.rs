//! What can be done where consumers share partitions as a group: they start, stop, crash and freeze.

use crate::frame::Frame;
use kafka_lab_model::ids::{ConsumerIndex, Endpoint};
use kafka_lab_sim::command::Command;
use kafka_lab_sim::world::{Process, World};

use super::Action;
use super::everyday::write;
use super::words;

pub(super) fn acts(frame: &Frame, world: &World) -> Vec<Action> {
    let mut acts: Vec<Action> =
        world.producers.keys().copied().flat_map(|producer| write(frame, producer, world)).collect();
    for actor in &frame.actors {
        if let Endpoint::Consumer(consumer) = actor.id {
            acts.extend(member(consumer, world));
        }
    }
    super::everyday::with_what_comes(&mut acts, world);
    acts.extend(another(world));
    acts
}

/// What its process can do now. A button that is not there has nothing to say.
pub(super) fn member(consumer: ConsumerIndex, world: &World) -> Vec<Action> {
    let act = |does, command| Action::by(consumer.into(), does, vec![command]);
    let at = Endpoint::Consumer(consumer);
    match world.process(at) {
        Process::Up => vec![
            act(words::COMMIT, Command::Commit { consumer }),
            act(words::STOP, Command::Close { consumer }),
            act(words::CRASH, Command::Crash { at, keep: None }),
            act(words::FREEZE, Command::Freeze { at }),
        ],
        Process::Frozen => vec![act(words::THAW, Command::Thaw { at })],
        Process::Down { .. } => vec![act(words::START, Command::Start { at })],
    }
}

/// One more like the last one.
pub(super) fn another(world: &World) -> Option<Action> {
    let last = world.consumers.values().rfind(|consumer| consumer.membership.is_some())?;
    let id = ConsumerIndex(super::knobs::last_numbered(world.consumers.keys().map(|id| id.0)).checked_add(1)?);
    let mut settings = last.settings;
    // With the same `group.instance.id`, it would replace the last member instead of joining it.
    settings.member.iter_mut().for_each(|member| member.instance_id = None);
    let start = Command::Consumer { id, settings };
    let does = format!("{} {id}", words::START);
    Some(Action::new(words::GROUP, does.clone(), does, vec![start]))
}
