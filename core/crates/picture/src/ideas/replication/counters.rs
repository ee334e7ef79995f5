//! Sequence numbers, producer epochs and generations, and the checks that use them.

use super::writes::{Outcome, Write};
use super::{Context, draw, parcels};
use crate::event::{EventKind, NetworkEvent};
use crate::frame::picture::{Annotation, Parcel, Tone, Verdict};
use crate::frame::{Frame, TapeId, Term};
use crate::ids::{BrokerId, Offset, ProducerId, ProducerIdAndEpoch};
use crate::words::{Noun, Sentence};
use crate::world::{Body, ErrorCode, PartitionView, Replica, StoredBatch};

/// The leaders' logs in the frame, without those of internal topics.
pub(super) fn leader_logs<'a>(view: PartitionView<'a>, frame: &Frame) -> Vec<(TapeId, BrokerId, &'a Replica)> {
    let logs = frame.tapes.iter().filter_map(|tape| {
        let (leader, replica) = match tape.id {
            TapeId::Partition(id) if !id.topic.is_internal() => view.world.leader_of(id)?,
            // One of several partitions may be unfolded, and the frame doesn't say which.
            TapeId::Broker(id) if view.world.partitions().len() == 1 => {
                view.world.leader_of(view.id).filter(|(leader, _)| *leader == id)?
            }
            _ => return None,
        };
        Some((tape.id.clone(), leader, replica))
    });
    logs.collect()
}

/// Each idempotent producer's id, epoch and last sequence number. The arguments are the labels to emphasise.
pub(super) fn producer_counters(context: &Context<'_>, args: &[&str], frame: &mut Frame) {
    let world = context.world;
    let tone = |label| if args.contains(&label) { Tone::Accent } else { Tone::Quiet };
    for producer in world.producers.values().filter(|producer| producer.settings.idempotence) {
        let id = producer.id;
        if !draw::is_drawn(frame, id) {
            continue;
        }
        // Sequence numbers are per partition.
        let write = Write::latest(context, &|node| node == id.into());
        let partition = write.as_ref().map_or(context.partition().id, |write| write.partition);
        let sequences = world.partition(partition).producer(id).map(|producer| producer.sequences());
        let sequences = sequences.filter(|state| !producer.ended && state.producer != ProducerIdAndEpoch::NONE);
        let identity = sequences.as_ref().map(|state| state.producer);
        let is_replaced = identity.is_some_and(|own| {
            world.producers.values().any(|other| other.had.id == own.id && other.had.epoch > own.epoch)
        });
        draw::clear_notes(frame, id);
        draw::counter(frame, id, "id", identity.map(|own| own.id), tone("id"));
        if context.terms.contains(Term::ProducerEpoch) {
            let tone = if is_replaced { Tone::Danger } else { tone("epoch") };
            draw::counter(frame, id, "epoch", identity.map(|own| own.epoch), tone);
        }
        let last_sent = sequences.map(|state| state.next - 1).filter(|sequence| *sequence >= 0);
        // A refusal rolls back the producer's count.
        let refused = write.filter(|_| is_replaced).map(|write| write.batch.batch.base_sequence);
        draw::counter(frame, id, "sequence", refused.or(last_sent), tone("sequence"));
        for actor in frame.actors.iter_mut().filter(|actor| actor.id == id.into()) {
            actor.pending.clear();
            actor.lines.extend(is_replaced.then(|| Sentence::new().noun(Noun::Danger, "zombie")));
        }
    }
}

/// The producer id and sequence number under each record. With `epoch`, the epoch under transactional ones instead.
pub(super) fn stamps(context: &Context<'_>, args: &[&str], frame: &mut Frame) {
    for (log, _, replica) in leader_logs(context.partition(), frame) {
        let batches = replica.log.batches().map(|stored| &stored.batch);
        for batch in batches.filter(|batch| batch.producer_id != ProducerId::NONE) {
            for record in &batch.records {
                let sequence = i64::from(batch.base_sequence) + record.offset.0 - batch.base_offset.0;
                let lines = match args {
                    ["epoch"] if batch.attributes.is_transactional() => vec![format!("ep. {}", batch.producer_epoch)],
                    [] if !batch.attributes.is_control() => {
                        vec![format!("id {}", batch.producer_id), format!("seq {sequence}")]
                    }
                    _ => continue,
                };
                draw::annotate(frame, &log, Annotation::Stamp { at: record.offset, lines, tone: Tone::Accent });
            }
        }
    }
}

/// The latest record that repeats an earlier key and value, and why the broker took it. Replaces other verdicts.
pub(super) fn repeats(context: &Context<'_>, _: &[&str], frame: &mut Frame) {
    for (log, leader, replica) in leader_logs(context.partition(), frame) {
        let aborted = replica.aborted(replica.log.log_start, replica.log.log_end());
        let stable = replica.log.batches().filter(|batch| batch.next_offset() <= replica.last_stable_offset());
        let mut records: Vec<(Offset, Parcel, &StoredBatch)> = Vec::new();
        for batch in stable.filter(|batch| batch.is_for_reader(&aborted)) {
            records.extend(parcels(batch).map(|(offset, record)| (offset, record, &**batch)));
        }
        let Some((at, record, batch)) = records.pop() else { continue };
        let original = records.iter().rfind(|(_, other, _)| (&other.key, &other.value) == (&record.key, &record.value));
        let Some((first_at, first, first_batch)) = original else { continue };
        let (old, new) = (first_batch.batch.producer_id, batch.batch.producer_id);
        let detail = if first.record == record.record {
            "the retry looked like a new write".into()
        } else if old == new
            && new != ProducerId::NONE
            && first_batch.batch.producer_epoch == batch.batch.producer_epoch
        {
            // One producer has given them different sequence numbers, so they are two records that look alike.
            continue;
        } else if old != new && ![old, new].contains(&ProducerId::NONE) {
            format!("sent as id {old}, then as id {new}")
        } else {
            "it was sent twice".into()
        };
        for at in [*first_at, at] {
            draw::annotate(frame, &log, Annotation::Ring { at, tone: Tone::Danger });
        }
        let from =
            record.record.map(|id| id.producer.into()).filter(|node| frame.actors.iter().any(|at| at.id == *node));
        let verdict = draw::headline(leader, "stored twice", detail, Tone::Danger);
        frame.picture.verdicts.clear();
        let caption = format!("{} is in the log twice, at offsets {first_at} and {at}.", draw::record_name(&record));
        draw::verdict(frame, Verdict { from, record: Some(record), ..verdict });
        draw::caption(frame, caption);
    }
}

/// The latest epoch that the partition has seen from a producer id, and the comparison that refuses an older one.
pub(super) fn epoch_check(context: &Context<'_>, _: &[&str], frame: &mut Frame) {
    let Some(write) = Write::latest(context, &|node| draw::is_drawn(frame, node)) else { return };
    let (id, sent) = (write.batch.batch.producer_id, write.batch.batch.producer_epoch);
    let Some((leader, replica)) = context.world.leader_of(write.partition) else { return };
    let latest = replica.producers.producers.get(&id).map(|entry| entry.epoch);
    let is_refused = write.outcome == Outcome::Refused(ErrorCode::InvalidProducerEpoch);
    draw::counter(frame, leader, "epoch seen", latest, if is_refused { Tone::Danger } else { Tone::Accent });
    if is_refused {
        let headline = match latest.filter(|latest| sent < *latest) {
            Some(latest) => format!("refused: {sent} is older than {latest}"),
            None => "refused".into(),
        };
        write.show(frame, write.verdict(headline, ErrorCode::InvalidProducerEpoch.name().into(), Tone::Danger));
    }
}

/// Each group member's generation, and a transaction's offsets that the group's coordinator has refused.
pub(super) fn generations(context: &Context<'_>, _: &[&str], frame: &mut Frame) {
    let members = || {
        let consumers = context.world.consumers.values();
        consumers.filter_map(|consumer| {
            Some((consumer.id, consumer.settings.member?.group, consumer.membership.as_ref()?.member.epoch))
        })
    };
    for (id, group, generation) in members() {
        let is_stale = members().any(|(_, other, newer)| other == group && newer > generation);
        let tone = if is_stale { Tone::Danger } else { Tone::Accent };
        draw::clear_notes(frame, id);
        draw::counter(frame, id, "generation", Some(generation).filter(|generation| *generation > 0), tone);
    }
    let response = context.step_events().iter().rev().find_map(|event| {
        let EventKind::Network(NetworkEvent::MessageSent { message, .. }) = &event.kind else { return None };
        let Body::TxnOffsetCommitResponse { request, answer } = message.body else { return None };
        Some((request, answer))
    });
    if let Some((request, Err(error))) = response {
        let verdict = draw::headline(request.to, "the offset is refused", error.name().into(), Tone::Danger);
        draw::verdict(frame, Verdict { from: Some(request.from), blocked: true, ..verdict });
    }
}
