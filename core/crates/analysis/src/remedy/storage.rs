//! Remedies for data that stays too long. Several rules may hold it in turn, so most change more than one setting.

use super::case::Case;
use super::{Edit, Remedy, Selector, needed};
use crate::cleanup::Hold;
use crate::command::LogSettings;
use crate::ids::{BrokerId, TopicName};
use crate::queries::metadata;
use crate::summary::Cause;

const ROLL_MS: i64 = 60_000;
/// From here on, the wait for the next retention check hardly adds to what a disk has to hold.
const LONG_RETENTION_MS: i64 = 1_800_000;
const CHECK_MS: i64 = 10_000;
const SEGMENT_BYTES_MIN: u64 = 1 << 20;

impl Case<'_> {
    pub(super) fn for_storage(self, cause: Cause) -> Option<Remedy> {
        match cause {
            Cause::StaleValue { hold, .. } | Cause::DiskFilledBy { hold, .. }
                if matches!(hold, Hold::LastStableOffset(_) | Hold::HighWatermark(_)) =>
            {
                None
            }
            Cause::StaleValue { .. } | Cause::ActiveSegmentNotCompacted { .. } => self.compact_sooner(),
            Cause::OutlivesRetention(Hold::NewerInSegment { retention_ms, .. })
            | Cause::DiskFilledBy {
                hold: Hold::NewerInSegment { retention_ms: retention_ms @ LONG_RETENTION_MS.., .. },
                ..
            } => Some(self.on_own_topics(options!["segment.ms" = (retention_ms / 4).max(1)])),
            Cause::OutlivesRetention(Hold::NextCheck { .. }) => Some(check_often()),
            Cause::RetentionExceedsDisk { .. } | Cause::DiskFilledBy { .. } => {
                let mut causes = self.finding.origins.iter().map(|origin| origin.cause).chain([self.finding.cause]);
                let broker =
                    causes.find_map(|other| if let Cause::DiskFull { broker } = other { Some(broker) } else { None });
                self.fit_disk(broker?, cause)
            }
            _ => None,
        }
    }

    fn compact_sooner(self) -> Option<Remedy> {
        let settings = metadata(self.world.partition(*self.finding.partitions.first()?))?.log?;
        let options = needed([
            (!settings.cleanup.compacts(), options!["cleanup.policy" = "compact"]),
            (settings.segment_ms > ROLL_MS, options!["segment.ms" = ROLL_MS]),
            (settings.min_compaction_lag_ms > ROLL_MS, options!["min.compaction.lag.ms" = "0"]),
            (settings.min_dirty_millionths > 10_000, options!["min.cleanable.dirty.ratio" = "0.01"]),
        ]);
        // The last segment of a log that has gone quiet needs one more write to roll.
        let rolls = self.finding.partitions.iter().filter_map(|&partition| {
            let active = self.world.partition(partition).leader()?.0.log.segments.active;
            let at = crate::ids::Tick(active.largest_timestamp_ms?).plus_ms(settings.segment_ms.min(ROLL_MS) + 1_000);
            let script = self.name(format!("send segment-roller key=roll value=1 partition={partition}"));
            (at.plus_ms(ROLL_MS) < self.world.tick).then_some(Edit::Schedule { at, script })
        });
        let mut write = Remedy::new("Write one more record, so that the active segment rolls", rolls.collect());
        if !write.edits.is_empty() {
            write.edits.insert(0, Edit::Append { after: Selector::Cluster, script: "producer segment-roller".into() });
        }
        Some(if options.is_empty() { write } else { self.on_own_topics(options).and(write) })
    }

    /// A partition needs room for what it retains, for one more segment, and for what arrives between two checks.
    fn fit_disk(self, broker: BrokerId, cause: Cause) -> Option<Remedy> {
        let logs: Vec<(TopicName, LogSettings)> = Vec::from_iter(self.world.partition_views().filter_map(|view| {
            let replica =
                view.broker(broker).filter(|replica| replica.log.log_end().0 > 0 && !view.id.topic.is_internal())?;
            Some((view.id.topic, replica.known.log?))
        }));
        let third = self.world.disk_usage(broker)?.capacity_bytes.checked_div(3 * logs.len() as u64)?;
        let (blamed, hold): (Vec<_>, _) = match cause {
            Cause::DiskFilledBy { topic, hold, .. } => {
                (logs.iter().filter(|(name, _)| *name == topic).collect(), Some(hold))
            }
            _ => (logs.iter().filter(|(_, log)| log.cleanup.deletes() && log.retention_bytes >= 0).collect(), None),
        };
        let (topic, settings) = **blamed.first()?;
        let (keeps_all_keys, is_tiered) = (hold == Some(Hold::Latest), self.world.tier_config(topic).is_some());
        let deletes = settings.cleanup.deletes() || keeps_all_keys;
        let is_due = matches!(hold, Some(Hold::NextCheck { .. } | Hold::NewerInSegment { .. }));
        let keeps_too_much = deletes && !is_due && u64::try_from(settings.retention_bytes).unwrap_or(u64::MAX) > third;
        let segment = match third < SEGMENT_BYTES_MIN / 2 {
            true => options!["segment.bytes", "internal.segment.bytes" = third],
            false => options!["segment.bytes" = third.max(SEGMENT_BYTES_MIN)],
        };
        let options = needed([
            (keeps_all_keys, options!["cleanup.policy" = "compact,delete"]),
            (keeps_too_much && is_tiered, options!["local.retention.bytes" = third / 2]),
            (keeps_too_much && !is_tiered, options!["retention.bytes" = third / 2]),
            (settings.segment_bytes > 2 * third, segment),
            (!deletes && settings.min_compaction_lag_ms > 0, options!["min.compaction.lag.ms" = "0"]),
            (!deletes && settings.min_dirty_millionths > 500_000, options!["min.cleanable.dirty.ratio" = "0.5"]),
        ]);
        let topics = (!options.is_empty()).then(|| self.on_topics(blamed.iter().map(|(name, _)| *name), options));
        let checks = (!settings.cleanup.compacts() && self.world.retention_check_ms() > CHECK_MS).then(check_often);
        let remedy = topics.into_iter().chain(checks).reduce(Remedy::and)?;
        Some(if keeps_too_much && !is_tiered { remedy.costing("Records are then deleted sooner.") } else { remedy })
    }
}

fn check_often() -> Remedy {
    Remedy::on_brokers(options!["log.retention.check.interval.ms" = CHECK_MS])
}
