//! Java's hash maps, where a choice or the bytes of a real Kafka depend on how they are walked.

use crate::pairs::sort_by_key;

/// The items as a `HashMap` walks its keys, or a `HashSet` its elements, given the `hashCode` of each. The table grows
/// when it is three quarters full. Items that share a place stay in the order in which they come.
pub fn in_order_of_java<T>(mut items: Vec<T>, hash: impl Fn(&T) -> i32) -> Vec<T> {
    let mut places: u32 = 16;
    while usize::try_from(places).is_ok_and(|places| items.len() * 4 > places * 3) {
        places *= 2;
    }
    sort_by_key(&mut items, |item| place(hash(item), places));
    items
}

/// Where an entry with this `hashCode` lies in a table of so many places, which is a power of two.
pub fn place(hash: i32, places: u32) -> u32 {
    let hash = hash.cast_unsigned();
    (hash ^ (hash >> 16)) & (places - 1)
}

/// `Uuid.hashCode`.
pub fn hash_of_uuid(uuid: [u8; 16]) -> i32 {
    let words = uuid.as_chunks::<4>().0;
    words.iter().fold(0, |hash, word| hash ^ i32::from_be_bytes(*word))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// As JDK 17 printed them.
    #[test]
    fn numbers_are_walked_by_their_place() {
        assert_eq!(in_order_of_java(vec![3, 17, 5], |number| *number), [17, 3, 5]);
        let thirteen: Vec<i32> = (0..12).chain([17]).collect();
        assert_eq!(in_order_of_java(thirteen.clone(), |number| *number), thirteen);
    }
}
