//! A producer's requests to its transaction coordinator.

use super::fields::{code, named, producer, string};
use super::lists::{flatten_indexes, map, nest};
use super::{Converted, call};
use kafka_lab_model::ids::ProducerIdAndEpoch;
use kafka_lab_sim::client as api;
use kafka_protocol::messages as wire;
use std::iter::zip;

fn id_and_epoch(result: &api::ApiResult<ProducerIdAndEpoch>) -> (wire::ProducerId, i16) {
    result.map_or(((-1).into(), -1), |it| (it.id.0.into(), it.epoch.0))
}

pub(super) fn init_producer_id(
    request: wire::InitProducerIdRequest,
    _: i16,
) -> Converted<wire::InitProducerIdResponse> {
    let request = api::InitProducerIdRequest {
        transactional_id: request.transactional_id.map(string),
        transaction_timeout_ms: request.transaction_timeout_ms,
        producer: producer(request.producer_id, request.producer_epoch),
    };
    call(request, variant!(InitProducerId), |result, _| {
        let (producer_id, producer_epoch) = id_and_epoch(result);
        message!(wire::InitProducerIdResponse { error_code: code(result), producer_id, producer_epoch })
    })
}

pub(super) fn add_partitions(
    request: wire::AddPartitionsToTxnRequest,
    _: i16,
) -> Converted<wire::AddPartitionsToTxnResponse> {
    use wire::add_partitions_to_txn_response::{AddPartitionsToTxnPartitionResult, AddPartitionsToTxnTopicResult};
    let names = flatten_indexes(map(request.v3_and_below_topics, |it| (named(it.name), it.partitions)))?;
    let request = api::AddPartitionsToTxnRequest {
        transactional_id: string(request.v3_and_below_transactional_id),
        producer: producer(request.v3_and_below_producer_id, request.v3_and_below_producer_epoch),
        partitions: names.clone(),
    };
    call(request, variant!(AddPartitionsToTxn), |results, _| {
        let topics = nest(zip(names, results), |partition_index, result| {
            message!(AddPartitionsToTxnPartitionResult { partition_index, partition_error_code: code(result) })
        });
        let topics = map(topics, |it| {
            message!(AddPartitionsToTxnTopicResult { name: it.name, results_by_partition: it.partitions })
        });
        message!(wire::AddPartitionsToTxnResponse { results_by_topic_v3_and_below: topics })
    })
}

pub(super) fn add_offsets(request: wire::AddOffsetsToTxnRequest, _: i16) -> Converted<wire::AddOffsetsToTxnResponse> {
    let request = api::AddOffsetsToTxnRequest {
        transactional_id: string(request.transactional_id),
        producer: producer(request.producer_id, request.producer_epoch),
        group_id: string(request.group_id),
    };
    call(request, variant!(AddOffsetsToTxn), |result, _| {
        message!(wire::AddOffsetsToTxnResponse { error_code: code(result) })
    })
}

pub(super) fn end(request: wire::EndTxnRequest, _: i16) -> Converted<wire::EndTxnResponse> {
    let request = api::EndTxnRequest {
        transactional_id: string(request.transactional_id),
        producer: producer(request.producer_id, request.producer_epoch),
        committed: request.committed,
    };
    call(request, variant!(EndTxn), |result, _| {
        let (producer_id, producer_epoch) = id_and_epoch(result);
        message!(wire::EndTxnResponse { error_code: code(result), producer_id, producer_epoch })
    })
}
