import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.StringDeserializer;

/** A script's share consumer of one partition. Its calls run in order on their own thread. */
final class ScriptShareConsumer {
    /** The lab polls for a second. A busy machine needs longer for the same result. */
    static final Duration POLL_TIMEOUT = Duration.ofSeconds(3);

    /** The line that added the consumer. */
    final ScriptLine line;
    /** What polls returned, as `offset/delivery count`. Both lists outlive restarts. */
    final List<String> deliveries = new CopyOnWriteArrayList<>();
    final List<String> errors = new CopyOnWriteArrayList<>();
    private final Properties settings;
    private final String topic;
    private final List<ConsumerRecord<String, String>> unacknowledged = new ArrayList<>();
    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private CompletableFuture<Void> lastCall = CompletableFuture.completedFuture(null);
    private KafkaShareConsumer<String, String> client;
    private volatile boolean isRunning;

    ScriptShareConsumer(ScriptLine line, Properties settings, String topic) {
        this.line = line;
        this.settings = settings;
        this.topic = topic;
    }

    String groupId() {
        return settings.getProperty("group.id");
    }

    Future<?> start() {
        isRunning = true;
        return call(() -> {
            unacknowledged.clear();
            client = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
            client.subscribe(List.of(topic));
            while (isRunning && line.option("poll").orElse("loop").equals("loop")) {
                client.poll(POLL_TIMEOUT).forEach(this::noteDelivery);
            }
        });
    }

    Future<?> poll(Duration timeout) {
        return call(() -> {
            try {
                var records = client.poll(timeout);
                records.forEach(this::noteDelivery);
                records.forEach(unacknowledged::add);
            } catch (IllegalStateException refused) {
                // In explicit mode, it refuses to poll until every record has been acknowledged. So does the lab.
                if (unacknowledged.isEmpty()) {
                    throw refused;
                }
            }
        });
    }

    /** Acknowledges the line's offset if the last poll returned it, or without one, all that are left. */
    Future<?> acknowledge(ScriptLine command) {
        var type = AcknowledgeType.valueOf(command.words().get(2).toUpperCase(Locale.ROOT));
        var offset = command.option("offset").map(Long::valueOf);
        return call(() -> {
            var chosen = unacknowledged.stream().filter(each -> offset.orElse(each.offset()) == each.offset()).toList();
            chosen.forEach(record -> client.acknowledge(record, type));
            unacknowledged.removeAll(chosen);
            for (var result : client.commitSync().values()) {
                result.ifPresent(error -> errors.add(Errors.forException(error).name()));
            }
        });
    }

    /** Rethrows any exception that an earlier call threw. */
    void close(Duration timeout) {
        isRunning = false;
        call(() -> client.close(timeout)).join();
    }

    private void noteDelivery(ConsumerRecord<String, String> record) {
        deliveries.add(record.offset() + "/" + record.deliveryCount().orElseThrow());
    }

    private CompletableFuture<Void> call(Runnable action) {
        lastCall = lastCall.thenRunAsync(action, thread);
        return lastCall;
    }
}
