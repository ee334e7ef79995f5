//! What happens in transactions.

use super::names::{in_words, offsets, records, subject};
use super::{Noun, Sentence, Term};
use crate::event::{ConsumerEvent, EventKind, LogEvent, ProducerEvent, Refusal, TransactionEvent};
use crate::ids::{MessageKind, ProducerIdAndEpoch, ProducerIndex};
use crate::pipeline::Promise;
use crate::rules::fences::Fences;
use crate::state::{Body, CoordinatedTransaction, StoredBatch, Transacting};
use crate::transactions::{ProducerStep, TransactionError, TransactionRequest, TransactionState};
use crate::world::ProducerView;

pub(super) fn in_transactions(kind: &EventKind) -> Option<Sentence> {
    Some(match kind {
        EventKind::Producer(producer, ProducerEvent::ProducerTurned { transacting, .. }) => {
            turned(subject(*producer), transacting)
        }
        // Its state is the same as before, so nothing is decided here.
        EventKind::Transaction(TransactionEvent::TransactionTurned {
            broker: id,
            id: transactional_id,
            news: false,
            ..
        }) => {
            let updates = subject(*id).say(" updates what it knows about ");
            updates.noun(Noun::Data, transactional_id).say("'s transaction.")
        }
        EventKind::Transaction(TransactionEvent::TransactionTurned {
            broker: id,
            id: transactional_id,
            coordinated,
            ..
        }) => coordinated_turned(subject(*id), &transactional_id.to_string(), coordinated),
        EventKind::Transaction(TransactionEvent::BatchHeld { broker: id, held }) => subject(*id)
            .say(" has received ")
            .say(records(held.produced.batch.names.len()))
            .say(". Before it writes, it asks the coordinator about the transaction."),
        EventKind::Transaction(TransactionEvent::BatchReleased { broker: id, .. }) => {
            subject(*id).say(" has heard from the transaction's coordinator.")
        }
        EventKind::Log(LogEvent::ProducersExpired { broker: id }) => {
            subject(*id).say(" forgets the producer ids that have been idle for a day.")
        }
        EventKind::Consumer(consumer, ConsumerEvent::RecordsSkipped { from, to }) => subject(*consumer)
            .say(format!(" skips {}, where there is nothing for it to read.", offsets(*from, to.plus(-1)))),
        _ => return None,
    })
}

/// Which of the three counters brokers look at.
pub(super) fn fencing(fences: Fences) -> String {
    let all = [
        (fences.sequence, "sequence numbers"),
        (fences.producer_epoch, "producer epochs"),
        (fences.generation, "group generations"),
    ];
    let ignored: Vec<&str> = all.into_iter().filter(|(looks, _)| !looks).map(|(_, what)| what).collect();
    match ignored.as_slice() {
        [] => String::from("brokers now check sequence numbers, epochs and generations, as in Kafka."),
        [only] => format!("from now on, brokers ignore {only}."),
        [first @ .., last] => format!("from now on, brokers ignore {} and {last}.", first.join(", ")),
    }
}

/// What exactly-once promises.
#[must_use]
pub fn promise_words(promise: Promise) -> &'static str {
    match promise {
        Promise::NoDuplicate => "no order has two results",
        Promise::NoLoss => "no order is skipped",
        Promise::NoTornTransaction => "a result and its order's offset are committed together",
        Promise::NoDirtyRead => "nobody reads what was aborted",
    }
}

/// "a commit marker" or "an abort marker". The type is the last byte of the key. `ControlRecord::decode` would add the
/// quorum's records to the first download.
pub(super) fn marker_in(batch: &StoredBatch) -> &'static str {
    let kind = batch.batch.records.first().and_then(|record| record.key.as_deref()?.last());
    if kind == Some(&0) { "an abort marker" } else { "a commit marker" }
}

fn turned(who: Sentence, is: &Transacting) -> Sentence {
    match is.step() {
        ProducerStep::Uninitialized | ProducerStep::Initializing => who.say(" asks for a producer id."),
        ProducerStep::Ready => who.say(" has no transaction open."),
        ProducerStep::InTransaction => who.say(" begins a transaction."),
        ProducerStep::Committing => who.say(" asks to commit its transaction."),
        ProducerStep::Aborting => who.say(" aborts its transaction."),
        // This error only says that it has to abort. The reply before it has the reason.
        ProducerStep::AbortableError(TransactionError::TransactionAbortable) => {
            who.say(" now has to abort its transaction.")
        }
        ProducerStep::AbortableError(why) => {
            who.say(" now has to abort its transaction: ").noun(Noun::Danger, why.name()).say(".")
        }
        ProducerStep::FatalError(why) => {
            who.say(" can't continue: ").noun(Noun::Danger, why.name()).say(". Its program has to exit.")
        }
    }
}

fn coordinated_turned(at: Sentence, id: &str, is: &CoordinatedTransaction) -> Sentence {
    let metadata = is.transaction.metadata();
    let of_id = |says: Sentence| says.noun(Noun::Data, id);
    match metadata.state {
        TransactionState::Empty if metadata.producer.epoch.0 < 0 => of_id(at.say(" now coordinates ")).say("."),
        TransactionState::Empty => {
            let assigns = at.say(" assigns producer id ").noun(Noun::Data, metadata.producer.id);
            let epoch = format!(", epoch {},", metadata.producer.epoch);
            of_id(assigns.noun(Noun::Aside(Term::ProducerEpoch), epoch).say(" to ")).say(".")
        }
        TransactionState::Ongoing => of_id(at.say(" notes that ")).say(" has a transaction open."),
        TransactionState::PrepareCommit => {
            of_id(at.say(" has decided to commit ")).say("'s transaction. Each partition gets a marker.")
        }
        TransactionState::PrepareAbort => {
            of_id(at.say(" has decided to abort ")).say("'s transaction. Each partition gets a marker.")
        }
        TransactionState::CompleteCommit | TransactionState::CompleteAbort => {
            of_id(at.say(" notes that ")).say("'s transaction is over. Every partition has its marker.")
        }
    }
}

/// What stands on a message about transactions.
pub(super) fn label(body: &Body) -> String {
    let refused = |error: TransactionError| in_words(error.name());
    match body {
        Body::Transaction { id, said } => match &**said {
            TransactionRequest::InitProducerId(_) => format!("I am {id}"),
            TransactionRequest::AddPartitions { .. } => "add a partition".to_owned(),
            TransactionRequest::VerifyPartition { .. } => "partition added?".to_owned(),
            TransactionRequest::EndTxn(end) if end.aborts => "abort".to_owned(),
            TransactionRequest::EndTxn(_) => "commit".to_owned(),
        },
        Body::TransactionResponse { request, answer: Ok(Some(is)) } if request.kind == MessageKind::InitProducerId => {
            format!("producer id {}", is.id)
        }
        Body::TransactionResponse { answer: Ok(_), .. }
        | Body::WriteTxnMarkersResponse { answer: Ok(()), .. }
        | Body::TxnOffsetCommitResponse { answer: Ok(()), .. } => "ok".to_owned(),
        // The last transaction is still being ended.
        Body::TransactionResponse { answer: Err(TransactionError::ConcurrentTransactions), .. } => {
            "busy, try again".to_owned()
        }
        Body::TransactionResponse { answer: Err(error), .. } => refused(*error),
        Body::WriteTxnMarkers { marker, .. } if marker.aborts => "abort marker".to_owned(),
        Body::WriteTxnMarkers { .. } => "commit marker".to_owned(),
        Body::WriteTxnMarkersResponse { .. } => "no marker".to_owned(),
        Body::TxnOffsetCommit { said, .. } => match said.offsets.as_slice() {
            [(_, only)] => format!("consumer offset {only}"),
            all => format!("{} consumer offsets", all.len()),
        },
        Body::TxnOffsetCommitResponse { answer: Err(error), .. } => in_words(error.name()),
        _ => String::new(),
    }
}

/// Why a command about a transactional producer could not be done.
pub(super) fn refused(refusal: Refusal) -> String {
    match refusal {
        Refusal::NotTransactional(id) => {
            format!("producer {id} has no transactional id; add a producer with one: `producer p9 transactional.id=x1`")
        }
        Refusal::NotNow(id, step) => not_now(id, step),
        _ => String::from(
            "a transactional id needs the topic __transaction_state; start the cluster with \
             `transaction.state.log.num.partitions=1`",
        ),
    }
}

fn not_now(id: ProducerIndex, step: ProducerStep) -> String {
    match step {
        ProducerStep::Uninitialized => {
            format!("producer {id}'s program has ended; start another with `producer {id} transactional.id=x1`")
        }
        ProducerStep::Initializing => format!("producer {id} is still waiting for its producer id; `wait 100` first"),
        ProducerStep::Ready => format!("producer {id} has no transaction open; use `transaction {id} begin` first"),
        ProducerStep::InTransaction => format!("producer {id} already has a transaction open"),
        ProducerStep::Committing | ProducerStep::Aborting => {
            format!("producer {id} is still ending its last transaction; `wait 100` first")
        }
        ProducerStep::AbortableError(why) => {
            format!("producer {id} has to abort its transaction ({}); use `transaction {id} abort`", why.name())
        }
        ProducerStep::FatalError(why) => {
            format!("producer {id} can't continue ({}); use `crash {id}`, and start it again", why.name())
        }
    }
}

/// What the box of a producer with an id says of it.
pub(super) fn producer_lines(producer: ProducerView<'_>) -> Vec<Sentence> {
    let sequences = producer.sequences();
    let is = sequences.producer;
    if is == ProducerIdAndEpoch::NONE {
        return Vec::new();
    }
    // A phone has room for one line, so the counter that matters to this producer comes first.
    let (id, epoch) = (format!("producer id {}", is.id), format!("producer epoch {}", is.epoch));
    let lines = match producer.node.settings.transactional_id {
        Some(whose) => [(format!("{epoch} for {whose}"), Term::ProducerEpoch), (id, Term::ProducerId)],
        None if sequences.next > 0 => {
            [(format!("{id}, sequence {}", sequences.next - 1), Term::ProducerId), (epoch, Term::ProducerEpoch)]
        }
        None => [(id, Term::ProducerId), (epoch, Term::ProducerEpoch)],
    };
    let counters = lines.map(|(line, term)| Sentence::new().say(line).requiring(term));
    let say = Sentence::new();
    let state = producer.node.transacting.as_deref().and_then(|at| match at.step() {
        ProducerStep::Uninitialized | ProducerStep::Initializing | ProducerStep::Ready => None,
        ProducerStep::InTransaction => Some(say.say("in a transaction")),
        ProducerStep::Committing => Some(say.say("committing")),
        ProducerStep::Aborting => Some(say.say("aborting")),
        ProducerStep::AbortableError(TransactionError::TransactionAbortable) => {
            Some(say.noun(Noun::Danger, "has to abort"))
        }
        ProducerStep::AbortableError(why) => Some(say.say("has to abort: ").noun(Noun::Danger, why.name())),
        ProducerStep::FatalError(why) => Some(say.say("can't continue: ").noun(Noun::Danger, why.name())),
    });
    counters.into_iter().chain(state).collect()
}
