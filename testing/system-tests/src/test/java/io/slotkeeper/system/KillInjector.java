package io.slotkeeper.system;

import io.slotkeeper.testkit.RedisConnections;
import io.slotkeeper.testkit.RedisServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import redis.clients.jedis.Connection;

/** Injects one {@link KillFault} into a shard that is under load, and kills its primary. */
final class KillInjector {
    /** Faults last up to this long before the kill, so that some end before the in-sync set shrinks and some after. */
    private static final int MAX_HOLD_MILLIS = 2_000;

    /** The script counts, because TIME does not advance during a script on newer servers. */
    private static final int LOOPS_PER_MILLI = 200_000;

    private static final int CONNECT_MILLIS = 10_000;

    private final ShardFixture shard;
    private final SystemCluster cluster;
    private final Random random;
    private final Runnable awaitWrite;
    private final RedisServer primary;
    private final String victim;
    private final String other;
    private final List<Runnable> remedies = new ArrayList<>();

    /**
     * Creates the injector for one round.
     *
     * @param victim the replica that is slow or cut off
     * @param awaitWrite waits for further writes, with and without {@code WAIT}
     */
    KillInjector(ShardFixture shard, String victim, Random random, Runnable awaitWrite) {
        this.shard = shard;
        this.cluster = shard.cluster();
        this.random = random;
        this.awaitWrite = awaitWrite;
        this.primary = cluster.server(shard.primary());
        this.victim = victim;
        this.other = cluster.replicas(shard.id()).stream()
                .filter(replica -> !replica.equals(victim))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the {@link System#nanoTime} at which the primary was killed. */
    long inject(KillFault fault) {
        prepare(fault);
        long killedNanos = primary.kill9();
        switch (fault) {
            case DOUBLE_FAILURE, DOUBLE_FAILURE_WITH_LAG -> kill(other);
            case SUCCESSIVE_FAILURE -> {
                hold(80);
                kill(other);
            }
            case OLD_DISK -> primary.restart();
            case EMPTY_DISK -> primary.restartEmpty();
            default -> primary.close();
        }
        return killedNanos;
    }

    /** Sends the signal first, because {@code close} can take as long as a failover. */
    private void kill(String agent) {
        cluster.server(agent).kill9();
        cluster.server(agent).close();
    }

    private void prepare(KillFault fault) {
        switch (fault) {
            case CRASH, DOUBLE_FAILURE, EMPTY_DISK -> hold(200);
            case DOUBLE_FAILURE_WITH_LAG -> {
                dropLink();
                awaitWrite.run();
            }
            case DROPPED_LINK, SUCCESSIVE_FAILURE -> {
                dropLink();
                hold(MAX_HOLD_MILLIS / 2);
            }
            case SILENT_REPLICA -> {
                cluster.agent(victim).freeze();
                remedies.add(cluster.agent(victim)::thaw);
                dropLink();
                hold(2 * MAX_HOLD_MILLIS);
            }
            case STALLED_LINK -> {
                shard.command(victim, "CLIENT", "PAUSE", "600000", "WRITE");
                whileRunning(() -> shard.command(victim, "CLIENT", "UNPAUSE"));
                hold(MAX_HOLD_MILLIS);
            }
            case STOPPED_REPLICA -> {
                cluster.server(victim).sigstop();
                remedies.add(cluster.server(victim)::sigcontUnlessKilled);
                hold(MAX_HOLD_MILLIS);
            }
            case SLOW_SCRIPT -> runSlowReads();
            case OLD_DISK -> {
                shard.command(shard.primary(), "SAVE");
                awaitWrite.run();
            }
            case REPLICA_RESTART -> {
                cluster.server(victim).restart();
                hold(MAX_HOLD_MILLIS / 2);
            }
        }
    }

    /** Ends the faults that destroy nothing. Killed nodes stay down. */
    void endFaults() {
        remedies.forEach(Runnable::run);
        remedies.clear();
    }

    private void dropLink() {
        shard.dropLink(victim);
        whileRunning(() -> shard.restoreLink(victim));
    }

    /** An agent may kill a node that hangs. */
    private void whileRunning(Runnable remedy) {
        remedies.add(() -> {
            if (cluster.server(victim).isAlive()) {
                remedy.run();
            }
        });
    }

    /** Returns while the scripts still run. */
    private void runSlowReads() {
        int millis = 300 + random.nextInt(500);
        long began = System.nanoTime();
        for (String replica : random.nextBoolean() ? List.of(victim) : List.of(victim, other)) {
            try (Connection connection =
                    RedisConnections.open(cluster.server(replica).address(), cluster.login(), CONNECT_MILLIS)) {
                // Closing the connection sends the command.
                RedisConnections.send(connection, "EVAL", "for i = 1, " + millis * LOOPS_PER_MILLI + " do end", "0");
            }
        }
        Await.sleepUntilElapsed(began, Duration.ofMillis(millis / 2));
    }

    private void hold(int maxMillis) {
        Await.sleepUntilElapsed(System.nanoTime(), Duration.ofMillis(random.nextInt(maxMillis)));
    }
}
