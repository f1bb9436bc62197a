package io.slotkeeper.simulation.scenario;

import io.slotkeeper.simulation.cluster.FakeCluster;
import io.slotkeeper.simulation.machine.FakeProcess;
import io.slotkeeper.simulation.redis.FakeNode;
import java.util.Random;

/**
 * Simulates an overloaded machine or a CPU limit: the affected process runs only in short time slices. Most waits
 * between slices are short, some are longer, and a few reach the maximum. It is deterministic for a given random
 * source.
 */
final class CpuStarvation {
    private static final long MAX_SLICE_MICROS = 15_000;
    /** One in this many waits can be long, and one in this many of those can reach the maximum. */
    private static final int LONG_ONE_IN = 10;

    private final FakeCluster cluster;
    private final Random random;
    private final long maxWaitMillis;
    private final long untilNanos;

    /**
     * Creates a starvation that affects no process yet.
     *
     * @param maxWaitMillis the maximum wait for a time slice
     * @param durationMillis how long the starvation lasts, from now
     */
    CpuStarvation(FakeCluster cluster, Random random, long maxWaitMillis, long durationMillis) {
        this.cluster = cluster;
        this.random = random;
        this.maxWaitMillis = maxWaitMillis;
        this.untilNanos = cluster.nanos() + durationMillis * 1_000_000;
    }

    /** Starves an agent or a coordinator. */
    void applyTo(FakeProcess process) {
        if (cluster.nanos() < untilNanos) {
            long millis = randomWaitMillis();
            process.pause(millis);
            cluster.time().after(millis * 1000 + randomSliceMicros(), () -> applyTo(process));
        }
    }

    /** Starves a server, except while it hangs for another reason. */
    void applyTo(FakeNode node) {
        if (cluster.nanos() >= untilNanos || !node.up) {
            return;
        }
        long millis = randomWaitMillis();
        if (!node.hung) {
            node.starve(cluster.nanos(), cluster.nanos() + millis * 1_000_000);
            cluster.time().after(millis * 1000, () -> {
                if (node.cpuWait.isWaiting()) {
                    node.cpuWait.end();
                    cluster.redis().resume(node);
                }
            });
        }
        cluster.time().after(millis * 1000 + randomSliceMicros(), () -> applyTo(node));
    }

    private long randomWaitMillis() {
        long limit = maxWaitMillis;
        if (random.nextInt(LONG_ONE_IN) != 0) {
            limit = maxWaitMillis / 10;
        } else if (random.nextInt(LONG_ONE_IN) != 0) {
            limit = maxWaitMillis / 3;
        }
        return 1L + random.nextInt((int) Math.max(1, limit));
    }

    private long randomSliceMicros() {
        return 1000L + random.nextInt((int) MAX_SLICE_MICROS);
    }
}
