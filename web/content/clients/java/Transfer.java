import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

class Transfer {
  static final String SERVERS = "127.0.0.1:9092,127.0.0.1:9093,127.0.0.1:9094";

  public static void main(String[] args) {
    var settings = Map.<String, Object>of(
        "bootstrap.servers", SERVERS,
        "client.id", "bank",
        "transactional.id", "transfers",
        "key.serializer", StringSerializer.class,
        "value.serializer", StringSerializer.class);
    try (var producer = new KafkaProducer<String, String>(settings)) {
      // Fences any earlier run, and aborts what it left open.
      producer.initTransactions();

      for (int amount : List.of(500, 10)) {
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("orders", "tom", "-" + amount));
        producer.send(new ProducerRecord<>("orders", "fay", "+" + amount));
        // Both records are now in the log, whatever happens next.
        producer.flush();
        if (amount > 100) {
          producer.abortTransaction();
          System.out.println("aborted a transfer of " + amount);
        } else {
          producer.commitTransaction();
          System.out.println("committed a transfer of " + amount);
        }
      }
    }
  }
}
