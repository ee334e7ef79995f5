package design;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;

/** One member of a group in the design. */
interface Box {
    String group();

    /** The topics that it reads. */
    List<String> topics();

    /** The topics that it may create for itself. */
    default Set<String> internalTopics() {
        return Set.of();
    }

    default void prepare(Admin admin) throws Exception {}

    void run(BooleanSupplier isRunning) throws Exception;

    /** The first offset in each partition that it hasn't finished. */
    default Map<TopicPartition, Long> progress(Admin admin) throws ExecutionException, InterruptedException {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        admin.listConsumerGroupOffsets(group()).partitionsToOffsetAndMetadata().get()
            .forEach((partition, committed) -> offsets.put(partition, committed == null ? 0 : committed.offset()));
        return offsets;
    }
}
