//! Converts between Kafka's wire format and the engine's client API, without any I/O.
//!
//! Each API has one function. It takes the wire's request, and returns the engine's request together with a closure
//! that converts the response.

/// A struct literal for `kafka-protocol`'s non-exhaustive types. The other fields keep their defaults.
macro_rules! message {
    ($($type:ident)::+ { $($field:ident $(: $value:expr)?),* $(,)? }) => {{
        let mut message = $($type)::+::default();
        $(message.$field = message!(@value $field $($value)?);)*
        message
    }};
    (@value $field:ident) => { $field };
    (@value $field:ident $value:expr) => { $value };
}

/// Finds one API's contents in a [`Response`].
macro_rules! variant {
    ($name:ident) => {
        |response| if let kafka_lab_sim::client::Response::$name(it) = response { Some(it) } else { None }
    };
}

mod admin;
mod arena;
mod bounded;
mod discovery;
mod error;
mod fields;
mod groups;
mod lists;
mod offsets;
mod records;
mod share;
mod transactions;

pub use error::CodecError;

use bytes::Bytes;
use kafka_lab_model::ids::Tick;
use kafka_lab_sim::client::admin::{AdminApi, AdminResult};
use kafka_lab_sim::client::{ApiKey, NodeId, ProduceRequest, RecordErrors, Request, RequestHeader, Response};
use kafka_protocol::messages as wire;
use kafka_protocol::protocol::{Decodable, Encodable, HeaderVersion, Message};
use std::collections::BTreeMap;
use std::fmt;
use std::net::IpAddr;
use std::ops::RangeInclusive;
use std::sync::Arc;

/// `socket.request.max.bytes`.
const REQUEST_BYTES_MAX: usize = 100 << 20;
/// An estimate of a decoded field's memory.
const FIELD_BYTES: usize = 64;

/// Where clients find the brokers.
#[derive(Clone, Debug, Default)]
pub struct Endpoints {
    pub host: String,
    pub ports: BTreeMap<NodeId, u16>,
    /// The engine doesn't track members' hosts, so they are only known if all are on this machine.
    pub client_address: Option<IpAddr>,
}

/// What a response needs besides the engine's [`Response`].
#[derive(Clone, Debug)]
pub struct Context {
    pub endpoints: Arc<Endpoints>,
    pub now: Tick,
    pub record_errors: Vec<RecordErrors>,
}

#[derive(Debug)]
pub struct DecodedRequest {
    pub client_id: String,
    pub header: RequestHeader,
    pub request: Request,
    /// `None` if there won't be a response.
    pub encoder: Option<ResponseEncoder>,
    /// An estimate.
    pub memory_bytes: usize,
    /// For standard error: a limit that refuses part of the request.
    pub warning: Option<String>,
}

type Convert<T> = Box<dyn FnOnce(&Response, &Context) -> Option<T> + Send>;

pub struct ResponseEncoder(Convert<Result<Vec<u8>, CodecError>>);

impl ResponseEncoder {
    /// The whole frame, with its size in front.
    ///
    /// # Errors
    /// If the response doesn't fit the request's API and version.
    pub fn encode(self, response: &Response, context: &Context) -> Result<Vec<u8>, CodecError> {
        (self.0)(response, context).ok_or_else(|| CodecError::Unencodable("it is for another API".into()))?
    }
}

impl fmt::Debug for ResponseEncoder {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("ResponseEncoder")
    }
}

/// A request for the engine, and how its response becomes the wire's `W`.
struct Call<W> {
    request: Request,
    convert: Convert<W>,
    unpacked_bytes: usize,
    warning: Option<String>,
}

type Converted<W> = Result<Call<W>, CodecError>;

fn call<T: 'static, W>(
    request: impl Into<Request>,
    contents: fn(&Response) -> Option<&T>,
    convert: impl FnOnce(&T, &Context) -> W + Send + 'static,
) -> Converted<W> {
    let convert: Convert<W> = Box::new(move |response, context| Some(convert(contents(response)?, context)));
    Ok(Call { request: request.into(), convert, unpacked_bytes: 0, warning: None })
}

fn admin_call<R: AdminApi, W>(
    request: R,
    convert: impl FnOnce(AdminResult<R::Response>, &Context) -> W + Send + 'static,
) -> Converted<W> {
    call(request, |response| Some(response), move |response, context| convert(R::read(response), context))
}

macro_rules! apis {
    ($($key:ident => $convert:path,)+) => {
        /// The APIs that are served, with the versions that both the engine and this codec know.
        #[must_use]
        pub fn served_apis() -> Vec<(ApiKey, RangeInclusive<i16>)> {
            vec![$((ApiKey::$key, versions(ApiKey::$key, $convert))),+]
        }

        fn decode_served(frame: Bytes, api_key: i16, version: i16) -> Option<Result<DecodedRequest, CodecError>> {
            $(if api_key == ApiKey::$key as i16 && versions(ApiKey::$key, $convert).contains(&version) {
                return Some(decode_with(frame, version, $convert));
            })+
            None
        }
    };
}

apis! {
    Produce => records::produce,
    Fetch => records::fetch,
    ListOffsets => records::list_offsets,
    Metadata => discovery::metadata,
    OffsetCommit => offsets::commit,
    OffsetFetch => offsets::fetch,
    FindCoordinator => discovery::find_coordinator,
    JoinGroup => groups::join,
    Heartbeat => groups::heartbeat,
    LeaveGroup => groups::leave,
    SyncGroup => groups::sync,
    DescribeGroups => admin::groups::describe_classic,
    ListGroups => admin::groups::list,
    ApiVersions => discovery::api_versions,
    CreateTopics => admin::topics::create,
    DeleteTopics => admin::topics::delete,
    DeleteRecords => admin::partitions::delete_records,
    InitProducerId => transactions::init_producer_id,
    OffsetForLeaderEpoch => records::offset_for_leader_epoch,
    AddPartitionsToTxn => transactions::add_partitions,
    AddOffsetsToTxn => transactions::add_offsets,
    EndTxn => transactions::end,
    WriteTxnMarkers => admin::transactions::write_markers,
    TxnOffsetCommit => offsets::commit_in_transaction,
    DescribeAcls => admin::security::describe_acls,
    CreateAcls => admin::security::create_acls,
    DeleteAcls => admin::security::delete_acls,
    DescribeConfigs => admin::configs::describe,
    AlterConfigs => admin::configs::replace,
    DescribeLogDirs => admin::partitions::describe_log_dirs,
    CreatePartitions => admin::topics::create_partitions,
    DeleteGroups => admin::groups::delete,
    ElectLeaders => admin::partitions::elect_leaders,
    IncrementalAlterConfigs => admin::configs::alter,
    AlterPartitionReassignments => admin::partitions::alter_reassignments,
    ListPartitionReassignments => admin::partitions::list_reassignments,
    OffsetDelete => admin::groups::delete_offsets,
    DescribeClientQuotas => admin::security::describe_quotas,
    DescribeUserScramCredentials => admin::security::describe_users,
    DescribeQuorum => admin::cluster::describe_quorum,
    UpdateFeatures => admin::cluster::update_features,
    DescribeCluster => admin::cluster::describe,
    DescribeProducers => admin::transactions::describe_producers,
    DescribeTransactions => admin::transactions::describe,
    ListTransactions => admin::transactions::list,
    ConsumerGroupHeartbeat => groups::consumer_heartbeat,
    ConsumerGroupDescribe => admin::groups::describe_consumer,
    ListConfigResources => admin::configs::list,
    DescribeTopicPartitions => admin::topics::describe,
    ShareGroupHeartbeat => share::heartbeat,
    ShareGroupDescribe => admin::share_groups::describe,
    ShareFetch => share::fetch,
    ShareAcknowledge => share::acknowledge,
    DescribeShareGroupOffsets => admin::share_groups::describe_offsets,
    AlterShareGroupOffsets => admin::share_groups::alter_offsets,
    DeleteShareGroupOffsets => admin::share_groups::delete_offsets,
}

fn versions<R: Message, W>(key: ApiKey, _: fn(R, i16) -> Converted<W>) -> RangeInclusive<i16> {
    // Later versions of these add topic ids, lock renewal, lag and other fields that aren't converted.
    let max = match key {
        ApiKey::ListOffsets => 10,
        ApiKey::OffsetCommit | ApiKey::OffsetFetch => 9,
        ApiKey::DescribeLogDirs => 4,
        ApiKey::ShareAcknowledge => 1,
        ApiKey::DescribeShareGroupOffsets => 0,
        _ => R::VERSIONS.max,
    };
    R::VERSIONS.min.max(*key.versions().start())..=max.min(*key.versions().end())
}

pub(crate) fn frame_size(claimed: i32) -> Result<usize, CodecError> {
    usize::try_from(claimed).ok().filter(|size| *size <= REQUEST_BYTES_MAX).ok_or(CodecError::FrameSize(claimed))
}

/// Decodes what follows a frame's size.
///
/// # Errors
/// If the request is malformed or isn't served. A broker then closes the connection.
pub fn decode(frame: Bytes) -> Result<DecodedRequest, CodecError> {
    // Every version of the header starts like version 1.
    let (header, _) = bounded::decode::<wire::RequestHeader>(&mut frame.clone(), 1)?;
    let (api_key, version) = (header.request_api_key, header.request_api_version);
    match decode_served(frame.clone(), api_key, version) {
        Some(decoded) => decoded,
        // The engine refuses the version. Every client can read that refusal in version 0 (KIP-511).
        None if api_key == ApiKey::ApiVersions as i16 => decode_with(frame, 0, discovery::api_versions),
        None => Err(CodecError::Unsupported { api_key, version }),
    }
}

fn decode_with<R: Decodable + HeaderVersion, W: Encodable + HeaderVersion + 'static>(
    mut frame: Bytes,
    version: i16,
    convert: fn(R, i16) -> Converted<W>,
) -> Result<DecodedRequest, CodecError> {
    let frame_bytes = frame.len();
    let (header, _) = bounded::decode::<wire::RequestHeader>(&mut frame, R::header_version(version))?;
    let (body, fields) = bounded::decode(&mut frame, version)?;
    let Call { request, convert, unpacked_bytes, warning } = convert(body, version)?;
    let correlation_id = header.correlation_id;
    let encoder = ResponseEncoder(Box::new(move |response, context| {
        let frame = encode(correlation_id, &convert(response, context)?, version);
        Some(frame.map_err(|error| CodecError::Unencodable(error.to_string())))
    }));
    Ok(DecodedRequest {
        client_id: header.client_id.unwrap_or_default().to_string(),
        header: RequestHeader { correlation_id, api_version: header.request_api_version },
        encoder: (!matches!(request, Request::Produce(ProduceRequest { acks: 0, .. }))).then_some(encoder),
        request,
        memory_bytes: frame_bytes + fields * FIELD_BYTES + unpacked_bytes,
        warning,
    })
}

fn encode<W: Encodable + HeaderVersion>(
    correlation_id: i32,
    body: &W,
    version: i16,
) -> Result<Vec<u8>, Box<dyn std::error::Error>> {
    let mut frame = vec![0; 4];
    message!(wire::ResponseHeader { correlation_id }).encode(&mut frame, W::header_version(version))?;
    frame.reserve_exact(body.compute_size(version)?);
    body.encode(&mut frame, version)?;
    let size = i32::try_from(frame.len() - 4)?;
    frame[..4].copy_from_slice(&size.to_be_bytes());
    Ok(frame)
}
