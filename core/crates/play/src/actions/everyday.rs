//! The everyday work of clients, and time.

use crate::frame::{FlyingMessage, Frame, TapeId};
use crate::words::endpoint_name;
use kafka_lab_model::ids::{ConsumerIndex, PartitionId, ProducerIndex, TopicName};
use kafka_lab_model::rules::fold::Program;
use kafka_lab_model::rules::storage::StorageRule;
use kafka_lab_sim::command::{Command, TopicChange};
use kafka_lab_sim::world::World;

use super::words;
use super::{Action, transactions};

/// Long enough for a question and its answer on links of 10 ms, and for linger.ms before it.
pub const WHAT_COMES: Command = Command::Wait { ms: WHAT_COMES_MS };
const WHAT_COMES_MS: u32 = 60;

/// Long enough for what is silent to be fenced: `broker.session.timeout.ms` is 9 s.
const LONG_MS: u32 = 10_000;

/// Keys and amounts for records that the learner sends, in turn.
const RECORDS: [(&str, &str); 4] = [("dee", "+10"), ("ada", "-5"), ("bo", "+15"), ("cy", "-30")];

/// Orders of several customers, for where it matters which key a record has.
const ORDERS: [(&str, &str); 4] = [("dee", "+10"), ("ada", "+5"), ("bo", "+15"), ("cy", "+30")];

/// What a record of a compacted topic says: how things are from then on, or that a key is gone.
const STATES: [(&str, Option<&str>); 3] = [("bo", Some("35")), ("ada", Some("60")), ("ada", None)];

/// The spans of time in which something can happen in this world.
pub(super) fn waits(world: &World) -> Vec<Action> {
    let has_timeouts = !world.groups().is_empty() || transactions::has_numbered_batches(world);
    let has_slow_work = world.consumers.values().any(|reader| reader.settings.work_ms >= 1_000);
    let spans = [
        (100, !has_timeouts),
        (1_000, has_timeouts || has_slow_work),
        (LONG_MS, has_timeouts || is_busy(world)),
        (DAY_MS, !has_timeouts && ages(world)),
    ];
    spans.into_iter().filter(|(_, is_useful)| *is_useful).map(|(ms, _)| Action::wait(ms)).collect()
}

impl Action {
    #[must_use]
    pub fn wait(ms: u32) -> Self {
        let label = match ms {
            DAY_MS => "Wait a day".to_owned(),
            ..1_000 => format!("Wait {ms} ms"),
            _ => format!("Wait {} s", ms / 1_000),
        };
        Action::on(words::TIME, &label, vec![Command::Wait { ms }]).of_kind(super::Kind::Wait)
    }

    /// Goes to the timer that a caption names, and gives the time in the same words.
    #[must_use]
    pub fn wait_for_timer(ms: u32) -> Self {
        let label = format!("Wait {}", crate::narration::duration(ms.into()));
        Action { label, ..Action::wait(ms) }.of_kind(super::Kind::WaitForTimer)
    }
}

pub(super) const DAY_MS: u32 = 86_400_000;

/// Whether files come and go. Days can only pass where nobody sends heartbeats meanwhile.
pub(super) fn ages(world: &World) -> bool {
    !is_busy(world) && world.default_partition().brokers().any(|broker| broker.known.log.is_some())
}

/// With controllers so much is under way that messages are shown when they are asked for.
pub(super) fn is_busy(world: &World) -> bool {
    !world.controllers.is_empty()
}

pub(super) fn message(message: &FlyingMessage) -> Vec<Action> {
    let id = message.id;
    let owner = format!("{} to {}: {}", endpoint_name(id.from), endpoint_name(id.to), message.label);
    let act = |label, command| Action::on(&owner, label, vec![command]);
    vec![act(words::DELIVER, Command::Deliver { message: id }), act(words::DROP, Command::Drop { message: id })]
}

/// What is sent goes at once, unless the producer waits so long for more that this can be watched.
pub(super) fn write(frame: &Frame, producer: ProducerIndex, world: &World) -> Vec<Action> {
    let lingers = world.producers.get(&producer).is_some_and(|producer| producer.settings.linger_ms > WHAT_COMES_MS);
    if compacts(world) {
        return STATES.into_iter().map(|(key, value)| record(frame, world, producer, (key, value))).collect();
    }
    let mut acts = send(frame, producer, world);
    if lingers {
        acts.iter_mut().for_each(|act| act.commands.truncate(1));
        let has_open = frame.actors.iter().any(|actor| actor.id == producer.into() && !actor.pending.is_empty());
        let at = |does, command| Action::by(producer.into(), does, vec![command]);
        let end = at(words::END_PROGRAM, Command::Crash { at: producer.into(), keep: None });
        acts.extend(has_open.then(|| [at(words::FLUSH, Command::Flush { producer }), end]).into_iter().flatten());
    }
    acts
}

pub(super) fn compacts(world: &World) -> bool {
    world.default_partition().brokers().any(|broker| broker.known.log.is_some_and(|log| log.cleanup.compacts()))
}

/// Sends a key and a value to the topic in the picture, without lingering. No value deletes the key.
pub(super) fn record(frame: &Frame, world: &World, producer: ProducerIndex, entry: (&str, Option<&str>)) -> Action {
    let (key, value) = entry;
    let send = Command::Send { producer, key: Some(key.to_owned()), value: value.map(str::to_owned) };
    let topics = world.user_topics();
    // A producer keeps to a topic that it has written to.
    let has_written = |id: &PartitionId| {
        let mut batches = world.leader_of(*id).into_iter().flat_map(|(_, replica)| replica.log.batches());
        batches.any(|batch| batch.names.iter().any(|name| name.producer == producer))
    };
    let own = (topics.len() > 1).then(|| world.partitions_of_users().into_iter().find(has_written)).flatten();
    let topic = match frame.tapes.first().map(|tape| &tape.id) {
        _ if own.is_some() => own.map(|id| id.topic),
        Some(TapeId::Partition(first)) if !first.topic.is_internal() => Some(first.topic),
        _ => topics.first().copied().filter(|_| !topics.contains(&TopicName::FIRST)),
    };
    let send = match topic.filter(|topic| *topic != TopicName::FIRST) {
        Some(topic) => send.on(topic),
        None => send,
    };
    let label = match value {
        Some(value) => format!("{} {key} {value}", words::SEND),
        None => format!("{} {key}", words::DELETE_KEY),
    };
    Action::by(producer.into(), &label, vec![send, Command::Flush { producer }])
}

/// The next of the records; all of them where it matters which key it is.
fn send(frame: &Frame, producer: ProducerIndex, world: &World) -> Vec<Action> {
    let sent: usize = frame.tapes.first().map_or(0, |tape| tape.cells.len());
    // Each producer offers another one, so that they can be told apart.
    let place = world.producers.keys().take_while(|id| **id != producer).count();
    let in_turn = (sent..sent + RECORDS.len()).map(|turn| turn % RECORDS.len());
    // For the same reason, keys that are in no log yet come first.
    let cells = || frame.tapes.iter().flat_map(|tape| &tape.cells);
    let is_new = |next: &usize| cells().all(|cell| cell.key.as_deref() != Some(RECORDS[*next].0));
    let next = in_turn.filter(is_new).nth(place).unwrap_or((sent + place) % RECORDS.len());
    let offered = if frame.has_lanes() || !frame.groups.is_empty() { &ORDERS[..] } else { &RECORDS[next..=next] };
    offered.iter().map(|(key, value)| record(frame, world, producer, (key, Some(value)))).collect()
}

pub(super) fn read(consumer: ConsumerIndex, world: &World) -> Vec<Action> {
    let act = |label: String, command| Action::by(consumer.into(), &label, vec![command]);
    let mut acts = vec![
        act(words::POLL.to_owned(), Command::Poll { consumer }),
        act(words::COMMIT.to_owned(), Command::Commit { consumer }),
    ];
    if ages(world) {
        acts.push(act(words::RESTART.to_owned(), Command::Restart { consumer }));
    }
    // In a cluster that can fail, tables are what few are after.
    let folds =
        !is_busy(world) && !ages(world) || world.consumers.values().any(|reader| reader.settings.program.is_some());
    // The other programs add amounts up. They have no use for a log of balances.
    let is_latest = |reader: &kafka_lab_sim::world::Consumer| reader.settings.program == Some(Program::Latest);
    let folds = folds && !world.consumers.values().any(is_latest);
    acts.extend(
        Program::ALL
            .into_iter()
            .filter(|program| folds && *program != Program::Latest)
            .map(|program| act(format!("{} {}", words::RUN, program.word()), Command::Deploy { consumer, program })),
    );
    acts
}

/// Where there are several partitions, there may be another.
pub(super) fn one_more_partition(world: &World) -> Option<Action> {
    let topic = world.default_partition().id.topic;
    let partitions = u16::try_from(world.partitions_of_users().iter().filter(|id| id.topic == topic).count())
        .ok()
        .filter(|partitions| *partitions > 1)?;
    let settings = TopicChange::default();
    let add = Command::Topic { topic, partitions: partitions + 1, replication_factor: None, settings };
    Some(Action::on(words::TOPIC, words::ONE_MORE, vec![add]))
}

/// The other of the two rules of what becomes of records that have been read.
pub(super) fn rule(world: &World) -> Action {
    let (does, rule) = match world.topic.storage {
        StorageRule::DeleteOnAcknowledge => (words::KEEP, StorageRule::Keep),
        StorageRule::Keep => (words::DELETE, StorageRule::DeleteOnAcknowledge),
    };
    Action::on(words::TOPIC, does, vec![Command::Storage(rule)])
}
