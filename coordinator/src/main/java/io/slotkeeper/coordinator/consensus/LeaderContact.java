package io.slotkeeper.coordinator.consensus;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Tracks whether this coordinator is in contact with a leader, and therefore receives new decisions. Contact is lost
 * when there has been no leader for longer than an election takes. Thread-safe.
 */
final class LeaderContact {
    /**
     * Spans several election timeouts, because subscribers that stay connected through an election learn of the next
     * failover soonest.
     */
    static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(3);

    private Consumer<Boolean> listener = inContact -> {};
    /**
     * The time of the first check that found no leader. Counting from that check gives a process that was paused time
     * to find its leader again.
     */
    private OptionalLong leaderlessSince = OptionalLong.empty();

    private boolean inContact = true;

    /** Sets the listener, and calls it with the current state and on every change. */
    synchronized void setListener(Consumer<Boolean> newListener) {
        listener = newListener;
        newListener.accept(inContact);
    }

    /** Records whether a leader is known now. The leader may be this coordinator. */
    synchronized void update(boolean hasLeader, long nanos) {
        if (hasLeader) {
            leaderlessSince = OptionalLong.empty();
        } else if (leaderlessSince.isEmpty()) {
            leaderlessSince = OptionalLong.of(nanos);
        }
        boolean now = hasLeader || nanos - leaderlessSince.getAsLong() < TIMEOUT_NANOS;
        if (now != inContact) {
            inContact = now;
            listener.accept(now);
        }
    }
}
