//! Finding and aborting transactions.

use crate::codec::fields::{code, named, producer, string, text};
use crate::codec::lists::{distinct, flatten_indexes, map, nest, nest_indexes, per_item};
use crate::codec::{CodecError, Converted, admin_call};
use kafka_lab_model::ids::ProducerId;
use kafka_lab_sim::client::admin as api;
use kafka_protocol::messages as wire;
use std::iter::zip;

pub(in crate::codec) fn list(
    request: wire::ListTransactionsRequest,
    _: i16,
) -> Converted<wire::ListTransactionsResponse> {
    let filter = api::TransactionFilter {
        states: map(request.state_filters, string),
        producer_ids: map(request.producer_id_filters, |id| ProducerId(id.0)),
        longer_than_ms: Some(request.duration_filter).filter(|ms| *ms >= 0),
        id_pattern: request.transactional_id_pattern.map(string),
    };
    admin_call(api::ListTransactionsRequest, move |result, context| {
        let result = result.and_then(|all| filter.apply(all, context.now));
        let transaction_states = map(result.iter().flatten(), |it| {
            message!(wire::list_transactions_response::TransactionState {
                transactional_id: text(&it.transactional_id),
                producer_id: it.producer.id.0.into(),
                transaction_state: text(it.state.name()),
            })
        });
        let unknown_state_filters =
            map(distinct(filter.unknown_states().filter(|_| result.is_ok()).collect()), |it| text(it));
        message!(wire::ListTransactionsResponse {
            error_code: code(&result),
            transaction_states,
            unknown_state_filters
        })
    })
}

pub(in crate::codec) fn describe(
    request: wire::DescribeTransactionsRequest,
    _: i16,
) -> Converted<wire::DescribeTransactionsResponse> {
    use wire::describe_transactions_response::{TopicData, TransactionState};
    let ids = distinct(map(request.transactional_ids, string));
    admin_call(api::DescribeTransactionsRequest { transactional_ids: ids.clone() }, |result, _| {
        let transaction_states = map(zip(ids, per_item(result)), |(id, result)| {
            let (transactional_id, error_code) = (text(&id), code(&result));
            let Ok(transaction) = result else { return message!(TransactionState { transactional_id, error_code }) };
            let topics = nest_indexes(&transaction.partitions);
            message!(TransactionState {
                transactional_id,
                transaction_state: text(transaction.state.name()),
                transaction_timeout_ms: transaction.timeout_ms,
                transaction_start_time_ms: transaction.start_time.map_or(-1, |time| time.0),
                producer_id: transaction.producer.id.0.into(),
                producer_epoch: transaction.producer.epoch.0,
                topics: map(topics, |it| message!(TopicData { topic: it.name, partitions: it.partitions })),
            })
        });
        message!(wire::DescribeTransactionsResponse { transaction_states })
    })
}

pub(in crate::codec) fn describe_producers(
    request: wire::DescribeProducersRequest,
    _: i16,
) -> Converted<wire::DescribeProducersResponse> {
    use wire::describe_producers_response::{PartitionResponse, ProducerState, TopicResponse};
    let names = flatten_indexes(map(request.topics, |it| (named(it.name), it.partition_indexes)))?;
    admin_call(api::DescribeProducersRequest { partitions: names.clone() }, |result, _| {
        let topics = nest(zip(names, per_item(result)), |partition_index, result| {
            let active_producers = map(result.iter().flatten(), |it| {
                message!(ProducerState {
                    producer_id: it.producer.id.0.into(),
                    producer_epoch: it.producer.epoch.0.into(),
                    last_sequence: it.last_sequence,
                    last_timestamp: it.last_timestamp_ms,
                    coordinator_epoch: it.coordinator_epoch,
                    current_txn_start_offset: it.transaction_start_offset.map_or(-1, |offset| offset.0),
                })
            });
            message!(PartitionResponse { partition_index, error_code: code(&result), active_producers })
        });
        let topics = map(topics, |it| message!(TopicResponse { name: it.name, partitions: it.partitions }));
        message!(wire::DescribeProducersResponse { topics })
    })
}

pub(in crate::codec) fn write_markers(
    request: wire::WriteTxnMarkersRequest,
    _: i16,
) -> Converted<wire::WriteTxnMarkersResponse> {
    use wire::write_txn_markers_response::{
        WritableTxnMarkerPartitionResult, WritableTxnMarkerResult, WritableTxnMarkerTopicResult,
    };
    const NOT_AN_ABORT: CodecError = CodecError::Malformed("a client can only write one abort marker at a time");
    let [marker] =
        <[_; 1]>::try_from(request.markers).ok().filter(|[it]| !it.transaction_result).ok_or(NOT_AN_ABORT)?;
    let partitions = flatten_indexes(map(marker.topics, |it| (named(it.name), it.partition_indexes)))?;
    let [partition]: [api::PartitionName; 1] = partitions.try_into().map_err(|_| NOT_AN_ABORT)?;
    let (name, partition_index, producer_id) = (text(&partition.topic), partition.partition, marker.producer_id);
    let (producer, coordinator_epoch) = (producer(producer_id, marker.producer_epoch), marker.coordinator_epoch);
    admin_call(api::WriteTxnMarkersRequest { partition, producer, coordinator_epoch }, move |result, _| {
        let partition = message!(WritableTxnMarkerPartitionResult { partition_index, error_code: code(&result) });
        let topics = vec![message!(WritableTxnMarkerTopicResult { name, partitions: vec![partition] })];
        let markers = vec![message!(WritableTxnMarkerResult { producer_id, topics })];
        message!(wire::WriteTxnMarkersResponse { markers })
    })
}
