//! How a progress file is merged with the work that is already there. Merging the same file again changes nothing.

use kafka_lab_model::seam::Part;

use super::{Entry, ProgressFile};
use crate::drafts;
use crate::parts::Saved;
use crate::progress::{Attempt, DRILLS, LAST_OPEN, PATH, PLACE};
use crate::query::{DESIGN, OWN_BRIEF};
use crate::storage::DESIGN_ID;
use crate::work::{self, Snapshot};

/// What a name in the browser's storage holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    Attempt,
    SolvedDrills,
    Part,
    Draft,
    DraftCount,
    /// A sandbox, or a drill or a challenge in progress.
    Snapshot,
    /// A design, its launch or a written answer.
    Canvas,
    /// Where the learner is.
    Position,
}

impl Kind {
    /// `None` for display settings, and for what belongs to one tab or frame.
    pub(super) fn of(name: &str) -> Option<Kind> {
        match name.split_once('.').map_or(name, |(prefix, _)| prefix) {
            _ if name.contains('@') || name.starts_with("work.part.") => None,
            "attempt" => Some(Kind::Attempt),
            DRILLS => Some(Kind::SolvedDrills),
            "part" => part_named(name).map(|_| Kind::Part),
            drafts::COUNT => Some(Kind::DraftCount),
            drafts::CURRENT if name != drafts::CURRENT => Some(Kind::Draft),
            _ if name.starts_with(work::PREFIX) => Some(Kind::Snapshot),
            "canvas" => Some(Kind::Canvas),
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
            Kind::DraftCount => value.parse::<u16>().is_ok(),
            _ => !value.is_empty(),
        }
    }
}

fn part_named(name: &str) -> Option<Part> {
    Part::ALL.into_iter().find(|part| name.strip_prefix("part.") == Some(part.scene()))
}

/// The prefix of everything that belongs to one of the reader's own systems, if this does.
fn own_system(name: &str) -> Option<&str> {
    let (design, what) = name.strip_prefix("canvas.")?.split_once('.')?;
    (design.split(DESIGN_ID).next() == Some(OWN_BRIEF)).then(|| &name[..name.len() - what.len()])
}

/// A design only makes sense with its own launch, so they come from the same side.
fn unit_of(name: &str) -> &str {
    let is_design = name.starts_with("canvas.") && !name.contains(".answer.");
    name.rsplit_once('.').filter(|_| is_design).map_or(name, |(brief, _)| brief)
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Merged {
    pub work: ProgressFile,
    /// Code that the file says has passed. It only counts once it has passed here.
    pub unproven: Vec<(Part, String)>,
    /// How many of the file's designs, written answers and runs were left out because these are newer.
    pub kept: usize,
}

impl ProgressFile {
    pub fn merge(&self, file: &ProgressFile) -> Merged {
        let file = &self.set_apart(file);
        let mut merged = Merged { work: self.clone(), ..Merged::default() };
        let is_newer = |name: &str| file.saved_ms(unit_of(name)) > self.saved_ms(unit_of(name));
        merged.work.0.retain(|name, _| Kind::of(name) != Some(Kind::Canvas) || !is_newer(name));
        for (name, theirs) in &file.0 {
            let own = self.0.get(name).cloned().unwrap_or_default();
            let value = match Kind::of(name) {
                Some(Kind::Attempt) => {
                    let [own, theirs] = [&own, theirs].map(|it| Attempt::parse(&it.value).unwrap_or_default());
                    own.merged(&theirs).to_string()
                }
                Some(Kind::SolvedDrills) => {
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

    /// Gives another id to each of the file's own systems that would replace a different one.
    fn set_apart(&self, file: &ProgressFile) -> ProgressFile {
        let renamed = |name: &str| {
            let prefix = own_system(name)?;
            let theirs = file.0.get(&format!("{prefix}{DESIGN}"))?;
            let ids = (1..=self.0.len() + file.0.len())
                .map(|it| format!("{}{DESIGN_ID}f{it}.", prefix.trim_end_matches('.')));
            let is_free = |id: &String| {
                let design = format!("{id}{DESIGN}");
                self.0.get(&design).is_none_or(|own| own.value == theirs.value)
                    && (id == prefix || !file.0.contains_key(&design))
            };
            Some([prefix.to_owned()].into_iter().chain(ids).find(is_free)? + &name[prefix.len()..])
        };
        ProgressFile(
            file.0.iter().map(|(name, entry)| (renamed(name).unwrap_or_else(|| name.clone()), entry.clone())).collect(),
        )
    }

    /// `None` if there is no such work.
    fn saved_ms(&self, unit: &str) -> Option<u64> {
        self.0.iter().filter(|(name, _)| unit_of(name) == unit).map(|(_, entry)| entry.saved_ms).max()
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
