//! `Produce`, with the checks that a simulated producer's batches can't fail (Kafka: `LogValidator`).

use super::connections::Channel;
use super::dispatch::{Forward, HandlerReply};
use super::memory::memory_full;
use crate::bytes::{RecordBatch, TimestampType};
use crate::client::{
    ApiError, ApiResult, AppendInfo, Batch, Envelope, Errors, ProduceRequest, RecordErrors, Request, Response,
};
use crate::ids::{BrokerId, Offset, PartitionId, RecordId};
use crate::rules::append_check::{AppendCheck, ArrivingRecord, TopicLimits, check_append};
use crate::state::{Body, ErrorCode, InTransaction, RequestContext, StoredBatch};
use crate::transactions::TransactionSupport;
use crate::world::{Acting, PartitionView, TIMESTAMP_AFTER_MAX_MS, World};
use std::sync::Arc;

/// `add.partitions.to.txn.retry.backoff.max.ms`.
const ADD_PARTITIONS_RETRY_MS: i64 = 100;

fn validate_batch(batch: &RecordBatch) -> ApiResult<()> {
    let is_consecutive = batch.base_offset == Offset::ZERO
        && usize::try_from(batch.last_offset_delta).is_ok_and(|last| last + 1 == batch.records.len())
        && (0..).zip(&batch.records).all(|(offset, record)| record.offset.0 == offset);
    let is_idempotent = batch.producer_id.0 >= 0 || batch.attributes.is_transactional();
    let problem = if !is_consecutive {
        "a batch needs at least one record, and consecutive offsets from 0"
    } else if batch.attributes.is_control() {
        "clients can't write control batches"
    } else if is_idempotent && (batch.producer_id.0 < 0 || batch.producer_epoch.0 < 0 || batch.base_sequence < 0) {
        "an idempotent or transactional batch needs a producer id, an epoch and a sequence"
    } else {
        return Ok(());
    };
    Err(Errors::InvalidRecord.with_message(problem))
}

impl PartitionView<'_> {
    /// Returns the broker's time if the topic uses `LogAppendTime`.
    fn validate_append(self, broker: BrokerId, batch: &Batch) -> ApiResult<Option<i64>> {
        if self.id.topic.is_internal() {
            return Err(Errors::InvalidTopicException.with_message("clients can't write to an internal topic"));
        }
        let (leader, _) = self.leader_in_epoch(broker, None)?;
        validate_batch(batch.decoded())?;
        let settings = leader.known.log.unwrap_or_default();
        let (config, now_ms) = (|name| self.dynamic_config(leader.known, name), self.world.now_at(leader.node));
        let limit_ms = |name| config(name).and_then(|value| value.parse::<i64>().ok());
        let limits = TopicLimits {
            max_message_bytes: self.max_message_bytes(broker).into(),
            segment_bytes: settings.segment_bytes,
            compacted: settings.cleanup.compacts(),
            log_append_time: config("message.timestamp.type") == Some("LogAppendTime"),
            timestamp_after_max_ms: limit_ms("message.timestamp.after.max.ms").unwrap_or(TIMESTAMP_AFTER_MAX_MS),
        };
        let records = batch.decoded().records.iter();
        let records: Vec<_> =
            records.map(|it| ArrivingRecord { timestamp_ms: it.timestamp_ms, has_key: it.key.is_some() }).collect();
        let size_bytes = batch.stored.size_bytes(batch.compressed.as_ref());
        if let Some(max_ms) = limit_ms("message.timestamp.before.max.ms").filter(|_| !limits.log_append_time)
            && records.iter().any(|it| it.timestamp_ms != -1 && now_ms.saturating_sub(it.timestamp_ms) > max_ms)
        {
            return Err(Errors::InvalidTimestamp.with_message("a timestamp exceeds message.timestamp.before.max.ms"));
        }
        match check_append(size_bytes, &records, limits, now_ms) {
            AppendCheck::TooFarInTheFuture => {
                Err(Errors::InvalidTimestamp.with_message("a timestamp exceeds message.timestamp.after.max.ms"))
            }
            AppendCheck::LargerThanASegment => Err(Errors::RecordListTooLarge.into()),
            // The handler checks these for every client.
            AppendCheck::Fits | AppendCheck::MessageTooLarge | AppendCheck::NullKey => {
                Ok(limits.log_append_time.then_some(now_ms))
            }
        }
    }
}

impl Acting<'_> {
    pub(super) fn validate_produce(
        &mut self,
        channel: Channel,
        request: &ProduceRequest,
        envelope: &Envelope,
    ) -> ApiResult<Forward> {
        let (first, acks) = envelope.produces().ok_or(Errors::InvalidRequiredAcks)?;
        let mut context = RequestContext { acks: Some(acks), ..RequestContext::default() };
        if request.partitions.iter().any(|(_, batch)| batch.decoded().attributes.is_transactional()) {
            let name = request.transactional_id.as_deref().ok_or(Errors::TransactionalIdAuthorizationFailed)?;
            let support = TransactionSupport::of_produce(envelope.header.api_version);
            context.transaction = Some(InTransaction { id: self.bind_transactional_id(channel, name)?, support });
            context.add_partitions_until =
                support.adds_partition().then(|| self.world.tick.plus_ms(ADD_PARTITIONS_RETRY_MS));
        }
        let timeout_ms = u32::try_from(request.timeout_ms).unwrap_or(0);
        let mut ids = (0..).map(|index| RecordId { count: first.count.wrapping_add(index), ..first });
        Ok(self.world.forward_partitions(channel.broker, &request.partitions, context, |partition, sent, context| {
            let append_time_ms = self.world.partition(partition).validate_append(channel.broker, sent)?;
            let mut batch = sent.decoded().clone();
            // The broker sets both, whatever the client wrote.
            let timestamp_type = append_time_ms.map_or(TimestampType::CreateTime, |_| TimestampType::LogAppendTime);
            batch.attributes = batch.attributes.with_timestamp_type(timestamp_type);
            batch.max_timestamp_ms =
                append_time_ms.unwrap_or(batch.records.iter().map(|record| record.timestamp_ms).fold(-1, i64::max));
            let names: Vec<_> = ids.by_ref().take(batch.records.len()).collect();
            let batch = Arc::new(StoredBatch { batch, names });
            context.compressed.extend(batch.record_span().zip(sent.compressed.clone()));
            Ok(Body::Produce { batch, acks, timeout_ms })
        }))
    }
}

impl World {
    /// A batch that has reached the handler can only be invalid for lack of keys.
    pub(super) fn record_errors(
        &self,
        request: &Request,
        forwarded: &[ApiResult<PartitionId>],
        response: &Response,
    ) -> Vec<RecordErrors> {
        let (Request::Produce(request), Response::Produce(results)) = (request, response) else { return Vec::new() };
        let errors =
            request.partitions.iter().zip(forwarded).zip(results).filter_map(|(((name, batch), id), result)| {
                let id = id.ok().filter(|_| *result == Err(Errors::InvalidRecord.into()))?;
                let keyless = (0..).zip(&batch.decoded().records).filter(|(_, record)| record.key.is_none());
                let partition = self.partition_name(id);
                Some(RecordErrors {
                    partition: name.clone(),
                    batch_indexes: keyless.map(|(index, _)| index).collect(),
                    message: format!(
                        "Compacted topic cannot accept message without key in topic partition {partition}"
                    ),
                })
            });
        errors.collect()
    }

    pub(super) fn produce_response(&self, reply: &HandlerReply) -> Response {
        Response::Produce(reply.by_partition(|partition, body| {
            let Body::ProduceResponse { answer, .. } = *body else { return None };
            if answer == Err(ErrorCode::KafkaStorageError) && self.is_memory_full() {
                return Some(Err(memory_full()));
            }
            let log = &self.replica(reply.broker, partition)?.log;
            Some(answer.map_err(ApiError::from).map(|base_offset| {
                let batch = log.batches_from(base_offset).next().map(|stored| &stored.batch);
                let stamped = batch.filter(|it| it.attributes.timestamp_type() == TimestampType::LogAppendTime);
                AppendInfo {
                    base_offset,
                    log_append_time_ms: stamped.map(|it| it.max_timestamp_ms),
                    log_start_offset: log.log_start,
                }
            }))
        }))
    }
}
