//! Why something has not happened, as sentences: the condition, what stands in the way, what would have to happen.

use crate::command::Link;
use crate::explain::{Explanation, Fate, Held, Question, Reason, Remedy};
use crate::ids::{BrokerId, Endpoint, MessageKind, Offset, Tick};
use crate::narration::names::{
    broker, brokers_listed, capital, endpoint, high_watermark, offset, partition_name, route, subject,
};
use crate::narration::time::duration;
use crate::narration::{Noun, Sentence};
use crate::waits::{Blocker, Obstacle};
use crate::world::Process;

fn at(tick: Tick) -> String {
    duration(tick.0)
}

/// The question, as a heading: "Why isn't p1's 2nd record acknowledged?"
#[must_use]
pub fn question(question: Question) -> Sentence {
    let say = Sentence::new().say("Why ");
    match question {
        Question::NotAcknowledged(record) => {
            let whose = say.say("isn't ").noun(Noun::Producer, record.producer);
            whose.say(format!("'s {} record acknowledged?", crate::narration::names::ordinal(record.count)))
        }
        Question::NotReadable { at, offset: asked } => {
            say.say("can't anyone read offset ").span(offset(asked)).say(" on ").span(broker(at)).say("?")
        }
        Question::MarkStands => say.say("isn't the ").span(high_watermark()).say(" moving?"),
        Question::ReadsNothing(id) => {
            say.say("isn't ").span(endpoint(Endpoint::Consumer(id))).say(" getting any records?")
        }
        Question::NotInSync(id) => say.say("isn't ").span(broker(id)).say(" in the ISR?"),
        Question::NoLeader => say.say("does the partition have no leader?"),
        Question::Fenced(id) => say.say("is ").span(broker(id)).say(" fenced?"),
    }
}

/// The condition that is not met.
#[must_use]
pub fn because(question: Question, reason: &Reason) -> Sentence {
    let sentence = of_clients(reason)
        .or_else(|| of_offsets(reason))
        .or_else(|| of_brokers(reason))
        .or_else(|| of_members(reason))
        .unwrap_or_else(|| Sentence::new().say(it_has(question)));
    capital(sentence)
}

fn it_has(question: Question) -> &'static str {
    match question {
        Question::NotAcknowledged(_) => "it is acknowledged.",
        Question::NotReadable { .. } => "it is readable.",
        Question::MarkStands => "it has moved.",
        Question::ReadsNothing(_) => "it has received records.",
        Question::NotInSync(_) => "it is in the ISR.",
        Question::NoLeader => "it has one.",
        Question::Fenced(_) => "it isn't fenced.",
    }
}

/// Of producers, consumers and their requests.
fn of_clients(reason: &Reason) -> Option<Sentence> {
    let say = Sentence::new();
    Some(match reason {
        Reason::Unknown => say.say("there is nothing with that name."),
        Reason::InTheOpenBatch => say.say("it is still in its producer's open batch, so no broker has it."),
        Reason::SendBlocked(on) => {
            say.say("its send() is blocked").then(crate::narration::producers::blocked_because(*on))
        }
        Reason::NoProducerId => say.say("its producer is still waiting for a producer id."),
        Reason::QueuedBehind(_) => say.say("the broker won't read it before replying to an earlier request."),
        Reason::WillBeSentAgain => say.say("its batch failed and will be sent again."),
        Reason::InFlight { waiting, leader, .. } => say
            .say("its producer is waiting for ")
            .noun(Noun::Data, waiting)
            .say(if *waiting == 1 { " reply from " } else { " replies from " })
            .span(broker(*leader))
            .say(", and won't send anything more until one arrives."),
        Reason::OnTheWay(message) => {
            let what = if message.kind.is_answer() { "'s reply" } else { "'s request" };
            subject(message.from).say(what).say(" hasn't reached ").span(endpoint(message.to)).say(" yet.")
        }
        Reason::WithOthers(partition) => say
            .say("it is stored, but the broker sends one reply for the whole request, and ")
            .noun(Noun::Data, partition_name(*partition))
            .say(" isn't done yet."),
        Reason::NoAnswerWanted => {
            say.say("with ").noun(Noun::Data, "acks=0").say(", the producer doesn't ask for a reply.")
        }
        Reason::GivenUp(fate) => became(say.say("the request was refused or lost, so no reply will come. "), *fate),
        Reason::ProgramEnded(fate) => became(say.say("the producer's program ended before it got a reply. "), *fate),
        Reason::KnowsNoLeader(client) => subject(*client).say(" is trying to find out who the leader is."),
        Reason::AsksAnother { client, asks, leader } => subject(*client)
            .say(" is asking ")
            .span(broker(*asks))
            .say(", but the leader is now ")
            .span(broker(*leader))
            .say(". The request will be refused."),
        Reason::LedBefore { broker: id, epoch, now } => {
            let led =
                subject(*id).say(" led in epoch ").noun(Noun::Data, epoch).say(" and doesn't know yet that epoch ");
            led.noun(Noun::Data, now).say(" has begun. Nothing written to this broker will be committed.")
        }
        Reason::NoOffset(consumer) => subject(*consumer)
            .say(" has stopped. It had no offset to read from, and ")
            .noun(Noun::Data, "auto.offset.reset=none")
            .say(" makes that an error."),
        Reason::TransactionNotEnded { begins, by } => {
            let unended = match by {
                Some(id) => say.say("the transaction with id ").noun(Noun::Data, id).say(", which began at offset "),
                None => say.say("a transaction began at offset "),
            };
            unended.span(offset(*begins)).say(match by {
                Some(_) => ", isn't over. A read_committed consumer can't get past it.",
                None => ", but its coordinator doesn't know about it, so no marker will ever end it. It is hanging.",
            })
        }
        Reason::OffsetUnstable(consumer) => say
            .say("the offset where ")
            .span(endpoint(Endpoint::Consumer(*consumer)))
            .say(" should resume is part of a transaction that is still open."),
        Reason::NotPolled => say.say("there are records to read, but the consumer hasn't polled for them yet."),
        _ => return None,
    })
}

/// What has come of a record that nobody is told about.
fn became(say: Sentence, fate: Fate) -> Sentence {
    match fate {
        Fate::Committed(offset_of) => say.say("The record is committed anyway, at offset ").span(offset(offset_of)),
        Fate::InLeadersLog(offset_of) => say
            .say("The record is in the leader's log at offset ")
            .span(offset(offset_of))
            .say(", but it isn't committed"),
        Fate::OnlyAt(id, offset_of) => {
            let only = say.say("Only ").span(broker(id)).say(" has the record, at offset ").span(offset(offset_of));
            only.say(", and that broker isn't the leader")
        }
        Fate::Nowhere => say.say("The record isn't in any log"),
    }
    .say(".")
}

/// Of the log and its marks.
fn of_offsets(reason: &Reason) -> Option<Sentence> {
    let say = Sentence::new();
    Some(match reason {
        Reason::MarkBelow { wanted, mark, held_by } => mark_below(*wanted, *mark, *held_by),
        Reason::UnderMinIsr { in_sync, wanted, out } => {
            let are = if *in_sync == 1 { "is" } else { "are" };
            let few = format!("{wanted} replicas must be in sync, but only {in_sync} {are}, so the ");
            let stuck = say.say(few).span(high_watermark()).say(" can't move.");
            match out {
                Some(out) => stuck.say(" First, ").span(broker(*out)).say(" must get back into the ISR."),
                None => stuck,
            }
        }
        Reason::BeyondLogEnd(end) => {
            say.say("nothing has been written there yet. The log ends at offset ").span(offset(*end)).say(".")
        }
        Reason::BelowLogStart(start) => {
            say.say("it was deleted. The log now starts at offset ").span(offset(*start)).say(".")
        }
        Reason::NotInLeadersLog { broker: id, leader } => say
            .span(broker(*leader))
            .say(" is the leader and doesn't have the record at that offset, so ")
            .span(broker(*id))
            .say(" will delete it after becoming a follower."),
        Reason::AllCommitted => say.say("everything in the log is already committed."),
        _ => return None,
    })
}

fn mark_below(wanted: Offset, mark: Offset, held_by: Option<Held>) -> Sentence {
    let waits = Sentence::new().say("the ").span(high_watermark()).say(" is ").span(offset(mark));
    let waits = waits.say(" and must reach ").span(offset(wanted)).say(". The leader is waiting for ");
    match held_by {
        Some(Held { broker: id, log_end: Some(known) }) => {
            waits.span(broker(id)).say(" to ask for an offset after ").span(offset(known)).say(".")
        }
        Some(Held { broker: id, log_end: None }) => waits.span(broker(id)).say("'s first fetch."),
        None => waits.say("the next write, or for a follower to fetch."),
    }
}

/// Of brokers that the controller takes for dead, and of a partition that nobody leads.
fn of_brokers(reason: &Reason) -> Option<Sentence> {
    let say = Sentence::new();
    Some(match reason {
        Reason::NoHeartbeat { broker: id, heard: Some(heard) } => {
            say.say("the controller last heard from ").span(broker(*id)).say(format!(" at {}.", at(*heard)))
        }
        Reason::NoHeartbeat { broker: id, heard: None } => {
            say.say("no controller has heard from ").span(broker(*id)).say(" yet.")
        }
        Reason::NotRegistered(id) => subject(*id).say(" has started, but isn't registered yet."),
        Reason::NotCaughtUp { broker: id, end, registered_at } => subject(*id)
            .say(" has to replay the metadata up to its own registration, at offset ")
            .span(offset(*registered_at))
            .say(". So far it has reached offset ")
            .span(offset(*end))
            .say("."),
        Reason::HeartbeatDue(id) => {
            subject(*id).say(" is ready. It will tell the controller so in its next heartbeat.")
        }
        Reason::LeaderNotThere(id) => {
            say.say("according to the metadata, ").span(broker(*id)).say(" is the leader, but it isn't running.")
        }
        Reason::LeaderHasNotHeard(id) => subject(*id).say(" is the new leader, but doesn't know it yet."),
        Reason::NobodyFit { would_do } => say
            .say("no running broker is known to have every committed record. Bring back broker ")
            .noun(Noun::Data, one_of(would_do))
            .say("."),
        Reason::NobodyCertain { must_return } => say
            .say("every broker that had all the committed records has crashed, and may have lost some of them. Once ")
            .say(brokers_listed(must_return.iter().copied()))
            .say(if must_return.len() == 1 { " is back" } else { " are back" })
            .say(", the last known leader will take over with whatever it has."),
        _ => return None,
    })
}

/// "1", "1 or 2".
fn one_of(list: &[BrokerId]) -> String {
    list.iter().map(ToString::to_string).collect::<Vec<_>>().join(" or ")
}

/// Of a replica that is not in the ISR.
fn of_members(reason: &Reason) -> Option<Sentence> {
    let say = Sentence::new();
    Some(match reason {
        Reason::NoReplica(id) => subject(*id).say(" has no replica of the partition."),
        Reason::IsFenced(id) => subject(*id).say(" is fenced, and a fenced broker can't be in the ISR."),
        Reason::ShuttingDown(id) => subject(*id).say(" is stopping."),
        Reason::LeaderHasNotSeen { leader, broker: id } => {
            subject(*leader).say(" is the leader, but doesn't know yet that ").span(broker(*id)).say(" is back.")
        }
        Reason::LacksCommitted { broker: id, end, mark } => subject(*id)
            .say(" is behind. It has everything before offset ")
            .span(offset(*end))
            .say(", but the ")
            .span(high_watermark())
            .say(" is ")
            .span(offset(*mark))
            .say("."),
        Reason::BelowEpochStart { broker: id, end, start } => subject(*id)
            .say(" is behind. It has everything before offset ")
            .span(offset(*end))
            .say(", but the leader's epoch began at offset ")
            .span(offset(*start))
            .say("."),
        Reason::MustFetch(id) => subject(*id).say(" will join the ISR on its next fetch."),
        Reason::Proposed(id) => {
            let asked = say.say("the leader has asked the controller to let ").span(broker(*id));
            asked.say(" join, and is waiting for the reply.")
        }
        Reason::OtherChangeProposed => say.say("the leader is still waiting for the reply to another ISR change."),
        _ => return None,
    })
}

/// The condition that is not met, and what stands in the way of the next step.
#[must_use]
pub fn why_not(question: Question, told: &Explanation) -> Sentence {
    let sentence = because(question, &told.reason);
    match &told.obstacle {
        Some(Obstacle::OnTheWay(message)) if told.reason == Reason::OnTheWay(*message) => sentence,
        Some(stands) => sentence.say(" ").then(obstacle(stands)),
        None => sentence,
    }
}

fn obstacle(obstacle: &Obstacle) -> Sentence {
    let say = Sentence::new();
    let sentence = match *obstacle {
        Obstacle::Blocked(Blocker::NotRunning(end, Process::Down { .. })) => subject(end).say(" is down."),
        Obstacle::Blocked(Blocker::NotRunning(end, _)) => subject(end).say(" is frozen."),
        Obstacle::Blocked(Blocker::LinkDown { link, is_cut: true }) => on(link, "are lost"),
        Obstacle::Blocked(Blocker::LinkDown { link, .. }) => on(link, "are held back"),
        Obstacle::Blocked(_) => say,
        Obstacle::OnTheWay(message) => say.say("the message ").noun(Noun::Data, message).say(" is on its way."),
        Obstacle::Parked { request, until } => say
            .say("the request ")
            .noun(Noun::Data, request)
            .say(" will wait at ")
            .span(endpoint(request.to))
            .say(format!(" until {} at the latest.", at(until))),
        Obstacle::AwaitsAnswer { request, until } => subject(request.from)
            .say(" is waiting for the reply to ")
            .noun(Noun::Data, request)
            .say(format!(", which was lost. It will give up at {}.", at(until))),
        Obstacle::Pauses { who, until } => subject(who).say(format!(" will retry at {}.", at(until))),
        Obstacle::NotAsked { who, kind } => subject(who).say(match kind {
            MessageKind::Fetch | MessageKind::OffsetForLeaderEpoch => " hasn't sent its next fetch yet.",
            MessageKind::BrokerRegistration => " hasn't tried to register yet.",
            MessageKind::BrokerHeartbeat => " hasn't sent its next heartbeat yet.",
            MessageKind::FetchMetadata => " hasn't fetched the latest metadata yet.",
            MessageKind::AlterPartition => " hasn't retried its request to the controller yet.",
            _ => " hasn't sent its request yet.",
        }),
        Obstacle::FormerStart { broker: id, until } => say
            .say("the controller considers ")
            .span(broker(id))
            .say(format!("'s previous process alive until {}, so the broker id is still taken.", at(until))),
        Obstacle::Busy { who, until } => subject(who).say(format!(" will resume at {}.", at(until))),
        Obstacle::AwaitsNews(end) => subject(end).say(" got an error, and is still waiting for new metadata."),
        Obstacle::Electing => say.say("the controllers are electing a leader among themselves."),
        Obstacle::Committing => say.say("this change hasn't reached a majority of the controllers yet."),
        Obstacle::NoController => say.say("there is no controller, so the metadata never changes."),
    };
    capital(sentence)
}

fn on(link: Link, what: &str) -> Sentence {
    Sentence::new().say("messages from ").then(route(link.from, link.to)).say(format!(" {what}."))
}

/// What would have to happen: "`start 2`", or when it goes on by itself.
#[must_use]
pub fn remedy(remedy: &Remedy) -> Sentence {
    match remedy {
        Remedy::Do(command) => Sentence::new().noun(Noun::Data, command),
        Remedy::Until(tick) => Sentence::new().say(format!("wait until {}.", at(*tick))),
    }
}
