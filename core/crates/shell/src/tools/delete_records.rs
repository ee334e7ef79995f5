//! `kafka-delete-records.sh`.

use super::text::duplicates;
use super::{Args, Tool, connect, json, message_and_trace};
use crate::failure::{Exception, Outcome, command_failed};
use crate::process::Process;
use kafka_lab_model::ids::Offset;
use kafka_lab_sim::client::ErrorCode;
use kafka_lab_sim::client::admin::{AdminApi, DeleteRecordsRequest, PartitionName};
use serde_json::Value;
use std::collections::BTreeMap;

pub(super) const TOOL: Tool = Tool {
    name: "kafka-delete-records",
    summary: "Deletes a partition's records before an offset.",
    commands: &[],
    flags: r#"offset-json-file FILE: As in {"partitions":[{"topic":"a","partition":0,"offset":2}]}. -1 means all."#,
    unsupported: "",
    run: |process, args| Box::pin(run(process, args)),
    report: |_, _, exception| message_and_trace(exception),
};

async fn run(process: &Process, args: &Args) -> Outcome {
    let (admin, mut entries) = (connect(process, args)?, Vec::new());
    for entry in json::read_list(process, args.required("offset-json-file")?, "partitions")? {
        entries.push((json::partition(&entry)?, Offset(json::field(&entry, "offset", Value::as_i64)?)));
    }
    if let Some(repeated) = duplicates(entries.iter().map(|(name, _)| name)) {
        return command_failed(format!("Offset json file contains duplicate topic partitions: {repeated}"));
    }
    let offsets = BTreeMap::from_iter(entries);
    let request = |names: &[&PartitionName]| DeleteRecordsRequest {
        partitions: names.iter().map(|&name| (name.clone(), offsets[name])).collect(),
        timeout_ms: admin.timeout_ms(),
    };
    outln!(process, "Executing records delete operation\nRecords delete operation completed:");
    for (name, result) in admin.call_leaders(offsets.keys().cloned(), request, DeleteRecordsRequest::read).await {
        if let Some(error) = result.as_ref().err().filter(|it| it.error != ErrorCode::RequestTimedOut) {
            let message = format!(
                "DeleteRecords request for topic partition {name} failed due to an unexpected error {}",
                error.error.name()
            );
            admin.client.log("ERROR", "clients.admin.internals.DeleteRecordsHandler", &message);
        }
        match result {
            Ok(offset) => outln!(process, "partition: {name}\tlow_watermark: {offset}"),
            Err(error) => outln!(process, "partition: {name}\terror: {}", Exception::of(error)),
        }
    }
    Ok(())
}
