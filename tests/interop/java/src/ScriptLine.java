import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** One command of a lab script. Quoted text and trailing comments aren't supported. */
record ScriptLine(List<String> words) {
    String command() {
        return words.get(0);
    }

    /** The first argument, which usually names a client or a broker. */
    String subject() {
        return words.size() > 1 ? words.get(1) : "";
    }

    /** A new map of the line's `name=value` pairs. `group.id` is called `group`. */
    Map<String, String> options() {
        var options = new TreeMap<String, String>();
        words.stream().filter(word -> word.contains("=")).map(word -> word.split("=", 2))
            .forEach(pair -> options.put(pair[0].equals("group.id") ? "group" : pair[0], pair[1]));
        return options;
    }

    Optional<String> option(String name) {
        return Optional.ofNullable(options().get(name));
    }

    /** The number in `partition=4` or `partition=orders-4`. */
    Optional<Integer> partition() {
        return option("partition").map(name -> Integer.valueOf(name.substring(name.lastIndexOf('-') + 1)));
    }

    @Override
    public String toString() {
        return String.join(" ", words);
    }
}
