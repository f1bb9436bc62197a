package io.slotkeeper.blackbox.check;

import io.slotkeeper.blackbox.plan.Names;
import java.util.Set;

/**
 * A broken promise.
 *
 * @param at when it was first seen
 * @param hosts the hosts that broke it, if the checker can tell
 * @param millis for a split-brain, how long it was seen
 */
public record Violation(Kind kind, long at, Set<String> hosts, long millis, String text) {
    public enum Kind {
        SPLIT_BRAIN,
        CONFIRMED_WRITE_LOST,
        PLANNED_STEP,
        READY_BUT_NOT_SERVING,
        SENTINEL_CLIENT_STRANDED,
        NO_FAILOVER,
        NO_RECOVERY
    }

    Violation(Kind kind, long at, String text) {
        this(kind, at, Set.of(), 0, text);
    }

    @Override
    public String toString() {
        return Names.of(kind) + " at " + at + " ms: " + text;
    }
}
