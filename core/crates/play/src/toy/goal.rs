//! A toy's checklist, and what its card says about it.

use super::game::Game;
use super::{Task, Toy};
use crate::narration::sentence_case;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct GoalState {
    pub tasks: Vec<TaskState>,
    /// What has happened, or what to do next. It may be empty.
    pub note: String,
    /// The goal can't be reached without starting over, and the note says why.
    pub is_stuck: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TaskState {
    pub text: String,
    pub is_done: bool,
}

impl GoalState {
    /// Before anything has been done.
    pub fn open<'a>(tasks: impl IntoIterator<Item = &'a str>) -> GoalState {
        let tasks = tasks.into_iter().map(|text| TaskState { text: text.to_owned(), is_done: false }).collect();
        GoalState { tasks, ..GoalState::default() }
    }

    #[must_use]
    pub fn is_won(&self) -> bool {
        self.tasks.iter().all(|task| task.is_done)
    }

    /// Whether something has happened that the scene can explain.
    #[must_use]
    pub fn has_result(&self) -> bool {
        self.is_stuck || self.tasks.iter().any(|task| task.is_done)
    }
}

/// It outlasts a redeployment.
#[derive(Clone, Debug, Default)]
pub(super) struct Progress {
    tasks: Vec<TaskProgress>,
    /// For each control, whether it has appeared.
    pub(super) shown: Vec<bool>,
    /// The task that was ticked since the last move.
    pub(super) just_done: Option<usize>,
}

#[derive(Clone, Copy, Debug, Default)]
struct TaskProgress {
    is_done: bool,
    /// For how long its conditions have held.
    held_ms: i64,
}

impl Progress {
    pub(super) fn new(toy: &Toy) -> Progress {
        let shown = toy.controls.iter().map(|control| control.appears.is_none()).collect();
        Progress { tasks: vec![TaskProgress::default(); toy.tasks.len()], shown, just_done: None }
    }

    pub(super) fn is_won(&self) -> bool {
        self.tasks.iter().all(|task| task.is_done)
    }
}

impl Game {
    pub(super) fn is_done(&self, id: &str) -> bool {
        self.toy.tasks.iter().zip(&self.progress.tasks).any(|(task, progress)| task.id == id && progress.is_done)
    }

    fn open_tasks(&self) -> impl Iterator<Item = &Task> {
        self.toy.tasks.iter().filter(|task| !self.is_done(&task.id))
    }

    /// The progress after another stretch of simulated time.
    pub(super) fn progress_after(&self, ms: i64) -> Progress {
        let (mut progress, judge) = (self.progress.clone(), self.judge());
        // A restart flushes and ends the writer, which isn't the learner's doing.
        let is_restarting = self.worlds[0].is_restarting();
        for (index, (task, own)) in self.toy.tasks.iter().zip(&mut progress.tasks).enumerate() {
            if own.is_done {
                continue;
            }
            let is_met = !is_restarting && self.allows_faults(task) && judge.holds(&task.when);
            own.held_ms = if is_met { own.held_ms + ms } else { 0 };
            if is_met && own.held_ms >= task.for_ms.into() {
                (own.is_done, progress.just_done) = (true, Some(index));
            }
        }
        for (control, is_shown) in self.toy.controls.iter().zip(&mut progress.shown) {
            *is_shown = *is_shown || control.appears.as_ref().is_none_or(|when| judge.holds(when));
        }
        progress
    }

    fn allows_faults(&self, task: &Task) -> bool {
        task.allows_any_fault || self.has_only_faults(&task.faults)
    }

    #[must_use]
    pub fn goal(&self) -> GoalState {
        let state = |task: &Task| TaskState { text: task.text.clone(), is_done: self.is_done(&task.id) };
        let tasks = self.toy.tasks.iter().map(state).collect();
        if self.progress.is_won() {
            let told: Vec<_> = self.toy.tasks.iter().map(|task| task.told.as_str()).collect();
            return GoalState { tasks, note: told.join(" "), is_stuck: false };
        }
        let judge = self.judge();
        if let Some(dead_end) = self.toy.dead_ends.iter().find(|dead_end| judge.holds(&dead_end.when)) {
            return GoalState { tasks, note: self.fill_text(&dead_end.text), is_stuck: true };
        }
        let hint = self.toy.hints.iter().find(|hint| judge.applies(hint)).map(|hint| self.fill_text(&hint.text));
        let told = || self.progress.just_done.map(|index| self.toy.tasks[index].told.clone());
        let note = hint.or_else(|| self.fault_note()).or_else(told).or_else(|| self.opening_note());
        GoalState { tasks, note: note.unwrap_or_default(), is_stuck: false }
    }

    /// A task may need a control that isn't there yet.
    fn opening_note(&self) -> Option<String> {
        if self.last_move.is_some() || self.hidden_controls().is_empty() {
            return None;
        }
        Some("More controls appear as you need them.".to_owned())
    }

    /// Names the fault that keeps every open task from being ticked, if one does.
    fn fault_note(&self) -> Option<String> {
        if self.open_tasks().any(|task| self.allows_faults(task)) {
            return None;
        }
        let allowed = &self.open_tasks().next()?.faults;
        let mut present = self.worlds.iter().flat_map(|world| &world.faults.present);
        Some(match present.find(|fault| !allowed.contains(&fault.kind)) {
            Some(fault) => sentence_case(format!("{}. Undo that to go on with the goal.", self.fault_clause(fault))),
            None => "Give the cluster a moment to recover.".to_owned(),
        })
    }
}
