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
    let lines = with_node_ids(session.map_or(help.usage, |(_, lines)| lines), world);
    let words = lines.split_inclusive([' ', '-', '=', '\n']);
    let renamed = words.map(|word| {
        let rename = |(old, new): &(&str, Option<String>)| Some([new.as_deref()?, word.strip_prefix(old)?].concat());
        stand_ins.iter().find_map(rename).unwrap_or_else(|| word.to_owned())
    });
    world.names().resolve(renamed.collect::<String>())
}

/// In an example, a single digit is a broker unless it is an option's value.
fn with_node_ids(lines: &str, world: &World) -> String {
    const SEPARATORS: [char; 6] = [' ', '\n', '-', ',', '.', '='];
    let rename = |piece: &str| {
        let ordinal: usize = piece.trim_end_matches(SEPARATORS).parse().ok().filter(|it| (1..10).contains(it))?;
        Some(format!("{}{}", world.topic.config.broker.ids().nth(ordinal - 1)?, &piece[1..]))
    };
    let words = lines.split_inclusive([' ', '\n']).flat_map(|word| {
        let has_brokers = !word.contains('=') || word.starts_with("replicas=");
        word.split_inclusive(SEPARATORS)
            .map(move |piece| rename(piece).filter(|_| has_brokers).unwrap_or_else(|| piece.into()))
    });
    words.collect()
}
