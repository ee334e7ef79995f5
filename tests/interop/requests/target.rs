//! The two things that answer requests: a real broker over TCP, and the lab's codec and engine on a simulated clock.

use crate::Outcome;
use bytes::Bytes;
use kafka_lab_model::ids::Tick;
use kafka_lab_server::codec::{self, Context, Endpoints, ResponseEncoder};
use kafka_lab_sim::client::ConnectionId;
use kafka_lab_sim::command::Script;
use kafka_lab_sim::gateway::{Gateway, Output, ServeOptions};
use std::collections::{BTreeMap, VecDeque};
use std::io::{ErrorKind, Read, Write};
use std::net::{Ipv4Addr, TcpStream};
use std::sync::Arc;
use std::time::Duration;

/// `Requests.java` starts the same cluster.
const CLUSTER: &str = "version 4
    cluster brokers=1 controllers=1 offsets.topic.num.partitions=1 offsets.topic.replication.factor=1 \
        transaction.state.log.num.partitions=1 transaction.state.log.replication.factor=1 \
        transaction.state.log.min.isr=1";

pub(super) enum Reply {
    /// Without its size.
    Frame(Bytes),
    Closed,
    Pending,
}

/// Each client has one connection, which is opened when it is needed.
pub(super) trait Target {
    fn send(&mut self, client: &str, frame: &[u8]) -> Outcome<()>;
    fn receive(&mut self, client: &str, wait_ms: u32) -> Outcome<Reply>;
    fn disconnect(&mut self, client: &str);
    fn now_ms(&self) -> i64;
    fn port(&self) -> u16;
    /// Lets a delay pass that is switched off in the real broker, to save time. Returns whether this is the lab.
    fn skip(&mut self, ms: u32) -> bool;
}

pub(super) struct Kafka {
    port: u16,
    sockets: BTreeMap<String, TcpStream>,
}

impl Kafka {
    pub(super) fn on_port(port: u16) -> Self {
        Kafka { port, sockets: BTreeMap::new() }
    }
}

impl Target for Kafka {
    fn send(&mut self, client: &str, frame: &[u8]) -> Outcome<()> {
        if !self.sockets.contains_key(client) {
            self.sockets.insert(client.to_owned(), TcpStream::connect((Ipv4Addr::LOCALHOST, self.port))?);
        }
        let mut socket = &self.sockets[client];
        socket.set_nodelay(true)?;
        // If the broker has closed the connection, `receive` says so.
        _ = socket.write_all(&[&u32::try_from(frame.len())?.to_be_bytes(), frame].concat());
        Ok(())
    }

    fn receive(&mut self, client: &str, wait_ms: u32) -> Outcome<Reply> {
        let mut socket = &self.sockets[client];
        socket.set_read_timeout(Some(Duration::from_millis(wait_ms.into())))?;
        match socket.peek(&mut [0]).map_err(|error| error.kind()) {
            Ok(1) => socket.set_read_timeout(None)?,
            Err(ErrorKind::WouldBlock | ErrorKind::TimedOut) => return Ok(Reply::Pending),
            _ => return Ok(Reply::Closed),
        }
        let mut size = [0; 4];
        socket.read_exact(&mut size)?;
        let mut frame = vec![0; u32::from_be_bytes(size) as usize];
        socket.read_exact(&mut frame)?;
        Ok(Reply::Frame(frame.into()))
    }

    fn disconnect(&mut self, client: &str) {
        self.sockets.remove(client);
    }

    fn now_ms(&self) -> i64 {
        kafka_lab_server::unix_time().0
    }

    fn port(&self) -> u16 {
        self.port
    }

    fn skip(&mut self, _: u32) -> bool {
        false
    }
}

struct Connection {
    id: ConnectionId,
    encoders: VecDeque<ResponseEncoder>,
    replies: VecDeque<Reply>,
}

pub(super) struct Lab {
    gateway: Gateway,
    endpoints: Arc<Endpoints>,
    connections: BTreeMap<String, Connection>,
}

impl Lab {
    const PORT: u16 = 19_092;

    pub(super) fn start() -> Self {
        let script = Script::parse(CLUSTER).script;
        let (ports, client_address) = ([(1, Lab::PORT)].into(), Some(Ipv4Addr::LOCALHOST.into()));
        Lab {
            gateway: Gateway::serve(&script, Tick(1_800_000_000_000), ServeOptions::default()),
            endpoints: Arc::new(Endpoints { host: Ipv4Addr::LOCALHOST.to_string(), ports, client_address }),
            connections: BTreeMap::new(),
        }
    }

    fn collect_outputs(&mut self) -> Outcome<()> {
        self.gateway.take_events();
        for output in self.gateway.take_outputs() {
            let (Output::Response(id, _) | Output::Closed(id, _)) = output;
            let Some(connection) = self.connections.values_mut().find(|it| it.id == id) else { continue };
            let Output::Response(_, envelope) = output else {
                connection.replies.push_back(Reply::Closed);
                continue;
            };
            let (endpoints, now) = (Arc::clone(&self.endpoints), self.gateway.now());
            let context = Context { endpoints, now, record_errors: envelope.record_errors };
            let encoder = connection.encoders.pop_front().ok_or("a response without a request")?;
            let frame = encoder.encode(&envelope.response, &context);
            connection.replies.push_back(frame.map_or(Reply::Closed, |it| Reply::Frame(Bytes::from(it).slice(4..))));
        }
        Ok(())
    }
}

impl Target for Lab {
    fn send(&mut self, client: &str, frame: &[u8]) -> Outcome<()> {
        if !self.connections.contains_key(client) {
            let id = self.gateway.connect(client, 1)?;
            let connection = Connection { id, encoders: VecDeque::new(), replies: VecDeque::new() };
            self.connections.insert(client.to_owned(), connection);
        }
        let connection = self.connections.get_mut(client).ok_or("no connection")?;
        let sent = codec::decode(Bytes::copy_from_slice(frame)).ok().and_then(|decoded| {
            connection.encoders.extend(decoded.encoder);
            self.gateway.send(connection.id, decoded.header, decoded.request).ok()
        });
        connection.replies.extend(sent.is_none().then_some(Reply::Closed));
        Ok(())
    }

    fn receive(&mut self, client: &str, wait_ms: u32) -> Outcome<Reply> {
        let deadline = self.gateway.now().plus_ms(wait_ms.into());
        loop {
            self.collect_outputs()?;
            if let Some(reply) = self.connections.get_mut(client).and_then(|it| it.replies.pop_front()) {
                return Ok(reply);
            }
            let now = self.gateway.now();
            if now >= deadline {
                return Ok(Reply::Pending);
            }
            let next = self.gateway.next_activity().ok_or("the lab has stopped")?;
            self.gateway.advance_to(next.clamp(now.plus_ms(1), deadline));
        }
    }

    fn disconnect(&mut self, client: &str) {
        if let Some(connection) = self.connections.remove(client) {
            _ = self.gateway.close(connection.id);
        }
    }

    fn now_ms(&self) -> i64 {
        self.gateway.now().0
    }

    fn port(&self) -> u16 {
        Lab::PORT
    }

    fn skip(&mut self, ms: u32) -> bool {
        self.gateway.advance_to(self.gateway.now().plus_ms(ms.into()));
        true
    }
}
