package io.slotkeeper.bench.failover;

import io.slotkeeper.bench.LoadShape;
import io.slotkeeper.bench.cluster.BenchFailure;
import io.slotkeeper.bench.cluster.MeasuredCluster;
import io.slotkeeper.bench.cluster.SlotOwner;
import io.slotkeeper.bench.cluster.SlotkeeperContender;
import io.slotkeeper.bench.report.Distribution;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.local.RedisProcessException;
import io.slotkeeper.testkit.Ack;
import io.slotkeeper.testkit.HistoryChecker;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.WriteLoad;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Kills the primaries of one cluster under load, one shard after the other:
 *
 * <ol>
 *   <li>Once, warm up the load, including its error handling.
 *   <li>Wait until all replicas are in sync, then for some writes, and then for a random part of a heartbeat interval.
 *   <li>Send SIGKILL to the shard's primary.
 *   <li>Stop the clock at the OK for a write to that shard that was <em>sent</em> after the signal and accepted by
 *       another node.
 *   <li>Restart the killed node, which must come back as a replica in sync.
 * </ol>
 *
 * <p>At the end, every acknowledged write is read back. Not thread-safe.
 */
final class FailoverRounds {
    private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(45);
    private static final Duration WRITES_TIMEOUT = Duration.ofSeconds(30);
    private static final int WRITES_BETWEEN = 200;
    /**
     * After this many writes, the writers' JVM has finished its JIT warm-up, which must not count against the system
     * under test.
     */
    private static final int WRITES_BEFORE = 5000;

    private static final long MAX_OFFSET_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

    /**
     * How long to wait before polling for the result. The writers record the time themselves, and polling takes CPU
     * time from the failover: 9 ms at the first kill of the first system.
     */
    private static final long POLL_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final MeasuredCluster cluster;
    private final LoadShape shape;
    private final int kills;
    private final Consumer<String> progress;
    private final List<Long> recoveries = new ArrayList<>();

    FailoverRounds(MeasuredCluster cluster, LoadShape shape, int kills, Consumer<String> progress) {
        this.cluster = cluster;
        this.shape = shape;
        this.kills = kills;
        this.progress = progress;
    }

    /**
     * Leaves the healthy cluster idle for the given time, and then runs all kills. A cluster that does not recover
     * yields a failed outcome, not an exception.
     */
    FailoverOutcome run(Duration idleTime) {
        try {
            cluster.awaitHealthy();
            stayIdle(idleTime);
            return measure();
        } catch (BenchFailure | RedisProcessException | CommandFailure | JedisException e) {
            return new FailoverOutcome(
                    cluster.name(),
                    kills,
                    recoveries,
                    Optional.of(e.getMessage() + " " + cluster.outputTail()),
                    Optional.empty(),
                    Optional.empty());
        }
    }

    private void stayIdle(Duration idleTime) {
        if (idleTime.isZero()) {
            return;
        }
        progress.accept(cluster.name() + ": idle for " + idleTime.toSeconds() + " s");
        try {
            Thread.sleep(idleTime.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BenchFailure("Interrupted.", e);
        }
    }

    private FailoverOutcome measure() {
        RetryWarmUp.run(cluster.addresses());
        try (FailoverObserver observer = observer();
                WriteLoad load = shape.start(cluster.addresses())) {
            load.awaitMore(WRITES_BEFORE, WRITES_TIMEOUT);
            for (int kill = 0; kill < kills; kill++) {
                killOnce(kill, load, observer);
            }
            HistoryChecker.Report report = new HistoryChecker(cluster.addresses()).check(load.stop());
            Optional<SlotkeeperEvidence> evidence =
                    observer instanceof SlotkeeperObserver seen ? Optional.of(seen.evidence()) : Optional.empty();
            return new FailoverOutcome(
                    cluster.name(), kills, recoveries, Optional.empty(), Optional.of(report), evidence);
        }
    }

    private FailoverObserver observer() {
        return cluster instanceof SlotkeeperContender ours
                ? new SlotkeeperObserver(ours.client())
                : FailoverObserver.NONE;
    }

    private void killOnce(int kill, WriteLoad load, FailoverObserver observer) {
        load.awaitMore(WRITES_BETWEEN, WRITES_TIMEOUT);
        // Kill at a random point between two heartbeats.
        LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(MAX_OFFSET_NANOS));
        SlotOwner target =
                SlotOwner.of(SlotOwner.slotOfShard(kill % shape.shards(), shape.shards()), cluster.addresses());
        long killedAt = cluster.kill(target.primary());
        LockSupport.parkNanos(POLL_DELAY_NANOS);
        long recovery = firstAck(load, killedAt, target).times().acked() - killedAt;
        recoveries.add(recovery);
        progress.accept(cluster.name() + ": kill " + (kill + 1) + " of " + kills + ", "
                + Distribution.text(recovery / 1e6) + " ms");
        observer.afterRecovery(killedAt, target.primary());
        cluster.revive(target.primary());
        cluster.awaitHealthy();
        requireReplica(target);
        observer.afterHealing();
    }

    private void requireReplica(SlotOwner target) {
        try (RedisProbe probe = new RedisProbe(target.primary())) {
            if (probe.role().primary()) {
                throw new BenchFailure(cluster.name() + ": " + target.primary()
                        + " came back as a primary, not as a replica of its successor.");
            }
        }
    }

    private Ack firstAck(WriteLoad load, long killedAt, SlotOwner target) {
        try {
            return load.awaitAckFromOtherNode(target.primary(), killedAt, target.slots()::get, RECOVERY_TIMEOUT);
        } catch (AssertionError e) {
            throw new BenchFailure(
                    Thread.currentThread().isInterrupted()
                            ? "Interrupted."
                            : cluster.name() + ": no write to the shard of " + target.primary()
                                    + " was accepted within " + RECOVERY_TIMEOUT.toSeconds()
                                    + " s of its kill; failed attempts: "
                                    + load.history().errors() + ".",
                    e);
        }
    }
}
