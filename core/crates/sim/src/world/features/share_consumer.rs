//! A simulated share consumer (Kafka: `ShareConsumerImpl`, `ShareConsumeRequestManager`).
//!
//! Its fetch requests and their empty responses aren't played. While it wants records, it has a fetch waiting
//! at each leader that it can reach.

use super::agenda::{Agenda, Task};
use crate::application::{ApplicationRefusal, Phase};
use crate::client::ErrorCode;
use crate::command::{Command, ConsumerSettings, Link, Polls};
use crate::event::Refusal;
use crate::features::FeatureRefusal::{Consumer, IsConsumerGroup};
use crate::features::{
    Acknowledge, AcknowledgeType, AcknowledgementMode, ClientNote, Delivery, FetchSize, GroupName, MemberId, Note,
    SessionKey, SessionNote, ShareConsumer, ShareConsumerSettings, ShareEvent, ShareProblem, ShareSession,
};
use crate::ids::{
    BrokerId, ConsumerIndex, Endpoint, GroupId, GroupIndex, MessageId, MessageKind, PartitionId, Tick, TopicName,
};
use crate::state::{Body, Process};
use crate::world::network::request_fields::CONSUMER_FETCH_MAX_BYTES;
use crate::world::{Acting, FETCH_WAIT_MS, World};
use rpds::VectorSync;

impl ShareConsumer {
    fn session(&self, broker: BrokerId) -> SessionKey {
        SessionKey { broker, group: self.group.clone(), member: self.member.clone() }
    }
}

impl World {
    fn arrival(&self, from: Endpoint, to: Endpoint, sent: Tick) -> Tick {
        sent.plus_ms(self.network.links.get(&Link { from, to }).copied().unwrap_or(self.network.latency_ms).into())
    }

    /// The request or its response, if one of them is on its way.
    fn message_of(&self, request: MessageId) -> Option<MessageId> {
        let mut messages = self.network.on_the_way.values().map(|travel| &travel.message);
        messages.find(|message| message.body.request().unwrap_or(message.id) == request).map(|message| message.id)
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
            // The next fetch follows an acknowledgement on its connection, so it is there once that has been answered.
            let is_busy = consumer.in_flight.iter().map(|pending| pending.asked.request).any(|request| {
                let is_answered = || self.message_of(request).is_some_and(|message| message != request);
                request.kind == MessageKind::ShareFetch || request.to == broker.into() && !is_answered()
            });
            let is_open = !is_busy && self.can_connect(broker) && self.can_reach(client, broker.into());
            is_open.then_some((partition, broker, self.arrival(client, broker.into(), since?)))
        })
    }

    pub(super) fn plan_share_consumers(&self, agenda: &mut Agenda) {
        for (&id, share) in &self.feature_state().share_consumers {
            let Some(consumer) = self.consumers.get(&id) else { continue };
            if consumer.process() != Process::Up {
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
        let records: Vec<_> = acquired.into_iter().flat_map(|it| it.records).collect();
        let (from, to) = (id.into(), broker.into());
        let count = self.world.network.next_count(MessageKind::ShareFetchResponse, to, from);
        let request = MessageId { kind: MessageKind::ShareFetch, from, to, count };
        self.emit_note(Note::Session(key, SessionNote::RecordsSent { consumer: id, request, last, bytes }));
        self.on(last, |acting| acting.send(to, from, Body::ShareFetchResponse { request, records }, false));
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
        let (group, member) = (consumer.group.clone(), consumer.member.clone());
        let is_handling = self.world.consumers.get(&id).is_some_and(|it| it.is_handling());
        let decided = consumer.held.iter().map(|(delivery, kind)| (delivery.clone(), kind.or(default)));
        let all: Vec<_> = decided.collect();
        let kept = all.iter().filter(|(_, kind)| kind.is_none_or(|it| is_handling && it == AcknowledgeType::Renew));
        let kept: Vec<_> = kept.map(|(delivery, _)| delivery.clone()).collect();
        let sent: Vec<_> = all.into_iter().filter_map(|(delivery, kind)| Some((delivery, kind?))).collect();
        for chunk in sent.chunk_by(|(a, _), (b, _)| (a.partition, a.broker) == (b.partition, b.broker)) {
            let Delivery { partition, broker, .. } = chunk[0].0;
            let event =
                ShareEvent::AcknowledgementSent { consumer: id, broker, records: chunk.to_vec(), kept: kept.clone() };
            let body = Body::ShareAcknowledge { group: group.clone(), member: member.clone(), records: chunk.to_vec() };
            self.on(partition, |acting| {
                acting.emit_share_of(id, event);
                acting.send(id.into(), broker.into(), body, false);
            });
        }
    }

    pub(in crate::world) fn on_share_response(&mut self, id: ConsumerIndex, response: &Body) {
        match *response {
            Body::ShareFetchResponse { request, ref records } => {
                self.note_client(id, ClientNote::FetchEnded { request, records: records.clone() });
            }
            Body::ShareAcknowledgeResponse { request, answer: Ok(()) } => self.confirm_acknowledgement(id, request),
            Body::ShareAcknowledgeResponse { request, answer: Err(error) } => {
                self.fail_acknowledgement(id, request, error)
            }
            _ => {}
        }
    }

    fn confirm_acknowledgement(&mut self, id: ConsumerIndex, request: MessageId) {
        let Some(pending) = self.world.share_consumer(id).and_then(|consumer| consumer.pending(request)) else {
            return;
        };
        let is_manual = self.world.consumers.get(&id).is_some_and(|consumer| consumer.handler().is_none());
        let renewed = pending.acknowledgements.iter().filter(|(_, kind)| is_manual && *kind == AcknowledgeType::Renew);
        let renewed = renewed.map(|(delivery, _)| delivery.clone()).collect();
        self.note_client(id, ClientNote::AcknowledgementConfirmed { request, renewed });
    }

    fn fail_acknowledgement(&mut self, id: ConsumerIndex, request: MessageId, error: ErrorCode) {
        let Some(pending) = self.world.share_consumer(id).and_then(|consumer| consumer.pending(request)) else {
            return;
        };
        let offsets = pending.acknowledgements.iter().map(|(delivery, _)| delivery.offset).collect();
        let event = ShareEvent::AcknowledgementFailed { consumer: id, request, offsets, error };
        self.on(pending.partition, |acting| acting.emit_share_of(id, event));
    }

    /// The request has timed out, or its connection has broken.
    pub(in crate::world) fn on_share_request_failed(
        &mut self,
        id: ConsumerIndex,
        request: MessageId,
        error: ErrorCode,
    ) {
        if request.kind == MessageKind::ShareFetch {
            self.note_client(id, ClientNote::FetchEnded { request, records: Vec::new() });
        } else if self.world.is_down(request.to) {
            self.fail_acknowledgement(id, request, ErrorCode::NotLeaderOrFollower);
        } else {
            // The protocol has no code for the client's `DisconnectException`.
            self.fail_acknowledgement(id, request, ErrorCode::UnknownServerError);
        }
        if error == ErrorCode::RequestTimedOut
            && let Endpoint::Broker(broker) = request.to
        {
            self.close_share_connection(id, broker);
        }
    }

    /// A broker that sees a member close its connection ends that session (Kafka: `ShareSessionCache`).
    fn close_share_connection(&mut self, id: ConsumerIndex, broker: BrokerId) {
        if let Some(key) = self.world.share_consumer(id).map(|consumer| consumer.session(broker))
            && self.world.feature_state().share_sessions.contains_key(&key)
            && self.world.can_reach(id.into(), broker.into())
        {
            self.close_share_session(&key);
        }
    }

    /// Sends what has been marked, and leaves. The end of its sessions then releases the rest.
    pub(in crate::world) fn close_share_consumer(&mut self, id: ConsumerIndex) {
        let Some(ShareConsumer { group, member, .. }) = self.world.share_consumer(id).cloned() else { return };
        self.send_acknowledgements(id, None);
        while let Some(pending) = self.world.share_consumer(id).and_then(|consumer| consumer.in_flight.first()) {
            let request = pending.asked.request;
            match self.world.message_of(request) {
                Some(message) if self.world.can_reach(request.from, request.to) => self.deliver(message),
                _ => self.on(pending.partition, |acting| acting.time_out(request)),
            }
        }
        self.leave_share_group(&group, &member, false);
    }
}
