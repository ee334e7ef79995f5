package design;

import java.util.Set;

import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.processor.api.FixedKeyProcessor;
import org.apache.kafka.streams.processor.api.FixedKeyProcessorContext;
import org.apache.kafka.streams.processor.api.FixedKeyProcessorSupplier;
import org.apache.kafka.streams.processor.api.FixedKeyRecord;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.Stores;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drops the records whose tumbling window has closed. A windowed count does that too, but it forgets its stream time
 * at every restart and rebalance. A late record would then reopen a window, which would send a second final result.
 *
 * <p>The store maps the offset of each record that closed a window to the start of the oldest one still open. The
 * latest entry alone wouldn't do: without a transaction, a crash replays earlier records, and those weren't late.
 * Offsets are only comparable within one input topic.
 */
record OpenWindows(String storeName, long sizeMs, long graceMs)
        implements FixedKeyProcessorSupplier<String, String, String> {
    private static final Logger LOG = LoggerFactory.getLogger(OpenWindows.class);
    /** Far more than close between two commits. */
    private static final int ENTRIES_MAX = 10_000;

    @Override
    public Set<StoreBuilder<?>> stores() {
        var store = Stores.inMemoryKeyValueStore(storeName);
        return Set.of(Stores.keyValueStoreBuilder(store, Serdes.Long(), Serdes.Long()));
    }

    @Override
    public FixedKeyProcessor<String, String, String> get() {
        return new Filter();
    }

    private final class Filter implements FixedKeyProcessor<String, String, String> {
        private FixedKeyProcessorContext<String, String> context;
        private KeyValueStore<Long, Long> store;
        private boolean hasResumed;
        private long oldestStart;

        @Override
        public void init(FixedKeyProcessorContext<String, String> context) {
            this.context = context;
            store = context.getStateStore(storeName);
            hasResumed = false;
        }

        @Override
        public void process(FixedKeyRecord<String, String> record) {
            // The count skips a record without a key, so that closes no window.
            if (record.key() == null) {
                context.forward(record);
                return;
            }
            long offset = context.recordMetadata().orElseThrow().offset();
            if (!hasResumed) {
                resumeAt(offset);
            }
            if (record.timestamp() < oldestStart) {
                LOG.warn("Task {} dropped the late record at offset {}, with timestamp {}.",
                    context.taskId(), offset, record.timestamp());
                return;
            }
            long start = Math.floorDiv(record.timestamp() - graceMs, sizeMs) * sizeMs;
            if (start > oldestStart) {
                oldestStart = start;
                save(offset);
            }
            context.forward(record);
        }

        /** Forgets what this record and those after it have closed before. */
        private void resumeAt(long offset) {
            oldestStart = Long.MIN_VALUE;
            try (var entries = store.all()) {
                while (entries.hasNext()) {
                    var entry = entries.next();
                    if (entry.key < offset) {
                        oldestStart = Math.max(oldestStart, entry.value);
                    } else {
                        store.delete(entry.key);
                    }
                }
            }
            hasResumed = true;
        }

        private void save(long offset) {
            store.put(offset, oldestStart);
            if (store.approximateNumEntries() > ENTRIES_MAX) {
                try (var entries = store.all()) {
                    store.delete(entries.next().key);
                }
            }
        }
    }
}
