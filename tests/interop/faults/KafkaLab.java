import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A JUnit extension that gives each test its own {@code kafka-lab serve}. Copy this file next to your tests, and add
 * your package. It needs Java 17. The program is taken from KAFKA_LAB, or else from your PATH.
 */
public final class KafkaLab implements BeforeEachCallback, AfterEachCallback {
    private static final String CLUSTER = """
        version 4
        cluster brokers=3 default.replication.factor=3 min.insync.replicas=2 \
          broker.session.timeout.ms=500 broker.heartbeat.interval.ms=100 replica.lag.time.max.ms=2000 \
          group.initial.rebalance.delay.ms=0 group.min.session.timeout.ms=100 \
          group.consumer.session.timeout.ms=2000 group.consumer.min.session.timeout.ms=100 \
          group.consumer.heartbeat.interval.ms=200 group.consumer.min.heartbeat.interval.ms=100 \
          offsets.topic.num.partitions=3 transaction.state.log.num.partitions=3
        """;
    private static final Path RECORDINGS = Path.of("kafka-lab-recordings");
    private static final HttpClient CLIENT =
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).proxy(HttpClient.Builder.NO_PROXY).build();

    private Process server;
    private String bootstrapServers;
    private String http;

    public String bootstrapServers() {
        return bootstrapServers;
    }

    /** Runs script lines, such as {@code crash leader(orders-0)} or {@code fault NAME hold api=Produce}. */
    public void run(String... lines) throws IOException, InterruptedException {
        send(request("commands").POST(HttpRequest.BodyPublishers.ofString(String.join("\n", lines))));
    }

    /** Returns once the rule has fired this often. */
    public void waitFor(String fault, int count) throws IOException, InterruptedException {
        get("wait/fault?name=" + fault + "&count=" + count);
    }

    /** Returns once elections, replication and rebalances are over. */
    public void settle() throws IOException, InterruptedException {
        get("wait/settled");
    }

    /** The JSON at a path under {@code /v1/}, such as {@code summary} or {@code faults}. */
    public String get(String path) throws IOException, InterruptedException {
        return new String(send(request(path)), StandardCharsets.UTF_8);
    }

    @Override
    public void beforeEach(ExtensionContext context) throws IOException {
        var script = Files.writeString(Files.createTempFile("cluster", ".lab"), CLUSTER);
        try {
            var program = System.getenv().getOrDefault("KAFKA_LAB", "kafka-lab");
            server = new ProcessBuilder(program, "serve", script.toString(), "--port", "0", "--record")
                .redirectError(ProcessBuilder.Redirect.INHERIT).start();
            var addresses = server.inputReader().lines().limit(2).map(line -> line.split("=")[1]).toList();
            if (addresses.size() < 2) {
                throw new IOException("kafka-lab didn't start; see its standard error");
            }
            bootstrapServers = addresses.get(0);
            http = addresses.get(1);
        } finally {
            Files.delete(script);
        }
    }

    @Override
    public void afterEach(ExtensionContext context) throws IOException, InterruptedException {
        try {
            if (http != null && context.getExecutionException().isPresent()) {
                var name = context.getRequiredTestMethod().getName() + "-" + context.getUniqueId().hashCode();
                var recording = Files.createDirectories(RECORDINGS).resolve(name + ".kafka-recording");
                Files.write(recording, send(request("recording")));
                System.err.println("The cluster's recording is in " + recording);
            }
        } finally {
            if (server != null) {
                server.destroyForcibly().waitFor();
            }
        }
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(http + "/v1/" + path));
    }

    private static byte[] send(HttpRequest.Builder request) throws IOException, InterruptedException {
        var response = CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
        if (response.statusCode() != 200) {
            throw new IOException("kafka-lab: " + new String(response.body(), StandardCharsets.UTF_8));
        }
        return response.body();
    }
}
