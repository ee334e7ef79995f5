//! What a learner sees at a moment, as 32 bits that links carry: who leads, who is in sync, what the logs hold, the
//! marks, where each reader is and what it has counted.
//!
//! It is read off the frame, not the world, and leaves out time, messages and every word, so that a better engine has
//! another picture only where the cluster itself is in another state. Links keep it for years: a new field of a frame
//! stays out of it.

use crate::frame::group_records::is_group_key;
use crate::frame::{CellKind, ReaderMarkKind, ReplicaRole, Tape, TapeId, Window, of_world, readable};
use crate::groups::GroupRecord;
use crate::ids::TopicName;
use crate::records::{ConsumerGroupRecord, TopicIds};
use crate::world::World;
use kafka_lab_sim::fingerprint::Fingerprint;

/// The picture of this world.
pub(super) fn picture(world: &World) -> u32 {
    let mut frame = of_world(world, Window::ALL);
    frame.tapes.iter_mut().for_each(|tape| undecode_group_records(world, tape));
    let mut into = Fingerprint::default();
    frame.tapes.iter().for_each(|tape| feed_tape(tape, &mut into));
    for table in frame.actors.iter().filter_map(|actor| actor.table.as_ref()) {
        into.count(table.rows.len());
        for (key, row) in &table.rows {
            into.bytes(key.as_bytes());
            into.number(*row);
        }
    }
    u32::try_from(into.finish() & u64::from(u32::MAX)).unwrap_or(0)
}

/// A picture has a group's records as raw text, so that saved links don't depend on how frames word them.
fn undecode_group_records(world: &World, tape: &mut Tape) {
    if !matches!(tape.id, TapeId::Partition(id) if id.topic == TopicName::OFFSETS) {
        return;
    }
    let Some((view, holder)) = tape.id.locate(world.default_partition()) else { return };
    let Some(broker) = view.broker(holder) else { return };
    for cell in tape.cells.iter_mut().filter(|cell| matches!(cell.kind, CellKind::Record | CellKind::Tombstone)) {
        let mut records = broker.log.batches_from(cell.offset).take(1).flat_map(|batch| &batch.batch.records);
        let Some(record) = records.find(|record| record.offset == cell.offset) else { continue };
        if let Some(key) = record.key.as_deref().filter(|key| is_group_key(key)) {
            let value = record.value.as_deref();
            let normalised = with_default_assignor(key, value);
            (cell.key, cell.value) = (Some(readable(key)), normalised.as_deref().or(value).map(readable));
        }
    }
}

/// The value of a member's record. In saved pictures, a member that chose no assignor names the default.
fn with_default_assignor(key: &[u8], value: Option<&[u8]>) -> Option<Vec<u8>> {
    let (group, mut record) = GroupRecord::read(key, value, &TopicIds::new())?;
    let GroupRecord::Consumer(ConsumerGroupRecord::Member { is: member, .. }) = &mut record else { return None };
    if member.classic.is_none() {
        member.assignor.get_or_insert_with(|| "uniform".to_owned());
    }
    record.to_bytes(&group, &TopicIds::new()).1
}

/// Topics had numbers before they had names: t1, t2.
fn number_of(topic: TopicName) -> Option<u8> {
    topic.as_str().strip_prefix('t')?.parse().ok()
}

fn feed_tape(tape: &Tape, into: &mut Fingerprint) {
    match tape.id {
        TapeId::Broker(id) => into.number(id.0),
        TapeId::Partition(id) => {
            match number_of(id.topic) {
                Some(number) => into.number(number),
                None => into.bytes(id.topic.as_str().as_bytes()),
            }
            into.number(id.index);
        }
        TapeId::File(_) => {}
    }
    into.flag(tape.role == ReplicaRole::Leader);
    into.flag(tape.in_sync);
    into.flag(tape.standing.as_ref().is_some_and(|standing| standing.health.is_down()));
    [tape.log_start, tape.high_watermark, tape.log_end].iter().for_each(|offset| into.number(offset.0));
    into.count(tape.epochs.len());
    for band in &tape.epochs {
        into.number(band.epoch.0);
        into.number(band.start.0);
    }
    into.count(tape.cells.len());
    for cell in &tape.cells {
        into.number(cell.offset.0);
        into.optional_bytes(cell.key.as_deref().map(str::as_bytes));
        into.optional_bytes(cell.value.as_deref().map(str::as_bytes));
    }
    into.count(tape.marks.len());
    for mark in &tape.marks {
        into.number(mark.consumer.0);
        into.flag(mark.kind == ReaderMarkKind::Committed);
        into.number(mark.offset.0);
    }
}
