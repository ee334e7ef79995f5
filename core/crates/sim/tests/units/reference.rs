//! The reference of the script language agrees with its parser.

use crate::command::reference::*;
use crate::command::{Command, ConsumerSettings, Script, TopicChange};
use crate::features::ShareConsumer;
use crate::timeline::Run;
use std::collections::BTreeSet;
use std::sync::Arc;

#[test]
fn the_parser_reads_exactly_the_documented_options() {
    for command in REFERENCE {
        // One set's options may rule out another's, so each gets its own line.
        let requires = command.option_sets.iter().map(|set| set.requires).chain([""]);
        let lines = requires.map(|requires| format!("{} {requires}", command.help.usage));
        let read: BTreeSet<_> = lines.flat_map(|line| parameters(&line)).filter_map(|it| it.name).collect();
        let mut documented: Vec<_> = command.options().map(|option| option.name).collect();
        documented.sort_unstable();
        assert_eq!(documented, Vec::from_iter(read), "{}", command.help.usage);
    }
}

fn fill_in(settings: &mut TopicChange) {
    let log = settings.log.of(None).unwrap_or_default();
    *settings = settings.of(Default::default()).into();
    settings.log = log.into();
}

/// Parses a line, and fills in the settings that the simulation would otherwise fill in later.
fn parse_with_defaults(line: &str) -> Option<Command> {
    let parse = |version| Script::parse(&format!("version {version}\n{line}")).script.lines.pop();
    let mut command = parse(1).or_else(|| parse(4))?.command;
    if let Command::AddPartition(new) = &mut command {
        fill_in(&mut Arc::make_mut(new).settings);
    }
    match &mut command {
        Command::Cluster { settings: cluster, .. } => cluster.log = Some(cluster.log.unwrap_or_default()),
        Command::Topic { settings, .. } => fill_in(settings),
        _ => {}
    }
    Some(command)
}

/// A share consumer's command only has the options that were given, so its defaults show in the world.
fn started_consumer(line: &str) -> (ConsumerSettings, ShareConsumer) {
    let run = Run::play(&Script::parse(&format!("version 3\ncluster brokers=1\n{line}")).script);
    let consumer = run.end().consumers.values().next().expect(line);
    (consumer.settings, run.end().share_consumer(consumer.id).expect(line).clone())
}

#[test]
fn omitting_an_option_has_the_documented_effect() {
    // `config` has no defaults: it only changes the settings that it names.
    for command in REFERENCE.iter().filter(|command| command.help.word != "config") {
        for set in command.option_sets {
            for OptionDoc { name, default, .. } in set.options {
                let others = command.help.usage.split(' ').filter(|word| !word.starts_with(&format!("{name}=")));
                let line = others.chain([set.requires]).collect::<Vec<_>>().join(" ");
                let omitted = parse_with_defaults(&line);
                assert_eq!(omitted.is_none(), matches!(default, DefaultValue::Required), "{line}: {name}");
                let DefaultValue::Value(value) = default else { continue };
                let explicit = format!("{line} {name}={}", value());
                if command.help.word == "share-consumer" {
                    assert_eq!(started_consumer(&explicit), started_consumer(&line), "{name}");
                } else {
                    assert_eq!(parse_with_defaults(&explicit), omitted, "{name}");
                }
            }
        }
    }
}
