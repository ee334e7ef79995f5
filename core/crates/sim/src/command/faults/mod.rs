//! Fault rules: which client requests to intercept, and what to do to them. `docs/faults.md` is their manual.

pub(crate) mod errors;
pub(super) mod options;
pub(super) mod parse;

use super::parse::DeferredCommand;
use super::print::Value;
use crate::client::{ApiKey, ErrorCode};
use crate::ids::TopicName;
use std::fmt;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct FaultRule {
    pub name: String,
    pub action: FaultAction,
    pub filter: RequestFilter,
    /// Which of the matching requests it acts on, from 1. `None` means all.
    pub nth: Option<u32>,
    pub stage: Stage,
}

/// A request has to match every field that is set.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct RequestFilter {
    pub api: Option<ApiKey>,
    pub client_id: Option<String>,
    pub topic: Option<TopicName>,
    pub group: Option<String>,
    pub transactional_id: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Stage {
    /// Before the broker handles the request.
    Request,
    /// After that, but before the client gets the response.
    Response,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum FaultAction {
    /// Changes nothing, so that a test can wait for a request.
    Pass,
    Hold,
    Delay {
        ms: u32,
    },
    Disconnect,
    Fail(ErrorCode),
    Run(Vec<DeferredCommand>),
}

impl Stage {
    const ALL: [Stage; 2] = [Stage::Request, Stage::Response];

    #[must_use]
    pub fn word(self) -> &'static str {
        match self {
            Stage::Request => "request",
            Stage::Response => "response",
        }
    }
}

impl RequestFilter {
    /// Whether this API's requests name everything that the filter asks about.
    fn fits(&self, api: ApiKey) -> bool {
        use ApiKey as A;
        let has_topics = matches!(api, A::Produce | A::Fetch | A::ListOffsets | A::OffsetForLeaderEpoch | A::Metadata)
            || matches!(api, A::OffsetCommit | A::OffsetFetch | A::TxnOffsetCommit | A::AddPartitionsToTxn)
            || matches!(api, A::CreateTopics | A::CreatePartitions | A::DeleteTopics | A::DeleteRecords);
        let has_group = matches!(api, A::JoinGroup | A::SyncGroup | A::Heartbeat | A::LeaveGroup | A::FindCoordinator)
            || matches!(api, A::OffsetCommit | A::OffsetFetch | A::TxnOffsetCommit | A::AddOffsetsToTxn)
            || matches!(api, A::ConsumerGroupHeartbeat | A::ShareGroupHeartbeat | A::ShareFetch | A::ShareAcknowledge)
            || matches!(api, A::DescribeGroups | A::ConsumerGroupDescribe | A::DeleteGroups | A::OffsetDelete);
        let has_transaction = matches!(api, A::Produce | A::InitProducerId | A::EndTxn | A::FindCoordinator)
            || matches!(api, A::AddPartitionsToTxn | A::AddOffsetsToTxn | A::TxnOffsetCommit);
        let asks_for_both = self.group.is_some() && self.transactional_id.is_some();
        (has_topics || self.topic.is_none())
            && (has_group || self.group.is_none())
            && (has_transaction || self.transactional_id.is_none())
            && !(api == A::FindCoordinator && asks_for_both)
    }
}

/// What follows the line's first word.
impl fmt::Display for FaultRule {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let FaultRule { name, action, filter, nth, stage } = self;
        match action {
            FaultAction::Pass => write!(f, "{name} pass"),
            FaultAction::Hold => write!(f, "{name} hold"),
            FaultAction::Delay { ms } => write!(f, "{name} delay ms={ms}"),
            FaultAction::Disconnect => write!(f, "{name} disconnect"),
            FaultAction::Fail(error) => write!(f, "{name} fail error={}", error.name()),
            FaultAction::Run(commands) => {
                let lines = Vec::from_iter(commands.iter().map(ToString::to_string)).join("; ");
                write!(f, "{name} run commands={}", Value(Some(&lines)))
            }
        }?;
        filter.api.map_or(Ok(()), |api| write!(f, " api={}", api.name()))?;
        filter.topic.map_or(Ok(()), |topic| write!(f, " topic={topic}"))?;
        let ids = [
            ("client.id", &filter.client_id),
            ("group", &filter.group),
            ("transactional.id", &filter.transactional_id),
        ];
        for (option, id) in ids.into_iter().filter(|(_, id)| id.is_some()) {
            write!(f, " {option}={}", Value(id.as_deref()))?;
        }
        match nth {
            Some(1) => Ok(()),
            Some(nth) => write!(f, " nth={nth}"),
            None => f.write_str(" nth=all"),
        }?;
        if *stage == Stage::Response { f.write_str(" on=response") } else { Ok(()) }
    }
}
