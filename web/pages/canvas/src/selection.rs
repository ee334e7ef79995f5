//! Several boxes or an arrow: selecting, copying, pasting and removing them.

use kafka_lab_design::topology::{Edge, Edit, NodeId, Setting};
use leptos::ev::KeyboardEvent;
use leptos::prelude::*;

use super::board::Board;
use super::editing::box_id;
use super::shortcuts::{is_typing, shortcut};
use super::{tool_words as words, words::REMOVE};
use web_platform::dom::find;
use web_platform::events::{closest, use_window_event};
use web_platform::focus::focus_without_scrolling;
use web_platform::signals::set_if_changed;
use web_platform::work::in_memory;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Selection {
    pub boxes: Vec<NodeId>,
    /// Only without boxes.
    pub arrow: Option<Edge>,
}

/// The edit that pastes what was copied.
#[derive(Clone, Copy, Default)]
struct Clipboard(RwSignal<Option<Edit>>);

impl Board {
    pub(super) fn deselect(self) {
        set_if_changed(self.editing.selection, Selection::default());
    }

    pub(super) fn select_boxes(self, boxes: Vec<NodeId>) {
        self.dismiss();
        self.editing.selection.set(Selection { boxes, arrow: None });
    }

    /// Adds a box to the selection, or takes it out.
    pub(super) fn toggle(self, node: NodeId) {
        let before = self.editing.selection.get_untracked().boxes;
        self.select_boxes(self.all_boxes().into_iter().filter(|it| before.contains(it) != (*it == node)).collect());
    }

    /// The selection, if this box is one of several in it.
    pub(super) fn selected_with(self, node: NodeId) -> Vec<NodeId> {
        Some(self.editing.selection.get_untracked().boxes)
            .filter(|it| it.len() > 1 && it.contains(&node))
            .unwrap_or_default()
    }

    /// The settings that all of these boxes have.
    pub(super) fn shared_settings(self, boxes: &[NodeId]) -> Vec<Setting> {
        let system = self.system.get();
        let each = boxes.iter().map(|node| system.topology.settings(*node, &system.context));
        each.reduce(|all, own| all.into_iter().filter(|it| own.contains(it)).collect()).unwrap_or_default()
    }

    fn open_shared_settings(self) {
        let selection = self.editing.selection.get_untracked();
        let Some(&first) = selection.boxes.first() else { return };
        self.select(first, None, box_id(first));
        self.editing.configured.set(selection.boxes.clone());
        self.editing.selection.set(selection);
    }

    fn all_boxes(self) -> Vec<NodeId> {
        self.system.get_untracked().nodes().iter().map(|node| node.id).collect()
    }

    /// The selected boxes, or else the one that is open or has the focus.
    fn chosen(self) -> Vec<NodeId> {
        let boxes = self.editing.selection.get_untracked().boxes;
        let has_focus = |node: &NodeId| {
            self.editing.selected.get_untracked() == Some(*node) || find(&format!("#{}:focus", box_id(*node))).is_some()
        };
        let focused = self.all_boxes().into_iter().find(has_focus).filter(|_| boxes.len() < 2);
        focused.map_or(boxes, |node| vec![node])
    }

    fn copied(self) -> Option<Edit> {
        let boxes = Some(self.chosen()).filter(|boxes| !boxes.is_empty())?;
        Some(Edit::Paste(Box::new(self.system.get_untracked().topology.clone()), boxes))
    }

    fn copy(self, clipboard: Clipboard) -> Option<()> {
        clipboard.0.set(Some(self.copied()?));
        self.editing.message.set(Some(Ok(words::COPIED.to_owned())));
        Some(())
    }

    fn paste(self, edit: &Edit) {
        let before = self.all_boxes();
        if self.edit(edit, words::PASTED.to_owned()).is_some() {
            self.select_boxes(self.all_boxes().into_iter().filter(|it| !before.contains(it)).collect());
            find(".design").inspect(focus_without_scrolling);
        }
    }

    pub(super) fn duplicate(self, node: NodeId) {
        self.paste(&Edit::Paste(Box::new(self.system.get_untracked().topology.clone()), vec![node]));
    }

    fn remove_selection(self) -> Option<()> {
        match (self.editing.selection.get_untracked().arrow, &self.chosen()[..]) {
            (Some(edge), _) => self.disconnect(edge.from, edge.to),
            (None, []) => return None,
            (None, [node]) => {
                self.remove(*node);
                return Some(());
            }
            (None, boxes) => _ = self.edit(&Edit::RemoveAll(boxes.to_vec()), words::REMOVED.to_owned()),
        }
        find(".design").as_ref().map(focus_without_scrolling)
    }
}

/// `None` if the key means nothing here.
fn on_key(board: Board, clipboard: Clipboard, event: &KeyboardEvent) -> Option<()> {
    let is_on_stage = closest(event, ".design, .design-inspector, .canvas-selection").is_some()
        && closest(event, ".design-control").is_none();
    match (shortcut(event), event.key().as_str()) {
        _ if is_typing(event) || board.player.is_watching() => None,
        (Some('v'), _) => clipboard.0.get_untracked().map(|edit| board.paste(&edit)),
        _ if !is_on_stage => None,
        (Some('a'), _) => {
            board.select_boxes(board.all_boxes());
            find(".design").as_ref().map(focus_without_scrolling)
        }
        (Some('c'), _) => board.copy(clipboard),
        (Some('x'), _) => board.copy(clipboard).and_then(|()| board.remove_selection()),
        (Some('d'), _) => board.copied().map(|edit| board.paste(&edit)),
        (_, "Delete" | "Backspace") if !event.ctrl_key() && !event.meta_key() => board.remove_selection(),
        _ => None,
    }
}

/// What can be done to the selection. One box's actions are with its settings, while those are open.
#[component]
pub(super) fn SelectionBar(board: Board) -> impl IntoView {
    let (clipboard, selection) = (in_memory::<Clipboard>(), board.editing.selection);
    use_window_event(leptos::ev::keydown, move |event| {
        _ = untrack(|| on_key(board, clipboard, &event)).map(|()| event.prevent_default())
    });
    let action = |label: &'static str, act: Box<dyn Fn()>| {
        view! { <button class="canvas-link" type="button" on:click=move |_| act()>{label}</button> }
    };
    let says = move || match selection.get() {
        Selection { arrow: Some(edge), .. } => {
            Some(words::arrow_selected(&board.name(edge.from), &board.name(edge.to)))
        }
        Selection { boxes, .. } => (!boxes.is_empty() && !board.is_busy()).then(|| words::boxes_selected(boxes.len())),
    };
    let actions = move || {
        let mut actions = Vec::new();
        if says().is_some() && selection.read().arrow.is_none() {
            let boxes = selection.get().boxes;
            if boxes.len() > 1 && !board.shared_settings(&boxes).is_empty() {
                actions.push(action(words::SHARED_SETTINGS, Box::new(move || board.open_shared_settings())));
            }
            actions.push(action(words::COPY, Box::new(move || _ = board.copy(clipboard))));
            actions.push(action(words::DUPLICATE, Box::new(move || _ = board.copied().map(|it| board.paste(&it)))));
        }
        actions.extend(says().map(|_| action(REMOVE, Box::new(move || _ = board.remove_selection()))));
        actions
    };
    let paste = move || clipboard.0.get().map(|edit| action(words::PASTE, Box::new(move || board.paste(&edit))));
    view! {
        <div class="canvas-selection">
            <span aria-live="polite">{move || says()}</span> {move || actions()} {move || paste()}
        </div>
    }
}
