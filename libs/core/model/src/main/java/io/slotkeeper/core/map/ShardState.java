package io.slotkeeper.core.map;

import java.util.Locale;

/** The lifecycle state of a shard. The names are stored in log records. */
public enum ShardState {
    /** The nodes are being joined together. The shard does not accept writes yet. */
    FORMING,
    /** The primary is serving. */
    ACTIVE,
    /** The old primary has failed. A new primary is elected, but its promotion is not verified yet. */
    FAILING_OVER,
    /** A planned promotion is in progress. The old primary still serves, and pauses writes for the final step. */
    SWITCHING_OVER,
    /** The primary and all replicas are down. */
    LOST,
    /** The group runs without Slotkeeper, which only publishes the roles that its nodes report. */
    OBSERVED,
    /** The group's nodes are getting their original settings back. It is observed afterwards. */
    RELEASING;

    /** Returns whether Slotkeeper is responsible for a shard in this state. */
    public boolean isManaged() {
        return this != OBSERVED && this != RELEASING;
    }

    /** Returns the name used in stream frames and user output, such as {@code failing-over}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
