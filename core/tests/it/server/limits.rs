//! Bad flags and bad requests.

use super::*;

#[test]
fn a_server_that_cannot_start_says_why() -> io::Result<()> {
    let taken = std::net::TcpListener::bind("127.0.0.1:0")?;
    let port = taken.local_addr()?.port();
    for (flags, code, message) in [
        (format!("--port {port}").as_str(), 1, format!("127.0.0.1:{port}: the port is already in use").as_str()),
        ("--port 0 --listen 0.0.0.0", 2, "needs --advertised-host"),
        ("--port 0 --advertised-host lab:9092", 2, "without a port"),
        ("--port 0 missing.lab", 2, "missing.lab"),
        ("--port 0 /dev/null", 1, "cluster"),
    ] {
        let output = serve_command(&Vec::from_iter(flags.split(' '))).output()?;
        assert!(String::from_utf8_lossy(&output.stderr).contains(message), "{output:?}");
        assert_eq!((output.status.code(), output.stdout), (Some(code), Vec::new()));
    }
    Ok(())
}

#[test]
fn clients_are_told_the_advertised_host() -> io::Result<()> {
    let server = Server::start(ONE_BROKER, &["--advertised-host", "lab.test"])?;
    let mut client = Client::connect(&server.addresses[0].replace("lab.test", "127.0.0.1"))?;
    let broker = client.call(&MetadataRequest::default(), 12)?.brokers.remove(0);
    assert_eq!(broker.host.as_str(), "lab.test");
    assert_eq!(server.addresses, [format!("lab.test:{}", broker.port)]);
    Ok(())
}

#[test]
fn a_bad_request_closes_only_its_connection() -> io::Result<()> {
    let metadata = |version, body: &[u8]| sized(&[&[0, 3, 0, version, 0, 0, 0, 7, 0, 0], body].concat());
    for (bytes, warning) in [
        (i32::MAX.to_be_bytes().to_vec(), "claims to have 2147483647 bytes"),
        (vec![0xff; 4], "claims to have -1 bytes"),
        (b"POST / HTTP/1.1\r\n".to_vec(), "HTTP"),
        (vec![0x16, 3, 1, 2], "no TLS"),
        (frame(&SaslHandshakeRequest::default(), 1), "no SASL"),
        (sized(&[]), "malformed"),
        (metadata(99, &[]), "version 99 of Metadata"),
        (metadata(1, &i32::MAX.to_be_bytes()), "malformed"),
        (metadata(12, &[0, 0xff, 0xff, 0xff, 0xff, 0x0f]), "malformed"),
        (metadata(1, &[&500_000_i32.to_be_bytes(), &vec![0; 1_000_000][..]].concat()), "more than 120000 fields"),
        (frame(&produce(vec![vec![0; 80]]).with_acks(0), 9), "acks=0"),
    ] {
        let mut server = Server::start(ONE_BROKER, &[])?;
        let (mut good, mut bad) = (server.connect(1)?, server.connect(1)?);
        bad.0.write_all(&bytes)?;
        bad.expect_close();
        let printed = server.warning()?;
        assert!(printed.contains(warning), "{printed}");
        assert_eq!(good.call(&api_versions(), 3)?.error_code, 0);
    }
    Ok(())
}

/// Together they claim twice the pool.
#[test]
fn a_claimed_size_reserves_nothing() -> io::Result<()> {
    let (server, mut stalled) = (Server::start(ONE_BROKER, &[])?, Vec::new());
    for _ in 0..1_024 / 16 {
        stalled.push_mut(server.connect(1)?).0.write_all(&(16_u32 << 20).to_be_bytes())?;
    }
    let response = server.connect(1)?.call(&produce(vec![batch(&vec![1; 20 << 20], Compression::None)]), 9)?;
    assert_eq!(response.responses[0].partition_responses[0].error_code, ErrorCode::MessageTooLarge.code());
    Ok(())
}

#[test]
fn a_bad_batch_fails_only_its_partition() -> io::Result<()> {
    let mut server = Server::start(&ONE_BROKER.replace("orders", "orders partitions=7"), &[])?;
    let (good, large) = (batch(b"5", Compression::None), batch(&vec![0; 50 << 20], Compression::Lz4));
    let mut corrupt = good.clone();
    corrupt[30] ^= 1;
    let request = produce([vec![corrupt, good.clone(), good.repeat(2)], vec![large; 4]].concat());
    let results = server.connect(1)?.call(&request, 9)?.responses.remove(0).partition_responses;
    let [corrupt, invalid, large] =
        [ErrorCode::CorruptMessage, ErrorCode::InvalidRecord, ErrorCode::MessageTooLarge].map(ErrorCode::code);
    assert_eq!(Vec::from_iter(results.iter().map(|it| it.error_code)), [corrupt, 0, invalid, 0, 0, large, large]);
    assert!(server.warning()?.contains("too much memory once they are unpacked"));
    Ok(())
}

#[test]
fn a_compacted_topic_names_the_record_that_lacks_a_key() -> io::Result<()> {
    let server = Server::start(&ONE_BROKER.replace("orders", "orders cleanup.policy=compact"), &[])?;
    let records = vec![Record::new(Offset(0), 0, Some("ada".into()), None), Record::new(Offset(1), 0, None, None)];
    let response = server.connect(1)?.call(&produce(vec![RecordBatch::of_records(records).encode()]), 9)?;
    let [error] = &response.responses[0].partition_responses[0].record_errors[..] else { panic!("{response:?}") };
    assert_eq!(error.batch_index, 1);
    assert!(error.batch_index_error_message.as_ref().unwrap().ends_with("without key in topic partition orders-0"));
    Ok(())
}
