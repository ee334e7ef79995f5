//! `kafka-reassign-partitions.sh`.

mod plan;
mod throttle;

use super::text::{join, plural};
use super::{Args, LOG_DIR, Tool, connect};
use crate::client::admin::{Admin, Route};
use crate::failure::{Exception, Failure, Outcome, command_failed, usage};
use crate::process::Process;
use kafka_lab_sim::client::NodeId;
use kafka_lab_sim::client::admin::{AlterPartitionReassignmentsRequest, PartitionName};
use plan::Plan;

pub(super) const TOOL: Tool = Tool {
    name: "kafka-reassign-partitions",
    summary: "Moves replicas to other brokers.",
    commands: &[],
    flags: r#"
        generate: Proposes a plan.
        execute: Starts a plan.
        verify: Reports a plan's progress, and removes the throttles once it is done.
        cancel: Reverts a plan's unfinished moves.
        list: Prints the moves in progress.
        reassignment-json-file FILE: The plan, as in {"partitions":[{"topic":"a","partition":0,"replicas":[2]}]}.
        topics-to-move-json-file FILE: What to plan for, as in {"topics":[{"topic":"a"}]}.
        broker-list BROKERS: The brokers to plan with, as in 1,2.
        disable-rack-aware: Plans as if there were no racks.
        throttle BYTES: Limits copying to this much per second and broker.
        additional: Starts even though other moves are in progress.
        preserve-throttles: Keeps the throttles after --verify or --cancel.
        disallow-replication-factor-change: Refuses a plan that changes the number of replicas."#,
    unsupported: "--bootstrap-controller --replica-alter-log-dirs-throttle --timeout",
    run: |process, args| Box::pin(run(process, args)),
    report: |process, _, exception| fail(process, &format!("Error: {}\n{}\n", exception.message, exception.trace())),
};

/// This tool prints its errors on standard output.
fn fail(process: &Process, message: &str) -> Failure {
    outln!(process, "{message}");
    Failure::Exit(1)
}

async fn run(process: &Process, args: &Args) -> Outcome {
    let action = args.action(&["generate", "execute", "verify", "cancel", "list"])?;
    if !args.has("bootstrap-server") {
        return usage("Please specify either --bootstrap-server or --bootstrap-controller");
    }
    let is_allowed = |flag: &str| match flag {
        "topics-to-move-json-file" | "broker-list" | "disable-rack-aware" => action == "generate",
        "throttle" | "additional" | "disallow-replication-factor-change" => action == "execute",
        "preserve-throttles" => matches!(action, "verify" | "cancel"),
        "reassignment-json-file" => !matches!(action, "generate" | "list"),
        _ => true,
    };
    if let Some(flag) = args.names().find(|flag| !is_allowed(flag)) {
        return usage(format!("Option \"[{flag}]\" can't be used with action \"[{action}]\""));
    }
    let admin = &connect(process, args)?;
    let read_plan = || plan::read(process, args.required("reassignment-json-file")?);
    match action {
        "generate" => plan::generate(process, args, admin).await,
        "execute" => execute(process, args, admin, &read_plan()?).await,
        "verify" => verify(process, args, admin, &read_plan()?).await,
        "cancel" => cancel(process, args, admin, &read_plan()?).await,
        _ => list(process, admin).await,
    }
}

/// Returns a line for each partition that failed.
async fn alter(
    args: &Args,
    admin: &Admin<'_>,
    partitions: Vec<(PartitionName, Option<Vec<NodeId>>)>,
) -> Outcome<Vec<String>> {
    let request = AlterPartitionReassignmentsRequest {
        partitions: partitions.clone(),
        allow_replication_factor_change: !args.has("disallow-replication-factor-change"),
        timeout_ms: admin.timeout_ms(),
    };
    let results = partitions.iter().zip(admin.call(Route::Any, request).await?);
    Ok(results
        .filter_map(|((name, _), result)| Some(format!("{name}: {}", Exception::of(result.err()?).message)))
        .collect())
}

async fn execute(process: &Process, args: &Args, admin: &Admin<'_>, plan: &Plan) -> Outcome {
    let (rate, moving) = (args.number::<i64>("throttle")?, admin.reassignments().await?);
    if !moving.is_empty() && !args.has("additional") {
        return Err(fail(
            process,
            "Cannot execute because there is an existing partition assignment.  Use --additional to override this and \
             create a new partition assignment in addition to the existing one. The --additional flag can also be used \
             to change the throttle by resubmitting the current reassignment.",
        ));
    }
    let brokers = admin.brokers().await?;
    if let Some(unknown) = plan.values().flatten().find(|node| !brokers.contains(node)) {
        return command_failed(format!("Unknown broker id {unknown}"));
    }
    let current = plan::current(admin, plan).await?;
    outln!(process, "Current partition replica assignment\n\n{}\n", plan::to_json(&current, LOG_DIR));
    outln!(process, "Save this to use as the --reassignment-json-file option during rollback");
    if let Some(rate @ 0..) = rate {
        outln!(
            process,
            "Warning: You must run --verify periodically, until the reassignment completes, to ensure the throttle is \
             removed."
        );
        throttle::set(admin, rate, &moving, &current, plan).await?;
        outln!(process, "The inter-broker throttle limit was set to {rate} B/s");
    }
    let errors =
        alter(args, admin, plan.iter().map(|(name, target)| (name.clone(), Some(target.clone()))).collect()).await?;
    if !errors.is_empty() {
        return Err(fail(process, &format!("Error reassigning partition(s):\n{}", errors.join("\n"))));
    }
    outln!(process, "Successfully started partition reassignment{} for {}", plural(plan.len()), join(plan.keys(), ","));
    Ok(())
}

async fn verify(process: &Process, args: &Args, admin: &Admin<'_>, plan: &Plan) -> Outcome {
    let (moving, partitions) = (admin.reassignments().await?, admin.partitions().await?);
    outln!(process, "Status of partition reassignment:");
    for (name, target) in plan {
        let (current, target) =
            (join(partitions.get(name).into_iter().flat_map(|it| &it.replicas), ","), join(target, ","));
        if moving.contains_key(name) {
            outln!(process, "Reassignment of partition {name} is still in progress.");
        } else if current == target {
            outln!(process, "Reassignment of partition {name} is completed.");
        } else {
            outln!(
                process,
                "There is no active reassignment of partition {name}, but replica set is {current} rather than \
                 {target}."
            );
        }
    }
    process.print("\n");
    if moving.is_empty() && !args.has("preserve-throttles") {
        throttle::clear(process, admin, plan).await?;
    }
    Ok(())
}

async fn cancel(process: &Process, args: &Args, admin: &Admin<'_>, plan: &Plan) -> Outcome {
    let active: Vec<_> = admin.reassignments().await?.into_keys().filter(|name| plan.contains_key(name)).collect();
    if active.is_empty() {
        outln!(process, "None of the specified partition reassignments are active.");
    } else {
        let errors = alter(args, admin, active.iter().map(|name| (name.clone(), None)).collect()).await?;
        if !errors.is_empty() {
            return Err(fail(
                process,
                &format!("Error cancelling partition reassignment{} for:\n{}", plural(errors.len()), errors.join("\n")),
            ));
        }
        outln!(
            process,
            "Successfully cancelled partition reassignment{} for: {}",
            plural(active.len()),
            join(&active, ",")
        );
    }
    // Kafka doesn't end this line either.
    process.print("None of the specified partition moves are active.");
    if !args.has("preserve-throttles") {
        throttle::clear(process, admin, plan).await?;
    }
    Ok(())
}

async fn list(process: &Process, admin: &Admin<'_>) -> Outcome {
    let moving = admin.reassignments().await?;
    process.print(if moving.is_empty() {
        "No partition reassignments found.\n"
    } else {
        "Current partition reassignments:\n"
    });
    for (name, it) in moving {
        let lists = [("replicas", it.replicas), ("adding", it.adding), ("removing", it.removing)];
        let lists = lists.iter().filter(|(_, nodes)| !nodes.is_empty());
        outln!(process, "{name}: {}", join(lists.map(|(title, nodes)| format!("{title}: {}.", join(nodes, ","))), " "));
    }
    Ok(())
}
