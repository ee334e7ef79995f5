//! The summary's findings, short enough for a caption.

use super::Writer;
use crate::ids::{ConsumerIndex, Endpoint, GroupId, PartitionId};
use crate::narration::duration;
use crate::narration::partitions::partition_list;
use crate::outcome::{Change, Outcome, family};
use crate::summary::{Cause, Client, Fault, Finding, FindingKind, WorkCause};
use crate::words::{endpoint_name, explain_cause, finding_headline, sentence_case};
use crate::world::{ErrorCode, Process, World};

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
            return finding_headline(finding) + &self.total(finding);
        }
        let exact = self.cause(finding);
        let cause =
            self.choose(exact.split_inclusive(". ").next().unwrap_or_default().trim_end(), plain(finding.cause));
        if finding.kind > FindingKind::Stuck {
            return match finding.client {
                _ if finding.records > 0 => finding_headline(finding),
                // The summary's sentence calls the client "it".
                Some(Client::Producer(id)) if !cause.is_empty() => format!("Producer {id}: {cause}"),
                Some(Client::Group(GroupId::Alone(id))) if cause.starts_with("It") => format!("Consumer {id}: {cause}"),
                Some(Client::Group(GroupId::Named(id))) if cause.starts_with("It") => format!("Group {id}: {cause}"),
                _ => cause,
            };
        }
        // A finding that has grown keeps the origins of its first records.
        let has_grown = self.earlier.iter().any(|old| old.event == finding.event && is_same_harm(old, finding));
        let cause = fault_behind_silence(finding)
            .filter(|_| !has_grown)
            .map_or(cause.clone(), |fault| self.choose(fault, cause));
        let setting = finding.settings().iter().find_map(|it| unusual_setting(it.name, &it.value));
        let total = if self.totalled.is_some() { self.total(finding) } else { String::new() };
        format!("{}{total} {cause}", finding_headline(finding)).trim_end().to_owned() + &setting.unwrap_or_default()
    }

    fn cause(&self, finding: &Finding) -> String {
        match finding.cause {
            Cause::CommittedBeforeProcessing { .. }
                if let Some(close @ Cause::Work(WorkCause::CommittedOnClose { .. })) =
                    finding.origins.first().map(|it| it.cause) =>
            {
                explain_cause(close)
            }
            Cause::KeyMoved => format!(
                "Keys have moved to {} since partitions were added, so a key's new records can be read before its \
                 old ones.",
                partition_list(finding.partitions.iter().copied())
            ),
            cause => explain_cause(cause),
        }
    }

    /// How many of the client's records had come to the same harm before.
    fn earlier_records(&self, finding: &Finding) -> usize {
        self.earlier.iter().filter(|old| is_same_harm(old, finding)).map(|old| old.records).sum()
    }

    /// A sentence with a space before it, if more of the client's records have come to the same harm.
    fn total(&self, finding: &Finding) -> String {
        let mut others = self.earlier_records(finding);
        for change in self.totalled.unwrap_or_default() {
            if let Change::Harm(other) = change
                && **other != *finding
                && is_same_harm(other, finding)
            {
                others += other.records;
            }
        }
        if others == 0 { String::new() } else { format!(" That makes {} in all.", others + finding.records) }
    }
}

fn is_same_harm(one: &Finding, other: &Finding) -> bool {
    (family(one), one.client) == (family(other), other.client)
}

/// A timeout's name says less than the fault behind it. A broker's own error says why it refused, and the fault that
/// led to that may be long over.
fn fault_behind_silence(finding: &Finding) -> Option<String> {
    let (Cause::RetriesExhausted { error: ErrorCode::RequestTimedOut | ErrorCode::NetworkException, .. }
    | Cause::DeliveryTimeout { .. }) = finding.cause
    else {
        return None;
    };
    // Only the first origin is known to have held these records up.
    let mut relevant = finding.origins.iter().enumerate().rev().filter(|(index, it)| *index == 0 || it.is_ongoing);
    relevant.find_map(|(_, it)| if let Cause::Fault(fault) = it.cause { fault_sentence(fault) } else { None })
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
        Cause::Retried { .. } => {
            "It got no confirmation and tried again, and the broker stored that attempt too.".into()
        }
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
    for change in &outcome.changes {
        let Change::Harm(finding) = change else { continue };
        match sums.iter_mut().find(|(first, _)| is_same_harm(first, finding) && skipper(first) == skipper(finding)) {
            Some((_, records)) => *records += finding.records,
            None => sums.push((finding, finding.records)),
        }
    }
    let marks = sums.into_iter().filter_map(|(finding, records)| {
        let (client, what) = mark(finding, world)?;
        let more = if outcome.earlier.iter().any(|old| is_same_harm(old, finding)) { " more" } else { "" };
        Some((client, format!("{records}{more} {what}")))
    });
    marks.collect()
}

/// The member that committed past records without processing them.
fn skipper(finding: &Finding) -> Option<ConsumerIndex> {
    match finding.cause {
        Cause::CommittedBeforeProcessing { consumer }
        | Cause::AbortedWithoutRewind { consumer }
        | Cause::CommittedOutsideTransaction { consumer, .. }
        | Cause::OutputMissing { consumer }
        | Cause::WorkSkipped { consumer, .. }
            if finding.kind == FindingKind::Skipped =>
        {
            Some(consumer)
        }
        _ => None,
    }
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
        Client::Group(_) if let Some(id) = skipper(finding) => id.into(),
        Client::Group(group) => {
            // A member that has lost touch may still claim a partition beside its successor.
            let reader = |id: &PartitionId| {
                let all = world.partition(*id).consumers();
                let mut readers =
                    all.filter(|it| it.place.assigned && it.node.group() == group && it.node.process() == Process::Up);
                readers.next().filter(|_| readers.next().is_none()).map(|it| it.id)
            };
            // The count is the whole group's, so it can only go on a member that has all of these partitions.
            let first = reader(finding.partitions.first()?)?;
            finding.partitions.iter().all(|id| reader(id) == Some(first)).then_some(first)?.into()
        }
    };
    Some((client, what))
}
