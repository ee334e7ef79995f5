//! The HTTP interface. `tests/interop/clients/test_losses.py` checks the summary with a real producer.

use super::*;
use kafka_lab_play::served::recording::Recording;
use serde_json::{Value, json};

impl Server {
    /// The status, the head and the body. A `Host` is added unless the headers have one.
    pub(super) fn http(&self, target: &str, headers: &str, body: &[u8]) -> io::Result<(u16, String, Vec<u8>)> {
        let Client(mut socket) = Client::connect(&self.http)?;
        let host = if headers.contains("Host:") { String::new() } else { format!("Host: {}\r\n", self.http) };
        let head = format!("{target} HTTP/1.1\r\n{host}{headers}Content-Length: {}\r\n\r\n", body.len());
        socket.write_all(&[head.as_bytes(), body].concat())?;
        let (mut reader, mut head, mut body) = (BufReader::new(socket), String::new(), Vec::new());
        while reader.read_line(&mut head)? > 2 {}
        reader.read_to_end(&mut body)?;
        Ok((head[9..12].parse().expect("a status"), head, body))
    }

    fn json(&self, target: &str, body: impl AsRef<[u8]>) -> io::Result<(u16, Value)> {
        let (status, _, body) = self.http(target, "", body.as_ref())?;
        Ok((status, serde_json::from_slice(&body)?))
    }

    fn leader(&self) -> io::Result<Value> {
        loop {
            if let Some(partition) = self.json("GET /v1/summary", "")?.1["partitions"].get(0) {
                return Ok(partition["leader"].clone());
            }
        }
    }
}

fn start(flags: &[&str]) -> io::Result<Server> {
    let server = Server::start(ONE_BROKER, flags)?;
    while server.leader()? != 1 {}
    Ok(server)
}

#[test]
fn a_command_takes_effect_and_the_summary_counts_what_was_acknowledged() -> io::Result<()> {
    let server = start(&[])?;
    let mut client = server.connect(1)?;
    client.call(&produce(vec![batch(b"a", Compression::None)]), 9)?;
    let utf16: Vec<_> = "\u{feff}crash 1\r\nwait 1h\r\nstart 1\r\n".encode_utf16().flat_map(u16::to_le_bytes).collect();
    assert_eq!(server.json("POST /v1/commands", utf16)?, (200, json!({ "ok": true })));
    client.expect_close();
    let (_, mut summary) = server.json("GET /v1/summary", "")?;
    assert!(summary["uptime_ms"].take().as_i64() < Some(3_600_000));
    let expected = json!({
        "version": 1, "uptime_ms": null, "acknowledged": 1, "fetched": 0, "lost": 0, "losses": [],
        "partitions": [{
            "topic": "orders", "partition": 0, "leader": null, "high_watermark": null, "replicas": [1], "isr": [1],
        }],
        "clients": [{
            "client_id": "", "connections": 0, "sent": 1, "acknowledged": 1, "fetched": 0,
            "requests": { "Produce": { "count": 1, "errors": {} } },
        }],
        "group_offsets": [], "groups": [], "transactions": [],
        "brokers": [{ "id": 1, "state": "crashed", "fenced": false }],
    });
    assert_eq!(summary, expected);
    Ok(())
}

#[test]
fn a_bad_request_says_why_and_changes_nothing() -> io::Result<()> {
    let server = start(&[])?;
    for (target, body, status, message) in [
        ("POST /v1/commands", "crash 1\ncrahs 2", 400, "line 2"),
        ("POST /v1/commands", "", 400, "no command"),
        ("POST /v1/commands", "crash 1\nstep 1", 400, "can't be stepped"),
        ("POST /v1/commands", "crash 7", 409, "broker 7"),
        ("POST /v1/commands", &"#".repeat(65_537), 413, "65536 bytes"),
        ("GET /v1/commands", "", 405, "use POST"),
        ("GET /v1/recording", "", 404, "--record"),
        ("GET /", "", 404, "/v1/summary"),
    ] {
        let response = server.json(target, body)?;
        assert!(response.0 == status && response.1["error"].to_string().contains(message), "{response:?}");
    }
    assert_eq!(server.leader()?, 1);
    Ok(())
}

#[test]
fn another_website_can_neither_read_nor_change_the_cluster() -> io::Result<()> {
    let server = start(&["--record"])?;
    for headers in [
        "Origin: https://other.example\r\n",
        "Origin: null\r\n",
        "Origin: http://127.0.0.1:1\r\n",
        "Sec-Fetch-Site: cross-site\r\n",
        "Sec-Fetch-Site: same-site\r\n",
        "Host: rebound.example\r\nOrigin: http://rebound.example\r\nSec-Fetch-Site: same-origin\r\n",
        "Host: localhost.rebound.example\r\n",
    ] {
        for target in
            ["POST /v1/commands", "OPTIONS /v1/commands", "GET /v1/summary", "GET /v1/recording", "POST /page/menu"]
        {
            let (status, head, _) = server.http(target, headers, b"crash 1")?;
            assert!(status == 403 && !head.contains("access-control"), "{target} {headers}");
        }
    }
    assert_eq!(server.leader()?, 1);
    let own = "Host: localhost:9\r\nOrigin: http://localhost:9\r\nSec-Fetch-Site: same-origin\r\n";
    assert_eq!(server.http("POST /v1/commands", own, b"crash 1")?.0, 200);
    Ok(())
}

#[test]
fn the_site_is_served_from_its_folder_alone_and_cannot_be_framed() -> io::Result<()> {
    let folder = concat!(env!("CARGO_TARGET_TMPDIR"), "/served/site");
    std::fs::create_dir_all(folder)?;
    ["index.html", "../outside"].iter().try_for_each(|name| std::fs::write(format!("{folder}/{name}"), name))?;
    let server = start(&["--site", folder])?;
    let (status, head, body) = server.http("GET /", "", b"")?;
    assert!(status == 200 && head.contains("frame-ancestors 'self'") && body == b"index.html");
    for path in ["/../outside", "/%2e%2e/outside", "/..%2foutside"] {
        assert_eq!(server.http(&format!("GET {path}"), "", b"")?.0, 404);
    }
    let recording = Recording::decode(&server.http("GET /v1/recording", "", b"")?.2).expect("a recording");
    assert_eq!(recording.samples().next().and_then(|it| it.unpack()).map(|it| it.frame.state.brokers.len()), Some(1));
    Ok(())
}

#[test]
fn a_taken_http_port_is_explained() -> io::Result<()> {
    let taken = std::net::TcpListener::bind("127.0.0.1:0")?;
    let output = serve_command(&["--port", "0", "--http-port", &taken.local_addr()?.port().to_string()]).output()?;
    assert!(!output.status.success() && String::from_utf8_lossy(&output.stderr).contains("another with --http-port"));
    Ok(())
}

/// The file stands for people's saved recordings, so don't replace it. See `served/recording/sample.rs`.
#[test]
fn a_recording_of_version_1_still_opens() {
    let recording = Recording::decode(include_bytes!("version-1.kafka-recording")).expect("a recording");
    let samples: Vec<_> = recording.samples().map(|it| it.unpack().expect("a sample")).collect();
    assert_eq!(Vec::from_iter(samples.iter().map(|it| it.lost)), [0, 9]);
    let picture = samples[1].frame.describe();
    assert!(picture.contains("Broker 1: crashed") && picture.contains("Producer checkout: acks=1"), "{picture}");
}
