package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.operation.SlotBatch;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.OutboundCommand;
import java.util.Optional;
import java.util.function.Consumer;

/** Sends the commands of a migration engine one at a time, schedules retries, and records why the engine waits. */
abstract class MigrationCommandSender implements MigrationEngine {
    static final long COMMAND_TIMEOUT_MILLIS = 3000;
    private static final long RETRY_MILLIS = 100;

    final MigrationPort port;
    boolean commandPending;
    long retryAtNanos;
    NodeId source;
    NodeId target;
    String waitReason = "";
    Optional<MigrationFailure> failure = Optional.empty();

    MigrationCommandSender(MigrationPort port) {
        this.port = port;
        this.retryAtNanos = port.now().nanos();
    }

    /** Returns whether a command is pending, or the retry delay has not passed yet. */
    boolean isWaiting() {
        return commandPending || port.now().nanos() < retryAtNanos;
    }

    @Override
    public final boolean hasPendingCommand() {
        return commandPending;
    }

    @Override
    public final String waitReason() {
        return waitReason;
    }

    @Override
    public final Optional<MigrationFailure> takeFailure() {
        Optional<MigrationFailure> last = failure;
        failure = Optional.empty();
        return last;
    }

    /**
     * Sends a command, and schedules a retry if it fails.
     *
     * @param callback receives the result, unless the batch's state or a primary has changed meanwhile
     */
    final void sendCommand(
            Node node, String shard, OutboundCommand command, long millis, Consumer<MigrationPort.Result> callback) {
        commandPending = true;
        NodeId from = source;
        NodeId to = target;
        SlotBatch.State state = batch().state();
        port.sendCommand(node, shard, command, millis, result -> {
            commandPending = false;
            if (!result.done()) {
                retrySoon(node.address() + ": " + result.text());
                failure = MigrationFailure.of(node, node.id().equals(from), result.text());
            } else {
                waitReason = "";
            }
            if (state == batch().state() && from.equals(source) && to.equals(target)) {
                callback.accept(result);
            }
        });
    }

    /**
     * Requests a fresh report of the primary's slots and slot states. The request is repeated if the primary is too
     * busy.
     */
    final void refreshReport(Shard shard, Runnable callback) {
        sendCommand(shard.primary(), shard.id(), new AgentCommand.Report(), COMMAND_TIMEOUT_MILLIS, result -> {
            if (result.stats().containsKey(AgentCommand.Report.OUTDATED)) {
                awaitPrimary(shard);
            } else if (result.done()) {
                callback.run();
            }
        });
    }

    /** Returns whether the shard's primary is serving, and schedules a retry if not. */
    final boolean checkServing(Shard shard) {
        boolean serving = port.servesAsPrimary(shard.primary());
        if (!serving) {
            awaitPrimary(shard);
        }
        return serving;
    }

    /** Returns whether both primaries can receive commands, and schedules a retry if one is not serving. */
    final boolean checkBothServing(Shard from, Shard to) {
        return !port.isChangingPrimary(from.id())
                && !port.isChangingPrimary(to.id())
                && checkServing(from)
                && checkServing(to);
    }

    /** Schedules a retry, because the shard's primary does not respond. */
    final void awaitPrimary(Shard shard) {
        retrySoon("primary " + shard.primary().address() + " of shard " + shard.id() + " does not respond");
    }

    final void retrySoon(String reason) {
        waitReason = reason;
        retryAfter(RETRY_MILLIS);
    }

    final void retryAfter(long millis) {
        retryAtNanos = port.now().nanosAfter(millis);
        port.wakeUp(millis);
    }
}
