import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;

/**
 * Waits until nothing more will happen without a script's next command. It only asks Kafka, and never sees the lab's
 * results. The checks follow the order of cause and effect: sends, transactions, replicas, groups, positions.
 */
final class Quiescence {
    /** A script's timers either expire before the next mark, or are longer than this and never expire. */
    private static final long SHORT_TIMER_MS = 60_000;
    /** Under the consumer protocol, a member that waits for a committed offset may stop fetching altogether. */
    private static final Duration STALL_TIME = Duration.ofSeconds(10);
    private static final Set<TransactionState> FINISHED =
        Set.of(TransactionState.EMPTY, TransactionState.COMPLETE_COMMIT, TransactionState.COMPLETE_ABORT);

    private record PendingOffsets(String transactionalId, String groupId, Set<TopicPartition> partitions) {}

    /** The logs and each group's committed offsets, as of the last {@link #await}. */
    final Map<TopicPartition, List<String>> logs = new HashMap<>();
    final Map<String, Map<TopicPartition, OffsetAndMetadata>> committed = new HashMap<>();
    private final Cluster cluster;
    private final Admin admin;
    private final ScriptTopics topics;
    private final ScriptClients clients;
    private final List<PendingOffsets> pendingOffsets = new ArrayList<>();

    Quiescence(Cluster cluster, Admin admin, ScriptTopics topics, ScriptClients clients) {
        this.cluster = cluster;
        this.admin = admin;
        this.topics = topics;
        this.clients = clients;
    }

    /** Until the producer's transaction ends, the consumer's group can't fetch these offsets. */
    void offsetsAdded(ScriptProducer producer, ScriptConsumer consumer) {
        if (producer.transactionState().equals("IN_TRANSACTION")) {
            var partitions = consumer.state().positions().keySet();
            pendingOffsets.add(new PendingOffsets(producer.transactionalId(), consumer.groupId(), partitions));
        }
    }

    void await() throws Exception {
        Await.until(this::sendsAreDone);
        Await.until(this::transactionsAreIdle);
        Await.until(this::replicasAreInSync);
        var groups = clients.consumers.values().stream().collect(Collectors.groupingBy(ScriptConsumer::groupId));
        var stableOffsets = topics.endOffsets(IsolationLevel.READ_COMMITTED);
        for (var group : groups.entrySet()) {
            var running = group.getValue().stream().filter(ScriptConsumer::isRunning).toList();
            if (group.getValue().get(0).isMember()) {
                Await.until(() -> groupIsStable(group.getKey(), running));
            }
            for (ScriptConsumer consumer : running) {
                var stalledAt = Instant.now().plus(STALL_TIME);
                Await.until(() -> isCaughtUp(consumer, stableOffsets, stalledAt));
            }
            Await.until(() -> autoCommitsAreDone(group.getKey(), running));
        }
    }

    private void sendsAreDone() throws Exception {
        for (ScriptProducer producer : clients.producers.values()) {
            if (producer.isRunning() && isShort(producer.settings.getProperty("linger.ms", "5"))) {
                Await.require(producer.sends.stream().allMatch(send -> send.result().isDone()), "every send is done");
            }
        }
    }

    private void transactionsAreIdle() throws Exception {
        var ids = clients.producers.values().stream().map(ScriptProducer::transactionalId).filter(id -> id != null)
            .collect(Collectors.toSet());
        for (var entry : admin.describeTransactions(ids).all().get().entrySet()) {
            var transaction = entry.getValue();
            if (FINISHED.contains(transaction.state())) {
                pendingOffsets.removeIf(pending -> pending.transactionalId.equals(entry.getKey()));
            } else {
                boolean staysOpen = transaction.state() == TransactionState.ONGOING
                    && transaction.transactionTimeoutMs() > SHORT_TIMER_MS;
                Await.require(staysOpen, entry.getKey() + " finishes");
            }
        }
    }

    private void replicasAreInSync() throws Exception {
        var running = cluster.brokers().stream().filter(Machine::isUp).toList();
        var names = new ArrayList<>(topics.names());
        names.addAll(List.of(Topic.GROUP_METADATA_TOPIC_NAME, Topic.TRANSACTION_STATE_TOPIC_NAME));
        for (var topic : admin.describeTopics(names).allTopicNames().get().values()) {
            Await.require(topic.partitions().stream().allMatch(partition -> partition.isr().size() == running.size()),
                "the ISRs of " + topic.name() + " are the running brokers");
        }
        for (var end : topics.endOffsets(IsolationLevel.READ_UNCOMMITTED).entrySet()) {
            for (Machine broker : running) {
                var log = Disks.entries(broker, end.getKey());
                Await.require(log.size() == end.getValue(), end.getKey() + " is replicated");
                logs.put(end.getKey(), log);
            }
        }
    }

    private void groupIsStable(String id, List<ScriptConsumer> running) throws Exception {
        var group = admin.describeConsumerGroups(List.of(id)).all().get().get(id);
        var states = running.stream().map(ScriptConsumer::state).toList();
        Await.require(group.members().size() == states.size(), "the members of " + id + " are those that run");
        if (states.isEmpty()) {
            return;
        }
        Await.require(group.groupState() == GroupState.STABLE, id + " is stable");
        int generation = group.groupEpoch().orElse(states.get(0).group().generationId());
        for (var member : group.members()) {
            Await.require(states.stream().anyMatch(state -> state.group().memberId().equals(member.consumerId())
                && state.group().generationId() == generation
                && state.assignment().equals(member.assignment().topicPartitions())),
                member.clientId() + " knows its assignment");
        }
        // A cooperative group is briefly stable between its two rebalances.
        int owned = states.stream().mapToInt(state -> state.assignment().size()).sum();
        Await.require(owned == topics.partitions(topics.topic(running.get(0).line)).size(), id + " owns everything");
    }

    private void isCaughtUp(ScriptConsumer consumer, Map<TopicPartition, Long> stableOffsets, Instant stalledAt)
        throws Exception {
        var state = consumer.state();
        var missing = state.assignment().stream().filter(each -> !state.positions().containsKey(each)).toList();
        // While it waits for one committed offset, a consumer neither initializes nor resets any position.
        boolean isBlocked = pendingOffsets.stream().filter(pending -> pending.groupId.equals(consumer.groupId()))
            .anyMatch(pending -> !Collections.disjoint(pending.partitions, state.initializing()));
        Await.require(missing.isEmpty() || isBlocked, consumer.line.subject() + " has positions in " + missing);
        if (!consumer.pollsInLoop() || isBlocked && Instant.now().isAfter(stalledAt)) {
            return;
        }
        boolean readsCommitted = consumer.line.option("isolation.level").orElse("").equals("read_committed");
        for (var position : state.positions().entrySet()) {
            long offset = position.getValue().offset();
            long logEnd = logs.get(position.getKey()).size();
            long readable = readsCommitted ? stableOffsets.get(position.getKey()) : logEnd;
            Await.require(readable <= offset && offset <= logEnd,
                consumer.line.subject() + " moves from " + offset + " to " + readable + " in " + position.getKey());
        }
    }

    private void autoCommitsAreDone(String groupId, List<ScriptConsumer> running) throws Exception {
        var offsets = admin.listConsumerGroupOffsets(groupId).partitionsToOffsetAndMetadata().get();
        committed.put(groupId, offsets);
        for (ScriptConsumer consumer : running) {
            if (consumer.line.option("auto.commit.interval.ms").filter(Quiescence::isShort).isPresent()) {
                for (var position : consumer.state().positions().entrySet()) {
                    var saved = offsets.get(position.getKey());
                    Await.require(saved != null && saved.offset() == position.getValue().offset(),
                        consumer.line.subject() + " commits automatically");
                }
            }
        }
    }

    private static boolean isShort(String timerMs) {
        return Long.parseLong(timerMs) <= SHORT_TIMER_MS;
    }
}
