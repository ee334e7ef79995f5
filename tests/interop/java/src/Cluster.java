import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;

import org.apache.kafka.common.Uuid;

/** Three brokers and their controllers on the loopback address, each a process, with {@link Links} between them. */
final class Cluster implements AutoCloseable {
    static final List<String> BROKERS = List.of("1", "2", "3");
    private static final String ACTIVE = "kafka.controller:type=KafkaController,name=ActiveControllerCount";

    final Links links = new Links();
    final RemoteStore store;
    private final Map<String, Machine> machines = new LinkedHashMap<>();
    /** Where a node is reached: the links, which know its own port. */
    private final Map<String, Integer> ports = new TreeMap<>();
    private final Path folder;
    private final List<String> controllerIds;

    /** Starts it on empty disks. `more` are settings of the brokers, and a script's `racks`. */
    Cluster(Path folder, int controllers, Map<String, String> more) throws IOException {
        controllerIds = List.of("11", "12", "13").subList(0, controllers);
        this.folder = Files.createDirectories(folder);
        store = new RemoteStore(folder);
        String clusterId = Uuid.randomUuid().toString();
        var behind = new TreeMap<String, Integer>();
        var ids = new ArrayList<>(controllerIds);
        ids.addAll(BROKERS);
        for (String id : ids) {
            var port = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
            ports.put(id, port.getLocalPort());
            behind.put(id, Broker.freePort());
            links.listen(id, port, behind.get(id));
        }
        for (String id : ids) {
            var settings = settings(id, behind.get(id));
            // Controllers validate a topic's settings, so they have to know about tiered storage too.
            if (more.containsKey(RemoteStore.ENABLE)) {
                settings.put(RemoteStore.ENABLE, more.get(RemoteStore.ENABLE));
                settings.putAll(store.brokerSettings());
            }
            if (BROKERS.contains(id)) {
                settings.putAll(more);
                if (settings.remove("racks") instanceof String racks) {
                    settings.put("broker.rack", racks.split(",")[BROKERS.indexOf(id)]);
                }
            }
            Path file = folder.resolve(id + ".properties");
            try (var out = Files.newOutputStream(file)) {
                settings.store(out, null);
            }
            Broker.format(clusterId, file);
            machines.put(id, new Machine(id, folder.resolve(id), file));
        }
        for (Machine machine : machines.values()) {
            machine.start();
        }
        for (Machine machine : machines.values()) {
            machine.awaitStarted();
        }
    }

    /** Where clients begin. */
    String address() {
        return BROKERS.stream().map(id -> "127.0.0.1:" + ports.get(id)).collect(Collectors.joining(","));
    }

    Machine machine(String id) {
        return machines.get(id);
    }

    Collection<Machine> brokers() {
        return BROKERS.stream().map(machines::get).toList();
    }

    Collection<Machine> controllers() {
        return controllerIds.stream().map(machines::get).toList();
    }

    /** The controllers, the active one first. */
    List<String> controllersByRole() throws IOException {
        var ids = new ArrayList<String>();
        for (Machine controller : controllers()) {
            ids.add("1".equals(controller.metric(ACTIVE)) ? 0 : ids.size(), controller.id);
        }
        return ids;
    }

    /** Every machine works again. */
    void mend() throws IOException {
        store.start();
        var down = machines.values().stream().filter(Machine::isDown).toList();
        for (Machine machine : machines.values()) {
            if (!machine.isUp() && !machine.isDown()) {
                machine.thaw();
            }
        }
        for (Machine machine : down) {
            machine.start();
        }
        for (Machine machine : down) {
            machine.awaitStarted();
        }
    }

    @Override
    public void close() {
        for (Machine machine : machines.values()) {
            machine.close();
        }
    }

    private Properties settings(String id, int port) {
        var settings = new Properties();
        boolean isBroker = BROKERS.contains(id);
        String listener = isBroker ? "PLAINTEXT" : "CONTROLLER";
        String voters = controllerIds.stream().map(voter -> voter + "@127.0.0.1:" + ports.get(voter))
            .collect(Collectors.joining(","));
        settings.putAll(Map.of(
            "node.id", id,
            "process.roles", isBroker ? "broker" : "controller",
            "listeners", listener + "://127.0.0.1:" + port,
            "advertised.listeners", listener + "://127.0.0.1:" + ports.get(id),
            "controller.listener.names", "CONTROLLER",
            "controller.quorum.voters", voters,
            "log.dirs", folder.resolve(id).toString(),
            "auto.create.topics.enable", "false",
            "offsets.topic.num.partitions", "1",
            // Nobody elects unless a story does.
            "leader.imbalance.check.interval.seconds", "86400"));
        settings.put("transaction.state.log.num.partitions", "1");
        settings.put("share.coordinator.state.topic.num.partitions", "1");
        // What a script's `check-retention` waits for.
        settings.put("log.retention.check.interval.ms", String.valueOf(Story.RETENTION_CHECK_MS));
        settings.put("log.initial.task.delay.ms", "100");
        // The default takes half of a node's heap.
        settings.put("log.cleaner.dedupe.buffer.size", String.valueOf(8 << 20));
        return settings;
    }
}
