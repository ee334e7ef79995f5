import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import com.fasterxml.jackson.databind.JsonNode;

/** Scripts of the lab are played on a real cluster; the lab says where it differs from what was seen there. */
final class Stories implements Verb {
    private final Path work;
    private final String mode;
    private final Lab interop;
    private final List<Path> files;
    private final List<JsonNode> seen = new ArrayList<>();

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
        var bySettings = new LinkedHashMap<Map<String, String>, List<Path>>();
        for (Path file : files) {
            bySettings.computeIfAbsent(Story.ofBrokers(file), settings -> new ArrayList<>()).add(file);
        }
        Path noted = work.resolve("seen.jsonl");
        for (var group : bySettings.entrySet()) {
            playOnOneCluster(group.getKey(), group.getValue(), noted);
        }
        System.out.print(interop.run("stories", mode, noted));
    }

    private void playOnOneCluster(Map<String, String> settings, List<Path> stories, Path noted) throws Exception {
        try (var cluster = new Cluster(work.resolve("cluster-" + seen.size()), 3, settings)) {
            Verb.say("a cluster of three brokers and three controllers has started");
            for (Path file : stories) {
                long began = System.nanoTime();
                try (var story = new Story(cluster, file)) {
                    story.play();
                    seen.add(story.seen);
                }
                Lines.write(noted, seen);
                Verb.say(file.getFileName() + " was played, " + (System.nanoTime() - began) / 1_000_000_000 + " s");
            }
        }
    }
}
