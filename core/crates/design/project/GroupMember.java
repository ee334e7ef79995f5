package design;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.serialization.StringDeserializer;

/** A consumer in a consumer group. In a retry topic, it leaves each record until it is {@code delayMs} old. */
record GroupMember(String group, List<String> topics, String file, Commit commit, long delayMs, Handler handler)
        implements Box {
    enum Commit { BEFORE_WORK, AFTER_WORK, IN_TRANSACTION }

    @Override
    public void run(BooleanSupplier isRunning) throws Exception {
        try (var consumer = new KafkaConsumer<>(Settings.of(file), new StringDeserializer(), new StringDeserializer());
                var producer = handler.newProducer(group)) {
            if (commit == Commit.IN_TRANSACTION) {
                producer.initTransactions();
            }
            consumer.subscribe(topics);
            while (isRunning.getAsBoolean()) {
                var records = pollDue(consumer);
                if (!records.isEmpty()) {
                    process(records, consumer, producer);
                } else if (delayMs > 0) {
                    Thread.sleep(200);
                }
            }
        }
    }

    private List<ConsumerRecord<String, String>> pollDue(Consumer<String, String> consumer) {
        var polled = consumer.poll(Duration.ofMillis(200));
        List<ConsumerRecord<String, String>> due = new ArrayList<>();
        for (TopicPartition partition : polled.partitions()) {
            for (var record : polled.records(partition)) {
                if (delayMs > 0 && record.timestamp() + delayMs > System.currentTimeMillis()) {
                    consumer.seek(partition, record.offset());
                    break;
                }
                due.add(record);
            }
        }
        return due;
    }

    private void process(List<ConsumerRecord<String, String>> records, Consumer<String, String> consumer,
            Producer<String, String> producer) throws Exception {
        Map<TopicPartition, Long> starts = new HashMap<>();
        Map<TopicPartition, OffsetAndMetadata> ends = new HashMap<>();
        for (var record : records) {
            var partition = new TopicPartition(record.topic(), record.partition());
            starts.putIfAbsent(partition, record.offset());
            ends.put(partition, new OffsetAndMetadata(record.offset() + 1, record.leaderEpoch(), ""));
        }
        try {
            if (commit == Commit.BEFORE_WORK) {
                consumer.commitSync(ends);
            } else if (commit == Commit.IN_TRANSACTION) {
                producer.beginTransaction();
            }
            for (var record : records) {
                handler.handle(record, producer);
            }
            if (commit == Commit.AFTER_WORK) {
                consumer.commitSync(ends);
            } else if (commit == Commit.IN_TRANSACTION) {
                producer.sendOffsetsToTransaction(ends, consumer.groupMetadata());
                producer.commitTransaction();
            }
        } catch (CommitFailedException | RebalanceInProgressException rebalanced) {
            if (commit == Commit.IN_TRANSACTION) {
                producer.abortTransaction();
            }
            starts.keySet().retainAll(consumer.assignment());
            starts.forEach(consumer::seek);
        }
    }
}
