//! Reused memory for the records of the response that is being encoded.
//!
//! An allocator may return large buffers to the system after each fetch, and the page faults cost more than encoding.

use bytes::{Bytes, BytesMut};
use std::cell::RefCell;

const ARENA_BYTES: usize = 8 << 20;

thread_local! {
    static ARENA: RefCell<BytesMut> = RefCell::new(BytesMut::with_capacity(ARENA_BYTES));
}

/// Falls back to a new buffer if the arena is full. It is empty again once every result has been dropped.
pub(super) fn concat(chunks: impl IntoIterator<Item = Vec<u8>>) -> Bytes {
    let mut chunks = chunks.into_iter().peekable();
    let head = ARENA.with_borrow_mut(|arena| {
        _ = arena.try_reclaim(ARENA_BYTES);
        while let Some(chunk) = chunks.next_if(|chunk| arena.len() + chunk.len() <= arena.capacity()) {
            arena.extend_from_slice(&chunk);
        }
        arena.split().freeze()
    });
    if chunks.peek().is_none() {
        return head;
    }
    Vec::from_iter([head].into_iter().chain(chunks.map(Bytes::from))).concat().into()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reuses_memory_only_after_every_result_is_dropped() {
        let (first, second) = (concat([vec![1], vec![2]]), concat([vec![3]]));
        let start = first.as_ptr();
        assert_eq!(first, [1, 2].as_slice());
        drop(first);
        assert_ne!(concat([vec![4; 3]]).as_ptr(), start);
        assert_eq!(second, [3].as_slice());
        drop(second);
        assert_eq!(concat([vec![5]]).as_ptr(), start);
    }

    #[test]
    fn overflow_keeps_the_order_and_does_not_grow_the_arena() {
        let chunks = [vec![1; 5], vec![2; ARENA_BYTES], vec![3; 7]];
        assert!(concat(chunks.clone()) == chunks.concat());
        assert!(concat([]).is_empty());
        assert_eq!(ARENA.with_borrow(BytesMut::capacity), ARENA_BYTES);
    }
}
