package io.slotkeeper.procedures.drill;

import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.local.HashTags;
import io.slotkeeper.procedures.redis.NodeAddress;
import io.slotkeeper.procedures.redis.RedisCallException;
import io.slotkeeper.procedures.redis.RedisSession;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Injects one fault under its own write load:
 *
 * <ol>
 *   <li>Write to the shard until the writers are warmed up.
 *   <li>Request the fault.
 *   <li>If the fault causes a promotion, wait until another node accepts writes. Then wait until the cluster is
 *       healthy.
 *   <li>Stop writing, read back every acknowledged key, and delete the keys.
 * </ol>
 *
 * <p>Not thread-safe.
 */
final class DrillRun {
    /** The prefix of every key that a drill writes. */
    static final String PREFIX = "slotkeeper:drill:";
    /** The TTL of those keys, in case they cannot be deleted. */
    static final Duration EXPIRY = Duration.ofMinutes(10);

    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration PAUSE = Duration.ofMillis(1);

    private static final int WARM_UP_WRITES = 1000;
    private static final Duration WARM_UP_TIMEOUT = Duration.ofSeconds(30);
    /** The timeout of {@code WAIT}. It must be shorter than the call timeout. */
    private static final Duration REPLICATION_TIMEOUT = Duration.ofMillis(1500);
    /** Long enough for the effects of a fault to appear in the status. */
    private static final Duration MIN_OBSERVATION_TIME = Duration.ofSeconds(2);

    private final DrillCluster cluster;
    private final DrillSettings settings;
    private final RedisAccess access;

    DrillRun(DrillCluster cluster, DrillSettings settings, RedisAccess access) {
        this.cluster = cluster;
        this.settings = settings;
        this.access = access;
    }

    /**
     * Injects the fault, and waits until the cluster is healthy again.
     *
     * @throws io.slotkeeper.commandline.CommandFailure if the fault is refused, no replica takes over, or the cluster
     *     stays unhealthy
     */
    DrillOutcome inject(DrilledFault fault, Consumer<String> progress) {
        DrillTarget target = DrillTarget.of(cluster.status(), settings.shard().orElse(""));
        long historySequence = cluster.latestHistorySequence();
        try (RedisSession redis = new RedisSession(access, CALL_TIMEOUT);
                DrillLoad load = new DrillLoad(target, access)) {
            warmUp(load, target);
            awaitReplicas(redis, target);
            Optional<LostWritesDrill> lostWrites =
                    fault == DrilledFault.LOSE_WRITES ? Optional.of(cluster.lostWrites(target)) : Optional.empty();
            long faultNanos = System.nanoTime();
            lostWrites.ifPresentOrElse(
                    drill -> drill.lose(redis, load), () -> cluster.request(fault, target, settings.hangFor(), false));
            if (fault.promotes()) {
                awaitNewPrimary(load, target, faultNanos, fault);
            }
            awaitFaultEnd(fault, faultNanos);
            Optional<String> problem = cluster.awaitHealthy(settings.settle());
            long recoveryMillis = (System.nanoTime() - faultNanos) / 1_000_000;
            load.stop();
            lostWrites.ifPresent(drill -> drill.restore(access, progress));
            WrittenKeys keys = new WrittenKeys(redis, possibleOwners(target, load), load.acks());
            long lost = keys.countLost();
            keys.remove();
            if (problem.isPresent()) {
                throw DrillCluster.refused("After " + fault.label() + " the cluster did not become healthy within "
                        + settings.settle().toSeconds() + " s: " + problem.get()
                        + ". The remaining faults were skipped. Check that your service manager restarts killed"
                        + " processes.");
            }
            return outcome(fault, target, load, faultNanos, lost, historySequence, recoveryMillis);
        }
    }

    /** Returns the nodes to read the keys from. A standalone replica would answer instead of redirecting. */
    private List<NodeAddress> possibleOwners(DrillTarget target, DrillLoad load) {
        if (target.standalone()) {
            return List.of(cluster.primaryOf(target.shard()).orElse(target.primary()));
        }
        return Stream.concat(target.nodes().stream(), load.acks().stream().map(Ack::node))
                .distinct()
                .toList();
    }

    private DrillOutcome outcome(
            DrilledFault fault,
            DrillTarget target,
            DrillLoad load,
            long faultNanos,
            long lost,
            long historySequence,
            long recoveryMillis) {
        long outageNanos = fault.promotes()
                ? WriteOutage.nanosUntilNewPrimary(load.acks(), target.primary(), faultNanos)
                : WriteOutage.longestGap(load.acks(), faultNanos);
        return new DrillOutcome(
                fault,
                nameOf(fault, target),
                outageNanos / 1e6,
                settings.boundOf(fault).toMillis(),
                load.errors(),
                new DrillOutcome.Writes(load.acks().size(), lost),
                cluster.promotion(target.shard(), historySequence),
                recoveryMillis);
    }

    private static void warmUp(DrillLoad load, DrillTarget target) {
        if (!load.awaitWrites(WARM_UP_WRITES, WARM_UP_TIMEOUT)) {
            throw DrillCluster.refused(
                    "Cannot write to shard " + target.shard() + " (" + load.errors() + " at " + target.nodes()
                            + "), so no fault was injected. Check that its nodes are reachable from this machine, and"
                            + " check --redis-user and --redis-password-file.");
        }
    }

    /**
     * Waits until every replica has acknowledged a write. After a full sync, Redis reports the replication link as up
     * before it streams any writes to the replica.
     */
    private static void awaitReplicas(RedisSession redis, DrillTarget target) {
        int replicas = target.nodes().size() - 1;
        String key = PREFIX + "{" + HashTags.forSlot(target.slots().get(0)) + "}";
        try {
            redis.call(target.primary(), "SET", key, "1", "PX", Long.toString(EXPIRY.toMillis()));
            String reached = redis.call(
                    target.primary(),
                    "WAIT",
                    Integer.toString(replicas),
                    Long.toString(REPLICATION_TIMEOUT.toMillis()));
            redis.call(target.primary(), "DEL", key);
            if (Long.parseLong(reached) < replicas) {
                throw DrillCluster.refused("Only " + reached + " of " + replicas + " replicas of shard "
                        + target.shard() + " received a write within " + REPLICATION_TIMEOUT.toMillis()
                        + " ms, so no fault was injected. See `slotkeeper status`.");
            }
        } catch (RedisCallException e) {
            throw DrillCluster.refused("Primary " + target.primary() + " did not answer before the drill ("
                    + e.getMessage() + "), so no fault was injected.");
        }
    }

    private void awaitNewPrimary(DrillLoad load, DrillTarget target, long faultNanos, DrilledFault fault) {
        Duration limit =
                settings.boundOf(fault).multipliedBy(2).plus(settings.hangFor()).plus(MIN_OBSERVATION_TIME);
        if (!load.awaitOtherNode(target.primary(), faultNanos, limit)) {
            throw DrillCluster.refused("After " + fault.label() + " of " + target.primary() + " no other node of shard "
                    + target.shard() + " accepted a write within " + limit.toSeconds() + " s; failed attempts: "
                    + load.errors() + ". See `slotkeeper history`.");
        }
    }

    /** Waits until a hang has ended, and at least long enough for any fault to appear in the status. */
    private void awaitFaultEnd(DrilledFault fault, long faultNanos) {
        long durationNanos =
                fault.hasDuration() ? settings.hangFor().plus(PAUSE).toNanos() : 0;
        long until = faultNanos + Math.max(durationNanos, MIN_OBSERVATION_TIME.toNanos());
        while (System.nanoTime() - until < 0) {
            LockSupport.parkNanos(until - System.nanoTime());
        }
    }

    private static String nameOf(DrilledFault fault, DrillTarget target) {
        return switch (fault.role()) {
            case PRIMARY -> target.shard() + " " + target.primaryAgent();
            case REPLICA -> target.shard() + " " + target.replicaAgent();
            case SHARD -> target.shard();
            case LEADER -> "leader";
        };
    }

    /** Returns the fault's name, target and description, for the plan. */
    static List<String> planColumns(DrilledFault fault, DrillTarget target) {
        return List.of(fault.label(), nameOf(fault, target), fault.text());
    }
}
