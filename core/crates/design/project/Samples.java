package design;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.zip.CRC32;

import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** STAND-IN for your sources: sends the lines of samples.txt, with each source's settings. */
final class Samples {
    /** {@code key} is the field that it sends as the key, or null. */
    record Source(String name, String file, String topic, String key) {}

    private static int sent;

    /**
     * Only a later record closes a window, and only in its own partition. So the samples are sent again with later
     * timestamps, once for each count with final results on their way. The first ones are dated back to leave room.
     */
    static void send(Callable<Void> awaitSettled) throws Exception {
        long now = System.currentTimeMillis();
        for (int round = 0; round <= Design.CLOSING_ROUNDS; round++) {
            for (Source source : Design.SOURCES) {
                int count = send(source, now - (Design.CLOSING_ROUNDS - round) * Design.WINDOW_AND_GRACE_MS);
                System.out.printf("Sent %d %s from %s to %s.%n",
                    count, round == 0 ? "samples" : "later records, which close windows,", source.name, source.topic);
                awaitSettled.call();
            }
        }
    }

    private static int send(Source source, long timestamp) throws Exception {
        Properties settings = Settings.of(source.file);
        boolean usesCrc = "consistent_random".equals(settings.remove("partitioner"));
        List<Future<?>> sends = new ArrayList<>();
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            int partitions = producer.partitionsFor(source.topic).size();
            for (String line : Settings.read("samples.txt").lines().toList()) {
                String[] words = line.strip().split("\\s+", 2);
                if (words.length == 2 && words[0].equals(source.name)) {
                    String value = words[1] + ",#" + ++sent;
                    String key = source.key == null ? null : StandIns.key(source.key, null, value);
                    Integer partition = usesCrc && key != null ? crcPartition(key, partitions) : null;
                    sends.add(producer.send(new ProducerRecord<>(source.topic, partition, timestamp, key, value)));
                }
            }
        }
        for (Future<?> send : sends) {
            send.get();
        }
        return sends.size();
    }

    /** As librdkafka does by default. */
    private static Integer crcPartition(String key, int partitions) {
        var crc = new CRC32();
        crc.update(key.getBytes(StandardCharsets.UTF_8));
        return (int) (crc.getValue() % partitions);
    }
}
