//! Topics as an operator creates and changes them, through the controller.

use crate::command::{LogChange, TopicChange, TopicSettings};
use crate::event::Refusal;
use crate::ids::{BrokerId, PartitionId, TopicName};
use crate::rules::election::Registration;
use crate::rules::replica_placement::{Placement, UsableBroker, place_replicas};
use crate::world::{Acting, MetadataRecord, RegisteredBroker};

impl Acting<'_> {
    /// `kafka-topics --create` and `--alter --partitions`. A new partition has the replicas that the topic's others
    /// have in number; who is fenced is not in sync.
    pub(in crate::world) fn create_partitions(
        &mut self,
        topic: TopicName,
        partitions: u16,
        replication_factor: Option<u8>,
        settings: TopicChange,
    ) -> Result<(), Refusal> {
        let controller = self.view().active_controller().ok_or(Refusal::NoController)?;
        let id = controller.id;
        let usable = |(id, known): (&BrokerId, &RegisteredBroker)| UsableBroker {
            id: *id,
            rack: known.rack,
            fenced: !known.is_active(),
        };
        let brokers: Vec<UsableBroker> = controller.image.brokers.iter().map(usable).collect();
        let known: Vec<PartitionId> =
            self.world.partitions().into_iter().filter(|known| known.topic == topic).collect();
        let now = u16::try_from(known.len()).unwrap_or(u16::MAX);
        if partitions <= now {
            return Err(Refusal::NoFewerPartitions(now));
        }
        let existing: Vec<Vec<BrokerId>> =
            known.iter().filter_map(|known| Some(self.world.registered(id, *known)?.replicas.clone())).collect();
        let all = u8::try_from(brokers.len()).unwrap_or(u8::MAX);
        let as_first = existing.first().and_then(|replicas| u8::try_from(replicas.len()).ok());
        let factor = as_first.or(replication_factor).unwrap_or(all);
        let placed = match place_replicas(&brokers, &existing, factor, partitions - now) {
            Placement::On(placed) => placed,
            Placement::TooFewBrokers => return Err(Refusal::TooFewBrokers(all)),
            Placement::AllFenced => return Err(Refusal::AllFenced),
        };
        let is_fenced = |id: BrokerId| brokers.iter().any(|broker| broker.id == id && broker.fenced);
        let created = (now..partitions).zip(placed).map(|(index, replicas)| {
            let isr: Vec<BrokerId> = replicas.iter().copied().filter(|id| !is_fenced(*id)).collect();
            let leader = isr.first().copied();
            let created = Registration { isr, leader, ..Registration::created(replicas) };
            (PartitionId { topic, index }, MetadataRecord::Partition(created))
        });
        let of_topic = |record| (PartitionId { topic, index: 0 }, record);
        let aging = settings.log.of(None).map(MetadataRecord::LogConfig);
        let settings = [MetadataRecord::Config(settings.of(TopicSettings::default()))].into_iter().chain(aging);
        let settings = settings.filter(|_| now == 0).map(of_topic);
        let records = settings.chain(created).collect();
        self.write_records(id, records);
        Ok(())
    }

    /// `kafka-configs --alter`. Another `min.insync.replicas` makes the ELR void, be it lower or higher.
    pub(in crate::world) fn configure(&mut self, change: TopicChange) -> Result<(), Refusal> {
        let controller = self.view().active_controller().ok_or(Refusal::NoController)?;
        let (id, topic, current) = (controller.id, change.of(controller.known.topic), self.partition);
        let aging = change.log.of(controller.known.log).filter(|_| change.log != LogChange::default());
        let changes_min = controller.known.topic.min_in_sync != topic.min_in_sync;
        let voids = self.of_partitions(id, |other, controller| {
            let partition = &controller.known.partition;
            let is_void = partition.elr.is_empty() && partition.last_known_elr.is_empty();
            (changes_min && !is_void && other.topic == current.topic).then(|| {
                let partition_epoch = partition.partition_epoch.saturating_add(1);
                let (elr, last_known_elr) = (Vec::new(), Vec::new());
                let partition = Registration { elr, last_known_elr, partition_epoch, ..partition.clone() };
                MetadataRecord::PartitionChange { partition, elected: None }
            })
        });
        // Who changes how logs age alone leaves the rest as it is.
        let is_of_log_alone = change == TopicChange { log: change.log, ..TopicChange::default() };
        let settings = (!is_of_log_alone).then_some(MetadataRecord::Config(topic));
        let settings = settings.into_iter().chain(aging.map(MetadataRecord::LogConfig)).map(|record| (current, record));
        self.write_records(id, settings.chain(voids).collect());
        Ok(())
    }
}
