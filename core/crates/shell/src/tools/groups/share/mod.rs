//! `kafka-share-groups.sh`: its flags, and everything but describing.

mod describe;

use super::offsets::{check_altered, check_online, named_partitions, parse_datetime, print_new_offsets, warn_empty};
use super::{accepted, check_available, connect, delete_group, describe_problem, print_deletions};
use crate::client::admin::{Admin, EARLIEST, LATEST, Route, only};
use crate::failure::{Exception, Outcome, terse, usage};
use crate::process::Process;
use crate::tools::text::Table;
use crate::tools::text::Width::{AtLeast, Fixed};
use crate::tools::{Args, Tool};
use kafka_lab_model::ids::Offset;
use kafka_lab_sim::client::admin::*;
use kafka_lab_sim::client::{ErrorCode, NodeId};
use std::collections::BTreeSet;

pub(in crate::tools) const TOOL: Tool = Tool {
    name: "kafka-share-groups",
    summary: "Shows the lag and members of share groups, and moves or deletes their offsets.",
    commands: &[],
    flags: "
        list: Prints the names of share groups.
        describe: Prints each partition's start offset, as last saved, and its lag.
        delete: Deletes empty groups.
        delete-offsets: Forgets an empty group's progress in a topic.
        reset-offsets: Moves an empty group's start offsets, and clears its delivery counts.
        group SHARE-GROUP: The group. Can be repeated to describe or delete several.
        all-groups: Every share group.
        topic TOPIC: A topic or, for a reset, some partitions as in jobs:0,1. Can be repeated.
        all-topics: Resets every topic that the group has been assigned.
        offsets: Describes offsets, which is the default.
        members: Describes members instead.
        state [STATES]: Shows the state. With --list, it can filter too.
        verbose: Adds epochs.
        to-earliest: Resets to the start of the log.
        to-latest: Resets to its end.
        to-datetime TIME: Resets to a time such as 2026-01-01T00:00:00.000.
        dry-run: Only prints the new offsets.
        execute: Sets them.
        timeout MS: How long to keep trying a request (30000).",
    unsupported: "",
    run: |process, args| Box::pin(run(process, args)),
    report: |process, _, exception| super::report(process, "share", exception),
};

const ACTIONS: [&str; 5] = ["list", "describe", "delete", "reset-offsets", "delete-offsets"];
const SCENARIOS: [&str; 3] = ["to-datetime", "to-earliest", "to-latest"];

fn problem(args: &Args, action: &str) -> Option<&'static str> {
    let count = |flags: &[&'static str]| args.among(flags).len();
    Some(match action {
        "describe" => return describe_problem(args),
        "delete" if count(&["group", "all-groups"]) == 0 => "takes the options [group] or [all-groups]",
        "delete" if count(&["group", "all-groups"]) == 2 => "takes either [group] or [all-groups], not both.",
        "delete" if args.has("topic") => "does not take the option: [topic]",
        "delete-offsets" if count(&["group", "topic"]) < 2 => "takes the following options: [group], [topic]",
        "reset-offsets" => match count(&["execute", "dry-run"]) {
            2 => "only accepts one of [execute] and [dry-run]",
            0 => "takes the option: [execute] or [dry-run]",
            _ if !args.has("group") => "takes the option: [group]",
            _ if count(&["topic", "all-topics"]) == 0 => "takes one of these options: [all-topics], [topic]",
            _ if count(&SCENARIOS) == 0 => "takes one of these options: [to-datetime], [to-earliest], [to-latest]",
            _ => return None,
        },
        _ => return None,
    })
}

fn validate(process: &Process, args: &Args) -> Outcome<&'static str> {
    check_available(args)?;
    args.required("bootstrap-server")?;
    for action in args.among(&ACTIONS) {
        problem(args, action).map_or(Ok(()), |problem| usage(format!("Option [{action}] {problem}")))?;
    }
    if args.has("reset-offsets") {
        SCENARIOS.iter().try_for_each(|scenario| args.forbid(scenario, &SCENARIOS))?;
    }
    args.forbid("group", &["all-groups", "list"])?;
    args.forbid("topic", &["list", "describe"])?;
    let [action] = args.among(&ACTIONS)[..] else {
        return usage(format!("Command must include exactly one action: --{}.", ACTIONS.join(", --")));
    };
    super::note_unused_reset_flags(process, args, &SCENARIOS);
    Ok(action)
}

async fn run(process: &Process, args: &Args) -> Outcome {
    let (action, admin) = (validate(process, args)?, &connect(process, args)?);
    match action {
        "list" => list(process, args, admin).await,
        "describe" => describe::run(process, args, admin, &chosen_groups(args, admin).await?).await,
        "delete" => delete(process, admin, &chosen_groups(args, admin).await?).await,
        "reset-offsets" => reset(process, args, admin).await,
        _ => delete_offsets(process, args, admin).await,
    }
}

async fn share_groups(admin: &Admin<'_>) -> Result<Vec<GroupListing>, Exception> {
    Ok(admin.groups().await?.into_iter().filter(|group| group.group_type() == "share").collect())
}

async fn chosen_groups(args: &Args, admin: &Admin<'_>) -> Outcome<BTreeSet<String>> {
    Ok(match args.has("all-groups") {
        true => share_groups(admin).await.map_err(Exception::rethrown)?.into_iter().map(|it| it.group_id).collect(),
        false => args.values("group").into_iter().map(String::from).collect(),
    })
}

/// Also returns its coordinator.
async fn describe_group(admin: &Admin<'_>, group: &str) -> AdminResult<(GroupDescription, NodeId)> {
    let request = ShareGroupDescribeRequest { groups: vec![group.to_owned()] };
    let (node, response) = admin.send(Route::Group(group), request).await?;
    Ok((only(ShareGroupDescribeRequest::read(&response)?)?, node))
}

async fn start_offsets(admin: &Admin<'_>, group: &str) -> AdminResult<Vec<ShareOffset>> {
    let request = DescribeShareGroupOffsetsRequest { groups: vec![(group.to_owned(), None)] };
    let mut offsets = only(admin.call(Route::Group(group), request).await?)?;
    offsets.sort_by(|one, other| one.partition.cmp(&other.partition));
    Ok(offsets)
}

async fn list(process: &Process, args: &Args, admin: &Admin<'_>) -> Outcome {
    if !args.has("state") {
        let groups = share_groups(admin).await.map_err(Exception::rethrown)?;
        groups.iter().for_each(|group| outln!(process, "{}", group.group_id));
        return Ok(());
    }
    let (states, mut groups) = (accepted(args, "state", &["Dead", "Empty", "Stable"])?, share_groups(admin).await?);
    groups.retain(|group| states.contains(&group.state.as_str()));
    Table::new(&groups)
        .column("GROUP", AtLeast(15), |it| &it.group_id)
        .column("STATE", Fixed(0), |it| &it.state)
        .print(process);
    Ok(())
}

async fn delete(process: &Process, admin: &Admin<'_>, groups: &BTreeSet<String>) -> Outcome {
    let (listed, mut results) = (share_groups(admin).await.map_err(Exception::rethrown)?, Vec::new());
    for group in groups {
        results.push(match listed.iter().find(|it| it.group_id == *group) {
            Some(it) if it.state == "Empty" => delete_group(admin, group).await,
            Some(_) => {
                Err(Exception::with_message(ErrorCode::NonEmptyGroup, format!("Share group '{group}' is not EMPTY.")))
            }
            None => {
                let message = format!("Group '{group}' is not a share group.");
                Err(Exception::new("java.lang.IllegalArgumentException", message))
            }
        });
    }
    print_deletions(process, "share", groups, results);
    Ok(())
}

async fn delete_offsets(process: &Process, args: &Args, admin: &Admin<'_>) -> Outcome {
    let (group, topics) = (args.required("group")?, BTreeSet::from_iter(args.values("topic")));
    let names = topics.iter().map(ToString::to_string).collect();
    let request = DeleteShareGroupOffsetsRequest { group_id: group.to_owned(), topics: names };
    let results = admin.call(Route::Group(group), request).await.unwrap_or_else(|error| vec![Err(error); topics.len()]);
    match results.iter().find_map(|it| it.clone().err()).map(|it| (it.error, Exception::of(it))) {
        None | Some((ErrorCode::UnknownTopicOrPartition, _)) => {}
        Some((ErrorCode::InvalidGroupId | ErrorCode::GroupIdNotFound | ErrorCode::NonEmptyGroup, exception)) => {
            outln!(process, "\nError: {}", exception.message);
        }
        Some((_, exception)) => outln!(process, "\nError: Encounter some unknown error: {exception}"),
    }
    let status = |result: AdminResult<_>| {
        result.map_or_else(|error| format!("Error: {}", Exception::of(error).message), |_| "Successful".into())
    };
    let rows: Vec<_> = topics.iter().zip(results.into_iter().map(status)).collect();
    process.print("\n");
    Table::new(&rows).column("TOPIC", AtLeast(15), |it| it.0).column("STATUS", Fixed(0), |it| &it.1).print(process);
    Ok(())
}

async fn reset(process: &Process, args: &Args, admin: &Admin<'_>) -> Outcome {
    let group = args.required("group")?;
    match describe_group(admin, group).await {
        Ok((it, _)) if it.listing.state != "Empty" => return terse(format!("Share group '{group}' is not empty.")),
        Err(error) if error.error != ErrorCode::GroupIdNotFound => return terse(Exception::of(error).message),
        _ => {}
    }
    let partitions = match args.has("topic") {
        true => named_partitions(args, admin).await?,
        false => start_offsets(admin, group).await.map_err(Exception::of)?.into_iter().map(|it| it.partition).collect(),
    };
    check_online(admin, &partitions).await?;
    let end = if args.has("to-earliest") { EARLIEST } else { LATEST };
    let mut plan = admin.offsets_at(&partitions, end).await.map_err(Exception::rethrown)?;
    if let Some(text) = args.values("to-datetime").first() {
        let found = admin.offsets_at(&partitions, parse_datetime(text)?.max(0)).await.map_err(Exception::rethrown)?;
        partitions.iter().filter(|name| !found.contains_key(name)).for_each(|name| warn_empty(process, name));
        plan.extend(found);
    }
    if args.has("execute") {
        let offsets = plan.iter().map(|(name, offset)| (name.clone(), Offset(*offset))).collect();
        let request = AlterShareGroupOffsetsRequest { group_id: group.to_owned(), offsets };
        let (_, response) = admin.send(Route::Group(group), request).await.map_err(Exception::of)?;
        let results = AlterShareGroupOffsetsRequest::read(&response).unwrap_or_else(|it| vec![Err(it); plan.len()]);
        check_altered(plan.keys().zip(results).filter_map(|(name, it)| Some((name, it.err()?.error))))?;
    }
    process.print("\n");
    print_new_offsets(process, &Vec::from_iter(plan.into_iter().map(|(name, offset)| (group, name, offset))));
    Ok(())
}
