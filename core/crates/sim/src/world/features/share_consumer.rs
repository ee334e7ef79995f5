//! A simulated share consumer (Kafka: `ShareConsumerImpl`, `ShareConsumeRequestManager`).
//!
//! Empty fetches aren't played. While it wants records, it has a fetch waiting at each leader that it can reach.

use super::agenda::{Agenda, Task};
use crate::application::{ApplicationRefusal, Phase};
use crate::client::ErrorCode;
use crate::command::{Command, ConsumerSettings, Link, Polls};
use crate::event::Refusal;
use crate::features::FeatureRefusal::{Consumer, IsConsumerGroup};
use crate::features::{
    Acknowledge, AcknowledgeType, AcknowledgementMode, ClientNote, Delivery, FetchSize, GroupName, MemberId, Note,
    SessionKey, SessionNote, ShareBody, ShareConsumer, ShareConsumerSettings, ShareEvent, ShareMessage, ShareProblem,
    ShareSession,
};
use crate::ids::{BrokerId, ConsumerIndex, Endpoint, GroupId, GroupIndex, PartitionId, Tick, TopicName};
use crate::state::Process;
use crate::world::network::request_fields::CONSUMER_FETCH_MAX_BYTES;
use crate::world::{Acting, FETCH_WAIT_MS, REQUEST_TIMEOUT_MS, World};
use rpds::VectorSync;
use std::sync::Arc;

impl ShareConsumer {
    fn session(&self, broker: BrokerId) -> SessionKey {
        SessionKey { broker, group: self.group.clone(), member: self.member.clone() }
    }
}

impl World {
    fn arrival(&self, from: Endpoint, to: Endpoint, sent: Tick) -> Tick {
        sent.plus_ms(self.network.links.get(&Link { from, to }).copied().unwrap_or(self.network.latency_ms).into())
    }

    pub(super) fn share_message(&self, id: ConsumerIndex, broker: BrokerId, body: ShareBody) -> Arc<ShareMessage> {
        let due = match body {
            ShareBody::Acknowledge(_) => self.arrival(id.into(), broker.into(), self.tick),
            _ => self.arrival(broker.into(), id.into(), self.tick),
        };
        Arc::new(ShareMessage { broker, sent: self.tick, due, body })
    }

    /// Each active partition whose leader has the consumer's fetch, with that leader and the fetch's arrival.
    fn waiting_fetches(&self, consumer: &ShareConsumer) -> impl Iterator<Item = (PartitionId, BrokerId, Tick)> {
        let client = consumer.member.client;
        let since = consumer.fetching_since.filter(|_| consumer.buffer.is_empty());
        let member = since.and_then(|_| self.feature_state().member(&consumer.group, &consumer.member));
        let assigned = member.into_iter().flat_map(|member| {
            self.active_partitions().into_owned().into_iter().filter(|id| member.assignment.binary_search(id).is_ok())
        });
        assigned.filter_map(move |partition| {
            let (broker, _) = self.partition(partition).share_leader()?;
            let is_busy = consumer.in_flight.iter().any(|message| match message.body {
                ShareBody::Records(_) => true,
                ShareBody::Acknowledge(_) => message.broker == broker,
                ShareBody::Acknowledged(..) => false,
            });
            let is_open = !is_busy && self.can_connect(broker) && self.can_reach(client, broker.into());
            is_open.then_some((partition, broker, self.arrival(client, broker.into(), since?)))
        })
    }

    pub(super) fn plan_share_consumers(&self, agenda: &mut Agenda) {
        for (&id, share) in &self.feature_state().share_consumers {
            let Some(consumer) = self.consumers.get(&id) else { continue };
            let is_up = consumer.process() == Process::Up;
            for (index, message) in share.in_flight.iter().enumerate() {
                let broker = message.broker.into();
                let at = if self.can_reach(id.into(), broker) || self.is_down(broker) {
                    (is_up || matches!(message.body, ShareBody::Acknowledge(_))).then_some(message.due)
                } else {
                    is_up.then(|| message.sent.plus_ms(REQUEST_TIMEOUT_MS))
                };
                agenda.offer(at, || Task::Deliver(id, index));
            }
            if !is_up {
                continue;
            }
            let has_records = !share.buffer.is_empty();
            let by_hand = share.poll_deadline.map(|deadline| if has_records { self.tick } else { deadline });
            let in_loop = consumer.next_poll_at().filter(|_| has_records || share.fetching_since.is_none());
            agenda.offer(by_hand.or(in_loop), || Task::Poll(id));
            let renew_ms = share.renew_ms.filter(|_| consumer.is_handling() && !share.held.is_empty());
            agenda.offer(renew_ms.map(|ms| share.renewed_at.plus_ms(ms.into())), || Task::Renew(id));
            for (partition, broker, since) in self.waiting_fetches(share) {
                let at = match self.feature_state().share_sessions.contains_key(&share.session(broker)) {
                    true => self.partition(partition).share_fetch_due(&share.group, since),
                    false => Some(since),
                };
                agenda.offer_fetch(at, Some(since), || Task::ShareFetch(id, broker));
            }
        }
    }

    fn running_share_consumer(&self, id: ConsumerIndex) -> Result<&ShareConsumer, Refusal> {
        self.running(id.into())?;
        Ok(self.share_consumer(id).ok_or(Consumer(id, ShareProblem::NotShareConsumer))?)
    }
}

impl Acting<'_> {
    /// Emits an event in a share consumer's group.
    fn emit_share_of(&mut self, id: ConsumerIndex, event: ShareEvent) {
        if let Some(group) = self.world.share_consumer(id).map(|consumer| consumer.group.clone()) {
            self.emit_share(&group, event);
        }
    }

    fn note_client(&mut self, id: ConsumerIndex, note: ClientNote) {
        self.emit_note(Note::Client(id, note));
    }

    pub(in crate::world) fn add_share_consumer(
        &mut self,
        id: ConsumerIndex,
        index: GroupIndex,
        topic: Option<TopicName>,
        options: &ShareConsumerSettings,
    ) -> Result<(), Refusal> {
        let (world, default) = (&*self.world, ConsumerSettings::default());
        let is_explicit = options.acknowledgement_mode == Some(AcknowledgementMode::Explicit);
        if !world.is_consumer_id_free(id) {
            return Err(Refusal::ConsumerExists(id));
        } else if world.consumers.values().any(|it| it.group() == GroupId::Named(index))
            || world.brokers.values().any(|it| it.groups.contains_key(&index))
        {
            return Err(IsConsumerGroup.into());
        } else if options.renew_ms.is_some() && !is_explicit {
            return Err(Consumer(id, ShareProblem::NotExplicit).into());
        }
        let settings = ConsumerSettings {
            polls: options.polls.unwrap_or(Polls::InALoop),
            max_poll_records: options.max_poll_records.unwrap_or(default.max_poll_records),
            work_ms: options.work_ms.unwrap_or(default.work_ms),
            assigned: true,
            ..default
        };
        let group = GroupName::from(world.names.resolve(index));
        let peer = world.feature_state().share_consumers.values().find(|it| it.group == group);
        let topic = topic.or(peer.map(|it| it.topic)).or((!world.infers_topics).then_some(TopicName::FIRST));
        let topic = topic.map_or_else(|| world.infer_topic(&Command::consumer(id, settings), None), Ok)?;
        let starts = world.share_consumer(id).map_or(1, |earlier| earlier.starts);
        let consumer = ShareConsumer {
            group: group.clone(),
            topic,
            member: MemberId { client: id.into(), id: format!("{}-{starts}", world.names.resolve(id)).into() },
            mode: options.acquire_mode.unwrap_or_default(),
            is_explicit,
            renew_ms: options.renew_ms,
            held: VectorSync::new_sync(),
            buffer: Vec::new(),
            fetching_since: None,
            in_flight: Vec::new(),
            poll_deadline: None,
            renewed_at: world.tick,
            last_fetched: None,
            starts,
        };
        let event =
            ShareEvent::ConsumerStarted { consumer: id, settings: Box::new(settings), share: Box::new(consumer) };
        self.on(PartitionId { topic, index: 0 }, |acting| acting.emit_share(&group, event));
        self.start_handler_producer(id);
        Ok(())
    }

    pub(super) fn poll_by_hand(&mut self, id: ConsumerIndex) -> Result<(), Refusal> {
        let consumer = self.world.running_share_consumer(id)?;
        if self.world.consumer(id)?.is_handling() {
            return Err(ApplicationRefusal::Busy(id).into());
        } else if consumer.is_explicit && consumer.held.iter().any(|(_, kind)| kind.is_none()) {
            return Err(Consumer(id, ShareProblem::UnacknowledgedRecords).into());
        }
        self.start_share_poll(id, Some(self.world.tick.plus_ms(2 * FETCH_WAIT_MS)));
        Ok(())
    }

    fn start_share_poll(&mut self, id: ConsumerIndex, deadline: Option<Tick>) {
        self.send_acknowledgements(id, Some(AcknowledgeType::Accept));
        if self.world.share_consumer(id).is_some_and(|consumer| !consumer.buffer.is_empty()) {
            return self.finish_share_poll(id);
        }
        self.note_client(id, ClientNote::PollStarted { deadline });
    }

    pub(super) fn continue_share_poll(&mut self, id: ConsumerIndex) {
        match self.world.share_consumer(id).and_then(|consumer| consumer.poll_deadline) {
            Some(_) => self.finish_share_poll(id),
            None => self.start_share_poll(id, None),
        }
    }

    fn finish_share_poll(&mut self, id: ConsumerIndex) {
        let Some(ShareConsumer { buffer, topic, .. }) = self.world.share_consumer(id).cloned() else { return };
        for records in buffer.chunk_by(|a, b| a.partition == b.partition).chain(buffer.is_empty().then_some(&[][..])) {
            let event = ShareEvent::Polled { consumer: id, records: records.to_vec() };
            let partition = records.first().map_or(PartitionId { topic, index: 0 }, |it| it.partition);
            self.on(partition, |acting| acting.emit_share_of(id, event));
        }
    }

    pub(super) fn serve_share_consumer(&mut self, id: ConsumerIndex, broker: BrokerId) {
        let Some((share, consumer)) = self.world.share_consumer(id).zip(self.world.consumers.get(&id)) else { return };
        let fetches = self.world.waiting_fetches(share).filter(|(_, leader, _)| *leader == broker);
        let (mut partitions, times): (Vec<_>, Vec<_>) = fetches.map(|(partition, _, at)| (partition, at)).unzip();
        let first = partitions.partition_point(|partition| Some(*partition) <= share.last_fetched);
        partitions.rotate_left(first);
        let (key, max_records) = (share.session(broker), consumer.settings.max_poll_records);
        let size = FetchSize { mode: share.mode, max_records, max_bytes: CONSUMER_FETCH_MAX_BYTES };
        if !self.world.feature_state().share_sessions.contains_key(&key) {
            self.store_share_session(&key, ShareSession::default());
        }
        let acquired = self.share_fetch(&key, &partitions, size, times[0]);
        let Some(last) = acquired.last().map(|it| it.partition) else { return };
        let bytes: u64 = acquired.iter().map(|it| it.size_bytes).sum();
        let records = ShareBody::Records(acquired.into_iter().flat_map(|it| it.records).collect());
        let message = self.world.share_message(id, broker, records);
        self.emit_note(Note::Session(key, SessionNote::RecordsSent { consumer: id, message, last, bytes }));
    }

    pub(in crate::world) fn acknowledge_by_hand(&mut self, command: Acknowledge) -> Result<(), Refusal> {
        let Acknowledge { consumer: id, offset, commits, .. } = command;
        let consumer = self.world.running_share_consumer(id)?;
        match consumer.held.iter().filter(|(it, earlier)| command.covers(it, *earlier)).count() {
            _ if !consumer.is_explicit => Err(Consumer(id, ShareProblem::NotExplicit)),
            0 => Err(Consumer(id, ShareProblem::NoSuchRecord)),
            2.. if offset.is_some() => Err(Consumer(id, ShareProblem::AmbiguousOffset)),
            _ => Ok(()),
        }?;
        self.note_client(id, ClientNote::Marked(command));
        if commits {
            self.send_acknowledgements(id, None);
        }
        Ok(())
    }

    /// `commitSync()`. A handler has marked what it has finished, unless it commits before it starts.
    pub(in crate::world) fn commit_acknowledgements(&mut self, id: ConsumerIndex) {
        let Some((share, consumer)) = self.world.share_consumer(id).zip(self.world.consumers.get(&id)) else { return };
        let accepts_all = consumer.handler().map_or(!share.is_explicit, |it| it.phase == Phase::CommittingFirst);
        self.send_acknowledgements(id, accepts_all.then_some(AcknowledgeType::Accept));
    }

    pub(super) fn renew_locks(&mut self, id: ConsumerIndex) {
        self.note_client(id, ClientNote::Renewing);
        self.send_acknowledgements(id, Some(AcknowledgeType::Renew));
    }

    pub(in crate::world) fn release_task(&mut self, id: ConsumerIndex) {
        let task = self.world.consumers.get(&id).and_then(|consumer| consumer.handler()?.tasks.peek());
        if let Some(offset) = task.map(|task| task.offset) {
            self.emit_share_of(id, ShareEvent::HandlerFailed { consumer: id, offset });
        }
    }

    /// Sends the marked records' acknowledgements, and `default` for the others. A handler keeps what it renews.
    fn send_acknowledgements(&mut self, id: ConsumerIndex, default: Option<AcknowledgeType>) {
        let Some(consumer) = self.world.share_consumer(id) else { return };
        let is_handling = self.world.consumers.get(&id).is_some_and(|it| it.is_handling());
        let decided = consumer.held.iter().map(|(delivery, kind)| (delivery.clone(), kind.or(default)));
        let all: Vec<_> = decided.collect();
        let kept = all.iter().filter(|(_, kind)| kind.is_none_or(|it| is_handling && it == AcknowledgeType::Renew));
        let kept: Vec<_> = kept.map(|(delivery, _)| delivery.clone()).collect();
        let sent: Vec<_> = all.into_iter().filter_map(|(delivery, kind)| Some((delivery, kind?))).collect();
        for chunk in sent.chunk_by(|(a, _), (b, _)| (a.partition, a.broker) == (b.partition, b.broker)) {
            let Delivery { partition, broker, .. } = chunk[0].0;
            let (records, kept) = (chunk.to_vec(), kept.clone());
            let event = ShareEvent::AcknowledgementSent { consumer: id, broker, records, kept };
            self.on(partition, |acting| acting.emit_share_of(id, event));
        }
    }

    /// The message arrives, or the consumer gives up on it.
    pub(super) fn deliver_share_message(&mut self, id: ConsumerIndex, index: usize) {
        let Some(consumer) = self.world.share_consumer(id) else { return };
        let message = Arc::clone(&consumer.in_flight[index]);
        let (broker, key) = (message.broker, consumer.session(message.broker));
        let lost = (!self.world.can_reach(id.into(), broker.into())).then(|| {
            if self.world.is_down(broker.into()) { ErrorCode::NotLeaderOrFollower } else { ErrorCode::RequestTimedOut }
        });
        let failure = if let ShareBody::Acknowledged(_, error) = message.body { lost.or(error) } else { lost };
        match (&message.body, failure) {
            (ShareBody::Records(records), _) => {
                let records = if lost.is_none() { records.clone() } else { Vec::new() };
                self.note_client(id, ClientNote::RecordsArrived { index, records });
            }
            (ShareBody::Acknowledge(records), None) => {
                let offsets: Vec<_> = records.iter().map(|(delivery, kind)| (delivery.offset, *kind)).collect();
                let result = self.on(records[0].0.partition, |acting| acting.share_acknowledge(&key, &offsets));
                let body = ShareBody::Acknowledged(records.clone(), result.err().map(|it| it.error));
                let response = self.world.share_message(id, broker, body);
                self.note_client(id, ClientNote::AcknowledgementAnswered { index, response });
            }
            (ShareBody::Acknowledged(records, _), None) => {
                let is_manual = self.world.consumers.get(&id).is_some_and(|it| it.handler().is_none());
                let renewed = records.iter().filter(|(_, kind)| is_manual && *kind == AcknowledgeType::Renew);
                let renewed = renewed.map(|(delivery, _)| delivery.clone()).collect();
                self.note_client(id, ClientNote::AcknowledgementConfirmed { index, renewed });
            }
            (ShareBody::Acknowledge(records) | ShareBody::Acknowledged(records, _), Some(error)) => {
                let offsets = records.iter().map(|(delivery, _)| delivery.offset).collect();
                let event = ShareEvent::AcknowledgementFailed { consumer: id, index, offsets, error };
                self.on(records[0].0.partition, |acting| acting.emit_share_of(id, event));
            }
        }
    }

    /// Sends what has been marked, and leaves. The end of its sessions then releases the rest.
    pub(in crate::world) fn close_share_consumer(&mut self, id: ConsumerIndex) {
        let Some(ShareConsumer { group, member, .. }) = self.world.share_consumer(id).cloned() else { return };
        self.send_acknowledgements(id, None);
        while self.world.share_consumer(id).is_some_and(|consumer| !consumer.in_flight.is_empty()) {
            self.deliver_share_message(id, 0);
        }
        self.leave_share_group(&group, &member, false);
    }
}
