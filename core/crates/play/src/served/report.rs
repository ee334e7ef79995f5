//! A served run's summary, as data and in words.

use std::collections::BTreeMap;
use std::fmt;
use std::ops::RangeInclusive;
use std::sync::Arc;

use super::{BrokerStatus, ClientTotals, GroupStatus, Loss, Observer, TransactionStatus, status};
use crate::ids::{BrokerId, GroupId, Names, Offset, PartitionId, Tick};
use crate::narration::printable::{NAME_CHARS_MAX, printable, printable_start};
use crate::rules::election::Registration;
use crate::words::{FindingText, count, counted, duration};
use crate::world::World;

/// The text has this many clients, and this many records of each loss. It has every lost offset.
const PRINTED_MAX: usize = 20;

/// It owns its data, so it can be printed while the cluster runs on.
#[derive(Clone, Debug)]
pub struct Report {
    pub started: Tick,
    pub now: Tick,
    pub names: Names,
    pub acknowledged: usize,
    pub fetched: usize,
    pub lost: usize,
    pub losses: Vec<Loss>,
    /// Whether one without a leader has lost records is only decided when it gets one.
    pub partitions: Vec<(PartitionId, Option<Leader>)>,
    pub clients: Vec<(Arc<str>, ClientTotals)>,
    pub offsets: Vec<GroupOffset>,
    pub registrations: BTreeMap<PartitionId, Registration>,
    pub brokers: Vec<BrokerStatus>,
    pub groups: Vec<GroupStatus>,
    pub transactions: Vec<TransactionStatus>,
}

#[derive(Clone, Copy, Debug)]
pub struct Leader {
    pub broker: BrokerId,
    pub high_watermark: Offset,
}

#[derive(Clone, Debug)]
pub struct GroupOffset {
    pub group: String,
    pub partition: PartitionId,
    pub committed: Offset,
    /// Unknown without a leader.
    pub lag: Option<i64>,
}

impl Observer {
    #[must_use]
    pub fn report(&self, world: &World, now: Tick) -> Report {
        let (losses, partitions) = (self.ledger.losses(world), world.partitions_of_users());
        let mut offsets: Vec<_> =
            partitions.iter().flat_map(|id| group_offsets(world, *id, self.leader(world, *id))).collect();
        offsets.sort_by(|a, b| a.group.cmp(&b.group));
        Report {
            started: self.started,
            now,
            names: world.names().clone(),
            acknowledged: self.ledger.acknowledged,
            fetched: self.traffic.fetched,
            lost: self.ledger.lost(),
            losses,
            registrations: partitions.iter().filter_map(|id| Some((*id, world.registration(*id)?.clone()))).collect(),
            brokers: status::brokers(world),
            groups: self.groups(world),
            transactions: status::transactions(world),
            partitions: partitions.into_iter().map(|id| (id, self.leader(world, id))).collect(),
            clients: self.traffic.clients.iter().map(|(name, it)| (Arc::clone(name), it.totals.clone())).collect(),
            offsets,
        }
    }

    /// A deposed leader doesn't count, even if its successor is down.
    fn leader(&self, world: &World, partition: PartitionId) -> Option<Leader> {
        let (broker, replica) = world.leader_of(partition)?;
        let is_latest = self.ledger.latest_leader(partition).is_none_or(|latest| latest == broker);
        is_latest.then_some(Leader { broker, high_watermark: replica.high_watermark })
    }
}

fn group_offsets(world: &World, partition: PartitionId, leader: Option<Leader>) -> impl Iterator<Item = GroupOffset> {
    world.partition(partition).state.committed.iter().filter_map(move |(group, &committed)| {
        let GroupId::Named(group) = group else { return None };
        let lag = leader.map(|it| it.high_watermark.0.saturating_sub(committed.0).max(0));
        Some(GroupOffset { group: world.names().resolve(group), partition, committed, lag })
    })
}

/// "3 to 7, 9".
pub(super) fn offset_list(offsets: &[RangeInclusive<i64>]) -> String {
    let range = |it: &RangeInclusive<i64>| match (it.start(), it.end()) {
        (first, last) if first == last => first.to_string(),
        (first, last) => format!("{first} to {last}"),
    };
    offsets.iter().map(range).collect::<Vec<_>>().join(", ")
}

impl fmt::Display for ClientTotals {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&count(self.requests.iter().map(|it| it.count).sum::<usize>(), "request"))?;
        if self.sent > 0 {
            write!(f, ", {} sent, {} acknowledged", count(self.sent, "record"), counted(self.acknowledged as u64))?;
        }
        if self.fetched > 0 {
            write!(f, ", {} fetched", count(self.fetched, "record"))?;
        }
        f.write_str(".")
    }
}

impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [fetched, lost] = [self.fetched, self.lost].map(|it| counted(it as u64));
        writeln!(f, "Summary: {} acknowledged, {fetched} fetched, {lost} lost.", count(self.acknowledged, "record"))?;
        for (name, totals) in self.clients.iter().take(PRINTED_MAX) {
            writeln!(f, "  Client {}: {totals}", printable_start(name, NAME_CHARS_MAX))?;
        }
        if self.clients.len() > PRINTED_MAX {
            writeln!(f, "  Further clients aren't listed.")?;
        }
        for offsets in self.offsets.chunk_by(|a, b| a.group == b.group) {
            let lag = offsets.iter().try_fold(0, |sum, it| Some(it.lag?.unsigned_abs().saturating_add(sum)));
            writeln!(
                f,
                "  Group {}: committed lag {}. What it skipped or repeated is unknown.",
                printable(&offsets[0].group),
                lag.map_or("unknown".into(), counted)
            )?;
        }
        for group in &self.groups {
            let repeats: u64 = group.refetched.iter().flatten().map(|(_, it)| it.count).sum();
            if repeats > 0 {
                writeln!(f, "  Group {} fetched {} again.", printable(&group.name), count(repeats, "record"))?;
            }
        }
        let leaderless = self.partitions.iter().filter(|(_, leader)| leader.is_none());
        let leaderless: Vec<_> = leaderless.map(|(id, _)| self.names.resolve(id)).collect();
        if !leaderless.is_empty() {
            writeln!(f, "There is no leader for {}. The next one may lack records.", leaderless.join(", "))?;
        } else if self.lost == 0 {
            writeln!(f, "No acknowledged record was lost.")?;
        }
        for loss in &self.losses {
            let FindingText { label, text, settings } = loss.describe(&self.names);
            writeln!(f, "\n{label}: {text}")?;
            writeln!(f, "  Time: {} after the start", duration(loss.finding.tick.0 - self.started.0))?;
            settings.iter().try_for_each(|settings| writeln!(f, "  {settings}"))?;
            writeln!(f, "  Offsets: {}", offset_list(&loss.offsets))?;
            loss.records.iter().take(PRINTED_MAX).try_for_each(|record| writeln!(f, "    {record}"))?;
            if loss.finding.records > PRINTED_MAX {
                writeln!(f, "    …")?;
            }
        }
        Ok(())
    }
}
