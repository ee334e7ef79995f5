//! Files of settings: any `.properties`, `meta.properties` and `partition.metadata`.

use crate::{plain_limit_bytes, within};
use kafka_lab::files::{MetaProperties, PartitionMetadata, Properties};
use kafka_lab::text;

pub fn properties(input: &[u8]) {
    // More than what others take: an empty line of one byte is a line of 80 in memory.
    within(8 * plain_limit_bytes(input.len()), || {
        if let Ok(metadata) = PartitionMetadata::decode(input) {
            assert_eq!(PartitionMetadata::decode(&metadata.encode()), Ok(metadata));
        }
        let Ok(mut properties) = Properties::decode(input) else { return };
        if !text::has_mark(input) {
            assert_eq!(properties.encode(), input);
        }
        MetaProperties::of(&properties).ok();
        // What is added is read back, whatever stood there before.
        let value: String = String::from_utf8_lossy(input).chars().take(64).collect();
        properties.push("added", &value);
        let again = Properties::decode(&properties.encode());
        assert_eq!(
            again.as_ref().ok().and_then(|again| again.get("added")).map(|(value, _)| value),
            Some(value.as_str())
        );
    });
}
