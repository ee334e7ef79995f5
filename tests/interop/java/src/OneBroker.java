import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;

/** A new broker for tests in other languages. It prints its address, and runs until it is killed. */
final class OneBroker {
    /** Arguments: a data folder, and then settings as `name=value`. */
    public static void main(String[] words) throws Exception {
        var settings = new HashMap<String, String>();
        for (String setting : List.of(words).subList(1, words.length)) {
            settings.put(setting.split("=", 2)[0], setting.split("=", 2)[1]);
        }
        Path data = Path.of(words[0]);
        Broker.format(data);
        try (var broker = new Broker(data, settings)) {
            System.out.println("bootstrap.servers=" + broker.address);
            Thread.currentThread().join();
        }
    }
}
