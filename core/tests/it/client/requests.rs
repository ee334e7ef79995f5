//! Requests with ordinary values.

use super::*;

/// 1 January 2027.
pub(super) const START: Tick = Tick(1_798_761_600_000);

pub(super) fn partition(topic: &str, partition: i32) -> TopicPartition {
    TopicPartition { topic: TopicRef::Name(topic.into()), partition }
}

pub(super) fn batch(values: &[&str]) -> RecordBatch {
    let record = |(offset, value): (i64, &&str)| {
        Record::new(Offset(offset), START.0, Some("key".into()), Some(value.to_string().into()))
    };
    RecordBatch::of_records((0..).zip(values).map(record).collect())
}

pub(super) fn produce(to: &TopicPartition, batch: &RecordBatch) -> ProduceRequest {
    let batch = Batch::decode(&batch.encode_packed().expect("a known codec")).expect("a valid batch");
    ProduceRequest { transactional_id: None, acks: -1, timeout_ms: 30_000, partitions: vec![(to.clone(), batch)] }
}

pub(super) fn produce_in_txn(
    to: &TopicPartition,
    id: &str,
    producer: ProducerIdAndEpoch,
    base_sequence: i32,
    value: &str,
) -> ProduceRequest {
    let plain = batch(&[value]);
    let attributes = plain.attributes.with_transactional();
    let batch =
        RecordBatch { attributes, producer_id: producer.id, producer_epoch: producer.epoch, base_sequence, ..plain };
    ProduceRequest { transactional_id: Some(id.into()), ..produce(to, &batch) }
}

pub(super) fn from_offset(offset: i64, max_bytes: i32) -> FetchPartition {
    FetchPartition { fetch_offset: Offset(offset), current_leader_epoch: None, last_fetched_epoch: None, max_bytes }
}

pub(super) fn fetch(from: &TopicPartition, offset: i64) -> FetchRequest {
    FetchRequest {
        rack_id: None,
        isolation_level: IsolationLevel::ReadUncommitted,
        max_wait_ms: 0,
        min_bytes: 1,
        max_bytes: i32::MAX,
        partitions: vec![(from.clone(), from_offset(offset, i32::MAX))],
    }
}

pub(super) fn list_offsets(of: &TopicPartition, timestamp_ms: i64) -> ListOffsetsRequest {
    let query = ListOffsetsPartition { current_leader_epoch: None, timestamp_ms };
    ListOffsetsRequest { isolation_level: IsolationLevel::ReadCommitted, partitions: vec![(of.clone(), query)] }
}

pub(super) fn non_member(group: &str) -> MemberIdentity {
    MemberIdentity {
        group_id: group.into(),
        member_id: String::new(),
        group_instance_id: None,
        generation_or_epoch: -1,
    }
}

pub(super) fn join(member: &MemberIdentity, protocol_type: &str, metadata: &[u8]) -> JoinGroupRequest {
    JoinGroupRequest {
        member: member.clone(),
        session_timeout_ms: 120_000,
        rebalance_timeout_ms: 20_000,
        protocol_type: protocol_type.into(),
        protocols: vec![("range".into(), metadata.to_vec())],
    }
}

pub(super) fn sync(member: &MemberIdentity, assignments: Vec<(String, Vec<u8>)>) -> SyncGroupRequest {
    SyncGroupRequest { member: member.clone(), protocol_type: None, protocol_name: None, assignments }
}

pub(super) fn subscribe(group: &str, topic: &str, epoch: i32) -> ConsumerGroupHeartbeatRequest {
    ConsumerGroupHeartbeatRequest {
        member: MemberIdentity { member_id: "member".into(), generation_or_epoch: epoch, ..non_member(group) },
        rebalance_timeout_ms: Some(20_000),
        subscribed_topic_names: Some(vec![topic.into()]),
        subscribed_topic_regex: None,
        server_assignor: None,
        owned_partitions: Some(Vec::new()),
    }
}

pub(super) fn position(offset: i64) -> OffsetAndMetadata {
    OffsetAndMetadata {
        offset: Offset(offset), leader_epoch: Some(LeaderEpoch(0)), metadata: format!("état {offset}")
    }
}

pub(super) fn commit(member: &MemberIdentity, of: &TopicPartition, offset: i64) -> OffsetCommitRequest {
    OffsetCommitRequest { member: member.clone(), offsets: vec![(of.clone(), position(offset))] }
}

pub(super) fn fetch_offset(group: &str, of: &TopicPartition) -> OffsetFetchRequest {
    OffsetFetchRequest { groups: vec![(non_member(group), Some(vec![of.clone()]))], require_stable: true }
}

pub(super) fn init(id: Option<&str>) -> InitProducerIdRequest {
    InitProducerIdRequest {
        transactional_id: id.map(Into::into),
        transaction_timeout_ms: 600_000,
        producer: ProducerIdAndEpoch::NONE,
    }
}

pub(super) fn end_txn(id: &str, producer: ProducerIdAndEpoch, committed: bool) -> EndTxnRequest {
    EndTxnRequest { transactional_id: id.into(), producer, committed }
}
