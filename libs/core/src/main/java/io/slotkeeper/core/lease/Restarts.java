package io.slotkeeper.core.lease;

import java.util.OptionalLong;

/** When the node's process was last replaced by another, and whether only a leader can tell that its data still counts. */
final class Restarts {
    private OptionalLong lastNanos = OptionalLong.empty();
    private boolean mayLackData;
    /** So did the process before: to hold as much as that one says nothing. */
    private boolean lackedBefore;

    /** Another process answers. */
    void seen(long now) {
        lastNanos = OptionalLong.of(now);
        lackedBefore = mayLackData;
        mayLackData = true;
    }

    /** The process has keys, and all that the one before it had. */
    void holdsAsMuch() {
        mayLackData = mayLackData && lackedBefore;
    }

    /** A leader lets the process serve. */
    void decided() {
        mayLackData = false;
    }

    boolean mayLackData() {
        return mayLackData;
    }

    /** Whether the last one was seen later than that. */
    boolean isAfter(long nanos) {
        return lastNanos.isPresent() && lastNanos.getAsLong() - nanos > 0;
    }
}
