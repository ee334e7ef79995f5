//! Tab completion. It reads the world directly, so that pressing Tab doesn't change a run.

use crate::builtins::{BUILTINS, deployments, options};
use crate::client::addresses;
use crate::host::Host;
use crate::tools::{self, TOOLS};
use kafka_lab_model::settings::{SETTINGS, Scope};
use kafka_lab_sim::client::admin::group_config_names;
use kafka_lab_sim::command::reference::{CommandDoc, parameters};
use kafka_lab_sim::command::{HELP, Known, complete_with_names};
use kafka_lab_sim::world::World;
use std::collections::BTreeSet;

pub(crate) fn complete(host: &Host, line: &str) -> Vec<String> {
    let command = last_command(line);
    let (before, partial) = command.rsplit_once(char::is_whitespace).unwrap_or(("", command));
    let words: Vec<_> = before.split_whitespace().collect();
    let candidates = match words[..] {
        [] | ["help"] => {
            let folder = partial.trim_end_matches(|c| c != '/');
            let others = BUILTINS.iter().map(|(name, _)| *name).chain(HELP.iter().map(|it| it.word));
            TOOLS.iter().map(|tool| format!("{folder}{}.sh", tool.name)).chain(others.map(str::to_owned)).collect()
        }
        [.., "<" | ">" | ">>"] => values(host, "FILE"),
        [name, ..] if let Some(tool) = tools::find(name) => {
            match words.last().and_then(|word| tool.flag(word.strip_prefix("--")?)).filter(|flag| flag.needs_value()) {
                Some(flag)
                    if tool.name == "kafka-configs" && words.iter().any(|it| ["groups", "--group"].contains(it)) =>
                {
                    group_config_values(host, flag.value)
                }
                Some(flag) => values(host, flag.value),
                None => tool
                    .flags()
                    .map(|flag| format!("--{}", flag.name))
                    .chain(tool.commands.iter().map(|it| it.0.into()))
                    .collect(),
            }
        }
        ["settings" | "redeploy" | "scale"] => deployments::names(host.gateway.borrow().world()),
        ["redeploy", target, ..] => deployments::setting_names(host.gateway.borrow().world(), target),
        [name, ..] if BUILTINS.iter().any(|(other, _)| *other == name) => values(host, "FILE"),
        _ if partial.starts_with("topic=") => {
            values(host, "TOPIC").iter().map(|name| format!("topic={name}")).collect()
        }
        [verb, ref given @ ..] => {
            [complete_command(host.gateway.borrow().world(), command), remaining_options(verb, given)].concat()
        }
    };
    Vec::from_iter(candidates.into_iter().filter(|word| word.starts_with(partial)).collect::<BTreeSet<_>>())
}

/// The options that a lab command can still take, once it has its other arguments.
fn remaining_options(verb: &str, given: &[&str]) -> Vec<String> {
    let has_arguments =
        |doc: &&CommandDoc| parameters(doc.help.usage).iter().filter(|it| it.name.is_none()).count() <= given.len();
    let all = CommandDoc::find(verb).filter(has_arguments).into_iter().flat_map(CommandDoc::options);
    all.map(|it| format!("{}=", options::name(it)))
        .filter(|it| !given.iter().any(|word| word.starts_with(it)))
        .collect()
}

/// The values and meanings of the options of the lab command that a line ends in.
pub(crate) fn describe_options(host: &Host, line: &str) -> Vec<(&'static str, String)> {
    let words: Vec<_> = last_command(line).split_whitespace().collect();
    let Some(doc) = words.first().and_then(|verb| CommandDoc::find(verb)) else { return Vec::new() };
    // Any other command starts from the defaults.
    let topic = words.iter().find_map(|word| word.strip_prefix("topic=")).filter(|_| doc.help.word == "config");
    options::describe(&host.gateway.borrow(), doc, topic)
}

fn last_command(line: &str) -> &str {
    line.rsplit(['|', ';', '&']).next().unwrap_or(line).trim_start().trim_start_matches("$ ")
}

/// Completes one of the lab's own commands, with this world's clients and messages.
#[must_use]
pub fn complete_command(world: &World, line: &str) -> Vec<String> {
    let producers = world.producers.keys().map(ToString::to_string);
    let known = Known {
        clients: producers.chain(world.consumers.keys().map(ToString::to_string)).collect(),
        messages: world.network.on_the_way.keys().map(ToString::to_string).collect(),
    };
    complete_with_names(line, &known, world.names())
}

fn group_config_values(host: &Host, placeholder: &str) -> Vec<String> {
    match placeholder {
        "ENTITY" | "GROUP" => [values(host, "GROUP"), values(host, "SHARE-GROUP")].concat(),
        "SETTING=VALUE" => group_config_names().map(|name| format!("{name}=")).collect(),
        _ => values(host, placeholder),
    }
}

/// The values for a flag's placeholder.
fn values(host: &Host, placeholder: &str) -> Vec<String> {
    let gateway = host.gateway.borrow();
    let (world, names) = (gateway.world(), gateway.world().names());
    match placeholder {
        "TOPIC" | "TOPICS" | "ENTITY" => {
            world.partitions_of_users().iter().filter(|id| id.index == 0).map(|id| names.resolve(id.topic)).collect()
        }
        "GROUP" => {
            let loaded = world.brokers.values().flat_map(|broker| broker.groups.keys()).map(|id| names.resolve(id));
            loaded
                .chain(world.partition_views().flat_map(|it| it.state.committed.keys()).map(|id| names.resolve(id)))
                .collect()
        }
        "SHARE-GROUP" => {
            world.features().iter().flat_map(|it| it.share_groups.keys()).map(ToString::to_string).collect()
        }
        "WHEN" => tools::TIMES.map(String::from).into(),
        "BROKER" => gateway.nodes().map(|(_, node)| node.to_string()).collect(),
        "HOST:PORT" => addresses(host).into_iter().map(|(_, address)| address).collect(),
        "FILE" => host.files.borrow().keys().cloned().collect(),
        "SETTING=VALUE" => {
            SETTINGS.iter().filter(|it| it.scope == Scope::Topic).map(|it| format!("{}=", it.name)).collect()
        }
        choices => choices.split('|').filter(|it| it.starts_with(char::is_lowercase)).map(str::to_owned).collect(),
    }
}
