//! `kafka-topics.sh`.

use super::args::{Args, parse_int};
use super::configs::note_unsimulated;
use super::text::{duplicates, join, or_else, topic_filter};
use super::{Tool, connect, message_and_trace};
use crate::client::admin::{Admin, Route, only, partitions_of};
use crate::failure::{Exception, Failure, Outcome, command_failed, illegal_argument, operation_failed, usage};
use crate::process::Process;
use kafka_lab_model::files::Uuid;
use kafka_lab_model::java::in_order_of_java;
use kafka_lab_model::rules::partition_for_group::java_hash;
use kafka_lab_model::settings::Scope;
use kafka_lab_sim::client::admin::*;
use kafka_lab_sim::client::{ErrorCode, NodeId, PartitionMetadata, TopicMetadata, TopicRef};

pub(super) const TOOL: Tool = Tool {
    name: "kafka-topics",
    summary: "Manages topics, and shows their leaders and replicas.",
    commands: &[],
    flags: "
        list: Prints the names of topics.
        describe: Prints each partition's leader, replicas and ISR.
        create: Creates a topic.
        alter: Adds partitions.
        delete: Deletes topics, with their records.
        topic TOPIC: A name with --create; otherwise a regular expression.
        topic-id ID: Selects the topic to describe by its id.
        partitions COUNT: How many there will be in total.
        replication-factor COUNT: How many copies each partition has.
        replica-assignment LIST: Each partition's brokers, as in 1:2,2:3.
        config SETTING=VALUE: A setting for the new topic. Can be repeated.
        if-exists: Succeeds even if no topic matches.
        if-not-exists: Succeeds even if the topic is already there.
        exclude-internal: Leaves out Kafka's own topics.
        topics-with-overrides: Only topics with a setting that isn't the default.
        under-replicated-partitions: Only partitions with a replica outside the ISR.
        at-min-isr-partitions: Only partitions whose ISR is exactly the minimum.
        under-min-isr-partitions: Only partitions whose ISR is below the minimum.
        unavailable-partitions: Only partitions without a leader.",
    unsupported: "--partition-size-limit-per-response",
    run: |process, args| Box::pin(run(process, args)),
    report: |process, _, exception| {
        outln!(process, "Error while executing topic command : {}", exception.unwrapped().message);
        process.log("ERROR", "tools.TopicCommand", &(exception.unwrapped().trace() + "\n"));
        Failure::Exit(1)
    },
};

const FILTERS: [&str; 4] =
    ["under-replicated-partitions", "at-min-isr-partitions", "under-min-isr-partitions", "unavailable-partitions"];

fn validate(args: &Args) -> Outcome<&'static str> {
    let [action] = args.among(&["list", "describe", "create", "alter", "delete"])[..] else {
        return usage("Command must include exactly one action: --list, --describe, --create, --alter or --delete");
    };
    if !args.has("bootstrap-server") {
        return Err(message_and_trace(&Exception::new(
            "java.lang.IllegalArgumentException",
            "--bootstrap-server must be specified",
        )));
    }
    match action {
        "describe" if args.has("if-exists") && args.among(&["topic", "topic-id"]).is_empty() => {
            return usage("--topic or --topic-id is required to describe a topic");
        }
        "create" | "alter" | "delete" if !args.has("topic") => return Err(args.missing("topic")),
        "alter" if args.has("config") => {
            return usage(
                "Option combination \"[[config], [bootstrap-server]]\" can't be used with option \"[alter]\" (To alter \
                 topic configurations, the kafka-configs tool can be used.)",
            );
        }
        "alter" if !args.has("partitions") => return Err(args.missing("partitions")),
        "create" => args.forbid("replica-assignment", &["partitions", "replication-factor"])?,
        _ => {}
    }
    for flag in args.names() {
        let is_allowed = match flag {
            "config" | "replication-factor" | "if-not-exists" => action == "create",
            "partitions" | "replica-assignment" => matches!(action, "create" | "alter"),
            "if-exists" => matches!(action, "alter" | "delete" | "describe"),
            "exclude-internal" => matches!(action, "list" | "describe"),
            "topics-with-overrides" | "topic-id" => action == "describe",
            _ => action == "describe" || !FILTERS.contains(&flag),
        };
        if !is_allowed {
            args.forbid(flag, &[action])?;
        }
    }
    FILTERS.iter().try_for_each(|filter| args.forbid(filter, &["topics-with-overrides"]))?;
    Ok(action)
}

async fn run(process: &Process, args: &Args) -> Outcome {
    let action = validate(args)?;
    let admin = connect(process, args)?;
    if action == "create" {
        return create(process, args, &admin).await;
    }
    let (topics, timeout_ms) = (select(args, &admin).await?, admin.timeout_ms());
    let results = match action {
        "list" => {
            outln!(process, "{}", join(topics.iter().map(|topic| &topic.name), "\n"));
            return Ok(());
        }
        _ if topics.is_empty() => return Ok(()),
        "describe" => return describe(process, args, &admin, &topics).await,
        "alter" => {
            let (total_count, assignments) = (args.number("partitions")?.unwrap_or(0), assignments(args)?);
            let grow = |topic: TopicMetadata| NewPartitions {
                assignments: assignments.as_ref().map(|all| all.iter().skip(topic.partitions.len()).cloned().collect()),
                topic: topic.name,
                total_count,
            };
            let topics = topics.into_iter().map(grow).collect();
            admin.call(Route::Any, CreatePartitionsRequest { topics, validate_only: false, timeout_ms }).await?
        }
        _ => {
            let topics = topics.into_iter().map(|topic| TopicRef::Name(topic.name)).collect();
            let deleted = admin.call(Route::Any, DeleteTopicsRequest { topics, timeout_ms }).await?;
            deleted.into_iter().map(|deletion| deletion.result).collect()
        }
    };
    Ok(results.into_iter().collect::<AdminResult<()>>()?)
}

async fn select(args: &Args, admin: &Admin<'_>) -> Outcome<Vec<TopicMetadata>> {
    let (pattern, id) = (args.value("topic")?, args.value("topic-id")?);
    let (filter, mut topics) = (topic_filter(pattern)?, admin.topics().await?);
    topics.retain(|topic| id.map_or_else(|| filter.is_match(&topic.name), |id| Uuid(topic.id).to_string() == id));
    topics.retain(|topic| !(topic.is_internal && args.has("exclude-internal")));
    match id.map(|id| ("TopicId", id)).or(pattern.map(|pattern| ("Topic", pattern))) {
        Some((kind, wanted)) if topics.is_empty() && !args.has("list") && !args.has("if-exists") => {
            illegal_argument(format!("{kind} '{wanted}' does not exist as expected"))
        }
        _ => Ok(topics),
    }
}

fn assignments(args: &Args) -> Outcome<Option<Vec<Vec<NodeId>>>> {
    let Some(text) = args.value("replica-assignment")?.filter(|text| !text.is_empty()) else { return Ok(None) };
    let mut all: Vec<Vec<NodeId>> = Vec::new();
    for (index, list) in text.split_terminator(',').enumerate() {
        let replicas = list.split(':').map(parse_int).collect::<Result<Vec<_>, _>>()?;
        if let Some(repeated) = duplicates(&replicas) {
            return command_failed(format!("Partition replica lists may not contain duplicate entries: {repeated}"));
        }
        if all.first().is_some_and(|first| first.len() != replicas.len()) {
            return operation_failed(format!("Partition {index} has different replication factor: {replicas:?}"));
        }
        all.push(replicas);
    }
    Ok(Some(all))
}

fn parse_setting(pair: &str) -> Outcome<(String, String)> {
    let Some((name, value)) = pair.split_once('=').filter(|(_, value)| !value.is_empty() && !value.contains('='))
    else {
        return illegal_argument(
            "requirement failed: Invalid topic config: all configs to be added must be in the format \"key=val\".",
        );
    };
    match parse_config(Scope::Topic, name.trim(), value.trim()) {
        Some(Ok(value)) => Ok((name.trim().to_owned(), value)),
        Some(Err(message)) => Err(Exception::config(message).into()),
        None => {
            Err(Exception::with_message(ErrorCode::InvalidConfig, format!("Unknown topic config name: {name}")).into())
        }
    }
}

async fn create(process: &Process, args: &Args, admin: &Admin<'_>) -> Outcome {
    let (name, num_partitions, factor) =
        (args.required("topic")?, args.number("partitions")?, args.number::<i32>("replication-factor")?);
    let assignments = assignments(args)?;
    let configs = args.values("config").into_iter().map(parse_setting).collect::<Outcome<Vec<_>>>()?;
    if name.contains(['.', '_']) {
        outln!(
            process,
            "WARNING: Due to limitations in metric names, topics with a period ('.') or underscore ('_') could \
             collide. To avoid issues it is best to use either, but not both."
        );
    }
    let Ok(replication_factor @ (None | Some(1..))) = factor.map(i16::try_from).transpose() else {
        return illegal_argument("The replication factor must be between 1 and 32767 inclusive");
    };
    if num_partitions.is_some_and(|count| count < 1) {
        return illegal_argument("The partitions must be greater than 0");
    }
    let topic =
        NewTopic { name: name.to_owned(), num_partitions, replication_factor, assignments, configs: configs.clone() };
    let request = CreateTopicsRequest { topics: vec![topic], validate_only: false, timeout_ms: admin.timeout_ms() };
    match only(admin.call(Route::Any, request).await?) {
        Ok(_) => outln!(process, "Created topic {name}."),
        Err(it) if it.error == ErrorCode::TopicAlreadyExists && args.has("if-not-exists") => return Ok(()),
        Err(error) => return Err(error.into()),
    }
    note_unsimulated(process, &ConfigResource::Topic(name.to_owned()), configs.iter().map(|(name, _)| name));
    Ok(())
}

async fn describe(process: &Process, args: &Args, admin: &Admin<'_>, topics: &[TopicMetadata]) -> Outcome {
    let resources = topics.iter().map(|topic| ConfigResource::Topic(topic.name.clone())).collect();
    let configs = admin.call(Route::Any, DescribeConfigsRequest { resources }).await?;
    let reassignments = match admin.reassignments().await {
        Err(it) if it.error == ErrorCode::UnsupportedVersion => Default::default(),
        result => result?,
    };
    let (filters, only_overrides) = (args.among(&FILTERS), args.has("topics-with-overrides"));
    for (topic, config) in topics.iter().zip(configs) {
        let config = in_order_of_java(config?, |entry| java_hash(&entry.name));
        let minimum =
            config.iter().find(|it| it.name == "min.insync.replicas").and_then(|it| it.value.as_ref()?.parse().ok());
        let overrides = config.iter().filter(|it| it.source() != ConfigSource::Default);
        let overrides = join(overrides.map(|it| format!("{}={}", it.name, or_else(it.value.as_ref(), "null"))), ",");
        for (name, partition) in partitions_of(topic) {
            let (moving, isr) = (reassignments.get(&name), partition.isr.len());
            let factor = partition.replicas.iter().filter(|id| moving.is_none_or(|it| !it.adding.contains(id))).count();
            if name.partition == 0 && filters.is_empty() && !(only_overrides && overrides.is_empty()) {
                outln!(
                    process,
                    "Topic: {}\tTopicId: {}\tPartitionCount: {}\tReplicationFactor: {factor}\tConfigs: {overrides}",
                    topic.name,
                    Uuid(topic.id),
                    topic.partitions.len()
                );
            }
            let matches = |filter: &&str| match *filter {
                "under-replicated-partitions" => isr < factor,
                "at-min-isr-partitions" => Some(isr) == minimum,
                "under-min-isr-partitions" => partition.leader.is_err() || Some(isr) < minimum,
                _ => partition.leader.is_err(),
            };
            if filters.is_empty() && !only_overrides || filters.iter().any(matches) {
                print_partition(process, &name, partition, moving);
            }
        }
    }
    Ok(())
}

fn print_partition(
    process: &Process,
    name: &PartitionName,
    partition: &PartitionMetadata,
    moving: Option<&Reassignment>,
) {
    let mut lists = vec![("Replicas", &partition.replicas), ("Isr", &partition.isr)];
    lists.extend(
        moving.into_iter().flat_map(|it| [("Adding Replicas", &it.adding), ("Removing Replicas", &it.removing)]),
    );
    lists.extend([("Elr", &partition.elr), ("LastKnownElr", &partition.last_known_elr)]);
    let lists = join(lists.into_iter().map(|(title, nodes)| format!("{title}: {}", join(nodes, ","))), "\t");
    let leader = or_else(partition.leader.ok(), "none");
    outln!(process, "\tTopic: {}\tPartition: {}\tLeader: {leader}\t{lists}", name.topic, name.partition);
}
