//! How a progress file is merged with the work that is already there. Merging the same file again changes nothing.

use kafka_lab_model::seam::Part;

use super::{Entry, ProgressFile};
use crate::designs::{self, SavedDesign, first_available, flat, without_id};
use crate::drafts;
use crate::parts::Saved;
use crate::progress::{Attempt, DRILLS, LAST_OPEN, PATH, PLACE, READ, SURVIVED};
use crate::query::OWN_BRIEF;
use crate::work::{self, Snapshot};

/// What a name in the browser's storage holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    Attempt,
    /// Of the drills that were solved, or the scenes that were read.
    Slugs,
    Part,
    Draft,
    DraftCount,
    /// A sandbox, or a drill or a challenge in progress.
    Snapshot,
    Design,
    /// Of an embedded brief, or of opening day.
    BestScore,
    /// Where the learner is.
    Position,
}

impl Kind {
    /// `None` for display settings, for undo histories, and for what belongs to one tab or frame.
    pub(super) fn of(name: &str) -> Option<Kind> {
        match name.split_once('.').map_or(name, |(prefix, _)| prefix) {
            _ if name.contains('@') || name.starts_with("work.part.") || name.starts_with(work::UNDO_PREFIX) => None,
            "attempt" => Some(Kind::Attempt),
            SURVIVED => Some(Kind::BestScore),
            DRILLS | READ => Some(Kind::Slugs),
            "part" => part_named(name).map(|_| Kind::Part),
            drafts::COUNT => Some(Kind::DraftCount),
            drafts::CURRENT if name != drafts::CURRENT => Some(Kind::Draft),
            _ if name.starts_with(work::PREFIX) => Some(Kind::Snapshot),
            _ if name.starts_with(designs::PREFIX) => Some(Kind::Design),
            "canvas" if flat::parse_key(name).is_none() => Some(Kind::BestScore),
            PLACE | LAST_OPEN | PATH | "bookmark" => Some(Kind::Position),
            _ => None,
        }
    }

    /// Whether the value can be read, and isn't empty.
    pub(super) fn has_work(self, value: &str) -> bool {
        match self {
            Kind::Attempt => Attempt::parse(value).is_some_and(|attempt| !attempt.is_empty()),
            Kind::Part => Saved::parse(value).is_some(),
            Kind::Snapshot => Snapshot::decode(value).is_some_and(|snapshot| !snapshot.versions.is_empty()),
            Kind::Design => SavedDesign::parse(value).is_some(),
            Kind::DraftCount => value.parse::<u16>().is_ok(),
            _ => !value.is_empty(),
        }
    }
}

fn part_named(name: &str) -> Option<Part> {
    Part::ALL.into_iter().find(|part| name.strip_prefix("part.") == Some(part.scene()))
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Merged {
    pub work: ProgressFile,
    /// Code that the file says has passed. It only counts once it has passed here.
    pub unproven: Vec<(Part, String)>,
    /// How many of the file's designs and runs didn't replace these, which are newer.
    pub kept: usize,
}

impl Merged {
    /// Two designs with one name are both kept. A brief opens with the newer one, and one's own system stays as it is.
    fn add_design(&mut self, file: &ProgressFile, name: &str, is_newer: bool) {
        let (work, mut other) = (&mut self.work.0, file.0[name].clone());
        let is_of_brief = without_id(name) != designs::key(OWN_BRIEF);
        match work.get_mut(name).filter(|_| is_of_brief) {
            Some(own) if is_newer => std::mem::swap(own, &mut other),
            Some(_) => self.kept += 1,
            None => {}
        }
        let free = first_available(name, |key| !work.contains_key(key) && (key == name || !file.0.contains_key(key)));
        work.insert(free, other);
    }
}

impl ProgressFile {
    pub fn merge(&self, file: &ProgressFile) -> Merged {
        let mut merged = Merged { work: self.clone(), ..Merged::default() };
        let is_newer = |name: &str| file.saved_ms(name) > self.saved_ms(name);
        for (name, theirs) in &file.0 {
            let own = self.0.get(name).cloned().unwrap_or_default();
            let value = match Kind::of(name) {
                Some(Kind::Attempt) => {
                    let [own, theirs] = [&own, theirs].map(|it| Attempt::parse(&it.value).unwrap_or_default());
                    own.merged(&theirs).to_string()
                }
                Some(Kind::Slugs) => {
                    let slugs = own.value.split_terminator(' ').chain(theirs.value.split(' '));
                    crate::lists::unique(slugs, |one, other| one == other).join(" ")
                }
                Some(Kind::Part) => {
                    let [mut own, theirs] = [&own, theirs].map(|it| Saved::parse(&it.value).unwrap_or_default());
                    merged.unproven.extend(part_named(name).zip(own.merge(theirs, is_newer(name))));
                    own.to_string()
                }
                Some(Kind::Draft) => {
                    merged.work.add_draft(theirs);
                    continue;
                }
                Some(Kind::Design) => {
                    if !self.has_design(name, theirs) {
                        merged.add_design(file, name, is_newer(name));
                    }
                    continue;
                }
                Some(Kind::BestScore) => {
                    let [own, theirs] = [&own, theirs].map(|it| it.value.parse().unwrap_or(0_usize));
                    own.max(theirs).to_string()
                }
                Some(Kind::DraftCount) | None => continue,
                Some(_) if is_newer(name) => theirs.value.clone(),
                Some(kind) => {
                    merged.kept += usize::from(kind != Kind::Position && own.value != theirs.value);
                    continue;
                }
            };
            merged.work.0.insert(name.clone(), Entry { value, saved_ms: own.saved_ms.max(theirs.saved_ms) });
        }
        merged
    }

    /// Whether the design's brief has it here, under any id.
    fn has_design(&self, name: &str, design: &Entry) -> bool {
        self.0.iter().any(|(key, own)| without_id(key) == without_id(name) && own.value == design.value)
    }

    /// `None` if there is no such work.
    fn saved_ms(&self, name: &str) -> Option<u64> {
        self.0.get(name).map(|entry| entry.saved_ms)
    }

    /// Numbers mean nothing in another browser, so a draft that isn't here yet gets a new one.
    fn add_draft(&mut self, draft: &Entry) {
        if !self.0.iter().any(|(name, own)| Kind::of(name) == Some(Kind::Draft) && own.value == draft.value) {
            let count = self.0.entry(drafts::COUNT.to_owned()).or_default();
            let number = count.value.parse().unwrap_or(0) + 1;
            count.value = number.to_string();
            self.0.insert(drafts::key(number), draft.clone());
        }
    }
}
