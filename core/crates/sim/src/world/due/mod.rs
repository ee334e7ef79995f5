//! What happens next by itself, and time passing.

mod client_metadata;
mod consumer;
mod oracle;
mod producer;
mod queue;
mod timers;

pub(super) use queue::QueueCache;

use super::{Acting, Asked, Asking, Body, Broker, Controller, Message, MetadataWants, PartitionView, Process, World};
use crate::client::ConnectionId;
use crate::command::Schedule;
use crate::event::{ClientEvent, EventKind, ReplicaEvent, Subject};
use crate::groups::GroupAnswer;
use crate::ids::{
    BrokerId, ConsumerIndex, ControllerId, Endpoint, EventId, GroupIndex, MessageId, PartitionId, ProducerIndex, Tick,
    TransactionalId,
};
use crate::rules::broker_session::expiry_seen_at;
use crate::world::handlers;

/// Something that will happen at a tick unless the world changes before.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Due {
    /// A message arrives. Of those that arrive at one tick the one sent first is first.
    Delivery {
        sent: Tick,
        message: MessageId,
    },
    /// linger.ms is over.
    Linger(ProducerIndex),
    /// A batch that failed is sent again.
    SendAgain(ProducerIndex),
    /// delivery.timeout.ms is over.
    DeliveryOver(ProducerIndex),
    /// A producer's application sends its traffic, or returns from a blocked `send()`.
    ProducerCall(ProducerIndex),
    /// An outbox relay takes its next step.
    Relay(ProducerIndex),
    /// A transactional call has waited for `max.block.ms`.
    MaxBlock(ProducerIndex),
    /// A broker can now give an idempotent producer its id.
    InitProducerId(ProducerIndex),
    /// A waiting request is answered with what there is.
    WaitOver {
        broker: BrokerId,
        request: MessageId,
    },
    /// A follower's pause after a failed fetch is over.
    BackOff(BrokerId),
    /// A follower that is idle fetches.
    FollowerFetch(BrokerId),
    /// A consumer's handler takes its next step. It may free the consumer to poll at the same tick.
    Handler(ConsumerIndex),
    /// A member of a group joins, says that it is alive, or gets to its partitions: a poll does that before it returns
    /// records (`ConsumerCoordinator.poll`).
    Member(ConsumerIndex),
    /// A consumer retries a commit, or gives it up.
    Commit(ConsumerIndex),
    /// A consumer that polls in a loop polls.
    Poll(ConsumerIndex),
    /// A client that doubts who leads asks again.
    AskLeader(Endpoint),
    /// metadata.max.age.ms is over: a client asks who leads without a reason.
    RefreshMetadata(Endpoint),
    /// A broker that has started asks for its registration.
    Register(BrokerId),
    Heartbeat(BrokerId),
    /// A broker fetches the metadata.
    Learn(BrokerId),
    /// A leader asks again for the ISR that it has in flight.
    AskIsr(BrokerId),
    /// A broker looks at its ISR, or writes its mark down.
    RegularWork(BrokerId),
    /// A broker's log cleaner begins with a log.
    Cleaner(BrokerId),
    /// It has written the log anew.
    Cleaned(BrokerId),
    /// A broker deletes old segments.
    Retention(BrokerId),
    /// A round of a group is over, or a member's session.
    GroupTime {
        broker: BrokerId,
        group: GroupIndex,
    },
    /// A transactional producer asks, or ends its transaction.
    Transacting(ProducerIndex),
    /// A transaction has been open for too long, or its end has to be written.
    TransactionTime {
        broker: BrokerId,
        id: TransactionalId,
    },
    /// The offset that a member begins at is known for good.
    OffsetStable(ConsumerIndex),
    /// A coordinator forgets old committed offsets.
    OffsetExpiry(BrokerId),
    /// A replica forgets producers that have been silent.
    ProducerExpiry(BrokerId),
    /// A coordinator forgets an idle transactional id.
    TransactionExpiry {
        broker: BrokerId,
        id: TransactionalId,
    },
    /// A fetch of the metadata is answered with nothing.
    MetadataWaitOver {
        controller: ControllerId,
        request: MessageId,
    },
    /// The controller has not heard of a broker for too long.
    SessionOver {
        controller: ControllerId,
        broker: BrokerId,
    },
    /// The controller looks whether partitions have the leaders that they should.
    Elect(ControllerId),
    /// A controller has waited long enough for a leader, for votes, or for its voters.
    QuorumTime(ControllerId),
    /// A controller that follows fetches the metadata log.
    QuorumFetch(ControllerId),
    /// No answer came in time.
    TimeOut(MessageId),
    /// A message arrives on an external connection, or it closes.
    Connection(ProducerIndex, ConnectionId),
    /// A supervisor restarts a crashed consumer.
    Restart(ConsumerIndex),
    /// The next task of a share group, the remote store or a follower that serves reads.
    Feature,
}

/// The soonest of what was offered; of what is due at one tick, the least.
struct Soonest {
    now: Tick,
    /// Whose partition's things are offered.
    partition: PartitionId,
    next: Option<(Tick, Due, PartitionId)>,
}

impl Soonest {
    /// Whether something at this tick could still be the next. If not, nobody has to work out whether it is due.
    fn could_be(&self, at: Tick) -> bool {
        self.next.as_ref().is_none_or(|(next, ..)| at <= *next)
    }

    /// The same for a known timer, or any that sorts after it.
    fn could_be_before(&self, at: Tick, due: Due) -> bool {
        self.next.as_ref().is_none_or(|(next, first, _)| (at.max(self.now), due) <= (*next, *first))
    }

    fn offer(&mut self, at: Tick, due: Due) {
        if self.could_be(at) {
            self.keep_if_least(at, due);
        }
    }

    /// Offers a node's timer whose handler works on this partition.
    fn offer_in(&mut self, partition: PartitionId, at: Tick, due: Due) {
        let default = std::mem::replace(&mut self.partition, partition);
        self.offer(at, due);
        self.partition = default;
    }

    #[inline(never)]
    fn keep_if_least(&mut self, at: Tick, due: Due) {
        let offered = (at.max(self.now), due, self.partition);
        if self.next.is_none_or(|next| offered < next) {
            self.next = Some(offered);
        }
    }

    /// As [`Soonest::offer`], if it is due at all.
    fn offer_if(&mut self, at: Option<Tick>, due: Due) {
        if let Some(at) = at {
            self.offer(at, due);
        }
    }

    /// What was asked for has to be answered in time.
    fn offer_time_out(&mut self, asked: Option<Asked>) {
        if let Some(asked) = asked {
            self.offer(asked.give_up, Due::TimeOut(asked.request));
        }
    }
}

impl World {
    /// The next thing that is due, when, and in which partition; never before now. What belongs to no
    /// partition happens in `default`.
    pub(super) fn next_due(&self, default: PartitionId) -> Option<(Tick, Due, PartitionId)> {
        let mut soonest = Soonest { now: self.tick, partition: default, next: None };
        // Most steps are at the tick of the one before, so these go in the order of `Due` and stop early.
        self.due_messages(&mut soonest);
        if soonest.could_be_before(self.tick, Due::Linger(ProducerIndex(0))) {
            self.producers.values().for_each(|producer| self.due_at_producer(producer, &mut soonest));
            self.due_queue.read(self, |queue| queue.offer(self, &mut soonest));
            soonest.partition = default;
        }
        if soonest.could_be_before(self.tick, Due::Handler(ConsumerIndex(0))) {
            self.due_at_nodes(&mut soonest);
            self.due_offset_expiry(&mut soonest);
        }
        if self.due_queue.is_checked {
            debug_assert_eq!(soonest.next, self.scan_next_due(default), "the queue disagrees with a scan");
        }
        // Within a tick, the features come last.
        let horizon = soonest.next.map_or(Tick(i64::MAX), |(at, ..)| at.plus_ms(-1));
        if let Some(handlers) = self.feature_handlers() {
            soonest.offer_if((handlers.next_task_at)(self, horizon), Due::Feature);
        }
        soonest.next
    }

    /// When the next thing will happen by itself, if the world is left alone.
    #[must_use]
    pub fn next_due_at(&self) -> Option<Tick> {
        self.next_due(PartitionId::FIRST).map(|(tick, ..)| tick).filter(|_| self.failed_decision().is_none())
    }

    /// The timers that belong to neither a partition nor a producer.
    fn due_at_nodes(&self, soonest: &mut Soonest) {
        for (id, connection) in &self.network.external.open {
            soonest.offer_if(self.next_step(connection).map(|(at, _)| at), Due::Connection(connection.client, *id));
        }

        for consumer in self.consumers.values() {
            self.due_at_consumer(consumer, soonest);
        }
        for broker in self.brokers.values().filter(|broker| broker.process == Process::Up) {
            self.due_to_controller(broker, soonest);
            if let Some((at, group)) = self.group_due(broker.id).filter(|_| self.runs_by_itself()) {
                soonest.offer(at, Due::GroupTime { broker: broker.id, group });
            }
            broker.asked_of_markers().for_each(|asked| soonest.offer_time_out(Some(asked)));
            if let Some((at, id)) = self.transaction_due(broker.id).filter(|_| self.runs_by_itself()) {
                soonest.offer(at, Due::TransactionTime { broker: broker.id, id });
            }
            let expiry = self.transaction_expiry_due(broker, |at| self.runs_by_itself() && soonest.could_be(at));
            if let Some((at, id)) = expiry {
                soonest.offer(at, Due::TransactionExpiry { broker: broker.id, id });
            }
        }
        for controller in self.controllers.values().filter(|controller| controller.process == Process::Up) {
            self.due_at_controller(controller, soonest);
        }
    }

    fn due_offset_expiry(&self, soonest: &mut Soonest) {
        let looks_soon = |broker: &Broker| soonest.could_be(self.next_offsets_check(broker, self.tick));
        if self.brokers.values().any(looks_soon)
            && let Some((at, coordinator)) = self.offsets_expire()
        {
            soonest.offer(at, Due::OffsetExpiry(coordinator));
        }
    }

    fn due_messages(&self, soonest: &mut Soonest) {
        for travel in self.network.on_the_way.values().filter(|_| self.runs_by_itself()) {
            let link = travel.message.link();
            let delivery = Due::Delivery { sent: travel.sent, message: travel.message.id };
            if soonest.could_be_before(travel.due, delivery)
                && !self.network.held.contains_key(&link)
                && self.process(link.to) != Process::Frozen
                && self.queued_behind(travel.message.id).is_none()
                && let Some(released) = self.message_released_at(&travel.message)
            {
                let due = travel.due.max(self.polls_for(&travel.message)).max(released);
                soonest.offer(due, delivery);
            }
        }
    }

    /// A client reads the answer to a join or a sync only while its program polls: its heartbeat thread rests meanwhile
    /// (Kafka: `AbstractCoordinator.joinGroupIfNeeded`).
    fn polls_for(&self, message: &Message) -> Tick {
        let Body::GroupResponse { answer, .. } = &message.body else { return Tick::ZERO };
        let Endpoint::Consumer(id) = message.id.to else { return Tick::ZERO };
        let consumer = self.consumers.get(&id).filter(|_| matches!(**answer, GroupAnswer::Classic(_)));
        consumer.map_or(Tick::ZERO, |it| if it.is_handling() { Tick(i64::MAX) } else { it.busy_until })
    }

    /// What a broker owes the controller. Without one, or by hand, it owes nothing unless told to.
    fn due_to_controller(&self, broker: &Broker, soonest: &mut Soonest) {
        broker.asked_of_duty().for_each(|asked| soonest.offer_time_out(Some(asked)));
        if !self.has_controllers() {
            return;
        }
        let (id, duties, now) = (broker.id, &broker.duties, self.tick);
        if duties.epoch.is_none() {
            soonest.offer_if(duties.registration.may_ask_at(now), Due::Register(id));
        } else {
            soonest.offer_if(duties.heartbeat.may_ask_at(now), Due::Heartbeat(id));
        }
        soonest.offer_if(duties.metadata.may_ask_at(now), Due::Learn(id));
        soonest.offer(duties.next_isr_check.min(duties.next_checkpoint), Due::RegularWork(id));
    }

    /// Whether there is a controller, and things happen by themselves.
    fn has_controllers(&self) -> bool {
        !self.controllers.is_empty() && self.runs_by_itself()
    }

    fn due_at_controller(&self, controller: &Controller, soonest: &mut Soonest) {
        let id = controller.id;
        for waiting in &controller.waiting {
            if let MetadataWants::Records { until, .. } | MetadataWants::Voter { until, .. } = waiting.wants {
                soonest.offer(until, Due::MetadataWaitOver { controller: id, request: waiting.request });
            }
        }
        if let Asking::Asked(asked) = controller.fetch {
            soonest.offer_time_out(Some(asked));
        }
        if !self.runs_by_itself() {
            return;
        }
        soonest.offer_if(controller.voter.due(), Due::QuorumTime(id));
        soonest.offer_if(self.voter_may_fetch(controller), Due::QuorumFetch(id));
        if !controller.is_active() {
            return;
        }
        for (broker, known) in &controller.image.brokers {
            if let Some(session) = controller.sessions.get(broker).filter(|_| !known.fenced) {
                let seen_at = expiry_seen_at(session.heard, controller.active_since, self.broker_session_ms());
                soonest.offer(seen_at, Due::SessionOver { controller: id, broker: *broker });
            }
        }
    }
}

impl Acting<'_> {
    pub(super) fn next_due(&mut self) -> Option<(Tick, Due, PartitionId)> {
        self.world.due_queue.update(&self.world.partitions, self.world.fetchers());
        self.world.prune_active_partitions();
        self.world.next_due(self.partition)
    }

    /// What is due up to then happens; then it is then. With `steps`, it stops after that many.
    pub(super) fn wait(&mut self, ms: u32, steps: Option<u32>) {
        let asked = self.trigger;
        let until = self.world.tick.plus_ms(i64::from(ms));
        let last_step = steps.map(|steps| self.recording.steps.len() + steps as usize);
        let mut periods = super::idle::KnownPeriods::default();
        let mut next_skip = self.world.may_skip(ms).then_some(self.world.tick);
        loop {
            if last_step == Some(self.recording.steps.len()) {
                return;
            }
            let Some((tick, due, partition)) = self.next_due().filter(|(tick, ..)| *tick <= until) else { break };
            if self.is_full() {
                return;
            } else if next_skip.is_some_and(|at| at <= self.world.tick) {
                next_skip = Some(self.skip_idle_time(until, &mut periods));
            } else {
                self.happen(tick, due, partition);
            }
        }
        let left = until.0 - self.world.tick.0;
        if left > 0 {
            self.trigger = asked;
            self.emit(EventKind::TimePassed { ms: left });
        }
        self.end_step();
    }

    /// The next `count` due things happen. Says whether there were so many.
    pub(super) fn step(&mut self, count: u32) -> bool {
        for _ in 0..count {
            let Some((tick, due, partition)) = self.next_due() else { return false };
            if self.is_full() {
                return true;
            }
            self.happen(tick, due, partition);
        }
        true
    }

    pub(super) fn happen(&mut self, tick: Tick, due: Due, partition: PartitionId) {
        self.world.tick = tick;
        self.on(partition, |acting| acting.happen_here(due));
        self.end_step();
    }

    fn happen_here(&mut self, due: Due) {
        self.trigger = self.view().set_off_by(due);
        match due {
            Due::Delivery { message, .. } => self.deliver(message),
            Due::ProducerCall(producer) => self.run_application(producer),
            Due::Relay(producer) => self.run_relay(producer),
            Due::Handler(consumer) => self.run_handler(consumer),
            Due::MaxBlock(producer) => self.time_out_call(producer),
            Due::InitProducerId(producer) => self.init_producer_id(producer),
            Due::Linger(producer) | Due::SendAgain(producer) => self.send_ready_batches(producer),
            Due::DeliveryOver(producer) => self.expire_batches(producer),
            Due::WaitOver { broker, request } => self.wait_over(broker, request),
            Due::BackOff(broker) => {
                self.emit(EventKind::Replica(ReplicaEvent::BackOffEnded { broker }));
            }
            Due::FollowerFetch(broker) => self.follower_fetch(broker),
            Due::Poll(consumer) => self.poll(consumer),
            Due::AskLeader(client) => {
                self.emit_then(EventKind::Client(ClientEvent::LeaderDoubted { client }));
                self.ask_who_leads(client);
            }
            Due::RefreshMetadata(client) => self.ask_who_leads(client),
            Due::Register(broker) => self.register(broker),
            Due::Heartbeat(broker) => self.heartbeat(broker),
            Due::Learn(broker) => self.fetch_metadata(broker),
            Due::AskIsr(broker) => self.ask_for_isr(broker),
            Due::RegularWork(broker) => self.regular_work(broker),
            Due::Cleaner(broker) => self.look_for_dirt(broker),
            Due::Cleaned(broker) => self.end_cleaning(broker),
            Due::Retention(broker) => self.check_retention(broker),
            Due::OffsetExpiry(broker) => self.expire_offsets(broker),
            Due::ProducerExpiry(broker) => self.expire_producers(broker),
            Due::Member(consumer) => self.on_member_timer(consumer),
            Due::Commit(consumer) => self.run_commits(consumer),
            Due::GroupTime { broker, group } => self.group_time(broker, group),
            Due::Transacting(producer) => self.advance_transaction(producer),
            Due::TransactionExpiry { broker, id } => self.expire_transactional_id(broker, id),
            Due::TransactionTime { broker, id } => self.transaction_time(broker, id),
            Due::OffsetStable(consumer) => self.init_stable_positions(consumer),
            Due::MetadataWaitOver { controller, request } => self.metadata_wait_over(controller, request),
            Due::SessionOver { controller, broker } => self.fence(controller, broker),
            Due::Elect(controller) => self.elect_unasked(controller),
            Due::QuorumTime(controller) => self.quorum_time_over(controller),
            Due::QuorumFetch(controller) => self.fetch_of_voter(controller),
            Due::Connection(_, id) => (handlers::external().poll_connection)(self, id),
            Due::Restart(consumer) => _ = self.start(consumer.into()),
            Due::Feature => (handlers::features().run_next_task)(self),
            Due::TimeOut(request) => self.time_out(request),
        }
    }
}

impl World {
    /// Whether messages arrive and followers fetch by themselves.
    pub(super) fn runs_by_itself(&self) -> bool {
        self.schedule == Schedule::Automatic
    }

    /// Whether there may be news of who leads, by itself: without a controller there is none, by hand nobody asks.
    pub(super) fn metadata_moves(&self) -> bool {
        self.runs_by_itself() && !self.controllers.is_empty()
    }
}

impl PartitionView<'_> {
    /// The event that made this due: a message was sent, a timer began.
    fn set_off_by(&self, due: Due) -> Option<EventId> {
        let subject = match due {
            Due::Delivery { message, .. } => Subject::Message(message),
            Due::Linger(producer) | Due::SendAgain(producer) | Due::DeliveryOver(producer) => {
                // Its last record for this partition, not for any.
                let newest = self
                    .world
                    .producers
                    .get(&producer)
                    .and_then(|it| it.accumulator.open_batch(self.id)?.records.last());
                newest.map_or(Subject::Producer(producer), |(record, _)| Subject::Record(*record))
            }
            Due::WaitOver { request, .. } | Due::TimeOut(request) | Due::MetadataWaitOver { request, .. } => {
                Subject::Message(request)
            }
            Due::BackOff(broker) | Due::FollowerFetch(broker) => Subject::Fetcher(broker),
            Due::Poll(consumer) | Due::Handler(consumer) => Subject::Position(consumer),
            Due::AskLeader(client) | Due::RefreshMetadata(client) => Subject::Leader(client),
            Due::Register(broker) | Due::Heartbeat(broker) | Due::Learn(broker) | Due::RegularWork(broker) => {
                Subject::Duties(broker)
            }
            Due::Retention(broker) | Due::Cleaner(broker) | Due::Cleaned(broker) | Due::ProducerExpiry(broker) => {
                Subject::Segments(broker)
            }
            Due::OffsetExpiry(broker) => Subject::Process(broker.into()),
            Due::Member(consumer) | Due::Commit(consumer) => Subject::Member(consumer),
            Due::GroupTime { group, .. } => Subject::Group(group),
            Due::Transacting(producer)
            | Due::ProducerCall(producer)
            | Due::Relay(producer)
            | Due::MaxBlock(producer)
            | Due::Connection(producer, _)
            | Due::InitProducerId(producer) => Subject::Producer(producer),
            Due::TransactionTime { id, .. } | Due::TransactionExpiry { id, .. } => Subject::Transaction(id),
            Due::OffsetStable(consumer) => Subject::Position(consumer),
            Due::Restart(consumer) => Subject::Process(consumer.into()),
            Due::Feature => Subject::Cluster,
            Due::AskIsr(_) => Subject::Isr,
            Due::SessionOver { broker, .. } => Subject::Session(broker),
            Due::Elect(_) => Subject::Partition,
            Due::QuorumTime(controller) | Due::QuorumFetch(controller) => Subject::Quorum(controller),
        };
        self.last_touch(subject).or_else(|| self.last_touch(Subject::Cluster))
    }
}
