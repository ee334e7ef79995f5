//! Which questions fit a thing that somebody points at.

use super::{Question, Reason, explain_in};
use crate::ids::{BrokerId, ConsumerIndex, Endpoint, Offset, ProducerIndex, RecordId};
use crate::world::{Body, Message, PartitionView, World};

/// What is pointed at.
#[derive(Clone, Copy, Debug)]
pub enum About<'a> {
    /// Nothing in particular.
    Cluster,
    Broker(BrokerId),
    /// What a broker has at an offset.
    Record {
        at: BrokerId,
        offset: Offset,
        record: Option<RecordId>,
    },
    Mark,
    Producer(ProducerIndex),
    Consumer(ConsumerIndex),
    Message(&'a Message),
}

/// Of a producer's records that nobody has acknowledged, this many are asked about.
const RECORDS_MOST: usize = 4;

/// What can be asked about it. Of the cluster and its brokers only what is not as one would wish.
#[must_use]
pub fn questions(world: &World, about: About<'_>) -> Vec<Question> {
    questions_in(world.default_partition(), about)
}

/// Like [`questions`], for any partition.
#[must_use]
pub fn questions_in(view: PartitionView<'_>, about: About<'_>) -> Vec<Question> {
    let mut questions = match about {
        About::Cluster => {
            let brokers = view.world.brokers.keys().flat_map(|id| of_broker(*id));
            let stuck = view.world.producers.keys().flat_map(|id| stuck(view, *id));
            [Question::NoLeader, Question::MarkStands].into_iter().chain(brokers).chain(stuck).collect()
        }
        About::Broker(id) => [Question::NoLeader, Question::MarkStands].into_iter().chain(of_broker(id)).collect(),
        About::Record { at, offset, record } => {
            let acknowledged = record.map(Question::NotAcknowledged);
            [Question::NotReadable { at, offset }].into_iter().chain(acknowledged).collect()
        }
        About::Mark => vec![Question::NoLeader, Question::MarkStands],
        About::Producer(id) => of_producer(view, id),
        About::Consumer(id) => {
            let reads = view.consumer(id).is_some_and(|consumer| consumer.assigned);
            return if reads { of_consumer(view, id) } else { Vec::new() };
        }
        About::Message(message) => of_message(view, message),
    };
    questions.retain(|question| explain_in(view, *question).reason != Reason::ItHas);
    // Without a leader nothing moves; that is one thing to be told, not one for each.
    if questions.first() == Some(&Question::NoLeader) {
        questions.retain(|question| !matches!(question, Question::MarkStands | Question::NotInSync(_)));
    }
    questions
}

fn of_broker(id: BrokerId) -> [Question; 2] {
    [Question::Fenced(id), Question::NotInSync(id)]
}

/// A producer's oldest record of a partition that it can't write to.
fn stuck(view: PartitionView<'_>, id: ProducerIndex) -> Option<Question> {
    let producer = view.producer(id)?;
    let waits = producer.leader.usable().is_none() && producer.records().next().is_some();
    if waits { of_producer(view, id).into_iter().next() } else { None }
}

fn of_producer(view: PartitionView<'_>, id: ProducerIndex) -> Vec<Question> {
    let Some(producer) = view.producer(id) else { return Vec::new() };
    let unsent = producer.unsent().map(|(record, _)| *record);
    let last = (producer.node.given > 0).then_some(RecordId { producer: id, count: producer.node.given });
    let mut records: Vec<RecordId> = producer.drained_records().chain(unsent).chain(last).collect();
    records.dedup();
    records.into_iter().take(RECORDS_MOST).map(Question::NotAcknowledged).collect()
}

/// A `Reason` can only explain reads from a leader's own disk.
fn of_consumer(view: PartitionView<'_>, id: ConsumerIndex) -> Vec<Question> {
    let tiered = view.leader().filter(|_| view.world.tier_config(view.id.topic).is_some());
    let is_remote = |position| tiered.is_some_and(|(leader, _)| position < leader.log.local_start());
    let reads_elsewhere = view.place(id).is_some_and(|it| it.read_replica().is_some() || is_remote(it.position));
    if reads_elsewhere { Vec::new() } else { vec![Question::ReadsNothing(id)] }
}

fn of_message(view: PartitionView<'_>, message: &Message) -> Vec<Question> {
    let request = message.body.request().unwrap_or(message.id);
    match (&message.body, request.from) {
        (Body::Produce { batch, .. }, _) => {
            batch.names.first().copied().map(Question::NotAcknowledged).into_iter().collect()
        }
        (_, Endpoint::Producer(id)) => of_producer(view, id),
        (_, Endpoint::Consumer(id)) => of_consumer(view, id),
        (Body::AlterPartition { proposal, .. } | Body::AlterPartitionResponse { proposal, .. }, _) => {
            proposal.isr.iter().map(Question::NotInSync).collect()
        }
        (Body::Fetch { .. } | Body::FetchResponse { .. }, Endpoint::Broker(id)) => {
            vec![Question::MarkStands, Question::NotInSync(id)]
        }
        (_, Endpoint::Broker(id)) => vec![Question::Fenced(id)],
        (_, Endpoint::Controller(_)) => Vec::new(),
    }
}
