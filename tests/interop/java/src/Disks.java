import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.BrokerRegistrationChangeRecord;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.apache.kafka.metadata.PartitionRegistration;

/** What lies on the disks of a cluster, also of a machine that is down. */
final class Disks {
    private Disks() {}

    /** What the metadata log says of a topic's first partition, and of the brokers. */
    record Metadata(PartitionRegistration partition, long ledSinceMs, Set<Integer> fenced) {}

    private interface Each {
        void take(Record record, int epoch, long timestampMs) throws IOException;
    }

    /** Reads it from the controller that has most of it. */
    static Metadata metadata(Cluster cluster, String topic) throws IOException {
        Path longest = null;
        for (Machine controller : cluster.controllers()) {
            Path log = controller.data.resolve("__cluster_metadata-0");
            longest = longest == null || sizeBytes(log) > sizeBytes(longest) ? log : longest;
        }
        return read(longest, topic);
    }

    private static Metadata read(Path log, String topic) throws IOException {
        var fenced = new TreeSet<Integer>();
        Uuid[] id = {null};
        PartitionRegistration[] partition = {null};
        long[] ledSince = {0};
        each(log, (record, epoch, timestamp) -> {
            var bytes = new ByteBufferAccessor(record.value());
            var message = MetadataRecordSerde.INSTANCE.read(bytes, record.valueSize()).message();
            if (message instanceof RegisterBrokerRecord broker && broker.fenced()) {
                fenced.add(broker.brokerId());
            } else if (message instanceof BrokerRegistrationChangeRecord change && change.fenced() > 0) {
                fenced.add(change.brokerId());
            } else if (message instanceof BrokerRegistrationChangeRecord change && change.fenced() < 0) {
                fenced.remove(change.brokerId());
            } else if (message instanceof TopicRecord named && named.name().equals(topic)) {
                id[0] = named.topicId();
            } else if (message instanceof PartitionRecord created && created.topicId().equals(id[0])
                && created.partitionId() == 0) {
                partition[0] = new PartitionRegistration(created);
            } else if (message instanceof PartitionChangeRecord change && change.topicId().equals(id[0])
                && change.partitionId() == 0) {
                int before = partition[0].leaderEpoch;
                partition[0] = partition[0].merge(change);
                ledSince[0] = partition[0].leaderEpoch == before ? ledSince[0] : timestamp;
            }
        });
        return new Metadata(partition[0], ledSince[0], fenced);
    }

    /**
     * The records of a replica of a topic's first partition: offset, key and value, and the leader epoch. What lies
     * before the log start is on the disk until its segment goes, and no part of the log.
     */
    static List<String> records(Machine broker, String topic, long logStart) throws IOException {
        var records = new ArrayList<String>();
        each(broker.data.resolve(topic + "-0"), (record, epoch, timestamp) -> {
            if (record.offset() >= logStart) {
                records.add(record.offset() + " " + text(record.key()) + "=" + text(record.value()) + " e" + epoch);
            }
        });
        return records;
    }

    /** One entry per offset: a value or a marker, with the producer epoch if it is part of a transaction. */
    static List<String> entries(Machine broker, TopicPartition partition) throws IOException {
        var entries = new ArrayList<String>();
        for (File file : segments(broker.data.resolve(partition.toString()))) {
            // A follower that was down while records were deleted starts again at the leader's log start.
            int baseOffset = Integer.parseInt(file.getName().replace(".log", ""));
            entries.addAll(Collections.nCopies(Math.max(0, baseOffset - entries.size()), "deleted"));
            var segment = MemoryRecords.readableRecords(ByteBuffer.wrap(Files.readAllBytes(file.toPath())));
            for (var batch : segment.batches()) {
                for (Record record : batch) {
                    String entry =
                        batch.isControlBatch() ? ControlRecordType.parse(record.key()).name() : text(record.value());
                    entries.add(batch.isTransactional() ? entry + "/" + batch.producerEpoch() : entry);
                }
            }
        }
        return entries;
    }

    /** The machine loses power: of what it had not flushed, only what lies below this offset stays. */
    static void losePower(Machine broker, String topic, long keep) throws IOException {
        List<File> files = segments(broker.data.resolve(topic + "-0"));
        try (var last = FileRecords.open(files.get(files.size() - 1))) {
            for (var batch : last.batches()) {
                if (batch.baseOffset() >= keep) {
                    last.truncateTo(batch.position());
                    return;
                }
            }
        }
    }

    private static void each(Path log, Each each) throws IOException {
        for (File file : segments(log)) {
            var segment = FileRecords.open(file, false);
            try {
                for (var batch : segment.batches()) {
                    if (!batch.isControlBatch()) {
                        for (Record record : batch) {
                            each.take(record, batch.partitionLeaderEpoch(), batch.maxTimestamp());
                        }
                    }
                }
            } finally {
                // `close` would cut the file where it ended when it was opened.
                segment.closeHandlers();
            }
        }
    }

    private static List<File> segments(Path log) throws IOException {
        if (!Files.isDirectory(log)) {
            return List.of();
        }
        try (var files = Files.list(log)) {
            return files.filter(file -> file.toString().endsWith(".log")).sorted().map(Path::toFile).toList();
        }
    }

    private static long sizeBytes(Path log) throws IOException {
        return segments(log).stream().mapToLong(File::length).sum();
    }

    private static String text(ByteBuffer bytes) {
        return bytes == null ? "null" : StandardCharsets.UTF_8.decode(bytes).toString();
    }
}
