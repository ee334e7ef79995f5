//! Reading, printing and generating a reassignment plan.

use crate::client::admin::{Admin, Route};
use crate::failure::{Exception, Outcome, command_failed, operation_failed, unsupported};
use crate::process::Process;
use crate::tools::args::{Args, parse_int};
use crate::tools::text::{duplicates, join};
use crate::tools::{LOG_DIR, json};
use kafka_lab_model::ids::{BrokerId, Rack};
use kafka_lab_model::rules::replica_placement::{Placement, Shuffle, UsableBroker, place_replicas_with};
use kafka_lab_sim::client::admin::{DescribeClusterRequest, PartitionName};
use kafka_lab_sim::client::{ErrorCode, NodeId};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

pub(super) type Plan = BTreeMap<PartitionName, Vec<NodeId>>;

pub(super) fn read(process: &Process, path: &str) -> Outcome<Plan> {
    let mut plan = Plan::new();
    for entry in json::read_list(process, path, "partitions")? {
        let name = json::partition(&entry)?;
        let replicas: Vec<_> =
            json::field(&entry, "replicas", |list| list.as_array()?.iter().map(json::as_int).collect())?;
        if let Some(dirs) = entry.get("log_dirs").and_then(Value::as_array) {
            if dirs.iter().any(|dir| dir != "any" && dir != LOG_DIR) {
                return unsupported(format!("log directories other than {LOG_DIR}"));
            }
            if dirs.len() != replicas.len() {
                let dirs = join(dirs.iter().filter_map(Value::as_str), ", ");
                return command_failed(format!(
                    "Size of replicas list {replicas:?} is different from size of log dirs list [{dirs}] for partition \
                     {name}"
                ));
            }
        }
        if replicas.is_empty() {
            return command_failed("Partition replica list cannot be empty");
        }
        if let Some(repeated) = duplicates(&replicas) {
            return command_failed(format!(
                "Partition replica lists may not contain duplicate entries: {name} contains multiple entries for \
                 {repeated}"
            ));
        }
        if plan.insert(name.clone(), replicas).is_some() {
            return command_failed(format!("Partition reassignment contains duplicate topic partitions: {name}"));
        }
    }
    if plan.is_empty() { command_failed("Partition reassignment list cannot be empty") } else { Ok(plan) }
}

pub(super) fn to_json(plan: &Plan, log_dir: &str) -> Value {
    let partitions = plan.iter().map(|(name, replicas)| {
        let log_dirs = vec![log_dir; replicas.len()];
        json!({ "topic": name.topic, "partition": name.partition, "replicas": replicas, "log_dirs": log_dirs })
    });
    json!({ "version": 1, "partitions": Vec::from_iter(partitions) })
}

fn unknown<T>(message: String) -> Outcome<T> {
    Err(Exception::with_message(ErrorCode::UnknownTopicOrPartition, message).in_future().into())
}

async fn of_topics(admin: &Admin<'_>, topics: &BTreeSet<&str>) -> Outcome<Plan> {
    let all = admin.partitions().await?;
    if let Some(topic) = topics.iter().find(|topic| !all.contains_key(&PartitionName::new(**topic, 0))) {
        return unknown(format!("Topic {topic} not found."));
    }
    Ok(all
        .into_iter()
        .filter(|(name, _)| topics.contains(&*name.topic))
        .map(|(name, it)| (name, it.replicas))
        .collect())
}

/// Where a plan's partitions are now.
pub(super) async fn current(admin: &Admin<'_>, plan: &Plan) -> Outcome<Plan> {
    let mut current = of_topics(admin, &plan.keys().map(|name| &*name.topic).collect()).await?;
    current.retain(|name, _| plan.contains_key(name));
    let missing = join(plan.keys().filter(|name| !current.contains_key(name)), ", ");
    if missing.is_empty() { Ok(current) } else { unknown(format!("Unable to find partition: {missing}")) }
}

pub(super) async fn generate(process: &Process, args: &Args, admin: &Admin<'_>) -> Outcome {
    let (path, listed) = (args.required("topics-to-move-json-file")?, args.required("broker-list")?);
    let listed = listed.split(',').map(parse_int).collect::<Result<Vec<_>, _>>()?;
    if let Some(repeated) = duplicates(&listed) {
        return command_failed(format!("Broker list contains duplicate entries: [{repeated}]"));
    }
    let entries = json::read_list(process, path, "topics")?;
    let topics = entries.iter().map(|entry| json::field(entry, "topic", Value::as_str)).collect::<Outcome<_>>()?;
    let current = of_topics(admin, &topics).await?;
    let mut nodes = admin.call(Route::Any, DescribeClusterRequest).await?.brokers;
    nodes.retain(|(node, _)| listed.contains(node));
    let rack = |name: &Option<String>| Rack::read(name.as_ref().filter(|_| !args.has("disable-rack-aware"))?);
    let brokers: Vec<_> = (1..)
        .zip(&nodes)
        .map(|(id, (_, name))| UsableBroker { id: BrokerId(id), rack: rack(name), fenced: false })
        .collect();
    if brokers.iter().any(|it| it.rack.is_some() != brokers[0].rack.is_some()) {
        return operation_failed(
            "Not all brokers have rack information. Add --disable-rack-aware in command line to make replica \
             assignment without rack information.",
        );
    }
    let mut proposed = Plan::new();
    for topic in Vec::from_iter(&current).chunk_by(|(one, _), (next, _)| one.topic == next.topic) {
        let (factor, shuffle) =
            (topic[0].1.len() as u8, Shuffle { seed: process.host.random(u64::MAX), draws_start: true });
        let Placement::On(placed) = place_replicas_with(&brokers, &[], factor, topic.len() as u16, Some(shuffle))
        else {
            let message = format!(
                "The target replication factor of {factor} cannot be reached because only {} broker(s) are registered \
                 or some brokers have all their log directories cordoned.",
                brokers.len()
            );
            return Err(Exception::with_message(ErrorCode::InvalidReplicationFactor, message).into());
        };
        for (&(name, _), replicas) in topic.iter().zip(placed) {
            proposed.insert(name.clone(), replicas.iter().map(|id| nodes[usize::from(id.0) - 1].0).collect());
        }
    }
    outln!(process, "Current partition replica assignment\n{}\n", to_json(&current, LOG_DIR));
    outln!(process, "Proposed partition reassignment configuration\n{}", to_json(&proposed, "any"));
    Ok(())
}
