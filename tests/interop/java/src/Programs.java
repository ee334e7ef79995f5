import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * The programs that scene 01a shows run against a real broker. What they print and what the broker then holds must be
 * what the lab says. Those of "Write a client" run against `kafka-lab serve`, and their consumers also against a
 * real broker.
 */
final class Programs implements Verb {
    private static final Path SOURCES = Path.of("web/content/01a/code");
    /** Without Kafka's test jar, whose Log4j configuration writes to build/ in the working directory. */
    private static final String JARS = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .filter(jar -> !jar.endsWith("-test.jar")).collect(Collectors.joining(File.pathSeparator));
    /** A JVM starts slowly on a busy machine, and a first reader waits for others to join its group. */
    private static final int PATIENCE_S = 60;
    /** A reader that has partitions has asked where they end by then. */
    private static final int SETTLES_MS = 3_000;

    /** How a language runs a file of source. */
    private record Language(String ending, List<String> command) {}

    private static final List<Language> LANGUAGES = List.of(
        new Language("java", List.of(java(), "-cp", JARS)),
        new Language("sh", List.of("bash")),
        new Language("py", List.of("python3")));

    private final Path work;
    private final Lab interop;

    private Programs(Path work, Lab interop) {
        this.work = work;
        this.interop = interop;
    }

    /** Arguments: an empty folder to work in, the program that compares, and `kafka-lab`. */
    public static void main(String[] words) {
        Verb.runAndExit(() -> {
            for (String language : hasPythonClient() ? List.of("python", "java") : List.of("java")) {
                var tutorial = new Tutorial(language, Path.of(words[0], language));
                try (var server = new LabServer(words[2])) {
                    tutorial.run(server.address);
                }
                Verb.say(language + ": the complete programs print what their page says");
                Path data = Path.of(words[0], language + "-kafka");
                Broker.format(data);
                try (var broker = new Broker(data)) {
                    tutorial.failAndRestart(broker.address);
                }
                Verb.say(language + ": the consumer skips nothing when its work fails");
            }
            new Programs(Path.of(words[0]), new Lab(words[1])).run();
        });
    }

    @Override
    public void run() throws Exception {
        Path data = work.resolve("data");
        tools();
        Broker.format(data);
        var ran = new ArrayList<Language>();
        try (var broker = new Broker(data)) {
            var clients = new Clients(broker.address);
            for (Language language : LANGUAGES) {
                if (language.ending.equals("py") && !hasPythonClient()) {
                    Verb.say("py: skipped, since Python has no confluent_kafka here");
                    continue;
                }
                run(language, broker.address, clients);
                ran.add(language);
            }
        }
        for (Language language : ran) {
            Verb.say(language.ending + ": " + interop.run("stored", data, topic(language)).strip());
        }
    }

    private static String topic(Language language) {
        return "orders-" + language.ending;
    }

    /** The scene, from its first line to its last. */
    private void run(Language language, String address, Clients clients) throws Exception {
        String topic = topic(language);
        clients.create(Map.of(topic, Map.of()), 2);
        try (var sender = new Running(language, "send", address)) {
            String printed = String.join("\n", sender.printed());
            // The command line's producer says nothing of offsets.
            if (!language.ending.equals("sh")) {
                expect(language, "send", printed);
            }
        }
        String group = "packing-" + language.ending;
        try (var reader = new Running(language, "read", address)) {
            if (language.ending.equals("py")) {
                // It commits nothing before it has read something.
                clients.awaitReader(group);
                Thread.sleep(SETTLES_MS);
            } else {
                // Its place is saved: so it has found one, and what comes now is new to it.
                clients.awaitCommitted(group, topic, 1);
            }
            send(clients, topic, "+10");
            expect(language, "read", reader.line());
            clients.awaitCommitted(group, topic, 2);
        }
        send(clients, topic, "+40");
        try (var reader = new Running(language, "read", address)) {
            expect(language, "restarted", reader.line());
        }
    }

    private void expect(Language language, String program, String printed) throws Exception {
        String told = interop.run("printed", program).strip();
        if (!told.equals(printed.strip())) {
            String what = language.ending + ", " + program;
            throw new Verb.Wrong(what + ": it printed '" + printed + "', the lab says '" + told + "'");
        }
    }

    private static void send(Clients clients, String topic, String value) throws Exception {
        try (var producer = clients.producer(Map.of())) {
            producer.send(new ProducerRecord<>(topic, "fay".getBytes(), value.getBytes())).get();
        }
    }

    /** A program of the scene that runs, with the address, the topic and the group of this test. */
    private final class Running implements AutoCloseable {
        private final Process process;
        private final BufferedReader printed;

        Running(Language language, String name, String address) throws IOException {
            String file = name + "." + language.ending;
            String topic = topic(language);
            String source = Files.readString(SOURCES.resolve(file)).replace("localhost:9092", address)
                .replace("\"orders\"", '"' + topic + '"').replace("--topic orders", "--topic " + topic)
                .replace("packing", "packing-" + language.ending);
            Path copy = Files.writeString(work.resolve(file), source);
            var command = new ArrayList<String>(language.command);
            command.add(copy.toString());
            var builder = new ProcessBuilder(command);
            builder.environment().merge("PATH", work.toString(), (path, tools) -> tools + File.pathSeparator + path);
            builder.environment().put("PYTHONUNBUFFERED", "1");
            process = builder.redirectError(work.resolve(file + ".log").toFile()).start();
            printed = process.inputReader();
        }

        /** All that it prints until it ends, which must be well. */
        List<String> printed() throws Exception {
            var lines = printed.lines().toList();
            if (!process.waitFor(PATIENCE_S, TimeUnit.SECONDS) || process.exitValue() != 0) {
                throw new Verb.Wrong(process.info().commandLine() + " did not end well; " + work + " has its log");
            }
            return lines;
        }

        /** The next line. */
        String line() throws IOException {
            String line = printed.readLine();
            return line == null ? "" : line;
        }

        /** A program of the shell has others under it. */
        @Override
        public void close() {
            process.descendants().forEach(ProcessHandle::destroy);
            process.destroy();
            process.onExit().join();
        }
    }

    /** Kafka's own command-line tools, whose scripts are in no jar. */
    private void tools() throws IOException {
        tool("kafka-console-producer.sh", "org.apache.kafka.tools.ConsoleProducer");
        tool("kafka-console-consumer.sh", "org.apache.kafka.tools.consumer.ConsoleConsumer");
    }

    private void tool(String name, String main) throws IOException {
        String script = "#!/bin/sh\nexec '" + java() + "' -cp '" + JARS + "' " + main + " \"$@\"\n";
        Files.writeString(work.resolve(name), script).toFile().setExecutable(true);
    }

    private static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    private static boolean hasPythonClient() throws InterruptedException {
        try {
            var builder = new ProcessBuilder("python3", "-c", "import confluent_kafka");
            return builder.redirectError(ProcessBuilder.Redirect.DISCARD).start().waitFor() == 0;
        } catch (IOException missing) {
            return false;
        }
    }
}
