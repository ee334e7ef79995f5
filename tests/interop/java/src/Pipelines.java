import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;

import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.utils.AppInfoParser;

/** Runs joins and retry topics on a real broker. The lab then runs the same cases, and compares the outcomes. */
final class Pipelines {
    private static final ObjectMapper JSON = new ObjectMapper();

    private Pipelines() {}

    /** Arguments: an empty folder to work in, the program that compares, an unused one, and `check` or `write`. */
    public static void main(String[] words) {
        Verb.runAndExit(() -> run(Path.of(words[0]), new Lab(words[1]), words[3]));
    }

    private static void run(Path work, Lab interop, String mode) throws Exception {
        Path data = work.resolve("data");
        var seen = new ArrayList<JsonNode>();
        Broker.format(data);
        try (var broker = new Broker(data, Map.of("group.initial.rebalance.delay.ms", "0"))) {
            for (Join join : Join.CASES) {
                seen.add(recording("join", join, join.run(broker.address)));
            }
            for (Retry retry : Retry.CASES) {
                // The lab's seed chooses the records that the service fails for.
                String failing = interop.run("pipelines", "failing", JSON.writeValueAsString(retry));
                seen.add(recording("retry", retry, retry.run(broker.address, Set.of(failing.strip().split(" ")))));
            }
        }
        Lines.write(work.resolve("seen.jsonl"), seen);
        System.out.print(interop.run("pipelines", mode, work.resolve("seen.jsonl")));
    }

    private static JsonNode recording(String kind, Object input, Map<String, List<String>> outcome) {
        ObjectNode line = JSON.createObjectNode();
        line.put("kafka", AppInfoParser.getVersion()).put("date", LocalDate.now().toString());
        line.putObject("input").set(kind, JSON.valueToTree(input));
        return line.set("outcome", JSON.valueToTree(outcome));
    }

    /** A group member that commits by hand. */
    static KafkaConsumer<String, String> consumer(String address, String group) {
        Map<String, Object> settings = Map.of("bootstrap.servers", address, "group.id", group,
            "auto.offset.reset", "earliest", "enable.auto.commit", "false", "fetch.max.wait.ms", "50");
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }

    /** The records in a topic's first partition, each as `key:value`. */
    static List<String> stored(Clients clients, String topic) {
        return clients.read(topic, "read_uncommitted").stream()
            .map(line -> text(line.get("key")) + ":" + text(line.get("value"))).toList();
    }

    private static String text(JsonNode hex) {
        return new String(HexFormat.of().parseHex(hex.asText()), StandardCharsets.UTF_8);
    }
}
