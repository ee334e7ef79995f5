//! A blocking client that finds leaders and coordinators, and retries as Kafka's clients do.

use super::*;
use kafka_lab::timeline::Run;
use std::collections::{BTreeMap, BTreeSet};

/// The contents of a response that must be of this API.
macro_rules! expect_variant {
    ($variant:ident, $response:expr) => {
        match $response {
            Response::$variant(contents) => contents,
            other => panic!("unexpected {other:?}"),
        }
    };
}
pub(super) use expect_variant;

const RETRIABLE: [ErrorCode; 8] = [
    ErrorCode::NotLeaderOrFollower,
    ErrorCode::NotCoordinator,
    ErrorCode::CoordinatorNotAvailable,
    ErrorCode::CoordinatorLoadInProgress,
    ErrorCode::ConcurrentTransactions,
    ErrorCode::NotEnoughReplicas,
    ErrorCode::RequestTimedOut,
    ErrorCode::OffsetNotAvailable,
];

#[derive(Clone, Copy, Debug)]
pub(super) enum Target<'a> {
    Leader(&'a TopicPartition),
    Group(&'a str),
    Transaction(&'a str),
}

pub(super) struct TestClient {
    pub gateway: Gateway,
    pub client_id: String,
    /// The newest version of every other API is used.
    pub versions: Vec<(ApiKey, i16)>,
    connections: BTreeMap<NodeId, ConnectionId>,
    outputs: Vec<Output>,
    sent: i32,
}

impl TestClient {
    /// Brokers 1, 2 and 3 of the script.
    pub(super) const NODES: [NodeId; 3] = [1001, 0, i32::MAX];

    pub(super) fn new(lines: &str) -> Self {
        Self::with_settings("", lines)
    }

    /// With more settings on the `cluster` line.
    pub(super) fn with_settings(settings: &str, lines: &str) -> Self {
        Self::with_gateway(settings, lines, |script| Gateway::start(script, START))
    }

    pub(super) fn served(lines: &str, options: ServeOptions) -> Self {
        Self::with_gateway("", lines, |script| Gateway::serve(script, START, options))
    }

    fn with_gateway(settings: &str, lines: &str, start: impl FnOnce(&Script) -> Gateway) -> Self {
        let parsed = Script::parse(&format!(
            "version 4
             cluster brokers=3 default.replication.factor=3 min.insync.replicas=2 \
                offsets.topic.num.partitions=5 transaction.state.log.num.partitions=5 {settings}
             node-ids 1001,0,2147483647
             {lines}"
        ));
        assert_eq!(parsed.problems, []);
        let mut gateway = start(&parsed.script);
        gateway.advance_to(START.plus_ms(parsed.script.duration_ms() + 2_000));
        TestClient {
            gateway,
            client_id: "app".into(),
            versions: Vec::new(),
            connections: BTreeMap::new(),
            outputs: Vec::new(),
            sent: 0,
        }
    }

    pub(super) fn execute(&mut self, lines: &str) {
        assert_eq!(self.gateway.execute(lines), Ok(()), "{lines}");
    }

    /// The number by which a script knows the target's broker.
    pub(super) fn broker_of(&mut self, target: Target) -> usize {
        let node = self.find(target);
        1 + Self::NODES.iter().position(|it| Some(*it) == node).expect("the target has a broker")
    }

    pub(super) fn connect(&mut self, target: Target) -> ConnectionId {
        let node = Self::NODES[self.broker_of(target) - 1];
        self.gateway.connect(&self.client_id, node).expect("the broker is up")
    }

    /// Closes its connections, and carries on as another client.
    pub(super) fn restart_as(&mut self, client_id: &str) {
        std::mem::take(&mut self.connections).into_values().for_each(|id| _ = self.gateway.close(id));
        self.outputs.clear();
        self.client_id = client_id.into();
    }

    /// Returns the correlation id.
    pub(super) fn send(
        &mut self,
        connection: ConnectionId,
        request: impl Into<Request>,
    ) -> Result<i32, ConnectionError> {
        let request = request.into();
        let pinned = self.versions.iter().find(|(key, _)| *key == request.api_key());
        let newest = match &request {
            // Version 5 has to name the protocol.
            Request::SyncGroup(it) if it.protocol_type.is_none() => 4,
            _ => *request.api_key().versions().end(),
        };
        let api_version = pinned.map_or(newest, |(_, version)| *version);
        self.sent += 1;
        self.gateway.send(connection, RequestHeader { correlation_id: self.sent, api_version }, request)?;
        Ok(self.sent)
    }

    pub(super) fn poll(&mut self, connection: ConnectionId, timeout_ms: i64) -> Option<Output> {
        let deadline = self.gateway.now().plus_ms(timeout_ms);
        loop {
            self.outputs.extend(self.gateway.take_outputs());
            let is_own = |(Output::Response(id, _) | Output::Closed(id, _)): &Output| *id == connection;
            if let Some(index) = self.outputs.iter().position(is_own) {
                return Some(self.outputs.remove(index));
            }
            if self.gateway.now() >= deadline {
                return None;
            }
            self.gateway.advance_to(self.gateway.world().next_due_at().unwrap_or(deadline).min(deadline));
        }
    }

    pub(super) fn receive(&mut self, connection: ConnectionId, timeout_ms: i64) -> Option<Response> {
        let Output::Response(_, envelope) = self.poll(connection, timeout_ms)? else { return None };
        Some((*envelope.response).clone())
    }

    /// One attempt. `None` if the connection fails.
    pub(super) fn call_node(&mut self, node: NodeId, request: impl Into<Request>) -> Option<Response> {
        let connection = self.connections.remove(&node).or_else(|| self.gateway.connect(&self.client_id, node).ok())?;
        self.send(connection, request).ok()?;
        let response = self.receive(connection, 40_000)?;
        self.connections.insert(node, connection);
        Some(response)
    }

    pub(super) fn call_any(&mut self, request: impl Into<Request> + Clone) -> Response {
        Self::NODES
            .repeat(2)
            .into_iter()
            .find_map(|node| self.call_node(node, request.clone()))
            .expect("a broker is up")
    }

    pub(super) fn describe(&mut self, topic: &TopicRef) -> ApiResult<TopicMetadata> {
        expect_variant!(
            Metadata,
            self.call_any(MetadataRequest { allow_auto_topic_creation: false, topics: Some(vec![topic.clone()]) })
        )?
        .topics
        .remove(0)
    }

    pub(super) fn find(&mut self, target: Target) -> Option<NodeId> {
        let (key_type, key) = match target {
            Target::Leader(of) => return self.describe(&of.topic).ok()?.partitions[of.partition as usize].leader.ok(),
            Target::Group(key) => (CoordinatorType::Group, key),
            Target::Transaction(key) => (CoordinatorType::Transaction, key),
        };
        expect_variant!(FindCoordinator, self.call_any(FindCoordinatorRequest { key_type, keys: vec![key.into()] }))[0]
            .ok()
    }

    #[track_caller]
    pub(super) fn call(&mut self, target: Target, request: impl Into<Request> + Clone) -> Response {
        for _ in 0..200 {
            let response = self.find(target).and_then(|node| self.call_node(node, request.clone()));
            if let Some(response) =
                response.filter(|it| it.first_error().is_none_or(|it| !RETRIABLE.contains(&it.error)))
            {
                return response;
            }
            self.execute("wait 200");
        }
        panic!("{target:?} never accepted the request");
    }

    #[track_caller]
    pub(super) fn error_of(&mut self, target: Target, request: impl Into<Request> + Clone) -> Option<ErrorCode> {
        self.call(target, request).first_error().map(|it| it.error)
    }

    #[track_caller]
    pub(super) fn succeed(&mut self, target: Target, request: impl Into<Request> + Clone) {
        assert_eq!(self.error_of(target, request), None);
    }

    /// `InitProducerId` or `EndTxn`.
    pub(super) fn next_epoch(&mut self, id: &str, request: impl Into<Request> + Clone) -> ProducerIdAndEpoch {
        match self.call(Target::Transaction(id), request) {
            Response::InitProducerId(Ok(producer)) | Response::EndTxn(Ok(producer)) => producer,
            other => panic!("unexpected {other:?}"),
        }
    }

    pub(super) fn join(&mut self, mut request: JoinGroupRequest) -> (MemberIdentity, Generation) {
        loop {
            let response = self.call(Target::Group(&request.member.group_id), request.clone());
            let Response::JoinGroup { member_id, result } = response else { panic!("unexpected {response:?}") };
            request.member.member_id = member_id;
            match result {
                Ok(it) => return (MemberIdentity { generation_or_epoch: it.generation_id, ..request.member }, it),
                Err(error) => assert_eq!(error.error, ErrorCode::MemberIdRequired),
            }
        }
    }

    pub(super) fn sync(&mut self, member: &MemberIdentity, assignments: Vec<(String, Vec<u8>)>) -> Vec<u8> {
        let response = self.call(Target::Group(&member.group_id), sync(member, assignments));
        expect_variant!(SyncGroup, response).expect("an assignment").assignment
    }

    pub(super) fn committed(&mut self, group: &str, of: &TopicPartition) -> ApiResult<Option<OffsetAndMetadata>> {
        expect_variant!(OffsetFetch, self.call(Target::Group(group), fetch_offset(group, of))).remove(0)?.remove(0).1
    }

    pub(super) fn fetch(&mut self, request: FetchRequest) -> Vec<FetchedPartition> {
        let results = expect_variant!(Fetch, self.call(Target::Leader(&request.partitions[0].0), request.clone()));
        results.into_iter().map(|result| result.expect("no error")).collect()
    }

    /// A partition's values, without the transactions that the response lists as aborted.
    pub(super) fn read(&mut self, from: &TopicPartition, isolation_level: IsolationLevel) -> Vec<String> {
        let fetched = self.fetch(FetchRequest { isolation_level, ..fetch(from, 0) }).remove(0);
        let (mut values, mut aborting) = (Vec::new(), BTreeSet::new());
        for batch in fetched.batches.iter().map(|it| RecordBatch::decode(&it.encode()).expect("a valid batch")) {
            aborting.extend(fetched.aborted_transactions.iter().filter(|it| it.1 == batch.base_offset).map(|it| it.0));
            if batch.attributes.is_control() {
                aborting.remove(&batch.producer_id);
            } else if !aborting.contains(&batch.producer_id) {
                values.extend(
                    batch.records.iter().flat_map(|it| &it.value).map(|it| String::from_utf8_lossy(it).into_owned()),
                );
            }
        }
        values
    }

    /// Plays the recorded inputs in a new world, which must end in the same state.
    pub(super) fn replay(&mut self) -> Run {
        let run = Run::play(&Script::of(0, self.gateway.take_inputs()));
        assert!(!run.is_cut() && run.end().has_same_state(self.gateway.world()));
        assert_eq!(run.end().hash(), self.gateway.world().hash());
        assert_eq!(run.end().broken_promise(), None);
        run
    }
}
