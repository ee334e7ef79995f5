//! Committed offsets, with and without transactions.

use std::ops::Range;

use kafka_lab_sim::client::Request;
use kafka_lab_sim::event::ConnectionEventKind;
use litemap::LiteMap;

use super::cluster::Cluster;
use super::consumers::Consumers;
use super::finding::Stamp;
use super::log::OFFSET_MAX;
use super::{Cause, partition_of};
use crate::command::{Command, OffsetReset};
use crate::event::{Event, EventKind, GroupEvent, LogEvent, NetworkEvent, ProducerEvent};
use crate::ids::{
    ConsumerIndex, Endpoint, GroupId, GroupIndex, NameKind, Offset, PartitionId, ProducerId, TopicName, TransactionalId,
};
use crate::queries::is_abort_marker;
use crate::state::TxnOffsets;
use crate::world::{Body, StoredBatch};

/// The records whose offsets a consumer has added to a transaction.
#[derive(Clone, Debug)]
struct Claim {
    producer: ProducerId,
    consumer: ConsumerIndex,
    group: GroupId,
    partition: PartitionId,
    offsets: Range<Offset>,
    sent: Stamp,
    /// The partition of `__consumer_offsets` that has it, whose next marker decides it.
    stored_in: Option<PartitionId>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct PendingCommits {
    /// The last offset that each consumer's application chose itself.
    explicit: LiteMap<ConsumerIndex, Offset>,
    /// Whether a group's last external commit came from outside it, as that of `--reset-offsets` does.
    is_reset: LiteMap<GroupId, bool>,
    claims: Vec<Claim>,
}

impl Consumers {
    pub(super) fn track_commits(&mut self, event: &Event, cluster: &Cluster) {
        let (partition, at) = (partition_of(event), Stamp::from(event));
        let (group, offset, if_lower) = match event.kind {
            EventKind::Group(GroupEvent::OffsetCommitted {
                group,
                offset,
                sender: None | Some(Endpoint::Consumer(_)),
                ..
            }) if self.applications.values().any(|it| it.group() == group) => {
                (group, Some(offset), Cause::CommitRewound)
            }
            EventKind::Group(GroupEvent::OffsetCommitted { group, offset, .. }) => {
                let log = cluster.log(partition);
                let is_reset = self.commits.is_reset.get(&group) == Some(&true);
                let progress = self.group(group).track(partition, log, at, OFFSET_MAX);
                if !is_reset || progress.owner.is_none() {
                    progress.assume_processed(log, offset, at);
                }
                (group, Some(offset), Cause::CommitRewound)
            }
            EventKind::Group(GroupEvent::OffsetLoaded { group, committed, .. }) => {
                (group, committed.map(|(offset, _)| offset), Cause::CommitRewound)
            }
            EventKind::Group(GroupEvent::OffsetExpired { group, .. }) => {
                // The consumer that next resumes fills in its own reset policy.
                let (retention_minutes, reset) = (cluster.offsets_retention_minutes, OffsetReset::Latest);
                (group, None, Cause::OffsetsExpired { retention_minutes, reset })
            }
            _ => return self.track_pending_commits(event),
        };
        let Some(progress) = self.groups.get_mut(&group).and_then(|it| it.progress.get_mut(&partition)) else { return };
        if let EventKind::Group(GroupEvent::OffsetCommitted {
            sender: Some(Endpoint::Consumer(consumer)), offset, ..
        }) = event.kind
            && self.commits.explicit.get(&consumer) == Some(&offset)
        {
            progress.commit_explicitly(cluster.log(partition), offset);
            let unfinished = self.applications[&consumer].tasks.iter().find(|task| task.partition == partition);
            let position = progress.readers.get(&consumer).map(|reader| reader.position);
            if let Some(next) = unfinished.map(|task| task.entry.0).or(position).filter(|next| offset < *next) {
                progress.setback = Some((next, Cause::CommittedShort { consumer, committed: offset, next }.at(at)));
            }
        }
        let [before, after] = [progress.commit.map(|(before, _)| before), offset].map(Option::unwrap_or_default);
        if self.has_discarded_output || after < before || after > progress.frontier {
            progress.touch(before.min(after)..before.max(after));
        }
        progress.set_commit(offset, at, if_lower);
    }

    fn track_pending_commits(&mut self, event: &Event) {
        match &event.kind {
            EventKind::Commanded(command) if let Command::CommitOffset { consumer, offset } = *command.unscoped() => {
                self.commits.explicit.insert(consumer, offset);
            }
            EventKind::Network(NetworkEvent::MessageSent { message, .. })
                if let Body::TxnOffsetCommit { id, said } = &message.body =>
            {
                self.claim(*id, said, event.into());
            }
            EventKind::Log(LogEvent::BatchAppended { batch, .. })
                if partition_of(event).topic == TopicName::OFFSETS =>
            {
                self.offsets_written(batch, partition_of(event), event.into());
            }
            EventKind::Producer(_, ProducerEvent::External(detail))
                if let ConnectionEventKind::RequestSent { envelope, .. } = &detail.kind
                    && let Request::OffsetCommit(request) = &*envelope.request
                    && let Some(group) = event.names.group(&request.member.group_id) =>
            {
                self.commits.is_reset.insert(GroupId::Named(group), request.member.generation_or_epoch < 0);
            }
            // The handle now stands for another group.
            EventKind::Producer(_, ProducerEvent::External(event))
                if let ConnectionEventKind::NameBound { id, .. } = event.kind
                    && id.kind == NameKind::Group =>
            {
                self.groups.remove(&GroupId::Named(GroupIndex(id.index)));
            }
            _ => {}
        }
    }

    fn claim(&mut self, id: TransactionalId, request: &TxnOffsets, sent: Stamp) {
        let (producer, consumer) = (request.producer.id, request.consumer);
        let Some(group) = self.applications.get(&consumer).and_then(|it| self.groups.get_mut(&it.group())) else {
            return;
        };
        if !group.transactional_ids.contains(&id) {
            group.transactional_ids.push(id);
        }
        self.commits.claims.retain(|claim| claim.producer != producer || claim.stored_in.is_some());
        for &(partition, end) in &request.offsets {
            let Some(reader) = group.progress.get(&partition).and_then(|it| it.readers.get(&consumer)) else {
                continue;
            };
            let offsets = reader.uncommitted_from..end;
            self.commits.claims.push(Claim {
                producer,
                consumer,
                group: group.id,
                partition,
                offsets,
                sent,
                stored_in: None,
            });
        }
    }

    fn offsets_written(&mut self, batch: &StoredBatch, home: PartitionId, at: Stamp) {
        let (producer, claims) = (batch.batch.producer_id, &mut self.commits.claims);
        if !batch.batch.attributes.is_control() {
            let own = claims.iter_mut().filter(|claim| claim.producer == producer);
            return own.for_each(|claim| _ = claim.stored_in.get_or_insert(home));
        }
        while let Some(index) = claims.iter().position(|it| (it.producer, it.stored_in) == (producer, Some(home))) {
            let Claim { consumer, group, partition, offsets, sent, .. } = claims.remove(index);
            let Some(group) = self.groups.get_mut(&group) else { continue };
            let Some(progress) = group.progress.get_mut(&partition) else { continue };
            let commits = !is_abort_marker(batch);
            progress.update_polled(offsets.clone(), &mut |delivery| {
                delivery.claimed = Some(if commits { sent } else { at });
                if commits && delivery.committed.add(delivery.is_replay) && !delivery.has_repeated_effect {
                    group.committed_twice.add_duplicate(group.id, partition, delivery, at);
                }
            });
            if commits {
                let reader = progress.readers.get_mut(&consumer).filter(|reader| reader.positioned < sent);
                let overlaps = |it: &&mut Claim| {
                    (it.consumer, it.partition, it.offsets.start) == (consumer, partition, offsets.start)
                };
                let starts = claims.iter_mut().filter(overlaps).map(|claim| &mut claim.offsets.start);
                starts
                    .chain(reader.map(|it| &mut it.uncommitted_from))
                    .for_each(|start| *start = offsets.end.max(*start));
            }
        }
    }
}
