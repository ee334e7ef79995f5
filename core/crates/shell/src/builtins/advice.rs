//! Names the Kafka command for something that a lab command can't do.

use kafka_lab_model::settings::Scope;
use kafka_lab_sim::client::admin::{ConfigResource, is_dynamic, parse_config};
use kafka_lab_sim::command::reference::aliases;
use kafka_lab_sim::world::World;

pub(super) fn kafka_instead(world: &World, verb: &str, args: &[&str]) -> Option<String> {
    let options: Vec<_> = args.iter().filter_map(|word| word.split_once('=')).collect();
    match verb {
        "config" | "cluster" => broker_settings(verb, &options),
        "seek" => reset_group(world, args.iter().find(|word| !word.contains('='))?, &options),
        _ => None,
    }
}

fn command(tool: &str, flags: &str) -> String {
    format!("kafka-{tool}.sh --bootstrap-server localhost:9092 {flags}")
}

fn value<'a>(options: &[(&str, &'a str)], name: &str) -> Option<&'a str> {
    options.iter().find(|(other, _)| *other == name).map(|(_, value)| *value)
}

fn broker_settings(verb: &str, options: &[(&str, &str)]) -> Option<String> {
    let is_of = |scope, name: &str| parse_config(scope, name, "").is_some();
    let broker = value(options, "broker");
    let means_brokers = verb == "cluster" || broker.is_some();
    let mut settings = Vec::new();
    for &(name, value) in options.iter().filter(|(name, _)| means_brokers || !is_of(Scope::Topic, name)) {
        let name = aliases("cluster").find(|(_, of_topic)| *of_topic == name).map_or(name, |(alias, _)| alias);
        if is_dynamic(name) {
            settings.push((name, value));
        } else if is_of(Scope::Broker, name) {
            let in_ms = name.rsplit_once('.').map(|(stem, _)| format!("{stem}.ms")).filter(|name| is_dynamic(name));
            let instead = in_ms.map_or("Set it on a script's `cluster` line.".into(), |name| format!("Use {name}."));
            return Some(format!("As in Kafka, {name} can't change while a broker runs. {instead}"));
        }
    }
    let entity = broker.map_or("--entity-default".into(), |id| format!("--entity-name {id}"));
    let configs = |action: &str| command("configs", &format!("--entity-type brokers {entity} {action}"));
    if settings.is_empty() {
        let [describe, alter] = ["--describe --all", "--alter --add-config NAME=VALUE"].map(configs);
        return broker.map(|_| format!("To see or change a broker's settings, use:\n{describe}\n{alter}"));
    }
    let pairs = settings.iter().map(|(name, value)| match value.contains(',') {
        true => format!("'{name}=[{value}]'"),
        false => format!("{name}={value}"),
    });
    let alter = configs(&format!("--alter --add-config {}", crate::tools::join(pairs, ",")));
    let needs_default =
        |name| ConfigResource::BrokerDefaults.simulates(name) && !ConfigResource::Broker(0).simulates(name);
    let caveat = settings.iter().find(|(name, _)| broker.is_some() && needs_default(name));
    let caveat = caveat.map(|(name, _)| format!("The lab only simulates {name} for all brokers (--entity-default). "));
    Some(format!("{}To change a broker's settings, use:\n{alter}", caveat.unwrap_or_default()))
}

fn reset_group(world: &World, name: &str, options: &[(&str, &str)]) -> Option<String> {
    let (names, offset) = (world.names(), value(options, "offset"));
    let is_named_offset = matches!(offset, Some("earliest" | "latest"));
    let group = match names.consumer(name).and_then(|id| world.consumers.get(&id)) {
        Some(consumer) => consumer.settings.member.filter(|_| is_named_offset)?.group,
        None => names.group(name)?,
    };
    let target = match offset {
        Some(number) if !is_named_offset => format!("offset {number}"),
        _ => offset.unwrap_or("earliest").to_owned(),
    };
    let scope = match value(options, "partition").and_then(|it| it.rsplit_once('-')) {
        Some((topic, index)) => format!("--topic {topic}:{index}"),
        None => value(options, "topic").map_or("--all-topics".into(), |topic| format!("--topic {topic}")),
    };
    let reset = command("consumer-groups", &format!("--group {group} --reset-offsets {scope} --to-{target} --execute"));
    Some(names.resolve(format!(
        "`seek` moves one consumer to a numbered offset. To move group {group}, `close` its members, run this, and \
         `start` them:\n{reset}"
    )))
}
