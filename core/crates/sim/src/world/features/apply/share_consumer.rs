//! Applies a simulated share consumer's events.

use crate::application::Task;
use crate::command::{ConsumerSettings, Polls};
use crate::features::{AcknowledgeType, ClientNote, Delivery, FeatureState, ShareConsumer, ShareGroup, ShareRequest};
use crate::ids::{ConsumerIndex, Offset, PartitionId, Tick};
use crate::pairs::sort_by_key;
use crate::state::{Asked, Body, Message};
use crate::world::World;
use std::sync::Arc;

impl FeatureState {
    /// It may be new, or have been deleted while the consumer was down.
    pub(super) fn create_group_of(&mut self, id: ConsumerIndex) {
        if let Some(consumer) = self.share_consumers.get(&id).filter(|it| !self.share_groups.contains_key(&it.group)) {
            self.share_groups.insert_mut(consumer.group.clone(), ShareGroup::default());
        }
    }
}

impl ShareConsumer {
    /// Forgets what was in memory, and takes the id of its next run.
    pub(super) fn end_process(&mut self, name: &str) {
        self.starts += 1;
        self.member.id = format!("{name}-{}", self.starts).into();
        (self.held, self.buffer, self.in_flight) = Default::default();
        (self.fetching_since, self.poll_deadline) = (None, None);
    }

    fn mark(&mut self, kind: AcknowledgeType, is_meant: impl Fn(&Delivery, Option<AcknowledgeType>) -> bool) {
        for (index, (delivery, _)) in self.held.clone().iter().enumerate().filter(|(_, it)| is_meant(&it.0, it.1)) {
            self.held.set_mut(index, (delivery.clone(), Some(kind)));
        }
    }
}

impl World {
    pub(super) fn at_share_consumer(&mut self, id: ConsumerIndex, change: impl FnOnce(&mut ShareConsumer)) {
        if let Some(consumer) = self.features_mut().share_consumers.get_mut(&id) {
            change(consumer);
        }
    }

    pub(in crate::world) fn acknowledgement_sent(&mut self, id: ConsumerIndex, message: &Message, asked: Asked) {
        if let Body::ShareAcknowledge { records, .. } = &message.body {
            let pending = ShareRequest { asked, partition: message.partition, acknowledgements: records.clone() };
            self.at_share_consumer(id, |consumer| consumer.in_flight.push(pending));
        }
    }

    pub(super) fn apply_client_note(&mut self, id: ConsumerIndex, note: &ClientNote) {
        let now = self.tick;
        self.at_share_consumer(id, |it| match *note {
            ClientNote::PollStarted { deadline } => {
                (it.fetching_since, it.poll_deadline) = (it.fetching_since.or(Some(now)), deadline);
            }
            ClientNote::Marked(command) => it.mark(command.kind, |delivery, earlier| command.covers(delivery, earlier)),
            ClientNote::Renewing => it.renewed_at = now,
            ClientNote::FetchEnded { request, ref records } => {
                it.forget(request);
                it.buffer.extend_from_slice(records);
            }
            ClientNote::AcknowledgementConfirmed { request, ref renewed } => {
                it.forget(request);
                it.buffer.extend_from_slice(renewed);
                sort_by_key(&mut it.buffer, |delivery| (delivery.partition, delivery.offset));
            }
        });
    }

    pub(super) fn start_share_consumer(
        &mut self,
        partition: PartitionId,
        consumer: ConsumerIndex,
        settings: ConsumerSettings,
        share: &ShareConsumer,
    ) {
        let state = self.features_mut();
        state.share_consumers.insert_mut(consumer, share.clone());
        state.create_group_of(consumer);
        self.create_consumer(partition, consumer, settings);
        self.client_metadata.remove(&consumer.into());
        // Only a share consumer's handler carries over, and not the one that merely ran its loop.
        let is_successor = share.starts > 1;
        self.at_consumer(consumer, |it| _ = it.handler.take_if(|it| !is_successor || it.settings == Arc::default()));
        if settings.polls == Polls::InALoop && self.consumers.get(&consumer).is_some_and(|it| it.handler().is_none()) {
            self.configure_handler(consumer, &Arc::default());
        }
    }

    pub(super) fn hand_over(&mut self, id: ConsumerIndex, records: &[Delivery]) {
        let now = self.tick;
        self.at_share_consumer(id, |it| {
            it.held.extend(it.buffer.drain(..records.len()).map(|delivery| (delivery, None)));
            it.fetching_since = it.fetching_since.filter(|_| records.is_empty());
            (it.poll_deadline, it.renewed_at) = (None, now);
        });
        self.at_consumer(id, |consumer| consumer.read += records.len() as u64);
        for &Delivery { partition, offset, record, ref batch, .. } in records {
            let Some(found) = batch.batch.records.iter().find(|it| it.offset == offset) else { continue };
            let (timestamp, row) = (Tick(found.timestamp_ms), self.row_of(record, found));
            self.at_handler(id, |handler| handler.enqueue(Task { partition, offset, record, timestamp, row }));
        }
    }

    /// Notes what a share consumer's handler made of a record. In implicit mode, whatever it gets past is accepted.
    pub(super) fn mark(&mut self, id: ConsumerIndex, partition: PartitionId, offset: Offset, kind: AcknowledgeType) {
        let Some(consumer) = self.share_consumer(id) else { return };
        let kind = if consumer.is_explicit { kind } else { AcknowledgeType::Accept };
        let is_meant = |it: &Delivery, _| (it.offset, it.partition) == (offset, partition);
        self.at_share_consumer(id, |consumer| consumer.mark(kind, is_meant));
    }
}
