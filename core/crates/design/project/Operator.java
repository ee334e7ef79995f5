package design;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.TopologyDescription;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;

/** Runs one of {@link Operators} as a Kafka Streams application of its own. */
record Operator(String group, List<String> topics, String streamsFile, String consumerFile, String producerFile)
        implements Box {
    private static final Set<String> MANAGED_BY_STREAMS = Set.of("bootstrap.servers", "group.id", "group.protocol",
        "partition.assignment.strategy", "enable.auto.commit", "transactional.id", "transaction.timeout.ms",
        "key.serializer", "value.serializer", "key.deserializer", "value.deserializer");

    Properties settings() {
        Properties settings = Settings.of(streamsFile);
        add(settings, "main.consumer.", consumerFile);
        add(settings, "producer.", producerFile);
        // Stores must be restored from the same records that were processed.
        settings.put("consumer.isolation.level",
            settings.getProperty("main.consumer.isolation.level", "read_uncommitted"));
        for (String name : List.of("replication.factor", "topic.min.insync.replicas")) {
            settings.put(name, "" + Settings.replicas(Integer.parseInt(settings.getProperty(name))));
        }
        settings.put("state.dir", Settings.stateFolder() + "/" + streamsFile.replace(".properties", ""));
        return settings;
    }

    private static void add(Properties settings, String prefix, String file) {
        Settings.of(file).forEach((name, value) -> {
            if (!MANAGED_BY_STREAMS.contains(name)) {
                settings.put(prefix + name, value);
            }
        });
    }

    private Topology topology() {
        var builder = new StreamsBuilder();
        Operators.define(group, builder);
        return builder.build(settings());
    }

    /** A changelog for each store, and the repartition topics. The description leaves out the application's id. */
    @Override
    public Set<String> internalTopics() {
        Set<String> internal = new HashSet<>();
        for (var subtopology : topology().describe().subtopologies()) {
            for (var node : subtopology.nodes()) {
                if (node instanceof TopologyDescription.Processor processor) {
                    for (String store : processor.stores()) {
                        internal.add(group + "-" + store + "-changelog");
                    }
                } else if (node instanceof TopologyDescription.Source source) {
                    for (String topic : source.topicSet()) {
                        if (topic.endsWith("-repartition") && !topics.contains(topic)) {
                            internal.add(group + "-" + topic);
                        }
                    }
                }
            }
        }
        return internal;
    }

    @Override
    public void run(BooleanSupplier isRunning) throws Exception {
        Properties settings = settings();
        // A table may be restored from its input, instead of a changelog.
        Set<String> stateTopics = new HashSet<>(topics);
        stateTopics.addAll(internalTopics());
        var state = new LocalState(Path.of(settings.getProperty("state.dir")), stateTopics);
        var failure = new AtomicReference<Throwable>();
        try (var streams = new KafkaStreams(topology(), settings)) {
            state.eraseIfStale(streams);
            streams.setUncaughtExceptionHandler(thrown -> {
                failure.set(thrown);
                return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
            });
            streams.start();
            boolean hasSavedIds = false;
            while (isRunning.getAsBoolean()) {
                if (failure.get() != null) {
                    throw new IllegalStateException(failure.get());
                }
                if (!hasSavedIds && streams.state() == KafkaStreams.State.RUNNING) {
                    state.saveIds();
                    hasSavedIds = true;
                }
                Thread.sleep(100);
            }
        }
    }
}
