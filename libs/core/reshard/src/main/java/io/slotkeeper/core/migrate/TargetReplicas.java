package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.CopyStep;
import java.util.List;
import java.util.Optional;

/**
 * Decides how many replicas of the target must have the keys of a {@link BulkCopyEngine}, and when the source's writes
 * may pause for them.
 *
 * <pre>
 * source                     writes pause when                      the copy ends with
 * protects confirmed writes  the target's in-sync set has a member  WAIT for the target's acks
 *                            and all members have just caught up
 * any other                  a replica keeps up, or all have been   WAIT 1, if a replica is up
 *                            down for 10 s
 * </pre>
 */
final class TargetReplicas {
    /** How long to wait for a target replica that is down. A restarted replica is back within this time. */
    private static final long REPLICA_WAIT_MILLIS = 10_000;

    private final MigrationEngine<?> engine;
    private final MigrationPort port;
    /** It also covers the deletion of earlier copies, which the {@code WAIT} of a copy without keys does not. */
    private final InSyncBarrier barrier;

    /** The target as of the latest write pause, if the keys had to be confirmed. */
    private Optional<Confirmation> requested = Optional.empty();

    private record Confirmation(String runId, int acks) {}

    TargetReplicas(MigrationEngine<?> engine) {
        this.engine = engine;
        this.port = engine.port;
        this.barrier = new InSyncBarrier(engine);
    }

    void restart() {
        barrier.reset();
        requested = Optional.empty();
    }

    /** Waits if the source protects confirmed writes and the target cannot, and returns whether that is so. */
    boolean waitIfUnprotected(Shard from, Shard to) {
        Optional<String> obstacle =
                ConfirmedMoves.isProtected(port, from) ? ConfirmedMoves.obstacle(port, from, to) : Optional.empty();
        obstacle.ifPresent(this::waitFor);
        return obstacle.isPresent();
    }

    /** Returns whether the source's writes may pause now. Otherwise it sends a command or schedules a retry. */
    boolean tryBeginPause(Shard from, Shard to) {
        requested = Optional.empty();
        if (!ConfirmedMoves.isProtected(port, from)) {
            return !waitIfNoneKeepsUp(to) && !waitIfOnlyStandbysKeepUp(to);
        }
        if (waitIfUnprotected(from, to) || !barrier.advance(to)) {
            return false;
        }
        barrier.reset();
        requested = Optional.of(new Confirmation(port.runId(to.primary()), acks(to)));
        return true;
    }

    /** Returns how many replicas a step of the copy waits for. */
    int required(Shard to, CopyStep step) {
        if (step != CopyStep.FINISH) {
            // The barrier lets an in-sync set catch up, and unlike the agent it can report the reason for the wait.
            boolean hasBarrier = ConfirmedMoves.isProtected(port, engine.batch.move());
            return !hasBarrier && port.hasReplicaKeepingUp(to.primary()) ? 1 : 0;
        }
        return requested.map(Confirmation::acks).orElse(hasReplicaUp(to) ? 1 : 0);
    }

    /**
     * Returns whether the target's checkpoint covers the completed copy as it covers a confirmed write. The set may have
     * grown during the write pause, and a target without slots gets a new checkpoint even after a restart.
     */
    boolean haveConfirmed(Shard from, Shard to) {
        return ConfirmedMoves.obstacle(port, from, to).isEmpty()
                && requested
                        .filter(sent -> sent.runId().equals(port.runId(to.primary())) && sent.acks() >= acks(to))
                        .isPresent();
    }

    private int acks(Shard to) {
        return port.state().map().acksOf(to).orElseThrow();
    }

    /**
     * A replica that has just started to replicate could be promoted without the keys, after the source has deleted its
     * own. Replicas that are down are awaited only for a limited time.
     */
    private boolean waitIfNoneKeepsUp(Shard to) {
        boolean keepsUp = port.hasReplicaKeepingUp(to.primary())
                && (!isMixed(to) || !followers(to).isEmpty());
        if (to.replicas().isEmpty() || keepsUp) {
            engine.limiter.onReplicaKeepsUp(to.id());
            return false;
        }
        long nanosWithoutReplica = engine.limiter.trackTimeWithoutReplica(to.id());
        boolean waiting = hasReplicaUp(to) || nanosWithoutReplica < REPLICA_WAIT_MILLIS * 1_000_000;
        if (waiting) {
            waitFor("no replica of shard " + to.id() + " is keeping up with its primary "
                    + to.primary().address() + ", so the keys stay on the source for now");
        }
        return waiting;
    }

    /** A standby answers {@code WAIT}, but keys that only a standby has are lost in a failover. */
    private boolean waitIfOnlyStandbysKeepUp(Shard to) {
        boolean waiting = isMixed(to) && !barrier.advance(to, followers(to));
        if (!waiting) {
            barrier.reset();
        }
        return waiting;
    }

    private void waitFor(String reason) {
        engine.waitReason = reason;
        engine.retryAfter(MigrationEngine.PROBLEM_RETRY_MILLIS);
    }

    private boolean hasReplicaUp(Shard shard) {
        return (isMixed(shard) ? promotable(shard) : shard.replicas()).stream().anyMatch(port::isUp);
    }

    /** Returns whether the shard has both standbys and promotable replicas. */
    private boolean isMixed(Shard shard) {
        int promotable = promotable(shard).size();
        return promotable > 0 && promotable < shard.replicas().size();
    }

    private List<Node> followers(Shard shard) {
        return promotable(shard).stream()
                .filter(replica -> port.follows(replica, shard.primary()))
                .toList();
    }

    private List<Node> promotable(Shard shard) {
        return port.state().replicaRoles().promotable(shard);
    }
}
