//! The lines beside a producer, a consumer or a controller.

use super::members::member_lines;
use super::names::{broker, endpoint, offset, partition_name, records};
use super::{Noun, Sentence, Term};
use crate::ids::Endpoint;
use crate::queries::left_to_read;
use crate::world::{Consumer, Controller, PartitionView, Process, Producer, ProducerView, World};

/// What a producer holds and waits for.
#[must_use]
pub fn producer_lines(world: &World, producer: &Producer) -> Vec<Sentence> {
    producer_lines_in(world.default_partition(), producer)
}

/// Like [`producer_lines`], for any partition.
pub fn producer_lines_in(view: PartitionView<'_>, producer: &Producer) -> Vec<Sentence> {
    // The next record that it is given is a new program's.
    if producer.ended {
        return vec![Sentence::new().noun(Noun::Danger, "not running")];
    }
    let settings = producer.settings;
    let mut lines: Vec<Sentence> = belief(view, producer.id.into()).into_iter().collect();
    let partitions = || view.world.producer_views(producer.id);
    lines.push(Sentence::new().noun(Noun::Data, format!("acks={}", settings.acks)).requiring(Term::Acks));
    let numbered = view.producer(producer.id).map(super::transactions::producer_lines).unwrap_or_default();
    // In scenes about replication, what each producer was told is the point.
    let counts_replies = numbered.is_empty() && view.world.partitions().len() == 1 && view.world.brokers.len() > 1;
    lines.extend(numbered);
    let waiting: usize = partitions().flat_map(ProducerView::in_flight).map(|(_, batch)| batch.names.len()).sum();
    if waiting > 0 {
        lines.push(Sentence::new().say(records(waiting)).say(" unacknowledged"));
    }
    let again: usize = partitions().flat_map(ProducerView::retries).map(|batch| batch.names.len()).sum();
    if again > 0 {
        lines.push(Sentence::new().say("will resend ").say(records(again)));
    }
    if producer.blocked_send().is_some() {
        lines.push(Sentence::new().noun(Noun::Danger, "send() is blocked"));
    }
    let is_said = |name: &str| lines.iter().any(|line| line.to_string().ends_with(name));
    if let Some(error) = producer.failed.filter(|error| !is_said(error.name())) {
        lines.push(Sentence::new().say("last error: ").noun(Noun::Danger, error.name()));
    }
    if counts_replies {
        let told = view.state.ledger.acknowledged.keys().filter(|record| record.producer == producer.id).count();
        let counts =
            [(told, "acknowledged"), (producer.given_up, "failed")].into_iter().filter(|(count, _)| *count > 0);
        lines.extend(
            counts.map(|(count, what)| Sentence::new().say(format!("{count} {what}")).requiring(Term::InSyncReplicas)),
        );
    }
    lines
}

/// Whom a client takes for the leader, where that is not so any more.
fn belief(view: PartitionView<'_>, client: Endpoint) -> Option<Sentence> {
    let known = view.leader_known(client)?;
    if view.world.partitions_of_users().len() > 1 {
        return None;
    }
    let say = Sentence::new();
    let Some(leader) = known.usable() else {
        return Some(match known.asks.asked() {
            Some(asked) => say.say("asking ").span(endpoint(asked.request.to)).say(" who leads"),
            None => say.say("checking who leads"),
        });
    };
    let (current, _) = view.leader()?;
    (leader != current.id).then(|| say.say("still thinks ").span(broker(leader)).say(" leads"))
}

/// What a controller is, by which settings it elects if it does, and how much metadata there is.
/// `unclean` is how many topics allow unclean elections, and out of how many.
pub fn controller_lines_in(controller: &Controller, unclean: (usize, usize)) -> Vec<Sentence> {
    let say = Sentence::new();
    let role = match controller.process {
        Process::Frozen => say.noun(Noun::Danger, "frozen"),
        Process::Down { clean: false } => say.noun(Noun::Danger, "crashed"),
        Process::Down { clean: true } => say.noun(Noun::Danger, "stopped"),
        Process::Up if controller.is_active() => say.say("active").requiring(Term::MetadataLog),
        Process::Up => say.say("standby"),
    };
    let decides = controller.process == Process::Up && controller.is_active();
    let epoch =
        decides.then(|| Sentence::new().say(format!("epoch {}", controller.voter.epoch)).requiring(Term::MetadataLog));
    let unclean = decides.then(|| match unclean {
        (0, _) => Sentence::new().say("unclean elections off"),
        (some, all) if some < all => {
            Sentence::new().noun(Noun::Danger, format!("unclean elections on in {some} of {all} topics"))
        }
        _ => Sentence::new().noun(Noun::Danger, "unclean elections on"),
    });
    let log = Sentence::new().say(format!("metadata: {}", records(controller.log.size()))).requiring(Term::MetadataLog);
    [role].into_iter().chain(epoch).chain(unclean.map(|it| it.requiring(Term::UncleanElections))).chain([log]).collect()
}

/// Where a consumer stands.
#[must_use]
pub fn consumer_lines(world: &World, consumer: &Consumer) -> Vec<Sentence> {
    consumer_lines_in(world.default_partition(), consumer)
}

/// Like [`consumer_lines`], for any partition.
pub fn consumer_lines_in(view: PartitionView<'_>, consumer: &Consumer) -> Vec<Sentence> {
    if let Some(lines) = member_lines(view.world, consumer) {
        return lines;
    }
    if view.world.partitions_of_users().len() > 1 {
        return reader_of_partitions(view.world, consumer);
    }
    let mut lines: Vec<Sentence> = belief(view, consumer.id.into()).into_iter().collect();
    lines.extend(isolation(consumer));
    lines.extend(consumer.stopped.map(|_| Sentence::new().noun(Noun::Danger, "stopped: no offset to read from")));
    let position = view.place(consumer.id).map(|place| Sentence::new().say("position ").span(offset(place.position)));
    lines.extend(position.map(|it| it.requiring(Term::Position)));
    let commit = match view.committed(consumer.id) {
        Some(offset) => Sentence::new().say("committed ").noun(Noun::Data, offset.to_string()),
        // Beside transactions, it could be taken for theirs.
        None if view.world.has_transactions() => Sentence::new().say("no offset committed"),
        None => Sentence::new().say("no commit yet"),
    };
    lines.push(commit.requiring(Term::CommittedOffset));
    lines
}

/// Which partitions it reads, and how many records lie ahead of it there.
fn reader_of_partitions(world: &World, consumer: &Consumer) -> Vec<Sentence> {
    let places: Vec<_> = world.places(consumer.id).collect();
    let left = left_to_read(world, consumer.id);
    let reads = match places.as_slice() {
        [] => String::from("reads nothing"),
        [(partition, _)] => format!("reads {}", partition_name(*partition)),
        all => format!("reads {} partitions", all.len()),
    };
    let backlog =
        (left > 0).then(|| Sentence::new().noun(Noun::Danger, format!("{left} to read")).requiring(Term::Lag));
    isolation(consumer).into_iter().chain([Sentence::new().say(reads)]).chain(backlog).collect()
}

fn isolation(consumer: &Consumer) -> Option<Sentence> {
    consumer.settings.reads_committed.then(|| Sentence::new().say("read_committed").requiring(Term::Transaction))
}
