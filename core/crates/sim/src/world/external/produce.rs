//! `Produce`, with the checks that a simulated producer's batches can't fail (Kafka: `LogValidator`).

use super::connections::Channel;
use super::dispatch::{Forward, HandlerReply};
use super::memory::memory_full;
use super::transactions::verification_error;
use crate::bytes::{RecordBatch, TimestampType};
use crate::client::{
    ApiError, ApiResult, AppendInfo, Batch, EXTERNAL_PRODUCER, Envelope, ErrorCode, ProduceRequest, RecordErrors,
    Request, Response,
};
use crate::ids::{BrokerId, Offset, PartitionId, RecordId};
use crate::rules::append_check::{AppendCheck, ArrivingRecord, TopicLimits, check_append};
use crate::state::{Body, InTransaction, RequestFields, StoredBatch};
use crate::transactions::TransactionSupport;
use crate::world::{Acting, BrokerView, PartitionView, TIMESTAMP_AFTER_MAX_MS, World};
use std::sync::Arc;

/// `add.partitions.to.txn.retry.backoff.max.ms`.
const ADD_PARTITIONS_RETRY_MS: i64 = 100;

fn lacks_sequence(batch: &RecordBatch) -> bool {
    batch.producer_id.0 >= 0 && batch.base_sequence < 0
}

fn validate_batch(batch: &RecordBatch) -> ApiResult<()> {
    let is_consecutive = batch.base_offset == Offset::ZERO
        && usize::try_from(batch.last_offset_delta).is_ok_and(|last| last + 1 == batch.records.len())
        && (0..).zip(&batch.records).all(|(offset, record)| record.offset.0 == offset);
    let is_idempotent = batch.producer_id.0 >= 0 || batch.attributes.is_transactional();
    let problem = if !is_consecutive {
        "a batch needs at least one record, and consecutive offsets from 0"
    } else if batch.attributes.is_control() {
        "clients can't write control batches"
    } else if is_idempotent && (batch.producer_id.0 < 0 || batch.producer_epoch.0 < 0)
        // A transaction's batch is refused later, once its coordinator has been asked.
        || lacks_sequence(batch) && !batch.attributes.is_transactional()
    {
        "an idempotent or transactional batch needs a producer id, an epoch and a sequence"
    } else {
        return Ok(());
    };
    Err(ErrorCode::InvalidRecord.with_message(problem))
}

fn is_from(envelope: &Envelope, stored: &StoredBatch) -> bool {
    let ids = stored.names.first().zip(envelope.produces());
    ids.is_some_and(|(id, (first, _))| id.count.wrapping_sub(first.count) < envelope.record_count())
}

impl PartitionView<'_> {
    /// Dates a simulated producer's batch, if its topic uses `LogAppendTime`. An external client's is dated already.
    pub(in crate::world) fn with_append_time(self, leader: BrokerId, mut stored: StoredBatch) -> StoredBatch {
        let batch = &mut stored.batch;
        if batch.attributes.timestamp_type() == TimestampType::CreateTime
            && self.world.topic.config.dynamic.is_some()
            && let Some(leader) = self.broker(leader).filter(|leader| self.topic_limits(*leader).log_append_time)
        {
            batch.attributes = batch.attributes.with_timestamp_type(TimestampType::LogAppendTime);
            batch.max_timestamp_ms = self.world.now_at(leader.node);
        }
        stored
    }

    fn topic_limits(self, leader: BrokerView<'_>) -> TopicLimits {
        let (settings, config) = (leader.known.log.unwrap_or_default(), |name| self.dynamic_config(leader.known, name));
        let after_max_ms = config("message.timestamp.after.max.ms").and_then(|it| it.parse().ok());
        TopicLimits {
            max_message_bytes: self.max_message_bytes(leader.id).into(),
            segment_bytes: settings.segment_bytes,
            compacted: settings.cleanup.compacts(),
            log_append_time: config("message.timestamp.type") == Some("LogAppendTime"),
            timestamp_after_max_ms: after_max_ms.unwrap_or(TIMESTAMP_AFTER_MAX_MS),
        }
    }

    /// Returns the broker's time if the topic uses `LogAppendTime`.
    fn validate_append(self, broker: BrokerId, batch: &Batch) -> ApiResult<Option<i64>> {
        if self.id.topic.is_internal() {
            return Err(ErrorCode::InvalidTopicException.with_message("clients can't write to an internal topic"));
        }
        let (leader, _) = self.leader_in_epoch(broker, None)?;
        let (limits, now_ms) = (self.topic_limits(leader), self.world.now_at(leader.node));
        match check_append(batch.stored.size_bytes(batch.compressed.as_ref()), &[], limits, now_ms) {
            AppendCheck::LargerThanASegment => return Err(ErrorCode::RecordListTooLarge.into()),
            // The handler refuses it, before anything else that is wrong with it.
            AppendCheck::MessageTooLarge if !batch.decoded().records.is_empty() => {}
            _ => validate_batch(batch.decoded())?,
        }
        Ok(limits.log_append_time.then_some(now_ms))
    }

    /// The index of each record that the topic doesn't take, with its error.
    fn invalid_records(self, leader: BrokerView<'_>, batch: &RecordBatch) -> impl Iterator<Item = (i32, ApiError)> {
        let (limits, now_ms) = (self.topic_limits(leader), self.world.now_at(leader.node));
        let before_max_ms = self.dynamic_config(leader.known, "message.timestamp.before.max.ms");
        let before_max_ms = before_max_ms.and_then(|it| it.parse::<i64>().ok()).filter(|_| !limits.log_append_time);
        let records = if lacks_sequence(batch) { &[] } else { &batch.records[..] };
        (0..).zip(records).filter_map(move |(index, record)| {
            let (timestamp_ms, has_key) = (record.timestamp_ms, record.key.is_some());
            let error = match check_append(0, &[ArrivingRecord { timestamp_ms, has_key }], limits, now_ms) {
                _ if limits.compacted && !has_key => ErrorCode::InvalidRecord.into(),
                AppendCheck::TooFarInTheFuture => {
                    ErrorCode::InvalidTimestamp.with_message("a timestamp exceeds message.timestamp.after.max.ms")
                }
                _ if timestamp_ms != -1 && before_max_ms.is_some_and(|ms| now_ms.saturating_sub(timestamp_ms) > ms) => {
                    ErrorCode::InvalidTimestamp.with_message("a timestamp exceeds message.timestamp.before.max.ms")
                }
                _ => return None,
            };
            Some((index, error))
        })
    }

    /// Checked at the append, and so after a transaction's coordinator has been asked.
    pub(in crate::world) fn has_invalid_external_records(self, leader: BrokerView<'_>, sent: &StoredBatch) -> bool {
        sent.names.first().is_some_and(|it| it.producer == EXTERNAL_PRODUCER)
            && (lacks_sequence(&sent.batch) || self.invalid_records(leader, &sent.batch).next().is_some())
    }
}

impl Acting<'_> {
    pub(super) fn validate_produce(
        &mut self,
        channel: Channel,
        request: &ProduceRequest,
        envelope: &Envelope,
    ) -> ApiResult<Forward> {
        let Some((first, acks)) = envelope.produces() else {
            let refuse = |_, _: &Batch, _: &mut RequestFields| Err(ErrorCode::InvalidRequiredAcks.into());
            return Ok(self.world.forward_partitions(
                channel.broker,
                &request.partitions,
                RequestFields::default(),
                refuse,
            ));
        };
        let mut fields = RequestFields { acks: Some(acks), ..RequestFields::default() };
        if request.partitions.iter().any(|(_, batch)| batch.decoded().attributes.is_transactional()) {
            let name = request.transactional_id.as_deref().ok_or(ErrorCode::TransactionalIdAuthorizationFailed)?;
            let support = TransactionSupport::of_produce(envelope.header.api_version);
            fields.transaction = Some(InTransaction { id: self.bind_verified_id(channel, name)?, support });
            fields.add_partitions_until =
                support.adds_partition().then(|| self.world.tick.plus_ms(ADD_PARTITIONS_RETRY_MS));
        }
        let timeout_ms = u32::try_from(request.timeout_ms).unwrap_or(0);
        let mut ids = (0..).map(|index| RecordId { count: first.count.wrapping_add(index), ..first });
        Ok(self.world.forward_partitions(channel.broker, &request.partitions, fields, |partition, sent, fields| {
            let append_time_ms = self.world.partition(partition).validate_append(channel.broker, sent)?;
            let mut batch = sent.decoded().clone();
            // The broker sets both, whatever the client wrote.
            let timestamp_type = append_time_ms.map_or(TimestampType::CreateTime, |_| TimestampType::LogAppendTime);
            batch.attributes = batch.attributes.with_timestamp_type(timestamp_type);
            batch.max_timestamp_ms =
                append_time_ms.unwrap_or(batch.records.iter().map(|record| record.timestamp_ms).fold(-1, i64::max));
            let names: Vec<_> = ids.by_ref().take(batch.records.len()).collect();
            let batch = Arc::new(StoredBatch { batch, names });
            fields.compressed.extend(batch.record_span().zip(sent.compressed.clone()));
            Ok(Body::Produce { batch, acks, timeout_ms })
        }))
    }
}

impl World {
    /// The details for the batches that a leader's log has refused.
    pub(super) fn record_errors(
        &self,
        request: &Request,
        forwarded: &[ApiResult<PartitionId>],
        response: &Response,
    ) -> Vec<RecordErrors> {
        let (Request::Produce(request), Response::Produce(results)) = (request, response) else { return Vec::new() };
        let errors =
            request.partitions.iter().zip(results).enumerate().filter_map(|(index, ((name, batch), result))| {
                let blames_records = match result.err()?.error {
                    ErrorCode::InvalidRecord | ErrorCode::InvalidTimestamp => {
                        forwarded.get(index).is_some_and(Result::is_ok)
                    }
                    ErrorCode::OutOfOrderSequenceNumber => false,
                    // For a transaction's batch, these come from its coordinator.
                    ErrorCode::InvalidProducerEpoch | ErrorCode::InvalidTxnState | ErrorCode::NotEnoughReplicas
                        if !batch.decoded().attributes.is_transactional() =>
                    {
                        false
                    }
                    _ => return None,
                };
                let (id, _) =
                    self.brokers.keys().find_map(|broker| self.metadata_cache(*broker).partition(name).ok())?;
                let (view, partition) = (self.partition(id), self.partition_name(id));
                let (leader, _) = view.leader()?;
                let records =
                    view.invalid_records(leader, batch.decoded()).filter(|_| blames_records).map(|(index, error)| {
                        let keyless = || {
                            format!("Compacted topic cannot accept message without key in topic partition {partition}")
                        };
                        (index, error.message.map_or_else(keyless, str::to_owned))
                    });
                Some(RecordErrors {
                    partition: name.clone(),
                    log_start_offset: leader.log.log_start,
                    records: records.collect(),
                })
            });
        errors.collect()
    }

    /// The handler has one error for all invalid records. Kafka has another if a timestamp is among the reasons.
    fn invalid_timestamp(&self, reply: &HandlerReply, partition: PartitionId) -> Option<ApiError> {
        let (Request::Produce(request), view) = (&*reply.envelope.request, self.partition(partition)) else {
            return None;
        };
        let ((_, batch), _) = request.partitions.iter().zip(reply.partitions).find(|(_, id)| **id == Ok(partition))?;
        let mut errors = view.invalid_records(view.broker(reply.broker)?, batch.decoded()).map(|(_, error)| error);
        errors.find(|it| it.error == ErrorCode::InvalidTimestamp)
    }

    pub(super) fn produce_response(&self, reply: &HandlerReply) -> Response {
        Response::Produce(reply.by_partition(|partition, body| {
            let Body::ProduceResponse { answer, .. } = *body else { return None };
            if answer == Err(ErrorCode::KafkaStorageError) && self.is_memory_full() {
                return Some(Err(memory_full()));
            }
            if answer == Err(ErrorCode::InvalidRecord)
                && let Some(error) = self.invalid_timestamp(reply, partition)
            {
                return Some(Err(error));
            }
            let log = &self.replica(reply.broker, partition)?.log;
            Some(answer.map_err(|error| verification_error(reply, error)).map(|base_offset| {
                // For a duplicate, Kafka reports the first copy's timestamp, whatever its type.
                let stamped = log.batches_from(base_offset).next().filter(|it| {
                    it.batch.attributes.timestamp_type() == TimestampType::LogAppendTime || !is_from(reply.envelope, it)
                });
                AppendInfo {
                    base_offset,
                    log_append_time_ms: stamped.map(|it| it.batch.max_timestamp_ms),
                    log_start_offset: log.log_start,
                }
            }))
        }))
    }
}
