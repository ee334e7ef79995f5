import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;

/** Calls a service for each record until that succeeds, and commits after each poll's records. */
final class RetryLoop extends PollLoop {
    private static final int BACKOFF_MS = 3_000;

    /** From the first call on. */
    volatile int downForMs;
    private final boolean pauses;
    private final Map<TopicPartition, Long> resumeAtMs = new HashMap<>();
    private long firstCallMs;

    /** Unless it `pauses` the partition during a backoff, it sleeps. */
    RetryLoop(KafkaConsumer<String, String> consumer, boolean pauses) {
        super(consumer);
        this.pauses = pauses;
    }

    RetryLoop start(String topic) {
        run(topic);
        return this;
    }

    @Override
    void handle(ConsumerRecords<String, String> records) {
        records.partitions().forEach(partition -> handle(partition, records.records(partition)));
        if (!records.isEmpty()) {
            commit(consumer::commitSync);
        }
        long now = System.currentTimeMillis();
        var due = resumeAtMs.keySet().stream().filter(partition -> resumeAtMs.get(partition) <= now).toList();
        for (TopicPartition partition : due) {
            resumeAtMs.remove(partition);
            consumer.resume(List.of(partition));
            note("resumed");
        }
    }

    private void handle(TopicPartition partition, List<ConsumerRecord<String, String>> records) {
        for (var record : records) {
            while (!callService(record.value())) {
                if (pauses) {
                    consumer.pause(List.of(partition));
                    consumer.seek(partition, record.offset());
                    resumeAtMs.put(partition, System.currentTimeMillis() + BACKOFF_MS);
                    return;
                }
                sleep(BACKOFF_MS);
            }
        }
    }

    private boolean callService(String value) {
        long now = System.currentTimeMillis();
        if (firstCallMs == 0) {
            firstCallMs = now;
        }
        boolean isUp = now >= firstCallMs + downForMs;
        note((isUp ? "wrote " : "failed ") + value);
        return isUp;
    }
}
