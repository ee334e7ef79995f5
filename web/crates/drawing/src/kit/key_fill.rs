//! The colour of a key: one of five pastel fills. [`KeyColours`] chooses which.

use std::sync::LazyLock;

use kafka_lab_picture::cluster::{KeyColours, KeyHash};

#[must_use]
pub fn index(key: &str) -> usize {
    KeyColours::USUAL.of(KeyHash::new(key.as_bytes()))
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

static HUES: [Hue; KeyColours::COUNT] = [hue!("key-1"), hue!("key-2"), hue!("key-3"), hue!("key-4"), hue!("key-5")];

/// A null key is grey.
#[must_use]
pub fn hue(key: Option<&str>) -> &'static Hue {
    hue_in(KeyColours::USUAL, key)
}

/// In a picture that may have a compacted log.
pub(crate) fn hue_in(colours: &KeyColours, key: Option<&str>) -> &'static Hue {
    hue_of_hash(colours, key.map(|key| KeyHash::new(key.as_bytes())))
}

/// For keys that a picture has numbered, such as windows.
#[must_use]
pub fn hue_at(index: usize) -> &'static Hue {
    &HUES[index % HUES.len()]
}

/// A pale box under ordinary text, for a picture that numbers things itself.
#[must_use]
pub fn class_at(index: Option<usize>) -> &'static str {
    const TINTS: [&str; 5] = ["tinted tint-1", "tinted tint-2", "tinted tint-3", "tinted tint-4", "tinted tint-5"];
    index.map_or("tinted", |index| TINTS[index % TINTS.len()])
}

pub(crate) fn hue_of_hash(colours: &KeyColours, key: Option<KeyHash>) -> &'static Hue {
    key.map_or(&hue!("key-none"), |key| &HUES[colours.of(key)])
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
