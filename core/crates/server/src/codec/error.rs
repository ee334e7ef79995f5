//! Why a connection's bytes can't be served.

use super::REQUEST_BYTES_MAX;
use super::bounded::FIELDS_MAX;
use kafka_protocol::messages::ApiKey;
use std::fmt;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CodecError {
    FrameSize(i32),
    Unsupported {
        api_key: i16,
        version: i16,
    },
    TooManyFields,
    Malformed(&'static str),
    /// For example, a string that is too long for an old version.
    Unencodable(String),
}

impl fmt::Display for CodecError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::FrameSize(size) => match &size.to_be_bytes() {
                [0x16, 0x03, ..] => f.write_str("the lab has no TLS; set security.protocol=PLAINTEXT"),
                b"GET " | b"POST" | b"HEAD" | b"OPTI" => f.write_str("a broker's port doesn't speak HTTP"),
                _ => write!(f, "a request claims to have {size} bytes, and the limit is {REQUEST_BYTES_MAX}"),
            },
            Self::Unsupported { api_key, version } => match ApiKey::try_from(*api_key) {
                Ok(ApiKey::SaslHandshake) => f.write_str("the lab has no SASL; set security.protocol=PLAINTEXT"),
                Ok(api) => write!(f, "the lab doesn't serve version {version} of {api:?}"),
                Err(()) => write!(f, "a request has the unknown API key {api_key}"),
            },
            Self::TooManyFields => write!(f, "a request has more than {FIELDS_MAX} fields"),
            Self::Malformed(reason) => write!(f, "a request is malformed: {reason}"),
            Self::Unencodable(reason) => write!(f, "a response can't be encoded: {reason}"),
        }
    }
}

impl std::error::Error for CodecError {}
