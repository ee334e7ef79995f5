import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.IntegerDeserializer;
import org.apache.kafka.common.serialization.IntegerSerializer;

/** Kafka's Java clients against `kafka-lab serve`. Each check has its own cluster, in which broker 1 leads `orders`. */
record ServedClients(LabServer lab) {
    static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    interface Check {
        void run(ServedClients clients) throws Exception;
    }

    /** Arguments: the lab's program, and the version that the clients must have. */
    public static void main(String[] words) {
        Verb.runAndExit(() -> {
            expect(words[1], clientVersion());
            check(words[0], "both group protocols survive the leader's crash", ServedClients::failover);
            check(words[0], "transactions commit and abort, with every codec", ServedClients::transactions);
            check(words[0], "an unclean election truncates what was read", ServedClients::truncation);
            check(words[0], "a share consumer gets a released record again, also from a new leader",
                ServedClients::redelivery);
            check(words[0], "a consumer with client.rack reads from its own zone", ServedClients::ownZone,
                "tests/interop/clients/zones.lab");
        });
    }

    private static String clientVersion() throws IOException {
        var properties = new Properties();
        try (var file = KafkaProducer.class.getResourceAsStream("/kafka/kafka-version.properties")) {
            properties.load(file);
        }
        return properties.getProperty("version");
    }

    static void check(String program, String claim, Check check, String... script) throws Exception {
        try (var lab = new LabServer(program, script)) {
            try (var admin = Admin.create(Map.of("bootstrap.servers", lab.address))) {
                var topic = new NewTopic(ORDERS.topic(), Map.of(0, List.of(1, 2)));
                topic.configs(Map.of("unclean.leader.election.enable", "true"));
                admin.createTopics(List.of(topic)).all().get();
            }
            check.run(new ServedClients(lab));
        }
        Verb.say("Java: " + claim);
    }

    private void failover() throws Exception {
        try (var producer = producer(Map.of());
            var classic = consumer(Map.of("group.id", "classic", "group.protocol", "classic"));
            var modern = consumer(Map.of("group.id", "modern", "group.protocol", "consumer"))) {
            var consumers = List.of(classic, modern);
            consumers.forEach(consumer -> consumer.subscribe(List.of(ORDERS.topic())));
            for (int start : List.of(0, 500)) {
                send(producer, range(start, start + 250));
                if (start > 0) {
                    // Those records are acknowledged but unread, so the next leader must have them.
                    lab.command("crash 1");
                }
                send(producer, range(start + 250, start + 500));
                for (var consumer : consumers) {
                    expectRecords(consumer, range(start, start + 500));
                    consumer.commitSync();
                    expect(start + 500L, consumer.committed(Set.of(ORDERS)).get(ORDERS).offset());
                }
            }
        }
    }

    private void transactions() throws Exception {
        try (var consumer = consumer(Map.of("group.id", "billing", "isolation.level", "read_committed"))) {
            consumer.assign(List.of(ORDERS));
            consumer.seek(ORDERS, 0);
            for (String codec : List.of("none", "gzip", "snappy", "lz4", "zstd")) {
                try (var producer = producer(Map.of("transactional.id", "pay", "compression.type", codec))) {
                    producer.initTransactions();
                    producer.beginTransaction();
                    send(producer, range(-50, 0));
                    producer.abortTransaction();
                    producer.beginTransaction();
                    send(producer, range(0, 50));
                    var offsets = Map.of(ORDERS, new OffsetAndMetadata(consumer.position(ORDERS), codec));
                    producer.sendOffsetsToTransaction(offsets, consumer.groupMetadata());
                    producer.commitTransaction();
                    expectRecords(consumer, range(0, 50));
                    expect(offsets, consumer.committed(Set.of(ORDERS)));
                }
            }
        }
    }

    private void truncation() throws Exception {
        try (var producer = producer(Map.of()); var consumer = consumer(Map.of("auto.offset.reset", "none"))) {
            send(producer, range(0, 10));
            stop(2);
            send(producer, range(10, 20));
            consumer.assign(List.of(ORDERS));
            consumer.seek(ORDERS, 0);
            expectRecords(consumer, range(0, 20));
            lab.command("crash 1\nstart 2");
            consumer.poll(Await.TIMEOUT);
            throw new Verb.Wrong("the consumer didn't notice the truncation");
        } catch (LogTruncationException truncated) {
            expect(10L, truncated.divergentOffsets().get(ORDERS).offset());
        }
    }

    private void redelivery() throws Exception {
        var config = Map.<String, Object>of(
            "bootstrap.servers", lab.address, "group.id", "workers", "share.acknowledgement.mode", "explicit");
        try (var producer = producer(Map.of());
            var admin = Admin.create(Map.of("bootstrap.servers", lab.address));
            var worker = new KafkaShareConsumer<>(config, new IntegerDeserializer(), new IntegerDeserializer())) {
            send(producer, range(0, 3));
            admin.alterShareGroupOffsets("workers", Map.of(ORDERS, 0L)).all().get();
            worker.subscribe(List.of(ORDERS.topic()));
            expect(Map.of(0, 1, 1, 1, 2, 1), deliveryCounts(worker));
            expect(Map.of(1, 2), deliveryCounts(worker));
            lab.command("reassign 2,3 partition=" + ORDERS);
            Await.until(() -> {
                var topic = admin.describeTopics(List.of(ORDERS.topic())).allTopicNames().get().get(ORDERS.topic());
                Await.require(topic.partitions().get(0).leader().id() == 2, "broker 2 leads");
            });
            expect(Map.of(1, 3), deliveryCounts(worker));
        }
    }

    /** Polls once, then accepts record 0, releases record 1 and rejects record 2. */
    private static Map<Integer, Integer> deliveryCounts(KafkaShareConsumer<Integer, Integer> worker) {
        var types = List.of(AcknowledgeType.ACCEPT, AcknowledgeType.RELEASE, AcknowledgeType.REJECT);
        var counts = new HashMap<Integer, Integer>();
        for (var record : worker.poll(Await.TIMEOUT)) {
            counts.put(record.value(), record.deliveryCount().orElseThrow().intValue());
            worker.acknowledge(record, types.get(record.value()));
        }
        expect(List.of(Optional.empty()), List.copyOf(worker.commitSync().values()));
        return counts;
    }

    private void ownZone() throws Exception {
        try (var producer = producer(Map.of()); var consumer = consumer(Map.of("client.rack", "b"))) {
            send(producer, range(0, 2_000));
            consumer.assign(List.of(ORDERS));
            expectRecords(consumer, range(0, 2_000));
            expect(List.of("node-2"), busyNodes(consumer));
            stop(2);
            send(producer, range(2_000, 4_000));
            expectRecords(consumer, range(2_000, 4_000));
            expect(List.of("node-1", "node-2"), busyNodes(consumer));
        }
    }

    /** The brokers that have sent it more than metadata, by the client's own count. */
    private static List<String> busyNodes(KafkaConsumer<?, ?> consumer) {
        return consumer.metrics().values().stream()
            .filter(it -> it.metricName().group().equals("consumer-node-metrics"))
            .filter(it -> it.metricName().name().equals("incoming-byte-total") && (double) it.metricValue() > 15_000)
            .map(it -> it.metricName().tags().get("node-id")).sorted().toList();
    }

    private void stop(int broker) throws Exception {
        lab.command("stop " + broker);
        try (var admin = Admin.create(Map.of("bootstrap.servers", lab.address))) {
            Await.until(() -> Await.require(admin.describeCluster().nodes().get().size() == 2, "a broker stops"));
        }
    }

    KafkaProducer<Integer, Integer> producer(Map<String, Object> settings) {
        var config = new HashMap<>(settings);
        config.put("bootstrap.servers", lab.address);
        return new KafkaProducer<>(config, new IntegerSerializer(), new IntegerSerializer());
    }

    KafkaConsumer<Integer, Integer> consumer(Map<String, Object> settings) {
        var config = new HashMap<String, Object>(
            Map.of("bootstrap.servers", lab.address, "auto.offset.reset", "earliest", "enable.auto.commit", false));
        config.putAll(settings);
        return new KafkaConsumer<>(config, new IntegerDeserializer(), new IntegerDeserializer());
    }

    static List<Integer> range(int start, int end) {
        return IntStream.range(start, end).boxed().toList();
    }

    static void send(KafkaProducer<Integer, Integer> producer, List<Integer> values) throws Exception {
        for (var sent : values.stream().map(it -> producer.send(new ProducerRecord<>(ORDERS.topic(), it))).toList()) {
            sent.get();
        }
    }

    static void expectRecords(KafkaConsumer<Integer, Integer> consumer, List<Integer> values) throws Exception {
        var read = new ArrayList<Integer>();
        Await.until(() -> {
            consumer.poll(Duration.ofSeconds(5)).forEach(record -> read.add(record.value()));
            Await.require(read.size() >= values.size(), values.size() + " records");
        });
        expect(values, read);
    }

    static void expect(Object expected, Object actual) {
        if (!expected.equals(actual)) {
            throw new Verb.Wrong("expected " + expected + ", found " + actual);
        }
    }
}
