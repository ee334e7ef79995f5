//! Everything that a learner has done in one scene, as one value with a short text form:
//! `1 finished solved:repair right:queue:4 wrong:keep:8 shown:replay retry:refund`.

use std::fmt;

use litemap::LiteMap;

const VERSION: &str = "1";

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Attempt {
    pub is_finished: bool,
    /// The ids of challenges or briefs.
    pub solved: Vec<String>,
    /// By step id, so that adding a step doesn't shift them.
    pub answers: LiteMap<String, Answer>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Answer {
    Right(i64),
    Wrong(i64),
    /// The learner pressed "Show me".
    Shown,
    /// The question was missed, and is open again.
    Retry,
}

impl Answer {
    pub fn value(self) -> Option<i64> {
        match self {
            Answer::Right(value) | Answer::Wrong(value) => Some(value),
            Answer::Shown | Answer::Retry => None,
        }
    }

    pub fn is_right(self) -> bool {
        matches!(self, Answer::Right(_))
    }
}

impl Attempt {
    /// Returns `None` for an unknown version. Skips the items that it can't read.
    pub fn parse(text: &str) -> Option<Attempt> {
        let mut items = text.split(' ');
        items.next().filter(|version| *version == VERSION)?;
        let mut attempt = Attempt::default();
        for item in items {
            let mut fields = item.split(':');
            let (kind, id) = (fields.next().unwrap_or_default(), fields.next().unwrap_or_default().to_owned());
            let value = fields.next().and_then(|value| value.parse().ok());
            match (kind, value) {
                ("finished", _) => attempt.is_finished = true,
                ("solved", _) => attempt.solved.push(id),
                ("right", Some(value)) => attempt.set_answer(id, Answer::Right(value)),
                ("wrong", Some(value)) => attempt.set_answer(id, Answer::Wrong(value)),
                ("shown", _) => attempt.set_answer(id, Answer::Shown),
                ("retry", _) => attempt.set_answer(id, Answer::Retry),
                _ => {}
            }
        }
        Some(attempt)
    }

    /// Earlier releases stored two lists for the whole course, such as `02 04` and `02/repair 09/payments`.
    pub(super) fn migrate(slug: &str, finished: &str, solved: &str) -> Attempt {
        let solved = solved.split(' ').filter_map(|path| path.strip_prefix(slug)?.strip_prefix('/'));
        Attempt {
            is_finished: finished.split(' ').any(|other| other == slug),
            solved: solved.map(str::to_owned).collect(),
            answers: LiteMap::new(),
        }
    }

    pub(super) fn set_answer(&mut self, step: String, answer: Answer) {
        self.answers.insert(step, answer);
    }

    /// Everything that either has achieved. A question keeps its answer, unless only the other one is right.
    pub(crate) fn merged(mut self, other: &Attempt) -> Attempt {
        self.is_finished |= other.is_finished;
        self.solved = crate::lists::unique(self.solved.into_iter().chain(other.solved.iter().cloned()), String::eq);
        for (step, answer) in other.answers.iter() {
            if self.answers.get(step).is_none_or(|own| answer.is_right() && !own.is_right()) {
                self.set_answer(step.clone(), *answer);
            }
        }
        self
    }

    pub(crate) fn is_empty(&self) -> bool {
        !self.is_finished && self.solved.is_empty() && self.answers.is_empty()
    }
}

impl fmt::Display for Attempt {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{VERSION}{}", if self.is_finished { " finished" } else { "" })?;
        self.solved.iter().try_for_each(|id| write!(f, " solved:{id}"))?;
        self.answers.iter().try_for_each(|(step, answer)| match answer {
            Answer::Right(value) => write!(f, " right:{step}:{value}"),
            Answer::Wrong(value) => write!(f, " wrong:{step}:{value}"),
            Answer::Shown => write!(f, " shown:{step}"),
            Answer::Retry => write!(f, " retry:{step}"),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn version_1_round_trips() {
        let text = "1 finished solved:repair wrong:keep:-8 right:queue:4 retry:refund shown:replay";
        let attempt = Attempt::parse(text).unwrap();
        assert_eq!(attempt.answers.get("keep"), Some(&Answer::Wrong(-8)));
        assert_eq!(attempt.to_string(), text);
    }

    #[test]
    fn damaged_items_and_unknown_versions_are_ignored() {
        assert_eq!(Attempt::parse("1 right:a:x  ?? shown:b").unwrap().to_string(), "1 shown:b");
        assert_eq!([Attempt::parse(""), Attempt::parse("2 finished")], [None, None]);
    }

    #[test]
    fn the_old_lists_are_split_by_scene() {
        let migrated = |slug| Attempt::migrate(slug, "02a 04", "02/repair 02a/twice").to_string();
        assert_eq!(["02", "02a", "05"].map(migrated), ["1 solved:repair", "1 finished solved:twice", "1"]);
    }
}
