import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * A mailer calls a service that fails for a while for some records. It retries in place, or through a retry topic
 * whose reader waits until each record is old enough. The times keep any two effects about 1.5 s apart or in one queue.
 *
 * @param records each is `key:value`, and is sent `gapMs` after the previous one
 * @param retries in place, a second apart
 * @param attempts how often a record may go to the retry topic
 */
record Retry(String name, List<String> records, int gapMs, int failMs, int retries, int attempts, int delayMs) {
    private static final List<String> RECORDS =
        List.of("ada:1", "bo:2", "ada:3", "bo:4", "ada:5", "bo:6", "ada:7", "bo:8", "ada:9", "bo:10");
    private static final int BACKOFF_MS = 1_000;

    static final List<Retry> CASES = List.of(
        new Retry("in-place", RECORDS, 3_000, 5_500, 10, 0, 3_750),
        new Retry("retry-topic", RECORDS, 3_000, 5_500, 0, 3, 3_750),
        new Retry("retry-topic-runs-out", RECORDS, 3_000, 5_500, 0, 1, 3_750));

    /** Returns the records in the order in which they took effect, were deferred, and were given up. */
    Map<String, List<String>> run(String address, Set<String> failing) throws Exception {
        var clients = new Clients(address);
        clients.create(Map.of(topic("mail"), Map.of(), topic("retry"), Map.of(), topic("parked"), Map.of()), 1);
        var threads = Executors.newFixedThreadPool(2);
        try (var producer = clients.producer(Map.of("linger.ms", "0"))) {
            var mailer = new Mailer(this, address, producer, failing);
            var readers = List.of(
                threads.submit(() -> mailer.read(topic("mail"), 0)),
                threads.submit(() -> mailer.read(topic("retry"), delayMs)));
            for (String role : List.of("mail", "retry")) {
                clients.awaitReader(topic(role));
                producer.partitionsFor(topic(role));
            }
            long start = System.currentTimeMillis();
            for (int index = 0; index < records.size(); index++) {
                sleepUntil(start + (long) index * gapMs);
                String[] fields = records.get(index).split(":");
                producer.send(new ProducerRecord<>(topic("mail"), fields[0].getBytes(), fields[1].getBytes()));
            }
            for (var reader : readers) {
                reader.get();
            }
            return new TreeMap<>(Map.of("sent", mailer.sent, "retry", Pipelines.stored(clients, topic("retry")),
                "parked", Pipelines.stored(clients, topic("parked"))));
        } finally {
            threads.shutdownNow();
        }
    }

    private String topic(String role) {
        return name + "-" + role;
    }

    private static void sleepUntil(long timeMs) throws InterruptedException {
        Thread.sleep(Math.max(0, timeMs - System.currentTimeMillis()));
    }

    /** Both readers share it, as they would share the service. */
    private static final class Mailer {
        final List<String> sent = new CopyOnWriteArrayList<>();
        private final List<String> parked = new CopyOnWriteArrayList<>();
        private final Map<String, Long> firstCalls = new ConcurrentHashMap<>();
        private final Retry settings;
        private final String address;
        private final KafkaProducer<byte[], byte[]> producer;
        private final Set<String> failing;

        Mailer(Retry settings, String address, KafkaProducer<byte[], byte[]> producer, Set<String> failing) {
            this.settings = settings;
            this.address = address;
            this.producer = producer;
            this.failing = failing;
        }

        /** Reads until every record has been sent or given up. The group is named after the topic. */
        Void read(String topic, int delayMs) throws Exception {
            try (var consumer = Pipelines.consumer(address, topic)) {
                consumer.subscribe(List.of(topic));
                while (sent.size() + parked.size() < settings.records.size()) {
                    for (var record : consumer.poll(Duration.ofMillis(100))) {
                        sleepUntil(record.timestamp() + delayMs);
                        handle(record);
                    }
                    consumer.commitSync();
                }
            }
            return null;
        }

        private void handle(ConsumerRecord<String, String> record) throws Exception {
            String mail = record.key() + ":" + record.value();
            for (int retries = 0; !call(mail); retries++) {
                if (retries == settings.retries) {
                    forward(record, mail);
                    return;
                }
                Thread.sleep(BACKOFF_MS);
            }
        }

        private boolean call(String mail) {
            long now = System.currentTimeMillis();
            long firstCall = firstCalls.computeIfAbsent(mail, it -> now);
            boolean fails = failing.contains(mail) && now < firstCall + settings.failMs;
            return !fails && sent.add(mail);
        }

        private void forward(ConsumerRecord<String, String> record, String mail) throws Exception {
            var header = record.headers().lastHeader("attempt");
            int attempt = header == null ? 1 : ByteBuffer.wrap(header.value()).getInt() + 1;
            boolean givesUp = attempt > settings.attempts;
            String topic = settings.topic(givesUp ? "parked" : "retry");
            var copy = new ProducerRecord<>(topic, record.key().getBytes(), record.value().getBytes());
            copy.headers().add("attempt", ByteBuffer.allocate(Integer.BYTES).putInt(attempt).array());
            producer.send(copy).get();
            if (givesUp) {
                parked.add(mail);
            }
        }
    }
}
