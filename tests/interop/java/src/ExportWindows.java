import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/** The counts of exports/windows.txt keep closed windows closed, and open ones open, across any interruption. */
final class ExportWindows {
    private static final long MINUTE_MS = 60_000;
    private static final List<String> COUNTS = List.of("final", "regrouped", "updates", "at-least-once");

    private final Export export;
    private final ExportRun run;
    private final List<String> problems = new ArrayList<>();
    /** The start of the window that gets the next clicks. */
    private long window = (System.currentTimeMillis() / MINUTE_MS - 60) * MINUTE_MS;
    private Process running;

    private ExportWindows(Export export, ExportRun run) {
        this.export = export;
        this.run = run;
    }

    static void check(Export export, Path data) throws Exception {
        try (var run = new ExportRun(export, data)) {
            new ExportWindows(export, run).check();
        }
        Verb.say("a closed window sends no more results after a restart, a crash or a rebalance");
    }

    private void check() throws Exception {
        running = run.start(1);
        click(window, 3);
        closeWindow();
        for (String interruption : List.of("restart", "crash", "rebalance")) {
            checkLateClick(interruption);
        }
        checkCrashBeforeCommit();
        Exports.require(problems.isEmpty(), String.join("\n", problems));
    }

    private void checkLateClick(String interruption) throws Exception {
        // A record without a key isn't counted, so its timestamp must close nothing.
        run.send("clicks", System.currentTimeMillis(), null, "10");
        run.awaitCommitted("clicks", COUNTS);
        switch (interruption) {
            case "restart" -> {
                ExportRun.stop(running);
                running = run.start(1);
            }
            case "crash" -> {
                Export.kill(running);
                running = run.start(1);
            }
            default -> {
                Process second = run.start(2);
                ExportRun.stop(running);
                running = second;
            }
        }
        long closed = window;
        click(closed, 1);
        window += 5 * MINUTE_MS;
        click(window, 3);
        closeWindow();
        for (String count : COUNTS) {
            List<String> expected = count.equals("updates") ? List.of("1", "2", "3") : List.of("3");
            for (long start : List.of(closed, window)) {
                List<String> results = run.values(count + "-out", "ad-1@" + start);
                if (!results.equals(expected)) {
                    problems.add("after a %s, %s sent %s instead of %s for the window %s it"
                        .formatted(interruption, count, results, expected, start == closed ? "before" : "after"));
                }
            }
        }
    }

    /** Without a transaction, the clicks since the last commit may count twice, but none may be lost. */
    private void checkCrashBeforeCommit() throws Exception {
        window += 5 * MINUTE_MS;
        click(window, 3);
        run.awaitCommitted("clicks", COUNTS);
        ExportRun.stop(running);

        Path file = export.folder.resolve("configuration/streams-at-least-once.properties");
        String settings = Files.readString(file);
        Files.writeString(file, "commit.interval.ms=3600000\n", StandardOpenOption.APPEND);
        running = run.start(1);
        click(window, 2);
        closeWindow();
        Export.kill(running);

        Files.writeString(file, settings);
        running = run.start(1);
        run.awaitCommitted("clicks", COUNTS);
        List<String> results = run.values("at-least-once-out", "ad-1@" + window);
        if (results.size() != 2 || results.stream().anyMatch(total -> Long.parseLong(total) < 5)) {
            problems.add("after a crash before its commit, at-least-once sent " + results + " for 5 clicks");
        }
    }

    private void click(long timestamp, int times) throws Exception {
        for (int sent = 0; sent < times; sent++) {
            run.send("clicks", timestamp, "ad-1", "10,ad-1");
        }
    }

    private void closeWindow() throws Exception {
        long later = window + 2 * MINUTE_MS;
        run.send("clicks", later, "ad-2", "10,ad-2");
        for (String count : COUNTS) {
            run.awaitKey(count + "-out", count.equals("updates") ? "ad-2@" + later : "ad-1@" + window);
        }
    }
}
