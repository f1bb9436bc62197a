package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.operation.MoveSettings;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.options.MigrationOptions;
import io.slotkeeper.core.protocol.MoveLimits;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/**
 * Limits which slot batches may move keys at the same time, and how fast.
 *
 * <p>A batch reserves a route from its source to its target. A source sends one batch at a time. A target receives from
 * a few sources and sends nothing meanwhile. Otherwise one batch could end the write pause that another batch needs on
 * the same node. All batches share one throttle.
 */
final class MigrationLimiter {
    /** How long one command moves keys before the agent replies. This bounds the wait for a pause or an abort. */
    static final long SLICE_MILLIS = 250;
    /** The size of the throttle's token bucket, as a time at the configured rate. */
    private static final long BURST_MILLIS = 200;
    /** A throttled operation collects tokens for at least this long, so that it does not send one command per key. */
    private static final long MIN_REFILL_MILLIS = 40;

    /** The longest wait for a cleanup. A cleanup that takes longer is not limited by CPU. */
    static final long CLEANUP_MILLIS = 1000;

    private final MigrationPort port;
    private final MigrationOptions options;
    /** The reserved routes, by batch number. */
    private final Map<Integer, Route> routes = new TreeMap<>();
    /** The batches with a route that only wait for their target to save. */
    private final Set<Integer> yielded = new HashSet<>();
    /** By target, the batch that is in its cutover. */
    private final Map<NodeId, Integer> cutovers = new HashMap<>();

    /** By target, the batch that is being prepared while other batches hold the routes. */
    private final Map<NodeId, Integer> queued = new HashMap<>();
    /** By target, the latest cleanup. */
    private final Map<NodeId, Cleanup> cleanups = new HashMap<>();
    /**
     * By target shard, since when no replica has kept up. All batches share this timer, so the wait happens only once.
     */
    private final Map<String, Long> withoutReplicaSince = new HashMap<>();

    private MoveSettings settings = MoveSettings.DEFAULTS;
    private double tokens;
    private long refilledNanos;
    /** The time of the scheduled wake-up. Every batch requests a wake-up, and one is enough for all of them. */
    private long wakeUpNanos;

    private record Route(NodeId source, NodeId target) {}

    private record Cleanup(int batch, long sinceNanos) {}

    MigrationLimiter(MigrationPort port, MigrationOptions options) {
        this.port = port;
        this.options = options;
        this.refilledNanos = port.now().nanos();
        this.wakeUpNanos = port.now().nanos();
    }

    /** Applies the settings of an operation. An aborting operation is not throttled, so that it ends soon. */
    void applySettings(Operation operation) {
        settings = operation.state() == OperationState.ABORTING
                ? operation.settings().withKeysPerSecond(0)
                : operation.settings();
    }

    /** Records that a replica of the target shard is keeping up. */
    void onReplicaKeepsUp(String shard) {
        withoutReplicaSince.remove(shard);
    }

    /** Returns how long no replica of the target shard has kept up. The first call starts the timer. */
    long trackTimeWithoutReplica(String shard) {
        long now = port.now().nanos();
        return now - withoutReplicaSince.computeIfAbsent(shard, first -> now);
    }

    /**
     * Reserves the route between two nodes for a batch until {@link #release}. Returns false if other batches block it.
     */
    boolean tryReserve(int batch, NodeId source, NodeId target) {
        Route route = new Route(source, target);
        if (route.equals(routes.get(batch))) {
            return true;
        }
        long receiving = routes.entrySet().stream()
                .filter(other -> other.getValue().target.equals(target) && !yielded.contains(other.getKey()))
                .count();
        boolean free = routes.size() < options.sources()
                && receiving < options.sourcesPerTarget()
                && routes.values().stream()
                        .noneMatch(other -> other.source.equals(source)
                                || other.target.equals(source)
                                || other.source.equals(target));
        if (free) {
            routes.put(batch, route);
            queued.values().remove(batch);
        }
        return free;
    }

    /** Reserves a route regardless of other batches. This is for a batch that is already half done. */
    void forceReserve(int batch, NodeId source, NodeId target) {
        routes.put(batch, new Route(source, target));
    }

    /** Lets another source send to the batch's target. The batch keeps its route. */
    void yieldTarget(int batch) {
        yielded.add(batch);
    }

    /** Releases everything that the batch has reserved. */
    void release(int batch) {
        routes.remove(batch);
        yielded.remove(batch);
        queued.values().remove(batch);
        endCutover(batch);
        cleanups.values().removeIf(cleanup -> cleanup.batch() == batch);
    }

    /**
     * Returns whether one batch may be prepared or cleaned up while another is copied. If the source and the target
     * share a host, such overlap may leave no CPU for clients.
     */
    boolean mayOverlap(Shard from, Shard to) {
        return isAtFullSpeed() || !from.primary().host().equals(to.primary().host());
    }

    /** Lets one batch per target be prepared before it has a route. Returns whether this batch is that one. */
    boolean tryQueue(int batch, NodeId target) {
        return queued.computeIfAbsent(target, free -> batch) == batch;
    }

    /** Records that a batch has completed its cutover. Its source deletes the leftover keys until {@link #release}. */
    void beginCleanup(int batch, NodeId target) {
        cleanups.put(target, new Cleanup(batch, port.now().nanos()));
    }

    /** Returns whether the next copy to the target has to wait for a cleanup. */
    boolean awaitsCleanup(NodeId target) {
        Cleanup cleanup = cleanups.get(target);
        return cleanup != null && port.now().millisSince(cleanup.sinceNanos()) < CLEANUP_MILLIS;
    }

    private boolean isAtFullSpeed() {
        return settings.keysPerSecond() == MoveSettings.FULL_SPEED;
    }

    /**
     * Reserves the target for the cutover of a batch until {@link #endCutover}, and returns whether that succeeded. A
     * target pauses its writes for only one batch at a time.
     */
    boolean tryBeginCutover(int batch, NodeId target) {
        return cutovers.computeIfAbsent(target, free -> batch) == batch;
    }

    void endCutover(int batch) {
        cutovers.values().remove(batch);
    }

    /** Returns whether the operation has a limit in keys per second. */
    boolean isThrottled() {
        return settings.isThrottled();
    }

    /**
     * Takes tokens for one command and returns its limits, or empty if the throttle allows no keys yet. The caller must
     * call {@link #refundUnused} afterwards.
     *
     * @param bigKeyBytes see {@link MoveLimits}
     */
    Optional<MoveLimits> tryAcquire(long bigKeyBytes) {
        OptionalLong keys = keys();
        return keys.isEmpty()
                ? Optional.empty()
                : Optional.of(new MoveLimits(keys.getAsLong(), SLICE_MILLIS, maxBlockMillis(), bigKeyBytes));
    }

    private long maxBlockMillis() {
        return isAtFullSpeed() ? MoveLimits.LONGEST_BLOCK_MILLIS : options.maxBlockMillis();
    }

    private OptionalLong keys() {
        if (!isThrottled()) {
            return OptionalLong.of(0);
        }
        refill();
        double minTokens = Math.max(1, settings.keysPerSecond() * MIN_REFILL_MILLIS / 1000.0);
        if (tokens < minTokens) {
            wakeUpAfter(Math.max(1, (long) ((minTokens - tokens) * 1000 / settings.keysPerSecond())));
            return OptionalLong.empty();
        }
        long keys = (long) tokens;
        tokens -= keys;
        return OptionalLong.of(keys);
    }

    private void wakeUpAfter(long millis) {
        if (port.now().nanos() - wakeUpNanos >= 0) {
            wakeUpNanos = port.now().nanosAfter(millis);
            port.wakeUp(millis);
        }
    }

    private void refill() {
        double rate = settings.keysPerSecond() / 1e9;
        double maxTokens = Math.max(1, settings.keysPerSecond() * BURST_MILLIS / 1000.0);
        tokens = Math.min(maxTokens, tokens + rate * (port.now().nanos() - refilledNanos));
        refilledNanos = port.now().nanos();
    }

    /** Returns the tokens that a completed command did not use. */
    void refundUnused(MoveLimits limits, long moved) {
        tokens += Math.max(0, limits.maxKeys() - moved);
    }
}
