// Charges each order once. Arguments are consumer settings, such as group.protocol=consumer.
import module java.net.http;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.errors.*;
import org.apache.kafka.common.serialization.*;

final String SERVERS = System.getenv()
    .getOrDefault("KAFKA_SERVERS", "127.0.0.1:9092,127.0.0.1:9093,127.0.0.1:9094");
final String CARD_API = System.getenv().getOrDefault("API_ADDRESS", "127.0.0.1:8099");
final Pattern ORDER = Pattern.compile("([\\w-]{1,64}) \\w+ \\d+"); // order-1 ada 50

final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
final Map<TopicPartition, Integer> backoffs = new HashMap<>(); // the last wait, in seconds
final Map<TopicPartition, Instant> due = new HashMap<>(); // when to resume each paused partition
KafkaConsumer<byte[], byte[]> consumer;
KafkaProducer<byte[], byte[]> producer;
volatile boolean stopping;

// Trying again won't help.
class BadOrder extends Exception {
  BadOrder(String reason) { super(reason); }
}

// A later attempt may work.
class Unavailable extends Exception {
  Unavailable(String reason) { super(reason); }
}

void charge(ConsumerRecord<byte[], byte[]> record) throws Exception {
  var value = record.value();
  var order = ORDER.matcher(
      value == null ? "" : new String(value));
  if (!order.matches()) {
    throw new BadOrder("not an order");
  }
  var request = HttpRequest.newBuilder();
  // Every attempt sends the order's own id.
  request.header("Idempotency-Key", order.group(1));
  int status = post(request, value);
  if (Set.of(400, 402, 422).contains(status)) {
    throw new BadOrder("status " + status);
  }
  if (status < 200 || status >= 300) {
    throw new Unavailable("status " + status);
  }
  IO.println("charged " + order.group(1));
}

int post(HttpRequest.Builder request, byte[] body) throws Unavailable, InterruptedException {
  request.uri(URI.create("http://" + CARD_API + "/charges")).timeout(Duration.ofSeconds(2));
  request.POST(HttpRequest.BodyPublishers.ofByteArray(body));
  try {
    return http.send(request.build(), HttpResponse.BodyHandlers.discarding()).statusCode();
  } catch (IOException _) {
    throw new Unavailable("no reply");
  }
}

void sendToDeadLetters(ConsumerRecord<byte[], byte[]> record, BadOrder error) throws Exception {
  var letter = new ProducerRecord<>(
      "dead-letters", record.key(), record.value());
  var reason = error.getMessage();
  letter.headers().add("reason", reason.getBytes());
  // Wait for Kafka to have it, or don't commit.
  producer.send(letter).get();
  IO.println("set aside: " + reason);
}

int nextBackoff(TopicPartition partition) {
  return backoffs.merge(partition, 1,
      (last, _) -> Math.min(last * 2, 30));
}

void pauseAndRewind(ConsumerRecord<?, ?> record, Unavailable error) {
  var partition = partitionOf(record);
  consumer.pause(List.of(partition));
  consumer.seek(partition, record.offset());
  int wait = nextBackoff(partition);
  due.put(partition, Instant.now().plusSeconds(wait));
  IO.println(error.getMessage() + ": next try in " + wait + " s");
}

void resumeDuePartitions() {
  for (var partition : Set.copyOf(due.keySet())) {
    if (due.get(partition).isBefore(Instant.now())) {
      consumer.resume(List.of(partition));
      due.remove(partition);
    }
  }
}

class OnRebalance implements ConsumerRebalanceListener {
  public void onPartitionsAssigned(Collection<TopicPartition> assigned) {}

  public void onPartitionsRevoked(Collection<TopicPartition> revoked) {
    // The next owner starts at the committed offset.
    // Resuming a partition that has gone would throw.
    due.keySet().removeAll(revoked);
    backoffs.keySet().removeAll(revoked);
  }
}

void commit(ConsumerRecord<?, ?> record) {
  backoffs.remove(partitionOf(record));
  var next = new OffsetAndMetadata(record.offset() + 1);
  try {
    consumer.commitSync(Map.of(partitionOf(record), next));
  } catch (CommitFailedException | RebalanceInProgressException | RetriableException error) {
    // The key makes a repeat harmless.
    IO.println("not committed: " + error);
  }
}

TopicPartition partitionOf(ConsumerRecord<?, ?> record) {
  return new TopicPartition(record.topic(), record.partition());
}

void main(String[] args) throws Exception {
  Map<String, Object> client = Map.of("bootstrap.servers", SERVERS, "client.id", "billing");
  var settings = new HashMap<>(client);
  settings.put("group.id", "billing");
  settings.put("auto.offset.reset", "earliest");
  settings.put("isolation.level", "read_committed");
  for (var setting : args) {
    settings.put(setting.split("=", 2)[0], setting.split("=", 2)[1]);
  }
  settings.put("enable.auto.commit", false);
  // With more, the loop would go on to a paused partition's later records.
  settings.put("max.poll.records", 1);
  consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
  producer = new KafkaProducer<>(client, new ByteArraySerializer(), new ByteArraySerializer());

  // Ctrl-C lets the loop finish its record.
  var closed = new CompletableFuture<Void>();
  Runtime.getRuntime().addShutdownHook(new Thread(() -> {
    stopping = true;
    closed.join();
  }));

  // Closing leaves the group at once.
  try (var _ = producer; var _ = consumer) {
    consumer.subscribe(List.of("payments"), new OnRebalance());
    var timeout = Duration.ofMillis(200);
    while (!stopping) {
      resumeDuePartitions();
      for (var record : consumer.poll(timeout)) {
        try {
          charge(record);
        } catch (BadOrder error) {
          sendToDeadLetters(record, error);
        } catch (Unavailable error) {
          pauseAndRewind(record, error);
          continue;
        }
        commit(record);
      }
    }
  } finally {
    closed.complete(null);
  }
}
