import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** The remote tier: Kafka's own `LocalTieredStorage`, in a folder that a cluster's brokers share. */
final class RemoteStore {
    static final String ENABLE = "remote.log.storage.system.enable";

    private final Path online;
    private final Path offline;

    RemoteStore(Path parent) {
        online = parent.toAbsolutePath().resolve("kafka-tiered-storage");
        offline = online.resolveSibling("offline-storage");
    }

    /** These have no effect without {@link #ENABLE}. */
    Map<String, String> brokerSettings() {
        return Map.of(
            "remote.log.storage.manager.class.name", "org.apache.kafka.server.log.remote.storage.LocalTieredStorage",
            "remote.log.metadata.manager.listener.name", "PLAINTEXT",
            "rsm.config.dir", online.getParent().toString(),
            "rlmm.config.remote.log.metadata.topic.num.partitions", "1");
    }

    /** Puts a file in the folder's place, so that every copy, read and deletion fails. */
    void stop() throws IOException {
        Files.move(online, offline);
        Files.createFile(online);
    }

    void start() throws IOException {
        if (Files.exists(offline)) {
            Files.delete(online);
            Files.move(offline, online);
        }
    }

    /** The first and last offset of each stored segment, in order. */
    List<String> segments(TopicPartition partition) throws IOException {
        var segments = new ArrayList<String>();
        try (var files = Files.walk(Files.exists(offline) ? offline : online)) {
            var logs = files.filter(file -> file.toString().endsWith(".log"))
                .filter(file -> file.getParent().getFileName().toString().startsWith(partition + "-"));
            for (Path log : logs.sorted().toList()) {
                var records = MemoryRecords.readableRecords(ByteBuffer.wrap(Files.readAllBytes(log)));
                segments.add(records.firstBatch().baseOffset() + "-" + records.lastBatch().orElseThrow().lastOffset());
            }
        }
        return segments;
    }
}
