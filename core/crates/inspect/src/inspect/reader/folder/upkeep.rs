//! How far a compacted log was cleaned, and what keeps the cleaner from the rest (Kafka:
//! `LogCleanerManager.cleanableOffsets`).

use super::reading::{About, Folder};
use crate::ids::Offset;
use crate::inspect::{CleanerStop, Compaction};

impl Folder {
    /// None if nothing says that the log is compacted.
    pub(super) fn compaction(&self) -> Option<Compaction> {
        let keys = self.history.keys.as_ref()?;
        let dirty_from = self.beside.cleaned_to.unwrap_or_default().max(self.start());
        let (stop, end) = self.cleaner_stop();
        let (mut clean_bytes, mut dirty_bytes, mut later_bytes) = (0, 0, 0);
        for (number, segment) in self.segments.iter().enumerate() {
            let size = self.files.get(segment.file).map_or(0, |file| file.size_bytes);
            let base = self.base(number).unwrap_or_default();
            match base {
                _ if base < dirty_from => clean_bytes += size,
                _ if base < end => dirty_bytes += size,
                _ => later_bytes += size,
            }
        }
        Some(Compaction {
            cleaned_to: self.beside.cleaned_to,
            clean_bytes,
            dirty_bytes,
            later_bytes,
            stop,
            keys: keys.heaviest(),
            groups: keys.heaviest_groups(),
        })
    }

    /// What the cleaner does not get past, and where that is.
    fn cleaner_stop(&self) -> (CleanerStop, Offset) {
        let active = self.base(self.segments.len().saturating_sub(1)).unwrap_or_default();
        let open = self.history.open().min_by_key(|(_, first)| *first);
        let broken =
            self.found.iter().filter(|found| found.finding.wrong.stops_cleaner()).find_map(|found| match found.about {
                About::Segment(segment) if segment + 1 < self.segments.len() => {
                    let offset = found.finding.offset.or_else(|| self.base(segment));
                    Some((self.file_name(found.file).to_owned(), found.finding.position, offset?))
                }
                _ => None,
            });
        let broken_at = broken.as_ref().map_or(Offset(i64::MAX), |(.., offset)| *offset);
        match (open, broken) {
            (Some((producer, first)), _) if first < active && first <= broken_at => {
                (CleanerStop::OpenTransaction { producer: producer.0, first }, first)
            }
            (_, Some((file, position, offset))) => (CleanerStop::Broken { file, position }, offset),
            _ => (CleanerStop::ActiveSegment { base: active }, active),
        }
    }
}
