//! Reads one partition for a fetch (Kafka: `ReplicaManager.readFromLog`).

use super::leader::error_of;
use crate::ids::{BrokerId, Endpoint, LeaderEpoch, MessageId, Offset, PartitionId};
use crate::pairs::insertion_sort_by_key;
use crate::rules::fetch_answer::{FetchAnswer, FetchRequest, FetchedLog, Reader, fetch_answer};
use crate::rules::fetch_size::{fetch_portion, whole_batches};
use crate::state::{FetchParams, IsolationLevel, ReplicaLog};
use crate::world::{Body, ErrorCode, Fetched, PartitionView, Wants, World};
use std::ops::Range;

/// One partition of a fetch request.
#[derive(Clone, Copy, Debug)]
pub(in crate::world) struct PartitionData {
    pub offset: Offset,
    pub current_leader_epoch: Option<LeaderEpoch>,
    pub last_fetched_epoch: Option<LeaderEpoch>,
    pub broker_epoch: i64,
    pub max_records: u32,
}

impl PartitionData {
    pub(in crate::world) fn of(body: &Body) -> Option<Self> {
        let Body::Fetch { offset, leader_epoch, last_fetched, broker_epoch, most_records } = *body else { return None };
        Some(PartitionData {
            offset,
            current_leader_epoch: leader_epoch,
            last_fetched_epoch: last_fetched,
            broker_epoch,
            max_records: most_records,
        })
    }

    pub(in crate::world) fn of_delayed(wants: Wants) -> Option<Self> {
        let Wants::Records { offset, most_records, leader_epoch, last_fetched } = wants else { return None };
        // The broker epoch was checked when the request arrived.
        Self::of(&Body::Fetch { offset, leader_epoch, last_fetched, broker_epoch: i64::MAX, most_records })
    }

    pub(in crate::world) fn delayed(self) -> Wants {
        Wants::Records {
            offset: self.offset,
            most_records: self.max_records,
            leader_epoch: self.current_leader_epoch,
            last_fetched: self.last_fetched_epoch,
        }
    }
}

pub(in crate::world) struct LogReadResult {
    pub result: Result<Fetched, ErrorCode>,
    /// What counts towards `min_bytes`, including the partial batch that Kafka would send last.
    pub available_bytes: u64,
}

impl LogReadResult {
    pub(in crate::world) fn error(error: ErrorCode) -> Self {
        LogReadResult { result: Err(error), available_bytes: 0 }
    }

    /// An error or a diverging epoch, which waiting wouldn't change.
    pub(in crate::world) fn is_final(&self) -> bool {
        !matches!(self.result, Ok(Fetched { diverging: None, .. }))
    }
}

impl PartitionView<'_> {
    pub(in crate::world) fn read(
        self,
        id: BrokerId,
        from: Endpoint,
        params: &FetchParams,
        fetch: PartitionData,
    ) -> LogReadResult {
        let PartitionData { offset, current_leader_epoch: leader_epoch, last_fetched_epoch: last_fetched, .. } = fetch;
        let leading = self.leading(id);
        let reads_followers = !matches!(from, Endpoint::Broker(_)) && self.world.has_rack_aware_selector();
        let as_follower = || self.following(id).filter(|_| reads_followers).map(|(broker, it)| (broker, it.epoch));
        let Some((replica, epoch)) = leading.map(|(broker, it)| (broker, it.epoch)).or_else(as_follower) else {
            return LogReadResult::error(self.refusal(id, leader_epoch));
        };
        let reader = match (from, params.isolation_level) {
            (Endpoint::Broker(follower), _) => Reader::Follower {
                is_replica: leading.is_some_and(|(_, it)| it.followers.contains_key(&follower)),
                broker_epoch: fetch.broker_epoch,
                alive_epoch: replica.node.image.brokers.get(&follower).filter(|it| !it.fenced).map(|it| it.epoch),
            },
            (_, IsolationLevel::ReadCommitted) => Reader::ReadCommitted,
            (_, IsolationLevel::ReadUncommitted) => Reader::ReadUncommitted,
        };
        let (high_watermark, log_start) = (replica.high_watermark, replica.log.log_start);
        let log = FetchedLog {
            leader_epoch: epoch,
            epochs: replica.epochs.entries(),
            log_start,
            last_stable_offset: replica.last_stable_offset(),
            high_watermark,
            log_end: replica.log.log_end(),
        };
        let empty = Fetched {
            batches: Vec::new(),
            high_watermark,
            log_start,
            diverging: None,
            aborted: Vec::new(),
            withheld: None,
        };
        let result = match fetch_answer(log, FetchRequest { offset, leader_epoch, last_fetched, reader }) {
            FetchAnswer::Refused(fencing) => Err(error_of(fencing)),
            FetchAnswer::NotAReplica if leader_epoch.is_some() => Err(ErrorCode::UnknownLeaderEpoch),
            FetchAnswer::NotAReplica | FetchAnswer::StaleBrokerEpoch => Err(ErrorCode::NotLeaderOrFollower),
            FetchAnswer::OutOfRange => Err(ErrorCode::OffsetOutOfRange),
            FetchAnswer::Diverging { epoch, end } => Ok(Fetched { diverging: Some((epoch, end)), ..empty }),
            FetchAnswer::NothingYet => Ok(empty),
            FetchAnswer::Records { from, end } => {
                let (end, available_bytes) = end_within(&replica.log, from..end, params.max_bytes_of(self.id));
                // There are none if the high watermark is inside the first batch.
                let batches = replica.log.read(from, end, fetch.max_records);
                if !batches.is_empty() {
                    // Kafka lists them up to its next index entry, which in a short log is the log end
                    // (`LocalLog.addAbortedTransactions`).
                    let aborted = (reader == Reader::ReadCommitted).then(|| replica.aborted(from, log.log_end));
                    let fetched = Fetched { batches, aborted: aborted.unwrap_or_default(), ..empty };
                    return LogReadResult { result: Ok(fetched), available_bytes };
                }
                Ok(empty)
            }
        };
        LogReadResult { result, available_bytes: 0 }
    }

    /// Reads again for a fetch that waits in this partition.
    pub(super) fn read_delayed(self, id: BrokerId, request: MessageId) -> Option<LogReadResult> {
        let waiting = self.leading(id)?.1.waiting.iter().find(|waiting| waiting.request == request)?;
        Some(self.read(id, request.from, &self.world.fetch_params(request), PartitionData::of_delayed(waiting.wants)?))
    }
}

/// Where a read of at least one batch ends, and how many bytes Kafka would send for it.
fn end_within(log: &ReplicaLog, offsets: Range<Offset>, max_bytes: u64) -> (Offset, u64) {
    let (mut end, mut total_bytes) = (offsets.start, 0);
    for batch in log.batches_from(offsets.start).take_while(|batch| batch.next_offset() <= offsets.end) {
        let with_batch = total_bytes + log.size_bytes(batch);
        if total_bytes > 0 && with_batch > max_bytes {
            return (end, total_bytes.max(max_bytes));
        }
        (end, total_bytes) = (batch.next_offset(), with_batch);
    }
    (end, total_bytes)
}

impl World {
    /// Shares the response's limit between its partitions. Only its first batch may exceed a limit (KIP-74).
    pub(super) fn limit_response(
        &self,
        id: BrokerId,
        params: &FetchParams,
        results: &mut [(PartitionId, Result<Fetched, ErrorCode>)],
    ) {
        let mut remaining_bytes = params.max_bytes;
        let with_records = results.iter_mut().filter_map(|(partition, result)| {
            Some((*partition, &mut result.as_mut().ok().filter(|it| !it.batches.is_empty())?.batches))
        });
        let position = |partition| params.partitions.iter().position(|(other, _)| *other == partition);
        let mut with_records: Vec<_> =
            with_records.map(|(partition, batches)| (position(partition), partition, batches)).collect();
        insertion_sort_by_key(&mut with_records, |(position, ..)| *position);
        for (index, (_, partition, batches)) in with_records.into_iter().enumerate() {
            let Some(replica) = self.replica(id, partition) else { continue };
            let sizes: Vec<u64> = batches.iter().map(|batch| replica.log.size_bytes(batch)).collect();
            let max_bytes = params.max_bytes_of(partition).min(remaining_bytes);
            let bytes = fetch_portion(sizes.iter().sum(), sizes[0], max_bytes, index == 0).bytes();
            batches.truncate(whole_batches(sizes, bytes).0);
            if !batches.is_empty() {
                remaining_bytes = remaining_bytes.saturating_sub(bytes);
            }
        }
    }
}
