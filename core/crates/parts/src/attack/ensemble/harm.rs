//! The first promise that a run breaks.

use std::collections::BTreeMap;
use std::sync::Arc;

use kafka_lab_analysis::summary::Summarizer;
use kafka_lab_analysis::words::count;
use kafka_lab_model::seam::{Part, Question};
use kafka_lab_sim::timeline::{Moment, Run};
use kafka_lab_sim::world::Decision;

use crate::attack::HarmMark;
use crate::attack::judges::taught_violation;

#[derive(Clone, Debug)]
pub struct Harm {
    /// Backticks mark code.
    pub text: String,
    pub moment: Moment,
    pub mark: Option<HarmMark>,
    pub(super) decision: Option<Arc<Decision>>,
}

impl Harm {
    /// Why the run stopped early, if it did.
    #[must_use]
    pub fn of_cut_run(run: &Run) -> Option<Harm> {
        let Some(call) = run.end().failed_decision() else {
            return run
                .is_cut()
                .then(|| Harm::at(run.len(), "The run had to be stopped, because the cluster never settled down."));
        };
        let text =
            format!("A call of `{}` failed. {}", call.question.part().name(), call.answer.as_ref().err()?.message);
        Some(Harm { text, moment: call.moment, mark: None, decision: Some(call) })
    }

    pub(super) fn first(run: &Run, tested: &[Part]) -> Option<Harm> {
        Harm::of_cut_run(run).or_else(|| {
            let broken = tested.iter().filter_map(|part| Harm::of_promise(run, *part));
            broken.min_by_key(|harm| harm.moment).or_else(|| harmed_record(run))
        })
    }

    /// The clearest of a part's broken promises, as far as its scene teaches them.
    #[must_use]
    pub fn of_promise(run: &Run, part: Part) -> Option<Harm> {
        if part == Part::PartitionForKey {
            return crowded_partition(run);
        }
        let violation = taught_violation(part, run)?;
        let text = run.end().names().resolve(violation.harm);
        Some(Harm { text, moment: violation.moment, mark: violation.mark, decision: violation.decision })
    }

    fn at(moment: Moment, text: impl Into<String>) -> Harm {
        Harm { text: text.into(), moment, mark: None, decision: None }
    }
}

/// The partitioner's own judge needs hundreds of keys. With 40 keys and six partitions, a fair rule gives one partition
/// more than half of them about twice in a million tries.
fn crowded_partition(run: &Run) -> Option<Harm> {
    let choice = |call: Arc<Decision>| match call.question {
        Question::PartitionForKey { hash, .. } => Some((hash, call.answer.as_ref().ok()?.as_int()?)),
        _ => None,
    };
    let choices: BTreeMap<_, _> = run.end().decisions().into_iter().filter_map(choice).collect();
    let load = |partition| choices.values().filter(|other| *other == partition).count();
    let (keys, partition) = choices.values().map(|partition| (load(partition), partition)).max()?;
    let text = format!("Partition {partition} got {keys} of {} keys, which is more than half.", choices.len());
    (2 * keys > choices.len()).then(|| Harm::at(run.len(), text))
}

/// Every record must be acknowledged, and stored once.
fn harmed_record(run: &Run) -> Option<Harm> {
    let mut summarizer = Summarizer::default();
    for (moment, event) in (1..).zip(run.events()) {
        summarizer.push(event);
        let counts = summarizer.counts();
        let harms = [
            (counts.lost, "An acknowledged record is lost."),
            (counts.duplicated, "A record was sent once, but stored or processed twice."),
            (counts.skipped, "A reader missed a record."),
            (counts.failed, "A producer had to give up on a record."),
        ];
        if let Some((_, text)) = harms.into_iter().find(|(records, _)| *records > 0) {
            return Some(Harm::at(moment, text));
        }
    }
    let waiting = summarizer.counts().sent - summarizer.counts().acknowledged;
    (waiting > 0).then(|| Harm::at(run.len(), format!("The cluster never acknowledged {}.", count(waiting, "record"))))
}
