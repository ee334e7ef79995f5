//! Writing and reading records, and looking up their offsets.

use super::fields::{code, epoch, name_or_id, named, reason, string, text};
use super::lists::{Rejected, distinct, flatten, keys, map, nest};
use super::{Call, CodecError, Converted, call};
use kafka_lab_model::ids::{LeaderEpoch, Offset};
use kafka_lab_sim::client as api;
use kafka_protocol::messages as wire;
use std::iter::zip;

/// The most memory that one request's records can take once they are unpacked and decoded.
const UNPACKED_BYTES_MAX: u64 = 128 << 20;

fn isolation_level(id: i8) -> Result<api::IsolationLevel, CodecError> {
    match id {
        0 => Ok(api::IsolationLevel::ReadUncommitted),
        1 => Ok(api::IsolationLevel::ReadCommitted),
        _ => Err(CodecError::Malformed("its isolation level is unknown")),
    }
}

pub(super) fn produce(request: wire::ProduceRequest, _: i16) -> Converted<wire::ProduceResponse> {
    use wire::produce_response::{BatchIndexAndErrorMessage, PartitionProduceResponse, TopicProduceResponse};
    let wire::ProduceRequest { transactional_id, acks, timeout_ms, topic_data, .. } = request;
    let mut budget_bytes = UNPACKED_BYTES_MAX;
    let batches = flatten(map(topic_data, |it| (name_or_id(it.name, it.topic_id), it.partition_data)), |it| {
        (it.index, api::Batch::decode_produced(&it.records.unwrap_or_default(), &mut budget_bytes))
    })?;
    let names = keys(&batches);
    let (partitions, rejected) = Rejected::split(map(batches, |(name, batch)| Ok((name, batch?))));
    if acks == 0 && partitions.len() < names.len() {
        return Err(CodecError::Malformed("a batch with acks=0 is corrupt or too large"));
    }
    let request = api::ProduceRequest { transactional_id: transactional_id.map(string), acks, timeout_ms, partitions };
    let call = call(request, variant!(Produce), |results, context| {
        let record_errors = map(&names, |name| {
            let errors = context.record_errors.iter().find(|it| it.partition == *name)?;
            let error = message!(BatchIndexAndErrorMessage { batch_index_error_message: Some(text(&errors.message)) });
            Some(map(&errors.batch_indexes, |index| error.clone().with_batch_index(*index)))
        });
        let results = zip(rejected.merge(results.iter().copied()), record_errors);
        let topics = nest(zip(names, results), |index, (result, record_errors)| {
            message!(PartitionProduceResponse {
                index,
                error_code: code(&result),
                error_message: reason(&result),
                record_errors: record_errors.unwrap_or_default(),
                base_offset: result.map_or(-1, |it| it.base_offset.0),
                log_append_time_ms: result.ok().and_then(|it| it.log_append_time_ms).unwrap_or(-1),
                log_start_offset: result.map_or(-1, |it| it.log_start_offset.0),
            })
        });
        let responses = map(topics, |it| {
            message!(TopicProduceResponse { name: it.name, topic_id: it.id, partition_responses: it.partitions })
        });
        message!(wire::ProduceResponse { responses })
    })?;
    Ok(Call { unpacked_bytes: (UNPACKED_BYTES_MAX - budget_bytes) as usize, ..call })
}

/// The response's session id is always 0, which tells a client to keep sending full requests.
pub(super) fn fetch(request: wire::FetchRequest, _: i16) -> Converted<wire::FetchResponse> {
    use wire::fetch_response::{AbortedTransaction, EpochEndOffset, FetchableTopicResponse, PartitionData};
    let wire::FetchRequest { max_wait_ms, min_bytes, max_bytes, topics, .. } = request;
    let partitions = flatten(map(topics, |it| (name_or_id(it.topic, it.topic_id), it.partitions)), |it| {
        let fetch = api::FetchPartition {
            fetch_offset: Offset(it.fetch_offset),
            current_leader_epoch: epoch(it.current_leader_epoch),
            last_fetched_epoch: epoch(it.last_fetched_epoch),
            max_bytes: it.partition_max_bytes,
        };
        (it.partition, fetch)
    })?;
    let (names, isolation_level) = (keys(&partitions), isolation_level(request.isolation_level)?);
    let rack_id = Some(string(request.rack_id)).filter(|rack| !rack.is_empty());
    let request = api::FetchRequest { isolation_level, rack_id, max_wait_ms, min_bytes, max_bytes, partitions };
    call(request, variant!(Fetch), move |results, _| {
        let topics = nest(zip(names, results), |partition_index, result| {
            let Ok(fetched) = result else {
                return message!(PartitionData { partition_index, error_code: code(result), high_watermark: -1 });
            };
            let (epoch, end_offset) = fetched.diverging_epoch.map_or((-1, -1), |(epoch, end)| (epoch.0, end.0));
            let aborted = map(&fetched.aborted_transactions, |(id, first)| {
                message!(AbortedTransaction { producer_id: id.0.into(), first_offset: first.0 })
            });
            message!(PartitionData {
                partition_index,
                high_watermark: fetched.high_watermark.0,
                last_stable_offset: fetched.last_stable_offset.0,
                log_start_offset: fetched.log_start_offset.0,
                diverging_epoch: message!(EpochEndOffset { epoch, end_offset }),
                aborted_transactions: (isolation_level == api::IsolationLevel::ReadCommitted).then_some(aborted),
                preferred_read_replica: fetched.preferred_read_replica.unwrap_or(-1).into(),
                records: Some(map(&fetched.batches, api::Batch::encode).concat().into()),
            })
        });
        let responses = map(topics, |it| {
            message!(FetchableTopicResponse { topic: it.name, topic_id: it.id, partitions: it.partitions })
        });
        message!(wire::FetchResponse { responses })
    })
}

pub(super) fn list_offsets(request: wire::ListOffsetsRequest, version: i16) -> Converted<wire::ListOffsetsResponse> {
    use wire::list_offsets_response::{ListOffsetsPartitionResponse, ListOffsetsTopicResponse};
    let partitions = distinct(flatten(map(request.topics, |it| (named(it.name), it.partitions)), |it| {
        let current_leader_epoch = epoch(it.current_leader_epoch);
        (it.partition_index, api::ListOffsetsPartition { current_leader_epoch, timestamp_ms: it.timestamp })
    })?);
    let (names, isolation_level) = (keys(&partitions), isolation_level(request.isolation_level)?);
    call(api::ListOffsetsRequest { isolation_level, partitions }, variant!(ListOffsets), move |results, _| {
        let topics = nest(zip(names, results), |partition_index, result| match result {
            Ok(Some(found)) => message!(ListOffsetsPartitionResponse {
                partition_index,
                timestamp: found.timestamp_ms,
                offset: found.offset.0,
                leader_epoch: if version >= 4 { found.leader_epoch.0 } else { -1 },
            }),
            _ => message!(ListOffsetsPartitionResponse { partition_index, error_code: code(result) }),
        });
        let topics = map(topics, |it| message!(ListOffsetsTopicResponse { name: it.name, partitions: it.partitions }));
        message!(wire::ListOffsetsResponse { topics })
    })
}

pub(super) fn offset_for_leader_epoch(
    request: wire::OffsetForLeaderEpochRequest,
    _: i16,
) -> Converted<wire::OffsetForLeaderEpochResponse> {
    use wire::offset_for_leader_epoch_response::{EpochEndOffset, OffsetForLeaderTopicResult};
    let partitions = flatten(map(request.topics, |it| (named(it.topic), it.partitions)), |it| {
        let (current_leader_epoch, leader_epoch) = (epoch(it.current_leader_epoch), LeaderEpoch(it.leader_epoch));
        (it.partition, api::OffsetForLeaderPartition { current_leader_epoch, leader_epoch })
    })?;
    let names = keys(&partitions);
    call(api::OffsetForLeaderEpochRequest { partitions }, variant!(OffsetForLeaderEpoch), |results, _| {
        let topics = nest(zip(names, results), |partition, result| match result {
            Ok((epoch, end)) => message!(EpochEndOffset { partition, leader_epoch: epoch.0, end_offset: end.0 }),
            Err(_) => message!(EpochEndOffset { partition, error_code: code(result) }),
        });
        let topics =
            map(topics, |it| message!(OffsetForLeaderTopicResult { topic: it.name, partitions: it.partitions }));
        message!(wire::OffsetForLeaderEpochResponse { topics })
    })
}
