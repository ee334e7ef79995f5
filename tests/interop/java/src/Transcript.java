import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Exit;

/** Records a transcript's commands again, with Kafka's tools and a new cluster: Kafka's or the lab's. */
final class Transcript {
    private static final String TOOLS = "org.apache.kafka.tools.";
    private static final Map<String, String> CLASSES = Map.ofEntries(
        Map.entry("configs", "kafka.admin.ConfigCommand"),
        Map.entry("console-consumer", TOOLS + "consumer.ConsoleConsumer"),
        Map.entry("console-producer", TOOLS + "ConsoleProducer"),
        Map.entry("console-share-consumer", TOOLS + "consumer.ConsoleShareConsumer"),
        Map.entry("consumer-groups", TOOLS + "consumer.group.ConsumerGroupCommand"),
        Map.entry("delete-records", TOOLS + "DeleteRecordsCommand"),
        Map.entry("dump-log", TOOLS + "DumpLogSegments"),
        Map.entry("features", TOOLS + "FeatureCommand"),
        Map.entry("get-offsets", TOOLS + "GetOffsetShell"),
        Map.entry("groups", TOOLS + "GroupsCommand"),
        Map.entry("leader-election", TOOLS + "LeaderElectionCommand"),
        Map.entry("log-dirs", TOOLS + "LogDirsCommand"),
        Map.entry("metadata-quorum", TOOLS + "MetadataQuorumCommand"),
        Map.entry("reassign-partitions", TOOLS + "reassign.ReassignPartitionsCommand"),
        Map.entry("share-groups", TOOLS + "consumer.group.ShareGroupCommand"),
        Map.entry("topics", TOOLS + "TopicCommand"),
        Map.entry("transactions", TOOLS + "TransactionsCommand"));
    private static final Pattern COMMAND = Pattern.compile(
        "((?<input>.*) \\| )?kafka-(?<tool>[a-z-]+)\\.sh(?<flags>.*?)(?<background> > /dev/null 2>&1 &)?");
    private static final String LOG_DIR = "/var/lib/kafka/data";
    /** Stands in for the start of a tool's JVM, during which the previous command takes effect. */
    private static final long STARTUP_MS = 1_000;

    /** Index 0 is the controller. */
    private final List<String> addresses;
    private final Process[] nodes = new Process[4];
    /** Null for a real cluster. */
    private final LabServer lab;
    private final StringBuilder recorded = new StringBuilder();
    private final String nodeLogging;

    private Transcript(String nodeLogging, LabServer lab) {
        this.lab = lab;
        this.addresses = IntStream.range(0, nodes.length)
            .mapToObj(node -> lab == null || node == 0 ? freeAddress() : lab.address.split(",")[node - 1]).toList();
        this.nodeLogging = nodeLogging;
    }

    /** Arguments: the transcript, which is overwritten, the nodes' Log4j configuration, and optionally the lab. */
    public static void main(String[] words) {
        Verb.runAndExit(() -> {
            try (var lab = words.length > 2 ? serve(words[2], Path.of(words[0])) : null) {
                new Transcript(words[1], lab).record(Path.of(words[0]));
            }
        });
    }

    /** A transcript that needs broker settings starts with a script's `cluster` line. */
    private static Optional<ScriptLine> clusterLine(Path file) throws IOException {
        return Script.read(file).lines().stream().findFirst().filter(line -> line.command().equals("cluster"));
    }

    private static LabServer serve(String program, Path file) throws IOException {
        var cluster = clusterLine(file);
        if (cluster.isEmpty()) {
            return new LabServer(program);
        }
        Path script = Files.writeString(Path.of("cluster.lab"), "version 4\n" + cluster.get());
        return new LabServer(program, script.toString());
    }

    private static String freeAddress() {
        try {
            return "127.0.0.1:" + Broker.freePort();
        } catch (Exception thrown) {
            throw new IllegalStateException(thrown);
        }
    }

    private static String logDir(int node) {
        return Path.of("data-" + node).toAbsolutePath().toString();
    }

    private void startKafka(Map<String, String> brokerSettings) throws Exception {
        String clusterId = Uuid.randomUuid().toString();
        for (int node = 0; node < nodes.length; node++) {
            var settings = new ArrayList<>(List.of(
                "node.id=" + (node == 0 ? 3001 : node),
                "process.roles=" + (node == 0 ? "controller" : "broker"),
                "listeners=" + (node == 0 ? "CONTROLLER://" : "PLAINTEXT://") + addresses.get(node),
                "controller.listener.names=CONTROLLER",
                "controller.quorum.voters=3001@" + addresses.get(0),
                "log.dirs=" + logDir(node),
                // These only save time and memory.
                "offsets.topic.num.partitions=3",
                "transaction.state.log.num.partitions=3",
                "share.coordinator.state.topic.num.partitions=3",
                "log.cleaner.dedupe.buffer.size=2097152"));
            brokerSettings.forEach((name, value) -> settings.add(name + "=" + value));
            Broker.format(clusterId, Files.write(Path.of(node + ".properties"), settings));
            start(node);
        }
    }

    private void record(Path file) throws Exception {
        var settings = new TreeMap<String, String>();
        clusterLine(file).ifPresent(line -> {
            recorded.append(line).append('\n');
            settings.putAll(line.options());
            settings.remove("brokers");
            settings.putAll(new RemoteStore(Path.of("")).brokerSettings());
        });
        if (lab == null) {
            startKafka(settings);
        }
        for (String line : Files.readAllLines(file)) {
            // A served cluster has no files to dump.
            if (line.startsWith("$ ") && (lab == null || !line.startsWith("$ kafka-dump-log.sh"))) {
                recorded.append(line).append('\n');
                run(line.substring(2));
            }
        }
        Files.writeString(file, recorded);
    }

    private void start(int node) throws IOException {
        nodes[node] = new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx400m",
            "-Dinterop.log=" + node + ".log", "-Dlog4j2.configurationFile=" + nodeLogging,
            "-cp", System.getProperty("java.class.path"), "Node", node + ".properties")
            .redirectError(Path.of(node + ".err").toFile()).start();
        if (!Node.STARTED.equals(nodes[node].inputReader().readLine())) {
            throw new Verb.Wrong("node " + node + " didn't start");
        }
    }

    private boolean isListening(int node) {
        String[] address = addresses.get(node).split(":");
        try (var socket = new Socket(address[0], Integer.parseInt(address[1]))) {
            return socket.isConnected();
        } catch (IOException refused) {
            return false;
        }
    }

    private void run(String command) throws Exception {
        var shell = new Lab("bash");
        var parts = COMMAND.matcher(command);
        if (lab != null && command.matches("(start|stop) \\d")) {
            lab.command(command);
            int node = Integer.parseInt(command.split(" ")[1]);
            Await.until(() -> Await.require(isListening(node) == command.startsWith("start"), command));
        } else if (command.startsWith("start ")) {
            start(Integer.parseInt(command.split(" ")[1]));
        } else if (command.startsWith("stop ")) {
            // Process.destroy would also close the node's input, which halts it.
            Process node = nodes[Integer.parseInt(command.split(" ")[1])];
            node.toHandle().destroy();
            node.waitFor();
        } else if (parts.matches()) {
            String flags = parts.group("flags").replace(LOG_DIR, logDir(1))
                .replaceAll("(?<=--bootstrap-server[ =])\\S+", addresses.get(1));
            String[] arguments = shell.run("-c", "printf '%s\\n'" + flags).lines().toArray(String[]::new);
            String input = parts.group("input") == null ? "" : shell.run("-c", parts.group("input"));
            Method main = Class.forName(CLASSES.get(parts.group("tool"))).getMethod("main", String[].class);
            Thread.sleep(lab == null ? STARTUP_MS : STARTUP_MS / 10);
            System.setIn(new ByteArrayInputStream(input.getBytes()));
            capture(main, arguments, parts.group("background") != null);
        } else {
            shell.run("-c", command);
        }
    }

    private void capture(Method main, String[] arguments, boolean isBackground) throws Exception {
        PrintStream stdout = System.out, stderr = System.err;
        ByteArrayOutputStream out = new ByteArrayOutputStream(), err = new ByteArrayOutputStream();
        System.setOut(new PrintStream(out, true));
        System.setErr(new PrintStream(err, true));
        try {
            CompletableFuture<Integer> exit = launch(main, arguments);
            if (isBackground) {
                // By then, it has taken hold of its output stream.
                Thread.sleep(5 * STARTUP_MS);
                return;
            }
            int code = exit.get(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            edited(out).forEach(line -> recorded.append(line + "\n"));
            edited(err).filter(line -> !line.isBlank()).forEach(line -> recorded.append("! " + line + "\n"));
            recorded.append(code == 0 ? "" : "? " + code + "\n");
        } finally {
            System.setOut(stdout);
            System.setErr(stderr);
        }
    }

    /** A tool that exits leaves its thread blocked, because it would catch an exception. */
    private static CompletableFuture<Integer> launch(Method main, String[] arguments) {
        var exit = new CompletableFuture<Integer>();
        var closeProducer = new CompletableFuture<Runnable>();
        Exit.setShutdownHookAdder((name, hook) -> closeProducer.complete(name.contains("producer") ? hook : () -> {}));
        Exit.setExitProcedure((code, message) -> {
            closeProducer.getNow(() -> {}).run();
            exit.complete(code);
            new CompletableFuture<Void>().join();
        });
        new Thread(() -> {
            try {
                main.invoke(null, (Object) arguments);
                Exit.exit(0);
            } catch (InvocationTargetException thrown) {
                System.err.println("Exception in thread \"main\" " + thrown.getCause());
                Exit.exit(1);
            } catch (IllegalAccessException thrown) {
                exit.completeExceptionally(thrown);
            }
        }).start();
        return exit;
    }

    /** Drops stack frames and the help, and substitutes the lab's addresses and folder. */
    private Stream<String> edited(ByteArrayOutputStream output) {
        String text = output.toString().replaceAll("(?ms)^Option +Description.*", "[the table of options follows]");
        for (int node = 0; node < nodes.length; node++) {
            text = text.replace(addresses.get(node), "localhost:" + (9091 + node)).replace(logDir(node), LOG_DIR);
        }
        return text.lines().filter(line -> !line.matches("\t+(at|\\.\\.\\.) .*"));
    }
}
