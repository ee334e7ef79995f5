//! Helpers for short lists, which aren't worth the code of a hash set.

/// The first of each group of items that are the same, in their order.
pub fn unique<T>(items: impl Iterator<Item = T>, is_same: impl Fn(&T, &T) -> bool) -> Vec<T> {
    let mut kept = Vec::new();
    for item in items {
        if !kept.iter().any(|other| is_same(other, &item)) {
            kept.push(item);
        }
    }
    kept
}
