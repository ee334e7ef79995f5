//! A moment in words: the caption of the stage, the lines of its actors, and the whole frame as text.

use super::aging::dirty_words;
use super::members::{describe_group, member_lines};
use super::names::partition_first;
use super::names::{broker, endpoint, high_watermark, key_and_value, offset, offsets, partition_name, records};
use super::roles::roles_now;
use super::standing::{in_sync_floor, in_sync_set, standing_lines, wire_words};
use super::time::{clock, duration};
use super::{Noun, Sentence, Span};
use crate::command::Link;
use crate::frame::{
    Cell, CellKind, CellState, CompactionView, Frame, MetadataCell, MetadataView, ReaderMarkKind, TableView, Tape,
    TapeId, Term,
};
use crate::ids::{BrokerId, Endpoint, Offset, PartitionId};
use crate::rules::commit_rule::CommitRule;
use crate::rules::high_watermark::{Advance, KnownReplica};
use crate::rules::storage::StorageRule;
use crate::state::Place;
use crate::world::{Consumer, Controller, Folded, LeaderKnown, Process, Producer, World};
use std::fmt::Write;

/// The rule at work, with this moment's numbers: the queue's, what tables are, else the high watermark's.
#[must_use]
pub fn caption(world: &World) -> Sentence {
    rule_at_work(world).with_roles(roles_now(world))
}

fn rule_at_work(world: &World) -> Sentence {
    let say = Sentence::new();
    let Some((leader, leading)) = world.leader() else {
        return no_leader(world);
    };
    let end = leader.log.log_end();
    if world.topic.storage == StorageRule::DeleteOnAcknowledge {
        return say.say("In a queue, a record is gone for everyone as soon as one reader is done with it.");
    }
    if let Some(built) = built_from_log(world) {
        return built;
    }
    if leading.followers.is_empty() {
        // With transactions, "committing" would mean something else.
        if world.consumers.is_empty() || world.has_transactions() {
            return say;
        }
        return say.say("Reading and committing don't delete anything from a log.");
    }
    let replicas: Vec<KnownReplica> = world.partition_at(leader, leading).known_replicas(world.tick.0).collect();
    let commit = world.topic.commit_rule;
    let (of, caught_up) = match commit {
        CommitRule::LeaderOnly => ("min", "Under this rule, only the leader counts."),
        CommitRule::Majority => ("majority", "A majority has everything."),
        CommitRule::InSyncReplicas if replicas.iter().any(|replica| !replica.counts) => {
            ("min", "Every in-sync replica is caught up.")
        }
        CommitRule::InSyncReplicas | CommitRule::AllReplicas => ("min", "Every replica is caught up."),
    };
    let caught_up = if knows_too_much(world, &replicas) { AS_FAR_AS_KNOWN } else { caught_up };
    let counted: Vec<KnownReplica> = replicas.into_iter().filter(|replica| commit.counts(replica)).collect();
    // Those that the high watermark waits for have come equally far.
    let waits_for = |known: Option<Offset>| {
        let ids: Vec<BrokerId> =
            counted.iter().filter(|replica| replica.log_end == known).map(|replica| replica.broker).collect();
        let ahead = 1 + counted.iter().filter(|replica| replica.log_end > known).count();
        let majority = counted.len().div_ceil(2) + 1;
        match commit {
            CommitRule::Majority => so_many_of(&ids, majority.saturating_sub(ahead)),
            _ => so_many_of(&ids, ids.len()),
        }
    };
    let known = counted.iter().map(|replica| replica.log_end.map_or(String::from("?"), |end| end.to_string()));
    let ends: Vec<String> = [end.to_string()].into_iter().chain(known).collect();
    let the_mark = say.say("The ").span(high_watermark());
    let rule = format!("{of}({})", ends.join(", "));
    match world.decide_high_watermark(leader, leading) {
        Advance::HeldBy { log_end: None, .. } => the_mark
            .say(" stays at ")
            .span(offset(leader.high_watermark))
            .say(" until the leader hears from ")
            .then(waits_for(None))
            .say("."),
        // It holds up nothing yet.
        Advance::HeldBy { broker: id, .. } if leader.high_watermark == end => {
            the_mark.say(" is ").span(offset(end)).say(", and ").span(broker(id)).say(" is catching up.")
        }
        Advance::HeldBy { broker: id, log_end: Some(known) } if known < leader.high_watermark => {
            let stays = the_mark.say(" stays at ").span(offset(leader.high_watermark));
            stays.say(" until ").span(broker(id)).say(" has caught up.")
        }
        Advance::HeldBy { log_end: Some(known), .. } => {
            let is = the_mark.say(" is ").noun(Noun::Data, format!("{rule} = {}", leader.high_watermark));
            let is = is.say(". The leader is waiting for ").then(waits_for(Some(known)));
            is.say(" to confirm the record at offset ").span(offset(known)).say(".")
        }
        Advance::AtTheEnd => cut_off(world, leader.id, &counted).unwrap_or_else(|| {
            let is = the_mark.say(" is ").noun(Noun::Data, format!("{rule} = {}", leader.high_watermark));
            is.say(format!(". {caught_up}"))
        }),
        Advance::To(to) => the_mark.say(" can now move to ").span(offset(to)).say("."),
        Advance::UnderMinIsr => the_mark.say(" can't move any further while too few replicas are in sync."),
    }
}

/// Why followers that can't fetch stay in sync, however long that lasts, while nothing is written.
fn cut_off(world: &World, leader: BrokerId, counted: &[KnownReplica]) -> Option<Sentence> {
    if world.topic.commit_rule != CommitRule::InSyncReplicas || knows_too_much(world, counted) {
        return None;
    }
    let is_cut =
        |from: BrokerId, to: BrokerId| world.network.cut.contains_key(&Link { from: from.into(), to: to.into() });
    let followers = counted.iter().map(|replica| replica.broker);
    let ids: Vec<BrokerId> = followers.filter(|id| is_cut(*id, leader) || is_cut(leader, *id)).collect();
    let why = match ids.len() {
        0 => return None,
        1 => " is cut off but isn't missing any records, so the leader keeps it in the ISR.",
        _ => " are cut off but aren't missing any records, so the leader keeps them in the ISR.",
    };
    Some(super::names::capital(so_many_of(&ids, ids.len()).say(why)))
}

const AS_FAR_AS_KNOWN: &str = "As far as the leader knows, every in-sync replica is caught up.";

/// Whoever has lost records since its last fetch has not told the leader yet.
fn knows_too_much(world: &World, replicas: &[KnownReplica]) -> bool {
    let has_lost = |known: &KnownReplica| {
        world.brokers.get(&known.broker).is_some_and(|at| Some(at.log.log_end()) < known.log_end)
    };
    replicas.iter().any(has_lost)
}

/// How far the log was read for the tables that there are.
fn built_from_log(world: &World) -> Option<Sentence> {
    let mut tables = world.consumers.values().filter_map(|reader| Some((reader.id, reader.folded.as_ref()?.offset)));
    let (first, to) = tables.next()?;
    if tables.clone().map(|(_, other)| other).eq([to]) {
        return Some(
            Sentence::new().say("Both tables are built from the records up to offset ").span(offset(to)).say("."),
        );
    }
    let built = Sentence::new().span(endpoint(Endpoint::Consumer(first)));
    let built = built.say("'s table is built from the records up to offset ").span(offset(to));
    let built = tables.fold(built, |said, (next, to)| {
        said.say(", and ").span(endpoint(Endpoint::Consumer(next))).say("'s up to offset ").span(offset(to))
    });
    Some(super::names::capital(built.say(".")))
}

/// "broker 2, broker 3 and broker 4"; if one is enough, "broker 2 or broker 3".
fn so_many_of(ids: &[BrokerId], needed: usize) -> Sentence {
    let (last, said) = match needed {
        needed if needed >= ids.len() => (" and ", Sentence::new()),
        0 | 1 => (" or ", Sentence::new()),
        needed => (" and ", Sentence::new().say(format!("{needed} of "))),
    };
    ids.iter().enumerate().fold(said, |said, (place, id)| {
        let said = match place {
            0 => said,
            _ if place + 1 == ids.len() => said.say(last),
            _ => said.say(", "),
        };
        said.span(broker(*id))
    })
}

fn no_leader(world: &World) -> Sentence {
    let say = Sentence::new();
    match last_fit(world) {
        _ if world.brokers.is_empty() => say.say("Nothing has happened yet."),
        Some(id) => {
            let is_up = world.process(id.into()) == Process::Up;
            let until = say.say("There is no leader until ").span(broker(id));
            until.say(if is_up { " has finished starting." } else { " is back." })
        }
        None => say.say("There is no leader right now."),
    }
}

/// The one broker that the partition waits for, if nobody else may lead.
fn last_fit(world: &World) -> Option<BrokerId> {
    let image = &world.active_controller()?.image;
    let partition = &image.partition;
    let fit = if partition.isr.is_empty() { &partition.elr } else { &partition.isr };
    match fit.as_slice() {
        // Named or not, who is gone or begins anew does not lead yet.
        [id] if !image.topic.unclean_elections => {
            let is_there = world.brokers.get(id).is_some_and(|at| at.process == Process::Up && at.duties.caught_up);
            (partition.leader.is_none() || !is_there).then_some(*id)
        }
        _ => None,
    }
}

/// What matters most where logs have diverged.
#[must_use]
pub fn differs_caption(at: BrokerId, from: Offset) -> Sentence {
    let differs = Sentence::new().noun(Noun::Follower, format!("Broker {at}"));
    differs.say("'s log differs from the leader's, starting at offset ").span(offset(from)).say(".")
}

/// Which of several partitions has most of the records, if one has.
#[must_use]
pub fn caption_of_partitions(world: &World) -> Sentence {
    let ends = |partition: PartitionId| {
        let world = world.showing(partition);
        // Records are there even while nobody leads.
        let longest = world.brokers.values().map(|broker| broker.log.log_end().0).max();
        let end = world.leader().map(|(leader, _)| leader.log.log_end().0).or(longest).unwrap_or(0);
        (partition, end)
    };
    let ends: Vec<(PartitionId, i64)> = world.partitions_of_users().into_iter().map(ends).collect();
    let all: i64 = ends.iter().map(|(_, end)| *end).sum();
    let say = Sentence::new();
    // How records are spread is a question of one topic.
    let is_one_topic =
        ends.iter().all(|(partition, _)| ends.first().is_some_and(|(first, _)| first.topic == partition.topic));
    let all = if is_one_topic { all } else { 0 };
    match ends.iter().max_by_key(|(partition, end)| (*end, std::cmp::Reverse(*partition))) {
        Some((partition, most)) if all >= 4 && *most == all => {
            say.noun(Noun::Data, partition_first(*partition)).say(" has all ").noun(Noun::Data, all).say(" records.")
        }
        Some((partition, most)) if all >= 4 && *most * 2 > all => say
            .noun(Noun::Data, partition_first(*partition))
            .say(" has ")
            .noun(Noun::Data, most)
            .say(" of the ")
            .noun(Noun::Data, all)
            .say(" records."),
        _ if world.has_transactions() => say,
        _ => say.say("Each partition is a separate log with its own offsets."),
    }
}

/// What a producer holds and waits for.
#[must_use]
pub fn producer_lines(world: &World, producer: &Producer) -> Vec<Sentence> {
    let has_ended = |world: &World| world.producers.get(&producer.id).is_some_and(|there| there.ended);
    // The next record that it is given is a new program's.
    if producer.ended && world.partitions_of_users().into_iter().all(|id| has_ended(&world.showing(id))) {
        return vec![Sentence::new().noun(Noun::Danger, "not running")];
    }
    let settings = producer.settings;
    let mut lines: Vec<Sentence> = belief(world, &producer.leader).into_iter().collect();
    let queues = || world.queues(producer.id);
    lines.push(Sentence::new().noun(Noun::Data, format!("{ACKS}{}", settings.acks)));
    let numbered = super::transactions::producer_lines(producer);
    // In scenes about replication, what each producer was told is the point.
    let counts_replies = numbered.is_empty() && world.partitions().len() == 1 && world.brokers.len() > 1;
    lines.extend(numbered);
    let waiting: usize = queues().flat_map(|queue| queue.asked.values()).map(|sent| sent.batch.names.len()).sum();
    if waiting > 0 {
        lines.push(Sentence::new().say(records(waiting)).say(" unacknowledged"));
    }
    let again: usize = queues().flat_map(|queue| &queue.again).map(|again| again.batch.names.len()).sum();
    if again > 0 {
        lines.push(Sentence::new().say("will resend ").say(records(again)));
    }
    let is_said = |name: &str| lines.iter().any(|line| line.to_string().ends_with(name));
    if let Some(error) = producer.failed.filter(|error| !is_said(error.name())) {
        lines.push(Sentence::new().say("last error: ").noun(Noun::Danger, error.name()));
    }
    if counts_replies {
        let told = world.ledger.acknowledged.keys().filter(|record| record.producer == producer.id).count();
        let counts = [(told, ACKNOWLEDGED), (producer.given_up, FAILED)].into_iter().filter(|(count, _)| *count > 0);
        lines.extend(counts.map(|(count, what)| Sentence::new().say(format!("{count}{what}"))));
    }
    lines
}

/// Whom a client takes for the leader, where that is not so any more.
fn belief(world: &World, known: &LeaderKnown) -> Option<Sentence> {
    if world.partitions_of_users().len() > 1 {
        return None;
    }
    let say = Sentence::new();
    let Some(leader) = known.usable() else {
        return Some(say.say("checking who leads"));
    };
    let (current, leading) = world.leader()?;
    match (leader == current.id, known.epoch == leading.epoch) {
        (true, true) => None,
        (true, false) => Some(say.say(format!("{OLD_EPOCH}{}", known.epoch))),
        (false, _) => Some(say.say("still thinks ").span(broker(leader)).say(" leads")),
    }
}

/// What a controller is, by which settings it elects if it does, and how much metadata there is.
#[must_use]
pub fn controller_lines(controller: &Controller) -> Vec<Sentence> {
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
    let unclean = decides.then(|| match controller.image.topic.unclean_elections {
        true => Sentence::new().noun(Noun::Danger, format!("{UNCLEAN}on")),
        false => Sentence::new().say(format!("{UNCLEAN}off")),
    });
    let log = Sentence::new().say(format!("{METADATA}{}", records(controller.log.size())));
    [role].into_iter().chain(epoch).chain(unclean).chain([log]).collect()
}

/// Where a consumer stands.
#[must_use]
pub fn consumer_lines(world: &World, consumer: &Consumer) -> Vec<Sentence> {
    if let Some(lines) = member_lines(world, consumer) {
        return lines;
    }
    if world.partitions_of_users().len() > 1 {
        return reader_of_partitions(world, consumer);
    }
    let mut lines: Vec<Sentence> = belief(world, &consumer.leader).into_iter().collect();
    lines.extend(consumer.settings.reads_committed.then(|| Sentence::new().say(READS_COMMITTED)));
    lines.extend(consumer.stopped.map(|_| Sentence::new().noun(Noun::Danger, "stopped: no offset to read from")));
    lines.push(Sentence::new().say(POSITION).span(offset(consumer.position)));
    lines.push(match world.committed(consumer.id) {
        Some(offset) => Sentence::new().say(COMMITTED).noun(Noun::Data, offset.to_string()),
        // Beside transactions, it could be taken for theirs.
        None if world.has_transactions() => Sentence::new().say(NO_OFFSET),
        None => Sentence::new().say(NO_COMMIT),
    });
    lines
}

/// Which partitions it reads, and how many records lie ahead of it there.
fn reader_of_partitions(world: &World, consumer: &Consumer) -> Vec<Sentence> {
    let places: Vec<_> = world.places(consumer.id).collect();
    let ahead = |(partition, place): &(PartitionId, &Place)| {
        let world = world.showing(*partition);
        world.leader().map_or(0, |(leader, _)| (leader.high_watermark.0 - place.position.0).max(0))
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
const OLD_EPOCH: &str = "still in epoch ";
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
        (OLD_EPOCH, Term::LeaderEpoch),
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
    let _ = writeln!(text, "{}", frame.caption);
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

/// "4: ada +50, not committed".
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
        CellState::NotCommitted => ", not committed",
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
