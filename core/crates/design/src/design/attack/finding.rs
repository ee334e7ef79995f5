//! A verdict with the failures behind it, so that two attacks on one promise can be compared.

use super::{Outcome, Verdict};
use crate::design::{Knob, Part};

/// One way in which a promise breaks. Groups go by their index in the design.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Failure {
    /// The producer counts a record as sent before any broker has it.
    Unacknowledged,
    /// An acknowledged record may have only one copy.
    SingleCopy,
    /// This many faults are enough to lose a record.
    LostAfter(u8),
    NoCopyLeft,
    TooFewInSync,
    /// The key doesn't keep related records together.
    WrongKey,
    /// Related records are in different partitions, for whatever reason.
    Scattered,
    /// Changing this setting after launch has moved keys.
    KeysMoved(Knob),
    Reordered,
    Duplicated,
    /// Retention or compaction removed a record before it was read.
    Removed,
    Skipped(usize),
    Repeated(usize),
    HotKey(usize),
    HotPartition(usize),
    Lagging(usize),
    UnboundedLog,
    DiskFull,
    NetworkFull,
    /// The promise's own limit on time or money.
    OverLimit,
}

/// The number that a promise fails by. Lower is better.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Measure {
    name: &'static str,
    value: u64,
    text: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    pub verdict: Verdict,
    /// The failures that the verdict describes.
    shown: Vec<Failure>,
    /// The others that the attack found, or couldn't rule out.
    hidden: Vec<Failure>,
    measure: Option<Box<Measure>>,
}

/// What a change to the design did for a broken promise.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effect {
    Kept,
    /// The failure that was shown is gone, but the attack found another.
    Closed,
    /// The same failure, with a different figure.
    Changed {
        figure: &'static str,
        from: String,
        to: String,
        is_better: bool,
    },
}

impl Effect {
    #[must_use]
    pub fn helps(&self) -> bool {
        !matches!(self, Effect::Changed { is_better: false, .. })
    }
}

impl Finding {
    fn new(outcome: Outcome, says: String) -> Finding {
        let verdict = Verdict { outcome, says, script: None, steps: Vec::new(), down: Vec::new() };
        Finding { verdict, shown: Vec::new(), hidden: Vec::new(), measure: None }
    }

    pub(super) fn kept(says: String) -> Finding {
        Finding::new(Outcome::Kept, says)
    }

    /// The setting is only a suspect. A [`super::Diagnosis`] tries its values before anyone is told.
    pub(super) fn broken(failure: Failure, part: Part, knob: Knob, says: String) -> Finding {
        Finding::new(Outcome::Broken(part, knob), says).showing([failure])
    }

    pub(super) fn unknown(says: &str) -> Finding {
        Finding::new(Outcome::Unknown, says.to_owned())
    }

    pub(super) fn shown_by(mut self, script: String, steps: &[&str]) -> Finding {
        self.verdict.script = Some(script);
        self.verdict.steps = steps.iter().map(|step| (*step).to_owned()).collect();
        self
    }

    pub(super) fn showing(mut self, failures: impl IntoIterator<Item = Failure>) -> Finding {
        self.shown.extend(failures);
        self
    }

    pub(super) fn hiding(mut self, failures: impl IntoIterator<Item = Failure>) -> Finding {
        self.hidden.extend(failures);
        self
    }

    pub(super) fn measured(self, name: &'static str, value: u64, format: fn(u64) -> String) -> Finding {
        Finding { measure: Some(Box::new(Measure { name, value, text: format(value) })), ..self }
    }

    pub(super) fn failures(&self) -> impl Iterator<Item = Failure> {
        self.shown.iter().chain(&self.hidden).copied()
    }

    /// Whether the promise is broken by a change after launch, and not by the design as such.
    #[must_use]
    pub fn is_migration(&self) -> bool {
        self.shown.iter().any(|failure| matches!(failure, Failure::KeysMoved(_)))
    }

    /// Compares this with an earlier attack on the same promise. `None` if that one didn't break it, or if nothing that
    /// it showed has changed.
    #[must_use]
    pub fn effect_since(&self, before: &Finding) -> Option<Effect> {
        let Outcome::Broken(..) = before.verdict.outcome else { return None };
        match self.verdict.outcome {
            Outcome::Kept => Some(Effect::Kept),
            Outcome::Unknown => None,
            Outcome::Broken(..) if before.shown.iter().any(|old| self.failures().all(|new| new != *old)) => {
                Some(Effect::Closed)
            }
            Outcome::Broken(..) => {
                let (old, new) = before.measure.as_ref().zip(self.measure.as_ref())?;
                (old.name == new.name && old.text != new.text).then(|| Effect::Changed {
                    figure: new.name,
                    from: old.text.clone(),
                    to: new.text.clone(),
                    is_better: new.value < old.value,
                })
            }
        }
    }

    pub(super) fn figure(&self) -> u64 {
        self.measure.as_ref().map_or(0, |measure| measure.value)
    }
}
