//! Converts the handlers' narrower errors to Kafka's error codes.

use crate::client::{ApiError, ErrorCode};
use crate::groups::classic::GroupError;
use crate::groups::consumer::ConsumerGroupError;
use crate::transactions::TransactionError;

macro_rules! convert_by_name {
    ($($source:ty),+) => {$(
        impl From<$source> for ApiError {
            fn from(source: $source) -> Self {
                let same = ErrorCode::ALL.iter().find(|error| error.name() == source.name());
                same.copied().unwrap_or(ErrorCode::UnknownServerError).into()
            }
        }
    )+};
}

convert_by_name!(GroupError, ConsumerGroupError, TransactionError);
