import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Phaser;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.utils.AppInfoParser;

/**
 * Records the outcomes of random scripts on a real cluster. Restarting a broker is slow, so the scripts of a batch run
 * at the same time and have the same broker commands, at which they wait for each other.
 */
final class RandomScripts implements Verb {
    private static final ObjectMapper JSON = new ObjectMapper();
    /** Shorter timers than the defaults, which only make the cluster settle sooner. */
    private static final Map<String, String> BROKER_SETTINGS = Map.of(
        "group.initial.rebalance.delay.ms", "0",
        "group.consumer.heartbeat.interval.ms", "1000",
        "group.consumer.min.heartbeat.interval.ms", "1000",
        "group.consumer.session.timeout.ms", "15000",
        "group.consumer.min.session.timeout.ms", "15000",
        "transaction.abort.timed.out.transaction.cleanup.interval.ms", "1000",
        // Segments mustn't be deleted while they are being read from disk.
        "log.retention.check.interval.ms", "86400000");

    private final Path work;
    private final Lab interop;
    private final String mode;
    private final String seeds;
    private final List<JsonNode> recordings = new ArrayList<>();
    private final List<String> unfinished = new ArrayList<>();

    private RandomScripts(Path work, Lab interop, String mode, String seeds) {
        this.work = work;
        this.interop = interop;
        this.mode = mode;
        this.seeds = seeds;
    }

    /** Arguments: an empty folder, the program that compares, an unused one, `check` or `write`, and `A..B`. */
    public static void main(String[] words) {
        Verb.runAndExit(new RandomScripts(Path.of(words[0]), new Lab(words[1]), words[3], words[4]));
    }

    @Override
    public void run() throws Exception {
        var batches = interop.run("generate", seeds, work).lines().map(line -> List.of(line.split(" "))).toList();
        Path seen = work.resolve("seen.jsonl");
        try (var cluster = new Cluster(work.resolve("cluster"), 1, BROKER_SETTINGS);
            var admin = Admin.create(Map.of("bootstrap.servers", cluster.address(), "client.id", "admin"))) {
            for (List<String> batch : batches) {
                Verb.say("playing seeds " + batch.get(0) + " to " + batch.get(batch.size() - 1));
                playBatch(cluster, admin, batch);
                Lines.write(seen, recordings);
            }
        }
        System.out.print(interop.run("random", mode, seen));
        if (!unfinished.isEmpty()) {
            throw new Wrong("these seeds didn't finish on the real cluster: " + String.join(", ", unfinished));
        }
    }

    private void playBatch(Cluster cluster, Admin admin, List<String> batch) throws Exception {
        cluster.mend();
        Coordinators.prepare(admin, Script.read(work.resolve(batch.get(0) + ".lab")).cluster());
        Coordinators.prepareForShareGroups(admin);
        var barrier = new BrokerBarrier(cluster, batch.size());
        var threads = batch.stream().map(seed -> new Thread(() -> {
            try (var script = new RandomScript(cluster, admin, seed, Script.read(work.resolve(seed + ".lab")))) {
                finished(seed, script.play(barrier::play));
            } catch (IOException | RuntimeException error) {
                failed(seed, error);
            } finally {
                barrier.arriveAndDeregister();
            }
        })).toList();
        threads.forEach(Thread::start);
        for (Thread thread : threads) {
            thread.join();
        }
    }

    private synchronized void finished(String seed, List<Map<String, String>> marks) {
        recordings.add(JSON.createObjectNode().put("seed", Long.parseLong(seed))
            .put("kafka", AppInfoParser.getVersion()).put("date", LocalDate.now().toString())
            .set("marks", JSON.valueToTree(marks)));
        Verb.say("seed " + seed + " has finished (" + recordings.size() + " so far)");
    }

    private synchronized void failed(String seed, Exception error) {
        unfinished.add(seed);
        Verb.say("seed " + seed + " failed: " + error.getMessage());
    }

    /** Carries out a broker command once, when every running script has reached it. */
    private static final class BrokerBarrier extends Phaser {
        private final Cluster cluster;
        private volatile ScriptLine pending;

        BrokerBarrier(Cluster cluster, int scripts) {
            super(scripts);
            this.cluster = cluster;
        }

        void play(ScriptLine line) {
            pending = line;
            arriveAndAwaitAdvance();
            if (isTerminated()) {
                throw new Wrong("the broker command failed");
            }
        }

        @Override
        protected boolean onAdvance(int phase, int scripts) {
            if (scripts == 0) {
                return true;
            }
            Verb.say(scripts + " scripts have reached `" + pending + "`");
            Machine broker = cluster.machine(pending.subject());
            try {
                switch (pending.command()) {
                    case "crash" -> broker.crash();
                    case "stop" -> {
                        broker.stop();
                        broker.awaitExit();
                    }
                    default -> cluster.mend();
                }
                return false;
            } catch (IOException | Wrong error) {
                Verb.say(error.getMessage());
                return true;
            }
        }
    }
}
