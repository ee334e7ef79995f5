import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/** Carries out a script's topic commands. Scripts share a cluster, so their names are prefixed with the script's. */
final class ScriptTopics implements AutoCloseable {
    /** Options of `cluster` and `topic` that are neither topic nor broker settings. */
    private static final Set<String> NOT_SETTINGS = Set.of("brokers", "controllers", "partitions", "replication.factor",
        "offsets.topic.num.partitions", "transaction.state.log.num.partitions",
        "transaction.state.log.min.isr", "transaction.version");
    private static final String HIGH_WATERMARK = "-1";

    final Script script;
    private final Admin admin;
    private final String prefix;
    private final Map<String, Integer> sizes = new TreeMap<>();

    ScriptTopics(Admin admin, String name, Script script) {
        this.admin = admin;
        this.script = script;
        prefix = name + "-";
    }

    /** The real name of one of the script's topics, groups or transactional ids. */
    String qualify(String name) {
        return prefix + name;
    }

    String scriptName(TopicPartition partition) {
        return partition.toString().substring(prefix.length());
    }

    String topic(ScriptLine line) {
        return qualify(line.option("topic").orElseGet(script::firstTopic));
    }

    TopicPartition partition(ScriptLine line) {
        return new TopicPartition(topic(line), line.partition().orElse(0));
    }

    Set<String> names() {
        return sizes.keySet();
    }

    List<TopicPartition> partitions(String topic) {
        return IntStream.range(0, sizes.get(topic)).mapToObj(index -> new TopicPartition(topic, index)).toList();
    }

    List<TopicPartition> partitions() {
        return names().stream().flatMap(topic -> partitions(topic).stream()).toList();
    }

    /** Each partition's high watermark, or its last stable offset for `READ_COMMITTED`. */
    Map<TopicPartition, Long> endOffsets(IsolationLevel level) throws ExecutionException, InterruptedException {
        var latest = partitions().stream().collect(Collectors.toMap(each -> each, each -> OffsetSpec.latest()));
        return admin.listOffsets(latest, new ListOffsetsOptions(level)).all().get().entrySet().stream()
            .collect(Collectors.toMap(Map.Entry::getKey, end -> end.getValue().offset()));
    }

    void play(ScriptLine line) throws Exception {
        switch (line.command()) {
            case "cluster" -> {
                if (!script.hasKafkasDefaults()) {
                    create(topic(line), line);
                }
            }
            case "topic" -> create(qualify(line.subject()), line);
            case "delete-topic" -> {
                admin.deleteTopics(List.of(qualify(line.subject()))).all().get();
                sizes.remove(qualify(line.subject()));
            }
            case "config" -> configure(new ConfigResource(ConfigResource.Type.TOPIC, topic(line)), line);
            case "share-group" ->
                configure(new ConfigResource(ConfigResource.Type.GROUP, qualify(line.subject())), line);
            case "reassign" -> reassign(admin, partition(line),
                Arrays.stream(line.subject().split(",")).map(Integer::valueOf).toList());
            case "elect" -> admin
                .electLeaders(ElectionType.valueOf(line.subject().toUpperCase()), Set.of(partition(line)))
                .partitions().get();
            case "delete-records" -> {
                long before = Long.parseLong(line.option("before").orElse(HIGH_WATERMARK));
                admin.deleteRecords(Map.of(partition(line), RecordsToDelete.beforeOffset(before))).all().get();
            }
            default -> throw new Verb.Wrong("a real cluster can't play: " + line);
        }
    }

    static void reassign(Admin admin, TopicPartition partition, List<Integer> brokers)
        throws ExecutionException, InterruptedException {
        var target = Optional.of(new NewPartitionReassignment(brokers));
        admin.alterPartitionReassignments(Map.of(partition, target)).all().get();
    }

    private void create(String topic, ScriptLine line) throws Exception {
        int brokers = Cluster.BROKERS.size();
        int factor = line.option("replication.factor").map(Integer::valueOf)
            .orElse(script.hasKafkasDefaults() ? 1 : brokers);
        int partitions = line.option("partitions").map(Integer::valueOf).orElse(1);
        var replicas = new TreeMap<Integer, List<Integer>>();
        for (int first = 0; first < partitions; first++) {
            // Each partition is led by the next broker.
            replicas.put(first, IntStream.range(first, first + factor).mapToObj(each -> 1 + each % brokers).toList());
        }
        var settings = line.options();
        settings.keySet().removeAll(NOT_SETTINGS);
        settings.keySet().removeAll(Story.BROKER_SETTINGS);
        admin.createTopics(List.of(new NewTopic(topic, replicas).configs(settings))).all().get();
        sizes.put(topic, partitions);
        Await.until(() -> endOffsets(IsolationLevel.READ_UNCOMMITTED));
    }

    private void configure(ConfigResource resource, ScriptLine line) throws ExecutionException, InterruptedException {
        var changes = line.options().entrySet().stream()
            .map(each -> new AlterConfigOp(new ConfigEntry(each.getKey(), each.getValue()), AlterConfigOp.OpType.SET));
        admin.incrementalAlterConfigs(Map.of(resource, changes.toList())).all().get();
    }

    @Override
    public void close() {
        admin.deleteTopics(names()).all().toCompletionStage().toCompletableFuture().join();
    }
}
