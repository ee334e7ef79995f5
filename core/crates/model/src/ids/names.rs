//! The names that a script gives to clients, groups and transactional ids.
//!
//! Ids stay small numbers, and those in [`NAMED`] stand for names. Such an id displays as a placeholder: an invisible
//! marker, the kind's letter and the number. So text can be built without a table, and passed through
//! [`Names::resolve`] once. The marker keeps keys and values from being mistaken for ids.

use super::{BrokerId, ConsumerIndex, GroupIndex, ProducerIndex, TopicName, TransactionalId};
use rpds::RedBlackTreeMapSync;
use std::fmt;
use std::ops::RangeInclusive;
use std::sync::Arc;

/// The indexes of named ids, which all have three digits.
pub const NAMED: RangeInclusive<u8> = 151..=249;

/// The indexes that the engine binds to external clients' names, and reuses. Consumers have none.
pub const DYNAMIC: RangeInclusive<u8> = 101..=150;

/// The brokers of a cluster that has its own node ids, which are their names. They have to fit in a `BrokerSet`.
pub const NAMED_BROKERS: RangeInclusive<u8> = 51..=62;

/// Starts a placeholder.
pub const MARKER: char = '\u{2063}';

/// Each kind has its own names and indexes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum NameKind {
    Producer,
    Consumer,
    Group,
    TransactionalId,
    ClientId,
    InstanceId,
    /// A topic whose name is too long for a [`TopicName`]. Its handle is its placeholder.
    Topic,
    Broker,
}

impl NameKind {
    pub const WORDS: &[&str] =
        &["producer", "consumer", "group.id", "transactional.id", "client.id", "group.instance.id", "topic"];

    #[must_use]
    pub fn read(word: &str) -> Option<NameKind> {
        let all = [
            Self::Producer,
            Self::Consumer,
            Self::Group,
            Self::TransactionalId,
            Self::ClientId,
            Self::InstanceId,
            Self::Topic,
        ];
        all.into_iter().find(|kind| kind.word() == word)
    }

    /// The command or option that introduces such a name.
    #[must_use]
    pub fn word(self) -> &'static str {
        Self::WORDS.get(self as usize).copied().unwrap_or_default()
    }

    fn letter(self) -> char {
        match self {
            NameKind::Producer => 'p',
            NameKind::Consumer => 'c',
            NameKind::Group => 'g',
            NameKind::TransactionalId => 'x',
            NameKind::ClientId => 'l',
            NameKind::InstanceId => 'i',
            NameKind::Topic => 't',
            NameKind::Broker => 'b',
        }
    }

    /// The index in a numbered id such as `p1`, or in a placeholder.
    #[must_use]
    pub fn number(self, text: &str) -> Option<u8> {
        text.trim_start_matches(MARKER).strip_prefix(self.letter())?.parse().ok()
    }

    pub(super) fn write(self, index: u8, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self == NameKind::Broker || NAMED.contains(&index) || self != NameKind::Consumer && DYNAMIC.contains(&index)
        {
            return write!(f, "{MARKER}{}{index:03}", self.letter());
        }
        write!(f, "{}{index}", self.letter())
    }
}

/// An id of any kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct NameId {
    pub kind: NameKind,
    pub index: u8,
}

impl fmt::Display for NameId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.kind.write(self.index, f)
    }
}

/// A table of names. It is the size of a pointer, and cheap to clone.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Names(Option<Arc<Table>>);

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Table {
    by_id: Vec<(NameId, String)>,
    /// Long topic names by their handles. They take no id, so their number isn't limited.
    topics: RedBlackTreeMapSync<TopicName, String>,
}

impl Names {
    /// Does nothing if the id already has a name.
    pub fn insert(&mut self, id: NameId, name: &str) {
        if id.kind == NameKind::Topic
            && let Some(handle) = TopicName::handle(name)
        {
            Arc::make_mut(self.0.get_or_insert_default()).topics.insert_mut(handle, name.to_owned());
        } else if self.get(id).is_none() {
            Arc::make_mut(self.0.get_or_insert_default()).by_id.push((id, name.to_owned()));
        }
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.0.is_none()
    }

    pub fn iter(&self) -> impl Iterator<Item = (NameId, &str)> {
        self.0.iter().flat_map(|table| &table.by_id).map(|(id, name)| (*id, name.as_str()))
    }

    #[must_use]
    pub fn get(&self, id: NameId) -> Option<&str> {
        self.iter().find(|(other, _)| *other == id).map(|(_, name)| name)
    }

    /// The long name behind a topic's handle.
    #[must_use]
    pub fn topic(&self, handle: TopicName) -> Option<&str> {
        self.0.as_ref()?.topics.get(&handle).map(String::as_str)
    }

    /// The id that has this name.
    #[must_use]
    pub fn find(&self, kind: NameKind, name: &str) -> Option<NameId> {
        self.iter().find(|(id, other)| id.kind == kind && *other == name).map(|(id, _)| id)
    }

    /// The index whose resolved text is exactly `name`. So `g1` has one, but `g01` doesn't unless it is in the table.
    #[must_use]
    pub fn index_of(&self, kind: NameKind, name: &str) -> Option<u8> {
        let numbered = || kind.number(name).filter(|index| self.resolve(NameId { kind, index: *index }) == name);
        self.find(kind, name).map(|id| id.index).or_else(numbered)
    }

    /// Gives an id another name, and moves it to the end of the table.
    pub fn rebind(&mut self, id: NameId, name: &str) {
        Arc::make_mut(self.0.get_or_insert_default()).by_id.retain(|(other, _)| *other != id);
        self.insert(id, name);
    }

    fn index(&self, kind: NameKind, text: &str) -> Option<u8> {
        self.find(kind, text).map(|id| id.index).or_else(|| kind.number(text))
    }

    /// Whether the cluster has its own node ids.
    #[must_use]
    pub fn has_brokers(&self) -> bool {
        self.iter().any(|(id, _)| id.kind == NameKind::Broker)
    }

    /// Looks up a node id, or a broker's number if there are none.
    #[must_use]
    pub fn broker(&self, text: &str) -> Option<BrokerId> {
        let number = || text.parse().ok().filter(|number| !self.has_brokers() && !NAMED_BROKERS.contains(number));
        self.find(NameKind::Broker, &self.resolve(text)).map(|id| id.index).or_else(number).map(BrokerId)
    }

    /// Looks up `checkout` or `p1`.
    #[must_use]
    pub fn producer(&self, text: &str) -> Option<ProducerIndex> {
        self.index(NameKind::Producer, text).map(ProducerIndex)
    }

    #[must_use]
    pub fn consumer(&self, text: &str) -> Option<ConsumerIndex> {
        self.index(NameKind::Consumer, text).map(ConsumerIndex)
    }

    #[must_use]
    pub fn group(&self, text: &str) -> Option<GroupIndex> {
        self.index(NameKind::Group, text).map(GroupIndex)
    }

    #[must_use]
    pub fn transactional_id(&self, text: &str) -> Option<TransactionalId> {
        self.index(NameKind::TransactionalId, text).map(TransactionalId)
    }

    /// Displays an id, or anything that contains ids, with their names.
    #[must_use]
    pub fn resolve(&self, value: impl fmt::Display) -> String {
        let mut text = value.to_string();
        self.resolve_in(&mut text);
        text
    }

    /// Replaces the placeholders in a text with their names.
    pub fn resolve_in(&self, text: &mut String) {
        let mut end = if self.is_empty() { 0 } else { text.len() };
        while let Some(dots) = text.get(..end).and_then(|before| before.rfind("..")) {
            let start = dots.saturating_sub(TopicName::HANDLE_PREFIX_LEN);
            let range = start..start + TopicName::INLINE_MAX;
            end = dots + 1;
            if let Some(name) = text.get(range.clone()).and_then(|handle| self.topic(TopicName::read(handle)?)) {
                text.replace_range(range, name);
                end = start;
            }
        }
        let mut end = if self.is_empty() { 0 } else { text.len() };
        while let Some(start) = text.get(..end).and_then(|before| before.rfind(MARKER)) {
            let range = start..start + MARKER.len_utf8() + "p151".len();
            let placeholder = text.get(range.clone()).unwrap_or_default();
            if let Some((_, name)) = self.iter().find(|(id, _)| id.kind.number(placeholder) == Some(id.index)) {
                text.replace_range(range, name);
            }
            end = start;
        }
    }
}
