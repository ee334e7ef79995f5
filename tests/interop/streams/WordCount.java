import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.TreeMap;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Produced;

/**
 * Kafka Streams counts words with `exactly_once_v2` while each of the lab's brokers crashes in turn. A second instance
 * then restores the counts from the changelog. Each word's committed counts must be 1, 2, 3 and so on, up to its total.
 */
final class WordCount {
    /** The latency leaves writes half replicated at a crash. */
    private static final String SCRIPT = """
        version 4
        cluster brokers=3 default.replication.factor=3 min.insync.replicas=2 num.partitions=3
        network latency.ms=3 jitter.ms=3
        topic lines
        topic counts
        """;
    private static final Duration POLL = Duration.ofMillis(10);

    private final Random random = new Random(1);
    private final Map<String, Long> sent = new TreeMap<>();
    private final Map<String, Long> counted = new TreeMap<>();
    private final LabServer server;
    private final Admin admin;
    private final KafkaProducer<String, String> producer;
    private final KafkaConsumer<String, Long> consumer;

    private WordCount(LabServer server) {
        this.server = server;
        var settings = Map.<String, Object>of("bootstrap.servers", server.address,
            "group.id", "checker", "isolation.level", "read_committed", "auto.offset.reset", "earliest");
        admin = Admin.create(settings);
        producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new LongDeserializer());
        consumer.subscribe(List.of("counts"));
    }

    /** Arguments: an empty folder, and `kafka-lab`. */
    public static void main(String[] words) {
        Verb.runAndExit(() -> {
            Path work = Path.of(words[0]);
            try (var server = new LabServer(words[1], Files.writeString(work.resolve("c.lab"), SCRIPT).toString())) {
                new WordCount(server).run(work);
            }
        });
    }

    private void run(Path work) throws Exception {
        try (var streams = application(work.resolve("first"))) {
            streams.start();
            for (int broker = 1; broker <= 3; broker++) {
                sendUntilCaughtUp();
                server.command("crash " + broker);
                sendUntilCaughtUp();
                server.command("start " + broker);
                awaitFullIsrs();
                Verb.say("broker " + broker + " crashed and came back; " + total(counted) + " words counted");
            }
        }
        try (var streams = application(work.resolve("second"))) {
            streams.start();
            sendUntilCaughtUp();
            Await.until(() -> {
                check();
                Await.require(counted.equals(sent), "every word is counted");
            });
        }
        var ends = consumer.endOffsets(consumer.assignment());
        while (ends.entrySet().stream().anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
            check();
        }
        System.out.println("In exactly-once mode, it counted each of " + total(sent)
            + " words once, while all three brokers crashed in turn, and after restoring its state.");
    }

    private KafkaStreams application(Path state) {
        var builder = new StreamsBuilder();
        builder.<String, String>stream("lines").flatMapValues(line -> List.of(line.split(" ")))
            .groupBy((key, word) -> word).count()
            .toStream().to("counts", Produced.with(Serdes.String(), Serdes.Long()));
        var settings = new Properties();
        settings.putAll(Map.of(
            "bootstrap.servers", server.address,
            "application.id", "word-count",
            "processing.guarantee", "exactly_once_v2",
            "state.dir", state.toString(),
            "default.key.serde", Serdes.StringSerde.class,
            "default.value.serde", Serdes.StringSerde.class,
            // Emits every count.
            "statestore.cache.max.bytes", 0));
        return new KafkaStreams(builder.build(), settings);
    }

    /** Keeps sending until the next 200 lines, and all before them, have been counted. */
    private void sendUntilCaughtUp() throws Exception {
        for (int line = 0; line < 200; line++) {
            sendLine();
        }
        var goal = new TreeMap<>(sent);
        long deadline = System.nanoTime() + Await.TIMEOUT.toNanos();
        while (goal.entrySet().stream().anyMatch(word -> counted.getOrDefault(word.getKey(), 0L) < word.getValue())) {
            if (System.nanoTime() > deadline) {
                throw new Verb.Wrong("only " + total(counted) + " of " + total(sent) + " words were counted");
            }
            sendLine();
        }
    }

    private void sendLine() {
        var line = random.ints(5, 0, 100).mapToObj(number -> "word" + number).toList();
        line.forEach(word -> sent.merge(word, 1L, Long::sum));
        producer.send(new ProducerRecord<>("lines", line.get(0), String.join(" ", line)));
        check();
    }

    private void check() {
        for (var record : consumer.poll(POLL)) {
            long expected = counted.merge(record.key(), 1L, Long::sum);
            if (record.value() != expected || expected > sent.get(record.key())) {
                throw new Verb.Wrong("count " + expected + " of " + sent.get(record.key()) + " is wrong: " + record);
            }
        }
    }

    private void awaitFullIsrs() throws Exception {
        Await.until(() -> {
            var names = admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get();
            var partitions = admin.describeTopics(names).allTopicNames().get().values().stream()
                .flatMap(topic -> topic.partitions().stream());
            Await.require(partitions.allMatch(partition -> partition.isr().size() == 3), "every replica is in sync");
        });
    }

    private static long total(Map<String, Long> counts) {
        return counts.values().stream().mapToLong(Long::longValue).sum();
    }
}
