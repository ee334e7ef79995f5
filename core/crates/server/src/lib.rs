//! Runs a simulated cluster against the wall clock, with a TCP port for each broker. `docs/serve.md` is its manual.
//!
//! This crate only decodes, calls the engine's client API and encodes. It has no supported API.

mod clock;
pub mod codec;
mod engine;
mod http;
mod memory;

pub use clock::unix_time;
pub use http::HttpConfig;

use engine::Engine;
use kafka_lab_play::served::Report;
use kafka_lab_sim::gateway::Gateway;
use std::io::{self, Write};
use std::net::{IpAddr, SocketAddr};
use std::path::PathBuf;
use std::pin::Pin;
use tokio::runtime::{self, Runtime};

#[derive(Clone, Debug)]
pub struct Config {
    pub listen: IpAddr,
    /// The first broker's; the others count up from it. With 0, each gets a free one.
    pub port: u16,
    /// What clients are told to connect to.
    pub advertised_host: String,
    pub http: HttpConfig,
}

/// Why a server stopped.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Shutdown {
    Signal,
    /// With the reason, such as a custom rule's failure.
    RunStopped(String),
}

#[expect(missing_debug_implementations, reason = "it holds futures and closures")]
pub struct Server {
    engine: Engine,
    pub http_address: SocketAddr,
    signal: Pin<Box<dyn Future<Output = ()>>>,
    runtime: Runtime,
}

impl Server {
    /// Opens the brokers' ports. The gateway must have been started at [`unix_time`].
    ///
    /// # Errors
    /// If a port can't be opened. The message says which, and what to do about it.
    pub fn bind(gateway: Gateway, config: &Config) -> io::Result<Server> {
        let runtime = runtime::Builder::new_current_thread().enable_all().build()?;
        let _context = runtime.enter();
        let engine = Engine::new(gateway, config)?;
        let http_address = http::start(&config.http, engine.handle.clone())?;
        Ok(Server { engine, http_address, signal: Box::pin(shutdown_signal()?), runtime })
    }

    #[must_use]
    pub fn bootstrap_servers(&self) -> String {
        self.engine.listeners.bootstrap_servers()
    }

    pub fn report(&mut self) -> Report {
        self.engine.report()
    }

    /// Serves clients until the process is signalled or the run stops.
    pub fn run(&mut self, warnings: &mut dyn Write) -> Shutdown {
        self.runtime.block_on(async {
            tokio::select! {
                () = &mut self.signal => Shutdown::Signal,
                () = self.engine.run(warnings) => {
                    Shutdown::RunStopped(self.engine.gateway.stop_reason().unwrap_or_default())
                }
            }
        })
    }
}

/// Serves a built site on loopback, without a cluster.
#[expect(missing_debug_implementations, reason = "it holds a future")]
pub struct SiteServer {
    pub address: SocketAddr,
    signal: Pin<Box<dyn Future<Output = ()>>>,
    runtime: Runtime,
}

impl SiteServer {
    /// # Errors
    /// If the port can't be opened. The message says what to do about it.
    pub fn bind(site: PathBuf, port: u16) -> io::Result<SiteServer> {
        let runtime = runtime::Builder::new_current_thread().enable_all().build()?;
        let _context = runtime.enter();
        Ok(SiteServer { address: http::start_site(site, port)?, signal: Box::pin(shutdown_signal()?), runtime })
    }

    /// Serves until the process is signalled.
    pub fn run(self) {
        self.runtime.block_on(self.signal);
    }
}

/// The handlers are installed at once, so a signal that follows the ready line is never missed.
#[cfg(unix)]
fn shutdown_signal() -> io::Result<impl Future<Output = ()>> {
    use tokio::signal::unix::{SignalKind, signal};
    let (mut interrupt, mut terminate) = (signal(SignalKind::interrupt())?, signal(SignalKind::terminate())?);
    Ok(async move {
        tokio::select! {
            _ = interrupt.recv() => {}
            _ = terminate.recv() => {}
        }
    })
}

#[cfg(not(unix))]
fn shutdown_signal() -> io::Result<impl Future<Output = ()>> {
    Ok(async { _ = tokio::signal::ctrl_c().await })
}
