import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** Carries out a script's client commands with Kafka's Java clients. */
final class ScriptClients implements AutoCloseable {
    private static final Map<String, String> ASSIGNORS = Map.of("range", "RangeAssignor",
        "roundrobin", "RoundRobinAssignor", "sticky", "StickyAssignor",
        "cooperative-sticky", "CooperativeStickyAssignor");
    /** Script options that aren't Kafka settings. */
    private static final List<String> LAB_OPTIONS =
        List.of("group", "partition", "poll", "program", "static", "topic", "work.ms");
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(30);

    final Map<String, ScriptProducer> producers = new TreeMap<>();
    final Map<String, ScriptConsumer> consumers = new TreeMap<>();
    final Map<String, ScriptShareConsumer> shareConsumers = new TreeMap<>();
    private final Cluster cluster;
    private final ScriptTopics topics;
    private final String clientIdSuffix;

    /** Scripts that run at the same time need different suffixes, because {@link Links} knows clients by their ids. */
    ScriptClients(Cluster cluster, ScriptTopics topics, String clientIdSuffix) {
        this.cluster = cluster;
        this.topics = topics;
        this.clientIdSuffix = clientIdSuffix;
    }

    static boolean handles(ScriptLine line) {
        return line.subject().matches("[pc]\\d+");
    }

    /** Starts the command. The future completes when the client's call returns. */
    Future<?> play(ScriptLine line) {
        if (line.command().equals("share-consumer") || shareConsumers.containsKey(line.subject())) {
            return playOnShareConsumer(line);
        }
        return line.subject().startsWith("p") ? playOnProducer(line) : playOnConsumer(line);
    }

    private Future<?> playOnProducer(ScriptLine line) {
        ScriptProducer producer = producers.get(line.subject());
        return switch (line.command()) {
            case "producer" -> addProducer(line);
            case "send" -> send(producer, line);
            case "flush" -> producer.flush();
            case "transaction" -> producer.transaction(line.words().get(2));
            case "add-offsets" -> producer.addOffsets(consumers.get(line.options().get("consumer")).state());
            case "crash" -> now(() -> crash(line, producer::crash));
            default -> throw new Verb.Wrong("a real producer can't play: " + line);
        };
    }

    private Future<?> playOnConsumer(ScriptLine line) {
        ScriptConsumer consumer = consumers.get(line.subject());
        var offset = line.option("offset").map(Long::valueOf);
        return switch (line.command()) {
            case "consumer" -> now(() -> addConsumer(line));
            case "poll" -> consumer.pollOnce();
            case "commit" ->
                offset.isPresent() ? consumer.commit(topics.partition(line), offset.get()) : consumer.commit();
            case "seek" -> consumer.seek(
                line.partition().isPresent() ? List.of(topics.partition(line)) : consumer.state().assignment(),
                offset.orElseThrow());
            case "close" -> now(() -> consumer.close(CLOSE_TIMEOUT));
            case "crash" -> now(() -> crash(line, () -> consumer.close(Duration.ZERO)));
            case "start" -> now(consumer::start);
            case "restart" -> now(() -> {
                crash(line, () -> consumer.close(Duration.ZERO));
                consumer.start();
            });
            default -> throw new Verb.Wrong("a real consumer can't play: " + line);
        };
    }

    private Future<?> playOnShareConsumer(ScriptLine line) {
        ScriptShareConsumer consumer = shareConsumers.get(line.subject());
        return switch (line.command()) {
            case "share-consumer" -> addShareConsumer(line);
            case "poll" -> consumer.poll(ScriptShareConsumer.POLL_TIMEOUT);
            case "acknowledge" -> consumer.acknowledge(line);
            case "close" -> now(() -> consumer.close(CLOSE_TIMEOUT));
            case "crash" -> now(() -> crash(line, () -> consumer.close(Duration.ZERO)));
            case "start" -> consumer.start();
            default -> throw new Verb.Wrong("a real share consumer can't play: " + line);
        };
    }

    private Future<?> send(ScriptProducer producer, ScriptLine line) {
        Future<?> last = null;
        for (int left = Integer.parseInt(line.option("count").orElse("1")); left > 0; left--) {
            last = producer.send(new ProducerRecord<>(topics.topic(line), line.partition().orElse(null),
                line.options().get("key"), line.options().get("value")));
        }
        return last;
    }

    private static Future<?> now(Runnable action) {
        action.run();
        return CompletableFuture.completedFuture(null);
    }

    /** A client that closes may still commit or leave its group. One that crashes must not. */
    private void crash(ScriptLine line, Runnable close) {
        cluster.links.silence(line.subject() + clientIdSuffix, close);
    }

    private Future<?> addProducer(ScriptLine line) {
        var settings = settings(line);
        line.option("transactional.id").ifPresent(id -> settings.put("transactional.id", topics.qualify(id)));
        if (!topics.script.hasKafkasDefaults()) {
            settings.putIfAbsent("enable.idempotence", String.valueOf(settings.containsKey("transactional.id")));
            if (settings.get("enable.idempotence").equals("false")) {
                settings.putIfAbsent("retries", "0");
            }
        }
        var producer = new ScriptProducer(settings);
        producers.put(line.subject(), producer);
        return producer.start(topics.topic(line));
    }

    private void addConsumer(ScriptLine line) {
        var settings = settings(line);
        settings.put("group.id", topics.qualify(line.option("group").orElse(line.subject())));
        // A consumer without a group only has an id here so that it can commit by hand.
        if (!topics.script.hasKafkasDefaults() || line.option("group").isEmpty()) {
            settings.putIfAbsent("enable.auto.commit", "false");
        }
        settings.computeIfPresent("partition.assignment.strategy",
            (name, assignor) -> "org.apache.kafka.clients.consumer." + ASSIGNORS.get(assignor));
        if (line.option("static").orElse("false").equals("true")) {
            settings.put("group.instance.id", line.subject());
        }
        line.option("client.rack").ifPresent(rack -> cluster.links.traceSources(line.subject() + clientIdSuffix));
        List<TopicPartition> partitions =
            line.partition().isPresent() ? List.of(topics.partition(line)) : topics.partitions(topics.topic(line));
        var consumer = new ScriptConsumer(line, settings, partitions);
        consumers.put(line.subject(), consumer);
        consumer.start();
    }

    private Future<?> addShareConsumer(ScriptLine line) {
        var settings = settings(line);
        settings.put("group.id", topics.qualify(line.option("group").orElseThrow()));
        var consumer = new ScriptShareConsumer(line, settings, topics.topic(line));
        shareConsumers.put(line.subject(), consumer);
        return consumer.start();
    }

    private Properties settings(ScriptLine line) {
        var settings = new Properties();
        settings.putAll(line.options());
        LAB_OPTIONS.forEach(settings::remove);
        settings.put("client.id", line.subject() + clientIdSuffix);
        settings.put("bootstrap.servers", cluster.address());
        // Nothing reads the clients' metrics, and registering them is most of the cost of starting one.
        settings.put("metric.reporters", "");
        settings.put("enable.metrics.push", "false");
        return settings;
    }

    @Override
    public void close() {
        producers.values().forEach(ScriptProducer::crash);
        shareConsumers.values().forEach(consumer -> consumer.close(Duration.ZERO));
        consumers.values().forEach(consumer -> consumer.close(Duration.ZERO));
    }
}
