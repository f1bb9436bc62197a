package io.slotkeeper.coordinator;

import io.slotkeeper.coordinator.warmup.WarmUpScenario;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Schedules the JIT warm-up ({@link WarmUpScenario}).
 *
 * <p>The warm-up normally runs during startup, which mostly waits for other processes. Later the coordinator may be the
 * leader and needs the CPU for lease renewals. A single coordinator that bootstraps a new cluster defers all rounds but
 * one: no primary holds a lease yet, and forming the cluster mostly waits for Redis. It does not defer them if its
 * leases are short, because the rounds can last until those leases begin, and would then delay renewals too much.
 */
final class WarmUp {
    private static final Logger LOG = LoggerFactory.getLogger(WarmUp.class);
    private static final int MAX_LATE_ROUNDS = 6;
    /** A short warm-up needs few late rounds, because it leaves the JIT compiler little backlog. */
    private static final int ROUNDS_PER_LATE_ROUND = 40;

    private static final long LATE_ROUND_MILLIS = 1000;
    /** Limits the time that deferred rounds yield to other work to about three seconds in total. */
    private static final int MAX_POLLS = 150;

    private static final long POLL_NANOS = 20_000_000;

    private final int rounds;
    private final boolean deferred;
    private final Future<?> beforeServing;

    private WarmUp(int rounds, boolean deferred) {
        this.rounds = rounds;
        this.deferred = deferred;
        this.beforeServing = runRounds(deferred ? 1 : 1 + rounds);
    }

    /** Starts the warm-up on a dedicated thread. */
    static WarmUp start(int rounds, boolean mayDefer) {
        return new WarmUp(rounds, mayDefer && Runtime.getRuntime().availableProcessors() > 1);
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
        return (deferred ? runWhenIdle(busy) : beforeServing)
                .onFailure(failure -> LOG.warn("The warm-up failed.", failure))
                .compose(completed -> runCompiledCode(vertx))
                .onFailure(stopped -> LOG.debug("The warm-up ended early: {}", stopped.toString()));
    }

    /**
     * Runs a few late rounds to execute the compiled code once. The JIT compiler lags seconds behind the warm-up, and
     * the first run of compiled code has to link every call.
     */
    private Future<?> runCompiledCode(Vertx vertx) {
        Future<?> completed = Future.succeededFuture();
        for (int i = 0; i < Math.min(MAX_LATE_ROUNDS, rounds / ROUNDS_PER_LATE_ROUND); i++) {
            completed =
                    completed.compose(before -> vertx.timer(LATE_ROUND_MILLIS)).compose(due -> runRounds(1));
        }
        return completed;
    }

    private Future<Integer> runWhenIdle(BooleanSupplier busy) {
        AtomicInteger pollsLeft = new AtomicInteger(MAX_POLLS);
        return Blocking.call(
                "jit-warm-up",
                () -> WarmUpScenario.run(rounds, () -> {
                    while (busy.getAsBoolean() && pollsLeft.getAndDecrement() > 0) {
                        LockSupport.parkNanos(POLL_NANOS);
                    }
                }));
    }

    private static Future<Integer> runRounds(int rounds) {
        return Blocking.call("jit-warm-up", () -> WarmUpScenario.run(rounds, () -> {}));
    }
}
