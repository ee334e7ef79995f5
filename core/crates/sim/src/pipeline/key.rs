//! What of a moment matters for how it goes on, and for the promises. How it came about does not: a log is a history,
//! and two histories may come to the same.

use super::key_part::KeyPart;
use super::program::results;
use super::state::PipelineState;
use crate::fingerprint::Fingerprint;
use crate::ids::{Offset, PartitionId, ProducerIdAndEpoch, ProducerIndex, TopicName};
use crate::records::OffsetCommit;
use crate::state::{Asking, Body, StoredBatch, TransactionAsk};
use crate::world::{Replica, World};
use std::collections::BTreeMap;

const OFFSETS: PartitionId = PartitionId { topic: TopicName::OFFSETS, index: 0 };

/// Two moments with the same one go on alike.
pub(super) fn key(state: &PipelineState) -> u64 {
    let mut into = Fingerprint::default();
    let world = &state.world;
    for partition in [results(), OFFSETS] {
        if let Some((_, leader)) = world.leader_of(partition) {
            feed_log(leader, partition == OFFSETS, &mut into);
        }
    }
    for (id, known) in world.brokers.values().flat_map(|broker| &broker.transactions) {
        let metadata = known.transaction.metadata();
        into.number(id.0);
        into.bytes(metadata.state.name().as_bytes());
        metadata.producer.feed(&mut into);
        into.number(metadata.last_epoch.0);
        into.count(metadata.partitions.len());
        metadata.partitions.iter().for_each(|partition| partition.feed(&mut into));
        into.count(known.markers.len());
        known.markers.keys().for_each(|partition| partition.feed(&mut into));
    }
    let mut under_way: Vec<u64> = Vec::new();
    for travel in world.network.on_the_way.values().filter(|travel| state.under_way().any(|id| id == travel.message.id))
    {
        let mut into = Fingerprint::default();
        travel.message.id.from.feed(&mut into);
        feed_request(&travel.message.body, &mut into);
        under_way.push(into.finish());
    }
    feed_sorted(under_way, &mut into);
    for program in &state.programs {
        into.number(program.next.unwrap_or(-1));
        into.flag(program.is_working);
        into.number(world.group_metadata(program.consumer).map_or(-1, |who| who.generation));
        into.number(world.default_partition().committed(program.consumer).unwrap_or(Offset(-1)).0);
        feed_producer(world, program.producer, &mut into);
    }
    feed_sorted(state.aborted.iter().map(KeyPart::key).collect(), &mut into);
    into.finish()
}

fn feed_sorted(mut all: Vec<u64>, into: &mut Fingerprint) {
    all.sort_unstable();
    into.count(all.len());
    all.into_iter().for_each(|one| into.word(one));
}

/// What a log has, in whatever order, and what becomes of it; and what it knows of its producers.
fn feed_log(leader: &Replica, is_offsets: bool, into: &mut Fingerprint) {
    let aborted = leader.aborted(leader.log.log_start, leader.log.log_end());
    let is_open = |batch: &StoredBatch| {
        let entry = leader.producers.producers.get(&batch.batch.producer_id);
        entry.and_then(|entry| entry.txn_first_offset).is_some_and(|first| first <= batch.base_offset())
    };
    let mut held = Vec::new();
    // Of what one transaction commits for a group the last one counts. What is committed the programs know.
    let mut offsets = BTreeMap::new();
    for batch in leader.log.batches().filter(|batch| batch.is_for_reader(&aborted)) {
        let open = batch.batch.attributes.is_transactional() && is_open(batch);
        for (record, name) in batch.batch.records.iter().zip(&batch.names) {
            if is_offsets {
                let key = record.key.as_deref().filter(|_| open);
                let commit = key.zip(record.value.as_deref()).and_then(|(key, value)| OffsetCommit::read(key, value));
                offsets
                    .extend(key.map(|key| ((batch.batch.producer_id, key), commit.map_or(-1, |commit| commit.offset))));
                continue;
            }
            let mut into = Fingerprint::default();
            into.flag(open);
            into.number(batch.batch.producer_id.0);
            into.optional_bytes(record.key.as_deref());
            name.feed(&mut into);
            held.push(into.finish());
        }
    }
    for ((producer, key), offset) in offsets {
        into.number(producer.0);
        into.bytes(key);
        into.number(offset);
    }
    feed_sorted(held, into);
    for (id, entry) in &leader.producers.producers {
        ProducerIdAndEpoch { id: *id, epoch: entry.epoch }.feed(into);
        into.flag(entry.txn_first_offset.is_some());
        into.number(entry.batches.back().map_or(-1, |batch| batch.last_sequence));
    }
    for (id, verification) in &leader.producers.verifications {
        into.number(id.0);
        verification.feed(into);
    }
}

fn feed_batch(batch: &StoredBatch, into: &mut Fingerprint) {
    ProducerIdAndEpoch { id: batch.batch.producer_id, epoch: batch.batch.producer_epoch }.feed(into);
    into.number(batch.batch.base_sequence);
    batch.names.iter().for_each(|name| name.feed(into));
}

fn feed_request(body: &Body, into: &mut Fingerprint) {
    match body {
        Body::Produce { batch, .. } => feed_batch(batch, into),
        Body::Transaction { id, said } => {
            into.number(id.0);
            said.feed(into);
        }
        Body::TxnOffsetCommit { said, .. } => said.feed(into),
        _ => {}
    }
}

fn feed_producer(world: &World, id: ProducerIndex, into: &mut Fingerprint) {
    let Some(at) = world.producers.get(&id).and_then(|producer| producer.transacting.as_deref()) else { return };
    at.client.identity().feed(into);
    into.number(at.ends.map_or(-1, i32::from));
    into.bytes(match at.asking {
        Asking::Idle => b"idle",
        Asking::Asked(_) => b"asked",
        Asking::BackOff { .. } | Asking::AwaitsMetadata => b"waits",
    });
    into.number(at.client.step_number());
    for ask in &at.requests {
        match ask {
            TransactionAsk::Transaction(said) => said.feed(into),
            TransactionAsk::Offsets(said) => said.feed(into),
        }
    }
    for producer in world.partition_views().filter_map(|partition| partition.producer(id)) {
        producer.unsent().for_each(|(record, _)| record.feed(into));
        producer.in_flight().for_each(|(_, batch)| feed_batch(batch, into));
        // A batch that waits for its reply goes on differently from one that waits to be sent again.
        into.count(producer.retries().count());
        producer.retries().for_each(|batch| feed_batch(batch, into));
        into.number(producer.sequences().first_of_next());
    }
}
