//! What can be done where consumers share partitions as a group: they start, stop, crash and freeze.

use kafka_lab::command::{Command, Schedule};
use kafka_lab::frame::Frame;
use kafka_lab::ids::names::NAMED;
use kafka_lab::ids::{ConsumerIndex, Endpoint};
use kafka_lab::world::{Process, World};

use super::Act;
use super::everyday::write;
use crate::platform::words::acting as words;

pub(super) fn acts(frame: &Frame, world: &World) -> Vec<Act> {
    let mut acts: Vec<Act> =
        world.producers.keys().copied().flat_map(|producer| write(frame, producer, world)).collect();
    for actor in &frame.actors {
        if let Endpoint::Consumer(consumer) = actor.id {
            acts.extend(member(consumer, world));
        }
    }
    if world.schedule == Schedule::Automatic {
        super::everyday::with_what_comes(&mut acts);
    }
    acts.extend(another(world));
    let wait =
        |does: &'static str, label: &str, ms| Act::new(words::TIME, does, label.to_owned(), vec![Command::Wait { ms }]);
    acts.push(wait(words::PASSES_SECOND, words::LET_PASS_SECOND, 1_000));
    acts.push(wait(words::PASSES_LONG, words::LET_PASS_LONG, 10_000));
    acts
}

/// What its process can do now. A button that is not there has nothing to say.
fn member(consumer: ConsumerIndex, world: &World) -> Vec<Act> {
    let act = |does: &str, command| {
        Act::new(format!("consumer {consumer}"), does, format!("{consumer}: {does}"), vec![command])
    };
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
    let last = world.consumers.values().rfind(|consumer| consumer.settings.member.is_some())?;
    let numbered = world.consumers.keys().map(|id| id.0).filter(|index| !NAMED.contains(index));
    let id = ConsumerIndex(numbered.max().unwrap_or(0).checked_add(1)?);
    let mut settings = last.settings;
    // With the same `group.instance.id`, it would replace the last member instead of joining it.
    settings.member.iter_mut().for_each(|member| member.instance_id = None);
    let start = Command::Consumer { id, settings };
    let does = format!("{} {id}", words::START);
    Some(Act::new(words::GROUP, does.clone(), does, vec![start]))
}
