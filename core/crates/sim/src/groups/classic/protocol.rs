//! The protocol that all members know and most of them want.

use std::collections::BTreeMap;

use super::{ClassicGroup, GroupState, JoinRequest};
use crate::java::place;
use crate::rules::partition_for_group::java_hash;

impl ClassicGroup {
    /// Whether somebody with these protocols can be a member.
    pub(super) fn can_talk_to(&self, request: &JoinRequest) -> bool {
        if self.state == GroupState::Empty {
            return !request.protocol_type.is_empty() && !request.protocols.is_empty();
        }
        self.protocol_type == request.protocol_type
            && request.protocols.iter().any(|protocol| self.is_known_to_all(&protocol.name))
    }

    fn is_known_to_all(&self, name: &str) -> bool {
        self.members.values().all(|member| member.protocols.iter().any(|protocol| protocol.name == name))
    }

    /// Each member votes for the first one of its own that all know.
    pub(super) fn chosen_protocol(&self) -> Option<String> {
        let mut votes: BTreeMap<(u32, &str), usize> = BTreeMap::new();
        for member in self.members.values() {
            let names = member.protocols.iter().map(|protocol| protocol.name.as_str());
            if let Some(name) = names.into_iter().find(|name| self.is_known_to_all(name)) {
                *votes.entry((place(java_hash(name), 16), name)).or_default() += 1;
            }
        }
        // Of several with as many votes, Kafka takes the one that comes first in its hash map.
        let most = votes.values().max()?;
        votes.iter().find(|(_, count)| *count == most).map(|((_, name), _)| (*name).to_owned())
    }
}
