//! The three tables of `--describe`.

use super::describe_group;
use crate::client::admin::{Admin, LATEST};
use crate::failure::Outcome;
use crate::process::Process;
use crate::tools::Args;
use crate::tools::groups::{HOST, assignment, cell, coordinator};
use crate::tools::text::Width::{AtLeast, Fixed};
use crate::tools::text::{Table, or_else};
use kafka_lab_sim::client::NodeId;
use kafka_lab_sim::client::admin::GroupDescription;
use std::collections::{BTreeMap, BTreeSet};

pub(super) async fn run(process: &Process, args: &Args, admin: &Admin<'_>, groups: &BTreeSet<String>) -> Outcome {
    for name in groups {
        let (group, node) = describe_group(admin, name).await?;
        match group.listing.state.as_str() {
            "Stable" => {}
            "Empty" => errln!(process, "\nConsumer group '{name}' has no active members."),
            _ => errln!(process, "\nWarning: Consumer group '{name}' is rebalancing."),
        }
        match args.among(&["members", "state"])[..] {
            [] => print_offsets(process, args, admin, &group).await?,
            ["members"] => print_members(process, args, &group),
            _ => print_state(process, args, &group, node),
        }
    }
    Ok(())
}

async fn print_offsets(process: &Process, args: &Args, admin: &Admin<'_>, group: &GroupDescription) -> Outcome {
    let committed = admin.group_offsets(&group.listing.group_id).await?;
    let mut owners: BTreeMap<_, _> = committed.keys().map(|name| (name, None)).collect();
    owners
        .extend(group.members.iter().flat_map(|member| member.assignment.iter().map(move |name| (name, Some(member)))));
    if owners.is_empty() {
        return Ok(());
    }
    let mut online = admin.partitions().await?;
    online.retain(|name, partition| owners.contains_key(name) && partition.leader.is_ok());
    let ends = admin.offsets_at(&Vec::from_iter(online.into_keys()), LATEST).await?;
    let lag = |name| Some(ends.get(name)?.saturating_sub(committed.get(name)?.offset.0));
    let rows = Vec::from_iter(owners);
    let mut table = Table::new(&rows);
    table
        .column("GROUP", AtLeast(15), |_| &group.listing.group_id)
        .column("TOPIC", AtLeast(15), |(name, _)| &name.topic)
        .column("PARTITION", Fixed(10), |(name, _)| name.partition);
    if args.has("verbose") {
        table.column("LEADER-EPOCH", Fixed(15), |(name, _)| cell(committed.get(name).and_then(|it| it.leader_epoch)));
    }
    process.print("\n");
    table
        .column("CURRENT-OFFSET", Fixed(15), |(name, _)| cell(committed.get(name).map(|it| it.offset)))
        .column("LOG-END-OFFSET", Fixed(15), |(name, _)| cell(ends.get(name)))
        .column("LAG", Fixed(15), |(name, _)| cell(lag(*name)))
        .column("CONSUMER-ID", AtLeast(15), |(_, owner)| cell(owner.map(|it| &it.member_id)))
        .column("HOST", AtLeast(15), |(_, owner)| cell(owner.map(|_| HOST)))
        .column("CLIENT-ID", Fixed(0), |(_, owner)| cell(owner.map(|it| &it.client_id)))
        .print(process);
    Ok(())
}

fn print_members(process: &Process, args: &Args, group: &GroupDescription) {
    let (members, mut table) = (&group.members, Table::new(&group.members));
    table
        .column("GROUP", AtLeast(15), |_| &group.listing.group_id)
        .column("CONSUMER-ID", AtLeast(15), |it| &it.member_id);
    if members.iter().any(|it| it.group_instance_id.is_some()) {
        table.fitted("GROUP-INSTANCE-ID", |it| or_else(it.group_instance_id.as_ref(), ""));
    }
    table.column("HOST", AtLeast(15), |_| HOST).column("CLIENT-ID", AtLeast(15), |it| &it.client_id).column(
        "#PARTITIONS",
        Fixed(if args.has("verbose") { 15 } else { 16 }),
        |it| it.assignment.len(),
    );
    if args.has("verbose") {
        table
            .column("CURRENT-EPOCH", Fixed(15), |it| cell(it.epoch))
            .column("CURRENT-ASSIGNMENT", AtLeast(20), |it| cell(assignment(&it.assignment)))
            .column("TARGET-EPOCH", Fixed(15), |_| cell(group.epochs.map(|(_, target)| target)))
            .column("TARGET-ASSIGNMENT", AtLeast(20), |it| cell(assignment(&it.target_assignment)));
        if members.iter().any(|it| it.is_classic != members[0].is_classic) {
            table.column("UPGRADED", Fixed(0), |it| !it.is_classic);
        }
    }
    process.print("\n");
    table.print(process);
}

fn print_state(process: &Process, args: &Args, group: &GroupDescription, node: NodeId) {
    let mut table = Table::new(std::slice::from_ref(group));
    table
        .column("GROUP", AtLeast(15), |it| &it.listing.group_id)
        .column("COORDINATOR (ID)", AtLeast(25), |_| coordinator(process, node))
        .column("ASSIGNMENT-STRATEGY", Fixed(20), |it| cell(Some(&it.assignor).filter(|name| !name.is_empty())))
        .column("STATE", Fixed(20), |it| &it.listing.state);
    if args.has("verbose") {
        let (epoch, target) = group.epochs.unzip();
        table
            .column("GROUP-EPOCH", Fixed(15), |_| cell(epoch))
            .column("TARGET-ASSIGNMENT-EPOCH", Fixed(25), |_| cell(target));
    }
    process.print("\n");
    table.column("#MEMBERS", Fixed(0), |it| it.members.len()).print(process);
}
