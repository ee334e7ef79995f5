//! The three tools for groups, and what they have in common.

pub(super) mod consumer;
pub(super) mod list;
mod offsets;
pub(super) mod share;

use super::Args;
use super::text::{join, or_else};
use crate::client::address_of;
use crate::client::admin::{Admin, Route, only};
use crate::failure::{Exception, Failure, Outcome, terse};
use crate::process::Process;
use kafka_lab_sim::client::NodeId;
use kafka_lab_sim::client::admin::{DeleteGroupsRequest, GroupListing, PartitionName};
use std::collections::BTreeSet;

/// Clients have no addresses of their own.
const HOST: &str = "/127.0.0.1";

fn cell(value: Option<impl ToString>) -> String {
    or_else(value, "-")
}

/// `orders:0,1;payments:0`.
fn assignment(partitions: &[PartitionName]) -> Option<String> {
    let topics = partitions.chunk_by(|one, next| one.topic == next.topic);
    let topics = topics.map(|all| format!("{}:{}", all[0].topic, join(all.iter().map(|it| it.partition), ",")));
    (!partitions.is_empty()).then(|| join(topics, ";"))
}

fn coordinator(process: &Process, node: NodeId) -> String {
    format!("{}  ({node})", address_of(&process.host, node))
}

fn type_name(group: &GroupListing) -> &'static str {
    match group.group_type() {
        "classic" => "Classic",
        "share" => "Share",
        _ => "Consumer",
    }
}

fn is_consumer_group(group: &GroupListing) -> bool {
    ["", "consumer"].contains(&group.protocol_type.as_str())
}

fn report(process: &Process, kind: &str, exception: &Exception) -> Failure {
    if exception.class.starts_with("joptsimple") {
        return Failure::Usage(exception.message.clone());
    }
    outln!(process, "\nError: Executing {kind} group command failed due to {}", exception.message);
    errln!(process, "{}", exception.trace());
    Failure::Exit(0)
}

fn check_available(args: &Args) -> Outcome {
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
    Ok(())
}

fn describe_problem(args: &Args) -> Option<&'static str> {
    if !args.has("group") && !args.has("all-groups") {
        Some("takes one of these options: [all-groups], [group]")
    } else if args.among(&["members", "offsets", "state"]).len() > 1 {
        Some("takes at most one of these options: [members], [offsets], [state]")
    } else {
        args.values("state").first().map(|_| "does not take a value for [state]")
    }
}

fn note_unused_reset_flags(process: &Process, args: &Args, own: &[&'static str]) {
    if !args.has("reset-offsets") {
        for flag in [args.among(own), args.among(&["all-topics", "dry-run", "execute"])].concat() {
            process.note(&format!("As in Kafka, --{flag} has no effect without --reset-offsets."));
        }
    }
}

fn connect<'a>(process: &'a Process, args: &Args) -> Outcome<Admin<'a>> {
    let mut properties = args.file_properties(process, "command-config")?;
    properties.insert("default.api.timeout.ms".into(), args.number("timeout")?.unwrap_or(30_000).to_string());
    Admin::new(process, properties, args.required("bootstrap-server")?)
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

async fn delete_group(admin: &Admin<'_>, group: &str) -> Result<(), Exception> {
    let request = DeleteGroupsRequest { groups: vec![group.to_owned()] };
    admin.call(Route::Group(group), request).await.and_then(only).map_err(Exception::of)
}

fn print_deletions(process: &Process, kind: &str, groups: &BTreeSet<String>, results: Vec<Result<(), Exception>>) {
    let (mut deleted, mut failed) = (Vec::new(), Vec::new());
    for (group, result) in groups.iter().zip(results) {
        match result {
            Ok(()) => deleted.push(format!("'{group}'")),
            Err(exception) => failed.push(format!("* Group '{group}' could not be deleted due to: {exception}")),
        }
    }
    if failed.is_empty() {
        outln!(process, "Deletion of requested {kind} groups ({}) was successful.", join(deleted, ", "));
    } else {
        outln!(process, "\nError: Deletion of some {kind} groups failed:\n{}", join(failed, "\n"));
        if !deleted.is_empty() {
            outln!(process, "\nThese {kind} groups were deleted successfully: {}", join(deleted, ", "));
        }
    }
}
