//! The explanation of each cause in a summary.

use kafka_lab_sim::application::{Failure, Store};

use super::work_causes::describe_failure;
use crate::command::Link;
use crate::narration::waits::broker_list;
use crate::narration::{count, counted, duration, endpoint_name, sentence_case, size};
use crate::summary::{Awaited, Cause, Client, Fault, Origin, StreamCause};
use crate::transactions::TransactionError;
use crate::world::NoOffset;

#[expect(clippy::too_many_lines, reason = "a table with one row per cause")]
pub fn explain(cause: Cause) -> String {
    use Cause::*;
    match cause {
        UncleanElection { leader, .. } => {
            format!("An unclean election made broker {leader} the leader, although it wasn't in sync.")
        }
        NotReplicated { .. } => {
            "The producer didn't wait for replication, and leadership moved to a broker without a copy.".into()
        }
        CommittedTooEarly { .. } => "The write was committed without the broker that later became the leader.".into(),
        PowerLoss { broker, .. } => {
            format!("Broker {broker} lost power before it had flushed its log, and then led with what was left.")
        }
        ReplicaErased { broker, .. } => {
            format!("Broker {broker}'s replica was erased, and it became the leader without catching up.")
        }
        Truncated { broker, .. } => {
            format!("Broker {broker} truncated its log, and became the leader without catching up.")
        }
        CustomRule(part) => format!("This depends on the custom code for {}.", part.name()),
        RequestDropped => "The request never arrived, and the producer doesn't wait for replies.".into(),
        RequestRejected { broker, error } => {
            format!("Broker {broker} rejected the write ({}), but the producer gets no replies.", error.name())
        }
        ProducerCrashed { .. } => "The producer crashed before it had delivered everything in its buffer. \
             send() only buffers a record, and flush() or close() waits for it."
            .into(),

        DeliveryTimeout { timeout_ms, was_sent, last_error } => {
            let expired = format!("The batch expired after {}", duration(timeout_ms.into()));
            match last_error {
                Some(error) => format!("{expired}. Its last failed attempt ended with {}.", error.name()),
                None if was_sent => format!("{expired} without a reply from the broker."),
                None => format!("{expired} in the producer's buffer, and was never sent."),
            }
        }
        RetriesExhausted { error, .. } => format!("The write failed with {}, and no retries were left.", error.name()),
        NotEnoughReplicas { .. } => {
            "Too few replicas were in sync for as long as the producer tried (NOT_ENOUGH_REPLICAS).".into()
        }
        OutOfSequence { sent, expected } => format!(
            "The batch began at sequence number {sent}, but the leader expected {expected} \
             (OUT_OF_ORDER_SEQUENCE_NUMBER), because {}.",
            if sent < expected { "a later batch was written first" } else { "an earlier batch is missing" }
        ),
        MissingKey => "A compacted topic rejects any batch that has a record without a key (INVALID_RECORD). \
             Every record for it needs one."
            .into(),
        RequestTooLarge { .. } => "The producer rejects any record that is too large for a request. max.request.size \
             counts the record before compression. Its batch then has to fit the topic's max.message.bytes, which \
             counts it after compression."
            .into(),
        BatchTooLarge { .. } => "The batch was larger than the topic allows (MESSAGE_TOO_LARGE). That limit counts \
             it after any compression."
            .into(),
        LargerThanBuffer { .. } => "The batch would have been larger than the producer's whole buffer.".into(),
        BufferFull { .. } => {
            "Its buffer was full of undelivered batches, and send() timed out waiting for room.".into()
        }
        NoMetadata { topic, .. } => format!("It timed out in send(), waiting for the metadata of topic {topic}."),
        TransactionFailed => "Its transaction had already failed, so it discarded what it hadn't sent.".into(),
        NotRetriable(error) => format!("The write failed with {}, which can't be retried.", error.name()),

        Retried { idempotence: false } => {
            "The producer retried a batch, and without idempotence (which needs acks=all) the broker wrote both \
             attempts."
                .into()
        }
        Retried { .. } => "The producer retried a batch, and the broker didn't recognise it as a duplicate.".into(),
        Overtaken { .. } => "A batch had to be retried, and a later one was written first.".into(),
        OvertakenInTransit { .. } => "A later batch was written while an earlier one was still on its way.".into(),
        KeyMoved => "Keys moved there after partitions were added, so a key's new records can be read before its \
             old ones."
            .into(),

        PollIntervalExceeded { interval_ms, .. } | PollIntervalTooShort { interval_ms } => format!(
            "A member went more than {} between polls, so it lost its partitions before its next commit.",
            duration(interval_ms.into())
        ),
        StoppedBeforeCommit { consumer, .. } => format!("Consumer {consumer} stopped before its work was committed."),
        RevokedBeforeCommit { .. } => "A rebalance revoked the partition before the work was committed.".into(),
        MemberExpelled { consumer, .. } => {
            format!("Consumer {consumer} lost touch with its coordinator, and the group moved on without it.")
        }
        CommittedBeforeProcessing { consumer } => {
            format!("The offset was committed first, and consumer {consumer} stopped before it had done the work.")
        }
        CommitRewound => "The committed offset moved backwards.".into(),
        OffsetsExpired { .. } => "The committed offset expired while unused, so the position was reset.".into(),
        NoCommittedOffset { .. } => {
            "There was no committed offset, so the position was reset past what had been written meanwhile.".into()
        }
        OffsetOutOfRange { .. } => "The position was no longer in the log, so it was reset.".into(),
        UndetectedTruncation => "The log was rewritten before the consumer's position, and it didn't notice.".into(),
        TopicRecreated => "The topic was deleted and created again, and the consumer kept its old position.".into(),
        PositionRewound => "The log was truncated, so the consumer went back.".into(),
        RetentionTime { .. } | RetentionSize { .. } => "Retention deleted the segment before it was read.".into(),
        RecordsDeleted => "Those records were deleted before it could read them.".into(),

        NoLeader { replicas: 1, .. } => "There is no leader, because the only replica is unavailable.".into(),
        NoLeader { .. } => "There is no leader, because no eligible replica is available.".into(),
        BelowMinInSync { in_sync, min_in_sync } => format!(
            "The ISR has {} but needs {min_in_sync}, so acks=all writes are rejected and nothing new can be read.",
            count(in_sync, "replica")
        ),
        NoCoordinator { partition, replicas } => format!(
            "It has no coordinator, because {partition}, which has {}, has no running leader.",
            count(replicas, "replica")
        ),
        CoordinatorBelowMinInSync { partition, in_sync, min_in_sync } => format!(
            "Its coordinator can't write to {partition}, whose ISR has {} but needs {min_in_sync}.",
            count(in_sync, "replica")
        ),
        InternalTopicMissing { topic, replication_factor } => {
            format!("There is no coordinator, because {topic} can't be created without {replication_factor} brokers.")
        }
        DiskFull { broker } => format!("Broker {broker} shut down because its disk was full."),
        NoProducerId => "It needs a producer id, and brokers can't get new ids without an active controller.".into(),
        NotRunning(process) => format!("{} isn't running.", sentence_case(endpoint_name(process))),
        LinkDown(link) => {
            format!("Messages from {} to {} aren't getting through.", endpoint_name(link.from), endpoint_name(link.to))
        }
        OwnerGone { consumer, .. } => {
            format!("Consumer {consumer} stopped, and the group hasn't reassigned its partitions yet.")
        }
        NoPosition(NoOffset::NeverCommitted) => "It has no committed offset, and no reset policy.".into(),
        NoPosition(_) => "Its position is no longer in the log, and it has no reset policy.".into(),
        OpenTransaction { .. } => "An open transaction is holding back the last stable offset.".into(),
        HangingTransaction { .. } => "A hanging transaction is holding back the last stable offset, where \
             read_committed consumers stop. The coordinator doesn't know that it is open, so no timeout will end it."
            .into(),

        TransactionTimeout { timeout_ms } => format!(
            "Its transaction was open for more than {}, so the coordinator aborted it.",
            duration(timeout_ms.into())
        ),
        DelayedEndTxn { .. } => "A delayed request to end an earlier transaction ended the current one partway \
             through. Both had the same producer epoch, so the coordinator couldn't tell them apart."
            .into(),
        TransactionalIdExpired { expiration_ms } => format!(
            "Its transactional id expired after {} without use, so it got the fatal error INVALID_PRODUCER_ID_MAPPING.",
            duration(expiration_ms.into())
        ),
        CallTimedOut { .. } => "A transactional call timed out before it could complete.".into(),
        FatalError(error) => {
            let why = match error {
                TransactionError::ProducerFenced | TransactionError::InvalidProducerEpoch => {
                    ", because its transactional id has a newer epoch"
                }
                TransactionError::InvalidTxnState => ", because its transaction had already ended differently",
                _ => "",
            };
            format!("It got the fatal error {}{why}.", error.name())
        }
        IdleMembers { idle, .. } => format!(
            "The range assignor left {} idle while another has several partitions. It divides each topic \
             separately, and always begins with the same member.",
            count(idle, "member")
        ),
        ActiveSegmentNotCompacted { .. } => "Old values haven't been compacted, because they are in the active \
             segment. It only rolls when a write finds it old enough or full."
            .into(),
        Unexplained => "The cause is unknown. The story around this event may show it.".into(),
        MistakenForDuplicate => {
            "The leader took the batch for a duplicate, and acknowledged it without writing it.".into()
        }
        CrashedWhileRetrying { last_error } => format!(
            "The producer crashed before it could deliver the batch{}.",
            last_error.map(|it| format!(", whose last attempt had ended with {}", it.name())).unwrap_or_default()
        ),
        CrashedBelowMinInSync { .. } => {
            "Too few replicas were in sync, so the batch was still in the producer's buffer when it crashed.".into()
        }
        Retrying(it) => format!("It keeps retrying after {}.", it.name()),
        Lingering { .. } => "The batch is still waiting for more records.".into(),
        RequestUnanswered => "Its request hasn't been answered, and hasn't timed out yet.".into(),
        StaleMetadata => "It won't learn of the partition or its leader until it refreshes its metadata.".into(),
        NotYetReplicated => "The high watermark is waiting for a follower.".into(),
        TopicMissing(it) => format!("Topic {it} doesn't exist."),
        TopicDeleted => "The topic was deleted before it was read to the end.".into(),
        TombstoneExpired { .. } => {
            "It had read a key's value, but the cleaner removed the tombstone first. It never deleted the key.".into()
        }
        AbortedWithoutRewind { consumer } => format!(
            "The transaction with the output was aborted, and consumer {consumer} didn't seek back to its \
             committed offset."
        ),
        CommittedAhead => "The committed offset was ahead of what the group had read.".into(),
        StoppedMidPoll { consumer } => {
            format!("Consumer {consumer} stopped partway through one poll's records, before it could commit them.")
        }
        CommitFailed { consumer, error: None } => format!("Consumer {consumer}'s commit was still unanswered."),
        CommitFailed { consumer, error: Some(error) } => {
            format!("Consumer {consumer}'s commit didn't succeed ({}).", error.name())
        }
        CommitForDeletedTopic { consumer } => format!(
            "Consumer {consumer} keeps retrying a commit for a deleted topic (UNKNOWN_TOPIC_OR_PARTITION). Before a \
             rebalance, it reads nothing until that times out."
        ),
        AssignedOutsideGroup { consumer } => {
            format!("Consumer {consumer} uses assign(), so the group doesn't know that it reads the partition too.")
        }
        CommitOutsideGroup { consumer } => format!(
            "Consumer {consumer} uses assign(), so its commits are refused while the group has members \
             (UNKNOWN_MEMBER_ID)."
        ),
        MemberRejected { consumer, error, .. } => {
            let (name, why) = crate::narration::consumer::fatal_error(error);
            format!("Consumer {consumer} is rejected with the fatal error {name}, because {why}.")
        }
        NoConsumer => "No consumer is running to take them.".into(),
        NotPolling { consumer } => format!("Consumer {consumer} only polls on command."),
        Rebalancing => "The group is still rebalancing.".into(),
        UnstableOffset => "Its starting offset depends on a transaction that is still open.".into(),
        TableIncomplete { consumer } => format!(
            "Consumer {consumer}'s table lacks the records before its starting offset, which another process read."
        ),
        ProgramDropsRecords { consumer } => format!("Consumer {consumer}'s program left a refund out of its table."),
        AllReplicasDown => "There is no leader, because none of the replicas is running.".into(),
        QuorumLost { running, voters } => format!(
            "The controllers have no quorum ({running} of {voters} running{}), so no leader or ISR can change.",
            if running > voters / 2 { ", but cut off from each other" } else { "" }
        ),
        ReassignmentStalled { awaited } => format!(
            "A reassignment is still in progress{}.",
            awaited.map(|id| format!(", and can't finish until broker {id} is in sync")).unwrap_or_default()
        ),
        ShutdownStalled { broker } => {
            format!("Broker {broker} was asked to stop, and is still waiting for a controller to allow it.")
        }
        CommittedOutsideTransaction { consumer, .. } => {
            format!("Consumer {consumer} committed the offset outside the transaction, which was then aborted.")
        }
        AbortedRecordKept { consumer } => format!("Consumer {consumer}'s table has a record that was aborted."),
        ChangeCompacted => {
            "Its table adds records up, and is wrong because compaction removed one before it was read.".into()
        }
        WorkRetried { consumer, failure: Failure::BadRecord } => {
            format!("Consumer {consumer} keeps retrying a record that always fails.")
        }
        WorkRetried { consumer, failure } => {
            format!("Consumer {consumer} keeps retrying it. {}", describe_failure(failure))
        }
        WorkCrashed { consumer, failure, is_committed } => format!(
            "{} {}",
            match failure {
                Failure::BadRecord => format!("A record that always fails crashed consumer {consumer}."),
                _ => format!("A failed call crashed consumer {consumer}. {}", describe_failure(failure)),
            },
            match is_committed {
                true => "Its offset was already committed, so nobody will get that record again.",
                false => "Whoever resumes there will get that record again.",
            }
        ),
        WorkSkipped { consumer, failure: Failure::BadRecord } => {
            format!("Consumer {consumer} drops a record that always fails.")
        }
        WorkSkipped { consumer, failure } => {
            format!("Consumer {consumer} drops a record whose call has failed. {}", describe_failure(failure))
        }
        DeadLettered { topic, failure: Failure::BadRecord } => {
            format!("A record that always fails went to the dead-letter topic {topic}.")
        }
        DeadLettered { topic, failure } => {
            format!(
                "A record whose call had failed went to the dead-letter topic {topic}. {}",
                describe_failure(failure)
            )
        }
        OutputFailed { consumer } => format!("Consumer {consumer} exited, because it couldn't write its output."),
        AwaitingOutput { consumer } => format!("Consumer {consumer} is waiting for its producer."),
        OutputMissing { consumer } => format!("Consumer {consumer}'s output isn't in its topic."),
        OutputRepeated { consumer } => format!(
            "The first output was written, but its offset wasn't committed. Consumer {consumer} uses no transaction, \
             so its output is a duplicate."
        ),
        InsertedAgain { consumer } => {
            format!("Consumer {consumer} got the same record again, and inserted a second row. An upsert adds none.")
        }
        AbortedRecordInserted { consumer } => {
            format!("Consumer {consumer} inserted a row from an aborted transaction, and another from its retry.")
        }
        CountedAgain { consumer, is_transactional: false } => format!(
            "The changelog had the new total, but the offset wasn't committed. Consumer {consumer} uses no \
             transaction, so it counted the same record again."
        ),
        CountedAgain { consumer, .. } => super::stream_causes::explain(StreamCause::Recounted { consumer }),
        CountFellBack { consumer } => {
            format!("Consumer {consumer} restored a total that lacks records counted earlier.")
        }
        CountedInTwoPlaces { keys, first, second } => format!(
            "Each partition keeps its own totals, so those of {} are incomplete. One was written to both {first} and \
             {second}. Give the producers the same partitioner, or count through a repartition topic.",
            count(keys, "key")
        ),
        DroppedAsLate { records, needed_ms, .. } => format!(
            "It dropped {} as late, because newer records had already closed the window. A grace period of {} would \
             have been enough.",
            count(records, "record"),
            duration(needed_ms)
        ),
        WindowStillOpen { partition, stream_time, closes_at } => format!(
            "A window has sent no result. It closes when stream time reaches {}, but in {partition} that stands at {}. \
             Only a newer record in that partition moves it, not the clock.",
            duration(closes_at.0),
            duration(stream_time.0)
        ),
        LookupBeforeRow { stream, offset } => format!(
            "Offset {offset} of {stream} was looked up before its row was in the table, so it was dropped. A row that \
             comes later doesn't repeat the lookup."
        ),
        RowInOtherPartition { stream, table } => format!(
            "The first is in {stream}, but its row is in {table}. A lookup only sees the partition with \
             its own number, so both topics need the same partition count and partitioner."
        ),
        RowAtOtherMember { consumer, stream, table } => format!(
            "Consumer {consumer} has {stream} but not {table}, so its lookups find no rows. The range assignor keeps \
             them together if the counts match."
        ),
        AwaitingState { consumer, partition } => format!("Consumer {consumer} has to fetch more of {partition} first."),
        StoreFull { consumer } => format!(
            "Consumer {consumer} exited, because the lab keeps at most {} keys for a partition, counting each open \
             window's separately. Use more partitions, fewer keys or a shorter grace period.",
            counted(Store::ENTRIES_MAX as u64)
        ),
        NoChangelog { consumer, partition } => format!(
            "Consumer {consumer} exited, because {partition} doesn't exist. A changelog needs as many partitions as \
             its input."
        ),
        StoredOffsetAhead => "The offset in its database was already past them.".into(),
        DualWrite => "Its row is in the database, but the service crashed before the record reached Kafka. An outbox \
                      would have kept it."
            .into(),
        RelayResent { .. } => "The relay stopped before it had deleted what it had sent.".into(),
        RelayBatchFailed { .. } => "A send failed, so the relay sent that whole batch of rows again.".into(),
        InOutbox { has_relay: false } => "No relay is running.".into(),
        InOutbox { has_relay: true } => "The relay hasn't finished a batch recently.".into(),
        LockExpired { lock_ms } => {
            format!("A lock expired after {}, so its record was delivered again.", duration(lock_ms))
        }
        RecordReleased => "A member released a record instead of accepting it, so it was delivered again.".into(),
        ShareSessionClosed => "A member's session ended while it held a record, so that was delivered again.".into(),
        LocksForgotten => "Only the leader's memory holds locks, so the next leader delivered the record again.".into(),
        RecordRejected => "A rejected record is archived, and never delivered again.".into(),
        DeliveryLimit { deliveries } => {
            format!("A record that isn't accepted in {deliveries} deliveries is archived (share.delivery.count.limit).")
        }
        DeletedBeforeDelivery => "The start of the log was deleted before the group had finished it.".into(),
        WindowFull { .. } => "Its window of records in flight is full until the oldest one is finished.".into(),
        RemoteStoreDown => {
            "The remote store is down. What is only there can't be read, and new segments stay on the disks.".into()
        }
        RemoteStoreSlow => "The remote store takes longer than a fetch waits (remote.fetch.max.wait.ms).".into(),
        ReadReplicaBehind { broker } => format!(
            "It reads from broker {broker}, a follower that is behind, and only asks the leader again after \
             metadata.max.age.ms."
        ),
        EvictedBeforeRead { broker } => {
            format!("Records left broker {broker}'s page cache before it had read them, so it waited for the disk.")
        }
        TookDetour { topic } => format!("It waited in {topic} while the later record went on."),
        HandledSeparately => {
            "Order only holds for one reader of one partition, and these were handled separately.".into()
        }
        Circling { topic } => format!("It keeps being sent back to {topic}, and nothing limits its attempts."),
        NoEffect { setting, unless } => format!("{setting} has no effect unless {unless}."),
        TransactionAbandoned { blocks_compaction } => format!(
            "It crashed inside a transaction, which stays open until it times out or its transactional id is used \
             again. {} there until then.",
            if blocks_compaction {
                "Compaction and read_committed consumers stop"
            } else {
                "Consumers with read_committed stop"
            }
        ),
        NotCopartitioned { keys, left, right } => format!(
            "Its join can't match {}. One is in {left} and in {right}, but only partitions with the same number are \
             joined. Give both topics the same number of partitions and the same partitioner.",
            count(keys, "key")
        ),
        JoinSplit { keys, left: (left, first), right: (right, second), assignor } => format!(
            "Its join can't match {}. The {assignor} assignor gave {left} to consumer {first} and {right} to consumer \
             {second}, but one member needs both. The range assignor keeps them together if the counts match.",
            count(keys, "key")
        ),
        PartitionedDifferently { keys, left, right } => format!(
            "Its join can't match {}. One was written to {left} and to {right}, although the topics now have equally \
             many partitions. Only partitions with the same number are joined.",
            count(keys, "key")
        ),
        CommittedShort { consumer, committed, next } => format!(
            "Consumer {consumer}'s commit succeeded, but it named {} ({committed}) instead of the next one to read \
             ({next}).",
            if committed.plus(1) == next { "the last offset read" } else { "an offset already read" }
        ),
        CommitsFirst { .. } => "Its handler commits as soon as a poll returns.".into(),
        CommitsWithoutOutput { .. } => "It relies on auto-commit, which doesn't wait for the output.".into(),
        RetriesOutlastPoll { consumer, interval_ms, .. } => format!(
            "Consumer {consumer}'s work and its waits between retries together took longer than max.poll.interval.ms \
             ({}), so it lost its partitions before it could commit.",
            duration(interval_ms.into())
        ),
        DelayOutlastsPoll { consumer, interval_ms, delay_ms } => format!(
            "Consumer {consumer} doesn't poll while it waits for a record to be {} old. After {}, it lost its \
             partitions and couldn't commit.",
            duration(delay_ms.into()),
            duration(interval_ms.into())
        ),
        WorkOutlastsTransaction { consumer, timeout_ms } => format!(
            "Consumer {consumer}'s work outlasted transaction.timeout.ms ({}), so the coordinator aborted its \
             transaction.",
            duration(timeout_ms.into())
        ),
        CompressionGrows { bytes, uncompressed_bytes, linger_ms } => format!(
            "Compression made its batches larger, from {} to {} bytes.{}",
            counted(uncompressed_bytes),
            counted(bytes),
            linger_ms.map_or("", |_| " Each batch is compressed alone, and they average fewer than two records.")
        ),
        StaleValue { hold, .. } | OutlivesRetention(hold) => hold.to_string(),
        TableRowsExpired { consumer, keys, .. } => {
            format!(
                "Consumer {consumer}'s table lacks {}, whose records were all gone when it started.",
                count(keys, "key")
            )
        }
        RetentionExceedsDisk { partitions, retention_bytes, capacity_bytes } => format!(
            "retention.bytes applies to each partition, and {partitions} \u{d7} {} leaves no room on a disk of {}.",
            size(retention_bytes),
            size(capacity_bytes)
        ),
        DiskFilledBy { topic, bytes, hold } => format!("Topic {topic} has {} there. {hold}", size(bytes)),
        ReadsPaused { partition, ms } => {
            format!("Nobody read {partition} for {}, although records waited.", duration(ms))
        }
        WritesPaused { partition, ms } => format!("A write to {partition} took {} to be acknowledged.", duration(ms)),
        AwaitedSession { consumer, reads_other_topic, .. } => format!(
            "Consumer {consumer}{} stopped without leaving, and the group waited for its session to expire.",
            if reads_other_topic { ", which is in the same group but reads another topic," } else { "" }
        ),
        AwaitedPoll { consumer, .. } => {
            format!("A rebalance can only end once consumer {consumer} has finished its poll.")
        }
        AwaitedTransaction { timeout_ms } => format!(
            "An open transaction held back the last stable offset{}.",
            timeout_ms.map_or("", |_| " until it timed out")
        ),
        OldTimestamps { retention_ms } => format!(
            "Records were deleted before they had been stored for {}. Retention compares their timestamps with the \
             broker's clock, and they looked older than they were.",
            duration(retention_ms)
        ),
        TransactionalIdShared { other } => {
            format!("Producer {other} started with the same transactional.id, and so fenced the one that had it.")
        }
        PartitionAdded { unnoticed_ms } => format!(
            "The partition was new, and the group only noticed it {} later, when it refreshed its metadata.",
            duration(unnoticed_ms)
        ),
        AwaitedRetries { consumer, failure, .. } => {
            format!("Consumer {consumer} was retrying a record. {}", describe_failure(failure))
        }
        CompactedAway => "Compaction kept only a later record with the same key.".into(),
        TopicNotCreated(topic) => format!("Topic {topic} doesn't exist, and automatic creation is off."),
        ReplicaOnRemovedBroker { broker, partition } => {
            format!("Broker {broker} was removed without being drained, so {partition} still has a replica there.")
        }
        AllReplicasErased { replicas } => {
            format!("All {replicas} replicas were erased, so no setting could have kept a copy.")
        }
        SharedDatabase { database, other } => format!(
            "{} writes the same records to database {database}, and each group inserts its own row.",
            sentence_case(super::client_name(Client::Group(other)))
        ),
        Work(cause) => super::work_causes::explain(cause),
        WasOffline { partition, replicas } => {
            format!("With {}, {partition} had no leader.", count(replicas, "replica"))
        }
        WasBelowMinInSync { partition, in_sync, min_in_sync } => {
            format!("The ISR of {partition} had {} but needed {min_in_sync}.", count(in_sync, "replica"))
        }
        TransactionBlocksCleaner { producer, timeout_ms } => format!(
            "That is producer {producer}'s transaction, which may stay open for {}.",
            duration(timeout_ms.into())
        ),
        Group(cause) => super::group_causes::explain(cause),
        Stream(cause) => super::stream_causes::explain(cause),
        Signal(anomaly) => super::signals::explain(anomaly),
        Cause::Awaited(awaited) => describe_wait(awaited),
        Cause::Fault(self::Fault::Listener(broker, address)) => {
            format!("It can't connect to {address}, which broker {broker} advertises.")
        }
        Cause::Fault(self::Fault::Rule(name)) => format!("The fault rule {name} intercepted its requests."),
        Cause::Fault(fault) => format!("Earlier, {}.", describe_fault(fault)),
        MarkerLag { lag } => format!(
            "Its lag stays at {lag} although there is nothing left to read. The log ends with a transaction marker, \
             which has an offset but is never returned by a poll."
        ),
    }
}

/// A sentence for each, but one for faults that follow each other.
pub(super) fn explain_origins(origins: &[Origin]) -> Vec<String> {
    let past_fault = |origin: &Origin| match origin.cause {
        Cause::Fault(Fault::Listener(..)) if origin.is_ongoing => None,
        Cause::Fault(Fault::Rule(_)) => None,
        Cause::Fault(fault) => Some(describe_fault(fault)),
        _ => None,
    };
    let sentence = |together: &[Origin]| {
        let mut faults: Vec<_> = together.iter().filter_map(past_fault).collect();
        match faults.pop() {
            None => explain(together[0].cause),
            Some(only) if faults.is_empty() => format!("Earlier, {only}."),
            Some(last) => format!("Earlier, {}, and {last}.", faults.join(", ")),
        }
    };
    origins.chunk_by(|one, other| past_fault(one).and(past_fault(other)).is_some()).map(sentence).collect()
}

fn describe_wait(awaited: Awaited) -> String {
    match awaited {
        Awaited::Sending => "The producer was waiting to send the batch, or to retry it.".into(),
        Awaited::Request(broker) => format!("The request was waiting to reach broker {broker}."),
        Awaited::Response(broker) => format!("The producer was waiting for broker {broker}'s reply."),
        Awaited::Follower(broker) => format!("The high watermark was waiting for broker {broker}."),
        Awaited::CoordinatorFollower(partition, broker) => {
            format!("A commit has to be replicated, and {partition} is waiting for broker {broker}.")
        }
        Awaited::Assignment => "The group was waiting for the partition to be assigned.".into(),
        Awaited::Fetch => "Its consumer was waiting for a fetch to return them.".into(),
        Awaited::Eligible(brokers) => {
            let brokers: Vec<_> = brokers.iter().collect();
            let who = if brokers.len() == 1 { "it" } else { "one of them" };
            format!("Only {} may lead, so {who} has to be running and unfenced.", broker_list(&brokers))
        }
    }
}

fn describe_fault(fault: Fault) -> String {
    let ends = |link: Link| format!("from {} to {}", endpoint_name(link.from), endpoint_name(link.to));
    match fault {
        Fault::Crashed(process) => format!("{} had crashed", endpoint_name(process)),
        Fault::Stopped(process) => format!("{} had been stopped", endpoint_name(process)),
        Fault::Froze(process) => format!("{} had frozen", endpoint_name(process)),
        Fault::Fenced(broker) => format!("broker {broker} had been fenced by a command"),
        Fault::SlowDisk(broker, ms) => format!("broker {broker}'s disk had slowed down by {}", duration(ms.into())),
        Fault::SlowLink(link, ms) => format!("the latency {} had been set to {}", ends(link), duration(ms.into())),
        Fault::Listener(broker, address) => format!("broker {broker} had advertised {address}, which led nowhere"),
        Fault::Rule(name) => format!("the fault rule {name} had been added"),
        Fault::RemoteStoreDown => "the remote store had gone down".into(),
        Fault::LinkCut(link) => format!("the link {} had been cut", ends(link)),
        Fault::LinkHeld(link) => format!("messages {} had been held up", ends(link)),
        Fault::MessageLost(link) => format!("a message {} had been lost", ends(link)),
    }
}

#[cfg(test)]
mod tests;
