//! The producer side of the fold. It keeps a record only while that is pending or harmed, and counts the rest.

use std::sync::Arc;

use super::finding::{Findings, Reason, Stamp};
use super::journeys::Input;
use kafka_lab_sim::application::{DatabaseEvent, HandlerEvent};
use kafka_lab_sim::client::EXTERNAL_PRODUCER;
use kafka_lab_sim::event::ConnectionEventKind;
use litemap::LiteMap;
use rpds::{RedBlackTreeMapSync, RedBlackTreeSetSync};

use super::account::{WriteCounts, WriteState};
use super::cluster::Cluster;
use super::group::Backlog;
use super::log::{LogChange, fingerprint, ids};
use super::send::{Outcome, SentRecord, Visibility};
use super::{Cause, partition_of};
use crate::command::{Acks, ProducerSettings};
use crate::event::{
    ConsumerEvent, ControllerEvent, Event, EventKind, LogEvent, NetworkEvent, PendingSend, ProducerEvent, ReplicaEvent,
};
use crate::ids::{MessageKind, Offset, PartitionId, ProducerIndex, RecordId, TopicName};
use crate::world::{Body, ErrorCode, Message, StoredBatch};

#[derive(Clone, Debug, Default)]
pub(super) struct Producers {
    /// By the first record that they apply to.
    settings: RedBlackTreeMapSync<RecordId, Arc<ProducerSettings>>,
    /// How many records each producer was given, including those for internal topics.
    given: LiteMap<ProducerIndex, u32>,
    pub sends: RedBlackTreeMapSync<RecordId, SentRecord>,
    pub counts: LiteMap<ProducerIndex, WriteCounts>,
    /// Without those in `lost_in_crashes`.
    pub lost_by_partition: LiteMap<PartitionId, usize>,
    /// The lost records that a producer hadn't delivered when it crashed.
    pub lost_in_crashes: LiteMap<ProducerIndex, usize>,
    pub acknowledged: usize,
    pub duplicated: usize,
    /// About records that are no longer kept.
    settled_findings: Findings,
    /// When each producer last failed to get a producer id.
    pub id_unavailable: LiteMap<ProducerIndex, Stamp>,
    /// A producer's latest record in each log, and the sequence number after it.
    latest: RedBlackTreeMapSync<(PartitionId, ProducerIndex), (RecordId, i32)>,
    /// Each key's first partition, and when it was sent there.
    keys: RedBlackTreeMapSync<u64, (u16, Stamp)>,
    sources: LiteMap<ProducerIndex, Source>,
    /// The records of handlers and relays for which [`SentRecord::is_discarded`] holds.
    discarded: RedBlackTreeSetSync<RecordId>,
    /// The output that a handler or a relay is about to send, and its input.
    next_output: LiteMap<ProducerIndex, (RecordId, Input)>,
    /// The inputs whose output has failed, with the first failure for each kind of cause.
    pub failed_inputs: RedBlackTreeMapSync<(Input, u64), (RecordId, PartitionId, Reason)>,
    /// The inputs whose output the current event has discarded.
    pub newly_discarded: Vec<Input>,
}

/// Where a producer's records come from, if they are also kept outside it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Source {
    /// A topic or an outbox, from which they can be sent again.
    Durable,
    DualWrite,
}

impl Producers {
    /// Returns the records that failed, and why.
    pub(super) fn push<'a>(&mut self, event: &'a Event, cluster: &Cluster) -> Option<(&'a [RecordId], Reason)> {
        match &event.kind {
            EventKind::Producer(producer, ProducerEvent::ProducerAdded { settings }) => {
                let count = self.given.get(producer).map_or(0, |given| given + 1);
                self.settings.insert_mut(RecordId { producer: *producer, count }, Arc::new(*settings));
            }
            EventKind::Producer(_, ProducerEvent::RecordAccumulated { record, .. }) => {
                self.create(event, record.name);
                self.update(record.name, &mut |it| {
                    (it.partition, it.accumulated, it.created) = (partition_of(event), true, event.into())
                });
                self.track_key(event, record, cluster);
            }
            EventKind::Network(NetworkEvent::MessageSent { message, .. }) => {
                for (id, sequence) in produced(message) {
                    self.update(id, &mut |it| (it.sequence, it.in_transit) = (Some(sequence), it.in_transit + 1));
                }
            }
            EventKind::Network(
                NetworkEvent::MessageDropped { message } | NetworkEvent::MessageDelivered { message },
            ) => self.left_network(event, message),
            EventKind::Producer(_, ProducerEvent::BatchSplit(parts)) if let [whole] = &parts[..] => {
                return self.split_in_vain(event, &whole.names, cluster);
            }
            EventKind::Log(LogEvent::BatchAppended { batch, .. }) if !batch.batch.attributes.is_control() => {
                self.appended(event, batch, cluster)
            }
            EventKind::Replica(ReplicaEvent::HighWatermarkAdvanced { from, to, .. })
                if self.counts.contains_key(&EXTERNAL_PRODUCER) =>
            {
                for ((_, id), _) in cluster.log(partition_of(event)).entries.range(ids(*from..*to)) {
                    if self.sends.get(id).is_some_and(|it| matches!(it.outcome, Outcome::Unreplicated)) {
                        self.complete(&[*id], &Outcome::Acknowledged);
                    }
                }
            }
            EventKind::Controller(ControllerEvent::TopicDeleted { topic, .. }) => self.forget_topic(*topic),
            EventKind::Producer(_, ProducerEvent::SentWithoutAnswer { records, .. }) => {
                self.complete(records, &Outcome::Forgotten)
            }
            EventKind::Producer(_, ProducerEvent::Acknowledged { records, .. }) => {
                self.complete(records, &Outcome::Acknowledged)
            }
            EventKind::Log(LogEvent::DuplicateFound { records, .. }) => {
                self.explain(event, records, Cause::MistakenForDuplicate)
            }
            EventKind::Producer(_, ProducerEvent::SendWillBeRetried { again, error, .. }) => {
                self.note_retry(event, &again.batch.names, *error)
            }
            EventKind::Producer(_, ProducerEvent::SendFailed { records, error, .. }) => {
                return Some((records, self.fail(event, records, *error, cluster)?));
            }
            EventKind::Consumer(_, ConsumerEvent::Handler(detail))
                if let HandlerEvent::Configured(settings) = &**detail
                    && let Some(producer) = settings.producer =>
            {
                self.sources.insert(producer, Source::Durable);
            }
            EventKind::Producer(producer, ProducerEvent::ProducerEnded { .. }) => {
                self.crashed(event, *producer, cluster)
            }
            EventKind::Producer(producer, detail) => self.push_detail(event, *producer, detail),
            _ => {}
        }
        None
    }

    fn fail(&mut self, event: &Event, records: &[RecordId], error: ErrorCode, cluster: &Cluster) -> Option<Reason> {
        records.iter().for_each(|id| self.create(event, *id));
        let first = records.first()?;
        let expected = self.latest.get(&(partition_of(event), first.producer)).map_or(0, |(_, next)| *next);
        let reason = self.sends.get(first).and_then(|send| send.why_failed(event, error, expected, cluster));
        for id in records {
            let Some((input, reason)) = self.sends.get(id).and_then(|send| send.input).zip(reason) else { continue };
            let failure = (input, fingerprint(std::mem::discriminant(&reason.cause)));
            let has_failed_before = self.failed_inputs.contains_key(&failure);
            if !has_failed_before {
                self.failed_inputs.insert_mut(failure, (*id, partition_of(event), reason));
            }
            self.update(*id, &mut |send| send.has_failed_before = has_failed_before);
        }
        self.complete(records, &reason.map_or(Outcome::Abandoned, |reason| Outcome::Failed(Arc::new(reason))));
        reason
    }

    /// A batch that starts with an oversized record comes out of a split whole, and is sent until it expires.
    fn split_in_vain<'a>(
        &mut self,
        event: &Event,
        records: &'a [RecordId],
        cluster: &Cluster,
    ) -> Option<(&'a [RecordId], Reason)> {
        self.note_retry(event, records, ErrorCode::MessageTooLarge);
        let max_bytes = cluster.max_message_bytes(partition_of(event).topic);
        Some((records.get(..1)?, Cause::BatchTooLarge { max_bytes }.at(event)))
    }

    fn note_retry(&mut self, event: &Event, records: &[RecordId], error: ErrorCode) {
        for id in records {
            self.update(*id, &mut |it| {
                it.retry = it.retry.filter(|(last, _)| *last == error).or(Some((error, event.into())))
            });
        }
    }

    /// Notes the input of a record that is about to be sent.
    pub(super) fn link(&mut self, output: RecordId, input: Input) {
        self.next_output.insert(output.producer, (output, input));
    }

    /// Whether a handler's output is in its topic, outside any open or aborted transaction.
    pub(super) fn is_delivered(&self, id: RecordId) -> bool {
        let is_stored = |it: &SentRecord| it.copies > 0 && it.visibility == Visibility::Visible;
        !self.is_discarded(id) && self.sends.get(&id).is_none_or(is_stored)
    }

    fn push_detail(&mut self, event: &Event, producer: ProducerIndex, detail: &ProducerEvent) {
        match *detail {
            ProducerEvent::SendBlocked(blocked) => self.create(event, blocked.record),
            ProducerEvent::Database(_, DatabaseEvent::OutboxPolled { .. }) => {
                self.sources.insert(producer, Source::Durable);
            }
            ProducerEvent::Database(_, DatabaseEvent::RowSaved { outbox: None, .. }) => {
                self.sources.insert(producer, Source::DualWrite);
            }
            ProducerEvent::ProducerIdUnavailable => _ = self.id_unavailable.insert(producer, event.into()),
            ProducerEvent::RejectedSilently { broker, ref records, error } => {
                self.explain(event, records, Cause::RequestRejected { broker, error })
            }
            ProducerEvent::External(ref event)
                if let ConnectionEventKind::RequestSent { envelope, .. } = &event.kind =>
            {
                if let Some((first, acks)) =
                    envelope.produces().filter(|(id, acks)| self.settings_of(*id).acks != *acks)
                {
                    self.settings.insert_mut(first, Arc::new(ProducerSettings { acks, ..ProducerSettings::default() }));
                }
            }
            _ => {}
        }
    }

    pub(super) fn settings_of(&self, id: RecordId) -> Arc<ProducerSettings> {
        self.settings
            .range(RecordId { count: 0, ..id }..=id)
            .next_back()
            .map(|(_, it)| Arc::clone(it))
            .unwrap_or_default()
    }

    /// Oldest first.
    pub(super) fn pending(&self, producer: ProducerIndex) -> impl Iterator<Item = &SentRecord> {
        let own = self.sends.range(RecordId { producer, count: 0 }..=RecordId { producer, count: u32::MAX });
        own.map(|(_, send)| send).filter(|send| matches!(send.outcome, Outcome::Pending))
    }

    pub(super) fn is_discarded(&self, id: RecordId) -> bool {
        self.discarded.contains(&id)
    }

    fn create(&mut self, event: &Event, id: RecordId) {
        let given = self.given.entry(id.producer).or_default();
        *given = id.count.max(*given);
        if !self.sends.contains_key(&id) && !partition_of(event).topic.is_internal() {
            let input = self.next_output.get(&id.producer).filter(|(output, _)| *output == id).map(|(_, it)| *it);
            let send = SentRecord::new(partition_of(event), self.settings_of(id), event.into());
            self.sends.insert_mut(id, SentRecord { input, ..send });
            self.counts.entry(id.producer).or_default().pending += 1;
        }
    }

    /// The only way to change a record, so that the counts always balance.
    fn update(&mut self, id: RecordId, change: &mut dyn FnMut(&mut SentRecord)) {
        let Some(send) = self.sends.get_mut(&id) else { return };
        let (before, was_duplicated) = (send.state(), send.is_duplicated());
        change(send);
        let (after, counts) = (send.state(), self.counts.entry(id.producer).or_default());
        *counts.of(before) -= 1;
        *counts.of(after) += 1;
        self.duplicated = self.duplicated + usize::from(send.is_duplicated()) - usize::from(was_duplicated);
        if (before == WriteState::Lost) != (after == WriteState::Lost) {
            let lost = match send.outcome {
                Outcome::Orphaned(_) => self.lost_in_crashes.entry(id.producer).or_default(),
                _ => self.lost_by_partition.entry(send.partition).or_default(),
            };
            *lost = if after == WriteState::Lost { *lost + 1 } else { *lost - 1 };
        }
        if self.sources.get(&id.producer) == Some(&Source::Durable) {
            if send.is_discarded() {
                self.discarded.insert_mut(id);
                self.newly_discarded.extend(send.input);
            } else {
                self.discarded.remove_mut(&id);
            }
        }
        if send.is_unharmed() || send.sequence.is_none() && after != WriteState::Pending {
            self.settle(id);
        }
    }

    /// Keeps only the counts of a record, unless it can still change.
    pub(super) fn settle(&mut self, id: RecordId) {
        let is_final = |it: &&SentRecord| it.state() != WriteState::Pending && it.in_transit == 0 && it.copies <= 1;
        if let Some(send) = self.sends.get(&id).filter(is_final) {
            send.report(id.producer, &mut self.settled_findings);
            self.sends.remove_mut(&id);
        }
    }

    fn complete(&mut self, records: &[RecordId], outcome: &Outcome) {
        for id in records {
            self.acknowledged += usize::from(matches!(outcome, Outcome::Acknowledged) && self.sends.contains_key(id));
            self.update(*id, &mut |send| send.outcome = outcome.clone());
        }
    }

    /// Notes why these records are missing, in case they are.
    fn explain(&mut self, event: &Event, records: &[RecordId], cause: Cause) {
        let reason = Arc::new(cause.at(event));
        records.iter().for_each(|id| self.update(*id, &mut |it| _ = it.missing.get_or_insert(Arc::clone(&reason))));
    }

    fn left_network(&mut self, event: &Event, message: &Message) {
        for (id, _) in produced(message) {
            if matches!(event.kind, EventKind::Network(NetworkEvent::MessageDropped { .. }))
                && self.settings_of(id).acks == Acks::None
            {
                self.explain(event, &[id], Cause::RequestDropped);
            }
            self.update(id, &mut |send| send.in_transit = send.in_transit.saturating_sub(1));
        }
    }

    fn crashed(&mut self, event: &Event, producer: ProducerIndex, cluster: &Cluster) {
        let (sends, mut below_min_isr) = (self.sends.clone(), Vec::new());
        let own = sends.range(RecordId { producer, count: 0 }..=RecordId { producer, count: u32::MAX });
        for (id, send) in own.filter(|(_, send)| matches!(send.outcome, Outcome::Pending)) {
            // Later batches wait behind the one that is being retried.
            if matches!(send.retry, Some((ErrorCode::NotEnoughReplicas, _))) && !below_min_isr.contains(&send.partition)
            {
                below_min_isr.push(send.partition);
            }
            let source = self.sources.get(&producer).copied();
            if source == Some(Source::DualWrite) {
                self.explain(event, &[*id], Cause::DualWrite);
            } else if below_min_isr.contains(&send.partition) {
                let min_in_sync = cluster.topic(send.partition.topic).settings.min_in_sync;
                self.explain(event, &[*id], Cause::CrashedBelowMinInSync { min_in_sync });
            }
            let outcome = match source {
                None if !send.accumulated => Outcome::Interrupted,
                _ if send.settings.transactional_id.is_some() => Outcome::Abandoned,
                Some(Source::Durable) => Outcome::Interrupted,
                None | Some(Source::DualWrite) => Outcome::Orphaned(event.into()),
            };
            self.complete(&[*id], &outcome);
        }
    }

    /// Comes before [`Producers::log_changed`], which a deposed leader's append doesn't lead to.
    fn appended(&mut self, event: &Event, batch: &StoredBatch, cluster: &Cluster) {
        let (partition, is_deleted) = (partition_of(event), cluster.is_in_deleted_log(event));
        for entry @ (_, id) in batch.offsets_and_names().filter(|_| !partition.topic.is_internal()) {
            if id.producer == EXTERNAL_PRODUCER {
                self.create_external(event, id, batch);
            }
            if is_deleted {
                self.update(id, &mut |send| send.is_in_deleted_topic = true);
            } else if !cluster.log(partition).entries.contains_key(&entry) {
                self.update(id, &mut |it| {
                    it.missing = cluster.why_missing(partition, entry, it.settings.acks).map(Arc::new)
                });
            }
        }
    }

    /// An external client's record enters the account when a broker writes it.
    fn create_external(&mut self, event: &Event, id: RecordId, batch: &StoredBatch) {
        self.create(event, id);
        let visibility =
            if batch.batch.attributes.is_transactional() { Visibility::InTransaction } else { Visibility::Visible };
        self.update(id, &mut |it| (it.accumulated, it.sequence, it.visibility) = (true, Some(0), visibility));
        let outcome = match self.settings_of(id).acks {
            Acks::None => Outcome::Forgotten,
            Acks::Leader => Outcome::Acknowledged,
            Acks::All => Outcome::Unreplicated,
        };
        self.complete(&[id], &outcome);
    }

    pub(super) fn log_changed(&mut self, event: &Event, change: &LogChange, cluster: &Cluster) {
        let partition = partition_of(event);
        for entry @ (_, id) in &change.lost {
            self.reopen(event, *id);
            self.update(*id, &mut |send| {
                send.copies = send.copies.saturating_sub(1);
                send.missing = cluster.why_missing(partition, *entry, send.settings.acks).map(Arc::new);
            });
            self.latest.remove_mut(&(partition, id.producer));
        }
        if !change.lost.is_empty() {
            let kept = cluster.log(partition).entries.keys().filter(|id| change.added.binary_search(id).is_err());
            kept.for_each(|(_, id)| _ = self.advance_latest(partition, *id));
        }
        for (_, id) in &change.added {
            self.reopen(event, *id);
            let is_late = !self.advance_latest(partition, *id) && id.producer != EXTERNAL_PRODUCER;
            self.update(*id, &mut |send| {
                send.is_out_of_order = if send.copies == 0 { is_late } else { send.is_out_of_order };
                (send.copies, send.stored) = (send.copies + 1, event.into());
            });
        }
        for (id, aborts) in &change.decided {
            self.update(*id, &mut |send| {
                send.visibility = if *aborts { Visibility::Aborted } else { Visibility::Visible }
            });
        }
    }

    /// Returns whether the record is its producer's latest in this log.
    fn advance_latest(&mut self, partition: PartitionId, id: RecordId) -> bool {
        let latest = self.latest.get(&(partition, id.producer)).copied();
        let is_latest = latest.is_none_or(|(latest, _)| latest < id);
        if is_latest {
            let sequence = self.sends.get(&id).and_then(|send| send.sequence).or(latest.map(|(_, next)| next));
            self.latest.insert_mut((partition, id.producer), (id, sequence.unwrap_or(0).wrapping_add(1)));
        }
        is_latest
    }

    /// An election or a late retry can harm a record that had become a count.
    fn reopen(&mut self, event: &Event, id: RecordId) {
        if !self.sends.contains_key(&id) && self.counts.get(&id.producer).is_some_and(|counts| counts.stored > 0) {
            self.sends.insert_mut(id, SentRecord::unharmed(partition_of(event), self.settings_of(id), event.into()));
        }
    }

    fn track_key(&mut self, event: &Event, record: &PendingSend, cluster: &Cluster) {
        let (Some(key), partition) = (&record.key, partition_of(event)) else { return };
        let topic = cluster.topic(partition.topic);
        let key = fingerprint((partition.topic, topic.deletion.map(|(id, _)| id), key));
        let Some(&(index, sent)) = self.keys.get(&key) else {
            return self.keys.insert_mut(key, (partition.index, event.into()));
        };
        if let Some(grown) = topic.grown.filter(|grown| sent < *grown && index != partition.index) {
            self.settled_findings.warn(None, Cause::KeyMoved.at(grown), Some(partition));
        }
    }

    /// A deleted topic's records aren't lost, and a retry into its successor isn't a duplicate.
    fn forget_topic(&mut self, topic: TopicName) {
        for key in self.latest.clone().keys().filter(|(partition, _)| partition.topic == topic) {
            self.latest.remove_mut(key);
        }
        for (id, send) in self.sends.clone().iter().filter(|(_, it)| it.partition.topic == topic && it.copies > 0) {
            if matches!(send.state(), WriteState::Pending | WriteState::InTransaction) {
                self.update(*id, &mut |send| (send.copies, send.is_in_deleted_topic) = (0, true));
            }
        }
    }

    /// Reports the harmed records, and returns those that are pending.
    pub(super) fn balance(&self, findings: &mut Findings) -> LiteMap<(ProducerIndex, PartitionId), Backlog> {
        let mut backlogs = LiteMap::new();
        findings.merge(&self.settled_findings);
        for (id, send @ &SentRecord { partition, created: since, .. }) in &self.sends {
            send.report(id.producer, findings);
            if send.state() == WriteState::Pending {
                let empty = Backlog { partition, records: 0, first: Offset::ZERO, since };
                backlogs.entry((id.producer, partition)).or_insert(empty).records += 1;
            }
        }
        backlogs
    }
}

/// The records in a produce request, with their sequence numbers.
fn produced(message: &Message) -> impl Iterator<Item = (RecordId, i32)> {
    let parts = message.parts().take_while(|_| message.id.kind == MessageKind::Produce);
    let batches = parts.filter_map(|(_, body)| if let Body::Produce { batch, .. } = body { Some(batch) } else { None });
    batches.flat_map(|batch| batch.names.iter().copied().zip(batch.batch.base_sequence..))
}
