//! The examples in the terminal's `help`, with the names of a running cluster.

use crate::command::CommandHelp;
use crate::command::words::SESSIONS;
use crate::world::World;

/// Lines to type one after another: the command, with whatever it needs first.
#[must_use]
pub fn example(help: &CommandHelp, world: &World) -> String {
    let session = SESSIONS.iter().find(|(word, _)| *word == help.word && world.infers_topics());
    let producer = world.producers.values().find(|it| !it.is_closed()).map(|it| it.id.to_string());
    let consumer = world.consumers.keys().next().map(ToString::to_string);
    let topic = world.user_topics().first().map(ToString::to_string);
    let stand_ins = [("p1", producer), ("c1", consumer), ("t1", topic)];
    let words = session.map_or(help.usage, |(_, lines)| lines).split_inclusive([' ', '-', '=', '\n']);
    let renamed = words.map(|word| {
        let rename = |(old, new): &(&str, Option<String>)| Some([new.as_deref()?, word.strip_prefix(old)?].concat());
        stand_ins.iter().find_map(rename).unwrap_or_else(|| word.to_owned())
    });
    world.names().resolve(renamed.collect::<String>())
}
