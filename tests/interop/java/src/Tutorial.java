import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

import org.apache.kafka.clients.producer.ProducerRecord;

/** Follows the page "Write a client" in one language. Only the brokers' addresses are changed. */
record Tutorial(String language, Path folder) {
    private static final Path SOURCES = Path.of("web/content/clients");
    private static final String SERVERS = "127.0.0.1:9092,127.0.0.1:9093,127.0.0.1:9094";

    void run(String address) throws Exception {
        copyFiles(address);
        finish("bash -e install.sh");
        if (language.equals("java")) {
            finish("javac -Xlint:all,-path,-serial -Werror -d classes -cp 'lib/*' *.java");
        }
        for (String command : Files.readAllLines(folder.resolve("run.sh"))) {
            String name = command.replaceAll(".* (\\w+)\\.\\w+", "$1").toLowerCase(Locale.ROOT);
            var expected = Files.readAllLines(SOURCES.resolve(name + ".txt"));
            var printed = name.equals("consume") ? firstLines(command, expected.size()) : finish(command);
            // Partitions can be interleaved in any way.
            if (!printed.stream().sorted().toList().equals(expected.stream().sorted().toList())) {
                throw new Verb.Wrong(command + " printed " + printed + ", but the page says " + expected);
            }
        }
    }

    /** Adds work to the installed consumer, which fails on the tenth order. After a restart, none may be missing. */
    void failAndRestart(String address) throws Exception {
        List<String> orders = IntStream.rangeClosed(1, 100).mapToObj(number -> "order-" + number).toList();
        var clients = new Clients(address);
        clients.create(Map.of("orders", Map.of()), 1);
        try (var producer = clients.producer(Map.of())) {
            orders.forEach(order -> producer.send(new ProducerRecord<>("orders", order.getBytes())));
        }
        copyFiles(address);
        boolean isJava = language.equals("java");
        Path file = folder.resolve(isJava ? "Consume.java" : "consume.py");
        String source = Files.readString(file);
        String printing = isJava ? "System.out.printf(" : "print(f\"partition";
        String work = isJava ? "if (record.offset() == 9) throw new IllegalStateException(\"the planted failure\"); "
            : "assert record.offset() != 9, 'the planted failure'; ";
        String command = Files.readAllLines(folder.resolve("run.sh")).getLast();

        Files.writeString(file, source.replace(printing, work + printing));
        var printed = new ArrayList<>(firstLines(command + " 2>failure.log", orders.size()));
        if (printed.size() != 9) {
            throw new Verb.Wrong(command + " should have failed on the tenth order, but printed " + printed);
        }

        Files.writeString(file, source);
        try (var producer = clients.producer(Map.of())) {
            producer.send(new ProducerRecord<>("orders", "last".getBytes()));
        }
        Process restarted = start(command);
        restarted.inputReader().lines().takeWhile(line -> !line.endsWith(" last")).forEach(printed::add);
        restarted.destroy();
        restarted.waitFor();
        long skipped = orders.stream().filter(order -> printed.stream().noneMatch(it -> it.endsWith(order))).count();
        if (skipped > 0) {
            throw new Verb.Wrong(command + " skipped " + skipped + " of " + orders.size() + " orders after a failure");
        }
    }

    private void copyFiles(String address) throws IOException {
        Files.createDirectories(folder);
        try (var files = Files.list(SOURCES.resolve(language))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String source = Files.readString(file).replace(SERVERS, address);
                if (source.matches("(?s).*:909[2-4]\\b.*")) {
                    throw new Verb.Wrong(file + " must name its brokers as " + SERVERS);
                }
                Files.writeString(folder.resolve(file.getFileName()), source);
            }
        }
    }

    private List<String> finish(String command) throws Exception {
        Process process = start(command);
        var lines = process.inputReader().lines().toList();
        if (process.waitFor() != 0) {
            throw new Verb.Wrong(command + " failed after printing " + lines);
        }
        return lines;
    }

    private List<String> firstLines(String command, int count) throws Exception {
        Process process = start(command);
        var lines = process.inputReader().lines().limit(count).toList();
        process.destroy();
        process.waitFor();
        return lines;
    }

    private Process start(String command) throws IOException {
        var builder = new ProcessBuilder("bash", "-c", "exec " + command).directory(folder.toFile());
        builder.environment().put("PYTHONUNBUFFERED", "1");
        builder.environment().remove("PYTHONPATH");
        Process process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
        return process;
    }
}
