//! Requests that are sent again and again.

use crate::ids::{MessageId, Tick};

/// Where somebody is with a request that is sent again and again.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Asking {
    #[default]
    Idle,
    Asked(Asked),
    /// Not before this tick.
    BackOff {
        until: Tick,
    },
    /// Not before the metadata says something new.
    AwaitsMetadata,
}

/// A request whose answer is waited for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Asked {
    pub request: MessageId,
    pub give_up: Tick,
}

impl Asking {
    /// The request whose answer is waited for.
    #[must_use]
    pub fn asked(&self) -> Option<Asked> {
        match self {
            Asking::Asked(asked) => Some(*asked),
            Asking::Idle | Asking::BackOff { .. } | Asking::AwaitsMetadata => None,
        }
    }
}
