//! Detects a leader that lacks a record that was supposed to be safe, and finds the call to blame.

use super::replay::Observation;
use super::{NO_LOSS, returned};
use crate::attack::{HarmMark, Violation};
use kafka_lab_model::ids::{BrokerId, Offset, RecordId};
use kafka_lab_model::seam::{Part, Question};
use kafka_lab_sim::event::{ControllerEvent, EventKind, ProducerEvent, ReplicaEvent};
use kafka_lab_sim::timeline::Run;
use kafka_lab_sim::world::{Decision, MetadataRecord, ReplicaLog};
use std::collections::BTreeMap;

pub(super) struct LossDetector<'a> {
    part: Part,
    run: &'a Run,
    /// The ends of each range of records that became safe. A log can only lose a suffix.
    safe: BTreeMap<RecordId, SafeRecord>,
    /// The ISR and ELR without the leader, before the current event.
    successors: Vec<BrokerId>,
    /// Set by an unclean election that was both allowed and necessary.
    is_loss_accepted: bool,
}

struct SafeRecord {
    offset: Offset,
    /// The number of calls before it became safe.
    decisions: usize,
}

impl<'a> LossDetector<'a> {
    pub(super) fn new(part: Part, run: &'a Run) -> Self {
        LossDetector { part, run, safe: BTreeMap::new(), successors: Vec::new(), is_loss_accepted: false }
    }

    pub(super) fn observe(&mut self, now: &Observation<'_>) -> Option<Violation> {
        self.track(now);
        let registered = &now.metadata()?.partition;
        let complete = registered.isr.iter().chain(&registered.elr).copied();
        self.successors = complete.filter(|id| Some(*id) != registered.leader).collect();

        let (leader, leading) = now.partition.leader()?;
        if self.is_loss_accepted || leading.epoch != registered.leader_epoch {
            return None;
        }
        let (id, record) = self
            .safe
            .iter()
            .find(|(id, record)| !now.summarizer.is_stored_at(now.partition.id, record.offset, **id))?;
        let label = label(self.run, *id)?;
        let is_acknowledged = now.partition.state.ledger.acknowledged.contains_key(id);
        let promised = if is_acknowledged && now.uses_acks_all(id.producer) {
            format!("The record {label} was acknowledged to {}.", id.producer)
        } else {
            format!("The record {label} was committed, so consumers could read it.")
        };
        let harm = format!("{promised} Later, broker {} leads without it, so it is lost.", leader.id);
        let candidates = match self.part {
            Part::HighWatermark | Part::HandleWrite => &now.decisions[..record.decisions],
            _ => now.decisions,
        };
        let decision = candidates.iter().rfind(|call| call.differs() && endangers(call, record.offset, leader.id));
        // A picture only misses acknowledged records, and a batch can be committed in part.
        let mark = (!is_acknowledged).then(|| HarmMark::new(leader.id, "lacks a committed record"));
        Some(Violation { promise: NO_LOSS, harm, moment: now.moment, decision: decision.cloned(), mark })
    }

    fn track(&mut self, now: &Observation<'_>) -> Option<()> {
        let mut protect = |id, offset| {
            self.safe.entry(id).or_insert(SafeRecord { offset, decisions: now.decisions.len() });
        };
        match now.event {
            EventKind::Producer(producer, ProducerEvent::Acknowledged { records, base })
                if now.uses_acks_all(*producer) =>
            {
                protect(*records.first()?, *base);
                protect(*records.last()?, base.plus(records.len() as i64 - 1));
            }
            EventKind::Replica(ReplicaEvent::HighWatermarkAdvanced { broker, from, to, .. })
                if self.part == Part::HighWatermark && from < to =>
            {
                let leader = now.partition.broker(*broker)?;
                for offset in [*from, to.plus(-1)] {
                    protect(record_at(&leader.log, offset)?, offset);
                }
            }
            EventKind::Controller(ControllerEvent::MetadataAppended { record, .. })
                if now.metadata()?.topic.unclean_elections =>
            {
                let MetadataRecord::PartitionChange { elected: Some(elected), .. } = **record else { return None };
                self.is_loss_accepted |= elected.is_unclean() && !self.successors.iter().any(|id| now.is_live(*id));
            }
            _ => {}
        }
        Some(())
    }
}

fn label(run: &Run, id: RecordId) -> Option<String> {
    run.events().iter().find_map(|event| match &event.kind {
        EventKind::Producer(_, ProducerEvent::RecordAccumulated { record, .. }) if record.name == id => {
            let fields: Vec<&str> = record.key.as_deref().into_iter().chain(record.value.as_deref()).collect();
            Some(format!("`{}`", fields.join(" ")))
        }
        _ => None,
    })
}

pub(super) fn record_at(log: &ReplicaLog, offset: Offset) -> Option<RecordId> {
    log.batches_from(offset).next()?.name_at(offset)
}

/// Whether a call could explain why this leader lacks the record at `offset`.
fn endangers(call: &Decision, offset: Offset, leader: BrokerId) -> bool {
    match call.question {
        Question::HighWatermark { .. } => returned(call) > Some(offset.0),
        Question::HandleWrite { last_offset, .. } => last_offset >= offset && call.answer == Ok("ack".into()),
        Question::TruncateTo { log_end, .. } => call.by == leader.into() && offset < log_end,
        _ => call.answer == Ok(leader.into()),
    }
}
