import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.kstream.Branched;
import org.apache.kafka.streams.kstream.EmitStrategy;
import org.apache.kafka.streams.kstream.KGroupedStream;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.state.WindowStore;

/**
 * Runs each of the lab's operators in Kafka Streams, on seeded inputs, and writes one JSON line for each seed.
 * Usage: Operators FOLDER FIRST-SEED END-SEED
 */
public final class Operators {
    private static final List<String> OUTPUTS = List.of("filtered", "red", "blue", "rest", "looked-up", "count", "sum",
        "count-by-colour", "window-count", "window-sum", "final-count", "final-sum", "final-by-colour");
    private static final List<String> COLOURS = List.of("red", "blue", "green", "reddish-blue");
    private static final int RECORDS = 30;

    private Operators() {}

    public static void main(String[] args) throws Exception {
        Path folder = Path.of(args[0]);
        try (PrintWriter out = new PrintWriter(Files.newBufferedWriter(folder.resolve("operators.jsonl")))) {
            for (int seed = Integer.parseInt(args[1]); seed < Integer.parseInt(args[2]); seed++) {
                out.println(run(seed, folder));
            }
        }
    }

    private static String run(int seed, Path folder) {
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        int windowMs = pick(random, List.of(1, 5, 10, 60)) * 1000;
        int graceMs = pick(random, List.of(0, 0, 500, windowMs, 3 * windowMs));
        // Coarse timestamps often fall exactly on a window's edge.
        int stepMs = pick(random, List.of(1, 500, 1000));
        List<String> inputs = new ArrayList<>();
        Map<String, List<String>> outputs = new TreeMap<>();
        try (TopologyTestDriver driver = new TopologyTestDriver(topology(windowMs, graceMs), config(folder))) {
            long now = 0;
            for (int index = 0; index < RECORDS; index++) {
                now += random.nextInt(random.nextInt(10) == 0 ? 6 * windowMs : windowMs / 2);
                long late = random.nextInt(3) == 0 ? random.nextInt(2 * windowMs + graceMs) : 0;
                long timestamp = Math.max(0, now - late) / stepMs * stepMs;
                String topic = random.nextInt(4) == 0 ? "table" : "in";
                String key = random.nextInt(10) == 0 ? null : pick(random, List.of("a", "b", "b1", "c@1"));
                String amount = random.nextInt(10) == 0 ? "x" : String.format("%+d", random.nextInt(120) - 20);
                String colour = random.nextInt(10) == 0 ? "" : "," + pick(random, COLOURS);
                String value = random.nextInt(8) == 0 ? null : amount + colour;
                driver.createInputTopic(topic, new StringSerializer(), new StringSerializer())
                    .pipeInput(key, value, timestamp);
                inputs.add(topic + " " + key + " " + value + " " + timestamp);
            }
            for (String topic : OUTPUTS) {
                var records = driver.createOutputTopic(topic, new StringDeserializer(), new StringDeserializer());
                outputs.put(topic, records.readRecordsToList().stream()
                    .map(record -> record.key() + " " + record.value() + " " + record.timestamp()).toList());
            }
        }
        String byTopic = outputs.entrySet().stream()
            .map(topic -> "\"" + topic.getKey() + "\":" + json(topic.getValue())).collect(Collectors.joining(","));
        return String.format("{\"seed\":%d,\"windowMs\":%d,\"graceMs\":%d,\"inputs\":%s,\"outputs\":{%s}}",
            seed, windowMs, graceMs, json(inputs), byTopic);
    }

    private static Topology topology(int windowMs, int graceMs) {
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, String> in = builder.stream("in");
        in.filter((key, value) -> contains(value, "red")).to("filtered");
        in.split()
            .branch((key, value) -> contains(value, "red"), Branched.withConsumer(stream -> stream.to("red")))
            .branch((key, value) -> contains(value, "blue"), Branched.withConsumer(stream -> stream.to("blue")))
            .defaultBranch(Branched.withConsumer(stream -> stream.to("rest")));
        in.join(builder.<String, String>table("table"), (value, row) -> value + "," + row).to("looked-up");
        KGroupedStream<String, String> byKey = in.groupByKey();
        KGroupedStream<String, String> byColour = in.groupBy((key, value) -> field(value, 1));
        byKey.count().toStream().mapValues(Object::toString).to("count");
        byKey.aggregate(() -> 0L, Operators::add, Materialized.with(Serdes.String(), Serdes.Long()))
            .toStream().mapValues(Object::toString).to("sum");
        byColour.count().toStream().mapValues(Object::toString).to("count-by-colour");
        TimeWindows windows = TimeWindows.ofSizeAndGrace(Duration.ofMillis(windowMs), Duration.ofMillis(graceMs));
        windowed(byKey, windows, "window-count");
        windowed(byKey, windows, "window-sum");
        windowed(byKey, windows, "final-count");
        windowed(byKey, windows, "final-sum");
        windowed(byColour, windows, "final-by-colour");
        return builder.build();
    }

    private static void windowed(KGroupedStream<String, String> grouped, TimeWindows windows, String topic) {
        // With the default retention, a jump in stream time can expire a window before its final result is sent.
        var store = Materialized.<String, Long, WindowStore<Bytes, byte[]>>with(Serdes.String(), Serdes.Long())
            .withRetention(Duration.ofDays(1));
        var stream = grouped.windowedBy(windows)
            .emitStrategy(topic.startsWith("final") ? EmitStrategy.onWindowClose() : EmitStrategy.onWindowUpdate());
        (topic.endsWith("sum") ? stream.aggregate(() -> 0L, Operators::add, store) : stream.count(store)).toStream()
            .map((window, total) -> KeyValue.pair(window.key() + "@" + window.window().start(), total.toString()))
            .to(topic);
    }

    private static Properties config(Path folder) {
        Properties config = new Properties();
        config.put(StreamsConfig.APPLICATION_ID_CONFIG, "operators");
        config.put(StreamsConfig.STATE_DIR_CONFIG, folder.resolve("state").toString());
        config.put(StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        config.put(StreamsConfig.DEFAULT_VALUE_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        config.put(StreamsConfig.STATESTORE_CACHE_MAX_BYTES_CONFIG, 0);
        config.put(StreamsConfig.InternalConfig.EMIT_INTERVAL_MS_KSTREAMS_WINDOWED_AGGREGATION, 0L);
        // Opening nine RocksDB stores for each seed would take most of the time.
        config.put(StreamsConfig.DSL_STORE_SUPPLIERS_CLASS_CONFIG,
            "org.apache.kafka.streams.state.BuiltInDslStoreSuppliers$InMemoryDslStoreSuppliers");
        return config;
    }

    private static Long add(String key, String value, Long total) {
        String amount = field(value, 0);
        return amount != null && amount.matches("[+-]?\\d+") ? total + Long.parseLong(amount) : total;
    }

    private static String field(String value, int index) {
        String[] fields = value == null ? new String[0] : value.split(",", -1);
        return index < fields.length ? fields[index] : null;
    }

    private static boolean contains(String value, String text) {
        return value != null && value.contains(text);
    }

    private static <T> T pick(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static String json(List<String> lines) {
        return lines.stream().map(line -> "\"" + line + "\"").collect(Collectors.joining(",", "[", "]"));
    }
}
