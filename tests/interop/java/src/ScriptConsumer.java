import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.internals.SubscriptionState;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringDeserializer;

/** A script's consumer: an application thread that polls, works, and runs the script's calls in between. */
final class ScriptConsumer {
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(200);

    /** What the application knew after its last call. `initializing` partitions await their committed offsets. */
    record State(Set<TopicPartition> assignment, Set<TopicPartition> initializing,
        Map<TopicPartition, OffsetAndMetadata> positions, ConsumerGroupMetadata group) {
        List<Integer> partitions() {
            return assignment.stream().map(TopicPartition::partition).sorted().toList();
        }
    }

    /** The line that added the consumer. */
    final ScriptLine line;
    /** Both lists outlive restarts. */
    final List<ConsumerRecord<String, String>> read = new CopyOnWriteArrayList<>();
    final List<String> commitErrors = new CopyOnWriteArrayList<>();
    private final Properties settings;
    private final List<TopicPartition> partitions;
    private final BlockingQueue<Runnable> calls = new LinkedBlockingQueue<>();
    private KafkaConsumer<String, String> client;
    private CompletableFuture<Void> process;
    private volatile State state;
    /** Null while the consumer should keep running. */
    private volatile Duration closeTimeout;

    /** A group member subscribes to the topic of `partitions`. Any other consumer assigns them to itself. */
    ScriptConsumer(ScriptLine line, Properties settings, List<TopicPartition> partitions) {
        this.line = line;
        this.settings = settings;
        this.partitions = partitions;
    }

    boolean isMember() {
        return line.option("group").isPresent();
    }

    boolean pollsInLoop() {
        return line.option("poll").orElse("loop").equals("loop");
    }

    boolean isRunning() {
        return closeTimeout == null;
    }

    String groupId() {
        return settings.getProperty("group.id");
    }

    /** Rethrows any exception that ended the application. */
    State state() {
        process.getNow(null);
        return state;
    }

    void start() {
        closeTimeout = null;
        client = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        if (isMember()) {
            client.subscribe(List.of(partitions.get(0).topic()));
        } else {
            client.assign(partitions);
        }
        publishState();
        process = CompletableFuture.runAsync(this::run, work -> new Thread(work).start());
    }

    void close(Duration timeout) {
        closeTimeout = timeout;
        process.join();
    }

    /** Names the offsets, because `commitSync()` skips a partition whose position happens to be under validation. */
    Future<?> commit() {
        return committing(() -> client.commitSync(state.positions));
    }

    Future<?> commit(TopicPartition partition, long offset) {
        return committing(() -> client.commitSync(Map.of(partition, new OffsetAndMetadata(offset))));
    }

    Future<?> seek(Collection<TopicPartition> in, long offset) {
        return call(() -> in.forEach(partition -> client.seek(partition, offset)));
    }

    /** Polls until records are returned or there is nothing left to read, however slow the machine is. */
    Future<?> pollOnce() {
        return call(() -> {
            while (poll() == 0 && isRunning() && !isCaughtUp()) {
                publishState();
            }
        });
    }

    static String list(Collection<Integer> partitions) {
        return partitions.stream().sorted().map(String::valueOf).collect(Collectors.joining(" "));
    }

    private boolean isCaughtUp() {
        return client.endOffsets(client.assignment()).entrySet().stream()
            .allMatch(end -> client.position(end.getKey()) >= end.getValue());
    }

    private Future<?> committing(Runnable commit) {
        return call(() -> {
            try {
                commit.run();
            } catch (KafkaException failed) {
                commitErrors.add(failed.getClass().getSimpleName());
            }
        });
    }

    private Future<?> call(Runnable action) {
        var task = new FutureTask<Void>(() -> {
            action.run();
            publishState();
        }, null);
        calls.add(task);
        return task;
    }

    private void run() {
        long workMs = Long.parseLong(line.option("work.ms").orElse("0"));
        boolean loops = pollsInLoop();
        try {
            if (!loops) {
                client.assignment().forEach(client::position);
            }
            while (isRunning()) {
                work(loops ? poll() * workMs : POLL_TIMEOUT.toMillis());
            }
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException(interrupted);
        } finally {
            client.close(CloseOptions.timeout(closeTimeout));
            state = new State(Set.of(), Set.of(), Map.of(), state.group);
        }
    }

    private int poll() {
        try {
            var records = client.poll(POLL_TIMEOUT);
            records.forEach(read::add);
            return records.count();
        } catch (TimeoutException timedOut) {
            // Under the consumer protocol, this is thrown after each minute of waiting for a transaction's offsets.
            return 0;
        }
    }

    /** Runs the script's calls for this long, without polling. */
    private void work(long ms) throws InterruptedException {
        long until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ms);
        do {
            publishState();
            long waitNs = Math.min(until - System.nanoTime(), POLL_TIMEOUT.toNanos());
            Runnable call = calls.poll(waitNs, TimeUnit.NANOSECONDS);
            if (call != null) {
                call.run();
            }
        } while (isRunning() && System.nanoTime() < until);
    }

    private void publishState() {
        var subscriptions = (SubscriptionState) Internals.field(client, "delegate", "subscriptions");
        var assignment = client.assignment();
        var positions = new HashMap<TopicPartition, OffsetAndMetadata>();
        for (TopicPartition partition : assignment) {
            var position = subscriptions.positionOrNull(partition);
            if (position != null) {
                var epoch = ((Optional<?>) Internals.field(position, "offsetEpoch")).map(Integer.class::cast);
                positions.put(partition, new OffsetAndMetadata(position.offset, epoch, ""));
            }
        }
        state = new State(assignment, subscriptions.initializingPartitions(), positions, client.groupMetadata());
    }
}
