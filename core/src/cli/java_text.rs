//! Bytes as Java prints them: `new String(bytes, UTF_8)` puts U+FFFD where UTF-8 is broken, and how many depends on
//! how it is broken. Rust's own lossy decoding differs: it gives three for a surrogate, Java one.

/// Decodes as Java 17 does.
///
/// ```
/// # use kafka_lab::cli::java_utf8;
/// assert_eq!(java_utf8("Zürich 🙂".as_bytes()), "Zürich 🙂");
/// assert_eq!(java_utf8(b"a\xed\xa0\x80b\xc0\x80"), "a\u{fffd}b\u{fffd}\u{fffd}");
/// ```
#[must_use]
pub fn java_utf8(bytes: &[u8]) -> String {
    let (mut text, mut rest) = (String::with_capacity(bytes.len()), bytes);
    while let Some(chunk) = rest.utf8_chunks().next() {
        text.push_str(chunk.valid());
        rest = rest.get(chunk.valid().len()..).unwrap_or_default();
        let broken_bytes = match rest {
            [] => break,
            // A surrogate, or the beginning of one.
            [0xed, 0xa0..0xc0, 0x80..0xc0, ..] => 3,
            [0xed, 0xa0..0xc0, ..] => 2,
            _ => chunk.invalid().len(),
        };
        text.push(char::REPLACEMENT_CHARACTER);
        rest = rest.get(broken_bytes..).unwrap_or_default();
    }
    text
}
