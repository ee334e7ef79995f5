//! `kafka-consumer-groups.sh`: its flags, and listing and deleting.

mod describe;
mod reset;

use super::text::Width::{AtLeast, Fixed};
use super::text::{Table, join};
use super::{Args, Tool};
use crate::client::admin::{Admin, Route, only, partitions_of};
use crate::failure::{Exception, Failure, Outcome, terse, usage};
use crate::process::Process;
use kafka_lab_sim::client::admin::*;
use kafka_lab_sim::client::{Errors, NodeId};
use std::collections::BTreeSet;

pub(super) const TOOL: Tool = Tool {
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
    report: |process, _, exception| {
        if exception.class.starts_with("joptsimple") {
            return Failure::Usage(exception.message.clone());
        }
        outln!(process, "\nError: Executing consumer group command failed due to {}", exception.message);
        errln!(process, "{}", exception.trace());
        Failure::Exit(0)
    },
};

const ACTIONS: [&str; 5] = ["list", "describe", "delete", "reset-offsets", "delete-offsets"];
const STATES: [&str; 7] =
    ["PreparingRebalance", "CompletingRebalance", "Assigning", "Empty", "Reconciling", "Dead", "Stable"];

fn validate(process: &Process, args: &Args) -> Outcome<&'static str> {
    let is_unavailable = |flag: &&str| match *flag {
        "members" | "offsets" | "verbose" => !args.has("describe"),
        "state" => !args.has("describe") && !args.has("list"),
        flag => flag == "type" && !args.has("list"),
    };
    if let Some(flag) = args.names().find(is_unavailable) {
        return terse(format!(
            "Exception in thread \"main\" joptsimple.UnavailableOptionException: Option(s) [{flag}] are unavailable \
             given other options on the command line"
        ));
    }
    args.required("bootstrap-server")?;
    let [action] = args.among(&ACTIONS)[..] else {
        return usage(format!("Command must include exactly one action: --{}, --validate-regex", ACTIONS.join(", --")));
    };
    let problem = match action {
        "list" => None,
        "delete-offsets" if !args.has("group") || !args.has("topic") => {
            Some("takes the following options: [topic], [group]")
        }
        _ if !args.has("group") && !args.has("all-groups") => Some("takes one of these options: [all-groups], [group]"),
        "describe" if args.among(&["members", "offsets", "state"]).len() > 1 => {
            Some("takes at most one of these options: [members], [offsets], [state]")
        }
        "describe" if args.value("state")?.is_some() => Some("does not take a value for [state]"),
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
    if action != "reset-offsets" {
        for flag in
            [args.among(&reset::SCENARIOS), args.among(&["all-topics", "dry-run", "execute", "export"])].concat()
        {
            process.note(&format!("As in Kafka, --{flag} has no effect without --reset-offsets."));
        }
    }
    Ok(action)
}

async fn run(process: &Process, args: &Args) -> Outcome {
    let action = validate(process, args)?;
    let mut properties = args.file_properties(process, "command-config")?;
    properties.insert("default.api.timeout.ms".into(), args.number("timeout")?.unwrap_or(30_000).to_string());
    let admin = &Admin::new(process, properties, args.required("bootstrap-server")?)?;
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
    let mut groups: Vec<_> =
        admin.call_all(ListGroupsRequest).await?.into_iter().flat_map(|(_, groups)| groups).collect();
    groups.retain(|group| ["", "consumer"].contains(&group.protocol_type.as_str()));
    groups.sort_by(|one, other| one.group_id.cmp(&other.group_id));
    groups.dedup_by(|one, other| one.group_id == other.group_id);
    Ok(groups)
}

/// A group of either protocol, and its coordinator.
async fn describe_group(admin: &Admin<'_>, group: &str) -> AdminResult<(GroupDescription, NodeId)> {
    let (route, groups) = (Route::Group(group), vec![group.to_owned()]);
    let (node, response) = admin.send(route, ConsumerGroupDescribeRequest { groups: groups.clone() }).await?;
    match only(ConsumerGroupDescribeRequest::read(&response)?) {
        Err(it) if it.error == Errors::GroupIdNotFound => {
            Ok((only(admin.call(route, DescribeGroupsRequest { groups }).await?)?, node))
        }
        result => Ok((result?, node)),
    }
}

/// The partitions that the `--topic` flags name.
async fn named_partitions(args: &Args, admin: &Admin<'_>) -> Outcome<Vec<PartitionName>> {
    let (topics, mut names) = (admin.topics().await?, BTreeSet::new());
    for arg in args.values("topic") {
        if let Some((topic, indexes)) = arg.split_once(':') {
            for text in indexes.split(',') {
                let Ok(index) = text.parse() else {
                    return usage(format!("Invalid partition '{text}' specified in topic arg '{arg}''"));
                };
                names.insert(PartitionName::new(topic, index));
            }
        } else {
            let topic = topics
                .iter()
                .find(|it| it.name == arg)
                .ok_or_else(|| Exception::of(Errors::UnknownTopicOrPartition))?;
            names.extend(partitions_of(topic).map(|(name, _)| name));
        }
    }
    Ok(Vec::from_iter(names))
}

/// The values that a filter lets through.
fn accepted(args: &Args, flag: &str, valid: &[&'static str]) -> Outcome<Vec<&'static str>> {
    let Some(text) = args.value(flag)?.filter(|text| !text.is_empty()) else { return Ok(valid.to_vec()) };
    let find = |item: &str| valid.iter().copied().find(|it| it.eq_ignore_ascii_case(item.trim()));
    let noun = if flag == "type" { "types" } else { flag };
    text.split(',')
        .map(find)
        .collect::<Option<_>>()
        .ok_or_else(|| Failure::Usage(format!("Invalid {noun} list '{text}'. Valid {flag}s are: {}", valid.join(", "))))
}

async fn list(process: &Process, args: &Args, admin: &Admin<'_>) -> Outcome {
    let (states, types) = (accepted(args, "state", &STATES)?, accepted(args, "type", &["Consumer", "Classic"])?);
    let type_of = |group: &GroupListing| if group.is_classic { "Classic" } else { "Consumer" };
    let mut groups = list_groups(admin).await?;
    groups.retain(|group| states.contains(&group.state.as_str()) && types.contains(&type_of(group)));
    if !args.has("type") && !args.has("state") {
        groups.iter().for_each(|group| outln!(process, "{}", group.group_id));
        return Ok(());
    }
    let mut table = Table::new(&groups);
    table
        .column("GROUP", Fixed(groups.iter().map(|it| it.group_id.len()).fold(15, usize::max) + 10), |it| &it.group_id);
    if args.has("type") {
        table.column("TYPE", Fixed(20), type_of);
    }
    if args.has("state") {
        table.column("STATE", Fixed(20), |it| &it.state);
    }
    table.print(process);
    Ok(())
}

async fn delete(process: &Process, admin: &Admin<'_>, groups: &BTreeSet<String>) -> Outcome {
    let (mut deleted, mut failed) = (Vec::new(), Vec::new());
    for group in groups {
        match admin.call(Route::Group(group), DeleteGroupsRequest { groups: vec![group.clone()] }).await.and_then(only)
        {
            Ok(()) => deleted.push(format!("'{group}'")),
            Err(error) => {
                failed.push(format!("* Group '{group}' could not be deleted due to: {}", Exception::of(error)))
            }
        }
    }
    if failed.is_empty() {
        outln!(process, "Deletion of requested consumer groups ({}) was successful.", join(deleted, ", "));
    } else {
        outln!(process, "\nError: Deletion of some consumer groups failed:\n{}", join(failed, "\n"));
        if !deleted.is_empty() {
            outln!(process, "\nThese consumer groups were deleted successfully: {}", join(deleted, ", "));
        }
    }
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
