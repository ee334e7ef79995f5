//! Judges `check_batch` by comparing the log with what producers sent and were told.

mod situation;

use super::taught::TaughtJudge;
use crate::Code;
use crate::attack::{Case, HarmMark, Judge, Probes, Random, Violation};
use kafka_lab_analysis::summary::Summarizer;
use kafka_lab_model::ids::{ProducerIndex, RecordId};
use kafka_lab_model::seam::Part;
use kafka_lab_model::seam::Question;
use kafka_lab_sim::event::{Event, EventKind, LogEvent, PendingSend, ProducerEvent, ReplicaEvent};
use kafka_lab_sim::timeline::{Moment, Run};
use kafka_lab_sim::world::Decision;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

const ONCE: usize = 0;
const DURABLE: usize = 1;
const ORDERED: usize = 2;
const FENCES: usize = 3;
const PROGRESS: usize = 4;

const PRODUCER_OPTIONS: &str = "enable.idempotence=true request.timeout.ms=500";

/// With these checks on, the coordinator would stop an old instance before the rule is asked.
const UNVERIFIED: &str = "transaction.version=1 transaction.partition.verification.enable=false";

#[derive(Clone, Copy)]
enum Fault {
    None,
    LostReplies,
    LostRequest,
    Disconnect,
    BrokerRestart,
    /// The producer is idle until the broker forgets it.
    Expiry,
}

/// A fault, and the sizes of the batches that it hits.
const SCENARIOS: [(Fault, &[usize]); 7] = [
    (Fault::LostReplies, &[1]),
    (Fault::LostRequest, &[1, 1]),
    (Fault::LostReplies, &[1, 1]),
    (Fault::LostReplies, &[2]),
    (Fault::LostRequest, &[2, 2, 1]),
    (Fault::LostReplies, &[1; 5]),
    (Fault::Expiry, &[1, 1]),
];
/// Each instance has written 0, 1 or 2 batches when the old one's next batch arrives.
const TAKEOVER_CASES: usize = 9;
const RANDOM_CASES: usize = 30;

const PROMISES: &[&str] = &[
    "No record is stored twice",
    "Every acknowledged record is in the log",
    "A producer's records are stored in the order it sent them",
    "A producer that has been replaced can't write",
    "Every record from the current producer is eventually acknowledged",
];

/// No request is lost, so no sequence number is ever skipped.
pub(super) static TAUGHT: TaughtJudge = TaughtJudge {
    part: Part::CheckBatch,
    promises: PROMISES,
    cases: LazyLock::new(|| {
        let takeovers = SCENARIOS.len()..SCENARIOS.len() + TAKEOVER_CASES;
        [0].into_iter().chain(takeovers).map(|index| Idempotence.case(index)).collect()
    }),
    cases_cover: "a retry or a zombie",
};

pub(super) struct Idempotence;

impl Judge for Idempotence {
    fn promises(&self) -> &'static [&'static str] {
        PROMISES
    }

    fn case_count(&self) -> usize {
        SCENARIOS.len() + TAKEOVER_CASES + RANDOM_CASES
    }

    fn case(&self, index: usize) -> Case {
        let mut writer = Writer { producer: 1, records: 0 };
        match index.checked_sub(SCENARIOS.len()) {
            None => {
                let (fault, batches) = SCENARIOS[index];
                plain_case(vec![writer.step(Fault::None, &[1]), writer.step(fault, batches)])
            }
            Some(index @ ..TAKEOVER_CASES) => writer.takeover_case((index / 3 + 1) % 3, (index + 1) % 3),
            Some(index) => writer.random_case(index),
        }
    }

    fn check(&self, run: &Run) -> Vec<Violation> {
        let (mut ledger, mut violations) = (Ledger::default(), Vec::<Violation>::new());
        let mut report = |broken: BrokenPromise, moment| {
            if violations.iter().all(|earlier| earlier.promise != broken.promise) {
                violations.push(violation(run, broken, moment));
            }
        };
        for (moment, event) in (1..).zip(run.events()) {
            ledger.apply(event).into_iter().for_each(|broken| report(broken, moment));
        }
        ledger.unacknowledged().into_iter().for_each(|broken| report(broken, run.len()));
        violations
    }

    fn probes(&self, code: &Code) -> Option<Probes> {
        Some(Probes::new::<situation::Arrival>(code))
    }

    fn tried(&self) -> Vec<String> {
        vec![
            format!(
                "{} runs with lost requests, lost replies, broken connections and restarts, with up to five batches in \
                 flight.",
                SCENARIOS.len() + RANDOM_CASES
            ),
            format!("{TAKEOVER_CASES} runs in which a batch arrives after its producer has been replaced."),
        ]
    }

    fn difference(&self, Decision { question, answer, .. }: &Decision) -> Option<String> {
        let (answer, kafka) = (answer.as_ref().ok()?, question.kafka_answer());
        Some(match question {
            Question::CheckBatch { producer: None, .. } => {
                "Your rule refuses a batch from a producer that the broker has forgotten, so the producer has to start \
                 a new epoch. Kafka accepts any sequence number from an unknown producer."
                    .to_owned()
            }
            _ => format!("Your rule sometimes answers `{answer}` where Kafka answers `{kafka}`."),
        })
    }
}

struct BrokenPromise {
    promise: usize,
    harm: String,
    mark: Option<HarmMark>,
}

fn violation(run: &Run, BrokenPromise { promise, harm, mark }: BrokenPromise, moment: Moment) -> Violation {
    // A duplicate is only marked on the stage once it is readable.
    let mut later = run.events()[moment..].iter().take_while(|_| promise == ONCE);
    let readable =
        later.position(|event| matches!(event.kind, EventKind::Replica(ReplicaEvent::HighWatermarkAdvanced { .. })));
    // After one wrong verdict, the producer and the broker disagree, so later ones may only be consequences.
    let calls = run.end().decisions();
    let decision = calls.into_iter().find(|call| matches!(promise, ORDERED | PROGRESS) && call.differs());
    Violation { promise, harm, moment: readable.map_or(moment, |index| moment + index + 1), decision, mark }
}

fn plain_case(steps: Vec<String>) -> Case {
    let setup = format!("cluster brokers=1 producer.id.expiration.ms=1h\nproducer p1 {PRODUCER_OPTIONS}");
    Case { setup, steps, ending: "wait 2s".to_owned() }
}

/// Generates script lines in which every record looks different.
struct Writer {
    producer: usize,
    records: usize,
}

impl Writer {
    /// Sends batches of these sizes without waiting for replies.
    fn batches(&mut self, sizes: &[usize]) -> String {
        let mut lines = String::new();
        for size in sizes {
            for _ in 0..*size {
                let key = ["ada", "bo", "cy"][self.records % 3];
                self.records += 1;
                lines.push_str(&format!("send p{} key={key} value=+{}\n", self.producer, 10 * self.records));
            }
            lines += "wait 6\n";
        }
        lines
    }

    fn step(&mut self, fault: Fault, sizes: &[usize]) -> String {
        let (id, sends) = (self.producer, self.batches(sizes));
        match fault {
            Fault::None => format!("{sends}wait 100"),
            Fault::LostReplies if sizes.len() == 1 => format!("drop-next produce-response 1-p{id}\n{sends}wait 1s"),
            Fault::LostReplies => format!("cut 1-p{id}\n{sends}wait 100\nheal 1-p{id}\nwait 1s"),
            Fault::LostRequest => format!("drop-next produce p{id}-1\n{sends}wait 1s"),
            Fault::Disconnect => format!("{sends}disconnect p{id}-1\nwait 1s"),
            Fault::BrokerRestart => format!("{sends}crash 1\nstart 1\nwait 1s"),
            Fault::Expiry => format!("wait 2h\n{sends}wait 1s"),
        }
    }

    fn start_instance(&self) -> String {
        let id = self.producer;
        format!("producer p{id} transactional.id=x1 {PRODUCER_OPTIONS}\nwait 300\ntransaction p{id} begin")
    }

    fn transactional_setup(&self, options: &str) -> String {
        format!("cluster brokers=1 transaction.state.log.num.partitions=1 {options}\n{}", self.start_instance())
    }

    fn takeover_case(&mut self, old_batches: usize, new_batches: usize) -> Case {
        let setup = self.transactional_setup(UNVERIFIED);
        let mut steps: Vec<_> = (0..old_batches).map(|_| self.step(Fault::None, &[1])).collect();
        // The hold starts after a first batch's `AddPartitionsToTxn` has arrived, but before any batch has.
        let late = self.batches(&[1]) + "wait 6\nhold p1-1\n";
        self.producer += 1;
        steps.push(late + self.start_instance().as_str());
        steps.extend((0..new_batches).map(|_| self.batches(&[1]) + "wait 50"));
        Case { setup, steps, ending: "release p1-1\nwait 100\ntransaction p2 commit\nwait 2s".to_owned() }
    }

    fn random_case(&mut self, index: usize) -> Case {
        let mut random = Random::new(index as u64);
        let setup = [UNVERIFIED, ""].get(index % 3).map(|options| self.transactional_setup(options));
        // Even Kafka can't detect a gap before the first batch that it gets from a producer.
        let mut steps = vec![self.step(Fault::None, &[1 + index % 2])];
        for _ in 0..index / 5 + 1 {
            if setup.is_some() && random.below(2) == 0 {
                let id = self.producer;
                self.producer += random.below(2);
                let next = if self.producer == id { format!("transaction p{id} begin") } else { self.start_instance() };
                steps.push(format!("transaction p{id} commit\nwait 1s\n{next}"));
            }
            let crash = if setup.is_some() { Fault::LostRequest } else { Fault::BrokerRestart };
            let fault = random.pick(&[Fault::None, Fault::LostReplies, Fault::LostRequest, Fault::Disconnect, crash]);
            let sizes: Vec<_> = (0..=random.below(4)).map(|_| random.pick(&[1, 1, 1, 2, 4])).collect();
            steps.push(self.step(fault, &sizes));
        }
        let plain = plain_case(steps);
        Case { setup: setup.unwrap_or(plain.setup), ..plain }
    }
}

#[derive(Default)]
struct Ledger<'a> {
    summary: Summarizer,
    sent: BTreeMap<RecordId, &'a PendingSend>,
    stored: BTreeSet<RecordId>,
    acknowledged: BTreeSet<RecordId>,
    /// The instance that last got an epoch.
    current: Option<ProducerIndex>,
}

impl<'a> Ledger<'a> {
    /// Returns the promise that the event breaks, if any.
    fn apply(&mut self, event: &'a Event) -> Option<BrokenPromise> {
        let duplicates = self.summary.counts().duplicated;
        self.summary.push(event);
        match &event.kind {
            EventKind::Log(LogEvent::BatchAppended { batch, .. }) if self.summary.counts().duplicated > duplicates => {
                let record = self.label(*batch.names.first()?)?;
                let harm = format!("The record {record} is in the log twice, because its retry was stored too.");
                return Some(BrokenPromise { promise: ONCE, harm, mark: None });
            }
            EventKind::Producer(producer, ProducerEvent::ProducerIdAssigned { .. }) => self.current = Some(*producer),
            EventKind::Producer(_, ProducerEvent::RecordAccumulated { record, .. }) => {
                self.sent.insert(record.name, record);
            }
            EventKind::Log(LogEvent::BatchAppended { batch, .. }) => {
                let broken = self.check_append(*batch.names.first()?);
                self.stored.extend(batch.names.iter());
                return broken;
            }
            EventKind::Producer(producer, ProducerEvent::Acknowledged { records, .. }) => {
                self.acknowledged.extend(records);
                let lost = self.label(*records.iter().find(|id| self.summary.is_lost(**id))?)?;
                let harm = if self.stored.iter().any(|id| self.label(*id).as_ref() == Some(&lost)) {
                    format!(
                        "Producer {producer} sent {lost} again as a new record, and was told that it is stored. But \
                         the log only has the earlier one."
                    )
                } else {
                    format!("Producer {producer} was told that {lost} is stored, but it isn't in the log.")
                };
                let mark = Some(HarmMark::new(*producer, "acknowledged, but not stored"));
                return Some(BrokenPromise { promise: DURABLE, harm, mark });
            }
            _ => {}
        }
        None
    }

    fn check_append(&self, id: RecordId) -> Option<BrokenPromise> {
        let (record, producer, current) = (self.label(id)?, id.producer, self.current?);
        if producer != current {
            let harm =
                format!("Producer {current} had replaced {producer}, but {producer}'s {record} was still stored.");
            let mark = Some(HarmMark::new(producer, "a zombie's write was stored"));
            return Some(BrokenPromise { promise: FENCES, harm, mark });
        }
        let later = self
            .label(*self.stored.range(id..).find(|later| **later != id).filter(|later| later.producer == producer)?)?;
        let harm =
            format!("Producer {producer} sent {record} before {later}, but the log has them the other way round.");
        Some(BrokenPromise { promise: ORDERED, harm, mark: Some(HarmMark::new(producer, "stored out of order")) })
    }

    fn unacknowledged(&self) -> Option<BrokenPromise> {
        let id = self.sent.keys().find(|id| Some(id.producer) == self.current && !self.acknowledged.contains(id))?;
        let (producer, record) = (id.producer, self.label(*id)?);
        let is_stored = self.stored.contains(id);
        let harm = if is_stored {
            format!("The record {record} is in the log, but {producer} never got an acknowledgement for it.")
        } else {
            format!("Producer {producer} sent {record} as a new record, but it was never stored.")
        };
        let mark = HarmMark::new(producer, if is_stored { "stored, but not acknowledged" } else { "never stored" });
        Some(BrokenPromise { promise: PROGRESS, harm, mark: Some(mark) })
    }

    /// Markers and a coordinator's records have none.
    fn label(&self, id: RecordId) -> Option<String> {
        let record = self.sent.get(&id)?;
        Some(format!("`{} {}`", record.key.as_ref()?, record.value.as_ref()?))
    }
}
