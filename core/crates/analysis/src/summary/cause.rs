//! Why something went wrong.

use kafka_lab_sim::application::{DatabaseName, Failure};

use super::faults::Fault;
use super::signals::Anomaly;
use super::work_cause::WorkCause;
use crate::cleanup::Hold;
use crate::command::{Acks, GroupProtocol, Link, OffsetReset, Strategies};
use crate::groups::member::FatalGroupError;
use crate::ids::{
    BrokerId, BrokerSet, ConsumerIndex, Endpoint, GroupId, NameId, Offset, PartitionId, ProducerIndex, Tick, TopicName,
};
use crate::rules::commit_rule::CommitRule;
use crate::rules::truncation_rule::TruncationRule;
use crate::seam::Part;
use crate::transactions::TransactionError;
use crate::world::{ErrorCode, NoOffset};

/// The cause of a finding. Settings have the values that they had at the time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cause {
    /// A replica outside the ISR was elected, because unclean elections are `enabled` or by an operator.
    UncleanElection { leader: BrokerId, enabled: bool },
    /// Leadership moved before the new leader had copied the record.
    NotReplicated { acks: Acks },
    /// The record counted as committed, but the new leader never had it.
    CommittedTooEarly { rule: CommitRule, min_in_sync: u8 },
    /// A broker lost its unflushed records, and then led the partition.
    PowerLoss { broker: BrokerId, acks: Acks, min_in_sync: u8, replicas: usize },
    /// A broker's replica was erased, and then it led the partition.
    ReplicaErased { broker: BrokerId, acks: Acks, min_in_sync: u8, replicas: usize },
    /// A broker truncated its log, and then led the partition.
    Truncated { broker: BrokerId, rule: TruncationRule },
    /// An `acks=0` request didn't arrive.
    RequestDropped,
    /// An `acks=0` request arrived, but the broker didn't append it.
    RequestRejected { broker: BrokerId, error: ErrorCode },
    /// The record was still lingering in the producer's buffer.
    ProducerCrashed { linger_ms: u32 },

    /// The batch expired. `last_error` is that of its last failed attempt.
    DeliveryTimeout { timeout_ms: u32, was_sent: bool, last_error: Option<ErrorCode> },
    /// The producer had no retries left.
    RetriesExhausted { retries: u32, error: ErrorCode },
    /// The ISR was too small for as long as the producer tried.
    NotEnoughReplicas { min_in_sync: u8 },
    /// The leader expected another sequence number.
    OutOfSequence { sent: i32, expected: i32 },
    /// A compacted topic got a record without a key.
    MissingKey,
    /// The producer rejected a record for its size.
    RequestTooLarge { max_bytes: u32 },
    /// The broker rejected a batch for its size.
    BatchTooLarge { max_bytes: u32 },
    /// The record's batch wouldn't fit even into an empty buffer.
    LargerThanBuffer { buffer_memory_bytes: u64 },
    /// `send()` timed out waiting for memory.
    BufferFull { buffer_memory_bytes: u64, max_block_ms: i64 },
    /// `send()` timed out waiting for metadata.
    NoMetadata { topic: TopicName, max_block_ms: i64 },
    /// The record was still unsent when its transaction failed.
    TransactionFailed,
    /// An error that can't be retried.
    NotRetriable(ErrorCode),

    /// The producer retried a batch that was, or would be, written anyway.
    Retried { idempotence: bool },
    /// A later batch was written before this one, which had to be retried.
    Overtaken { idempotence: bool, max_in_flight: u32 },
    /// A key went to another partition after the topic had grown.
    KeyMoved,

    /// A member took too long to process what one poll returned.
    PollIntervalExceeded { interval_ms: u32, max_poll_records: u32 },
    /// A consumer crashed, closed or restarted between processing and committing.
    StoppedBeforeCommit { consumer: ConsumerIndex, auto_commit_ms: Option<u32> },
    /// A rebalance revoked the partition between processing and committing.
    RevokedBeforeCommit { auto_commit_ms: Option<u32> },
    /// The group moved on without a member. The classic protocol's timeout is the member's own.
    MemberExpelled { consumer: ConsumerIndex, session_ms: Option<u32> },
    /// A consumer stopped between committing and processing.
    CommittedBeforeProcessing { consumer: ConsumerIndex },
    /// The committed offset was overwritten by a lower one, or lost with its coordinator.
    CommitRewound,
    /// The coordinator deleted an unused committed offset.
    OffsetsExpired { retention_minutes: u32, reset: OffsetReset },
    /// A consumer got a partition without a committed offset.
    NoCommittedOffset { reset: OffsetReset },
    /// A consumer's position wasn't in the log.
    OffsetOutOfRange { reset: OffsetReset },
    /// The log was rewritten below a consumer's position.
    UndetectedTruncation,
    /// A consumer went back after a truncation.
    PositionRewound,
    /// A consumer kept its position while its topic was deleted and created again.
    TopicRecreated,
    /// Deleted by `retention.ms`.
    RetentionTime { ms: i64 },
    /// Deleted by `retention.bytes`.
    RetentionSize { bytes: i64 },
    /// Deleted on request, or by a queue's storage rule.
    RecordsDeleted,

    /// The controller found nobody to elect.
    NoLeader { replicas: usize, unclean_elections: bool },
    /// The ISR is too small for writes to be committed.
    BelowMinInSync { in_sync: usize, min_in_sync: usize },
    /// The client's partition of an internal topic has no leader.
    NoCoordinator { partition: PartitionId, replicas: usize },
    /// The client's partition of an internal topic takes no writes.
    CoordinatorBelowMinInSync { partition: PartitionId, in_sync: usize, min_in_sync: usize },
    /// The cluster has too few brokers to create an internal topic.
    InternalTopicMissing { topic: TopicName, replication_factor: u8 },
    /// A broker halted because it couldn't append.
    DiskFull { broker: BrokerId },
    /// An idempotent producer can't get its id without an active controller.
    NoProducerId,
    /// A process that the client depends on is down or frozen.
    NotRunning(Endpoint),
    /// A link that the client depends on is cut or held.
    LinkDown(Link),
    /// The group hasn't reassigned the partitions of a member that stopped.
    OwnerGone { consumer: ConsumerIndex, session_ms: Option<u32> },
    /// `auto.offset.reset=none` stopped the consumer.
    NoPosition(NoOffset),
    /// A transaction holds back the last stable offset.
    OpenTransaction { timeout_ms: i32 },
    /// The same, but its coordinator doesn't know about it (KIP-664).
    HangingTransaction { verification: bool, version: i8 },

    /// The coordinator aborted a transaction.
    TransactionTimeout { timeout_ms: i32 },
    /// An `EndTxn` request ended a later transaction than it was sent for (KIP-890).
    DelayedEndTxn { version: i8 },
    /// A producer came back after its coordinator had forgotten it.
    TransactionalIdExpired { expiration_ms: u32 },
    /// A transactional call timed out waiting for a coordinator.
    CallTimedOut { max_block_ms: i64 },
    /// A transactional producer has to be closed.
    FatalError(TransactionError),
    /// The range assignor left members idle while another has several partitions.
    IdleMembers { idle: usize, protocol: GroupProtocol },
    /// Superseded records are in the active segment, which the cleaner never touches.
    ActiveSegmentNotCompacted { segment_ms: i64, segment_bytes: u64 },
    /// Only transaction markers and aborted records follow the committed offset.
    MarkerLag { lag: i64 },
    /// The count shows the harm, but none of the other causes fits.
    Unexplained,
    /// The leader acknowledged a batch as a retry of one that it had.
    MistakenForDuplicate,
    /// The producer crashed with a record that it had been unable to deliver.
    CrashedWhileRetrying { last_error: Option<ErrorCode> },
    /// The same, while the ISR was too small.
    CrashedBelowMinInSync { min_in_sync: u8 },
    /// The producer keeps retrying after this error.
    Retrying(ErrorCode),
    /// The batch is waiting for more records.
    Lingering { linger_ms: u32 },
    /// The client is waiting for a response, or for its request to time out.
    RequestUnanswered,
    /// The client doesn't know the partition or its leader yet.
    StaleMetadata,
    /// The records are above the high watermark.
    NotYetReplicated,
    /// The client's topic doesn't exist.
    TopicMissing(TopicName),
    /// Deleted with their topic.
    TopicDeleted,
    /// The cleaner removed a tombstone whose key's value the group had read.
    TombstoneExpired { delete_retention_ms: i64 },
    /// A transaction's output was discarded, and its input wasn't read again.
    AbortedWithoutRewind { consumer: ConsumerIndex },
    /// A consumer resumed at a committed offset beyond what the group had read.
    CommittedAhead,
    /// A consumer stopped partway through one poll's records, which are only committed together.
    StoppedMidPoll { consumer: ConsumerIndex },
    /// A member missed its poll deadline, and smaller polls wouldn't have helped.
    PollIntervalTooShort { interval_ms: u32 },
    /// A consumer tried to commit its work, but couldn't.
    CommitFailed { consumer: ConsumerIndex, error: Option<ErrorCode> },
    /// A consumer keeps retrying a commit for a topic that is gone.
    CommitForDeletedTopic { consumer: ConsumerIndex },
    /// A consumer with `assign()` reads a partition that another consumer of its group reads too.
    AssignedOutsideGroup { consumer: ConsumerIndex },
    /// A consumer with `assign()` can't commit while its group has members.
    CommitOutsideGroup { consumer: ConsumerIndex },
    /// A consumer's `poll()` threw an error that it can't recover from.
    MemberRejected {
        consumer: ConsumerIndex,
        error: FatalGroupError,
        instance_id: Option<NameId>,
        strategies: Strategies,
    },
    /// Every consumer that read the partition has been closed.
    NoConsumer,
    /// The application hasn't called `poll()`.
    NotPolling { consumer: ConsumerIndex },
    /// The group hasn't assigned the partition yet.
    Rebalancing,
    /// An open transaction has offsets for the partition.
    UnstableOffset,
    /// A consumer's table is in memory, but it resumed at a later offset than the table needs.
    TableIncomplete { consumer: ConsumerIndex },
    /// A bug in a consumer's program keeps records out of its table.
    ProgramDropsRecords { consumer: ConsumerIndex },
    /// None of the partition's several replicas is running.
    AllReplicasDown,
    /// There is no active controller, and none can be elected.
    QuorumLost { running: usize, voters: usize },
    /// A reassignment is waiting for a replica to join the ISR.
    ReassignmentStalled { awaited: Option<BrokerId> },
    /// A broker is still waiting for the controller's permission to stop.
    ShutdownStalled { broker: BrokerId },
    /// A consumer committed an input itself, and the transaction with its output was then aborted.
    CommittedOutsideTransaction { consumer: ConsumerIndex, auto_commit: bool },
    /// A consumer's table or database has a record whose transaction was aborted.
    AbortedRecordKept { consumer: ConsumerIndex },
    /// Compaction removed a record before a program that adds records up had read it.
    ChangeCompacted,
    /// A handler keeps retrying a record.
    WorkRetried { consumer: ConsumerIndex, failure: Failure },
    /// A failure crashed its consumer. The record's offset may have been committed before.
    WorkCrashed { consumer: ConsumerIndex, failure: Failure, is_committed: bool },
    /// A handler went on without a record that had failed.
    WorkSkipped { consumer: ConsumerIndex, failure: Failure },
    /// A handler sent such a record to this topic.
    DeadLettered { topic: TopicName, failure: Failure },
    /// A handler exited because it couldn't write its output.
    OutputFailed { consumer: ConsumerIndex },
    /// A handler is waiting for its producer.
    AwaitingOutput { consumer: ConsumerIndex },
    /// A handler's output never reached its topic, or was lost there.
    OutputMissing { consumer: ConsumerIndex },
    /// A handler without a transaction sent a record's output again.
    OutputRepeated { consumer: ConsumerIndex },
    /// A handler inserted a second row for a record.
    InsertedAgain { consumer: ConsumerIndex },
    /// The same, where the first row came from an aborted transaction.
    AbortedRecordInserted { consumer: ConsumerIndex },
    /// The offset in a handler's database is past records that have no row.
    StoredOffsetAhead,
    /// A service saved a row, and crashed before its record was written.
    DualWrite,
    /// A relay sent an outbox record again, because it had stopped before deleting it.
    RelayResent { topic: TopicName },
    /// Records aren't leaving an outbox.
    InOutbox { has_relay: bool },
    /// Custom code has replaced the rule that would explain it.
    CustomRule(Part),
    /// A share consumer held a record for longer than its lock lasted.
    LockExpired { lock_ms: i64 },
    /// A share consumer released a record.
    RecordReleased,
    /// A share group's locks went with the partition's leader.
    LocksForgotten,
    /// A share consumer rejected a record.
    RecordRejected,
    /// A share group gave up on a record.
    DeliveryLimit { deliveries: u16 },
    /// The log start offset passed a share group's start offset.
    DeletedBeforeDelivery,
    /// A share group has as many records in flight as it may.
    WindowFull { locks: u32 },
    /// The records are only in the remote store, which is down.
    RemoteStoreDown,
    /// It takes longer than a fetch may wait for it.
    RemoteStoreSlow,
    /// A consumer reads from a follower whose high watermark has fallen behind.
    ReadReplicaBehind { broker: BrokerId },
    /// A consumer that was served from the page cache has needed the disk, although it didn't go back.
    EvictedBeforeRead { broker: BrokerId },
    /// A record waited in a retry or dead-letter topic while later ones went on.
    TookDetour { topic: TopicName },
    /// Records with one key were handled by different consumers, or in different partitions.
    HandledSeparately,
    /// Handlers keep sending a record back to a topic that it has been in.
    Circling { topic: TopicName },
    /// A setting does nothing `unless` something else holds.
    NoEffect { setting: &'static str, unless: &'static str },
    /// The producer of a transaction that has been open for long is no longer running.
    TransactionAbandoned { blocks_compaction: bool },
    /// A join has a key's records in partitions with different numbers.
    NotCopartitioned { keys: usize, left: PartitionId, right: PartitionId },
    /// A join's partitions with one number belong to different members.
    JoinSplit {
        keys: usize,
        left: (PartitionId, ConsumerIndex),
        right: (PartitionId, ConsumerIndex),
        assignor: &'static str,
    },
    /// A join's topics have equally many partitions, but a key was written to different ones.
    PartitionedDifferently { keys: usize, left: PartitionId, right: PartitionId },
    /// A commit succeeded, but named an offset that had been processed.
    CommittedShort { consumer: ConsumerIndex, committed: Offset, next: Offset },
    /// A handler commits as soon as a poll returns.
    CommitsFirst { consumer: ConsumerIndex },
    /// A handler's commits don't wait for its output.
    CommitsWithoutOutput { consumer: ConsumerIndex },
    /// A member missed its poll deadline, which it would have met without its retries.
    RetriesOutlastPoll { consumer: ConsumerIndex, interval_ms: u32, retries: u32, backoff_ms: u32 },
    /// The same, without its handler's delay.
    DelayOutlastsPoll { consumer: ConsumerIndex, interval_ms: u32, delay_ms: u32 },
    /// A transaction timed out while its handler was working.
    WorkOutlastsTransaction { consumer: ConsumerIndex, timeout_ms: i32 },
    /// A producer's batches are larger than they would be without compression.
    /// `linger_ms` is set if they average fewer than two records.
    CompressionGrows { bytes: u64, uncompressed_bytes: u64, linger_ms: Option<u32> },
    /// A value is readable long after another record replaced or deleted it.
    StaleValue { is_deleted: bool, hold: Hold },
    /// A record is readable long after `retention.ms`.
    OutlivesRetention(Hold),
    /// Retention deleted every record of some keys before a table was built.
    TableRowsExpired { consumer: ConsumerIndex, keys: usize, compacts: bool },
    /// Together, a broker's partitions may keep more than its disk holds.
    RetentionExceedsDisk { partitions: usize, retention_bytes: u64, capacity_bytes: u64 },
    /// This topic took up the most of a full disk.
    DiskFilledBy { topic: TopicName, bytes: u64, hold: Hold },
    /// Records waited this long for a group, which has resumed since.
    ReadsPaused { partition: PartitionId, ms: i64 },
    /// The same for a producer's acknowledgements.
    WritesPaused { partition: PartitionId, ms: i64 },
    /// A group waited for a silent member's session to expire.
    AwaitedSession { consumer: ConsumerIndex, session_ms: Option<u32>, reads_other_topic: bool },
    /// A rebalance waited for a member to finish its poll.
    AwaitedPoll { consumer: ConsumerIndex, max_poll_records: u32 },
    /// A group waited for a transaction, which was ended by its `timeout_ms` if there is one.
    AwaitedTransaction { timeout_ms: Option<i32> },
    /// A handler retried one record for a long time.
    AwaitedRetries { consumer: ConsumerIndex, backoff_ms: u32, failure: Failure },
    /// A partition had no leader at the time.
    WasOffline { partition: PartitionId, replicas: usize },
    /// A partition's ISR was too small at the time.
    WasBelowMinInSync { partition: PartitionId, in_sync: usize, min_in_sync: usize },
    /// Retention deleted records early, because they were written with old timestamps.
    OldTimestamps { retention_ms: i64 },
    /// Another producer initialised the same transactional id.
    TransactionalIdShared { other: ProducerIndex },
    /// A partition was added to the topic of a running group, which took this long to notice.
    PartitionAdded { unnoticed_ms: i64 },
    /// A record was added to a total that already had it.
    CountedAgain { consumer: ConsumerIndex, is_transactional: bool },
    /// A restored total lacks a record that had been counted.
    CountFellBack { consumer: ConsumerIndex },
    /// A key is in two partitions, each with a total of its own.
    CountedInTwoPlaces { keys: usize, first: PartitionId, second: PartitionId },
    /// Records arrived after their windows had closed. A grace period of `needed_ms` would have counted them all.
    DroppedAsLate { records: usize, grace_ms: u32, needed_ms: i64 },
    /// No record has advanced a partition's stream time far enough to close a window.
    WindowStillOpen { partition: PartitionId, stream_time: Tick, closes_at: Tick },
    /// A lookup's table only got the row afterwards.
    LookupBeforeRow { stream: PartitionId, offset: Offset },
    /// A lookup's row is in a partition with another number.
    RowInOtherPartition { stream: PartitionId, table: PartitionId },
    /// A lookup's consumer doesn't own the table's partition.
    RowAtOtherMember { consumer: ConsumerIndex, stream: PartitionId, table: PartitionId },
    /// A handler has yet to fetch this changelog, or this other input of its lookup.
    AwaitingState { consumer: ConsumerIndex, partition: PartitionId },
    /// A handler exited at the lab's limit for a store.
    StoreFull { consumer: ConsumerIndex },
    /// A handler exited, because this partition of its changelog doesn't exist.
    NoChangelog { consumer: ConsumerIndex, partition: PartitionId },
    /// A fault that the script injected.
    Fault(Fault),
    /// This producer's open transaction is where the cleaner stops.
    TransactionBlocksCleaner { producer: ProducerIndex, timeout_ms: i32 },
    /// Compaction removed a record that nobody had read.
    CompactedAway,
    /// A producer's topic doesn't exist, and brokers create none by themselves.
    TopicNotCreated(TopicName),
    /// A broker was removed, and is still one of this partition's replicas.
    ReplicaOnRemovedBroker { broker: BrokerId, partition: PartitionId },
    /// Every replica had the record, and lost it with its disk.
    AllReplicasErased { replicas: usize },
    /// A handler inserted a row that another group's handler had inserted.
    SharedDatabase { database: DatabaseName, other: GroupId },
    /// What a consumer was doing.
    Work(WorkCause),
    /// Something that a group did.
    Group(GroupCause),
    /// Something that a handler did.
    Stream(StreamCause),
    /// A later batch was written while this one's only attempt was on its way.
    OvertakenInTransit { idempotence: bool, max_in_flight: u32 },
    /// A relay sent an outbox record again, because a send in the same batch of rows had failed.
    RelayBatchFailed { topic: TopicName },
    /// A share consumer's session ended while it held a record.
    ShareSessionClosed,
    /// A warning sign, without any harm yet.
    Signal(Anomaly),
    /// A client was still waiting.
    Awaited(Awaited),
}

/// What a client was waiting for, where no fault explains the wait.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Awaited {
    /// Its record was still in its buffer, or between attempts.
    Sending,
    Request(BrokerId),
    Response(BrokerId),
    Follower(BrokerId),
    /// A follower of the partition that its commits go to.
    CoordinatorFollower(PartitionId, BrokerId),
    Assignment,
    Fetch,
    /// Only these may lead its partition.
    Eligible(BrokerSet),
}

/// A cause in a group's positions, commits or capacity.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GroupCause {
    /// The application called `seek()`.
    Sought { consumer: ConsumerIndex, to: Offset },
    /// A handler went back to the records of a poll that it had given up.
    PollAbandoned { consumer: ConsumerIndex },
    /// A partition's previous owner gave it up before any commit.
    NeverCommitted { consumer: ConsumerIndex, auto_commit_ms: Option<u32> },
    /// A partition's last owner is now in another group.
    GroupIdChanged { consumer: ConsumerIndex, to: GroupId },
    /// A group's first position was past records that it needed.
    StartedPast { group: GroupId, reset: OffsetReset },
    /// A new group started after records that were in the log already.
    StartedAtEnd { records: usize, reset: OffsetReset },
    /// Records were processed long ago, and the committed offset is still before them.
    CommitLag { lag: usize },
    /// In the last `ms`, more records arrived than were processed.
    FallingBehind { arrived: usize, processed: usize, ms: i64 },
    /// The `busy` ones of a group's members need all their time for the records of their `partitions`.
    /// A hot partition is too much for a member by itself. With workers, `work_ms` is divided among them.
    AtCapacity { work_ms: u32, busy: usize, members: usize, partitions: usize, has_hot_partition: bool },
    /// A share group's members need all their time for the records that arrive.
    ShareAtCapacity { work_ms: u32, members: usize },
    /// A handler spent this much of that time on records that it had to retry.
    BusyRetrying { consumer: ConsumerIndex, ms: i64 },
    /// A group has more members than partitions.
    SurplusMembers { members: usize, partitions: usize },
}

/// A cause in what a handler's operator made of its records.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StreamCause {
    /// A handler counted a record again, and not for lack of a commit.
    Recounted { consumer: ConsumerIndex },
    /// The same for a record's output.
    OutputResent { consumer: ConsumerIndex },
    /// Retention deleted a key's latest total.
    ChangelogExpired { changelog: PartitionId, compacts: bool },
    /// It was deleted on request, or with its topic.
    ChangelogDeleted { changelog: PartitionId },
    /// It was never written, or was lost or aborted.
    ChangelogWriteMissing { changelog: PartitionId },
    /// A total with fewer records follows it.
    ChangelogOverwritten { changelog: PartitionId, producer: ProducerIndex },
    /// The handler was given another changelog.
    ChangelogReplaced { old: TopicName, new: TopicName },
    /// A group sent a lower total than `previous` had, because it started without that one's state or input.
    TotalRestarted { output: TopicName, changelog: TopicName, previous: GroupId, from: i64, to: i64 },
    /// Records were dropped as late, although they were stored before their windows were due to close.
    ClosedEarly { records: usize },
    /// Stream time came from a record that was dated after its own append.
    FutureTimestamp { producer: ProducerIndex, partition: PartitionId, offset: Offset, ahead_ms: i64 },
    /// A row was stored before the record that looked it up, but has a later timestamp. `producers` sent the two.
    RowIsNewer { stream: PartitionId, offset: Offset, producers: [ProducerIndex; 2], stored_ms: i64, newer_ms: i64 },
    /// Compaction had removed the row's older value, and the one that is left is newer than the record.
    RowCompactedAway { stream: PartitionId, offset: Offset, table: TopicName },
    /// So many late records were in time in their own partitions, until this topic mixed those.
    MixedByRepartition { topic: TopicName, records: usize },
    /// A handler's totals include records whose transactions were aborted.
    CountedAborted { records: usize },
    /// A tombstone had deleted the row.
    RowDeleted { table: TopicName },
    /// The table's topic has no value with that key.
    NoSuchRow { table: TopicName },
    /// An operator that needs keys got records without one.
    NullKeys { topic: TopicName, records: usize, is_table: bool },
    /// Windows sent a result for each record.
    ResultPerRecord { results: usize, windows: usize, keys: usize },
}
