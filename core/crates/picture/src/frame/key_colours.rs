//! Which of the palette's colours a key has.
//!
//! Usually its hash decides, so a key looks the same in every picture. But in a compacted log, a colour says which
//! records replace each other, so there a key gives way to an earlier one with its colour.

use std::collections::BTreeMap;

use crate::bytes::Record;
use crate::event::{Event, EventKind, LogEvent, ProducerEvent};
use crate::ids::PartitionId;
use crate::world::World;

/// Stands in for a record's key, so that a frame copies no keys.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct KeyHash(pub u32);

impl KeyHash {
    /// FNV-1a.
    #[must_use]
    pub fn new(key: &[u8]) -> Self {
        KeyHash(key.iter().fold(0x811c_9dc5, |hash, byte| (hash ^ u32::from(*byte)).wrapping_mul(0x0100_0193)))
    }

    pub(crate) fn of(record: &Record) -> Option<Self> {
        record.key.as_deref().map(KeyHash::new)
    }

    /// The factor tells the customers of the course apart where they meet.
    fn usual_colour(self) -> usize {
        let hash = (self.0 ^ (self.0 >> 15)).wrapping_mul(0xb243_fd3f);
        (hash ^ (hash >> 12)) as usize % KeyColours::COUNT
    }
}

/// The colours of the keys in compacted logs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct KeyColours(Vec<(KeyHash, usize)>);

impl KeyColours {
    pub const COUNT: usize = 5;
    /// For a picture without a compacted log.
    pub const USUAL: &'static KeyColours = &KeyColours(Vec::new());

    /// For one compacted log, with its keys in order.
    #[must_use]
    pub fn of_log(keys: &[KeyHash]) -> Self {
        let mut colours = KeyColours::default();
        colours.add_log(keys);
        colours
    }

    #[must_use]
    pub fn of(&self, key: KeyHash) -> usize {
        self.assigned(key).unwrap_or_else(|| key.usual_colour())
    }

    fn assigned(&self, key: KeyHash) -> Option<usize> {
        self.0.iter().find(|(other, _)| *other == key).map(|(_, colour)| *colour)
    }

    fn add_log(&mut self, keys: &[KeyHash]) {
        let mut taken = Vec::from_iter(keys.iter().filter_map(|key| self.assigned(*key)));
        for &key in keys {
            let mut choices = [key.usual_colour()].into_iter().chain(0..Self::COUNT);
            if let (None, Some(colour)) = (self.assigned(key), choices.find(|colour| !taken.contains(colour))) {
                taken.push(colour);
                self.0.push((key, colour));
            }
        }
    }
}

/// A fold over a run's events: as many keys of each partition as there are colours, in the order in which they were
/// first sent. A cleaning changes the order in a log, but not this one.
#[derive(Clone, Debug, Default)]
pub(crate) struct FirstKeys(BTreeMap<PartitionId, Vec<KeyHash>>);

impl FirstKeys {
    pub(crate) fn push(&mut self, event: &Event) {
        let partition = event.partition.unwrap_or(PartitionId::FIRST);
        match &event.kind {
            _ if partition.topic.is_internal() => {}
            EventKind::Producer(_, ProducerEvent::RecordAccumulated { record, .. }) => {
                self.add(partition, record.key.iter().map(|key| KeyHash::new(key.as_bytes())));
            }
            // A real client's records are first seen here.
            EventKind::Log(LogEvent::BatchAppended { batch, .. }) if !batch.batch.attributes.is_control() => {
                self.add(partition, batch.batch.records.iter().filter_map(KeyHash::of));
            }
            _ => {}
        }
    }

    fn add(&mut self, partition: PartitionId, mut new: impl Iterator<Item = KeyHash>) {
        let keys = self.0.entry(partition).or_default();
        while keys.len() < KeyColours::COUNT
            && let Some(key) = new.find(|key| !keys.contains(key))
        {
            keys.push(key);
        }
    }

    /// For a picture of these partitions.
    pub(crate) fn colours(&self, world: &World, partitions: impl Iterator<Item = PartitionId>) -> KeyColours {
        let mut colours = KeyColours::default();
        for (id, keys) in partitions.filter_map(|id| Some((id, self.0.get(&id)?))) {
            if world.partition(id).state.known.values().any(|it| it.log.is_some_and(|log| log.cleanup.compacts())) {
                colours.add_log(keys);
            }
        }
        colours
    }
}
