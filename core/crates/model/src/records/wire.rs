//! Kafka's plain encoding, as worlds write it: lengths before texts and lists, everything big-endian.
//!
//! The tables next door read and write any version of any record. This is for what a world keeps in its own logs.
//! Newer messages are `compact`: lengths are short there, and tagged fields may follow.

use crate::bytes::varint::{read_uvarint, write_uvarint};

/// Writes one field after the other.
#[derive(Clone, Debug, Default)]
pub struct Wire(pub Vec<u8>);

impl Wire {
    pub fn short(&mut self, number: i16) -> &mut Self {
        self.0.extend(number.to_be_bytes());
        self
    }

    pub fn int(&mut self, number: i32) -> &mut Self {
        self.0.extend(number.to_be_bytes());
        self
    }

    pub fn long(&mut self, number: i64) -> &mut Self {
        self.0.extend(number.to_be_bytes());
        self
    }

    pub fn text(&mut self, text: &str) -> &mut Self {
        self.short(i16::try_from(text.len()).unwrap_or(i16::MAX));
        self.0.extend(text.as_bytes());
        self
    }

    pub fn text_or_null(&mut self, text: Option<&str>) -> &mut Self {
        match text {
            Some(text) => self.text(text),
            None => self.short(-1),
        }
    }

    pub fn bytes(&mut self, bytes: &[u8]) -> &mut Self {
        self.int(i32::try_from(bytes.len()).unwrap_or(i32::MAX));
        self.0.extend(bytes);
        self
    }

    pub fn list<T>(&mut self, items: &[T], mut write: impl FnMut(&mut Self, &T)) -> &mut Self {
        self.int(i32::try_from(items.len()).unwrap_or(i32::MAX));
        items.iter().for_each(|item| write(self, item));
        self
    }

    pub fn byte(&mut self, number: i8) -> &mut Self {
        self.0.extend(number.to_be_bytes());
        self
    }

    pub fn uuid(&mut self, uuid: [u8; 16]) -> &mut Self {
        self.0.extend(uuid);
        self
    }

    /// How many there are of something.
    pub fn count(&mut self, count: usize) -> &mut Self {
        write_uvarint(&mut self.0, u32::try_from(count).unwrap_or(u32::MAX));
        self
    }

    /// Null if there are none.
    pub fn compact_bytes(&mut self, bytes: Option<&[u8]>) -> &mut Self {
        self.count(bytes.map_or(0, |bytes| bytes.len() + 1));
        self.0.extend(bytes.unwrap_or_default());
        self
    }

    pub fn compact_text(&mut self, text: Option<&str>) -> &mut Self {
        self.compact_bytes(text.map(str::as_bytes))
    }

    pub fn compact_list<T>(&mut self, items: &[T], mut write: impl FnMut(&mut Self, &T)) -> &mut Self {
        self.count(items.len() + 1);
        items.iter().for_each(|item| write(self, item));
        self
    }

    /// The only tagged field, which ends a message; or none.
    pub fn tagged(&mut self, field: Option<Vec<u8>>) -> &mut Self {
        let Some(field) = field else { return self.count(0) };
        self.count(1).count(0).count(field.len());
        self.0.extend(field);
        self
    }
}

/// What was not read yet. Each field is none if the bytes end before it does.
#[derive(Clone, Copy, Debug)]
pub struct Unread<'a>(pub &'a [u8]);

impl<'a> Unread<'a> {
    fn take<const N: usize>(&mut self) -> Option<[u8; N]> {
        let (taken, rest) = self.0.split_first_chunk()?;
        self.0 = rest;
        Some(*taken)
    }

    fn next(&mut self, length: usize) -> Option<&'a [u8]> {
        let (taken, rest) = self.0.split_at_checked(length)?;
        self.0 = rest;
        Some(taken)
    }

    pub fn short(&mut self) -> Option<i16> {
        self.take().map(i16::from_be_bytes)
    }

    pub fn int(&mut self) -> Option<i32> {
        self.take().map(i32::from_be_bytes)
    }

    pub fn long(&mut self) -> Option<i64> {
        self.take().map(i64::from_be_bytes)
    }

    pub fn text(&mut self) -> Option<String> {
        self.text_or_null()?
    }

    /// The outer one is none if it can't be read, the inner one if it is null.
    pub fn text_or_null(&mut self) -> Option<Option<String>> {
        let Ok(length) = usize::try_from(self.short()?) else { return Some(None) };
        Some(Some(String::from_utf8_lossy(self.next(length)?).into_owned()))
    }

    pub fn bytes(&mut self) -> Option<&'a [u8]> {
        let length = usize::try_from(self.int()?).ok()?;
        self.next(length)
    }

    pub fn list<T>(&mut self, mut read: impl FnMut(&mut Self) -> Option<T>) -> Option<Vec<T>> {
        (0..self.int()?).map(|_| read(self)).collect()
    }

    pub fn byte(&mut self) -> Option<i8> {
        self.take().map(i8::from_be_bytes)
    }

    pub fn uuid(&mut self) -> Option<[u8; 16]> {
        self.take()
    }

    pub fn count(&mut self) -> Option<usize> {
        let (count, read) = read_uvarint(self.0).ok()?;
        self.next(read)?;
        usize::try_from(count).ok()
    }

    /// The outer one is none if they can't be read, the inner one if they are null.
    pub fn compact_bytes(&mut self) -> Option<Option<&'a [u8]>> {
        match self.count()?.checked_sub(1) {
            Some(length) => self.next(length).map(Some),
            None => Some(None),
        }
    }

    /// The same of text.
    pub fn compact_text(&mut self) -> Option<Option<String>> {
        Some(self.compact_bytes()?.map(|bytes| String::from_utf8_lossy(bytes).into_owned()))
    }

    pub fn compact_list<T>(&mut self, mut read: impl FnMut(&mut Self) -> Option<T>) -> Option<Vec<T>> {
        (0..self.count()?.checked_sub(1)?).map(|_| read(self)).collect()
    }

    /// The tagged field with this number, if it is there. It ends a message.
    pub fn tagged(&mut self, wanted: usize) -> Option<Option<Unread<'a>>> {
        let mut found = None;
        for _ in 0..self.count()? {
            let (tag, length) = (self.count()?, self.count()?);
            let field = self.next(length)?;
            if tag == wanted {
                found = Some(Unread(field));
            }
        }
        Some(found)
    }
}
