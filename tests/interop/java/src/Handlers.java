import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.utils.AppInfoParser;

/**
 * Runs consumers that sleep, pause and have workers on a real broker. The lab then plays the same stories, which
 * `handlers.rs` has as scripts, and compares what each member saw.
 */
record Handlers(String story, String protocol) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final List<String> PROTOCOLS = List.of("eager", "cooperative", "consumer");
    private static final Map<String, String> BROKER = Map.of("group.initial.rebalance.delay.ms", "0",
        "group.consumer.heartbeat.interval.ms", "500", "group.consumer.min.heartbeat.interval.ms", "500");
    /** The attempts are 3 s apart, so it ends halfway between two of them. */
    private static final int OUTAGE_MS = 7_500;
    /** Long enough for anything that shouldn't happen to show. */
    private static final int QUIET_MS = 2_000;

    /** Arguments: an empty folder to work in, the program that compares, an unused one, and `check` or `write`. */
    public static void main(String[] words) {
        Verb.runAndExit(() -> runAll(Path.of(words[0]), new Lab(words[1]), words[3]));
    }

    private static void runAll(Path work, Lab interop, String mode) throws Exception {
        var cases = new ArrayList<Handlers>();
        for (String story : List.of("sleep", "pause", "rebalance")) {
            PROTOCOLS.forEach(protocol -> cases.add(new Handlers(story, protocol)));
        }
        cases.addAll(List.of(new Handlers("lowest-unfinished", "eager"), new Handlers("highest-finished", "eager")));
        Path data = work.resolve("data");
        var seen = new ArrayList<JsonNode>();
        Broker.format(data);
        try (var broker = new Broker(data, BROKER)) {
            for (Handlers input : cases) {
                ObjectNode line = JSON.createObjectNode();
                line.put("kafka", AppInfoParser.getVersion()).put("date", LocalDate.now().toString());
                line.set("input", JSON.valueToTree(input));
                seen.add(line.set("outcome", JSON.valueToTree(input.run(broker.address))));
            }
        }
        Lines.write(work.resolve("seen.jsonl"), seen);
        System.out.print(interop.run("handlers", mode, work.resolve("seen.jsonl")));
    }

    private Map<String, List<String>> run(String address) throws Exception {
        new Clients(address).create(Map.of(name(), Map.of()), story.equals("rebalance") ? 2 : 1);
        var outcome = new TreeMap<String, List<String>>();
        switch (story) {
            case "sleep", "pause" -> retry(address, outcome);
            case "rebalance" -> rebalance(address, outcome);
            default -> crash(address, outcome);
        }
        outcome.put("committed", committed(address));
        return outcome;
    }

    /** The service is down for longer than `max.poll.interval.ms`. */
    private void retry(String address, Map<String, List<String>> outcome) throws Exception {
        var settings = Map.of("max.poll.interval.ms", "4000");
        try (var member = new RetryLoop(consumer(address, settings), story.equals("pause")).start(name())) {
            Await.until(() -> Await.require(member.owned == 1, "a partition"));
            member.downForMs = OUTAGE_MS;
            send(address, 0, "a", "b");
            awaitCommitted(address, "2");
            outcome.put("c1", member.seen());
        }
    }

    /** A second member joins while the first has paused both partitions. */
    private void rebalance(String address, Map<String, List<String>> outcome) throws Exception {
        try (var first = new RetryLoop(consumer(address, Map.of()), false).start(name())) {
            Await.until(() -> Await.require(first.owned == 2, "both partitions"));
            first.call(consumer -> consumer.pause(consumer.assignment()));
            send(address, 0, "a");
            send(address, 1, "a");
            try (var second = new RetryLoop(consumer(address, Map.of()), false).start(name())) {
                Await.until(() -> Await.require(first.owned == 1 && second.owned == 1, "a partition each"));
                Thread.sleep(QUIET_MS);
                first.call(consumer -> consumer.paused().forEach(partition -> first.note("resumed")));
                first.call(consumer -> consumer.resume(consumer.paused()));
                awaitCommitted(address, "1", "1");
                outcome.putAll(Map.of("c1", first.seen(), "c2", second.seen()));
            }
        }
    }

    /** The member dies while one worker has the first record, and the other has finished the rest. */
    private void crash(String address, Map<String, List<String>> outcome) throws Exception {
        // A static member that doesn't auto-commit tells the broker nothing when it is closed, as in a crash.
        var settings = Map.of("group.instance.id", "c1");
        boolean commitsLowest = story.equals("lowest-unfinished");
        var seen = new ArrayList<String>();
        try (var member = new WorkerLoop(consumer(address, settings), commitsLowest).start(name())) {
            Await.until(() -> Await.require(member.owned == 1, "a partition"));
            send(address, 0, "slow", "a", "b");
            Await.until(() -> Await.require(member.seen().contains("wrote b"), "the last record"));
            Thread.sleep(QUIET_MS);
            seen.addAll(member.seen());
        }
        outcome.put("committed at the crash", committed(address));
        try (var member = new WorkerLoop(consumer(address, settings), commitsLowest).start(name())) {
            Await.until(() -> Await.require(member.owned == 1, "a partition"));
            awaitCommitted(address, "3");
            seen.addAll(member.seen());
        }
        outcome.put("c1", seen);
    }

    /** Of both the topic and the group. */
    private String name() {
        return story + "-" + protocol;
    }

    private KafkaConsumer<String, String> consumer(String address, Map<String, String> more) {
        var settings = new HashMap<String, Object>(more);
        settings.putAll(Map.of("bootstrap.servers", address, "group.id", name(), "auto.offset.reset", "earliest",
            "enable.auto.commit", "false"));
        if (protocol.equals("consumer")) {
            settings.put("group.protocol", "consumer");
        } else {
            String assignor = protocol.equals("eager") ? "RangeAssignor" : "CooperativeStickyAssignor";
            settings.put("partition.assignment.strategy", "org.apache.kafka.clients.consumer." + assignor);
            settings.put("heartbeat.interval.ms", "500");
        }
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }

    /** In one batch, so that one poll returns them all. */
    private void send(String address, int partition, String... values) {
        try (var producer = new Clients(address).producer(Map.of("linger.ms", "10000"))) {
            for (String value : values) {
                producer.send(new ProducerRecord<>(name(), partition, null, value.getBytes()));
            }
        }
    }

    private void awaitCommitted(String address, String... offsets) throws Exception {
        Await.until(() -> Await.require(committed(address).equals(List.of(offsets)), name() + " to commit"));
        Thread.sleep(QUIET_MS);
    }

    /** By partition. */
    private List<String> committed(String address) throws Exception {
        try (var admin = Admin.create(Map.<String, Object>of("bootstrap.servers", address))) {
            var offsets = new TreeMap<Integer, String>();
            admin.listConsumerGroupOffsets(name()).partitionsToOffsetAndMetadata().get()
                .forEach((partition, offset) -> offsets.put(partition.partition(), "" + offset.offset()));
            return List.copyOf(offsets.values());
        }
    }
}
