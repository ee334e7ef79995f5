//! `OffsetCommit` and `TxnOffsetCommit` (Kafka: `OffsetMetadataManager`).

use crate::command::Acks;
use crate::event::{EventKind, GroupEvent, LogEvent};
use crate::groups::Who;
use crate::ids::{BrokerId, GroupId, LeaderEpoch, MessageId, Offset, PartitionId, TopicName};
use crate::records::OffsetCommit;
use crate::rules::acknowledge::Answer;
use crate::rules::storage::{AfterCommit, after_commit};
use crate::state::{OffsetAndMetadata, Produced, RequestFields, TxnOffsets, Wants};
use crate::transactions::CommittedOffset;
use crate::world::broker::transaction_leader::First;
use crate::world::{Acting, Body, ErrorCode, OFFSETS_COMMIT_TIMEOUT_MS, Part, PartitionView, StoredBatch, World};
use std::sync::Arc;

impl World {
    fn commit_batch(&self, group: GroupId, offsets: &[(PartitionId, OffsetAndMetadata)]) -> StoredBatch {
        self.written(offsets.iter().map(|(partition, value)| {
            let commit = OffsetCommit {
                leader_epoch: value.leader_epoch.map_or(-1, |epoch| epoch.0),
                metadata: value.metadata.clone(),
                ..self.offset_commit(group, *partition, value.offset)
            };
            (commit.key(), Some(commit.value()))
        }))
    }

    /// The leader epoch that a group last committed with this offset.
    pub(in crate::world) fn committed_leader_epoch(
        &self,
        group: GroupId,
        partition: PartitionId,
        offset: Offset,
    ) -> Option<LeaderEpoch> {
        let Some(home) = self.partition_of_group(group) else {
            return self.partition(partition).state.committed_epochs.get(&group).filter(|it| it.0 == offset)?.1;
        };
        let key = self.offset_commit(group, partition, offset).key();
        let replica = self
            .partition(home)
            .state
            .replicas
            .values()
            .max_by_key(|replica| (replica.high_watermark, replica.log.log_end()))?;
        let records = replica.log.batches.values().rev().flat_map(|stored| &stored.batch.records);
        let values = records.filter(|record| record.key.as_deref() == Some(&key)).filter_map(|it| it.value.as_ref());
        let commit = values.filter_map(|value| OffsetCommit::read(&key, value)).find(|it| it.offset == offset.0)?;
        (commit.leader_epoch >= 0).then_some(LeaderEpoch(commit.leader_epoch))
    }
}

impl Acting<'_> {
    /// Writes a record for each partition, and responds once they are replicated.
    pub(in crate::world) fn handle_offset_commit(
        &mut self,
        id: BrokerId,
        request: MessageId,
        member: Option<&Who>,
        fields: &RequestFields,
    ) {
        let Some(group) = fields.group else { return };
        let Some(home) = self.world.partition_of_group(group) else {
            for (partition, commit) in &fields.offsets {
                self.on(*partition, |acting| acting.commit_at_leader(id, request, group, commit.offset));
            }
            return;
        };
        let mut offsets = fields.offsets.clone();
        offsets.retain(|(partition, _)| !self.world.partition(*partition).is_deleted());
        if offsets.is_empty() {
            return self.complete_offset_commit(id, request, Err(ErrorCode::UnknownTopicId));
        }
        if let (Some(member), GroupId::Named(group)) = (member, group)
            && let Err(error) =
                offsets.iter().try_for_each(|(partition, _)| self.check_commit(id, group, member, *partition))
        {
            return self.complete_offset_commit(id, request, Err(error));
        }
        let batch = Arc::new(self.world.commit_batch(group, &offsets));
        self.on(home, |acting| {
            match acting.take_batch(id, &batch, Acks::All) {
                Ok((base, Answer::WaitFor(mark))) => {
                    acting.park(id, request, Wants::HighWatermark { base, mark }, OFFSETS_COMMIT_TIMEOUT_MS);
                }
                Ok((base, _)) => acting.complete_offset_commit(id, request, Ok(base)),
                Err(error) => return acting.complete_offset_commit(id, request, Err(error)),
            }
            acting.serve_waiting_fetches(id);
        });
    }

    /// `written` has the base offset of the commit's batch in this partition.
    pub(in crate::world) fn complete_offset_commit(
        &mut self,
        id: BrokerId,
        request: MessageId,
        written: Result<Offset, ErrorCode>,
    ) {
        let fields = self.world.request_fields(request);
        let first = fields.offsets.first().map_or(PartitionId::FIRST, |(partition, _)| *partition);
        let part =
            |partition, answer| (Part { partition, body: Body::OffsetCommitResponse { request, answer } }, false);
        let mut parts = Vec::new();
        if let (Some(group), Ok(base)) = (fields.group, written) {
            for (partition, offset) in self.view().offsets_at(id, base) {
                self.on(partition, |acting| {
                    acting.emit(EventKind::Group(GroupEvent::OffsetCommitted {
                        broker: id,
                        group,
                        offset,
                        sender: Some(request.from),
                    }))
                });
                parts.push(part(partition, Ok(offset)));
            }
        }
        if parts.is_empty() {
            parts.push(part(first, written.and(Err(ErrorCode::UnknownTopicId))));
        }
        self.send_parts(id.into(), request.from, parts);
    }

    /// The offsets are appended like any other batch of the transaction, and count once it commits.
    pub(in crate::world) fn handle_txn_offset_commit(
        &mut self,
        id: BrokerId,
        request: MessageId,
        commit: &Arc<TxnOffsets>,
        fields: &RequestFields,
    ) {
        let Some(group) = fields.group else { return };
        let Some(home) = self.world.partition_of_group(group) else { return };
        let mut batch = self.world.commit_batch(group, &fields.offsets);
        batch.batch.attributes = batch.batch.attributes.with_transactional();
        (batch.batch.producer_id, batch.batch.producer_epoch) = (commit.producer.id, commit.producer.epoch);
        let produced = Produced {
            request,
            batch: Arc::new(batch),
            acks: Acks::All,
            timeout_ms: u32::try_from(OFFSETS_COMMIT_TIMEOUT_MS).unwrap_or(u32::MAX),
            transaction: fields.transaction,
            offsets: Some(Arc::clone(commit)),
        };
        self.on(home, |acting| match acting.ask_first(id, &produced) {
            First::Append => acting.append_and_answer(id, &produced, false),
            First::Waits => {}
            First::Refuse(error) => acting.answer_produce(id, request, Acks::All, Err(error)),
        });
    }

    /// A transaction's marker is replicated in this partition, so the offsets that it committed take effect.
    pub(in crate::world) fn complete_txn_offsets(&mut self, id: BrokerId) {
        let in_log = self.view().offsets_in_log(id);
        self.on_each(|acting| {
            for group in in_log.groups(acting.partition) {
                if let Some(CommittedOffset { offset, .. }) = in_log.committed(group, acting.partition)
                    && acting.view().state.committed.get(&group) != Some(&offset)
                {
                    acting.emit(EventKind::Group(GroupEvent::OffsetCommitted {
                        broker: id,
                        group,
                        offset,
                        sender: None,
                    }));
                }
            }
        });
    }

    /// A commit in a cluster without `__consumer_offsets`.
    fn commit_at_leader(&mut self, id: BrokerId, request: MessageId, group: GroupId, offset: Offset) {
        self.emit_then(EventKind::Group(GroupEvent::OffsetCommitted {
            broker: id,
            group,
            offset,
            sender: Some(request.from),
        }));
        self.maybe_delete(id, offset);
        self.send(id.into(), request.from, Body::OffsetCommitResponse { request, answer: Ok(offset) }, false);
    }

    /// A queue forgets what was acknowledged; a log does not.
    fn maybe_delete(&mut self, id: BrokerId, committed: Offset) {
        let Some((leader, _)) = self.view().leading(id) else { return };
        let from = leader.log.log_start;
        match after_commit(self.world.topic.storage, committed, from, leader.high_watermark) {
            AfterCommit::Stay => {}
            AfterCommit::Delete { below } => {
                self.emit(EventKind::Log(LogEvent::LogStartMoved { broker: id, from, to: below }));
            }
        }
    }
}

impl PartitionView<'_> {
    /// What the batch at this place of this partition says.
    fn offsets_at(&self, id: BrokerId, base: Offset) -> Vec<(PartitionId, Offset)> {
        let batch = self.broker(id).and_then(|broker| broker.replica.log.batches_from(base).next());
        let records = batch.into_iter().flat_map(|batch| &batch.batch.records);
        let commits = records.filter_map(|record| OffsetCommit::read(record.key.as_ref()?, record.value.as_ref()?));
        let offset = |commit: OffsetCommit| {
            let topic = TopicName::handle(&commit.topic)?;
            let index = u16::try_from(commit.partition).ok()?;
            let partition = PartitionId { topic, index };
            (!self.world.is_for_deleted_topic(partition, &commit)).then_some((partition, Offset(commit.offset)))
        };
        commits.filter_map(offset).collect()
    }
}
