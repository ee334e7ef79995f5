//! `Fetch`, `ListOffsets` and `OffsetForLeaderEpoch`.

use super::dispatch::{Forward, HandlerReply};
use crate::client::{
    ApiError, ErrorCode, FetchRequest, FetchedPartition, ListOffsetsRequest, OffsetForLeaderEpochRequest, Response,
    TimestampAndOffset,
};
use crate::ids::{BrokerId, LeaderEpoch, Offset, Rack};
use crate::rules::list_offsets::{Asked, TimedRecord, asked_by_timestamp};
use crate::rules::offset_for_leader_epoch::LeaderAnswer;
use crate::state::{Body, FetchParams, RequestFields, Withheld};
use crate::world::{BrokerView, PartitionView, World};

/// The broker's `fetch.max.bytes`.
const FETCH_MAX_BYTES: u64 = 57_671_680;

impl World {
    pub(super) fn validate_fetch(&self, broker: BrokerId, request: &FetchRequest) -> Forward {
        let max_bytes = u64::try_from(request.max_bytes).unwrap_or(0).min(FETCH_MAX_BYTES);
        let at_most_max = |bytes| u64::try_from(bytes).unwrap_or(0).min(max_bytes);
        let fetch = FetchParams {
            isolation_level: request.isolation_level,
            max_wait_ms: request.max_wait_ms.into(),
            min_bytes: at_most_max(request.min_bytes),
            max_bytes,
            rack: request.rack_id.as_deref().and_then(Rack::read),
            ..FetchParams::default()
        };
        let fields = RequestFields { fetch, ..RequestFields::default() };
        self.forward_partitions(broker, &request.partitions, fields, |partition, fetch, fields| {
            fields.fetch.partitions.push((partition, at_most_max(fetch.max_bytes)));
            Ok(Body::Fetch {
                offset: fetch.fetch_offset,
                leader_epoch: fetch.current_leader_epoch,
                last_fetched: fetch.last_fetched_epoch,
                broker_epoch: -1,
                most_records: u32::MAX,
            })
        })
    }

    pub(super) fn fetch_response(&self, reply: &HandlerReply) -> Response {
        Response::Fetch(reply.by_partition(|partition, body| {
            let Body::FetchResponse { answer, .. } = body else { return None };
            let replica = self.replica(reply.broker, partition)?;
            let preferred_read_replica = match answer.as_ref().ok().and_then(|fetched| fetched.withheld) {
                Some(Withheld::RemoteReadFailed) => return Some(Err(ErrorCode::UnknownServerError.into())),
                Some(Withheld::PreferredReadReplica(broker)) => Some(self.node_id(broker)),
                _ => None,
            };
            Some(answer.as_ref().map_err(|error| (*error).into()).map(|fetched| FetchedPartition {
                high_watermark: fetched.high_watermark,
                last_stable_offset: replica.last_stable_offset(),
                log_start_offset: fetched.log_start,
                diverging_epoch: fetched.diverging,
                aborted_transactions: fetched.aborted.iter().map(|it| (it.producer, it.first_offset)).collect(),
                batches: fetched.batches.iter().map(|batch| replica.log.client_batch(batch)).collect(),
                preferred_read_replica,
            }))
        }))
    }

    pub(super) fn list_offsets(&self, broker: BrokerId, request: &ListOffsetsRequest, version: i16) -> Response {
        let unavailable = if version >= 5 { ErrorCode::OffsetNotAvailable } else { ErrorCode::LeaderNotAvailable };
        let results = request.partitions.iter().map(|(name, query)| {
            if !matches!((query.timestamp_ms, version), (-2.., _) | (-3, 7..) | (-4, 8..) | (-5, 9..) | (-6, 11..)) {
                return Err(ErrorCode::UnsupportedVersion.into());
            }
            let (partition, _) = self.metadata_cache(broker).partition(name)?;
            let (leader, leading) = self.partition(partition).leader_in_epoch(broker, query.current_leader_epoch)?;
            let spec = match query.timestamp_ms {
                -3.. => asked_by_timestamp(query.timestamp_ms),
                _ if self.tier_config(partition.topic).is_some() => {
                    return Ok(tier_offset(self.partition(partition), leader, query.timestamp_ms));
                }
                // Without tiered storage, the whole log is local.
                -4 => Asked::Earliest,
                _ => return Ok(None),
            };
            let found = leader.list_offset(leading, spec, request.isolation_level).map_err(|_| unavailable)?;
            Ok(found.map(|TimedRecord { timestamp_ms, offset, epoch }| TimestampAndOffset {
                timestamp_ms,
                offset,
                leader_epoch: epoch,
            }))
        });
        Response::ListOffsets(results.collect())
    }

    pub(super) fn validate_offset_for_leader_epoch(
        &self,
        broker: BrokerId,
        request: &OffsetForLeaderEpochRequest,
    ) -> Forward {
        self.forward_partitions(broker, &request.partitions, RequestFields::default(), |_, query, _| {
            Ok(Body::OffsetForLeaderEpoch { leader_epoch: query.current_leader_epoch, asked: query.leader_epoch })
        })
    }
}

pub(super) fn epoch_end_response(reply: &HandlerReply) -> Response {
    Response::OffsetForLeaderEpoch(reply.by_partition(|_, body| {
        let Body::OffsetForLeaderEpochResponse { answer, .. } = *body else { return None };
        Some(answer.map_err(ApiError::from).map(|answer| match answer {
            LeaderAnswer::Ends { epoch, end } => (epoch, end),
            LeaderAnswer::EndsAt(end) => (LeaderEpoch(-1), end),
            LeaderAnswer::Undefined => (LeaderEpoch(-1), Offset(-1)),
        }))
    }))
}

fn tier_offset(view: PartitionView<'_>, leader: BrokerView<'_>, spec: i64) -> Option<TimestampAndOffset> {
    let offset = match spec {
        -4 => leader.log.local_start(),
        -5 => view.remote_part(leader).next_back()?.end.plus(-1),
        _ => view.copied_end(leader),
    };
    let entry = leader.epochs.entries().iter().rfind(|entry| entry.start <= offset);
    Some(TimestampAndOffset { timestamp_ms: -1, offset, leader_epoch: entry.map_or(LeaderEpoch(-1), |it| it.epoch) })
}
