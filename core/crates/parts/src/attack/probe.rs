//! Checks single decisions by calling the code directly, which is far cheaper than playing runs.
//!
//! Inputs aren't drawn on their own, because most combinations can't occur. A [`Situation`] is a history from which
//! both the inputs and a script follow. A suspect answer only counts once that script has shown its harm.

use super::metered::SLICE_OPERATIONS;
use super::{Case, Random, Search, SearchStep};
use crate::{Code, CodeError, ErrorKind, Question, Rules, Value};
use kafka_lab_analysis::words::count;
use std::collections::BTreeMap;

/// The largest situation that is played.
const SIZE_MAX: i64 = 125_000;
/// Beyond this size, code that reaches an interpreter limit may only be inefficient.
const SMALL_SIZE_MAX: i64 = 120;
/// Slow code gets fewer situations, of all sizes: beyond the base, each adds a share of the budget by its weight.
const OPERATIONS_BASE: u64 = 400_000;
const OPERATIONS_SHARED: u64 = 1_000_000;
/// Limits the time spent on suspects that turn out to be harmless.
const PLAYS_MAX: usize = 16;
/// Sending this many records fits a slice.
const RECORDS_PER_LINE: i64 = 2_000;

/// Lets a producer put any generated `send` into one batch.
pub(crate) const LARGE_BATCHES: &str = "batch.size=1000000";

/// Calls the code. A call that fails gives `None`, which is always suspect.
pub(crate) type Ask<'a> = &'a mut dyn FnMut(&Question) -> Option<Value>;

pub(crate) trait Situation: Send + Sync + Sized + 'static {
    const COUNT: usize = 3_000;
    /// Completes "3000 single decisions, with …".
    const VARIES: &'static str;

    fn generate(random: &mut Random) -> Self;

    /// Roughly the records and steps in its script. Small situations are tried first.
    fn size(&self) -> i64;

    /// Stops at the first suspect answer, with a case that asks the same question and then exposes the harm.
    fn probe(&self, ask: Ask<'_>) -> Option<Case>;
}

/// Lines that repeat a `send` for many records.
pub(crate) fn fill(send: &str, records: i64, wait_ms: i64) -> Vec<String> {
    let starts = (0..records.min(SIZE_MAX)).step_by(RECORDS_PER_LINE as usize);
    starts.map(|sent| format!("{send} count={}\nwait {wait_ms}", RECORDS_PER_LINE.min(records - sent))).collect()
}

/// Lines that wait for any length of time.
pub(crate) fn wait(ms: i64) -> String {
    const WAIT_MS_MAX: i64 = 30 * 86_400_000;
    format!("{}wait {}", "wait 30d\n".repeat((ms / WAIT_MS_MAX) as usize), ms % WAIT_MS_MAX)
}

/// A [`Situation`] of any part, so that the search is only compiled once.
type Probe = Box<dyn Fn(Ask<'_>) -> Option<Case> + Send + Sync>;

pub(crate) struct Probes {
    code: Code,
    random: Random,
    generate: fn(&mut Random) -> (i64, Probe),
    varies: &'static str,
    total: usize,
    generated: usize,
    /// By size, then by number.
    pending: BTreeMap<(i64, usize), Probe>,
    /// The current situation's calls so far. It starts again in each slice, with these answers.
    calls: Vec<(Question, Result<Value, CodeError>)>,
    call_count: usize,
    operations: u64,
    weight_done: u64,
    weight_total: u64,
    suspects: usize,
    plays: usize,
    played_size: i64,
    /// The first of each kind.
    warnings: BTreeMap<&'static str, String>,
}

impl Probes {
    pub(crate) fn new<S: Situation>(code: &Code) -> Self {
        Probes {
            // The budget must not depend on what happens to be cached.
            code: code.uncached(),
            random: Random::for_source(code.source()),
            generate: |random| {
                let situation = S::generate(random);
                (situation.size(), Box::new(move |ask| situation.probe(ask)))
            },
            varies: S::VARIES,
            total: S::COUNT,
            generated: 0,
            pending: BTreeMap::new(),
            calls: Vec::new(),
            call_count: 0,
            operations: 0,
            weight_done: 0,
            weight_total: 0,
            suspects: 0,
            plays: 0,
            played_size: 0,
            warnings: BTreeMap::new(),
        }
    }

    /// A new situation, with its size.
    pub(crate) fn draw(&mut self) -> (i64, Probe) {
        (self.generate)(&mut self.random)
    }

    /// Returns `None` if the slice ends first.
    fn resume(&mut self, probe: &Probe) -> Option<Option<Case>> {
        let (deadline, mut asked) = (self.code.operations() + SLICE_OPERATIONS, 0);
        let suspect = probe(&mut |question| {
            if asked == self.calls.len() && self.code.operations() < deadline {
                self.calls.push((question.clone(), self.code.answer(question)));
            }
            asked += 1;
            self.calls.get(asked - 1)?.1.clone().ok()
        });
        (asked == self.calls.len()).then_some(suspect)
    }

    /// Notes a suspect call. Its warning is only seen if no run refutes the code.
    fn should_play(&mut self, size: i64, (question, answer): &(Question, Result<Value, CodeError>)) -> bool {
        let is_too_slow = size > SMALL_SIZE_MAX && answer.as_ref().is_err_and(|error| error.kind == ErrorKind::Limit);

        let reason = match size {
            _ if is_too_slow => "The code is too slow for large inputs, so those weren't checked",
            ..=SIZE_MAX => "An answer looks wrong, but no run showed any harm",
            _ => "An answer looks wrong, but a run that reaches it would be too long to play",
        };
        self.warnings.entry(reason).or_insert_with(|| {
            let inputs: Vec<_> = question.inputs().iter().map(|(name, value)| format!("{name} = {value}")).collect();
            let result = answer.as_ref().map_or("fails".to_owned(), |answer| format!("returns `{answer}`"));
            let (inputs, kafka) = (inputs.join(", "), question.kafka_answer());
            let owner = crate::rule_owner(question.part());
            format!("{reason}. With `{inputs}`, your code {result}, and {owner} rule returns `{kafka}`.")
        });
        self.suspects += 1;
        // Neighbouring suspects are alike, so each harmless play skips more of them.
        let is_due = self.plays < PLAYS_MAX && self.suspects >= self.plays * self.plays;
        is_due && !is_too_slow && self.played_size + size <= SIZE_MAX
    }
}

fn weight(size: i64) -> u64 {
    size.clamp(1, 200).cast_unsigned().pow(2)
}

impl Search for Probes {
    fn step(&mut self) -> SearchStep {
        if self.generated < self.total {
            let (size, probe) = self.draw();
            self.pending.insert((size, self.generated), probe);
            self.generated += 1;
            self.weight_total += weight(size);
            return SearchStep::Working;
        }
        let Some((key @ (size, _), probe)) = self.pending.pop_first() else {
            return SearchStep::Done(format!("{}, with {}.", count(self.call_count, "single decision"), self.varies));
        };
        self.weight_done += if self.calls.is_empty() { weight(size) } else { 0 };
        let budget = OPERATIONS_BASE + OPERATIONS_SHARED * self.weight_done / self.weight_total;
        // The largest situation is never skipped.
        if self.operations > budget && !self.pending.is_empty() {
            return SearchStep::Working;
        }
        let Some(suspect) = self.resume(&probe) else {
            self.pending.insert(key, probe);
            return SearchStep::Working;
        };
        let calls = std::mem::take(&mut self.calls);
        (self.call_count, self.operations) = (self.call_count + calls.len(), self.code.operations());
        match suspect.zip(calls.last()) {
            Some((case, call)) if self.should_play(size, call) => {
                (self.plays, self.played_size) = (self.plays + 1, self.played_size + size);
                SearchStep::Suspect(case)
            }
            _ => SearchStep::Working,
        }
    }

    fn progress(&self) -> usize {
        100 * (self.generated - self.pending.len()) / self.total
    }

    fn warnings(&self) -> Vec<String> {
        self.warnings.values().cloned().collect()
    }
}
