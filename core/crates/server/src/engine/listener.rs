//! A port for each broker, which refuses connections while its broker is down.

use super::EngineHandle;
use super::connection::Connection;
use crate::Config;
use crate::codec::Endpoints;
use crate::memory::MemoryPool;
use kafka_lab_model::ids::BrokerId;
use kafka_lab_sim::client::CONNECTIONS_PER_BROKER_MAX;
use kafka_lab_sim::gateway::Gateway;
use std::collections::BTreeMap;
use std::io::{self, ErrorKind};
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;
use tokio::net::{TcpListener, TcpSocket};
use tokio::sync::watch;
use tokio::task::JoinSet;

const BACKLOG: u32 = 1_024;
const RETRY_DELAY: Duration = Duration::from_millis(100);

struct Port {
    number: u16,
    is_open: watch::Sender<bool>,
}

pub(crate) struct Listeners {
    config: Config,
    ports: BTreeMap<BrokerId, Port>,
    endpoints: Arc<Endpoints>,
    memory: MemoryPool,
}

impl Listeners {
    pub(crate) fn new(config: &Config) -> Self {
        let endpoints = Endpoints {
            host: config.advertised_host.clone(),
            ports: BTreeMap::new(),
            client_address: Some(config.listen).filter(|address| address.is_loopback()),
        };
        Listeners {
            config: config.clone(),
            ports: BTreeMap::new(),
            endpoints: endpoints.into(),
            memory: MemoryPool::new(),
        }
    }

    pub(crate) fn endpoints(&self) -> Arc<Endpoints> {
        Arc::clone(&self.endpoints)
    }

    pub(crate) fn bootstrap_servers(&self) -> String {
        let host = &self.endpoints.host;
        let host = if host.contains(':') { &format!("[{host}]") } else { host };
        Vec::from_iter(self.ports.values().map(|port| format!("{host}:{}", port.number))).join(",")
    }

    /// Gives new brokers a port, and opens or closes the others'.
    pub(crate) fn update(&mut self, gateway: &Gateway, engine: &EngineHandle) -> io::Result<()> {
        for (broker, node) in gateway.nodes() {
            if !self.ports.contains_key(&broker) {
                self.ports.insert(broker, self.add_port(broker, engine)?);
            }
            let (port, accepts) = (&self.ports[&broker], gateway.is_listening(node));
            port.is_open.send_if_modified(|is_open| std::mem::replace(is_open, accepts) != accepts);
            if self.endpoints.ports.get(&node) != Some(&port.number) {
                Arc::make_mut(&mut self.endpoints).ports.insert(node, port.number);
            }
        }
        Ok(())
    }

    fn add_port(&self, broker: BrokerId, engine: &EngineHandle) -> io::Result<Port> {
        let Config { listen: ip, port: first, .. } = self.config;
        let number = if first == 0 { Some(0) } else { first.checked_add(self.ports.len() as u16) };
        let too_high = || io::Error::other(format!("--port {first} is too high: each broker needs a port up to 65535"));
        let listener = listen(SocketAddr::new(ip, number.ok_or_else(too_high)?))?;
        let (address, (sender, is_open)) = (listener.local_addr()?, watch::channel(true));
        let connection = Connection { broker, engine: engine.clone(), memory: self.memory.clone(), is_open };
        tokio::spawn(Acceptor { address, connection, tasks: JoinSet::new() }.run(listener));
        Ok(Port { number: address.port(), is_open: sender })
    }
}

fn bind(address: SocketAddr) -> io::Result<TcpSocket> {
    let socket = if address.is_ipv4() { TcpSocket::new_v4() } else { TcpSocket::new_v6() }?;
    // On Windows, this would allow taking a port that is in use.
    socket.set_reuseaddr(cfg!(unix))?;
    socket.bind(address)?;
    Ok(socket)
}

fn listen(address: SocketAddr) -> io::Result<TcpListener> {
    bind(address).and_then(|socket| socket.listen(BACKLOG)).map_err(|error| {
        let reason = match error.kind() {
            ErrorKind::AddrInUse => {
                "the port is already in use. Stop the program that has it, or choose other ports \
                                     with --port (0 picks free ones)"
            }
            ErrorKind::AddrNotAvailable => "--listen needs an address of this machine",
            _ => &error.to_string(),
        };
        io::Error::new(error.kind(), format!("can't listen on {address}: {reason}"))
    })
}

struct Acceptor {
    address: SocketAddr,
    /// Cloned for each socket.
    connection: Connection,
    tasks: JoinSet<()>,
}

impl Acceptor {
    async fn run(mut self, mut listener: TcpListener) {
        let mut is_open = self.connection.is_open.clone();
        loop {
            tokio::select! {
                biased;
                _ = is_open.wait_for(|is_open| !is_open) => {}
                () = self.accept(listener) => {}
            }
            // On Linux, a socket that doesn't listen refuses connections, and keeps the port reserved.
            // On macOS, connections to it would hang.
            let placeholder = cfg!(target_os = "linux").then(|| bind(self.address));
            if is_open.wait_for(|is_open| *is_open).await.is_err() {
                return;
            }
            drop(placeholder);
            listener = loop {
                match listen(self.address) {
                    Ok(listener) => break listener,
                    Err(error) => self.back_off(error.to_string()).await,
                }
            };
        }
    }

    async fn accept(&mut self, listener: TcpListener) {
        loop {
            let accepted = listener.accept().await;
            while self.tasks.try_join_next().is_some() {}
            match accepted {
                Ok(_) if self.tasks.len() >= CONNECTIONS_PER_BROKER_MAX => self.connection.engine.warn(format!(
                    "closed a connection: {} already has {CONNECTIONS_PER_BROKER_MAX}, which is the limit",
                    self.address
                )),
                Ok((socket, _)) => _ = self.tasks.spawn(self.connection.clone().serve(socket)),
                Err(error) => self.back_off(format!("can't accept a connection on {}: {error}", self.address)).await,
            }
        }
    }

    async fn back_off(&self, warning: String) {
        self.connection.engine.warn(warning);
        tokio::time::sleep(RETRY_DELAY).await;
    }
}
