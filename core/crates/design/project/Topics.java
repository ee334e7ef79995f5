package design;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.errors.TimeoutException;

/** Checks that the design fits the cluster, and creates its topics. */
final class Topics {
    /** Each of {@code configs} is a name, an equals sign and a value. */
    record Topic(String name, int partitions, int replicas, String... configs) {
        NewTopic request() {
            Map<String, String> settings = new HashMap<>();
            for (String config : configs) {
                settings.put(config.split("=")[0], config.split("=")[1]);
            }
            settings.compute("min.insync.replicas", (key, count) -> "" + Settings.replicas(Integer.parseInt(count)));
            if (Boolean.getBoolean("local")) {
                settings.keySet().removeAll(Set.of("remote.storage.enable", "local.retention.ms"));
            }
            return new NewTopic(name, partitions, (short) Settings.replicas(replicas)).configs(settings);
        }
    }

    static void create(Admin admin) throws ExecutionException, InterruptedException {
        checkBrokers(admin);
        Set<String> existing = admin.listTopics().names().get();
        if (!Settings.usesExistingTopics()) {
            checkUnused(admin, existing);
        }
        var missing = Design.TOPICS.stream().filter(it -> !existing.contains(it.name())).map(Topic::request).toList();
        if (missing.isEmpty()) {
            return;
        }
        try {
            admin.createTopics(missing, new CreateTopicsOptions().validateOnly(true)).all().get();
        } catch (ExecutionException refused) {
            boolean isTiered = missing.stream().anyMatch(it -> it.configs().containsKey("remote.storage.enable"));
            throw new Main.Problem("The cluster refuses a topic, so none was created: "
                + refused.getCause().getMessage() + (isTiered ? "\nWithout tiered storage, add -Dlocal." : ""));
        }
        admin.createTopics(missing).all().get();
        System.out.println("Created " + String.join(", ", missing.stream().map(NewTopic::name).toList()) + ".");
    }

    private static void checkBrokers(Admin admin) throws ExecutionException, InterruptedException {
        int brokers;
        try {
            brokers = admin.describeCluster(new DescribeClusterOptions().timeoutMs(15_000)).nodes().get().size();
        } catch (ExecutionException failed) {
            if (!(failed.getCause() instanceof TimeoutException)) {
                throw failed;
            }
            throw new Main.Problem("No broker answers at " + Settings.client().get("bootstrap.servers")
                + ". Start one, as with `kafka-lab serve`, or change the address in client.properties.");
        }
        int designed = Design.TOPICS.stream().mapToInt(Topic::replicas).max().orElse(1);
        String lost = Design.LOST_WITH_ONE_REPLICA.isEmpty() ? "One replica loses none of its promises."
            : "One replica loses these promises:\n  - " + String.join("\n  - ", Design.LOST_WITH_ONE_REPLICA);
        if (brokers < Settings.replicas(designed)) {
            throw new Main.Problem("The design needs " + designed + " brokers, and this cluster has " + brokers
                + ". To try it anyway, run: mvn -q -Dreplicas=1\n" + lost);
        } else if (Settings.replicas(designed) < designed) {
            System.out.println("This has fewer replicas than the design. " + lost);
        }
    }

    /** Kafka Streams creates more topics than the design lists, such as one for the windows that are still open. */
    private static Set<String> names() {
        Set<String> names = new HashSet<>();
        for (Topic topic : Design.TOPICS) {
            names.add(topic.name());
        }
        for (Box box : Design.BOXES) {
            names.addAll(box.internalTopics());
        }
        return names;
    }

    /** Samples would flow on into any topic of the design, and the stand-ins would take a running group's records. */
    private static void checkUnused(Admin admin, Set<String> topics) throws ExecutionException, InterruptedException {
        List<String> taken = names().stream().filter(topics::contains).sorted().toList();
        if (!taken.isEmpty()) {
            throw new Main.Problem("Nothing was changed, because these topics exist: " + String.join(", ", taken)
                + ".\nFor samples, use a new cluster, or delete them if this program created them."
                + "\nTo let the stand-ins consume them as the design's groups: mvn -q -Dinstance=1");
        }
        for (var group : admin.listGroups().all().get()) {
            boolean isEmpty = group.groupState().orElse(GroupState.EMPTY) == GroupState.EMPTY;
            if (!isEmpty && Design.BOXES.stream().anyMatch(box -> box.group().equals(group.groupId()))) {
                throw new Main.Problem("Nothing was changed, because the group " + group.groupId()
                    + " has members. If they have just stopped, try again in a minute.");
            }
        }
    }
}
