//! Fault rules, waits and warnings over HTTP. `./lab interop faults` uses them with real clients.

use super::*;
use serde_json::{Value, json};

const THREE_BROKERS: &str = "version 4
    cluster brokers=3 default.replication.factor=3 offsets.topic.num.partitions=1 \
        transaction.state.log.num.partitions=1 broker.session.timeout.ms=1h broker.heartbeat.interval.ms=100
    topic orders
";

impl Server {
    fn get(&self, path: &str) -> io::Result<(u16, Value)> {
        let (status, _, body) = self.http(&format!("GET /v1/{path}"), "", b"")?;
        Ok((status, serde_json::from_slice(&body)?))
    }

    fn run(&self, lines: &str) -> io::Result<(u16, Value)> {
        let (status, _, body) = self.http("POST /v1/commands", "", lines.as_bytes())?;
        Ok((status, serde_json::from_slice(&body)?))
    }

    fn settled(script: &str) -> io::Result<Server> {
        let server = Server::start(script, &[])?;
        assert_eq!(server.get("wait/settled")?.0, 200);
        Ok(server)
    }
}

#[test]
fn held_requests_are_listed_and_freed_when_their_client_leaves() -> io::Result<()> {
    let server = Server::settled(ONE_BROKER)?;
    server.run("fault f hold api=Produce")?;
    let (status, body) = server.get("wait/fault?name=f&timeout_ms=0")?;
    assert_eq!((status, &body["pending"]), (504, &json!(["the rule f has matched 0 requests and fired 0 times"])));
    // There are more than a connection can have unanswered, so the server stops reading its socket.
    let mut client = server.connect(1)?;
    client.0.write_all(&frame(&produce(vec![batch(b"a", Compression::None)]), 9).repeat(40))?;
    let held = json!([{ "client_id": "", "api": "Produce", "broker": 1 }]);
    let listed = json!({ "name": "f", "rule": "fault f hold api=Produce", "matched": 1, "fired": 1, "held": held });
    assert_eq!(server.get("wait/fault?name=f")?, (200, listed.clone()));
    assert_eq!(server.get("faults")?.1, json!({ "faults": [listed] }));
    drop(client);
    while server.get("faults")?.1["faults"][0]["held"] != json!([]) {}
    server.run("clear-fault f")?;
    assert_eq!(server.get("faults")?.1, json!({ "faults": [] }));
    assert_eq!(server.get("summary")?.1["partitions"][0]["high_watermark"], 0);
    Ok(())
}

#[test]
fn a_bad_rule_or_wait_says_why_and_changes_nothing() -> io::Result<()> {
    let server = Server::settled(ONE_BROKER)?;
    for (response, status, message) in [
        (server.run("fault good hold\nfault bad hold api=Fetch group=g")?, 400, "client.id"),
        (server.run("drop-next commit newcomer-1")?, 400, "hasn't yet"),
        (server.run("release-fault good")?, 409, "no fault rule"),
        (server.get("wait/fault?name=good")?, 404, "no fault rule"),
        (server.get("wait/fault")?, 400, "name"),
        (server.get("wait/settled?timeout_ms=99999")?, 400, "25000"),
    ] {
        assert!(response.0 == status && response.1["error"].to_string().contains(message), "{response:?}");
    }
    for path in ["faults", "wait/settled", "wait/fault?name=f"] {
        assert_eq!(server.http(&format!("GET /v1/{path}"), "Origin: https://other.example\r\n", b"")?.0, 403);
    }
    assert_eq!(server.get("faults")?.1, json!({ "faults": [] }));
    Ok(())
}

#[test]
fn a_wait_fails_for_a_rule_that_had_no_effect() -> io::Result<()> {
    let server = Server::settled(ONE_BROKER)?;
    server.run("fault skips fail api=Produce error=INVALID_TXN_STATE\nfault broken run commands=\"crash 9\"")?;
    server.connect(1)?.call(&produce(vec![batch(b"a", Compression::None)]), 9)?;
    assert_eq!(server.get("wait/fault?name=broken")?.0, 409);
    let pending = server.get("wait/fault?name=skips&timeout_ms=0")?.1["pending"].take();
    assert_eq!(pending[1], "it skipped 1 request that Kafka wouldn't answer with this error");
    Ok(())
}

#[test]
fn a_wait_says_what_has_not_settled() -> io::Result<()> {
    let server = Server::settled(THREE_BROKERS)?;
    let leader = server.get("summary")?.1["partitions"][0]["leader"].clone();
    server.run("crash leader(orders-0)")?;
    let (status, body) = server.get("wait/settled?timeout_ms=20")?;
    assert_eq!((status, &body["pending"][1]), (504, &json!("orders-0 has no running leader")));
    assert_eq!(body["pending"][0], format!("broker {leader} is silent, but hasn't been fenced"));
    server.run("fence leader(orders-0)")?;
    assert_eq!(server.get("wait/settled")?.0, 200);
    let summary = server.get("summary")?.1;
    let (isr, brokers) = (summary["partitions"][0]["isr"].as_array(), summary["brokers"].as_array());
    assert!(isr.is_some_and(|isr| isr.len() == 2 && !isr.contains(&leader)), "{summary}");
    assert!(brokers.is_some_and(|it| it.contains(&json!({ "id": leader, "state": "crashed", "fenced": true }))));
    Ok(())
}

#[test]
fn the_summary_has_a_groups_members_and_what_it_fetched_again() -> io::Result<()> {
    let script = ONE_BROKER.replace("brokers=1", "brokers=1 group.initial.rebalance.delay.ms=0");
    let server = Server::settled(&script)?;
    server.run("producer shop\nsend shop count=3\nconsumer job group=billing auto.offset.reset=earliest")?;
    while server.get("summary")?.1["fetched"] != 3 {}
    server.run("seek job offset=1")?;
    while server.get("summary")?.1["fetched"] != 5 {}
    let mut groups = server.get("summary")?.1["groups"].take();
    assert!(groups[0]["members"][0]["member_id"].take().as_str().is_some_and(|id| id.starts_with("job-")));
    let member =
        json!({ "member_id": null, "client_id": "job", "assignment": [{ "topic": "orders", "partition": 0 }] });
    let expected = json!([{
        "group": "billing", "protocol": "classic", "coordinator": 1, "state": "Stable", "members": [member],
        "refetched": [{ "topic": "orders", "partition": 0, "count": 2, "offsets": [{ "first": 1, "last": 2 }] }],
    }]);
    assert_eq!(groups, expected);
    Ok(())
}

#[test]
fn ignored_settings_and_the_labs_limits_are_explained() -> io::Result<()> {
    let mut server = Server::settled(ONE_BROKER)?;
    let ignored = "`flush.ms` is a Kafka setting that isn't simulated, so it is ignored";
    assert_eq!(server.run("topic audit flush.ms=5")?, (200, json!({ "ok": true, "warnings": [ignored] })));
    assert!(server.warning()?.contains(ignored));
    let mut client = server.connect(1)?;
    let config = one(|it: create_topics_request::CreatableTopicConfig| {
        it.with_name(text("flush.ms")).with_value(Some(text("5")))
    });
    let topic = |it: create_topics_request::CreatableTopic| {
        it.with_name(text("huge")).with_num_partitions(1_001).with_replication_factor(1).with_configs(config)
    };
    client.call(&CreateTopicsRequest::default().with_topics(one(topic)).with_timeout_ms(10_000), 7)?;
    assert!(server.warning()?.contains("a client set `flush.ms`, which has no effect"));
    assert!(server.warning()?.contains("refused a client's CreateTopics: The lab allows 1000 partitions"));
    for number in 0..=50 {
        let heartbeat = ConsumerGroupHeartbeatRequest::default()
            .with_group_id(text(&format!("group-{number}")))
            .with_member_id(text("member"))
            .with_rebalance_timeout_ms(60_000)
            .with_subscribed_topic_names(Some(vec![text("orders")]))
            .with_topic_partitions(Some(Vec::new()));
        client.call(&heartbeat, 1)?;
    }
    assert!(server.warning()?.contains("the lab serves at most 50 active groups"));
    Ok(())
}

#[test]
fn two_servers_have_different_ids() -> io::Result<()> {
    let ids = || -> io::Result<_> {
        let server = Server::settled(ONE_BROKER)?;
        let metadata = server.connect(1)?.call(&MetadataRequest::default().with_topics(None), 12)?;
        Ok((metadata.cluster_id, metadata.topics[0].topic_id))
    };
    let (first, second) = (ids()?, ids()?);
    assert!(first.0 != second.0 && first.1 != second.1);
    Ok(())
}
