//! What a client sends to `kafka-lab serve`.

use crate::{packed_limit_bytes, within};
use kafka_lab::ids::Tick;
use kafka_lab_server::codec::{self, Context, DecodedRequest};
use kafka_lab_sim::command::Script;
use kafka_lab_sim::gateway::{Gateway, Output};

const CLUSTER: &str = "version 4
    cluster brokers=1 offsets.topic.num.partitions=1 offsets.topic.replication.factor=1 \
        transaction.state.log.num.partitions=1 transaction.state.log.replication.factor=1
    topic orders";
const START: Tick = Tick(1_798_761_600_000);

/// A frame without its size. Each byte may be an element of three nested arrays, and only `Produce` unpacks anything.
fn decode(frame: &[u8]) -> Option<DecodedRequest> {
    let unpacked_bytes = if frame.starts_with(&[0, 0]) { packed_limit_bytes(frame.len()) } else { 0 };
    within(128 * 1024 + 1024 * frame.len() + unpacked_bytes, || codec::decode(frame.to_vec().into()).ok())
}

pub fn request(input: &[u8]) {
    decode(input);
}

/// Frames with `\xfe\n` between them. The cluster survives them, and its responses can be encoded.
pub fn request_sequence(mut input: &[u8]) {
    thread_local!(static GATEWAY: Gateway = Gateway::start(&Script::parse(CLUSTER).script, START));
    let (mut gateway, mut encoders) = (GATEWAY.with(Gateway::clone), std::collections::BTreeMap::new());
    while !input.is_empty() {
        let (frame, rest) = input.split_at(input.windows(2).position(|it| it == b"\xfe\n").unwrap_or(input.len()));
        input = rest.get(2..).unwrap_or_default();
        let Some(decoded) = decode(frame) else { continue };
        let Ok(connection) = gateway.connect(&decoded.client_id, 1) else { continue };
        gateway.send(connection, decoded.header, decoded.request).expect("a new connection has room");
        encoders.insert(connection, decoded.encoder);
        gateway.advance_to(gateway.now().plus_ms(800));
    }
    for output in gateway.take_outputs() {
        if let Output::Response(connection, envelope) = output {
            let context = Context { endpoints: Default::default(), now: START, record_errors: envelope.record_errors };
            let encoder = encoders.remove(&connection).flatten().expect("the request expects one response");
            encoder.encode(&envelope.response, &context).expect("the response fits its version");
        }
    }
}
