//! Sentences about handlers, databases and relays. `who` names the client.

use kafka_lab_sim::application::{
    ApplicationRefusal, Call, CallEffect, CallError, DatabaseEvent, DatabaseName, DatabaseRole, Exception,
    HandlerEvent, OutageKind, Outcome, Phase, RowWrite, SaveMode,
};

use super::{Noun, Sentence, count, duration};
use crate::ids::{Offset, TopicName};

fn on(who: Sentence, verb: &str, offset: Offset) -> Sentence {
    who.say(format!(" {verb} offset ")).noun(Noun::Data, offset)
}

pub(super) fn handler_event(who: Sentence, event: &HandlerEvent) -> Sentence {
    match *event {
        HandlerEvent::Configured(_) => who.say(" gets a new handler for its records."),
        HandlerEvent::PhaseEntered(phase) => who.say(match phase {
            Phase::Idle => " is ready to poll again.",
            Phase::Polled | Phase::Processing => " starts on the records that it polled.",
            Phase::CommittingFirst => " commits before it does the work.",
            Phase::Flushing => " has handled its records.",
            Phase::Committing => " commits its work.",
            Phase::Aborting => "'s transaction can't commit, so it aborts.",
        }),
        HandlerEvent::Processed { offset, outcome, output, row, call, .. } => {
            with_repeat(processed(who, offset, outcome, output.map(|(_, topic)| topic), row), call)
        }
        HandlerEvent::WorkStarted { offset, worker } => {
            on(who, "hands", offset).say(format!(" to worker {}.", worker + 1))
        }
        HandlerEvent::ResultSent { ref result, .. } => {
            let [key, total] = [&result.row.key, &result.row.value].map(|text| text.as_deref().unwrap_or_default());
            who.say(format!(" sends the total for {key:.40}, which is {total}, to "))
                .noun(Noun::Data, result.topic)
                .say(".")
        }
        HandlerEvent::WillRetry { offset, failed_attempts, .. } => {
            on(who, "fails on", offset).say(format!(" (attempt {failed_attempts}), and will try again."))
        }
        HandlerEvent::Skipped { offset, .. } => on(who, "gives up on", offset).say(", and skips it."),
        HandlerEvent::DeadLettered { offset, output: (_, topic), .. } => on(who, "gives up on", offset)
            .say(", and sends it to the dead-letter topic ")
            .noun(Noun::Data, topic)
            .say("."),
        HandlerEvent::TableRestored { ref entries } => {
            who.say(format!(" rebuilds its table from {}.", count(entries.len(), "earlier record")))
        }
        HandlerEvent::RestoreStarted { from, to } if from >= to => who.say(" has no state to restore here."),
        HandlerEvent::RestoreStarted { from, to } => {
            who.say(format!(" has to restore its state from offsets {from} to {}. This partition waits.", to.plus(-1)))
        }
        HandlerEvent::RestoreFetched { ref entries, .. } => {
            who.say(format!(" replays {} into its store.", count(entries.len(), "record")))
        }
        HandlerEvent::RestoreFinished { entries } => {
            who.say(format!(" has restored {}, and goes on with this partition.", count(entries, "key")))
        }
        HandlerEvent::CallFailed { offset, call } => call_failed(who, offset, call),
        HandlerEvent::Deferred { offset, output: (_, topic), attempt, .. } => on(who, "moves", offset)
            .say(" to the retry topic ")
            .noun(Noun::Data, topic)
            .say(format!(" (retry {attempt}).")),
        HandlerEvent::Rewound { to } => on(who, "seeks back to", to).say("."),
        HandlerEvent::Restored { to: Some(to) } => on(who, "resumes at", to).say(", which its database has stored."),
        HandlerEvent::Restored { to: None } => who.say(" finds no offset in its database."),
        HandlerEvent::CloseRequested => who.say(" will close once it has finished this poll."),
        HandlerEvent::Threw(Exception::WorkFailed(offset, _)) => {
            on(who, "fails on", offset).say(", and nothing catches the ").noun(Noun::Danger, "exception").say(".")
        }
        HandlerEvent::Threw(Exception::SendFailed) => who.say(" exits without committing, because a send failed."),
        HandlerEvent::Threw(Exception::ProducerGone) => who.say(" exits, because its producer can't be used any more."),
        HandlerEvent::Threw(Exception::StoreFull(offset)) => {
            on(who, "exits at", offset).say(", because its store is at the lab's limit.")
        }
        HandlerEvent::Threw(Exception::NoChangelog(partition)) => {
            who.say(" exits, because its changelog ").noun(Noun::Data, partition).say(" doesn't exist.")
        }
    }
}

fn processed(
    who: Sentence,
    offset: Offset,
    outcome: Outcome,
    output: Option<TopicName>,
    row: Option<(DatabaseName, RowWrite)>,
) -> Sentence {
    let to = |sentence: Sentence| output.into_iter().fold(sentence, |it, topic| it.noun(Noun::Data, topic)).say(".");
    match outcome {
        Outcome::Forwarded => {
            let sent = output.map(|topic| format!("sends it to {topic}"));
            let effects: Vec<_> = sent.into_iter().chain(row.map(row_write)).collect();
            on(who, "processes", offset).say(match effects.as_slice() {
                [] => ".".into(),
                _ => format!(": it {}.", effects.join(", and ")),
            })
        }
        Outcome::Filtered => on(who, "filters out", offset).say("."),
        Outcome::Ignored => on(who, "ignores", offset).say(", which lacks a key or a value."),
        Outcome::Stored { is_tombstone: false } => on(who, "puts", offset).say(" into its table."),
        Outcome::Stored { is_tombstone: true } => on(who, "deletes a row of its table for", offset).say("."),
        Outcome::Unmatched => on(who, "finds no partner for", offset).say(" in this partition."),
        Outcome::Joined { .. } => to(on(who, "joins", offset).say(" with its partner, and sends the result to ")),
        Outcome::NoRow { .. } => on(who, "finds no row for", offset).say(", and drops it."),
        Outcome::Repartitioned => to(on(who, "gives a new key to", offset).say(", and sends it to ")),
        Outcome::Counted { total, window, .. } => {
            let window = window.map(|start| format!(" in the window from {}", duration(start.0))).unwrap_or_default();
            to(on(who, "counts", offset).say(format!("{window}, and writes the new total of {total} to ")))
        }
        Outcome::Late { closed_at, stream_time, .. } => {
            on(who, "drops", offset).say(" as ").noun(Noun::Danger, "late").say(format!(
                ": its window closed at {}, and stream time is {}.",
                duration(closed_at.0),
                duration(stream_time.0)
            ))
        }
    }
}

fn row_write((database, write): (DatabaseName, RowWrite)) -> String {
    match write {
        RowWrite::Inserted => format!("adds a row to {database}"),
        RowWrite::Duplicated { .. } => format!("adds a duplicate row to {database}"),
        RowWrite::Unchanged => format!("finds its row already in {database}"),
        RowWrite::Rejected => format!("writes no row, because {database} has stored a later offset"),
    }
}

pub(super) fn database_event(who: Sentence, database: DatabaseName, event: &DatabaseEvent) -> Sentence {
    let (before, after): (String, _) = match *event {
        DatabaseEvent::RoleSet(DatabaseRole::Saves(SaveMode::DualWrite)) => {
            (" will save each record in ".into(), " and then send it.")
        }
        DatabaseEvent::RoleSet(DatabaseRole::Saves(SaveMode::Outbox)) => {
            (" will save each record in ".into(), " and its outbox, instead of sending it.")
        }
        DatabaseEvent::RoleSet(DatabaseRole::Relays(_)) => (" will relay the outbox of ".into(), "."),
        DatabaseEvent::RowSaved { outbox: None, .. } => (" saves a row in ".into(), "."),
        DatabaseEvent::RowSaved { outbox: Some(_), .. } => {
            (" saves a row and an outbox record in ".into(), ", in one database transaction.")
        }
        DatabaseEvent::OutboxPolled { .. } => (" reads the outbox of ".into(), "."),
        DatabaseEvent::RowRelayed { earlier: None, .. } => (" takes a record from the outbox of ".into(), "."),
        DatabaseEvent::RowRelayed { .. } => (" takes a record from the outbox of ".into(), " again."),
        DatabaseEvent::RelayBatchEnded { deleted: 0 } => {
            (" leaves its records in the outbox of ".into(), ", because a send failed.")
        }
        DatabaseEvent::RelayBatchEnded { deleted } => {
            (format!(" deletes {} from the outbox of ", count(deleted, "sent record")), ".")
        }
    };
    who.say(before).noun(Noun::Data, database).say(after)
}

fn with_repeat(sentence: Sentence, call: Option<Call>) -> Sentence {
    match call {
        Some(Call { service, effect: Some(CallEffect::Repeated), .. }) => {
            sentence.say(format!(" Service {service} does its work ")).noun(Noun::Danger, "again").say(".")
        }
        Some(Call { service, effect: Some(CallEffect::Deduplicated), .. }) => {
            sentence.say(format!(" Service {service} knows the idempotency key, and doesn't repeat its work."))
        }
        _ => sentence,
    }
}

fn call_failed(who: Sentence, offset: Offset, call: Call) -> Sentence {
    let (result, rest) = match (call.error, call.effect) {
        (Some(CallError::Down { .. }), _) => ("fails", ", because the service is down."),
        (_, Some(CallEffect::First)) => ("times out", ", although the service has done the work."),
        (_, Some(CallEffect::Repeated)) => ("times out", ", although the service has done the work again."),
        (_, Some(CallEffect::Deduplicated)) => ("times out", "."),
        (_, None) => ("fails", "."),
    };
    on(who, &format!("calls {} for", call.service), offset).say(", but the call ").noun(Noun::Danger, result).say(rest)
}

pub(super) fn service_set(service: DatabaseName, outage: Option<OutageKind>, ms: Option<u32>) -> Sentence {
    let who = Sentence::default().say("Service ").noun(Noun::Data, service);
    let Some(kind) = outage else { return who.say(" is up.") };
    let length = ms.map(|ms| format!(" for {}", duration(ms.into()))).unwrap_or_default();
    match kind {
        OutageKind::Down => who.say(" goes ").noun(Noun::Danger, "down").say(format!("{length}.")),
        OutageKind::NoReply => {
            who.say(" ").noun(Noun::Danger, "stops replying").say(format!("{length}, but still does its work."))
        }
    }
}

pub(super) fn refusal(refusal: ApplicationRefusal) -> String {
    match refusal {
        ApplicationRefusal::Busy(id) => {
            format!("consumer {id} is still handling its last poll; wait, or `close {id}` first")
        }
        ApplicationRefusal::ProducerInUse(id) => {
            format!("producer {id} already belongs to a handler or a database; add another producer for this")
        }
        ApplicationRefusal::Transactional(id) => {
            format!("producer {id} can't have both a `transactional.id` and a database; use another producer")
        }
        ApplicationRefusal::CommitsOutsideTransaction(id) => {
            format!("producer {id}'s transaction commits the offsets; leave out `commit=`")
        }
        ApplicationRefusal::NoSuchService(name) => {
            format!("no handler calls a service named {name}; add `service={name}` to a `process` line first")
        }
        ApplicationRefusal::ShareCannotPause(id) => {
            format!("share consumer {id} owns no partitions, so it can't pause or have `workers`; add members instead")
        }
        ApplicationRefusal::TransactionalWorkers(id) => {
            format!(
                "several workers can't share producer {id}'s transaction; leave out `workers` or its `transactional.id`"
            )
        }
        ApplicationRefusal::NeedsGroup(id) => {
            format!("only a member of a consumer group can read several topics; give consumer {id} a `group.id`")
        }
        ApplicationRefusal::JoinsItself(id) => format!("consumer {id} already reads that topic; name another"),
        ApplicationRefusal::NeedsOwnPartitions(id) => format!(
            "a count or a lookup keeps state for each partition of one topic; consumer {id} can't be a share consumer \
             or read every topic"
        ),
        ApplicationRefusal::NeedsReadCommitted(id) => {
            format!("consumer {id} would restore aborted totals; give it `isolation.level=read_committed`")
        }
        ApplicationRefusal::ChangelogInUse(topic, id) => {
            format!("{topic} is the changelog of consumer {id}, in another group; set `changelog.topic`")
        }
        ApplicationRefusal::ChangelogSize { topic, found, partitions } => {
            format!("the changelog {topic} needs {}, but has {found}", count(partitions, "partition"))
        }
        ApplicationRefusal::NoInput(topic) => format!("create {topic} first, because its size sets the changelog's"),
        ApplicationRefusal::NoOutbox(database) => {
            format!("there is no database {database}; `save PRODUCER database={database} mode=outbox` creates it")
        }
        ApplicationRefusal::AlreadyRelayed(database, id) => format!("producer {id} already relays {database}"),
    }
}
