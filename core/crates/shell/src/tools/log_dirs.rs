//! `kafka-log-dirs.sh`.

use super::args::{Args, parse_int};
use super::{LOG_DIR, Tool, connect, join, message_and_trace};
use crate::client::admin::Route;
use crate::failure::{Outcome, terse};
use crate::process::Process;
use kafka_lab_sim::client::admin::{DescribeLogDirsRequest, ReplicaSize};
use serde_json::json;
use std::collections::BTreeSet;

pub(super) const TOOL: Tool = Tool {
    name: "kafka-log-dirs",
    summary: "Prints the size of each replica on disk as JSON.",
    commands: &[],
    flags: "
        describe: The only action, and required.
        broker-list BROKERS: Only these brokers, as in 1,2.
        topic-list TOPICS: Only these topics.",
    unsupported: "",
    run: |process, args| Box::pin(run(process, args)),
    report: |_, _, exception| message_and_trace(exception),
};

async fn run(process: &Process, args: &Args) -> Outcome {
    let admin = connect(process, args)?;
    if !args.has("describe") {
        return Err(args.missing("describe"));
    }
    let items = |flag| args.value(flag).map(|list| list.unwrap_or("").split(',').filter(|item| !item.is_empty()));
    let (topics, all) = (BTreeSet::from_iter(items("topic-list")?), admin.brokers().await?);
    let listed = items("broker-list")?.map(parse_int).collect::<Result<BTreeSet<_>, _>>()?;
    if !listed.is_subset(&all) {
        let (missing, all) = (join(listed.difference(&all), ","), join(&all, ","));
        return terse(format!(
            "ERROR: The given brokers do not exist from --broker-list: {missing}. Current existent brokers: {all}"
        ));
    }
    outln!(process, "Querying brokers for log directories information");
    let (nodes, mut brokers) = (if listed.is_empty() { all } else { listed }, Vec::new());
    for node in &nodes {
        let mut replicas = admin.call(Route::Node(*node), DescribeLogDirsRequest).await?.replicas;
        replicas.retain(|replica| topics.is_empty() || topics.contains(&*replica.partition.topic));
        let partitions = replicas.iter().map(|ReplicaSize { partition, size_bytes }| {
            json!({ "partition": partition.to_string(), "size": size_bytes, "offsetLag": 0, "isFuture": false })
        });
        let log_dir = json!({ "partitions": Vec::from_iter(partitions), "error": null, "logDir": LOG_DIR });
        brokers.push(json!({ "broker": node, "logDirs": [log_dir] }));
    }
    outln!(process, "Received log directory information from brokers {}", join(nodes, ","));
    outln!(process, "{}", json!({ "brokers": brokers, "version": 1 }));
    Ok(())
}
