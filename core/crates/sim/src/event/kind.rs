//! The list of events.

use super::{PendingSend, Refusal};
use crate::command::{ClusterSettings, Command, ConsumerSettings, Link, OffsetReset, ProducerSettings, Schedule};
use crate::groups::member::{Member, MemberTurn};
use crate::groups::{Coordinated, GroupTurn};
use crate::ids::{
    BrokerId, BrokerSet, ConsumerIndex, ControllerId, Endpoint, GroupId, GroupIndex, LeaderEpoch, MessageId,
    MessageKind, Offset, ProducerIdAndEpoch, ProducerIndex, RecordId, Tick, TransactionalId,
};
use crate::rules::alter_partition_check::AlterCheck;
use crate::rules::commit_rule::CommitRule;
use crate::rules::dirtiest_log::Cleaning;
use crate::rules::fences::Fences;
use crate::rules::fold::{Fold, Program};
use crate::rules::quorum_voter::QuorumVoter;
use crate::rules::quorum_voting::QuorumTurn;
use crate::rules::replica::Follower;
use crate::rules::retention::Verdict;
use crate::rules::roll::Roll;
use crate::rules::storage::StorageRule;
use crate::rules::truncation::TruncationPoint;
use crate::rules::truncation_rule::TruncationRule;
use crate::state::{
    Again, CleanedLog, CoordinatedTransaction, ErrorCode, Following, HeldBatch, Leading, Message, MetadataRecord,
    MetadataWaiting, NoOffset, RunningCleaning, Session, Sticky, StoredBatch, Transacting, Waiting,
};
use std::sync::Arc;

/// Every kind of thing that can happen in a world.
#[derive(Debug, PartialEq, Eq)]
// rustfmt would give every field a line of its own, because a few have comments.
#[rustfmt::skip]
pub enum EventKind {
    /// A script or a person asked for this. Changes nothing by itself.
    Commanded(Command),
    /// The command before could not be done; nothing changed.
    Refused(Refusal),

    /// The brokers are up and registered; broker 1 leads the partition in epoch 0 and all are in sync.
    ClusterStarted(ClusterSettings),
    /// The latency of every link was set.
    NetworkSet { latency_ms: u32, jitter_ms: u32 },
    /// The latency of one direction was set.
    LinkSet { link: Link, latency_ms: u32 },
    /// Someone else moves the messages from now on.
    ScheduleSet(Schedule),
    StorageSet(StorageRule),
    /// Which counters brokers look at from now on.
    FencingSet(Fences),
    CommitRuleSet(CommitRule),
    TruncationRuleSet(TruncationRule),
    ProducerAdded { producer: ProducerIndex, settings: ProducerSettings },
    /// An idempotent producer has a new id, or its next epoch. What was under way is numbered anew.
    ProducerIdAssigned { producer: ProducerIndex, identity: ProducerIdAndEpoch },
    /// The program with this producer has ended without a flush. When it is used next, it has started anew.
    ProducerEnded {
        producer: ProducerIndex,
        /// They were in its open batches, and nowhere else.
        unsent: Vec<RecordId>,
    },
    /// A consumer without a committed offset begins where auto.offset.reset says.
    ConsumerAdded { consumer: ConsumerIndex, settings: ConsumerSettings, position: Offset },
    /// Messages of this direction wait.
    LinkHeld { link: Link },
    LinkReleased { link: Link },
    /// Messages of this direction are lost from now on.
    LinkCut { link: Link },
    LinkHealed { link: Link },
    /// The next message of this kind in this direction will be lost.
    NextWillBeLost { kind: MessageKind, link: Link },

    /// A process died. Its memory is gone; the log ends where `log_end` says, earlier if power was lost too.
    Crashed { at: Endpoint, log_end: Offset, lost_power: bool },
    /// A broker has handed over, written all down, and stopped.
    Stopped { broker: BrokerId },
    Started { at: Endpoint },
    Froze { at: Endpoint },
    Thawed { at: Endpoint },
    /// A broker was told to stop; it asks the controller for leave.
    StopAsked { broker: BrokerId },
    DiskWiped { broker: BrokerId },
    /// The metadata says that the partition has no replica here any more.
    ReplicaDeleted { broker: BrokerId },
    DiskSlowed { broker: BrokerId, ms: u32 },
    /// All that was written so far is on the disk.
    Flushed { broker: BrokerId, to: Offset },
    /// The high watermark was written to `replication-offset-checkpoint`.
    MarkCheckpointed { broker: BrokerId, to: Offset },
    ClockSet { broker: BrokerId, ahead_ms: i64 },

    /// The active controller wrote a record at the end of the metadata log.
    MetadataAppended { controller: ControllerId, offset: Offset, epoch: i32, record: Arc<MetadataRecord> },
    /// Metadata below this is on a majority of the controllers.
    MetadataCommitted { controller: ControllerId, to: Offset },
    /// A controller that follows wrote down a record of the one that leads.
    MetadataCopied { controller: ControllerId, offset: Offset, epoch: i32, record: Arc<MetadataRecord> },
    /// A controller dropped what the log of the one that leads has not.
    MetadataTruncated { controller: ControllerId, from: Offset, to: Offset },
    /// A controller that follows was told that the metadata below this is committed.
    MetadataMarkLearned { controller: ControllerId, to: Offset },
    /// A controller's part in the quorum changed; from here on it is this.
    QuorumTurned { controller: ControllerId, turn: QuorumTurn, voter: Arc<QuorumVoter> },
    /// A controller that was elected is active: a majority has the first record of its epoch.
    ControllerActivated { controller: ControllerId },
    /// A broker replayed a record: from here on it believes what the record says.
    MetadataReplayed { broker: BrokerId, offset: Offset, record: Arc<MetadataRecord> },
    /// The controller heard of a broker.
    HeartbeatNoted { controller: ControllerId, broker: BrokerId, session: Session },
    /// A request waits at the controller.
    MetadataRequestParked { controller: ControllerId, waiting: MetadataWaiting },
    /// A broker's start is registered.
    Registered { broker: BrokerId, epoch: i64 },
    /// A broker that has started has replayed what was committed: from here on it takes part.
    MetadataCaughtUp { broker: BrokerId },
    /// A broker goes to another controller from now on.
    ControllerKnown { broker: BrokerId, controller: ControllerId },
    /// The next regular look at the ISR, and the next checkpoint, are due then.
    DutiesPlanned { broker: BrokerId, next_isr_check: Tick, next_checkpoint: Tick },

    /// A broker leads from now on, in a new epoch.
    BecameLeader { broker: BrokerId, leading: Arc<Leading> },
    BecameFollower { broker: BrokerId, following: Following },
    /// A broker has no part in the partition any more, until it is told of a leader.
    LostRole { broker: BrokerId },
    /// A replica dropped what it had at `to` and above.
    LogTruncated {
        broker: BrokerId,
        from: Offset,
        to: Offset,
        /// How the place was found.
        point: TruncationPoint,
    },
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
    /// The leader said in which epoch its follower has to look for what both have.
    EpochEndTold { broker: BrokerId, ask_next: Option<LeaderEpoch> },

    Producer { producer: ProducerIndex, event: Box<super::ProducerEvent> },
    /// `send()` put a record into the open batch; no broker has it yet.
    RecordAccumulated { producer: ProducerIndex, record: PendingSend },
    /// A record without a key went to the partition that its producer sticks to. From here on it sticks to this one.
    StuckTo { producer: ProducerIndex, sticky: Sticky },
    /// `flush()`: the open batch need not linger.
    FlushAsked { producer: ProducerIndex },
    /// A transactional producer has taken a step, or has something else to ask; from here on it is this.
    ProducerTurned {
        producer: ProducerIndex,
        /// Where it is in its transaction has changed.
        news: bool,
        transacting: Arc<Transacting>,
    },
    /// A transactional id is this at its coordinator from here on.
    TransactionTurned {
        broker: BrokerId,
        id: TransactionalId,
        /// Its state has changed, or its producer.
        news: bool,
        coordinated: Arc<CoordinatedTransaction>,
    },
    /// A leader has a batch of a transaction, and asks the coordinator before it appends it.
    BatchHeld { broker: BrokerId, held: Arc<HeldBatch> },
    /// The coordinator has answered, or can't.
    BatchReleased { broker: BrokerId, request: MessageId },
    /// A replica forgets the producers that have been silent for `producer.id.expiration.ms`.
    ProducersExpired { broker: BrokerId },
    /// What a consumer has fetched up to here is not for its program: markers, and for some what was aborted.
    RecordsSkipped { consumer: ConsumerIndex, from: Offset, to: Offset },
    /// A message left its sender.
    MessageSent { message: Arc<Message>, due: Tick },
    MessageDelivered { message: Arc<Message> },
    MessageDropped { message: Arc<Message> },

    /// The leader gave a batch its offsets and wrote it at the end of its log.
    BatchAppended { broker: BrokerId, batch: Arc<StoredBatch> },
    /// A follower wrote a batch that it fetched, at the same offsets.
    BatchCopied { broker: BrokerId, batch: Arc<StoredBatch> },
    /// A fetch told the leader how much a follower holds.
    FollowerNoted { leader: BrokerId, follower: BrokerId, log_end: Offset, known: Follower },
    /// A follower fetched and is where it was.
    FollowerSeen { leader: BrokerId, follower: BrokerId, known: Follower },
    /// The leader moved the high watermark; `ends` are the log ends it took the smallest of.
    HighWatermarkAdvanced { broker: BrokerId, from: Offset, to: Offset, ends: Vec<(BrokerId, Offset)> },
    /// A follower was told the mark; it may go back.
    HighWatermarkLearned { broker: BrokerId, from: Offset, to: Offset },
    /// Records below `to` are gone from this log.
    LogStartMoved { broker: BrokerId, from: Offset, to: Offset },
    /// A request waits at the broker: a fetch for something new, a produce for the mark.
    RequestParked { broker: BrokerId, waiting: Waiting },

    /// Of a request with other parts, the answer to this one is known. It is kept until the last of them has one.
    PartAnswered { broker: BrokerId, request: MessageId, answer: Result<Offset, ErrorCode> },

    /// The producer heard that its batch is stored as its acks asked.
    Acknowledged { producer: ProducerIndex, records: Vec<RecordId>, base: Offset },
    /// The producer gave up on a batch, or was refused; whether the records are in a log it can't know.
    SendFailed { producer: ProducerIndex, records: Vec<RecordId>, error: ErrorCode },
    /// A batch failed, and the producer will send it again. Whether the records are in a log it can't know.
    SendWillBeRetried { producer: ProducerIndex, again: Again, error: ErrorCode },
    /// A batch came that is in the leader's log already, from here on: its producer has missed the answer.
    DuplicateFound { broker: BrokerId, records: Vec<RecordId>, base: Offset },
    /// acks=0: the producer forgets the batch as it leaves.
    SentWithoutAnswer { producer: ProducerIndex, records: Vec<RecordId> },

    /// Batches came and lie in the consumer's memory.
    RecordsFetched { consumer: ConsumerIndex, batches: Vec<Arc<StoredBatch>> },
    /// `poll()` returned records; the position moves behind the last of them.
    RecordsRead {
        consumer: ConsumerIndex,
        records: Vec<(Offset, RecordId)>,
        position: Offset,
        /// The leader epoch of the last of them.
        epoch: LeaderEpoch,
        busy_until: Tick,
    },
    /// A program folded a record into its table: the row of this key changed, or went.
    RowChanged { consumer: ConsumerIndex, offset: Offset, key: String, from: Option<i64>, to: Option<i64> },
    /// A program looked at a record and left its table as it was.
    RowLeft { consumer: ConsumerIndex, offset: Offset, key: String, why: Fold },
    /// Another program took over: its table is empty, and it reads from the log start.
    ProgramDeployed { consumer: ConsumerIndex, program: Program, to: Offset },
    /// The position lay outside the log; auto.offset.reset moved it.
    PositionReset { consumer: ConsumerIndex, from: Offset, to: Offset, reset: OffsetReset },
    PositionSought { consumer: ConsumerIndex, from: Offset, to: Offset },
    /// The broker noted the group's committed offset.
    OffsetCommitted { broker: BrokerId, consumer: ConsumerIndex, offset: Offset },
    CommitConfirmed { consumer: ConsumerIndex, offset: Offset },
    /// A member of a group has taken its next step; from here on it is this.
    MemberTurned { consumer: ConsumerIndex, turn: MemberTurn, member: Arc<Member> },
    /// A member reads this partition from now on, from the group's committed offset.
    PartitionAssigned {
        consumer: ConsumerIndex,
        position: Offset,
        /// An open transaction may still change where it begins, so it waits.
        unstable: bool,
    },
    /// A member lets go of this partition. `lost`: somebody else may have it already.
    PartitionRevoked { consumer: ConsumerIndex, lost: bool },
    /// The coordinator has heard of a member, or missed one; from here on it has the group like this.
    GroupTurned { broker: BrokerId, group: GroupIndex, turn: GroupTurn, coordinated: Arc<Coordinated> },
    /// A commit has failed and won't be retried.
    CommitRefused { consumer: ConsumerIndex, error: ErrorCode },
    /// A client was told who leads.
    LeaderLearnt { client: Endpoint, leader: Option<BrokerId>, epoch: LeaderEpoch },
    /// A client's request failed in a way that makes it doubt who leads.
    LeaderDoubted { client: Endpoint },
    /// What the consumer has read is in the leader's log still.
    PositionValidated { consumer: ConsumerIndex },
    /// What the consumer read last is not in the leader's log: it goes back to where the two part (KIP-320).
    TruncationDetected { consumer: ConsumerIndex, from: Offset, to: Offset },
    /// A consumer has no offset to read from, and was told to look for none.
    ConsumerStopped { consumer: ConsumerIndex, why: NoOffset },
    /// What was read so far is committed inside `poll()`.
    AutoCommitted { consumer: ConsumerIndex },
    /// A new file begins in a broker's log.
    SegmentRolled { broker: BrokerId, base: Offset, why: Roll },
    /// Retention deletes these files, named by their base offsets. The log starts at `to` from now on.
    SegmentsDeleted {
        broker: BrokerId,
        files: Vec<Offset>,
        to: Offset,
        /// Of the oldest.
        why: Verdict,
    },
    /// A broker's log cleaner has noted the latest record of each key, and begins to write the log anew.
    CleaningBegan { broker: BrokerId, cleaning: Arc<RunningCleaning>, why: Cleaning },
    /// The new segments take the place of the old ones. What they keep, they keep at its offset.
    LogCleaned { broker: BrokerId, cleaned: Arc<CleanedLog> },
    /// The coordinator forgets a committed offset: it is older than `offsets.retention.minutes`.
    OffsetExpired { broker: BrokerId, group: GroupId, offset: Offset },
    /// A coordinator has taken a group over, and its log says something else of a committed offset than was known.
    OffsetLoaded {
        broker: BrokerId,
        group: GroupId,
        /// With the time of the commit.
        committed: Option<(Offset, Tick)>,
    },
    /// The process is new: the position comes from the committed offset, or from auto.offset.reset.
    ConsumerRestarted { consumer: ConsumerIndex, from: Offset, to: Offset },

    /// No answer came within the time-out; the follower waits a little and asks again, a consumer asks again.
    RequestGivenUp { request: MessageId, error: ErrorCode, retry_at: Tick },
    /// The follower may ask again.
    BackOffEnded { broker: BrokerId },
    /// An answer was an error: its sender asks again, not before `until`, or not before it hears of new metadata.
    AskLater { request: MessageId, until: Option<Tick> },
    /// Routine work in bulk.
    #[doc(hidden)]
    Routine(super::RoutineEvent),
    /// Nothing happened until now.
    TimePassed { ms: i64 },
    Cluster(super::ClusterEvent),
    Consumer(ConsumerIndex, super::ConsumerEvent),
}
