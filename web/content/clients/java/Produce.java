import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

class Produce {
  static final String SERVERS = "127.0.0.1:9092,127.0.0.1:9093,127.0.0.1:9094";

  public static void main(String[] args) throws Exception {
    try (var admin = Admin.create(Map.of("bootstrap.servers", SERVERS))) {
      if (!admin.listTopics().names().get().contains("orders")) {
        var topic = new NewTopic("orders", 2, (short) 3);
        topic.configs(Map.of("min.insync.replicas", "2"));
        admin.createTopics(List.of(topic)).all().get();
      }
    }

    var settings = Map.<String, Object>of(
        "bootstrap.servers", SERVERS,
        "client.id", "shop",
        "acks", "all",
        "key.serializer", StringSerializer.class,
        "value.serializer", StringSerializer.class);
    // Closing the producer waits for every record.
    try (var producer = new KafkaProducer<String, String>(settings)) {
      send(producer, "tom", "+50");
      send(producer, "fay", "+20");
      send(producer, "tom", "+30");
    }
  }

  static void send(KafkaProducer<String, String> producer, String key, String value) {
    producer.send(new ProducerRecord<>("orders", key, value), (sent, error) -> {
      if (error != null) {
        System.out.printf("%s %s failed: %s%n", key, value, error.getMessage());
      } else {
        System.out.printf("%s %s is in partition %d at offset %d%n",
            key, value, sent.partition(), sent.offset());
      }
    });
  }
}
