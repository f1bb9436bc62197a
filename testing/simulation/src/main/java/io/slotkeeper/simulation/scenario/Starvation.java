package io.slotkeeper.simulation.scenario;

import io.slotkeeper.simulation.cluster.FakeCluster;
import io.slotkeeper.simulation.machine.FakeProcess;
import io.slotkeeper.simulation.redis.FakeNode;
import java.util.Random;

/**
 * A machine that has no time to spare, or a processor limit: whoever it hits runs in short turns only. Most turns come soon, some after a while,
 * and a few after the longest wait. Deterministic, given the source of chance.
 */
final class Starvation {
    private static final long LONGEST_TURN_MICROS = 15_000;
    /** Of so many waits, one may be long, and of that many times as many, one may be of the longest. */
    private static final int LONG_ONE_IN = 10;

    private final FakeCluster cluster;
    private final Random random;
    private final long longestMillis;
    private final long untilNanos;

    /**
     * Hits nobody yet.
     *
     * @param longestMillis the longest wait for a turn
     * @param lastsMillis how long it lasts from now on
     */
    Starvation(FakeCluster cluster, Random random, long longestMillis, long lastsMillis) {
        this.cluster = cluster;
        this.random = random;
        this.longestMillis = longestMillis;
        this.untilNanos = cluster.nanos() + lastsMillis * 1_000_000;
    }

    /** An agent, or a coordinator. */
    void hit(FakeProcess process) {
        if (cluster.nanos() < untilNanos) {
            long millis = draw();
            process.pause(millis);
            cluster.time().after(millis * 1000 + turn(), () -> hit(process));
        }
    }

    /** A server, unless it hangs for another reason. */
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
