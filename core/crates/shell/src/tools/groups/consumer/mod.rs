//! `kafka-consumer-groups.sh`: its flags, and listing and deleting.

mod describe;
mod reset;

use super::offsets::named_partitions;
use super::{
    accepted, check_available, connect, delete_group, describe_problem, is_consumer_group, note_unused_reset_flags,
    print_deletions, type_name,
};
use crate::client::admin::{Admin, Route, only};
use crate::failure::{Exception, Outcome, usage};
use crate::process::Process;
use crate::tools::text::Table;
use crate::tools::text::Width::{AtLeast, Fixed};
use crate::tools::{Args, Tool};
use kafka_lab_sim::client::admin::*;
use kafka_lab_sim::client::{ErrorCode, NodeId};
use std::collections::BTreeSet;

pub(in crate::tools) const TOOL: Tool = Tool {
    name: "kafka-consumer-groups",
    summary: "Shows the lag and members of groups, and moves or deletes their offsets.",
    commands: &[],
    flags: "
        list: Prints the names of groups.
        describe: Prints each partition's committed offset, lag and owner.
        delete: Deletes empty groups.
        delete-offsets: Forgets a group's offsets for a topic.
        reset-offsets: Moves an empty group's offsets.
        group GROUP: The group. Can be repeated.
        all-groups: Every group.
        topic TOPIC: A topic, or some partitions as in orders:0,1. Can be repeated.
        all-topics: Every topic in which the group has an offset.
        offsets: Describes offsets, which is the default.
        members: Describes members instead.
        state [STATES]: Shows the state. With --list, it can filter too.
        type [TYPES]: With --list, shows or filters by classic and consumer.
        verbose: Adds epochs and assignments.
        to-earliest: Resets to the start of the log.
        to-latest: Resets to its end.
        to-current: Keeps the offsets, for example to export them.
        to-offset NUMBER: Resets to this offset.
        shift-by NUMBER: Moves forwards, or backwards if negative.
        to-datetime TIME: Resets to a time such as 2026-01-01T00:00:00.000.
        by-duration DURATION: Goes back by a time such as PT5M.
        from-file FILE: Resets to exported offsets.
        dry-run: Only prints the new offsets.
        execute: Commits them.
        export: Prints them as CSV.
        timeout MS: How long to keep trying a request (30000).",
    unsupported: "--validate-regex",
    run: |process, args| Box::pin(run(process, args)),
    report: |process, _, exception| super::report(process, "consumer", exception),
};

const ACTIONS: [&str; 5] = ["list", "describe", "delete", "reset-offsets", "delete-offsets"];
const STATES: [&str; 7] =
    ["PreparingRebalance", "CompletingRebalance", "Assigning", "Empty", "Reconciling", "Dead", "Stable"];

fn validate(process: &Process, args: &Args) -> Outcome<&'static str> {
    check_available(args)?;
    args.required("bootstrap-server")?;
    let [action] = args.among(&ACTIONS)[..] else {
        return usage(format!("Command must include exactly one action: --{}, --validate-regex", ACTIONS.join(", --")));
    };
    let problem = match action {
        "list" => None,
        "describe" => describe_problem(args),
        "delete-offsets" if !args.has("group") || !args.has("topic") => {
            Some("takes the following options: [topic], [group]")
        }
        _ if !args.has("group") && !args.has("all-groups") => Some("takes one of these options: [all-groups], [group]"),
        "delete" if args.has("topic") => {
            return usage("The consumer does not support topic-specific offset deletion from a consumer group.");
        }
        "reset-offsets" if args.has("dry-run") && args.has("execute") => {
            Some("only accepts one of [execute] and [dry-run]")
        }
        _ => None,
    };
    problem.map_or(Ok(()), |problem| usage(format!("Option [{action}] {problem}")))?;
    args.forbid("group", &["all-groups", "list"])?;
    args.forbid("topic", &["list", "describe"])?;
    note_unused_reset_flags(process, args, &[&reset::SCENARIOS[..], &["export"]].concat());
    Ok(action)
}

async fn run(process: &Process, args: &Args) -> Outcome {
    let action = validate(process, args)?;
    let admin = &connect(process, args)?;
    let groups: BTreeSet<String> = match args.has("all-groups") {
        true => list_groups(admin).await?.into_iter().map(|group| group.group_id).collect(),
        false => args.values("group").into_iter().map(String::from).collect(),
    };
    match action {
        "list" => list(process, args, admin).await,
        "describe" => describe::run(process, args, admin, &groups).await,
        "reset-offsets" => reset::run(process, args, admin, &groups).await,
        "delete" => delete(process, admin, &groups).await,
        _ => delete_offsets(process, args, admin).await,
    }
}

async fn list_groups(admin: &Admin<'_>) -> AdminResult<Vec<GroupListing>> {
    Ok(admin.groups().await?.into_iter().filter(is_consumer_group).collect())
}

/// A group of either protocol, and its coordinator.
async fn describe_group(admin: &Admin<'_>, group: &str) -> AdminResult<(GroupDescription, NodeId)> {
    let (route, groups) = (Route::Group(group), vec![group.to_owned()]);
    let (node, response) = admin.send(route, ConsumerGroupDescribeRequest { groups: groups.clone() }).await?;
    match only(ConsumerGroupDescribeRequest::read(&response)?) {
        Err(it) if it.error == ErrorCode::GroupIdNotFound => {
            match only(admin.call(route, DescribeGroupsRequest { groups }).await?) {
                Err(second) if second.error == it.error => Err(it),
                result => Ok((result?, node)),
            }
        }
        result => Ok((result?, node)),
    }
}

async fn list(process: &Process, args: &Args, admin: &Admin<'_>) -> Outcome {
    let (states, types) = (accepted(args, "state", &STATES)?, accepted(args, "type", &["Consumer", "Classic"])?);
    let mut groups = list_groups(admin).await?;
    groups.retain(|group| states.contains(&group.state.as_str()) && types.contains(&type_name(group)));
    if !args.has("type") && !args.has("state") {
        groups.iter().for_each(|group| outln!(process, "{}", group.group_id));
        return Ok(());
    }
    let mut table = Table::new(&groups);
    table
        .column("GROUP", Fixed(groups.iter().map(|it| it.group_id.len()).fold(15, usize::max) + 10), |it| &it.group_id);
    if args.has("type") {
        table.column("TYPE", Fixed(20), type_name);
    }
    if args.has("state") {
        table.column("STATE", Fixed(20), |it| &it.state);
    }
    table.print(process);
    Ok(())
}

async fn delete(process: &Process, admin: &Admin<'_>, groups: &BTreeSet<String>) -> Outcome {
    let mut results = Vec::new();
    for group in groups {
        results.push(delete_group(admin, group).await);
    }
    print_deletions(process, "consumer", groups, results);
    Ok(())
}

async fn delete_offsets(process: &Process, args: &Args, admin: &Admin<'_>) -> Outcome {
    let (group, partitions) = (args.required("group")?, named_partitions(args, admin).await?);
    let request = OffsetDeleteRequest { group_id: group.to_owned(), partitions: partitions.clone() };
    let response = admin.call(Route::Group(group), request).await;
    match &response {
        Ok(results) if results.iter().all(Result::is_ok) => {
            outln!(process, "Request succeeded for deleting offsets from group {group}.\n")
        }
        Ok(_) => outln!(process, "\nError: Encountered some partition-level error, see the follow-up details.\n"),
        Err(error) => outln!(process, "\nError: {}\n", Exception::of(error.clone()).message),
    }
    let status = |result: AdminResult<()>| {
        result.map_or_else(|error| format!("Error: {}", Exception::of(error)), |()| "Successful".into())
    };
    let results = response.unwrap_or_else(|error| vec![Err(error); partitions.len()]);
    let rows: Vec<_> = partitions.iter().zip(results.into_iter().map(status)).collect();
    Table::new(&rows)
        .column("TOPIC", AtLeast(15), |(name, _)| &name.topic)
        .column("PARTITION", Fixed(10), |(name, _)| name.partition)
        .column("STATUS", Fixed(15), |(_, status)| status)
        .print(process);
    Ok(())
}
