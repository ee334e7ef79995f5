//! `kafka-console-share-consumer.sh`.

use super::printer::Printer;
use super::{client_properties, formatter};
use crate::client::share_consumer::ShareConsumer;
use crate::failure::{Failure, Outcome, usage};
use crate::process::Process;
use crate::tools::{Args, Tool};
use kafka_lab_model::bytes::Record;
use kafka_lab_sim::features::AcknowledgeType;

pub(in crate::tools) const TOOL: Tool = Tool {
    name: "kafka-console-share-consumer",
    summary: "Prints and acknowledges records as a member of a share group.",
    commands: &[],
    flags: "
        topic TOPIC: What to read. The group's share.auto.offset.reset says from where.
        group SHARE-GROUP: The group to join (console-share-consumer).
        release: Releases each record for another delivery, instead of accepting it.
        reject: Rejects each record, so that it isn't delivered again.
        reject-message-on-error: Rejects a record that can't be printed. In the lab, all can.
        max-messages COUNT: Stops after this many records.
        timeout-ms MS: Stops after this long without a record.
        formatter-property NAME=VALUE: What to print, as in print.delivery=true or print.offset=true.
        formatter-config FILE: Formatter properties.
        command-property NAME=VALUE: A consumer property, such as share.acquire.mode=record_limit.
        formatter CLASS: Only DefaultMessageFormatter.
        key-deserializer CLASS: Only StringDeserializer.
        value-deserializer CLASS: Only StringDeserializer.
        enable-systest-events: Prints shutdown_complete at the end.
        property NAME=VALUE: The old name of --formatter-property.
        consumer-property NAME=VALUE: The old name of --command-property.
        consumer-config FILE: The old name of --command-config.",
    unsupported: "",
    run: |process, args| Box::pin(run(process, args)),
    report: |process, _, exception| {
        process.log("ERROR", LOGGER, "Unknown error when running consumer: ");
        Failure::Terse(exception.trace())
    },
};

const LOGGER: &str = "tools.consumer.ConsoleShareConsumer";

async fn run(process: &Process, args: &Args) -> Outcome {
    let Some(topic) = args.value("topic")? else { return usage("--topic is a required argument") };
    let bootstrap = args.required("bootstrap-server")?;
    let acknowledge_type = match args.among(&["reject", "release"])[..] {
        [] => AcknowledgeType::Accept,
        ["reject"] => AcknowledgeType::Reject,
        ["release"] => AcknowledgeType::Release,
        _ => return usage("At most one of --reject and --release may be specified."),
    };
    let mut properties = client_properties(process, args, "consumer-config")?;
    for name in ["group.id", "client.id"] {
        properties.entry(name.into()).or_insert("console-share-consumer".into());
    }
    properties.insert("share.acknowledgement.mode".into(), "explicit".into());
    let printer = Printer::new(process, args, formatter(process, args)?)?;
    let consumer = ShareConsumer::new(process, &properties, bootstrap, topic, acknowledge_type)?;
    let print = |partition, record: &Record, delivery_count| printer.print(partition, record, Some(delivery_count));
    printer.run(LOGGER, Box::pin(consumer.run(&print)), &|| consumer.is_caught_up()).await;
    consumer.close().await;
    printer.print_total();
    if args.has("enable-systest-events") {
        outln!(process, "shutdown_complete");
    }
    Ok(())
}
