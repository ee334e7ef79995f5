//! Sends requests to one target, waits until they have had their effect, and keeps the responses.

use super::fields::Names;
use super::target::{Reply, Target};
use crate::Outcome;
use bytes::Bytes;
use kafka_lab_model::random::{Purpose, draw};
use kafka_protocol::messages::*;
use kafka_protocol::protocol::{Decodable, Encodable, HeaderVersion, Request, StrBytes};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use std::cell::Cell;
use std::collections::BTreeMap;
use std::fmt::Debug;
use std::ops::RangeInclusive;
use uuid::Uuid;

/// The client that sends whatever can't block.
const ADMIN: &str = "admin";
/// For a response that has to come, on a busy machine.
pub(super) const PATIENCE_MS: u32 = 20_000;
const POLLS_MAX: usize = 5_000;

pub(super) trait Api: Request<Response: Debug> + Debug {}
impl<R: Request<Response: Debug> + Debug> Api for R {}

/// The library also has versions that the lab doesn't serve, and some that Kafka 4.3.1 lacks.
fn newest_served<R: Api>() -> i16 {
    let served = kafka_lab_server::codec::served_apis().into_iter().find(|(key, _)| *key as i16 == R::KEY);
    served.map_or(R::VERSIONS.max, |(_, versions)| *versions.end())
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct Exchange {
    pub api: String,
    pub version: i16,
    /// Only for reports. A recording leaves it out, because the seed gives it again.
    #[serde(skip)]
    pub request: Value,
    pub response: Value,
}

/// A request whose response hasn't been read.
#[derive(Clone, Copy)]
pub(super) struct Ticket(usize);

pub(super) fn text<T: From<StrBytes>>(text: &str) -> T {
    StrBytes::from(text.to_owned()).into()
}

pub(super) fn describe_quorum(topic: &str, partition_index: i32) -> DescribeQuorumRequest {
    use describe_quorum_request::{PartitionData, TopicData};
    let partitions = vec![message!(PartitionData { partition_index })];
    message!(DescribeQuorumRequest { topics: vec![message!(TopicData { topic_name: text(topic), partitions })] })
}

fn encode<R: Request>(client: &str, request: &R, version: i16) -> Option<Vec<u8>> {
    let header = message!(RequestHeader {
        request_api_key: R::KEY,
        request_api_version: version,
        client_id: Some(text(client))
    });
    let mut frame = Vec::new();
    header.encode(&mut frame, R::header_version(version)).ok()?;
    request.encode(&mut frame, version).ok().map(|()| frame)
}

fn decode<T: Decodable + HeaderVersion>(mut frame: Bytes, version: i16) -> Outcome<T> {
    ResponseHeader::decode(&mut frame, T::header_version(version))?;
    Ok(T::decode(&mut frame, version)?)
}

pub(super) struct Session<'a> {
    pub target: &'a mut dyn Target,
    pub names: Names,
    pub exchanges: Vec<Exchange>,
    /// The id and the number of partitions of each topic that exists.
    pub topics: BTreeMap<String, (Uuid, i32)>,
    seed: u64,
    /// Each step has its own random numbers, so that one difference doesn't change all later requests.
    step: u64,
    draws: Cell<u64>,
}

impl<'a> Session<'a> {
    pub(super) fn new(target: &'a mut dyn Target, seed: u64) -> Self {
        let names = Names { port: target.port(), base_ms: target.now_ms() - 600_000, ..Names::default() };
        Session { target, names, exchanges: Vec::new(), topics: BTreeMap::new(), seed, step: 0, draws: Cell::new(0) }
    }

    pub(super) fn next_step(&mut self) {
        // No two steps append in the same millisecond.
        self.target.skip(1);
        (self.step, self.draws) = (self.step + 1, Cell::new(0));
    }

    pub(super) fn below(&self, bound: usize) -> usize {
        draw(self.seed, self.step, Purpose::Script, self.draws.replace(self.draws.get() + 1), bound as u64) as usize
    }

    pub(super) fn chance(&self, percent: usize) -> bool {
        self.below(100) < percent
    }

    pub(super) fn pick<T: Clone>(&self, choices: &[T]) -> T {
        choices[self.below(choices.len())].clone()
    }

    /// Now and then, a mistake or an edge value instead of the usual one.
    pub(super) fn mostly<T: Clone>(&self, usual: T, unusual: &[T]) -> T {
        let other = self.pick(unusual);
        if self.chance(8) { other } else { usual }
    }

    /// Mostly one item, sometimes two or none.
    pub(super) fn some<T>(&self, item: impl Fn() -> T) -> Vec<T> {
        (0..self.pick(&[1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 2, 2, 2, 2, 2, 2, 2, 2, 0])).map(|_| item()).collect()
    }

    /// Sends a request in one of these versions that can express it, and half of the time in the newest.
    pub(super) fn start<R: Api>(&mut self, client: &str, request: &R, range: RangeInclusive<i16>) -> Outcome<Ticket> {
        let versions = (R::VERSIONS.min..=newest_served::<R>()).filter(|version| range.contains(version));
        let mut frames: Vec<_> = versions.filter_map(|it| Some((it, encode(client, request, it)?))).collect();
        let newest = frames.len().checked_sub(1).ok_or_else(|| format!("no version has {request:?}"))?;
        let (version, frame) = frames.swap_remove(self.pick(&[newest, self.below(newest + 1)]));
        self.target.send(client, &frame)?;
        let api = format!("{:?}", ApiKey::try_from(R::KEY).map_err(|()| "an unknown API")?);
        let (request, response) = (self.names.fields(request), json!("(no response)"));
        self.exchanges.push(Exchange { api, version, request, response });
        Ok(Ticket(self.exchanges.len() - 1))
    }

    /// Records a reply, and returns it if it is a response.
    pub(super) fn finish<R: Api>(
        &mut self,
        client: &str,
        ticket: Ticket,
        reply: Reply,
    ) -> Outcome<Option<R::Response>> {
        let Reply::Frame(frame) = reply else {
            if matches!(reply, Reply::Closed) {
                self.exchanges[ticket.0].response = json!("(closed)");
            }
            self.target.disconnect(client);
            return Ok(None);
        };
        let response: R::Response = decode(frame.clone(), self.exchanges[ticket.0].version)?;
        if R::KEY == JoinGroupRequest::KEY {
            let id = decode::<JoinGroupResponse>(frame, self.exchanges[ticket.0].version)?.member_id.to_string();
            self.names.member_ids.extend((!["", "nobody"].contains(&id.as_str())).then(|| (id, client.to_owned())));
        } else if R::KEY == InitProducerIdRequest::KEY {
            let id = decode::<InitProducerIdResponse>(frame, self.exchanges[ticket.0].version)?.producer_id.0;
            self.names.producer_ids.extend(Some(id).filter(|id| *id >= 0 && !self.names.producer_ids.contains(id)));
        }
        self.exchanges[ticket.0].response = self.names.fields(&response);
        Ok(Some(response))
    }

    pub(super) fn call<R: Api>(&mut self, request: &R) -> Outcome<Option<R::Response>> {
        self.call_in(0..=i16::MAX, request)
    }

    pub(super) fn call_in<R: Api>(&mut self, range: RangeInclusive<i16>, request: &R) -> Outcome<Option<R::Response>> {
        let ticket = self.start(ADMIN, request, range)?;
        let reply = self.target.receive(ADMIN, PATIENCE_MS)?;
        self.finish::<R>(ADMIN, ticket, reply)
    }

    pub(super) fn read<R: Api>(&mut self, request: &R) -> Outcome<()> {
        self.call(request).map(drop)
    }

    /// For a request that may change the cluster's metadata. Waits until the broker has applied the change.
    pub(super) fn change<R: Api>(&mut self, request: &R) -> Outcome<()> {
        let ticket = self.start(ADMIN, request, 0..=i16::MAX)?;
        let reply = self.target.receive(ADMIN, PATIENCE_MS)?;
        self.await_metadata()?;
        self.finish::<R>(ADMIN, ticket, reply).map(drop)
    }

    /// For `acks=0`. The next request shows whether the connection has survived.
    pub(super) fn fire(&mut self, request: &ProduceRequest, range: RangeInclusive<i16>) -> Outcome<()> {
        let ticket = self.start(ADMIN, request, range)?;
        self.target.send(ADMIN, &encode(ADMIN, &ApiVersionsRequest::default(), 0).ok_or("no version 0")?)?;
        match self.target.receive(ADMIN, PATIENCE_MS)? {
            Reply::Frame(_) => Ok(()),
            reply => self.finish::<ProduceRequest>(ADMIN, ticket, reply).map(drop),
        }
    }

    /// Asks something without recording it.
    pub(super) fn probe<R: Api>(&mut self, request: &R) -> Outcome<R::Response> {
        let version = newest_served::<R>();
        self.target.send("probe", &encode("probe", request, version).ok_or("an invalid probe")?)?;
        match self.target.receive("probe", PATIENCE_MS)? {
            Reply::Frame(frame) => decode(frame, version),
            _ => Err(format!("no response to {request:?}").into()),
        }
    }

    pub(super) fn probe_until<R: Api>(&mut self, request: &R, is_done: impl Fn(&R::Response) -> bool) -> Outcome<()> {
        for _ in 0..POLLS_MAX {
            if is_done(&self.probe(request)?) {
                return Ok(());
            }
            self.target.receive("probe", 5)?;
        }
        Err(format!("waited in vain with {request:?}").into())
    }

    pub(super) fn await_metadata(&mut self) -> Outcome<()> {
        if !self.target.skip(20) {
            // A real controller keeps writing no-op records. Once the broker shows one that was written after the
            // change, it has started to apply the change, and once it shows the next, it has finished.
            let request =
                message!(ApiVersionsRequest { client_software_name: text("a"), client_software_version: text("1") });
            let mut offset =
                self.probe(&describe_quorum("__cluster_metadata", 0))?.topics[0].partitions[0].high_watermark;
            for _ in 0..2 {
                self.probe_until(&request, |it| it.finalized_features_epoch > offset)?;
                offset = self.probe(&request)?.finalized_features_epoch;
            }
        }
        self.topics.clear();
        for topic in self.probe(&message!(MetadataRequest { topics: None }))?.topics {
            let name = topic.name.unwrap_or_default().to_string();
            let earlier = self.names.topic_ids.values().filter(|it| it.starts_with(&format!("({name} "))).count();
            self.names.topic_ids.entry(topic.topic_id.to_string()).or_insert(format!("({name} {earlier})"));
            self.topics.insert(name, (topic.topic_id, i32::try_from(topic.partitions.len())?));
        }
        Ok(())
    }
}
