import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;

import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.StringSerializer;

/** The producers and consumers of a story, as its script sets them up. Each has a thread, as a program would. */
final class StoryClients implements AutoCloseable {
    private static final Map<String, String> ASSIGNORS =
        Map.of("range", "RangeAssignor", "cooperative-sticky", "CooperativeStickyAssignor");
    private final String address;
    private final TopicPartition partition;
    private final Map<String, Producer> producers = new TreeMap<>();
    private final Map<String, StoryConsumer> consumers = new TreeMap<>();

    StoryClients(String address, TopicPartition partition) {
        this.address = address;
        this.partition = partition;
    }

    /** Like the lab's, one without transactions has no sequence numbers, and only retries if it is told to. */
    void addProducer(String id, Map<String, String> settings) {
        var all = properties(id, settings);
        boolean isTransactional = settings.containsKey("transactional.id");
        if (isTransactional) {
            all.put("transactional.id", partition.topic() + "-" + settings.get("transactional.id"));
        } else {
            all.put("enable.idempotence", "false");
            all.putIfAbsent("retries", "0");
        }
        var client = new KafkaProducer<>(all, new StringSerializer(), new StringSerializer());
        if (isTransactional) {
            client.initTransactions();
        }
        producers.put(id, new Producer(client));
    }

    /** Its program begins, commits or aborts. The story doesn't wait for that; {@link Links} notes the reply. */
    void transaction(String id, String step) {
        Producer producer = producers.get(id);
        Runnable call = switch (step) {
            case "begin" -> producer.client::beginTransaction;
            case "commit" -> producer.client::commitTransaction;
            case "abort" -> producer.client::abortTransaction;
            default -> throw new Verb.Wrong("a transaction has no step " + step);
        };
        Future<?> unused = producer.thread.submit(call);
    }

    void addConsumer(String id, Map<String, String> settings) {
        var all = properties(id, settings);
        all.put("group.id", partition.topic() + "-" + settings.getOrDefault("group", id));
        all.putIfAbsent("enable.auto.commit", "false");
        all.computeIfPresent("partition.assignment.strategy",
            (name, assignor) -> "org.apache.kafka.clients.consumer." + ASSIGNORS.get(assignor));
        if ("true".equals(settings.get("static"))) {
            all.put("group.instance.id", id);
        }
        consumers.put(id, new StoryConsumer(partition, all, Collections.synchronizedList(new ArrayList<>())));
    }

    void send(String producer, int to, String key, String value) {
        producers.get(producer).send(to, key, value);
    }

    void commit(String consumer) {
        consumers.get(consumer).commit();
    }

    /** Its process ends and starts again. */
    void restart(String consumer) {
        StoryConsumer old = consumers.get(consumer);
        old.close();
        consumers.put(consumer, new StoryConsumer(partition, old.settings, old.read));
    }

    /** The groups whose offsets the consumers commit, by what a story calls them. */
    Map<String, String> groups() {
        var groups = new TreeMap<String, String>();
        consumers.values().forEach(consumer -> groups.put(consumer.commitsAs(), consumer.groupId()));
        return groups;
    }

    /** What each client knows. */
    void tell(Map<String, String> facts) {
        producers.forEach((id, producer) -> facts.put("producer " + id, String.join(", ", producer.told())));
        consumers.values().forEach(consumer -> consumer.tell(facts));
        consumers.values().stream().filter(StoryConsumer::isMember)
            .collect(Collectors.groupingBy(StoryConsumer::commitsAs))
            .forEach((group, members) -> tellGroup(group, members, facts));
    }

    /** What its members know together. A partition is there twice if two of them have it. */
    private static void tellGroup(String group, List<StoryConsumer> members, Map<String, String> facts) {
        var partitions = members.stream().flatMap(member -> member.partitions().stream()).toList();
        facts.put(group + " reads", StoryConsumer.list(partitions));
        int generation = members.stream().mapToInt(StoryConsumer::generation).max().orElse(0);
        facts.put(group + " generation", String.valueOf(generation));
    }

    @Override
    public void close() {
        producers.values().forEach(producer -> {
            producer.thread.shutdownNow();
            producer.client.close(Duration.ZERO);
        });
        consumers.values().forEach(StoryConsumer::close);
    }

    private Properties properties(String id, Map<String, String> settings) {
        var all = new Properties();
        all.putAll(settings);
        all.put("client.id", id);
        all.put("bootstrap.servers", address);
        return all;
    }

    private final class Producer {
        private final KafkaProducer<String, String> client;
        /** `send()` waits until it knows the leader. The story goes on. */
        private final ExecutorService thread = Executors.newSingleThreadExecutor();
        private final List<String> told = new ArrayList<>();

        Producer(KafkaProducer<String, String> client) {
            this.client = client;
            // It knows the topic before the first record.
            thread.execute(() -> client.partitionsFor(partition.topic()));
        }

        void send(int to, String key, String value) {
            int at;
            synchronized (told) {
                at = told.size();
                told.add(value + ": waits");
            }
            Future<?> unused = thread.submit(() -> client.send(record(to, key, value), (stored, error) -> {
                String offset = stored != null && stored.hasOffset() ? "offset " + stored.offset() : "sent";
                synchronized (told) {
                    told.set(at, value + ": " + (error == null ? offset : Errors.forException(error).name()));
                }
            }));
        }

        private ProducerRecord<String, String> record(int to, String key, String value) {
            return new ProducerRecord<>(partition.topic(), to, key, value);
        }

        List<String> told() {
            synchronized (told) {
                return List.copyOf(told);
            }
        }
    }
}
