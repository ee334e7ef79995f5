import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;

/** Prepares the coordinators that a `cluster` line asks for. As in the lab, they start on broker 1. */
final class Coordinators {
    private Coordinators() {}

    /** Returns their partitions. Looking up a coordinator makes Kafka create its topic, with its own settings. */
    static List<TopicPartition> prepare(Admin admin, ScriptLine cluster) throws Exception {
        var partitions = new ArrayList<TopicPartition>();
        if (cluster.option("offsets.topic.num.partitions").isPresent()) {
            Await.until(() -> admin.listConsumerGroupOffsets("setup").all().get());
            partitions.add(moveToFirstBroker(admin, Topic.GROUP_METADATA_TOPIC_NAME));
        }
        if (cluster.option("transaction.state.log.num.partitions").isPresent()) {
            setTransactionVersion(admin, Short.parseShort(cluster.option("transaction.version").orElse("2")));
            Await.until(() -> admin.fenceProducers(List.of("setup")).all().get());
            partitions.add(moveToFirstBroker(admin, Topic.TRANSACTION_STATE_TOPIC_NAME));
        }
        return partitions;
    }

    /** Creates both coordinators' topics ahead of time, so that a story's first member doesn't wait for them. */
    static void prepareForShareGroups(Admin admin) throws Exception {
        var setup = new TopicPartition(Topic.GROUP_METADATA_TOPIC_NAME, 0);
        Await.until(() -> admin.alterShareGroupOffsets("share-setup", Map.of(setup, 0L)).all().get());
        moveToFirstBroker(admin, Topic.GROUP_METADATA_TOPIC_NAME);
        moveToFirstBroker(admin, Topic.SHARE_GROUP_STATE_TOPIC_NAME);
    }

    private static void setTransactionVersion(Admin admin, short version) throws Exception {
        String feature = "transaction.version";
        short now = admin.describeFeatures().featureMetadata().get().finalizedFeatures().get(feature).maxVersionLevel();
        var way = version < now ? FeatureUpdate.UpgradeType.SAFE_DOWNGRADE : FeatureUpdate.UpgradeType.UPGRADE;
        admin.updateFeatures(Map.of(feature, new FeatureUpdate(version, way)), new UpdateFeaturesOptions()).all().get();
    }

    private static TopicPartition moveToFirstBroker(Admin admin, String topic) throws Exception {
        var partition = new TopicPartition(topic, 0);
        ScriptTopics.reassign(admin, partition, List.of(1, 2, 3));
        Await.until(() -> {
            admin.electLeaders(ElectionType.PREFERRED, Set.of(partition)).partitions().get();
            var state = admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic).partitions().get(0);
            Await.require(state.leader() != null && state.leader().id() == 1, "broker 1 leads " + topic);
            Await.require(state.isr().size() == Cluster.BROKERS.size(), "every replica of " + topic + " is in sync");
        });
        return partition;
    }
}
