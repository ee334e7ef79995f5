//! Converts the fields that many messages share.

use super::Context;
use kafka_lab_model::ids::{LeaderEpoch, ProducerEpoch, ProducerId, ProducerIdAndEpoch};
use kafka_lab_sim::client::admin::AdminError;
use kafka_lab_sim::client::{MemberIdentity, NodeId, TopicRef};
use kafka_protocol::messages as wire;
use kafka_protocol::protocol::StrBytes;
use uuid::Uuid;

/// A message can quote its request, and must still fit a string.
const ERROR_MESSAGE_BYTES_MAX: usize = 2_048;

/// Without an authorizer, a client may do all that a resource supports. Each bit is an `AclOperation`.
pub(super) const TOPIC_OPERATIONS: i32 = 0b0_1101_1111_1000;
pub(super) const GROUP_OPERATIONS: i32 = 0b0_1101_0100_1000;
pub(super) const CLUSTER_OPERATIONS: i32 = 0b1_1111_1010_0000;

pub(super) fn operations(all: i32, is_requested: bool) -> i32 {
    if is_requested { all } else { i32::MIN }
}

pub(super) fn text<T: From<StrBytes>>(text: &str) -> T {
    StrBytes::from_string(text.to_owned()).into()
}

pub(super) fn string(text: impl Into<StrBytes>) -> String {
    text.into().to_string()
}

pub(super) fn code<T>(result: &Result<T, impl Clone + Into<AdminError>>) -> i16 {
    result.as_ref().err().map_or(0, |error| error.clone().into().error.code())
}

pub(super) fn reason<T>(result: &Result<T, impl Clone + Into<AdminError>>) -> Option<StrBytes> {
    let message = result.as_ref().err()?.clone().into().message?;
    Some(text(&message[..message.floor_char_boundary(ERROR_MESSAGE_BYTES_MAX)]))
}

pub(super) fn epoch(epoch: i32) -> Option<LeaderEpoch> {
    (epoch != -1).then_some(LeaderEpoch(epoch))
}

pub(super) fn producer(id: wire::ProducerId, epoch: i16) -> ProducerIdAndEpoch {
    ProducerIdAndEpoch { id: ProducerId(id.0), epoch: ProducerEpoch(epoch) }
}

pub(super) fn member(
    group: wire::GroupId,
    id: StrBytes,
    instance: Option<StrBytes>,
    generation: i32,
) -> MemberIdentity {
    MemberIdentity {
        group_id: string(group),
        member_id: string(id),
        group_instance_id: instance.map(string),
        generation_or_epoch: generation,
    }
}

pub(super) fn broker_ids(nodes: &[NodeId]) -> Vec<wire::BrokerId> {
    nodes.iter().copied().map(wire::BrokerId).collect()
}

pub(super) fn node_ids(brokers: Vec<wire::BrokerId>) -> Vec<NodeId> {
    brokers.into_iter().map(|id| id.0).collect()
}

pub(super) fn cluster_id(id: [u8; 16]) -> StrBytes {
    kafka_lab_model::files::Uuid(id).to_string().into()
}

pub(super) fn named(name: wire::TopicName) -> TopicRef {
    TopicRef::Name(string(name))
}

pub(super) fn name_or_id(name: wire::TopicName, id: Uuid) -> TopicRef {
    if id.is_nil() { named(name) } else { TopicRef::Id(id.into_bytes()) }
}

pub(super) fn name_of(topic: &TopicRef) -> Option<wire::TopicName> {
    if let TopicRef::Name(name) = topic { Some(text(name)) } else { None }
}

pub(super) fn id_of(topic: &TopicRef) -> Uuid {
    if let TopicRef::Id(id) = topic { Uuid::from_bytes(*id) } else { Uuid::nil() }
}

impl Context {
    /// A broker's host and port.
    pub(super) fn address(&self, node: NodeId) -> (StrBytes, i32) {
        self.endpoints
            .ports
            .get(&node)
            .map_or((StrBytes::new(), -1), |port| (text(&self.endpoints.host), (*port).into()))
    }

    pub(super) fn client_host(&self) -> StrBytes {
        self.endpoints.client_address.map(|address| format!("/{address}").into()).unwrap_or_default()
    }
}
