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
 * Schedules the JIT warm-up ({@link Rehearsal}).
 *
 * <p>The warm-up normally runs during startup, which mostly waits for other processes. Later the coordinator may be the
 * leader and needs the CPU for lease renewals. A single coordinator that bootstraps a new cluster defers all rounds but
 * one: no primary holds a lease yet, and forming the cluster mostly waits for Redis.
 */
final class WarmUp {
    private static final Logger LOG = LoggerFactory.getLogger(WarmUp.class);
    private static final int MOST_LATE_ROUNDS = 6;
    /** A short warm-up needs few late rounds, because it leaves the JIT compiler little backlog. */
    private static final int ROUNDS_PER_LATE_ROUND = 40;

    private static final long LATE_ROUND_MILLIS = 1000;
    /** Limits the time that deferred rounds yield to other work to about three seconds in total. */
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

    /** Starts the warm-up on a dedicated thread. */
    static WarmUp begin(int rounds, boolean foundsAlone) {
        return new WarmUp(rounds, foundsAlone && Runtime.getRuntime().availableProcessors() > 1);
    }

    /** Returns the part of the warm-up that must complete before the coordinator serves requests. */
    Future<?> beforeServing() {
        return beforeServing;
    }

    /**
     * Runs the remaining rounds after the coordinator has started serving. Deferred rounds yield while {@code busy} is
     * true. Callers do not need to wait for the result.
     */
    Future<?> finish(Vertx vertx, BooleanSupplier busy) {
        if (rounds == 0) {
            return Future.succeededFuture();
        }
        return (deferred ? playInGaps(busy) : beforeServing)
                .onFailure(failure -> LOG.warn("The warm-up failed.", failure))
                .compose(played -> playCompiledCode(vertx))
                .onFailure(stopped -> LOG.debug("The warm-up ended early: {}", stopped.toString()));
    }

    /**
     * Runs a few late rounds to execute the compiled code once. The JIT compiler lags seconds behind the warm-up, and
     * the first run of compiled code has to link every call.
     */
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
                "jit-warm-up",
                () -> Rehearsal.play(rounds, () -> {
                    while (busy.getAsBoolean() && looksLeft.getAndDecrement() > 0) {
                        LockSupport.parkNanos(LOOK_NANOS);
                    }
                }));
    }

    private static Future<Integer> play(int rounds) {
        return Blocking.call("jit-warm-up", () -> Rehearsal.play(rounds));
    }
}
