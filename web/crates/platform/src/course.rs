//! The course: thirteen scenes in their order, the optional lessons, its contents, its glossary and its last page.

mod authored;
mod path;
#[path = "../../../content/course.rs"]
pub mod words;

use std::fmt;

use kafka_lab_content::OPTIONAL_LESSONS;

pub use self::path::{Path, Stop};

/// A page that shows one stage: a scene of the course, the tracer, an optional lesson or a teacher's lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct SceneId(usize);

/// What the course tape says of a scene.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entry {
    /// Its name in links and on the tape: `02a`.
    pub slug: &'static str,
    pub title: &'static str,
}

/// The tracer first, which is no record of the course tape; then the course; then the optional lessons.
const ENTRIES: [Entry; 20] = [
    entry("tracer", "How a record is written and read"),
    entry("01", "Foundations: what Kafka is, the words you'll hear"),
    entry("01a", "Hello Kafka: topic, brokers, records"),
    entry("02", "The log is the database"),
    entry("02a", "Offsets, retention, and where bookmarks live"),
    entry("03", "Partitions: splitting the log"),
    entry("04", "Replication: ISR is not a quorum"),
    entry("04a", "Cluster, controller, and metadata"),
    entry("05", "Durability is four knobs, not one"),
    entry("05a", "Log compaction: keep the last value per key"),
    entry("06", "Leader epoch: the vector clock that fixes truncation"),
    entry("07", "Rebalance: stop-the-world vs. cooperative"),
    entry("08", "Exactly-once: three monotonic counters"),
    entry("09", "Design canvas: pick the knobs"),
    entry(OPTIONAL_LESSONS[0], "When the work fails"),
    entry(OPTIONAL_LESSONS[1], "Share groups: a queue on a log"),
    entry(OPTIONAL_LESSONS[2], "Tiered storage: a log larger than its disk"),
    entry(OPTIONAL_LESSONS[3], "Reading from followers: stay in your zone"),
    entry(OPTIONAL_LESSONS[4], "Why Kafka is fast"),
    entry(OPTIONAL_LESSONS[5], "Streams and tables"),
];

const fn entry(slug: &'static str, title: &'static str) -> Entry {
    Entry { slug, title }
}

impl SceneId {
    /// The beat that stands before the course.
    pub const TRACER: SceneId = SceneId(0);

    /// The scene whose opener is on the front page.
    pub const SHOWN_FIRST: SceneId = SceneId(1);

    /// The design canvas, the only scene that has no script and no steps.
    pub const CANVAS: SceneId = SceneId(ENTRIES.len() - OPTIONAL_LESSONS.len() - 1);

    /// The scene with this name in links.
    #[must_use]
    pub fn from_slug(slug: &str) -> Option<SceneId> {
        let built_in = ENTRIES.iter().position(|entry| entry.slug == slug);
        built_in.or_else(|| Some(ENTRIES.len() + authored::intern(slug)?)).map(SceneId)
    }

    /// Whether it is a teacher's lesson, whose slug is `lesson-<id>.<link format>.<checksum>.<text>`.
    #[must_use]
    pub fn is_authored(self) -> bool {
        self.0 >= ENTRIES.len()
    }

    /// Whether it is one of the lessons that follow the course, and don't count towards it.
    #[must_use]
    pub fn is_optional(self) -> bool {
        self > SceneId::CANVAS && !self.is_authored()
    }

    /// Most of the course does without the engine's optional features. Two toys need its further client settings.
    #[must_use]
    pub fn may_use_features(self) -> bool {
        self > SceneId::CANVAS || ["03", "07"].contains(&self.entry().slug)
    }

    /// Whether it starts with an experiment, as the course's scenes and the optional lessons do.
    pub fn has_opener(self) -> bool {
        self != SceneId::TRACER && !self.is_authored()
    }

    /// A short name that editing a lesson doesn't change: `04` or `lesson-<id>`.
    #[must_use]
    pub fn name(self) -> &'static str {
        self.entry().slug.split('.').next().unwrap_or_default()
    }

    /// Like [`SceneId::name`], but with a lesson's checksum, because an edit can change its answers.
    pub fn edition(self) -> &'static str {
        self.entry().slug.rsplit_once('.').map_or(self.name(), |(edition, _text)| edition)
    }

    pub fn set_title(self, title: &str) {
        if let Some(index) = self.0.checked_sub(ENTRIES.len()) {
            authored::set_title(index, title);
        }
    }

    /// The course's scenes in order, without the tracer.
    pub fn course() -> impl ExactSizeIterator<Item = SceneId> {
        (1..ENTRIES.len() - OPTIONAL_LESSONS.len()).map(SceneId)
    }

    pub fn optional() -> impl Iterator<Item = SceneId> {
        (SceneId::CANVAS.0 + 1..ENTRIES.len()).map(SceneId)
    }

    /// The tracer, the course and the optional lessons.
    pub fn all() -> impl Iterator<Item = SceneId> {
        (0..ENTRIES.len()).map(SceneId)
    }

    /// Those that have a folder in `content`: all but the canvas.
    pub fn lessons() -> impl Iterator<Item = SceneId> {
        SceneId::all().filter(|scene| *scene != SceneId::CANVAS)
    }

    #[must_use]
    pub fn entry(self) -> &'static Entry {
        ENTRIES.get(self.0).unwrap_or_else(|| authored::entry(self.0 - ENTRIES.len()))
    }

    /// Its offset on the course tape, 0 to 12, if it is a scene of the course.
    #[must_use]
    pub fn offset(self) -> Option<usize> {
        self.0.checked_sub(1).filter(|_| self <= SceneId::CANVAS)
    }
}

impl fmt::Display for SceneId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.entry().slug)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_course_has_thirteen_records() {
        assert_eq!(SceneId::course().len(), 13);
        assert_eq!(SceneId::course().next().and_then(SceneId::offset), Some(0));
    }

    #[test]
    fn it_begins_with_the_foundations_and_ends_with_the_canvas() {
        assert_eq!([SceneId::SHOWN_FIRST, SceneId::CANVAS].map(|scene| scene.entry().slug), ["01", "09"]);
    }

    #[test]
    fn every_folder_of_content_is_a_scene() {
        let content = std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../../content")).unwrap();
        let scenes = content.filter(|entry| entry.as_ref().unwrap().path().join("scene.toml").exists());
        assert_eq!(SceneId::lessons().count(), scenes.count());
    }

    #[test]
    fn the_course_ends_at_the_canvas_and_the_optional_lessons_lead_to_each_other() {
        let after = |slug| words::PATHS[0].after(Stop::from_slug(slug)?).first()?.scene().map(SceneId::name);
        assert_eq!(["tracer", "02", "08", "09"].map(after), [Some("01"), Some("02a"), Some("09"), None]);
        assert_eq!(
            OPTIONAL_LESSONS.map(after),
            [
                Some("share-groups"),
                Some("tiered-storage"),
                Some("follower-reads"),
                Some("why-fast"),
                Some("streams-and-tables"),
                None
            ]
        );
    }

    #[test]
    fn every_slug_names_one_scene() {
        for scene in SceneId::all() {
            assert_eq!(SceneId::from_slug(scene.entry().slug), Some(scene));
        }
    }
}
