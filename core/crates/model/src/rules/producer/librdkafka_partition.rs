//! Which partition a key goes to where librdkafka is the client, as in Python, Go, .NET and Rust: `consistent_random`,
//! its default, takes a CRC-32 of the key. So the same key can be in another partition than a Java program's.

use crc::{CRC_32_ISO_HDLC, Crc, NoTable};

/// The partition, 0 and up, for a key among `partitions`; none if there are no partitions, or the key is empty: then
/// any one is drawn.
///
/// ```
/// # use kafka_lab_model::rules::librdkafka_partition::librdkafka_partition;
/// # use kafka_lab_model::rules::partition_for_key::partition_for_key;
/// assert_eq!(librdkafka_partition(b"ada", 3), Some(0));
/// assert_eq!(partition_for_key(b"ada", 3), Some(2));
/// ```
#[must_use]
pub fn librdkafka_partition(key: &[u8], partitions: u32) -> Option<u32> {
    const CRC: Crc<u32, NoTable> = Crc::<u32, NoTable>::new(&CRC_32_ISO_HDLC);
    if key.is_empty() { None } else { CRC.checksum(key).checked_rem(partitions) }
}
