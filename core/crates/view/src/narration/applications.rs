//! Sentences about handlers, databases and relays. `who` names the client.

use kafka_lab_sim::application::{
    ApplicationRefusal, DatabaseEvent, DatabaseName, DatabaseRole, Exception, HandlerEvent, Phase, RowWrite, SaveMode,
};

use super::{Noun, Sentence, count};
use crate::ids::Offset;

pub(super) fn handler_event(who: Sentence, event: &HandlerEvent) -> Sentence {
    let on = |who: Sentence, verb: &str, offset: Offset| who.say(format!(" {verb} offset ")).noun(Noun::Data, offset);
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
        HandlerEvent::Processed { offset, output, row, .. } => {
            let sent = output.map(|(_, topic)| format!("sends it to {topic}"));
            let effects: Vec<_> = sent.into_iter().chain(row.map(row_write)).collect();
            on(who, "processes", offset).say(match effects.as_slice() {
                [] => ".".into(),
                _ => format!(": it {}.", effects.join(", and ")),
            })
        }
        HandlerEvent::WillRetry { offset, failed_attempts } => {
            on(who, "fails on", offset).say(format!(" (attempt {failed_attempts}), and will try again."))
        }
        HandlerEvent::Skipped { offset } => on(who, "gives up on", offset).say(", and skips it."),
        HandlerEvent::DeadLettered { offset, output: (_, topic) } => on(who, "gives up on", offset)
            .say(", and sends it to the dead-letter topic ")
            .noun(Noun::Data, topic)
            .say("."),
        HandlerEvent::Unmatched { offset } => on(who, "finds no partner for", offset).say(" in this partition."),
        HandlerEvent::Joined { offset, output: (_, topic), .. } => {
            on(who, "joins", offset).say(" with its partner, and sends the result to ").noun(Noun::Data, topic).say(".")
        }
        HandlerEvent::TableRestored { ref rows } => {
            who.say(format!(" rebuilds its table from {}.", count(rows.len(), "earlier record")))
        }
        HandlerEvent::CallFailed { offset, service } => {
            on(who, &format!("calls {service} for"), offset).say(", but the call ").noun(Noun::Danger, "fails").say(".")
        }
        HandlerEvent::Deferred { offset, output: (_, topic), attempt } => on(who, "moves", offset)
            .say(" to the retry topic ")
            .noun(Noun::Data, topic)
            .say(format!(" (retry {attempt}).")),
        HandlerEvent::Rewound { to } => on(who, "seeks back to", to).say("."),
        HandlerEvent::Restored { to: Some(to) } => on(who, "resumes at", to).say(", which its database has stored."),
        HandlerEvent::Restored { to: None } => who.say(" finds no offset in its database."),
        HandlerEvent::CloseRequested => who.say(" will close once it has finished this poll."),
        HandlerEvent::Threw(Exception::BadRecord(offset)) => {
            on(who, "fails on", offset).say(", and nothing catches the ").noun(Noun::Danger, "exception").say(".")
        }
        HandlerEvent::Threw(Exception::SendFailed) => who.say(" exits without committing, because a send failed."),
        HandlerEvent::Threw(Exception::ProducerGone) => who.say(" exits, because its producer can't be used any more."),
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
        ApplicationRefusal::NeedsGroup(id) => {
            format!("only a member of a consumer group can read several topics; give consumer {id} a `group.id`")
        }
        ApplicationRefusal::JoinsItself(id) => format!("consumer {id} already reads that topic; join it with another"),
        ApplicationRefusal::NoOutbox(database) => {
            format!("there is no database {database}; `save PRODUCER database={database} mode=outbox` creates it")
        }
        ApplicationRefusal::AlreadyRelayed(database, id) => format!("producer {id} already relays {database}"),
    }
}
