package io.slotkeeper.testkit;

import io.slotkeeper.local.RedisBinary;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import redis.clients.jedis.HostAndPort;

/** Two nodes for testing a half-finished slot migration. The first node owns {@link #SLOT}. */
public final class HalfMigratedSlot implements AutoCloseable {
    public static final int SLOT = 77;

    private static final Duration MEET_TIMEOUT = Duration.ofSeconds(30);
    private static final long POLL_NANOS = 10_000_000;

    private final LocalRedisGroup group = LocalRedisGroup.start(
            RedisBinary.find(), 2, options -> options.withSyncGuard(false).withLine("repl-diskless-sync-delay 0"));
    private final RedisProbe owner = new RedisProbe(group.server(0).address());

    public HalfMigratedSlot() {
        owner.command("CLUSTER", "ADDSLOTS", Integer.toString(SLOT));
        owner.command(
                "CLUSTER", "MEET", "127.0.0.1", Integer.toString(group.server(1).port()));
    }

    /** Returns the address of the node that owns the slot. */
    public HostAndPort owner() {
        return group.server(0).address();
    }

    /** Sets the slot to MIGRATING, as {@code redis-cli --cluster reshard} does at the start. */
    public void startMigration() {
        try (RedisProbe other = new RedisProbe(group.server(1).address())) {
            String target = other.nodeId();
            long deadline = System.nanoTime() + MEET_TIMEOUT.toNanos();
            while (owner.clusterNodes().stream().noneMatch(node -> node.id().equals(target))) {
                if (System.nanoTime() - deadline > 0) {
                    throw new IllegalStateException("the nodes have not met within " + MEET_TIMEOUT);
                }
                LockSupport.parkNanos(POLL_NANOS);
            }
            owner.command("CLUSTER", "SETSLOT", Integer.toString(SLOT), "MIGRATING", target);
        }
    }

    @Override
    public void close() {
        owner.close();
        group.close();
    }
}
