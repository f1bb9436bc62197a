package io.slotkeeper.core.repair;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.observation.ClusterModel;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The repair state of one node: the rule that it waits for, whether a command is pending, and the backoff of each rule.
 *
 * <p>The first row of {@link RepairRule} that applies has priority. A rule that has just failed, or that keeps applying after it succeeded, yields to
 * the rows below it until its backoff expires. Only urgent rules are sent while another command is pending.
 */
final class NodeDispatcher {
    /** The backoff starts to grow after this many attempts. Many repairs need a few while the nodes are still meeting. */
    static final int EAGER_ATTEMPTS = 8;

    private static final long MIN_BACKOFF_MILLIS = 250;
    private static final long MAX_BACKOFF_MILLIS = 30_000;

    /** From Redis 7.2 on, a forgotten node cannot be met for a minute. It should rejoin soon after that. */
    private static final long MAX_MEET_BACKOFF_MILLIS = 4000;

    private final ClusterModel context;

    /** The attempts since the node last needed no repair. */
    private final Map<RepairRule, Attempt> attempts = new EnumMap<>(RepairRule.class);

    private Optional<RepairRule> needed = Optional.empty();
    private long neededSinceNanos;
    private long nextUrgentNanos;
    private boolean busy;

    /** The last command of a rule, and the number of commands so far. */
    private record Attempt(boolean done, long endedNanos, int count) {}

    NodeDispatcher(ClusterModel context) {
        this.context = context;
        this.nextUrgentNanos = context.now().nanos();
    }

    /** Selects the rule that the node needs. Returns it once its delay has passed. */
    Optional<RepairRule> select(RepairCase node, Predicate<RepairRule> withheld) {
        Optional<RepairRule> rule =
                RepairRule.first(node, r -> (busy && !r.isUrgent()) || withheld.test(r) || yieldsPriority(r));
        if (busy && (rule.isEmpty() || context.now().nanos() - nextUrgentNanos < 0)) {
            return Optional.empty();
        }
        if (!rule.equals(needed)) {
            needed = rule;
            neededSinceNanos = context.now().nanos();
        }
        if (rule.isEmpty()
                && !attempts.isEmpty()
                && RepairRule.first(node, r -> false).isEmpty()) {
            attempts.clear();
        }
        return rule.filter(r -> context.now().millisSince(neededSinceNanos) >= r.delayMillis(node))
                .map(r -> r.prerequisite().filter(first -> !isDone(first)).orElse(r));
    }

    /**
     * Returns whether the rule lets lower rows run during its backoff. For example, {@code MEET} can repeat forever
     * while a peer is down, and must not block the row that lifts the fence.
     */
    private boolean yieldsPriority(RepairRule rule) {
        return isBackingOff(rule) && (!isDone(rule) || attempts.get(rule).count > 1);
    }

    private boolean isDone(RepairRule rule) {
        return attempts.containsKey(rule) && attempts.get(rule).done;
    }

    boolean isBackingOff(RepairRule rule) {
        Attempt last = attempts.get(rule);
        if (last == null) {
            return false;
        }
        long doublings = Math.min(7, Math.max(0, last.count - EAGER_ATTEMPTS));
        long max = rule == RepairRule.MEET ? MAX_MEET_BACKOFF_MILLIS : MAX_BACKOFF_MILLIS;
        return context.now().millisSince(last.endedNanos) < Math.min(max, MIN_BACKOFF_MILLIS << doublings);
    }

    /** Returns whether this node is ahead of the other in the queue of nodes that wait for a repair. */
    boolean isAheadOf(NodeDispatcher other) {
        return needed.isPresent() && !busy && neededSinceNanos < other.neededSinceNanos;
    }

    /** Returns whether there is no state left to keep. */
    boolean isIdle() {
        return !busy && needed.isEmpty() && attempts.isEmpty() && context.now().nanos() - nextUrgentNanos >= 0;
    }

    boolean isBusy() {
        return busy;
    }

    void onNodeDown() {
        needed = Optional.empty();
    }

    void onSent(RepairRule rule) {
        busy = true;
        if (rule.isUrgent()) {
            nextUrgentNanos = context.now().nanosAfter(MIN_BACKOFF_MILLIS);
        }
    }

    /** Records the outcome of a command, and returns the number of attempts of its rule. */
    int onCompleted(RepairRule rule, Node node, boolean done) {
        busy = false;
        // A forgotten primary has to exceed every epoch that other nodes take, so its backoff must not grow.
        boolean first = !attempts.containsKey(rule)
                || (rule == RepairRule.BUMP_EPOCH && isDone(rule) && context.isBlacklisted(node));
        int count = first ? 1 : attempts.get(rule).count + 1;
        if (done) {
            // A failed repair may work now: for example, a node can follow only a primary that it has met.
            attempts.values().removeIf(other -> !other.done);
        }
        attempts.put(rule, new Attempt(done, context.now().nanos(), count));
        return count;
    }
}
