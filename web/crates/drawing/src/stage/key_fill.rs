//! The colour of a key: one of five quiet fills, the same key the same fill in every picture.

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
    hash as usize % CLASSES.len()
}

const CLASSES: [&str; 5] = ["cell-box key-1", "cell-box key-2", "cell-box key-3", "cell-box key-4", "cell-box key-5"];
const SWATCHES: [&str; 5] = ["carried key-1", "carried key-2", "carried key-3", "carried key-4", "carried key-5"];

/// The classes of a cell's box; a null key has no colour.
#[must_use]
pub fn class(key: Option<&str>) -> &'static str {
    class_at(key.map(index))
}

/// The same, for a picture that numbers its keys itself.
pub fn class_at(index: Option<usize>) -> &'static str {
    index.map_or("cell-box key-none", |index| CLASSES[index % CLASSES.len()])
}

/// The classes of a small square that stands for a record on its way.
#[must_use]
pub fn swatch(key: Option<&str>) -> &'static str {
    key.map_or("carried key-none", |key| SWATCHES[index(key)])
}

pub(crate) fn swatch_of_hash(key: Option<KeyHash>) -> &'static str {
    key.map_or(swatch(None), |key| SWATCHES[index_of_hash(key)])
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
