import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.StringSerializer;

/** A script's producer. Its calls run in order on their own thread, so the script can continue while one blocks. */
final class ScriptProducer {
    /** A record's value, and its offset or error once the callback has run. */
    record Send(String value, CompletableFuture<String> result) {}

    final Properties settings;
    final List<Send> sends = new CopyOnWriteArrayList<>();
    private final KafkaProducer<String, String> client;
    private final ExecutorService thread = Executors.newSingleThreadExecutor();

    ScriptProducer(Properties settings) {
        this.settings = settings;
        client = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    /** Null unless the producer is transactional. */
    String transactionalId() {
        return settings.getProperty("transactional.id");
    }

    boolean isRunning() {
        return !thread.isShutdown();
    }

    Future<?> start(String topic) {
        return thread.submit(() -> {
            client.partitionsFor(topic);
            if (transactionalId() != null) {
                client.initTransactions();
            }
        });
    }

    Future<?> send(ProducerRecord<String, String> record) {
        var result = new CompletableFuture<String>();
        sends.add(new Send(record.value(), result));
        return thread.submit(() -> client.send(record, (stored, error) -> {
            if (error != null) {
                result.complete(errorName(error));
            } else {
                result.complete(stored.hasOffset() ? "offset " + stored.offset() : "sent");
            }
        }));
    }

    Future<?> flush() {
        return thread.submit(client::flush);
    }

    Future<?> transaction(String step) {
        return transactionalCall(switch (step) {
            case "begin" -> client::beginTransaction;
            case "commit" -> client::commitTransaction;
            case "abort" -> client::abortTransaction;
            default -> throw new Verb.Wrong("a transaction has no step " + step);
        });
    }

    Future<?> addOffsets(ScriptConsumer.State consumer) {
        return transactionalCall(() -> client.sendOffsetsToTransaction(consumer.positions(), consumer.group()));
    }

    /** The state of Kafka's `TransactionManager`, with the error if it is fatal. */
    String transactionState() {
        String state = Internals.field(client, "transactionManager", "currentState").toString();
        var error = (Throwable) Internals.field(client, "transactionManager", "lastError");
        return state.equals("FATAL_ERROR") ? state + " " + errorName(error) : state;
    }

    /** Stops without flushing or aborting. The records that were pending never get a result. */
    void crash() {
        sends.replaceAll(send -> send.result.isDone() ? send : new Send(send.value, new CompletableFuture<>()));
        thread.shutdownNow();
        client.close(Duration.ZERO);
    }

    private Future<?> transactionalCall(Runnable call) {
        return thread.submit(() -> {
            try {
                call.run();
            } catch (KafkaException | IllegalStateException failed) {
                // Scripts provoke these. The outcome is compared through `transactionState`.
            }
        });
    }

    /** The protocol's name for the error, or the exception's if it only exists in the client. */
    private static String errorName(Throwable error) {
        Errors code = Errors.forException(error);
        return code == Errors.UNKNOWN_SERVER_ERROR ? error.getClass().getSimpleName() : code.name();
    }
}
