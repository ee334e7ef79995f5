package design;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Prints what reaches each destination, and each topic that nothing reads. */
final class Printer {
    private static final int SAMPLES_SHOWN = 12;
    private static final Map<String, Integer> COUNTS = new LinkedHashMap<>();

    static synchronized void print(String end, ConsumerRecord<String, String> record) {
        int count = COUNTS.merge(end, 1, Integer::sum);
        if (count <= SAMPLES_SHOWN || Settings.usesExistingTopics()) {
            String key = record.key() == null ? "(no key)" : record.key();
            System.out.printf("  %s <- %s  %s%n", end, key, record.value());
        } else if (count == SAMPLES_SHOWN + 1) {
            System.out.printf("  %s <- ...%n", end);
        }
    }

    static synchronized void summarize() {
        Stream.concat(Design.DESTINATIONS.stream(), Design.UNREAD_TOPICS.stream()).forEach(end -> {
            int count = COUNTS.getOrDefault(end, 0);
            System.out.printf("%s got %d %s.%n", end, count, count == 1 ? "record" : "records");
        });
    }
}
