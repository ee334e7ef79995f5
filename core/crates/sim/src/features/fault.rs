//! What fault rules do, and why one is refused.

use crate::client::ApiKey;
pub use crate::command::faults::{FaultAction, FaultRule, RequestFilter, Stage};
use crate::ids::MessageId;
pub use crate::state::faults::{ArmedRule, Faults, Interception, InterceptionState};
use std::sync::Arc;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum FaultEvent {
    Added(Arc<FaultRule>),
    Released(String),
    /// Without a name, all rules. What they were holding goes on.
    Cleared(Option<String>),
    /// A request has reached its broker. `counted` are the rules that it matches, up to the one that takes it,
    /// and `skipped` those whose error it can't get.
    Matched {
        request: MessageId,
        counted: Vec<String>,
        skipped: Vec<String>,
        taken: Option<Interception>,
    },
    Fired {
        request: MessageId,
        api: ApiKey,
        rule: Arc<FaultRule>,
    },
    CommandRefused(String),
    /// A request goes through, because [`Faults::INTERCEPTIONS_MAX`] are taken already.
    Overflowed {
        request: MessageId,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FaultRefusal {
    NameInUse,
    NoSuchRule,
    TooManyRules,
    /// Only simulated clients could match the rule, and they don't send such a request.
    RequestNotSimulated,
    /// Likewise, and they don't know the error.
    ErrorNotSimulated,
    /// A command names a role that no broker has.
    NoCoordinator,
    /// A command was valid when it was read, but isn't now.
    StaleCommand,
}
