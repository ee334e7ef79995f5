//! Small collections in order. `collect` and `sort_by_key` would do it, but with a stable sort for each type of item,
//! and each of those is 3 KiB of the page's wasm.

use litemap::LiteMap;
use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};

/// Of two pairs with one key the later one stays.
pub fn map_of<K: Ord, V>(pairs: impl IntoIterator<Item = (K, V)>) -> LiteMap<K, V> {
    let mut map = LiteMap::new();
    for (key, value) in pairs {
        map.insert(key, value);
    }
    map
}

/// A stable sort for lists that are short or nearly in order.
pub fn insertion_sort_by_key<T, K: Ord>(items: &mut [T], key: impl Fn(&T) -> K) {
    for next in 1..items.len() {
        let mut at = next;
        while at > 0 && key(&items[at - 1]) > key(&items[at]) {
            items.swap(at - 1, at);
            at -= 1;
        }
    }
}

/// A stable sort for lists of any length. It sorts their indices, so all item types share one copy of the algorithm.
pub(crate) fn sort_by<T>(items: &mut [T], compare: impl Fn(&T, &T) -> Ordering) {
    let swaps = sorting_swaps(items.len(), &|left, right| compare(&items[left], &items[right]));
    for (index, other) in swaps.into_iter().enumerate() {
        items.swap(index, other);
    }
}

/// Like `sort_by`, which sorts indices.
pub fn sort_by_key<T, K: Ord>(items: &mut [T], key: impl Fn(&T) -> K) {
    sort_by(items, |left, right| key(left).cmp(&key(right)));
}

/// For each index in turn, the index to swap it with.
fn sorting_swaps(length: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<usize> {
    let mut sources: Vec<usize> = (0..length).collect();
    sources.sort_by(|left, right| compare(*left, *right));
    for index in 0..length {
        // An earlier swap has moved this item.
        while sources[index] < index {
            sources[index] = sources[sources[index]];
        }
    }
    sources
}

/// Like [`map_of`], for the ordered collections of the standard library.
pub trait InOrder: Iterator + Sized {
    fn in_order<C: Ordered<Self::Item>>(self) -> C {
        let mut all = C::default();
        all.extend(self);
        all
    }
}

impl<I: Iterator> InOrder for I {}

pub trait Ordered<T>: Default + Extend<T> {}

impl<K: Ord, V> Ordered<(K, V)> for BTreeMap<K, V> {}
impl<T: Ord> Ordered<T> for BTreeSet<T> {}

#[cfg(test)]
mod tests {
    #[test]
    fn every_short_list_is_sorted_as_by_the_standard_library() {
        for length in 0..=5 {
            for digits in 0..5_u32.pow(length) {
                let mut items: Vec<_> = (0..length).map(|index| (digits / 5_u32.pow(index) % 5, index)).collect();
                let mut expected = items.clone();
                expected.sort_by_key(|(key, _)| *key);
                super::sort_by_key(&mut items, |(key, _)| *key);
                assert_eq!(items, expected);
            }
        }
    }

    #[test]
    fn equal_keys_keep_their_order() {
        let mut items = [(2, 'a'), (1, 'b'), (2, 'c'), (0, 'd'), (1, 'e')];
        super::insertion_sort_by_key(&mut items, |(key, _)| *key);
        assert_eq!(items, [(0, 'd'), (1, 'b'), (1, 'e'), (2, 'a'), (2, 'c')]);
    }
}
