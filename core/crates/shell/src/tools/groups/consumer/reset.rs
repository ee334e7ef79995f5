//! `--reset-offsets`.

use super::describe_group;
use crate::client::admin::{Admin, EARLIEST, LATEST, Route, non_member};
use crate::failure::{Exception, Outcome, usage};
use crate::process::Process;
use crate::tools::Args;
use crate::tools::groups::offsets::{
    check_altered, check_online, named_partitions, parse_datetime, print_new_offsets, warn_empty,
};
use kafka_lab_model::ids::Offset;
use kafka_lab_model::settings::value::duration_ms;
use kafka_lab_sim::client::admin::PartitionName;
use kafka_lab_sim::client::{ErrorCode, OffsetAndMetadata, OffsetCommitRequest, Response};
use std::collections::{BTreeMap, BTreeSet};

pub(super) const SCENARIOS: [&str; 8] =
    ["from-file", "to-datetime", "by-duration", "to-latest", "to-current", "to-earliest", "to-offset", "shift-by"];

type Offsets = BTreeMap<PartitionName, i64>;

pub(super) async fn run(process: &Process, args: &Args, admin: &Admin<'_>, groups: &BTreeSet<String>) -> Outcome {
    if !args.has("dry-run") && !args.has("execute") {
        errln!(
            process,
            "WARN: No action will be performed as the --execute option is missing. In version 5.0, this command will \
             require either --dry-run or --execute to be specified. You should add the --dry-run option explicitly if \
             you are scripting this command and want to keep the current default behavior without prompting."
        );
    }
    SCENARIOS.iter().rev().try_for_each(|scenario| args.forbid(scenario, &SCENARIOS))?;
    let mut rows = Vec::new();
    for group in groups {
        match describe_group(admin, group).await.map(|(it, _)| it.listing.state) {
            Ok(state) if state != "Empty" => {
                outln!(
                    process,
                    "\nError: Assignments can only be reset if the group '{group}' is inactive, but the current state \
                     is {state}."
                );
                continue;
            }
            Err(error) if error.error != ErrorCode::GroupIdNotFound => return Err(error.into()),
            _ => {}
        }
        let plan = plan(process, args, admin, group).await?;
        if args.has("execute") {
            let commit =
                |offset| OffsetAndMetadata { offset: Offset(offset), leader_epoch: None, metadata: String::new() };
            let offsets = plan.iter().map(|(name, offset)| (name.into(), commit(*offset))).collect();
            let request = OffsetCommitRequest { member: non_member(group), offsets };
            if let (_, Response::OffsetCommit(results)) = admin.send(Route::Group(group), request).await? {
                check_altered(plan.keys().zip(results).filter_map(|(name, it)| Some((name, it.err()?.error))))?;
            }
        }
        rows.extend(plan.into_iter().map(|(name, offset)| (group.as_str(), name, offset)));
    }
    for (group, name, offset) in rows.iter().filter(|_| args.has("export")) {
        let group = if args.values("group").len() == 1 { String::new() } else { format!("{group},") };
        outln!(process, "{group}{},{},{offset}", name.topic, name.partition);
    }
    process.print("\n");
    if !args.has("export") && !groups.is_empty() {
        print_new_offsets(process, &rows);
    }
    Ok(())
}

async fn plan(process: &Process, args: &Args, admin: &Admin<'_>, group: &str) -> Outcome<Offsets> {
    let committed = admin.group_offsets(group).await?;
    let from_file = args.value("from-file")?.map(|path| read_plan(process, path, group)).transpose()?;
    let partitions: Vec<_> = match &from_file {
        Some(offsets) => offsets.keys().cloned().collect(),
        None if args.has("all-topics") => committed.keys().cloned().collect(),
        None if args.has("topic") => named_partitions(args, admin).await?,
        None => return usage("One of the reset scopes should be defined: --all-topics, --topic."),
    };
    check_online(admin, &partitions).await?;
    let [scenario] = args.among(&SCENARIOS)[..] else {
        return usage(format!(
            "Option '[reset-offsets]' requires one of the following scenarios: [[{}]]",
            SCENARIOS.join("], [")
        ));
    };
    let found = match timestamp_ms(process, args)? {
        Some(time) => admin.offsets_at(&partitions, time.max(0)).await?,
        None => from_file.unwrap_or_default(),
    };
    let (starts, ends) = (admin.offsets_at(&partitions, EARLIEST).await?, admin.offsets_at(&partitions, LATEST).await?);
    let number: i64 = args.number("to-offset")?.or(args.number("shift-by")?).unwrap_or(0);
    let mut plan = Offsets::new();
    for ((name, start), end) in starts.into_iter().zip(ends.into_values()) {
        let clamp = |wanted: i64| {
            let (offset, relation) =
                if wanted > end { (end, "higher than latest") } else { (wanted.max(start), "lower than earliest") };
            if offset != wanted {
                let message = format!("New offset ({wanted}) is {relation} offset for topic partition {name}.");
                process.log("WARN", "tools.OffsetsUtils", &format!("{message} Value will be set to {offset}"));
            }
            offset
        };
        let offset = match (scenario, committed.get(&name).map(|it| it.offset.0)) {
            ("to-earliest", _) => start,
            ("to-latest", _) => end,
            ("to-current", current) => current.unwrap_or(end),
            ("to-offset", _) => clamp(number),
            ("shift-by", Some(current)) => clamp(current.saturating_add(number)),
            ("shift-by", None) => {
                return usage(format!(
                    "Cannot shift offset for partition {name} since there is no current committed offset"
                ));
            }
            _ if let Some(offset) = found.get(&name) => clamp(*offset),
            _ => {
                warn_empty(process, &name);
                end
            }
        };
        plan.insert(name, offset);
    }
    Ok(plan)
}

fn timestamp_ms(process: &Process, args: &Args) -> Outcome<Option<i64>> {
    if let Some(text) = args.value("by-duration")? {
        let invalid =
            || Exception::new("java.time.format.DateTimeParseException", "Text cannot be parsed to a Duration");
        return Ok(Some(process.host.now().0.saturating_sub_unsigned(duration_ms(text).ok_or_else(invalid)?)));
    }
    args.value("to-datetime")?.map(parse_datetime).transpose()
}

/// Reads lines of `topic,partition,offset`, which may start with a group.
fn read_plan(process: &Process, path: &str, group: &str) -> Outcome<Offsets> {
    let mut offsets = Offsets::new();
    for line in process.read_file(path)?.lines().filter(|line| !line.trim().is_empty()) {
        let fields: Vec<_> = line.rsplitn(4, ',').map(|field| field.trim().trim_matches('"')).collect();
        match fields[..] {
            [_, _, _, other] if other != group => {}
            [offset, index, topic, ..] if let (Ok(offset), Ok(index)) = (offset.parse(), index.parse()) => {
                _ = offsets.insert(PartitionName::new(topic, index), offset)
            }
            _ => return usage(format!("{path}: expected topic,partition,offset, but found '{line}'")),
        }
    }
    if offsets.is_empty() {
        outln!(process, "\nError: No reset plan for group {group} found");
    }
    Ok(offsets)
}
