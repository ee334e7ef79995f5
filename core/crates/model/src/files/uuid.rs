//! Ids of topics and directories: 16 bytes, written as 22 characters of base64 for addresses (Kafka: `Uuid`, RFC 4648).

use std::fmt;

use base64::Engine;
use base64::alphabet::URL_SAFE;
use base64::engine::general_purpose::{GeneralPurpose, NO_PAD};

/// The last character carries two bits. Java ignores its other four.
const BASE64: GeneralPurpose = GeneralPurpose::new(&URL_SAFE, NO_PAD.with_decode_allow_trailing_bits(true));

/// A UUID.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct Uuid(pub [u8; 16]);

impl Uuid {
    /// No id.
    pub const ZERO: Uuid = Uuid([0; 16]);

    /// Reads what `Display` writes, and what else Java's decoder takes for the same: with its padding, or with bits
    /// that fall off.
    #[must_use]
    pub fn read(text: &str) -> Option<Uuid> {
        let bytes = BASE64.decode(text.strip_suffix("==").unwrap_or(text)).ok()?;
        bytes.try_into().ok().map(Uuid)
    }
}

impl fmt::Display for Uuid {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&BASE64.encode(self.0))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ids_are_read_and_written_as_kafka_does() {
        for text in
            ["AAAAAAAAAAAAAAAAAAAAAQ", "z2rFl5bRSbeBRhUbEpIuAA", "Zml4dHVyZXMAAAAAAAAAAQ", "_-8jpfZ4Q2e0J8aAPcfLQg"]
        {
            assert_eq!(Uuid::read(text).unwrap().to_string(), text);
        }
        assert_eq!(Uuid::read("AAAAAAAAAAAAAAAAAAAAAQ"), Some(Uuid(1_u128.to_be_bytes())));
        assert_eq!(Uuid::read("Zml4dHVyZXMAAAAAAAAAAQ").unwrap().0[..8], *b"fixtures");
        for same in ["AAAAAAAAAAAAAAAAAAAAAR", "AAAAAAAAAAAAAAAAAAAAAQ=="] {
            assert_eq!(Uuid::read(same), Some(Uuid(1_u128.to_be_bytes())), "{same}");
        }
        for wrong in ["", "AAAAAAAAAAAAAAAAAAAA+Q", "AAAAAAAAAAAAAAAAAAAAA", "AAAAAAAAAAAAAAAAAAAAAQ="] {
            assert_eq!(Uuid::read(wrong), None, "{wrong}");
        }
    }
}
