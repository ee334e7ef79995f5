//! Orders byte strings so that similar ones are neighbours, where a compressor encodes their repeats in fewer bits.

use std::cmp::Reverse;
use std::collections::HashMap;

const NGRAM_BYTES: usize = 4;
/// An n-gram that is in more strings than this says little about them, and is slow to count.
const MAX_OWNERS: usize = 200;

/// A permutation of the indices. Each string is followed by the remaining one that shares most of their n-grams.
pub(crate) fn order(strings: &[&[u8]]) -> Vec<usize> {
    let mut index = NgramIndex::new(strings);
    let mut remaining: Vec<usize> = (0..strings.len()).collect();
    let (mut order, mut nearest) = (Vec::new(), None);
    while let Some(next) = nearest.or(remaining.first().copied()) {
        remaining.remove(remaining.partition_point(|&other| other < next));
        order.push(next);
        nearest = index.remove(next);
    }
    order
}

struct NgramIndex {
    /// For each string, the ids of its distinct n-grams.
    ngrams: Vec<Vec<usize>>,
    /// For each n-gram, the remaining strings that contain it, in ascending order.
    owners: Vec<Vec<usize>>,
}

impl NgramIndex {
    fn new(strings: &[&[u8]]) -> Self {
        let (mut ngrams, mut owners) = (vec![Vec::new(); strings.len()], Vec::new());
        let mut ids = HashMap::new();
        for (string, bytes) in strings.iter().enumerate() {
            for ngram in bytes.windows(NGRAM_BYTES) {
                let id = *ids.entry(ngram).or_insert_with(|| {
                    owners.push(Vec::new());
                    owners.len() - 1
                });
                if owners[id].last() != Some(&string) {
                    owners[id].push(string);
                    ngrams[string].push(id);
                }
            }
        }
        NgramIndex { ngrams, owners }
    }

    /// Removes a string, and returns the most similar one that remains.
    fn remove(&mut self, string: usize) -> Option<usize> {
        let (mut shared, mut candidates) = (vec![0; self.ngrams.len()], Vec::new());
        for &id in &self.ngrams[string] {
            let owners = &mut self.owners[id];
            owners.remove(owners.partition_point(|&other| other < string));
            if owners.len() > MAX_OWNERS {
                continue;
            }
            for &other in owners.iter() {
                if shared[other] == 0 {
                    candidates.push(other);
                }
                shared[other] += 1;
            }
        }
        let score = |other: usize| shared[other] * 10_000 / (self.ngrams[string].len() + self.ngrams[other].len());
        candidates.into_iter().max_by_key(|&other| (score(other), Reverse(other)))
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn similar_strings_become_neighbours_and_none_is_lost() {
        let strings = ["leader epoch", "watermark", "", "leader", "high watermark", "leader epochs"];
        assert_eq!(super::order(&strings.map(str::as_bytes)), [0, 5, 3, 1, 4, 2]);
    }
}
