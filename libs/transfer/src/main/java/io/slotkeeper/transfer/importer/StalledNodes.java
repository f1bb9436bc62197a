package io.slotkeeper.transfer.importer;

import io.slotkeeper.transfer.backup.RestoreFailure;
import io.slotkeeper.transfer.node.ShardNode;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Gives up on a primary whose writes keep timing out, as under {@code CLIENT PAUSE WRITE}. Such a primary passes the
 * import's other checks, and each batch of keys would cost another timeout. Used by one thread.
 */
final class StalledNodes {
    /** Less than a reply timeout, so the second timeout in a row ends the import. */
    private static final long RETRY_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(50);
    /** An older timeout says nothing about a node, which may have been replaced and promoted again since. */
    private static final long EXPIRY_NANOS = TimeUnit.MINUTES.toNanos(5);

    private final LongSupplier clock;
    private final Map<ShardNode, Stall> stalls = new HashMap<>();

    /** The times of the first and the last timeout since the node's last reply. */
    private record Stall(long firstNanos, long lastNanos) {}

    /** @param clock returns a monotonic time in nanoseconds */
    StalledNodes(LongSupplier clock) {
        this.clock = clock;
    }

    void onReply(ShardNode node) {
        stalls.remove(node);
    }

    void onLost(ShardNode node, IOException cause) {
        if (cause instanceof SocketTimeoutException) {
            long now = clock.getAsLong();
            stalls.merge(
                    node,
                    new Stall(now, now),
                    (earlier, next) -> isRecent(earlier) ? new Stall(earlier.firstNanos(), now) : next);
        }
    }

    /** Throws if another write to the node is pointless. */
    void requireProgress(ShardNode node) throws RestoreFailure {
        Stall stall = stalls.get(node);
        if (stall != null && isRecent(stall) && stall.lastNanos() - stall.firstNanos() > RETRY_TIMEOUT_NANOS) {
            throw new RestoreFailure("the writes to " + node + " keep timing out");
        }
    }

    private boolean isRecent(Stall stall) {
        return clock.getAsLong() - stall.lastNanos() < EXPIRY_NANOS;
    }
}
