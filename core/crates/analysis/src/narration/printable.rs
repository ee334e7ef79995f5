//! Text from a client, made safe to print.

const PRINTED_CHARS_MAX: usize = 60;
pub const NAME_CHARS_MAX: usize = 255;

/// A client's own text, made short and safe for a terminal.
pub fn printable(text: &str) -> String {
    printable_start(text, PRINTED_CHARS_MAX)
}

pub fn printable_start(text: &str, chars_max: usize) -> String {
    let mut out = String::new();
    for (index, it) in text.chars().enumerate() {
        match it {
            _ if index == chars_max => return out + "…",
            _ if it.is_control() => out.extend(it.escape_debug()),
            _ => out.push(it),
        }
    }
    if out.is_empty() { "(empty)".into() } else { out }
}
