//! What only the whole of a folder can tell: the log against its checkpoint, its transaction indexes, its snapshots.

use std::collections::BTreeSet;

use super::broker::Broker;
use super::name::{Kind, kind_of};
use super::reading::Folder;
use super::snapshots::Differing;
use crate::files::ABORTED_TXN_BYTES;
use crate::ids::{Offset, ProducerId};
use crate::inspect::folder::partition_name::aside_in;
use crate::inspect::reader::finding::{Finding, Says, Wrong};
use crate::inspect::reader::inspector::Behind;
use crate::inspect::{FileGiven, Outcome, Sequence};
use crate::records::InternalTopic;

/// 2100. Where the time of the day is not known, only what lies behind this is said to lie in the future.
const FAR_MS: i64 = 4_102_444_800_000;
/// Kafka takes a record that is no further ahead (`message.timestamp.after.max.ms`).
const SKEW_MS: i64 = 3_600_000;

impl Folder {
    /// What can be read behind the first damage of the log.
    pub(super) fn check_behind(&mut self) {
        let all = self.segments.iter().enumerate().filter_map(|(at, segment)| Some((at, segment.inspector.behind()?)));
        let joined = all.reduce(|(at, first), (_, next)| {
            (at, Behind { last: next.last, records: first.records + next.records, ..first })
        });
        if let Some((segment, behind)) = joined {
            self.find_in_segment(segment, behind.finding());
        }
    }

    /// Files that a broker misses, where it is known that all of them were given.
    pub(super) fn check_missing(&mut self) {
        let has = |kind: Kind| self.files.iter().any(|file| kind_of(&file.name) == kind);
        let is_metadata = self.topic() == Some(InternalTopic::ClusterMetadata);
        let is_alone = self.files.len() == 1;
        let is_kraft = self.broker.is_kraft() && aside_in(&self.name).is_none() && !is_metadata;
        let has_epochs = self.history.epochs.iter().any(|run| run.epoch.0 >= 0);
        let log_start = self.base(0).filter(|start| is_metadata && !is_alone && *start > Offset::ZERO);
        let mut wrong = Vec::new();
        let latest_epoch = self.beside.epochs.as_ref().and_then(|(_, entries)| Some(entries.last()?.start));
        let snapshot = self.history.snapshots.latest().map(|snapshot| snapshot.at);
        let points = [self.beside.recovery_point, self.beside.high_watermark].map(|point| Some(point?.1));
        let had_records =
            [latest_epoch, snapshot].into_iter().chain(points).flatten().any(|offset| offset > Offset::ZERO);
        let is_own = |file: &FileGiven| !Broker::has(kind_of(&file.name));
        if self.segments.is_empty() && self.files.iter().any(is_own) {
            wrong.push((None, Wrong::NoSegments { had_records }));
        }
        if is_kraft && !has(Kind::Metadata) {
            wrong.push((None, Wrong::NoTopicId));
        }
        if is_kraft && has_epochs && !has(Kind::LeaderEpochs) {
            wrong.push((None, Wrong::NoEpochs));
        }
        if let Some(log_start) = log_start.filter(|start| self.metadata.latest().is_none_or(|end| end < *start)) {
            wrong.push((None, Wrong::NoMetadataSnapshot { log_start }));
        }
        let no_number = |name: &str| name.split('.').next().is_none_or(|stem| stem.parse::<i64>().is_err());
        let nameless = self.files.iter().enumerate().filter(|(_, file)| kind_of(&file.name) == Kind::Log);
        let nameless = nameless.filter(|(_, file)| no_number(&file.name) && !is_alone);
        wrong.extend(nameless.map(|(file, _)| (Some(file), Wrong::NoOffsetInName)));
        for (file, wrong) in wrong {
            self.find_in_file(file, Finding { position: 0, offset: None, wrong });
        }
    }

    /// Retention by time begins with the oldest segment, and ends at the first that it keeps.
    pub(super) fn check_times(&mut self) {
        if self.topic() == Some(InternalTopic::ClusterMetadata) {
            return;
        }
        let now_ms = self.manner.now_ms;
        let latest_ms = now_ms.map_or(FAR_MS, |now_ms| now_ms.saturating_add(SKEW_MS));
        let all = self.segments.iter().enumerate();
        let mut all = all.filter_map(|(at, segment)| Some((at, segment, segment.inspector.latest()?)));
        let Some((at, segment, latest)) = all.find(|(_, _, latest)| latest.time_ms > latest_ms) else { return };
        let segments = (self.segments.len() - at - 1) as u64;
        let wrong = Wrong::FutureTime { time_ms: latest.time_ms, now_ms, segments };
        let position = segment.inspector.index().for_offset(latest.offset);
        self.find_in_segment(at, Finding { position, offset: Some(latest.offset), wrong });
    }

    /// The log must go as far as the files beside it say, and have a file for each index.
    pub(super) fn check_end(&mut self) {
        let log_end = self.history.log_end.unwrap_or_else(|| self.start());
        let indexes = self.beside.offset_indexes.iter().chain(&self.beside.time_indexes);
        let mut found: Vec<(usize, Offset, Wrong)> =
            indexes.map(|(base, (file, _))| (*file, *base, Wrong::NoLog)).collect();
        let checkpoint = self.beside.epochs.as_ref();
        let latest = checkpoint.and_then(|(file, entries)| Some((*file, entries.last()?.start, Says::LeaderEpoch)));
        let snapshot = self.history.snapshots.latest().map(|snapshot| (snapshot.file, snapshot.at, Says::Snapshot));
        let flushed = self.beside.recovery_point.map(|(file, point)| (file, point, Says::RecoveryPoint));
        let mark = self.beside.high_watermark.map(|(file, mark)| (file, mark, Says::HighWatermark));
        for (file, offset, says) in [latest, snapshot, flushed, mark].into_iter().flatten() {
            if offset > log_end && self.files.len() > 1 {
                found.push((file, offset, Wrong::LogEndsBefore { says, log_end }));
            }
        }
        for (file, offset, wrong) in found {
            self.find_in_file(Some(file), Finding { position: 0, offset: Some(offset), wrong });
        }
    }

    /// The checkpoint must have each batch's epoch at its offset.
    pub(super) fn check_epochs(&mut self) {
        let Some((file, entries)) = self.beside.epochs.clone() else { return };
        for run in self.history.epochs.clone() {
            let floor =
                |offset: Offset| entries.iter().rev().find(|entry| entry.start <= offset).map(|entry| entry.epoch);
            for offset in [run.first, run.last] {
                let checkpoint = floor(offset);
                // What lies below the first entry was cut away, and may be on disk still.
                let is_missing = checkpoint.is_none()
                    && (entries.is_empty() || self.beside.log_start.is_some_and(|start| offset >= start));
                if is_missing || checkpoint.is_some_and(|epoch| epoch != run.epoch) {
                    let wrong = Wrong::EpochDiffers { batch: run.epoch, checkpoint };
                    self.find_in_file(Some(file), Finding { position: 0, offset: Some(offset), wrong });
                    break;
                }
            }
        }
    }

    /// The transaction indexes list what was aborted, and nothing else.
    pub(super) fn check_transactions(&mut self) {
        if self.files.len() == 1 {
            return;
        }
        let listed: BTreeSet<(ProducerId, Offset)> =
            self.history.signs.aborted.iter().map(|txn| (txn.producer, txn.last_offset)).collect();
        for aborted in self.history.aborted.by_marker() {
            if !listed.contains(&(aborted.producer, aborted.last_offset)) {
                let wrong = Wrong::AbortNotListed { producer: aborted.producer, marker: aborted.last_offset };
                self.find_in_log(aborted.first_offset, wrong);
            }
        }
        let committed: BTreeSet<(i64, Offset)> = (self.history.ended.iter())
            .filter(|row| row.outcome == Outcome::Committed)
            .filter_map(|row| Some((row.producer, row.last?)))
            .collect();
        let mut found = Vec::new();
        for (file, all) in self.beside.aborted.values() {
            for (number, txn) in all.iter().enumerate() {
                if committed.contains(&(txn.producer.0, txn.last_offset)) {
                    let wrong = Wrong::ListedNotAborted { producer: txn.producer, marker: txn.last_offset };
                    let position = (number * ABORTED_TXN_BYTES) as u64;
                    found.push((*file, Finding { position, offset: Some(txn.first_offset), wrong }));
                }
            }
        }
        found.into_iter().for_each(|(file, finding)| self.find_in_file(Some(file), finding));
    }

    /// A snapshot says what the log says below its offset, of all producers that it has not forgotten.
    pub(super) fn check_snapshots(&mut self) {
        let log_end = self.history.log_end.unwrap_or_default();
        self.history.snapshots.come_to(log_end, &self.history.producers);
        let first = self.totals().offsets.map_or(i64::MAX, |(first, _)| first.0);
        for differing in self.history.snapshots.differing.clone() {
            let Differing { file, at, producer, snapshot, log, is_on_disk } = differing;
            let below = Some(at).filter(|at| *at < log_end);
            // At the log's end the cleaner keeps the last batch of each producer; below it, it may have removed what
            // was the last one then.
            let may_be_cleaned =
                below.is_some() && !is_on_disk && log.is_none_or(|log| log.last_offset < snapshot.last_offset);
            // What it wrote last may have been deleted since.
            if snapshot.last_offset < first || may_be_cleaned {
                continue;
            }
            let numbers = |sequence: Sequence| (sequence.epoch, sequence.last_sequence, sequence.last_offset);
            let wrong = Wrong::SnapshotDiffers { producer, snapshot: numbers(snapshot), log: log.map(numbers), below };
            self.find_in_file(Some(file), Finding { position: 0, offset: below, wrong });
        }
    }
}
