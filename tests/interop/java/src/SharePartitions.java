import java.io.IOException;
import java.util.ArrayList;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.server.share.SharePartitionKey;
import org.apache.kafka.server.share.fetch.InFlightBatch;
import org.apache.kafka.server.share.fetch.InFlightState;

import kafka.server.KafkaRaftServer;

/** No request returns the states of a share group's records, so they are read from the leader's memory. */
final class SharePartitions {
    static final String QUERY = "share ";
    /** Follows a state that the share coordinator hasn't confirmed yet. */
    static final String SAVING = " (saving)";

    private SharePartitions() {}

    /** What the leader knows about a consumer's group, and what the share coordinator has saved. */
    static Map<String, String> facts(Cluster cluster, Admin admin, ScriptShareConsumer member, TopicPartition partition)
        throws IOException, ExecutionException, InterruptedException {
        String name = "group " + member.line.option("group").orElseThrow(), id = member.groupId();
        String states = describe(cluster, id, partition);
        var saved = admin.listShareGroupOffsets(Map.of(id, new ListShareGroupOffsetsSpec()))
            .partitionsToOffsetInfo(id).get().get(partition);
        return Map.of(name + " records", states,
            name + " saved", saved == null ? "-" : "start " + saved.startOffset() + ", lag " + saved.lag().orElse(-1L));
    }

    /** Such as `start 2, 2 acquired/1, 3 archived/5`. It is `?` until a fetch has made the leader load the state. */
    static String describe(Cluster cluster, String groupId, TopicPartition partition) throws IOException {
        for (Machine broker : cluster.brokers()) {
            String state = broker.isUp() ? broker.metric(QUERY + groupId + " " + partition) : "";
            if (!state.isEmpty()) {
                return state;
            }
        }
        return "?";
    }

    /** Runs in the broker's process. */
    static String answer(KafkaRaftServer server, String query) {
        var cache = Internals.field(server, "broker", "value", "sharePartitionManager", "partitionCache", "partitions");
        for (var entry : ((Map<?, ?>) cache).entrySet()) {
            var key = (SharePartitionKey) entry.getKey();
            if (query.equals(QUERY + key.groupId() + " " + key.topicIdPartition().topicPartition())) {
                return states(entry.getValue());
            }
        }
        return "";
    }

    /** Leaves out records that have never been delivered. */
    private static String states(Object partition) {
        long start = (Long) Internals.field(partition, "startOffset");
        var states = new ArrayList<String>();
        states.add("start " + start);
        for (Object cached : ((Map<?, ?>) Internals.field(partition, "cachedState")).values()) {
            var batch = (InFlightBatch) cached;
            var shared = (InFlightState) Internals.field(batch, "batchState");
            for (long offset = Math.max(start, batch.firstOffset()); offset <= batch.lastOffset(); offset++) {
                var record = shared == null ? batch.offsetState().get(offset) : shared;
                if (record.deliveryCount() > 0) {
                    String state = record.state().name().toLowerCase(Locale.ROOT);
                    String saving = record.hasOngoingStateTransition() ? SAVING : "";
                    states.add(offset + " " + state + "/" + record.deliveryCount() + saving);
                }
            }
        }
        return String.join(", ", states);
    }
}
