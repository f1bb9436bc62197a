package io.slotkeeper.core.lease;

import java.util.OptionalLong;

/**
 * A pause of a node's writes by order, which leaves its process harmless until a moment only. A process that restarts has forgotten it:
 * then it is over at once.
 */
final class WritePause {
    private boolean on;
    private long untilNanos;
    private long graceNanos;
    /** The node's last process ended while its writes were paused. */
    private boolean forgotten;

    void begin(long until, long grace) {
        graceNanos = grace;
        on = true;
        untilNanos = until;
    }

    /** A leader has ended it. */
    void end() {
        on = false;
        forgotten = false;
    }

    /** It has run out and the node was fenced for it, or the node is no primary any more. */
    void lapse() {
        on = false;
    }

    /** The fence that stood for it has ended with its process. */
    void fenceLost() {
        forgotten = true;
    }

    void processGone() {
        graceNanos = 0;
        forgotten |= on;
        on = false;
    }

    void processBegun(long now) {
        on = forgotten;
        untilNanos = now;
        forgotten = false;
    }

    /** Nobody has ended it, whether it is over or not. */
    boolean isOn() {
        return on;
    }

    boolean isOver(long now) {
        return on && now - untilNanos >= 0;
    }

    /** Whether the server keeps writes waiting well beyond its end. */
    boolean hasGrace(long now) {
        return on && graceNanos > 0 && now - untilNanos < graceNanos;
    }

    /** When it runs out; empty when there is none. */
    OptionalLong endNanos() {
        return on ? OptionalLong.of(untilNanos) : OptionalLong.empty();
    }
}
