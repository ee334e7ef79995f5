import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.StringDeserializer;

class Consume {
  static final String SERVERS = "127.0.0.1:9092,127.0.0.1:9093,127.0.0.1:9094";

  public static void main(String[] args) {
    var settings = Map.<String, Object>of(
        "bootstrap.servers", SERVERS,
        "client.id", "packer",
        "group.id", "parcels",
        "auto.offset.reset", "earliest",
        "isolation.level", "read_committed",
        "key.deserializer", StringDeserializer.class,
        "value.deserializer", StringDeserializer.class);
    var closed = new CompletableFuture<Void>();
    // Closing commits, and leaves the group without waiting for a timeout.
    try (var consumer = new KafkaConsumer<String, String>(settings)) {
      Runtime.getRuntime().addShutdownHook(new Thread(() -> {
        consumer.wakeup();
        closed.join();
      }));
      consumer.subscribe(List.of("orders"));
      while (true) {
        // Every few seconds, a poll commits what the earlier polls returned.
        for (var record : consumer.poll(Duration.ofSeconds(1))) {
          System.out.printf("partition %d, offset %d: %s %s%n",
              record.partition(), record.offset(), record.key(), record.value());
        }
      }
    } catch (WakeupException expected) {
      // You pressed Ctrl-C.
    } finally {
      closed.complete(null);
    }
  }
}
