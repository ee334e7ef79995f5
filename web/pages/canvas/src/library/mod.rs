//! A brief's saved designs. Each has its own text, launch, heading and answers, and each tab has one of them open.

mod document;
mod view;

use leptos::prelude::*;

pub(super) use self::view::{Designs, HeadingFields};
use super::address::Opened;
use super::tool_words as words;
use web_platform::history::is_edited;
use web_platform::storage::{Area, DESIGN_ID, Keep, canvas_key};

pub(super) const DESIGN: &str = "design";
pub(super) const SURPRISED: &str = "surprised";
pub(super) const TITLE: &str = "title";
pub(super) const DESCRIPTION: &str = "description";
pub(super) const HEADING: [&str; 2] = [TITLE, DESCRIPTION];

/// What is stored of one design, by kind.
type Entries = Vec<(String, String)>;

/// What outlives a change from one design to another.
#[derive(Clone, Copy, Default)]
pub(super) struct Visit {
    /// Counts those changes.
    pub switches: RwSignal<u32>,
    /// Each deleted design's name, title and entries, the latest last.
    deleted: RwSignal<Vec<(String, String, Entries)>>,
}

/// A handle that is copied freely.
#[derive(Clone, Copy)]
pub(super) struct Library {
    pub keep: Keep,
    brief: StoredValue<String>,
    /// Where this address remembers its design.
    pointer: StoredValue<String>,
    /// What the open design is stored under.
    pub open: RwSignal<String>,
}

fn pointer(brief: &str, link: &str) -> String {
    format!("open-design.{brief}.{link}")
}

impl Library {
    /// An embed always has the first design, which is the one in its attempts.
    pub(super) fn new(opened: &Opened, is_embedded: bool) -> Library {
        let (keep, brief) = (Keep::use_context(), opened.name());
        let pointer = StoredValue::new(pointer(&brief, &opened.link_checksum));
        let library = Library { keep, pointer, open: RwSignal::new(brief.clone()), brief: StoredValue::new(brief) };
        if is_embedded {
            return library;
        }
        let saved = library.saved();
        let remembered = keep.read_own(&pointer.get_value()).filter(|name| saved.contains(name));
        let known = match &opened.linked {
            None => remembered.or_else(|| saved.first().cloned()),
            Some((design, is_surprised)) => remembered.filter(|_| is_edited()).or_else(|| {
                let linked = (Some(design.to_string()), *is_surprised);
                let has_heading =
                    |name: &str| opened.heading.iter().all(|(what, it)| library.read(name, what).as_ref() == Some(it));
                saved.into_iter().find(|it| {
                    (library.read(it, DESIGN), library.read(it, SURPRISED).is_some()) == linked && has_heading(it)
                })
            }),
        };
        library.open.set(known.unwrap_or_else(|| library.free_name()));
        library
    }

    pub(super) fn key(self, what: &str) -> String {
        canvas_key(&self.open.get_untracked(), what)
    }

    fn read(self, name: &str, what: &str) -> Option<String> {
        self.keep.read(&canvas_key(name, what)).filter(|value| !value.trim().is_empty())
    }

    fn has(self, name: &str) -> bool {
        name.split(DESIGN_ID).next() == Some(&self.brief.read_value())
    }

    /// The oldest first.
    pub(super) fn saved(self) -> Vec<String> {
        let name = |key: &String| Some(key.strip_prefix("canvas.")?.strip_suffix(".design")?.to_owned());
        self.keep.names().iter().filter_map(name).filter(|name| self.has(name)).collect()
    }

    fn free_name(self) -> String {
        let brief = self.brief.get_value();
        if self.saved().is_empty() { brief } else { format!("{brief}{DESIGN_ID}{}", js_sys::Date::now() as u64) }
    }

    /// Without one of its own, a design goes by its first two boxes.
    pub(super) fn title_of(self, name: &str) -> String {
        self.read(name, TITLE).unwrap_or_else(|| {
            let text = self.read(name, DESIGN).unwrap_or_default();
            let boxes = text.lines().filter_map(|line| line.strip_prefix('[')?.strip_suffix(']')?.split_once(' '));
            let names = Vec::from_iter(boxes.filter(|(kind, _)| *kind != "key").map(|(_, name)| name).take(2));
            if names.is_empty() { words::UNTITLED.to_owned() } else { names.join(" and ") }
        })
    }

    fn entries(self) -> Entries {
        let entry = |key: &String| Some((key.strip_prefix(&self.key(""))?.to_owned(), self.keep.read(key)?));
        self.keep.names().iter().filter_map(entry).collect()
    }

    fn copied(self) -> Entries {
        [self.entries(), vec![(TITLE.to_owned(), words::copy_of(&self.title_of(&self.open.get_untracked())))]].concat()
    }

    fn add(self, entries: &Entries) -> String {
        let name = self.free_name();
        entries.iter().for_each(|(what, value)| self.keep.write_own(&canvas_key(&name, what), value));
        name
    }

    /// For an embed that starts from a link, and will save over the open design.
    fn back_up(self) {
        let design = self.keep.read(&self.key(DESIGN));
        if self.saved().iter().filter(|name| self.read(name, DESIGN) == design).count() == 1 {
            self.add(&self.copied());
        }
    }

    pub(super) fn remember(self) {
        self.keep.write_own(&self.pointer.get_value(), &self.open.get_untracked());
    }

    /// Goes on in a copy if another tab has saved the open design since this one did. Returns whether it has.
    pub(super) fn avoid_conflict(self) -> bool {
        let [own, shared] = [Area::Tab, Area::Shared].map(|area| self.keep.read_from(area, &self.key(DESIGN)));
        let is_conflict = shared.is_some() && shared != own && !untrack(|| self.keep.has_unsaved(&self.key("")));
        if is_conflict {
            let entries = if own.is_some() { self.copied() } else { Vec::new() };
            self.release();
            self.open.set(self.add(&entries));
        }
        is_conflict
    }

    /// From now on, this tab sees what others save of the open design.
    fn release(self) {
        self.entries().iter().for_each(|(what, _)| self.keep.remove(Area::Tab, &self.key(what)));
    }

    /// Goes on in a new design, if the open one has a heading or answers that wouldn't fit another drawing.
    pub(super) fn leave_words_behind(self) {
        if self.entries().iter().any(|(what, _)| what != DESIGN) {
            self.open.set(self.free_name());
        }
    }
}
