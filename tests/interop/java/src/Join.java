import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Joins orders with payments by key, with a table for each partition. The program restarts between the rounds.
 *
 * @param partitioner librdkafka's, which then sends the payments, or `java`
 */
record Join(String name, int orderPartitions, int paymentPartitions, String partitioner, List<Round> rounds) {
    /** Each record is `key:value`. */
    record Round(List<String> orders, List<String> payments) {}

    private static final int KEYS = 60;

    static final List<Join> CASES = List.of(
        new Join("alike", 6, 6, "java", twoRounds()),
        new Join("half-as-many", 6, 3, "java", twoRounds()),
        new Join("one-more", 3, 4, "java", twoRounds()),
        new Join("librdkafka-crc32", 6, 6, "consistent_random", twoRounds()),
        new Join("librdkafka-murmur2", 6, 6, "murmur2_random", twoRounds()));

    /** A key's order comes before the restart and its payment after it, or the other way round, or both after it. */
    private static List<Round> twoRounds() {
        var before = new Round(new ArrayList<>(), new ArrayList<>());
        var after = new Round(new ArrayList<>(), new ArrayList<>());
        for (int key = 0; key < KEYS; key++) {
            (key % 3 == 0 ? before : after).orders.add("k" + key + ":order");
            (key % 3 == 1 ? before : after).payments.add("k" + key + ":paid");
            if (key % 12 == 0) {
                before.orders.add("k" + key + ":changed");
            }
        }
        return List.of(before, after);
    }

    Map<String, List<String>> run(String address) throws Exception {
        var clients = new Clients(address);
        clients.create(Map.of(topic("orders"), Map.of()), orderPartitions);
        clients.create(Map.of(topic("payments"), Map.of()), paymentPartitions);
        clients.create(Map.of(topic("joined"), Map.of()), 1);
        for (Round round : rounds) {
            send(clients, topic("orders"), round.orders);
            if (partitioner.equals("java")) {
                send(clients, topic("payments"), round.payments);
            } else {
                sendWithLibrdkafka(address, topic("payments"), round.payments);
            }
            send(clients, topic("joined"), join(address, round.orders.size() + round.payments.size()));
        }
        // Kafka doesn't order records across partitions.
        return Map.of("joined", Pipelines.stored(clients, topic("joined")).stream().sorted().toList());
    }

    private String topic(String role) {
        return name + "-" + role;
    }

    /** Rebuilds the tables from everything before the committed offsets, and then handles so many new records. */
    private List<String> join(String address, int count) {
        var tables = new HashMap<TopicPartition, Map<String, String>>();
        var resumeAt = new HashMap<TopicPartition, Long>();
        var results = new ArrayList<String>();
        try (var consumer = Pipelines.consumer(address, name)) {
            consumer.subscribe(List.of(topic("orders"), topic("payments")), new ConsumerRebalanceListener() {
                @Override
                public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
                    partitions.forEach(partition -> resumeAt.put(partition, consumer.position(partition)));
                    consumer.seekToBeginning(partitions);
                }

                @Override
                public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
                    partitions.forEach(tables::remove);
                }
            });
            var waiting = new ArrayList<ConsumerRecord<String, String>>();
            while (waiting.size() < count || resumeAt.keySet().stream().anyMatch(
                partition -> consumer.position(partition) < resumeAt.get(partition))) {
                for (var record : consumer.poll(Duration.ofMillis(100))) {
                    if (record.offset() < resumeAt.get(new TopicPartition(record.topic(), record.partition()))) {
                        table(tables, record.topic(), record.partition()).put(record.key(), record.value());
                    } else {
                        waiting.add(record);
                    }
                }
            }
            for (var record : waiting) {
                table(tables, record.topic(), record.partition()).put(record.key(), record.value());
                String order = table(tables, topic("orders"), record.partition()).get(record.key());
                String payment = table(tables, topic("payments"), record.partition()).get(record.key());
                if (order != null && payment != null) {
                    results.add(record.key() + ":" + order + "," + payment);
                }
            }
            consumer.commitSync();
        }
        return results;
    }

    private static Map<String, String> table(Map<TopicPartition, Map<String, String>> tables, String topic, int index) {
        return tables.computeIfAbsent(new TopicPartition(topic, index), partition -> new HashMap<>());
    }

    private static void send(Clients clients, String topic, List<String> records) {
        try (var producer = clients.producer(Map.of())) {
            for (String record : records) {
                String[] fields = record.split(":");
                producer.send(new ProducerRecord<>(topic, fields[0].getBytes(), fields[1].getBytes()));
            }
        }
    }

    private void sendWithLibrdkafka(String address, String topic, List<String> records) throws Exception {
        var kcat = new ProcessBuilder("kcat", "-P", "-b", address, "-t", topic, "-K:", "-Xpartitioner=" + partitioner)
            .redirectError(ProcessBuilder.Redirect.INHERIT).start();
        try (var input = kcat.outputWriter()) {
            input.write(String.join("\n", records) + "\n");
        }
        if (kcat.waitFor() != 0) {
            throw new Verb.Wrong("kcat couldn't send to " + topic);
        }
    }
}
