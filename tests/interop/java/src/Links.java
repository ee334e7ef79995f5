import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;

import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.ResponseHeader;

/**
 * Everything that clients, brokers and controllers say to each other goes through here, request by request: a link can
 * be cut in one direction, held back, or lose one message. Who asks is in each request, as its client id.
 */
final class Links {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    /** `broker-2-fetcher-0`, `raft-client-2`, `2`; a client's id is its name. */
    private static final Pattern CLIENT_ID = Pattern.compile("(?:broker-|raft-client-)?(\\d+)(?:-fetcher-\\d+)?|(.+)");
    /** The kinds of messages that scripts can name, by Kafka's API keys. */
    private static final Map<String, Integer> KINDS = Map.of("produce", 0, "fetch", 1, "commit", 8,
        "add-partitions", 24, "end-txn", 26, "txn-commit", 28, "acknowledge", 79);
    private static final String UNNAMED = "other";
    /** In a reply to `EndTxn`, the error follows the correlation id, the header's tags and the throttle time. */
    private static final int END_TXN_ERROR_AT = 9;
    /** A reply to `TxnOffsetCommit` ends with its last partition's error and three empty lists of tags. */
    private static final int TXN_COMMIT_ERROR_FROM_END = 5;

    /** One message on its way. */
    private record Message(String from, String to, String kind) {
        String link() {
            return from + "-" + to;
        }
    }

    /** A message with its number among those of its kind on its link. */
    private record Numbered(Message message, int count) {
        /** As in a script: `end-txn.p1-1.2`. */
        String name() {
            return message.kind + "." + message.link() + "." + count;
        }
    }

    private final Set<String> cut = new HashSet<>();
    private final Set<String> held = new HashSet<>();
    private final Set<Message> dropNext = new HashSet<>();
    /** Sockets that have lost a message to `drop-next`. TCP delivers nothing after a gap. */
    private final Set<Socket> stalled = new HashSet<>();
    private final Set<String> delivered = new HashSet<>();
    private final Map<Message, Integer> counts = new HashMap<>();
    /** The asking end of each open connection, with its link. */
    private final Map<Socket, String> connections = new ConcurrentHashMap<>();
    private final Map<String, String> replies = new TreeMap<>();
    private final Map<String, Map<Long, String>> sources = new HashMap<>();

    /** Lets nothing through from one to the other: what is sent is lost, and nobody is told. */
    synchronized void cut(String link) {
        cut.add(link);
    }

    synchronized void heal(String link) {
        cut.remove(link);
    }

    /** Keeps every message that a script can name waiting. The rest passes, so a client can still connect. */
    synchronized void hold(String link) {
        held.add(link);
    }

    synchronized void release(String link) {
        held.remove(link);
        notifyAll();
    }

    /** Lets the message with this name through, although its link is held. */
    synchronized void deliver(String name) {
        delivered.add(name);
        notifyAll();
    }

    /** The side that asks sees its connections end. What it has already sent is still on its way. */
    void disconnect(String link) throws IOException {
        for (Socket asks : connections.keySet()) {
            if (connections.remove(asks, link)) {
                asks.shutdownOutput();
            }
        }
    }

    /** Runs `close`, and drops everything that the client sends until its connections have ended. */
    void silence(String client, Runnable close) {
        var links = Cluster.BROKERS.stream().map(broker -> client + "-" + broker).toList();
        links.forEach(this::cut);
        close.run();
        while (links.stream().anyMatch(connections::containsValue)) {
            LockSupport.parkNanos(10_000_000);
        }
        links.forEach(this::heal);
    }

    /** How coordinators replied to each commit or abort, even if its producer was no longer listening. */
    synchronized void tell(Map<String, String> facts) {
        replies.forEach((request, error) -> facts.put("reply to " + request, error));
        sources.forEach((id, from) -> facts.put("consumer " + id + " read from", String.join(" ", from.values())));
    }

    /** Makes {@link #tell} also list the broker that sent each offset to this consumer. */
    synchronized void traceSources(String consumer) {
        sources.put(consumer, new TreeMap<>());
    }

    /** Loses the next message of this kind. */
    synchronized void dropNext(String kind, String link) {
        String[] ends = link.split("-");
        dropNext.add(new Message(ends[0], ends[1], kind));
    }

    /** Everything gets through again. */
    synchronized void mendAll() {
        cut.clear();
        held.clear();
        dropNext.clear();
        stalled.clear();
        notifyAll();
    }

    /** A story begins, and its messages are counted from one. */
    synchronized void forgetMessages() {
        delivered.clear();
        counts.clear();
        replies.clear();
        sources.clear();
    }

    private synchronized Numbered numbered(Message message) {
        return new Numbered(message, counts.merge(message, 1, Integer::sum));
    }

    private synchronized Numbered replyTo(Numbered request, ByteBuffer frame) {
        Message asked = request.message;
        if (asked.kind.equals("end-txn")) {
            replies.put(request.name(), Errors.forCode(frame.getShort(END_TXN_ERROR_AT)).name());
        } else if (asked.kind.equals("txn-commit")) {
            short error = frame.getShort(frame.limit() - TXN_COMMIT_ERROR_FROM_END);
            replies.put("the last txn-commit of " + asked.from, Errors.forCode(error).name());
        } else if (asked.kind.equals("fetch") && sources.containsKey(asked.from)) {
            noteSource(asked, frame.duplicate());
        }
        return numbered(new Message(asked.to, asked.from, asked.kind + "-response"));
    }

    private void noteSource(Message fetch, ByteBuffer reply) {
        short version = ApiKeys.FETCH.latestVersion();
        ResponseHeader.parse(reply, ApiKeys.FETCH.responseHeaderVersion(version));
        var byOffset = sources.get(fetch.from);
        for (var topic : FetchResponse.parse(new ByteBufferAccessor(reply), version).data().responses()) {
            for (var partition : topic.partitions()) {
                FetchResponse.recordsOrFail(partition).records().forEach(sent -> byOffset.put(sent.offset(), fetch.to));
            }
        }
    }

    /** Whether this message gets through, once nothing holds it back. */
    private synchronized boolean passes(Numbered numbered, Socket from) throws InterruptedException {
        Message message = numbered.message;
        String link = message.link();
        while (held.contains(link) && !message.kind.startsWith(UNNAMED) && !delivered.contains(numbered.name())) {
            wait();
        }
        if (!cut.contains(link) && dropNext.remove(message)) {
            stalled.add(from);
        }
        return !cut.contains(link) && !stalled.contains(from);
    }

    /** Listens for one node, which has a port of its own behind this one. */
    void listen(String node, ServerSocket port, int behind) {
        daemon("to " + node, () -> {
            while (true) {
                Socket asks = port.accept();
                try {
                    connect(node, asks, new Socket(LOOPBACK, behind));
                } catch (IOException nobodyListens) {
                    asks.close();
                }
            }
        });
    }

    private void connect(String node, Socket asks, Socket answers) {
        var waiting = new ConcurrentHashMap<Integer, Numbered>();
        daemon("requests to " + node, () -> pass(asks, answers, frame -> {
            short api = frame.getShort(0);
            int idLength = Math.max(0, frame.getShort(8));
            String clientId = new String(frame.array(), 10, idLength, StandardCharsets.UTF_8);
            Numbered request = numbered(new Message(name(clientId), node, kind(api)));
            connections.put(asks, request.message.link());
            waiting.put(frame.getInt(4), request);
            return passes(request, asks);
        }));
        daemon("answers of " + node, () -> pass(answers, asks, frame -> {
            Numbered request = waiting.remove(frame.getInt(0));
            return request == null || passes(replyTo(request, frame), answers);
        }));
    }

    private static String name(String clientId) {
        var matcher = CLIENT_ID.matcher(clientId);
        if (!matcher.matches()) {
            return "";
        }
        return matcher.group(1) == null ? matcher.group(2) : matcher.group(1);
    }

    private static String kind(int api) {
        return KINDS.entrySet().stream().filter(kind -> kind.getValue() == api).map(Map.Entry::getKey).findFirst()
            .orElse(UNNAMED);
    }

    private interface Passes {
        boolean test(ByteBuffer frame) throws InterruptedException;
    }

    private interface Work {
        void run() throws IOException, InterruptedException;
    }

    /** Passes on every frame that gets through, until one side ends. */
    private void pass(Socket from, Socket to, Passes passes) throws IOException, InterruptedException {
        try (from) {
            var in = new DataInputStream(from.getInputStream());
            var out = new DataOutputStream(to.getOutputStream());
            while (true) {
                byte[] frame = new byte[in.readInt()];
                in.readFully(frame);
                if (passes.test(ByteBuffer.wrap(frame))) {
                    // In one piece: two small ones would wait for each other.
                    out.write(ByteBuffer.allocate(4 + frame.length).putInt(frame.length).put(frame).array());
                }
            }
        } finally {
            connections.remove(from);
            // After `disconnect` the node doesn't know that the other side is gone, and still replies.
            if (!from.isOutputShutdown()) {
                to.close();
            }
        }
    }

    private static void daemon(String name, Work work) {
        var thread = new Thread(() -> {
            try {
                work.run();
            } catch (IOException | InterruptedException connectionEnded) {
                // The other side notices.
            }
        }, name);
        thread.setDaemon(true);
        thread.start();
    }
}
