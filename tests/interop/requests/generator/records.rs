//! Writing, reading and deleting records.

use super::*;
use kafka_lab_model::bytes::{Compression, Header, Record, RecordBatch};
use kafka_lab_model::ids::Offset;

pub(super) const STEPS: &[Step] = &[
    |it| it.produce(),
    |it| it.produce(),
    |it| it.produce(),
    |it| it.produce(),
    |it| it.produce_in_sequence(2),
    |it| it.fetch(),
    |it| it.fetch(),
    |it| it.list_offsets(),
    |it| it.list_offsets(),
    |it| it.delete_records(),
    |it| it.end_of_epoch(),
];

const DAY_MS: i64 = 86_400_000;

impl Generator<'_> {
    pub(super) fn batch(&self) -> RecordBatch {
        let record = |offset| {
            let usual = self.names.base_ms + self.below(100) as i64;
            let timestamp_ms = self.pick(&[usual, self.mostly(usual, &[usual + DAY_MS, usual - DAY_MS])]);
            let key = self.mostly(Some(self.pick(&["k1", "k2", ""])), &[None]).map(Into::into);
            let value = self.mostly(Some(3), &[None, Some(0), Some(600)]).map(|size| vec![b'v'; size].into());
            let mut record = Record::new(Offset(offset), timestamp_ms, key, value);
            if self.chance(20) {
                record.headers = vec![Header::new("trace", None)];
            }
            record
        };
        let mut batch = RecordBatch::of_records((0..self.pick(&[1, 1, 2, 3])).map(record).collect());
        let unusual = [Compression::Gzip, Compression::Lz4, Compression::Snappy, Compression::Zstd];
        batch.attributes =
            batch.attributes.with_compression(self.pick(&[Compression::None, Compression::None, self.pick(&unusual)]));
        batch
    }

    /// A batch's bytes, which now and then are wrong.
    fn damaged(&self, mut batch: RecordBatch) -> Vec<u8> {
        let damage = self.below(90);
        match damage {
            0 => {
                batch.base_offset = Offset(5);
                batch.records.iter_mut().for_each(|it| it.offset.0 += 5);
            }
            1 => batch.last_offset_delta += 1,
            2 => batch.attributes = batch.attributes.with_control(),
            3 => batch.records.clear(),
            4 => batch.producer_id.0 = 9_999,
            _ => {}
        }
        let mut bytes = batch.encode_packed().unwrap_or_default();
        match damage {
            5 => bytes[17] ^= 1,
            6 => bytes.clear(),
            7 => bytes.extend(bytes.clone()),
            8 => bytes.truncate(bytes.len() - 1),
            _ => {}
        }
        bytes
    }

    pub(super) fn produce_request(&self, topic: &str, batches: Vec<(i32, Vec<u8>)>) -> ProduceRequest {
        use produce_request::*;
        let data =
            |(index, bytes): (i32, Vec<u8>)| message!(PartitionProduceData { index, records: Some(bytes.into()) });
        let (topic_id, partition_data) = (self.topic_id(topic), batches.into_iter().map(data).collect());
        let topic_data = vec![message!(TopicProduceData { name: text(topic), topic_id, partition_data })];
        message!(ProduceRequest { acks: -1, timeout_ms: TIMEOUT_MS, topic_data })
    }

    fn produce(&mut self) -> Outcome<()> {
        let (topic, indexes) = self.partitions().pop().unwrap_or(("__consumer_offsets", vec![0]));
        let batches = indexes.into_iter().map(|index| (index, self.damaged(self.batch()))).collect();
        let request =
            self.produce_request(topic, batches).with_acks(self.mostly(self.pick(&[-1, -1, 1]), &[0, 0, 2, -2]));
        if request.acks == 0 { self.fire(&request, 3..=13) } else { self.read(&request) }
    }

    fn leader_epoch(&self) -> i32 {
        self.mostly(self.pick(&[-1, 0]), &[1, 7, -2])
    }

    fn fetch(&mut self) -> Outcome<()> {
        use fetch_request::*;
        let partition = |partition| {
            message!(FetchPartition {
                partition,
                fetch_offset: self.mostly(self.pick(&[0, 0, 1, 2, 4]), &[-1, 999, i64::MAX]),
                current_leader_epoch: self.leader_epoch(),
                last_fetched_epoch: self.mostly(-1, &[0, 0, 3]),
                partition_max_bytes: self.mostly(1 << 20, &[0, 1, 150]),
            })
        };
        let topics = self.per_partition(partition, |name, partitions| {
            message!(FetchTopic { topic: text(name), topic_id: self.topic_id(name), partitions })
        });
        let (session_id, session_epoch) = self.mostly((0, -1), &[(0, 0), (5, 1), (5, -1)]);
        let request = message!(FetchRequest {
            topics,
            session_id,
            session_epoch,
            isolation_level: self.pick(&[0, 1]),
            max_wait_ms: self.pick(&[0, 0, 10, -1]),
            min_bytes: self.pick(&[0, 1, 1, 100_000]),
            max_bytes: self.mostly(1 << 20, &[0, 1, 150]),
        });
        self.read(&request)
    }

    pub(super) fn read_all_records(&mut self) -> Outcome<()> {
        use fetch_request::*;
        use list_offsets_request::*;
        let partitions =
            (0..2).map(|partition_index| message!(ListOffsetsPartition { partition_index, timestamp: -2 }));
        let topics = vec![message!(ListOffsetsTopic { name: text("a"), partitions: partitions.collect() })];
        let Some(starts) = self.call(&message!(ListOffsetsRequest { replica_id: BrokerId(-1), topics }))? else {
            return Ok(());
        };
        let mut partitions = Vec::from_iter(starts.topics.iter().flat_map(|it| &it.partitions).map(|it| {
            message!(FetchPartition {
                partition: it.partition_index,
                fetch_offset: it.offset,
                partition_max_bytes: 1 << 20
            })
        }));
        partitions.sort_by_key(|it| it.partition);
        let topics = vec![message!(FetchTopic { topic: text("a"), topic_id: self.topic_id("a"), partitions })];
        self.call_in(12..=18, &message!(FetchRequest { topics, isolation_level: 1 })).map(drop)
    }

    fn list_offsets(&mut self) -> Outcome<()> {
        use list_offsets_request::*;
        let partition = |partition_index| {
            let usual = self.pick(&[-1, -1, -2, -3, self.names.base_ms + self.below(110) as i64]);
            let timestamp = self.mostly(usual, &[0, -4, -5, -6, -7, i64::MAX]);
            message!(ListOffsetsPartition { partition_index, timestamp, current_leader_epoch: self.leader_epoch() })
        };
        let mut topics = self
            .per_partition(partition, |name, partitions| message!(ListOffsetsTopic { name: text(name), partitions }));
        // Kafka can find the largest timestamp among deleted records, which the lab no longer has.
        for topic in topics.iter_mut().filter(|it| self.trimmed.contains(&self.topic_id(&it.name))) {
            topic.partitions.iter_mut().filter(|it| it.timestamp == -3).for_each(|it| it.timestamp = -1);
        }
        topics.extend(topics.first().filter(|_| self.chance(5)).cloned());
        let isolation_level = self.pick(&[0, 1]);
        self.read(&message!(ListOffsetsRequest { replica_id: BrokerId(-1), topics, isolation_level }))
    }

    fn delete_records(&mut self) -> Outcome<()> {
        use delete_records_request::*;
        let mut topics = self.per_partition(
            |partition_index| {
                message!(DeleteRecordsPartition { partition_index, offset: self.pick(&[0, 1, 1, 2, 3, -1, -2, 999]) })
            },
            |name, partitions| message!(DeleteRecordsTopic { name: text(name), partitions }),
        );
        // Kafka can leave the last stable offset below the log's start.
        let open = self.probe(&super::transactions::describe_both())?.transaction_states;
        topics.retain(|topic| open.iter().flat_map(|it| &it.topics).all(|it| it.topic != topic.name));
        let ids = Vec::from_iter(topics.iter().map(|it| self.topic_id(&it.name)));
        self.trimmed.extend(ids);
        self.read(&message!(DeleteRecordsRequest { topics, timeout_ms: TIMEOUT_MS }))
    }

    fn end_of_epoch(&mut self) -> Outcome<()> {
        use offset_for_leader_epoch_request::*;
        let partition = |partition| {
            let (current_leader_epoch, leader_epoch) = (self.leader_epoch(), self.pick(&[0, 0, 1, -1]));
            message!(OffsetForLeaderPartition { partition, current_leader_epoch, leader_epoch })
        };
        let topics = self.per_partition(partition, |name, partitions| {
            message!(OffsetForLeaderTopic { topic: text(name), partitions })
        });
        self.read(&message!(OffsetForLeaderEpochRequest { replica_id: BrokerId(-1), topics }))
    }
}
