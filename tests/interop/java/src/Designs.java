import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** A real Kafka runs with the files that the design canvas puts out. Only the brokers' address is changed in them. */
final class Designs implements Verb {
    private static final String BRIEFS = "core/crates/design/briefs";
    private static final TopicPartition CLIENTS = new TopicPartition("clients", 0);

    private final Path clusters;
    private final Lab interop;
    private int producers;
    private int consumers;
    private int transactions;

    private Designs(Path clusters, Lab interop) {
        this.clusters = clusters;
        this.interop = interop;
    }

    /** Arguments: an empty folder to work in, and the program that writes and compares. */
    public static void main(String[] words) {
        Verb.runAndExit(new Designs(Path.of(words[0], "clusters"), new Lab(words[1])));
    }

    @Override
    public void run() throws Exception {
        Verb.say(interop.run("designs", BRIEFS, clusters).strip());
        for (Path folder : files(clusters, "")) {
            List<Path> cases = files(folder, "case-");
            int brokers = Integer.parseInt(Files.readString(folder.resolve("brokers")));
            Verb.say("cluster %s (brokers: %d, cases: %d)".formatted(folder.getFileName(), brokers, cases.size()));
            try (var cluster = new DesignCluster(folder, brokers, files(cases.get(0), "broker"))) {
                for (Path script : files(cases.get(0), "set-min-isr.sh")) {
                    cluster.runScript(script);
                }
                for (Path script : files(cases.get(0), "disable-elr.sh")) {
                    cluster.runScript(script);
                }
                String described = createTopics(cluster, cases);
                runClients(cluster, cases);
                if (brokers >= 3) {
                    cluster.ask("kafka-topics.sh %s --describe --topic __consumer_offsets",
                        text -> text.contains("min.insync.replicas=2"));
                }
                described += cluster.ask("kafka-cluster.sh list-endpoints %s", text -> text.lines().count() > brokers);
                described += cluster.ask("kafka-features.sh %s describe", text -> true);
                Files.writeString(folder.resolve("described.txt"), described);
            }
        }
        Verb.say("%d producers each sent a record, and %d consumers read them and committed, %d in a transaction"
            .formatted(producers, consumers, transactions));
        Verb.say(interop.run("described", BRIEFS, clusters).strip());
    }

    /** Returns their descriptions. They are deleted as it goes, or the brokers would run out of open files. */
    private static String createTopics(DesignCluster cluster, List<Path> cases) throws Exception {
        var described = new StringBuilder();
        try (var admin = Admin.create(Map.of("bootstrap.servers", cluster.address))) {
            for (Path script : files(cases, "create-topic")) {
                cluster.runScript(script);
                String topic = Files.readString(script).split("--topic ")[1].split(" ")[0];
                described.append(cluster.ask("kafka-topics.sh %s --describe --topic " + topic, text -> true));
                if (!topic.equals(CLIENTS.topic())) {
                    admin.deleteTopics(List.of(topic)).all().get();
                }
            }
        }
        return described.toString();
    }

    private void runClients(DesignCluster cluster, List<Path> cases) throws Exception {
        var sent = new HashSet<String>();
        for (Path file : files(cases, "producer")) {
            try (var producer = producer(cluster, file)) {
                String value = file.getParent().getFileName() + "/" + file.getFileName();
                producer.send(new ProducerRecord<>(CLIENTS.topic(), "key", value)).get();
                sent.add(value);
                producers++;
            }
        }
        for (Path file : files(cases, "consumer-")) {
            consume(cluster, file, new HashSet<>(sent));
            consumers++;
        }
    }

    private void consume(DesignCluster cluster, Path file, Set<String> missing) throws IOException {
        try (var consumer = new KafkaConsumer<String, String>(settings(cluster, file, ConsumerConfig.configNames()))) {
            consumer.subscribe(List.of(CLIENTS.topic()));
            Instant deadline = Instant.now().plusSeconds(60);
            while (!missing.isEmpty()) {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> missing.remove(record.value()));
                if (Instant.now().isAfter(deadline)) {
                    throw new Wrong(file + ": this consumer didn't get the records of " + missing);
                }
            }
            String name = file.getFileName().toString().replaceFirst("consumer", "transactional-producer");
            if (!Files.exists(file.resolveSibling(name))) {
                consumer.commitSync();
                return;
            }
            try (var producer = producer(cluster, file.resolveSibling(name))) {
                producer.initTransactions();
                producer.beginTransaction();
                producer.send(new ProducerRecord<>(CLIENTS.topic(), "key", "result"));
                var offsets = Map.of(CLIENTS, new OffsetAndMetadata(consumer.position(CLIENTS)));
                producer.sendOffsetsToTransaction(offsets, consumer.groupMetadata());
                producer.commitTransaction();
                transactions++;
            }
        }
    }

    private static KafkaProducer<String, String> producer(DesignCluster cluster, Path file) throws IOException {
        return new KafkaProducer<>(settings(cluster, file, ProducerConfig.configNames()));
    }

    private static Properties settings(DesignCluster cluster, Path file, Set<String> known) throws IOException {
        Properties settings = DesignCluster.load(file, known);
        settings.replace("bootstrap.servers", cluster.address);
        return settings;
    }

    private static List<Path> files(List<Path> folders, String prefix) throws IOException {
        var all = new ArrayList<Path>();
        for (Path folder : folders) {
            all.addAll(files(folder, prefix));
        }
        return all;
    }

    private static List<Path> files(Path folder, String prefix) throws IOException {
        try (var all = Files.list(folder)) {
            return all.filter(path -> path.getFileName().toString().startsWith(prefix)).sorted().toList();
        }
    }
}
