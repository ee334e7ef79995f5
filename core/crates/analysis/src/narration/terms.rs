//! The terms that a course introduces one at a time.

/// Something on a stage that means nothing until it has been explained.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Term {
    /// Where a consumer reads next.
    Position,
    CommittedOffset,
    /// Leaders and followers.
    Leader,
    /// The hatching of records that are not committed.
    Committed,
    HighWatermark,
    LogEndOffset,
    InSyncReplicas,
    Acks,
    MinInSyncReplicas,
    Controller,
    UncleanElections,
    LeaderEpoch,
    EligibleLeaderReplicas,
    /// The controllers' own log, their epoch, and how far a broker has replayed it.
    MetadataLog,
    /// How many records a consumer has not read yet.
    Lag,
    /// Records that are written together, and what a producer does until then.
    Batch,
    /// A topic can be given more partitions.
    AddedPartitions,
    /// The files of a log, and where one ends.
    Segment,
    /// The metadata log as a tape, which is there where a scene is about it, and where all is shown.
    MetadataTape,
    /// What of a log is clean, and what the log cleaner does.
    Compaction,
    /// Consumers that share the partitions of a topic, and their coordinator.
    ConsumerGroup,
    /// How far committed reads go.
    LastStableOffset,
    /// Who a producer is to the brokers.
    ProducerId,
    /// Which instance of its program.
    ProducerEpoch,
    /// What a producer and its coordinator say of a transaction.
    Transaction,
    /// The transaction coordinator's own log.
    TransactionLog,
}

impl Term {
    /// Later scenes have no use for it, and their stages no room.
    #[must_use]
    pub fn ends_with_scene(self) -> bool {
        matches!(self, Term::MetadataLog | Term::MetadataTape)
    }

    pub const ALL: [Term; 26] = [
        Term::Position,
        Term::CommittedOffset,
        Term::Leader,
        Term::Committed,
        Term::HighWatermark,
        Term::LogEndOffset,
        Term::InSyncReplicas,
        Term::Acks,
        Term::MinInSyncReplicas,
        Term::Controller,
        Term::UncleanElections,
        Term::LeaderEpoch,
        Term::EligibleLeaderReplicas,
        Term::MetadataLog,
        Term::Lag,
        Term::Batch,
        Term::AddedPartitions,
        Term::Segment,
        Term::MetadataTape,
        Term::Compaction,
        Term::ConsumerGroup,
        Term::LastStableOffset,
        Term::ProducerId,
        Term::ProducerEpoch,
        Term::Transaction,
        Term::TransactionLog,
    ];

    /// As a scene names it.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Term::Position => "position",
            Term::CommittedOffset => "committed offset",
            Term::Leader => "leader",
            Term::Committed => "committed",
            Term::HighWatermark => "high watermark",
            Term::LogEndOffset => "log end offset",
            Term::InSyncReplicas => "in-sync replicas",
            Term::Acks => "acks",
            Term::MinInSyncReplicas => "min.insync.replicas",
            Term::Controller => "controller",
            Term::UncleanElections => "unclean elections",
            Term::LeaderEpoch => "leader epoch",
            Term::EligibleLeaderReplicas => "eligible leader replicas",
            Term::MetadataLog => "metadata log",
            Term::Lag => "lag",
            Term::Batch => "batch",
            Term::AddedPartitions => "added partitions",
            Term::Segment => "segment",
            Term::MetadataTape => "metadata tape",
            Term::Compaction => "compaction",
            Term::ConsumerGroup => "consumer group",
            Term::LastStableOffset => "last stable offset",
            Term::ProducerId => "producer id",
            Term::ProducerEpoch => "producer epoch",
            Term::Transaction => "transaction",
            Term::TransactionLog => "transaction log",
        }
    }
}

/// A set of terms.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Terms(u32);

impl Terms {
    pub const NONE: Terms = Terms(0);
    pub const ALL: Terms = Terms(u32::MAX);

    #[must_use]
    pub fn contains(self, term: Term) -> bool {
        self.0 & Terms::bit(term) != 0
    }

    #[must_use]
    pub fn with(self, term: Term) -> Terms {
        Terms(self.0 | Terms::bit(term))
    }

    #[must_use]
    pub fn without(self, term: Term) -> Terms {
        Terms(self.0 & !Terms::bit(term))
    }

    /// What later scenes show of it.
    #[must_use]
    pub fn after_scene(self) -> Terms {
        let lasting = Term::ALL.into_iter().filter(|term| self.contains(*term) && !term.ends_with_scene());
        lasting.fold(Terms::NONE, Terms::with)
    }

    fn bit(term: Term) -> u32 {
        1 << term as u32
    }
}

/// Who draws a log by itself explains it too.
impl Default for Terms {
    fn default() -> Self {
        Terms::ALL
    }
}
