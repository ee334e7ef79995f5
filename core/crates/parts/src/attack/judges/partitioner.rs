//! Judges `partition_for_key`. The code is a pure function, so equal keys always stay together.
//!
//! A few keys can be uneven by chance, so the spread is measured on a large sample by calling the code directly. The
//! run that is shown sends the start of that sample; its keys are the same for every rule.

mod sampler;
mod situation;

use super::last_call;
use crate::Code;
use crate::attack::{Case, Judge, Probes, Search, Violation};
use kafka_lab_analysis::words::count;
use kafka_lab_model::seam::{SharedRules, Value};
use kafka_lab_sim::event::{EventKind, LogEvent};
use kafka_lab_sim::timeline::Run;
use kafka_lab_sim::world::Decision;

const USES_ALL: usize = 0;
const SPREADS: usize = 1;

/// Half have a negative hash, and Kafka spreads them evenly over 3 or 4 partitions, which keeps failing runs short.
const NAMES: [&str; 12] = ["ada", "bo", "cy", "amy", "fay", "gus", "kim", "pam", "sam", "tom", "uma", "yan"];

/// Their hashes are `i32::MIN`, `i32::MAX`, -1 and 0.
pub(super) const EDGE_KEYS: [&str; 4] = ["fwtfuod", "c8essk5", "ecgdfyr", "h39gex"];

const PLAYED_PARTITIONS: [usize; 7] = [3, 3, 4, 5, 6, 7, 8];

/// Being off by half of this is five standard deviations, so a fair rule practically never fails.
const SAMPLE_KEYS_PER_PARTITION: usize = 100;

/// The fixed cases send fewer, so only runs taken from an uneven sample are judged on their spread.
const JUDGED_KEYS_PER_PARTITION: usize = 4;

pub(super) struct Partitioner;

impl Judge for Partitioner {
    fn promises(&self) -> &'static [&'static str] {
        &["Every partition gets keys", "With many keys, each partition is within 50% of an equal share"]
    }

    fn case_count(&self) -> usize {
        PLAYED_PARTITIONS.len()
    }

    fn case(&self, index: usize) -> Case {
        // A common mistake is easier to follow with an ordinary key.
        let edge_keys = if index == 0 { &[][..] } else { &EDGE_KEYS };
        key_case(PLAYED_PARTITIONS[index], &[&NAMES[..7], edge_keys].concat())
    }

    fn check(&self, run: &Run) -> Vec<Violation> {
        Vec::from_iter(first_violation(run))
    }

    fn probes(&self, code: &Code) -> Option<Probes> {
        Some(Probes::new::<situation::Key>(code))
    }

    fn tried(&self) -> Vec<String> {
        vec![format!(
            "The hashes {}, -1, 0 and {}, and ordinary keys, in {} runs.",
            i32::MIN,
            i32::MAX,
            self.case_count()
        )]
    }

    fn difference(&self, _: &Decision) -> Option<String> {
        let summary = "Your rule sends some keys to a different partition than Kafka's Java producer does. If both \
                       wrote to one topic, such a key's records would be split, and could be read out of order.";
        Some(summary.to_owned())
    }

    fn search(&self, rules: &SharedRules) -> Option<Box<dyn Search>> {
        Some(Box::new(sampler::Sampler::new(rules)))
    }
}

fn first_violation(run: &Run) -> Option<Violation> {
    let mut loads = vec![0; run.end().partitions_of_users().len()];
    for event in run.events() {
        if let EventKind::Log(LogEvent::BatchAppended { batch, .. }) = &event.kind {
            loads[usize::from(event.partition?.index)] += batch.names.len();
        }
    }
    let (promise, partition) = imbalance(&loads)?;
    let keys: usize = loads.iter().sum();
    let harm = format!(
        "Partition {partition} got {} of {}, but an equal share is {}. That isn't bad luck: the promise is also \
             broken with {}.",
        loads[partition],
        count(keys, "key"),
        keys / loads.len(),
        count(SAMPLE_KEYS_PER_PARTITION * loads.len(), "key"),
    );
    // Blame a key that was diverted to an overloaded partition, or away from a starved one.
    let (uneven, is_overloaded) = (Value::Int(partition as i64), loads[partition] > keys / loads.len());
    let decision = last_call(run, run.len(), |call| {
        let choice = if is_overloaded { call.answer.clone() } else { Ok(call.question.kafka_answer()) };
        call.differs() && choice.as_ref() == Ok(&uneven)
    });
    Some(Violation { decision, ..Violation::new(promise, harm, run.len()) })
}

fn setup(partitions: usize) -> String {
    format!("cluster brokers=3 partitions={partitions} replication.factor=1\nproducer p1")
}

fn key_case(partitions: usize, keys: &[&str]) -> Case {
    let steps = keys.iter().map(|key| format!("send p1 key={key} value=+50\nwait 40")).collect();
    Case { setup: setup(partitions), steps, ending: String::new() }
}

/// The broken promise, and the partition that shows it best.
fn imbalance(loads: &[usize]) -> Option<(usize, usize)> {
    let share =
        loads.iter().sum::<usize>().checked_div(loads.len()).filter(|share| *share >= JUDGED_KEYS_PER_PARTITION)?;
    if let Some(empty) = loads.iter().position(|load| *load == 0) {
        return Some((USES_ALL, empty));
    }
    let (excess, partition) = loads.iter().map(|load| load.abs_diff(share)).zip(0..).max()?;
    // The more partitions there are, the further one of them strays by chance.
    let is_significant = excess * excess > share * 2 * loads.len().ilog2() as usize;
    (2 * excess > share && is_significant).then_some((SPREADS, partition))
}
