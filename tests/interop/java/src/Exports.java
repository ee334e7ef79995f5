import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.apache.kafka.clients.admin.NewTopic;

/** Runs designs' exports on three real brokers and on the served lab. */
final class Exports {
    private static final String WORKED = "core/crates/design/systems/";
    private static final String OTHERS = "tests/interop/exports/";
    /** What the samples must lead to. They have six records for each route, of which three have the first key. */
    private static final Map<String, List<String>> EXPECTED = new TreeMap<>(Map.of(
        "alerts", List.of("messages API <- account-3  40,account-3,over-limit=yes,#10,40,account-3,#4",
            "messages API got 6 records."),
        "archive", List.of("pages DB got 6 records.", "search DB got 6 records."),
        "change-capture", List.of("search DB got 6 records."),
        "click-counts", List.of("invoices DB <- ad-1@  3", "invoices DB <- ad-2@  2", "invoices DB got 3 records."),
        "job-queue", List.of("files DB got 6 records."),
        "news-feed", List.of("feeds DB got 1200 records."),
        "retried-payments", List.of("customer-1 goes to retries", "provider API got 7 records.",
            "dead-letters got 0 records."),
        "roll-up", List.of("invalid got 3 records.", "report DB <- shop-1@  280", "report DB got 3 records.",
            "abroad got 18 records.")));
    /** These run on one real broker. */
    private static final List<String> SAFETY_CHECKS = List.of("neighbours", "stores", "windows");

    private final Lab program;
    private final Path work;

    private Exports(Lab program, Path work) {
        this.program = program;
        this.work = work;
    }

    /** Arguments: as interop.sh gives them to every check, and then the names of any designs or checks. */
    public static void main(String[] words) {
        Verb.runAndExit(() -> {
            var exports = new Exports(new Lab(words[2]), Path.of(words[0]));
            List<String> named = Stream.of(words).skip(4).toList();
            try (Stream<Path> worked = Files.list(Path.of(WORKED))) {
                require(worked.allMatch(it -> EXPECTED.containsKey(it.getFileName().toString().replace(".txt", ""))),
                    "a worked design has no expected results");
            }
            List<String> all = new ArrayList<>(EXPECTED.keySet());
            all.addAll(SAFETY_CHECKS);
            for (String name : named.isEmpty() ? all : named) {
                require(all.contains(name), "there is no design or check '" + name + "', only " + all);
                if (SAFETY_CHECKS.contains(name)) {
                    exports.checkSafety(name);
                } else {
                    exports.check(name);
                }
            }
        });
    }

    private void checkSafety(String name) throws Exception {
        Path design = Path.of(name.equals("neighbours") ? WORKED + "click-counts.txt" : OTHERS + name + ".txt");
        try (var export = new Export(program, design, work.resolve(name))) {
            switch (name) {
                case "neighbours" -> checkNeighbours(export);
                case "stores" -> ExportStores.check(export, work);
                default -> ExportWindows.check(export, work.resolve("windows-kafka"));
            }
        }
    }

    /** Other applications' topics start with the names of the design's boxes. */
    private void checkNeighbours(Export export) throws Exception {
        try (var run = new ExportRun(export, work.resolve("neighbours-kafka"))) {
            var others = Stream.of("billing-eu-ledger-changelog", "counter-eu-totals-changelog",
                "counter-eu-by-key-repartition");
            run.admin.createTopics(others.map(name -> new NewTopic(name, 1, (short) 1)).toList()).all().get();
            expect(export.run("-Dreplicas=1"), 0, EXPECTED.get("click-counts"));
            expect(export.run("-Dreplicas=1"), 1, List.of("these topics exist: clicks, counter-finals-store-changelog, "
                + "counter-open-windows-changelog, counter-totals-changelog, counts.\n"));
        }
        Verb.say("the program names all of its own topics, and no other application's");
    }

    private void check(String name) throws Exception {
        Path worked = Path.of(WORKED + name + ".txt");
        Path design = Files.exists(worked) ? worked : Path.of(OTHERS + name + ".txt");
        try (var export = new Export(program, design, work.resolve(name))) {
            List<Path> brokers;
            try (Stream<Path> files = Files.list(export.folder.resolve("configuration"))) {
                brokers = files.filter(it -> it.getFileName().toString().startsWith("broker")).sorted().toList();
            }
            try (var cluster = new DesignCluster(Files.createDirectory(work.resolve(name + "-kafka")), 3, brokers)) {
                check(name, "Kafka", export, cluster.address);
            }
            try (var served = new LabServer(program.program())) {
                check(name, "the served lab", export, served.address);
            }
            if (name.equals("archive")) {
                checkOneBroker(export);
            }
        }
    }

    private static void check(String name, String where, Export export, String address) throws Exception {
        export.useAddress(address);
        expect(export.run(), 0, EXPECTED.get(name));
        String stressed = switch (name) {
            case "click-counts" -> new ExportStress(export, address).countClicks();
            case "alerts" -> new ExportStress(export, address).lookUp();
            default -> "";
        };
        Verb.say("%s on %s: the samples arrive. %s".formatted(name, where, stressed).strip());
    }

    private void checkOneBroker(Export export) throws Exception {
        Path script = Files.writeString(work.resolve("one-broker.lab"),
            "version 4\ncluster brokers=1 offsets.topic.replication.factor=1\n");
        try (var served = new LabServer(program.program(), script.toString())) {
            export.useAddress(served.address);
            expect(export.run(), 1, List.of("-Dreplicas=1", "- An acknowledged record survives any one failure."));
            expect(export.run("-Dreplicas=1"), 0, EXPECTED.get("archive"));
            expect(export.run("-Dreplicas=1"), 1, List.of("Nothing was changed, because these topics exist"));
        }
        Verb.say("one broker gets one replica on request, and existing topics get no samples");
    }

    private static void expect(Export.Ended ended, int code, List<String> parts) {
        String printed = ended.printed().replaceAll("@\\d+", "@");
        require(ended.code() == code && parts.stream().allMatch(printed::contains),
            "expected exit code " + code + " and " + parts + ", but found " + ended.code() + " and:\n" + printed);
    }

    static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new Verb.Wrong(otherwise);
        }
    }
}
