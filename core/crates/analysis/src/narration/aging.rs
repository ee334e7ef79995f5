//! What happens to a log as it ages: new segments, and old ones that go.

use super::Sentence;
use super::names::{offset, offsets, subject};
use crate::event::{EventKind, LogEvent};
use crate::rules::dirtiest_log::Cleaning;
use crate::rules::retention::Verdict;
use crate::rules::roll::Roll;

pub fn percent(millionths: u32) -> String {
    format!("{}%", millionths / 10_000)
}

pub(super) fn in_aging_logs(kind: &EventKind) -> Option<Sentence> {
    Some(match kind {
        EventKind::Log(LogEvent::LogStartMoved { broker: id, to, .. }) => {
            subject(*id).say(" deletes everything before offset ").span(offset(*to)).say(". Its log now starts there.")
        }
        EventKind::Log(LogEvent::SegmentRolled { broker: id, base, why }) => {
            subject(*id).say(" starts a new segment at offset ").span(offset(*base)).say(match why {
                Roll::Stay | Roll::Size => " because the previous one is full.",
                Roll::Time => " because the previous one is older than segment.ms.",
                Roll::IndexFull => " because one of the previous segment's indexes is full.",
                Roll::OffsetsTooFar => " because the previous segment's index can't hold an offset that large.",
            })
        }
        EventKind::Log(LogEvent::SegmentsDeleted { broker: id, files, to, why }) => subject(*id)
            .say(match files.len() {
                1 => String::from(" deletes a segment because "),
                count => format!(" deletes {count} segments because "),
            })
            .say(match why {
                Verdict::TooOld => "the records are all older than retention.ms.",
                Verdict::TooLarge => "the rest of the log still adds up to at least retention.bytes.",
                Verdict::Kept => "a custom rule says so.",
                _ => "the records are all before the log start.",
            })
            .say(" The log now starts at offset ")
            .span(offset(*to))
            .say(", and the files will be removed a minute later."),
        EventKind::Log(LogEvent::CleaningBegan { broker: id, cleaning, why }) => subject(*id)
            .say(match why {
                Cleaning::DirtyEnough => " starts compacting its log because enough of it is dirty.",
                Cleaning::Overdue | Cleaning::Waits => {
                    " starts compacting its log because some of it has been dirty for more than max.compaction.lag.ms."
                }
            })
            .say(" It scans ")
            .say(offsets(cleaning.first_dirty, cleaning.upper_bound.plus(-1)))
            .say(" to find each key's latest offset."),
        EventKind::Log(LogEvent::LogCleaned { broker: id, cleaned }) => {
            let says = subject(*id).say(" has compacted its log.");
            match cleaned.gone.len() {
                0 => says.say(" There was nothing to remove."),
                1 => says.say(" 1 record is gone, and the others keep their offsets."),
                gone => says.say(format!(" {gone} records are gone, and the others keep their offsets.")),
            }
        }
        _ => return None,
    })
}
