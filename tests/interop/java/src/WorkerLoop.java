import java.util.Map;
import java.util.Queue;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** Hands one partition's records to two workers, and commits whenever one has finished. */
final class WorkerLoop extends PollLoop {
    private static final int WORK_MS = 100;
    private static final int SLOW_MS = 8_000;

    private final boolean commitsLowest;
    private final ExecutorService workers = Executors.newFixedThreadPool(2);
    private final Queue<ConsumerRecord<String, String>> finished = new ConcurrentLinkedQueue<>();
    private final TreeSet<Long> unfinished = new TreeSet<>();
    private long finishedEnd;

    /** It commits the lowest unfinished offset, or else the one after the highest that is finished. */
    WorkerLoop(KafkaConsumer<String, String> consumer, boolean commitsLowest) {
        super(consumer);
        this.commitsLowest = commitsLowest;
    }

    WorkerLoop start(String topic) {
        run(topic);
        return this;
    }

    @Override
    void handle(ConsumerRecords<String, String> records) {
        for (var record : records) {
            unfinished.add(record.offset());
            workers.submit(() -> work(record));
        }
        for (ConsumerRecord<String, String> record; (record = finished.poll()) != null;) {
            unfinished.remove(record.offset());
            finishedEnd = Math.max(finishedEnd, record.offset() + 1);
            long offset = commitsLowest && !unfinished.isEmpty() ? unfinished.first() : finishedEnd;
            var partition = new TopicPartition(record.topic(), record.partition());
            commit(() -> consumer.commitSync(Map.of(partition, new OffsetAndMetadata(offset))));
        }
    }

    private void work(ConsumerRecord<String, String> record) {
        sleep(record.value().equals("slow") ? SLOW_MS : WORK_MS);
        note("wrote " + record.value());
        finished.add(record);
    }

    /** The workers die with the records that they have. */
    @Override
    public void close() {
        workers.shutdownNow();
        super.close();
    }
}
