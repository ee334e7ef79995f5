//! An attempt as a short string that a host can save and restore:
//! `1;04;shrink;1110;c:everywhere,r:shrink:4,s:told;WORK`.
//!
//! The fields are the version, the scene, the open step, the steps seen, the answers, and any packed code or design.

use kafka_lab_play::link::{read_document, write_document};

use web_platform::course::SceneId;
use web_platform::progress::{Attempt, Progress};
use web_platform::storage::Keep;

const VERSION: &str = "1";
/// The kinds of item in an [`Attempt`]'s text, and their abbreviations.
const KINDS: [[&str; 2]; 6] =
    [["finished", "f"], ["solved", "c"], ["right", "r"], ["wrong", "w"], ["shown", "s"], ["retry", "t"]];
/// ASCII's record separator, between the entries of the work.
const SEPARATOR: &str = "\u{1e}";

/// How far the reader has read an embedded lesson.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Bookmark {
    /// Empty if no step was opened yet.
    pub(super) step: String,
    pub(super) seen: Vec<bool>,
}

impl Bookmark {
    pub(super) fn load(keep: Keep, scene: SceneId) -> Self {
        match keep.read(&Self::key(scene)).unwrap_or_default().split(';').collect::<Vec<_>>()[..] {
            [VERSION, step, seen] => Bookmark::parse(step, seen),
            _ => Bookmark::default(),
        }
    }

    pub(super) fn store(&self, keep: Keep, scene: SceneId) {
        keep.write(&Self::key(scene), &format!("{VERSION};{}", self.encode()));
    }

    pub(super) fn key(scene: SceneId) -> String {
        format!("bookmark.{}", scene.edition())
    }

    fn parse(step: &str, seen: &str) -> Self {
        Bookmark { step: step.to_owned(), seen: seen.bytes().map(|digit| digit == b'1').collect() }
    }

    fn encode(&self) -> String {
        format!("{};{}", self.step, self.seen.iter().map(|seen| if *seen { '1' } else { '0' }).collect::<String>())
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct SavedAttempt {
    pub(super) scene: SceneId,
    pub(super) bookmark: Bookmark,
    pub(super) answers: Attempt,
    pub(super) work: Entries,
}

/// Storage keys and their values.
pub(super) type Entries = Vec<(String, String)>;

/// The storage key of the reader's work in a scene, and the parent of any further keys.
pub(super) fn work_key(scene: SceneId) -> String {
    if scene == SceneId::CANVAS { "canvas".to_owned() } else { format!("part.{}", scene.name()) }
}

fn is_within(key: &str, parent: &str) -> bool {
    key.strip_prefix(parent).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
}

impl SavedAttempt {
    /// Includes the work that is stored within `work_key`.
    pub(super) fn load(keep: Keep, progress: Progress, scene: SceneId, work_key: &str) -> Self {
        let keys = keep.names().into_iter().filter(|key| is_within(key, work_key));
        let work = keys.filter_map(|key| keep.read(&key).map(|value| (key, value))).collect();
        SavedAttempt { scene, bookmark: Bookmark::load(keep, scene), answers: progress.attempt(scene), work }
    }

    pub(super) fn store(&self, keep: Keep, progress: Progress) {
        self.bookmark.store(keep, self.scene);
        progress.set_attempt(self.scene, &self.answers);
        self.work.iter().for_each(|(key, value)| keep.write(key, value));
    }

    /// Without code and written answers, which can have any length.
    pub(super) fn compact(mut self) -> Self {
        self.work.retain(|(key, _)| self.scene == SceneId::CANVAS && !key.contains(".answer."));
        self
    }

    pub(super) fn encode(&self) -> String {
        let answers = self.answers.to_string();
        let items: Vec<_> = answers.split(' ').skip(1).filter_map(|item| rename_kind(item, 0, 1)).collect();
        let entries = self.work.iter().map(|(key, value)| format!("{key} {}", value.replace(SEPARATOR, "")));
        let work = entries.collect::<Vec<_>>().join(SEPARATOR);
        let work = if work.is_empty() { work } else { write_document(&work) };
        format!("{VERSION};{};{};{};{work}", self.scene.name(), self.bookmark.encode(), items.join(","))
    }

    /// `None` if the text is damaged, has an unknown version or belongs to another scene.
    pub(super) fn decode(text: &str, scene: SceneId) -> Option<Self> {
        let [VERSION, name, step, seen, items, work] = text.split(';').collect::<Vec<_>>()[..] else { return None };
        let items: Option<Vec<_>> = items.split_terminator(',').map(|item| rename_kind(item, 1, 0)).collect();
        let answers = Attempt::parse(&format!("1 {}", items?.join(" ")))?;
        let work = if work.is_empty() { String::new() } else { read_document(work).ok()? };
        let entry = |entry: &str| {
            let (key, value) = entry.split_once(' ')?;
            is_within(key, &work_key(scene)).then(|| (key.to_owned(), value.to_owned()))
        };
        let work = work.split_terminator(SEPARATOR).map(entry).collect::<Option<_>>()?;
        (name == scene.name()).then(|| SavedAttempt { scene, bookmark: Bookmark::parse(step, seen), answers, work })
    }
}

/// `from` and `to` are columns of [`KINDS`].
fn rename_kind(item: &str, from: usize, to: usize) -> Option<String> {
    let (kind, rest) = item.split_at(item.find(':').unwrap_or(item.len()));
    KINDS.iter().find(|names| names[from] == kind).map(|names| format!("{}{rest}", names[to]))
}
