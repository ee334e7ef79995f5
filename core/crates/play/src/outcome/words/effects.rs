//! The changes that are no harm.

use super::Writer;
use super::harm::unusual_setting;
use crate::actions::can_tell;
use crate::groups::GroupPhase;
use crate::ids::{BrokerId, GroupIndex};
use crate::narration::partitions::partition_list;
use crate::narration::{count, duration};
use crate::outcome::effects::{Effect, Remover};
use crate::words::story_in;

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
            Effect::Group { group, phase } => self.group(group, phase),
            Effect::Removed { records, by } => removal(&count(records, "record"), by),
            Effect::Truncated { broker, records } => self.choose(
                format!("Broker {broker} truncated its log, dropping {}.", count(records, "record")),
                format!(
                    "Broker {broker} dropped {} from the end of its log before it followed again.",
                    count(records, "record")
                ),
            ),
            Effect::MetadataDropped { controller, records } => format!(
                "Controller {controller} dropped {} that no majority had, so that change never happened.",
                count(records, "metadata record")
            ),
            Effect::Aborted { partition } => {
                format!("A transaction was aborted, so read_committed readers skip its records in {partition}.")
            }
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
            Effect::Reassigned { consumer, ref partitions, after_ms } => {
                format!(
                    "Consumer {consumer} took over {}{}.",
                    partition_list(partitions.iter().copied()),
                    after(after_ms)
                )
            }
            Effect::Isr { broker, has_joined } => self.isr(broker, has_joined),
            Effect::Event(ref event) if can_tell(event, self.terms) => {
                self.choose(story_in(self.run, event).keep_to(self.terms).first().to_string(), "")
            }
            Effect::Event(_) => String::new(),
            Effect::Stored { .. } | Effect::Read { .. } | Effect::Behind { .. } => self.progress(effect),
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

    fn group(&self, group: GroupIndex, phase: GroupPhase) -> String {
        match phase {
            GroupPhase::Empty => format!("Group {group} has no members left."),
            GroupPhase::Stable => self.choose(format!("Group {group} has rebalanced, and no partition has moved."), ""),
            _ => format!("Group {group} is waiting for its members, to share out the partitions again."),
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
