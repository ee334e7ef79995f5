//! A group of the classic protocol as a coordinator of 4.3.1 writes it: key version 2, value version 3.

use super::wire::{Unread, Wire};

/// `GroupMetadataValue`. A coordinator that takes the group over begins with this.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct GroupMetadata {
    pub protocol_type: String,
    pub generation: i32,
    pub protocol: Option<String>,
    pub leader: Option<String>,
    /// Since when the group has been in its state.
    pub since_ms: i64,
    pub members: Vec<GroupMember>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct GroupMember {
    pub id: String,
    pub instance: Option<String>,
    pub client: String,
    pub rebalance_ms: i32,
    pub session_ms: i32,
    /// The members' own bytes.
    pub subscription: Vec<u8>,
    pub assignment: Vec<u8>,
}

const KEY_VERSION: i16 = 2;
const VALUE_VERSION: i16 = 3;

/// Every client of a world is on the machine of its broker.
const HOST: &str = "/127.0.0.1";

impl GroupMetadata {
    #[must_use]
    pub fn key(group: &str) -> Vec<u8> {
        let mut key = Wire::default();
        key.short(KEY_VERSION).text(group);
        key.0
    }

    /// The group, if this is the key of such a record.
    #[must_use]
    pub fn read_key(key: &[u8]) -> Option<String> {
        let mut key = Unread(key);
        (key.short()? == KEY_VERSION).then(|| key.text())?
    }

    #[must_use]
    pub fn value(&self) -> Vec<u8> {
        let mut value = Wire::default();
        value.short(VALUE_VERSION).text(&self.protocol_type).int(self.generation);
        value.text_or_null(self.protocol.as_deref()).text_or_null(self.leader.as_deref()).long(self.since_ms);
        value.list(&self.members, |value, member| {
            value.text(&member.id).text_or_null(member.instance.as_deref()).text(&member.client).text(HOST);
            value.int(member.rebalance_ms).int(member.session_ms).bytes(&member.subscription).bytes(&member.assignment);
        });
        value.0
    }

    #[must_use]
    pub fn read(value: &[u8]) -> Option<GroupMetadata> {
        let mut value = Unread(value);
        if value.short()? != VALUE_VERSION {
            return None;
        }
        Some(GroupMetadata {
            protocol_type: value.text()?,
            generation: value.int()?,
            protocol: value.text_or_null()?,
            leader: value.text_or_null()?,
            since_ms: value.long()?,
            members: value.list(|value| {
                let (id, instance, client) = (value.text()?, value.text_or_null()?, value.text()?);
                value.text()?;
                let (rebalance_ms, session_ms) = (value.int()?, value.int()?);
                let (subscription, assignment) = (value.bytes()?.to_vec(), value.bytes()?.to_vec());
                Some(GroupMember { id, instance, client, rebalance_ms, session_ms, subscription, assignment })
            })?,
        })
    }
}
