import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.TopologyDescription;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;

/** Runs the exports of graphs.rs in the test driver. Each key's last value in each topic must be the lab's. */
final class Graphs {
    private record Row(String topic, String key, String value, long timestamp) {}

    private record Box(String name, Set<String> inputs, TopologyTestDriver driver) {}

    private Graphs() {}

    /** Arguments: an empty folder to work in, and the program that writes the graphs. */
    public static void main(String[] words) {
        Verb.runAndExit(() -> {
            Path graphs = Path.of(words[0], "graphs");
            String written = new Lab(words[1]).run("graphs", graphs).strip();
            int results = 0;
            for (Path folder : list(graphs)) {
                results += compare(folder);
            }
            Verb.say(written + ": all " + results + " final results agree");
        });
    }

    private static int compare(Path folder) throws Exception {
        Map<String, String> last = new TreeMap<>();
        List<Box> boxes = start(folder);
        for (String line : Files.readAllLines(folder.resolve("inputs.txt"))) {
            String[] words = line.split(" ");
            var pending = new ArrayDeque<>(List.of(new Row(words[0], words[1], words[2], Long.parseLong(words[3]))));
            while (!pending.isEmpty()) {
                Row row = pending.remove();
                last.put(row.topic + " " + row.key, row.value.replaceAll(",for:[^,]*", ""));
                boxes.stream().filter(it -> it.inputs.contains(row.topic)).forEach(it -> pending.addAll(pipe(it, row)));
            }
        }
        boxes.forEach(box -> box.driver.close());
        // The lab follows a fan-out's first result. The others, such as shop-1.2, must end like it, but for their
        // recipient.
        Map<String, String> firsts = new TreeMap<>();
        last.forEach((key, value) -> firsts.merge(key.replaceFirst("\\.\\d+", ""), value,
            (one, other) -> one.equals(other) ? one : one + " or " + other));
        List<String> found = firsts.entrySet().stream().map(it -> it.getKey() + " " + it.getValue()).toList();
        List<String> expected = Files.readAllLines(folder.resolve("expected.txt"));
        if (!found.equals(expected)) {
            throw new Verb.Wrong(folder + ":\n  only Streams has " + found.stream().filter(it -> !expected.contains(it))
                .toList() + "\n  only the lab has " + expected.stream().filter(it -> !found.contains(it)).toList());
        }
        return found.size();
    }

    private static List<Row> pipe(Box box, Row row) {
        box.driver.createInputTopic(row.topic, new StringSerializer(), new StringSerializer())
            .pipeInput(row.key, row.value, row.timestamp);
        List<Row> results = new ArrayList<>();
        for (String topic : box.driver.producedTopicNames()) {
            if (!topic.startsWith(box.name + "-")) {
                var output = box.driver.createOutputTopic(topic, new StringDeserializer(), new StringDeserializer());
                output.readRecordsToList()
                    .forEach(it -> results.add(new Row(topic, it.key(), it.value(), it.timestamp())));
            }
        }
        return results;
    }

    /** Compiles the project, and gives each of its applications a driver. */
    private static List<Box> start(Path folder) throws Exception {
        Path classes = folder.resolve("classes");
        var arguments = new ArrayList<>(List.of("-proc:none", "-d", classes.toString()));
        list(folder.resolve("src/main/java/design")).forEach(source -> arguments.add(source.toString()));
        if (ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)) != 0) {
            throw new Verb.Wrong(folder + " doesn't compile");
        }
        var define = new URLClassLoader(new URL[] {classes.toUri().toURL()}).loadClass("design.Operators")
            .getDeclaredMethod("define", String.class, StreamsBuilder.class);
        define.setAccessible(true);
        List<Box> boxes = new ArrayList<>();
        for (Path file : list(folder.resolve("configuration"))) {
            if (file.getFileName().toString().startsWith("streams-")) {
                Properties settings = Utils.loadProps(file.toString());
                settings.put(StreamsConfig.STATE_DIR_CONFIG, folder.resolve("state").toString());
                settings.put(StreamsConfig.DSL_STORE_SUPPLIERS_CLASS_CONFIG,
                    BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers.class);
                String name = settings.getProperty(StreamsConfig.APPLICATION_ID_CONFIG);
                var builder = new StreamsBuilder();
                define.invoke(null, name, builder);
                var topology = builder.build(settings);
                Set<String> inputs = new HashSet<>();
                topology.describe().subtopologies().forEach(part -> part.nodes().forEach(node ->
                    inputs.addAll(node instanceof TopologyDescription.Source source ? source.topicSet() : Set.of())));
                boxes.add(new Box(name, inputs, new TopologyTestDriver(topology, settings)));
            }
        }
        return boxes;
    }

    private static List<Path> list(Path folder) throws Exception {
        try (Stream<Path> files = Files.list(folder)) {
            return files.sorted().toList();
        }
    }
}
