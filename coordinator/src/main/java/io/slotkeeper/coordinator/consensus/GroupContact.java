package io.slotkeeper.coordinator.consensus;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Whether this coordinator would hear of what its group decides: it is <em>in touch</em> unless it has been without a leader for longer than
 * an election takes. Thread-safe.
 */
final class GroupContact {
    /** Several election timeouts: subscribers that stay through an election hear of the next failover soonest. */
    static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(3);

    private Consumer<Boolean> listener = inTouch -> {};
    /** From the first look that found none, so that a process that was held up has time to find its leader. */
    private OptionalLong leaderlessSince = OptionalLong.empty();

    private boolean inTouch = true;

    /** Tells how it is now, and of every change. */
    synchronized void tell(Consumer<Boolean> whom) {
        listener = whom;
        whom.accept(inTouch);
    }

    /** Takes in whether there is a leader now, this coordinator or another. */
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
