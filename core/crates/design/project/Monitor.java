package design;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Tells when the samples have gone all the way. It reads every topic, because transaction markers look like lag. */
final class Monitor implements AutoCloseable {
    private final Admin admin;
    private final KafkaConsumer<String, String> consumer;
    private final Map<TopicPartition, OffsetSpec> partitions = new HashMap<>();
    private final Map<TopicPartition, Long> lastRecords = new HashMap<>();

    Monitor(Admin admin) {
        this.admin = admin;
        Properties settings = Settings.client();
        settings.putAll(Map.of("isolation.level", "read_committed", "auto.offset.reset", "earliest"));
        consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        for (Topics.Topic topic : Design.TOPICS) {
            IntStream.range(0, topic.partitions())
                .forEach(index -> partitions.put(new TopicPartition(topic.name(), index), OffsetSpec.latest()));
        }
        consumer.assign(partitions.keySet());
    }

    /** What still has records to handle. Progress is read first, so the results of all that it covers are seen. */
    List<String> behind() throws ExecutionException, InterruptedException {
        Map<String, Map<TopicPartition, Long>> progress = new HashMap<>();
        for (Box box : Design.BOXES) {
            progress.put(box.group(), box.progress(admin));
        }
        var ends = admin.listOffsets(partitions).all().get();
        for (var record : consumer.poll(Duration.ofMillis(200))) {
            lastRecords.put(new TopicPartition(record.topic(), record.partition()), record.offset());
            if (Design.UNREAD_TOPICS.contains(record.topic())) {
                Printer.print(record.topic(), record);
            }
        }
        for (var end : ends.entrySet()) {
            if (consumer.position(end.getKey()) < end.getValue().offset()) {
                return List.of("the records in " + end.getKey());
            }
        }
        return Design.BOXES.stream().filter(box -> isBehind(box, progress.get(box.group()))).map(Box::group).toList();
    }

    private boolean isBehind(Box box, Map<TopicPartition, Long> progress) {
        return lastRecords.entrySet().stream().filter(last -> box.topics().contains(last.getKey().topic()))
            .anyMatch(last -> progress.getOrDefault(last.getKey(), 0L) <= last.getValue());
    }

    @Override
    public void close() {
        consumer.close();
    }
}
