//! A scene's toy: a cluster that runs by itself, a dial or two, a readout and a goal.
//!
//! A [`Toy`] is its description, as a scene's `toy.toml` gives it. A [`Game`] plays one, and a [`ToyFrame`] is what
//! there is to draw: the same frames as in a scene's steps, and a readout. The page and the tests play through the same
//! [`Game`].

mod caption;
mod chart;
mod clock;
mod faults;
mod frame;
mod game;
mod goal;
mod moves;
mod problems;
mod simulation;
mod stage;
mod template;
mod trouble;
mod when;
mod window;

pub use caption::TellOutcome;
pub use chart::{Bar, Chart, Lane, MoveMark, Span};
pub use faults::{Fault, Place};
pub use frame::{ToyFrame, WorldFrame};
pub use game::Game;
pub use goal::{GoalState, TaskState};
pub use moves::ControlState;
pub use trouble::FaultKind;
pub use when::When;

use std::collections::BTreeMap;

use crate::frame::{Term, Terms};

/// Its scripts, captions, hints and moves are templates: `{name}` stands for a dial's value or for a quantity.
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
    /// The goal is reached once all are ticked, in any order.
    pub tasks: Vec<Task>,
    /// The first that applies is shown under the tasks, to say what went wrong or what to do next.
    pub hints: Vec<Conditional>,
    /// Each says why the goal can't be reached any more. They apply under any fault.
    pub dead_ends: Vec<Conditional>,
    /// The first that applies is shown. If none does, the experiments' caption is.
    pub captions: Vec<Conditional>,
    /// The clock stands still for a few seconds when one starts to apply.
    pub holds: Vec<Conditional>,
    /// What happens regularly without being asked for, such as a flush to disk.
    pub chore: Option<Chore>,
    /// A way to reach the goal from anywhere: once a second, the first of these that applies and is on offer.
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
    /// It is hidden until this has held once.
    pub appears: Option<When>,
    /// A button can only be pressed while this holds.
    pub when: When,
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
    /// The first broker that doesn't.
    Follower,
    Broker(u8),
    /// What the readers call.
    Service,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(default, deny_unknown_fields))]
pub struct Readout {
    pub title: String,
    pub chart: Option<ChartKind>,
    /// Shown as numbers. They are also the lines of a [`ChartKind::Trend`].
    pub figures: Vec<Figure>,
    /// The wait to reach, which [`ChartKind::Waits`] draws as a line.
    pub target_ms: Option<u32>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(rename_all = "kebab-case"))]
pub enum ChartKind {
    /// How long each order waited for its acknowledgement.
    Waits,
    /// How many orders each batch had.
    Batches,
    /// What each consumer has left to do.
    Backlogs,
    Trend,
    /// Whom each machine took for the leader.
    Beliefs,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(default, deny_unknown_fields))]
pub struct Figure {
    pub label: String,
    /// While it has no value, the figure keeps its last one.
    pub quantity: String,
    /// Anything but zero is harm.
    pub is_harm: bool,
}

/// Something to bring about. Once ticked, it stays so.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(default, deny_unknown_fields))]
pub struct Task {
    pub id: String,
    /// It names everything that the learner has to do for `when` to hold.
    pub text: String,
    /// What has happened, and why. `when` checks each of its clauses. All of them together explain the win.
    pub told: String,
    pub when: When,
    /// For how long that has to hold.
    pub for_ms: u32,
    /// It isn't ticked while any other kind of fault is at work.
    pub faults: Vec<FaultKind>,
    /// No fault can make `told` false.
    pub allows_any_fault: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(default, deny_unknown_fields))]
pub struct Conditional {
    pub when: When,
    pub text: String,
    /// It doesn't apply while any other kind of fault is at work.
    pub faults: Vec<FaultKind>,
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
    pub when: When,
}

impl Toy {
    #[must_use]
    pub fn shows(&self, detail: Detail) -> bool {
        self.picture.details.contains(&detail)
    }

    fn conditionals(&self) -> impl Iterator<Item = &Conditional> {
        [&self.hints, &self.dead_ends, &self.captions, &self.holds].into_iter().flatten()
    }

    fn whens(&self) -> impl Iterator<Item = &When> {
        let of_controls = self.controls.iter().flat_map(|control| control.appears.iter().chain([&control.when]));
        let of_texts = self.tasks.iter().map(|task| &task.when).chain(self.conditionals().map(|text| &text.when));
        of_controls.chain(of_texts).chain(self.win.iter().map(|it| &it.when))
    }

    /// Each world's setup, with the dials at these positions.
    fn scripts(&self, positions: &[usize]) -> Vec<String> {
        let own_lines = |index: usize| self.worlds.get(index).map_or("", |world| &world.script);
        let script = |index| self.fill_dials(&self.script.replace("{world}", own_lines(index)), positions);
        (0..self.worlds.len().max(1)).map(script).collect()
    }

    fn fill_dials(&self, script: &str, positions: &[usize]) -> String {
        template::fill(script, &|id| self.dial_meaning(id, positions).cloned())
    }

    /// A dial's value, as a script has it.
    fn dial_meaning(&self, id: &str, positions: &[usize]) -> Option<&String> {
        let (control, position) = self.controls.iter().zip(positions).find(|(control, _)| control.id == id)?;
        control.means.get(*position).or(control.values.get(*position))
    }

    fn terms(&self) -> Terms {
        let named = Term::ALL.into_iter().filter(|term| self.picture.terms.iter().any(|name| name == term.name()));
        named.fold(Terms::NONE, Terms::with)
    }
}
