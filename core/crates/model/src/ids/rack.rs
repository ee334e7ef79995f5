//! Where a broker stands.

use std::fmt;
use tinystr::TinyAsciiStr;

/// What a broker's `broker.rack` says: a rack, or a zone of a cloud. Eight characters at most.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Rack(TinyAsciiStr<8>);

impl Rack {
    /// Letters, digits and `-`.
    #[must_use]
    pub fn read(text: &str) -> Option<Rack> {
        let is_legal = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'-';
        let is_name = !text.is_empty() && text.bytes().all(is_legal);
        TinyAsciiStr::try_from_str(text).ok().filter(|_| is_name).map(Rack)
    }

    #[must_use]
    pub fn as_str(&self) -> &str {
        self.0.as_str()
    }
}

impl fmt::Display for Rack {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}
