//! A moment in words: the lines of its actors, and the whole frame as text.

use super::aging::dirty_words;
use super::members::{describe_group, member_lines};
use super::names::{broker, endpoint, key_and_value, offset, offsets, partition_first, partition_name, records};
use super::standing::{in_sync_floor, in_sync_set, standing_lines, wire_words};
use super::time::{clock, duration};
use super::{Noun, Sentence, Span};
use crate::frame::{
    Cell, CellKind, CellState, CompactionView, Frame, MetadataCell, MetadataView, ReaderMarkKind, TableView, Tape,
    TapeId, Term,
};
use crate::ids::{Endpoint, Offset, PartitionId};
use crate::state::Place;
use crate::world::{Consumer, Controller, Folded, PartitionView, Process, Producer, ProducerView, World};
use std::fmt::Write;

/// What a producer holds and waits for.
#[must_use]
pub fn producer_lines(world: &World, producer: &Producer) -> Vec<Sentence> {
    producer_lines_in(world.default_partition(), producer)
}

/// Like [`producer_lines`], for any partition.
pub(crate) fn producer_lines_in(view: PartitionView<'_>, producer: &Producer) -> Vec<Sentence> {
    // The next record that it is given is a new program's.
    if producer.ended {
        return vec![Sentence::new().noun(Noun::Danger, "not running")];
    }
    let settings = producer.settings;
    let mut lines: Vec<Sentence> = belief(view, producer.id.into()).into_iter().collect();
    let partitions = || view.world.producer_views(producer.id);
    lines.push(Sentence::new().noun(Noun::Data, format!("{ACKS}{}", settings.acks)));
    let numbered = view.producer(producer.id).map(super::transactions::producer_lines).unwrap_or_default();
    // In scenes about replication, what each producer was told is the point.
    let counts_replies = numbered.is_empty() && view.world.partitions().len() == 1 && view.world.brokers.len() > 1;
    lines.extend(numbered);
    let waiting: usize = partitions().flat_map(ProducerView::in_flight).map(|(_, batch)| batch.names.len()).sum();
    if waiting > 0 {
        lines.push(Sentence::new().say(records(waiting)).say(" unacknowledged"));
    }
    let again: usize = partitions().flat_map(ProducerView::retries).map(|batch| batch.names.len()).sum();
    if again > 0 {
        lines.push(Sentence::new().say("will resend ").say(records(again)));
    }
    if producer.blocked_send().is_some() {
        lines.push(Sentence::new().noun(Noun::Danger, "send() is blocked"));
    }
    let is_said = |name: &str| lines.iter().any(|line| line.to_string().ends_with(name));
    if let Some(error) = producer.failed.filter(|error| !is_said(error.name())) {
        lines.push(Sentence::new().say("last error: ").noun(Noun::Danger, error.name()));
    }
    if counts_replies {
        let told = view.state.ledger.acknowledged.keys().filter(|record| record.producer == producer.id).count();
        let counts = [(told, ACKNOWLEDGED), (producer.given_up, FAILED)].into_iter().filter(|(count, _)| *count > 0);
        lines.extend(counts.map(|(count, what)| Sentence::new().say(format!("{count}{what}"))));
    }
    lines
}

/// Whom a client takes for the leader, where that is not so any more.
fn belief(view: PartitionView<'_>, client: Endpoint) -> Option<Sentence> {
    let known = view.leader_known(client)?;
    if view.world.partitions_of_users().len() > 1 {
        return None;
    }
    let say = Sentence::new();
    let Some(leader) = known.usable() else {
        return Some(match known.asks.asked() {
            Some(asked) => say.say("asking ").span(endpoint(asked.request.to)).say(" who leads"),
            None => say.say("checking who leads"),
        });
    };
    let (current, _) = view.leader()?;
    (leader != current.id).then(|| say.say("still thinks ").span(broker(leader)).say(" leads"))
}

/// What a controller is, by which settings it elects if it does, and how much metadata there is.
/// `unclean` is how many topics allow unclean elections, and out of how many.
pub(crate) fn controller_lines_in(controller: &Controller, unclean: (usize, usize)) -> Vec<Sentence> {
    let say = Sentence::new();
    let role = match controller.process {
        Process::Frozen => say.noun(Noun::Danger, "frozen"),
        Process::Down { clean: false } => say.noun(Noun::Danger, "crashed"),
        Process::Down { clean: true } => say.noun(Noun::Danger, "stopped"),
        Process::Up if controller.is_active() => say.say(ACTIVE),
        Process::Up => say.say("standby"),
    };
    let decides = controller.process == Process::Up && controller.is_active();
    let epoch = decides.then(|| Sentence::new().say(format!("{CONTROLLER_EPOCH}{}", controller.voter.epoch)));
    let unclean = decides.then(|| match unclean {
        (0, _) => Sentence::new().say(format!("{UNCLEAN}off")),
        (some, all) if some < all => {
            Sentence::new().noun(Noun::Danger, format!("{UNCLEAN}on in {some} of {all} topics"))
        }
        _ => Sentence::new().noun(Noun::Danger, format!("{UNCLEAN}on")),
    });
    let log = Sentence::new().say(format!("{METADATA}{}", records(controller.log.size())));
    [role].into_iter().chain(epoch).chain(unclean).chain([log]).collect()
}

/// Where a consumer stands.
#[must_use]
pub fn consumer_lines(world: &World, consumer: &Consumer) -> Vec<Sentence> {
    consumer_lines_in(world.default_partition(), consumer)
}

/// Like [`consumer_lines`], for any partition.
pub(crate) fn consumer_lines_in(view: PartitionView<'_>, consumer: &Consumer) -> Vec<Sentence> {
    if let Some(lines) = member_lines(view.world, consumer) {
        return lines;
    }
    if view.world.partitions_of_users().len() > 1 {
        return reader_of_partitions(view.world, consumer);
    }
    let mut lines: Vec<Sentence> = belief(view, consumer.id.into()).into_iter().collect();
    lines.extend(consumer.settings.reads_committed.then(|| Sentence::new().say(READS_COMMITTED)));
    lines.extend(consumer.stopped.map(|_| Sentence::new().noun(Noun::Danger, "stopped: no offset to read from")));
    lines.extend(view.place(consumer.id).map(|place| Sentence::new().say(POSITION).span(offset(place.position))));
    lines.push(match view.committed(consumer.id) {
        Some(offset) => Sentence::new().say(COMMITTED).noun(Noun::Data, offset.to_string()),
        // Beside transactions, it could be taken for theirs.
        None if view.world.has_transactions() => Sentence::new().say(NO_OFFSET),
        None => Sentence::new().say(NO_COMMIT),
    });
    lines
}

/// Which partitions it reads, and how many records lie ahead of it there.
fn reader_of_partitions(world: &World, consumer: &Consumer) -> Vec<Sentence> {
    let places: Vec<_> = world.places(consumer.id).collect();
    let ahead = |(partition, place): &(PartitionId, &Place)| {
        let leader = world.partition(*partition).leader();
        leader.map_or(0, |(leader, _)| (leader.high_watermark.0 - place.position.0).max(0))
    };
    let lag: i64 = places.iter().map(ahead).sum();
    let reads = match places.as_slice() {
        [] => String::from("reads nothing"),
        [(partition, _)] => format!("reads {}", partition_name(*partition)),
        all => format!("reads {} partitions", all.len()),
    };
    let behind = (lag > 0).then(|| Sentence::new().noun(Noun::Danger, format!("{lag}{BEHIND}")));
    let isolation = consumer.settings.reads_committed.then(|| Sentence::new().say(READS_COMMITTED));
    isolation.into_iter().chain([Sentence::new().say(reads)]).chain(behind).collect()
}

const BEHIND: &str = " behind";
const ACKNOWLEDGED: &str = " acknowledged";
const FAILED: &str = " failed";
const ACKS: &str = "acks=";
const POSITION: &str = "position ";
const COMMITTED: &str = "committed ";
const NO_COMMIT: &str = "no commit yet";
const NO_OFFSET: &str = "no offset committed";
const CONTROLLER_EPOCH: &str = "epoch ";
const ACTIVE: &str = "active";
const UNCLEAN: &str = "unclean elections ";
const METADATA: &str = "metadata: ";
const READS_COMMITTED: &str = "read_committed";

/// What one must have been told to make sense of a line beside an actor.
pub(crate) fn actor_line_term(line: &Sentence) -> Option<Term> {
    let (Span::Plain(first) | Span::Noun(_, first)) = line.spans.first()?;
    if first.ends_with(BEHIND) {
        return Some(Term::Lag);
    }
    if first.ends_with(ACKNOWLEDGED) || first.ends_with(FAILED) {
        return Some(Term::InSyncReplicas);
    }
    let terms = [
        (ACKS, Term::Acks),
        (POSITION, Term::Position),
        (COMMITTED, Term::CommittedOffset),
        (NO_COMMIT, Term::CommittedOffset),
        (NO_OFFSET, Term::CommittedOffset),
        (ACTIVE, Term::MetadataLog),
        (CONTROLLER_EPOCH, Term::MetadataLog),
        (UNCLEAN, Term::UncleanElections),
        (METADATA, Term::MetadataLog),
        (super::transactions::PRODUCER_ID, Term::ProducerId),
        (super::transactions::PRODUCER_EPOCH, Term::ProducerEpoch),
        (READS_COMMITTED, Term::Transaction),
    ];
    terms.into_iter().find(|(begins, _)| first.starts_with(begins)).map(|(_, term)| term)
}

/// The whole frame as text: what a screen reader reads and what the tests compare.
#[must_use]
pub fn describe(frame: &Frame) -> String {
    let mut text = String::new();
    let _ = writeln!(text, "At {}.", duration(frame.tick.0));
    for tape in &frame.tapes {
        describe_tape(tape, &mut text);
    }
    for group in &frame.groups {
        describe_group(group, frame.tick, &mut text);
    }
    if let Some(metadata) = &frame.metadata {
        describe_metadata(metadata, &mut text);
    }
    if let Some(set) = in_sync_set(frame) {
        let floor = in_sync_floor(frame).map_or_else(String::new, |floor| format!(", {floor}"));
        let _ = writeln!(text, "{set}{floor}.");
    }
    for actor in &frame.actors {
        let lines: Vec<String> = actor.lines.iter().map(ToString::to_string).collect();
        let _ = write!(text, "{}", Sentence::new().span(endpoint(actor.id)));
        let _ = if lines.is_empty() { write!(text, ".") } else { write!(text, ": {}.", lines.join(", ")) };
        if !actor.pending.is_empty() {
            let held = actor.pending.iter().map(|record| key_and_value(record.key.as_deref(), record.value.as_deref()));
            let _ = write!(text, " In its open batch: {}.", held.collect::<Vec<String>>().join(", "));
        }
        if let Some(table) = &actor.table {
            let _ = write!(text, " Its {}", describe_table(table));
        }
        text.push('\n');
    }
    for message in &frame.messages {
        let (from, to) = (endpoint(message.id.from), endpoint(message.id.to));
        let way = Sentence::new().say("On its way from ").span(from).say(" to ").span(to);
        let when = match message.due {
            Some(due) if due >= frame.tick => format!(", due at {}", duration(due.0)),
            _ => String::from(", waiting"),
        };
        let _ = writeln!(text, "{way}: {}{when}.", message.label);
    }
    for wire in &frame.wires {
        let amiss = wire_words(wire);
        if !amiss.is_empty() {
            let (from, to) = (endpoint(wire.link.from), endpoint(wire.link.to));
            let between = Sentence::new().say("Between ").span(from).say(" and ").span(to);
            let _ = writeln!(text, "{between}: {amiss}.");
        }
    }
    for sentence in &frame.picture.spoken {
        let _ = writeln!(text, "{sentence}");
    }
    let _ = writeln!(text, "{}", frame.caption);
    frame.names.resolve_in(&mut text);
    text
}

fn describe_metadata(view: &MetadataView, text: &mut String) {
    let _ = writeln!(text, "Controller {}'s copy of the metadata log:", view.of);
    for MetadataCell { offset, about, says, is_committed } in &view.records {
        let _ = writeln!(text, "  {offset}: {about} {says}{}", if *is_committed { "" } else { ", not committed" });
    }
    let read = view.readers.iter().map(|(who, to)| format!("{to} ({})", Sentence::new().span(endpoint(*who))));
    let _ = writeln!(text, "  read up to: {}", read.collect::<Vec<String>>().join(", "));
}

/// "table (balances-v1): ada 80, bo 20. The record at 5 changed bo."
#[must_use]
pub fn describe_table(table: &TableView) -> String {
    let rows: Vec<String> = table.rows.iter().map(|(key, row)| format!("{key} {row}")).collect();
    let rows = if rows.is_empty() { String::from("empty") } else { rows.join(", ") };
    let last = table.folded.as_ref().map_or_else(String::new, |Folded { offset, key, changed }| {
        let did = if *changed { "changed" } else { "didn't change" };
        format!(" The record at offset {offset} {did} {key}'s row.")
    });
    format!("table ({}): {rows}.{last}", table.program.word())
}

fn describe_tape(tape: &Tape, text: &mut String) {
    let name = match &tape.id {
        TapeId::Broker(id) => format!("Broker {id}"),
        TapeId::Partition(id) => partition_first(*id),
        TapeId::File(name) => name.clone(),
    };
    let _ = write!(text, "{name}");
    for line in standing_lines(tape) {
        let _ = write!(text, ", {line}");
    }
    let _ = match tape.log_end.plus(-1) {
        last if last < tape.log_start => write!(text, ": no records, next offset {}", tape.log_end),
        last => write!(text, ": {}", offsets(tape.log_start, last)),
    };
    if tape.terms.contains(Term::HighWatermark) {
        let _ = write!(text, ", high watermark {}", tape.high_watermark);
    }
    let _ = match tape.parts_at {
        Some(at) => writeln!(text, ". It differs from the leader's log, starting at offset {at}."),
        None => writeln!(text, "."),
    };
    for cell in &tape.cells {
        let _ = writeln!(text, "  {}", describe_cell(cell));
    }
    if let Some(view) = &tape.compaction {
        describe_compaction(tape, view, text);
    }
    for mark in &tape.marks {
        let kind = match mark.kind {
            ReaderMarkKind::Position => "position",
            ReaderMarkKind::Committed => "committed offset",
        };
        let _ = writeln!(text, "  consumer {}'s {kind}: {}", mark.consumer, mark.offset);
    }
}

fn describe_compaction(tape: &Tape, view: &CompactionView, text: &mut String) {
    let part = |from: Offset, to: Offset| (from < to).then(|| offsets(from, to.plus(-1)));
    if let Some(clean) = part(tape.log_start, view.clean_to) {
        let _ = writeln!(text, "  clean: {clean}");
    }
    if let Some(dirty) = part(view.clean_to, view.cleanable_to) {
        let _ = writeln!(text, "  {}, {dirty}", dirty_words(view));
    }
    if let Some(latest) = &view.latest {
        let named = tape.cells.iter().filter(|cell| latest.contains(&cell.offset));
        let notes = named.map(|cell| format!("{} {}", cell.key.as_deref().unwrap_or("null"), cell.offset));
        let _ = writeln!(text, "  latest offsets: {}", notes.collect::<Vec<String>>().join(", "));
    }
    for (offset, from) in &view.horizons {
        let _ = writeln!(text, "  offset {offset} can be removed after {}", clock(*from));
    }
}

/// "4: ada +50, not known to be committed". A follower or a new leader learns of a commit late.
#[must_use]
pub fn describe_cell(cell: &Cell) -> String {
    let epoch = || cell.value.as_ref().map(|epoch| format!(" from producer epoch {epoch}")).unwrap_or_default();
    let what = match cell.kind {
        _ if cell.state == CellState::Lost => String::from("an acknowledged record"),
        CellKind::Record => key_and_value(cell.key.as_deref(), cell.value.as_deref()),
        CellKind::Tombstone => format!("tombstone for {}", cell.key.as_deref().unwrap_or("null")),
        CellKind::CommitMarker => format!("commit marker{}", epoch()),
        CellKind::AbortMarker => format!("abort marker{}", epoch()),
        CellKind::OtherControl => String::from("control record"),
        CellKind::Aborted => format!("aborted: {}", key_and_value(cell.key.as_deref(), cell.value.as_deref())),
        CellKind::EmptyBatch => String::from("empty batch"),
        CellKind::Gap => String::from("gap"),
    };
    let state = match cell.state {
        CellState::Committed => "",
        CellState::NotCommitted => ", not known to be committed",
        CellState::BelowLogStart => ", before the log start",
        CellState::Lost => ", lost",
    };
    format!("{}: {what}{state}", cell.offset)
}

/// "consumer c1", for titles and lists.
#[must_use]
pub fn endpoint_name(end: Endpoint) -> String {
    Sentence::new().span(endpoint(end)).to_string()
}
