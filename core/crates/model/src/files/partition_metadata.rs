//! `partition.metadata`: which topic the folder belongs to (Kafka: `PartitionMetadataFile`, KIP-516). A topic that was
//! deleted and made again has the same name and another id.

use super::problem::{FileFault, FileProblem, utf8};
use super::uuid::Uuid;
use crate::text;

/// The file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PartitionMetadata {
    /// Kafka writes 0, and reads any that is not below.
    pub version: i32,
    pub topic_id: Uuid,
}

impl PartitionMetadata {
    /// What Kafka writes for a topic.
    #[must_use]
    pub fn new(topic_id: Uuid) -> PartitionMetadata {
        PartitionMetadata { version: 0, topic_id }
    }

    /// The file: two lines, no end behind the second.
    #[must_use]
    pub fn encode(&self) -> Vec<u8> {
        format!("version: {}\ntopic_id: {}", self.version, self.topic_id).into_bytes()
    }

    /// Reads a file as Kafka does: of a line only what stands behind the colon and its blanks counts, and of the file
    /// only two lines.
    ///
    /// # Errors
    /// A line has no such value, or two, the version is negative or no number, the id is no id or that of no topic.
    pub fn decode(file: &[u8]) -> Result<PartitionMetadata, FileProblem> {
        let text = utf8(file)?;
        let mut lines = text::lines(&text);
        let (first, second) = (lines.next(), lines.next());
        let Some(version) = value(first).and_then(|version| version.parse::<i32>().ok()) else {
            return Err(FileProblem::text(1, "version", first, "version: 0"));
        };
        if version < 0 {
            let fault = FileFault::Version { found: version.into(), known: "0 or more" };
            return Err(FileProblem::in_line(1, "version", fault));
        }
        let topic_id = value(second).and_then(|topic_id| Uuid::read(&topic_id));
        match topic_id.filter(|topic_id| *topic_id != Uuid::ZERO) {
            Some(topic_id) => Ok(PartitionMetadata { version, topic_id }),
            None => Err(FileProblem::text(2, "topic id", second, "topic_id: followed by a topic id")),
        }
    }
}

/// Java: `split(":\\s+")`, of two parts the second.
fn value(line: Option<&str>) -> Option<String> {
    let is_blank = |letter: char| matches!(letter, ' ' | '\t' | '\x0b' | '\x0c');
    let mut values = line?.split(':').skip(1).filter(|behind| behind.starts_with(is_blank));
    let value = values.next()?.trim_start_matches(is_blank);
    (!value.is_empty() && values.next().is_none()).then(|| value.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_topic_id_is_read_and_written() {
        let bytes = b"version: 0\ntopic_id: MOHBZky7Rx2QC46VaNtpgQ";
        let metadata = PartitionMetadata::decode(bytes).unwrap();
        assert_eq!(metadata, PartitionMetadata::new(Uuid::read("MOHBZky7Rx2QC46VaNtpgQ").unwrap()));
        assert_eq!(metadata.encode(), bytes);
        for by_hand in [
            "version: 0\r\ntopic_id:  MOHBZky7Rx2QC46VaNtpgQ\r\n\r\n",
            "  version : 0\n\ttopic_id\t: MOHBZky7Rx2QC46VaNtpgQ==",
            "\u{feff}: 0\n: MOHBZky7Rx2QC46VaNtpgQ",
        ] {
            assert_eq!(PartitionMetadata::decode(by_hand.as_bytes()), Ok(metadata), "{by_hand:?}");
        }
    }

    #[test]
    fn each_fault_has_its_line() {
        for (text, expected) in [
            ("", "line 1: version: found nothing, expected version: 0"),
            ("version:0\n", r#"line 1: version: found "version:0", expected version: 0"#),
            ("version: 0 \n", r#"line 1: version: found "version: 0 ", expected version: 0"#),
            (
                "version: 0\ntopic_id: MOHBZky7Rx2QC46VaNtpgQ\t",
                "line 2: topic id: found \"topic_id: MOHBZky7Rx2QC46VaNtpgQ\\t\", expected topic_id: followed by a \
                topic id",
            ),
            ("version: -1\ntopic_id: A", "line 1: version: found -1, expected 0 or more"),
            ("version: 0", "line 2: topic id: found nothing, expected topic_id: followed by a topic id"),
            (
                "version: 0\ntopic_id: A",
                r#"line 2: topic id: found "topic_id: A", expected topic_id: followed by a topic id"#,
            ),
        ] {
            assert_eq!(PartitionMetadata::decode(text.as_bytes()).unwrap_err().to_string(), expected);
        }
        assert!(PartitionMetadata::decode(b"version: 0\ntopic_id: AAAAAAAAAAAAAAAAAAAAAA").is_err(), "no topic's id");
    }
}
