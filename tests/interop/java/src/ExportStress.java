import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** An export starts on a backlog. Records keep coming while a second instance joins, and while the first is killed. */
final class ExportStress {
    private static final int KEYS = 100;
    private static final long MINUTE_MS = 60_000;

    private final Export export;
    private final Map<String, Object> client;
    /** The start of a minute that is later than the samples. */
    private final long start = (System.currentTimeMillis() / MINUTE_MS + 1) * MINUTE_MS;
    private int sent;

    ExportStress(Export export, String address) {
        this.export = export;
        client = Map.of("bootstrap.servers", address);
    }

    String countClicks() throws Exception {
        IntFunction<ProducerRecord<String, String>> click = number -> record("clicks", start, number % KEYS, "click");
        run("counter", 60_000, click);
        int clicks = sent;
        send(KEYS, number -> record("clicks", start + 3 * MINUTE_MS, number % KEYS, "later"));
        List<ConsumerRecord<String, String>> results = new ArrayList<>();
        try (var reader = reader("counts")) {
            Await.until(() -> {
                read(reader).stream().filter(it -> it.key().endsWith("@" + start)).forEach(results::add);
                Await.require(results.size() >= KEYS, "a count for each ad");
            });
            read(reader).stream().filter(it -> it.key().endsWith("@" + start)).forEach(results::add);
        }
        long counted = results.stream().mapToLong(it -> Long.parseLong(it.value())).sum();
        boolean isExact = results.stream().allMatch(it -> it.value().equals("" + clicks / KEYS));
        Exports.require(isExact && results.size() == KEYS,
            clicks + " clicks were counted as " + counted + ", in " + results.size() + " results");
        export.close();
        return "With a backlog, a second instance and a kill, %d clicks count as %d.".formatted(clicks, counted);
    }

    String lookUp() throws Exception {
        int rows = 10_000;
        send(rows, number -> record("settings", start, number, "row of k" + number));
        sent = 0;
        run("add-settings", rows, number -> record("payments", start + 1, number % rows, "payment " + number));
        Set<String> found = new HashSet<>();
        try (var reader = reader("checked")) {
            Await.until(() -> {
                read(reader).stream().filter(it -> it.value().endsWith(",row of " + it.key()))
                    .forEach(it -> found.add(it.value()));
                Await.require(found.size() == sent, "a row for each of " + sent + " payments, not " + found.size());
            });
        }
        export.close();
        return "With a backlog, a second instance and a kill, all %d payments find their rows.".formatted(sent);
    }

    private void run(String group, int backlog, IntFunction<ProducerRecord<String, String>> next) throws Exception {
        send(backlog, next);
        try (Admin admin = Admin.create(client)) {
            Process first = export.start("-Dinstance=1");
            sendUntilWorking(admin, group, 1, next);
            export.start("-Dinstance=2");
            sendUntilWorking(admin, group, 2, next);
            send(5_000, next);
            Export.kill(first);
            sendUntilWorking(admin, group, 1, next);
        }
    }

    /** Until the group has this many members, and has then committed. */
    private void sendUntilWorking(Admin admin, String group, int members,
            IntFunction<ProducerRecord<String, String>> next) throws Exception {
        Map<String, Object> before = new HashMap<>();
        Await.until(() -> {
            send(KEYS, next);
            var described = admin.describeConsumerGroups(List.of(group)).all().get().get(group);
            Await.require(described.members().size() == members
                && described.members().stream().noneMatch(it -> it.assignment().topicPartitions().isEmpty()),
                members + " working members in " + group);
            Object offsets = admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get();
            Await.require(!before.computeIfAbsent(group, it -> offsets).equals(offsets), "a commit by " + group);
        });
    }

    private static ProducerRecord<String, String> record(String topic, long timestamp, int key, String value) {
        return new ProducerRecord<>(topic, null, timestamp, "k" + key, value);
    }

    private void send(int count, IntFunction<ProducerRecord<String, String>> next) throws Exception {
        try (var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            var sends = IntStream.range(sent, sent + count).mapToObj(next).map(producer::send).toList();
            for (var send : sends) {
                send.get(1, TimeUnit.MINUTES);
            }
            sent += count;
        }
    }

    private KafkaConsumer<String, String> reader(String topic) {
        var settings = new HashMap<>(client);
        settings.putAll(Map.of("isolation.level", "read_committed", "auto.offset.reset", "earliest"));
        var reader = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        var partitions = reader.partitionsFor(topic).stream().map(it -> new TopicPartition(topic, it.partition()));
        reader.assign(partitions.toList());
        return reader;
    }

    /** Until nothing has come for two seconds. */
    private static List<ConsumerRecord<String, String>> read(KafkaConsumer<String, String> reader) {
        List<ConsumerRecord<String, String>> all = new ArrayList<>();
        for (int before = -1; all.size() > before; ) {
            before = all.size();
            reader.poll(Duration.ofSeconds(2)).forEach(all::add);
        }
        return all;
    }
}
