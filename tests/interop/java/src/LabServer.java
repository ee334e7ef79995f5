import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;

/** `kafka-lab serve` on free loopback ports. */
final class LabServer implements AutoCloseable {
    /** The value of `bootstrap.servers`. */
    final String address;
    final Process process;
    private String http;

    LabServer(String program, String... arguments) throws IOException {
        var command = new ArrayList<>(List.of(program, "serve", "--port", "0"));
        command.addAll(List.of(arguments));
        process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
        address = readValue("bootstrap.servers=");
    }

    /** Runs script lines, such as `crash 1`. */
    void command(String lines) throws IOException, InterruptedException {
        if (http == null) {
            http = readValue("http=");
        }
        var request = HttpRequest.newBuilder(URI.create(http + "/v1/commands"))
            .version(HttpClient.Version.HTTP_1_1).POST(HttpRequest.BodyPublishers.ofString(lines)).build();
        var response = HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() / 100 != 2) {
            throw new Verb.Wrong("the lab refused '" + lines + "': " + response.body());
        }
    }

    private String readValue(String prefix) {
        return process.inputReader().lines().filter(line -> line.startsWith(prefix)).findFirst()
            .orElseThrow(() -> new Verb.Wrong("the lab ended without printing " + prefix)).substring(prefix.length());
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
