//! What happens to a log as it ages: new segments, and old ones that go.

use super::Sentence;
use super::names::{broker, offset, offsets};
use crate::event::EventKind;
use crate::frame::CompactionView;
use crate::ids::BrokerId;
use crate::rules::dirtiest_log::Cleaning;
use crate::rules::retention::Verdict;
use crate::rules::roll::Roll;

/// "dirty: 60%", which has to be more than the second number for the cleaner to begin.
#[must_use]
pub fn dirty_words(view: &CompactionView) -> String {
    let (dirty, least) = (percent(view.dirty_millionths), percent(view.min_dirty_millionths));
    // Just more than enough must not look like enough.
    match dirty == least && view.dirty_millionths > view.min_dirty_millionths {
        true => format!("dirty: over {dirty}"),
        false => format!("dirty: {dirty}"),
    }
}

fn percent(millionths: u32) -> String {
    format!("{}%", millionths / 10_000)
}

pub(super) fn in_aging_logs(kind: &EventKind) -> Option<Sentence> {
    let at = |id: &BrokerId| Sentence::new().span(broker(*id));
    Some(match kind {
        EventKind::LogStartMoved { broker: id, to, .. } => {
            at(id).say(" deletes everything before offset ").span(offset(*to)).say(". Its log now starts there.")
        }
        EventKind::SegmentRolled { broker: id, base, why } => {
            at(id).say(" begins a new segment at offset ").span(offset(*base)).say(match why {
                Roll::Stay | Roll::Size => ": the last one is full.",
                Roll::Time => ": segment.ms has passed since the last one began.",
                Roll::IndexFull => ": an index of the last one is full.",
                Roll::OffsetsTooFar => {
                    ": its offset is too far from the last segment's first offset for an index entry."
                }
            })
        }
        EventKind::SegmentsDeleted { broker: id, files, to, why } => at(id)
            .say(match files.len() {
                1 => String::from(" deletes a segment: "),
                count => format!(" deletes {count} segments: "),
            })
            .say(match why {
                Verdict::TooOld => "even the newest record in there is older than retention.ms.",
                Verdict::TooLarge => "the rest is still at least retention.bytes.",
                _ => "everything in there is before the log start.",
            })
            .say(" The log now starts at offset ")
            .span(offset(*to))
            .say(", and the files are gone a minute later."),
        EventKind::CleaningBegan { broker: id, cleaning, why } => at(id)
            .say(match why {
                Cleaning::DirtyEnough => " starts to compact its log: enough of it is dirty.",
                Cleaning::Overdue | Cleaning::Waits => {
                    " starts to compact its log: some of it has waited for max.compaction.lag.ms."
                }
            })
            .say(" It lists the latest offset of each key in ")
            .say(offsets(cleaning.first_dirty, cleaning.upper_bound.plus(-1)))
            .say("."),
        EventKind::LogCleaned { broker: id, cleaned } => {
            let says = at(id).say(" has compacted its log.");
            match cleaned.gone.len() {
                0 => says.say(" There was nothing to remove."),
                1 => says.say(" 1 record is gone, and the others keep their offsets."),
                gone => says.say(format!(" {gone} records are gone, and the others keep their offsets.")),
            }
        }
        _ => return None,
    })
}
