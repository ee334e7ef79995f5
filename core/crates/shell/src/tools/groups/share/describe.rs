//! The three tables of `--describe`.

use super::{describe_group, start_offsets};
use crate::client::admin::Admin;
use crate::failure::{Exception, Outcome};
use crate::process::Process;
use crate::tools::Args;
use crate::tools::groups::{HOST, assignment, cell, coordinator};
use crate::tools::text::Table;
use crate::tools::text::Width::{AtLeast, Fixed};
use kafka_lab_sim::client::NodeId;
use kafka_lab_sim::client::admin::{GroupDescription, ShareOffset};
use std::collections::BTreeSet;

pub(super) async fn run(process: &Process, args: &Args, admin: &Admin<'_>, names: &BTreeSet<String>) -> Outcome {
    // Nothing is printed if one of the groups is missing.
    let mut groups = Vec::new();
    for name in names {
        groups.push(describe_group(admin, name).await?);
    }
    for (name, (group, node)) in names.iter().zip(groups) {
        if !args.has("members") && !args.has("state") {
            let offsets = start_offsets(admin, name).await.map_err(|error| Exception::from(error).rethrown())?;
            print_offsets(process, args, name, &offsets);
            continue;
        }
        if group.members.is_empty() {
            errln!(process, "\nShare group '{name}' has no active members.");
        }
        if args.has("state") {
            print_state(process, args, &group, node);
        } else if !group.members.is_empty() {
            print_members(process, args, group);
        }
    }
    Ok(())
}

fn print_offsets(process: &Process, args: &Args, group: &str, offsets: &[ShareOffset]) {
    if offsets.is_empty() {
        return outln!(process, "\nShare group '{group}' has no offset information.");
    }
    let mut table = Table::new(offsets);
    table.column("GROUP", AtLeast(15), |_| group).column("TOPIC", AtLeast(15), |it| &it.partition.topic);
    table.column("PARTITION", Fixed(10), |it| it.partition.partition);
    if args.has("verbose") {
        let epoch = |it: &ShareOffset| (it.start_offset.is_some() && it.leader_epoch.0 >= 0).then_some(it.leader_epoch);
        table.column("LEADER-EPOCH", Fixed(13), |it| cell(epoch(it)));
    }
    process.print("\n");
    table
        .column("START-OFFSET", Fixed(13), |it| cell(it.start_offset))
        .column("LAG", Fixed(0), |it| cell(it.lag.filter(|lag| *lag >= 0)))
        .print(process);
}

fn print_members(process: &Process, args: &Args, mut group: GroupDescription) {
    group.members.sort_by(|one, other| one.member_id.cmp(&other.member_id));
    group.members.iter_mut().for_each(|member| member.assignment.sort());
    let mut table = Table::new(&group.members);
    table
        .column("GROUP", AtLeast(15), |_| &group.listing.group_id)
        .column("CONSUMER-ID", AtLeast(15), |it| &it.member_id)
        .column("HOST", AtLeast(15), |_| HOST)
        .column("CLIENT-ID", AtLeast(15), |it| &it.client_id)
        .column("#PARTITIONS", Fixed(12), |it| it.assignment.len());
    if args.has("verbose") {
        table.column("MEMBER-EPOCH", Fixed(13), |it| cell(it.epoch));
    }
    process.print("\n");
    table.column("ASSIGNMENT", Fixed(0), |it| assignment(&it.assignment).unwrap_or_default()).print(process);
}

fn print_state(process: &Process, args: &Args, group: &GroupDescription, node: NodeId) {
    let mut table = Table::new(std::slice::from_ref(group));
    table
        .column("GROUP", AtLeast(15), |it| &it.listing.group_id)
        .column("COORDINATOR (ID)", AtLeast(25), |_| coordinator(process, node))
        .column("STATE", Fixed(15), |it| &it.listing.state);
    if args.has("verbose") {
        let (epoch, target) = group.epochs.unzip();
        table.column("GROUP-EPOCH", Fixed(12), |_| cell(epoch)).column("ASSIGNMENT-EPOCH", Fixed(17), |_| cell(target));
    }
    process.print("\n");
    table.column("#MEMBERS", Fixed(0), |it| it.members.len()).print(process);
}
