package design;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

import org.apache.kafka.clients.admin.Admin;

/** Creates the topics, starts every box and sends the samples. README.md lists the options. */
public final class Main {
    private static final Duration SETTLE_TIMEOUT = Duration.ofMinutes(5);
    private static final CompletableFuture<Void> FAILURE = new CompletableFuture<>();
    private static final List<Thread> THREADS = new ArrayList<>();
    private static volatile boolean isRunning = true;

    /** Its message says what to do, so it needs no stack trace. */
    static final class Problem extends RuntimeException {
        Problem(String message) {
            super(message);
        }
    }

    public static void main(String[] args) {
        System.setProperty("org.slf4j.simpleLogger.logFile", Settings.LOG);
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "info");
        System.setProperty("org.slf4j.simpleLogger.showDateTime", "true");
        Runtime.getRuntime().addShutdownHook(new Thread(Main::stop));
        try {
            run();
            System.exit(0);
        } catch (Exception thrown) {
            Throwable cause = thrown;
            while (cause.getCause() != null && !(cause instanceof Problem)) {
                cause = cause.getCause();
            }
            org.slf4j.LoggerFactory.getLogger(Main.class).error("Stopped", thrown);
            System.err.println(cause instanceof Problem ? cause.getMessage() : cause + "\nSee " + Settings.LOG + ".");
            System.exit(1);
        }
    }

    private static void run() throws Exception {
        try (Admin admin = Admin.create(Settings.client())) {
            Topics.create(admin);
            for (Box box : Design.BOXES) {
                box.prepare(admin);
                start(box);
            }
            if (Settings.usesExistingTopics()) {
                System.out.println("Running on the existing topics, without samples. Ctrl+C stops it.");
                FAILURE.get();
            }
            try (var monitor = new Monitor(admin)) {
                Samples.send(() -> awaitSettled(monitor));
            }
        }
        stop();
        FAILURE.getNow(null);
        Printer.summarize();
    }

    private static synchronized void start(Box box) {
        var thread = new Thread(() -> {
            try {
                box.run(() -> isRunning);
            } catch (Exception | LinkageError thrown) {
                System.err.println(box.group() + " has stopped:");
                FAILURE.completeExceptionally(thrown);
            }
        }, box.group());
        THREADS.add(thread);
        thread.start();
    }

    private static Void awaitSettled(Monitor monitor) throws ExecutionException, InterruptedException {
        long deadline = System.nanoTime() + SETTLE_TIMEOUT.toNanos();
        for (List<String> behind = monitor.behind(); !behind.isEmpty(); behind = monitor.behind()) {
            if (FAILURE.isDone()) {
                FAILURE.get();
            } else if (System.nanoTime() > deadline) {
                throw new Problem("Gave up waiting for " + String.join(", ", behind) + ". See " + Settings.LOG + ".");
            }
            TimeUnit.MILLISECONDS.sleep(300);
        }
        return null;
    }

    private static synchronized void stop() {
        isRunning = false;
        try {
            for (Thread thread : THREADS) {
                thread.join(30_000);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
