//! A client's current settings, and the lines that start it with some of them changed.

use crate::command::GroupProtocol;
use crate::command::reference::{CommandDoc, DefaultValue, OptionDoc};
use crate::ids::Endpoint;
use crate::world::World;

use super::clients::{start_consumer, start_producer};
use super::lines;
pub use super::zones::options as client_options;

const PRODUCER: &str = "acks enable.idempotence retries linger.ms batch.size max.request.size buffer.memory \
                        max.block.ms request.timeout.ms delivery.timeout.ms";
const CONSUMER: &str = "max.poll.records auto.offset.reset enable.auto.commit isolation.level";
const SHARE_CONSUMER: &str = "max.poll.records share.acquire.mode share.acknowledgement.mode";
const MEMBER: &str = "max.poll.interval.ms group.protocol";
const CLASSIC_MEMBER: &str = "session.timeout.ms heartbeat.interval.ms";
const HANDLER: &str = "retries on.error dead.letter.topic";

/// Setting the first of a pair drops the second, which could contradict it.
const OVERRIDES: [(&str, &str); 4] = [
    ("group.id", "group"),
    ("acks", "enable.idempotence"),
    ("on.error", "dead.letter.topic"),
    ("dead.letter.topic", "on.error"),
];

#[derive(Clone, Debug)]
pub struct Setting {
    pub name: &'static str,
    /// Empty if it isn't set.
    pub value: String,
    /// It belongs to the application's handler, not to Kafka's client.
    pub is_application: bool,
}

fn find_option(verb: &str, name: &str) -> Option<&'static OptionDoc> {
    CommandDoc::find(verb)?.options().find(|option| option.name == name)
}

fn value_in<'a>(line: &'a str, name: &str) -> Option<&'a str> {
    line.split(' ').find_map(|pair| pair.strip_prefix(name)?.strip_prefix('='))
}

fn read(line: &str, names: &'static str) -> Vec<Setting> {
    let verb = line.split(' ').next().unwrap_or_default();
    let setting = |name| {
        let value = match (value_in(line, name), find_option(verb, name).map(|it| it.default)) {
            (Some(value), _) => value.to_owned(),
            _ if name == "on.error" && value_in(line, "dead.letter.topic").is_some() => String::new(),
            (None, Some(DefaultValue::Value(default))) => default(),
            _ => String::new(),
        };
        Setting { name, value, is_application: verb == "process" }
    };
    names.split(' ').map(setting).collect()
}

/// The settings that an operator usually looks at.
#[must_use]
pub fn current(world: &World, client: Endpoint) -> Vec<Setting> {
    let mut settings = Vec::new();
    match client {
        Endpoint::Producer(id) if let Some(it) = world.producers.get(&id).map(|it| it.settings) => {
            let line = format!("producer {it} retries={} enable.idempotence={}", it.retries, it.idempotence);
            settings = read(&line, PRODUCER);
            settings.extend(
                it.transactional_id.iter().flat_map(|_| read(&line, "transactional.id transaction.timeout.ms")),
            );
        }
        Endpoint::Consumer(id) if let Some(it) = world.consumers.get(&id) => {
            let (line, member) = (start_consumer(world, id, it, it.settings), it.settings.member);
            let classic = member.filter(|member| member.protocol == GroupProtocol::Classic);
            let own = if world.share_consumer(id).is_some() { SHARE_CONSUMER } else { CONSUMER };
            let rack = value_in(&line, "client.rack").map(|_| "client.rack");
            let names = [Some(own), rack, member.map(|_| MEMBER), classic.map(|_| CLASSIC_MEMBER)];
            settings.extend(names.into_iter().flatten().flat_map(|names| read(&line, names)));
            settings.extend(it.handler().iter().flat_map(|it| read(&format!("process{}", it.settings), HANDLER)));
        }
        _ => {}
    }
    settings.iter_mut().for_each(|setting| world.names().resolve_in(&mut setting.value));
    settings
}

/// An empty value restores the default.
fn merge(line: &str, changes: &[(&str, &str)]) -> String {
    let is_replaced = |old| changes.iter().any(|(name, _)| *name == old || OVERRIDES.contains(&(name, old)));
    let kept = line.split(' ').filter(|word| !word.split_once('=').is_some_and(|(name, _)| is_replaced(name)));
    let added = changes.iter().filter(|(_, value)| !value.is_empty()).map(|(name, value)| format!("{name}={value}"));
    kept.map(str::to_owned).chain(added).collect::<Vec<_>>().join(" ")
}

/// The lines that start a stopped client with these changes. The parser decides whether they are valid.
#[must_use]
pub fn start_with(world: &World, client: Endpoint, changes: &[(&str, &str)]) -> String {
    let mut script = Vec::new();
    match client {
        Endpoint::Producer(id) if let Some(it) = world.producers.get(&id) => {
            script.push(merge(&start_producer(world, id, id, it.settings), changes));
        }
        Endpoint::Consumer(id) if let Some(it) = world.consumers.get(&id) => {
            let (of_handler, of_client): (Vec<_>, Vec<_>) =
                changes.iter().copied().partition(|(name, _)| find_option("process", name).is_some());
            let assigned = world.places(id).next().filter(|_| it.settings.assigned);
            let partition = assigned.map(|(partition, _)| format!(" partition={partition}")).unwrap_or_default();
            script.push(merge(&(start_consumer(world, id, it, it.settings) + &partition), &of_client));
            if !of_handler.is_empty() {
                let handler = it.handler().map(|it| it.settings.to_string()).unwrap_or_default();
                let mut process = merge(&format!("process {id}{handler}"), &of_handler);
                if value_in(&process, "dead.letter.topic").is_some() && value_in(&process, "producer").is_none() {
                    script.push(format!("producer {id}-out"));
                    process += &format!(" producer={id}-out");
                }
                script.push(process);
            }
        }
        _ => {}
    }
    world.names().resolve(lines(script))
}
