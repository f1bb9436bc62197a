package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.copy.LocalKeyCursor;
import io.slotkeeper.agent.copy.MissingKeyFinder;
import io.slotkeeper.agent.handler.Retry;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.ReplicationPosition;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.protocol.SlotStateChange;
import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Sends the new owner of some slots the keys that it has lost, one batch at a time. {@code PTTL} on the owner finds the
 * missing keys, and {@code MIGRATE … COPY} on the local node sends them without overwriting anything. The progress is
 * valid only as long as the connections last, because an owner that restarts may lose keys again. Runs on the agent's
 * event loop.
 */
final class KeyRestore {
    private static final long TIMEOUT_MILLIS = 1000;

    private final Vertx vertx;
    private final NodeCommands node;
    private final SlotSet slots;
    private final Endpoint owner;
    private final MigrateCommand migrate;
    private final LocalKeyCursor localKeys;
    private final MissingKeyFinder missingKeys;
    /** The slots whose keys have not been listed yet. */
    private SlotSet remainingSlots;
    /** All slots that need to be listed, including those that are already done. */
    private SlotSet slotsToCheck = SlotSet.empty();

    private Future<Integer> currentRun = Future.succeededFuture();

    KeyRestore(Vertx vertx, AgentOptions options, NodeCommands node, SlotCommand.RestoreKeys command) {
        this.vertx = vertx;
        this.node = node;
        this.slots = command.slots();
        this.owner = command.owner();
        this.migrate = new MigrateCommand(owner, options.credentials());
        this.localKeys = new LocalKeyCursor(vertx, options);
        this.missingKeys = new MissingKeyFinder(vertx, options, owner);
        this.remainingSlots = slots;
    }

    boolean sendsTo(Endpoint other) {
        return owner.equals(other);
    }

    /**
     * Determines whether the owner may have lost keys, without sending any.
     *
     * @param copied the position in the owner's replication history at which it had all keys
     * @return the number of slots that must be checked
     */
    Future<Integer> begin(ReplicationPosition copied) {
        currentRun = missingKeys
                .open()
                .compose(open -> missingKeys.wereDeletedByClients(slots, copied))
                .compose(deleted -> deleted
                        ? Future.succeededFuture(slots)
                        : localKeys.open().compose(open -> slotsWithoutKeys()))
                .map(skippedSlots -> {
                    slotsToCheck = slots.minus(skippedSlots);
                    remainingSlots = slotsToCheck;
                    return remainingSlotCount();
                });
        return currentRun;
    }

    /**
     * Returns the slots in which the local node has no keys. These are never set to IMPORTING, because Valkey might
     * then claim them. The result is empty on servers that hide keys, where a count of zero proves nothing.
     */
    private Future<SlotSet> slotsWithoutKeys() {
        int[] all = slots.stream().toArray();
        return HiddenKeys.areHiddenBy(node)
                .compose(hides -> hides
                        ? Future.succeededFuture(SlotSet.empty())
                        : node.run(SlotRequests.count(slots))
                                .map(counts -> SlotSet.ofSlots(IntStream.range(0, all.length)
                                        .filter(i -> !counts.get(i).isError()
                                                && counts.get(i).number() == 0)
                                        .map(i -> all[i]))));
    }

    /**
     * Restores keys for the given time, and at least one batch. A call during a running call shares its result.
     *
     * @return the number of slots that are left
     */
    Future<Integer> restoreFor(long millis) {
        if (currentRun.isComplete()) {
            long deadline = System.nanoTime() + millis * 1_000_000;
            currentRun = Retry.until(
                    () -> nextBatch()
                            .compose(this::restore)
                            .compose(sent -> verifyIfDone())
                            .map(verified -> remainingIfStopping(deadline)),
                    Future::succeededFuture);
        }
        return currentRun;
    }

    private Future<Void> verifyIfDone() {
        return remainingSlotCount() == 0 ? HiddenKeys.requireVisible(node, slotsToCheck) : Future.succeededFuture();
    }

    private Optional<Integer> remainingIfStopping(long deadlineNanos) {
        return remainingSlotCount() == 0 || System.nanoTime() - deadlineNanos >= 0
                ? Optional.of(remainingSlotCount())
                : Optional.empty();
    }

    private int remainingSlotCount() {
        return remainingSlots.size() + (localKeys.hasMore() ? 1 : 0);
    }

    /**
     * Lists the next batch. A new slot is first set to IMPORTING, because a node cannot otherwise read keys in a slot
     * that it does not own.
     */
    private Future<List<Buffer>> nextBatch() {
        if (localKeys.hasMore()) {
            return localKeys.next();
        }
        int slot = remainingSlots.first();
        remainingSlots = remainingSlots.minus(SlotSet.of(SlotRange.of(slot)));
        return node.run(SlotRequests.setMigrationState(SlotStateChange.Kind.IMPORTING, slot, owner.id()))
                .compose(marked -> marked.isError()
                        ? Future.failedFuture("the copies of slot " + slot + " cannot be read: " + marked.error())
                        : localKeys.first(slot));
    }

    private Future<Void> restore(List<Buffer> keys) {
        return keys.isEmpty()
                ? Future.succeededFuture()
                : missingKeys.findMissing(keys).compose(this::send);
    }

    private Future<Void> send(List<Buffer> keys) {
        if (keys.isEmpty()) {
            return Future.succeededFuture();
        }
        return migrate.resolveTarget(vertx)
                .compose(resolved -> node.run(migrate.copyRequest(keys, TIMEOUT_MILLIS)))
                .compose(reply -> {
                    if (!reply.isError()) {
                        return Future.succeededFuture();
                    }
                    // A client has written one of the keys meanwhile. MIGRATE reports only the first error, so check
                    // the owner
                    // again.
                    return reply.error().contains("BUSYKEY")
                            ? restore(keys)
                            : Future.failedFuture(migrate.describeError(reply));
                });
    }

    /** Closes the connections. A running call fails. */
    void close() {
        localKeys.close();
        missingKeys.close();
    }
}
