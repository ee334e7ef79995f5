//! The filters of `ListGroups` and `ListTransactions`. An empty list lets everything through.

use super::{AdminResult, GroupListing, TransactionDescription};
use crate::client::{ErrorCode, whole_name_pattern};
use crate::ids::{ProducerId, Tick};

impl GroupListing {
    #[must_use]
    pub fn group_type(&self) -> &'static str {
        if self.is_classic {
            "classic"
        } else if self.protocol_type == "share" {
            "share"
        } else {
            "consumer"
        }
    }
}

#[derive(Clone, Debug)]
pub struct GroupFilter {
    pub states: Vec<String>,
    pub types: Vec<String>,
}

impl GroupFilter {
    #[must_use]
    pub fn matches(&self, group: &GroupListing) -> bool {
        let allows = |list: &[String], value: &str| {
            list.is_empty() || list.iter().any(|it| it.trim().eq_ignore_ascii_case(value))
        };
        allows(&self.states, &group.state) && allows(&self.types, group.group_type())
    }
}

#[derive(Clone, Debug)]
pub struct TransactionFilter {
    pub states: Vec<String>,
    pub producer_ids: Vec<ProducerId>,
    pub longer_than_ms: Option<i64>,
    pub id_pattern: Option<String>,
}

impl TransactionFilter {
    /// The states in the filter that Kafka has no name for.
    pub fn unknown_states(&self) -> impl Iterator<Item = &String> {
        const KNOWN: [&str; 8] = [
            "Empty",
            "Ongoing",
            "PrepareCommit",
            "PrepareAbort",
            "CompleteCommit",
            "CompleteAbort",
            "Dead",
            "PrepareEpochFence",
        ];
        self.states.iter().filter(|state| !KNOWN.contains(&state.as_str()))
    }

    /// # Errors
    /// If the pattern is invalid.
    pub fn apply(&self, mut all: Vec<TransactionDescription>, now: Tick) -> AdminResult<Vec<TransactionDescription>> {
        if let Some(pattern) = self.id_pattern.as_deref().filter(|it| !it.is_empty()) {
            let pattern = whole_name_pattern(pattern).ok_or(ErrorCode::InvalidRegularExpression)?;
            all.retain(|it| pattern.is_match(&it.transactional_id));
        }
        all.retain(|it| {
            (self.states.is_empty() || self.states.iter().any(|state| state == it.state.name()))
                && (self.producer_ids.is_empty() || self.producer_ids.contains(&it.producer.id))
                && self.longer_than_ms.is_none_or(|ms| now.0 - it.start_time.map_or(-1, |start| start.0) > ms)
        });
        Ok(all)
    }
}
