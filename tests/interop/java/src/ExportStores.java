import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The stores of exports/stores.txt survive a restart, but don't reach a new cluster that has the same id. */
final class ExportStores {
    private static final List<String> GROUPS = List.of("counter", "add-price", "add-owner");

    private ExportStores() {}

    static void check(Export export, Path work) throws Exception {
        try (var run = new ExportRun(export, work.resolve("old-cluster"))) {
            Process first = run.start(1);
            addRows(run, "ad-1");
            click(run, "ad-1", "ad-1", "ad-1");
            ExportRun.stop(first);

            List<Path> probes = leaveProbes(export);
            Process second = run.start(1);
            click(run, "ad-1");
            expect(run, "counts", "ad-1", List.of("1", "2", "3", "4"));
            Exports.require(probes.stream().allMatch(Files::exists), "a restart erased one of " + probes);
            ExportRun.stop(second);
        }
        try (var run = new ExportRun(export, work.resolve("new-cluster"))) {
            run.start(1);
            addRows(run, "ad-2");
            click(run, "ad-1", "ad-2");
            expect(run, "counts", "ad-1", List.of("1"));
            for (String topic : List.of("priced", "owned")) {
                expect(run, topic, "ad-1", List.of());
                expect(run, topic, "ad-2", List.of("click,row"));
            }
        }
        Verb.say("local state survives a restart, and doesn't reach a new cluster with the same id");
    }

    /** A file in the folder of each application's task, which goes when its state is erased. */
    private static List<Path> leaveProbes(Export export) throws Exception {
        List<Path> probes;
        try (var paths = Files.walk(export.folder.resolve("target"))) {
            probes = paths.filter(path -> path.endsWith("0_0")).map(task -> task.resolve("probe")).toList();
        }
        Exports.require(probes.size() == GROUPS.size(), "expected a task for each application, but found " + probes);
        for (Path probe : probes) {
            Files.createFile(probe);
        }
        return probes;
    }

    private static void addRows(ExportRun run, String key) throws Exception {
        run.send("prices", System.currentTimeMillis(), key, "row");
        run.send("owners", System.currentTimeMillis(), key, "row");
        run.awaitCommitted("prices", List.of("add-price"));
        run.awaitCommitted("owners", List.of("add-owner"));
    }

    private static void click(ExportRun run, String... keys) throws Exception {
        for (String key : keys) {
            run.send("clicks", System.currentTimeMillis(), key, "click");
        }
        run.awaitCommitted("clicks", GROUPS);
    }

    private static void expect(ExportRun run, String topic, String key, List<String> expected) {
        List<String> found = run.values(topic, key);
        Exports.require(found.equals(expected), topic + " has " + found + " for " + key + " instead of " + expected);
    }
}
