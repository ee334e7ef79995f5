//! How each Kafka image turns environment variables into broker settings.

use crate::Version;
use crate::platform::Platform;
use crate::site::variable_name;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Image {
    Apache,
    Confluent,
    Bitnami,
    Debezium,
    /// Images that apply `KAFKA_` variables on top of a configuration for a single broker.
    SingleNode,
    Unknown,
}

/// The settings that matter here, of those that Bitnami's image also accepts without `CFG_`.
const BITNAMI_ALIASES: &str = "broker.id node.id process.roles controller.quorum.voters zookeeper.connect \
    log.dirs num.partitions log.retention.hours default.replication.factor offsets.topic.replication.factor \
    transaction.state.log.replication.factor transaction.state.log.min.isr auto.create.topics.enable";

impl Image {
    /// Recognises an image in any registry, and the Kafka version in its tag.
    pub(super) fn parse(reference: &str) -> (Image, Option<Version>) {
        let mut path = reference.split('@').next().unwrap_or_default().rsplit('/');
        let (last, owner) = (path.next().unwrap_or_default(), path.next().unwrap_or_default());
        let (name, tag) = last.split_once(':').unwrap_or((last, ""));
        let version = tag.parse::<Version>().ok();
        let suffix = tag.rsplit('-').next().and_then(|version| version.parse().ok());
        match (owner, name) {
            ("apache", "kafka" | "kafka-native") => (Image::Apache, version),
            (_, "cp-kafka" | "cp-server" | "cp-enterprise-kafka") => {
                (Image::Confluent, version.map(Version::confluent_to_apache))
            }
            (_, "confluent-local") => (Image::SingleNode, version.map(Version::confluent_to_apache)),
            (_, "kafka") if owner.starts_with("bitnami") => (Image::Bitnami, version),
            ("debezium", "kafka") => (Image::Debezium, version.and_then(super::debezium::kafka_version)),
            ("wurstmeister", "kafka") => (Image::SingleNode, suffix),
            _ => (Image::Unknown, suffix.filter(|_| tag.contains("-kafka-"))),
        }
    }

    /// The setting that a variable is meant for, and whether this image applies it.
    pub(super) fn setting(self, variable: &str) -> Option<(String, bool)> {
        let name = variable.strip_prefix("KAFKA_")?.to_ascii_lowercase();
        let name = name.replace('_', ".").replace("...", "-").replace("..", "_");
        Some(match name.strip_prefix("cfg.") {
            Some(name) => (name.to_owned(), matches!(self, Image::Bitnami | Image::Unknown)),
            None => {
                let applies = self != Image::Bitnami || BITNAMI_ALIASES.split(' ').any(|alias| alias == name);
                (name, applies)
            }
        })
    }

    /// Where a broker keeps its logs unless `log.dirs` is set.
    pub(super) fn log_dir(self) -> Option<&'static str> {
        match self {
            Image::Apache => Some("/tmp/kafka-logs"),
            Image::Confluent => Some("/var/lib/kafka/data"),
            Image::Bitnami => Some("/bitnami/kafka/data"),
            Image::Debezium => Some("/kafka/data"),
            Image::SingleNode | Image::Unknown => None,
        }
    }

    /// The inverse of [`Image::setting`].
    pub(super) fn variable(self, setting: &str) -> String {
        format!("KAFKA_{}{}", if self == Image::Bitnami { "CFG_" } else { "" }, variable_name(setting))
    }

    pub(super) fn prefix_advice(self) -> &'static str {
        match self {
            Image::Bitnami => "In bitnami/kafka, a setting's variable starts with KAFKA_CFG_.",
            _ => "In this image, a setting's variable starts with KAFKA_. Only bitnami/kafka uses KAFKA_CFG_.",
        }
    }

    /// Apache's image uses its sample file only if no variable sets anything (Kafka: `KafkaDockerWrapper`).
    pub(super) fn platform(self, has_variables: bool) -> Option<Platform> {
        match self {
            Image::Apache if !has_variables => Some(Platform::SampleFile),
            Image::Apache | Image::Confluent => Some(Platform::Apache),
            Image::Bitnami | Image::SingleNode | Image::Debezium => Some(Platform::SampleFile),
            Image::Unknown => None,
        }
    }
}
