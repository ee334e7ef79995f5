//! What a lesson's step adds to a frame: instruments inside bodies, annotations on logs and verdicts between bodies.
//!
//! [`crate::ideas`] derives these from a run. The stage decides where they go.

use std::ops::Range;

pub use super::key_colours::{KeyColours, KeyHash};
use super::{Cell, PendingRecord, Tape, TapeId};
use crate::cast::Cast;
use crate::command::Link;
use crate::ids::{BrokerId, ConsumerIndex, Endpoint, LeaderEpoch, Offset, RecordId, Tick};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Picture {
    /// The step's first moment. The stage keeps its proportions for as long as this stays the same.
    pub step: usize,
    /// Emphasised and kept in view.
    pub subject: Option<Focus>,
    pub instruments: Vec<(Host, Instrument)>,
    pub annotations: Vec<(TapeId, Annotation)>,
    pub verdicts: Vec<Verdict>,
    /// Bodies that are drawn in grey, without their usual notes.
    pub quiet: Vec<Endpoint>,
    /// The record to highlight in the metadata log.
    pub metadata_highlight: Option<Offset>,
    /// Keeps this offset in view, instead of the end of a log that is too long to fit.
    pub scroll_to: Option<Offset>,
    /// When members of a group were too busy to poll. It is drawn on the lanes that they owned.
    pub busy: Vec<(ConsumerIndex, Range<Tick>)>,
    /// The time that a group's lanes cover, instead of the last few seconds.
    pub time_window: Option<Range<Tick>>,
    /// The same facts in sentences, for screen readers.
    pub spoken: Vec<String>,
    /// Logs that the step leaves out. They still count as replicas.
    pub hidden_logs: Vec<Tape>,
    /// Each partition gets its own ruler, and cells widen to fit their keys.
    pub fits_records: bool,
    /// Each record is stamped with its leader epoch.
    pub has_epoch_stamps: bool,
    /// The wire that a producer has picked. Its others are dimmed.
    pub chosen_link: Option<Link>,
    pub cast: Cast,
    pub key_colours: KeyColours,
    /// `None` in a step, which goes from event to event.
    pub flow: Option<Flow>,
}

/// A picture in which traffic flows, as in a toy. Records travel small, and on through a lane to their slot. Machines
/// keep their size whatever they hold.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Flow {
    /// Records get narrower until this many are in view.
    pub columns: u32,
    /// What the high watermark's tag says, where the term hasn't been introduced.
    pub watermark: Option<String>,
    /// Each log keeps a row for an annotation's label.
    pub has_label_row: bool,
}

impl Picture {
    pub fn add(&mut self, host: impl Into<Host>, instrument: Instrument) {
        self.instruments.push((host.into(), instrument));
    }

    pub fn annotate(&mut self, log: &TapeId, annotation: Annotation) {
        if self.annotations_of(log).all(|other| *other != annotation) {
            self.annotations.push((log.clone(), annotation));
        }
    }

    pub fn annotations_of<'a>(&'a self, log: &'a TapeId) -> impl Iterator<Item = &'a Annotation> {
        self.annotations.iter().filter(move |(id, _)| id == log).map(|(_, annotation)| annotation)
    }
}

/// What a step is about.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Focus {
    Host(Host),
    /// All logs, or all lanes of the time view.
    Logs,
    Metadata,
    /// The verdicts, or the logs while there are none.
    Verdict,
}

/// Where an instrument is drawn.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Host {
    /// A process. It gets a body even if the frame has no actor or log for it.
    Node(Endpoint),
    /// Beside one log, or beside a partition's lane in the time view.
    Log(TapeId),
    /// The log cleaner's body.
    Cleaner,
    /// A strip without a box, above everything else.
    Top,
    /// The same, below everything else.
    Bottom,
}

impl<T: Into<Endpoint>> From<T> for Host {
    fn from(node: T) -> Self {
        Host::Node(node.into())
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tone {
    Quiet,
    #[default]
    Normal,
    /// "Look here", in the leader's colour.
    Accent,
    Good,
    Warning,
    Danger,
    Transaction,
}

/// A body's instruments are laid out side by side and wrap. Any label may be empty.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Instrument {
    /// A large boxed value above its label.
    Counter(Counter),
    /// A counter that shows a setting, and can be clicked to change it.
    Knob(Knob, Counter),
    /// Counters joined by arrows, optionally starting from a record.
    Flow { record: Option<Parcel>, steps: Vec<Counter> },
    /// A bar that is `value / max` full, with `text` as its reading. Timers are gauges.
    Gauge { label: String, text: String, value: i64, max: i64, tone: Tone },
    /// Records, padded with empty slots up to `slots`. If they don't all fit, the oldest are only counted.
    Tray { label: String, records: Vec<Parcel>, slots: usize, tone: Tone },
    /// A backlog as small squares in its keys' colours, with a large count. `keys` may be shorter than `count`.
    Pile { label: String, keys: Vec<Option<String>>, count: i64, tone: Tone },
    /// Has room for at least `slots` rows.
    Table { label: String, rows: Vec<Row>, slots: usize },
    /// A chip moves from one body to another if its text stays the same.
    Chips { label: String, chips: Vec<Chip> },
    /// Bold text. A client's notes go beside its name.
    Note { text: String, tone: Tone },
    /// Every leader epoch so far, oldest first.
    EpochCounter(Vec<EpochTick>),
    /// The epoch that a leader writes into its batches.
    EpochStamp(LeaderEpoch),
    /// Room for one of a toy's controls. It gets the first of its sizes that fits, or else the last.
    Control { index: usize, sizes: Vec<Size> },
}

/// In pixels.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Size {
    pub width: u16,
    pub height: u16,
}

/// One value of the controller's counter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EpochTick {
    pub epoch: LeaderEpoch,
    pub leader: Option<BrokerId>,
    /// Its leader has written a record.
    pub has_records: bool,
}

/// The four settings that decide what an acknowledged record survives.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Knob {
    Acks,
    MinInSync,
    Replicas,
    Unclean,
}

impl Knob {
    pub const ALL: [Knob; 4] = [Knob::Acks, Knob::MinInSync, Knob::Replicas, Knob::Unclean];

    /// Its short name in the picture.
    #[must_use]
    pub fn label(self) -> &'static str {
        match self {
            Knob::Acks => "acks",
            Knob::MinInSync => "min in sync",
            Knob::Replicas => "replicas",
            Knob::Unclean => "unclean",
        }
    }

    #[must_use]
    pub fn setting(self) -> &'static str {
        match self {
            Knob::Acks => "acks",
            Knob::MinInSync => "min.insync.replicas",
            Knob::Replicas => "replication.factor",
            Knob::Unclean => "unclean.leader.election.enable",
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Counter {
    pub label: String,
    pub value: String,
    pub tone: Tone,
}

impl Counter {
    pub fn new(label: impl Into<String>, value: impl std::fmt::Display, tone: Tone) -> Self {
        Counter { label: label.into(), value: value.to_string(), tone }
    }
}

/// A record outside a log. It is drawn like a cell.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Parcel {
    /// With an id, it moves in from wherever that record was last drawn.
    pub record: Option<RecordId>,
    pub key: Option<String>,
    pub value: Option<String>,
    pub state: ParcelState,
    /// Up to seven characters under it.
    pub note: String,
}

impl From<&Cell> for Parcel {
    fn from(cell: &Cell) -> Self {
        Parcel { record: cell.record, key: cell.key.clone(), value: cell.value.clone(), ..Parcel::default() }
    }
}

impl From<&PendingRecord> for Parcel {
    fn from(sent: &PendingRecord) -> Self {
        Parcel { record: Some(sent.record), key: sent.key.clone(), value: sent.value.clone(), ..Parcel::default() }
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ParcelState {
    #[default]
    Normal,
    /// Ringed.
    Highlighted(Tone),
    /// Hatched.
    Waiting,
    /// Two copies, ringed in red.
    Doubled,
    /// A dashed red outline.
    Missing,
    /// A dashed grey outline: cleaned or expired, which is no harm.
    Removed,
    /// Struck through in red.
    Refused,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Row {
    /// Also chooses the row's colour.
    pub key: String,
    pub value: String,
    /// Anything louder than `Normal` highlights the row.
    pub tone: Tone,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Chip {
    pub text: String,
    /// Solid for leading or owning, outlined for following or waiting.
    pub solid: bool,
    pub tone: Tone,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Annotation {
    /// A labelled bracket under cells. Spans whose labels would collide get rows of their own.
    Span { offsets: Range<Offset>, label: String, tone: Tone },
    /// A labelled, tinted box around cells, such as a segment file. Regions must not overlap.
    Region { offsets: Range<Offset>, label: String, tone: Tone },
    /// A thick labelled line just before an offset.
    Cut { at: Offset, label: String, tone: Tone },
    /// Lines of up to six characters under a cell.
    Stamp { at: Offset, lines: Vec<String>, tone: Tone },
    /// A ring around a cell.
    Ring { at: Offset, tone: Tone },
    /// A record that is no longer in the log. It is drawn in its old place if that is empty, and under it otherwise.
    Ghost { at: Offset, record: Parcel },
    /// An arrow from a record that the cleaner removes to the later one with its key.
    Replacement { old: Offset, new: Offset, key: String },
    /// Where a leader says that an epoch ended. One line runs through all logs that know it.
    EpochEnd { at: Offset },
    /// A log was truncated to `at`. The records that it dropped, if any, lie beyond its end.
    Truncation { at: Offset, dropped: Vec<(Parcel, LeaderEpoch)>, label: String },
}

/// A headline on an arrow that points at `to`. It gets its own band next to that body.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    /// `None` leaves out the arrow.
    pub from: Option<Endpoint>,
    pub to: Endpoint,
    pub record: Option<Parcel>,
    /// The arrow ends at a barrier.
    pub blocked: bool,
    pub headline: String,
    pub detail: String,
    pub tone: Tone,
}
