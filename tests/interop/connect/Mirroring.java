import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Exit;
import org.apache.kafka.connect.mirror.MirrorMaker;
import org.apache.kafka.connect.mirror.RemoteClusterUtils;

/** MirrorMaker 2 copies a topic from one served cluster to another, and a group fails over to the copy (KIP-545). */
record Mirroring(ServedClients primary, ServedClients backup) {
    private static final String GROUP = "billing";
    private static final TopicPartition COPY = new TopicPartition("primary." + ServedClients.ORDERS.topic(), 0);
    /** The primary's first records are deleted, so that a record has different offsets in the two clusters. */
    private static final int LOG_START = 40;
    private static final int COMMITTED = 100;
    private static final int LOG_END = 200;

    /** The argument is `kafka-lab`. */
    public static void main(String[] words) {
        // On Ctrl-C, the shutdown hook would wait for brokers that have already gone.
        Exit.setShutdownHookAdder((name, hook) -> {});
        Verb.runAndExit(() -> ServedClients.check(words[0], "a group resumes on MirrorMaker's copy", primary -> {
            try (var backup = new LabServer(words[0])) {
                new Mirroring(primary, new ServedClients(backup)).run();
            }
        }));
    }

    private void run() throws Exception {
        produce(0, COMMITTED);
        try (var admin = Admin.create(Map.of("bootstrap.servers", primary.lab().address))) {
            admin.deleteRecords(Map.of(ServedClients.ORDERS, RecordsToDelete.beforeOffset(LOG_START))).all().get();
        }
        consumeInGroup(primary, ServedClients.ORDERS, LOG_START, COMMITTED);
        var mirrorMaker = new MirrorMaker(config());
        mirrorMaker.start();
        try (var consumer = backup.consumer(Map.of("allow.auto.create.topics", false))) {
            consumer.assign(List.of(COPY));
            ServedClients.expectRecords(consumer, ServedClients.range(LOG_START, COMMITTED));
            awaitTranslatedOffset(COMMITTED - LOG_START);
            produce(COMMITTED, LOG_END);
            consumeInGroup(backup, COPY, COMMITTED, LOG_END);
        } finally {
            mirrorMaker.stop();
        }
    }

    private Map<String, String> config() {
        var config = new HashMap<>(Map.of(
            "clusters", "primary,backup",
            "primary.bootstrap.servers", primary.lab().address,
            "backup.bootstrap.servers", backup.lab().address,
            "primary->backup.enabled", "true",
            "sync.group.offsets.enabled", "true",
            // These three default to a minute. The last record's offset sync waits for the flush.
            "sync.group.offsets.interval.seconds", "1",
            "emit.checkpoints.interval.seconds", "1",
            "backup.offset.flush.interval.ms", "1000"));
        // Scanning the class path is slow, and MirrorMaker would do it three times.
        List.of("", "primary.", "backup.").forEach(prefix -> config.put(prefix + "plugin.discovery", "service_load"));
        return config;
    }

    /** Earlier translations may be lower: they are only exact once the last record's offset sync has arrived. */
    private void awaitTranslatedOffset(long offset) throws Exception {
        var config = Map.<String, Object>of("bootstrap.servers", backup.lab().address);
        var expected = Map.of(COPY, new OffsetAndMetadata(offset));
        try (var admin = Admin.create(config)) {
            Await.until(() -> {
                var committed = admin.listConsumerGroupOffsets(GROUP).partitionsToOffsetAndMetadata().get();
                Await.require(committed.equals(expected), "the group commits " + expected + ", not " + committed);
            });
        }
        Await.until(() -> {
            var checkpoints = RemoteClusterUtils.translateOffsets(config, "primary", GROUP, Duration.ofSeconds(5));
            Await.require(checkpoints.equals(expected), "a checkpoint of " + expected + ", not " + checkpoints);
        });
    }

    private void produce(int start, int end) throws Exception {
        try (var producer = primary.producer(Map.of())) {
            ServedClients.send(producer, ServedClients.range(start, end));
        }
    }

    private static void consumeInGroup(ServedClients cluster, TopicPartition partition, int start, int end)
        throws Exception {
        try (var consumer = cluster.consumer(Map.of("group.id", GROUP))) {
            consumer.subscribe(List.of(partition.topic()));
            ServedClients.expectRecords(consumer, ServedClients.range(start, end));
            consumer.commitSync();
        }
    }
}
