import java.util.Map;

/** Runs franz-go's own integration tests against `kafka-lab serve`. */
final class FranzGo {
    private FranzGo() {}

    /** Arguments: the lab's program, and the compiled tests of the package `kgo`. */
    public static void main(String[] words) {
        Verb.runAndExit(() -> {
            try (var lab = new LabServer(words[0])) {
                var tests = new ProcessBuilder(words[1], "-test.run", "^(TestGroupETL|TestTxnEtl)$", "-test.v");
                tests.environment().putAll(Map.of("KGO_SEEDS", lab.address, "KGO_TEST_RF", "3"));
                tests.environment().putIfAbsent("KGO_LOG_LEVEL", "none");
                if (tests.inheritIO().start().waitFor() != 0) {
                    throw new Verb.Wrong("franz-go's tests failed");
                }
            }
        });
    }
}
