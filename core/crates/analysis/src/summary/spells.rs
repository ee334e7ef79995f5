//! For how long each partition was offline or under-replicated, and what to say about it.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use litemap::LiteMap;

use super::faults::{FaultId, Holdup, length_ms, overlap};
use super::finding::Findings;
use super::overdue::GRACE_MS;
use super::replication::Period;
use super::signals::{Anomaly, FLAPS_MIN};
use super::{Cause, Finding, FindingKind, Summarizer};
use crate::ids::{BrokerId, PartitionId, Tick};
use crate::world::World;

/// Why no other replica can take over from a leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NoFailover {
    SingleReplica,
    NoController,
}

/// A stretch of time in which a partition was in an abnormal state.
#[derive(Clone)]
struct Stretch<'a> {
    period: &'a Period,
    /// It has no end if it is still going on.
    span: Range<Tick>,
    /// What took down the broker that the metadata still names as the leader.
    dead_leader: Option<FaultId>,
}

/// All of one partition's time in an abnormal state.
pub(super) struct Spell<'a> {
    pub partition: PartitionId,
    is_offline: bool,
    times: usize,
    ms: i64,
    /// How often each replica was taken out of the ISR. In a rolling restart, that is once.
    removals: LiteMap<BrokerId, usize>,
    /// For how long it has lasted, if it hasn't ended.
    ongoing_ms: Option<i64>,
    /// The current stretch if it hasn't ended, or else the first with the smallest ISR.
    worst: Stretch<'a>,
}

impl<'a> Spell<'a> {
    /// The stretches are in order, newest first.
    fn of(partition: PartitionId, is_offline: bool, stretches: &[Stretch<'a>], now: Tick) -> Option<Self> {
        let newest = stretches.first()?;
        let (ongoing_ms, worst) = ((newest.span.end > now).then_some(0), newest.clone());
        let mut spell = Spell { partition, is_offline, times: 0, ms: 0, removals: LiteMap::new(), ongoing_ms, worst };
        let mut later_start = None;
        for stretch in stretches {
            if later_start != Some(stretch.span.end) {
                spell.times += 1;
            }
            later_start = Some(stretch.span.start);
            spell.ms += length_ms(&(stretch.span.start..stretch.span.end.min(now)));
            if stretch.dead_leader.is_none() {
                for broker in stretch.period.removed.iter() {
                    *spell.removals.entry(broker).or_default() += 1;
                }
            }
            match &mut spell.ongoing_ms {
                Some(ms) if spell.times == 1 => *ms = spell.ms,
                None if stretch.period.isr.len() <= spell.worst.period.isr.len() => spell.worst = stretch.clone(),
                _ => {}
            }
        }
        Some(spell)
    }

    fn kind(&self) -> FindingKind {
        let is_serious = self.ongoing_ms >= Some(GRACE_MS) || self.removals.values().any(|times| *times >= FLAPS_MIN);
        if is_serious { FindingKind::Warning } else { FindingKind::Note }
    }

    fn anomaly(&self, world: &World) -> Anomaly {
        let Spell { partition, times, ms, .. } = *self;
        let (in_sync, replicas) = (self.worst.period.isr.len(), self.worst.period.replicas);
        let is_ongoing = self.ongoing_ms.is_some();
        if !self.is_offline {
            return Anomaly::UnderReplicated { partition, in_sync, replicas, times, ms, is_ongoing };
        }
        let no_failover = if replicas == 1 {
            Some(NoFailover::SingleReplica)
        } else if world.controllers.is_empty() {
            Some(NoFailover::NoController)
        } else {
            None
        };
        Anomaly::Offline { partition, times, ms, is_ongoing, no_failover }
    }
}

fn are_internal(spells: &[Spell<'_>]) -> bool {
    spells.iter().all(|spell| spell.partition.topic.is_internal())
}

impl Summarizer {
    /// A partition is offline while it has no leader, and from the moment at which its leader goes down.
    pub(super) fn offline_spells(&self, world: &World) -> Vec<Spell<'_>> {
        let mut downtimes = BTreeMap::<BrokerId, Vec<Holdup>>::new();
        let mut spells = Vec::new();
        for partition in self.replication.partitions() {
            let mut stretches = Vec::new();
            for (period, span) in self.replication.periods(partition).filter(|(period, _)| period.replicas > 0) {
                let Some(leader) = period.leader else {
                    stretches.push(Stretch { period, span, dead_leader: None });
                    continue;
                };
                let downtimes = downtimes.entry(leader).or_insert_with(|| self.faults.downtimes(leader));
                let mut during = downtimes.iter().filter(|down| !overlap(&down.span, &span).is_empty());
                let dead = |down: &Holdup, end| Stretch {
                    period,
                    span: overlap(&(down.span.start..end), &span),
                    dead_leader: Some(down.fault),
                };
                if world.controllers.is_empty() {
                    stretches.extend(during.rev().map(|down| dead(down, down.span.end)));
                } else {
                    // A broker that restarts leads nothing until the controller has changed the partition.
                    stretches.extend(during.next().map(|down| dead(down, span.end)));
                }
            }
            spells.extend(Spell::of(partition, true, &stretches, world.tick));
        }
        spells
    }

    pub(super) fn under_replicated_spells(&self, world: &World) -> Vec<Spell<'_>> {
        let spell = |partition| {
            let periods = self.replication.periods(partition);
            let thin = periods.filter(|(period, _)| period.leader.is_some() && period.isr.len() < period.replicas);
            let stretches: Vec<_> = thin.map(|(period, span)| Stretch { period, span, dead_leader: None }).collect();
            Spell::of(partition, false, &stretches, world.tick)
        };
        self.replication.partitions().filter_map(spell).collect()
    }

    pub(super) fn report_spells(&self, world: &World, mut kinds: [&[Spell<'_>]; 2], findings: &mut Findings) {
        // Kafka's own partitions come last, so that they are left out if the others tell of the same fault.
        kinds.sort_by_key(|spells| are_internal(spells));
        for spells in kinds {
            self.report_worst(world, spells, findings);
        }
    }

    fn report_worst(&self, world: &World, spells: &[Spell<'_>], findings: &mut Findings) {
        // These have a finding that says more.
        let is_outage = |it: &&Finding| {
            use Cause::*;
            matches!(it.cause, NoLeader { .. } | AllReplicasDown | QuorumLost { .. } | BelowMinInSync { .. })
        };
        let told: BTreeSet<_> = findings.iter().filter(is_outage).flat_map(|it| it.partitions.clone()).collect();
        let is_single_replica_told = findings
            .iter()
            .flat_map(|finding| &finding.origins)
            .any(|origin| matches!(origin.cause, Cause::WasOffline { replicas: 1, .. }));
        // Kafka's own partitions are many, and usually share the fate of the others.
        let is_internal = are_internal(spells);
        let is_untold = |spell: &&Spell<'_>| spell.ongoing_ms.is_none() || !told.contains(&spell.partition);
        let untold = || spells.iter().filter(is_untold).filter(|it| it.partition.topic.is_internal() == is_internal);
        for kind in [FindingKind::Warning, FindingKind::Note] {
            let spells = || untold().filter(|spell| spell.kind() == kind);
            let Some(spell) = spells().min_by_key(|spell| (spell.worst.period.isr.len(), -spell.ms)) else { continue };
            let Stretch { period, ref span, dead_leader } = spell.worst;
            let faults = match dead_leader {
                Some(fault) => vec![fault],
                None => period.behind_absences(span.end.min(world.tick), &self.faults),
            };
            let origins: Vec<_> = faults.into_iter().map(|id| self.faults.origin(id)).collect();
            let anomaly = spell.anomaly(world);
            let is_named = |event| findings.iter().any(|it| it.events().iter().any(|(named, _)| *named == event));
            let says_more = matches!(anomaly, Anomaly::Offline { no_failover: Some(_), .. }) && !is_single_replica_told;
            if (is_internal || kind == FindingKind::Note && !says_more)
                && !origins.is_empty()
                && origins.iter().all(|it| is_named(it.event))
            {
                continue;
            }
            let since = dead_leader.map_or(period.since, |fault| self.faults.start(fault));
            let reason = Cause::Signal(anomaly).at(since);
            let finding = findings.entry(kind, None, reason);
            finding.partitions.extend(spells().map(|spell| spell.partition));
            finding.trace(reason, origins);
        }
    }
}
