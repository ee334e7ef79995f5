//! The fields of a JSON row, or of a step in one: inputs are taken, answers compared, and none is left over.

use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value};

use super::row::{Checks, Compared};
use crate::ids::Tick;

/// A step lasts so long, if neither it nor the next one says otherwise.
const STEP_MS: i64 = 100;

/// An object's fields that nobody has looked at yet.
#[derive(Debug)]
pub(super) struct Fields {
    /// What stands before a field's name where it differs: empty, or a step's number and kind.
    place: String,
    values: Map<String, Value>,
    checks: Checks,
}

impl Fields {
    /// A row that is named by its `id`.
    pub(super) fn with_id(line: &str) -> Fields {
        let mut row = Fields::new(String::new(), String::new(), serde_json::from_str(line).unwrap_or_default());
        row.checks.input = row.take("id");
        row
    }

    /// A row that is named by the number in a field, as in "seq 12".
    pub(super) fn numbered(line: &str, name: &str) -> Fields {
        let mut row = Fields::new(String::new(), String::new(), serde_json::from_str(line).unwrap_or_default());
        row.checks.input = format!("{name} {}", row.take::<i64>(name));
        row
    }

    fn new(input: String, place: String, value: Value) -> Fields {
        let mut fields = Fields { place, values: Map::new(), checks: Checks::new(input) };
        match value {
            Value::Object(values) => fields.values = values,
            other => fields.fail("row", "an object", other),
        }
        fields
    }

    /// The steps of a sequence, each with its field `op`; empty if a step has none.
    pub(super) fn steps(&mut self, name: &str) -> impl Iterator<Item = (String, Fields)> + use<> {
        let (steps, input) = (self.take::<Vec<Value>>(name), self.checks.input.clone());
        steps.into_iter().enumerate().map(move |(number, step)| {
            let op = step.get("op").and_then(Value::as_str).unwrap_or_default().to_owned();
            let kind = if op.is_empty() { String::new() } else { format!(", {op}") };
            let mut fields = Fields::new(input.clone(), format!("step {number}{kind}: "), step);
            fields.values.shift_remove("op");
            (op, fields)
        })
    }

    /// The row's `steps`, each with its first and its last tick.
    pub(super) fn timed_steps(&mut self) -> Vec<(String, Fields, Tick, Tick)> {
        let mut timed: Vec<(String, Fields, Tick, Tick)> = Vec::new();
        for (op, mut step) in self.steps("steps") {
            let at: i64 = step.take("t");
            if let Some((.., last)) = timed.last_mut() {
                *last = Tick(at - 1);
            }
            let end = at + step.take_if_given("ms").unwrap_or(STEP_MS);
            timed.push((op, step, Tick(at), Tick(end - 1)));
        }
        timed
    }

    /// A field that the answers depend on.
    pub(super) fn take<T: DeserializeOwned + Default>(&mut self, name: &str) -> T {
        self.take_if_given(name).unwrap_or_else(|| {
            self.fail(name, "an input of its kind", "nothing");
            T::default()
        })
    }

    /// The same, of a field that may be null or not there at all.
    pub(super) fn take_if_given<T: DeserializeOwned>(&mut self, name: &str) -> Option<T> {
        let value = self.values.shift_remove(name).filter(|value| !value.is_null())?;
        match serde_json::from_value(value.clone()) {
            Ok(input) => Some(input),
            Err(_) => {
                self.fail(name, "an input of its kind", value);
                None
            }
        }
    }

    /// A field that is an answer. None is the same as a field that is not there.
    pub(super) fn compare(&mut self, name: &str, got: impl Serialize) {
        let expected = self.values.shift_remove(name).unwrap_or_default();
        let got = serde_json::to_value(got).unwrap_or_default();
        if expected != got {
            self.fail(name, expected, got);
        }
    }

    /// A list of questions and answers: each is its question, followed by what `answer` gives.
    pub(super) fn compare_each(&mut self, name: &str, answer: impl Fn(i64) -> Vec<Option<i64>>) {
        let expected: Vec<Vec<Option<i64>>> = self.take(name);
        for list in expected {
            let Some((Some(asked), answers)) = list.split_first() else {
                self.fail(name, "a question and its answers", format!("{list:?}"));
                continue;
            };
            let got = answer(*asked);
            if got != answers {
                self.fail(&format!("{name} [{asked}]"), format!("{answers:?}"), format!("{got:?}"));
            }
        }
    }

    /// Notes a field that cannot be compared.
    pub(super) fn fail(&mut self, name: &str, expected: impl ToString, got: impl ToString) {
        self.checks.fail(&format!("{}{name}", self.place), expected, got);
    }

    /// Finishes a row whose `ops` are all that is left of it. The first step that differs ends the comparison.
    pub(super) fn finish_ops(mut self, mut perform: impl FnMut(&str, &mut Fields)) -> Compared {
        for (op, mut step) in self.steps("ops") {
            perform(&op, &mut step);
            step.finish()?;
        }
        self.finish()
    }

    /// Hands over what differs, and what nobody has looked at.
    pub(super) fn finish(mut self) -> Compared {
        for (name, value) in std::mem::take(&mut self.values) {
            self.fail(&name, value, "a field that this version does not compare");
        }
        self.checks.finish()
    }
}
