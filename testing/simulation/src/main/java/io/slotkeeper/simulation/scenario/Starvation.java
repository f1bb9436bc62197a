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
final class Starvation {
    private static final long LONGEST_TURN_MICROS = 15_000;
    /** One in this many waits can be long, and one in this many of those can reach the maximum. */
    private static final int LONG_ONE_IN = 10;

    private final FakeCluster cluster;
    private final Random random;
    private final long longestMillis;
    private final long untilNanos;

    /**
     * Creates a starvation that affects no process yet.
     *
     * @param longestMillis the maximum wait for a time slice
     * @param lastsMillis how long the starvation lasts, from now
     */
    Starvation(FakeCluster cluster, Random random, long longestMillis, long lastsMillis) {
        this.cluster = cluster;
        this.random = random;
        this.longestMillis = longestMillis;
        this.untilNanos = cluster.nanos() + lastsMillis * 1_000_000;
    }

    /** Starves an agent or a coordinator. */
    void hit(FakeProcess process) {
        if (cluster.nanos() < untilNanos) {
            long millis = draw();
            process.pause(millis);
            cluster.time().after(millis * 1000 + turn(), () -> hit(process));
        }
    }

    /** Starves a server, except while it hangs for another reason. */
    void hit(FakeNode node) {
        if (cluster.nanos() >= untilNanos || !node.up) {
            return;
        }
        long millis = draw();
        if (!node.hung) {
            node.starve(cluster.nanos(), cluster.nanos() + millis * 1_000_000);
            cluster.time().after(millis * 1000, () -> {
                if (node.starvation.lasts()) {
                    node.starvation.end(cluster.nanos());
                    cluster.redis().resume(node);
                }
            });
        }
        cluster.time().after(millis * 1000 + turn(), () -> hit(node));
    }

    private long draw() {
        long most = longestMillis;
        if (random.nextInt(LONG_ONE_IN) != 0) {
            most = longestMillis / 10;
        } else if (random.nextInt(LONG_ONE_IN) != 0) {
            most = longestMillis / 3;
        }
        return 1L + random.nextInt((int) Math.max(1, most));
    }

    private long turn() {
        return 1000L + random.nextInt((int) LONGEST_TURN_MICROS);
    }
}
