//! What a coordinator writes of a transactional id: a record of `__transaction_state` as 4.3.1 writes it, key version
//! 0, value version 1 (Kafka: `TransactionLog`).

use super::{TransactionMetadata, TransactionState, TransactionVersion};
use crate::ids::{Names, PartitionId, ProducerEpoch, ProducerId, ProducerIdAndEpoch, Tick, TopicName};
use crate::records::{Unread, Wire};
use std::collections::{BTreeMap, BTreeSet};

const KEY_VERSION: i16 = 0;
const VALUE_VERSION: i16 = 1;

/// The fields that are left out where they say nothing, by their tags.
const PREVIOUS_PRODUCER: usize = 0;
const NEXT_PRODUCER: usize = 1;
const CLIENT_VERSION: usize = 2;

const STATES: [TransactionState; 6] = [
    TransactionState::Empty,
    TransactionState::Ongoing,
    TransactionState::PrepareCommit,
    TransactionState::PrepareAbort,
    TransactionState::CompleteCommit,
    TransactionState::CompleteAbort,
];

impl TransactionMetadata {
    #[must_use]
    pub fn key(transactional_id: &str) -> Vec<u8> {
        let mut key = Wire::default();
        key.short(KEY_VERSION).text(transactional_id);
        key.0
    }

    /// The transactional id, if this is the key of such a record.
    #[must_use]
    pub fn read_key(key: &[u8]) -> Option<String> {
        let mut key = Unread(key);
        (key.short()? == KEY_VERSION).then(|| key.text())?
    }

    #[must_use]
    pub fn value(&self) -> Vec<u8> {
        self.value_with(&Names::default())
    }

    pub(crate) fn value_with(&self, names: &Names) -> Vec<u8> {
        let mut value = Wire::default();
        value.short(VALUE_VERSION).long(self.producer.id.0).short(self.producer.epoch.0).int(self.timeout_ms);
        value.0.extend((0_u8..).zip(STATES).find(|(_, state)| *state == self.state).map(|(number, _)| number));
        self.write_partitions(&mut value, names);
        value.long(self.updated.0).long(self.started.map_or(-1, |started| started.0));
        let tagged = [
            (PREVIOUS_PRODUCER, self.previous_producer.0.to_be_bytes().to_vec(), self.previous_producer.0 >= 0),
            (NEXT_PRODUCER, self.next_producer.0.to_be_bytes().to_vec(), self.next_producer.0 >= 0),
            (
                CLIENT_VERSION,
                i16::from(self.client_version.level()).to_be_bytes().to_vec(),
                self.client_version.level() > 0,
            ),
        ];
        let told: Vec<_> = tagged.into_iter().filter(|(.., is_told)| *is_told).collect();
        value.count(told.len());
        for (tag, bytes, _) in told {
            value.count(tag).count(bytes.len());
            value.0.extend(bytes);
        }
        value.0
    }

    /// Before the first transaction there is no list at all.
    fn write_partitions(&self, value: &mut Wire, names: &Names) {
        if self.state == TransactionState::Empty {
            value.count(0);
            return;
        }
        let mut topics: BTreeMap<TopicName, Vec<u16>> = BTreeMap::new();
        self.partitions.iter().for_each(|partition| topics.entry(partition.topic).or_default().push(partition.index));
        value.count(topics.len() + 1);
        for (topic, partitions) in topics {
            value.compact_text(Some(&names.resolve(topic)));
            value.count(partitions.len() + 1);
            partitions.iter().for_each(|index| _ = value.int((*index).into()));
            value.count(0);
        }
    }

    #[must_use]
    pub fn read(value: &[u8]) -> Option<TransactionMetadata> {
        let mut value = Unread(value);
        if value.short()? != VALUE_VERSION {
            return None;
        }
        let producer = ProducerIdAndEpoch { id: ProducerId(value.long()?), epoch: ProducerEpoch(value.short()?) };
        let timeout_ms = value.int()?;
        let state = *STATES.get(usize::try_from(value.byte()?).ok()?)?;
        let partitions = read_partitions(&mut value)?;
        let (updated, started) = (Tick(value.long()?), Some(value.long()?).filter(|started| *started >= 0).map(Tick));
        let mut metadata = TransactionMetadata {
            state,
            partitions,
            started,
            updated,
            ..TransactionMetadata::new(producer.id, timeout_ms, updated)
        };
        metadata.producer = producer;
        for _ in 0..value.count()? {
            let (tag, length) = (value.count()?, value.count()?);
            let mut field = Unread(value.0.split_off(..length)?);
            match tag {
                PREVIOUS_PRODUCER => metadata.previous_producer = ProducerId(field.long()?),
                NEXT_PRODUCER => metadata.next_producer = ProducerId(field.long()?),
                CLIENT_VERSION => metadata.client_version = TransactionVersion::of_level(field.short()?),
                _ => {}
            }
        }
        Some(metadata)
    }
}

fn read_partitions(value: &mut Unread<'_>) -> Option<BTreeSet<PartitionId>> {
    let mut partitions = BTreeSet::new();
    for _ in 1..value.count()?.max(1) {
        let topic = TopicName::handle(std::str::from_utf8(value.compact_bytes()??).ok()?)?;
        for _ in 1..value.count()?.max(1) {
            partitions.insert(PartitionId { topic, index: u16::try_from(value.int()?).ok()? });
        }
        value.count()?;
    }
    Some(partitions)
}
