import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;

/** A group member in a thread of its own, which notes what happens to it. Its listener does nothing else. */
abstract class PollLoop implements AutoCloseable, ConsumerRebalanceListener {
    final KafkaConsumer<String, String> consumer;
    /** How many partitions it has. */
    volatile int owned;
    private final List<String> seen = new CopyOnWriteArrayList<>();
    private final Queue<Runnable> calls = new ConcurrentLinkedQueue<>();
    private volatile boolean isRunning = true;
    private CompletableFuture<Void> loop;

    PollLoop(KafkaConsumer<String, String> consumer) {
        this.consumer = consumer;
    }

    /** Is called after every poll, even an empty one. */
    abstract void handle(ConsumerRecords<String, String> records);

    final void run(String topic) {
        loop = CompletableFuture.runAsync(() -> {
            try (consumer) {
                consumer.subscribe(List.of(topic), this);
                while (isRunning) {
                    handle(consumer.poll(Duration.ofMillis(50)));
                    for (Runnable call; (call = calls.poll()) != null;) {
                        call.run();
                    }
                }
            }
        }, Thread.ofPlatform()::start);
    }

    /** Runs this between two polls, and waits for it. */
    final void call(Consumer<KafkaConsumer<String, String>> call) {
        CompletableFuture.anyOf(loop, CompletableFuture.runAsync(() -> call.accept(consumer), calls::add)).join();
    }

    final void commit(Runnable commitSync) {
        try {
            commitSync.run();
        } catch (CommitFailedException | RebalanceInProgressException _) {
            note("commit refused");
        }
    }

    final void note(String what) {
        seen.add(what);
    }

    final List<String> seen() {
        return List.copyOf(seen);
    }

    static void sleep(long ms) {
        try {
            Thread.sleep(ms);
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException(interrupted);
        }
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        partitions.forEach(_ -> note("assigned"));
        owned += partitions.size();
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        partitions.forEach(_ -> note("revoked"));
        owned -= partitions.size();
    }

    @Override
    public void onPartitionsLost(Collection<TopicPartition> partitions) {
        partitions.forEach(_ -> note("lost"));
        owned -= partitions.size();
    }

    @Override
    public void close() {
        isRunning = false;
        loop.join();
    }
}
