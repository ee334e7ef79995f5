import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.IntegerDeserializer;
import org.apache.kafka.common.serialization.IntegerSerializer;

/** Kafka's Java clients against `kafka-lab serve`. Each check has its own cluster, in which broker 1 leads `orders`. */
record ServedClients(LabServer lab) {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private interface Check {
        void run(ServedClients clients) throws Exception;
    }

    /** The argument is the lab's program. */
    public static void main(String[] words) {
        Verb.runAndExit(() -> {
            check(words[0], "both group protocols survive the leader's crash", ServedClients::failover);
            check(words[0], "transactions commit and abort, with every codec", ServedClients::transactions);
            check(words[0], "an unclean election truncates what was read", ServedClients::truncation);
        });
    }

    private static void check(String program, String claim, Check check) throws Exception {
        try (var lab = new LabServer(program)) {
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
            var classic = consumer(Map.of("group.id", "classic"));
            var modern = consumer(Map.of("group.id", "modern", "group.protocol", "consumer"))) {
            var consumers = List.of(classic, modern);
            consumers.forEach(consumer -> consumer.subscribe(List.of(ORDERS.topic())));
            for (int start : List.of(0, 500)) {
                if (start > 0) {
                    lab.command("crash 1");
                }
                send(producer, range(start, start + 500));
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
            lab.command("stop 2");
            try (var admin = Admin.create(Map.of("bootstrap.servers", lab.address))) {
                Await.until(() -> Await.require(admin.describeCluster().nodes().get().size() == 2, "broker 2 stops"));
            }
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

    private KafkaProducer<Integer, Integer> producer(Map<String, Object> settings) {
        var config = new HashMap<>(settings);
        config.put("bootstrap.servers", lab.address);
        return new KafkaProducer<>(config, new IntegerSerializer(), new IntegerSerializer());
    }

    private KafkaConsumer<Integer, Integer> consumer(Map<String, Object> settings) {
        var config = new HashMap<String, Object>(
            Map.of("bootstrap.servers", lab.address, "auto.offset.reset", "earliest", "enable.auto.commit", false));
        config.putAll(settings);
        return new KafkaConsumer<>(config, new IntegerDeserializer(), new IntegerDeserializer());
    }

    private static List<Integer> range(int start, int end) {
        return IntStream.range(start, end).boxed().toList();
    }

    private static void send(KafkaProducer<Integer, Integer> producer, List<Integer> values) throws Exception {
        for (var sent : values.stream().map(it -> producer.send(new ProducerRecord<>(ORDERS.topic(), it))).toList()) {
            sent.get();
        }
    }

    private static void expectRecords(KafkaConsumer<Integer, Integer> consumer, List<Integer> values) throws Exception {
        var read = new ArrayList<Integer>();
        Await.until(() -> {
            consumer.poll(Duration.ofSeconds(5)).forEach(record -> read.add(record.value()));
            Await.require(read.size() >= values.size(), values.size() + " records");
        });
        expect(values, read);
    }

    private static void expect(Object expected, Object actual) {
        if (!expected.equals(actual)) {
            throw new Verb.Wrong("expected " + expected + ", found " + actual);
        }
    }
}
