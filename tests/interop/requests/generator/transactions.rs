//! Idempotent and transactional producers, in both versions of the transaction protocol.

use super::*;
use std::collections::BTreeMap;
use std::ops::RangeInclusive;

pub(super) const STEPS: &[Step] = &[
    |it| it.init_producer(it.below(3)),
    |it| it.produce_in_sequence(it.pick(&[0, 1, 2])),
    |it| it.produce_in_sequence(it.pick(&[0, 1])),
    |it| it.produce_in_sequence(it.pick(&[0, 1])),
    |it| it.produce_in_sequence(it.pick(&[0, 1])),
    |it| it.add_partitions(),
    |it| it.add_partitions(),
    |it| it.add_offsets(),
    |it| it.commit_in_transaction(),
    |it| it.end_transaction(),
    |it| it.end_transaction(),
    |it| it.describe_transactions(),
    |it| it.describe_producers(),
];

const TRANSACTION_TIMEOUT_MS: i32 = 900_000;
const UNKNOWN_PRODUCER: i64 = 9_999;

pub(super) struct Producer {
    transactional_id: Option<&'static str>,
    id: i64,
    epoch: i16,
    /// The first sequence number of each partition's last batch, and the next one.
    sequences: BTreeMap<(Uuid, i32), (i32, i32)>,
}

impl Producer {
    /// The first uses version 1 of the protocol, the second version 2, and the third is only idempotent.
    pub(super) fn all() -> [Producer; 3] {
        [Some("old"), Some("new"), None].map(|transactional_id| Producer {
            transactional_id,
            id: -1,
            epoch: -1,
            sequences: BTreeMap::new(),
        })
    }

    fn set_epoch(&mut self, id: i64, epoch: i16) {
        if (id, epoch) != (self.id, self.epoch) {
            (self.id, self.epoch, self.sequences) = (id, epoch, BTreeMap::new());
        }
    }
}

pub(super) fn describe_both() -> DescribeTransactionsRequest {
    message!(DescribeTransactionsRequest { transactional_ids: vec![text("old"), text("new")] })
}

/// The versions of an API that a producer uses, given the first one that belongs to version 2 of the protocol.
fn versions(producer: usize, first_of_v2: i16) -> RangeInclusive<i16> {
    if producer == 0 { 0..=first_of_v2 - 1 } else { first_of_v2..=i16::MAX }
}

impl Generator<'_> {
    /// What a producer calls itself, which is sometimes wrong. It is initialised first if need be.
    fn identity(&mut self, index: usize) -> Outcome<(TransactionalId, ProducerId, i16)> {
        if self.producers[index].id < 0 {
            self.init_producer(index)?;
        }
        let Producer { transactional_id, id, epoch, .. } = self.producers[index];
        let (name, id) = (transactional_id.unwrap_or_default(), if id < 0 { UNKNOWN_PRODUCER } else { id });
        let (epoch, older) = (epoch.max(0), (epoch - 1).max(0));
        let mistakes = [
            ("none", id, epoch),
            ("", id, epoch),
            (name, UNKNOWN_PRODUCER, epoch),
            (name, id, older),
            (name, id, older),
            (name, id, epoch + 1),
        ];
        let (name, id, epoch) = self.mostly((name, id, epoch), &mistakes);
        Ok((text(name), id.into(), epoch))
    }

    /// Markers are written after the response.
    fn await_markers(&mut self) -> Outcome<()> {
        self.probe_until(&describe_both(), |all| {
            !all.transaction_states.iter().any(|it| it.transaction_state.starts_with("Prepare"))
        })
    }

    fn init_producer(&mut self, index: usize) -> Outcome<()> {
        let Producer { transactional_id, id, epoch, .. } = self.producers[index];
        let usual = self.pick(&[(-1, -1), (id, epoch)]);
        let (id, producer_epoch) = self.mostly(usual, &[(id, -1), (-1, 0), (UNKNOWN_PRODUCER, 0), (id, epoch + 5)]);
        let request = message!(InitProducerIdRequest {
            transactional_id: self.mostly(transactional_id, &[transactional_id, Some("")]).map(text),
            transaction_timeout_ms: self.mostly(TRANSACTION_TIMEOUT_MS, &[0, -1, TRANSACTION_TIMEOUT_MS + 1]),
            producer_id: id.into(),
            producer_epoch,
        });
        // If a transaction is open, the first attempt only aborts it.
        for _ in 0..2 {
            let Some(response) = self.call(&request)? else { break };
            self.await_markers()?;
            match response.error_code {
                0 => self.producers[index].set_epoch(response.producer_id.0, response.producer_epoch),
                51 => continue,
                _ => {}
            }
            break;
        }
        Ok(())
    }

    pub(super) fn produce_in_sequence(&mut self, index: usize) -> Outcome<()> {
        let (name, id, epoch) = self.identity(index)?;
        let (topic, partition, mut batch) = (self.topic(), self.partition(), self.batch());
        let key = (self.topic_id(topic), partition);
        let (last, next) = self.producers[index].sequences.get(&key).copied().unwrap_or_default();
        (batch.producer_id.0, batch.producer_epoch.0) = (id.0, epoch);
        batch.base_sequence = self.pick(&[next, next, next, self.pick(&[next, last, last, next + 1, 0, -1])]);
        // A plain batch with a future epoch would fence the markers, and its transaction would never end.
        if index < 2 && (self.chance(95) || epoch > self.producers[index].epoch) {
            batch.attributes = batch.attributes.with_transactional();
        }
        let mut request = self.produce_request(topic, vec![(partition, batch.encode_packed().unwrap_or_default())]);
        request.transactional_id = (index < 2 && self.chance(97)).then_some(name);
        let response = self.call_in(if index < 2 { versions(index, 12) } else { 3..=13 }, &request)?;
        if response.is_some_and(|it| it.responses[0].partition_responses[0].error_code == 0) {
            self.producers[index].sequences.insert(key, (batch.base_sequence, batch.last_sequence() + 1));
        }
        Ok(())
    }

    fn add_partitions(&mut self) -> Outcome<()> {
        use add_partitions_to_txn_request::AddPartitionsToTxnTopic as Topic;
        let (name, id, epoch) = self.identity(0)?;
        let topics = self.per_partition(|it| it, |name, partitions| message!(Topic { name: text(name), partitions }));
        let request = message!(AddPartitionsToTxnRequest {
            v3_and_below_transactional_id: name,
            v3_and_below_producer_id: id,
            v3_and_below_producer_epoch: epoch,
            v3_and_below_topics: topics,
        });
        self.call_in(0..=3, &request).map(drop)
    }

    fn add_offsets(&mut self) -> Outcome<()> {
        let (transactional_id, producer_id, producer_epoch) = self.identity(0)?;
        let group_id = text(self.group());
        self.read(&message!(AddOffsetsToTxnRequest { transactional_id, producer_id, producer_epoch, group_id }))
    }

    pub(super) fn commit_in_transaction(&mut self) -> Outcome<()> {
        use txn_offset_commit_request::*;
        let index = self.below(2);
        let (transactional_id, producer_id, producer_epoch) = self.identity(index)?;
        let (group_id, member_id, group_instance_id, generation_id_or_member_epoch) = self.committer();
        let is_listed = self.is_listed(&group_id)?;
        let partition = |partition_index| {
            let (committed_offset, committed_leader_epoch, committed_metadata) = self.committed(is_listed);
            message!(TxnOffsetCommitRequestPartition {
                partition_index,
                committed_offset,
                committed_leader_epoch,
                committed_metadata
            })
        };
        let topics = self.per_partition(partition, |name, partitions| {
            message!(TxnOffsetCommitRequestTopic { name: text(name), partitions })
        });
        let request = message!(TxnOffsetCommitRequest {
            transactional_id,
            producer_id,
            producer_epoch,
            group_id,
            member_id,
            group_instance_id,
            generation_id_or_member_epoch,
            topics,
        });
        self.call_in(versions(index, 5), &request).map(drop)
    }

    fn end_transaction(&mut self) -> Outcome<()> {
        let (index, committed) = (self.below(2), self.chance(60));
        let (transactional_id, producer_id, producer_epoch) = self.identity(index)?;
        let request = message!(EndTxnRequest { transactional_id, producer_id, producer_epoch, committed });
        if let Some(next) = self.call_in(versions(index, 5), &request)?.filter(|it| it.error_code == 0 && index == 1) {
            self.producers[index].set_epoch(next.producer_id.0, next.producer_epoch);
        }
        self.await_markers()
    }

    fn describe_transactions(&mut self) -> Outcome<()> {
        if self.chance(60) {
            let mut transactional_ids = self.some(|| text(self.mostly(self.pick(&["old", "new"]), &["none", ""])));
            transactional_ids.dedup();
            return self.read(&message!(DescribeTransactionsRequest { transactional_ids }));
        }
        let states = self.some(|| text(self.pick(&["Ongoing", "Empty", "CompleteCommit", "Dead", "ongoing"])));
        let ids = vec![self.pick(&[self.producers[0].id, UNKNOWN_PRODUCER]).into()];
        let request = message!(ListTransactionsRequest {
            state_filters: if self.chance(50) { states } else { Vec::new() },
            producer_id_filters: if self.chance(25) { ids } else { Vec::new() },
            duration_filter: self.pick(&[-1, -1, 3_600_000]),
            transactional_id_pattern: self
                .pick(&[None, None, None, Some("o.*"), Some("l"), Some(""), Some("(")])
                .map(text),
        });
        self.read(&request)
    }

    fn describe_producers(&mut self) -> Outcome<()> {
        use describe_producers_request::TopicRequest;
        let topics = self.per_partition(
            |it| it,
            |name, partition_indexes| message!(TopicRequest { name: text(name), partition_indexes }),
        );
        self.read(&message!(DescribeProducersRequest { topics }))
    }
}
