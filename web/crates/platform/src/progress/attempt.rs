//! Everything that a learner has done in one scene, as one value with a short text form:
//! `2 finished solved:repair right:queue:4 wrong:keep:8 shown:replay again:replay again-right:keep:7`.
//! A wrong answer to a revised question ends with the revision: `wrong:keep:8:1`.

use std::fmt;

use litemap::LiteMap;

const VERSION: &str = "2";
/// Before the kind of an answer that wasn't the first.
const AGAIN: &str = "again-";

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Attempt {
    pub is_finished: bool,
    /// The ids of challenges or briefs.
    pub solved: Vec<String>,
    /// The first answer to each question, which is the one that counts. They go by step id, so that adding a step
    /// doesn't shift them.
    pub answers: LiteMap<String, Answer>,
    /// The latest answer to each question that was asked again. `None` while it is open.
    pub retries: LiteMap<String, Option<Answer>>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Answer {
    Right(i64),
    /// The value only means something to the revision of the question that it was given to.
    Wrong {
        value: i64,
        revision: u8,
    },
    /// The learner pressed "Show me".
    Shown,
}

impl Answer {
    pub fn value(self) -> Option<i64> {
        match self {
            Answer::Right(value) | Answer::Wrong { value, .. } => Some(value),
            Answer::Shown => None,
        }
    }

    pub fn is_right(self) -> bool {
        matches!(self, Answer::Right(_))
    }

    fn parse(kind: &str, value: Option<i64>, revision: u8) -> Option<Answer> {
        match kind {
            "right" => value.map(Answer::Right),
            "wrong" => value.map(|value| Answer::Wrong { value, revision }),
            "shown" => Some(Answer::Shown),
            _ => None,
        }
    }

    fn item(self, step: &str) -> String {
        match self {
            Answer::Right(value) => format!("right:{step}:{value}"),
            Answer::Wrong { value, revision: 0 } => format!("wrong:{step}:{value}"),
            Answer::Wrong { value, revision } => format!("wrong:{step}:{value}:{revision}"),
            Answer::Shown => format!("shown:{step}"),
        }
    }
}

impl Attempt {
    /// Returns `None` for an unknown version. Skips the items that it can't read.
    pub fn parse(text: &str) -> Option<Attempt> {
        let mut items = text.split(' ');
        items.next().filter(|version| ["1", VERSION].contains(version))?;
        let mut attempt = Attempt::default();
        for item in items {
            let mut fields = item.split(':');
            let (kind, id) = (fields.next().unwrap_or_default(), fields.next().unwrap_or_default().to_owned());
            let value = fields.next().and_then(|value| value.parse().ok());
            let revision = fields.next().and_then(|revision| revision.parse().ok()).unwrap_or(0);
            match kind {
                "finished" => attempt.is_finished = true,
                "solved" => attempt.solved.push(id),
                "again" => _ = attempt.retries.insert(id, None),
                // Version 1 forgot the missed answer to a question that it asked again.
                "retry" => {
                    attempt.answers.insert(id.clone(), Answer::Shown);
                    attempt.retries.insert(id, None);
                }
                _ => match kind.strip_prefix(AGAIN) {
                    Some(kind) => _ = attempt.retries.insert(id, Answer::parse(kind, value, revision)),
                    None => attempt.answers.extend(Answer::parse(kind, value, revision).map(|answer| (id, answer))),
                },
            }
        }
        Some(attempt)
    }

    /// What the question shows: nothing while it is open.
    pub fn latest(&self, step: &str) -> Option<Answer> {
        match self.retries.get(step) {
            Some(retry) => *retry,
            None => self.answers.get(step).copied(),
        }
    }

    pub(super) fn set_answer(&mut self, step: String, answer: Answer) {
        if self.answers.contains_key(&step) {
            self.retries.insert(step, Some(answer));
        } else {
            self.answers.insert(step, answer);
        }
    }

    pub(super) fn reopen(&mut self, step: &str) {
        if self.answers.contains_key(step) {
            self.retries.insert(step.to_owned(), None);
        }
    }

    /// Everything that either has achieved. A question that has an answer here keeps it.
    #[must_use]
    pub fn extended(mut self, other: &Attempt) -> Attempt {
        self.is_finished |= other.is_finished;
        self.solved = crate::lists::unique(self.solved.into_iter().chain(other.solved.iter().cloned()), String::eq);
        for (step, answer) in other.answers.iter() {
            if !self.answers.contains_key(step) {
                self.answers.insert(step.clone(), *answer);
                self.retries.extend(other.retries.get(step).map(|retry| (step.clone(), *retry)));
            }
        }
        self
    }

    /// The same for another browser's attempt. Nothing says which came first, so a right answer wins.
    pub(crate) fn merged(mut self, other: &Attempt) -> Attempt {
        for (step, answer) in other.answers.iter() {
            if answer.is_right() && self.answers.get(step).is_some_and(|own| !own.is_right()) {
                self.answers.remove(step);
                self.retries.remove(step);
            }
        }
        self.extended(other)
    }

    pub(crate) fn is_empty(&self) -> bool {
        !self.is_finished && self.solved.is_empty() && self.answers.is_empty()
    }
}

impl fmt::Display for Attempt {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{VERSION}{}", if self.is_finished { " finished" } else { "" })?;
        self.solved.iter().try_for_each(|id| write!(f, " solved:{id}"))?;
        for (step, answer) in self.answers.iter() {
            write!(f, " {}", answer.item(step))?;
        }
        for (step, retry) in self.retries.iter() {
            match retry {
                Some(answer) => write!(f, " {AGAIN}{}", answer.item(step))?,
                None => write!(f, " again:{step}")?,
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn version_2_round_trips() {
        let text = "2 finished solved:repair wrong:keep:-8 right:queue:4 shown:replay again-right:keep:7 again:replay";
        let attempt = Attempt::parse(text).unwrap();
        assert_eq!(attempt.answers.get("keep"), Some(&Answer::Wrong { value: -8, revision: 0 }));
        assert_eq!(attempt.to_string(), text);
    }

    #[test]
    fn a_wrong_answer_keeps_its_revision() {
        let text = "2 wrong:keep:8 again-wrong:keep:7:1";
        let attempt = Attempt::parse(text).unwrap();
        assert_eq!(attempt.latest("keep"), Some(Answer::Wrong { value: 7, revision: 1 }));
        assert_eq!(attempt.to_string(), text);
    }

    #[test]
    fn a_question_that_version_1_had_opened_again_is_missed_and_open() {
        let attempt = Attempt::parse("1 right:queue:4 retry:refund").unwrap();
        assert_eq!(attempt.to_string(), "2 right:queue:4 shown:refund again:refund");
    }

    #[test]
    fn a_later_answer_is_shown_but_never_replaces_the_first() {
        let (right, wrong) = (Answer::Right(8), Answer::Wrong { value: 7, revision: 0 });
        for [first, later] in [[wrong, right], [right, wrong]] {
            let mut attempt = Attempt::default();
            attempt.set_answer("keep".to_owned(), first);
            attempt.reopen("keep");
            assert_eq!(attempt.latest("keep"), None);
            attempt.set_answer("keep".to_owned(), later);
            assert_eq!((attempt.answers.get("keep").copied().unwrap(), attempt.latest("keep")), (first, Some(later)));
        }
    }

    #[test]
    fn work_that_is_brought_in_leaves_the_answers_that_were_given_here() {
        let [here, other] = ["2 wrong:a:1", "2 right:a:2 right:b:3"].map(|text| Attempt::parse(text).unwrap());
        assert_eq!(here.extended(&other).to_string(), "2 wrong:a:1 right:b:3");
    }

    #[test]
    fn damaged_items_and_unknown_versions_are_ignored() {
        assert_eq!(Attempt::parse("1 right:a:x  ?? shown:b").unwrap().to_string(), "2 shown:b");
        assert_eq!([Attempt::parse(""), Attempt::parse("3 finished")], [None, None]);
    }
}
