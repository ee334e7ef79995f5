//! A few metrics over a whole run, in bounded space. Internal topics are left out.

use super::census::Census;
use crate::byte_flow::ReadBytes;
use crate::event::{Event, EventKind, LogEvent};
use crate::ids::Tick;
use crate::queries::has_page_cache;
use crate::world::World;
use std::sync::Arc;

pub const SAMPLE_INTERVAL_MS: i64 = 1_000;
/// At this many samples, neighbours are merged.
const SAMPLES_MAX: usize = 160;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Series {
    /// Summed over all groups.
    CommittedLag,
    UnderReplicated,
    Offline,
    RecordsPerSecond,
    /// Of the fullest disk that has a capacity.
    DiskPercent,
    /// Read for fetches in a second, by the brokers that have a page cache.
    BytesFromMemory,
    BytesFromDisk,
}

impl Series {
    /// Those that every cluster has.
    pub const ALL: [Series; 4] =
        [Series::CommittedLag, Series::UnderReplicated, Series::Offline, Series::RecordsPerSecond];
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Sample {
    pub at: Tick,
    values: [i64; 4],
    #[cfg_attr(feature = "serde", serde(default, skip_serializing_if = "Option::is_none"))]
    disk_percent: Option<u8>,
    /// From memory and from disk. `None` unless a broker has a page cache.
    #[cfg_attr(feature = "serde", serde(default, skip_serializing_if = "Option::is_none"))]
    read_bytes: Option<[u64; 2]>,
}

impl Sample {
    fn read(census: &Census, world: &World, at: Tick, Throughput { records_in, read }: Throughput) -> Sample {
        let totals = &census.totals;
        let lags = totals.groups_with_offsets.iter().filter_map(|group| census.committed_lag(world, *group));
        let lag = lags.sum::<i64>() + super::features::share_lag(census, world);
        let values = [lag, totals.under_replicated, totals.offline, records_in];
        let disks = world.brokers.keys().filter_map(|id| world.disk_usage(*id)?.percent().try_into().ok());
        let read_bytes = has_page_cache(world).then_some([read.memory, read.disk]);
        Sample { at, values, disk_percent: disks.max(), read_bytes }
    }

    #[must_use]
    pub fn value(&self, series: Series) -> i64 {
        let [memory, disk] = self.read_bytes.unwrap_or_default();
        match series {
            Series::DiskPercent => self.disk_percent.map_or(0, i64::from),
            Series::BytesFromMemory => memory as i64,
            Series::BytesFromDisk => disk as i64,
            _ => self.values[series as usize],
        }
    }

    #[must_use]
    pub fn has_disk(&self) -> bool {
        self.disk_percent.is_some()
    }

    #[must_use]
    pub fn has_page_cache(&self) -> bool {
        self.read_bytes.is_some()
    }

    /// Keeps the peaks, so that a short outage still shows in a long run.
    fn merged(self, later: Sample) -> Sample {
        let values = Series::ALL.map(|series| self.value(series).max(later.value(series)));
        let earlier = self.read_bytes.unwrap_or_default();
        let read_bytes = later.read_bytes.map(|bytes| [0, 1].map(|index| bytes[index].max(earlier[index])));
        Sample { at: later.at, values, disk_percent: self.disk_percent.max(later.disk_percent), read_bytes }
    }
}

/// What happened between two readings.
#[derive(Clone, Copy, Debug, Default)]
struct Throughput {
    records_in: i64,
    read: ReadBytes,
}

#[derive(Clone, Debug, Default)]
pub struct History {
    samples: Arc<Vec<Sample>>,
    /// Each sample stands for two to the power of this many readings.
    merges: u32,
    readings: u64,
    /// Since the last reading.
    current: Throughput,
    last_second: Throughput,
}

impl History {
    pub fn push(&mut self, event: &Event) {
        if let EventKind::Log(LogEvent::BatchAppended { batch, .. }) = &event.kind
            && !batch.batch.attributes.is_control()
            && !event.partition.is_some_and(|partition| partition.topic.is_internal())
        {
            self.current.records_in += batch.next_offset().0 - batch.base_offset().0;
        } else if let Some((_, bytes)) = ReadBytes::of(&event.kind) {
            self.current.read = self.current.read.plus(bytes);
        }
    }

    /// Call it every [`SAMPLE_INTERVAL_MS`].
    pub fn sample(&mut self, world: &World, now: Tick) {
        self.sample_with(&Census::new(world), world, now);
    }

    pub(super) fn sample_with(&mut self, census: &Census, world: &World, now: Tick) {
        self.last_second = std::mem::take(&mut self.current);
        let sample = Sample::read(census, world, now, self.last_second);
        let samples = Arc::make_mut(&mut self.samples);
        match samples.last_mut() {
            Some(last) if self.readings.trailing_zeros() < self.merges => *last = last.merged(sample),
            _ => {
                if samples.len() == SAMPLES_MAX {
                    *samples = samples.as_chunks().0.iter().map(|[first, second]| first.merged(*second)).collect();
                    self.merges += 1;
                }
                samples.push(sample);
            }
        }
        self.readings += 1;
    }

    /// Oldest first. The last one is read from `world`.
    #[must_use]
    pub fn samples(&self, world: &World, now: Tick) -> Vec<Sample> {
        self.samples_with(&Census::new(world), world, now)
    }

    pub(super) fn samples_with(&self, census: &Census, world: &World, now: Tick) -> Vec<Sample> {
        let is_due = self.samples.last().is_some_and(|last| now == last.at.plus_ms(SAMPLE_INTERVAL_MS));
        let rate = if is_due { self.current } else { self.last_second };
        self.samples.iter().copied().chain([Sample::read(census, world, now, rate)]).collect()
    }

    pub(super) fn is_empty(&self) -> bool {
        self.readings == 0
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_day_has_few_evenly_spaced_samples_and_keeps_a_one_second_peak() {
        let (world, mut history) = (World::new(0), History::default());
        for second in 0..86_400 {
            history.current.records_in = if second == 777 { 90 } else { 5 };
            history.sample(&world, Tick(second * SAMPLE_INTERVAL_MS));
            assert!(history.samples.len() <= SAMPLES_MAX);
        }
        let (_, whole) = history.samples.split_last().unwrap();
        assert!(whole.windows(2).all(|pair| pair[1].at.0 - pair[0].at.0 == 1_024_000));
        assert_eq!(whole.iter().filter(|sample| sample.value(Series::RecordsPerSecond) == 90).count(), 1);
    }
}
