package design;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.streams.KafkaStreams;

/**
 * Ties an application's local stores to the {@code topics} that they came from. Kafka Streams would keep a store whose
 * changelog has been replaced by an empty one. Clusters can share an id, but a new topic always gets a new one.
 */
record LocalState(Path folder, Set<String> topics) {
    /** Call it before the start. Streams then restores what was erased from the cluster. */
    void eraseIfStale(KafkaStreams streams) throws IOException, ExecutionException, InterruptedException {
        if (!Files.exists(idsFile()) || !Files.readString(idsFile()).equals(currentIds())) {
            Files.deleteIfExists(idsFile());
            streams.cleanUp();
        }
    }

    /** Call it once the application runs, because Streams creates some of the topics while it starts. */
    void saveIds() throws IOException, ExecutionException, InterruptedException {
        Files.createDirectories(folder);
        Files.writeString(idsFile(), currentIds());
    }

    private Path idsFile() {
        return folder.resolve("topic-ids.txt");
    }

    private String currentIds() throws ExecutionException, InterruptedException {
        try (Admin admin = Admin.create(Settings.client())) {
            SortedSet<String> lines = new TreeSet<>();
            for (TopicListing topic : admin.listTopics().listings().get()) {
                if (topics.contains(topic.name())) {
                    lines.add(topic.name() + " " + topic.topicId() + "\n");
                }
            }
            return "In cluster " + admin.describeCluster().clusterId().get() + ":\n" + String.join("", lines);
        }
    }
}
