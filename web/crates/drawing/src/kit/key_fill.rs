//! The colour of a key: one of five pastel fills, the same key the same fill in every picture.

use std::sync::LazyLock;

use kafka_lab_view::cluster::KeyHash;

/// Chosen by a hash of the key's text, FNV-1a and a mixing of its bits: neither the order of arrival nor
/// the picture matters. The last factor tells the customers of the course apart where they meet.
#[must_use]
pub fn index(key: &str) -> usize {
    index_of_hash(KeyHash::new(key.as_bytes()))
}

fn index_of_hash(KeyHash(mut hash): KeyHash) -> usize {
    hash = (hash ^ (hash >> 15)).wrapping_mul(0xb243_fd3f);
    hash ^= hash >> 12;
    hash as usize % HUES.len()
}

/// The classes that paint each part of a record in one key's colour.
#[derive(Debug)]
pub struct Hue {
    pub face: &'static str,
    pub edge: &'static str,
    pub stripes: &'static str,
    pub tombstone: &'static str,
    pub arrow: &'static str,
    pub swatch: &'static str,
}

macro_rules! hue {
    ($key:literal) => {
        Hue {
            face: concat!("cell-box ", $key),
            edge: concat!("cell-edge ", $key),
            stripes: concat!("cell-stripes ", $key),
            tombstone: concat!("tombstone ", $key),
            arrow: concat!("key-arrow ", $key),
            swatch: concat!("carried ", $key),
        }
    };
}

static HUES: [Hue; 5] = [hue!("key-1"), hue!("key-2"), hue!("key-3"), hue!("key-4"), hue!("key-5")];

/// A null key is grey.
#[must_use]
pub fn hue(key: Option<&str>) -> &'static Hue {
    key.map_or(&hue!("key-none"), |key| &HUES[index(key)])
}

/// For keys that a picture has numbered, such as windows.
#[must_use]
pub fn hue_at(index: usize) -> &'static Hue {
    &HUES[index % HUES.len()]
}

/// The classes of a cell's box.
#[must_use]
pub fn class(key: Option<&str>) -> &'static str {
    hue(key).face
}

/// A pale box under ordinary text, for a picture that numbers things itself.
#[must_use]
pub fn class_at(index: Option<usize>) -> &'static str {
    const TINTS: [&str; 5] = ["tinted tint-1", "tinted tint-2", "tinted tint-3", "tinted tint-4", "tinted tint-5"];
    index.map_or("tinted", |index| TINTS[index % TINTS.len()])
}

/// The classes of a small square that stands for a record on its way.
#[must_use]
pub fn swatch(key: Option<&str>) -> &'static str {
    hue(key).swatch
}

pub(crate) fn hue_of_hash(key: Option<KeyHash>) -> &'static Hue {
    key.map_or(hue(None), |key| &HUES[index_of_hash(key)])
}

/// A cluster's frame only has hashes, so only the course's own customers are known by name there.
pub(crate) fn name_of_hash(key: KeyHash) -> Option<&'static str> {
    const CUSTOMERS: [&str; 6] = ["ada", "bo", "cy", "dee", "eve", "fay"];
    static HASHES: LazyLock<[KeyHash; 6]> = LazyLock::new(|| CUSTOMERS.map(|name| KeyHash::new(name.as_bytes())));
    HASHES.iter().position(|hash| *hash == key).map(|index| CUSTOMERS[index])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_same_key_keeps_its_fill_and_every_fill_is_used() {
        let mut used = [false; 5];
        for number in 0..100 {
            let key = format!("account-{number}");
            assert_eq!(index(&key), index(&key.clone()));
            used[index(&key)] = true;
        }
        assert_eq!(used, [true; 5]);
    }

    #[test]
    fn customers_who_meet_in_a_scene_differ() {
        for met in ["ada bo cy dee eve", "bo cy dee eva ada", "eva bo ada lara cy", "tom fay max"] {
            let mut fills: Vec<usize> = met.split(' ').map(index).collect();
            fills.sort_unstable();
            fills.dedup();
            assert_eq!(fills.len(), met.split(' ').count(), "{met}");
        }
    }
}
