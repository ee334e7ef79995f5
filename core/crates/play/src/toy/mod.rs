//! A scene's toy: a cluster that runs by itself, a dial or two, a readout and a goal.
//!
//! A [`Toy`] is its description, as a scene's `toy.toml` gives it. A [`Game`] plays one, and a [`ToyFrame`] is what
//! there is to draw: the same frames as in a scene's steps, and a readout. The page and the tests play through the same
//! [`Game`].

mod caption;
mod chart;
mod clock;
mod expression;
mod faults;
mod frame;
mod game;
mod goal;
mod reading;
mod simulation;
mod stage;
mod tally;
mod window;

pub use chart::{Bar, Chart, Lane, MoveMark, Span};
pub use faults::{Fault, Place};
pub use frame::{ToyFrame, WorldFrame};
pub use game::{ControlState, Game};
pub use goal::GoalState;

use std::collections::BTreeMap;

use crate::frame::{Term, Terms};

/// Its scripts and texts are templates: `{name}` stands for a dial's value or for a reading. A condition compares two
/// such names, or one and a number, as in `backlog >= 8`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(default, deny_unknown_fields))]
pub struct Toy {
    pub goal: String,
    /// Sets up each world. `{world}` stands for that world's own lines.
    pub script: String,
    /// Display names by id, such as "checkout" for `p1`.
    pub cast: BTreeMap<String, String>,
    /// Empty for a single world.
    pub worlds: Vec<Variant>,
    /// Simulated milliseconds in one real second, while nothing is on its way.
    pub pace_ms: u32,
    /// How long orders have been flowing when it is first seen.
    pub warm_up_ms: u32,
    pub orders: Orders,
    pub picture: Picture,
    pub controls: Vec<Control>,
    pub readout: Readout,
    /// The parts of the goal, in order.
    pub stages: Vec<Stage>,
    /// What is said once the goal is reached.
    pub won: String,
    /// The first whose conditions hold is shown.
    pub captions: Vec<Conditional>,
    /// The clock stands still for a few seconds when one's conditions start to hold.
    pub holds: Vec<Conditional>,
    /// What happens regularly without being asked for, such as a flush to disk.
    pub chore: Option<Chore>,
    /// One way to reach the goal.
    pub win: Vec<Move>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(default, deny_unknown_fields))]
pub struct Variant {
    pub name: String,
    pub script: String,
}

/// The dials `hot` and `keys` set the first customer's share in percent, and how many of the customers take turns.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(default, deny_unknown_fields))]
pub struct Orders {
    /// One `send`, with `{key}` and `{amount}`.
    pub script: String,
    pub every_ms: u32,
    pub customers: Vec<String>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(default, deny_unknown_fields))]
pub struct Picture {
    /// A close-up's name. Without one, the picture is the stage with its logs.
    pub close_up: Option<String>,
    /// What the stage may show, by the names that a scene introduces them with.
    pub terms: Vec<String>,
    pub details: Vec<Detail>,
    /// Records get narrower until this many are in view.
    pub columns: u32,
    /// What the high watermark's tag says instead of the term.
    pub watermark: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(rename_all = "kebab-case"))]
pub enum Detail {
    /// Each broker has its Crash button at all times.
    Crashes,
    /// What a log has lost lately.
    Cuts,
    /// Followers' fetches travel, and the answers that have no records.
    Fetches,
    /// Brokers' heartbeats travel, and the controller's news.
    Heartbeats,
    /// Replies to writes travel, and the writer shows what it is waiting for.
    Replies,
    /// The whole log, and the cleaner on its way through it.
    Sweep,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(default, deny_unknown_fields))]
pub struct Control {
    /// A dial reads as its value, and a button as the number of presses in this stage of the goal.
    pub id: String,
    pub label: String,
    pub kind: ControlKind,
    pub on: Site,
    /// A dial's positions, as they are shown.
    pub values: Vec<String>,
    /// The same as a script has them, if that differs.
    pub means: Vec<String>,
    /// The position that a dial starts at.
    pub start: usize,
    /// For a [`ControlKind::Count`], this adds number `{n}`, and `undo` removes it.
    pub script: String,
    pub undo: String,
    /// The only world that it acts in.
    pub world: Option<usize>,
    /// A button can only be pressed while these hold.
    pub when: Vec<String>,
    /// At other times, it does this instead.
    pub otherwise: Option<Variant>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(rename_all = "kebab-case"))]
pub enum ControlKind {
    /// Acts while it is dragged.
    #[default]
    Dial,
    /// A dial that can't be turned back.
    Ratchet,
    /// A dial for how many there are of something.
    Count,
    /// A dial that acts on release, by restarting the writer.
    Restart,
    /// A dial that acts on release, by setting up every world again.
    Redeploy,
    Button,
    /// A field that sends an order with the key that is typed.
    Key,
}

impl Control {
    /// A dial with so few positions that each gets a button.
    #[must_use]
    pub fn is_choice(&self) -> bool {
        self.kind.is_dial() && self.values.len() <= 4
    }
}

impl ControlKind {
    #[must_use]
    pub fn is_dial(self) -> bool {
        !matches!(self, ControlKind::Button | ControlKind::Key)
    }

    #[must_use]
    pub fn acts_on_release(self) -> bool {
        matches!(self, ControlKind::Restart | ControlKind::Redeploy)
    }
}

/// The part of the picture that a control sits on.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(rename_all = "kebab-case"))]
pub enum Site {
    #[default]
    Writer,
    Logs,
    Readers,
    /// The wire to the last follower, or a program's to its output.
    Link,
    /// Whichever broker leads.
    Leader,
    Broker(u8),
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(default, deny_unknown_fields))]
pub struct Readout {
    pub title: String,
    pub chart: Option<ChartKind>,
    /// Shown as numbers. They are also the lines of a [`ChartKind::Trend`].
    pub figures: Vec<Figure>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(rename_all = "kebab-case"))]
pub enum ChartKind {
    /// How long each order waited for its acknowledgement.
    Waits,
    /// How many orders each batch had.
    Batches,
    /// What is left to do in each partition.
    Backlogs,
    Trend,
    /// Whom each machine took for the leader.
    Beliefs,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(default, deny_unknown_fields))]
pub struct Figure {
    pub label: String,
    pub reading: String,
    /// Anything but zero is harm.
    pub is_harm: bool,
}

/// Besides the readings, its text and conditions have `peak` and `gain` of what it watches, and `before`, which is the
/// previous stage's peak.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(default, deny_unknown_fields))]
pub struct Stage {
    pub text: String,
    pub watch: Option<String>,
    /// The first of them that compares amounts also fills the progress bar.
    pub until: Vec<String>,
    /// For how long they have to hold.
    pub for_ms: u32,
    /// While any of these holds, the stage starts again.
    pub unless: Vec<String>,
    /// The whole goal starts again then.
    pub falls_back: bool,
    /// The first whose conditions hold replaces the text, to say what went wrong or what to do next.
    pub hints: Vec<Conditional>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(default, deny_unknown_fields))]
pub struct Conditional {
    pub when: Vec<String>,
    pub text: String,
    /// How many faults the text accounts for. With more, the caption names what the writer is waiting for instead.
    pub faults: usize,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(default, deny_unknown_fields))]
pub struct Chore {
    pub script: String,
    pub every_ms: u32,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(default, deny_unknown_fields))]
pub struct Move {
    /// A control's id, with `: value` after it unless it is a button. Or the label of a [`Fault`].
    pub make: String,
    /// It waits for these. Without any, it follows the previous move after a second.
    pub when: Vec<String>,
}

impl Toy {
    #[must_use]
    pub fn shows(&self, detail: Detail) -> bool {
        self.picture.details.contains(&detail)
    }

    fn terms(&self) -> Terms {
        let named = Term::ALL.into_iter().filter(|term| self.picture.terms.iter().any(|name| name == term.name()));
        named.fold(Terms::NONE, Terms::with)
    }
}
