//! Each partition's history: its leaders, why replicas left its ISR, and when its followers got its records.

use std::collections::{BTreeMap, VecDeque};
use std::ops::Range;

use rpds::ListSync;

use super::cluster::Cluster;
use super::faults::{Fault, FaultId, Faults, Holdup, Hop, RECOVERY_MS, explains, length_ms, main_holdup, overlap};
use super::finding::{Origin, Stamp};
use super::{Cause, partition_of};
use crate::command::Link;
use crate::event::{ClusterEvent, ControllerEvent, Event, EventKind, ReplicaEvent};
use crate::ids::{BrokerId, BrokerSet, Endpoint, Offset, PartitionId, Tick};
use crate::rules::election::Registration;
use crate::state::first_partitions;
use crate::waits::eligible;
use crate::world::{MetadataRecord, SESSION_TIMEOUT_MS};

/// A follower needs one fetch to get a record, and another to say so.
const FETCHES_PER_RECORD: i64 = 2;
/// How many of a follower's advances are kept. A wait is explained when it ends, so only the last few matter.
const ADVANCES_MAX: usize = 8;

/// A partition from one change by the controller to the next.
#[derive(Clone, Debug)]
pub(super) struct Period {
    pub since: Stamp,
    pub leader: Option<BrokerId>,
    pub isr: BrokerSet,
    /// Without those that a reassignment is adding.
    pub replicas: usize,
    /// The replicas that this change took out of the ISR, unless it also unassigned them.
    pub removed: BrokerSet,
    /// Who may lead.
    pub eligible: BrokerSet,
    /// Why it takes no `acks=all` writes.
    outage: Option<Cause>,
    /// The first to leave is first. Without a leader, every replica is absent.
    absent: Vec<Absence>,
}

#[derive(Clone, Copy, Debug)]
struct Absence {
    broker: BrokerId,
    since: Tick,
    /// Whom it has to reach in order to return.
    controller: Endpoint,
    fault: Option<FaultId>,
}

#[derive(Clone, Debug, Default)]
struct History {
    /// Newest first.
    periods: ListSync<Period>,
    /// The ISR that the leader has asked for.
    proposed: Option<BrokerSet>,
    /// The offsets that each follower has reported, and when. Oldest first.
    advances: BTreeMap<BrokerId, VecDeque<(Range<Offset>, Tick)>>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Replication {
    partitions: BTreeMap<PartitionId, History>,
    lag_max_ms: i64,
    /// When each broker was last unfenced, unless that was at the start.
    unfenced: BTreeMap<BrokerId, Tick>,
}

impl Replication {
    pub(super) fn push(&mut self, event: &Event, cluster: &Cluster, faults: &Faults) {
        match event.kind {
            EventKind::Cluster(ClusterEvent::ClusterStarted(ref settings)) => {
                self.lag_max_ms = settings.lag_max_ms.into();
                for (partition, replicas) in first_partitions(settings) {
                    self.record(partition, Period::new(event, &Registration::created(replicas)));
                }
            }
            EventKind::Controller(ControllerEvent::MetadataAppended { controller, ref record, .. }) => {
                match &**record {
                    MetadataRecord::Partition(partition) | MetadataRecord::PartitionChange { partition, .. } => {
                        self.change(event, (controller.into(), partition), cluster, faults);
                    }
                    MetadataRecord::BrokerRegistrationChange { broker, fenced: false, .. } => {
                        self.unfenced.insert(*broker, event.tick);
                    }
                    _ => {}
                }
            }
            EventKind::Controller(ControllerEvent::TopicDeleted { topic, .. }) => {
                // Whatever was wrong with its partitions ends here.
                let deleted: Vec<_> = self.partitions.keys().copied().filter(|id| id.topic == topic).collect();
                for partition in deleted {
                    self.record(partition, Period::new(event, &Registration::created(Vec::new())));
                }
            }
            EventKind::Replica(ReplicaEvent::IsrProposed { isr, .. }) => self.history(event).proposed = Some(isr),
            EventKind::Replica(ReplicaEvent::FollowerNoted { follower, log_end, .. }) => {
                let advances = self.history(event).advances.entry(follower).or_default();
                while advances.pop_back_if(|(offsets, _)| offsets.end > log_end).is_some() {}
                let known = advances.back().map(|(offsets, _)| offsets.end);
                if known < Some(log_end) {
                    let kept = if faults.is_empty() { 0 } else { ADVANCES_MAX - 1 };
                    advances.drain(..advances.len().saturating_sub(kept));
                    advances.push_back((known.unwrap_or(Offset::ZERO)..log_end, event.tick));
                }
            }
            _ => {}
        }
    }

    fn history(&mut self, event: &Event) -> &mut History {
        self.partitions.entry(partition_of(event)).or_default()
    }

    fn record(&mut self, partition: PartitionId, period: Period) {
        self.partitions.entry(partition).or_default().periods.push_front_mut(period);
    }

    fn change(
        &mut self,
        event: &Event,
        (controller, now): (Endpoint, &Registration),
        cluster: &Cluster,
        faults: &Faults,
    ) {
        let (partition, mut period) = (partition_of(event), Period::new(event, now));
        let is_proposal = self.history(event).proposed.take_if(|isr| *isr == period.isr).is_some();
        let before = self.periods(partition).next().map(|(before, _)| before);
        let is_absent = |broker: &BrokerId| now.leader.is_none() || !now.isr.contains(broker);
        period.absent = before.map(|before| before.absent.clone()).unwrap_or_default();
        period.absent.retain(|absence| is_absent(&absence.broker) && now.replicas.contains(&absence.broker));
        for broker in now.replicas.iter().copied().filter(is_absent) {
            let has_left = before.is_some_and(|before| before.isr.contains(broker));
            if has_left && !now.isr.contains(&broker) {
                period.removed = period.removed.with(broker);
            }
            if period.absent.iter().any(|absence| absence.broker == broker) {
                continue;
            }
            let fault = match now.leader.filter(|_| is_proposal && has_left) {
                Some(leader) => {
                    let lag = event.tick.plus_ms(-self.lag_max_ms)..event.tick;
                    main_holdup(faults.holdups(&fetch_path(broker, leader), &lag, FETCHES_PER_RECORD), &lag)
                }
                None => {
                    let unfenced = self.unfenced.get(&broker).copied().unwrap_or(Tick::ZERO);
                    why_fenced(broker, controller, &(unfenced..event.tick), faults)
                }
            };
            period.absent.push(Absence { broker, since: event.tick, controller, fault });
        }
        let (in_sync, replicas) = (now.isr.len(), now.replicas.len());
        let min_in_sync = replicas.min(cluster.topic(partition.topic).settings.min_in_sync.into());
        period.outage = match now.leader {
            None => Some(Cause::WasOffline { partition, replicas }),
            Some(_) => (in_sync < min_in_sync).then_some(Cause::WasBelowMinInSync { partition, in_sync, min_in_sync }),
        };
        self.record(partition, period);
    }

    pub(super) fn partitions(&self) -> impl Iterator<Item = PartitionId> {
        self.partitions.keys().copied()
    }

    /// Newest first, each with its span. The newest has no end.
    pub(super) fn periods(&self, partition: PartitionId) -> impl Iterator<Item = (&Period, Range<Tick>)> {
        let periods = self.partitions.get(&partition).into_iter().flat_map(|history| &history.periods);
        periods.scan(Tick(i64::MAX), |end, period| {
            Some((period, period.since.tick..std::mem::replace(end, period.since.tick)))
        })
    }

    /// Each with its part of the wait.
    fn during(&self, partition: PartitionId, wait: &Range<Tick>) -> impl Iterator<Item = (&Period, Range<Tick>)> {
        let parts = self.periods(partition).take_while(|(_, span)| span.end > wait.start);
        parts.map(|(period, span)| (period, overlap(&span, wait))).filter(|(_, part)| !part.is_empty())
    }

    pub(super) fn created(&self, partition: PartitionId) -> Option<Stamp> {
        let periods = self.periods(partition).take_while(|(period, _)| period.replicas > 0);
        Some(periods.last()?.0.since)
    }

    pub(super) fn at(&self, partition: PartitionId, at: Stamp) -> Option<&Period> {
        self.periods(partition).map(|(period, _)| period).find(|period| period.since <= at)
    }

    /// An outage of the partition that explains a wait. Too small an ISR only counts if that `needs_replication`.
    pub(super) fn outage(&self, partition: PartitionId, wait: &Range<Tick>, needs_replication: bool) -> Option<Origin> {
        self.during(partition, wait).find_map(|(period, part)| {
            let blocks = (needs_replication || period.leader.is_none()) && explains(length_ms(&part), wait);
            Some(period.outage.filter(|_| blocks)?.at(period.since).into())
        })
    }

    /// What was between a client and whoever led at the time.
    pub(super) fn leader_holdups(
        &self,
        (client, partition): (Endpoint, PartitionId),
        wait: &Range<Tick>,
        faults: &Faults,
    ) -> Vec<Holdup> {
        let holdups = self.during(partition, wait).filter_map(|(period, part)| {
            let path = [Hop::between(client, period.leader?), vec![Hop::Listener(period.leader?)]].concat();
            Some(faults.holdups(&path, &part, 1))
        });
        holdups.flatten().collect()
    }

    /// The in-sync followers that had yet to report this offset, each with its leader and its part of the wait.
    pub(super) fn lacking(
        &self,
        (partition, offset): (PartitionId, Offset),
        wait: &Range<Tick>,
    ) -> Vec<([BrokerId; 2], Range<Tick>)> {
        let mut lacking = Vec::new();
        for (period, part) in self.during(partition, wait) {
            let Some(leader) = period.leader else { continue };
            for follower in period.isr.iter().filter(|id| *id != leader) {
                let advances = self.partitions[&partition].advances.get(&follower);
                let until = match advances.into_iter().flatten().find(|(offsets, _)| offset < offsets.end) {
                    Some((offsets, at)) if offsets.contains(&offset) => part.end.min(*at),
                    // It has reported much more since.
                    Some(_) => continue,
                    None => part.end,
                };
                lacking.extend((part.start < until).then_some(([follower, leader], part.start..until)));
            }
        }
        lacking
    }

    /// What kept the high watermark from passing this offset.
    pub(super) fn follower_holdups(
        &self,
        position: (PartitionId, Offset),
        wait: &Range<Tick>,
        faults: &Faults,
    ) -> Vec<Holdup> {
        let holdups = |([follower, leader], part): ([BrokerId; 2], Range<Tick>)| {
            faults.holdups(&fetch_path(follower, leader), &part, FETCHES_PER_RECORD)
        };
        self.lacking(position, wait).into_iter().flat_map(holdups).collect()
    }
}

impl Period {
    fn new(event: &Event, now: &Registration) -> Self {
        let set = |ids: &[BrokerId]| ids.iter().fold(BrokerSet::EMPTY, |set, id| set.with(*id));
        Period {
            since: event.into(),
            leader: now.leader,
            isr: set(&now.isr),
            replicas: now.replicas.len() - now.adding.len(),
            removed: BrokerSet::EMPTY,
            eligible: set(&eligible(now)),
            outage: None,
            absent: Vec::new(),
        }
    }

    /// Why this replica had left the ISR.
    pub(super) fn behind_removal(&self, broker: BrokerId) -> Option<FaultId> {
        self.absent.iter().find(|absence| absence.broker == broker)?.fault
    }

    /// The same, and what else kept it out until then.
    pub(super) fn behind_absence(&self, broker: BrokerId, until: Tick, faults: &Faults) -> Vec<FaultId> {
        let Some(absence) = self.absent.iter().find(|absence| absence.broker == broker) else { return Vec::new() };
        if let Some(fault) = absence.fault.filter(|id| faults.lasts_until(*id, until)) {
            return vec![fault];
        }
        let mut path = heartbeat_path(broker, absence.controller);
        path.extend(self.leader.into_iter().flat_map(|leader| fetch_path(broker, leader)));
        // It would have needed some time to return in any case.
        let could_return = Some(until.plus_ms(-RECOVERY_MS)).filter(|time| *time > absence.since);
        let later = (faults.find_during(&(absence.since..until), |fault| fault.takes_down(broker)))
            .or_else(|| faults.blocking_since(&path, could_return?));
        absence.fault.into_iter().chain(later.filter(|later| Some(*later) != absence.fault)).collect()
    }

    /// Why replicas were missing until then. Of those that may not lead an offline partition, one that is back is
    /// only waiting for the others.
    pub(super) fn behind_absences(&self, until: Tick, faults: &Faults) -> Vec<FaultId> {
        let mut all = Vec::new();
        for Absence { broker, .. } in &self.absent {
            let is_awaited = self.leader.is_some() || self.eligible.contains(*broker);
            let own = self.behind_absence(*broker, until, faults).into_iter();
            all.extend(own.filter(|id| is_awaited || faults.lasts_until(*id, until)));
        }
        all
    }
}

pub(super) fn fetch_path(follower: BrokerId, leader: BrokerId) -> Vec<Hop> {
    [Hop::between(follower, leader), vec![Hop::Disk(follower)]].concat()
}

fn heartbeat_path(broker: BrokerId, controller: Endpoint) -> Vec<Hop> {
    let mut path = Hop::between(broker, controller);
    path.retain(|hop| *hop != Hop::Process(controller));
    path
}

/// Why the controller has just taken a broker out by itself, after it had been `unfenced` for this time.
fn why_fenced(broker: BrokerId, controller: Endpoint, unfenced: &Range<Tick>, faults: &Faults) -> Option<FaultId> {
    let (is_down, now) = (|fault: Fault| fault.takes_down(broker), unfenced.end);
    let session = now.plus_ms(-SESSION_TIMEOUT_MS)..now;
    let silence = |path: &[Hop]| main_holdup(faults.holdups(path, &session, 1), &session);
    // A heartbeat renews the session when it arrives, so a fault on the way back matters least.
    let outbound = [Hop::Process(broker.into()), Hop::Link(Link { from: broker.into(), to: controller })];
    (faults.find_active(is_down))
        .or_else(|| faults.find_during(&(now..now), |fault| fault == Fault::Fenced(broker)))
        // A broker that restarts is always fenced, whether its old session expires or it registers again.
        .or_else(|| faults.find_during(&(unfenced.start.plus_ms(1).min(now)..now), is_down))
        .or_else(|| silence(&outbound))
        .or_else(|| silence(&heartbeat_path(broker, controller)))
        .or_else(|| faults.find_during(&session, is_down))
}
