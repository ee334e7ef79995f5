package design;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

/** The properties files, and the options on the command line. */
final class Settings {
    static final String LOG = "target/kafka-" + ProcessHandle.current().pid() + ".log";

    /** Instances that run at the same time need different numbers. */
    static int instance() {
        return number("instance", 1);
    }

    static boolean usesExistingTopics() {
        return System.getProperty("instance") != null;
    }

    static String stateFolder() {
        return usesExistingTopics() ? "target/state-" + instance() : "target/state-samples";
    }

    /** The design's number of replicas, or fewer if the command line says so. */
    static int replicas(int designed) {
        return Math.min(designed, number("replicas", designed));
    }

    static Properties client() {
        return load("client.properties");
    }

    /** A file in configuration/, with the cluster's address. */
    static Properties of(String file) {
        Properties settings = load("configuration/" + file);
        settings.putAll(client());
        settings.computeIfPresent("group.instance.id", (name, id) -> "consumer-" + instance());
        return settings;
    }

    /** UTF-8, or UTF-16 with a byte order mark, as Windows may save it. */
    static String read(String file) {
        try {
            byte[] bytes = Files.readAllBytes(Path.of(file));
            boolean isUtf16 = bytes.length > 1 && (bytes[0] & 0xFE) == 0xFE;
            return new String(bytes, isUtf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8).replace("\uFEFF", "");
        } catch (IOException unreadable) {
            throw new Main.Problem("Can't read " + file + ". Run this in the folder that has README.md.");
        }
    }

    private static Properties load(String file) {
        var settings = new Properties();
        try {
            settings.load(new StringReader(read(file)));
        } catch (IOException | IllegalArgumentException malformed) {
            throw new Main.Problem(file + ": " + malformed.getMessage());
        }
        return settings;
    }

    private static int number(String option, int otherwise) {
        String value = System.getProperty(option);
        if (value != null && !value.matches("[1-9]\\d{0,3}")) {
            throw new Main.Problem("-D" + option + " takes a number from 1, as in -D" + option + "=1.");
        }
        return value == null ? otherwise : Integer.parseInt(value);
    }
}
