import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import com.fasterxml.jackson.databind.JsonNode;

/** Scripts of the lab are played on a real cluster; the lab says where it differs from what was seen there. */
final class Stories implements Verb {
    private final Path work;
    private final String mode;
    private final Lab interop;
    private final List<Path> files;

    private Stories(Path work, String mode, Lab interop, List<Path> files) {
        this.work = work;
        this.mode = mode;
        this.interop = interop;
        this.files = files;
    }

    /**
     * Arguments: an empty folder to work in, the program that compares, one that is not needed, `check` or `write`,
     * and the scripts.
     */
    public static void main(String[] words) {
        var files = Arrays.stream(words).skip(4).map(Path::of).toList();
        Verb.runAndExit(new Stories(Path.of(words[0]), words[3], new Lab(words[1]), files));
    }

    @Override
    public void run() throws Exception {
        var settings = Story.ofBrokers(files.get(0));
        for (Path file : files) {
            if (!Story.ofBrokers(file).equals(settings)) {
                throw new Wrong(file + " needs other brokers than " + files.get(0) + ": all stories share a cluster");
            }
        }
        var seen = new ArrayList<JsonNode>();
        Path noted = work.resolve("seen.jsonl");
        try (var cluster = new Cluster(work.resolve("cluster"), 3, settings)) {
            Verb.say("a cluster of three brokers and three controllers has started");
            for (Path file : files) {
                long began = System.nanoTime();
                try (var story = new Story(cluster, file)) {
                    story.play();
                    seen.add(story.seen);
                }
                Lines.write(noted, seen);
                Verb.say(file.getFileName() + " was played, " + (System.nanoTime() - began) / 1_000_000_000 + " s");
            }
        }
        System.out.print(interop.run("stories", mode, noted));
    }
}
