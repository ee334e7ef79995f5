import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** A benchmark's traffic: records of 100 bytes, in three partitions with three replicas. Times are in seconds. */
record Workload(String address, String topic, Map<TopicPartition, Long> positions) {
    private static final int PARTITIONS = 3;
    private static final byte[] VALUE = new byte[100];

    static Workload create(String address, String topic, Map<String, String> settings) throws Exception {
        var workload = new Workload(address, topic, new HashMap<>());
        var configs = new HashMap<>(settings);
        configs.put("min.insync.replicas", "2");
        try (var admin = workload.admin()) {
            admin.createTopics(List.of(new NewTopic(topic, PARTITIONS, (short) 3).configs(configs))).all().get();
            for (int index = 0; index < PARTITIONS; index++) {
                var partition = new TopicPartition(topic, index);
                Await.until(() -> admin.listOffsets(Map.of(partition, OffsetSpec.latest())).all().get());
                workload.positions.put(partition, 0L);
            }
        }
        return workload;
    }

    double produce(String clientId, int records) throws Exception {
        var failure = new AtomicReference<Exception>();
        try (var producer = producer(clientId, 5)) {
            long started = System.nanoTime();
            for (int sent = 0; sent < records; sent++) {
                producer.send(new ProducerRecord<>(topic, VALUE), (done, error) -> failure.compareAndSet(null, error));
            }
            producer.flush();
            if (failure.get() != null) {
                throw failure.get();
            }
            return ServeBench.secondsSince(started);
        }
    }

    double produceOneByOne(int records) throws Exception {
        try (var producer = producer("one-by-one", 0)) {
            producer.send(new ProducerRecord<>(topic, VALUE)).get();
            long started = System.nanoTime();
            for (int sent = 0; sent < records; sent++) {
                producer.send(new ProducerRecord<>(topic, VALUE)).get();
            }
            return ServeBench.secondsSince(started);
        }
    }

    /** Reads on from the previous consumer, and commits in a group with the client's name. */
    double consume(String clientId, int records) {
        var settings = Map.<String, Object>of("bootstrap.servers", address, "client.id", clientId, "group.id", clientId,
            "enable.auto.commit", false, "auto.offset.reset", "none", "fetch.max.wait.ms", 10);
        try (var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(positions.keySet());
            consumer.committed(positions.keySet());
            positions.forEach(consumer::seek);
            long started = System.nanoTime();
            for (int read = 0; read != records;) {
                int count = consumer.poll(Duration.ofSeconds(30)).count();
                if (count == 0) {
                    throw new Verb.Wrong(clientId + " read " + read + " records instead of " + records);
                }
                read += count;
            }
            double seconds = ServeBench.secondsSince(started);
            consumer.commitSync();
            positions.replaceAll((partition, before) -> consumer.position(partition));
            return seconds;
        }
    }

    void deleteRecords() throws Exception {
        try (var admin = admin()) {
            for (var position : positions.entrySet()) {
                var deleted = admin.deleteRecords(Map.of(position.getKey(), RecordsToDelete.beforeOffset(-1)));
                position.setValue(deleted.lowWatermarks().get(position.getKey()).get().lowWatermark());
            }
        }
    }

    private Admin admin() {
        return Admin.create(Map.of("bootstrap.servers", address));
    }

    private KafkaProducer<byte[], byte[]> producer(String clientId, int lingerMs) {
        var settings = Map.<String, Object>of(
            "bootstrap.servers", address, "client.id", clientId, "acks", "all", "linger.ms", lingerMs);
        return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }
}
