import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The examples of docs/faults.md. Each runs a naive program, which gets the wrong result, and then a correct one. */
@Timeout(120)
class FaultExamplesTest {
    @RegisterExtension
    final KafkaLab lab = new KafkaLab();

    @BeforeEach
    void createTopic() throws Exception {
        lab.run("topic orders");
        lab.settle();
    }

    @ParameterizedTest
    @CsvSource({"false, a a", "true, a"})
    void lostAcknowledgement(boolean isIdempotent, String stored) throws Exception {
        lab.run("fault lost-ack disconnect api=Produce client.id=shop on=response");
        send(Map.of("enable.idempotence", isIdempotent), "a");
        lab.waitFor("lost-ack", 1);
        assertEquals(stored, committedValues());
    }

    @ParameterizedTest
    @CsvSource({"false, a a", "true, a"})
    void crashBetweenWorkAndCommit(boolean isIdempotent, String expected) throws Exception {
        var paid = new ArrayList<String>();
        Consumer<KafkaConsumer<String, String>> payOneOrder = consumer -> {
            var order = receive(consumer).value();
            if (!isIdempotent || !paid.contains(order)) {
                paid.add(order);
            }
            consumer.commitSync();
        };
        send(Map.of(), "a");
        lab.run("fault commit hold api=OffsetCommit group=billing");
        var first = member("first");
        var work = CompletableFuture.runAsync(() -> payOneOrder.accept(first));
        lab.waitFor("commit", 1);
        // Like a crash, this closes its connections without a word, so the held commit is lost.
        first.wakeup();
        assertInstanceOf(WakeupException.class, assertThrows(CompletionException.class, work::join).getCause());
        first.close(CloseOptions.timeout(Duration.ZERO));
        try (var second = member("second")) {
            payOneOrder.accept(second);
        }
        assertEquals(expected, String.join(" ", paid));
    }

    @ParameterizedTest
    @CsvSource({"false, ordered", "true, shipped"})
    void rebalanceDuringWork(boolean checksOffset, String status) throws Exception {
        var row = new AtomicReference<ConsumerRecord<String, String>>();
        Consumer<ConsumerRecord<String, String>> save = record ->
            row.updateAndGet(old -> checksOffset && old != null && old.offset() >= record.offset() ? old : record);
        send(Map.of(), "ordered", "shipped");
        try (var first = member("first"); var second = member("second")) {
            var inProgress = receive(first);
            lab.run("fault stall hold client.id=first group=billing nth=all");
            // The second one gets the partition when the first one's session expires.
            save.accept(receive(second));
            save.accept(receive(second));
            save.accept(inProgress);
            lab.run("clear-fault stall");
        }
        assertEquals(status, row.get().value());
    }

    @ParameterizedTest
    @CsvSource({"shop-2, a a", "shop, a"})
    void fencedTransaction(String newId, String stored) throws Exception {
        lab.run("fault stall hold api=EndTxn client.id=old");
        var zombie = CompletableFuture.runAsync(() -> publish("old", "shop"));
        lab.waitFor("stall", 1);
        // Its replacement only fences it if they have the same transactional id.
        publish("new", newId);
        lab.run("release-fault stall");
        var isFenced = zombie
            .handle((done, error) -> error != null && error.getCause() instanceof ProducerFencedException);
        assertEquals(newId.equals("shop"), isFenced.join());
        assertEquals(stored, committedValues());
    }

    private void publish(String clientId, String transactionalId) {
        try (var producer = producer(Map.of("client.id", clientId, "transactional.id", transactionalId))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("orders", "a"));
            producer.commitTransaction();
        }
    }

    private void send(Map<String, Object> settings, String... values) throws Exception {
        try (var producer = producer(settings)) {
            for (var value : values) {
                producer.send(new ProducerRecord<>("orders", value)).get();
            }
        }
    }

    private KafkaProducer<String, String> producer(Map<String, Object> settings) {
        var all = new HashMap<String, Object>(Map.of("bootstrap.servers", lab.bootstrapServers(), "client.id", "shop"));
        all.putAll(settings);
        return new KafkaProducer<>(all, new StringSerializer(), new StringSerializer());
    }

    private KafkaConsumer<String, String> consumer(String clientId) {
        Map<String, Object> settings = Map.of(
            "bootstrap.servers", lab.bootstrapServers(), "client.id", clientId, "group.id", "billing",
            "auto.offset.reset", "earliest", "enable.auto.commit", false, "isolation.level", "read_committed",
            "max.poll.records", 1, "fetch.max.wait.ms", 10, "session.timeout.ms", 2000, "heartbeat.interval.ms", 100);
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }

    private KafkaConsumer<String, String> member(String clientId) {
        var consumer = consumer(clientId);
        consumer.subscribe(List.of("orders"));
        return consumer;
    }

    private static ConsumerRecord<String, String> receive(KafkaConsumer<String, String> consumer) {
        return consumer.poll(Duration.ofSeconds(60)).iterator().next();
    }

    /** Everything in {@code orders-0}, without aborted transactions. */
    private String committedValues() throws Exception {
        lab.settle();
        try (var consumer = consumer("auditor")) {
            var partition = new TopicPartition("orders", 0);
            var values = new ArrayList<String>();
            consumer.assign(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
            }
            return String.join(" ", values);
        }
    }
}
