//! Commands carried out.

use super::{Acting, Asking, Consumer, Message, Process, Producer, Recording, World, handlers};
use crate::client::CloseReason;
use crate::command::{Command, ConsumerSettings, DeferredCommand, Link, Scope};
use crate::event::{BrokerEvent, ClusterEvent, EventKind, NetworkEvent, Refusal};
use crate::features::FaultRefusal;
use crate::ids::{BrokerId, ConsumerIndex, Endpoint, MessageId, MessageKind, PartitionId, ProducerIndex};
use crate::state::{Call, Destination, PauseReason};
use std::sync::Arc;

impl World {
    /// Carries out a command. What happens is added to the recording and has changed the world.
    ///
    /// It emits at least one event, which is how links find its moments.
    pub fn execute(&mut self, command: &Command, recording: &mut Recording) {
        match command {
            Command::External(input) => (handlers::external().input)(self, input, recording),
            Command::Deferred(deferred) if let Ok(commands) = self.resolve_deferred(deferred) => {
                for command in &commands {
                    self.execute(command, recording);
                }
            }
            _ => self.act(PartitionId::FIRST, recording, |acting| acting.perform(command)),
        }
    }

    fn resolve_deferred(&self, command: &DeferredCommand) -> Result<Vec<Command>, Refusal> {
        let commands = command.resolve(&self.names, |role| self.broker_in_role(role))?;
        commands.ok_or(FaultRefusal::StaleCommand.into())
    }

    /// The command with the message or topic that it leaves to the world, or `None` if it is complete.
    fn complete(&self, command: &Command) -> Result<Option<Command>, Refusal> {
        match *command {
            Command::DeliverOldest { kind, link } => Ok(Some(Command::Deliver { message: self.oldest(kind, link)? })),
            Command::DropOldest { kind, link } => Ok(Some(Command::Drop { message: self.oldest(kind, link)? })),
            Command::Deferred(ref deferred) => self.resolve_deferred(deferred).map(|_| None),
            _ => self.with_inferred_topic(command),
        }
    }

    fn oldest(&self, kind: MessageKind, link: Link) -> Result<MessageId, Refusal> {
        let matching =
            self.network.on_the_way.keys().filter(|id| (id.kind, id.from, id.to) == (kind, link.from, link.to));
        matching.min_by_key(|id| id.count).copied().ok_or(Refusal::NothingInFlight { kind, link })
    }

    /// The way into the engine: runs a handler, then brings what is derived from the partitions up to date.
    pub(super) fn act<T>(
        &mut self,
        partition: PartitionId,
        recording: &mut Recording,
        handler: impl FnOnce(&mut Acting<'_>) -> T,
    ) -> T {
        let result = handler(&mut Acting::new(self, partition, recording));
        self.due_queue.update(&self.partitions, self.fetchers());
        result
    }

    pub(super) fn producer(&self, id: ProducerIndex) -> Result<&Producer, Refusal> {
        self.producers.get(&id).ok_or(Refusal::NoSuchProducer(id))
    }

    pub(super) fn consumer(&self, id: ConsumerIndex) -> Result<&Consumer, Refusal> {
        self.consumers.get(&id).ok_or(Refusal::NoSuchConsumer(id))
    }

    fn is_on_the_way(&self, id: MessageId) -> Result<Arc<Message>, Refusal> {
        let travel = self.network.on_the_way.get(&id).ok_or(Refusal::NotOnTheWay(id))?;
        Ok(Arc::clone(&travel.message))
    }
}

impl Acting<'_> {
    pub(super) fn perform(&mut self, command: &Command) {
        let completed = self.world.complete(command);
        let command = if let Ok(Some(completed)) = &completed { completed } else { command };
        self.emit_then(EventKind::Commanded(command.clone()));
        let asked = self.trigger;
        let sets_up = matches!(
            command,
            Command::Cluster { .. } | Command::NodeIds(_) | Command::Mark { .. } | Command::Name { .. }
        );
        let result = match &completed {
            _ if self.world.brokers.is_empty() && !sets_up => Err(Refusal::NoCluster),
            Err(refusal) => Err(*refusal),
            Ok(_) if self.world.features().is_some() || command.configures_features() => {
                (handlers::features().carry_out)(self, command)
            }
            Ok(_) => self.carry_out(command),
        };
        if let Err(refusal) = result {
            self.trigger = asked;
            self.emit(EventKind::Refused(refusal));
        }
        self.report_missing_topics(command);
        self.end_step();
    }

    /// Every command has its line here, so that none is asked for in vain.
    #[expect(clippy::too_many_lines, reason = "a list: every command stands in it once")]
    pub(super) fn carry_out(&mut self, command: &Command) -> Result<(), Refusal> {
        match command {
            Command::Cluster { settings, .. } if self.world.brokers.is_empty() => {
                let mut settings = *settings;
                settings.broker.has_named_brokers = self.world.names.has_brokers();
                self.emit(EventKind::Cluster(ClusterEvent::ClusterStarted(settings)));
            }
            Command::Cluster { .. } => return Err(Refusal::ClusterExists),
            Command::Network { latency_ms, jitter_ms } => {
                self.emit(EventKind::Network(NetworkEvent::NetworkSet {
                    latency_ms: *latency_ms,
                    jitter_ms: *jitter_ms,
                }));
            }
            Command::Link { link, latency_ms } => {
                self.emit(EventKind::Network(NetworkEvent::LinkSet { link: *link, latency_ms: *latency_ms }));
            }
            Command::Schedule(schedule) => {
                self.emit(EventKind::Cluster(ClusterEvent::ScheduleSet(*schedule)));
            }
            Command::Storage(rule) => {
                self.emit(EventKind::Cluster(ClusterEvent::StorageSet(*rule)));
            }
            Command::Hold { link } => {
                self.emit(EventKind::Network(NetworkEvent::LinkHeld { link: *link }));
            }
            Command::Release { link } => {
                self.emit(EventKind::Network(NetworkEvent::LinkReleased { link: *link }));
            }
            Command::Deliver { message } => {
                self.world.is_on_the_way(*message)?;
                if self.world.process(message.to) == Process::Frozen {
                    return Err(Refusal::NotRunning(message.to));
                }
                self.deliver(*message);
            }
            Command::Drop { message } => {
                let message = self.world.is_on_the_way(*message)?;
                self.emit(EventKind::Network(NetworkEvent::MessageDropped { message }));
            }
            Command::DeliverOldest { .. }
            | Command::DropOldest { .. }
            | Command::On { scope: Scope::Index(_), .. }
            | Command::Deferred(_)
            | Command::External(_) => unreachable!("`World::execute` resolves these"),
            Command::AddFault(rule) => self.add_fault_rule(rule)?,
            Command::ReleaseFault(name) => self.release_fault_rule(name)?,
            Command::ClearFault(name) => self.clear_fault_rules(name.as_deref())?,
            Command::Wait { ms } => self.wait(*ms, None),
            Command::WaitSteps { ms, steps } => self.wait(*ms, Some(*steps)),
            Command::Step { count } => {
                if !self.step(*count) {
                    return Err(Refusal::NothingDue);
                }
            }
            Command::Mark { .. } | Command::Name { .. } => {}
            Command::Producer { id, settings, .. } => self.add_producer(*id, *settings)?,
            Command::Transaction { producer, step } => self.call_producer(*producer, Call::Transaction(*step))?,
            Command::SendOffsets { producer, consumer } => self.send_offsets(*producer, *consumer)?,
            Command::Send { .. } | Command::SendMany { .. } | Command::Traffic { .. } => {
                self.send_command(command, Destination { topic: self.partition.topic, partition: None })?
            }
            // A producer waits for a topic that doesn't exist.
            Command::On { scope: Scope::Topic(topic), command } if command.sends_records() => {
                self.send_command(command, Destination { topic: *topic, partition: None })?
            }
            // So does a consumer.
            Command::On { scope: Scope::Topic(topic), command }
                if let Command::Consumer { id, settings, .. } = **command =>
            {
                self.on(PartitionId { topic: *topic, index: 0 }, |acting| acting.add_consumer(id, settings))?;
            }
            Command::On { scope: Scope::Partition(partition), command } => self.carry_out_on(*partition, command)?,
            Command::On { scope: Scope::Topic(topic), command } if self.world.infers_topics => {
                self.carry_out_in(*topic, command)?
            }
            Command::On { scope: Scope::Topic(topic), command } => {
                let first = PartitionId { topic: *topic, index: 0 };
                if !self.world.partitions.contains_key(&first) {
                    return Err(Refusal::NoSuchTopic(*topic));
                }
                self.on(first, |acting| acting.carry_out(command))?;
            }
            Command::Topic { topic, partitions, replication_factor, settings } => {
                self.create_partitions(*topic, *partitions, *replication_factor, *settings)?;
            }
            Command::AddPartition(new) => self.add_partition(new)?,
            Command::RemoveProducer { producer } => self.call_producer(*producer, Call::Close)?,
            Command::Flush { producer } => self.call_producer(*producer, Call::Flush)?,
            Command::Fetch { broker } => self.fetch_now(*broker)?,
            Command::Consumer { id, settings, .. } => self.add_consumer(*id, *settings)?,
            Command::Poll { consumer } => self.poll_now(*consumer)?,
            Command::Commit { consumer } => self.commit_now(*consumer)?,
            Command::Seek { consumer, offset } => self.seek_all(*consumer, *offset)?,
            Command::CommitOffset { consumer, offset } => self.commit_explicit_offset(*consumer, *offset, None)?,
            Command::Pause { consumer } => self.pause_or_resume(*consumer, None, Some(PauseReason::Command))?,
            Command::Resume { consumer } => self.pause_or_resume(*consumer, None, None)?,
            Command::Service { name, outage, ms } => self.set_outage(*name, *outage, *ms)?,
            Command::Work { consumer, ms } => self.set_work_time(*consumer, *ms)?,
            Command::Deploy { consumer, program } => self.deploy(*consumer, *program)?,
            Command::Close { consumer } => self.close(*consumer)?,
            Command::Restart { consumer } => self.restart(*consumer)?,
            Command::ShareConsumer { .. } | Command::ShareGroup { .. } | Command::Acknowledge(_) => {
                (handlers::features().share_command)(self, command)?;
            }
            Command::Process { consumer, settings } => self.set_handler(*consumer, settings)?,
            Command::UseDatabase { producer, database, role } => self.use_database(*producer, *database, *role)?,
            Command::Supervise { consumer, delay_ms } => self.supervise(*consumer, *delay_ms)?,

            // What goes wrong, what an operator does, and what a broker is told to do by hand.
            Command::CommitRule(rule) => {
                self.emit(EventKind::Cluster(ClusterEvent::CommitRuleSet(*rule)));
            }
            Command::TruncationRule(rule) => {
                self.emit(EventKind::Cluster(ClusterEvent::TruncationRuleSet(*rule)));
            }
            Command::Config(change) => self.configure(*change)?,
            Command::Elect(kind) => self.elect(*kind)?,
            Command::ElectAll(kind) => self.elect_all(*kind)?,
            Command::NodeIds(ids) => self.set_node_ids(*ids)?,
            Command::Advertise { broker, address } => self.advertise(*broker, *address)?,
            Command::ResizeDisk { broker, bytes } => self.resize_disk(*broker, *bytes)?,
            Command::PageCache { broker, settings } => self.configure_page_cache(*broker, *settings)?,
            Command::RemoteStore { is_up, latency_ms } => self.set_remote_store(*is_up, *latency_ms),
            Command::Reassign { replicas } => self.reassign(replicas)?,
            Command::AddBroker { broker, rack } => self.add_broker(*broker, *rack)?,
            Command::RemoveBroker { broker } => self.remove_broker(*broker)?,
            Command::SpreadReplicas { brokers, topic } => self.spread_replicas(brokers, *topic)?,
            Command::DeleteTopic { topic } => self.delete_topic(*topic)?,
            Command::FillDisk { broker } => self.fill_disk(*broker)?,
            Command::FreeDisk { broker } => self.free_disk(*broker)?,
            Command::Fence { broker } => self.fence_now(*broker)?,
            Command::Crash { at, keep } => self.crash(*at, *keep)?,
            Command::Stop { broker } => self.stop(*broker)?,
            Command::Start { at } => self.start(*at)?,
            Command::Freeze { at } => self.freeze(*at)?,
            Command::Thaw { at } => self.thaw(*at)?,
            Command::Wipe { broker } => self.wipe(*broker)?,
            Command::Sync { broker } => self.sync(*broker)?,
            Command::SlowDisk { broker, ms } => {
                self.world.machine(Endpoint::Broker(*broker))?;
                self.emit(EventKind::Broker(BrokerEvent::DiskSlowed { broker: *broker, ms: *ms }));
            }
            Command::Clock { broker, ahead_ms } => {
                self.world.machine(Endpoint::Broker(*broker))?;
                self.emit(EventKind::Broker(BrokerEvent::ClockSet { broker: *broker, ahead_ms: *ahead_ms }));
            }
            Command::Fencing(fences) => {
                self.emit(EventKind::Cluster(ClusterEvent::FencingSet(*fences)));
            }
            Command::Disconnect { link } => {
                self.close_connections(CloseReason::Reset, &|it| [*link, link.back()].contains(&it.link()));
                self.view().requests_on(*link).into_iter().for_each(|request| self.connection_lost(request));
            }
            Command::Cut { link, both_ways } => self.cut(*link, *both_ways),
            Command::Heal { link, both_ways } => self.heal(*link, *both_ways),
            Command::DropNext { kind, link } => {
                self.emit(EventKind::Network(NetworkEvent::NextWillBeLost { kind: *kind, link: *link }));
            }
            Command::Learn { broker } => {
                self.duty(*broker, MessageKind::FetchMetadata)?;
                self.fetch_metadata(*broker);
            }
            Command::Heartbeat { broker } => {
                self.duty(*broker, MessageKind::BrokerHeartbeat)?;
                self.heartbeat(*broker);
            }
            Command::Register { broker } => {
                self.duty(*broker, MessageKind::BrokerRegistration)?;
                if self.world.brokers.get(broker).is_some_and(|at| at.duties.epoch.is_some()) {
                    return Err(Refusal::IsRegistered(*broker));
                }
                self.register(*broker);
            }
            Command::CheckIsr { broker } => {
                self.world.running(Endpoint::Broker(*broker))?;
                self.view().leading(*broker).ok_or(Refusal::DoesNotLead(*broker))?;
                self.check_isr(*broker);
            }
            Command::Checkpoint { broker } => {
                self.world.running(Endpoint::Broker(*broker))?;
                self.checkpoint(*broker);
            }
            Command::CheckRetention { broker } => {
                self.world.running(Endpoint::Broker(*broker))?;
                self.check_retention(*broker);
            }
            Command::DeleteRecords { before } => self.delete_records(*before)?,
        }
        Ok(())
    }

    /// May the broker send a request of this kind to the controller now?
    fn duty(&self, id: BrokerId, kind: MessageKind) -> Result<(), Refusal> {
        self.world.running(Endpoint::Broker(id))?;
        if self.world.controllers.is_empty() {
            return Err(Refusal::NoController);
        }
        match self.world.brokers.get(&id).and_then(|broker| broker.duty(kind)) {
            Some(Asking::Asked(asked)) => Err(Refusal::AlreadyAsked(asked.request)),
            _ => Ok(()),
        }
    }

    fn fence_now(&mut self, id: BrokerId) -> Result<(), Refusal> {
        self.world.machine(Endpoint::Broker(id))?;
        let controller = self.world.active_controller().ok_or(Refusal::NoController)?;
        let controller_id = controller.id;
        if controller.image.brokers.get(&id).is_none_or(|known| known.fenced) {
            return Err(Refusal::IsFenced(id));
        }
        self.fence(controller_id, id);
        Ok(())
    }

    /// A command that names a partition.
    fn carry_out_on(&mut self, partition: PartitionId, command: &Command) -> Result<(), Refusal> {
        let exists = self.world.partitions.contains_key(&partition);
        if command.sends_records() && (exists || !self.world.has_topic(partition.topic)) {
            return self
                .send_command(command, Destination { topic: partition.topic, partition: Some(partition.index) });
        }
        if !exists || self.world.infers_topics && self.world.partition(partition).is_deleted() {
            return Err(Refusal::NoSuchPartition(partition));
        }
        self.on(partition, |acting| match command {
            Command::Consumer { id, settings, .. } => {
                acting.add_consumer(*id, ConsumerSettings { assigned: true, ..*settings })
            }
            Command::Seek { consumer, offset } => acting.seek(*consumer, *offset),
            Command::Pause { consumer } => {
                acting.pause_or_resume(*consumer, Some(partition), Some(PauseReason::Command))
            }
            Command::Resume { consumer } => acting.pause_or_resume(*consumer, Some(partition), None),
            Command::CommitOffset { consumer, offset } => {
                acting.commit_explicit_offset(*consumer, *offset, Some(partition))
            }
            command => acting.carry_out(command),
        })
    }

    fn fetch_now(&mut self, id: BrokerId) -> Result<(), Refusal> {
        self.world.running(Endpoint::Broker(id))?;
        if self.view().leading(id).is_some() {
            return Err(Refusal::LeaderDoesNotFetch(id));
        }
        let (_, following) = self.view().following(id).ok_or(Refusal::HasNoLeader(id))?;
        if let Asking::Asked(asked) = following.fetch {
            return Err(Refusal::AlreadyAsked(asked.request));
        }
        self.follower_fetch(id);
        Ok(())
    }
}
