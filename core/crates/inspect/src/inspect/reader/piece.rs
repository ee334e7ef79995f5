//! A piece of a log whose batches have been gone over before it is fed. Only one thread can inspect a log, since each
//! batch is held against those before it. What a batch says by itself takes longer, and any thread can find it out.

use crate::bytes::Bytes;

use super::alone::Alone;
use super::batch::Batch;
use super::framer::{Entry, Framed, stands};

/// What a reader of files is fed.
#[derive(Clone, Debug)]
pub enum Fed<'a> {
    Bytes(&'a [u8]),
    Batches(Piece),
}

impl Fed<'_> {
    #[must_use]
    pub fn bytes(&self) -> &[u8] {
        match self {
            Fed::Bytes(bytes) => bytes,
            Fed::Batches(piece) => &piece.bytes,
        }
    }
}

/// Whole batches of a log.
#[derive(Clone, Debug)]
pub struct Piece {
    pub(super) bytes: Bytes,
    pub(super) batches: Vec<(Entry, Option<Alone>)>,
}

impl Piece {
    /// The whole batches that `bytes` begin with, which stand at `position` in a file of `file_bytes`. None if not even
    /// the first is whole.
    #[must_use]
    pub fn cut(position: u64, file_bytes: u64, bytes: &Bytes) -> Option<Piece> {
        let (mut at, mut batches) = (0, Vec::new());
        while let Framed::Entry(entry) = stands(position + at as u64, bytes.get(at..)?, file_bytes) {
            let end = at.saturating_add(usize::try_from(entry.size_bytes).unwrap_or(usize::MAX));
            if end > bytes.len() {
                break;
            }
            batches.push((Entry { bytes: Some(bytes.slice(at..end)), ..entry }, None));
            at = end;
        }
        (at > 0).then(|| Piece { bytes: bytes.slice(..at), batches })
    }

    #[must_use]
    pub fn size_bytes(&self) -> u64 {
        self.bytes.len() as u64
    }

    /// Goes over its batches.
    #[must_use]
    pub fn gone_over(mut self) -> Piece {
        for (entry, alone) in &mut self.batches {
            *alone = Batch::of(entry).as_ref().map(Alone::of);
        }
        self
    }
}
