//! How a consumer initializes, resets and validates its positions (Kafka: `OffsetFetcher`).
//!
//! `OffsetFetch` and `ListOffsets` take no messages, but a reset still has to wait until the leader could answer.

use crate::command::{ConsumerSettings, Link, OffsetReset};
use crate::event::{ConsumerEvent, EventKind};
use crate::ids::{BrokerId, ConsumerIndex, GroupId, LeaderEpoch, Offset, PartitionId};
use crate::rules::list_offsets::Asked;
use crate::rules::offset_for_leader_epoch::LeaderAnswer;
use crate::state::{Consumer, FetchState, IsolationLevel, ResetCause};
use crate::world::{Acting, BrokerView, ErrorCode, Leading, NoOffset, PartitionView, Process, World};
use std::collections::BTreeSet;

/// The result of looking for a position.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Lookup {
    Found(Offset),
    /// No leader can answer yet.
    Unavailable,
    /// `auto.offset.reset=none`.
    NoResetPolicy,
}

impl Lookup {
    fn offset_or_zero(self) -> Offset {
        if let Lookup::Found(offset) = self { offset } else { Offset::ZERO }
    }
}

impl PartitionView<'_> {
    /// The offset that this consumer's group has committed in this partition.
    #[must_use]
    pub fn committed(&self, id: ConsumerIndex) -> Option<Offset> {
        self.state.committed.get(&self.world.group_of(id)).copied()
    }

    /// The leader epoch that goes with `offset`, if that is the committed offset.
    pub(in crate::world) fn committed_epoch(&self, id: ConsumerIndex, offset: Offset) -> Option<LeaderEpoch> {
        self.committed(id).filter(|committed| *committed == offset)?;
        self.world.committed_leader_epoch(self.world.group_of(id), self.id, offset)
    }

    fn initial_position(&self, consumer: &Consumer) -> Lookup {
        self.committed(consumer.id).map_or_else(|| self.reset_position(consumer.id, consumer.settings), Lookup::Found)
    }

    fn reset_position(&self, id: ConsumerIndex, settings: ConsumerSettings) -> Lookup {
        if settings.auto_offset_reset == OffsetReset::None {
            return Lookup::NoResetPolicy;
        }
        // A partition that has never had a record needs no leader, so a consumer can follow right after `topic`.
        let is_new = || self.state.replicas.values().all(|replica| replica.log.log_end() == Offset::ZERO);
        let offset = self.list_offset(id, settings).or_else(|| is_new().then_some(Offset::ZERO));
        offset.map_or(Lookup::Unavailable, Lookup::Found)
    }

    fn reachable_leader(&self, id: ConsumerIndex) -> Option<(BrokerView<'_>, &Leading)> {
        let (leader, leading) = self.leader()?;
        let link = Link { from: id.into(), to: leader.id.into() };
        let is_cut = [link, link.back()].iter().any(|link| self.world.network.cut.contains_key(link));
        (!is_cut && leader.node.process == Process::Up).then_some((leader, leading))
    }

    /// The log start offset and the high watermark, as `ListOffsets` would give them now.
    pub(in crate::world) fn offset_range(&self, id: ConsumerIndex) -> Option<(Offset, Offset)> {
        let (leader, leading) = self.reachable_leader(id)?;
        let list = |spec| Some(leader.list_offset(leading, spec, IsolationLevel::ReadUncommitted).ok()??.offset);
        list(Asked::Earliest).zip(list(Asked::Latest))
    }

    /// The leader's answer to `ListOffsets` (Kafka: `Partition.fetchOffsetForTimestamp`).
    fn list_offset(&self, id: ConsumerIndex, settings: ConsumerSettings) -> Option<Offset> {
        let (leader, leading) = self.reachable_leader(id)?;
        let isolation_level = IsolationLevel::of(settings.reads_committed);
        let list = |spec| Some(leader.list_offset(leading, spec, isolation_level).ok()??.offset);
        match settings.auto_offset_reset {
            OffsetReset::None => None,
            OffsetReset::Earliest => list(Asked::Earliest),
            OffsetReset::Latest => list(Asked::Latest),
            OffsetReset::ByDuration(ms) => {
                let latest = list(Asked::Latest)?;
                Some(list(Asked::AtOrAfter(self.world.tick.0.saturating_sub_unsigned(ms))).unwrap_or(latest))
            }
        }
    }
}

impl World {
    /// The partitions that were waiting for transactions, once all of those have ended.
    pub(in crate::world) fn stable_partitions(&self, consumer: &Consumer) -> impl Iterator<Item = PartitionId> {
        let waiting = &consumer.subscription.initializing;
        let is_stable = !waiting.is_empty() && !self.any_unstable(consumer.id, waiting);
        is_stable.then_some(waiting).into_iter().flatten().copied()
    }

    /// Whether an open transaction may still change the offset at which this consumer begins in a partition. It may
    /// until its marker is replicated, and while there is no coordinator to ask.
    pub fn is_unstable(&self, id: ConsumerIndex, partition: PartitionId) -> bool {
        let group = self.group_of(id);
        let home = self.partition_of_group(group).filter(|_| self.has_transactions());
        home.is_some_and(|home| {
            self.leader_of(home).is_none_or(|(_, log)| {
                log.first_unstable.is_some() && self.offsets_in(log, log.high_watermark).is_unstable(group, partition)
            })
        })
    }

    /// One unstable offset holds up all partitions in an `OffsetFetch`, because the whole request is retried.
    fn any_unstable<'a>(&self, id: ConsumerIndex, partitions: impl IntoIterator<Item = &'a PartitionId>) -> bool {
        partitions.into_iter().any(|partition| self.is_unstable(id, *partition))
    }

    /// Whether a new process could look up all its positions right now.
    pub(super) fn can_resume(&self, consumer: &Consumer) -> bool {
        let mut assigned = consumer.subscription.assigned.iter();
        assigned.all(|partition| self.partition(*partition).initial_position(consumer) != Lookup::Unavailable)
    }
}

impl Acting<'_> {
    /// A consumer without a group reads this partition for the first time.
    pub(super) fn start_reading(&mut self, id: ConsumerIndex, settings: ConsumerSettings) {
        let committed = self.view().state.committed.get(&GroupId::Alone(id)).copied();
        let lookup = committed.map_or_else(|| self.view().reset_position(id, settings), Lookup::Found);
        if lookup == Lookup::Unavailable && self.world.is_consumer_id_free(id) {
            self.emit(EventKind::Consumer(id, ConsumerEvent::Created(Box::new(settings))));
        }
        let added =
            EventKind::Consumer(id, ConsumerEvent::ConsumerAdded { settings, position: lookup.offset_or_zero() });
        self.emit_position(id, lookup, ResetCause::FirstRead, added);
    }

    /// A consumer without a group takes every partition of its topic as soon as it learns of it.
    pub(in crate::world) fn on_partition_discovered(&mut self, id: ConsumerIndex) {
        let Some(consumer) = self.view().consumer(id) else { return };
        let settings = consumer.node.settings;
        let reads_whole_topic = settings.member.is_none() && !settings.assigned;
        let is_new = !consumer.assigned && !self.view().is_deleted();
        if reads_whole_topic && is_new && consumer.node.subscription.topic == self.partition.topic {
            self.start_reading(id, settings);
        }
    }

    pub(super) fn init_positions(&mut self, id: ConsumerIndex, added: &BTreeSet<PartitionId>) {
        let Some(consumer) = self.world.consumers.get(&id) else { return };
        let unstable = self.world.any_unstable(id, added.iter().chain(&consumer.subscription.initializing));
        self.for_partitions(added.iter().copied(), |acting| acting.init_position(id, unstable));
    }

    /// Starts at the committed offset, or else where `auto.offset.reset` says.
    fn init_position(&mut self, id: ConsumerIndex, unstable: bool) {
        let Some(consumer) = self.world.consumers.get(&id) else { return };
        let lookup = self.view().initial_position(consumer);
        let assigned =
            EventKind::Consumer(id, ConsumerEvent::PartitionAssigned { position: lookup.offset_or_zero(), unstable });
        if unstable {
            self.emit(assigned);
        } else {
            self.emit_position(id, lookup, ResetCause::NoCommittedOffset, assigned);
        }
    }

    pub(in crate::world) fn init_stable_positions(&mut self, id: ConsumerIndex) {
        let Some(consumer) = self.world.consumers.get(&id) else { return };
        let stable: Vec<_> = self.world.stable_partitions(consumer).collect();
        self.for_partitions(stable, |acting| acting.init_position(id, false));
    }

    /// A new process without a group looks up its partitions and positions. A member has to join first.
    pub(in crate::world) fn resume_reading(&mut self, id: ConsumerIndex) {
        let Some(topic) = self.world.consumers.get(&id).map(|consumer| consumer.subscription.topic) else { return };
        let partitions: Vec<_> = self.world.partitions_of(topic).collect();
        let unstable = self.world.any_unstable(id, &self.world.assignment(id));
        self.for_partitions(partitions, |acting| {
            let Some(consumer) = acting.view().consumer(id).filter(|consumer| consumer.assigned) else {
                return acting.on_partition_discovered(id);
            };
            let lookup = acting.view().initial_position(consumer.node);
            let (from, to) = (consumer.position, lookup.offset_or_zero());
            let restarted = EventKind::Consumer(id, ConsumerEvent::ConsumerRestarted { from, to });
            if unstable {
                acting.emit(restarted);
                acting.init_position(id, true);
            } else {
                acting.emit_position(id, lookup, ResetCause::NoCommittedOffset, restarted);
            }
        });
    }

    pub(super) fn on_out_of_range(&mut self, id: ConsumerIndex) {
        let Some(consumer) = self.view().consumer(id) else { return };
        let (from, reset) = (consumer.position, consumer.node.settings.auto_offset_reset);
        self.emit(match self.view().reset_position(id, consumer.node.settings) {
            Lookup::Found(to) => EventKind::Consumer(id, ConsumerEvent::PositionReset { from, to, reset }),
            Lookup::Unavailable => EventKind::Consumer(id, ConsumerEvent::AwaitsReset(ResetCause::OutOfRange)),
            Lookup::NoResetPolicy => {
                EventKind::Consumer(id, ConsumerEvent::ConsumerStopped { why: NoOffset::OutOfRange })
            }
        });
    }

    /// Tries a pending reset again. If the leader still can't answer, the consumer refreshes its metadata first.
    pub(super) fn retry_reset(&mut self, id: ConsumerIndex) {
        let Some(consumer) = self.view().consumer(id) else { return };
        let (FetchState::AwaitReset(cause), settings) = (consumer.state(), consumer.node.settings) else { return };
        match cause {
            _ if self.view().reset_position(id, settings) == Lookup::Unavailable => self.doubt_leader(id.into()),
            ResetCause::FirstRead => self.start_reading(id, settings),
            ResetCause::NoCommittedOffset => self.init_position(id, false),
            ResetCause::OutOfRange => self.on_out_of_range(id),
        }
    }

    /// Emits the event that sets a first position, unless the consumer has to wait for one.
    fn emit_position(&mut self, id: ConsumerIndex, lookup: Lookup, cause: ResetCause, event: EventKind) {
        let waits = lookup == Lookup::Unavailable;
        self.emit(if waits { EventKind::Consumer(id, ConsumerEvent::AwaitsReset(cause)) } else { event });
        if lookup == Lookup::NoResetPolicy {
            self.emit(EventKind::Consumer(id, ConsumerEvent::ConsumerStopped { why: NoOffset::NeverCommitted }));
        }
    }

    /// The leader says where the position's epoch ends (Kafka: `SubscriptionState.maybeCompleteValidation`).
    pub(super) fn on_validation_response(
        &mut self,
        id: ConsumerIndex,
        broker: BrokerId,
        answer: Result<LeaderAnswer, ErrorCode>,
    ) {
        let consumer = self.view().consumer(id);
        let Some(consumer) = consumer.filter(|at| at.validates && at.leader.leader == Some(broker)) else { return };
        let epoch_end = match answer {
            Ok(LeaderAnswer::Ends { end, .. } | LeaderAnswer::EndsAt(end)) => Some(end),
            Ok(LeaderAnswer::Undefined) => None,
            Err(_) => return self.doubt_leader(id.into()),
        };
        let event = match epoch_end {
            Some(end) if end >= consumer.position => EventKind::Consumer(id, ConsumerEvent::PositionValidated),
            _ if consumer.node.settings.auto_offset_reset == OffsetReset::None => {
                EventKind::Consumer(id, ConsumerEvent::ConsumerStopped { why: NoOffset::LogTruncation })
            }
            Some(end) => {
                EventKind::Consumer(id, ConsumerEvent::TruncationDetected { from: consumer.position, to: end })
            }
            None => return self.on_out_of_range(id),
        };
        self.emit(event);
    }
}
