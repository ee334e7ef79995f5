//! What a script's timeline does to the sockets.

use super::*;

fn eventually<T>(mut attempt: impl FnMut() -> Option<T>) -> T {
    let mut attempts = (0..6_000).inspect(|_| std::thread::sleep(Duration::from_millis(20)));
    attempts.find_map(|_| attempt()).expect("it happens within two minutes")
}

#[test]
fn a_crash_closes_sockets_and_refuses_new_ones() -> io::Result<()> {
    let server = Server::start("version 4\ncluster brokers=2\nwait 4s\ncrash 1", &[])?;
    let (mut active, mut silent, mut other) = (server.connect(1)?, server.connect(1)?, server.connect(2)?);
    active.call(&api_versions(), 3)?;
    active.expect_close();
    silent.expect_close();
    eventually(|| server.connect(1).err().filter(|error| error.kind() == ErrorKind::ConnectionRefused));
    assert_eq!(other.call(&api_versions(), 3)?.error_code, 0);
    Ok(())
}

#[test]
fn a_restarted_broker_keeps_its_port_and_a_new_one_gets_one() -> io::Result<()> {
    let server = Server::start("version 4\ncluster brokers=2\nstop 1\nwait 3s\nstart 1\nadd-broker", &[])?;
    let metadata = || server.connect(1).and_then(|mut client| client.call(&MetadataRequest::default(), 12)).ok();
    let added = eventually(|| metadata()?.brokers.into_iter().find(|it| it.node_id == 3));
    let mut client = Client::connect(&format!("{}:{}", added.host, added.port))?;
    assert_eq!(client.call(&api_versions(), 3)?.error_code, 0);
    Ok(())
}

/// There are more requests than the engine's queue holds.
#[test]
fn a_freeze_stalls_a_socket_and_loses_nothing() -> io::Result<()> {
    let started = kafka_lab_server::unix_time();
    let server = Server::start(&format!("{ONE_BROKER}freeze 1\nwait 2s\nthaw 1"), &[])?;
    let (mut client, request) = (server.connect(1)?, produce(vec![batch(b"5", Compression::None)]));
    client
        .0
        .write_all(&[frame(&request.clone().with_acks(0), 9).repeat(300), frame(&request, 9).repeat(300)].concat())?;
    for offset in 300..600 {
        assert_eq!(client.receive::<ProduceResponse>(9)?.responses[0].partition_responses[0].base_offset, offset);
        assert!(kafka_lab_server::unix_time() >= started.plus_ms(2_000));
    }
    Ok(())
}

#[test]
fn a_later_refusal_is_reported_and_a_signal_ends_the_run() -> io::Result<()> {
    let mut server = Server::start(&format!("{ONE_BROKER}wait 100\nstart 1"), &[])?;
    assert!(server.warning()?.contains("a command of the script or of a fault rule was refused"));
    Command::new("sh").args(["-c", &format!("kill {}", server.process.id())]).status()?;
    assert_eq!(server.process.wait()?.code(), Some(0));
    Ok(())
}
