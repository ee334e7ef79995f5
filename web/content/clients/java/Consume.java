import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.serialization.StringDeserializer;

class Consume {
  static final String SERVERS = "127.0.0.1:9092,127.0.0.1:9093,127.0.0.1:9094";
  static volatile boolean running = true;

  public static void main(String[] args) {
    var settings = Map.<String, Object>of(
        "bootstrap.servers", SERVERS,
        "client.id", "packer",
        "group.id", "parcels",
        "auto.offset.reset", "earliest",
        "isolation.level", "read_committed",
        // Otherwise, closing after an exception commits unhandled records.
        "enable.auto.commit", false,
        "key.deserializer", StringDeserializer.class,
        "value.deserializer", StringDeserializer.class);
    var closed = new CompletableFuture<Void>();
    // Closing leaves the group without waiting for a timeout.
    try (var consumer = new KafkaConsumer<String, String>(settings)) {
      // Ctrl-C lets the loop finish its records and commit them.
      Runtime.getRuntime().addShutdownHook(new Thread(() -> {
        running = false;
        closed.join();
      }));
      consumer.subscribe(List.of("orders"));
      while (running) {
        var records = consumer.poll(Duration.ofSeconds(1));
        for (var record : records) {
          System.out.printf("partition %d, offset %d: %s %s%n",
              record.partition(), record.offset(), record.key(), record.value());
        }
        if (!records.isEmpty()) {
          commit(consumer);
        }
      }
    } finally {
      closed.complete(null);
    }
  }

  static void commit(KafkaConsumer<String, String> consumer) {
    try {
      consumer.commitSync();
    } catch (CommitFailedException | RebalanceInProgressException rebalanced) {
      System.err.println("The group rebalanced, so these records may be read again.");
    }
  }
}
