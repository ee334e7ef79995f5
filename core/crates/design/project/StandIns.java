package design;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * STAND-INS for what a design leaves to you. They fit samples.txt, whose values are comma-separated fields: an amount,
 * the keys, what the conditions decide, and an id.
 */
final class StandIns {
    /** STAND-IN for a database, a service or another team's topic. README.md says what each has to do. */
    static void write(String destination, ConsumerRecord<String, String> record, int attempt) {
        if (attempt == 1 && field(record.value(), Pattern.quote(destination + "=flaky")).isPresent()) {
            throw new IllegalStateException("the call to " + destination + " failed");
        }
        Printer.print(destination, record);
    }

    /** STAND-IN for your parser. */
    static void validate(String value) {
        if (field(value, "malformed").isPresent()) {
            throw new IllegalArgumentException("a bad record: " + value);
        }
    }

    /** STAND-IN for a processor's own work. */
    static String process(String box, String value) {
        return value;
    }

    /** STAND-IN for a filter's condition. */
    static boolean passes(String box, String value) {
        return field(value, Pattern.quote(box + "=no")).isEmpty();
    }

    /** STAND-IN for a branch's condition. */
    static boolean goesTo(String box, String topic, String value) {
        return field(value, Pattern.quote(box + "=" + topic)).isPresent();
    }

    /** STAND-IN for reading a key from a value. A total has no fields, so it keeps its key, without the window. */
    static String key(String name, String oldKey, String value) {
        String plain = oldKey == null ? null : oldKey.replaceFirst("@\\d+$", "");
        return field(value, Pattern.quote(name) + "-[^-=]+").orElse(plain);
    }

    /** STAND-IN for what a sum adds: the first field, which is also where a count or a sum puts its total. */
    static long amount(String value) {
        String first = value == null ? "" : value.split(",", 2)[0];
        return first.matches("-?\\d{1,18}") ? Long.parseLong(first) : 0;
    }

    /** STAND-IN for the result of a join or a lookup. */
    static String join(String left, String right) {
        return left + "," + right;
    }

    /** STAND-IN for finding a fan-out's recipients. */
    static List<String> recipients(String first, int count) {
        return IntStream.rangeClosed(1, count).mapToObj(number -> number == 1 ? first : first + "." + number).toList();
    }

    /** STAND-IN for a fan-out's result. Its recipient is part of its id. */
    static String resultFor(String recipient, String value) {
        return value + ",for:" + recipient;
    }

    private static Optional<String> field(String value, String pattern) {
        return Arrays.stream(value == null ? new String[0] : value.split(","))
            .filter(Pattern.compile(pattern).asMatchPredicate()).findFirst();
    }
}
