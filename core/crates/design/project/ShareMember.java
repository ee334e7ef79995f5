package design;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;

/** A consumer in a share group. The cluster keeps the group's {@code configs}. */
record ShareMember(String group, List<String> topics, String file, List<String> configs, Handler handler,
        Map<TopicPartition, Long> handled) implements Box {
    ShareMember(String group, List<String> topics, String file, List<String> configs, Handler handler) {
        this(group, topics, file, configs, handler, new ConcurrentHashMap<>());
    }

    @Override
    public void prepare(Admin admin) throws Exception {
        var changes = configs.stream().map(config -> config.split("="))
            .map(config -> new AlterConfigOp(new ConfigEntry(config[0], config[1]), AlterConfigOp.OpType.SET)).toList();
        var resource = new ConfigResource(ConfigResource.Type.GROUP, group);
        admin.incrementalAlterConfigs(Map.of(resource, changes)).all().get();
    }

    @Override
    public void run(BooleanSupplier isRunning) throws Exception {
        var strings = new StringDeserializer();
        try (var consumer = new KafkaShareConsumer<>(Settings.of(file), strings, strings);
                var producer = handler.newProducer(group)) {
            consumer.subscribe(topics);
            while (isRunning.getAsBoolean()) {
                for (var record : consumer.poll(Duration.ofMillis(200))) {
                    handler.handle(record, producer);
                    consumer.acknowledge(record);
                    var partition = new TopicPartition(record.topic(), record.partition());
                    handled.merge(partition, record.offset() + 1, Math::max);
                }
                consumer.commitSync();
            }
        }
    }

    /** A share group has no committed offsets. Samples are only sent while this is its one member. */
    @Override
    public Map<TopicPartition, Long> progress(Admin admin) {
        return new HashMap<>(handled);
    }
}
