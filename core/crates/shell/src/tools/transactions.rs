//! `kafka-transactions.sh`.

use super::text::{Table, full_match, join, or_else};
use super::{Args, Tool, connect, message_and_trace};
use crate::client::admin::{Admin, Route, only};
use crate::failure::{Exception, Failure, Outcome, terse};
use crate::process::Process;
use kafka_lab_model::ids::{Offset, ProducerEpoch, ProducerId, ProducerIdAndEpoch};
use kafka_lab_sim::client::admin::*;
use kafka_lab_sim::client::{ErrorCode, InitProducerIdRequest, NodeId};

pub(super) const TOOL: Tool = Tool {
    name: "kafka-transactions",
    summary: "Shows transactions and producers, and aborts a hanging transaction.",
    commands: &[
        ("list", "duration-filter transactional-id-pattern", "Prints every transactional id."),
        ("describe", "transactional-id", "Prints one id's state and partitions."),
        ("describe-producers", "topic partition broker-id", "Prints the producers that a partition remembers."),
        (
            "find-hanging",
            "topic partition broker-id max-transaction-timeout",
            "Finds transactions that no coordinator will end.",
        ),
        (
            "abort",
            "topic partition start-offset producer-id producer-epoch coordinator-epoch",
            "Writes an abort marker to one partition.",
        ),
        ("forceTerminateTransaction", "transactionalId", "Fences an id's producer, which aborts its transaction."),
    ],
    flags: "
        transactional-id ID: The id to describe.
        transactionalId ID: The id to fence.
        transactional-id-pattern REGEX: Only lists ids that match.
        duration-filter MS: Only lists transactions that began longer ago.
        topic TOPIC: The partition's topic.
        partition NUMBER: Its number.
        broker-id BROKER: Asks this broker instead of the leader.
        max-transaction-timeout MINUTES: How long a transaction must have been idle to be suspect (15).
        start-offset NUMBER: The first offset of the transaction to abort.
        producer-id NUMBER: Instead of the offset, its producer.
        producer-epoch NUMBER: That producer's epoch.
        coordinator-epoch NUMBER: Its coordinator's epoch.",
    unsupported: "",
    run: |process, args| Box::pin(run(process, args)),
    report: |_, _, exception| message_and_trace(exception),
};

fn failed_to(what: &str, error: AdminError) -> Failure {
    let message = Exception::of(error).message;
    Failure::Terse(format!("Failed to {what}: {message}. Enable debug logging for additional detail."))
}

async fn run(process: &Process, args: &Args) -> Outcome {
    let admin = &connect(process, args)?;
    match args.command.as_str() {
        "list" => list(process, args, admin).await,
        "describe" => describe(process, admin, args.required("transactional-id")?).await,
        "describe-producers" => describe_producers(process, args, admin).await,
        "find-hanging" => find_hanging(process, args, admin).await,
        "abort" => abort(args, admin).await,
        _ => {
            let id = args.required("transactionalId")?;
            let request = InitProducerIdRequest {
                transactional_id: Some(id.to_owned()),
                transaction_timeout_ms: admin.timeout_ms(),
                producer: ProducerIdAndEpoch::NONE,
            };
            let response = admin.succeed(Route::Transaction(id), request).await;
            response.map(drop).map_err(|error| failed_to(&format!("force terminate transactionalId `{id}`"), error))
        }
    }
}

fn partition(args: &Args) -> Outcome<PartitionName> {
    Ok(PartitionName::new(args.required("topic")?, args.number("partition")?.ok_or_else(|| args.missing("partition"))?))
}

async fn transactions(admin: &Admin<'_>) -> Outcome<Vec<(NodeId, TransactionDescription)>> {
    let by_node =
        admin.call_all(ListTransactionsRequest).await.map_err(|error| failed_to("list transactions", error))?;
    Ok(by_node.into_iter().flat_map(|(node, all)| all.into_iter().map(move |it| (node, it))).collect())
}

async fn producers(admin: &Admin<'_>, name: &PartitionName, broker: Option<NodeId>) -> Outcome<Vec<ActiveProducer>> {
    let (route, place) =
        broker.map_or((Route::Leader(name), "leader".into()), |id| (Route::Node(id), format!("broker {id}")));
    let mut result =
        admin.call(route, DescribeProducersRequest { partitions: vec![name.clone()] }).await.and_then(only);
    if let (Err(error @ AdminError { error: ErrorCode::NotLeaderOrFollower, .. }), Some(node)) = (&mut result, broker) {
        let message = format!(
            "Not leader error in `DescribeProducers` response for partition {name} for brokerId {node} set in options"
        );
        admin.client.log("ERROR", "clients.admin.internals.DescribeProducersHandler", &message);
        errln!(admin.client.process, "{}", Exception::of(error.error));
        error.message = Some(format!("Failed to describe active producers for partition {name} on brokerId {node}"));
    }
    result.map_err(|error| failed_to(&format!("describe producers for partition {name} on {place}"), error))
}

async fn list(process: &Process, args: &Args, admin: &Admin<'_>) -> Outcome {
    let pattern = full_match(args.value("transactional-id-pattern")?.unwrap_or("(?s).*"))?;
    let (min_ms, mut rows) = (args.number("duration-filter")?.unwrap_or(-1), transactions(admin).await?);
    let age_ms = |it: &TransactionDescription| process.host.now().0 - it.start_time.map_or(-1, |time| time.0);
    rows.retain(|(_, it)| pattern.is_match(&it.transactional_id) && age_ms(it) > min_ms);
    Table::new(&rows)
        .fitted("TransactionalId", |(_, it)| &it.transactional_id)
        .fitted("Coordinator", |(node, _)| node)
        .fitted("ProducerId", |(_, it)| it.producer.id)
        .fitted("TransactionState", |(_, it)| format!("{:?}", it.state))
        .print_with_tabs(process);
    Ok(())
}

async fn describe(process: &Process, admin: &Admin<'_>, id: &str) -> Outcome {
    let fail = |mut error: AdminError| {
        if error.error == ErrorCode::TransactionalIdNotFound {
            error.message = Some(format!(
                "DescribeTransactions request for transactionalId `{id}` failed because the ID could not be found"
            ));
        }
        failed_to(&format!("describe transaction state of transactional-id `{id}`"), error)
    };
    let request = DescribeTransactionsRequest { transactional_ids: vec![id.to_owned()] };
    let (node, response) = admin.send(Route::Transaction(id), request).await.map_err(fail)?;
    let transaction = DescribeTransactionsRequest::read(&response).and_then(only).map_err(fail)?;
    let start_ms = transaction.start_time.map(|time| time.0);
    Table::new(&[transaction])
        .fitted("CoordinatorId", |_| node)
        .fitted("TransactionalId", |_| id)
        .fitted("ProducerId", |it| it.producer.id)
        .fitted("ProducerEpoch", |it| it.producer.epoch)
        .fitted("TransactionState", |it| format!("{:?}", it.state))
        .fitted("TransactionTimeoutMs", |it| it.timeout_ms)
        .fitted("CurrentTransactionStartTimeMs", |_| or_else(start_ms, "None"))
        .fitted("TransactionDurationMs", |_| or_else(start_ms.map(|start| process.host.now().0 - start), "None"))
        .fitted("TopicPartitions", |it| join(&it.partitions, ","))
        .print_with_tabs(process);
    Ok(())
}

async fn describe_producers(process: &Process, args: &Args, admin: &Admin<'_>) -> Outcome {
    Table::new(&producers(admin, &partition(args)?, args.number("broker-id")?).await?)
        .fitted("ProducerId", |it| it.producer.id)
        .fitted("ProducerEpoch", |it| it.producer.epoch)
        .fitted("LatestCoordinatorEpoch", |it| it.coordinator_epoch)
        .fitted("LastSequence", |it| it.last_sequence)
        .fitted("LastTimestamp", |it| it.last_timestamp_ms)
        .fitted("CurrentTransactionStartOffset", |it| or_else(it.transaction_start_offset, "None"))
        .print_with_tabs(process);
    Ok(())
}

async fn find_hanging(process: &Process, args: &Args, admin: &Admin<'_>) -> Outcome {
    let (topic, index, broker) = (args.value("topic")?, args.number::<i32>("partition")?, args.number("broker-id")?);
    let limit_ms = i64::from(args.number::<i32>("max-transaction-timeout")?.unwrap_or(15)) * 60_000;
    let mut partitions = admin.partitions().await?;
    match (topic, index, broker) {
        (None, _, None) => {
            return terse(
                "The `find-hanging` command requires either --topic or --broker-id to limit the scope of the search",
            );
        }
        (None, Some(_), _) => return terse("The --partition argument requires --topic to be provided"),
        (Some(topic), ..) if !partitions.contains_key(&PartitionName::new(topic, index.unwrap_or(0))) => {
            return Err(failed_to("describe 1 topics", ErrorCode::UnknownTopicOrPartition.into()));
        }
        _ => {}
    }
    partitions.retain(|name, _| topic.is_none_or(|it| it == name.topic) && index.is_none_or(|it| it == name.partition));
    partitions.retain(|_, partition| broker.is_none_or(|node| partition.replicas.contains(&node)));
    let idle_ms = |it: &ActiveProducer| process.host.now().0.saturating_sub(it.last_timestamp_ms);
    let mut rows = Vec::new();
    for name in partitions.keys() {
        let open = producers(admin, name, broker).await?.into_iter().filter(|it| it.transaction_start_offset.is_some());
        rows.extend(open.filter(|it| idle_ms(it) > limit_ms).map(|it| (name, it)));
    }
    let known = transactions(admin).await?;
    rows.retain(|(name, open)| {
        !known.iter().any(|(_, it)| it.producer.id == open.producer.id && it.partitions.contains(name))
    });
    Table::new(&rows)
        .fitted("Topic", |(name, _)| &name.topic)
        .fitted("Partition", |(name, _)| name.partition)
        .fitted("ProducerId", |(_, it)| it.producer.id)
        .fitted("ProducerEpoch", |(_, it)| it.producer.epoch)
        .fitted("CoordinatorEpoch", |(_, it)| it.coordinator_epoch)
        .fitted("StartOffset", |(_, it)| or_else(it.transaction_start_offset, "-1"))
        .fitted("LastTimestamp", |(_, it)| it.last_timestamp_ms)
        .fitted("Duration(min)", |(_, it)| idle_ms(it) / 60_000)
        .print_with_tabs(process);
    Ok(())
}

async fn abort(args: &Args, admin: &Admin<'_>) -> Outcome {
    let name = partition(args)?;
    let (producer, coordinator_epoch) = if let Some(start) = args.number("start-offset")?.map(Offset) {
        match producers(admin, &name, None).await?.iter().find(|it| it.transaction_start_offset == Some(start)) {
            Some(open) => (open.producer, open.coordinator_epoch),
            None => {
                return terse(format!(
                    "Could not find any open transactions starting at offset {start} on partition {name}"
                ));
            }
        }
    } else {
        match (args.number("producer-id")?, args.number("producer-epoch")?, args.number("coordinator-epoch")?) {
            (Some(id), Some(epoch), Some(coordinator_epoch)) => {
                (ProducerIdAndEpoch { id: ProducerId(id), epoch: ProducerEpoch(epoch) }, coordinator_epoch)
            }
            (Some(_), None, _) => return terse("Missing required argument --producer-epoch"),
            (Some(_), _, None) => return terse("Missing required argument --coordinator-epoch"),
            (None, ..) => {
                return terse(
                    "The transaction to abort must be identified either with --start-offset (for brokers on 3.0 or \
                     above) or with --producer-id, --producer-epoch, and --coordinator-epoch (for older brokers)",
                );
            }
        }
    };
    let request =
        WriteTxnMarkersRequest { partition: name.clone(), producer, coordinator_epoch: coordinator_epoch.max(0) };
    admin
        .call(Route::Leader(&name), request)
        .await
        .map_err(|error| failed_to(&format!("abort transaction on {name}"), error))
}
