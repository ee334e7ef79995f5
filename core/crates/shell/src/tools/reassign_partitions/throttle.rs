//! A throttle is ordinary configuration: a rate on each broker, and two lists of replicas on each topic.

use super::plan::Plan;
use crate::client::admin::Admin;
use crate::failure::Outcome;
use crate::process::Process;
use crate::tools::text::{join, plural};
use kafka_lab_sim::client::admin::*;
use std::collections::{BTreeMap, BTreeSet};

const RATES: [&str; 2] = [LEADER_RATE, FOLLOWER_RATE];
const LISTS: [&str; 2] = [LEADER_REPLICAS, FOLLOWER_REPLICAS];

/// Covers the moves in progress as well as the new plan.
pub(super) async fn set(
    admin: &Admin<'_>,
    rate: i64,
    moving: &BTreeMap<PartitionName, Reassignment>,
    current: &Plan,
    plan: &Plan,
) -> Outcome {
    let mut sources = current.clone();
    for (name, it) in moving {
        sources.insert(name.clone(), it.replicas.iter().copied().filter(|node| !it.adding.contains(node)).collect());
    }
    let (mut topics, mut brokers) = (BTreeMap::<_, [BTreeSet<String>; 2]>::new(), BTreeSet::new());
    for (name, sources) in &sources {
        let [leaders, followers] = topics.entry(&name.topic).or_default();
        for node in sources.iter().chain(plan.get(name).unwrap_or_else(|| &moving[name].adding)) {
            let list = if sources.contains(node) { &mut *leaders } else { &mut *followers };
            list.insert(format!("{}:{node}", name.partition));
            brokers.insert(*node);
        }
    }
    for (topic, lists) in topics {
        let ops = LISTS.into_iter().zip(lists).map(|(name, list)| (name.into(), ConfigOp::Set(join(list, ","))));
        admin.alter_config(ConfigResource::Topic(topic.clone()), ops.collect()).await?;
    }
    for node in brokers {
        let ops = RATES.map(|name| (name.into(), ConfigOp::Set(rate.to_string())));
        admin.alter_config(ConfigResource::Broker(node), ops.into()).await?;
    }
    Ok(())
}

pub(super) async fn clear(process: &Process, admin: &Admin<'_>, plan: &Plan) -> Outcome {
    let delete = |names: [&str; 2]| names.map(|name| (name.to_owned(), ConfigOp::Delete)).to_vec();
    let mut brokers = admin.brokers().await?;
    brokers.extend(plan.values().flatten());
    outln!(process, "Clearing broker-level throttles on broker{} {}", plural(brokers.len()), join(&brokers, ","));
    for node in brokers {
        admin.alter_config(ConfigResource::Broker(node), delete(RATES)).await?;
    }
    let topics: BTreeSet<_> = plan.keys().map(|name| &name.topic).collect();
    outln!(process, "Clearing topic-level throttles on topic{} {}", plural(topics.len()), join(&topics, ","));
    for topic in topics {
        admin.alter_config(ConfigResource::Topic(topic.clone()), delete(LISTS)).await?;
    }
    Ok(())
}
