//! `kafka-lab serve` on its Kafka ports. `./lab interop clients` tests it with real clients.

mod controls;
mod faults;
mod http;
mod limits;
mod options;
#[cfg(unix)]
mod site;
mod versions;

use bytes::Bytes;
use kafka_lab::bytes::{Compression, Record, RecordBatch};
use kafka_lab::ids::Offset;
use kafka_lab_sim::client::ErrorCode;
use kafka_protocol::messages::*;
use kafka_protocol::protocol::{Decodable, Encodable, HeaderVersion, Request, StrBytes};
use std::io::{self, BufRead, BufReader, ErrorKind, Read, Write};
use std::net::TcpStream;
use std::process::{Child, Command, Stdio};
use std::time::Duration;

const PROGRAM: &str = env!("CARGO_BIN_EXE_kafka-lab");

/// The only broker leads and coordinates everything.
const ONE_BROKER: &str = "version 4
    cluster brokers=1 offsets.topic.num.partitions=1 offsets.topic.replication.factor=1 \
        transaction.state.log.num.partitions=1 transaction.state.log.replication.factor=1
    topic orders
";

struct Server {
    process: Child,
    addresses: Vec<String>,
    http: String,
}

fn serve_command(arguments: &[&str]) -> Command {
    let mut command = Command::new(PROGRAM);
    command.arg("serve").args(arguments).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    command
}

impl Server {
    fn start(script: &str, flags: &[&str]) -> io::Result<Server> {
        let mut process = serve_command(&["/dev/stdin", "--port", "0"]).args(flags).spawn()?;
        process.stdin.take().expect("a pipe").write_all(script.as_bytes())?;
        let (mut server, mut line) = (Server { process, addresses: Vec::new(), http: String::new() }, String::new());
        let mut stdout = BufReader::new(server.process.stdout.as_mut().expect("a pipe"));
        stdout.read_line(&mut line)?;
        server.http = stdout.lines().next().transpose()?.unwrap_or_default().replace("http=http://", "");
        let Some(addresses) = line.trim().strip_prefix("bootstrap.servers=") else { panic!("{}", server.warning()?) };
        server.addresses = addresses.split(',').map(str::to_owned).collect();
        Ok(server)
    }

    fn connect(&self, broker: usize) -> io::Result<Client> {
        Client::connect(&self.addresses[broker - 1])
    }

    /// Waits for the next line of standard error.
    fn warning(&mut self) -> io::Result<String> {
        let mut line = String::new();
        BufReader::with_capacity(1, self.process.stderr.as_mut().expect("a pipe")).read_line(&mut line)?;
        Ok(line)
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        _ = self.process.kill().and_then(|()| self.process.wait());
    }
}

struct Client(TcpStream);

impl Client {
    fn connect(address: &str) -> io::Result<Client> {
        let socket = TcpStream::connect(address)?;
        socket.set_read_timeout(Some(Duration::from_secs(120)))?;
        Ok(Client(socket))
    }

    fn call<R: Request>(&mut self, request: &R, version: i16) -> io::Result<R::Response> {
        self.0.write_all(&frame(request, version))?;
        self.receive(version)
    }

    fn receive<T: Decodable + HeaderVersion>(&mut self, version: i16) -> io::Result<T> {
        let mut size = [0; 4];
        self.0.read_exact(&mut size)?;
        let mut bytes = vec![0; u32::from_be_bytes(size) as usize];
        self.0.read_exact(&mut bytes)?;
        let mut bytes = Bytes::from(bytes);
        assert_eq!(ResponseHeader::decode(&mut bytes, T::header_version(version)).expect("a header").correlation_id, 7);
        let response = T::decode(&mut bytes, version).expect("a response");
        assert!(bytes.is_empty());
        Ok(response)
    }

    #[track_caller]
    fn expect_close(&mut self) {
        let read = self.0.read(&mut [0]).map_err(|error| error.kind());
        assert!(matches!(read, Ok(0) | Err(ErrorKind::ConnectionReset)), "{read:?}");
    }
}

fn sized(bytes: &[u8]) -> Vec<u8> {
    [&(bytes.len() as u32).to_be_bytes(), bytes].concat()
}

fn frame<R: Request>(request: &R, version: i16) -> Vec<u8> {
    let header = RequestHeader::default().with_request_api_key(R::KEY).with_request_api_version(version);
    let mut bytes = Vec::new();
    header.with_correlation_id(7).encode(&mut bytes, R::header_version(version)).expect("a header");
    request.encode(&mut bytes, version).expect("a request");
    sized(&bytes)
}

fn text<T: From<StrBytes>>(text: &str) -> T {
    StrBytes::from(text.to_owned()).into()
}

/// A list of one element, which is the default after this change.
fn one<T: Default>(change: impl FnOnce(T) -> T) -> Vec<T> {
    vec![change(T::default())]
}

fn api_versions() -> ApiVersionsRequest {
    ApiVersionsRequest::default().with_client_software_name(text("tests")).with_client_software_version(text("1"))
}

fn batch(value: &[u8], compression: Compression) -> Vec<u8> {
    let record = Record::new(Offset(0), kafka_lab_server::unix_time().0, None, Some(value.to_vec().into()));
    let mut batch = RecordBatch::of_records(vec![record]);
    batch.attributes = batch.attributes.with_compression(compression);
    batch.encode_packed().expect("a known codec")
}

/// One batch for each partition of `orders`.
fn produce(batches: Vec<Vec<u8>>) -> ProduceRequest {
    let partitions = (0..).zip(batches).map(|(index, batch)| {
        produce_request::PartitionProduceData::default().with_index(index).with_records(Some(batch.into()))
    });
    let topic = produce_request::TopicProduceData::default().with_name(text("orders"));
    let topics = vec![topic.with_partition_data(partitions.collect())];
    ProduceRequest::default().with_acks(-1).with_timeout_ms(60_000).with_topic_data(topics)
}
