import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Exit;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.tools.ClusterTool;
import org.apache.kafka.tools.FeatureCommand;
import org.apache.kafka.tools.TopicCommand;

import kafka.admin.ConfigCommand;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;

/** Brokers with a design's properties, and Kafka's tools, all in this process and on the loopback address. */
final class DesignCluster implements AutoCloseable {
    final String address = "127.0.0.1:" + Broker.freePort();
    private final List<KafkaRaftServer> servers = new ArrayList<>();

    /** The brokers take the files in turn. The first broker is also the controller. */
    DesignCluster(Path folder, int brokers, List<Path> files) throws IOException {
        String clusterId = Uuid.randomUuid().toString();
        String controller = "127.0.0.1:" + Broker.freePort();
        for (int id = 1; id <= brokers; id++) {
            Path added = files.get((id - 1) % files.size());
            load(added, KafkaConfig.configDef().names());
            String listeners = id == 1 ? address + ",CONTROLLER://" + controller : "127.0.0.1:" + Broker.freePort();
            Path file = Files.write(folder.resolve("server-" + id + ".properties"), List.of(
                "node.id=" + id,
                "process.roles=" + (id == 1 ? "broker,controller" : "broker"),
                "listeners=PLAINTEXT://" + listeners,
                "controller.listener.names=CONTROLLER",
                "controller.quorum.voters=1@" + controller,
                "log.dirs=" + folder.resolve("data-" + id),
                "auto.create.topics.enable=false",
                // These only save time and memory.
                "offsets.topic.num.partitions=1",
                "transaction.state.log.num.partitions=1",
                "group.initial.rebalance.delay.ms=0",
                "controlled.shutdown.enable=false",
                "log.cleaner.dedupe.buffer.size=2097152",
                "log.index.size.max.bytes=4096",
                "log.initial.task.delay.ms=0",
                "log.segment.delete.delay.ms=100",
                Files.readString(added)));
            Broker.format(clusterId, file);
            var server = new KafkaRaftServer(KafkaConfig.fromProps(Utils.loadProps(file.toString())), Time.SYSTEM);
            server.startup();
            servers.add(0, server);
        }
    }

    /** Kafka ignores a name that it doesn't know, so that is checked here. */
    static Properties load(Path file, Set<String> known) throws IOException {
        Properties properties = Utils.loadProps(file.toString());
        for (String name : properties.stringPropertyNames()) {
            if (!known.contains(name)) {
                throw new Verb.Wrong(file + ": Kafka has no setting " + name);
            }
        }
        return properties;
    }

    /** A real shell splits the script's command into words, and the tool gets them with this cluster's address. */
    void runScript(Path script) throws Exception {
        String echoing = Files.readString(script).replace("\nkafka-", "\nprintf '%s\\n' kafka-");
        var words = new ArrayList<>(new Lab("sh").run("-ec", echoing).lines().toList());
        words.set(words.indexOf("--bootstrap-server") + 1, address);
        Printed printed = tool(words);
        if (printed.code != 0) {
            throw new Verb.Wrong(script + " was refused: " + printed.text);
        }
    }

    /** Repeats a command until its output is ready, since brokers learn of a change a little later. */
    String ask(String command, Predicate<String> isReady) throws InterruptedException {
        for (int tries = 1; ; tries++) {
            Printed printed = tool(List.of(command.formatted("--bootstrap-server " + address).split(" ")));
            if (printed.code == 0 && isReady.test(printed.text)) {
                return printed.text;
            }
            if (tries == 300) {
                throw new Verb.Wrong(command + " printed: " + printed.text);
            }
            Thread.sleep(100);
        }
    }

    private record Printed(int code, String text) {}

    private static Printed tool(List<String> words) {
        String[] arguments = words.stream().skip(1).toArray(String[]::new);
        var code = new AtomicInteger();
        var printed = new ByteArrayOutputStream();
        PrintStream out = System.out;
        Exit.setExitProcedure((status, message) -> code.compareAndSet(0, status));
        System.setOut(new PrintStream(printed, true));
        try {
            switch (words.get(0)) {
                case "kafka-topics.sh" -> TopicCommand.main(arguments);
                case "kafka-configs.sh" -> ConfigCommand.main(arguments);
                case "kafka-features.sh" -> FeatureCommand.main(arguments);
                case "kafka-cluster.sh" -> ClusterTool.main(arguments);
                default -> throw new Verb.Wrong("there is no tool " + words.get(0));
            }
        } finally {
            System.setOut(out);
            Exit.resetExitProcedure();
        }
        return new Printed(code.get(), printed.toString());
    }

    @Override
    public void close() {
        for (KafkaRaftServer server : servers) {
            server.shutdown();
            server.awaitShutdown();
        }
    }
}
