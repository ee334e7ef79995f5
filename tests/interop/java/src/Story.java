import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.utils.AppInfoParser;
import org.apache.kafka.metadata.PartitionRegistration;

/** A script of the lab's, played on a real cluster with a topic of its own. At each mark it notes what is there. */
final class Story implements AutoCloseable {
    static final int RETENTION_CHECK_MS = 1_000;
    /** Something is to happen meanwhile, so it is waited for in full. */
    private static final long SHORT_WAIT_MS = 1_000;
    /**
     * A metadata record has the timestamp of its batch, which stays open for 25 ms, or longer on a busy machine. So an
     * election can look older than the act that caused it.
     */
    private static final long BATCH_OPEN_MS = 100;
    /** What a script says of the whole cluster; the rest of its first line is about the topic. */
    private static final Set<String> OF_CLUSTER =
        Set.of("brokers", "controllers", "replication.factor", "replica.lag.time.max.ms",
            "offsets.topic.num.partitions", "transaction.state.log.num.partitions", "transaction.version",
            "partitions");
    private static final Set<String> NOT_AN_ACT =
        Set.of("version", "seed", "network", "cluster", "producer", "consumer", "send", "wait", "mark");
    private static final ObjectMapper JSON = new ObjectMapper();

    /** What was asked of the cluster, from when until when: a process takes seconds to start. */
    private record Act(String command, long fromMs, long toMs) {}

    private final Cluster cluster;
    private final Admin admin;
    private final TopicPartition partition;
    private final StoryClients clients;
    /** The script's `k1` leads the quorum when the story begins. */
    private final List<String> controllers;
    private int partitions = 1;
    /** How long marks took since the last command, as far as no wait has made up for it. */
    private long notingMs;
    private final List<Act> acts = new ArrayList<>();
    private final List<String[]> script = new ArrayList<>();
    final ObjectNode seen = JSON.createObjectNode();
    private final ArrayNode marks = seen.putArray("marks");

    Story(Cluster cluster, Path file) throws IOException {
        this.cluster = cluster;
        String name = file.getFileName().toString().replace(".lab", "");
        for (String line : Files.readAllLines(file)) {
            if (!line.isBlank() && !line.startsWith("#")) {
                script.add(line.strip().split(" +"));
            }
        }
        seen.put("story", name);
        seen.put("kafka", AppInfoParser.getVersion());
        seen.put("date", LocalDate.now().toString());
        partition = new TopicPartition(name, 0);
        cluster.links.forgetMessages();
        controllers = cluster.controllersByRole();
        admin = Admin.create(Map.of("bootstrap.servers", cluster.address(), "client.id", "admin"));
        clients = new StoryClients(cluster.address(), partition);
    }

    /** The settings of the brokers that the story needs. */
    static Map<String, String> ofBrokers(Path file) throws IOException {
        String line = Files.readAllLines(file).stream().filter(each -> each.startsWith("cluster ")).findFirst().get();
        var settings = settings(line.split(" +"));
        settings.keySet().retainAll(Set.of("replica.lag.time.max.ms"));
        return settings;
    }

    void play() throws Exception {
        for (String[] words : script) {
            long from = System.currentTimeMillis();
            play(words);
            if (!NOT_AN_ACT.contains(words[0])) {
                acts.add(new Act(String.join(" ", words), from, System.currentTimeMillis()));
            }
        }
    }

    private void play(String[] words) throws Exception {
        String what = words.length > 1 ? words[1] : "";
        var settings = settings(words);
        if (!Set.of("wait", "mark").contains(words[0])) {
            notingMs = 0;
        }
        switch (words[0]) {
            case "version", "seed", "network" -> { }
            case "cluster" -> create(settings);
            case "producer" -> clients.addProducer(what, settings);
            case "consumer" -> clients.addConsumer(what, settings);
            case "send" -> clients.send(what, target(settings), settings.get("key"), settings.get("value"));
            case "transaction" -> clients.transaction(what, words[2]);
            case "commit" -> clients.commit(what);
            case "restart" -> clients.restart(what);
            case "crash" -> crash(machine(what), settings.get("keep"));
            case "stop" -> machine(what).stop();
            case "start" -> start(machine(what));
            case "freeze" -> machine(what).freeze();
            case "thaw" -> machine(what).thaw();
            case "cut" -> links(what, settings).forEach(cluster.links::cut);
            case "heal" -> links(what, settings).forEach(cluster.links::heal);
            case "hold" -> links(what, settings).forEach(cluster.links::hold);
            case "release" -> links(what, settings).forEach(cluster.links::release);
            case "deliver" -> cluster.links.deliver(what);
            case "disconnect" -> cluster.links.disconnect(what);
            case "drop-next" -> cluster.links.dropNext(what, words[2]);
            case "config" -> configure(settings);
            case "reassign" -> reassign(what);
            case "elect" -> admin.electLeaders(ElectionType.valueOf(what.toUpperCase()), Set.of(partition)).all();
            case "delete-records" -> deleteBefore(Long.parseLong(settings.get("before")));
            case "check-retention" -> Thread.sleep(2 * RETENTION_CHECK_MS);
            case "wait" -> await(Long.parseLong(what));
            case "mark" -> {
                long from = System.currentTimeMillis();
                note(what);
                notingMs += System.currentTimeMillis() - from;
            }
            default -> throw new Verb.Wrong("a real cluster can't be told: " + String.join(" ", words));
        }
    }

    /** A mark takes no time in the script. Here it does, and long waits make up for it. */
    private void await(long ms) throws InterruptedException {
        long waitsMs = Math.max(Math.min(ms, SHORT_WAIT_MS), ms - notingMs);
        notingMs -= ms - waitsMs;
        Thread.sleep(waitsMs);
    }

    private Machine machine(String name) {
        return cluster.machine(node(name));
    }

    /** The id behind a script's name of a machine. A client's name is its id. */
    private String node(String name) {
        return name.startsWith("k") ? controllers.get(Integer.parseInt(name.substring(1)) - 1) : name;
    }

    private List<String> links(String link, Map<String, String> settings) {
        String[] ends = link.split("-");
        String there = node(ends[0]) + "-" + node(ends[1]);
        String back = node(ends[1]) + "-" + node(ends[0]);
        return "true".equals(settings.get("both")) ? List.of(there, back) : List.of(there);
    }

    /** `name=value` each. */
    private static Map<String, String> settings(String[] words) {
        return Arrays.stream(words).filter(word -> word.contains("=")).map(word -> word.split("=", 2))
            .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1], (first, second) -> second, TreeMap::new));
    }

    private void create(Map<String, String> settings) throws ExecutionException, InterruptedException {
        if (settings.containsKey("transaction.state.log.num.partitions")) {
            prepareTransactions(Short.parseShort(settings.getOrDefault("transaction.version", "2")));
        }
        int brokers = Integer.parseInt(settings.get("brokers"));
        int factor = Integer.parseInt(settings.getOrDefault("replication.factor", settings.get("brokers")));
        partitions = Integer.parseInt(settings.getOrDefault("partitions", "1"));
        var replicas = new TreeMap<Integer, List<Integer>>();
        for (int first = 0; first < partitions; first++) {
            // Each partition is led by the next broker.
            replicas.put(first, IntStream.range(first, first + factor).mapToObj(each -> 1 + each % brokers).toList());
        }
        var ofTopic = new TreeMap<>(settings);
        ofTopic.keySet().removeAll(OF_CLUSTER);
        admin.createTopics(List.of(new NewTopic(partition.topic(), replicas).configs(ofTopic))).all().get();
        while (offset(OffsetSpec.latest()).isEmpty()) {
            Thread.sleep(50);
        }
        if (settings.containsKey("offsets.topic.num.partitions")) {
            // Whoever asks first for a coordinator waits until there are brokers with offsets.
            admin.listConsumerGroupOffsets(partition.topic()).partitionsToOffsetAndMetadata().get();
        }
    }

    /** Sets `transaction.version`, and makes broker 1 the coordinator, as it is in the lab. */
    private void prepareTransactions(short version) throws ExecutionException, InterruptedException {
        String feature = "transaction.version";
        short now = admin.describeFeatures().featureMetadata().get().finalizedFeatures().get(feature).maxVersionLevel();
        var way = version < now ? FeatureUpdate.UpgradeType.SAFE_DOWNGRADE : FeatureUpdate.UpgradeType.UPGRADE;
        admin.updateFeatures(Map.of(feature, new FeatureUpdate(version, way)), new UpdateFeaturesOptions()).all().get();
        String topic = Topic.TRANSACTION_STATE_TOPIC_NAME;
        if (Files.isDirectory(machine("1").data.resolve(topic + "-0"))) {
            // An earlier story may have moved it. If not, the result says that no election is needed.
            admin.electLeaders(ElectionType.PREFERRED, Set.of(new TopicPartition(topic, 0))).partitions().get();
        } else {
            admin.createTopics(List.of(new NewTopic(topic, Map.of(0, List.of(1, 2, 3))))).all().get();
        }
    }

    /** The partition that a record is for, as in `partition=t1-4`. */
    private static int target(Map<String, String> settings) {
        return Integer.parseInt(settings.getOrDefault("partition", "t1-0").split("-")[1]);
    }

    private void crash(Machine machine, String keep) throws IOException, InterruptedException {
        machine.crash();
        if (keep != null) {
            Disks.losePower(machine, partition.topic(), Long.parseLong(keep));
        }
    }

    private static void start(Machine machine) throws IOException {
        machine.start();
        machine.awaitStarted();
    }

    private void configure(Map<String, String> settings) throws ExecutionException, InterruptedException {
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, partition.topic());
        var changes = settings.entrySet().stream()
            .map(each -> new AlterConfigOp(new ConfigEntry(each.getKey(), each.getValue()), AlterConfigOp.OpType.SET));
        admin.incrementalAlterConfigs(Map.of(topic, changes.toList())).all().get();
    }

    private void reassign(String brokers) throws ExecutionException, InterruptedException {
        var target = Arrays.stream(brokers.split(",")).map(Integer::valueOf).toList();
        admin.alterPartitionReassignments(Map.of(partition, Optional.of(new NewPartitionReassignment(target)))).all()
            .get();
    }

    private void deleteBefore(long offset) throws ExecutionException, InterruptedException {
        admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(offset))).all().get();
    }

    /** What the leader answers within two seconds. */
    private Optional<Long> offset(OffsetSpec which) throws InterruptedException {
        try {
            var options = new ListOffsetsOptions().timeoutMs(2_000);
            return Optional.of(admin.listOffsets(Map.of(partition, which), options).partitionResult(partition).get()
                .offset());
        } catch (ExecutionException nobodyAnswers) {
            return Optional.empty();
        }
    }

    private void note(String mark) throws IOException, InterruptedException, ExecutionException {
        var facts = new TreeMap<String, String>();
        // First what changes while the rest is looked up.
        clients.tell(facts);
        cluster.links.tell(facts);
        var metadata = Disks.metadata(cluster, partition.topic());
        PartitionRegistration known = metadata.partition();
        facts.put("leader", known.leader < 0 ? "none" : String.valueOf(known.leader));
        facts.put("leader epoch", String.valueOf(known.leaderEpoch));
        facts.put("partition epoch", String.valueOf(known.partitionEpoch));
        facts.put("replicas", list(known.replicas));
        facts.put("in-sync replicas", list(Arrays.stream(known.isr).sorted().toArray()));
        facts.put("eligible leader replicas", list(known.elr));
        facts.put("last known leader", list(known.lastKnownElr));
        facts.put("fenced brokers", list(metadata.fenced().stream().mapToInt(Integer::intValue).toArray()));
        boolean leads = known.leader >= 0 && cluster.machine(String.valueOf(known.leader)).isUp();
        Optional<Long> committed = leads ? offset(OffsetSpec.latest()) : Optional.empty();
        Optional<Long> start = leads ? offset(OffsetSpec.earliest()) : Optional.empty();
        facts.put("high watermark", committed.map(String::valueOf).orElse("?"));
        facts.put("log start", start.map(String::valueOf).orElse("?"));
        for (Machine broker : cluster.brokers()) {
            var records = Disks.records(broker, partition.topic(), start.orElse(0L));
            facts.put("log of broker " + broker.id, String.join(", ", records));
        }
        for (var group : clients.groups().entrySet()) {
            tellGroup(group.getKey(), group.getValue(), facts);
        }
        tellMetrics(facts);
        ObjectNode noted = marks.addObject().put("mark", mark);
        noted.set("facts", JSON.valueToTree(facts));
        acts.stream().filter(act -> act.fromMs <= metadata.ledSinceMs() + BATCH_OPEN_MS)
            .reduce((first, second) -> second)
            .ifPresent(act -> noted.putObject("led").put("after", act.command)
                .put("ms", Math.max(0, metadata.ledSinceMs() - act.toMs)));
    }

    /** What its coordinator knows: the offset of each partition, and of a group with members how far they have got. */
    private void tellGroup(String name, String id, Map<String, String> facts)
        throws ExecutionException, InterruptedException {
        var saved = admin.listConsumerGroupOffsets(id).partitionsToOffsetAndMetadata().get();
        var offsets = IntStream.range(0, partitions)
            .mapToObj(each -> saved.get(new TopicPartition(partition.topic(), each)))
            .map(offset -> offset == null ? "-" : String.valueOf(offset.offset()));
        facts.put(name + " committed", offsets.collect(Collectors.joining(" ")));
        if (name.startsWith("group ")) {
            var group = admin.describeConsumerGroups(List.of(id)).describedGroups().get(id).get();
            facts.put(name + " state", group.groupState().toString());
            group.groupEpoch().ifPresent(epoch -> facts.put(name + " epoch", String.valueOf(epoch)));
        }
    }

    /** Gauges of this partition and of the cluster, as each process that works reports them. */
    private void tellMetrics(Map<String, String> facts) throws IOException {
        String ofPartition = ",topic=" + partition.topic() + ",partition=0";
        var names = new HashMap<String, String>();
        names.put("UnderReplicatedPartitions", "kafka.cluster:type=Partition,name=UnderReplicated" + ofPartition);
        names.put("UnderMinIsrPartitionCount", "kafka.cluster:type=Partition,name=UnderMinIsr" + ofPartition);
        names.put("AtMinIsrPartitionCount", "kafka.cluster:type=Partition,name=AtMinIsr" + ofPartition);
        for (var name : names.entrySet()) {
            facts.put(name.getKey(), total(cluster.brokers(), name.getValue()));
        }
        for (String name : List.of("ActiveControllerCount", "FencedBrokerCount", "ActiveBrokerCount")) {
            facts.put(name, total(cluster.controllers(), "kafka.controller:type=KafkaController,name=" + name));
        }
    }

    private static String total(Iterable<Machine> machines, String metric) throws IOException {
        long total = 0;
        for (Machine machine : machines) {
            String value = machine.isUp() ? machine.metric(metric) : "";
            total += value.isEmpty() ? 0 : Long.parseLong(value);
        }
        return String.valueOf(total);
    }

    private static String list(int[] ids) {
        return ids.length == 0 ? "-" : Arrays.stream(ids).mapToObj(String::valueOf).collect(Collectors.joining(" "));
    }

    /** Leaves a whole cluster to the next story. */
    @Override
    public void close() throws IOException {
        cluster.links.mendAll();
        cluster.mend();
        clients.close();
        admin.deleteTopics(List.of(partition.topic())).all().toCompletionStage().toCompletableFuture().join();
        admin.close();
    }
}
