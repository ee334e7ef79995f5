//! Ideas: small functions that make a frame show one point of a lesson, using only what happened in the run.
//!
//! A step lists its ideas by name, each with optional arguments: `hide c2 k1`.
//!
//! Their results are plain data, so they stay right in a fork, and the stage lays them out without knowing any scene.

mod basics;
mod clients;
mod draw;
mod records;
mod replication;

pub use records::show_sweep;
pub use replication::{Cut, carries_metadata, fates, is_election, loss_account, show_cuts};

use std::sync::Arc;

use crate::event::Event;
use crate::format::readable;
use crate::frame::picture::{Focus, Host, Parcel};
use crate::frame::{FirstKeys, Frame, TapeId, Term, Terms};
use crate::ids::{BrokerId, ConsumerIndex, ControllerId, Endpoint, Offset, PartitionId, ProducerIndex, TopicName};
use crate::timeline::Run;
use crate::world::{PartitionView, StoredBatch, World};

/// What an idea may read.
#[derive(Clone, Copy, Debug)]
pub struct Context<'a> {
    pub run: &'a Run,
    pub moment: usize,
    /// The world at `moment`.
    pub world: &'a World,
    /// The moment at which the step begins.
    pub step_start: usize,
    pub terms: Terms,
    /// The step's question hasn't been answered yet, so the picture mustn't give the answer away.
    pub asking: bool,
}

impl<'a> Context<'a> {
    /// The partition that an idea is about, unless it names another.
    fn partition(&self) -> PartitionView<'a> {
        self.world.default_partition()
    }

    /// The same, as if the step had begun with the latest action. An action is the commands between two waits.
    fn since_last_action(&self) -> Context<'a> {
        let begun = self.run.executed().iter().rev().skip_while(|executed| executed.from >= self.moment);
        let lines = begun.map(|executed| (executed.from, executed.line.command.wait_ms().is_some()));
        let action = lines.skip_while(|(_, is_wait)| *is_wait).take_while(|(_, is_wait)| !is_wait).last();
        Context { step_start: action.map_or(0, |(from, _)| from).max(self.step_start), ..*self }
    }

    /// Every event so far.
    #[must_use]
    pub fn events(&self) -> &'a [Arc<Event>] {
        self.run.events().get(..self.moment).unwrap_or_default()
    }

    /// The events since the step began.
    #[must_use]
    pub fn step_events(&self) -> &'a [Arc<Event>] {
        self.events().get(self.step_start..).unwrap_or_default()
    }
}

/// Takes the words after the idea's name, and a frame that is already limited to the known terms.
type Idea = fn(&Context<'_>, &[&str], &mut Frame);

/// The type of [`illustrate`], which the app may load on demand.
pub type Illustrate = fn(&Context<'_>, &str, &[String], &mut Frame);

/// Among a picture's ideas during an experiment, which the others weren't chosen for.
pub const OFF_STORY: &str = "off-story";

/// Like `hide`, but nothing brings a process back, not even dimmed.
pub const OMIT: &str = "omit";

/// Ideas that tell the latest of something. Off the story, they tell what has come of the learner's last action, to
/// whomever it happened.
const NEWS: [&str; 12] = [
    "reply",
    "last-fetch",
    "uncommitted",
    "isr-change",
    "election",
    "quorum",
    "cuts",
    "epochs",
    "epoch-question",
    "epoch-check",
    "generations",
    "refused-commit",
];

const GENERAL: &[(&str, Idea)] = &[
    ("hide", hide),
    ("quiet", quiet),
    ("without", without),
    ("records-only", basics::records_only),
    ("receipts", basics::receipts),
    ("received", basics::received),
];

/// Sets the frame's subject, then applies each idea in order.
pub fn illustrate(context: &Context<'_>, subject: &str, ideas: &[String], frame: &mut Frame) {
    frame.picture.subject = parse_subject(subject);
    let messages = frame.messages.clone();
    let since_action = ideas.iter().any(|idea| idea == OFF_STORY).then(|| context.since_last_action());
    let polled = since_action.as_ref().map(|it| clients::polled_tables(it, frame)).unwrap_or_default();
    for line in ideas {
        let words: Vec<&str> = line.split_whitespace().collect();
        match (find(line), &since_action) {
            (Some(idea), Some(since_action)) if NEWS.contains(&words[0]) => idea(since_action, &[], frame),
            (Some(idea), _) => idea(context, &words[1..], frame),
            (None, _) => {}
        }
    }
    clients::bring_back(polled, frame);
    clients::show_buffers(context, frame);
    clients::keep_writer(context, messages, frame);
    clients::keep_readers(context.world, frame);
    if let Some(since_action) = &since_action {
        clients::show_blocking_calls(context.world, frame);
        replication::off_story(since_action, frame);
    }
    replication::keep_stripes(context, frame);
    for names in ideas.iter().filter_map(|line| line.strip_prefix(OMIT)) {
        omit(context, &names.split_whitespace().collect::<Vec<_>>(), frame);
    }
    let mut first_keys = FirstKeys::default();
    context.events().iter().for_each(|event| first_keys.push(event));
    frame.picture.key_colours = first_keys.colours(context.world, context.world.partitions_of_users().into_iter());
    frame.picture.step = context.step_start;
    frame.caption = std::mem::take(&mut frame.caption).with_names(&frame.names);
}

/// Whether the line starts with the name of an idea.
#[must_use]
pub fn exists(line: &str) -> bool {
    find(line).is_some()
}

fn find(line: &str) -> Option<Idea> {
    let name = line.split_whitespace().next()?;
    let mut all = [GENERAL, records::IDEAS, replication::IDEAS].into_iter().flatten();
    all.find(|(known, _)| *known == name).map(|(_, idea)| *idea)
}

/// Parses `p1`, `c1`, `k1`, `broker 1`, `partition 0`, `logs`, `metadata`, `verdict`, `cleaner`, `top` or `bottom`.
#[must_use]
pub fn parse_subject(text: &str) -> Option<Focus> {
    Some(match text.split_once(' ').unwrap_or((text, "")) {
        ("logs", "") => Focus::Logs,
        ("metadata", "") => Focus::Metadata,
        ("verdict", "") => Focus::Verdict,
        ("cleaner", "") => Focus::Host(Host::Cleaner),
        ("top", "") => Focus::Host(Host::Top),
        ("bottom", "") => Focus::Host(Host::Bottom),
        ("partition", index) => {
            let partition = PartitionId { topic: TopicName::FIRST, index: index.parse().ok()? };
            Focus::Host(Host::Log(TapeId::Partition(partition)))
        }
        ("broker", node) | (node, "") => Focus::Host(parse_node(node)?.into()),
        _ => return None,
    })
}

/// Parses `1`, `p1`, `c1` or `k1`.
fn parse_node(word: &str) -> Option<Endpoint> {
    Some(match word.split_at_checked(1)? {
        ("p", number) => ProducerIndex(number.parse().ok()?).into(),
        ("c", number) => ConsumerIndex(number.parse().ok()?).into(),
        ("k", number) => ControllerId(number.parse().ok()?).into(),
        _ => BrokerId(word.parse().ok()?).into(),
    })
}

/// Whether an idea's arguments name this process. No arguments means every process.
fn is_selected(args: &[&str], node: impl Into<Endpoint>) -> bool {
    let node = node.into();
    args.is_empty() || args.iter().any(|arg| parse_node(arg) == Some(node))
}

/// A batch's records with their offsets. A marker has none.
fn parcels(batch: &StoredBatch) -> impl Iterator<Item = (Offset, Parcel)> {
    let records = batch.batch.records.iter().zip(&batch.names).filter(|_| !batch.batch.attributes.is_control());
    records.map(|(record, id)| {
        let (key, value) = (record.key.as_deref().map(readable), record.value.as_deref().map(readable));
        (record.offset, Parcel { record: Some(*id), key, value, ..Parcel::default() })
    })
}

/// Leaves out processes with their logs and marks, and topics or partitions by name.
fn hide(_: &Context<'_>, names: &[&str], frame: &mut Frame) {
    let is_hidden = |node: Endpoint| names.iter().any(|name| parse_node(name) == Some(node));
    frame.actors.retain(|actor| !is_hidden(actor.id));
    frame.messages.retain(|message| !is_hidden(message.id.from) && !is_hidden(message.id.to));
    frame.picture.instruments.retain(|(host, _)| !matches!(host, Host::Node(node) if is_hidden(*node)));
    frame.picture.hidden_logs.extend(frame.tapes.extract_if(.., |tape| match &tape.id {
        TapeId::Broker(id) => is_hidden((*id).into()),
        TapeId::Partition(partition) => {
            names.contains(&partition.topic.as_str()) || names.contains(&partition.to_string().as_str())
        }
        TapeId::File(_) => false,
    }));
    for tape in &mut frame.tapes {
        tape.marks.retain(|mark| !is_hidden(mark.consumer.into()));
    }
}

fn omit(context: &Context<'_>, names: &[&str], frame: &mut Frame) {
    hide(context, names, frame);
    let is_shown = |node: Endpoint| names.iter().all(|name| parse_node(name) != Some(node));
    frame.wires.retain(|wire| is_shown(wire.link.from) && is_shown(wire.link.to));
    frame.connections.retain(|link| is_shown(link.from) && is_shown(link.to));
    frame.picture.verdicts.retain(|verdict| is_shown(verdict.to) && verdict.from.is_none_or(is_shown));
    frame.metadata.take_if(|log| !is_shown(log.of.into()));
}

fn quiet(_: &Context<'_>, names: &[&str], frame: &mut Frame) {
    frame.picture.quiet.extend(names.iter().filter_map(|name| parse_node(name)));
}

/// Leaves out terms, written with hyphens for spaces: `without high-watermark batch`.
fn without(context: &Context<'_>, names: &[&str], frame: &mut Frame) {
    let named = Term::ALL.into_iter().filter(|term| names.contains(&term.name().replace(' ', "-").as_str()));
    let shown = frame.tapes.first().map_or(context.terms, |tape| tape.terms);
    frame.keep_to(named.fold(shown, Terms::without));
}
