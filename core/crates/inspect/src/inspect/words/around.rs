//! Files that are missing or that a broker can't read, folders that are not where they should be, times that can't be.

use crate::inspect::{Reaction, SnapshotPart, Wrong, iso_time, time_words};
use kafka_lab_analysis::words::counted;

/// Times between 2000 and 2100 are taken for real ones.
const EARLIEST_MS: i64 = 946_684_800_000;
const LATEST_MS: i64 = 4_102_444_800_000;

/// What was found.
pub(super) fn what_around(wrong: &Wrong) -> String {
    match wrong {
        Wrong::BadFile { problem, .. } => format!("A broker can't read the file: {problem}."),
        Wrong::NoSegments { .. } => "The folder has no .log file.".to_owned(),
        Wrong::NoTopicId => "The folder has no partition.metadata, the file with the topic's id.".to_owned(),
        Wrong::NoEpochs => "The folder has no leader-epoch-checkpoint, but its batches have leader epochs.".to_owned(),
        Wrong::NoOffsetInName => "The file ends in .log, but its name isn't an offset.".to_owned(),
        Wrong::NoMetadataSnapshot { log_start } => {
            format!("The log begins at offset {log_start}, but no snapshot covers what came before.")
        }
        Wrong::SnapshotLacks(SnapshotPart::Header) => "The snapshot does not begin with a header.".to_owned(),
        Wrong::SnapshotLacks(SnapshotPart::Footer) => "The snapshot ends without a footer.".to_owned(),
        Wrong::FutureTime { time_ms, .. } => {
            let in_seconds = (EARLIEST_MS..LATEST_MS).contains(&(time_ms / 1000));
            let micros = match in_seconds {
                true => format!(" Read as microseconds, that would be {}.", iso_time(time_ms / 1000)),
                false => String::new(),
            };
            format!("The latest record in this segment is dated {}.{micros}", time_words(*time_ms))
        }
        Wrong::NoPartition => "The folder's name isn't a partition name like orders-0.".to_owned(),
        Wrong::NoMeta { .. } => "The data folder has no meta.properties.".to_owned(),
        Wrong::FoldersGone { first, partitions: 1 } | Wrong::FoldersLost { first, partitions: 1 } => {
            format!("The broker's checkpoints list {first}, but there is no such folder.")
        }
        Wrong::FoldersGone { first, partitions } | Wrong::FoldersLost { first, partitions } => format!(
            "The broker's checkpoints list {} partitions whose folders are missing. The first is {first}.",
            counted(*partitions)
        ),
        _ => String::new(),
    }
}

/// What is made of it.
pub(super) fn then_around(wrong: &Wrong) -> String {
    let words = match wrong {
        Wrong::BadFile { then, starts_without, .. } => return then_bad(*then, *starts_without),
        Wrong::NoSegments { had_records: true } => {
            "The other files show that the partition had records. A broker creates an empty .log file. \
            Backups and git often leave out files that end in .log."
        }
        Wrong::NoSegments { had_records: false } => "A broker creates an empty .log file.",
        Wrong::NoTopicId => {
            "A KRaft broker treats the folder as a stray. It adds -stray to the name and creates an empty folder, \
            which it can only fill from another replica. Create the file before the broker starts. Its first line is \
            `version: 0`, and its second is `topic_id: ` followed by the id from `kafka-topics.sh --describe`."
        }
        Wrong::NoEpochs => {
            "A broker still starts. Until there is a new leader epoch, replicas compare their logs by high \
            watermark, which can lose records."
        }
        Wrong::NoOffsetInName => {
            "A broker opens every .log file in a partition's folder, and can't start because of this one. Move it \
            elsewhere."
        }
        Wrong::NoPartition => {
            "A broker treats every folder in its data folder as a partition, and can't start because of this one. Move \
            it elsewhere. If the data folder is the root of a disk, use a subfolder instead."
        }
        Wrong::NoMeta { is_kraft: true } => {
            "A node won't start without it. Recreate it with the node id and the cluster id, or format the \
            folder with `kafka-storage.sh format`."
        }
        Wrong::NoMeta { is_kraft: false } => {
            "A KRaft broker won't start without this file. A ZooKeeper-based broker creates it at startup."
        }
        Wrong::FoldersGone { .. } => {
            "Each missing partition belongs to a topic that was being deleted, and is already gone from \
            recovery-point-offset-checkpoint."
        }
        Wrong::FoldersLost { .. } => {
            "A missing folder means that this broker has lost that replica. If the topic had been deleted, the \
            checkpoints wouldn't list it. The broker recreates the replica empty, and fetches its records from other \
            replicas if there are any."
        }
        Wrong::NoMetadataSnapshot { .. } => "A node can't start with the folder in this state.",
        Wrong::SnapshotLacks(_) => "A node can't start because of this snapshot.",
        Wrong::FutureTime { segments, .. } => {
            let others = match segments {
                0 => String::new(),
                1 => " The next segment is also kept.".to_owned(),
                _ => format!(" The {} segments after it are also kept.", counted(*segments)),
            };
            return format!(
                "Time-based retention starts with the oldest segment, and stops at the first one whose latest record \
                is within retention.ms. So this segment is kept until after that date.{others} retention.bytes \
                still applies."
            );
        }
        _ => "",
    };
    words.to_owned()
}

fn then_bad(then: Reaction, starts_without: bool) -> String {
    let then = match then {
        Reaction::Stops => "The broker can't start because of this file.",
        Reaction::LeavesFolder => "The broker continues without this data folder, or shuts down if it has no other.",
        Reaction::TakesZero => "The broker starts, and treats every partition's offset in this file as 0.",
        Reaction::ReadsLog => "The broker deletes the file and reads the log instead.",
        Reaction::TakesWhole => "The broker reads the entries before this point and skips the rest.",
        Reaction::ServesNothing => "The broker starts, but can't load any of its partitions.",
        Reaction::StopsCleaning => "The broker starts, but its log cleaner stops, so compacted topics keep growing.",
    };
    let without = if starts_without { " Without the file, the broker starts and writes a new one." } else { "" };
    format!("{then}{without}")
}
