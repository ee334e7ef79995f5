//! `kafka-console-producer.sh`.

mod reader;

use super::text::or_else;
use super::{Args, Tool};
use crate::client::config::Properties;
use crate::client::producer::{Producer, record_bytes};
use crate::failure::{Failure, Outcome, usage};
use crate::process::Process;
use kafka_lab_model::bytes::Bytes;
use reader::LineReader;

pub(super) const TOOL: Tool = Tool {
    name: "kafka-console-producer",
    summary: "Sends each line of its input as a record.",
    commands: &[],
    flags: "
        topic TOPIC: Where to send the records.
        reader-property NAME=VALUE: How to split a line, as in parse.key=true and key.separator=:.
        reader-config FILE: Reader properties.
        command-property NAME=VALUE: A producer property, such as acks=1.
        sync: Waits for each record, and stops at the first failure.
        compression-codec [CODEC]: none, gzip, snappy, lz4 or zstd. Without a value, gzip.
        request-required-acks ACKS: Sets acks (-1).
        message-send-max-retries COUNT: Sets retries (3).
        retry-backoff-ms MS: Sets retry.backoff.ms (100).
        request-timeout-ms MS: Sets request.timeout.ms (1500).
        timeout MS: Sets linger.ms (1000).
        batch-size BYTES: Sets batch.size (16384).
        max-block-ms MS: Sets max.block.ms (60000).
        metadata-expiry-ms MS: Sets metadata.max.age.ms (300000).
        property NAME=VALUE: The old name of --reader-property.
        producer-property NAME=VALUE: The old name of --command-property.
        producer.config FILE: The old name of --command-config.
        max-partition-memory-bytes BYTES: The old name of --batch-size.",
    unsupported: "--line-reader --max-memory-bytes --socket-buffer-size",
    run: |process, args| Box::pin(run(process, args)),
    report: |_, _, exception| Failure::Terse(exception.trace()),
};

/// A flag, the property that it overrides, and the tool's default.
const PROPERTY_FLAGS: [(&str, &str, &str); 9] = [
    ("request-required-acks", "acks", "-1"),
    ("message-send-max-retries", "retries", "3"),
    ("retry-backoff-ms", "retry.backoff.ms", "100"),
    ("request-timeout-ms", "request.timeout.ms", "1500"),
    ("timeout", "linger.ms", "1000"),
    ("batch-size", "batch.size", "16384"),
    ("max-partition-memory-bytes", "batch.size", "16384"),
    ("max-block-ms", "max.block.ms", "60000"),
    ("metadata-expiry-ms", "metadata.max.age.ms", "300000"),
];

/// How much input is read before it has to be sent.
const BUFFER_BYTES: usize = 1 << 20;

/// Whichever of a flag's two names was used.
fn spelling(process: &Process, args: &Args, new: &'static str, old: &'static str) -> Outcome<&'static str> {
    if !args.has(old) {
        return Ok(new);
    }
    if args.has(new) {
        return usage(format!("Options --{new} and --{old} cannot be specified together."));
    }
    outln!(process, "Warning: --{old} is deprecated and will be removed in a future version. Use --{new} instead.");
    Ok(old)
}

fn producer_properties(process: &Process, args: &Args) -> Outcome<Properties> {
    let flag = spelling(process, args, "command-property", "producer-property")?;
    let mut properties =
        args.properties(process, spelling(process, args, "command-config", "producer.config")?, flag)?;
    if args.has("max-partition-memory-bytes") {
        outln!(
            process,
            "Warning: --max-partition-memory-bytes is deprecated and will be removed in Apache Kafka 5.0. Use \
             --batch-size instead."
        );
    }
    for (flag, name, default) in PROPERTY_FLAGS {
        let value = args.value(flag)?.or(properties.get(name).map(String::as_str)).unwrap_or(default).to_owned();
        properties.insert(name.into(), value);
    }
    let codec = args.value("compression-codec")?.unwrap_or(if args.has("compression-codec") { "gzip" } else { "none" });
    if properties.insert("compression.type".into(), codec.into()).is_some_and(|given| given != codec) {
        process.note("As in Kafka, this tool overrides compression.type. Use --compression-codec.");
    }
    properties.entry("client.id".into()).or_insert("console-producer".into());
    Ok(properties)
}

async fn run(process: &Process, args: &Args) -> Outcome {
    let (host, topic, is_sync) = (&process.host, args.required("topic")?, args.has("sync"));
    let properties = producer_properties(process, args)?;
    let reader_flag = spelling(process, args, "reader-property", "property")?;
    let Some(bootstrap) = args.value("bootstrap-server")? else {
        return usage("Error while validating the bootstrap address\n");
    };
    let mut reader = LineReader::new(process, args.properties(process, "reader-config", reader_flag)?)?;
    let producer = Producer::new(process, &properties, bootstrap, topic)?;
    process.traps_interrupt.set(true);
    let mut outcome = None;
    while outcome.is_none() {
        let (mut records, mut bytes, mut deadline) = (Vec::new(), 0, None);
        while outcome.is_none() && bytes < if is_sync { 1 } else { BUFFER_BYTES } {
            let is_due =
                || bytes >= producer.batch_bytes().max(1) || deadline.is_some_and(|time| host.has_reached(time));
            let line = host.unless(|| process.is_interrupted(), process.read_line());
            let Some(line) = host.unless(is_due, line).await else { break };
            match line.flatten().map(|line| reader.parse(&line, host.now())) {
                Some(Ok(record)) => {
                    deadline.get_or_insert(host.after(producer.linger_ms()));
                    bytes += record_bytes(&record, records.len());
                    records.push(record);
                }
                Some(Err(exception)) => outcome = Some(Err(exception.into())),
                None => outcome = Some(Ok(())),
            }
        }
        let failures = if records.is_empty() { Vec::new() } else { producer.send(records).await };
        for (record, exception) in failures {
            if is_sync {
                return Err(exception.in_future().into());
            }
            let size = |bytes: Option<Bytes>| or_else(bytes.map(|it| format!("{} bytes", it.len())), "null");
            let (key, value) = (size(record.key), size(record.value));
            let message =
                format!("Error when sending message to topic {topic} with key: {key}, value: {value} with error:");
            process.log("ERROR", "clients.producer.internals.ErrorLoggingCallback", &message);
            errln!(process, "{exception}");
        }
    }
    outcome.unwrap_or(Ok(()))
}
