package io.slotkeeper.bus.connection;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.function.IntSupplier;

/**
 * The timing of the periodic work on one Vert.x context. Agents that share an event loop take turns, because all their ticks at once would delay
 * a lease renewal.
 *
 * @param offsetMillis how far the context's ticks lie before the process's origin
 * @param slowdown supplies the factor by which the intervals of background work are lengthened
 */
public record Pace(long offsetMillis, IntSupplier slowdown) {
    private static final Pace NORMAL = new Pace(0, () -> 1);

    /** Returns the pace of the caller's context. */
    public static Pace current() {
        return Optional.ofNullable(Vertx.currentContext())
                .map(context -> context.<Pace>get(Pace.class))
                .orElse(NORMAL);
    }

    /** Applies this pace to the timers that a context starts from now on. */
    public void applyTo(Context context) {
        context.put(Pace.class, this);
    }

    /** Returns the current length of a background interval, in the same unit. */
    public long lengthen(long interval) {
        return interval * slowdown.getAsInt();
    }
}
