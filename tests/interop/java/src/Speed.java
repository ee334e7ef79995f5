import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;

import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.utils.AppInfoParser;
import org.apache.kafka.common.utils.Utils;

/** Checks the lab's compressed batches with Kafka's tools and clients, and measures a real broker's disk reads. */
final class Speed {
    private static final String SEGMENT = "00000000000000000000.log";
    private static final TopicPartition BULK = new TopicPartition("bulk", 0);
    private static final int BULK_RECORDS = 4_096;
    private static final int BULK_VALUE_BYTES = 16_384;

    private record Sent(long timestamp, byte[] value) {}

    /** A topic that the lab has written. Its name starts with its codec. */
    private record Topic(String name, List<List<Sent>> batches) {
        List<Sent> records() {
            return batches.stream().flatMap(List::stream).toList();
        }
    }

    private Speed() {}

    /** Arguments: an empty folder to work in, the program that compares, `kafka-lab`, and `check` or `write`. */
    public static void main(String[] words) {
        Verb.runAndExit(() -> run(Path.of(words[0]), new Lab(words[1]), words[2], words[3]));
    }

    private static void run(Path work, Lab interop, String program, String mode) throws Exception {
        Path lab = work.resolve("lab");
        var topics = new ArrayList<Topic>();
        for (String name : interop.run("speed", "logs", lab).strip().split("\n")) {
            Dump.folder(lab.resolve(name + "-0"));
            topics.add(new Topic(name, readBatches(lab.resolve(name + "-0").resolve(SEGMENT))));
        }
        Verb.say("DumpLogSegments reads the lab's " + topics.size() + " compressed logs");
        try (var server = new LabServer(program, lab.resolve("script.lab").toString())) {
            topics.forEach(topic -> readOverTcp(server.address, topic));
        }
        Verb.say("a Java consumer reads the same records from kafka-lab serve");

        ObjectNode seen = new ObjectMapper().createObjectNode();
        seen.put("kafka", AppInfoParser.getVersion()).put("date", LocalDate.now().toString());
        Path data = work.resolve("data");
        Broker.format(data);
        try (var broker = new Broker(data)) {
            for (Topic topic : topics) {
                produce(new Clients(broker.address), topic);
                var sizes = seen.withObject("/batchBytes").putArray(topic.name);
                try (var log = FileRecords.open(data.resolve(topic.name + "-0").resolve(SEGMENT).toFile(), false)) {
                    log.batches().forEach(batch -> sizes.add(batch.sizeInBytes()));
                }
            }
            measureDiskReads(broker.address, data.resolve(BULK.toString()).resolve(SEGMENT), seen.putObject("disk"));
        }
        Lines.write(work.resolve("seen.jsonl"), List.of(seen));
        System.out.print(interop.run("speed", mode, work.resolve("seen.jsonl")));
    }

    private static List<List<Sent>> readBatches(Path segment) throws IOException {
        var batches = new ArrayList<List<Sent>>();
        try (var log = FileRecords.open(segment.toFile(), false)) {
            for (var batch : log.batches()) {
                var records = new ArrayList<Sent>();
                batch.forEach(record -> records.add(new Sent(record.timestamp(), Utils.toArray(record.value()))));
                batches.add(records);
            }
        }
        return batches;
    }

    private static void readOverTcp(String address, Topic topic) {
        var expected = topic.records();
        try (var consumer = consumer(address, new TopicPartition(topic.name, 0))) {
            var values = poll(consumer, expected.size());
            for (int index = 0; index < expected.size(); index++) {
                if (!Arrays.equals(values.get(index), expected.get(index).value)) {
                    throw new Verb.Wrong(topic.name + ": record " + index + " differs over TCP");
                }
            }
        }
    }

    /** Sends the same records in the same batches. */
    private static void produce(Clients clients, Topic topic) throws Exception {
        clients.create(Map.of(topic.name, Map.of()), 1);
        Map<String, Object> settings =
            Map.of("compression.type", topic.name.split("-")[0], "linger.ms", "60000", "batch.size", "1000000");
        try (var producer = clients.producer(settings)) {
            for (List<Sent> batch : topic.batches) {
                batch.forEach(it -> producer.send(new ProducerRecord<>(topic.name, 0, it.timestamp, null, it.value)));
                producer.flush();
            }
        }
    }

    /** The broker runs in this process, so the process's reads from the block device include all of the broker's. */
    private static void measureDiskReads(String address, Path segment, ObjectNode seen) throws Exception {
        var clients = new Clients(address);
        clients.create(Map.of(BULK.topic(), Map.of()), 1);
        try (var producer = clients.producer(Map.of()); var consumer = consumer(address, BULK)) {
            var random = new Random(1);
            long before = diskReadBytes();
            for (int sent = 0; sent < BULK_RECORDS; sent += 64) {
                for (int index = 0; index < 64; index++) {
                    byte[] value = new byte[BULK_VALUE_BYTES];
                    random.nextBytes(value);
                    producer.send(new ProducerRecord<>(BULK.topic(), value));
                }
                producer.flush();
                poll(consumer, 64);
            }
            seen.put("logBytes", Files.size(segment)).put("atTail", diskReadBytes() - before);
            seen.put("rewoundCached", replay(consumer));
            // Writes this one file back, and then drops it from the page cache with posix_fadvise.
            new Lab("sync").run(segment);
            new Lab("dd").run("if=" + segment, "iflag=nocache", "count=0", "status=none");
            seen.put("rewoundEvicted", replay(consumer));
        }
    }

    /** Returns the bytes that came from the disk. */
    private static long replay(KafkaConsumer<byte[], byte[]> consumer) throws IOException {
        long before = diskReadBytes();
        consumer.seek(BULK, 0);
        poll(consumer, BULK_RECORDS);
        return diskReadBytes() - before;
    }

    /** The source of Kafka's metric `linux-disk-read-bytes`. */
    private static long diskReadBytes() throws IOException {
        var lines = Files.readAllLines(Path.of("/proc/self/io")).stream().filter(it -> it.startsWith("read_bytes:"));
        return Long.parseLong(lines.findFirst().orElseThrow().split(" ")[1]);
    }

    private static KafkaConsumer<byte[], byte[]> consumer(String address, TopicPartition partition) {
        Map<String, Object> settings =
            Map.of("bootstrap.servers", address, "auto.offset.reset", "earliest", "fetch.max.wait.ms", "10");
        var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        consumer.assign(List.of(partition));
        return consumer;
    }

    private static List<byte[]> poll(KafkaConsumer<byte[], byte[]> consumer, int count) {
        var values = new ArrayList<byte[]>();
        long deadline = System.nanoTime() + Await.TIMEOUT.toNanos();
        while (values.size() < count) {
            if (System.nanoTime() > deadline) {
                throw new Verb.Wrong(consumer.assignment() + ": read only " + values.size() + " of " + count);
            }
            consumer.poll(Duration.ofMillis(200)).forEach(record -> values.add(record.value()));
        }
        return values;
    }
}
