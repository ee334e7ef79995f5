import java.time.Duration;
import java.util.concurrent.ExecutionException;

/** Waits for conditions instead of fixed times, so that a busy machine gives the same results. */
final class Await {
    static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final long FIRST_BACKOFF_MS = 200;
    private static final long MAX_BACKOFF_MS = 1_000;

    interface Check {
        void run() throws Exception;
    }

    private static final class Unmet extends Exception {
        private static final long serialVersionUID = 1;

        Unmet(String condition) {
            super(condition, null, false, false);
        }
    }

    private Await() {}

    /** Inside {@link #until}, starts the check again unless the condition holds. */
    static void require(boolean holds, String condition) throws Exception {
        if (!holds) {
            throw new Unmet(condition);
        }
    }

    /** Repeats the check until its conditions hold and its admin requests succeed. */
    static void until(Check check) throws Exception {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        for (long backoffMs = FIRST_BACKOFF_MS;; backoffMs = Math.min(2 * backoffMs, MAX_BACKOFF_MS)) {
            try {
                check.run();
                return;
            } catch (Unmet | ExecutionException notYet) {
                if (System.nanoTime() > deadline) {
                    throw new Verb.Wrong("timed out waiting for: " + notYet.getMessage());
                }
            }
            Thread.sleep(backoffMs);
        }
    }
}
