//! What can be done where consumers share partitions as a group: they start, stop, crash and freeze.

use kafka_lab_model::ids::{ConsumerIndex, Endpoint};
use kafka_lab_sim::command::Command;
use kafka_lab_sim::world::{Process, World};
use kafka_lab_view::frame::Frame;

use super::Act;
use super::everyday::write;
use web_platform::words::acting as words;

pub(super) fn acts(frame: &Frame, world: &World) -> Vec<Act> {
    let mut acts: Vec<Act> =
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
fn member(consumer: ConsumerIndex, world: &World) -> Vec<Act> {
    let act = |does, command| Act::by(consumer.into(), does, vec![command]);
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
fn another(world: &World) -> Option<Act> {
    let last = world.consumers.values().rfind(|consumer| consumer.membership.is_some())?;
    let id = ConsumerIndex(super::knobs::last_numbered(world.consumers.keys().map(|id| id.0)).checked_add(1)?);
    let mut settings = last.settings;
    // With the same `group.instance.id`, it would replace the last member instead of joining it.
    settings.member.iter_mut().for_each(|member| member.instance_id = None);
    let start = Command::Consumer { id, settings };
    let does = format!("{} {id}", words::START);
    Some(Act::new(words::GROUP, does.clone(), does, vec![start]))
}
