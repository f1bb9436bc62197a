package io.slotkeeper.agent.handler;

import io.slotkeeper.core.protocol.CommandGuard;
import io.slotkeeper.core.protocol.CommandGuard.Refusal;
import io.slotkeeper.core.protocol.Guard;
import io.slotkeeper.core.protocol.GuardedCommand;
import io.vertx.core.Future;
import java.util.Optional;

/** Lets a running command check whether it may still proceed. */
public record Validity(CommandGuard checker, GuardedCommand command) {
    /**
     * Returns why the command must not take its decisive step now: a newer command has arrived, or the deadline has
     * passed. Empty if it may.
     */
    public Optional<Refusal> refusal() {
        return checker.check(command, System.nanoTime());
    }

    /** Returns a future that fails with the {@link #refusal}, if there is one. */
    public Future<Void> requireValid() {
        return refusal()
                .<Future<Void>>map(refusal -> Future.failedFuture(refusal.text()))
                .orElse(Future.succeededFuture());
    }

    /** Returns the guard that authorizes the command. */
    public Guard guard() {
        return command.guard();
    }

    /** Returns the command's shard epoch. */
    public long epoch() {
        return command.guard().epoch();
    }

    /** Returns the nanoseconds until the command's deadline, capped at the given value. */
    public long remainingNanos(long atMost) {
        long notAfterNanos = command.guard().notAfterNanos();
        return notAfterNanos == Long.MAX_VALUE ? atMost : Math.min(atMost, notAfterNanos - System.nanoTime());
    }
}
