//! Where the cleaner notes the last offset of each key (Kafka: `SkimpyOffsetMap`).
//!
//! It holds no keys but their MD5, so an entry takes 24 bytes however long the key is. What it holds is bounded, and
//! that bounds how much one cleaning can do.

use md5::{Digest, Md5};

use crate::ids::Offset;

/// Bytes that an entry takes (Kafka: `bytesPerEntry`).
pub const MAP_ENTRY_BYTES: usize = size_of::<Entry>();
const HASH_BYTES: usize = 16;
/// A map begins with room for so many entries, and doubles.
const ENTRIES_MIN: usize = 64;

#[derive(Clone, Copy, Debug)]
struct Entry {
    hash: [u8; HASH_BYTES],
    /// Negative where there is no entry.
    offset: i64,
}

const FREE: Entry = Entry { hash: [0; HASH_BYTES], offset: -1 };

/// The last offsets of keys.
#[derive(Clone, Debug)]
pub struct OffsetMap {
    /// Invariant: at least a tenth of them is free.
    entries: Vec<Entry>,
    keys: usize,
    keys_max: usize,
    /// Everything up to here is in the map; −1 before the first record.
    pub(super) latest: Offset,
}

/// The map has no room for another key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MapFull;

impl OffsetMap {
    /// Makes a map for `keys_max` different keys.
    #[must_use]
    pub fn new(keys_max: usize) -> OffsetMap {
        let entries = vec![FREE; room(keys_max).min(ENTRIES_MIN)];
        OffsetMap { entries, keys: 0, keys_max, latest: Offset(-1) }
    }

    /// Notes that a record with this key stands at `offset`, which is the highest so far.
    ///
    /// # Errors
    /// The map is full. Then it takes no record at all, even if it knows the key: the cleaning must end somewhere.
    pub fn put(&mut self, key: &[u8], offset: Offset) -> Result<(), MapFull> {
        if self.keys >= self.keys_max {
            return Err(MapFull);
        }
        if room(self.keys + 1) > self.entries.len() {
            self.grow();
        }
        let hash = Md5::digest(key).into();
        if let Some(entry) = find(&self.entries, &hash).and_then(|place| self.entries.get_mut(place)) {
            self.keys += usize::from(entry.offset < 0);
            *entry = Entry { hash, offset: offset.0 };
        }
        self.latest = offset;
        Ok(())
    }

    /// Where a key stands last, if it is in the map.
    #[must_use]
    pub fn get(&self, key: &[u8]) -> Option<Offset> {
        let entry = self.entries.get(find(&self.entries, &Md5::digest(key).into())?)?;
        (entry.offset >= 0).then_some(Offset(entry.offset))
    }

    /// How many different keys are in the map.
    #[must_use]
    pub fn keys(&self) -> usize {
        self.keys
    }

    fn grow(&mut self) {
        let larger = vec![FREE; room(self.keys_max).min(self.entries.len() * 2)];
        for entry in std::mem::replace(&mut self.entries, larger) {
            if entry.offset >= 0
                && let Some(place) = find(&self.entries, &entry.hash)
                && let Some(free) = self.entries.get_mut(place)
            {
                *free = entry;
            }
        }
    }
}

/// The entries that keys need: of ten, Kafka fills nine.
fn room(keys: usize) -> usize {
    keys.saturating_add(keys / 9).saturating_add(1)
}

/// The place of a hash: where it is, or where it would be put. Each four bytes of the hash in turn say where to look,
/// then it goes on from there.
fn find(entries: &[Entry], hash: &[u8; HASH_BYTES]) -> Option<usize> {
    let probe = |at: usize| hash.get(at..at + 4).and_then(|bytes| Some(u32::from_be_bytes(bytes.try_into().ok()?)));
    let last = HASH_BYTES - 4;
    (0..last + entries.len()).find_map(|attempt| {
        let place = (probe(attempt.min(last))? as usize + attempt.saturating_sub(last)) % entries.len();
        let entry = entries.get(place)?;
        (entry.offset < 0 || entry.hash == *hash).then_some(place)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_knows_the_last_offset_of_every_key() {
        let mut map = OffsetMap::new(1000);
        for offset in 0..3000_i64 {
            let key = (offset % 999).to_string();
            assert_eq!(map.put(key.as_bytes(), Offset(offset)), Ok(()));
        }
        assert_eq!((map.keys(), map.latest), (999, Offset(2999)));
        for key in 0..999_i64 {
            let last = (0..3000).rev().find(|offset| offset % 999 == key).map(Offset);
            assert_eq!(map.get(key.to_string().as_bytes()), last);
        }
        assert_eq!(map.get(b"999"), None);
    }

    #[test]
    fn a_full_map_takes_nothing_more() {
        let mut map = OffsetMap::new(2);
        assert_eq!([map.put(b"a", Offset(0)), map.put(b"b", Offset(1))], [Ok(()), Ok(())]);
        assert_eq!([map.put(b"a", Offset(2)), map.put(b"c", Offset(2))], [Err(MapFull), Err(MapFull)]);
        assert_eq!((map.get(b"a"), map.get(b"c"), map.latest), (Some(Offset(0)), None, Offset(1)));
    }

    #[test]
    fn it_takes_the_memory_that_kafka_s_takes() {
        assert_eq!(MAP_ENTRY_BYTES, 24);
        let slots = 134_217_728 / MAP_ENTRY_BYTES;
        assert_eq!(room(slots * 9 / 10), slots);
    }
}
