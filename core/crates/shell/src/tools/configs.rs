//! `kafka-configs.sh`.

use super::text::{duplicates, join, or_else};
use super::{Args, Tool, connect};
use crate::client::admin::{Admin, Route};
use crate::failure::{Failure, Outcome, terse, unsupported};
use crate::process::Process;
use kafka_lab_sim::client::admin::{ConfigOp, ConfigResource, ConfigSource, ListConfigResourcesRequest};
use std::collections::BTreeSet;

pub(super) const TOOL: Tool = Tool {
    name: "kafka-configs",
    summary: "Shows and changes the settings of topics, groups and running brokers.",
    commands: &[],
    flags: "
        describe: Prints the settings that were set on an entity.
        all: With --describe, also prints inherited settings.
        alter: Changes settings.
        add-config SETTING=VALUE: What to set, as in a=1,b=[x,y].
        add-config-file FILE: What to set, as a properties file.
        delete-config NAMES: The settings to inherit again.
        entity-type topics|brokers|groups: The kind of entity.
        entity-name ENTITY: A topic's or a group's name, or a broker's id.
        entity-default: The defaults for all brokers.
        topic TOPIC: Short for a topic's type and name.
        group GROUP: Short for a group's type and name.
        broker BROKER: Short for a broker's type and id.
        broker-defaults: Short for the brokers' type and --entity-default.",
    unsupported: "--bootstrap-controller --broker-logger --client --client-defaults --client-metrics --ip
        --ip-defaults --user --user-defaults",
    run: |process, args| Box::pin(run(process, args)),
    report: |_, args, exception| {
        let words = args.words.join(" ");
        Failure::Terse(format!("Error while executing config command with args '{words}'\n{}", exception.trace()))
    },
};

const ENTITY_TYPES: [&str; 8] =
    ["topics", "clients", "users", "brokers", "ips", "client-metrics", "groups", "broker-loggers"];

pub(super) fn note_unsimulated<'a>(
    process: &Process,
    resource: &ConfigResource,
    names: impl Iterator<Item = &'a String>,
) {
    for name in names.filter(|name| !resource.simulates(name)) {
        let scope = if ConfigResource::BrokerDefaults.simulates(name) { " for a single broker" } else { "" };
        process.note(&format!("{name} is stored, but the lab doesn't simulate it{scope}."));
    }
}

/// The entity type, and the entity if one is named.
fn entity(args: &Args) -> Outcome<(&str, Option<ConfigResource>)> {
    let (mut types, shorthands) =
        (args.values("entity-type"), args.among(&["topic", "group", "broker", "broker-defaults"]));
    types.extend(shorthands.iter().map(|flag| match *flag {
        "topic" => "topics",
        "group" => "groups",
        _ => "brokers",
    }));
    if let Some(repeated) = duplicates(&types) {
        return terse(format!("Duplicate entity type(s) specified: {repeated}"));
    }
    if !args.has("bootstrap-server") {
        return terse("Either --bootstrap-server or --bootstrap-controller must be specified.");
    }
    let kind = match types[..] {
        [] => return terse("At least one entity type must be specified"),
        [kind @ ("topics" | "brokers" | "groups")] => kind,
        ["topics" | "brokers" | "groups", ..] => {
            return terse("Only 'users' and 'clients' entity types may be specified together");
        }
        [kind, ..] if ENTITY_TYPES.contains(&kind) => return unsupported(format!("the entity type {kind}")),
        [kind, ..] => {
            return terse(format!(
                "Invalid entity type {kind}, the entity type must be one of {} with a --bootstrap-server or \
                 --bootstrap-controller argument",
                ENTITY_TYPES.join(", ")
            ));
        }
    };
    if !shorthands.is_empty() && (args.has("entity-name") || args.has("entity-default")) {
        return terse("--entity-{type,name,default} should not be used in conjunction with specific entity flags");
    }
    let name = args.value("entity-name")?.or(args.value("topic")?).or(args.value("group")?).or(args.value("broker")?);
    let resource = match (kind, name, args.has("entity-default") || args.has("broker-defaults")) {
        (_, Some(_), true) => return terse("An entity name must be specified for every entity type"),
        ("topics" | "groups", _, true) if args.has("describe") => {
            return terse(format!("--entity-default must not be specified with --describe of {kind}"));
        }
        ("topics", name, _) => name.map(|name| ConfigResource::Topic(name.to_owned())),
        ("groups", name, _) => name.filter(|it| !it.is_empty()).map(|name| ConfigResource::Group(name.to_owned())),
        (_, None, is_default) => is_default.then_some(ConfigResource::BrokerDefaults),
        (_, Some(id), _) if let Ok(node) = id.parse() => Some(ConfigResource::Broker(node)),
        (_, Some(id), _) => {
            return terse(format!("The entity name for brokers must be a valid integer broker id, but it is: {id}"));
        }
    };
    Ok((kind, resource))
}

/// `None` for the brokers' defaults.
fn kind_and_name(resource: &ConfigResource) -> Option<(&'static str, String)> {
    match resource {
        ConfigResource::Topic(name) => Some(("topic", name.clone())),
        ConfigResource::Group(name) => Some(("group", name.clone())),
        ConfigResource::Broker(node) => Some(("broker", node.to_string())),
        _ => None,
    }
}

async fn run(process: &Process, args: &Args) -> Outcome {
    let action = args.action(&["describe", "alter"])?;
    args.forbid("describe", &["add-config", "add-config-file", "delete-config"])?;
    match (action, entity(args)?) {
        ("alter", (_, Some(resource))) => alter(process, args, resource).await,
        ("alter", (kind @ ("topics" | "groups"), None)) => {
            terse(format!("An entity name must be specified with --alter of {kind}"))
        }
        ("alter", _) => {
            terse("An entity-name or default entity must be specified with --alter of users, clients, brokers or ips")
        }
        (_, (kind, wanted)) => {
            let admin = connect(process, args)?;
            let mut resources = match &wanted {
                Some(group @ ConfigResource::Group(_)) if args.has("all") => vec![group.clone()],
                _ => list(&admin, kind).await?,
            };
            resources.retain(|resource| wanted.as_ref().is_none_or(|wanted| wanted == resource));
            if let Some((kind, name)) = wanted.as_ref().and_then(kind_and_name).filter(|_| resources.is_empty()) {
                outln!(process, "The {kind} '{name}' doesn't exist and doesn't have dynamic config.");
            }
            for resource in &resources {
                describe(process, args, &admin, resource).await?;
            }
            Ok(())
        }
    }
}

async fn list(admin: &Admin<'_>, kind: &str) -> Outcome<Vec<ConfigResource>> {
    Ok(match kind {
        "topics" => admin.topics().await?.into_iter().map(|it| ConfigResource::Topic(it.name)).collect(),
        "groups" => {
            let mut names: BTreeSet<_> = admin.groups().await?.into_iter().map(|it| it.group_id).collect();
            for resource in admin.call(Route::Any, ListConfigResourcesRequest).await? {
                if let ConfigResource::Group(name) = resource {
                    names.insert(name);
                }
            }
            names.into_iter().map(ConfigResource::Group).collect()
        }
        _ => {
            let brokers = admin.brokers().await?.into_iter().map(ConfigResource::Broker);
            brokers.chain([ConfigResource::BrokerDefaults]).collect()
        }
    })
}

async fn alter(process: &Process, args: &Args, resource: ConfigResource) -> Outcome {
    match args.among(&["add-config", "add-config-file", "delete-config"])[..] {
        [] => {
            return terse(
                "At least one of --add-config, --add-config-file, or --delete-config must be specified with --alter",
            );
        }
        [_, "add-config-file", ..] => return terse("Only one of --add-config or --add-config-file must be specified"),
        _ => {}
    }
    let (mut added, mut in_brackets) = (args.file_properties(process, "add-config-file")?, false);
    let is_separator = |c| {
        in_brackets = c == '[' || in_brackets && c != ']';
        c == ',' && !in_brackets
    };
    for pair in args.value("add-config")?.unwrap_or("").split_terminator(is_separator) {
        let Some((name, value)) = pair.split_once('=') else {
            return terse(
                "requirement failed: Invalid entity config: all configs to be added must be in the format \"key=val\" \
                 or  \"key=[val1,val2]\" to group values which contain commas.",
            );
        };
        added.insert(name.trim().to_owned(), value.replace(['[', ']'], "").trim().to_owned());
    }
    let deleted = args.values("delete-config").into_iter().flat_map(|names| names.split(','));
    let mut ops: Vec<_> = deleted.map(|name| (name.trim().to_owned(), ConfigOp::Delete)).collect();
    ops.extend(added.iter().map(|(name, value)| (name.clone(), ConfigOp::Set(value.clone()))));
    connect(process, args)?.alter_config(resource.clone(), ops).await?;
    match kind_and_name(&resource) {
        Some((kind, name)) => outln!(process, "Completed updating config for {kind} {name}."),
        None => outln!(process, "Completed updating default config for brokers in the cluster."),
    }
    note_unsimulated(process, &resource, added.keys());
    Ok(())
}

async fn describe(process: &Process, args: &Args, admin: &Admin<'_>, resource: &ConfigResource) -> Outcome {
    let (shows_all, mut entries) = (args.has("all"), admin.describe_config(resource).await?);
    if let Some((kind, name)) = kind_and_name(resource) {
        outln!(process, "{} configs for {kind} {name} are:", if shows_all { "All" } else { "Dynamic" });
        let own = match kind {
            "topic" => ConfigSource::DynamicTopic,
            "group" => ConfigSource::DynamicGroup,
            _ => ConfigSource::DynamicBroker,
        };
        entries.retain(|entry| shows_all || entry.source() == own);
    } else {
        outln!(process, "Default configs for brokers in the cluster are:");
    }
    entries.sort_by(|one, other| one.name.cmp(&other.name));
    for entry in entries {
        let sensitive = entry.is_sensitive();
        let synonyms = entry
            .synonyms
            .iter()
            .map(|it| format!("{}:{}={}", source_name(it.source), it.name, if sensitive { "null" } else { &it.value }));
        let value = or_else(entry.value, "null");
        outln!(process, "  {}={value} sensitive={sensitive} synonyms={{{}}}", entry.name, join(synonyms, ", "));
    }
    Ok(())
}

fn source_name(source: ConfigSource) -> &'static str {
    match source {
        ConfigSource::DynamicTopic => "DYNAMIC_TOPIC_CONFIG",
        ConfigSource::DynamicGroup => "DYNAMIC_GROUP_CONFIG",
        ConfigSource::DynamicBroker => "DYNAMIC_BROKER_CONFIG",
        ConfigSource::DynamicDefaultBroker => "DYNAMIC_DEFAULT_BROKER_CONFIG",
        ConfigSource::StaticBroker => "STATIC_BROKER_CONFIG",
        ConfigSource::Default => "DEFAULT_CONFIG",
    }
}
