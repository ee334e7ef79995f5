//! Which keys a compacted log is written to most, and in `__consumer_offsets` which groups: between two cleanings it
//! grows by what they write.

use std::collections::BTreeMap;

use crate::bytes::Bytes;

use crate::fingerprint::Fingerprint;
use crate::frame::CellKind;
use crate::inspect::Heavy;
use crate::inspect::reader::batch::FileRecord;
use crate::inspect::reader::content::key_text;
use crate::inspect::reader::latest::beginning;
use crate::records::{InternalTopic, Value, decode};

/// Keys that are counted at a time. Where there are more, those with the fewest records are forgotten.
const KEYS_MAX: usize = 1 << 16;
/// Keys and groups that are told.
const TOLD: usize = 5;

/// The keys of one log.
#[derive(Clone, Debug, Default)]
pub(super) struct Keys {
    topic: Option<InternalTopic>,
    keys: BTreeMap<u64, Count>,
    groups: BTreeMap<String, Written>,
}

#[derive(Clone, Debug)]
struct Count {
    key: Bytes,
    group: Option<String>,
    written: Written,
}

#[derive(Clone, Copy, Debug, Default)]
struct Written {
    records: u64,
    bytes: u64,
}

impl Written {
    fn add(&mut self, bytes: u64) {
        self.records += 1;
        self.bytes += bytes;
    }
}

impl Keys {
    /// Of a topic that Kafka compacts in every cluster.
    pub(super) fn of(folder: &str) -> Option<Keys> {
        let topic = InternalTopic::of_folder(folder.rsplit('/').next()?)?;
        (topic != InternalTopic::ClusterMetadata).then(|| Keys { topic: Some(topic), ..Keys::default() })
    }

    pub(super) fn see(&mut self, record: &FileRecord) {
        let is_data = matches!(record.kind, CellKind::Record | CellKind::Tombstone);
        let Some(key) = record.key.as_ref().filter(|_| is_data) else { return };
        let bytes = (key.len() + record.value.as_ref().map_or(0, Bytes::len)) as u64;
        let mut print = Fingerprint::default();
        print.bytes(key);
        let topic = self.topic;
        let count = self.keys.entry(print.finish()).or_insert_with(|| Count {
            key: Bytes::copy_from_slice(if topic.is_some() { key } else { beginning(key) }),
            group: topic.and_then(|topic| group_of(topic, key)),
            written: Written::default(),
        });
        count.written.add(bytes);
        if let Some(group) = &count.group {
            match self.groups.get_mut(group) {
                Some(written) => written.add(bytes),
                None => _ = self.groups.insert(group.clone(), Written { records: 1, bytes }),
            }
        }
        if self.keys.len() > KEYS_MAX {
            self.forget();
        }
    }

    fn forget(&mut self) {
        let mut least = 1;
        while self.keys.len() > KEYS_MAX / 2 {
            self.keys.retain(|_, count| count.written.records > least);
            least *= 2;
        }
        if self.groups.len() > KEYS_MAX {
            self.groups.retain(|_, written| written.records > least);
        }
    }

    /// The keys with most records, if any has more than one.
    pub(super) fn heaviest(&self) -> Vec<Heavy> {
        heaviest(self.keys.values().map(|count| (count.written, || key_text(&count.key, self.topic))))
    }

    pub(super) fn heaviest_groups(&self) -> Vec<Heavy> {
        heaviest(self.groups.iter().map(|(name, written)| (*written, || name.clone())))
    }
}

fn heaviest<N: Fn() -> String>(all: impl Iterator<Item = (Written, N)>) -> Vec<Heavy> {
    let mut all: Vec<(Written, N)> = all.filter(|(written, _)| written.records > 1).collect();
    all.sort_by_key(|(written, _)| std::cmp::Reverse((written.bytes, written.records)));
    all.truncate(TOLD);
    all.into_iter().map(|(Written { records, bytes }, name)| Heavy { name: name(), records, bytes }).collect()
}

/// The group that a record of `__consumer_offsets` is about.
fn group_of(topic: InternalTopic, key: &Bytes) -> Option<String> {
    let decoded = decode(topic, Some(key), None);
    let fields = decoded.key.fields()?;
    match fields.get("group").or_else(|| fields.get("groupId"))? {
        Value::Text(name) => Some(String::from_utf8_lossy(name).into_owned()),
        _ => None,
    }
}
