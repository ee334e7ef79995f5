import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;

/**
 * Plays one random script. Calls block and `wait` is ignored: each mark waits for {@link Quiescence}, then records what
 * has changed. `random/observer.rs` makes the same observations in the lab, and describes them.
 */
final class RandomScript implements AutoCloseable {
    private final Cluster cluster;
    private final ScriptTopics topics;
    private final ScriptClients clients;
    private final Quiescence quiescence;
    private final List<Map<String, String>> marks = new ArrayList<>();
    private final Map<String, String> previous = new HashMap<>();
    private final Map<TopicPartition, Integer> logEnds = new HashMap<>();
    private final Map<String, String> changes = new TreeMap<>();

    RandomScript(Cluster cluster, Admin admin, String seed, Script script) {
        this.cluster = cluster;
        topics = new ScriptTopics(admin, "seed" + seed, script);
        clients = new ScriptClients(cluster, topics, "_" + seed);
        quiescence = new Quiescence(cluster, admin, topics, clients);
    }

    /** Returns each mark's changes. Commands for brokers affect other scripts too, so the caller carries them out. */
    List<Map<String, String>> play(Consumer<ScriptLine> onBroker) {
        for (ScriptLine line : topics.script.lines()) {
            try {
                play(line, onBroker);
            } catch (Exception failed) {
                throw new Verb.Wrong("`" + line + "`, after " + marks.size() + " marks: " + failed);
            }
        }
        return marks;
    }

    private void play(ScriptLine line, Consumer<ScriptLine> onBroker) throws Exception {
        if (line.command().equals("poll") && clients.shareConsumers.containsKey(line.subject())) {
            // The generator only polls when there is something to deliver.
            clients.shareConsumers.get(line.subject()).poll(Await.TIMEOUT).get();
            return;
        }
        if (ScriptClients.handles(line)) {
            clients.play(line).get(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            line.option("consumer").map(clients.consumers::get)
                .ifPresent(consumer -> quiescence.offsetsAdded(clients.producers.get(line.subject()), consumer));
            return;
        }
        switch (line.command()) {
            case "version", "wait" -> { }
            case "crash", "stop", "start" -> onBroker.accept(line);
            case "mark" -> observe(line.subject());
            default -> topics.play(line);
        }
    }

    private void observe(String mark) throws Exception {
        quiescence.await();
        for (ScriptShareConsumer consumer : clients.shareConsumers.values()) {
            observeShareConsumer(consumer, mark.endsWith("-unlocked"));
        }
        quiescence.logs.forEach((partition, log) -> {
            log.stream().skip(logEnds.getOrDefault(partition, 0))
                .forEach(entry -> append(topics.scriptName(partition), entry));
            logEnds.put(partition, log.size());
        });
        clients.producers.forEach(this::observeProducer);
        clients.consumers.forEach(this::observeConsumer);
        marks.add(new TreeMap<>(changes));
        changes.clear();
    }

    private void observeProducer(String id, ScriptProducer producer) {
        producer.sends.forEach(send -> set(send.value(), send.result().getNow("")));
        if (producer.isRunning() && producer.transactionalId() != null) {
            set(id, producer.transactionState());
        }
    }

    private void observeConsumer(String id, ScriptConsumer consumer) {
        consumer.read.forEach(record -> append(id + " read " + record.partition(), record.value()));
        consumer.read.clear();
        consumer.commitErrors.forEach(error -> append(id + " error", error));
        consumer.commitErrors.clear();
        var partitions = topics.partitions(topics.topic(consumer.line));
        var state = consumer.state();
        set(id + " at", partitions.stream().map(each -> position(state, each)).collect(Collectors.joining(" ")));
        var committed = partitions.stream().map(quiescence.committed.get(consumer.groupId())::get)
            .map(saved -> saved == null ? "-" : String.valueOf(saved.offset()));
        set(consumer.line.option("group").orElse(id) + " committed", committed.collect(Collectors.joining(" ")));
    }

    private void observeShareConsumer(ScriptShareConsumer consumer, boolean awaitsUnlock) throws Exception {
        var partition = topics.partition(consumer.line);
        Await.until(() -> {
            String states = SharePartitions.describe(cluster, consumer.groupId(), partition);
            Await.require(!states.contains(SharePartitions.SAVING), "the states are saved");
            Await.require(!awaitsUnlock || !states.contains("acquired"), "every lock has ended");
        });
        String group = consumer.line.option("group").orElseThrow();
        set(group + " records", SharePartitions.describe(cluster, consumer.groupId(), partition));
        consumer.deliveries.forEach(delivery -> append(consumer.line.subject() + " got", delivery));
        consumer.deliveries.clear();
        consumer.errors.forEach(error -> append(consumer.line.subject() + " error", error));
        consumer.errors.clear();
    }

    private static String position(ScriptConsumer.State state, TopicPartition partition) {
        if (!state.assignment().contains(partition)) {
            return "-";
        }
        var position = state.positions().get(partition);
        return position == null ? "?" : String.valueOf(position.offset());
    }

    private void append(String name, String item) {
        changes.merge(name, item, (items, next) -> items + " " + next);
    }

    private void set(String name, String value) {
        if (!previous.getOrDefault(name, "").equals(value)) {
            previous.put(name, value);
            changes.put(name, value);
        }
    }

    @Override
    public void close() {
        clients.close();
        topics.close();
    }
}
