import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** A node of a cluster in a process of its own, which can be killed, stopped, frozen and started again. */
final class Machine implements AutoCloseable {
    final String id;
    final Path data;
    private final Path settings;
    private final File log;
    private Process process;
    private BufferedWriter asks;
    private BufferedReader answers;
    private boolean frozen;
    private boolean stops;

    /** It begins when it is started. */
    Machine(String id, Path data, Path settings) {
        this.id = id;
        this.data = data;
        this.settings = settings;
        this.log = data.resolveSibling(id + ".log").toFile();
    }

    /** Begins to start; {@link #awaitStarted} waits until it works. */
    void start() throws IOException {
        if (stops) {
            awaitExit();
        }
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        // Small, and quick to start: six of them share two cores.
        var command = List.of(java, "-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xshare:auto",
            "-Dinterop.log=" + log, "-Dlog4j2.configurationFile=" + System.getProperty("log4j2.configurationFile"),
            "-cp", System.getProperty("java.class.path"), "Node", settings.toString());
        process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.appendTo(log)).start();
        asks = process.outputWriter();
        answers = process.inputReader();
        frozen = false;
        stops = false;
    }

    void awaitStarted() throws IOException {
        if (!Node.STARTED.equals(answers.readLine())) {
            throw new Verb.Wrong("node " + id + " did not start, see " + log);
        }
    }

    void awaitExit() {
        process.onExit().join();
    }

    /** The process is there and works. */
    boolean isUp() {
        return process != null && process.isAlive() && !frozen && !stops;
    }

    boolean isDown() {
        return process == null || stops || !process.isAlive();
    }

    /** `kill -9`. */
    void crash() {
        process.destroyForcibly().onExit().join();
    }

    /** `kill`: it hands over and stops, which takes a while. */
    void stop() throws IOException {
        signal("TERM");
        stops = true;
    }

    void freeze() throws IOException {
        signal("STOP");
        frozen = true;
    }

    void thaw() throws IOException {
        signal("CONT");
        frozen = false;
    }

    private void signal(String name) throws IOException {
        var kill = new ProcessBuilder("kill", "-" + name, String.valueOf(process.pid())).inheritIO().start();
        if (kill.onExit().join().exitValue() != 0) {
            throw new Verb.Wrong("no signal " + name + " for node " + id);
        }
    }

    /** What it says of one of its metrics, by the name in JMX; nothing if it has no such metric. */
    synchronized String metric(String name) throws IOException {
        asks.write(name + "\n");
        asks.flush();
        return Objects.requireNonNullElse(answers.readLine(), "");
    }

    @Override
    public void close() {
        if (process != null) {
            crash();
        }
    }
}
