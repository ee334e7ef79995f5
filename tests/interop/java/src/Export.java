import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A design's exported project, used as its README says. Only the address is changed. */
final class Export implements AutoCloseable {
    final Path folder;
    private final List<Process> processes = new ArrayList<>();

    record Ended(int code, String printed) {}

    Export(Lab program, Path design, Path folder) throws IOException, InterruptedException {
        this.folder = folder;
        program.run("design", design, "--export", folder);
    }

    void useAddress(String address) throws IOException {
        Path file = folder.resolve("client.properties");
        Files.writeString(file, Files.readString(file).replaceFirst("(?m)^(bootstrap.servers=).*", "$1" + address));
    }

    Process start(String... options) throws IOException {
        var command = new ArrayList<>(List.of("mvn", "-q"));
        command.addAll(List.of(options));
        processes.add(new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true)
            .redirectOutput(output(processes.size()).toFile()).start());
        return processes.get(processes.size() - 1);
    }

    String printed(Process process) throws IOException {
        return Files.readString(output(processes.indexOf(process))).replaceAll("\u001B\\[\\d*m", "");
    }

    Ended run(String... options) throws IOException, InterruptedException {
        Process process = start(options);
        if (!process.waitFor(6, TimeUnit.MINUTES)) {
            throw new Verb.Wrong(folder + " didn't end:\n" + printed(process));
        }
        return new Ended(process.exitValue(), printed(process));
    }

    private Path output(int index) {
        return folder.resolve("printed-" + index + ".txt");
    }

    static void kill(Process process) {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        processes.forEach(Export::kill);
    }
}
