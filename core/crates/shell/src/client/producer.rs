//! A producer for one topic, with one batch in flight for each leader.

use super::config::{Config, Properties};
use super::{Client, is_retriable, leader_of};
use crate::failure::{Exception, Outcome};
use crate::host::join_all;
use crate::process::Process;
use kafka_lab_model::bytes::{Bytes, Compression, HEADER_BYTES, Record, RecordBatch};
use kafka_lab_model::ids::{Offset, ProducerEpoch, ProducerId, ProducerIdAndEpoch, Tick};
use kafka_lab_model::rules::partition_for_key::partition_for_key;
use kafka_lab_model::settings::{self, Idempotence, Scope};
use kafka_lab_sim::client::admin::PartitionName;
use kafka_lab_sim::client::{Batch, ErrorCode, InitProducerIdRequest, ProduceRequest, Response, TopicMetadata};
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;

const SUPPORTED: [&str; 12] = [
    "acks",
    "batch.size",
    "compression.type",
    "delivery.timeout.ms",
    "enable.idempotence",
    "linger.ms",
    "max.block.ms",
    "max.request.size",
    "metadata.max.age.ms",
    "partitioner.class",
    "partitioner.ignore.keys",
    "retries",
];

const ROUND_ROBIN: &str = "org.apache.kafka.clients.producer.RoundRobinPartitioner";

/// The records that weren't delivered, and why.
pub(crate) type Failures = Vec<(Record, Exception)>;

pub(crate) struct Producer<'a> {
    client: Client<'a>,
    topic: &'a str,
    acks: i16,
    is_idempotent: bool,
    delivery_timeout_ms: i64,
    id: Cell<Option<ProducerId>>,
    /// With the time at which it expires.
    metadata: RefCell<Option<(TopicMetadata, Tick)>>,
    /// Each partition's producer epoch and next sequence.
    sequences: RefCell<BTreeMap<i32, (i16, i32)>>,
    /// The partition for records without a key, and how many more bytes go there.
    sticky: Cell<(u32, usize)>,
    /// The counter of the round-robin partitioner, if that is in use.
    round_robin: Option<Cell<usize>>,
}

/// The record's size at this position in a batch.
pub(crate) fn record_bytes(record: &Record, index: usize) -> usize {
    record.encoded_len_in_batch(Offset(-(index as i64)), record.timestamp_ms)
}

/// `AbstractRecords.estimateSizeInBytesUpperBound`, which allows for the longest possible length and deltas.
fn size_upper_bound(record: &Record) -> usize {
    const RECORD_OVERHEAD_MAX: usize = 21;
    let varint = |number: usize| (2 * number + 1).ilog2() as usize / 7 + 1;
    let field = |bytes: Option<&Bytes>| bytes.map_or(1, |bytes| varint(bytes.len()) + bytes.len());
    let headers: usize = record.headers.iter().map(|it| field(Some(&it.key)) + field(it.value.as_ref())).sum();
    let fields = field(record.key.as_ref()) + field(record.value.as_ref()) + varint(record.headers.len());
    HEADER_BYTES + RECORD_OVERHEAD_MAX + fields + headers
}

/// Responses have no errors for single records, but this producer's can only be invalid for lack of a key.
fn record_exception(error: ErrorCode, partition: &PartitionName, record: &Record) -> Exception {
    match error {
        ErrorCode::InvalidRecord if record.key.is_some() => Exception::kafka(
            "common.KafkaException",
            "Failed to append record because it was part of a batch which had one more more invalid records",
        ),
        ErrorCode::InvalidRecord => Exception::with_message(
            error,
            format!("Compacted topic cannot accept message without key in topic partition {partition}"),
        ),
        _ => Exception::of(error),
    }
}

impl<'a> Producer<'a> {
    pub(crate) fn new(process: &'a Process, properties: &Properties, bootstrap: &str, topic: &'a str) -> Outcome<Self> {
        let config = Config::new(process, "Producer", Scope::Producer, &SUPPORTED, properties)?;
        if !cfg!(feature = "codecs") && config.text("compression.type") != "none" {
            return crate::failure::unsupported("compression in the browser");
        }
        let round_robin = match properties.get("partitioner.class").map(String::as_str) {
            None => None,
            Some(ROUND_ROBIN) => Some(Cell::default()),
            Some(class) if class.starts_with("org.apache.kafka.") || !class.contains('.') => {
                let message = format!(
                    "Invalid value {class} for configuration partitioner.class: Class {class} could not be found."
                );
                return Err(Exception::config(message).into());
            }
            Some(_) => return crate::failure::unsupported(format!("partitioners other than {ROUND_ROBIN}")),
        };
        let given = properties.iter().map(|(name, value)| (name.as_str(), value.as_str()));
        let given = given.filter(|(name, _)| SUPPORTED.contains(name) || *name == "request.timeout.ms");
        let chosen = settings::check(Scope::Producer, given).map_err(|refused| {
            Exception::config(format!("The other settings don't allow this value of {}.", refused.names.join(" and ")))
        })?;
        Ok(Producer {
            client: Client::new(process, config, bootstrap)?,
            topic,
            acks: settings::acks_number(&chosen),
            is_idempotent: settings::idempotence(&chosen) == Idempotence::On,
            delivery_timeout_ms: settings::delivery_timeout_ms(&chosen),
            id: Cell::default(),
            metadata: RefCell::default(),
            sequences: RefCell::default(),
            sticky: Cell::default(),
            round_robin,
        })
    }

    pub(crate) fn linger_ms(&self) -> i64 {
        self.client.config.number("linger.ms")
    }

    pub(crate) fn batch_bytes(&self) -> usize {
        self.client.config.int("batch.size") as usize
    }

    async fn metadata<T>(&self, read: impl FnOnce(&TopicMetadata) -> T) -> Result<T, Exception> {
        let Client { host, config, .. } = &self.client;
        if let Some((topic, _)) = self.metadata.borrow().as_ref().filter(|(_, expiry)| host.now() < *expiry) {
            return Ok(read(topic));
        }
        let topic = self.client.await_topic(self.topic, true).await?;
        let value = read(&topic);
        self.metadata.replace(Some((topic, host.after(config.number("metadata.max.age.ms")))));
        Ok(value)
    }

    /// Returns once every record has been acknowledged or has failed.
    pub(crate) async fn send(&self, records: Vec<Record>) -> Failures {
        let Client { host, config, .. } = &self.client;
        let (block_ms, max_bytes) = (config.number("max.block.ms"), config.int("max.request.size") as usize);
        let missing = format!("Topic {} not present in metadata after {block_ms} ms.", self.topic);
        let metadata = host.before(host.after(block_ms), self.metadata(Clone::clone)).await;
        let topic = match metadata.unwrap_or_else(|| Err(Exception::with_message(ErrorCode::RequestTimedOut, missing)))
        {
            Ok(topic) => topic,
            Err(error) => return records.into_iter().map(|record| (record, error.clone())).collect(),
        };
        let (mut failures, mut by_leader) = (Failures::new(), BTreeMap::<_, BTreeMap<i32, Vec<Record>>>::new());
        for record in records {
            let bytes = size_upper_bound(&record);
            if bytes > max_bytes {
                let message = format!(
                    "The message is {bytes} bytes when serialized which is larger than {max_bytes}, which is the value \
                     of the max.request.size configuration."
                );
                failures.push((record, Exception::with_message(ErrorCode::MessageTooLarge, message)));
            } else {
                let partition = self.choose_partition(&topic, &record).cast_signed();
                by_leader.entry(leader_of(&topic, partition)).or_default().entry(partition).or_default().push(record);
            }
        }
        failures.extend(join_all(by_leader.into_values().map(|queues| self.drain(queues))).await.concat());
        failures
    }

    fn choose_partition(&self, topic: &TopicMetadata, record: &Record) -> u32 {
        let count = topic.partitions.len() as u32;
        let available = || Vec::from_iter((0..count).filter(|index| leader_of(topic, index.cast_signed()).is_some()));
        if let Some(counter) = &self.round_robin {
            let candidates =
                Some(available()).filter(|it| !it.is_empty()).unwrap_or_else(|| (0..count.max(1)).collect());
            return candidates[counter.replace(counter.get() + 1) % candidates.len()];
        }
        if let Some(key) = record.key.as_ref().filter(|_| !self.client.config.is_on("partitioner.ignore.keys")) {
            return partition_for_key(key, count).unwrap_or(0);
        }
        let (mut partition, mut bytes_left) = self.sticky.get();
        if bytes_left == 0 || partition >= count {
            let available = available();
            let choice = self.client.host.random(available.len().max(1) as u64) as usize;
            (partition, bytes_left) = (available.get(choice).copied().unwrap_or(0), self.batch_bytes());
        }
        self.sticky.set((partition, bytes_left.saturating_sub(record_bytes(record, 0))));
        partition
    }

    async fn drain(&self, queues: BTreeMap<i32, Vec<Record>>) -> Failures {
        let (host, timeout_ms, mut failures) = (self.client.host, self.delivery_timeout_ms, Failures::new());
        let deadline = host.after(timeout_ms);
        for (partition, records) in queues {
            let (name, mut rest, mut max_count) = (PartitionName::new(self.topic, partition), &records[..], usize::MAX);
            while !rest.is_empty() {
                let sizes = rest.iter().enumerate().scan(HEADER_BYTES, |total, (index, record)| {
                    *total += record_bytes(record, index);
                    Some(*total)
                });
                let count = sizes.take(max_count).take_while(|total| *total <= self.batch_bytes()).count().max(1);
                let result = if host.now() < deadline {
                    host.before(deadline, self.send_batch(&name, &rest[..count])).await
                } else {
                    None
                };
                if result == Some(Err(ErrorCode::MessageTooLarge)) && count > 1 {
                    max_count = count / 2;
                    continue;
                }
                if result != Some(Ok(())) {
                    let expiry = format!(
                        "Expiring {count} record(s) for {name}:{timeout_ms} ms has passed since batch creation"
                    );
                    let exception = |record| match result {
                        Some(Err(error)) => record_exception(error, &name, record),
                        _ => Exception::with_message(ErrorCode::RequestTimedOut, &expiry),
                    };
                    self.bump_epoch(partition);
                    failures.extend(rest[..count].iter().map(|record| (record.clone(), exception(record))));
                }
                rest = &rest[count..];
            }
        }
        failures
    }

    /// Restarts the sequence, after a failure has left it in doubt (KIP-360).
    fn bump_epoch(&self, partition: i32) {
        self.sequences.borrow_mut().entry(partition).and_modify(|it| *it = (it.0.saturating_add(1), 0));
    }

    async fn await_producer_id(&self) {
        while self.is_idempotent && self.id.get().is_none() {
            let request = InitProducerIdRequest {
                transactional_id: None,
                transaction_timeout_ms: i32::MAX,
                producer: ProducerIdAndEpoch::NONE,
            };
            match self.client.call(self.client.any_node(), request).await {
                Response::InitProducerId(Ok(issued)) => self.id.update(|id| id.or(Some(issued.id))),
                _ => self.client.back_off(2).await,
            }
        }
    }

    fn request(&self, name: &PartitionName, records: &[Record]) -> Option<ProduceRequest> {
        let config = &self.client.config;
        let mut batch = RecordBatch::of_records(
            (0..).zip(records).map(|(index, it)| Record { offset: Offset(index), ..it.clone() }).collect(),
        );
        if let Some(id) = self.id.get() {
            let (epoch, sequence) = *self.sequences.borrow_mut().entry(name.partition).or_default();
            (batch.producer_id, batch.producer_epoch, batch.base_sequence) = (id, ProducerEpoch(epoch), sequence);
        }
        let compression = Compression::ALL.into_iter().find(|it| it.name() == config.text("compression.type"))?;
        batch.attributes = batch.attributes.with_compression(compression);
        #[cfg(feature = "codecs")]
        let bytes = batch.encode_packed().ok()?;
        #[cfg(not(feature = "codecs"))]
        let bytes = batch.encode();
        let partitions = vec![(name.into(), Batch::decode(&bytes).ok()?)];
        Some(ProduceRequest {
            transactional_id: None,
            acks: self.acks,
            timeout_ms: config.int("request.timeout.ms"),
            partitions,
        })
    }

    async fn send_batch(&self, name: &PartitionName, records: &[Record]) -> Result<(), ErrorCode> {
        self.await_producer_id().await;
        let (mut retries_left, mut failed_attempts) = (self.client.config.number("retries"), 0);
        loop {
            let leader = self.metadata(|topic| leader_of(topic, name.partition)).await.ok().flatten();
            // Waiting for a leader or a connection doesn't use up a retry.
            if let Some(connection) = leader.and_then(|node| self.client.connect_or_warn(node)) {
                let request = self.request(name, records).ok_or(ErrorCode::MessageTooLarge)?;
                let Some(error) =
                    self.client.exchange(connection, request.into()).await.first_error().map(|it| it.error)
                else {
                    self.sequences.borrow_mut().entry(name.partition).and_modify(|it| it.1 += records.len() as i32);
                    return Ok(());
                };
                match error {
                    _ if retries_left == 0 => return Err(error),
                    ErrorCode::OutOfOrderSequenceNumber => self.bump_epoch(name.partition),
                    ErrorCode::UnknownTopicOrPartition | ErrorCode::UnknownTopicId => {}
                    _ if is_retriable(error) => {}
                    _ => return Err(error),
                }
                retries_left -= 1;
                let message = format!(
                    "Got error produce response with correlation id {} on topic-partition {name}, retrying \
                     ({retries_left} attempts left). Error: {}",
                    self.client.correlation_id.get(),
                    error.name()
                );
                self.client.log("WARN", "clients.producer.internals.Sender", &message);
            }
            self.client.back_off(failed_attempts).await;
            self.metadata.take();
            failed_attempts += 1;
        }
    }
}
