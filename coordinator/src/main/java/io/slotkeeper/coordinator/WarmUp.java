package io.slotkeeper.coordinator;

import io.slotkeeper.coordinator.rehearsal.Rehearsal;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * When a coordinator plays its {@link Rehearsal}: during its start, which waits for others most of the time, and not later, when it may lead and
 * leases need the processor. One that founds a cluster alone defers all rounds but one: nobody has a lease yet, and forming waits for Redis much of the time.
 */
final class WarmUp {
    private static final Logger LOG = LoggerFactory.getLogger(WarmUp.class);
    private static final int MOST_LATE_ROUNDS = 6;
    /** A short warm-up leaves the compiler little to catch up with. */
    private static final int ROUNDS_PER_LATE_ROUND = 40;

    private static final long LATE_ROUND_MILLIS = 1000;
    /** It gives way for some three seconds in all. */
    private static final int MOST_LOOKS = 150;

    private static final long LOOK_NANOS = 20_000_000;

    private final int rounds;
    private final boolean deferred;
    private final Future<?> beforeServing;

    private WarmUp(int rounds, boolean deferred) {
        this.rounds = rounds;
        this.deferred = deferred;
        this.beforeServing = play(deferred ? 1 : 1 + rounds);
    }

    /** Begins it on a thread of its own. */
    static WarmUp begin(int rounds, boolean foundsAlone) {
        return new WarmUp(rounds, foundsAlone && Runtime.getRuntime().availableProcessors() > 1);
    }

    /** What the start has to wait for. */
    Future<?> beforeServing() {
        return beforeServing;
    }

    /** Plays the rest, now that the coordinator serves; what was deferred gives way while {@code busy} holds. Nobody need wait for it. */
    Future<?> finish(Vertx vertx, BooleanSupplier busy) {
        if (rounds == 0) {
            return Future.succeededFuture();
        }
        return (deferred ? playInGaps(busy) : beforeServing)
                .onFailure(failure -> LOG.warn("The warm-up failed.", failure))
                .compose(played -> playCompiledCode(vertx))
                .onFailure(stopped -> LOG.debug("The warm-up has ended early: {}", stopped.toString()));
    }

    /** The compiler is seconds behind the warm-up, and the first run of what it has made links every call. */
    private Future<?> playCompiledCode(Vertx vertx) {
        Future<?> played = Future.succeededFuture();
        for (int i = 0; i < Math.min(MOST_LATE_ROUNDS, rounds / ROUNDS_PER_LATE_ROUND); i++) {
            played = played.compose(before -> vertx.timer(LATE_ROUND_MILLIS)).compose(due -> play(1));
        }
        return played;
    }

    private Future<Integer> playInGaps(BooleanSupplier busy) {
        AtomicInteger looksLeft = new AtomicInteger(MOST_LOOKS);
        return Blocking.call(
                "rehearse",
                () -> Rehearsal.play(rounds, () -> {
                    while (busy.getAsBoolean() && looksLeft.getAndDecrement() > 0) {
                        LockSupport.parkNanos(LOOK_NANOS);
                    }
                }));
    }

    private static Future<Integer> play(int rounds) {
        return Blocking.call("rehearse", () -> Rehearsal.play(rounds));
    }
}
