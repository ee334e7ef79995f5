//! What has to be counted or remembered on the way, since no world holds it.

use super::Metric;
use crate::event::{
    ClusterEvent, ConsumerEvent, ControllerEvent, Event, EventKind, LogEvent, NetworkEvent, ProcessEvent,
    ProducerEvent, ReplicaEvent,
};
use crate::ids::{BrokerId, BrokerSet, Endpoint, MessageKind, Offset, PartitionId};
use crate::state::first_partitions;
use crate::timeline::{Moment, Run};
use crate::world::{Body, ErrorCode, MetadataRecord};
use litemap::LiteMap;

/// The counts of all meters, and the high watermarks that were told last.
#[derive(Clone, Debug, Default)]
pub struct Meter {
    pub(super) counts: LiteMap<(Metric, Endpoint), i64>,
    partitions: LiteMap<PartitionId, OfPartition>,
}

/// What is remembered of one partition.
#[derive(Clone, Debug, Default)]
struct OfPartition {
    told: LiteMap<Endpoint, Offset>,
    /// The committed ISR of each who leads.
    isr: LiteMap<BrokerId, BrokerSet>,
    /// The ELR as the controllers last wrote it, and whether the partition was recovering then.
    elr: Vec<BrokerId>,
    recovering: bool,
    /// What a leader has asked the controller for.
    proposed: LiteMap<BrokerId, BrokerSet>,
}

impl Meter {
    /// After the first `moment` events of a run.
    #[must_use]
    pub fn at(run: &Run, moment: Moment) -> Meter {
        Meter::default().after(run, moment)
    }

    /// Like [`Meter::at`], for an excerpt that starts with these counts.
    #[must_use]
    pub fn after(mut self, run: &Run, moment: Moment) -> Meter {
        run.events().iter().take(moment).for_each(|event| self.note(event));
        self
    }

    /// A cheaper [`Meter::note`], which skips the high watermarks that the next fetch would replace anyway.
    pub fn note_counts(&mut self, event: &Event) {
        if !matches!(event.kind, EventKind::Network(NetworkEvent::MessageDelivered { .. })) {
            self.note(event);
        }
    }

    /// How often it has happened in this process.
    #[must_use]
    pub fn count(&self, metric: Metric, of: Endpoint) -> i64 {
        self.counts.get(&(metric, of)).copied().unwrap_or(0)
    }

    /// The high watermark of the first partition in the last answer that it got.
    #[must_use]
    pub fn told(&self, end: Endpoint) -> Option<Offset> {
        self.told_of(PartitionId::FIRST, end)
    }

    /// The same of any partition.
    #[must_use]
    pub fn told_of(&self, partition: PartitionId, end: Endpoint) -> Option<Offset> {
        self.partitions.get(&partition)?.told.get(&end).copied()
    }

    fn of(&mut self, partition: PartitionId) -> &mut OfPartition {
        self.partitions.entry(partition).or_default()
    }

    fn add(&mut self, metric: Metric, of: Endpoint, count: usize) {
        let count = i64::try_from(count).unwrap_or(i64::MAX);
        let so_far = self.count(metric, of);
        self.counts.insert((metric, of), so_far.saturating_add(count));
    }

    /// Takes the next event into account.
    pub fn note(&mut self, event: &Event) {
        let partition = event.partition.unwrap_or(PartitionId::FIRST);
        match &event.kind {
            EventKind::Cluster(ClusterEvent::ClusterStarted(settings)) => {
                for (partition, replicas) in first_partitions(settings) {
                    let of = self.of(partition);
                    of.isr.extend(replicas.first().map(|leader| (*leader, replicas.iter().copied().collect())));
                }
            }
            EventKind::Process(ProcessEvent::Crashed { at, .. }) => self.forget(*at),
            EventKind::Consumer(consumer, ConsumerEvent::Closed) => self.forget(Endpoint::Consumer(*consumer)),
            EventKind::Producer(producer, ProducerEvent::ProducerEnded { .. }) => {
                self.forget(Endpoint::Producer(*producer))
            }
            EventKind::Process(ProcessEvent::Stopped { broker }) => self.forget(Endpoint::Broker(*broker)),
            EventKind::Network(NetworkEvent::MessageSent { message, .. })
                if message.id.kind == MessageKind::ProduceResponse =>
            {
                message.parts().for_each(|(_, body)| self.sent(message.id.from, body));
            }
            EventKind::Network(NetworkEvent::MessageDelivered { message }) => {
                message.parts().for_each(|(partition, body)| self.of(partition).delivered(message.id.to, body));
            }
            EventKind::Log(LogEvent::BatchAppended { broker, batch }) => {
                self.add(Metric::MessagesIn, Endpoint::Broker(*broker), batch.names.len());
            }
            EventKind::Replica(ReplicaEvent::BecameLeader { broker, leading }) => {
                let of = self.of(partition);
                of.told.remove(&Endpoint::Broker(*broker));
                of.proposed.remove(broker);
                of.isr.insert(*broker, leading.isr.committed);
            }
            // The fetcher is a new one.
            EventKind::Replica(ReplicaEvent::BecameFollower { broker, .. } | ReplicaEvent::LostRole { broker }) => {
                self.of(partition).told.remove(&Endpoint::Broker(*broker));
            }
            EventKind::Replica(ReplicaEvent::IsrProposed { broker, isr }) => {
                self.of(partition).proposed.insert(*broker, *isr);
            }
            EventKind::Replica(ReplicaEvent::IsrCommitted { broker, isr, .. }) => {
                let metric = self.of(partition).isr_committed(*broker, *isr);
                metric.into_iter().for_each(|metric| self.add(metric, Endpoint::Broker(*broker), 1));
            }
            EventKind::Controller(ControllerEvent::MetadataAppended { controller, record, .. }) => {
                let metrics = self.of(partition).elected(record);
                metrics.into_iter().flatten().for_each(|metric| self.add(metric, Endpoint::Controller(*controller), 1));
            }
            EventKind::Producer(producer, ProducerEvent::SendFailed { records, .. }) => {
                self.add(Metric::RecordErrors, Endpoint::Producer(*producer), records.len());
            }
            EventKind::Consumer(consumer, ConsumerEvent::ConsumerRestarted { .. }) => {
                self.of(partition).told.remove(&Endpoint::Consumer(*consumer));
            }
            _ => {}
        }
    }

    /// The process is gone, and all that it had counted with it.
    fn forget(&mut self, end: Endpoint) {
        for (_, of) in self.partitions.iter_mut() {
            of.told.remove(&end);
        }
        self.counts.retain(|(_, of), _| *of != end);
    }

    fn sent(&mut self, from: Endpoint, body: &Body) {
        if let Body::ProduceResponse { answer: Err(error), .. } = body {
            match error {
                ErrorCode::NotEnoughReplicas => self.add(Metric::FailedProduceRequests, from, 1),
                ErrorCode::RequestTimedOut => self.add(Metric::ProduceExpires, from, 1),
                _ => {}
            }
        }
    }
}

impl OfPartition {
    fn delivered(&mut self, to: Endpoint, body: &Body) {
        if let Body::FetchResponse { answer: Ok(fetched), .. } = body
            && fetched.diverging.is_none()
        {
            self.told.insert(to, fetched.high_watermark);
        }
    }

    /// Only what the leader itself has asked for is counted, when it is granted (`notifyListener`). Kafka counts it if
    /// the controller's answer comes before the metadata, as it mostly does; here both come at once.
    fn isr_committed(&mut self, broker: BrokerId, isr: BrokerSet) -> Option<Metric> {
        let before = self.isr.insert(broker, isr).unwrap_or_default();
        let was_asked_for = self.proposed.remove(&broker) == Some(isr);
        let metric = if isr.len() < before.len() { Metric::IsrShrinks } else { Metric::IsrExpands };
        was_asked_for.then_some(metric)
    }

    /// An unclean election is what leaves a partition recovering: a second one before the first has recovered is not
    /// counted. Source: `TopicDelta.updateElectionStats`.
    fn elected(&mut self, record: &MetadataRecord) -> [Option<Metric>; 2] {
        let MetadataRecord::PartitionChange { partition, elected } = record else { return [None; 2] };
        let is_unclean = partition.recovering && !self.recovering;
        let from_elr = elected.is_some() && partition.leader.is_some_and(|leader| self.elr.contains(&leader));
        (self.recovering, self.elr) = (partition.recovering, partition.elr.clone());
        [is_unclean.then_some(Metric::UncleanLeaderElections), from_elr.then_some(Metric::ElectionsFromElr)]
    }
}
