package io.slotkeeper.procedures.drill;

import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.local.HashTags;
import io.slotkeeper.procedures.redis.NodeAddress;
import io.slotkeeper.procedures.redis.RedisCallException;
import io.slotkeeper.procedures.redis.RedisSession;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The write load of one fault, and the acknowledgements and errors that it has received. Each writer sets new keys in the
 * slots of the shard in round-robin order. Like an application, it retries a write until some node acknowledges it.
 */
final class DrillLoad implements AutoCloseable {
    /** The prefix of every key that a drill writes. */
    static final String PREFIX = "slotkeeper:drill:";

    /** The TTL of those keys, in case they cannot be deleted. */
    static final Duration EXPIRY = Duration.ofMinutes(10);

    private static final Logger LOG = LoggerFactory.getLogger(DrillLoad.class);

    private static final int BATCH = 500;
    private static final int WRITERS = 2;

    private static final long POLL_NANOS = 5_000_000;
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofMillis(250);

    private static final long PAUSE_NANOS = 1_000_000;

    private static final long RETRY_NANOS = 500_000;

    private static final long SLOW_RETRY_NANOS = 2_000_000;

    private static final long SLOW_RETRY_AFTER_NANOS = 200_000_000;

    private final DrillTarget target;
    private final Deque<Ack> acks = new ConcurrentLinkedDeque<>();
    private final Map<String, Long> errors = new ConcurrentHashMap<>();
    private final List<CompletableFuture<Void>> running = new ArrayList<>();
    private volatile boolean stopped;

    /**
     * A write that a node acknowledged.
     *
     * @param sentNanos when the successful attempt was sent, by {@link System#nanoTime()}
     * @param ackedNanos when its reply arrived
     */
    record Ack(String key, String value, int slot, NodeAddress node, long sentNanos, long ackedNanos) {}

    /** Starts the writers. */
    DrillLoad(DrillTarget target, RedisAccess access) {
        this.target = target;
        String run = Long.toString(System.nanoTime() & Long.MAX_VALUE, Character.MAX_RADIX);
        for (int i = 0; i < WRITERS; i++) {
            String prefix = PREFIX + run + ":w" + i + ":";
            running.add(CompletableFuture.runAsync(
                    () -> writeUntilStopped(access, prefix), task -> new Thread(task, "drill-writer").start()));
        }
    }

    private void writeUntilStopped(RedisAccess access, String prefix) {
        Map<Integer, NodeAddress> owners = new HashMap<>();
        Iterator<NodeAddress> otherNodes = Stream.iterate(
                        1, i -> (i + 1) % target.nodes().size())
                .map(target.nodes()::get)
                .iterator();
        try (RedisSession redis = new RedisSession(access, ATTEMPT_TIMEOUT)) {
            for (long number = 0; !stopped; number++) {
                int slot = target.slots().get((int) (number % target.slots().size()));
                String key = prefix + "{" + HashTags.forSlot(slot) + "}:" + number;
                String value = Long.toString(number);
                List<String> set = List.of("SET", key, value, "PX", Long.toString(EXPIRY.toMillis()));
                NodeAddress node = owners.getOrDefault(slot, target.primary());
                boolean asking = false;
                for (long first = System.nanoTime(); !stopped; ) {
                    long sent = System.nanoTime();
                    try {
                        redis.pipeline(node, asking ? List.of(List.of("ASKING"), set) : List.of(set));
                        acks.add(new Ack(key, value, slot, node, sent, System.nanoTime()));
                        owners.put(slot, node);
                        break;
                    } catch (RedisCallException e) {
                        asking = e.code().equals("ASK");
                        node = redirection(e, first).orElseGet(otherNodes::next);
                    }
                }
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }

    /** Returns the node that a redirection names. Any other failure is counted, and delays the next attempt. */
    private Optional<NodeAddress> redirection(RedisCallException failure, long firstNanos) {
        if (failure.code().equals("ASK") || failure.code().equals("MOVED")) {
            return Optional.of(NodeAddress.parse(failure.getMessage().split(" ", -1)[2]));
        }
        // READONLY is how a standalone replica redirects a client, but it does not name the primary.
        if (!target.standalone() || !failure.code().equals("READONLY")) {
            errors.merge(failure.code(), 1L, Long::sum);
        }
        LockSupport.parkNanos(System.nanoTime() - firstNanos > SLOW_RETRY_AFTER_NANOS ? SLOW_RETRY_NANOS : RETRY_NANOS);
        return Optional.empty();
    }

    /** Waits until this many writes are acknowledged. Returns false on timeout. */
    boolean awaitWrites(int count, Duration timeout) {
        return await(() -> acks.size() >= count, timeout);
    }

    /** Waits until another node acknowledges a write that was sent after the given time. Returns false on timeout. */
    boolean awaitOtherNode(NodeAddress former, long afterNanos, Duration timeout) {
        return await(
                () -> acks.stream()
                        .anyMatch(ack ->
                                ack.sentNanos() - afterNanos >= 0 && !ack.node().equals(former)),
                timeout);
    }

    private boolean await(BooleanSupplier condition, Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!condition.getAsBoolean()) {
            // A writer only stops early by throwing, and getNow rethrows that exception.
            running.forEach(writer -> writer.getNow(null));
            if (System.nanoTime() - deadline > 0) {
                return false;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        return true;
    }

    /** Returns the acknowledged writes, in the order of their acknowledgement. */
    List<Ack> acks() {
        return acks.stream()
                .sorted((one, other) -> Long.signum(one.ackedNanos() - other.ackedNanos()))
                .toList();
    }

    /** Returns the number of failed attempts by error code. */
    Map<String, Long> errors() {
        return new TreeMap<>(errors);
    }

    /** Stops the writers and waits for them. */
    void stop() {
        stopped = true;
        running.forEach(CompletableFuture::join);
    }

    @Override
    public void close() {
        stop();
    }

    /**
     * Reads the acknowledged keys back, and deletes them. Keys that cannot be deleted expire through their TTL.
     *
     * @param nodes the nodes that may own the keys now
     * @return the number of keys that are missing, have another value or cannot be read
     */
    long verifyAndDelete(RedisSession redis, List<NodeAddress> nodes) {
        List<List<Ack>> batches = acks.stream().collect(Collectors.groupingBy(Ack::slot)).values().stream()
                .flatMap(slotAcks -> slotAcks.stream().gather(Gatherers.windowFixed(BATCH)))
                .toList();
        long lost = 0;
        for (List<Ack> batch : batches) {
            List<String> values = runOnOwner(redis, nodes, "GET", batch);
            lost += IntStream.range(0, batch.size())
                    .filter(i -> values.isEmpty()
                            || !values.get(i).equals(batch.get(i).value()))
                    .count();
        }
        batches.forEach(batch -> runOnOwner(redis, nodes, "DEL", batch));
        return lost;
    }

    /** Returns the replies of the slot's primary; empty if no node executes the commands. The other nodes reply with a redirection. */
    private static List<String> runOnOwner(
            RedisSession redis, List<NodeAddress> nodes, String command, List<Ack> batch) {
        List<List<String>> commands =
                batch.stream().map(ack -> List.of(command, ack.key())).toList();
        for (NodeAddress node : nodes) {
            try {
                return redis.pipeline(node, commands);
            } catch (RedisCallException e) {
                LOG.debug("{} did not execute {}", node, command, e);
            }
        }
        return List.of();
    }

    /**
     * Returns the time from the former primary's last acknowledgement to the first one from another node, or -1 if no
     * other node acknowledged a write.
     */
    static long nanosUntilNewPrimary(List<Ack> acks, NodeAddress former, long faultNanos) {
        long last = faultNanos;
        for (Ack ack : acks) {
            boolean after = ack.ackedNanos() - faultNanos >= 0;
            if (after && !ack.node().equals(former)) {
                return ack.ackedNanos() - last;
            }
            if (ack.node().equals(former)) {
                last = ack.ackedNanos();
            }
        }
        return -1;
    }

    /** Returns the longest gap between two acknowledgements that ended after the fault, in nanoseconds. */
    static long longestGap(List<Ack> acks, long faultNanos) {
        long longest = 0;
        for (int i = 1; i < acks.size(); i++) {
            long acked = acks.get(i).ackedNanos();
            if (acked - faultNanos >= 0) {
                longest = Math.max(longest, acked - acks.get(i - 1).ackedNanos());
            }
        }
        return longest;
    }
}
