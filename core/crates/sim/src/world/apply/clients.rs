//! How producers and consumers start, and what they learn about leaders.

use crate::command::{Acks, ConsumerSettings, ProducerSettings};
use crate::ids::{
    BrokerId, ConsumerIndex, Endpoint, LeaderEpoch, Offset, PartitionId, ProducerIdAndEpoch, ProducerIndex, RecordId,
    Tick,
};
use crate::rules::produce_retry::retry_backoff_ms;
use crate::state::{Asking, Consumer, LeaderKnown, Place, Producer, Queue};
use crate::world::{Premise, World};
use litemap::LiteMap;

impl World {
    /// Who was told nothing new a moment ago waits before it asks again (Kafka: `Metadata.timeToAllowUpdate`).
    pub(super) fn doubt_leader(&mut self, partition: PartitionId, client: Endpoint) {
        let now = self.tick;
        self.at_client(partition, client, |known| {
            known.stale = true;
            if !matches!(known.asks, Asking::BackOff { until } if until > now) {
                known.asks = Asking::Idle;
            }
        });
    }

    pub(super) fn learn_leader(
        &mut self,
        partition: PartitionId,
        client: Endpoint,
        leader: Option<BrokerId>,
        epoch: LeaderEpoch,
    ) {
        let fences = self.topic.truncation_rule.fetch_names_epochs();
        let is_new = self.partition(partition).leader_known(client).is_some_and(|known| known.epoch != epoch);
        let now = self.tick;
        self.at_client(partition, client, |known| {
            if (known.leader, known.epoch) == (leader, epoch) {
                known.asks = Asking::BackOff { until: now.plus_ms(retry_backoff_ms(known.in_vain)) };
                known.in_vain += 1;
            } else {
                (known.asks, known.in_vain) = (Asking::Idle, 0);
            }
            (known.leader, known.epoch, known.stale, known.answered) = (leader, epoch, false, now);
        });
        if let Endpoint::Consumer(id) = client {
            self.at_place(partition, id, |at| at.validates |= fences && is_new && at.position_epoch.is_some());
        }
    }

    #[cfg_attr(test, expect(deprecated, reason = "placeholders, until `copy_shown` fills them in"))]
    pub(super) fn add_producer(&mut self, id: ProducerIndex, settings: ProducerSettings) {
        if settings.acks != Acks::All {
            self.give_up_premise(Premise::AcksAll);
        }
        let queue = Queue::new(settings, LeaderKnown::UNKNOWN);
        // Names of records are never used again.
        let given = self.producers.get(&id).map_or(0, |ended| ended.given);
        let had = self.producers.get(&id).map_or(ProducerIdAndEpoch::NONE, |ended| ended.had);
        let given_up = self.producers.get(&id).map_or(0, |ended| ended.given_up);
        let (sticky, ended, failed) = (LiteMap::new(), false, None);
        let transacting = None;
        self.producers.insert(id, Producer { id, given, queue, sticky, ended, failed, given_up, had, transacting });
        self.for_each_partition(|world, partition| {
            world.partition_mut(partition).queues.insert(id, Queue::new(settings, LeaderKnown::UNKNOWN));
            world.reset_leader(partition, id.into());
        });
    }

    pub(super) fn acknowledge(
        &mut self,
        partition: PartitionId,
        producer: ProducerIndex,
        records: &[RecordId],
        base: Offset,
    ) {
        for (offset, record) in (base.0..).zip(records) {
            self.partition_mut(partition).ledger.acknowledged.insert_mut(*record, Offset(offset));
        }
        self.at_queue(partition, producer, |at| at.confirm(records));
        self.at_producer(producer, |at| at.failed = None);
    }

    /// Once for each partition that it reads.
    #[cfg_attr(test, expect(deprecated, reason = "placeholders, until `copy_shown` fills them in"))]
    pub(super) fn add_consumer(
        &mut self,
        partition: PartitionId,
        id: ConsumerIndex,
        settings: ConsumerSettings,
        position: Offset,
    ) {
        if !self.consumers.contains_key(&id) {
            let place = Place::new(LeaderKnown::UNKNOWN);
            let (table, folded, read) = (LiteMap::new(), None, 0);
            let (busy_until, auto_committed, stopped) = (Tick::ZERO, self.tick, None);
            let membership = self.partition(partition).first_membership(id, settings);
            let consumer =
                Consumer { id, settings, place, table, folded, read, busy_until, auto_committed, stopped, membership };
            self.consumers.insert(id, consumer);
            self.for_each_partition(|world, partition| {
                world.partition_mut(partition).places.insert(id, Place::new(LeaderKnown::UNKNOWN));
            });
            self.reset_leader(partition, id.into());
            if settings.member.is_some() {
                return;
            }
        }
        self.reset_leader(partition, id.into());
        self.at_place(partition, id, |at| (at.assigned, at.position) = (true, position));
    }

    /// Gives a client the current leader without a request, and resets its metadata refresh.
    pub(super) fn reset_leader(&mut self, partition: PartitionId, client: Endpoint) {
        let known = self.partition(partition).first_known();
        self.at_client(partition, client, |at| *at = known);
    }

    pub(super) fn restart_consumer(&mut self, partition: PartitionId, id: ConsumerIndex, position: Offset) {
        self.at_consumer(id, Consumer::start_anew);
        self.at_place(partition, id, |at| {
            at.move_to(position);
            (at.fetch, at.commit) = (None, None);
        });
    }
}
