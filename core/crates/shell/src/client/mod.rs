//! What the tools need from Kafka's Java clients. Unlike a simulated client, these only see responses.

pub(crate) mod admin;
mod assignment;
pub(crate) mod config;
pub(crate) mod consumer;
mod membership;
pub(crate) mod producer;
pub(crate) mod share_consumer;
mod trace;

use crate::failure::{Exception, Outcome};
use crate::host::Host;
use crate::process::Process;
use crate::terminal::ClientTrace;
use config::Config;
use kafka_lab_model::files::Uuid;
use kafka_lab_sim::client::admin::AdminError;
use kafka_lab_sim::client::{
    ApiResult, ConnectionError, ConnectionId, CoordinatorType, ErrorCode, FindCoordinatorRequest, MetadataRequest,
    NodeId, Request, RequestHeader, Response, TopicMetadata, TopicRef,
};
use kafka_lab_sim::gateway::Output;
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::Arc;

const CLOSE_TIMEOUT_MS: i64 = 30_000;

/// Broker 1 is at `localhost:9092`, broker 2 at `localhost:9093`, and so on.
pub(crate) fn addresses(host: &Host) -> Vec<(NodeId, String)> {
    host.gateway
        .borrow()
        .nodes()
        .map(|(id, node)| (node, format!("localhost:{}", 9_091 + u16::from(id.ordinal()))))
        .collect()
}

pub(crate) fn address_of(host: &Host, node: NodeId) -> String {
    addresses(host).into_iter().find(|(other, _)| *other == node).map(|(_, address)| address).unwrap_or_default()
}

fn is_retriable(error: ErrorCode) -> bool {
    use ErrorCode::*;
    matches!(
        error,
        NetworkException
            | RequestTimedOut
            | NotController
            | LeaderNotAvailable
            | NotLeaderOrFollower
            | FencedLeaderEpoch
            | UnknownLeaderEpoch
            | OffsetNotAvailable
            | KafkaStorageError
            | NotEnoughReplicas
            | NotEnoughReplicasAfterAppend
            | NotCoordinator
            | CoordinatorNotAvailable
            | CoordinatorLoadInProgress
            | ConcurrentTransactions
            | UnstableOffsetCommit
    )
}

/// Closes when it is dropped, so a cancelled request leaves nothing behind.
struct Connection<'a> {
    host: &'a Host,
    id: ConnectionId,
    node: NodeId,
}

impl Drop for Connection<'_> {
    fn drop(&mut self) {
        self.host.inbox.borrow_mut().remove(&self.id);
        _ = self.host.gateway.borrow_mut().close(self.id);
    }
}

/// Kafka's `NetworkClient`, except that concurrent requests use separate connections.
pub(crate) struct Client<'a> {
    pub process: &'a Process,
    host: &'a Host,
    trace: Rc<ClientTrace>,
    config: Config,
    /// Where to send a request that any broker can answer. A broker that fails moves to the end.
    nodes: RefCell<Vec<NodeId>>,
    idle: RefCell<Vec<Connection<'a>>>,
    correlation_id: Cell<i32>,
    /// The brokers whose failure has been logged.
    unreachable: RefCell<Vec<NodeId>>,
    /// That of its `group.id`.
    coordinator: Cell<Option<NodeId>>,
    racks: RefCell<BTreeMap<NodeId, String>>,
}

impl<'a> Client<'a> {
    pub(crate) fn new(process: &'a Process, config: Config, bootstrap: &str) -> Outcome<Self> {
        let (host, all, mut listed) = (&*process.host, addresses(&process.host), Vec::new());
        for server in bootstrap.split(',').map(str::trim) {
            if server.rsplit_once(':').is_none_or(|(_, port)| port.parse::<u16>().is_err()) {
                return Err(Exception::config(format!("Invalid url in bootstrap.servers: {server}")).into());
            }
            let server = server.replace("127.0.0.1", "localhost");
            listed.extend(all.iter().filter(|(_, address)| server.ends_with(address)).map(|(node, _)| *node));
        }
        let mut nodes: Vec<_> = all.iter().map(|(node, _)| *node).collect();
        nodes.sort_by_key(|node| listed.iter().position(|it| it == node).unwrap_or(usize::MAX));
        let client = Client {
            process,
            host,
            trace: ClientTrace::register(process, &config),
            config,
            nodes: RefCell::new(nodes.clone()),
            idle: RefCell::default(),
            correlation_id: Cell::default(),
            unreachable: RefCell::default(),
            coordinator: Cell::default(),
            racks: RefCell::default(),
        };
        if let Some(connection) = nodes.into_iter().find_map(|node| client.connect(node).ok()) {
            if !listed.is_empty() && !listed.contains(&connection.node) {
                process.note(&format!(
                    "Nothing is listening on {bootstrap}, so the lab uses {}. With a real cluster, list several \
                     brokers, or the tool can't connect.",
                    address_of(host, connection.node)
                ));
            }
            client.idle.borrow_mut().push(connection);
        }
        Ok(client)
    }

    pub(crate) fn log(&self, level: &str, class: &str, message: &str) {
        let (role, id) = (self.config.role, self.config.text("client.id"));
        let group = self.config.optional("group.id").map(|group| format!(", groupId={group}")).unwrap_or_default();
        self.process.log(level, class, &format!("[{role} clientId={id}{group}] {message}"));
    }

    async fn back_off(&self, failed_attempts: u32) {
        let ms = self.config.number("retry.backoff.ms").saturating_mul(1 << failed_attempts.min(16));
        self.host.sleep(ms.min(self.config.number("retry.backoff.max.ms")).max(1)).await;
    }

    fn demote(&self, node: NodeId) {
        self.nodes.borrow_mut().sort_by_key(|other| *other == node);
    }

    fn any_node(&self) -> Option<NodeId> {
        self.nodes.borrow().first().copied()
    }

    fn connect(&self, node: NodeId) -> Result<Connection<'a>, ConnectionError> {
        let mut idle = self.idle.borrow_mut();
        idle.retain(|it| self.host.inbox.borrow().get(&it.id) == Some(&None));
        if let Some(index) = idle.iter().position(|it| it.node == node) {
            return Ok(idle.remove(index));
        }
        let id = self
            .host
            .gateway
            .borrow_mut()
            .connect(self.config.text("client.id"), node)
            .inspect_err(|_| self.demote(node))?;
        self.host.inbox.borrow_mut().insert(id, None);
        self.unreachable.borrow_mut().retain(|other| *other != node);
        Ok(Connection { host: self.host, id, node })
    }

    fn connect_or_warn(&self, node: NodeId) -> Option<Connection<'a>> {
        match self.connect(node) {
            Ok(connection) => return Some(connection),
            Err(_) if self.unreachable.borrow().contains(&node) => return None,
            Err(ConnectionError::Refused(_)) => {
                let address = address_of(self.host, node).replace(':', "/127.0.0.1:");
                let message = format!("Connection to node {node} ({address}) could not be established.");
                self.log("WARN", "clients.NetworkClient", &format!("{message} Node may not be available."));
            }
            Err(error) => self.process.note(&format!("Can't connect: {error}.")),
        }
        self.unreachable.borrow_mut().push(node);
        None
    }

    /// One attempt. A lost connection or a timeout becomes an error response.
    async fn exchange(&self, connection: Connection<'a>, request: Request) -> Response {
        match self.round_trip(&connection, &request).await {
            Ok(response) => {
                self.idle.borrow_mut().push(connection);
                response
            }
            Err(error) => request.error_response(error.into()),
        }
    }

    /// After an error, the connection can't be used again.
    async fn round_trip(&self, connection: &Connection<'a>, request: &Request) -> Result<Response, ErrorCode> {
        self.correlation_id.update(|id| id.wrapping_add(1));
        let api_version = match request {
            // The last version that names topics.
            Request::OffsetFetch(_) => 9,
            _ => *request.api_key().versions().end(),
        };
        let header = RequestHeader { correlation_id: self.correlation_id.get(), api_version };
        self.trace.on_request(self.process, connection.node, request);
        let is_sent = self.host.gateway.borrow_mut().send(connection.id, header, request.clone()).is_ok();
        let timeout_ms = match request {
            _ if !is_sent => 0,
            Request::Produce(produce) if produce.acks == 0 => return Ok(Response::Produce(Vec::new())),
            Request::JoinGroup(join) => i64::from(join.rebalance_timeout_ms) + 5_000,
            _ => self.config.number("request.timeout.ms"),
        };
        let output = self.host.wait_for(|| self.host.inbox.borrow_mut().get_mut(&connection.id)?.take());
        let error = match self.host.before(self.host.after(timeout_ms), output).await {
            Some(Output::Response(_, envelope)) => {
                self.trace.on_response(self.process, connection.node, request, &envelope.response);
                return Ok(Arc::unwrap_or_clone(envelope.response));
            }
            Some(Output::Closed(..)) => ErrorCode::NetworkException,
            None => ErrorCode::RequestTimedOut,
        };
        self.demote(connection.node);
        Err(error)
    }

    async fn call(&self, node: Option<NodeId>, request: impl Into<Request>) -> Response {
        match node.and_then(|node| self.connect_or_warn(node)) {
            Some(connection) => self.exchange(connection, request.into()).await,
            None => request.into().error_response(ErrorCode::NetworkException.into()),
        }
    }

    /// `None` if the broker didn't answer.
    async fn metadata(&self, topics: Option<&[&str]>, may_create: bool) -> Option<Vec<ApiResult<TopicMetadata>>> {
        let topics = topics.map(|names| names.iter().map(|name| TopicRef::Name(name.to_string())).collect());
        let request = MetadataRequest { topics, allow_auto_topic_creation: may_create };
        let Response::Metadata(Ok(cluster)) = self.call(self.any_node(), request).await else { return None };
        let mut nodes = self.nodes.borrow_mut();
        for (node, rack) in cluster.brokers {
            self.racks.borrow_mut().extend(rack.map(|rack| (node, rack)));
            if !nodes.contains(&node) {
                nodes.push(node);
            }
        }
        Some(cluster.topics)
    }

    /// Asks until the topic exists.
    async fn await_topic(&self, topic: &str, may_create: bool) -> Result<TopicMetadata, Exception> {
        let mut failed_attempts = 0;
        loop {
            match self.metadata(Some(&[topic]), may_create).await.and_then(|mut topics| topics.pop()) {
                Some(Ok(metadata)) => return Ok(metadata),
                Some(Err(error)) if failed_attempts == 0 || error.error == ErrorCode::InvalidTopicException => {
                    let (id, name) = (self.correlation_id.get(), error.error.name());
                    let message = format!(
                        "The metadata response from the cluster reported a recoverable issue with correlation id {id} \
                         : {{{topic}={name}}}"
                    );
                    self.log("WARN", "clients.NetworkClient", &message);
                    if error.error == ErrorCode::InvalidTopicException {
                        self.log(
                            "ERROR",
                            "clients.Metadata",
                            &format!("Metadata response reported invalid topics [{topic}]"),
                        );
                        return Err(Exception::with_message(error.error, format!("Invalid topics: [{topic}]")));
                    }
                }
                _ => {}
            }
            self.back_off(failed_attempts).await;
            failed_attempts += 1;
        }
    }

    /// Logs an error that ends a membership. `kind` is `Consumer` or `Share`.
    fn fail_heartbeat(&self, kind: &str, member_id: &str, epoch: i32, error: AdminError) -> Exception {
        use ErrorCode::*;
        let is_expected = matches!(error.error, InvalidRequest | GroupMaxSizeReached | UnsupportedAssignor);
        let cause = format!("{}{}", if is_expected { "" } else { "unexpected error " }, error.error.name());
        let exception = Exception::of(error);
        for (manager, message) in [
            ("HeartbeatRequest", format!("{kind}GroupHeartbeatRequest failed due to {cause}: {}", exception.message)),
            ("Membership", format!("Member {member_id} with epoch {epoch} transitioned to fatal state")),
        ] {
            self.log("ERROR", &format!("clients.consumer.internals.{kind}{manager}Manager"), &message);
        }
        exception
    }

    fn new_member_id(&self) -> String {
        Uuid([(); 16].map(|()| self.host.random(256) as u8)).to_string()
    }

    /// Retries until the coordinator gives an answer.
    async fn call_coordinator(&self, request: impl Into<Request>) -> Response {
        let (request, mut failed_attempts) = (request.into(), 0);
        loop {
            if self.coordinator.get().is_none() {
                self.coordinator.set(self.find_coordinator(CoordinatorType::Group, self.config.text("group.id")).await);
            }
            let response = self.call(self.coordinator.get(), request.clone()).await;
            if !response.first_error().is_some_and(|it| is_retriable(it.error)) {
                return response;
            }
            self.coordinator.set(None);
            self.back_off(failed_attempts).await;
            failed_attempts += 1;
        }
    }

    async fn find_coordinator(&self, key_type: CoordinatorType, key: &str) -> Option<NodeId> {
        let request = FindCoordinatorRequest { key_type, keys: vec![key.to_owned()] };
        let Response::FindCoordinator(mut nodes) = self.call(self.any_node(), request).await else { return None };
        nodes.pop()?.ok()
    }
}

fn leader_of(topic: &TopicMetadata, partition: i32) -> Option<NodeId> {
    topic.partitions.get(usize::try_from(partition).ok()?)?.leader.ok()
}
