//! What became of a producer's latest write.

use super::{Context, draw, holds, is_selected, parcels, parse_node};
use crate::command::Acks;
use crate::event::{EventKind, LogEvent, NetworkEvent, ProducerEvent};
use crate::frame::picture::{Parcel, ParcelState, Tone, Verdict};
use crate::frame::{Frame, Term};
use crate::ids::{Endpoint, MessageId, PartitionId, RecordId, Tick};
use crate::queries::Health;
use crate::words::{duration, sentence_case};
use crate::world::{Body, ErrorCode, Message, StoredBatch};

/// One attempt to write a batch.
pub(super) struct Write<'a> {
    pub request: MessageId,
    pub partition: PartitionId,
    pub batch: &'a StoredBatch,
    pub outcome: Outcome,
    /// The moment at which the outcome last changed.
    pub changed_at: usize,
    record: RecordId,
    acks: Acks,
    sent: Tick,
    is_duplicate: bool,
    /// Its producer has reported an error, and won't try again.
    has_failed: bool,
    /// The process that sent it is gone, so no reply reaches anyone.
    has_ended: bool,
    /// The moment at which the leader sent its acknowledgement, which may never have arrived.
    replied_at: Option<usize>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Outcome {
    InFlight,
    Appended,
    /// The acknowledgement is on its way.
    Replied,
    /// It has arrived.
    Acknowledged,
    ReplyLost,
    /// The broker replied with an error, and appended nothing.
    Refused(ErrorCode),
    Failed(ErrorCode),
}

impl<'a> Write<'a> {
    /// The latest attempt by any of these producers, unless it was over before the step began.
    pub(super) fn latest(context: &Context<'a>, is_wanted: &dyn Fn(Endpoint) -> bool) -> Option<Self> {
        let events = context.events();
        let mut write = events.iter().enumerate().rev().find_map(|(moment, event)| match &event.kind {
            EventKind::Network(NetworkEvent::MessageSent { message, .. }) if is_wanted(message.id.from) => {
                Write::new(message, event.tick, moment)
            }
            _ => None,
        })?;
        for (moment, event) in events.iter().enumerate().skip(write.changed_at) {
            if let Some(outcome) = write.observe(&event.kind) {
                (write.outcome, write.changed_at) = (outcome, moment);
                if outcome == Outcome::Replied {
                    write.replied_at = Some(moment);
                }
            }
        }
        let is_waiting = matches!(write.outcome, Outcome::Appended | Outcome::Replied)
            && write.acks != Acks::None
            && !write.is_abandoned();
        (is_waiting || write.changed_at >= context.step_start).then_some(write)
    }

    fn new(message: &'a Message, sent: Tick, moment: usize) -> Option<Self> {
        let (partition, Body::Produce { batch, acks, .. }) = message.parts().next()? else { return None };
        Some(Write {
            request: message.id,
            partition,
            batch,
            outcome: Outcome::InFlight,
            changed_at: moment,
            record: *batch.names.last()?,
            acks: *acks,
            sent,
            is_duplicate: false,
            has_failed: false,
            has_ended: false,
            replied_at: None,
        })
    }

    fn is_abandoned(&self) -> bool {
        self.has_failed || self.has_ended
    }

    /// Returns the new outcome, if the event changes it.
    fn observe(&mut self, event: &EventKind) -> Option<Outcome> {
        let is_refused = matches!(self.outcome, Outcome::Refused(_));
        match event {
            EventKind::Log(LogEvent::BatchAppended { batch, .. }) if batch.names.contains(&self.record) => {
                (self.outcome == Outcome::InFlight).then_some(Outcome::Appended)
            }
            EventKind::Log(LogEvent::DuplicateFound { records, .. }) => {
                self.is_duplicate |= records.contains(&self.record);
                None
            }
            EventKind::Producer(producer, ProducerEvent::ProducerEnded { .. }) => {
                self.has_ended |= *producer == self.record.producer;
                None
            }
            // A reply that comes after the producer's timeout tells it nothing.
            EventKind::Network(NetworkEvent::MessageSent { message, .. })
                if !matches!(self.outcome, Outcome::Failed(_)) =>
            {
                Some(match self.answer_in(message)? {
                    Ok(()) => Outcome::Replied,
                    Err(error) if self.outcome == Outcome::InFlight => Outcome::Refused(error),
                    Err(_) if self.has_ended => return None,
                    Err(error) => Outcome::Failed(error),
                })
            }
            EventKind::Network(NetworkEvent::MessageDelivered { message })
                if self.outcome == Outcome::Replied && !self.is_abandoned() =>
            {
                self.answer_in(message).map(|_| Outcome::Acknowledged)
            }
            EventKind::Network(NetworkEvent::MessageDropped { message }) if self.outcome == Outcome::Replied => {
                self.answer_in(message).map(|_| Outcome::ReplyLost)
            }
            EventKind::Producer(_, ProducerEvent::SendWillBeRetried { again, error, .. })
                if again.batch.names.contains(&self.record) =>
            {
                (!is_refused).then_some(Outcome::Failed(*error))
            }
            EventKind::Producer(_, ProducerEvent::SendFailed { records, error, .. })
                if records.contains(&self.record) =>
            {
                self.has_failed = true;
                (!is_refused).then_some(Outcome::Failed(*error))
            }
            _ => None,
        }
    }

    fn answer_in(&self, message: &Message) -> Option<Result<(), ErrorCode>> {
        match message.parts().find(|(partition, _)| *partition == self.partition)?.1 {
            Body::ProduceResponse { request, answer } if *request == self.request => Some(answer.map(|_| ())),
            _ => None,
        }
    }

    /// How many brokers had the record when the leader acknowledged it.
    fn copies(&self, context: &Context<'_>) -> Option<usize> {
        let world = context.run.world_at(self.replied_at.filter(|_| self.outcome == Outcome::Acknowledged)?);
        Some(world.partition(self.partition).brokers().filter(|broker| holds(&broker.log, self.record)).count())
    }

    /// An arrow from the producer to the broker, with the batch's last record on it.
    pub(super) fn verdict(&self, headline: String, detail: String, tone: Tone) -> Verdict {
        let blocked = matches!(self.outcome, Outcome::Refused(_)) || self.is_duplicate;
        let state = if self.outcome == Outcome::Appended { ParcelState::Waiting } else { ParcelState::Normal };
        let record = parcels(self.batch).last().map(|(_, parcel)| Parcel { state, ..parcel });
        Verdict { from: Some(self.request.from), to: self.request.to, record, blocked, headline, detail, tone }
    }

    /// Adds the verdict, and a caption that says who did what.
    pub(super) fn show(&self, frame: &mut Frame, verdict: Verdict) {
        let record = verdict.record.as_ref().map(draw::record_name).unwrap_or_default();
        let (producer, broker) =
            (draw::name(frame, self.request.from), sentence_case(draw::name(frame, self.request.to)));
        let caption = match self.outcome {
            Outcome::InFlight | Outcome::Appended => format!("{producer} has sent {record}, and has had no reply."),
            Outcome::Replied if !self.is_duplicate => format!("{broker}'s reply about {record} is on its way."),
            Outcome::Replied | Outcome::Acknowledged if self.is_duplicate => {
                format!("{broker} recognised the retry of {record}.")
            }
            Outcome::Replied | Outcome::Acknowledged => format!("{broker} has acknowledged {record}."),
            Outcome::ReplyLost | Outcome::Failed(_) => format!("{producer} can't know whether {record} was stored."),
            Outcome::Refused(_) => format!("{broker} refused {producer}'s latest attempt to write {record}."),
        };
        draw::verdict(frame, verdict);
        draw::caption(frame, caption);
    }

    fn explain(&self, context: &Context<'_>) -> Option<Verdict> {
        let is_committed = || {
            let leader = context.world.leader_of(self.partition);
            leader.is_some_and(|(_, log)| log.committed_records().any(|(_, id)| id == self.record))
        };
        let acks = if context.terms.contains(Term::Acks) { format!("acks={}", self.acks) } else { String::new() };
        let (headline, detail, tone) = match self.outcome {
            Outcome::InFlight => return None,
            Outcome::Appended if self.acks == Acks::None => ("sent, no reply wanted".into(), acks, Tone::Normal),
            Outcome::Appended | Outcome::Replied if self.is_abandoned() => return None,
            Outcome::Appended => {
                let waited = duration(context.world.tick.0 - self.sent.0);
                ("not acknowledged yet".into(), format!("waiting for {waited}"), Tone::Warning)
            }
            Outcome::Replied | Outcome::Acknowledged if self.is_duplicate => {
                let (id, sequence) = (self.batch.batch.producer_id, self.batch.batch.base_sequence);
                ("retry: not stored again".into(), format!("already has id {id}, sequence {sequence}"), Tone::Good)
            }
            Outcome::Replied => ("the reply is on its way".into(), acks, Tone::Normal),
            Outcome::Acknowledged => match self.copies(context)? {
                1 => ("acknowledged with 1 copy".into(), acks, Tone::Warning),
                copies => (format!("acknowledged with {copies} copies"), acks, Tone::Good),
            },
            Outcome::ReplyLost => ("stored, but the reply is lost".into(), String::new(), Tone::Warning),
            Outcome::Failed(error) if self.replied_at.is_some() && is_committed() => {
                ("stored, but the reply was lost".into(), error.name().into(), Tone::Danger)
            }
            Outcome::Refused(error) | Outcome::Failed(error) if self.has_failed && is_committed() => {
                ("failed, but stored anyway".into(), error.name().into(), Tone::Danger)
            }
            Outcome::Refused(error) => {
                let reason = self.shortage(context).filter(|_| error == ErrorCode::NotEnoughReplicas);
                (reason.unwrap_or_else(|| "refused".into()), error.name().into(), Tone::Danger)
            }
            Outcome::Failed(error) => {
                let headline = if error == ErrorCode::RequestTimedOut { "timed out" } else { "failed" };
                (headline.into(), error.name().into(), Tone::Danger)
            }
        };
        Some(self.verdict(headline, detail, tone))
    }

    /// The comparison behind `NOT_ENOUGH_REPLICAS`.
    fn shortage(&self, context: &Context<'_>) -> Option<String> {
        let world = context.run.world_at(self.changed_at);
        let (leader, leading) = world.partition(self.partition).leader()?;
        let (in_sync, needed) = (leading.isr.committed.len(), leader.known.min_in_sync());
        let now = context.world.partition(self.partition).leader().map(|(_, leading)| leading.isr.committed.len());
        (in_sync < needed).then(|| match now == Some(in_sync) {
            true => format!("refused: {in_sync} in sync, needs {needed}"),
            false => format!("refused earlier: {in_sync} in sync"),
        })
    }
}

/// The outcome of each named producer's latest write. Without names, that of the latest write by any producer.
pub(super) fn reply(context: &Context<'_>, args: &[&str], frame: &mut Frame) {
    let writes = match args {
        [] => vec![Write::latest(context, &|node| draw::is_drawn(frame, node))],
        _ => args.iter().map(|arg| Write::latest(context, &|node| parse_node(arg) == Some(node))).collect(),
    };
    for actor in &mut frame.actors {
        if matches!(actor.id, Endpoint::Producer(_)) && is_selected(args, actor.id) {
            actor.lines.retain(|line| line.required_term() == Some(Term::Acks));
        }
    }
    for write in writes.iter().flatten() {
        if let Some(verdict) = write.explain(context) {
            write.show(frame, verdict);
        }
    }
}

/// Removes the arrows of processes that have stopped since. Whatever the step is about, it shows a write that was
/// refused, or whose reply was lost.
pub(in crate::ideas) fn off_story(context: &Context<'_>, frame: &mut Frame) {
    let is_up = |node| Health::of(context.world, node) == Health::Up;
    frame.picture.verdicts.retain(|it| it.from.is_none_or(|from| is_up(from) && is_up(it.to)));
    let write = Write::latest(context, &|node| draw::is_drawn(frame, node));
    let Some(write) = write.filter(|write| is_up(write.request.from)) else { return };
    let (producer, is_broker_up) = (write.request.from, is_up(write.request.to));
    let is_shown = match write.outcome {
        Outcome::Refused(_) => is_broker_up,
        Outcome::ReplyLost | Outcome::Failed(_) => write.replied_at.is_some(),
        _ => false,
    };
    if let Some(verdict) = write.explain(context).filter(|_| is_shown)
        && frame.picture.verdicts.iter().all(|other| other.from != Some(producer))
    {
        frame.picture.quiet.retain(|node| *node != producer);
        draw::verdict(frame, if is_broker_up { verdict } else { Verdict { from: None, to: producer, ..verdict } });
    }
}

/// Each producer's `acks`, and how many copies its latest record had when it was acknowledged.
pub(super) fn acks(context: &Context<'_>, _: &[&str], frame: &mut Frame) {
    for producer in context.world.producers.values() {
        let write = Write::latest(context, &|node| node == producer.id.into());
        let (copies, tone) = match write.as_ref().map(|write| (write.acks, write.copies(context))) {
            Some((Acks::None, _)) => (Some(0), Tone::Danger),
            Some((Acks::Leader, Some(_)) | (_, Some(1))) => (Some(1), Tone::Warning),
            Some((_, copies)) => (copies, Tone::Good),
            None => (None, Tone::Quiet),
        };
        draw::clear_notes(frame, producer.id);
        draw::counter(frame, producer.id, "acks", Some(producer.settings.acks), tone);
        let text = match copies {
            None => match write {
                Some(write) if write.has_failed => "got an error".into(),
                Some(write) if write.has_ended => "got no reply".into(),
                Some(Write { outcome: Outcome::Refused(_) | Outcome::Failed(_), .. }) => "not acknowledged".into(),
                Some(Write { outcome: Outcome::Replied, .. }) => "reply on its way".into(),
                _ => "no reply yet".into(),
            },
            Some(0) => "wants no reply".into(),
            Some(1) => "waited for 1 copy".into(),
            Some(copies) => format!("waited for {copies} copies"),
        };
        draw::note(frame, producer.id, text, tone);
    }
    frame.actors.iter_mut().for_each(|actor| actor.pending.clear());
    draw::caption(frame, "The acks setting decides how many copies a producer waits for.");
}
