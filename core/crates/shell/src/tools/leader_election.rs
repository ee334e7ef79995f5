//! `kafka-leader-election.sh`.

use super::text::{duplicates, join};
use super::{Args, Tool, json, message_and_trace};
use crate::client::admin::{Admin, Route};
use crate::failure::{Exception, Outcome, command_failed, operation_failed, terse};
use crate::process::Process;
use kafka_lab_sim::client::ErrorCode;
use kafka_lab_sim::client::admin::{ElectLeadersRequest, PartitionName};
use kafka_lab_sim::command::ElectionType;

pub(super) const TOOL: Tool = Tool {
    name: "kafka-leader-election",
    summary: "Restores preferred leaders, or forces an unclean election.",
    commands: &[],
    flags: r#"
        election-type preferred|unclean: The first replica, or any live one if there is no leader.
        topic TOPIC: With --partition, selects one partition.
        partition NUMBER: Its number.
        all-topic-partitions: Every partition that needs an election.
        path-to-json-file FILE: As in {"partitions":[{"topic":"a","partition":0}]}.
        admin.config FILE: The old name of --command-config."#,
    unsupported: "",
    run: |process, args| Box::pin(run(process, args)),
    report: |_, _, exception| message_and_trace(exception),
};

fn partitions(process: &Process, args: &Args) -> Outcome<Option<Vec<PartitionName>>> {
    let missing = join(["bootstrap-server", "election-type"].into_iter().filter(|flag| !args.has(flag)), ", ");
    let scopes = ["topic", "all-topic-partitions", "path-to-json-file"];
    match (args.value("topic")?, args.number("partition")?, args.value("path-to-json-file")?) {
        _ if !missing.is_empty() => command_failed(format!("Missing required option(s): {missing}")),
        _ if args.among(&scopes).len() != 1 => {
            command_failed(format!("One and only one of the following options is required: {}", scopes.join(", ")))
        }
        (Some(topic), Some(index), _) => Ok(Some(vec![PartitionName::new(topic, index)])),
        (Some(_), None, _) => command_failed("Missing required option(s): partition"),
        (None, Some(_), _) => command_failed("Option partition is only allowed if topic is used"),
        (None, None, None) => Ok(None),
        (None, None, Some(path)) => {
            let names = json::read_list(process, path, "partitions")?
                .iter()
                .map(json::partition)
                .collect::<Outcome<Vec<_>>>()?;
            match duplicates(&names) {
                Some(repeated) => {
                    operation_failed(format!("Replica election data contains duplicate partitions: [{repeated}]"))
                }
                None => Ok(Some(names)),
            }
        }
    }
}

async fn run(process: &Process, args: &Args) -> Outcome {
    let (partitions, typed) = (partitions(process, args)?, args.required("election-type")?);
    let kind = typed.to_uppercase();
    let election_type = match kind.as_str() {
        "PREFERRED" => ElectionType::Preferred,
        "UNCLEAN" => ElectionType::Unclean,
        _ => {
            let message = format!("Value [{typed}] is not one of [[PREFERRED,UNCLEAN]]");
            return Err(args.invalid_value(
                "election-type",
                typed,
                Exception::new("joptsimple.ValueConversionException", message),
            ));
        }
    };
    args.forbid("admin.config", &["command-config"])?;
    let mut properties = args.file_properties(process, "command-config")?;
    if args.has("admin.config") {
        outln!(
            process,
            "Option --admin.config has been deprecated and will be removed in a future version. Use --command-config \
             instead."
        );
        properties = args.file_properties(process, "admin.config")?;
    }
    properties.entry("default.api.timeout.ms".into()).or_insert("30000".into());
    let admin = Admin::new(process, properties, args.required("bootstrap-server")?)?;
    let is_for_all = partitions.is_none();
    let request = ElectLeadersRequest { election_type, partitions, timeout_ms: admin.timeout_ms() };
    let response = admin.call(Route::Any, request).await;
    if response.as_ref().is_err_and(|it| it.error == ErrorCode::RequestTimedOut) {
        outln!(process, "Timeout waiting for election results");
        return command_failed("Timeout waiting for election results");
    }
    let (mut elected, mut unchanged, mut failed) = (Vec::new(), Vec::new(), Vec::new());
    for (name, result) in response? {
        match result {
            Ok(()) => elected.push(name),
            Err(it) if it.error == ErrorCode::ElectionNotNeeded => unchanged.extend((!is_for_all).then_some(name)),
            Err(error) => failed.push((name, Exception::of(error))),
        }
    }
    if !elected.is_empty() {
        outln!(process, "Successfully completed leader election ({kind}) for partitions {}", join(elected, ", "));
    }
    if !unchanged.is_empty() {
        outln!(process, "Valid replica already elected for partitions {}", join(unchanged, ", "));
    }
    let summary = Exception::kafka(
        "tools.AdminCommandFailedException",
        format!("{} replica(s) could not be elected", failed.len()),
    );
    let mut report = format!("{}\n{summary}", summary.message);
    for (name, exception) in &failed {
        outln!(process, "Error completing leader election ({kind}) for partition: {name}: {exception}");
        report += &format!("\n\tSuppressed: {exception}");
    }
    if failed.is_empty() { Ok(()) } else { terse(report) }
}
