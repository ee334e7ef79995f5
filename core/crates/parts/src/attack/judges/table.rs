//! Judges `apply_record`: a consumer's table must match the log after every record.

use super::last_call;
use crate::Code;
use crate::attack::probe::{Ask, Situation};
use crate::attack::{Case, Judge, Probes, Random, Violation};
use kafka_lab_model::seam::Question;
use kafka_lab_sim::event::{ConsumerEvent, EventKind, ProducerEvent};
use kafka_lab_sim::timeline::Run;
use std::collections::BTreeMap;

const SUMS: usize = 0;
const REMOVES: usize = 1;
const KEEPS: usize = 2;

/// Amounts for one account. `None` is a tombstone.
const HISTORIES: [&[Option<i64>]; 4] = [
    &[Some(50), Some(30), Some(-20)],
    &[Some(50), Some(-50), Some(-20), Some(0)],
    &[Some(50), None, Some(30)],
    &[None, Some(0), None, None, Some(-20)],
];
const RANDOM_CASES: usize = 20;

pub(super) struct Table;

impl Judge for Table {
    fn promises(&self) -> &'static [&'static str] {
        &[
            "A balance is the sum of the account's amounts, including refunds",
            "A record without a value (a tombstone) removes the account's row",
            "Every other account has a row, even if its balance is 0",
        ]
    }

    fn case_count(&self) -> usize {
        HISTORIES.len() + RANDOM_CASES
    }

    fn case(&self, index: usize) -> Case {
        if let Some(history) = HISTORIES.get(index) {
            return history_case(history);
        }
        let mut random = Random::new(index as u64);
        let step = |_| match (random.below(8), random.pick(&["ada", "bo", "cy"])) {
            (0, key) => send(key, None),
            (1, _) => "deploy c1 program=balances-v2\nwait 40".to_owned(),
            (2, _) => "poll c1\nwait 40".to_owned(),
            (_, key) => send(key, Some(random.below(160) as i64 - 60)),
        };
        case((0..12).map(step).collect())
    }

    fn check(&self, run: &Run) -> Vec<Violation> {
        Vec::from_iter(first_violation(run))
    }

    fn probes(&self, code: &Code) -> Option<Probes> {
        Some(Probes::new::<Update>(code))
    }

    fn tried(&self) -> Vec<String> {
        vec![format!("{} runs with payments, refunds, closed accounts and rebuilt tables.", self.case_count())]
    }
}

fn first_violation(run: &Run) -> Option<Violation> {
    // No write fails, so the nth record sent is at offset n.
    let (mut sums, mut expected) = (BTreeMap::new(), Vec::new());
    for (moment, event) in (1..).zip(run.events()) {
        match &event.kind {
            EventKind::Producer(_, ProducerEvent::RecordAccumulated { record, .. }) => {
                let amount = record.value.as_ref().and_then(|value| value.parse::<i64>().ok());
                let sum: &mut Option<i64> = sums.entry(&record.key).or_default();
                *sum = amount.map(|amount| sum.unwrap_or(0) + amount);
                expected.push(*sum);
            }
            EventKind::Consumer(consumer, ConsumerEvent::RowChanged { offset, key, to, .. }) => {
                let (promise, harm) = match (*expected.get(offset.0 as usize)?, *to) {
                    (Some(sum), Some(row)) if sum != row => {
                        (SUMS, format!("The amounts for {key} add up to {sum}, but the table says {row}."))
                    }
                    (None, Some(row)) => {
                        (REMOVES, format!("A tombstone closed {key}'s account, but the table says {row}."))
                    }
                    (Some(sum), None) => (
                        KEEPS,
                        format!("The table has no row for {key}, whose account is open with a balance of {sum}."),
                    ),
                    _ => continue,
                };
                let violation =
                    Violation::new(promise, harm, moment).marked(*consumer, format!("{key}'s row is wrong"));
                return Some(Violation { decision: last_call(run, moment, |_| true), ..violation });
            }
            _ => {}
        }
    }
    None
}

fn send(key: &str, amount: Option<i64>) -> String {
    let value = amount.map_or("null".to_owned(), |amount| format!("{amount:+}"));
    format!("send p1 key={key} value={value}\nwait 40")
}

/// Shrinking keeps the first record, so that a refund or a tombstone has an account to act on.
fn history_case(amounts: &[Option<i64>]) -> Case {
    let mut case = case(amounts.iter().map(|amount| send("ada", *amount)).collect());
    case.setup = format!("{}\n{}", case.setup, case.steps.remove(0));
    case
}

fn case(steps: Vec<String>) -> Case {
    let setup = "cluster brokers=1\nproducer p1\nconsumer c1 poll=hand auto.offset.reset=earliest program=balances-v2";
    Case { setup: setup.to_owned(), steps, ending: "poll c1\nwait 40".to_owned() }
}

struct Update {
    balance: Option<i64>,
    amount: Option<i64>,
}

impl Situation for Update {
    const COUNT: usize = 5_000;
    const VARIES: &'static str = "zero, negative, equal and huge balances and amounts";

    fn generate(random: &mut Random) -> Self {
        let mut number = || random.number(0, 1 << 54) * random.pick(&[1, -1]);
        let (balance, other) = (number(), number());
        let amount = random.pick(&[other, other, other, other - balance, balance, -balance]);
        Update { balance: (!random.one_in(6)).then_some(balance), amount: (!random.one_in(6)).then_some(amount) }
    }

    fn size(&self) -> i64 {
        self.balance.iter().chain(&self.amount).map(|number| i64::from((number.abs() + 1).ilog2())).sum()
    }

    fn probe(&self, ask: Ask<'_>) -> Option<Case> {
        let Update { balance, amount } = *self;
        let question = Question::ApplyRecord { balance, amount };
        (ask(&question) != Some(question.kafka_answer())).then(|| history_case(&[balance, amount]))
    }
}
