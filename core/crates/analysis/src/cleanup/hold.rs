//! What keeps compaction and retention from removing a record.

use std::collections::BTreeMap;

use crate::bytes::Record;
use crate::command::LogSettings;
use crate::ids::{BrokerId, Offset, Tick};
use crate::rules::dirtiest_log::{Cleaning, judge_log};
use crate::rules::retention::{Retention, SegmentFacts, Verdict, judge_segment, segments_to_delete};
use crate::world::{BrokerView, PartitionView, World};

/// The rule that a record is waiting for. Settings have their current values.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Hold {
    /// The cleanup policy lacks `compact`.
    NotCompacted,
    /// No later record has its key.
    Latest,
    /// The cleaner has to reach `offset`, which is in the active segment.
    ActiveSegment {
        offset: Offset,
        segment_ms: i64,
        rolls_at_next_write: bool,
    },
    MinCompactionLag {
        lag_ms: i64,
    },
    /// An open transaction begins here.
    LastStableOffset(Offset),
    HighWatermark(Offset),
    DirtyRatio {
        percent: u64,
        min_millionths: u32,
    },
    /// A tombstone's.
    DeleteHorizon {
        until: Tick,
        delete_retention_ms: i64,
    },
    NextCleaning,
    /// Neither limit has been reached. Each is negative if there is none.
    WithinRetention {
        retention_ms: i64,
        retention_bytes: i64,
    },
    /// It is past `retention.ms`, but a record in its segment isn't.
    NewerInSegment {
        retention_ms: i64,
        segment_ms: i64,
        until: Tick,
    },
    FutureTimestamp {
        until: Tick,
    },
    /// The log is over `retention.bytes`, but wouldn't be without this segment.
    LargeSegment {
        retention_bytes: i64,
        segment_bytes: u64,
    },
    OlderSegment,
    AboveHighWatermark,
    /// A compacted log has no `interval_ms`, because the cleaner checks it.
    NextCheck {
        interval_ms: Option<i64>,
    },
    /// A tiered topic's segment isn't in the remote store yet.
    NotUploaded,
    LocalRetention {
        ms: i64,
        bytes: i64,
    },
    /// It is only in the remote store.
    RemoteRetention {
        ms: i64,
        bytes: i64,
    },
}

/// A value that a later record with its key has replaced or deleted.
#[derive(Clone, Copy, Debug)]
pub struct Superseded {
    pub offset: Offset,
    pub by: Offset,
    pub is_deleted: bool,
}

/// A replica, with the settings that its broker knows.
#[derive(Clone, Copy, Debug)]
pub struct ReplicaCleanup<'a> {
    view: PartitionView<'a>,
    pub broker: BrokerView<'a>,
    pub settings: LogSettings,
    /// By the broker's clock.
    now_ms: i64,
}

impl<'a> ReplicaCleanup<'a> {
    /// `None` if the log is never cleaned up, as in scripts before version 3.
    pub fn new(view: PartitionView<'a>, id: BrokerId) -> Option<Self> {
        let broker = view.broker(id)?;
        Some(ReplicaCleanup { view, broker, settings: broker.known.log?, now_ms: view.world.now_at(broker.node) })
    }

    /// The records that can enter the cleaner's offset map: neither markers nor aborted.
    pub(crate) fn records(self, from: Offset) -> impl Iterator<Item = &'a Record> {
        let log = &self.broker.replica.log;
        let (from, aborted) = (from.max(log.log_start), log.aborted(from, log.log_end()));
        let batches = log.batches_from(from).map(|stored| &stored.batch).filter(move |batch| {
            let mut own = aborted.iter().filter(|transaction| transaction.producer == batch.producer_id);
            !batch.attributes.is_control()
                && !own.any(|abort| (abort.first_offset..abort.last_offset).contains(&batch.base_offset))
        });
        batches.flat_map(|batch| &batch.records).filter(move |record| record.offset >= from)
    }

    /// In the order of the records that supersede them.
    pub fn superseded(self) -> impl Iterator<Item = Superseded> + 'a {
        let mut latest = BTreeMap::new();
        self.records(Offset::ZERO).filter_map(move |record| {
            let earlier = latest.insert(record.key.as_deref()?, record).filter(|earlier| earlier.value.is_some())?;
            Some(Superseded { offset: earlier.offset, by: record.offset, is_deleted: record.value.is_none() })
        })
    }

    /// What keeps a cleaning from covering this offset.
    pub(crate) fn cleaner(self, offset: Offset) -> Hold {
        let ReplicaCleanup { view, broker, settings, now_ms } = self;
        let dirt = |settings| view.world.dirt(broker.replica, settings, now_ms);
        let ((cleaning, log), active) = (dirt(settings), broker.log.segments.active);
        if !settings.cleanup.compacts() {
            Hold::NotCompacted
        } else if offset >= active.base {
            let age_ms = active.first_timestamp_ms.map(|first_ms| now_ms.saturating_sub(first_ms));
            let rolls_at_next_write = age_ms > Some(settings.segment_most_ms());
            Hold::ActiveSegment { offset, segment_ms: settings.segment_ms, rolls_at_next_write }
        } else if offset >= dirt(LogSettings { min_compaction_lag_ms: 0, ..settings }).0.upper_bound {
            let stable = broker.last_stable_offset();
            if stable < broker.high_watermark { Hold::LastStableOffset(stable) } else { Hold::HighWatermark(stable) }
        } else if offset >= cleaning.upper_bound {
            Hold::MinCompactionLag { lag_ms: settings.min_compaction_lag_ms }
        } else if judge_log(log) == Cleaning::Waits {
            let percent = log.cleanable_bytes * 100 / (log.clean_bytes + log.cleanable_bytes).max(1);
            Hold::DirtyRatio { percent, min_millionths: settings.min_dirty_millionths }
        } else {
            Hold::NextCleaning
        }
    }

    /// For a tombstone or a marker that nothing supersedes.
    pub(super) fn delete_horizon(self, offset: Offset) -> Hold {
        let horizon_ms =
            self.broker.log.batches_from(offset).next().and_then(|stored| stored.batch.delete_horizon_ms());
        match horizon_ms.filter(|horizon_ms| self.now_ms < *horizon_ms) {
            Some(ms) => {
                Hold::DeleteHorizon { until: self.tick(ms), delete_retention_ms: self.settings.delete_retention_ms }
            }
            None => self.cleaner(offset),
        }
    }

    /// What keeps retention from deleting this offset's segment. `None` if the policy lacks `delete`.
    pub(crate) fn retention(self, offset: Offset) -> Option<Hold> {
        let ReplicaCleanup { view, broker, settings, now_ms } = self;
        let LogSettings { retention_ms, retention_bytes, segment_ms, segment_bytes, .. } = settings;
        let rule = World::retention(broker.replica, settings, now_ms);
        if !rule.deletes || view.world.tier_config(view.id.topic).is_some() {
            return self.tier(offset);
        }
        let segments = broker.log.segments.facts(broker.log.log_end());
        let index = segments.iter().position(|segment| offset < segment.end)?;
        let bytes_from = |first: usize| segments[first..].iter().map(|segment| segment.size_bytes).sum::<u64>();
        let segment = segments[index];
        let until = self.tick(segment.largest_timestamp_ms.unwrap_or(now_ms).saturating_add(retention_ms));
        let own_ms = self.records(offset).next().map(|record| record.timestamp_ms);
        let alone = SegmentFacts { largest_timestamp_ms: own_ms, ..segment };
        Some(match judge_segment(segment, bytes_from(index), rule) {
            _ if index < segments_to_delete(&segments, rule) => {
                Hold::NextCheck { interval_ms: (!settings.cleanup.compacts()).then(|| view.world.retention_check_ms()) }
            }
            verdict if verdict.deletes() => Hold::OlderSegment,
            _ if u64::try_from(retention_bytes).is_ok_and(|limit| bytes_from(index) > limit) => {
                Hold::LargeSegment { retention_bytes, segment_bytes }
            }
            _ if retention_ms >= 0 && segment.largest_timestamp_ms > Some(now_ms) => Hold::FutureTimestamp { until },
            verdict if judge_segment(alone, 0, Retention { high_watermark: segment.end, ..rule }).deletes() => {
                match verdict == Verdict::NotCommitted && until < view.world.tick {
                    true => Hold::AboveHighWatermark,
                    false => Hold::NewerInSegment { retention_ms, segment_ms, until },
                }
            }
            _ => Hold::WithinRetention { retention_ms, retention_bytes },
        })
    }

    /// The same replica, judged at an earlier time.
    pub(crate) fn at(self, tick: Tick) -> Self {
        ReplicaCleanup { now_ms: tick.0 + self.broker.node.clock_ahead_ms, ..self }
    }

    fn tier(self, offset: Offset) -> Option<Hold> {
        let (world, settings) = (self.view.world, self.settings);
        let config = world.tier_config(self.view.id.topic)?;
        let mut uploaded = world.remote_log(self.view.id).into_iter().flat_map(|remote| &remote.segments);
        let inherit = |own: i64, total: i64| if own == -2 { total } else { own };
        Some(if offset < self.broker.log.local_start() {
            Hold::RemoteRetention { ms: settings.retention_ms, bytes: settings.retention_bytes }
        } else if config.is_copy_disabled || uploaded.any(|segment| offset < segment.end) {
            let ms = inherit(config.local_retention_ms, settings.retention_ms);
            Hold::LocalRetention { ms, bytes: inherit(config.local_retention_bytes, settings.retention_bytes) }
        } else {
            Hold::NotUploaded
        })
    }

    fn tick(self, broker_ms: i64) -> Tick {
        Tick(broker_ms.saturating_sub(self.broker.node.clock_ahead_ms))
    }
}
