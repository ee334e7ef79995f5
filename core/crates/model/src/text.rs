//! Text that comes from outside: scripts, checkpoints, settings. Editors, spreadsheets and shells save it with a
//! byte-order mark, in UTF-8 or UTF-16, and it means the same. Without a mark it is UTF-8: nothing is guessed.

use std::borrow::Cow;
use std::fmt;

use encoding_rs::{Encoding, UTF_8, UTF_16BE, UTF_16LE};

/// How a text was saved.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Saved {
    /// UTF-8, as programs write it.
    Utf8,
    /// UTF-8 behind a byte-order mark.
    Utf8WithMark,
    /// UTF-16 behind a byte-order mark.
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
}

impl OtherEncoding {
    /// `garbled` has U+FFFD for whatever couldn't be decoded.
    fn locate(garbled: &str) -> OtherEncoding {
        let before = garbled.split(['\0', char::REPLACEMENT_CHARACTER]).next().unwrap_or_default();
        let line_ends = before.replace("\r\n", "\n").matches(['\n', '\r']).count();
        OtherEncoding { line: 1 + line_ends }
    }
}

impl fmt::Display for OtherEncoding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}: found bytes that aren't text in UTF-8; save the file as UTF-8", self.line)
    }
}

impl std::error::Error for OtherEncoding {}

const MARK: char = '\u{feff}';

/// Reads the encoding that a byte-order mark names, or else UTF-8. `web/embed/script.js` does the same for figures.
///
/// # Errors
/// The bytes are in another encoding.
pub fn decode(bytes: &[u8]) -> Result<Text<'_>, OtherEncoding> {
    let (encoding, mark_bytes) = Encoding::for_bom(bytes).unwrap_or((UTF_8, 0));
    let body = bytes.get(mark_bytes..).unwrap_or_default();
    // Not `Encoding::decode`, which links the tables of every legacy encoding: about 95 KiB of wasm, with Brotli.
    let read = if encoding == UTF_16LE {
        let text = String::from_utf16le(body).map_err(|_| OtherEncoding::locate(&String::from_utf16le_lossy(body)))?;
        Text { text: text.into(), saved: Saved::Utf16 }
    } else if encoding == UTF_16BE {
        let text = String::from_utf16be(body).map_err(|_| OtherEncoding::locate(&String::from_utf16be_lossy(body)))?;
        Text { text: text.into(), saved: Saved::Utf16 }
    } else {
        let text = str::from_utf8(body).map_err(|_| OtherEncoding::locate(&String::from_utf8_lossy(body)))?;
        Text { text: text.into(), saved: if mark_bytes == 0 { Saved::Utf8 } else { Saved::Utf8WithMark } }
    };
    // UTF-16 without a mark, and UTF-32, decode without an error, but with zeros between their letters.
    if read.text.contains('\0') {
        return Err(OtherEncoding::locate(&read.text));
    }
    Ok(read)
}

/// Whether the bytes begin with a byte-order mark.
#[must_use]
pub fn has_mark(bytes: &[u8]) -> bool {
    Encoding::for_bom(bytes).is_some()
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
        let text = "0\n1\nbestellungen-ö\u{fffd} 5\n";
        let units = |order: fn(u16) -> [u8; 2]| text.encode_utf16().flat_map(order).collect::<Vec<u8>>();
        let with = |mark: &[u8], bytes: &[u8]| [mark, bytes].concat();
        let (le, be) = (units(u16::to_le_bytes), units(u16::to_be_bytes));
        for (bytes, saved) in [
            (text.as_bytes().to_vec(), Saved::Utf8),
            (with(b"\xef\xbb\xbf", text.as_bytes()), Saved::Utf8WithMark),
            (with(b"\xff\xfe", &le), Saved::Utf16),
            (with(b"\xfe\xff", &be), Saved::Utf16),
        ] {
            assert_eq!(read(&bytes), Ok((text.to_owned(), saved)), "{bytes:?}");
        }
        assert_eq!(read(b""), Ok((String::new(), Saved::Utf8)));
    }

    #[test]
    fn another_encoding_is_refused_with_its_line() {
        for (what, bytes, line) in [
            ("Windows-1252", b"a\r\nb\rc\nd\xf6e".as_slice(), 4),
            ("Windows-1252 behind a mark", b"\xef\xbb\xbfa\n\x93b\x94", 2),
            ("UTF-16LE without a mark", b"a\0\n\0b\0", 1),
            ("UTF-16BE without a mark", b"\0a\0\n\0b", 1),
            ("UTF-16 appended to UTF-8", b"a\nb\0\n\0", 2),
            ("UTF-16 that is cut off", b"\xff\xfea\0\n\0b", 2),
            ("half a surrogate pair", b"\xfe\xff\0\n\xd8\0\0a", 2),
            ("UTF-32LE", b"\xff\xfe\0\0a\0\0\0", 1),
            ("UTF-32BE", b"\0\0\xfe\xff\0\0\0a", 1),
        ] {
            let message = format!("line {line}: found bytes that aren't text in UTF-8; save the file as UTF-8");
            assert_eq!(read(bytes), Err(message), "{what}");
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
