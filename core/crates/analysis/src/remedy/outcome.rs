//! Compares a run with its remedied replay: is the harm gone, smaller, postponed or unchanged, and what got worse?

use std::fmt;
use std::mem::{Discriminant, discriminant};

use super::Remedy;
use crate::ids::Names;
use crate::summary::{Anomaly, Cause, Client, Finding, FindingKind, GroupCause, Setting, StreamCause, Summary};
use crate::words::{FindingText, count, duration};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome {
    /// The amount of the finding's harm, whatever its cause, without the remedy and with it.
    harm: [usize; 2],
    unit: Unit,
    is_note: bool,
    /// How many more of its client's records are pending or stuck at the end. They may yet come to the same harm.
    postponed: usize,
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
        // A warning about what led to the harm isn't new. The harm's own finding stood in for it.
        let was_origin = |other: &Finding| {
            let cause = match other.origins.last() {
                Some(root) if matches!(root.cause, Cause::PartitionAdded { .. }) => root.cause,
                _ => other.cause,
            };
            other.kind == FindingKind::Warning && finding.origins.iter().any(|origin| origin.cause == cause)
        };
        let grew = |other: &&Finding| {
            !is_alike(other, finding) && !was_origin(other) && harm(other, after) > harm(other, before)
        };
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
            (FindingKind::Warning, _) | (_, Cause::RetentionTime { .. } | Cause::RetentionSize { .. }) => growth(stuck),
            _ => 0,
        };
        Outcome {
            harm: [before, after].map(|summary| harm(finding, summary)),
            postponed,
            is_unapplied: remaining.any(|other| other.settings().iter().any(is_left)),
            unit: amount(finding).1,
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
        self.harm[1] < self.harm[0] && !self.is_cut && !self.is_postponed()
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
            [_, 0] if self.unit == Unit::Milliseconds => f.write_str("The long pause is gone."),
            [_, 0] => f.write_str("The harm is gone."),
            _ if before == after => f.write_str("The harm stays."),
            _ => write!(f, "The harm {} from {before} to {after}.", if self.helps() { "shrinks" } else { "grows" }),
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

fn harm(like: &Finding, summary: &Summary) -> usize {
    summary
        .findings
        .iter()
        .filter(|other| is_alike(like, other))
        .map(|other| amount(other).0)
        .fold(0, usize::saturating_add)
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
        (kind, cause) => (kind, Err(variant(cause))),
    };
    one.client == other.client && class(one) == class(other)
}

/// A cause without its values.
#[derive(PartialEq)]
enum Variant {
    Group(Discriminant<GroupCause>),
    Stream(Discriminant<StreamCause>),
    Signal(Discriminant<Anomaly>),
    Other(Discriminant<Cause>),
}

fn variant(cause: Cause) -> Variant {
    match cause {
        Cause::Group(cause) => Variant::Group(discriminant(&cause)),
        Cause::Stream(cause) => Variant::Stream(discriminant(&cause)),
        Cause::Signal(anomaly) => Variant::Signal(discriminant(&anomaly)),
        _ => Variant::Other(discriminant(&cause)),
    }
}
