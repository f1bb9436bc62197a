package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.operation.MoveSettings;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.options.MigrationOptions;
import io.slotkeeper.core.protocol.MoveLimits;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Who may move keys now, and how many. A source sends one window at a time; a target takes in from a few sources, and sends
 * nothing meanwhile: a node whose writes wait for one window must not be told to go on because of another. The throttle is
 * shared by all.
 */
final class Budget {
    /** One order to move keys works for so long before it answers: a pause or an abort waits for no longer. */
    static final long SLICE_MILLIS = 250;
    /** What a throttled operation may make up for after a lull. */
    private static final long BURST_MILLIS = 200;
    /** A throttled operation saves up for so long, so that it does not send an order for every key. */
    private static final long SAVING_MILLIS = 40;

    /** A cleanup that takes longer waits for something else than a processor. */
    static final long CLEANUP_MILLIS = 1000;

    private final MigrationPort port;
    private final MigrationOptions options;
    /** By the number of the window. */
    private final Map<Integer, Way> ways = new TreeMap<>();
    /** Which window a target is taking over. */
    private final Map<NodeId, Integer> taking = new HashMap<>();

    /** Which window is prepared at a target while others have the way. */
    private final Map<NodeId, Integer> queued = new HashMap<>();
    /** The last one of each target. */
    private final Map<NodeId, Cleanup> cleanups = new HashMap<>();
    /** Targets without a replica that keeps up: all windows together wait for one, not each anew. */
    private final Map<String, Long> aloneSince = new HashMap<>();

    private MoveSettings settings = MoveSettings.DEFAULTS;
    private double tokens;
    private long filledNanos;
    /** A wake-up is due then: every window asks for one, and one is enough for all. */
    private long wakeUpNanos;

    private record Way(NodeId source, NodeId target) {}

    private record Cleanup(int window, long sinceNanos) {}

    Budget(MigrationPort port, MigrationOptions options) {
        this.port = port;
        this.options = options;
        this.filledNanos = port.now().nanos();
        this.wakeUpNanos = port.now().nanos();
    }

    /** Obeys the settings of an operation; one that is being aborted is not throttled, so that it ends soon. */
    void tune(Operation operation) {
        settings = operation.state() == OperationState.ABORTING
                ? operation.settings().withKeysPerSecond(0)
                : operation.settings();
    }

    /** A replica of a target keeps up with it. */
    void accompanied(String shard) {
        aloneSince.remove(shard);
    }

    /** For how long a target has had none, as far as anybody has asked. */
    long aloneNanos(String shard) {
        long now = port.now().nanos();
        return now - aloneSince.computeIfAbsent(shard, first -> now);
    }

    /** Reserves the way between two nodes for a window until {@link #leave}; false while others need it. */
    boolean enter(int window, NodeId source, NodeId target) {
        Way way = new Way(source, target);
        if (way.equals(ways.get(window))) {
            return true;
        }
        long receiving = ways.values().stream()
                .filter(other -> other.target.equals(target))
                .count();
        boolean free = ways.size() < options.sources()
                && receiving < options.sourcesPerTarget()
                && ways.values().stream()
                        .noneMatch(other -> other.source.equals(source)
                                || other.target.equals(source)
                                || other.source.equals(target));
        if (free) {
            ways.put(window, way);
            queued.values().remove(window);
        }
        return free;
    }

    /** Reserves the way between two nodes whoever else uses it: for a window that was found half done. */
    void insist(int window, NodeId source, NodeId target) {
        ways.put(window, new Way(source, target));
    }

    /** The window needs its way no more. */
    void leave(int window) {
        ways.remove(window);
        queued.values().remove(window);
        endTaking(window);
        cleanups.values().removeIf(cleanup -> cleanup.window() == window);
    }

    /** Whether one window may be prepared or cleaned up while another is copied. On one host that may leave clients no processor. */
    boolean mayOverlap(Shard from, Shard to) {
        return isAtFullSpeed() || !from.primary().host().equals(to.primary().host());
    }

    /** Whether a window may be prepared before it has its way: one for each target. */
    boolean queue(int window, NodeId target) {
        return queued.computeIfAbsent(target, free -> window) == window;
    }

    /** A window is switched, and its source deletes the copies until {@link #leave}. */
    void beginCleanup(int window, NodeId target) {
        cleanups.put(target, new Cleanup(window, port.now().nanos()));
    }

    /** Whether the next copy to a target waits for that. */
    boolean awaitsCleanup(NodeId target) {
        Cleanup cleanup = cleanups.get(target);
        return cleanup != null && port.now().millisSince(cleanup.sinceNanos()) < CLEANUP_MILLIS;
    }

    private boolean isAtFullSpeed() {
        return settings.keysPerSecond() == MoveSettings.FULL_SPEED;
    }

    /** Whether a target may take the slots of a window now, until {@link #endTaking}: its writes wait for one at a time. */
    boolean beginTaking(int window, NodeId target) {
        return taking.computeIfAbsent(target, free -> window) == window;
    }

    void endTaking(int window) {
        taking.values().remove(window);
    }

    /** Whether keys are to move no faster than the operation says. */
    boolean isThrottled() {
        return settings.isThrottled();
    }

    /**
     * Bounds for one order, which must be followed by {@link #spent}; empty while the throttle allows no key.
     *
     * @param bigKeyBytes see {@link MoveLimits}
     */
    Optional<MoveLimits> take(long bigKeyBytes) {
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
        fill();
        double least = Math.max(1, settings.keysPerSecond() * SAVING_MILLIS / 1000.0);
        if (tokens < least) {
            wakeUpAfter(Math.max(1, (long) ((least - tokens) * 1000 / settings.keysPerSecond())));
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

    private void fill() {
        double rate = settings.keysPerSecond() / 1e9;
        double most = Math.max(1, settings.keysPerSecond() * BURST_MILLIS / 1000.0);
        tokens = Math.min(most, tokens + rate * (port.now().nanos() - filledNanos));
        filledNanos = port.now().nanos();
    }

    /** An order has ended. */
    void spent(MoveLimits limits, long moved) {
        tokens += Math.max(0, limits.maxKeys() - moved);
    }
}
