//! Generates requests whose responses don't depend on timing or on random ids.
//!
//! A sequence has rounds, each mostly about one subject, and each ends by reading the cluster's state. Requests use the
//! ids and epochs that their target has returned, as a client would. No timer expires during a sequence.
//!
//! A few requests are left out, because Kafka 4.3.1 fails at them, or because a stated difference would change all that
//! follows. `docs/serve.md` names them.

mod cluster;
mod configs;
mod groups;
mod offsets;
mod records;
mod topics;
mod transactions;

use super::session::{Exchange, Session, text};
use super::target::Target;
use crate::Outcome;
use groups::Member;
use kafka_protocol::messages::*;
use std::ops::{Deref, DerefMut};
use transactions::Producer;
use uuid::Uuid;

/// A member of the consumer protocol leaves after its round, which has to be shorter than its session in the lab.
const STEPS_PER_ROUND: usize = 40;
const TIMEOUT_MS: i32 = 15_000;

type Step = fn(&mut Generator) -> Outcome<()>;

const SUBJECTS: [&[Step]; 7] = [
    topics::STEPS,
    configs::STEPS,
    records::STEPS,
    transactions::STEPS,
    groups::CLASSIC_STEPS,
    groups::CONSUMER_STEPS,
    offsets::STEPS,
];

struct Generator<'a> {
    session: Session<'a>,
    members: Vec<Member>,
    producers: [Producer; 3],
    /// The topics whose records may have been deleted.
    trimmed: Vec<Uuid>,
}

impl<'a> Deref for Generator<'a> {
    type Target = Session<'a>;

    fn deref(&self) -> &Session<'a> {
        &self.session
    }
}

impl DerefMut for Generator<'_> {
    fn deref_mut(&mut self) -> &mut Self::Target {
        &mut self.session
    }
}

pub(super) fn play(target: &mut dyn Target, seed: u64) -> Outcome<Vec<Exchange>> {
    let mut it = Generator {
        session: Session::new(target, seed),
        members: Member::all(),
        producers: Producer::all(),
        trimmed: Vec::new(),
    };
    it.set_up()?;
    let first = it.below(SUBJECTS.len());
    for round in 0..SUBJECTS.len() {
        it.create_usual_topics()?;
        for _ in 0..STEPS_PER_ROUND {
            it.next_step();
            let (subject, other) = (SUBJECTS[(first + round * 3) % SUBJECTS.len()], it.pick(&SUBJECTS));
            let steps = it.pick(&[subject, subject, subject, subject, subject, subject, other, other, cluster::STEPS]);
            it.pick(steps)(&mut it)?;
            it.collect_late_responses()?;
        }
        it.next_step();
        it.read_state()?;
        it.remove_consumers()?;
    }
    Ok(it.session.exchanges)
}

impl Generator<'_> {
    /// Kafka creates its internal topics on first use, and the lab lists them once they have a record.
    fn set_up(&mut self) -> Outcome<()> {
        for key_type in [0, 1] {
            let find = message!(FindCoordinatorRequest { key_type, coordinator_keys: vec![text("first")] });
            self.probe_until(&find, |it| it.coordinators[0].error_code == 0)?;
        }
        let transactional_id = Some(text("first"));
        let init = message!(InitProducerIdRequest { transactional_id, transaction_timeout_ms: TIMEOUT_MS });
        self.probe_until(&init, |it| it.error_code == 0)?;
        self.call(&init)?;
        self.create_usual_topics()?;
        let commit = offsets::first_commit();
        self.probe_until(&commit, |it| it.topics[0].partitions[0].error_code == 0)?;
        self.await_metadata()
    }

    fn read_state(&mut self) -> Outcome<()> {
        self.call_in(12..=13, &message!(MetadataRequest { topics: None }))?;
        self.call_in(5..=5, &ListGroupsRequest::default())?;
        self.read(&ListTransactionsRequest::default())?;
        self.read_all_offsets()?;
        self.read_all_configs()?;
        self.read_all_records()
    }

    /// The name of a topic that usually exists.
    fn topic(&self) -> &'static str {
        self.mostly(self.pick(&["a", "a", "a", "b"]), &["c", "c", "none", "", "no good"])
    }

    fn topic_id(&self, name: &str) -> Uuid {
        self.topics.get(name).map_or(Uuid::from_u128(77), |(id, _)| *id)
    }

    fn partition(&self) -> i32 {
        self.mostly(self.pick(&[0, 0, 0, 1]), &[2, 2, 99, -1, i32::MAX])
    }

    /// A few partitions, each once.
    fn partitions(&self) -> Vec<(&'static str, Vec<i32>)> {
        let mut topics = self.some(|| (self.topic(), vec![self.partition(), self.partition()]));
        topics.dedup_by_key(|(name, _)| *name);
        topics.iter_mut().for_each(|(_, indexes)| indexes.dedup());
        topics
    }

    /// Builds a request's list of topics, from [`Self::partitions`].
    fn per_partition<P, T>(&self, partition: impl Fn(i32) -> P, topic: impl Fn(&str, Vec<P>) -> T) -> Vec<T> {
        let topics = self.partitions().into_iter();
        topics.map(|(name, indexes)| topic(name, indexes.into_iter().map(&partition).collect())).collect()
    }
}
