import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;

import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;

/** Starts a fresh broker and controller for each seed, to which the lab's part sends that seed's requests. */
final class Requests {
    /** A sequence spends most of its time waiting. */
    private static final int CLUSTERS_AT_ONCE = 3;

    private Requests() {}

    /** Arguments: a working folder, the lab's part, the program, `check` or `write`, and the seeds as A..B. */
    public static void main(String[] words) {
        Verb.runAndExit(() -> {
            var lab = new Lab(words[1]);
            Path work = Path.of(words[0]);
            Path seen = Files.createDirectories(work.resolve("responses"));
            String[] seeds = words[4].split("\\.\\.");
            var threads = Executors.newFixedThreadPool(CLUSTERS_AT_ONCE);
            var results = new ArrayList<Future<String>>();
            for (long next = Long.parseLong(seeds[0]); next < Long.parseLong(seeds[1]); next++) {
                long seed = next;
                results.add(threads.submit(() -> play(lab, seed, work.resolve("cluster-" + seed), seen)));
            }
            for (var result : results) {
                Verb.say(result.get().strip());
            }
            Verb.say(lab.run("requests", words[3], seen).strip());
        });
    }

    private static String play(Lab lab, long seed, Path folder, Path seen) throws IOException, InterruptedException {
        int port = Broker.freePort();
        String quorum = "127.0.0.1:" + Broker.freePort();
        String clusterId = Uuid.randomUuid().toString();
        var controller = start(clusterId, quorum, folder.resolve("controller"), Map.of(
            "process.roles", "controller",
            "node.id", "3001",
            "listeners", "CONTROLLER://" + quorum,
            // On a busy machine, the broker could miss its heartbeats and be fenced.
            "broker.session.timeout.ms", "600000",
            // The lab's part follows the no-op records to learn when the broker has applied a change.
            "metadata.max.idle.interval.ms", "30",
            "controller.quorum.append.linger.ms", "0"));
        var broker = start(clusterId, quorum, folder.resolve("broker"), Map.of(
            "process.roles", "broker",
            "node.id", "1",
            "listeners", "PLAINTEXT://127.0.0.1:" + port,
            "advertised.listeners", "PLAINTEXT://127.0.0.1:" + port,
            "offsets.topic.num.partitions", "1",
            "offsets.topic.replication.factor", "1",
            "transaction.state.log.num.partitions", "1",
            "transaction.state.log.replication.factor", "1",
            "transaction.state.log.min.isr", "1"));
        try {
            return lab.run("requests", "record", seed, port, seen);
        } finally {
            broker.shutdown();
            controller.shutdown();
            Utils.delete(folder.toFile());
        }
    }

    private static KafkaRaftServer start(String clusterId, String quorum, Path folder, Map<String, String> own)
            throws IOException {
        var settings = new Properties();
        settings.putAll(own);
        // The lab skips these two delays on its simulated clock.
        settings.put("group.initial.rebalance.delay.ms", "0");
        settings.put("group.consumer.assignment.interval.ms", "0");
        settings.put("controller.listener.names", "CONTROLLER");
        settings.put("controller.quorum.voters", "3001@" + quorum);
        settings.put("log.dirs", folder.resolve("data").toString());
        Path file = Files.createDirectories(folder).resolve("server.properties");
        try (var out = Files.newOutputStream(file)) {
            settings.store(out, null);
        }
        Broker.format(clusterId, file);
        var server = new KafkaRaftServer(KafkaConfig.fromProps(settings), Time.SYSTEM);
        server.startup();
        return server;
    }
}
