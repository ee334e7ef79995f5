//! A member of a share group that acknowledges each record explicitly (Kafka: `KafkaShareConsumer`).

use super::config::{Config, Properties};
use super::{CLOSE_TIMEOUT_MS, Client, Connection, leader_of};
use crate::failure::{Exception, Outcome};
use crate::host::{join_all, race, race_all};
use crate::process::Process;
use kafka_lab_model::bytes::Record;
use kafka_lab_model::ids::Offset;
use kafka_lab_model::settings::Scope;
use kafka_lab_sim::client::admin::*;
use kafka_lab_sim::client::*;
use kafka_lab_sim::features::{AcknowledgeType, AcquireMode};
use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, BTreeSet};

const SUPPORTED: [&str; 9] = [
    "allow.auto.create.topics",
    "client.rack",
    "fetch.max.bytes",
    "fetch.max.wait.ms",
    "group.id",
    "max.poll.records",
    "metadata.max.age.ms",
    "share.acknowledgement.mode",
    "share.acquire.mode",
];
const FORBIDDEN: [&str; 10] = [
    "auto.offset.reset",
    "enable.auto.commit",
    "group.instance.id",
    "isolation.level",
    "partition.assignment.strategy",
    "interceptor.classes",
    "session.timeout.ms",
    "heartbeat.interval.ms",
    "group.protocol",
    "group.remote.assignor",
];
/// Closes a session, or leaves the group.
const FINAL_EPOCH: i32 = -1;

/// Takes a partition's index, a record and its delivery count, and returns whether it wants another.
type Handler<'a> = &'a dyn Fn(i32, &Record, i16) -> bool;

/// It has its own connection, because the broker releases the member's records when that closes.
struct Session<'a> {
    connection: Connection<'a>,
    epoch: i32,
    /// Each with the acknowledgements that haven't been sent.
    partitions: Vec<(TopicPartition, Vec<AcknowledgementBatch>)>,
}

pub(crate) struct ShareConsumer<'a> {
    client: Client<'a>,
    topic: &'a str,
    acknowledge_type: AcknowledgeType,
    acquire_mode: AcquireMode,
    member_id: String,
    member_epoch: Cell<i32>,
    metadata: RefCell<Option<TopicMetadata>>,
    assignment: RefCell<Vec<TopicPartition>>,
    /// A session is taken out while it has a request in flight.
    sessions: RefCell<BTreeMap<NodeId, Session<'a>>>,
    /// The brokers that have had fewer records than it asked for.
    drained: RefCell<BTreeSet<NodeId>>,
}

fn validate(properties: &Properties) -> Result<AcquireMode, Exception> {
    let invalid = |message| Err(Exception::config(message));
    let forbidden: Vec<_> = FORBIDDEN.into_iter().filter(|name| properties.contains_key(*name)).collect();
    if !forbidden.is_empty() {
        return invalid(format!("{} cannot be set when using a share group.", forbidden.join(", ")));
    }
    if properties.get("group.id").is_none_or(|group| group.trim().is_empty()) {
        let cause = "You must provide a valid group.id in the consumer configuration.";
        return Err(Exception::kafka("common.KafkaException", "Failed to construct Kafka share consumer")
            .caused_by(Exception::with_message(ErrorCode::InvalidGroupId, cause)));
    }
    match properties.get("share.acquire.mode").map_or("batch_optimized", |mode| mode.trim()) {
        mode if mode.eq_ignore_ascii_case("batch_optimized") => Ok(AcquireMode::BatchOptimized),
        mode if mode.eq_ignore_ascii_case("record_limit") => Ok(AcquireMode::RecordLimit),
        mode => invalid(format!(
            "Invalid value {mode} for configuration share.acquire.mode: Invalid value `{mode}` for configuration \
             share.acquire.mode. The value must either be 'batch_optimized' or 'record_limit'."
        )),
    }
}

impl<'a> ShareConsumer<'a> {
    pub(crate) fn new(
        process: &'a Process,
        properties: &Properties,
        bootstrap: &str,
        topic: &'a str,
        acknowledge_type: AcknowledgeType,
    ) -> Outcome<Self> {
        let acquire_mode = validate(properties)?;
        let config = Config::new(process, "ShareConsumer", Scope::Consumer, &SUPPORTED, properties)?;
        let client = Client::new(process, config, bootstrap)?;
        Ok(ShareConsumer {
            member_id: client.new_member_id(),
            client,
            topic,
            acknowledge_type,
            acquire_mode,
            member_epoch: Cell::default(),
            metadata: RefCell::default(),
            assignment: RefCell::default(),
            sessions: RefCell::default(),
            drained: RefCell::default(),
        })
    }

    pub(crate) fn is_caught_up(&self) -> bool {
        let (assignment, drained) = (self.assignment.borrow(), self.drained.borrow());
        !assignment.is_empty() && assignment.iter().all(|it| self.leader(it).is_some_and(|it| drained.contains(&it)))
    }

    /// Reads until the handler has had enough.
    pub(crate) async fn run(&self, handler: Handler<'_>) -> Result<(), Exception> {
        let fetch = async {
            let nodes = || BTreeSet::from_iter(self.client.nodes.borrow().iter().copied());
            loop {
                let known = nodes();
                if self.client.host.unless(|| nodes() != known, self.fetch_all(&known, handler)).await.is_some() {
                    return Ok(());
                }
            }
        };
        race(fetch, race(self.track_leaders(), self.stay_in_group())).await
    }

    async fn track_leaders(&self) -> Result<(), Exception> {
        let Client { host, config, .. } = &self.client;
        let lacks_leader = || self.assignment.borrow().iter().any(|it| self.leader(it).is_none());
        loop {
            let metadata = self.client.await_topic(self.topic, config.is_on("allow.auto.create.topics")).await?;
            self.metadata.replace(Some(metadata));
            self.client.back_off(1).await;
            host.unless(lacks_leader, host.sleep(config.number("metadata.max.age.ms"))).await;
        }
    }

    fn leader(&self, partition: &TopicPartition) -> Option<NodeId> {
        let metadata = self.metadata.borrow();
        leader_of(metadata.as_ref().filter(|it| partition.topic == TopicRef::Id(it.id))?, partition.partition)
    }

    fn forget_leader(&self, node: NodeId) {
        let mut metadata = self.metadata.borrow_mut();
        for partition in metadata.iter_mut().flat_map(|it| &mut it.partitions).filter(|it| it.leader == Ok(node)) {
            partition.leader = Err(ErrorCode::LeaderNotAvailable.into());
        }
    }

    fn heartbeat(&self, member_epoch: i32) -> ShareGroupHeartbeatRequest {
        ShareGroupHeartbeatRequest {
            group_id: self.client.config.text("group.id").to_owned(),
            member_id: self.member_id.clone(),
            member_epoch,
            rack_id: self.client.config.rack(),
            subscribed_topic_names: Some(vec![self.topic.to_owned()]),
        }
    }

    async fn stay_in_group(&self) -> Result<(), Exception> {
        loop {
            let response = self.client.call_coordinator(self.heartbeat(self.member_epoch.get())).await;
            match ShareGroupHeartbeatRequest::read(&response) {
                Ok(update) => {
                    self.member_epoch.set(update.member_epoch);
                    self.assignment.replace(update.assignment.unwrap_or_else(|| self.assignment.take()));
                    self.client.host.sleep(update.heartbeat_interval_ms.max(1).into()).await;
                }
                Err(it) if matches!(it.error, ErrorCode::UnknownMemberId | ErrorCode::FencedMemberEpoch) => {
                    self.member_epoch.set(0);
                    self.assignment.take();
                    self.client.back_off(0).await;
                }
                Err(error) => {
                    return Err(self.client.fail_heartbeat("Share", &self.member_id, self.member_epoch.get(), error));
                }
            }
        }
    }

    fn partitions_on(&self, node: NodeId) -> Vec<TopicPartition> {
        self.assignment.borrow().iter().filter(|it| self.leader(it) == Some(node)).cloned().collect()
    }

    /// To keep to a record limit, it asks one broker at a time.
    async fn fetch_all(&self, nodes: &BTreeSet<NodeId>, handler: Handler<'_>) {
        let nodes = Vec::from_iter(nodes.iter().copied());
        let per_loop = if self.acquire_mode == AcquireMode::RecordLimit { usize::MAX } else { 1 };
        race_all(nodes.chunks(per_loop).map(|nodes| self.fetch_in_turn(nodes, handler))).await;
    }

    async fn fetch_in_turn(&self, nodes: &[NodeId], handler: Handler<'_>) {
        let is_needed =
            |node: &&NodeId| !self.partitions_on(**node).is_empty() || self.sessions.borrow().contains_key(*node);
        loop {
            self.client.host.wait_until(|| nodes.iter().any(|node| is_needed(&node))).await;
            for &node in nodes.iter().filter(is_needed) {
                if self.partitions_on(node).is_empty() {
                    self.close_session(node).await;
                    continue;
                }
                let Some(response) = self.fetch(node).await else {
                    self.forget_leader(node);
                    continue;
                };
                if !self.deliver(node, &response, handler).await {
                    return;
                }
                // The next fetch would carry the acknowledgements too late, or not for all partitions.
                if nodes.iter().filter(is_needed).count() > 1 || self.has_revoked(node) {
                    self.acknowledge(node).await;
                }
            }
            // Without latency or a fetch wait, the loop would never let time pass.
            self.client.host.sleep(1).await;
        }
    }

    fn has_revoked(&self, node: NodeId) -> bool {
        let wanted = self.partitions_on(node);
        self.sessions.borrow().get(&node).is_some_and(|it| it.partitions.iter().any(|it| !wanted.contains(&it.0)))
    }

    /// Takes the acknowledgements, and advances the epoch.
    fn next_request(&self, session: &mut Session<'_>) -> ShareAcknowledgeRequest {
        let session_epoch = session.epoch;
        session.epoch = session_epoch.checked_add(1).unwrap_or(1);
        ShareAcknowledgeRequest {
            group_id: self.client.config.text("group.id").to_owned(),
            member_id: self.member_id.clone(),
            session_epoch,
            partitions: session.partitions.iter_mut().map(|it| (it.0.clone(), std::mem::take(&mut it.1))).collect(),
        }
    }

    /// Puts the session back, unless the request fails.
    async fn send<R: AdminApi>(&self, session: Session<'a>, request: R) -> Option<R::Response> {
        let response = R::read(&self.client.round_trip(&session.connection, &request.into()).await.ok()?).ok()?;
        self.sessions.borrow_mut().insert(session.connection.node, session);
        Some(response)
    }

    async fn fetch(&self, node: NodeId) -> Option<ShareResponse> {
        let open =
            || Some(Session { connection: self.client.connect_or_warn(node)?, epoch: 0, partitions: Vec::new() });
        let (config, wanted) = (&self.client.config, self.partitions_on(node));
        let mut session = self.sessions.borrow_mut().remove(&node).or_else(open)?;
        let revoked = session.partitions.extract_if(.., |(it, unsent)| unsent.is_empty() && !wanted.contains(it));
        let forgotten = revoked.map(|(partition, _)| partition).collect();
        for partition in wanted {
            if session.partitions.iter().all(|(other, _)| *other != partition) {
                session.partitions.push((partition, Vec::new()));
            }
        }
        let request = ShareFetchRequest {
            session: self.next_request(&mut session),
            forgotten,
            max_wait_ms: config.int("fetch.max.wait.ms"),
            max_bytes: config.int("fetch.max.bytes"),
            max_records: config.int("max.poll.records"),
            acquire_mode: self.acquire_mode,
        };
        self.send(session, request).await
    }

    /// Returns false to stop.
    async fn deliver(&self, node: NodeId, response: &ShareResponse, handler: Handler<'_>) -> bool {
        let mut count = 0;
        for data in &response.partitions {
            let batches = data.batches.iter().map(Batch::decoded).filter(|it| !it.attributes.is_control());
            let records: BTreeMap<_, _> = batches.flat_map(|it| &it.records).map(|it| (it.offset, it)).collect();
            for acquired in &data.acquired {
                for offset in (acquired.first_offset.0..=acquired.last_offset.0).map(Offset) {
                    let record = records.get(&offset);
                    let kind = record.map_or(AcknowledgeType::Gap, |_| self.acknowledge_type);
                    self.add_acknowledgement(node, &data.partition, offset, kind);
                    if record.is_some_and(|it| !handler(data.partition.partition, it, acquired.delivery_count)) {
                        return false;
                    }
                    count += 1;
                    self.client.process.wait_for_reader().await;
                }
            }
        }
        if response.partitions.iter().any(|data| data.fetch_result.is_err()) {
            self.forget_leader(node);
        } else if count < self.client.config.int("max.poll.records") {
            self.drained.borrow_mut().insert(node);
        }
        true
    }

    fn add_acknowledgement(&self, node: NodeId, partition: &TopicPartition, offset: Offset, kind: AcknowledgeType) {
        let (mut sessions, types) = (self.sessions.borrow_mut(), vec![kind as i8]);
        let mut partitions = sessions.get_mut(&node).into_iter().flat_map(|it| &mut it.partitions);
        let Some((_, unsent)) = partitions.find(|(other, _)| other == partition) else { return };
        match unsent.last_mut() {
            Some(last) if last.last_offset.plus(1) == offset && last.types == types => last.last_offset = offset,
            _ => unsent.push(AcknowledgementBatch { first_offset: offset, last_offset: offset, types }),
        }
    }

    async fn acknowledge(&self, node: NodeId) {
        let Some(mut session) = self.sessions.borrow_mut().remove(&node) else { return };
        let mut request = self.next_request(&mut session);
        request.partitions.retain(|(_, batches)| !batches.is_empty());
        self.send(session, request).await;
    }

    /// The broker then releases the records that weren't handled.
    async fn close_session(&self, node: NodeId) {
        self.sessions.borrow_mut().entry(node).and_modify(|session| session.epoch = FINAL_EPOCH);
        self.acknowledge(node).await;
        self.sessions.borrow_mut().remove(&node);
    }

    pub(crate) async fn close(&self) {
        let nodes: Vec<_> = self.sessions.borrow().keys().copied().collect();
        let leave = async {
            join_all(nodes.into_iter().map(|node| self.close_session(node))).await;
            self.client.call(self.client.coordinator.get(), self.heartbeat(FINAL_EPOCH)).await;
        };
        self.client.host.before(self.client.host.after(CLOSE_TIMEOUT_MS), leave).await;
    }
}
