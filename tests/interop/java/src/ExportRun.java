import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** An export on a new broker. Its topics have one partition each. */
final class ExportRun implements AutoCloseable {
    /** The same for every cluster, as with Apache's Docker image. */
    private static final String CLUSTER_ID = "MDEyMzQ1Njc4OWFiY2RlZg";

    final Admin admin;
    private final Export export;
    private final Broker broker;
    private final KafkaProducer<String, String> producer;

    ExportRun(Export export, Path data) throws IOException {
        this.export = export;
        Broker.format(data, CLUSTER_ID);
        broker = new Broker(data, Map.of("group.initial.rebalance.delay.ms", "0"));
        export.useAddress(broker.address);
        Map<String, Object> client = Map.of("bootstrap.servers", broker.address);
        admin = Admin.create(client);
        producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer());
        try (Stream<Path> files = Files.list(export.folder.resolve("configuration"))) {
            for (Path file : files.filter(it -> it.getFileName().toString().startsWith("consumer-")).toList()) {
                // Streams doesn't leave its group, so a restart waits for this long.
                Files.writeString(file, "session.timeout.ms=10000\n", StandardOpenOption.APPEND);
            }
        }
    }

    /** Returns once the topics exist. */
    Process start(int instance) throws Exception {
        Process process = export.start("-Dreplicas=1", "-Dinstance=" + instance);
        Await.until(() -> {
            String printed = export.printed(process);
            Exports.require(process.isAlive(), export.folder + " ended:\n" + printed);
            Await.require(printed.contains("Running on the existing topics"), "a start of " + export.folder);
        });
        return process;
    }

    /** As Ctrl+C does. */
    static void stop(Process process) {
        process.destroy();
        process.onExit().join();
    }

    void send(String topic, long timestamp, String key, String value) throws Exception {
        producer.send(new ProducerRecord<>(topic, null, timestamp, key, value)).get();
    }

    /** Until each group has committed all of the topic. */
    void awaitCommitted(String topic, List<String> groups) throws Exception {
        var partition = new TopicPartition(topic, 0);
        long end = admin.listOffsets(Map.of(partition, OffsetSpec.latest())).partitionResult(partition).get().offset();
        for (String group : groups) {
            Await.until(() -> {
                var offsets = admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get();
                var committed = offsets.get(partition);
                Await.require(committed != null && committed.offset() == end, "a commit by " + group);
            });
        }
    }

    /** Until the topic has a record with this key. */
    void awaitKey(String topic, String key) throws Exception {
        Await.until(() -> Await.require(!values(topic, key).isEmpty(), key + " in " + topic));
    }

    /** The committed values of a key, oldest first. */
    List<String> values(String topic, String key) {
        var partition = new TopicPartition(topic, 0);
        Map<String, Object> settings = Map.of("bootstrap.servers", broker.address, "isolation.level", "read_committed",
            "auto.offset.reset", "earliest", "fetch.max.wait.ms", 10);
        List<String> values = new ArrayList<>();
        try (var reader = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            reader.assign(List.of(partition));
            long end = reader.endOffsets(List.of(partition)).get(partition);
            while (reader.position(partition) < end) {
                for (ConsumerRecord<String, String> record : reader.poll(Duration.ofMillis(100))) {
                    if (key.equals(record.key())) {
                        values.add(record.value());
                    }
                }
            }
        }
        return values;
    }

    @Override
    public void close() {
        export.close();
        producer.close();
        admin.close();
        broker.close();
    }
}
