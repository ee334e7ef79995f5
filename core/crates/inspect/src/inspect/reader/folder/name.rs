//! What a file in a partition's folder is, by its name (Kafka: `LogFileUtils`).

use crate::ids::Offset;

/// The kinds of file that tell something of a partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Log,
    OffsetIndex,
    TimeIndex,
    TxnIndex,
    Snapshot,
    LeaderEpochs,
    Metadata,
    /// `replication-offset-checkpoint`: how far each partition is replicated.
    HighWatermarks,
    /// `recovery-point-offset-checkpoint`: up to where each partition was flushed.
    RecoveryPoints,
    LogStarts,
    /// `cleaner-offset-checkpoint`: up to where each partition was compacted.
    Cleaned,
    /// `<end offset>-<epoch>.checkpoint`: a snapshot of the metadata log.
    MetadataSnapshot,
    /// `quorum-state`: whom a voter of the metadata quorum voted for.
    QuorumState,
    /// `meta.properties`: whose data folder it is.
    Meta,
    /// `.kafka_cleanshutdown`: the broker stopped cleanly, and has not started since.
    CleanStop,
    /// Nothing is read of it.
    Other,
}

pub fn kind_of(name: &str) -> Kind {
    match name {
        "leader-epoch-checkpoint" => Kind::LeaderEpochs,
        "partition.metadata" => Kind::Metadata,
        "replication-offset-checkpoint" => Kind::HighWatermarks,
        "recovery-point-offset-checkpoint" => Kind::RecoveryPoints,
        "log-start-offset-checkpoint" => Kind::LogStarts,
        "cleaner-offset-checkpoint" => Kind::Cleaned,
        "quorum-state" => Kind::QuorumState,
        "meta.properties" => Kind::Meta,
        ".kafka_cleanshutdown" => Kind::CleanStop,
        _ => match name.rsplit_once('.').map(|(_, ending)| ending) {
            Some("log") => Kind::Log,
            Some("index") => Kind::OffsetIndex,
            Some("timeindex") => Kind::TimeIndex,
            Some("txnindex") => Kind::TxnIndex,
            Some("snapshot") => Kind::Snapshot,
            Some("checkpoint") if snapshot_in(name).is_some() => Kind::MetadataSnapshot,
            _ => Kind::Other,
        },
    }
}

/// The offset in a name as `00000000000000000042.log`.
pub fn offset_in(name: &str) -> Option<Offset> {
    let digits = name.split_once('.').map(|(stem, _)| stem).filter(|stem| stem.len() == 20)?;
    digits.parse().ok().map(Offset)
}

/// End offset and epoch in a name as `00000000000000000042-0000000003.checkpoint` (Kafka: `Snapshots.parse`).
pub(crate) fn snapshot_in(name: &str) -> Option<(Offset, i32)> {
    let (end, epoch) = name.strip_suffix(".checkpoint")?.split_once('-')?;
    let number = |text: &str, digits: usize| text.len() == digits && text.bytes().all(|byte| byte.is_ascii_digit());
    (number(end, 20) && number(epoch, 10)).then_some((Offset(end.parse().ok()?), epoch.parse().ok()?))
}
