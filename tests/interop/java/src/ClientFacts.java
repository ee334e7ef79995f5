import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** What a story's clients know at a mark. */
final class ClientFacts {
    private ClientFacts() {}

    /** The ids of the groups that consumers commit to, by the name that their facts start with. */
    static Map<String, String> groups(ScriptClients clients) {
        var groups = new TreeMap<String, String>();
        clients.consumers.values().forEach(consumer -> groups.put(groupName(consumer), consumer.groupId()));
        return groups;
    }

    static void add(ScriptClients clients, TopicPartition first, Map<String, String> facts) {
        clients.producers.forEach((id, producer) -> addProducer("producer " + id, producer, facts));
        clients.consumers.forEach((id, consumer) -> addConsumer("consumer " + id, consumer, first, facts));
        clients.shareConsumers.forEach((id, consumer) -> {
            facts.put("consumer " + id + " got", String.join(" ", consumer.deliveries));
            facts.put("consumer " + id + " failed to acknowledge", String.join(" ", consumer.errors));
        });
        clients.consumers.values().stream().filter(ScriptConsumer::isMember)
            .collect(Collectors.groupingBy(ClientFacts::groupName))
            .forEach((group, members) -> addGroup(group, members, facts));
    }

    private static String groupName(ScriptConsumer consumer) {
        return consumer.line.option("group").map(group -> "group " + group)
            .orElse("consumer " + consumer.line.subject());
    }

    private static void addProducer(String name, ScriptProducer producer, Map<String, String> facts) {
        var sends = producer.sends.stream().map(send -> send.value() + ": " + send.result().getNow("waits"));
        facts.put(name, sends.collect(Collectors.joining(", ")));
        if (producer.transactionalId() != null) {
            facts.put(name + " state", producer.transactionState());
        }
    }

    private static void addConsumer(
        String name, ScriptConsumer consumer, TopicPartition first, Map<String, String> facts) {
        // The order across partitions depends on timing.
        var read = consumer.read.stream().sorted(Comparator.comparingInt(ConsumerRecord::partition));
        facts.put(name + " read", read.map(ConsumerRecord::value).collect(Collectors.joining(", ")));
        if (!consumer.isMember()) {
            var position = consumer.state().positions().get(first);
            facts.put(name + " position", position == null ? "?" : String.valueOf(position.offset()));
            return;
        }
        // Under the consumer protocol, member ids are random, and they decide who gets which partition.
        boolean isRandom = consumer.line.option("group.protocol").orElse("classic").equals("consumer");
        var partitions = consumer.state().partitions();
        facts.put(name + " has", isRandom ? partitions.size() + " partitions" : ScriptConsumer.list(partitions));
        facts.put(name + " failed to commit", String.join(", ", consumer.commitErrors));
    }

    /** A partition is listed twice if two members think that they own it. */
    private static void addGroup(String group, List<ScriptConsumer> members, Map<String, String> facts) {
        var states = members.stream().map(ScriptConsumer::state).toList();
        var partitions = states.stream().flatMap(state -> state.partitions().stream()).toList();
        facts.put(group + " reads", ScriptConsumer.list(partitions));
        int generation = states.stream().mapToInt(state -> state.group().generationId()).max().orElse(0);
        facts.put(group + " generation", String.valueOf(generation));
    }
}
