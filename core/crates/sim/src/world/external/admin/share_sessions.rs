//! `ShareFetch` and `ShareAcknowledge` (Kafka: `KafkaApis`, `ShareSessionCache`).

use super::Channel;
use crate::client::admin::{
    AcknowledgementBatch, AcquiredRecords, AdminResponse, AdminResult, ShareAcknowledgeRequest, ShareFetchRequest,
    SharePartitionData, ShareResponse,
};
use crate::client::{ApiResult, Batch, ErrorCode, Response, TopicPartition};
use crate::features::{AcknowledgeType, Delivery, FetchSize, MemberId, SessionKey, ShareSession, WaitingShareFetch};
use crate::ids::{BrokerId, MessageId, Offset, PartitionId};
use crate::pairs::sort_by_key;
use crate::world::external::handles::check_name;
use crate::world::features::Acquired;
use crate::world::{Acting, World};
use std::ops::Range;
use std::sync::Arc;

/// `group.share.max.share.sessions`.
const SESSIONS_MAX: usize = 2_000;
const FINAL_EPOCH: i32 = -1;

/// One entry for each offset. A range is cut off just past the window, which is enough for it to be refused.
fn by_offset(batches: &[AcknowledgementBatch], window: Range<Offset>) -> Option<Vec<(Offset, AcknowledgeType)>> {
    let (mut all, mut previous) = (Vec::new(), Offset(-1));
    for &AcknowledgementBatch { first_offset: first, last_offset: last, ref types } in batches {
        let types = types.iter().map(|id| AcknowledgeType::ALL.get(usize::try_from(*id).ok()?).copied());
        let types: Vec<_> = types.collect::<Option<_>>()?;
        if first <= previous || last < first || types.len() != 1 && types.len() as i64 - 1 != last.0 - first.0 {
            return None;
        }
        for offset in first.max(window.start).0..=last.min(window.end.max(first)).0 {
            all.push((Offset(offset), types[if types.len() == 1 { 0 } else { (offset - first.0) as usize }]));
        }
        previous = last;
    }
    Some(all)
}

fn entry<'a>(results: &'a mut Vec<SharePartitionData>, name: &TopicPartition) -> &'a mut SharePartitionData {
    let index = results.iter().position(|it| it.partition == *name).unwrap_or(results.len());
    if index == results.len() {
        results.push(SharePartitionData {
            partition: name.clone(),
            fetch_result: Ok(()),
            acknowledge_result: Ok(()),
            batches: Vec::new(),
            acquired: Vec::new(),
        });
    }
    &mut results[index]
}

impl World {
    /// The request's session, in its next epoch.
    fn next_share_session(
        &self,
        channel: Channel,
        request: &ShareAcknowledgeRequest,
    ) -> ApiResult<(SessionKey, ShareSession)> {
        check_name(&request.group_id, ErrorCode::InvalidRequest)?;
        check_name(&request.member_id, ErrorCode::InvalidRequest)?;
        let member = MemberId { client: channel.client.into(), id: request.member_id.as_str().into() };
        let key = SessionKey { broker: channel.broker, group: request.group_id.as_str().into(), member };
        let sessions = &self.feature_state().share_sessions;
        let is_awaited = |fetch: &WaitingShareFetch| self.connection_handling(fetch.request).is_some();
        let session = match (request.session_epoch, sessions.get(&key)) {
            (_, Some(session)) if session.waiting.as_ref().is_some_and(is_awaited) => {
                Err(ErrorCode::InvalidShareSessionEpoch)
            }
            (0, _) if request.partitions.iter().any(|(_, batches)| !batches.is_empty()) => {
                Err(ErrorCode::InvalidRequest)
            }
            (0, None) if sessions.size() >= SESSIONS_MAX => Err(ErrorCode::ShareSessionLimitReached),
            (0, _) => Ok(ShareSession { connection: Some(channel.connection), ..ShareSession::default() }),
            (_, None) => Err(ErrorCode::ShareSessionNotFound),
            (epoch, Some(session)) if epoch == FINAL_EPOCH || epoch == session.next_epoch => Ok(session.clone()),
            _ => Err(ErrorCode::InvalidShareSessionEpoch),
        }?;
        Ok((key, ShareSession { next_epoch: session.next_epoch.checked_add(1).unwrap_or(1), ..session }))
    }

    fn shared_partition(&self, key: &SessionKey, name: &TopicPartition) -> ApiResult<PartitionId> {
        let (id, _) = self.metadata_cache(key.broker).partition(name)?;
        Ok(self.can_share(key, id).map(|()| id)?)
    }

    /// `None` if these acknowledgements release nothing.
    fn released(
        &self,
        key: &SessionKey,
        name: &TopicPartition,
        batches: &[AcknowledgementBatch],
    ) -> Option<(PartitionId, Vec<Offset>)> {
        let id = self.shared_partition(key, name).ok()?;
        let window = &self.share_progress(&key.group, id)?.window;
        let all = by_offset(batches, window.start_offset()..window.end_offset())?.into_iter();
        let offsets: Vec<_> = all.filter(|(_, kind)| *kind == AcknowledgeType::Release).map(|it| it.0).collect();
        (!offsets.is_empty()).then_some((id, offsets))
    }

    fn share_response(&self, key: &SessionKey, partitions: Vec<SharePartitionData>) -> ShareResponse {
        let acquisition_lock_timeout_ms = self.share_config(&key.group).limits.lock_duration_ms.cast_signed();
        ShareResponse { acquisition_lock_timeout_ms, partitions }
    }

    fn add_records(&self, data: &mut SharePartitionData, broker: BrokerId, acquired: &Acquired) {
        let log = self.replica(broker, acquired.partition).map(|replica| &replica.log);
        data.batches.extend(acquired.batches.iter().map(|stored| Batch {
            stored: Arc::clone(stored),
            compressed: log.and_then(|log| log.compressed_records(stored)).cloned(),
        }));
        let continues =
            |a: &Delivery, b: &Delivery| a.offset.plus(1) == b.offset && a.delivery_count == b.delivery_count;
        data.acquired.extend(acquired.records.chunk_by(continues).map(|run| AcquiredRecords {
            first_offset: run[0].offset,
            last_offset: run[run.len() - 1].offset,
            delivery_count: run[0].delivery_count.cast_signed(),
        }));
    }
}

impl Acting<'_> {
    fn acknowledge_all(&mut self, key: &SessionKey, request: &ShareAcknowledgeRequest) -> Vec<SharePartitionData> {
        let mut results = Vec::new();
        for (name, batches) in &request.partitions {
            let data = entry(&mut results, name);
            if !batches.is_empty() {
                let id = self.world.metadata_cache(key.broker).partition(name).map(|(id, _)| id);
                let result = id.and_then(|id| {
                    let window = self.world.share_progress(&key.group, id).map(|it| &it.window);
                    let window = window.map(|it| it.start_offset()..it.end_offset()).unwrap_or_default();
                    let offsets = by_offset(batches, window).ok_or(ErrorCode::InvalidRequest)?;
                    self.on(id, |acting| acting.share_acknowledge(key, &offsets))
                });
                data.acknowledge_result = result.map_err(Into::into);
            }
        }
        results
    }

    pub(super) fn handle_share_acknowledge(
        &mut self,
        channel: Channel,
        request: &ShareAcknowledgeRequest,
    ) -> AdminResult<ShareResponse> {
        if request.session_epoch == 0 {
            return Err(ErrorCode::InvalidShareSessionEpoch.into());
        }
        self.clean_up_shares();
        let (key, session) = self.world.next_share_session(channel, request)?;
        let results = self.acknowledge_all(&key, request);
        if request.session_epoch == FINAL_EPOCH {
            self.close_share_session(&key);
        } else {
            self.store_share_session(&key, session);
        }
        Ok(self.world.share_response(&key, results))
    }

    /// Unless it closes the session, it is answered by [`Acting::answer_share_fetch`].
    pub(super) fn handle_share_fetch(
        &mut self,
        channel: Channel,
        id: MessageId,
        request: &ShareFetchRequest,
    ) -> AdminResult<Option<ShareResponse>> {
        if request.session.session_epoch == FINAL_EPOCH {
            return self.handle_share_acknowledge(channel, &request.session).map(Some);
        }
        self.clean_up_shares();
        let (key, mut session) = self.world.next_share_session(channel, &request.session)?;
        let mut results = self.acknowledge_all(&key, &request.session);
        session.partitions.retain(|name| results.iter().all(|data| data.partition != *name));
        session.partitions.extend(results.iter().map(|data| data.partition.clone()));
        session.partitions.retain(|name| !request.forgotten.contains(name));
        let mut partitions = Vec::new();
        for name in &session.partitions {
            match self.world.shared_partition(&key, name) {
                Ok(partition) => partitions.push((name.clone(), partition)),
                Err(error) => entry(&mut results, name).fetch_result = Err(error.into()),
            }
        }
        // Each partition gets its turn at being first.
        sort_by_key(&mut partitions, |(_, partition)| *partition);
        let first = request.session.session_epoch.unsigned_abs() as usize % partitions.len().max(1);
        partitions.rotate_left(first);
        let size = FetchSize {
            mode: request.acquire_mode,
            max_records: request.max_records.try_into().unwrap_or(0),
            max_bytes: request.max_bytes.try_into().unwrap_or(0),
        };
        let waits = size.max_records > 0 && size.max_bytes > 0 && !partitions.is_empty();
        let since = self.world.tick;
        let until = since.plus_ms(if waits { request.max_wait_ms.into() } else { 0 });
        let released =
            request.session.partitions.iter().filter_map(|it| self.world.released(&key, &it.0, &it.1)).collect();
        session.waiting = Some(WaitingShareFetch { request: id, since, until, size, released, partitions, results });
        self.store_share_session(&key, session);
        Ok(None)
    }

    /// Acquires what there is, and responds unless the fetch can wait for more.
    pub(in crate::world) fn answer_share_fetch(&mut self, key: &SessionKey) {
        let Some(mut session) = self.world.feature_state().share_sessions.get(key).cloned() else { return };
        let Some(mut fetch) = session.waiting.take() else { return };
        let mut led = Vec::new();
        for (name, partition) in &fetch.partitions {
            match self.world.can_share(key, *partition) {
                Ok(()) => led.push(*partition),
                Err(error) => entry(&mut fetch.results, name).fetch_result = Err(error.into()),
            }
        }
        let all = self.share_fetch(key, &led, fetch.size, fetch.since);
        for (name, partition) in &fetch.partitions {
            let fails_at = self.world.partition(*partition).share_fetch_fails(&key.group, fetch.since);
            if led.contains(partition) && fails_at.is_some_and(|at| at <= self.world.tick) {
                entry(&mut fetch.results, name).fetch_result = Err(ErrorCode::UnknownServerError.into());
                led.retain(|it| it != partition);
            }
        }
        if all.is_empty() && !fetch.released.is_empty() {
            session.waiting = Some(WaitingShareFetch { released: Vec::new(), ..fetch });
            return self.store_share_session(key, session);
        }
        if all.is_empty() && led.len() == fetch.partitions.len() && self.world.tick < fetch.until {
            return;
        }
        for (name, partition) in &fetch.partitions {
            if let Some(acquired) = all.iter().find(|it| it.partition == *partition) {
                self.world.add_records(entry(&mut fetch.results, name), key.broker, acquired);
            }
        }
        self.store_share_session(key, session);
        let response = AdminResponse::ShareFetch(self.world.share_response(key, fetch.results));
        self.complete_request(fetch.request, Some(Response::admin(Ok(response))));
    }
}
