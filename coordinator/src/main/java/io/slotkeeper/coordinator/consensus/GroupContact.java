package io.slotkeeper.coordinator.consensus;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Tracks whether this coordinator is in contact with a leader, and therefore receives new decisions. Contact is lost
 * when there has been no leader for longer than an election takes. Thread-safe.
 */
final class GroupContact {
    /**
     * Spans several election timeouts, because subscribers that stay connected through an election learn of the next
     * failover soonest.
     */
    static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(3);

    private Consumer<Boolean> listener = inTouch -> {};
    /**
     * The time of the first check that found no leader. Counting from that check gives a process that was paused time
     * to find its leader again.
     */
    private OptionalLong leaderlessSince = OptionalLong.empty();

    private boolean inTouch = true;

    /** Sets the listener, and calls it with the current state and on every change. */
    synchronized void tell(Consumer<Boolean> whom) {
        listener = whom;
        whom.accept(inTouch);
    }

    /** Records whether a leader is known now. The leader may be this coordinator. */
    synchronized void look(boolean led, long nanos) {
        if (led) {
            leaderlessSince = OptionalLong.empty();
        } else if (leaderlessSince.isEmpty()) {
            leaderlessSince = OptionalLong.of(nanos);
        }
        boolean now = led || nanos - leaderlessSince.getAsLong() < PATIENCE_NANOS;
        if (now != inTouch) {
            inTouch = now;
            listener.accept(now);
        }
    }
}
