//! Selecting, adding, connecting and removing boxes. The core decides what is allowed, and says why not.

use kafka_lab_design::topology::{Applied, Edit, NodeId, NodeKind, Position, Setting};
use leptos::prelude::*;

use super::board::Board;
use super::diagram::Layout;
use super::selection::Selection;
use super::{tool_words, words};
use web_platform::focus::focus_soon;

/// A handle that is copied freely.
#[derive(Clone, Copy, Default)]
pub(super) struct Editing {
    /// The box whose settings are open.
    pub selected: RwSignal<Option<NodeId>>,
    /// The boxes that the open settings apply to, starting with that one.
    pub configured: RwSignal<Vec<NodeId>>,
    pub selection: RwSignal<Selection>,
    pub is_renaming: RwSignal<bool>,
    /// The setting whose choices are shown, if not the box's first.
    pub setting: RwSignal<Option<Setting>>,
    /// The box that a new connection starts from.
    pub connecting: RwSignal<Option<NodeId>>,
    /// What the last edit did, or why it was refused.
    pub message: RwSignal<Option<Result<String, String>>>,
}

/// Each arrow key with its sign, its word, and its step to the right and down.
pub(super) const MOVES: [(&str, &str, &str, (isize, isize)); 4] = [
    ("ArrowLeft", "\u{2190}", "left", (-1, 0)),
    ("ArrowUp", "\u{2191}", "up", (0, -1)),
    ("ArrowDown", "\u{2193}", "down", (0, 1)),
    ("ArrowRight", "\u{2192}", "right", (1, 0)),
];

/// The id of a box's button.
pub(super) fn box_id(node: NodeId) -> String {
    format!("box-{node}")
}

impl Board {
    /// What pressing a box does.
    pub(super) fn press(self, node: NodeId) {
        if let Some(from) = self.editing.connecting.get_untracked() {
            return if from == node { self.close() } else { self.connect(from, node) };
        }
        if self.player.inspection.is_on.get_untracked() {
            return self.player.inspection.node.set(Some(node));
        }
        if let Some(watched) = self.player.watched.get_untracked() {
            let promise = watched.promise.filter(|_| !watched.is_survived && !watched.is_in_show);
            self.dismiss();
            self.blaming.asked.set(promise.filter(|it| untrack(|| self.attacking.cause(*it)).is_none()));
        }
        self.show.set(None);
        self.select(node, None, box_id(node));
    }

    pub(super) fn select(self, node: NodeId, setting: Option<Setting>, opener: String) {
        self.opener.set_value(opener);
        self.blaming.cleared.set(None);
        self.editing.setting.set(setting);
        self.editing.is_renaming.set(false);
        self.editing
            .selection
            .set(Selection { boxes: Vec::from_iter((node != NodeId::Cluster).then_some(node)), arrow: None });
        self.editing.configured.set(vec![node]);
        self.editing.selected.set(Some(node));
    }

    pub(super) fn add(self, kind: NodeKind) {
        self.dismiss();
        if let Some(Applied { added: Some(node), notes }) = self.edit(&Edit::Add(kind), String::new()) {
            self.editing.message.set(Some(Ok([vec![words::added(&self.name(node))], notes].concat().join(" "))));
            focus_soon(format!("#{}", box_id(node)));
        }
    }

    pub(super) fn remove(self, node: NodeId) {
        if self.edit(&Edit::Remove(node), words::removed(&self.name(node))).is_some() {
            self.dismiss();
            focus_soon(if self.system.get_untracked().nodes().is_empty() { ".design" } else { ".design-box" });
        }
    }

    pub(super) fn start_connection(self, from: NodeId) {
        self.dismiss();
        self.opener.set_value(box_id(from));
        self.editing.message.set(None);
        self.editing.connecting.set(Some(from));
    }

    pub(super) fn can_connect(self, from: NodeId, to: NodeId) -> bool {
        let system = self.system.get();
        system.topology.clone().apply(&Edit::Connect(from, to), &system.context).is_ok()
    }

    pub(super) fn connect(self, from: NodeId, to: NodeId) {
        self.dismiss();
        self.edit(&Edit::Connect(from, to), words::CONNECTED.to_owned());
        focus_soon(format!("#{}", box_id(to)));
    }

    pub(super) fn disconnect(self, from: NodeId, to: NodeId) {
        self.close();
        self.edit(&Edit::Disconnect(from, to), words::DISCONNECTED.to_owned());
    }

    pub(super) fn move_to(self, layout: &Layout, node: NodeId, cell: Option<Position>) {
        let boxes = self.selected_with(node);
        match cell.and_then(|cell| layout.moved(node, cell, &boxes)) {
            Some(cells) if !boxes.is_empty() => {
                self.edit(&Edit::Arrange(cells), tool_words::MOVED.to_owned());
                self.select_boxes(boxes);
            }
            Some(cells) => _ = self.edit(&Edit::Arrange(cells), words::moved(&self.name(node))),
            None => self.editing.message.set(Some(Err(words::AT_THE_EDGE.to_owned()))),
        }
    }

    pub(super) fn move_by(self, layout: &Layout, node: NodeId, (right, down): (isize, isize)) {
        let moved = |Position { row, column }| {
            Some(Position { row: row.checked_add_signed(down)?, column: column.checked_add_signed(right)? })
        };
        self.move_to(layout, node, layout.node(node).and_then(|placed| moved(placed.cell)));
    }

    pub(super) fn name(self, node: NodeId) -> String {
        self.system.read_untracked().name(node)
    }

    /// Applies an edit and announces it with `done`, or else says why it was refused.
    pub(super) fn edit(self, edit: &Edit, done: String) -> Option<Applied> {
        let system = self.system.get_untracked();
        let mut topology = system.topology.clone();
        let result = topology.apply(edit, &system.context);
        if result.is_ok() {
            self.change(topology);
        }
        self.editing.message.set(Some(result.clone().map(|applied| [vec![done], applied.notes].concat().join(" "))));
        result.ok()
    }

    /// Ends the selection, the new connection, the question and the replay. Returns whether there was any.
    pub(super) fn dismiss(self) -> bool {
        let was_busy = untrack(|| self.is_busy() || self.show.read().is_some());
        self.deselect();
        self.editing.selected.set(None);
        self.editing.connecting.set(None);
        self.blaming.stop();
        self.show.set(None);
        self.player.close();
        was_busy
    }

    /// The same, and gives the focus back.
    pub(super) fn close(self) {
        if self.dismiss() {
            focus_soon(format!("#{}", self.opener.get_value()));
        }
    }

    pub(super) fn is_busy(self) -> bool {
        self.editing.selected.get().or(self.editing.connecting.get()).is_some()
            || self.player.is_watching()
            || self.blaming.asked.get().is_some()
    }
}
