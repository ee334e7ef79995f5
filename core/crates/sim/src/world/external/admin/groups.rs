//! Listing, describing and deleting groups and their offsets (Kafka: `GroupCoordinatorShard`).

use super::{Channel, Writes, each};
use crate::client::ErrorCode;
use crate::client::admin::{AdminResult, GroupDescription, GroupListing, OffsetDeleteRequest};
use crate::command::Acks;
use crate::event::{ConnectionEventKind, EventKind, GroupEvent};
use crate::groups::{Coordinated, GroupRecord, GroupTurn, topic_handle};
use crate::ids::{BrokerId, GroupId, PartitionId, TopicName};
use crate::pairs::InOrder;
use crate::records::OffsetCommit;
use crate::world::coordinator::offsets::group_called;
use crate::world::external::handles::check_name;
use crate::world::{Acting, World};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The record key of each committed offset.
type OffsetKeys = BTreeMap<PartitionId, Vec<u8>>;

pub(super) struct StoredGroup {
    home: PartitionId,
    group: Coordinated,
    offsets: OffsetKeys,
}

impl World {
    /// The groups in a partition of `__consumer_offsets`. An idle one may only be in the log, and a new one only in
    /// memory.
    fn stored_groups(&self, broker: BrokerId, home: PartitionId) -> BTreeMap<String, StoredGroup> {
        let (ids, mut found) = (self.topic_ids(), BTreeMap::<String, (Vec<GroupRecord>, OffsetKeys)>::new());
        let batches = self.replica(broker, home).into_iter().flat_map(|replica| replica.log.batches());
        for record in batches.filter(|it| !it.batch.attributes.is_control()).flat_map(|it| &it.batch.records) {
            let key = record.key.as_deref().unwrap_or_default();
            if let Some((name, topic, index)) = OffsetCommit::read_key(key) {
                let (Some(topic), Ok(index)) = (TopicName::handle(&topic), index.try_into()) else { continue };
                let (offsets, id) = (&mut found.entry(name).or_default().1, PartitionId { topic, index });
                if record.is_tombstone() {
                    offsets.remove(&id);
                } else {
                    offsets.insert(id, key.to_vec());
                }
            } else if let Some((name, record)) = GroupRecord::read(key, record.value.as_deref(), &ids) {
                found.entry(name).or_default().0.push(record.map_topics(&topic_handle));
            }
        }
        for index in self.groups_of(broker).into_iter().flat_map(|groups| groups.keys()) {
            if self.partition_of_group(GroupId::Named(*index)) == Some(home) {
                found.entry(self.names.resolve(index)).or_default();
            }
        }
        let groups = found.into_iter().filter_map(|(name, (records, offsets))| {
            let loaded = || Coordinated::load(records, &self.topics_known_to(broker), &ids, self.timings(), self.tick);
            let simple = || (!offsets.is_empty()).then(|| Coordinated::classic(self.timings(), self.tick));
            let group = self.group_named(broker, &name).cloned().or_else(loaded).or_else(simple)?;
            Some((name, StoredGroup { home, group, offsets }))
        });
        groups.in_order()
    }

    pub(super) fn stored_group(&self, broker: BrokerId, name: &str) -> AdminResult<Option<StoredGroup>> {
        Ok(self.stored_groups(broker, self.coordinated_partition(broker, TopicName::OFFSETS, name)?).remove(name))
    }

    pub(super) fn list_groups(&self, broker: BrokerId) -> Vec<GroupListing> {
        let homes = self.partitions_of(TopicName::OFFSETS).filter(|home| self.leads(broker, *home).is_some());
        let groups = homes.flat_map(|home| self.stored_groups(broker, home));
        groups
            .map(|(name, stored)| stored.group.describe(&name, &self.names).listing)
            .chain(self.list_share_groups(broker))
            .collect()
    }

    pub(super) fn describe_group(
        &self,
        broker: BrokerId,
        name: &str,
        is_classic: bool,
    ) -> AdminResult<GroupDescription> {
        if !is_classic {
            check_name(name, ErrorCode::InvalidGroupId)?;
        }
        let problem = match self.stored_group(broker, name)?.map(|stored| stored.group.describe(name, &self.names)) {
            Some(group) if group.listing.is_classic == is_classic => {
                let assigned = group.members.iter().flat_map(|it| it.assignment.iter().chain(&it.target_assignment));
                let topics: BTreeSet<_> = assigned.map(|it| &it.topic).in_order();
                let id = |name: &String| {
                    Some((name.clone(), self.metadata_cache(broker).topic_id(TopicName::handle(name)?)?))
                };
                return Ok(GroupDescription { topic_ids: topics.into_iter().filter_map(id).collect(), ..group });
            }
            None if !self.is_share_group(name) => "not found",
            _ if is_classic => "is not a classic group",
            _ => "is not a consumer group",
        };
        Err(ErrorCode::GroupIdNotFound.because(format!("Group {name} {problem}.")))
    }
}

impl Acting<'_> {
    pub(super) fn delete_group(&mut self, channel: Channel, name: &str, writes: &mut Writes) -> AdminResult<()> {
        let broker = channel.broker;
        if self.world.is_share_group(name) {
            return self.delete_share_group(broker, name);
        }
        let stored = self.world.stored_group(broker, name)?.ok_or(ErrorCode::GroupIdNotFound)?;
        stored.group.empty_since().ok_or(ErrorCode::NonEmptyGroup)?;
        // The last member's departure is still being replicated, and its response needs the group.
        if stored.group.waiting().any(|request| self.world.is_delayed(broker, stored.home, request)) {
            return Err(ErrorCode::CoordinatorLoadInProgress.into());
        }
        self.write_tombstones(channel, name, &stored, &stored.group.tombstones(), writes)?;
        if let Some(GroupId::Named(group)) = group_called(&self.world.names, name) {
            let coordinated = Arc::new(stored.group);
            self.emit(EventKind::Group(GroupEvent::GroupTurned {
                broker,
                group,
                turn: GroupTurn::Deleted,
                coordinated,
            }));
        }
        Ok(())
    }

    pub(super) fn delete_group_offsets(
        &mut self,
        channel: Channel,
        request: &OffsetDeleteRequest,
        writes: &mut Writes,
    ) -> AdminResult<Vec<AdminResult<()>>> {
        check_name(&request.group_id, ErrorCode::InvalidGroupId)?;
        let mut stored =
            self.world.stored_group(channel.broker, &request.group_id)?.ok_or(ErrorCode::GroupIdNotFound)?;
        if stored.group.empty_since().is_none()
            && stored.group.as_classic().is_some_and(|it| it.protocol().0 != "consumer")
        {
            return Err(ErrorCode::NonEmptyGroup.into());
        }
        let mut kept = std::mem::take(&mut stored.offsets);
        let results = each(&request.partitions, |name| {
            let (id, _) = self.world.metadata_cache(channel.broker).partition(&name.into())?;
            if stored.group.is_subscribed_to(id.topic) {
                return Err(ErrorCode::GroupSubscribedToTopic.into());
            }
            stored.offsets.extend(kept.remove_entry(&id));
            Ok(())
        });
        if !stored.offsets.is_empty() {
            self.write_tombstones(channel, &request.group_id, &stored, &[], writes)?;
        }
        Ok(results)
    }

    /// Deletes the stored group's offsets, and appends these records in the same batch.
    fn write_tombstones(
        &mut self,
        channel: Channel,
        name: &str,
        stored: &StoredGroup,
        records: &[GroupRecord],
        writes: &mut Writes,
    ) -> AdminResult<()> {
        let (broker, ids) = (channel.broker, self.world.topic_ids());
        let offsets = stored.offsets.values().map(|key| (key.clone(), None));
        let batch = Arc::new(self.world.written(offsets.chain(records.iter().map(|it| it.to_bytes(name, &ids)))));
        let appended = self.on(stored.home, |acting| acting.take_batch(broker, &batch, Acks::All));
        let (base, _) = appended.map_err(|_| ErrorCode::CoordinatorNotAvailable)?;
        self.on(stored.home, |acting| acting.serve_waiting_fetches(broker));
        writes.push((stored.home, base.plus(batch.names.len() as i64)));
        if let Some(group) = group_called(&self.world.names, name) {
            for &partition in stored.offsets.keys() {
                self.emit_on(channel, ConnectionEventKind::OffsetDeleted { group, partition });
            }
        }
        Ok(())
    }
}
