//! Which of a partition's batches are in its leader's page cache, and where each consumer's bytes come from.

use super::{Body, Scene, consumers, size};
use crate::byte_flow::ReadBytes;
use crate::cluster::byte_flow::RecentReads;
use crate::cluster::{READ_WINDOW_MS, Tone};
use crate::ids::{Endpoint, Offset};
use crate::narration::count;
use crate::queries::live_position;
use crate::world::{BrokerView, Consumer};

/// Older batches are left out.
const COLUMNS_MAX: usize = 240;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cache {
    pub broker: Body,
    pub cache_label: String,
    pub columns: Vec<Column>,
    pub readers: Vec<CacheReader>,
}

/// One batch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Column {
    pub base: i64,
    pub starts_segment: bool,
    pub is_flushed: bool,
    pub state: CacheState,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CacheState {
    Absent,
    /// It has been in the cache since it was appended.
    Written,
    /// The disk is reading it, or will be.
    Loading,
    Loaded,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CacheReader {
    pub body: Body,
    /// The column of its position, which may be one past the last. `None` while it is down.
    pub column: Option<usize>,
    /// From its position to the high watermark.
    pub lag: Option<i64>,
    /// Its last fetch did, or its current one does.
    pub needs_disk: bool,
    pub recent: ReadBytes,
    /// The same, at the time of the last `seek`.
    pub before_seek: Option<ReadBytes>,
}

impl Scene<'_> {
    pub(super) fn cache(self) -> Cache {
        let Some(leader) = self.host(self.view.id).and_then(|id| self.view.broker(id)) else {
            let (cache_label, columns, readers) = Default::default();
            return Cache { broker: self.log(), cache_label, columns, readers };
        };
        let (log, cache) = (&leader.replica.log, self.world.page_cache(leader.id));
        let batches: Vec<_> = log.batches_from(log.local_start()).collect();
        let batches = &batches[batches.len().saturating_sub(COLUMNS_MAX)..];
        let segments: Vec<Offset> = log.segments.iter().map(|segment| segment.base).collect();
        let column = |base: Offset, last| Column {
            base: base.0,
            starts_segment: segments.binary_search(&base).is_ok(),
            is_flushed: last < leader.disk.flushed,
            state: match cache.and_then(|it| it.batches.get(&(self.view.id, last))).map(|it| it.loaded_at) {
                None => CacheState::Absent,
                Some(None) => CacheState::Written,
                Some(Some(at)) if at > self.now => CacheState::Loading,
                Some(Some(_)) => CacheState::Loaded,
            },
        };
        let column_of = |offset| batches.partition_point(|batch| batch.last_offset() < offset);
        Cache {
            broker: self.broker(leader.id),
            cache_label: cache
                .map_or("no page cache".into(), |it| format!("page cache, {}", size(it.settings.capacity_bytes))),
            columns: batches.iter().map(|batch| column(batch.base_offset(), batch.last_offset())).collect(),
            readers: consumers(self.view).filter_map(|it| self.cache_reader(it, leader, &column_of)).collect(),
        }
    }

    fn cache_reader(
        self,
        consumer: &Consumer,
        leader: BrokerView<'_>,
        column_of: &dyn Fn(Offset) -> usize,
    ) -> Option<CacheReader> {
        self.view.place(consumer.id).filter(|it| it.assigned && !it.awaits_reset())?;
        let position = live_position(self.view, consumer.id);
        let (client, flow) = (Endpoint::from(consumer.id), &self.fold.bytes);
        let sum = |reads: &RecentReads, after_ms| {
            let recent = reads.of(self.view.id, client).filter(|(at, _)| at.0 > after_ms);
            recent.fold(ReadBytes::default(), |sum, (_, bytes)| sum.plus(bytes))
        };
        let is_waiting = self.world.page_cache(leader.id).is_some_and(|it| it.held.keys().any(|id| id.from == client));
        let (status, tone) = match flow.reads.of(self.view.id, client).last() {
            _ if is_waiting => ("waits for disk", Tone::Danger),
            Some((_, bytes)) if bytes.disk > 0 => ("from disk", Tone::Danger),
            Some(_) => ("from memory", Tone::Quiet),
            None => ("no reads", Tone::Quiet),
        };
        // A broker that is down has forgotten its high watermark.
        let end = if self.leader().is_some() { leader.high_watermark } else { leader.log.log_end() };
        Some(CacheReader {
            body: self.body(consumer.id).saying(status, tone),
            column: position.map(column_of),
            needs_disk: tone == Tone::Danger && position.is_some(),
            lag: position.map(|at| (end.0 - at.0).max(0)),
            recent: sum(&flow.reads, self.now.0 - READ_WINDOW_MS),
            before_seek: flow.reads_before_seek.get(&self.view.id).map(|reads| sum(reads, i64::MIN)),
        })
    }
}

impl Cache {
    pub const METERS_LABEL: &'static str = "5 s of reads";
    pub const METER_COLUMNS: [&'static str; 2] = ["before rewind", "lately"];
    pub const DISK_LABEL: &'static str = "disk";
    pub const LOADED_LABEL: &'static str = "read from disk";

    pub(super) fn caption(&self) -> String {
        match self.readers.iter().filter(|it| it.needs_disk).count() {
            0 if self.readers.iter().all(|it| it.recent.memory == 0) => "Nobody has read anything lately.".into(),
            0 if self.readers.iter().any(|it| it.recent.memory == 0) => "No consumer needs the disk.".into(),
            0 => "Everyone reads from memory.".into(),
            1 => "One consumer's latest read came from the disk.".into(),
            several => format!("{several} consumers have to share the disk."),
        }
    }

    pub(super) fn describe(&self) -> Vec<String> {
        let having = |state: &[CacheState]| self.columns.iter().filter(|it| state.contains(&it.state)).count();
        let broker = self.broker.describe([
            self.cache_label.clone(),
            format!(
                "{} of {} batches cached since they were written",
                having(&[CacheState::Written]),
                self.columns.len()
            ),
            format!("{} {}", having(&[CacheState::Loading, CacheState::Loaded]), Self::LOADED_LABEL),
        ]);
        let readers = self.readers.iter().map(|CacheReader { body, lag, recent, before_seek, .. }| {
            let before = before_seek.map(|it| format!("before the rewind {}", it.source())).unwrap_or_default();
            let to_read = lag.map(|lag| format!("{} to read", count(lag, "record"))).unwrap_or_default();
            body.describe([to_read, format!("lately {}", recent.source()), before])
        });
        [broker].into_iter().chain(readers).collect()
    }
}
