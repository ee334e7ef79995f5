//! The summary's findings, short enough for a caption.

use super::Writer;
use crate::ids::{Endpoint, GroupId, PartitionId};
use crate::narration::duration;
use crate::outcome::{Change, Outcome, family};
use crate::summary::{Cause, Client, Fault, Finding, FindingKind};
use crate::words::{endpoint_name, explain_cause, finding_headline, sentence_case};
use crate::world::{Process, World};

/// Kafka 4.3's default for a setting that a lesson can be blamed for, as a script writes it.
#[must_use]
pub fn kafka_default(name: &str) -> Option<&'static str> {
    Some(match name {
        "acks" => "all",
        "enable.idempotence" | "enable.auto.commit" => "true",
        "retries" => "2147483647",
        "linger.ms" | "max.in.flight.requests.per.connection" => "5",
        "delivery.timeout.ms" => "120000",
        "max.block.ms" | "transaction.timeout.ms" => "60000",
        "auto.commit.interval.ms" => "5000",
        "auto.offset.reset" => "latest",
        "session.timeout.ms" => "45000",
        "max.poll.interval.ms" => "300000",
        "max.poll.records" => "500",
        "isolation.level" => "read_uncommitted",
        "min.insync.replicas" | "replication.factor" => "1",
        "offsets.topic.replication.factor" | "transaction.state.log.replication.factor" => "3",
        "unclean.leader.election.enable" => "false",
        "cleanup.policy" => "delete",
        "retention.ms" | "segment.ms" => "604800000",
        "retention.bytes" => "-1",
        "delete.retention.ms" => "86400000",
        "offsets.retention.minutes" => "10080",
        "share.record.lock.duration.ms" => "30000",
        _ => return None,
    })
}

/// A sentence with a space before it, unless the value is the default.
pub(super) fn unusual_setting(name: &str, value: &str) -> Option<String> {
    let show =
        |value: &str| value.parse().ok().filter(|_| name.ends_with(".ms")).map_or_else(|| value.to_owned(), duration);
    match kafka_default(name) {
        Some(default) if default == value => None,
        Some(_) if name == "retries" => Some(format!(" Here retries is {value}; Java's producer would resend it.")),
        Some(default) => Some(format!(" Here {name} is {}, not Kafka's {}.", show(value), show(default))),
        None => Some(format!(" Here {name} is {}.", show(value))),
    }
}

impl Writer<'_> {
    pub(super) fn harm(&self, finding: &Finding) -> String {
        if self.has_retention && matches!(finding.cause, Cause::RetentionTime { .. } | Cause::RetentionSize { .. }) {
            return finding_headline(finding);
        }
        let exact = explain_cause(finding.cause);
        let cause =
            self.choose(exact.split_inclusive(". ").next().unwrap_or_default().trim_end(), plain(finding.cause));
        if finding.kind > FindingKind::Stuck {
            return match finding.client {
                _ if finding.records > 0 => finding_headline(finding),
                // The summary's sentence calls the client "it".
                Some(Client::Producer(id)) if !cause.is_empty() => format!("Producer {id}: {cause}"),
                _ => cause,
            };
        }
        // An error's name says less than the fault behind it.
        let is_symptom = matches!(finding.cause, Cause::RetriesExhausted { .. } | Cause::DeliveryTimeout { .. });
        let fault = finding
            .origins
            .iter()
            .rev()
            .find_map(|it| if let Cause::Fault(fault) = it.cause { fault_sentence(fault) } else { None });
        let cause = fault.filter(|_| is_symptom).map_or(cause.clone(), |fault| self.choose(fault, cause));
        let setting = finding.settings().iter().find_map(|it| unusual_setting(it.name, &it.value));
        format!("{} {cause}", finding_headline(finding)).trim_end().to_owned() + &setting.unwrap_or_default()
    }
}

fn fault_sentence(fault: Fault) -> Option<String> {
    Some(sentence_case(match fault {
        Fault::Crashed(node) | Fault::Stopped(node) => format!("{} was down.", endpoint_name(node)),
        Fault::LinkCut(link) | Fault::LinkHeld(link) => {
            format!("{} couldn't reach {}.", endpoint_name(link.from), endpoint_name(link.to))
        }
        _ => return None,
    }))
}

/// For a learner who lacks a term of the exact sentence.
fn plain(cause: Cause) -> String {
    match cause {
        Cause::Retried { .. } => "It got no reply and tried again, and the broker stored each attempt.".into(),
        Cause::UncleanElection { leader, .. } => format!("Broker {leader} became the leader without having caught up."),
        Cause::Truncated { broker, .. } => {
            format!("Broker {broker} dropped the end of its log, and then became the leader.")
        }
        Cause::RetentionTime { .. } | Cause::RetentionSize { .. } => "Retention got there first.".into(),
        Cause::DeliveryTimeout { timeout_ms, .. } => format!("It tried for {}.", duration(timeout_ms.into())),
        Cause::CrashedWhileRetrying { .. } | Cause::CrashedBelowMinInSync { .. } => {
            "The producer ended while it was still trying.".into()
        }
        Cause::Overtaken { .. } => "A record had to be sent again, and a later one was stored first.".into(),
        Cause::OvertakenInTransit { .. } => "A later record was stored while an earlier one was delayed.".into(),
        Cause::RevokedBeforeCommit { .. } => "The partition moved before the group had saved its position.".into(),
        Cause::MemberExpelled { consumer, .. } => {
            format!("The group lost touch with consumer {consumer}, and moved on without it.")
        }
        _ => String::new(),
    }
}

/// One for each client and kind of harm. Where the score has earlier harm too, a mark says that it only adds to that.
pub(super) fn marks(outcome: &Outcome, world: &World) -> Vec<(Endpoint, String)> {
    let mut sums: Vec<(&Finding, usize)> = Vec::new();
    let is_alike = |one: &Finding, other: &Finding| (family(one), one.client) == (family(other), other.client);
    for change in &outcome.changes {
        let Change::Harm(finding) = change else { continue };
        match sums.iter_mut().find(|(first, _)| is_alike(first, finding)) {
            Some((_, records)) => *records += finding.records,
            None => sums.push((finding, finding.records)),
        }
    }
    let marks = sums.into_iter().filter_map(|(finding, records)| {
        let (client, what) = mark(finding, world)?;
        let more = if outcome.earlier.iter().any(|old| is_alike(old, finding)) { " more" } else { "" };
        Some((client, format!("{records}{more} {what}")))
    });
    marks.collect()
}

fn mark(finding: &Finding, world: &World) -> Option<(Endpoint, &'static str)> {
    let what = match finding.kind {
        FindingKind::Lost | FindingKind::LostSilently => "lost",
        FindingKind::Skipped => "skipped",
        FindingKind::Failed | FindingKind::FailedButStored => "failed",
        FindingKind::Duplicated => "stored twice",
        FindingKind::Reprocessed => "handled twice",
        FindingKind::Reordered => "out of order",
        _ => return None,
    };
    let client = match finding.client? {
        Client::Producer(id) => id.into(),
        Client::Group(GroupId::Alone(id)) => id.into(),
        Client::Group(group) => {
            let reader = |id: &PartitionId| {
                let mut readers = world.partition(*id).consumers();
                let reader = readers
                    .find(|it| it.place.assigned && it.node.group() == group && it.node.process() == Process::Up);
                reader.map(|it| it.id)
            };
            // The count is the whole group's, so it can only go on a member that has all of these partitions.
            let first = reader(finding.partitions.first()?)?;
            finding.partitions.iter().all(|id| reader(id) == Some(first)).then_some(first)?.into()
        }
    };
    Some((client, what))
}
