package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.MoveLimits;
import io.slotkeeper.core.protocol.MoveStats;
import io.slotkeeper.core.protocol.SlotCommand;
import java.util.Optional;

/** Sends the commands that migrate the keys of a {@link KeyByKeyEngine}, within the rate limits, and counts the keys. */
final class KeyMoveSender {
    private final AbstractMigrationEngine<?> engine;
    private final long bigKeyBytes;
    private final Runnable onDrained;
    private final Runnable onInterrupted;

    /**
     * Creates the mover for one batch. Neither callback runs if a primary has changed since the command was sent.
     *
     * @param bigKeyBytes the size above which keys are big, or 0 if no big keys are expected
     * @param onDrained runs when the source has no keys left
     * @param onInterrupted runs when a command has failed for a reason that is no {@link MigrationFailure}
     */
    KeyMoveSender(AbstractMigrationEngine<?> engine, long bigKeyBytes, Runnable onDrained, Runnable onInterrupted) {
        this.engine = engine;
        this.bigKeyBytes = bigKeyBytes;
        this.onDrained = onDrained;
        this.onInterrupted = onInterrupted;
    }

    /** Sends the next command, if both primaries are serving and the limits allow it. */
    void moveKeys(Shard from, Shard to) {
        if (!engine.checkBothServing(from, to)) {
            return;
        }
        int number = engine.batch().number();
        if (!engine.limiter.tryReserve(number, engine.source, engine.target)) {
            return;
        }
        Optional<MoveLimits> limits = engine.limiter.tryAcquire(bigKeyBytes);
        if (limits.isEmpty()) {
            engine.limiter.release(number);
            return;
        }
        engine.commandPending = true;
        NodeId sourceAtSend = engine.source;
        NodeId targetAtSend = engine.target;
        long begun = engine.port.now().nanos();
        AgentCommand command = new SlotCommand.MoveKeys(
                engine.batch().move().slots(), engine.port.importEndpoint(to.primary()), limits.get());
        engine.port.sendCommand(
                from.primary(), from.id(), command, limits.get().maxMillis() + timeoutMillis(), result -> {
                    engine.commandPending = false;
                    MoveStats stats = MoveStats.of(result.stats());
                    engine.limiter.release(number);
                    engine.limiter.refundUnused(limits.get(), stats.moved());
                    engine.rates.onKeysMoved(
                            from.id(), stats.moved(), engine.port.now().nanos() - begun);
                    engine.movedKeys += stats.moved();
                    engine.movedBytes += stats.bytes();
                    boolean samePrimaries = sourceAtSend.equals(engine.source) && targetAtSend.equals(engine.target);
                    if (result.done() && stats.remaining() == 0 && samePrimaries) {
                        onDrained.run();
                        engine.waitReason = "";
                    } else if (!result.done()) {
                        engine.failure = MigrationFailure.of(from.primary(), true, result.text());
                        engine.retrySoon(from.primary().address() + ": " + result.text());
                        if (samePrimaries && engine.failure.isEmpty()) {
                            onInterrupted.run();
                        }
                    }
                });
    }

    private long timeoutMillis() {
        return bigKeyBytes > 0 ? MoveLimits.BIG_KEY_TIMEOUT_MILLIS : MigrationCommandSender.COMMAND_TIMEOUT_MILLIS;
    }
}
