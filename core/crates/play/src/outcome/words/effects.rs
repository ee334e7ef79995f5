//! The changes that are no harm.

use kafka_lab_sim::application::{Exception, HandlerEvent};

use super::harm::unusual_setting;
use super::{Writer, event_sentence};
use crate::actions::can_tell;
use crate::event::{ConsumerEvent, Event, EventKind};
use crate::groups::GroupPhase;
use crate::ids::{BrokerId, Endpoint, GroupId, GroupIndex, PartitionId, ProducerIndex};
use crate::narration::partitions::partition_list;
use crate::narration::{count, duration};
use crate::outcome::effects::{Effect, Remover};
use crate::world::Process;

/// " after 9 s", if that is long enough to notice.
fn after(ms: i64) -> String {
    if ms < 1_000 { String::new() } else { format!(" after {}", duration((ms + 500) / 1_000 * 1_000)) }
}

impl Writer<'_> {
    pub(super) fn effect(&self, effect: &Effect) -> String {
        match *effect {
            Effect::Erased { records } => {
                format!("The last copy of {} is gone.", count(records, "acknowledged record"))
            }
            Effect::Fenced(id) => self.fenced(id),
            Effect::Group { group, phase, has_moved } => self.group(group, phase, has_moved),
            Effect::Removed { records, by } => removal(&count(records, "record"), by),
            Effect::Truncated { broker, records } => self.choose(
                format!("Broker {broker} truncated its log, dropping {}.", count(records, "record")),
                format!(
                    "Broker {broker} dropped {} from the end of its log before it followed again.",
                    count(records, "record")
                ),
            ),
            Effect::MetadataDropped { controller, records } => format!(
                "Controller {controller} dropped {} that had never been committed.",
                count(records, "metadata record")
            ),
            Effect::Aborted { partition, redone_by } => abort(partition, redone_by),
            Effect::Committed { partition } => format!("A transaction was committed in {partition}."),
            Effect::CommittedOpen { producer, partition, first } => format!(
                "Producer {producer} went on to commit the transaction it had opened at offset {first} of {partition}."
            ),
            Effect::Strayed { broker, records: 1 } => {
                format!("Broker {broker}, the old leader, stored a copy that doesn't count.")
            }
            Effect::Strayed { broker, records } => {
                format!("Broker {broker}, the old leader, stored {records} records, but its copies don't count.")
            }
            Effect::Discovered { group, ref partitions } => format!(
                "Group {group} only now noticed that {} had been added, and shared out the partitions again.",
                partition_list(partitions.iter().copied())
            ),
            Effect::Elected { ref partitions, leader, old: Some(old), after_ms } => {
                format!(
                    "Broker {leader} took over from broker {old}{}{}.",
                    self.place("in", partitions),
                    after(after_ms)
                )
            }
            Effect::Elected { ref partitions, leader, .. } => {
                format!("Broker {leader} leads{}.", self.place("in", partitions))
            }
            Effect::Activated(id) => self.choose(format!("Controller {id} is now the active one."), ""),
            Effect::SteppedDown { old, successor } => self.stepped_down(old, successor),
            Effect::Reassigned { consumer, ref partitions, after_ms } => {
                format!(
                    "Consumer {consumer} took over {}{}.",
                    partition_list(partitions.iter().copied()),
                    after(after_ms)
                )
            }
            Effect::Isr { broker, has_joined } => self.isr(broker, has_joined),
            Effect::Event(ref event) if can_tell(event, self.terms) => self.choose(self.event(event), ""),
            Effect::Event(_) => String::new(),
            Effect::Stored { .. }
            | Effect::StoredWithoutReply { .. }
            | Effect::Orphaned { .. }
            | Effect::Read { .. }
            | Effect::Behind { .. } => self.progress(effect),
        }
    }

    /// What a client has written or read. Empty for any other effect.
    fn progress(&self, effect: &Effect) -> String {
        match *effect {
            Effect::Stored { producer, records: 1, last: (partition, offset), copies: copies @ 1.., .. } => {
                let has_followers =
                    self.run.end().partition(partition).brokers().any(|it| it.known.partition.replicas.len() > 1);
                let copies = if has_followers { format!(", on {}", count(copies, "broker")) } else { String::new() };
                format!(
                    "Producer {producer}'s record is stored at offset {offset}{}{copies}.",
                    self.place("of", &[partition])
                )
            }
            Effect::Stored { producer, records: records @ 2.., own: Some((partition, offset)), .. } => format!(
                "Producer {producer} got {records} records acknowledged. The one you sent is at offset {offset}{}.",
                self.place("of", &[partition])
            ),
            Effect::Stored { producer, records, .. } => {
                format!("Producer {producer} got {} acknowledged.", count(records, "record"))
            }
            Effect::StoredWithoutReply { producer, partition, offset } => format!(
                "Producer {producer}'s record is stored at offset {offset}{}, but it asked for no reply, so it can't \
                 know that.",
                self.place("of", &[partition])
            ),
            Effect::Orphaned { producer, records } => format!(
                "Producer {producer} ended without an answer for {}, which {} in the log anyway.",
                count(records, "record"),
                if records == 1 { "is" } else { "are" }
            ),
            Effect::Read { consumer, records, buffered, last } => {
                let what = if records == 1 { format!("offset {last}") } else { count(records, "record") };
                format!(
                    "Consumer {consumer} read {what}{}.",
                    if buffered == records { ", which it had already fetched" } else { "" }
                )
            }
            Effect::Behind { consumer, records } => {
                format!("Consumer {consumer} has {} to read.", count(records, "record"))
            }
            _ => String::new(),
        }
    }

    fn fenced(&self, id: BrokerId) -> String {
        self.choose(
            format!("The controller has given up on broker {id}, which hasn't heard, and carries on."),
            format!("The cluster takes broker {id} for dead. The broker hasn't heard, and carries on."),
        )
    }

    fn stepped_down(&self, old: Endpoint, successor: Endpoint) -> String {
        if let Endpoint::Broker(_) = old {
            return format!("Broker {old} has learned that it was replaced, and now follows broker {successor}.");
        }
        self.choose(format!("Controller {old} has stepped down: controller {successor} is now the active one."), "")
    }

    fn event(&self, event: &Event) -> String {
        match event.kind {
            // It may well be able to commit by now.
            EventKind::Consumer(id, ConsumerEvent::CommitRefused { error }) => {
                format!("A commit by consumer {id} failed ({}).", error.name())
            }
            _ => self.zombie_exit(event).unwrap_or_else(|| event_sentence(event, self.run, self.terms)),
        }
    }

    /// A program's exit, if another producer has a newer epoch of its producer id.
    fn zombie_exit(&self, event: &Event) -> Option<String> {
        let (world, EventKind::Consumer(consumer, ConsumerEvent::Handler(detail))) = (self.run.end(), &event.kind)
        else {
            return None;
        };
        let HandlerEvent::Threw(Exception::ProducerGone) = **detail else { return None };
        let zombie = world.producers.get(&world.consumers.get(consumer)?.handler()?.settings.producer?)?;
        let successor =
            world.producers.values().find(|it| it.had.id == zombie.had.id && it.had.epoch > zombie.had.epoch)?;
        Some(format!(
            "Producer {} exits, because producer {} has taken over its transactional id.",
            zombie.id, successor.id
        ))
    }

    fn group(&self, group: GroupIndex, phase: GroupPhase, has_moved: bool) -> String {
        match phase {
            GroupPhase::Stable if has_moved => self.choose(format!("Group {group} has rebalanced."), ""),
            GroupPhase::Empty => self.empty_group(group),
            GroupPhase::Stable => self.choose(format!("Group {group} has rebalanced, and no partition has moved."), ""),
            _ => format!("Group {group} is waiting for its members, to share out the partitions again."),
        }
    }

    /// A member that has lost touch goes on claiming its partitions.
    fn empty_group(&self, group: GroupIndex) -> String {
        let world = self.run.end();
        let mut members = world.consumers.values().filter(|it| it.group() == GroupId::Named(group));
        match members.find(|it| it.process() == Process::Up && world.places(it.id).next().is_some()) {
            Some(unaware) => {
                format!("Group {group} has dropped its last member, but consumer {} hasn't heard.", unaware.id)
            }
            None => format!("Group {group} has no members left."),
        }
    }

    fn isr(&self, broker: BrokerId, has_joined: bool) -> String {
        match has_joined {
            true => self.choose(
                format!("Broker {broker} has caught up, and is in the ISR."),
                format!("Broker {broker} has caught up."),
            ),
            false => self.choose(
                format!("Broker {broker} is out of the ISR."),
                format!("Nobody waits for broker {broker}'s copy any more."),
            ),
        }
    }
}

fn abort(partition: PartitionId, redone_by: Option<ProducerIndex>) -> String {
    let aborted = format!("A transaction was aborted, so read_committed readers skip its records in {partition}.");
    match redone_by {
        Some(producer) => format!("{aborted} Producer {producer} then wrote them again, and committed."),
        None => aborted,
    }
}

fn removal(records: &str, by: Remover) -> String {
    match by {
        Remover::Age { retention_ms } => {
            let setting = unusual_setting("retention.ms", &retention_ms.to_string()).unwrap_or_default();
            format!("Retention deleted {records}, read or not.{setting}")
        }
        Remover::Retention => format!("Retention deleted {records}, read or not."),
        Remover::Cleaner => format!("The cleaner removed {records}."),
        Remover::Deletion => format!("The broker deleted the oldest {records}."),
    }
}
