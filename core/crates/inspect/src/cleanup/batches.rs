//! The batches of a segment's file, read piece by piece.

use super::folder::Folder;
use super::stop::{Outcome, Stop};
use crate::bytes::{Bytes, Fault, Problem};
use crate::ids::Offset;
use crate::log::Scan;
use crate::log::cleaner::EncodedBatch;

/// What is read at a time, if no batch is longer.
const PIECE_BYTES: usize = 1 << 20;

/// A file, and where it is read.
#[derive(Debug)]
pub(super) struct Batches {
    name: String,
    path: String,
    /// Up to here the file was read.
    read_to: u64,
    /// Bytes that have not been read from the file.
    left_bytes: u64,
    /// What has been read and not handed out.
    piece: Bytes,
    /// Where the piece begins.
    at: u64,
    /// Where the batch begins that was handed out last, and its last offset.
    last: Option<(u64, Offset)>,
}

impl Batches {
    pub(super) fn open(folder: &mut impl Folder, name: &str) -> Outcome<Batches> {
        let left_bytes = folder.size_bytes(name)?;
        let (name, path) = (name.to_owned(), folder.path(name));
        Ok(Batches { name, path, read_to: 0, left_bytes, piece: Bytes::new(), at: 0, last: None })
    }

    /// The next batch; none at the file's end. Its CRC is right, and its offsets are above those before it.
    pub(super) fn next(&mut self, folder: &mut impl Folder) -> Outcome<Option<EncodedBatch>> {
        let batch = loop {
            match Scan::new(&self.piece, 0).next() {
                Some(Ok(batch)) => break batch,
                None if self.left_bytes == 0 => return Ok(None),
                None => self.read(folder, PIECE_BYTES)?,
                Some(Err(problem)) => match problem.fault {
                    // A length can say anything: what the file has not is not read.
                    Fault::CutOff { needed_bytes, .. } if self.left_bytes > 0 && needed_bytes <= self.ahead_bytes() => {
                        self.read(folder, usize::try_from(needed_bytes).unwrap_or(usize::MAX).max(PIECE_BYTES))?;
                    }
                    Fault::Magic { found: 0 | 1, .. } => {
                        let why =
                            "found a message format from before Kafka 0.11, expected magic 2, which `clean` reads";
                        return Err(Stop::file(&self.path, format!("byte {}: {why}", self.at)));
                    }
                    _ => return Err(self.damaged(problem.further(self.at))),
                },
            }
        };
        let at = self.at;
        let bytes = self.piece.split_to(usize::try_from(batch.size_bytes).unwrap_or(usize::MAX).min(self.piece.len()));
        self.at += bytes.len() as u64;
        batch.header.check(&bytes).map_err(|problem| self.damaged(problem.further(at)))?;
        let before = self.last.map_or(-1, |(_, before)| before.0);
        let (found, last) = (batch.base_offset(), batch.last_offset());
        if found.0 <= before || last < found || last.0 == i64::MAX {
            let found = format!("found {found} to {last}, expected ascending offsets after {before}");
            return Err(self.damaged(format!("byte {at}: offsets: {found}")));
        }
        self.last = Some((at, batch.last_offset()));
        Ok(Some(EncodedBatch { header: batch.header, bytes }))
    }

    /// From the place where the next batch begins to the end of the file.
    fn ahead_bytes(&self) -> u64 {
        self.left_bytes.saturating_add(self.piece.len() as u64)
    }

    /// Something in the batch that was handed out last.
    pub(super) fn wrong(&self, problem: Problem) -> Stop {
        self.damaged(problem.further(self.last.map_or(0, |(at, _)| at)))
    }

    pub(super) fn damaged(&self, problem: impl std::fmt::Display) -> Stop {
        let folder = self.path.rsplit_once('/').map_or(self.path.as_str(), |(folder, _)| folder);
        let what_to_do =
            format!("run `kafka-lab inspect {folder}` to see the damage, and clean another replica's folder");
        Stop::file(&self.path, format!("{problem}; {what_to_do}"))
    }

    /// Makes the piece at least so long, if the file is.
    fn read(&mut self, folder: &mut impl Folder, length: usize) -> Outcome<()> {
        let wanted = (length - self.piece.len()).min(usize::try_from(self.left_bytes).unwrap_or(usize::MAX));
        let read = folder.read(&self.name, self.read_to, wanted)?;
        let read_bytes = read.len() as u64;
        self.read_to += read_bytes;
        // A file that has become shorter ends here.
        self.left_bytes = if read.is_empty() { 0 } else { self.left_bytes.saturating_sub(read_bytes) };
        self.piece = match self.piece.is_empty() {
            true => Bytes::from(read),
            false => Bytes::from([&self.piece, read.as_slice()].concat()),
        };
        Ok(())
    }
}
