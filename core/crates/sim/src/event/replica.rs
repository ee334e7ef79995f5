//! A replica's part in replication: its role, the ISR, the high watermark and the requests that wait for it.

use super::Subject;
use crate::ids::{BrokerId, BrokerSet, LeaderEpoch, MessageId, Offset};
use crate::rules::alter_partition_check::AlterCheck;
use crate::rules::replica::Follower;
use crate::state::{ErrorCode, Following, Leading, Waiting};
use std::sync::Arc;

#[derive(Debug, PartialEq, Eq)]
#[rustfmt::skip]
pub enum ReplicaEvent {
    /// A broker leads from now on, in a new epoch.
    BecameLeader { broker: BrokerId, leading: Arc<Leading> },
    BecameFollower { broker: BrokerId, following: Following },
    /// A broker has no part in the partition any more, until it is told of a leader.
    LostRole { broker: BrokerId },
    /// The leader asks the controller for this ISR.
    IsrProposed { broker: BrokerId, isr: BrokerSet },
    /// The leader has this ISR from now on, as the controller has written it.
    IsrCommitted { broker: BrokerId, isr: BrokerSet, partition_epoch: i32 },
    /// The controller refused the ISR that was asked for; the leader keeps the one it has.
    IsrRefused {
        broker: BrokerId,
        error: AlterCheck,
        /// It may ask for another; else it waits for new metadata.
        falls_back: bool,
    },
    /// A fetch told the leader how much a follower holds.
    FollowerNoted { leader: BrokerId, follower: BrokerId, log_end: Offset, known: Follower },
    /// A follower fetched and is where it was.
    FollowerSeen { leader: BrokerId, follower: BrokerId, known: Follower },
    /// The leader moved the high watermark; `ends` are the log ends it took the smallest of.
    HighWatermarkAdvanced { broker: BrokerId, from: Offset, to: Offset, ends: Vec<(BrokerId, Offset)> },
    /// A follower was told the mark; it may go back.
    HighWatermarkLearned { broker: BrokerId, from: Offset, to: Offset },
    /// The leader said in which epoch its follower has to look for what both have.
    EpochEndTold { broker: BrokerId, ask_next: Option<LeaderEpoch> },
    /// The follower may ask again.
    BackOffEnded { broker: BrokerId },
    /// The broker won't fetch this partition until it restarts.
    ReplicaStalled { broker: BrokerId },
    /// A request waits at the broker: a fetch for something new, a produce for the mark.
    RequestParked { broker: BrokerId, waiting: Waiting },
    /// Of a request with other parts, the answer to this one is known. It is kept until the last of them has one.
    PartAnswered { broker: BrokerId, request: MessageId, answer: Result<Offset, ErrorCode> },
}

impl ReplicaEvent {
    pub(super) fn subjects(&self) -> Vec<Subject> {
        match self {
            Self::PartAnswered { request, .. } => vec![Subject::Message(*request)],
            Self::FollowerNoted { follower, .. } => vec![Subject::FollowerEnd(*follower)],
            Self::FollowerSeen { .. } => Vec::new(),
            Self::HighWatermarkAdvanced { broker, .. } | Self::HighWatermarkLearned { broker, .. } => {
                vec![Subject::HighWatermark(*broker)]
            }
            Self::RequestParked { broker, waiting } => {
                vec![Subject::Waiting(*broker), Subject::Message(waiting.request)]
            }
            Self::BackOffEnded { broker } => vec![Subject::Fetcher(*broker)],
            Self::BecameLeader { broker, .. } => vec![Subject::Role(*broker), Subject::Isr],
            Self::BecameFollower { broker, .. } => vec![Subject::Role(*broker), Subject::Fetcher(*broker)],
            Self::LostRole { broker } => vec![Subject::Role(*broker)],
            Self::IsrProposed { .. } | Self::IsrCommitted { .. } | Self::IsrRefused { .. } => {
                vec![Subject::Isr]
            }
            Self::EpochEndTold { broker, .. } => vec![Subject::Fetcher(*broker)],
            Self::ReplicaStalled { broker } => vec![Subject::Role(*broker)],
        }
    }
}
