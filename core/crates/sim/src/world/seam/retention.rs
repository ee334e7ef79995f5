//! Custom rules for deleting segments and compacting records.

use crate::ids::{BrokerId, Tick};
use crate::rules::record_retention::RecordFacts;
use crate::seam::{Part, Question, SegmentInput, Value};
use crate::world::PartitionView;

/// How many checks ahead a deletion is looked for: about ten years.
const LOOKAHEAD_CHECKS: i64 = 1 << 20;

impl PartitionView<'_> {
    /// Kafka's rule handles compacted logs, and segments that `delete-records` has emptied.
    fn retention_question(&self, id: BrokerId, at: Tick) -> Option<Question> {
        if !self.is_custom(Part::SegmentsToDelete) {
            return None;
        }
        let broker = self.broker(id)?;
        let settings = broker.known.log.filter(|log| log.cleanup.deletes() && !log.cleanup.compacts())?;
        let (log, now_ms) = (&broker.log, at.0.saturating_add(broker.node.clock_ahead_ms));
        let mut segments = Vec::new();
        for (segment, facts) in log.segments.iter().zip(log.segments.facts(log.log_end())) {
            if facts.is_active && facts.size_bytes == 0 {
                break;
            }
            if facts.end <= log.log_start {
                return None;
            }
            segments.push(SegmentInput {
                end_offset: facts.end,
                bytes: facts.size_bytes,
                oldest_age_ms: now_ms.saturating_sub(segment.first_timestamp_ms?),
                newest_age_ms: now_ms.saturating_sub(segment.largest_timestamp_ms?),
            });
        }
        (!segments.is_empty()).then_some(Question::SegmentsToDelete {
            segments,
            retention_ms: settings.retention_ms,
            retention_bytes: settings.retention_bytes,
            high_watermark: broker.high_watermark,
        })
    }

    pub(in crate::world) fn custom_segments_to_delete(&self, id: BrokerId) -> Option<usize> {
        self.decide(id.into(), self.retention_question(id, self.world.tick)?)?.as_int()?.try_into().ok()
    }

    /// The first regular check at which the rule will delete something or fail, if there is one.
    ///
    /// Checks that do nothing aren't played, so this is an exponential search. It assumes that a rule that would delete
    /// a segment would also delete it later. For any other rule it still finds only checks that do something.
    pub(in crate::world) fn custom_retention_due(&self, id: BrokerId, next_check: Tick) -> Option<Option<Tick>> {
        let rules = self.world.rules()?;
        let time = |check: i64| next_check.plus_ms(check * self.world.topic.config.broker.retention_check_ms());
        let is_idle =
            |check| Some(matches!(rules.answer(&self.retention_question(id, time(check))?), Ok(Value::Int(0))));
        let (mut idle, mut busy) = (-1, 0);
        while is_idle(busy)? {
            if busy >= LOOKAHEAD_CHECKS {
                return Some(None);
            }
            (idle, busy) = (busy, 2 * busy + 1);
        }
        while busy - idle > 1 {
            let middle = idle.midpoint(busy);
            if is_idle(middle)? { idle = middle } else { busy = middle }
        }
        Some(Some(time(busy)))
    }

    pub(in crate::world) fn custom_keep_record(
        &self,
        id: BrokerId,
        record: RecordFacts,
        delete_horizon_ms: Option<i64>,
    ) -> Option<bool> {
        if !self.is_custom(Part::KeepRecord) {
            return None;
        }
        let question = Question::KeepRecord {
            offset: record.offset,
            is_tombstone: !record.has_value,
            delete_horizon_ms,
            latest_offset: record.latest_of_key.unwrap_or(record.offset).max(record.offset),
            now_ms: self.world.now_at(self.broker(id)?.node),
        };
        Some(matches!(self.decide(id.into(), question)?, Value::Bool(true)))
    }
}
