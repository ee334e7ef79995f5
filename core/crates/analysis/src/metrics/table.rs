//! What each metric is called in Kafka 4, and what it says.

use super::Metric;

/// A metric as it is found in a real cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Known {
    pub metric: Metric,
    /// The object's name in JMX, without the tags that name the topic or the client.
    pub name: &'static str,
    /// Which of the object's attributes it is.
    pub attribute: &'static str,
    pub says: &'static str,
    /// The class that registers it.
    pub source: &'static str,
}

const fn known(
    metric: Metric,
    name: &'static str,
    attribute: &'static str,
    says: &'static str,
    source: &'static str,
) -> Known {
    Known { metric, name, attribute, says, source }
}

/// All of them, those first that an operator looks at first.
pub const METRICS: [Known; 23] = [
    known(
        Metric::UnderReplicatedPartitions,
        "kafka.server:type=ReplicaManager,name=UnderReplicatedPartitions",
        "Value",
        "Partitions that this broker leads with a replica outside the ISR. Internal topics count too.",
        "ReplicaManager",
    ),
    known(
        Metric::UnderMinIsrPartitionCount,
        "kafka.server:type=ReplicaManager,name=UnderMinIsrPartitionCount",
        "Value",
        "Partitions that this broker leads with an ISR below min.insync.replicas, so they refuse acks=all.",
        "ReplicaManager",
    ),
    known(
        Metric::AtMinIsrPartitionCount,
        "kafka.server:type=ReplicaManager,name=AtMinIsrPartitionCount",
        "Value",
        "Partitions that this broker leads with an ISR of exactly min.insync.replicas.",
        "ReplicaManager",
    ),
    known(
        Metric::OfflinePartitionsCount,
        "kafka.controller:type=KafkaController,name=OfflinePartitionsCount",
        "Value",
        "Partitions without a leader.",
        "ControllerMetadataMetrics",
    ),
    known(
        Metric::ActiveControllerCount,
        "kafka.controller:type=KafkaController,name=ActiveControllerCount",
        "Value",
        "1 on the controller that leads the quorum.",
        "QuorumControllerMetrics",
    ),
    known(
        Metric::FencedBrokerCount,
        "kafka.controller:type=KafkaController,name=FencedBrokerCount",
        "Value",
        "Brokers that are registered but fenced.",
        "ControllerMetadataMetrics",
    ),
    known(
        Metric::ActiveBrokerCount,
        "kafka.controller:type=KafkaController,name=ActiveBrokerCount",
        "Value",
        "Brokers that are registered and not fenced.",
        "ControllerMetadataMetrics",
    ),
    known(
        Metric::PreferredReplicaImbalanceCount,
        "kafka.controller:type=KafkaController,name=PreferredReplicaImbalanceCount",
        "Value",
        "Partitions whose leader isn't the first replica in their list.",
        "ControllerMetadataMetrics",
    ),
    known(
        Metric::UncleanLeaderElections,
        "kafka.controller:type=ControllerStats,name=UncleanLeaderElectionsPerSec",
        "Count",
        "Leaders that were elected from outside the ISR and the ELR.",
        "ControllerMetadataMetrics",
    ),
    known(
        Metric::ElectionsFromElr,
        "kafka.controller:type=ControllerStats,name=ElectionFromEligibleLeaderReplicasPerSec",
        "Count",
        "Leaders that were elected from the ELR.",
        "ControllerMetadataMetrics",
    ),
    known(
        Metric::IsrShrinks,
        "kafka.server:type=ReplicaManager,name=IsrShrinksPerSec",
        "Count",
        "How many times this leader had a slow replica removed from the ISR. Fenced brokers aren't counted.",
        "ReplicaManager",
    ),
    known(
        Metric::IsrExpands,
        "kafka.server:type=ReplicaManager,name=IsrExpandsPerSec",
        "Count",
        "How many times this leader had a replica added to the ISR.",
        "ReplicaManager",
    ),
    known(
        Metric::ConsumerLag,
        "kafka.server:type=FetcherLagMetrics,name=ConsumerLag",
        "Value",
        "How many records a follower was behind the high watermark that it last received.",
        "AbstractFetcherThread",
    ),
    known(
        Metric::MaxLag,
        "kafka.server:type=ReplicaFetcherManager,name=MaxLag",
        "Value",
        "A broker's largest ConsumerLag.",
        "AbstractFetcherManager",
    ),
    known(
        Metric::LeaderCount,
        "kafka.server:type=ReplicaManager,name=LeaderCount",
        "Value",
        "Partitions that this broker thinks it leads. Two brokers may both claim the same one.",
        "ReplicaManager",
    ),
    known(
        Metric::ProducePurgatorySize,
        "kafka.server:type=DelayedOperationPurgatory,name=PurgatorySize,delayedOperation=Produce",
        "Value",
        "Produce requests waiting for the high watermark. As in Kafka, each counts once per partition.",
        "DelayedOperationPurgatory",
    ),
    known(
        Metric::FetchPurgatorySize,
        "kafka.server:type=DelayedOperationPurgatory,name=PurgatorySize,delayedOperation=Fetch",
        "Value",
        "Fetches waiting for records. As in Kafka, each counts once per partition, so an idle cluster's value is high. \
         Kafka also counts finished fetches until it purges them; its NumDelayedOperations counts requests.",
        "DelayedOperationPurgatory",
    ),
    known(
        Metric::MessagesIn,
        "kafka.server:type=BrokerTopicMetrics,name=MessagesInPerSec",
        "Count",
        "Records that this broker has written as a leader, including those of internal topics.",
        "BrokerTopicMetrics",
    ),
    known(
        Metric::FailedProduceRequests,
        "kafka.server:type=BrokerTopicMetrics,name=FailedProduceRequestsPerSec",
        "Count",
        "Produce requests refused because too few replicas were in sync. NOT_LEADER_OR_FOLLOWER is not counted.",
        "BrokerTopicMetrics",
    ),
    known(
        Metric::ProduceExpires,
        "kafka.server:type=DelayedProduceMetrics,name=ExpiresPerSec",
        "Count",
        "Produce requests that waited too long. Their records are in the log.",
        "DelayedProduce",
    ),
    known(
        Metric::LastAppliedRecordOffset,
        "kafka.server:type=broker-metadata-metrics",
        "last-applied-record-offset",
        "How far a broker has replayed the metadata. The “Now” column shows the slowest broker.",
        "BrokerServerMetrics",
    ),
    known(
        Metric::RecordsLag,
        "kafka.consumer:type=consumer-fetch-manager-metrics",
        "records-lag",
        "How many records a consumer was behind the high watermark that it last received.",
        "FetchMetricsManager",
    ),
    known(
        Metric::RecordErrors,
        "kafka.producer:type=producer-metrics",
        "record-error-total",
        "Records that a producer has given up on.",
        "SenderMetricsRegistry",
    ),
];
