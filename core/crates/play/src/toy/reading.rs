//! The numbers that a toy's goal, captions and readout can name. `docs/dev/scenes.md` lists them.

use super::expression::Value;
use super::simulation::{SAMPLE_MS, Simulation};
use crate::ids::{ConsumerIndex, Endpoint, GroupId, Offset, RecordId, Tick};
use crate::narration::duration;
use crate::queries::{Health, live_position, metadata, read_source, readable_replica, records_from, records_to_read};
use crate::state::Role;
use crate::world::{Body, PartitionView, Process};

/// How far back `growth` looks.
const GROWTH_MS: i64 = 6_000;
/// For how long something that has happened counts as recent.
pub(super) const RECENT_MS: i64 = 6_000;
/// A member that has worked on one poll for longer than this counts as busy.
const BUSY_MS: i64 = 1_000;

impl Simulation {
    /// `None` for an unknown name.
    pub(super) fn read(&self, name: &str) -> Option<Value> {
        if let Some(ms) = self.read_duration(name) {
            return Some(Value { number: ms, text: duration(ms) });
        }
        let number = self.read_writes(name).or_else(|| self.read_brokers(name)).or_else(|| self.read_readers(name));
        number.or_else(|| self.read_features(name)).map(Value::from)
    }

    fn read_duration(&self, name: &str) -> Option<i64> {
        let (orders, now) = (&self.tally.orders, self.now());
        let latest = || orders.iter().rfind(|it| it.settled_at.is_some() && !it.has_failed);
        Some(match name {
            "wait" => self.tally.pending().take(1).chain(latest()).map(|it| it.wait_ms(now)).max().unwrap_or(0),
            "longest-wait" => orders.iter().rev().take(20).map(|it| it.wait_ms(now)).max().unwrap_or(0),
            _ => return None,
        })
    }

    fn read_writes(&self, name: &str) -> Option<i64> {
        let (counts, tally) = (self.cluster.summarizer().counts(), &self.tally);
        let count = match name {
            "acknowledged" => counts.acknowledged,
            "refused" => counts.failed,
            "lost" => counts.lost,
            "pending" => tally.pending().count(),
            "unsent" => self.unsent().len(),
            "dropped" => tally.abandoned.iter().filter(|id| !self.has_left_the_writer(**id)).count(),
            "ended" => usize::from(crate::queries::is_down(self.world(), self.writer) && !self.is_restarting()),
            "flushing" => usize::from(tally.is_flushing),
            "batch" => tally.batches.back().map_or(0, |(_, size)| *size),
            _ => return None,
        };
        Some(count as i64)
    }

    fn read_brokers(&self, name: &str) -> Option<i64> {
        let (view, world) = (self.partition(), self.world());
        let in_state = |is_it: fn(Process) -> bool| world.brokers.values().filter(|it| is_it(it.process)).count();
        let up = || view.brokers().filter(|it| it.node.process == Process::Up);
        let followers = || up().filter(|it| matches!(it.replica.role, Role::Follower(_)));
        let acknowledged_end = || view.state.ledger.acknowledged.values().max().map_or(Offset(0), |it| it.plus(1));
        let count = match name {
            "faults" => super::faults::present(world).len(),
            "brokers" => world.brokers.len(),
            "down" => in_state(|it| matches!(it, Process::Down { .. })),
            "frozen" => in_state(|it| it == Process::Frozen),
            "in-sync" => metadata(view).map_or(0, |it| it.partition.isr.len()),
            "leaders" => up().filter(|it| matches!(it.replica.role, Role::Leader(_))).count(),
            "controllers" => usize::from(world.active_controller().is_some()),
            "partitions" => world.partitions_of_users().len(),
            "unaware" => followers().filter(|it| it.replica.high_watermark < acknowledged_end()).count(),
            "exposed" => followers().filter(|it| it.replica.log.log_end() < acknowledged_end()).count(),
            "cuts" => self.tally.cuts.values().filter(|at| self.is_recent(**at)).count(),
            "leader" => return Some(view.leader().map_or(0, |(it, _)| it.id.0.into())),
            "flushed" => return Some(view.brokers().next().map_or(0, |it| it.replica.disk.flushed.0)),
            "records" => return Some(self.length()),
            "cleaned" => return Some(self.cleaned_to),
            "inputs" => return Some(log_end(view)),
            "outputs" => return Some(self.partitions().nth(1).map_or(0, log_end)),
            "doubles" => self.partitions().map(|view| doubles(view).len()).sum(),
            _ => return None,
        };
        Some(count as i64)
    }

    fn read_readers(&self, name: &str) -> Option<i64> {
        let (view, world) = (self.partition(), self.world());
        let backlogs = || self.partitions().map(|view| self.backlog(view));
        let running = || world.consumers.values().filter(|it| it.process() == Process::Up);
        let newest = || self.tally.reads.values().next_back().filter(|_| self.tally.reads.len() > 1);
        let count = match name {
            "backlog" => return backlogs().max(),
            "growth" => return Some(self.growth()),
            "margin" => return Some(self.next_to_process(view).0 - log_start(view)),
            "reader" => return Some(self.reader_of(view).map_or(0, |id| id.0.into())),
            "reader-output" => {
                let mut own = world.producers.keys().filter(|id| world.handler_with(**id).is_some());
                own.find(|id| world.handler_with(**id) == self.reader_of(view)).map_or(0, |id| id.0.into())
            }
            "old" => newest().map_or(0, |it| it.old),
            "readers" => world.consumers.len(),
            "frozen-readers" => world.consumers.values().filter(|it| it.process() == Process::Frozen).count(),
            "busy" => running().filter(|it| it.busy_until > self.now().plus_ms(BUSY_MS)).count(),
            "stopped" => {
                self.partitions().filter(|it| it.id.topic == view.id.topic && self.reader_of(*it).is_none()).count()
            }
            "rows" => world.consumers.values().next().map_or(0, |it| it.table.len()),
            "skipped" => self.cluster.summarizer().counts().skipped,
            "skipping" => usize::from(self.tally.skipped_at.is_some_and(|at| self.is_recent(at))),
            _ => return None,
        };
        Some(count as i64)
    }

    fn read_features(&self, name: &str) -> Option<i64> {
        let (view, world, summarizer) = (self.partition(), self.world(), self.cluster.summarizer());
        let done = || {
            let of_groups = world.groups().into_iter().map(|group| summarizer.processed_by(group, None));
            of_groups.sum::<usize>() + summarizer.share_outcomes("g1", None).accepted
        };
        let is_remote = |id: &&ConsumerIndex| {
            read_source(view, **id).is_some_and(|it| world.zone_of(it.into()) != world.zone_of((**id).into()))
        };
        let count = match name {
            "undone" => summarizer.counts().acknowledged.saturating_sub(done()),
            "late" => summarizer.late_records(),
            "remote-readers" => world.consumers.keys().filter(is_remote).count(),
            "cross-zone" => return Some(world.features().map_or(0, |it| it.cross_zone.consume as i64)),
            "replicas" => metadata(view).map_or(0, |it| it.partition.replicas.len()),
            "local-start" => return Some(view.leader().map_or(0, |(it, _)| it.replica.log.local_start().0)),
            "new-start" => return Some(self.tally.rebuilt_at),
            "compacted" => usize::from(metadata(view).and_then(|it| it.log).is_some_and(|it| it.cleanup.compacts())),
            _ => return None,
        };
        Some(count as i64)
    }

    pub(super) fn is_recent(&self, at: Tick) -> bool {
        self.now().0 - at.0 < RECENT_MS
    }

    /// The orders that haven't left the writer.
    pub(super) fn unsent(&self) -> Vec<RecordId> {
        let views = self.world().producer_views(self.writer);
        views.flat_map(|view| view.unsent().map(|(id, _)| *id)).collect()
    }

    /// Whether an order is in a log, or on its way to one.
    fn has_left_the_writer(&self, id: RecordId) -> bool {
        let network = &self.world().network;
        let moving =
            network.on_the_way.values().map(|it| &it.message).filter(|it| !network.cut.contains_key(&it.link()));
        let carries = |body: &Body| matches!(body, Body::Produce { batch, .. } if batch.names.contains(&id));
        moving.flat_map(|it| it.parts()).any(|(_, body)| carries(body))
            || self.partition().brokers().any(|it| it.log.batches().any(|batch| batch.names.contains(&id)))
    }

    pub(super) fn length(&self) -> i64 {
        readable_replica(self.partition()).map_or(0, |(_, it)| records_from(&it.log, Offset(0)).count() as i64)
    }

    /// The group of the script's first consumer.
    fn group(&self) -> Option<GroupId> {
        self.world().consumers.values().next().map(crate::world::Consumer::group)
    }

    /// The running member of that group that reads a partition.
    pub(super) fn reader_of(&self, view: PartitionView<'_>) -> Option<ConsumerIndex> {
        let GroupId::Named(group) = self.group()? else { return self.world().consumers.keys().next().copied() };
        let lane = self.world().lane(group, view.id);
        lane.readers().rfind(|id| Health::of(self.world(), Endpoint::Consumer(*id)) == Health::Up)
    }

    /// Where a consumer's unfinished work in a partition begins.
    pub(super) fn place_of(&self, view: PartitionView<'_>, id: ConsumerIndex) -> Option<Offset> {
        let position = live_position(view, id)?;
        let mut tasks = self.cluster.summarizer().unprocessed(id);
        Some(tasks.find(|(partition, _)| *partition == view.id).map_or(position, |(_, offset)| offset))
    }

    /// The same for the group, whoever goes on from there.
    pub(super) fn next_to_process(&self, view: PartitionView<'_>) -> Offset {
        let members = self.world().consumers.values().filter(|it| Some(it.group()) == self.group());
        let committed = self.group().and_then(|group| view.state.committed.get(&group).copied());
        members.filter_map(|it| self.place_of(view, it.id)).max().or(committed).unwrap_or(Offset(log_start(view)))
    }

    pub(super) fn backlog(&self, view: PartitionView<'_>) -> i64 {
        self.group().map_or(0, |_| records_to_read(view, self.next_to_process(view)) as i64)
    }

    /// By how much the fastest-growing backlog has grown lately. Each end is the least of a second's samples, so that
    /// an order that is just passing through doesn't count.
    fn growth(&self) -> i64 {
        let least = |index: usize, ms_ago: i64| {
            let samples = self.samples.iter().rev().skip((ms_ago / SAMPLE_MS) as usize).take(4);
            samples.map(|it| it.backlogs.get(index).copied().unwrap_or(0)).min().unwrap_or(0)
        };
        (0..self.partitions().count()).map(|index| least(index, 0) - least(index, GROWTH_MS)).max().unwrap_or(0)
    }
}

fn log_start(view: PartitionView<'_>) -> i64 {
    readable_replica(view).map_or(0, |(_, it)| it.log.log_start.0)
}

fn log_end(view: PartitionView<'_>) -> i64 {
    readable_replica(view).map_or(0, |(_, it)| it.log.log_end().0)
}

/// The offsets of the records that stem from the same order as an earlier one.
fn doubles(view: PartitionView<'_>) -> Vec<Offset> {
    let Some((_, replica)) = readable_replica(view) else { return Vec::new() };
    let mut seen = std::collections::BTreeSet::new();
    let records = replica.log.batches().flat_map(|batch| batch.offsets_and_names());
    records.filter(|(_, id)| !seen.insert(view.world.origin_of(*id))).map(|(offset, _)| offset).collect()
}
