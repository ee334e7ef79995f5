import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.AppInfoParser;
import org.apache.kafka.metadata.PartitionRegistration;

/** A script of the lab's, played on a real cluster with a topic of its own. At each mark it notes what is there. */
final class Story implements AutoCloseable {
    static final int RETENTION_CHECK_MS = 1_000;
    /** The options of `cluster` that brokers are started with. Stories that agree on them share a cluster. */
    static final Set<String> BROKER_SETTINGS = Set.of("replica.lag.time.max.ms", "offsets.retention.minutes",
        "offsets.retention.check.interval.ms", "log.retention.check.interval.ms", "racks", "replica.selector.class",
        RemoteStore.ENABLE, "remote.log.manager.task.interval.ms");
    /** Something is to happen meanwhile, so it is waited for in full. */
    private static final long SHORT_WAIT_MS = 1_000;
    /**
     * A metadata record has the timestamp of its batch, which stays open for 25 ms, or longer on a busy machine. So an
     * election can look older than the act that caused it.
     */
    private static final long BATCH_OPEN_MS = 100;
    private static final Set<String> NOT_AN_ACT =
        Set.of("version", "seed", "network", "cluster", "producer", "consumer", "send", "wait", "mark");
    /** Broker metrics, and the gauge that says whether one partition counts towards each. */
    private static final Map<String, String> PARTITION_GAUGES = Map.of("UnderReplicatedPartitions", "UnderReplicated",
        "UnderMinIsrPartitionCount", "UnderMinIsr", "AtMinIsrPartitionCount", "AtMinIsr");
    private static final ObjectMapper JSON = new ObjectMapper();

    /** What was asked of the cluster, from when until when: a process takes seconds to start. */
    private record Act(String command, long fromMs, long toMs) {}

    private final Cluster cluster;
    private final Admin admin;
    private final TopicPartition partition;
    private final ScriptTopics topics;
    private final ScriptClients clients;
    /** The script's `k1` leads the quorum when the story begins. */
    private final List<String> controllers;
    private List<TopicPartition> internalPartitions = List.of();
    private boolean isTiered;
    /** How long marks took since the last command, as far as no wait has made up for it. */
    private long notingMs;
    private final List<Act> acts = new ArrayList<>();
    private final Script script;
    final ObjectNode seen = JSON.createObjectNode();
    private final ArrayNode marks = seen.putArray("marks");

    Story(Cluster cluster, Path file) throws IOException {
        this.cluster = cluster;
        String name = file.getFileName().toString().replace(".lab", "");
        script = Script.read(file);
        seen.put("story", name);
        seen.put("kafka", AppInfoParser.getVersion());
        seen.put("date", LocalDate.now().toString());
        cluster.links.forgetMessages();
        controllers = cluster.controllersByRole();
        admin = Admin.create(Map.of("bootstrap.servers", cluster.address(), "client.id", "admin"));
        topics = new ScriptTopics(admin, name, script);
        partition = new TopicPartition(topics.qualify(script.firstTopic()), 0);
        clients = new ScriptClients(cluster, topics, "");
    }

    /** The settings of the brokers that the story needs. */
    static Map<String, String> ofBrokers(Path file) throws IOException {
        var settings = Script.read(file).cluster().options();
        settings.keySet().retainAll(BROKER_SETTINGS);
        return settings;
    }

    void play() throws Exception {
        for (ScriptLine line : script.lines()) {
            long from = System.currentTimeMillis();
            play(line);
            if (!NOT_AN_ACT.contains(line.command())) {
                acts.add(new Act(line.toString(), from, System.currentTimeMillis()));
            }
        }
    }

    private void play(ScriptLine line) throws Exception {
        String what = line.subject();
        var settings = line.options();
        if (!Set.of("wait", "mark").contains(line.command())) {
            notingMs = 0;
        }
        if (ScriptClients.handles(line)) {
            // As in the lab, the script continues while the call blocks.
            clients.play(line);
            return;
        }
        switch (line.command()) {
            case "version", "seed", "network" -> { }
            case "cluster" -> {
                internalPartitions = Coordinators.prepare(admin, line);
                if (script.first("share-group").isPresent()) {
                    Coordinators.prepareForShareGroups(admin);
                }
                isTiered = settings.containsKey(RemoteStore.ENABLE);
                topics.play(line);
            }
            case "remote-store" -> {
                if (what.equals("down")) {
                    cluster.store.stop();
                } else {
                    cluster.store.start();
                }
            }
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
            case "drop-next" -> cluster.links.dropNext(what, line.words().get(2));
            case "check-retention" -> Thread.sleep(2 * RETENTION_CHECK_MS);
            case "wait" -> await(Long.parseLong(what));
            case "mark" -> {
                long from = System.currentTimeMillis();
                note(what);
                notingMs += System.currentTimeMillis() - from;
            }
            default -> topics.play(line);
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
        ClientFacts.add(clients, partition, facts);
        for (ScriptShareConsumer consumer : clients.shareConsumers.values()) {
            facts.putAll(SharePartitions.facts(cluster, admin, consumer, partition));
        }
        if (isTiered) {
            facts.put("remote segments", String.join(" ", cluster.store.segments(partition)));
        }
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
        for (var group : ClientFacts.groups(clients).entrySet()) {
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
        var offsets = topics.partitions().stream().map(saved::get)
            .map(offset -> offset == null ? "-" : String.valueOf(offset.offset()));
        facts.put(name + " committed", offsets.collect(Collectors.joining(" ")));
        if (name.startsWith("group ")) {
            var group = admin.describeConsumerGroups(List.of(id)).describedGroups().get(id).get();
            facts.put(name + " state", group.groupState().toString());
            group.groupEpoch().ifPresent(epoch -> facts.put(name + " epoch", String.valueOf(epoch)));
        }
    }

    /** Gauges of the story's partitions and of the cluster, as each process that works reports them. */
    private void tellMetrics(Map<String, String> facts) throws IOException {
        var partitions = new ArrayList<>(topics.partitions());
        partitions.addAll(internalPartitions);
        for (var gauge : PARTITION_GAUGES.entrySet()) {
            long sum = 0;
            for (TopicPartition each : partitions) {
                sum += total(cluster.brokers(), "kafka.cluster:type=Partition,name=" + gauge.getValue()
                    + ",topic=" + each.topic() + ",partition=" + each.partition());
            }
            facts.put(gauge.getKey(), String.valueOf(sum));
        }
        for (String name : List.of("ActiveControllerCount", "FencedBrokerCount", "ActiveBrokerCount")) {
            long sum = total(cluster.controllers(), "kafka.controller:type=KafkaController,name=" + name);
            facts.put(name, String.valueOf(sum));
        }
    }

    private static long total(Iterable<Machine> machines, String metric) throws IOException {
        long total = 0;
        for (Machine machine : machines) {
            String value = machine.isUp() ? machine.metric(metric) : "";
            total += value.isEmpty() ? 0 : Long.parseLong(value);
        }
        return total;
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
        topics.close();
        admin.close();
    }
}
