//! Applies changes to a handler's stores, and the steps of restoring them.

use std::sync::Arc;

use crate::application::{Entry, Store, StoreChange};
use crate::ids::{ConsumerIndex, Offset, PartitionId, Tick};
use crate::state::Restore;
use crate::world::World;

impl World {
    pub(super) fn change_store(&mut self, partition: PartitionId, id: ConsumerIndex, at: Offset, change: &StoreChange) {
        self.at_handler(id, |handler| handler.stores.entry(partition).or_default().apply(change));
        let StoreChange::AdvanceStreamTime(time) = *change else { return };
        let (group, committed) = (self.group_of(id), self.partition(partition).committed(id).unwrap_or_default());
        let times = &mut self.stores.stream_times;
        let behind = times.range((group, partition, Offset::ZERO)..(group, partition, committed));
        for key in Vec::from_iter(behind.map(|(key, _)| *key)).iter().rev().skip(1) {
            times.remove_mut(key);
        }
        times.insert_mut((group, partition, at), time);
    }

    fn stream_time_at_position(&self, partition: PartitionId, id: ConsumerIndex) -> Option<Tick> {
        let (group, position) = (self.group_of(id), self.place(id, partition)?.position);
        let mut behind = self.stores.stream_times.range((group, partition, Offset::ZERO)..(group, partition, position));
        behind.next_back().map(|(_, time)| *time)
    }

    pub(super) fn replay_into_store(&mut self, partition: PartitionId, id: ConsumerIndex, entries: &[Arc<Entry>]) {
        self.at_handler(id, |handler| {
            let store = handler.stores.entry(partition).or_default();
            for entry in entries {
                let change = handler.settings.operator.replay(Arc::clone(entry), store);
                change.iter().for_each(|change| store.apply(change));
            }
        });
    }

    fn changelog_of(&self, partition: PartitionId, id: ConsumerIndex) -> Option<PartitionId> {
        self.handler(id)?.settings.operator.changelog_of(partition)
    }

    pub(super) fn begin_restore(&mut self, id: ConsumerIndex, restore: Restore) {
        let partition = restore.store;
        let Some(changelog) = self.changelog_of(partition, id) else { return };
        self.drop_store(partition, id);
        let stream_time = self.stream_time_at_position(partition, id);
        self.at_handler(id, |handler| {
            handler.stores.insert(partition, Store { stream_time, ..Store::default() });
            handler.restoring.push(partition);
        });
        if changelog != partition {
            self.reset_leader(changelog, id.into());
        }
        self.at_place(changelog, id, |place| place.begin_restore(restore));
    }

    pub(super) fn advance_restore(&mut self, partition: PartitionId, id: ConsumerIndex, to: Offset) {
        if let Some(changelog) = self.changelog_of(partition, id) {
            self.at_place(changelog, id, |place| place.restore.iter_mut().for_each(|restore| restore.next = to));
        }
    }

    pub(super) fn end_restore(&mut self, partition: PartitionId, id: ConsumerIndex) {
        let is_restoring = self.handler(id).is_some_and(|handler| handler.restoring.contains(&partition));
        if let Some(changelog) = self.changelog_of(partition, id).filter(|_| is_restoring) {
            self.at_place(changelog, id, |place| place.restore = None);
            self.at_handler(id, |handler| handler.restoring.retain(|other| *other != partition));
        }
    }

    pub(super) fn drop_store(&mut self, partition: PartitionId, id: ConsumerIndex) {
        self.end_restore(partition, id);
        self.at_handler(id, |handler| {
            handler.stores.remove(&partition);
            if handler.settings.operator.has_changelog() {
                handler.unrestored.retain(|other| *other != partition);
            }
        });
    }

    pub(super) fn drop_stores(&mut self, id: ConsumerIndex) {
        let Some(handler) = self.handler(id) else { return };
        for partition in Vec::from_iter(handler.stores.keys().chain(&handler.unrestored).copied()) {
            self.drop_store(partition, id);
        }
    }
}
