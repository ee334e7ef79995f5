//! What has changed for the shop between two moments of a run.
//!
//! An [`Outcome`] is the difference between two summaries and two lists of [`Outage`]s, with the [`Effect`]s of the
//! events in between. Each variant holds the state or the event that shows it, and `words` has nothing else to go by.
//! An experiment's caption, its list of changes and the marks in its picture are all made from this one value.

mod effects;
mod hidden;
mod owners;
mod services;
mod timers;
mod transactions;
mod unanswered;
mod words;

pub use effects::Effect;
pub(crate) use effects::is_effect;
pub use hidden::Hidden;
pub use services::{Outage, Service};
pub(crate) use timers::has_stalled_request;
pub use timers::{Deadline, Timer};
pub use words::{Report, kafka_default, untaught_term};
pub(crate) use words::{event_sentence, why_nothing_came};

use std::mem::discriminant;
use std::sync::Arc;

use crate::command::Command;
use crate::event::{Event, EventKind, ProducerEvent};
use crate::fold::FoldedRun;
use crate::ids::{ConsumerIndex, GroupId, PartitionId, ProducerIndex};
use crate::queries::has_traffic;
use crate::summary::{Cause, Client, Finding, FindingKind, Summary};
use crate::timeline::Moment;
use crate::waits::{Risk, Wait, risks, waiting_for};
use crate::world::{Consumer, Process, World};

/// With steady traffic, a younger record is just on its way.
const IN_FLIGHT_MS: i64 = 1_000;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Change {
    /// One of the summary's findings, with only the records that are new to it.
    Harm(Box<Finding>),
    Broke(Outage),
    StillBroken(Outage),
    Recovered(Outage),
    /// Records that a producer is still trying to deliver.
    Waiting {
        producer: ProducerIndex,
        records: usize,
        wait: Option<Wait>,
        /// Otherwise they have never left its buffer.
        is_sent: bool,
    },
    /// It has failed, and no running member of its group has taken over.
    Unattended(ConsumerIndex),
    AtRisk(Risk),
    Effect(Effect),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome {
    /// The most important comes first.
    pub changes: Vec<Change>,
    /// The next that will run out if nobody does anything.
    pub timer: Option<Timer>,
    /// What had been found before.
    earlier: Vec<Finding>,
    /// What the same time would have brought without the action, if that was tried.
    without_action: Vec<Change>,
    /// No service is down, and no request is about to stall on a lost message.
    is_all_working: bool,
    tells_totals: bool,
}

impl Outcome {
    /// From a moment to the end of the run.
    pub fn since(folded: &mut FoldedRun, from: Moment) -> Self {
        let [(before, earlier), (after, summary)] =
            [from, usize::MAX].map(|moment| (folded.seek(moment, |_| None).clone(), folded.summary()));
        let (were, are) = (services::outages(&before), services::outages(&after));
        let timer = timers::next(&after, &folded.frame(after.tick, None).state);
        let events = &folded.run().events()[from..];
        let is_all_working = are.iter().all(Outage::is_stopped_client) && !loses_a_message(&after, events);
        let mut changes = Vec::from_iter(new_harm(&earlier, &summary).into_iter().map(Box::new).map(Change::Harm));
        changes.extend(waiting(&after, &summary));
        changes.extend(unattended(&after, &summary));
        changes.extend(risks(&after).into_iter().map(Change::AtRisk));
        changes.extend(were.iter().filter_map(|old| old.recovered(&are, &after)).map(Change::Recovered));
        changes.extend(
            are.into_iter().map(|it| if were.contains(&it) { Change::StillBroken(it) } else { Change::Broke(it) }),
        );
        changes.extend(effects::between(&before, &after, events).into_iter().map(Change::Effect));
        changes.sort_by_key(Change::rank);
        let (earlier, without_action) = (earlier.findings, Vec::new());
        Outcome { changes, timer, earlier, without_action, is_all_working, tells_totals: false }
    }

    /// For a picture whose figures count from the start of the run: each harm also says what it adds up to.
    pub(crate) fn with_totals(self) -> Self {
        Outcome { tells_totals: true, ..self }
    }

    /// Whether a learner might blame the action for a change that had been under way before it.
    pub(crate) fn needs_comparison(&self) -> bool {
        self.changes.iter().any(Change::is_news)
    }

    pub(crate) fn compared_with(self, without_action: Outcome) -> Self {
        Outcome { without_action: without_action.changes, ..self }
    }

    /// The change's counterpart in the run without the action.
    fn inevitable(&self, change: &Change) -> Option<&Change> {
        self.without_action.iter().find(|other| change.is_like(other))
    }

    /// How many more records have come to these kinds of harm.
    #[must_use]
    pub fn records(&self, kinds: &[FindingKind]) -> usize {
        let records = |change: &Change| match change {
            Change::Harm(finding) if kinds.contains(&finding.kind) => finding.records,
            _ => 0,
        };
        self.changes.iter().map(records).sum()
    }

    /// The worst thing that is still wrong at the end, whether or not it is new.
    #[must_use]
    pub fn danger(&self) -> Option<&Change> {
        self.changes.iter().filter(|change| change.severity().is_some()).min_by_key(|change| change.severity())
    }

    /// What doesn't work at the end.
    pub fn outages(&self) -> impl Iterator<Item = &Outage> {
        self.changes.iter().filter_map(|change| match change {
            Change::Broke(outage) | Change::StillBroken(outage) => Some(outage),
            _ => None,
        })
    }
}

impl Change {
    /// Whether another run has this change too, or at least most of it.
    fn is_like(&self, other: &Change) -> bool {
        match (self, other) {
            (Change::Harm(own), Change::Harm(other)) => {
                own.kind < FindingKind::Stuck
                    && (own.kind, own.client) == (other.kind, other.client)
                    && discriminant(&own.cause) == discriminant(&other.cause)
                    && own.partitions.is_subset(&other.partitions)
                    && own.records < 2 * other.records
            }
            (
                Change::Effect(Effect::Reassigned { consumer, partitions, .. }),
                Change::Effect(Effect::Reassigned { consumer: other, partitions: others, .. }),
            ) => consumer == other && partitions.iter().all(|id| others.contains(id)),
            (
                Change::Effect(Effect::Elected { leader, partitions, .. }),
                Change::Effect(Effect::Elected { leader: other, partitions: others, .. }),
            ) => (leader, partitions) == (other, others),
            (Change::Effect(Effect::Event(own)), Change::Effect(Effect::Event(other))) => own.kind == other.kind,
            _ => self == other,
        }
    }

    fn is_retention(&self) -> bool {
        matches!(
            self,
            Change::Effect(Effect::Removed { by: effects::Remover::Age { .. } | effects::Remover::Retention, .. })
        )
    }

    /// Whether it can open a caption, without a word about the action.
    fn is_news(&self) -> bool {
        self.rank() < 9
    }

    /// The lowest is the worst. `None` if it isn't a danger.
    fn severity(&self) -> Option<u8> {
        match self {
            Change::Broke(outage) | Change::StillBroken(outage) => match outage.service {
                _ if outage.is_stopped_client() => None,
                Service::Partition => Some(0),
                Service::Committing => Some(1),
                Service::Writing(_) | Service::Reading(_) => Some(2),
                Service::Electing | Service::Coordinating(_) => Some(3),
            },
            Change::Unattended(_) => Some(4),
            Change::AtRisk(_) => Some(5),
            _ => None,
        }
    }

    fn rank(&self) -> u8 {
        match self {
            Change::Effect(Effect::Erased { .. }) => 0,
            Change::Effect(Effect::Event(event))
                if matches!(event.kind, EventKind::Producer(_, ProducerEvent::SendFailed { .. })) =>
            {
                2
            }
            // What became of the record that the learner sent, or left behind.
            Change::Effect(
                Effect::Stored { own: Some(_), .. } | Effect::StoredWithoutReply { .. } | Effect::Orphaned { .. },
            ) => 2,
            Change::Effect(Effect::Event(event)) if effects::is_exception(event) => 2,
            _ if self.is_retention() => 0,
            Change::Harm(finding) if finding.kind < FindingKind::Stuck => 1,
            // The learner has just done that, and can see it.
            Change::Broke(outage) if outage.is_stopped_client() => 7,
            Change::Broke(_) => 2,
            Change::Effect(Effect::Removed { .. } | Effect::Truncated { .. } | Effect::MetadataDropped { .. }) => 3,
            Change::Effect(Effect::Aborted { .. } | Effect::Fenced(_)) => 3,
            Change::Recovered(outage) if outage.is_stopped_client() => 8,
            Change::Recovered(_) => 4,
            Change::Effect(Effect::Elected { .. } | Effect::Activated(_) | Effect::Reassigned { .. }) => 5,
            Change::Effect(Effect::Discovered { .. } | Effect::SteppedDown { .. }) => 5,
            Change::Waiting { .. } => 6,
            Change::Effect(Effect::Behind { .. }) | Change::Unattended(_) => 9,
            Change::Effect(_) => 8,
            Change::StillBroken(_) | Change::AtRisk(_) => 10,
            Change::Harm(_) => 11,
        }
    }
}

/// Whoever waits for a message that was lost is stalled until its timeout, although nothing is broken.
fn loses_a_message(world: &World, events: &[Arc<Event>]) -> bool {
    !world.network.drop_next.is_empty()
        || events.iter().any(|event| matches!(event.kind, EventKind::Commanded(Command::Drop { .. })))
        || has_stalled_request(world)
}

/// Outages and waiting records come from the world, without the summary's grace period. A consumer that waits for the
/// learner's press isn't stuck.
fn is_told_otherwise(finding: &Finding) -> bool {
    use Cause::*;
    let is_outage = matches!(
        finding.cause,
        NotPolling { .. }
            | NoLeader { .. }
            | AllReplicasDown
            | QuorumLost { .. }
            | BelowMinInSync { .. }
            | NotRunning(_)
            | LinkDown(_)
            | NoConsumer
            | Signal(_)
    );
    match finding.kind {
        FindingKind::Stuck => is_outage || matches!(finding.client, Some(Client::Producer(_))),
        FindingKind::Warning => is_outage,
        kind => kind == FindingKind::Note,
    }
}

/// A failed record can turn up in the log later, or leave it.
fn family(finding: &Finding) -> FindingKind {
    if finding.kind == FindingKind::FailedButStored { FindingKind::Failed } else { finding.kind }
}

fn new_harm(before: &Summary, after: &Summary) -> Vec<Finding> {
    let mut all: Vec<Finding> = Vec::new();
    for finding in after.findings.iter().rev().filter(|it| !is_told_otherwise(it)) {
        let is_alike = |other: &&Finding| (family(other), other.client) == (family(finding), finding.client);
        let is_same = |other: &&Finding| {
            // The figures in a cause can change, but one event can also decide two findings.
            let has_changed = discriminant(&other.cause) == discriminant(&finding.cause)
                && after.findings.iter().filter(is_alike).all(|it| it.cause != other.cause);
            other.event == finding.event && (other.cause == finding.cause || has_changed)
        };
        let total = |findings: &[Finding]| findings.iter().filter(is_alike).map(|it| it.records).sum::<usize>();
        let old = before.findings.iter().filter(is_alike).find(is_same);
        // Records whose cause has only become clearer are no news.
        let growth = total(&after.findings).saturating_sub(total(&before.findings) + total(&all));
        let records = finding.records.saturating_sub(old.map_or(0, |it| it.records)).min(growth);
        if records > 0 || finding.records == 0 && old.is_none() {
            all.insert(0, Finding { records, ..finding.clone() });
        }
    }
    all
}

fn waiting(world: &World, summary: &Summary) -> Vec<Change> {
    let pending = summary.account.producers.iter().filter(|(_, counts)| counts.pending > 0);
    let changes = pending.filter_map(|&(producer, counts)| {
        let queues = world.partition_views().filter_map(|it| Some((it.producer(producer)?.incomplete_since()?, it.id)));
        let oldest = queues.min();
        if has_traffic(world) && oldest.is_none_or(|(since, _)| world.tick < since.plus_ms(IN_FLIGHT_MS)) {
            return None;
        }
        let wait = oldest.and_then(|(_, id)| waiting_for(world.partition(id), producer.into()).into_iter().next());
        let is_sent = world.producer_views(producer).any(|it| it.drained_records().next().is_some());
        Some(Change::Waiting { producer, is_sent, records: counts.pending, wait })
    });
    changes.collect()
}

fn unattended(world: &World, summary: &Summary) -> Vec<Change> {
    let changes = summary.account.groups.iter().filter_map(|(group, _)| {
        let members = || world.consumers.values().filter(|it| it.group() == *group);
        let failed = members().find(|it| matches!(it.process(), Process::Frozen | Process::Down { clean: false }))?;
        let has_reader = |id: &PartitionId| {
            let is_assigned = |member: &Consumer| world.partition(*id).place(member.id).is_some_and(|it| it.assigned);
            members().any(|member| member.process() == Process::Up && is_assigned(member))
        };
        // Nobody misses a partition that was added later, until the group has noticed it.
        let was_read = |id: &PartitionId| match group {
            GroupId::Named(group) => !world.lane(*group, *id).spans.is_empty(),
            GroupId::Alone(_) => true,
        };
        let mut subscribed = world.partitions_of_users();
        subscribed.retain(|id| failed.subscribes_to(id.topic));
        if subscribed.iter().any(was_read) {
            subscribed.retain(was_read);
        }
        // The others only take over once its session has expired.
        let is_awaited = failed.membership.is_some() && !subscribed.iter().all(has_reader);
        (is_awaited || members().all(|it| it.process() != Process::Up)).then_some(Change::Unattended(failed.id))
    });
    changes.collect()
}
