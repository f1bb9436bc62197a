package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.copy.HeldKeys;
import io.slotkeeper.agent.copy.MissingKeys;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.order.Retry;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.HistoryPoint;
import io.slotkeeper.core.protocol.SlotMark;
import io.slotkeeper.core.protocol.SlotOrder;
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

    private final NodeCommands node;
    private final SlotSet slots;
    private final Endpoint owner;
    private final MigrateCommand migrate;
    private final HeldKeys held;
    private final MissingKeys missing;
    /** The slots whose keys have not been listed yet. */
    private SlotSet unlisted;
    /** All slots that need to be listed, including those that are already done. */
    private SlotSet listed = SlotSet.empty();

    private Future<Integer> turn = Future.succeededFuture();

    KeyRestore(Vertx vertx, AgentOptions options, NodeCommands node, SlotOrder.RestoreKeys order) {
        this.node = node;
        this.slots = order.slots();
        this.owner = order.owner();
        this.migrate = new MigrateCommand(owner, options.credentials());
        this.held = new HeldKeys(vertx, options);
        this.missing = new MissingKeys(vertx, options, owner);
        this.unlisted = slots;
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
    Future<Integer> begin(HistoryPoint copied) {
        turn = missing.open()
                .compose(open -> missing.areDeleted(slots, copied))
                .compose(deleted ->
                        deleted ? Future.succeededFuture(slots) : held.open().compose(open -> withoutCopies()))
                .map(needless -> {
                    listed = slots.minus(needless);
                    unlisted = listed;
                    return left();
                });
        return turn;
    }

    /**
     * Returns the slots in which the local node has no keys. These are never set to IMPORTING, because Valkey might
     * then claim them. The result is empty on servers that hide keys, where a count of zero proves nothing.
     */
    private Future<SlotSet> withoutCopies() {
        int[] all = slots.stream().toArray();
        return HiddenKeys.areHiddenBy(node)
                .compose(hides -> hides
                        ? Future.succeededFuture(SlotSet.empty())
                        : node.run(SlotCommands.count(slots))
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
    Future<Integer> goOn(long millis) {
        if (turn.isComplete()) {
            long until = System.nanoTime() + millis * 1_000_000;
            turn = Retry.until(
                    () -> nextBatch()
                            .compose(this::restore)
                            .compose(sent -> confirmEnd())
                            .map(sure -> leftIfOver(until)),
                    Future::succeededFuture);
        }
        return turn;
    }

    private Future<Void> confirmEnd() {
        return left() == 0 ? HiddenKeys.requireShown(node, listed) : Future.succeededFuture();
    }

    private Optional<Integer> leftIfOver(long untilNanos) {
        return left() == 0 || System.nanoTime() - untilNanos >= 0 ? Optional.of(left()) : Optional.empty();
    }

    private int left() {
        return unlisted.size() + (held.hasMore() ? 1 : 0);
    }

    /**
     * Lists the next batch. A new slot is first set to IMPORTING, because a node cannot otherwise read keys in a slot
     * that it does not own.
     */
    private Future<List<Buffer>> nextBatch() {
        if (held.hasMore()) {
            return held.next();
        }
        int slot = unlisted.first();
        unlisted = unlisted.minus(SlotSet.of(SlotRange.of(slot)));
        return node.run(SlotCommands.mark(SlotMark.Kind.IMPORTING, slot, owner.id()))
                .compose(marked -> marked.isError()
                        ? Future.failedFuture("the copies of slot " + slot + " cannot be read: " + marked.error())
                        : held.first(slot));
    }

    private Future<Void> restore(List<Buffer> keys) {
        return keys.isEmpty() ? Future.succeededFuture() : missing.of(keys).compose(this::send);
    }

    private Future<Void> send(List<Buffer> keys) {
        if (keys.isEmpty()) {
            return Future.succeededFuture();
        }
        return node.run(migrate.copyOf(keys, TIMEOUT_MILLIS)).compose(reply -> {
            if (!reply.isError()) {
                return Future.succeededFuture();
            }
            // A client has written one of the keys meanwhile. MIGRATE reports only the first error, so check the owner
            // again.
            return reply.error().contains("BUSYKEY") ? restore(keys) : Future.failedFuture(migrate.problem(reply));
        });
    }

    /** Closes the connections. A running call fails. */
    void close() {
        held.close();
        missing.close();
    }
}
