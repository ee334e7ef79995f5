import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A lab script of version 1 or 4. */
record Script(List<ScriptLine> lines) {
    static Script read(Path file) throws IOException {
        return new Script(Files.readAllLines(file).stream().filter(line -> !line.isBlank() && !line.startsWith("#"))
            .map(line -> new ScriptLine(List.of(line.strip().split(" +")))).toList());
    }

    Optional<ScriptLine> first(String command) {
        return lines.stream().filter(line -> line.command().equals(command)).findFirst();
    }

    ScriptLine cluster() {
        return first("cluster").orElseThrow();
    }

    /** In version 4, clients have Kafka's defaults, and `cluster` creates no topic. */
    boolean hasKafkasDefaults() {
        return switch (first("version").orElseThrow().subject()) {
            case "1" -> false;
            case "4" -> true;
            default -> throw new Verb.Wrong("a real cluster only plays scripts of versions 1 and 4");
        };
    }

    /** The topic of a line that names none. */
    String firstTopic() {
        return hasKafkasDefaults() ? first("topic").orElseThrow().subject() : "t1";
    }
}
