//! The learner's code, as the browser keeps it.

use std::fmt;

use kafka_lab_model::seam::Part;
use leptos::prelude::*;

use super::{LEVEL_ONE, is_solution};
use crate::course::SceneId;
use crate::progress::{Attempt, attempt_key};
use crate::storage::Keep;
use crate::work::{Snapshot, Work};

const HEADER: &str = "part 1";

/// Everything that is kept for one part.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Saved {
    /// What was last in the editor.
    pub open: Option<String>,
    /// The learner's own code. Editing a starting point adds a version, so nothing is overwritten.
    pub versions: Vec<String>,
    /// The last code that passed an attack.
    pub passed: Option<String>,
    /// The last code that passed the first of two levels.
    pub level_one: Option<String>,
    /// What the learner has chosen for opening day instead of those. Empty for Kafka's rule.
    pub day: Option<String>,
}

impl Saved {
    /// Records that the editor's text changed. `is_start` says that the new text is a starting point.
    pub fn edit(&mut self, before: &str, after: &str, is_start: bool) {
        let index = self.versions.iter().rposition(|version| version == before);
        let replaced = index.map_or(self.versions.len()..self.versions.len(), |index| index..index + 1);
        let is_own = !is_start && !after.trim().is_empty();
        self.versions.splice(replaced, is_own.then(|| after.to_owned()));
        self.open = Some(after.to_owned());
    }

    /// Records a pass. The solution never replaces an earlier one.
    pub fn pass(&mut self, code: String) {
        self.replace_day(None);
        if self.passed.is_none() || !is_solution(&code) {
            self.passed = Some(code);
        }
    }

    pub fn pass_level_one(&mut self, code: String) {
        self.replace_day(None);
        if self.level_one.is_none() || !is_solution(&code) {
            self.level_one = Some(code);
        }
    }

    /// Keeps the code that it replaces as the oldest version, so that [`Saved::code`] prefers any other.
    pub fn replace_day(&mut self, day: Option<String>) {
        let old = std::mem::replace(&mut self.day, day);
        if let Some(code) = old.filter(|it| !it.is_empty() && !self.versions.contains(it)) {
            self.versions.insert(0, code);
        }
    }

    /// Makes code from elsewhere the part's code, and keeps whatever it replaces as a version.
    pub fn adopt(&mut self, code: &str) {
        if self.code().is_none_or(|own| own.trim() != code.trim()) {
            self.replace_day(None);
            let versions = [self.level_one.take(), self.passed.take(), Some(code.to_owned())];
            versions.into_iter().flatten().for_each(|version| self.add_version(version));
            self.open = Some(code.to_owned());
        }
    }

    /// Adds another browser's versions. Returns the code that passed there, if it should be attacked here.
    pub(crate) fn merge(&mut self, other: Saved, is_newer: bool) -> Option<String> {
        let passed = other.passed.filter(|code| self.passed.as_ref() != Some(code));
        other.versions.into_iter().chain(passed.clone()).for_each(|code| self.add_version(code));
        if other.level_one.is_some() && (is_newer || self.level_one.is_none()) {
            self.level_one = other.level_one;
        }
        if other.day != self.day {
            let own = self.day.clone();
            self.day.clone_from(if is_newer { &own } else { &other.day });
            self.replace_day(if is_newer { other.day } else { own });
        }
        if is_newer {
            self.open = other.open;
        }
        let unproven = passed.filter(|code| self.passed.is_none() || is_newer && !is_solution(code))?;
        self.passed.clone().into_iter().for_each(|code| self.add_version(code));
        Some(unproven)
    }

    fn add_version(&mut self, code: String) {
        if !self.versions.contains(&code) {
            self.versions.push(code);
        }
    }

    /// What My Kafka uses: the last pass, or else the version that the learner is working on.
    pub fn code(&self) -> Option<&String> {
        let open = self.open.as_ref().filter(|open| self.versions.contains(open));
        self.passed.as_ref().or(open).or(self.versions.last())
    }

    pub(crate) fn parse(text: &str) -> Option<Saved> {
        let mut lines = text.split('\n').peekable();
        lines.next_if_eq(&HEADER)?;
        let mut saved = Saved::default();
        while let Some(name) = lines.next() {
            let code = std::iter::from_fn(|| lines.next_if(|line| line.starts_with('|')).map(|line| &line[1..]));
            let code = code.collect::<Vec<_>>().join("\n");
            match name {
                "open" => saved.open = Some(code),
                "version" => saved.versions.push(code),
                "passed" => saved.passed = Some(code),
                "level-one" => saved.level_one = Some(code),
                "day" => saved.day = Some(code),
                _ => {}
            }
        }
        Some(saved)
    }
}

impl fmt::Display for Saved {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(HEADER)?;
        let fields = [
            ("open", self.open.as_slice()),
            ("version", &self.versions),
            ("passed", self.passed.as_slice()),
            ("level-one", self.level_one.as_slice()),
            ("day", self.day.as_slice()),
        ];
        for (name, codes) in fields {
            codes.iter().try_for_each(|code| write!(f, "\n{name}\n|{}", code.replace('\n', "\n|")))?;
        }
        Ok(())
    }
}

/// A reactive view of the storage. Nothing is cached, because several tabs may share it.
#[derive(Clone, Copy)]
pub struct Store {
    keep: Keep,
    changed: Trigger,
}

impl Store {
    #[expect(clippy::new_without_default, reason = "it reads the page's context")]
    pub fn new() -> Self {
        Store::on(Keep::use_context())
    }

    pub fn on(keep: Keep) -> Self {
        Store { keep, changed: Trigger::new() }
    }

    /// What all tabs have in common.
    pub(super) fn shared(self, part: Part) -> Saved {
        self.changed.track();
        let mut saved = self.keep.read(&key(part)).and_then(|text| Saved::parse(&text)).unwrap_or_default();
        // An entry may not say which code passed level one. Its latest code then counts.
        if saved.level_one.is_none() && self.has_solved_level_one(part) {
            saved.level_one = saved.code().cloned();
        }
        saved
    }

    fn has_solved_level_one(self, part: Part) -> bool {
        let stored = SceneId::from_slug(part.scene()).and_then(|scene| self.keep.read(&attempt_key(scene)));
        stored
            .and_then(|text| Attempt::parse(&text))
            .is_some_and(|attempt| attempt.solved.iter().any(|id| id == LEVEL_ONE))
    }

    pub fn read(self, part: Part) -> Saved {
        let mut saved = self.shared(part);
        // Another tab may have opened other code, or gone on editing this tab's version.
        if let Some(Snapshot { numbers, mut versions }) = Work::new(self.keep, &key(part)).load() {
            saved.open = versions.pop().map(|(_, code)| code);
            saved.open.clone().into_iter().filter(|_| numbers == [1]).for_each(|code| saved.add_version(code));
        }
        saved
    }

    pub fn update(self, part: Part, change: impl FnOnce(&mut Saved)) {
        let mut saved = untrack(|| self.read(part));
        change(&mut saved);
        self.keep.write(&key(part), &saved.to_string());
        if let Some(open) = saved.open {
            let is_version = saved.versions.contains(&open);
            let snapshot = Snapshot { numbers: vec![is_version.into()], versions: vec![(0, open)] };
            Work::new(self.keep, &key(part)).update(&snapshot);
        }
        self.changed.notify();
    }
}

fn key(part: Part) -> String {
    format!("part.{}", part.scene())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn version_1_is_read_and_written_and_code_cannot_forge_a_field() {
        let text = "part 1\nopen\n|\nversion\n|a\n|passed\n||b\n|\nversion\n|c";
        let versions = vec!["a\npassed\n|b\n".to_owned(), "c".to_owned()];
        let saved = Saved { open: Some(String::new()), versions, ..Saved::default() };
        assert_eq!(saved.to_string(), text);
        assert_eq!(Saved::parse(text), Some(saved));
        assert_eq!(Saved::parse("part 2\nopen\n|a"), None);
    }

    #[test]
    fn editing_another_starting_point_keeps_the_first_version() {
        let mut saved = Saved::default();
        for (before, after) in [("naive", "a"), ("a", "ab"), ("majority", "c")] {
            saved.edit(before, after, false);
        }
        assert_eq!(saved.versions, ["ab", "c"]);
        saved.edit("c", "majority", true);
        assert_eq!(saved.versions, ["ab"]);
    }

    #[test]
    fn an_edit_for_opening_day_is_saved_and_survives_a_merge_and_a_pass() {
        let of = |day: &str| Saved { day: Some(day.to_owned()), level_one: Some("1".into()), ..Saved::default() };
        assert_eq!(Saved::parse(&of("").to_string()), Some(of("")));
        let mut saved = of("here");
        saved.merge(of("older"), false);
        saved.merge(of("newer"), true);
        assert_eq!(saved.day.as_deref(), Some("newer"));
        saved.pass("right".to_owned());
        assert_eq!((saved.day, saved.versions.join(" ")), (None, "newer here older".to_owned()));
    }

    #[test]
    fn adopted_code_has_not_passed_and_loses_nothing() {
        let mut saved = Saved { passed: Some("mine".to_owned()), ..Saved::default() };
        saved.adopt("mine\n");
        assert!(saved.passed.is_some());
        saved.adopt("theirs");
        assert_eq!((saved.code().unwrap().as_str(), &saved.passed), ("theirs", &None));
        assert_eq!(saved.versions, ["mine", "theirs"]);
    }
}
