//! `kafka-lab serve`: a simulated cluster that real clients connect to.

use super::{Exit, Streams, live, parts_file, site};
use clap::Args;
use kafka_lab_server::{Config, HttpConfig, Server, Shutdown, unix_time};
use kafka_lab_sim::gateway::{Gateway, ServeOptions};
use std::hash::{BuildHasher, RandomState};
use std::io::{self, IsTerminal};
use std::net::{IpAddr, Ipv4Addr};
use std::path::PathBuf;

/// Runs until it is interrupted. It is described in docs/serve.md.
#[derive(Debug, Args)]
pub(super) struct ServeArgs {
    /// A lab script that sets up the cluster, and then plays in real time. By default, there are three empty brokers
    /// with Kafka's defaults.
    script: Option<PathBuf>,
    /// Your own versions of Kafka's rules, as My Kafka exports them.
    #[arg(long, value_name = "FILE")]
    parts: Option<PathBuf>,
    /// The memory for records, in MiB. When it is full, writes are refused.
    #[arg(long, value_name = "MIB", default_value_t = ServeOptions::default().memory_bytes_max >> 20)]
    #[arg(value_parser = clap::value_parser!(u64).range(16..=1 << 20))]
    max_memory: u64,
    /// The first broker's port; the others count up from it. 0 picks free ports.
    #[arg(long, default_value_t = 9092)]
    port: u16,
    /// The address that the brokers listen on. Anyone who can reach it can read and change the cluster.
    #[arg(long, value_name = "IP", default_value_t = Ipv4Addr::LOCALHOST.into())]
    listen: IpAddr,
    /// The host that clients are told to connect to. Required if --listen isn't a loopback address.
    #[arg(long, value_name = "HOST", value_parser = parse_host)]
    advertised_host: Option<String>,
    /// The loopback port of the HTTP interface, for faults and the summary. By default 8092, or a free one if that is
    /// in use or --port is 0.
    #[arg(long, value_name = "PORT")]
    http_port: Option<u16>,
    /// Keeps a recording of the last five minutes, at /v1/recording.
    #[arg(long)]
    record: bool,
    /// Serves this build of the lab's site, with its sandbox attached to the cluster. Implies --record. By default,
    /// the site beside the program is served, if there is one, and recording starts when its sandbox is opened.
    #[arg(long, value_name = "FOLDER", value_parser = site::parse)]
    site: Option<PathBuf>,
}

impl ServeArgs {
    fn http(&self) -> HttpConfig {
        let port = self.http_port.or((self.port == 0).then_some(0));
        // A site that was only found may never be looked at, and recording costs time and memory.
        let records = self.record || self.site.is_some();
        HttpConfig { port, records, site: self.site.clone().or_else(site::find) }
    }
}

fn parse_host(text: &str) -> Result<String, &'static str> {
    let is_name = text.chars().all(|it| it.is_ascii_alphanumeric() || "-._".contains(it));
    match text.trim_matches(['[', ']']).parse::<IpAddr>() {
        Ok(address) if address.is_unspecified() => Err("clients can't connect to this address"),
        Ok(address) => Ok(address.to_string()),
        Err(_) if is_name && (1..=253).contains(&text.len()) => Ok(text.to_owned()),
        Err(_) => Err("expected a host name or an IP address, without a port"),
    }
}

pub(super) fn run(args: &ServeArgs, streams: &mut Streams<'_>) -> io::Result<Exit> {
    let ServeArgs { listen, port, .. } = *args;
    let Some(advertised_host) = args.advertised_host.clone().or(listen.is_loopback().then(|| listen.to_string()))
    else {
        let why = format!("--listen {listen} needs --advertised-host, the host that clients connect to");
        return streams.fail(Exit::Usage, why);
    };
    let script = match live::read_script(args.script.as_deref(), streams)? {
        Ok(script) => script,
        Err(exit) => return Ok(exit),
    };
    let rules = match args.parts.as_deref().map(|path| parts_file::load(path, streams)).transpose()?.transpose() {
        Ok(rules) => rules,
        Err(exit) => return Ok(exit),
    };
    let id_salt = RandomState::new().hash_one(());
    let options = ServeOptions { rules, memory_bytes_max: args.max_memory << 20, id_salt };
    let gateway = live::start(&script, || Gateway::serve(&script, unix_time(), options)).map_err(io::Error::other);
    let config = Config { listen, port, advertised_host, http: args.http() };
    let mut server = match gateway.and_then(|it| Server::bind(it, &config)) {
        Ok(server) => server,
        Err(error) => return streams.fail(Exit::Problems, error),
    };
    let mut ready = format!("bootstrap.servers={}\nhttp=http://{}\n", server.bootstrap_servers(), server.http_address);
    if config.http.site.is_some() {
        ready += &format!("sandbox=http://{}/#/sandbox?view=attached\n", server.http_address);
    }
    // One write, because a caller may close the pipe after the first line.
    streams.out.write_all(ready.as_bytes())?;
    streams.out.flush()?;
    // Only for a person: programs read standard error for warnings about the cluster.
    if config.http.site.is_none() && io::stderr().is_terminal() {
        writeln!(streams.err, "kafka-lab: there is no sandbox to watch the cluster in. {}", site::how_to_get())?;
    }
    let shutdown = server.run(streams.err);
    write!(streams.out, "\n{}", server.report())?;
    match shutdown {
        Shutdown::Signal => Ok(Exit::Fine),
        Shutdown::RunStopped(reason) => streams.fail(Exit::Problems, reason),
    }
}
