//! What a world is made of: plain values that a snapshot shares. Only `world/apply.rs` changes them, as an event says.

pub(crate) mod admin;
mod asking;
mod broker;
mod client_metadata;
mod cluster_config;
mod compaction;
pub(crate) mod connection;
pub(crate) mod consumer;
mod controller;
pub(crate) mod faults;
pub(crate) mod fetch_session;
mod ledger;
mod log;
mod log_index;
mod message;
mod metadata;
mod network;
mod parted;
mod partition;
mod premise;
mod producer;
mod request_fields;
mod segments;
mod topic;
mod transaction;

pub use crate::application::Destination;
pub(crate) use crate::batch::record;
pub use crate::batch::{PendingSend, StoredBatch};
pub use crate::client::{ErrorCode, IsolationLevel, OffsetAndMetadata};
pub use asking::{Asked, Asking};
pub(crate) use broker::DiskSpace;
pub use broker::{AnsweredPart, Broker, Disk, Duties, Following, Leading, Process, Replica, Role, Waiting, Wants};
pub use client_metadata::LeaderKnown;
pub(crate) use client_metadata::{ClientMetadata, MetadataRefresh};
pub(crate) use cluster_config::ClusterConfig;
pub use compaction::{CleanedLog, CleanedSegment, Compaction, GoneRecord, RunningCleaning};
pub(crate) use consumer::{CommitKind, CommitOffset, CommitState, FetchState, Fetcher, InFlightFetch, Restore};
pub use consumer::{Consumer, Folded, GroupMembership, NoOffset, PauseReason, PendingCommit, Place, ResetCause};
pub use controller::{Controller, MetadataWaiting, MetadataWants, Session};
pub use ledger::Ledger;
pub use log::ReplicaLog;
pub use message::{
    Body, ControllerError, Delivery, Fetched, GroupName, HeartbeatAnswer, Message, MetadataFetched, Part,
    QuorumFetched, QuorumRefusal, Withheld,
};
pub(crate) use metadata::bootstrap;
pub use metadata::first_partitions;
pub use metadata::{Image, MetadataRecord, RegisteredBroker, TopicId, Written};
pub(crate) use network::UnansweredRequest;
pub use network::{Network, OnTheWay};
pub use partition::{Known, PartitionState};
pub use premise::{Premise, Premises};
pub use producer::{Again, BlockedOn, BlockedSend, BlockingCall, Call, Producer, SendCall, Sticky, Traffic};
pub(crate) use producer::{Application, BatchDeque, DrainedBatch, RecordAccumulator, max_batch_bytes, retry_at};
pub(crate) use request_fields::{FetchParams, RequestFields};
pub use segments::{Segment, Segments};
pub use topic::Topic;
pub use transaction::{
    CoordinatedTransaction, HeldBatch, InTransaction, Produced, Transacting, TransactionAsk, TxnOffsets,
};
