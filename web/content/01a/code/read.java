import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

class Read {
  public static void main(String[] args) {
    var settings =
        Map.<String, Object>of(
            "bootstrap.servers", "localhost:9092",
            "group.id", "packing",
            "enable.auto.commit", false,
            "key.deserializer", StringDeserializer.class,
            "value.deserializer", StringDeserializer.class);
    // step: subscribes crashed
    var consumer =
        new KafkaConsumer<String, String>(settings);
    consumer.subscribe(List.of("orders"));
    // step: poll polled again
    while (true) {
      var orders = consumer.poll(Duration.ofSeconds(1));
      // step: print printed repeated
      for (var order : orders) {
        System.out.println(order.value());
      }
      // step: commit
      consumer.commitSync();
    }
    // end
  }
}
