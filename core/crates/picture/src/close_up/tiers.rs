//! A partition's segments on each broker's disk and in the remote store, on one ruler.

use std::ops::Range;

use super::{Body, Scene, consumers, size};
use crate::cluster::{Health, KeyHash, Note, Target, Tone, log_size_bytes, readable_replica, records_from};
use crate::ids::{BrokerId, Offset};
use crate::narration::count;
use crate::queries::{live_position, read_source};
use crate::summary::TierCounts;
use crate::world::{Consumer, ReplicaLog};

/// The ruler grows by this many offsets at a time, and leaves out the oldest beyond its maximum.
const RULER_STEP: i64 = 6;
const RULER_MAX: i64 = 180;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tiers {
    pub log: Body,
    pub ruler: Range<i64>,
    pub brokers: Vec<Shelf>,
    /// The leader's index in `brokers`.
    pub leader: Option<usize>,
    pub store: Option<Shelf>,
    pub readers: Vec<Reader>,
}

/// A disk or the store.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Shelf {
    pub body: Body,
    pub usage: String,
    pub segments: Vec<Segment>,
    /// What a broker has left to the store.
    pub offloaded: Range<i64>,
    /// What a follower has yet to copy.
    pub missing: Range<i64>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Segment {
    pub offsets: Range<i64>,
    pub records: Vec<(i64, Option<KeyHash>)>,
    /// It is the active one, or is still being copied.
    pub is_open: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reader {
    pub body: Body,
    /// `None` while it is down.
    pub position: Option<i64>,
    /// Its next record comes from the store.
    pub is_remote: bool,
}

/// The part of a segment that is on the ruler.
fn segment(log: &ReplicaLog, offsets: Range<Offset>, first: i64, is_open: bool) -> Option<Segment> {
    let offsets = Some(offsets.start.0.max(first)..offsets.end.0).filter(|it| !it.is_empty())?;
    let records = records_from(log, Offset(offsets.start)).map(|(_, it)| (it.offset.0, KeyHash::of(it)));
    Some(Segment { records: records.take_while(|(at, _)| *at < offsets.end).collect(), offsets, is_open })
}

impl Scene<'_> {
    pub(super) fn tiers(self) -> Tiers {
        let logs = || self.replicas().iter().filter_map(|id| Some(&self.view.state.replicas.get(id)?.log));
        let end = (logs().map(|log| log.log_end().0).max().unwrap_or(0) + RULER_STEP - 1) / RULER_STEP * RULER_STEP;
        let start = readable_replica(self.view).map_or(0, |(_, replica)| replica.log.log_start.0);
        // A short log keeps the place of what retention has deleted.
        let first = (start / RULER_STEP * RULER_STEP).min(end - RULER_MAX / 3).max(end - RULER_MAX).max(0);
        Tiers {
            log: self.log(),
            ruler: first..end.max(first + 2 * RULER_STEP),
            brokers: self.shown_brokers().map(|id| self.disk(id, first)).collect(),
            leader: self.shown_brokers().position(|id| Some(id) == self.leader()),
            store: self.store(first),
            readers: consumers(self.view).filter_map(|consumer| self.reader(consumer)).collect(),
        }
    }

    fn disk(self, id: BrokerId, first: i64) -> Shelf {
        let body = self.broker(id);
        let Some(log) = self.view.state.replicas.get(&id).filter(|_| self.replicas().contains(&id)).map(|it| &it.log)
        else {
            return Shelf { body, usage: String::new(), segments: Vec::new(), offloaded: 0..0, missing: 0..0 };
        };
        let ends = log.segments.iter().skip(1).map(|next| Some(next.base)).chain([None]);
        let segments = log.segments.iter().zip(ends);
        let segments =
            segments.filter_map(|(it, end)| segment(log, it.base..end.unwrap_or(log.log_end()), first, end.is_none()));
        let source = self.view.leader().map_or(log, |(leader, _)| &leader.replica.log);
        let usage = match self.world.disk_usage(id) {
            _ if self.world.is_disk_full(id) => Note::DiskFull.to_string(),
            Some(usage) => Note::DiskUsed(usage.percent()).to_string(),
            None => size(log_size_bytes(log)),
        };
        let offloaded = log.log_start.max(source.log_start).0.max(first)..log.local_start().0;
        let missing = log.log_end().max(source.local_start()).0.max(first)..source.log_end().0;
        let is_late = self.source().age_ms(self.view.id, Offset(missing.start)) > crate::cluster::LAGGING_MS;
        Shelf { body, usage, segments: segments.collect(), offloaded, missing: if is_late { missing } else { 0..0 } }
    }

    fn store(self, first: i64) -> Option<Shelf> {
        self.world.tier_config(self.view.id.topic)?;
        let (log, remote) = (&readable_replica(self.view)?.1.log, self.world.remote_log(self.view.id));
        let copied = || remote.into_iter().flat_map(|it| &it.segments);
        let copying = remote.and_then(|it| it.copying).map(|copy| (copy.segment, true));
        let mut segments: Vec<Segment> = Vec::new();
        for (it, is_open) in copied().map(|it| (*it, false)).chain(copying) {
            // Two leaders may have copied the same offsets.
            let first = segments.last().map_or(first, |last| last.offsets.end);
            segments.extend(segment(log, it.base..it.end.min(log.log_end()), first, is_open));
        }
        let mut body = Body::new(Target::RemoteStore, "remote store".into());
        if !self.world.features()?.store.is_up {
            body = Body { health: Health::Crashed, ..body }.saying("down", Tone::Danger);
        }
        let usage = size(copied().map(|it| it.size_bytes).sum());
        Some(Shelf { body, usage, segments, offloaded: 0..0, missing: 0..0 })
    }

    fn reader(self, consumer: &Consumer) -> Option<Reader> {
        self.view.place(consumer.id).filter(|it| it.assigned && !it.awaits_reset())?;
        let position = live_position(self.view, consumer.id);
        let log = read_source(self.view, consumer.id).and_then(|id| Some(&self.view.state.replicas.get(&id)?.log));
        let is_remote = log.zip(position).is_some_and(|(log, at)| (log.log_start..log.local_start()).contains(&at));
        let (status, tone) = match (is_remote, self.world.features().is_none_or(|it| it.store.is_up)) {
            (true, true) => ("needs the store", Tone::Warning),
            (true, false) => ("needs the store", Tone::Danger),
            (false, _) => ("reads from disk", Tone::Quiet),
        };
        Some(Reader { body: self.body(consumer.id).saying(status, tone), position: position.map(|at| at.0), is_remote })
    }

    pub(super) fn tiers_caption(self) -> String {
        let mut counts = TierCounts::default();
        counts.add(self.view);
        let TierCounts { only_remote, both, only_local } = counts;
        match self.world.tier_config(self.view.id.topic).and(self.world.features()) {
            None => "Every replica needs the whole log on its own disk.".into(),
            Some(it) if !it.store.is_up => "The store is down, so new segments have to stay on the disks.".into(),
            _ if only_remote > 0 => format!(
                "The log has {}, and the leader keeps {} on its disk.",
                count(only_remote + both + only_local, "record"),
                both + only_local
            ),
            _ if both > 0 => format!("The store has a copy of {}.", count(both, "record")),
            _ if readable_replica(self.view).is_some_and(|(_, it)| it.log.log_start > Offset::ZERO) => {
                "The store has none of the log's records.".into()
            }
            _ => "Nothing has been copied to the store yet.".into(),
        }
    }
}

fn span(offsets: &Range<i64>, what: &str) -> String {
    match offsets.end - offsets.start {
        ..=0 => String::new(),
        1 => format!("offset {} {what}", offsets.start),
        _ => format!("offsets {} to {} {what}", offsets.start, offsets.end - 1),
    }
}

impl Tiers {
    pub(super) fn describe(&self) -> Vec<String> {
        let shelves =
            self.brokers.iter().chain(&self.store).map(|Shelf { body, usage, segments, offloaded, missing }| {
                let held = segments.first().zip(segments.last()).map_or(0..0, |(a, z)| a.offsets.start..z.offsets.end);
                let held = span(&held, &format!("in {}", count(segments.len(), "segment")));
                body.describe([
                    usage.clone(),
                    held,
                    span(offloaded, "left to the store"),
                    span(missing, "still to copy"),
                ])
            });
        shelves
            .chain(self.readers.iter().map(|it| it.body.describe(it.position.map(|at| format!("position {at}")))))
            .collect()
    }
}
