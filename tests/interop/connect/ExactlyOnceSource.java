import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;

import com.fasterxml.jackson.databind.ObjectMapper;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.utils.Exit;
import org.apache.kafka.connect.cli.ConnectDistributed;
import org.apache.kafka.connect.converters.IntegerConverter;

/**
 * A distributed Connect worker copies a growing file to a topic in transactions (KIP-618). A `read_committed` consumer
 * must see each line once, in order, although the leader crashes and the task restarts.
 */
record ExactlyOnceSource(ServedClients clients, Path file, URI rest) {
    /** Arguments: an empty folder, and `kafka-lab`. */
    public static void main(String[] words) {
        // On Ctrl-C, the shutdown hook would wait for brokers that have already gone.
        Exit.setShutdownHookAdder((name, hook) -> {});
        Verb.runAndExit(() -> ServedClients.check(words[1], "Connect delivers 200 of 200 lines, once each", clients -> {
            Path file = Files.createFile(Path.of(words[0], "orders.txt"));
            var worker = new ConnectDistributed().startConnect(workerConfig(clients.lab()));
            try {
                new ExactlyOnceSource(clients, file, worker.rest().advertisedUrl()).run();
            } finally {
                worker.stop();
            }
        }));
    }

    private static Map<String, String> workerConfig(LabServer lab) {
        return Map.of(
            "bootstrap.servers", lab.address,
            "listeners", "http://127.0.0.1:0",
            "group.id", "connect",
            "exactly.once.source.support", "enabled",
            "config.storage.topic", "connect-configs",
            "offset.storage.topic", "connect-offsets",
            "status.storage.topic", "connect-status",
            "key.converter", IntegerConverter.class.getName(),
            "value.converter", IntegerConverter.class.getName(),
            // Scanning the class path is slow.
            "plugin.discovery", "service_load");
    }

    private void run() throws Exception {
        request("PUT", "/connectors/file/config", Map.of(
            "connector.class", "FileStreamSource",
            "exactly.once.support", "required",
            "file", file.toString(),
            "topic", ServedClients.ORDERS.topic(),
            "transforms", "parse",
            "transforms.parse.type", "org.apache.kafka.connect.transforms.Cast$Value",
            "transforms.parse.spec", "int32"));
        try (var consumer = clients.consumer(Map.of("isolation.level", "read_committed"))) {
            consumer.assign(List.of(ServedClients.ORDERS));
            appendAndExpect(consumer, ServedClients.range(0, 100));
            clients.lab().command("crash 1");
            appendAndExpect(consumer, ServedClients.range(100, 150));
            // The new task repeats lines unless the source offsets were committed together with the records.
            request("POST", "/connectors/file/tasks/0/restart", Map.of());
            appendAndExpect(consumer, ServedClients.range(150, 200));
        }
    }

    private void appendAndExpect(KafkaConsumer<Integer, Integer> consumer, List<Integer> lines) throws Exception {
        Files.write(file, lines.stream().map(String::valueOf).toList(), StandardOpenOption.APPEND);
        ServedClients.expectRecords(consumer, lines);
    }

    private void request(String method, String path, Map<String, String> body) throws Exception {
        var request = HttpRequest.newBuilder(rest.resolve(path)).header("Content-Type", "application/json")
            .method(method, HttpRequest.BodyPublishers.ofString(new ObjectMapper().writeValueAsString(body))).build();
        Await.until(() -> {
            var response = HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
            // Connect answers 409 during a rebalance.
            Await.require(response.statusCode() != 409, "Connect's rebalance ends");
            if (response.statusCode() / 100 != 2) {
                throw new Verb.Wrong("Connect refused " + method + " " + path + ": " + response.body());
            }
        });
    }
}
