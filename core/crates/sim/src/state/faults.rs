//! The fault rules, and the requests that they have taken.

use crate::client::{ApiKey, ConnectionId};
use crate::command::faults::FaultRule;
use crate::ids::{MessageId, PartitionId, Tick};
use litemap::LiteMap;
use std::sync::Arc;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Faults {
    /// In the order in which they see a request.
    pub rules: Vec<ArmedRule>,
    /// By request. Each lasts until the client has its response, or can no longer get one.
    pub interceptions: LiteMap<MessageId, Interception>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ArmedRule {
    pub rule: Arc<FaultRule>,
    /// It stops counting at the rule's `nth`.
    pub matched: u32,
    pub fired: u32,
    /// Requests that passed its filter, but that Kafka wouldn't answer with its error.
    pub skipped: u32,
    /// One of its commands has been refused.
    pub has_failed: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Interception {
    pub rule: Arc<FaultRule>,
    pub api: ApiKey,
    pub state: InterceptionState,
    /// Only for an external client.
    pub(crate) connection: Option<ConnectionId>,
    pub(crate) expects_response: bool,
    /// Only for a simulated client: the partitions that an error is for.
    pub(crate) partitions: Vec<PartitionId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum InterceptionState {
    /// The request hasn't reached the rule's stage.
    Pending,
    Held,
    DelayedUntil(Tick),
    Passed,
}

impl ArmedRule {
    pub(crate) fn is_exhausted(&self) -> bool {
        Some(self.matched) == self.rule.nth
    }
}

impl Faults {
    pub const RULES_MAX: usize = 100;
    pub const INTERCEPTIONS_MAX: usize = 1_000;

    #[must_use]
    pub fn rule(&self, name: &str) -> Option<&ArmedRule> {
        self.rules.iter().find(|armed| armed.rule.name == name)
    }

    /// Whether no rule can affect another message.
    pub(crate) fn is_idle(&self) -> bool {
        self.interceptions.is_empty() && self.rules.iter().all(ArmedRule::is_exhausted)
    }
}
