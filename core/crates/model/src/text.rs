//! Text that comes from outside: scripts, checkpoints, settings. Editors, spreadsheets and shells save it with a
//! byte-order mark or as UTF-16, and it means the same.

use std::borrow::Cow;
use std::fmt;

/// How a text was saved.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Saved {
    /// UTF-8, as programs write it.
    Utf8,
    /// UTF-8 behind a byte-order mark.
    Utf8WithMark,
    Utf16,
}

/// A text, and how it was saved.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Text<'a> {
    pub text: Cow<'a, str>,
    pub saved: Saved,
}

/// Bytes that are no text that is read here.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OtherEncoding {
    /// The first line that can't be read; the first is 1.
    pub line: usize,
    /// What the bytes look like, where they look like something.
    pub looks_like: Option<&'static str>,
}

impl fmt::Display for OtherEncoding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let found = self.looks_like.unwrap_or("bytes that aren't text");
        write!(f, "line {}: found {found}, expected text in UTF-8 or UTF-16; save the file as UTF-8", self.line)
    }
}

impl std::error::Error for OtherEncoding {}

const MARK: char = '\u{feff}';

/// Reads UTF-8 and UTF-16, with a byte-order mark or without one.
///
/// # Errors
/// The bytes are in another encoding.
pub fn decode(bytes: &[u8]) -> Result<Text<'_>, OtherEncoding> {
    let other = |looks_like| Err(OtherEncoding { line: 1, looks_like: Some(looks_like) });
    match bytes {
        [0xff, 0xfe, 0, 0, ..] | [0, 0, 0xfe, 0xff, ..] => other("text in UTF-32"),
        [0xff, 0xfe, rest @ ..] => utf16(rest, u16::from_le_bytes),
        [0xfe, 0xff, rest @ ..] => utf16(rest, u16::from_be_bytes),
        [0xef, 0xbb, 0xbf, rest @ ..] => utf8(rest, Saved::Utf8WithMark),
        _ => match zeros(bytes) {
            Zeros::None => utf8(bytes, Saved::Utf8),
            Zeros::Second => utf16(bytes, u16::from_le_bytes),
            Zeros::First => utf16(bytes, u16::from_be_bytes),
            Zeros::Elsewhere => Err(OtherEncoding { line: 1, looks_like: None }),
        },
    }
}

/// Whether the bytes begin with a byte-order mark.
#[must_use]
pub fn has_mark(bytes: &[u8]) -> bool {
    matches!(bytes, [0xef, 0xbb, 0xbf, ..] | [0xff, 0xfe, ..] | [0xfe, 0xff, ..] | [0, 0, 0xfe, 0xff, ..])
}

/// Text that was pasted: without the mark that a clipboard may carry along.
#[must_use]
pub fn without_mark(text: &str) -> &str {
    text.strip_prefix(MARK).unwrap_or(text)
}

/// The lines as Java reads them (`BufferedReader.readLine`): they end with `\n`, `\r` or both, and the last one need
/// not end.
pub fn lines(text: &str) -> impl Iterator<Item = &str> {
    let mut rest = Some(text).filter(|text| !text.is_empty());
    std::iter::from_fn(move || {
        let text = rest?;
        let Some((line, after)) = text.find(['\n', '\r']).and_then(|end| text.split_at_checked(end)) else {
            rest = None;
            return Some(text);
        };
        let after = after.strip_prefix("\r\n").or_else(|| after.strip_prefix(['\n', '\r'])).unwrap_or_default();
        rest = Some(after).filter(|after| !after.is_empty());
        Some(line)
    })
}

fn utf8(bytes: &[u8], saved: Saved) -> Result<Text<'_>, OtherEncoding> {
    match std::str::from_utf8(bytes) {
        Ok(text) => Ok(Text { text: Cow::Borrowed(text), saved }),
        Err(error) => {
            let before = bytes.get(..error.valid_up_to()).unwrap_or_default();
            let line = 1 + before.iter().filter(|byte| **byte == b'\n').count();
            Err(OtherEncoding { line, looks_like: one_byte_encoding(bytes) })
        }
    }
}

fn utf16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> Result<Text<'static>, OtherEncoding> {
    let (units, rest) = bytes.as_chunks::<2>();
    let mut text = String::with_capacity(units.len());
    for read in char::decode_utf16(units.iter().map(|bytes| unit(*bytes))) {
        match read {
            Ok(letter) => text.push(letter),
            Err(_) => return Err(broken_utf16(&text)),
        }
    }
    if rest.is_empty() { Ok(Text { text: Cow::Owned(text), saved: Saved::Utf16 }) } else { Err(broken_utf16(&text)) }
}

fn broken_utf16(before: &str) -> OtherEncoding {
    OtherEncoding { line: 1 + before.matches('\n').count(), looks_like: Some("broken UTF-16") }
}

/// Where the zero bytes are that a text in UTF-8 never has.
enum Zeros {
    None,
    /// The first of two bytes, as of ASCII in big-endian UTF-16.
    First,
    Second,
    Elsewhere,
}

fn zeros(bytes: &[u8]) -> Zeros {
    if !bytes.contains(&0) {
        return Zeros::None;
    }
    let (pairs, _) = bytes.as_chunks::<2>();
    let of = |is_it: fn(&[u8; 2]) -> bool| pairs.iter().filter(|pair| is_it(pair)).count();
    let (first, second) = (of(|[a, b]| *a == 0 && *b != 0), of(|[a, b]| *a != 0 && *b == 0));
    match pairs.len() / 2 {
        half if first > half && second == 0 => Zeros::First,
        half if second > half && first == 0 => Zeros::Second,
        _ => Zeros::Elsewhere,
    }
}

/// Text with letters above ASCII in one byte each; which letters they are the bytes do not say.
fn one_byte_encoding(bytes: &[u8]) -> Option<&'static str> {
    let is_text = !bytes.iter().any(|byte| byte.is_ascii_control() && !b"\t\n\r\x0c".contains(byte));
    is_text.then_some(match bytes.iter().any(|byte| (0x80..0xa0).contains(byte)) {
        true => "text in a Windows code page, such as Windows-1252",
        false => "text in a single-byte encoding, such as ISO 8859-1",
    })
}

/// What pasting from a web page or a word processor has done to a line, as the rest of a sentence about that line.
#[must_use]
pub fn paste_damage(line: &str) -> Option<&'static str> {
    // Inside quotes, any of these may be meant.
    let has = |characters: &[char]| line.split('"').step_by(2).any(|outside| outside.contains(characters));
    Some(match () {
        () if line.trim_start().starts_with("```") => "is a Markdown code fence. Remove it",
        () if has(&['\u{a0}', '\u{202f}', '\u{2007}']) => "has a no-break space. Replace it with an ordinary one",
        () if has(&['\u{200b}', '\u{2060}', '\u{feff}']) => {
            "has an invisible, zero-width character. Type the line again"
        }
        () if has(&['\u{201c}', '\u{201d}', '\u{2018}']) => "has curly quotes. Replace them with straight ones",
        () => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(bytes: &[u8]) -> Result<(String, Saved), String> {
        decode(bytes).map(|read| (read.text.into_owned(), read.saved)).map_err(|other| other.to_string())
    }

    #[test]
    fn a_text_means_the_same_however_it_was_saved() {
        let text = "0\n1\nbestellungen-ö 5\n";
        let units = |order: fn(u16) -> [u8; 2]| text.encode_utf16().flat_map(order).collect::<Vec<u8>>();
        let with = |mark: &[u8], bytes: &[u8]| [mark, bytes].concat();
        let (le, be) = (units(u16::to_le_bytes), units(u16::to_be_bytes));
        for (bytes, saved) in [
            (text.as_bytes().to_vec(), Saved::Utf8),
            (with(b"\xef\xbb\xbf", text.as_bytes()), Saved::Utf8WithMark),
            (with(b"\xff\xfe", &le), Saved::Utf16),
            (with(b"\xfe\xff", &be), Saved::Utf16),
            (le, Saved::Utf16),
            (be, Saved::Utf16),
        ] {
            assert_eq!(read(&bytes), Ok((text.to_owned(), saved)), "{bytes:?}");
        }
        assert_eq!(read(b""), Ok((String::new(), Saved::Utf8)));
    }

    #[test]
    fn another_encoding_is_named() {
        let expected = "expected text in UTF-8 or UTF-16; save the file as UTF-8";
        for (bytes, found) in [
            (b"a\nb\xf6c".as_slice(), "line 2: found text in a single-byte encoding, such as ISO 8859-1"),
            (b"\x93a\x94", "line 1: found text in a Windows code page, such as Windows-1252"),
            (b"\xff\xfe\0\0a\0\0\0", "line 1: found text in UTF-32"),
            (b"\xff\xfea\0\n\0b", "line 2: found broken UTF-16"),
            (&[0; 9], "line 1: found bytes that aren't text"),
            (b"\x01\xff\x02", "line 1: found bytes that aren't text"),
        ] {
            assert_eq!(read(bytes), Err(format!("{found}, {expected}")), "{bytes:?}");
        }
    }

    #[test]
    fn lines_end_as_java_has_it() {
        let of = |text| lines(text).collect::<Vec<_>>();
        assert_eq!(of("a\r\nb\rc\nd"), ["a", "b", "c", "d"]);
        assert_eq!(of("a\n\n"), ["a", ""]);
        assert_eq!(of(""), [""; 0]);
    }
}
