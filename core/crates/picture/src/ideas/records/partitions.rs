//! How a key chooses a partition, and what follows for ordering and for load.

use std::collections::BTreeSet;

use super::{Context, Log, announce, clear_pending, draw, flow, logs, next_sent, only, partition_of, sent};
use crate::command::Link;
use crate::event::{ConsumerEvent, EventKind};
use crate::frame::picture::{Annotation, Chip, Counter, Focus, Host, Instrument, Parcel, Tone};
use crate::frame::{Cell, Frame, ReaderMark, ReaderMarkKind};
use crate::ideas::parse_subject;
use crate::ids::{PartitionId, ProducerIndex};
use crate::queries::is_down;
use crate::rules::librdkafka_partition::librdkafka_partition;
use crate::rules::partition_for_key::{murmur2, partition_for_key, to_positive};
use crate::seam::{Part, Question};
use crate::words::{count, counted, partition_name};
use crate::world::World;

/// A record, and the partition that it went to.
struct Choice {
    producer: ProducerIndex,
    record: Parcel,
    partition: PartitionId,
    /// How many partitions the producer knew of at the time.
    partitions: u32,
}

/// The step's latest, while its producer is running.
fn last_choice(context: &Context<'_>) -> Option<Choice> {
    let choice = context.events().iter().enumerate().skip(context.step_start).rev().find_map(|(moment, event)| {
        let ((producer, record), partition) = (sent(event)?, partition_of(event));
        let known = context.run.world_at(moment).known_partitions(producer, partition.topic);
        Some(Choice { producer, record, partition, partitions: known.len().try_into().ok()? })
    });
    choice.filter(|choice| !is_down(context.world, choice.producer))
}

/// Custom code gets the signed hash, and may do anything with it.
fn custom_steps(hash: i32) -> Vec<Counter> {
    vec![Counter::new("hash of key", hash.to_string(), Tone::Normal), Counter::new("your code", "fn", Tone::Normal)]
}

/// Draws the call of a custom partitioner that is about to take effect, or that stopped the run.
fn current_call(context: &Context<'_>, frame: &mut Frame) -> Option<()> {
    let call = context.run.end().decisions().into_iter().rfind(|call| call.moment <= context.moment);
    let call = call.filter(|call| !context.asking && (call.moment == context.moment || call.answer.is_err()))?;
    let Question::PartitionForKey { hash, .. } = call.question else { return None };
    let (producer, record) = context.run.events().iter().skip(call.moment).find_map(|event| sent(event))?;
    let mut steps = custom_steps(hash);
    steps.push(match &call.answer {
        Ok(partition) => Counter::new("partition", partition.to_string(), Tone::Accent),
        Err(_) => Counter::new("partition", "none", Tone::Danger),
    });
    clear_pending(frame, producer);
    draw::caption(frame, format!("The producer asks your code where to send {}.", draw::record_name(&record)));
    flow(frame, producer, Some(record), steps);
    Some(())
}

/// Key, hash and partition of the step's latest record. Until there is one, or while a question is open, it shows
/// the next record without the result.
pub(super) fn hash(context: &Context<'_>, _: &[&str], frame: &mut Frame) {
    let is_custom = context.world.replaces(Part::PartitionForKey);
    if is_custom && current_call(context, frame).is_some() {
        return;
    }
    let Some(Choice { producer, record, partition, partitions }) = last_choice(context).filter(|_| !context.asking)
    else {
        if let Some((producer, record)) = next_sent(context).filter(|(id, _)| draw::is_drawn(frame, *id)) {
            flow(frame, producer, Some(record), vec![Counter::new("partition", "?", Tone::Quiet)]);
        }
        return;
    };
    clear_pending(frame, producer);
    let (key, index) = (record.key.clone(), partition.index);
    let state = context.world.producers.get(&producer);
    let sticky = state.and_then(|state| Some((state.sticky.get(&partition.topic)?, state.settings.batch_size_bytes)));
    let mut steps = match &key {
        Some(key) if is_custom => custom_steps(murmur2(key.as_bytes())),
        Some(key) if partition_for_key(key.as_bytes(), partitions) == Some(index.into()) => {
            let hash = counted(to_positive(murmur2(key.as_bytes())).into());
            draw::caption(frame, format!("Dividing {hash} by {partitions} leaves {index}."));
            let modulo = Counter::new("modulo", format!("%{partitions}"), Tone::Normal);
            vec![Counter::new("hash of key", hash, Tone::Normal), modulo]
        }
        Some(_) => vec![Counter::new("chosen by", "program", Tone::Warning)],
        None => vec![Counter::new("", "no key", Tone::Normal)],
    };
    steps.push(Counter::new("partition", index, Tone::Accent));
    flow(frame, producer, Some(record), steps);
    if let Some((sticky, limit)) = sticky.filter(|(sticky, _)| key.is_none() && sticky.index == index) {
        let text = format!("{} of {} bytes", counted(sticky.produced_bytes), counted(limit.into()));
        let fill = (sticky.produced_bytes.cast_signed(), limit.into());
        draw::gauge(frame, producer, "switches when full:", text, fill, Tone::Accent);
    }
    let leader = context.world.partition(partition).leader();
    frame.picture.chosen_link = leader.map(|(leader, _)| Link { from: producer.into(), to: leader.id.into() });
    let mut earlier = None;
    for log in logs(context.world, frame).iter().filter(|log| log.partition.topic == partition.topic) {
        for cell in log.tape.cells.iter().filter(|cell| cell.key == key && cell.record.is_some()) {
            let has_moved = key.is_some() && log.partition != partition;
            log.ring(frame, cell.offset, if has_moved { Tone::Warning } else { Tone::Accent });
            earlier = earlier.or(has_moved.then_some(log.partition));
        }
    }
    if let Some((key, earlier)) = key.zip(earlier) {
        let detail = format!("the older records stay in {}", partition_name(earlier));
        announce(frame, producer, format!("{key} moved to {}", partition_name(partition)), detail, Tone::Warning);
    }
}

/// The number of partitions that the first keyed record's producer knew of then, and knows of now.
fn partition_counts(context: &Context<'_>) -> Option<[u32; 2]> {
    let mut sends = context.events().iter().enumerate().filter_map(|(moment, event)| Some((moment, sent(event)?)));
    let (moment, (producer, _)) = sends.find(|(_, (_, record))| record.key.is_some())?;
    let known = |world: &World| world.known_partitions(producer, context.partition().id.topic).len() as u32;
    let counts = [known(&context.run.world_at(moment)), known(context.world)];
    (!context.world.replaces(Part::PartitionForKey)).then_some(counts)
}

/// The subject that the arguments name, or else the bottom of the picture.
fn host_named(args: &[&str]) -> Host {
    if let Some(Focus::Host(host)) = parse_subject(&args.join(" ")) { host } else { Host::Bottom }
}

/// The keys so far, by the partition that they would now be sent to. Those that have moved stand out.
pub(super) fn keys(context: &Context<'_>, args: &[&str], frame: &mut Frame) {
    let (Some([before, now]), host) = (partition_counts(context), host_named(args)) else { return };
    let all = BTreeSet::from_iter(context.events().iter().filter_map(|event| sent(event)?.1.key));
    for index in 0..now {
        let mut chips = Vec::new();
        for key in all.iter().filter(|key| partition_for_key(key.as_bytes(), now) == Some(index)) {
            let home = partition_for_key(key.as_bytes(), before).filter(|home| *home != index);
            if let Some(home) = home {
                draw::speak(frame, &host, &format!("The key {key} has moved from partition {home} to {index}"));
            }
            chips.push(Chip { text: key.clone(), solid: true, tone: home.map_or(Tone::Quiet, |_| Tone::Warning) });
        }
        let label = if index == 0 { "keys for partition 0:".to_owned() } else { format!("for {index}:") };
        frame.picture.add(host.clone(), Instrument::Chips { label, chips });
    }
}

/// How many of the keys `key-0` to `key-999` the added partitions move.
pub(super) fn moved_share(context: &Context<'_>, args: &[&str], frame: &mut Frame) {
    const SAMPLE: i64 = 1_000;
    let Some([before, now]) = partition_counts(context).filter(|[before, now]| before != now) else { return };
    let moves = |key: &String| partition_for_key(key.as_bytes(), before) != partition_for_key(key.as_bytes(), now);
    let moved = (0..SAMPLE).map(|number| format!("key-{number}")).filter(moves).count() as i64;
    draw::gauge(frame, host_named(args), "", format!("{moved} of 1,000 keys move"), (moved, SAMPLE), Tone::Warning);
}

/// Where the Java client and librdkafka send the step's latest key.
pub(super) fn librdkafka(context: &Context<'_>, _: &[&str], frame: &mut Frame) {
    let Some(Choice { producer, record, partitions, .. }) = last_choice(context) else { return };
    let Some(key) = record.key.clone() else { return };
    let (java, other) =
        (partition_for_key(key.as_bytes(), partitions), librdkafka_partition(key.as_bytes(), partitions));
    clear_pending(frame, producer);
    flow(frame, producer, Some(record), Vec::new());
    draw::counter(frame, producer, "Java's partition", java, Tone::Accent);
    draw::counter(
        frame,
        producer,
        "librdkafka's partition",
        other,
        if java == other { Tone::Accent } else { Tone::Danger },
    );
}

impl Log {
    fn slowest_reader(&self) -> Option<&ReaderMark> {
        self.tape.marks.iter().filter(|mark| mark.kind == ReaderMarkKind::Position).min_by_key(|mark| mark.offset)
    }

    /// The records before and after the slowest reader's position.
    fn read_and_unread(&self) -> (&[Cell], &[Cell]) {
        let (Some(reader), cells) = (self.slowest_reader(), &self.tape.cells) else { return (&[], &[]) };
        cells.split_at(cells.partition_point(|cell| cell.offset < reader.offset))
    }
}

/// A record of this step that has been read while an earlier one from the same producer waits in another partition.
pub(super) fn overtaking(context: &Context<'_>, _: &[&str], frame: &mut Frame) {
    let logs = logs(context.world, frame);
    let read = logs.iter().filter_map(|log| Some((log, log.read_and_unread().0.last()?)));
    let unread = logs.iter().filter_map(|log| Some((log, log.read_and_unread().1.first()?)));
    let Some((fast, newer)) = read.max_by_key(|(_, cell)| cell.record) else { return };
    let Some((slow, older)) = unread.min_by_key(|(_, cell)| cell.record) else { return };
    let is_new = context.step_events().iter().filter_map(|event| sent(event)).any(|(_, it)| it.record == newer.record);
    // A reader may have jumped over it.
    let was_read = context.step_events().iter().any(|event| match &event.kind {
        EventKind::Consumer(_, ConsumerEvent::RecordsRead { records, .. }) => {
            records.iter().any(|(_, id)| Some(*id) == newer.record)
        }
        _ => false,
    });
    if !is_new
        || !was_read
        || !older.record.zip(newer.record).is_some_and(|(old, new)| old.producer == new.producer && old < new)
    {
        return;
    }
    let (detail, tone) = match older.key.is_some() && older.key == newer.key {
        true => ("the same key, but out of sequence", Tone::Danger),
        false => ("partitions don't wait for each other", Tone::Warning),
    };
    for (log, cell, label) in [(slow, older, "sent earlier, still waiting"), (fast, newer, "sent later, already read")]
    {
        log.ring(frame, cell.offset, tone);
        draw::span(frame, &log.tape.id, only(cell.offset), label, tone);
    }
    let [newer, older] = [newer, older].map(|cell| draw::record_name(&cell.into()));
    announce(frame, slow.leader.max(fast.leader), format!("{newer} overtook {older}"), detail, tone);
}

/// The records that wait for each partition's reader.
pub(super) fn backlog(context: &Context<'_>, _: &[&str], frame: &mut Frame) {
    /// Fewer records than this aren't worth a headline.
    const HOT: usize = 3;
    for log in logs(context.world, frame) {
        let (Some(reader), (_, unread)) = (log.slowest_reader(), log.read_and_unread()) else {
            abandoned(context, &log, frame);
            continue;
        };
        let keys: Vec<_> = unread.iter().map(|cell| cell.key.as_deref()).collect();
        if keys.len() >= HOT {
            let shared = keys[0].filter(|_| keys.iter().all(|key| *key == keys[0]));
            let detail = shared.map(|key| format!("all of them have the key {key}")).unwrap_or_default();
            let headline = format!("{} has {} to read", reader.consumer, count(keys.len(), "order"));
            announce(frame, log.leader, headline, detail, Tone::Danger);
        }
        let (offsets, label) = (reader.offset..log.tape.log_end, format!("{} to read", keys.len()));
        draw::annotate(frame, &log.tape.id, Annotation::Region { offsets, label, tone: Tone::Danger });
    }
}

/// The records that wait for whoever reads this partition next, starting at its committed offset.
fn abandoned(context: &Context<'_>, log: &Log, frame: &mut Frame) {
    let Some(&from) = context.world.partition(log.partition).state.committed.values().min() else { return };
    let offsets = from..log.tape.log_end;
    let label = format!("{} to read, no reader", offsets.end.0 - from.0);
    draw::annotate(frame, &log.tape.id, Annotation::Region { offsets, label, tone: Tone::Danger });
}
