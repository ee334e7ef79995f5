//! Writing and reading records, and looking up their offsets.

use super::fields::{code, epoch, name_or_id, named, reason, string, text};
use super::lists::{Rejected, flatten, keep_last, keys, map, nest, with_repeats};
use super::{Call, CodecError, Converted, arena, call};
use kafka_lab_model::bytes::Compression;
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

fn decode_batch(bytes: &[u8], version: i16, budget_bytes: &mut u64) -> api::ApiResult<api::Batch> {
    let batch = api::Batch::decode_produced(bytes, budget_bytes)?;
    let is_too_new = version < 7 && batch.decoded().attributes.compression() == Ok(Compression::Zstd);
    if is_too_new { Err(api::ErrorCode::UnsupportedCompressionType.into()) } else { Ok(batch) }
}

/// A batch that can't be decoded is sent on as an empty one, so that errors which Kafka finds earlier still come first.
fn first_error(undecoded: api::ApiError, of_empty: api::ApiError) -> api::ApiError {
    use api::ErrorCode::*;
    match (undecoded.error, of_empty.error) {
        (_, UnknownTopicOrPartition | UnknownTopicId) => of_empty,
        (InvalidRecord | UnsupportedCompressionType, _) | (_, InvalidRecord) => undecoded,
        _ => of_empty,
    }
}

pub(super) fn produce(request: wire::ProduceRequest, version: i16) -> Converted<wire::ProduceResponse> {
    use wire::produce_response::{BatchIndexAndErrorMessage, PartitionProduceResponse, TopicProduceResponse};
    let wire::ProduceRequest { transactional_id, acks, timeout_ms, topic_data, .. } = request;
    let mut budget_bytes = UNPACKED_BYTES_MAX;
    let batches =
        keep_last(flatten(map(topic_data, |it| (name_or_id(it.name, it.topic_id), it.partition_data)), |it| {
            (it.index, decode_batch(&it.records.unwrap_or_default(), version, &mut budget_bytes))
        })?);
    let (names, undecoded) = (keys(&batches), map(&batches, |(_, batch)| batch.as_ref().err().copied()));
    // The connection closes either way, but this way the reason is printed.
    if acks == 0 && !undecoded.is_empty() && undecoded.iter().all(Option::is_some) {
        return Err(CodecError::Malformed("a batch with acks=0 is corrupt or too large"));
    }
    let too_large = undecoded.iter().flatten().find(|it| it.error == api::ErrorCode::MessageTooLarge);
    let warning = too_large.and_then(|it| it.message).map(|reason| format!("refused a client's Produce: {reason}"));
    let partitions = map(batches, |(name, batch)| (name, batch.unwrap_or_else(|_| api::Batch::empty())));
    let request = api::ProduceRequest { transactional_id: transactional_id.map(string), acks, timeout_ms, partitions };
    let call = call(request, variant!(Produce), |results, context| {
        let details = map(&names, |name| context.record_errors.iter().find(|it| it.partition == *name));
        let topics =
            nest(zip(names, zip(results, zip(undecoded, details))), |index, (result, (undecoded, details))| {
                let result = result.map_err(|error| undecoded.map_or(error, |it| first_error(it, error)));
                let details = details.filter(|_| undecoded.is_none());
                let record_errors = map(details.iter().flat_map(|it| &it.records), |(index, message)| {
                    message!(BatchIndexAndErrorMessage {
                        batch_index: *index,
                        batch_index_error_message: Some(text(message))
                    })
                });
                let log_start = result.ok().map(|it| it.log_start_offset).or(details.map(|it| it.log_start_offset));
                message!(PartitionProduceResponse {
                    index,
                    error_code: code(&result),
                    error_message: reason(&result),
                    record_errors,
                    base_offset: result.map_or(-1, |it| it.base_offset.0),
                    log_append_time_ms: result.ok().and_then(|it| it.log_append_time_ms).unwrap_or(-1),
                    log_start_offset: log_start.map_or(-1, |offset| offset.0),
                })
            });
        let responses = map(topics, |it| {
            message!(TopicProduceResponse { name: it.name, topic_id: it.id, partition_responses: it.partitions })
        });
        message!(wire::ProduceResponse { responses })
    })?;
    Ok(Call { unpacked_bytes: (UNPACKED_BYTES_MAX - budget_bytes) as usize, warning, ..call })
}

/// The response's session id is always 0, which tells a client to keep sending full requests.
pub(super) fn fetch(request: wire::FetchRequest, _: i16) -> Converted<wire::FetchResponse> {
    use wire::fetch_response::{AbortedTransaction, EpochEndOffset, FetchableTopicResponse, PartitionData};
    let wire::FetchRequest { max_wait_ms, min_bytes, max_bytes, topics, .. } = request;
    let partitions = flatten(map(topics, |it| (name_or_id(it.topic, it.topic_id), it.partitions)), |it| {
        let fetch = api::FetchPartition {
            fetch_offset: Offset(it.fetch_offset),
            // Only this request reads every negative epoch as none.
            current_leader_epoch: epoch(it.current_leader_epoch.max(-1)),
            last_fetched_epoch: epoch(it.last_fetched_epoch.max(-1)),
            max_bytes: it.partition_max_bytes,
        };
        (it.partition, fetch)
    })?;
    // Epoch 0 asks for a new session, and -1 for none.
    let needs_session = !matches!(request.session_epoch, 0 | -1);
    let partitions = if needs_session { Vec::new() } else { keep_last(partitions) };
    let error_code = if needs_session { api::ErrorCode::FetchSessionIdNotFound.code() } else { 0 };
    let (names, isolation_level) = (keys(&partitions), isolation_level(request.isolation_level)?);
    let rack_id = Some(string(request.rack_id)).filter(|rack| !rack.is_empty());
    let request = api::FetchRequest { isolation_level, rack_id, max_wait_ms, min_bytes, max_bytes, partitions };
    call(request, variant!(Fetch), move |results, _| {
        // A broker adds the partitions that it doesn't know after it has read the others.
        let unknown = [api::ErrorCode::UnknownTopicOrPartition, api::ErrorCode::UnknownTopicId];
        let is_unknown = |result: &api::ApiResult<_>| matches!(result, Err(it) if unknown.contains(&it.error));
        let mut results = Vec::from_iter(zip(names, results));
        results.sort_by_key(|(_, result)| is_unknown(result));
        let topics = nest(results, |partition_index, result| {
            let Ok(fetched) = result else {
                let (error_code, aborted_transactions) = (code(result), is_unknown(result).then(Vec::new));
                return message!(PartitionData {
                    partition_index,
                    error_code,
                    high_watermark: -1,
                    aborted_transactions
                });
            };
            let has_read = fetched.diverging_epoch.is_none() && fetched.preferred_read_replica.is_none();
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
                aborted_transactions: (has_read && isolation_level == api::IsolationLevel::ReadCommitted)
                    .then_some(aborted),
                preferred_read_replica: fetched.preferred_read_replica.unwrap_or(-1).into(),
                records: Some(arena::concat(fetched.batches.iter().map(api::Batch::encode))),
            })
        });
        let responses = map(topics, |it| {
            message!(FetchableTopicResponse { topic: it.name, topic_id: it.id, partitions: it.partitions })
        });
        message!(wire::FetchResponse { error_code, responses })
    })
}

pub(super) fn list_offsets(request: wire::ListOffsetsRequest, version: i16) -> Converted<wire::ListOffsetsResponse> {
    use wire::list_offsets_response::{ListOffsetsPartitionResponse, ListOffsetsTopicResponse};
    let partitions = flatten(map(request.topics, |it| (named(it.name), it.partitions)), |it| {
        let current_leader_epoch = epoch(it.current_leader_epoch);
        (it.partition_index, api::ListOffsetsPartition { current_leader_epoch, timestamp_ms: it.timestamp })
    })?;
    let partitions = with_repeats(partitions, |(name, _): &(api::TopicPartition, _)| name.clone());
    let (names, isolation_level) =
        (map(&partitions, |((name, _), _)| name.clone()), isolation_level(request.isolation_level)?);
    let (partitions, rejected) =
        Rejected::split(map(
            partitions,
            |(it, is_repeated)| {
                if is_repeated { Err(api::ErrorCode::InvalidRequest.into()) } else { Ok(it) }
            },
        ));
    call(api::ListOffsetsRequest { isolation_level, partitions }, variant!(ListOffsets), move |results, _| {
        let topics =
            nest(zip(names, rejected.merge(results.iter().copied())), |partition_index, result| match &result {
                Ok(Some(found)) => message!(ListOffsetsPartitionResponse {
                    partition_index,
                    timestamp: found.timestamp_ms,
                    offset: found.offset.0,
                    leader_epoch: if version >= 4 { found.leader_epoch.0 } else { -1 },
                }),
                _ => message!(ListOffsetsPartitionResponse { partition_index, error_code: code(&result) }),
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
