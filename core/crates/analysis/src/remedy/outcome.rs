//! Compares a run with its remedied replay: is the harm gone, smaller, postponed or unchanged, and what got worse?

use std::fmt;

use super::Remedy;
use crate::ids::Names;
use crate::summary::{
    Anomaly, Cause, Client, Finding, FindingKind, GroupCause, ReadCounts, Setting, Signal, StreamCause, Summary,
};
use crate::words::{FindingText, count, duration};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome {
    /// The amount of the finding's harm, whatever its cause, without the remedy and with it.
    harm: [usize; 2],
    unit: Unit,
    /// Other findings have a part in those amounts.
    is_total: bool,
    is_note: bool,
    /// How many more of its client's records are pending or stuck at the end. They may yet come to the same harm.
    postponed: usize,
    /// How many more records never arrive, or end in a dead-letter topic.
    dropped: usize,
    dead_lettered: usize,
    /// The records that stay stuck, where the finding was only a sign of that.
    still_stuck: usize,
    /// The replay still blames a value that the remedy was to change.
    is_unapplied: bool,
    /// A sentence for each.
    side_effects: Vec<String>,
    /// The replay stopped at a limit, so it proves nothing.
    is_cut: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Unit {
    Records,
    Milliseconds,
    Partitions,
    Findings,
}

impl Outcome {
    pub const NOT_APPLIED: &str = "The fix couldn't be applied to this script.";

    /// `names` are the replay's.
    #[must_use]
    pub fn new(
        finding: &Finding,
        remedy: &Remedy,
        [before, after]: [&Summary; 2],
        names: &Names,
        is_cut: bool,
    ) -> Self {
        let grew = |other: &&Finding| !is_alike(other, finding) && is_worse(other, [before, after]);
        let mut side_effects =
            Vec::from_iter(after.problems().filter(grew).map(|other| FindingText::new(other, names).text));
        let unfinished = |summary: &Summary| {
            let unread = summary.account.groups.iter().map(|(_, counts)| counts.waiting + counts.in_progress);
            summary.counts.pending + unread.sum::<usize>()
        };
        if unfinished(after) > unfinished(before) {
            let records = count(unfinished(after), "record");
            side_effects
                .push(format!("The run ends with {records} still on the way, instead of {}.", unfinished(before)));
        }
        if after.refusals > before.refusals {
            side_effects.push(format!(
                "The replay refused {} of the script.",
                count(after.refusals - before.refusals, "more command")
            ));
        }
        let is_left = |setting: &Setting| remedy.replaces(setting) && finding.settings().contains(setting);
        let mut remaining = after.findings.iter().filter(|other| is_alike(finding, other));
        let growth = |of: fn(Option<Client>, &Summary) -> usize| {
            of(finding.client, after).saturating_sub(of(finding.client, before))
        };
        let postponed = match (finding.kind, finding.cause) {
            (FindingKind::Failed | FindingKind::FailedButStored, _) => growth(pending),
            (FindingKind::Warning | FindingKind::Skipped, _) => growth(stuck),
            // They are no longer called stuck, but none of them has arrived.
            (FindingKind::Stuck, _)
                if unread(finding.client, after) >= unread(finding.client, before)
                    && processed(finding.client, after) <= processed(finding.client, before) =>
            {
                finding.records.min(unread(finding.client, after)).saturating_sub(harm(finding, after))
            }
            _ => 0,
        };
        let (own, unit) = amount(finding);
        let harm_before = if unit == Unit::Milliseconds { own } else { harm(finding, before) };
        let more = |of: &dyn Fn(&Summary) -> usize| of(after).saturating_sub(of(before));
        let is_symptom = finding.kind == FindingKind::Warning
            && (finding.cause.is_missed_poll()
                || matches!(finding.cause, Cause::Group(GroupCause::FallingBehind { .. })));
        Outcome {
            harm: [harm_before, harm(finding, after)],
            is_total: harm_before != own,
            dropped: more(&|summary| {
                let others = summary.findings.iter().filter(|other| !is_alike(finding, other));
                others.filter(|other| other.kind <= FindingKind::Failed).map(|other| other.records).sum()
            }),
            dead_lettered: more(&|summary| summary.account.dead_letters.iter().map(|(_, records)| records).sum()),
            still_stuck: if is_symptom { stuck(finding.client, after) } else { 0 },
            postponed,
            is_unapplied: remaining.any(|other| other.settings().iter().any(is_left)),
            unit,
            is_note: finding.kind == FindingKind::Note,
            side_effects,
            is_cut,
        }
    }

    /// A line for each thing that got worse, and for the remedy's caveat.
    #[must_use]
    pub fn costs(&self, remedy: &Remedy) -> Vec<String> {
        if self.is_cut || self.is_unapplied && self.harm[0] == self.harm[1] {
            return Vec::new();
        }
        let none = self.side_effects.is_empty().then_some("Nothing else got worse in this run.");
        let worse = self.side_effects.iter().map(|effect| format!("Got worse: {effect}"));
        worse.chain(none.into_iter().chain(remedy.caveat).map(str::to_owned)).collect()
    }

    #[must_use]
    pub fn helps(&self) -> bool {
        let gone = self.harm[0].saturating_sub(self.harm[1]);
        let is_only_moved = self.unit == Unit::Records && self.dropped >= gone || self.still_stuck > 0;
        gone > 0 && !is_only_moved && !self.is_cut && !self.is_postponed()
    }

    /// Whether all of the harm that went may still come after the end of the run, as with a longer timeout.
    fn is_postponed(&self) -> bool {
        let gone = self.harm[0].saturating_sub(self.harm[1]);
        gone > 0 && self.postponed >= if self.unit == Unit::Records { gone } else { 1 }
    }
}

impl fmt::Display for Outcome {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [before, after] = self.harm.map(|amount| match self.unit {
            Unit::Records => count(amount, "record"),
            Unit::Milliseconds => duration(amount as i64),
            Unit::Partitions => count(amount, "partition"),
            Unit::Findings => count(amount, "case"),
        });
        match self.harm {
            _ if self.is_cut => f.write_str("The replay stopped at a limit, so it proves nothing."),
            [before, after] if before == after && self.is_unapplied => f.write_str(Outcome::NOT_APPLIED),
            _ if self.is_postponed() => {
                write!(
                    f,
                    "The harm is only postponed: the run ends with {} still waiting.",
                    count(self.postponed, "more record")
                )
            }
            [_, 0] if self.postponed > 0 => {
                write!(
                    f,
                    "The harm shrinks from {before}, but the run ends with {} still waiting.",
                    count(self.postponed, "more record")
                )
            }
            [_, 0] if self.is_note => f.write_str("That no longer happens."),
            _ if self.is_note => f.write_str("That still happens."),
            [_, 0] if self.still_stuck > 0 => {
                write!(
                    f,
                    "That no longer happens, but the run still ends with {} stuck.",
                    count(self.still_stuck, "record")
                )
            }
            [_, 0] if self.dropped > 0 => {
                write!(f, "That no longer happens, but {} will never arrive.", count(self.dropped, "more record"))
            }
            [_, 0] if self.dead_lettered > 0 => {
                write!(f, "That no longer happens, but the dead letters get {}.", count(self.dead_lettered, "record"))
            }
            [_, 0] if self.unit == Unit::Milliseconds => f.write_str("The long pause is gone."),
            [_, 0] => f.write_str("The harm is gone."),
            _ if before == after => f.write_str("The harm stays."),
            [earlier, later] => {
                let subject = if self.is_total { "Over all findings of this kind, the harm" } else { "The harm" };
                write!(f, "{subject} {} from {before} to {after}.", if later < earlier { "shrinks" } else { "grows" })
            }
        }
    }
}

fn amount(finding: &Finding) -> (usize, Unit) {
    match finding.cause {
        Cause::ReadsPaused { ms, .. } | Cause::WritesPaused { ms, .. } | Cause::Signal(Anomaly::Offline { ms, .. }) => {
            (usize::try_from(ms).unwrap_or(usize::MAX), Unit::Milliseconds)
        }
        Cause::DroppedAsLate { records, .. }
        | Cause::Stream(StreamCause::ClosedEarly { records } | StreamCause::CountedAborted { records }) => {
            (records, Unit::Records)
        }
        Cause::Group(GroupCause::FallingBehind { .. }) => (finding.partitions.len(), Unit::Partitions),
        _ if finding.records > 0 => (finding.records, Unit::Records),
        _ => (finding.partitions.len().max(1), Unit::Findings),
    }
}

fn pending(client: Option<Client>, summary: &Summary) -> usize {
    let own = summary.account.producers.iter().filter(|(id, _)| client == Some(Client::Producer(*id)));
    own.map(|(_, counts)| counts.pending).sum()
}

fn stuck(client: Option<Client>, summary: &Summary) -> usize {
    summary.findings.iter().filter(|it| it.kind == FindingKind::Stuck && it.client == client).map(|it| it.records).sum()
}

fn reads(client: Option<Client>, summary: &Summary) -> impl Iterator<Item = &ReadCounts> {
    summary.account.groups.iter().filter(move |(id, _)| client == Some(Client::Group(*id))).map(|(_, counts)| counts)
}

fn unread(client: Option<Client>, summary: &Summary) -> usize {
    reads(client, summary).map(|counts| counts.waiting + counts.in_progress).sum()
}

fn processed(client: Option<Client>, summary: &Summary) -> usize {
    reads(client, summary).map(|counts| counts.processed).sum()
}

/// Records add up. Pauses overlap, so only the longest counts.
fn harm(like: &Finding, summary: &Summary) -> usize {
    let amounts = summary.findings.iter().filter(|other| is_alike(like, other)).map(|other| amount(other).0);
    match amount(like).1 {
        Unit::Milliseconds => amounts.max().unwrap_or(0),
        Unit::Records | Unit::Partitions | Unit::Findings => amounts.fold(0, usize::saturating_add),
    }
}

/// Whether a finding of the replay measures more than the same measure did before. That it wasn't listed before isn't
/// enough, because a summary leaves out what a more serious finding stands in for.
fn is_worse(finding: &Finding, [before, after]: [&Summary; 2]) -> bool {
    let harm_before = harm(finding, before);
    if harm(finding, after) <= harm_before {
        return false;
    } else if harm_before > 0 || finding.kind != FindingKind::Warning {
        return true;
    }
    let count = |signal, summary: &Summary| -> usize {
        let all = summary.signals.iter().chain(&summary.internal_signals);
        all.filter(|(of, _)| *of == signal).map(|(_, count)| count).sum()
    };
    let signal = match finding.cause {
        // The same wait was reported as stuck while it lasted.
        Cause::ReadsPaused { .. } | Cause::WritesPaused { .. } => return stuck(finding.client, before) == 0,
        Cause::Signal(Anomaly::UnderReplicated { .. }) => Signal::UnderReplicatedPartitions,
        Cause::Signal(Anomaly::Offline { .. }) => Signal::OfflinePartitions,
        Cause::Group(GroupCause::FallingBehind { .. }) => Signal::GroupsWithGrowingLag,
        _ => {
            let cause = match finding.origins.last() {
                Some(root) if matches!(root.cause, Cause::PartitionAdded { .. }) => root.cause,
                _ => finding.cause,
            };
            let tells =
                |earlier: &Finding| earlier.cause == cause || earlier.origins.iter().any(|it| it.cause == cause);
            return !before.findings.iter().any(tells);
        }
    };
    count(signal, after) > count(signal, before)
}

/// Whether two findings are the same harm to the same client. A remedy that only changes the cause hasn't helped.
fn is_alike(one: &Finding, other: &Finding) -> bool {
    use Cause::*;
    let class = |finding: &Finding| match (finding.kind, finding.cause) {
        (FindingKind::LostSilently, _) => (FindingKind::Lost, Ok("")),
        (FindingKind::FailedButStored, _) => (FindingKind::Failed, Ok("")),
        (kind, _) if kind < FindingKind::Warning || finding.records > 0 => (kind, Ok("")),
        (kind, StaleValue { .. } | ActiveSegmentNotCompacted { .. }) => (kind, Ok("stale value")),
        (kind, NotCopartitioned { .. } | JoinSplit { .. } | PartitionedDifferently { .. }) => (kind, Ok("join")),
        (kind, DroppedAsLate { .. } | Stream(StreamCause::ClosedEarly { .. })) => (kind, Ok("late")),
        (kind, cause) if cause.is_missed_poll() => (kind, Ok("missed poll")),
        (kind, cause) => (kind, Err(cause.variant())),
    };
    // Lag that has moved to another group with its partition is still there.
    let is_moved =
        matches!(one.cause, Group(GroupCause::FallingBehind { .. })) && !one.partitions.is_disjoint(&other.partitions);
    (one.client == other.client || is_moved) && class(one) == class(other)
}
