import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** Follows the page "Write a client" in one language. Only the brokers' addresses are changed. */
record Tutorial(String language, Path folder) {
    private static final Path SOURCES = Path.of("web/content/clients");
    private static final String SERVERS = "127.0.0.1:9092,127.0.0.1:9093,127.0.0.1:9094";

    void run(String address) throws Exception {
        copyFiles(address);
        finish("bash -e install.sh");
        if (language.equals("java")) {
            finish("javac -Xlint:all,-path -Werror -d classes -cp 'lib/*' *.java");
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
