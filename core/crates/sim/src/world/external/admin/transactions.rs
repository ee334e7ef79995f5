//! Finding and aborting transactions (KIP-664).

use super::Writes;
use super::topics::validate_name;
use crate::client::ErrorCode;
use crate::client::admin::{
    ActiveProducer, AdminResult, PartitionName, TransactionDescription, WriteTxnMarkersRequest,
};
use crate::ids::{BrokerId, PartitionId, ProducerIdAndEpoch, TopicName};
use crate::transactions::{TransactionMetadata, TransactionVersion, TxnMarker};
use crate::world::external::handles::check_name;
use crate::world::{Acting, World};
use std::collections::BTreeMap;

impl World {
    /// Reads the committed log, because an idle transactional id may have been unloaded.
    fn stored_transactions(&self, broker: BrokerId, home: PartitionId) -> Vec<TransactionDescription> {
        let Some((leader, _)) = self.partition(home).leading(broker) else { return Vec::new() };
        let committed = leader.log.batches().take_while(|batch| batch.base_offset() < leader.high_watermark);
        let mut latest = BTreeMap::new();
        latest.extend(committed.flat_map(|batch| &batch.batch.records).map(|record| (&record.key, &record.value)));
        let described = latest.into_iter().filter_map(|(key, value)| {
            let metadata = TransactionMetadata::read(value.as_deref()?)?;
            Some(TransactionDescription {
                transactional_id: TransactionMetadata::read_key(key.as_deref()?)?,
                producer: metadata.producer,
                state: metadata.state,
                timeout_ms: metadata.timeout_ms,
                start_time: metadata.started,
                partitions: metadata.partitions.iter().map(|id| self.partition_name(*id)).collect(),
            })
        });
        described.collect()
    }

    pub(super) fn list_transactions(&self, broker: BrokerId) -> Vec<TransactionDescription> {
        self.partitions_of(TopicName::TRANSACTIONS).flat_map(|home| self.stored_transactions(broker, home)).collect()
    }

    pub(super) fn describe_transaction(&self, broker: BrokerId, id: &str) -> AdminResult<TransactionDescription> {
        check_name(id, ErrorCode::InvalidRequest)?;
        let all = self.stored_transactions(broker, self.coordinated_partition(broker, TopicName::TRANSACTIONS, id)?);
        Ok(all.into_iter().find(|it| it.transactional_id == id).ok_or(ErrorCode::TransactionalIdNotFound)?)
    }

    pub(super) fn describe_producers(
        &self,
        broker: BrokerId,
        name: &PartitionName,
    ) -> AdminResult<Vec<ActiveProducer>> {
        validate_name(&name.topic)?;
        let (id, known) = self.metadata_cache(broker).partition(&name.into())?;
        let replica = self.replica(broker, id).filter(|_| known.partition.replicas.contains(&broker));
        let entries = &replica.ok_or(ErrorCode::NotLeaderOrFollower)?.producers.producers;
        let producers = entries.iter().map(|(id, entry)| ActiveProducer {
            producer: ProducerIdAndEpoch { id: *id, epoch: entry.epoch },
            coordinator_epoch: entry.coordinator_epoch,
            last_sequence: entry.batches.back().map_or(-1, |batch| batch.last_sequence),
            last_timestamp_ms: entry.last_timestamp_ms,
            transaction_start_offset: entry.txn_first_offset,
        });
        Ok(producers.collect())
    }
}

impl Acting<'_> {
    pub(super) fn write_abort_marker(
        &mut self,
        broker: BrokerId,
        request: &WriteTxnMarkersRequest,
        writes: &mut Writes,
    ) -> AdminResult<()> {
        let (id, _) = self.world.metadata_cache(broker).partition(&(&request.partition).into())?;
        let (leader, _) = self.world.partition(id).leader_in_epoch(broker, None)?;
        let (producer, entry) = (request.producer, leader.producers.producers.get(&request.producer.id));
        if producer.id.0 < 0 || producer.epoch.0 < entry.map_or(0, |it| it.epoch.0) {
            return Err(ErrorCode::InvalidProducerEpoch.into());
        }
        if entry.is_some_and(|it| request.coordinator_epoch < it.coordinator_epoch) {
            return Err(ErrorCode::TransactionCoordinatorFenced.into());
        }
        let marker = TxnMarker { producer, aborts: true, version: TransactionVersion::V0 };
        let appended = self.on(id, |acting| acting.take_marker(broker, marker, request.coordinator_epoch));
        let (offset, _) = appended.map_err(|_| ErrorCode::NotEnoughReplicas)?;
        self.on(id, |acting| acting.serve_waiting_fetches(broker));
        writes.push((id, offset.plus(1)));
        Ok(())
    }
}
