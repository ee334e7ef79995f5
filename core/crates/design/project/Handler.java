package design;

import java.nio.charset.StandardCharsets;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.StringSerializer;

/** What a consumer does with a record. One that fails is retried, deferred and then given up. */
final class Handler {
    private static final String DEFERRALS = "deferrals";
    private static final long BACKOFF_MS = 1_000;

    private final String destination;
    private String producerFile;
    private boolean validates;
    private int retries;
    private String retryTopic;
    private int deferralsMax;
    private String deadLetters;
    private boolean skips;

    Handler(String destination) {
        this.destination = destination;
    }

    Handler producer(String file) {
        producerFile = file;
        return this;
    }

    Handler validating() {
        validates = true;
        return this;
    }

    Handler retries(int count) {
        retries = count;
        return this;
    }

    Handler retryTopic(String topic, int attempts) {
        retryTopic = topic;
        deferralsMax = attempts;
        return this;
    }

    Handler deadLetters(String topic) {
        deadLetters = topic;
        return this;
    }

    Handler skipping() {
        skips = true;
        return this;
    }

    /** Null if it needs none. */
    Producer<String, String> newProducer(String group) {
        if (producerFile == null) {
            return null;
        }
        var settings = Settings.of(producerFile);
        settings.computeIfPresent("transactional.id", (name, example) -> group + "-" + Settings.instance());
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    void handle(ConsumerRecord<String, String> record, Producer<String, String> producer) throws Exception {
        Header header = record.topic().equals(retryTopic) ? record.headers().lastHeader(DEFERRALS) : null;
        int deferrals = header == null ? 0 : Integer.parseInt(new String(header.value(), StandardCharsets.UTF_8));
        for (int attempt = 1; ; attempt++) {
            try {
                if (validates) {
                    StandIns.validate(record.value());
                }
                StandIns.write(destination, record, deferrals + attempt);
                return;
            } catch (RuntimeException failure) {
                if (deferrals > 0 || attempt > retries) {
                    setAside(record, deferrals, failure, producer);
                    return;
                }
            }
            Thread.sleep(BACKOFF_MS);
        }
    }

    private void setAside(ConsumerRecord<String, String> record, int deferrals, RuntimeException failure,
            Producer<String, String> producer) throws Exception {
        String topic = deferrals < deferralsMax ? retryTopic : deadLetters;
        if (topic == null && !skips) {
            throw failure;
        }
        System.out.printf("  %s %s: %s%n",
            record.key(), topic == null ? "is skipped" : "goes to " + topic, failure.getMessage());
        if (topic != null) {
            var copy = new ProducerRecord<>(topic, record.key(), record.value());
            copy.headers().add(DEFERRALS, Integer.toString(deferrals + 1).getBytes(StandardCharsets.UTF_8));
            producer.send(copy).get();
        }
    }
}
