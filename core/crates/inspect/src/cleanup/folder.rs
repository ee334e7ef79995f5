//! Where a cleaning reads and writes: the files of a partition, on a disk or in a browser.

use super::stop::Outcome;

/// The folder of a partition, and a new one for what is cleaned.
pub trait Folder {
    /// A file's bytes from a place on, at most so many; fewer only at its end.
    ///
    /// # Errors
    /// It can't be read.
    fn read(&mut self, name: &str, from: u64, length: usize) -> Outcome<Vec<u8>>;

    /// # Errors
    /// It can't be read.
    fn size_bytes(&mut self, name: &str) -> Outcome<u64>;

    /// When the file was changed last, in milliseconds since 1970.
    fn modified_ms(&self, name: &str) -> i64;

    /// The name as people are told it.
    fn path(&self, name: &str) -> String;

    /// Begins a file of the new folder.
    ///
    /// # Errors
    /// It can't be made.
    fn create(&mut self, name: &str) -> Outcome<()>;

    /// Writes on in the file that was begun last.
    ///
    /// # Errors
    /// It can't be written.
    fn write(&mut self, bytes: &[u8]) -> Outcome<()>;

    /// Ends that file. It is as old as this one of the old folder.
    ///
    /// # Errors
    /// It can't be written.
    fn finish(&mut self, as_old_as: Option<&str>) -> Outcome<()>;

    /// Takes a file over as it is.
    ///
    /// # Errors
    /// It can't be read or written.
    fn copy(&mut self, name: &str) -> Outcome<()>;

    /// About so many bytes of all have been read.
    fn tell(&mut self, read_bytes: u64, all_bytes: u64);
}
