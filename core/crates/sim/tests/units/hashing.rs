//! A hash is the same natively and in wasm.

use crate::fingerprint::Fingerprint;
use std::hash::Hash;

fn hash(value: impl Hash) -> u64 {
    let mut into = Fingerprint::default();
    into.value(&value);
    into.finish()
}

#[test]
fn pointer_sized_integers_are_hashed_as_64_bits() {
    assert_eq!(hash(7_usize), hash(7_u64));
    assert_eq!(hash(-7_isize), hash(-7_i64));
    assert_eq!(hash(vec![Some(true)]), hash((1_u64, 1_i64, true)), "a length and a discriminant");
}
