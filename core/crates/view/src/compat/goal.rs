//! The released goals, which can only compare a [`Quantity`]. Each converts to its counterpart for a [`Measure`].

use std::fmt;

use crate::goal::{Comparison, Criteria, Criterion, GoalProblem, Measure, Outcome, Quantity, Sight, Target};
use crate::ids::{ConsumerIndex, Names};
use crate::rules::fold::Program;
use crate::words::{Sentence, criterion};

/// One thing that must be so: `wrong-rows c1 = 0`, `log-end 1 = at-start`, `runs c1 balances-v2`.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(clippy, deprecated = "use `Criterion`")]
pub enum Condition {
    /// A number stands so to another.
    Number { left: Quantity, comparison: Comparison, right: Right },
    /// The consumer runs this program now.
    Runs { consumer: ConsumerIndex, program: Program },
}

/// What a number is compared with.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(clippy, deprecated = "use `Target`")]
pub enum Right {
    Number(i64),
    Quantity(Quantity),
    /// What it was where the challenge began.
    AtStart,
}

/// Conditions that must all hold.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
#[cfg_attr(clippy, deprecated = "use `Criteria`")]
pub struct Goal(pub Vec<Condition>);

impl Condition {
    /// Whether it can hold again after it has failed. A count over the whole run only grows.
    #[must_use]
    pub fn can_return(&self) -> bool {
        self.to_criterion().can_return()
    }

    fn parse(line: &str, names: &Names) -> Option<Self> {
        Some(match Criterion::parse(line, names)? {
            Criterion::Runs { consumer, program } => Self::Runs { consumer, program },
            Criterion::Number { left, comparison, right } => {
                let right = match right {
                    Target::Number(number) => Right::Number(number),
                    Target::Measure(other) => Right::Quantity(other.quantity()?.clone()),
                    Target::AtStart => Right::AtStart,
                };
                Self::Number { left: left.quantity()?.clone(), comparison, right }
            }
        })
    }

    fn to_criterion(&self) -> Criterion {
        match self.clone() {
            Self::Runs { consumer, program } => Criterion::Runs { consumer, program },
            Self::Number { left, comparison, right } => {
                let right = match right {
                    Right::Number(number) => Target::Number(number),
                    Right::Quantity(other) => Target::Measure(other.into()),
                    Right::AtStart => Target::AtStart,
                };
                Criterion::Number { left: Measure::Quantity(left), comparison, right }
            }
        }
    }
}

impl fmt::Display for Condition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.to_criterion().fmt(f)
    }
}

impl Goal {
    /// Parses one condition per line.
    ///
    /// # Errors
    /// The first line that isn't a condition.
    pub fn parse(lines: &[String]) -> Result<Goal, GoalProblem> {
        Goal::parse_with_names(lines, &Names::default())
    }

    /// Like [`Goal::parse`], for a run that has these names.
    ///
    /// # Errors
    /// The first line that isn't a condition.
    pub fn parse_with_names(lines: &[String], names: &Names) -> Result<Goal, GoalProblem> {
        let parse = |line: &String| Condition::parse(line, names).ok_or_else(|| GoalProblem { found: line.clone() });
        lines.iter().map(parse).collect::<Result<_, _>>().map(Goal)
    }

    /// Each condition's outcome now, in a challenge that began at `start`.
    #[must_use]
    pub fn outcomes(&self, start: &Sight, now: &Sight) -> Vec<Outcome> {
        self.to_criteria().outcomes(start, now)
    }

    /// Whether every condition holds now.
    #[must_use]
    pub fn is_reached(&self, start: &Sight, now: &Sight) -> bool {
        self.to_criteria().is_reached(start, now)
    }

    fn to_criteria(&self) -> Criteria {
        Criteria(self.0.iter().map(Condition::to_criterion).collect())
    }
}

/// The actual and the expected value: "wrong rows in consumer c1's table: 2, should be 0".
#[cfg_attr(clippy, deprecated = "use `criterion`")]
#[must_use]
pub fn condition(condition: &Condition, outcome: Outcome) -> Sentence {
    criterion(&condition.to_criterion(), outcome)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_goal_holds_the_released_conditions_and_rejects_newer_ones() {
        let lines = ["lost = 0", "log-end 1 > at-start", "read c1 = acknowledged", "runs c2 orders"].map(String::from);
        assert_eq!(Goal::parse(&lines).map(|goal| goal.to_criteria()), Criteria::parse(&lines));
        for line in ["local-start 1@a-0 = 0", "stored = remote-records"].map(|line| [line.to_owned()]) {
            assert_eq!(Criteria::parse(&line).map(|it| it.0[0].to_string()).as_ref(), Ok(&line[0]));
            assert_eq!(Goal::parse(&line), Err(GoalProblem { found: line[0].clone() }));
        }
    }
}
