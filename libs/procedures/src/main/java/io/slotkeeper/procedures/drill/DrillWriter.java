package io.slotkeeper.procedures.drill;

import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.local.HashTags;
import io.slotkeeper.procedures.redis.NodeAddress;
import io.slotkeeper.procedures.redis.RedisCallException;
import io.slotkeeper.procedures.redis.RedisSession;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Writes new keys to the slots of a shard in round-robin order. Like an application, it retries a write until some node
 * acknowledges it.
 */
final class DrillWriter implements Runnable {
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofMillis(250);
    private static final long PAUSE_NANOS = 1_000_000;
    private static final long RETRY_NANOS = 500_000;
    private static final long SLOW_RETRY_NANOS = 2_000_000;
    private static final long SLOW_RETRY_AFTER_NANOS = 200_000_000;

    private final DrillTarget target;
    private final RedisAccess access;
    private final String prefix;
    private final Consumer<Ack> acks;
    private final Consumer<String> errors;
    private final Map<Integer, NodeAddress> owners = new HashMap<>();
    private int nextNode;
    private volatile boolean stopped;

    /**
     * Creates a writer.
     *
     * @param prefix the prefix of this writer's keys
     * @param errors receives the error code of each failed attempt; a redirection does not count as a failure
     */
    DrillWriter(DrillTarget target, RedisAccess access, String prefix, Consumer<Ack> acks, Consumer<String> errors) {
        this.target = target;
        this.access = access;
        this.prefix = prefix;
        this.acks = acks;
        this.errors = errors;
    }

    @Override
    public void run() {
        try (RedisSession redis = new RedisSession(access, ATTEMPT_TIMEOUT)) {
            for (long number = 0; !stopped; number++) {
                write(redis, number, target.slots().get((int)
                        (number % target.slots().size())));
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }

    void stop() {
        stopped = true;
    }

    private void write(RedisSession redis, long number, int slot) {
        String key = prefix + "{" + HashTags.forSlot(slot) + "}:" + number;
        String value = Long.toString(number);
        List<String> set = List.of("SET", key, value, "PX", Long.toString(DrillRun.EXPIRY.toMillis()));
        NodeAddress node = owners.getOrDefault(slot, target.primary());
        boolean asking = false;
        for (long first = System.nanoTime(); !stopped; ) {
            long sent = System.nanoTime();
            try {
                redis.pipeline(node, asking ? List.of(List.of("ASKING"), set) : List.of(set));
                acks.accept(new Ack(key, value, slot, node, sent, System.nanoTime()));
                owners.put(slot, node);
                return;
            } catch (RedisCallException e) {
                asking = e.code().equals("ASK");
                node = asking || e.code().equals("MOVED")
                        ? NodeAddress.parse(e.getMessage().split(" ", -1)[2])
                        : retryElsewhere(e, first);
            }
        }
    }

    private NodeAddress retryElsewhere(RedisCallException failure, long firstNanos) {
        // READONLY is how a standalone replica redirects a client, but it does not name the primary.
        if (!target.standalone() || !failure.code().equals("READONLY")) {
            errors.accept(failure.code());
        }
        LockSupport.parkNanos(System.nanoTime() - firstNanos > SLOW_RETRY_AFTER_NANOS ? SLOW_RETRY_NANOS : RETRY_NANOS);
        nextNode = (nextNode + 1) % target.nodes().size();
        return target.nodes().get(nextNode);
    }
}
