import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

import javax.management.JMException;
import javax.management.ObjectName;

import org.apache.kafka.common.utils.Time;

import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;

/**
 * One process of a cluster, a broker or a controller. It says when it has started, and the values of the metrics that
 * it is asked for, each by its name in JMX, and answers {@link SharePartitions}. It ends with the process that
 * started it.
 */
final class Node {
    static final String STARTED = "started";

    private Node() {}

    /** Argument: its settings. */
    public static void main(String[] words) throws IOException {
        var settings = new Properties();
        try (var file = Files.newInputStream(Path.of(words[0]))) {
            settings.load(file);
        }
        var server = new KafkaRaftServer(KafkaConfig.fromProps(settings), Time.SYSTEM);
        // As `kafka.Kafka` does it: SIGTERM is a clean stop.
        Runtime.getRuntime().addShutdownHook(new Thread(server::shutdown));
        server.startup();
        System.out.println(STARTED);
        var asked = new BufferedReader(new InputStreamReader(System.in));
        for (String metric = asked.readLine(); metric != null; metric = asked.readLine()) {
            boolean isShare = metric.startsWith(SharePartitions.QUERY);
            System.out.println(isShare ? SharePartitions.answer(server, metric) : value(metric));
        }
        Runtime.getRuntime().halt(0);
    }

    private static String value(String metric) {
        try {
            return ManagementFactory.getPlatformMBeanServer().getAttribute(new ObjectName(metric), "Value").toString();
        } catch (JMException notThere) {
            return "";
        }
    }
}
