//! The HTTP interface, for tests and for the attached page. `docs/watch.md` is its manual.

mod controls;
mod guard;
mod routes;
mod summary;

use self::routes::Routes;
use crate::engine::EngineHandle;
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper_util::rt::TokioIo;
use std::convert::Infallible;
use std::io;
use std::net::{Ipv4Addr, SocketAddr};
use std::path::PathBuf;
use std::time::Duration;
use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinSet;
use tokio::time::{sleep, timeout};

const DEFAULT_PORT: u16 = 8092;
/// Further ones wait until one of these closes.
const CONNECTIONS_MAX: usize = 64;
/// For a request's headers, and again for its body.
const REQUEST_BYTES_MAX: usize = 64 << 10;
const TIMEOUT: Duration = Duration::from_secs(30);

#[derive(Clone, Debug)]
pub struct HttpConfig {
    /// Without one, it takes the default port, or any other if that is in use.
    pub port: Option<u16>,
    /// Whether the recording begins with the cluster.
    pub records: bool,
    /// The folder of a built site. Its attached page starts the recording if there is none yet.
    pub site: Option<PathBuf>,
}

pub(crate) fn start(config: &HttpConfig, engine: EngineHandle) -> io::Result<SocketAddr> {
    let bind = |port| bind(port, "--http-port");
    let listener = config.port.map_or_else(|| bind(DEFAULT_PORT).or_else(|_| bind(0)), bind)?;
    spawn(listener, Routes { engine: Some(engine), site: config.site.clone() })
}

/// Serves a built site without a cluster.
pub(crate) fn start_site(site: PathBuf, port: u16) -> io::Result<SocketAddr> {
    spawn(bind(port, "--port")?, Routes { engine: None, site: Some(site) })
}

/// It only ever listens on loopback, wherever the brokers do.
fn bind(port: u16, port_flag: &str) -> io::Result<std::net::TcpListener> {
    std::net::TcpListener::bind((Ipv4Addr::LOCALHOST, port)).map_err(|error| {
        io::Error::other(format!("can't listen on port {port}: {error}. Choose another with {port_flag}"))
    })
}

fn spawn(listener: std::net::TcpListener, routes: Routes) -> io::Result<SocketAddr> {
    listener.set_nonblocking(true)?;
    let address = listener.local_addr()?;
    tokio::spawn(accept(TcpListener::from_std(listener)?, routes));
    Ok(address)
}

async fn accept(listener: TcpListener, routes: Routes) {
    let mut connections = JoinSet::new();
    loop {
        if connections.len() == CONNECTIONS_MAX {
            connections.join_next().await;
        }
        match listener.accept().await {
            Ok((socket, _)) => _ = connections.spawn(serve(socket, routes.clone())),
            // The process may be out of file descriptors.
            Err(_) => sleep(Duration::from_millis(100)).await,
        }
    }
}

async fn serve(socket: TcpStream, routes: Routes) {
    let service = service_fn(|request| async { Ok::<_, Infallible>(routes.respond(request).await) });
    let mut builder = http1::Builder::new();
    // One request per connection, so that one deadline covers slow senders and slow readers alike.
    builder.keep_alive(false).half_close(true).max_buf_size(REQUEST_BYTES_MAX);
    _ = timeout(TIMEOUT, builder.serve_connection(TokioIo::new(socket), service)).await;
}
